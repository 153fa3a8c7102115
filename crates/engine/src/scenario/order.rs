//! Validates the order of a scenario's statements with a state machine, after each line has been
//! parsed on its own.

use super::ScenarioError;
use super::statement::Statement;
use crate::base::shared_sort;

/// The maximum number of answers to a question.
const MAX_ANSWERS: usize = 6;

/// The maximum number of `cluster` lines in a lesson.
const MAX_RUNS: usize = 8;

/// The state of the order check: the part of the scenario that the last line belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    /// Before the first `cluster`, where only the title may appear.
    Head,
    /// Directly after a `cluster`.
    Opened,
    /// Actions and waits before the first step.
    Before,
    /// Directly after a `step`, where its spotlight, caption and expectations appear.
    Begun,
    /// Inside a question.
    Asked(Asked),
    /// Actions and waits in a step.
    Deeds,
    /// Actions and waits after `later`.
    Later,
    /// After `know`, which ends the lesson.
    Told,
    /// After the `goal` on this line, where its hints and restrictions appear.
    Set(usize),
    /// After `solution`.
    Solved,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Asked {
    line: usize,
    /// The number of answers so far.
    answers: usize,
    /// Whether the last answer already has its `because`.
    is_explained: bool,
}

/// Rejects misplaced statements. `shows` holds the numbers of the `show` lines, in order.
pub(super) fn check(
    statements: &[(usize, &Statement)],
    shows: &[usize],
) -> Result<(), ScenarioError> {
    let error =
        |line, message: &str| ScenarioError { line, column: 1, message: message.to_owned() };
    let mut lines: Vec<_> = statements.iter().map(|(line, it)| (*line, Some(*it))).collect();
    lines.extend(shows.iter().map(|line| (*line, None)));
    shared_sort::sort_by_key(&mut lines, |(line, _)| *line);
    let (mut part, mut clusters, mut has_view) = (Part::Head, Vec::new(), false);
    for (position, (line, statement)) in lines.into_iter().enumerate() {
        let Some(statement) = statement else {
            if part != Part::Begun {
                return Err(error(line, "'show' stands directly below 'step'"));
            }
            if std::mem::replace(&mut has_view, true) {
                return Err(error(line, "a step shows one view"));
            }
            continue;
        };
        part = next(part, position > 0, line, statement).map_err(|why| error(line, &why))?;
        match statement {
            Statement::Step(_) => has_view = false,
            Statement::Cluster(_) if clusters.len() == MAX_RUNS => {
                return Err(error(line, &format!("a lesson has at most {MAX_RUNS} runs")));
            }
            Statement::Cluster(_) => clusters.push(line),
            _ => {}
        }
    }
    let last = statements.last().map_or(1, |(line, _)| *line);
    match part {
        Part::Opened | Part::Before if clusters.len() > 1 => {
            Err(error(clusters[clusters.len() - 1], "this run has no step, so nobody would see it"))
        }
        Part::Head => Err(error(last, "there is no cluster, such as 'cluster servers=3'")),
        Part::Asked(asked) if asked.answers < 2 => Err(error(asked.line, FEW_ANSWERS)),
        Part::Set(line) => Err(error(line, NO_SOLUTION)),
        _ => Ok(()),
    }
}

const FEW_ANSWERS: &str =
    "a question has two answers at least, such as 'answer \"S2\" if S2 leads'";
const NO_SOLUTION: &str = "a goal needs its solution: a line 'solution', and below it what reaches \
                           the goal";

fn next(part: Part, titled: bool, line: usize, statement: &Statement) -> Result<Part, String> {
    use Statement::*;
    let no = |message: &str| Err(message.to_owned());
    if let Part::Asked(asked) = part {
        match statement {
            Answer { .. } if asked.answers == MAX_ANSWERS => {
                return Err(format!("a question has at most {MAX_ANSWERS} answers"));
            }
            Answer { .. } => {
                let answers = asked.answers + 1;
                return Ok(Part::Asked(Asked { answers, is_explained: false, ..asked }));
            }
            Because(_) if asked.answers > 0 && !asked.is_explained => {
                return Ok(Part::Asked(Asked { is_explained: true, ..asked }));
            }
            _ if asked.answers < 2 => return no(FEW_ANSWERS),
            _ => {}
        }
    }
    match (part, statement) {
        (Part::Head, Title(_)) if !titled => Ok(Part::Head),
        (_, Title(_)) => no("the title stands once, above the cluster"),
        (Part::Head, Cluster(_)) => Ok(Part::Opened),
        (Part::Head, _) => no("the first statement sets up the cluster, such as \
                               'cluster servers=3 leader=S1 Alice=10 Bob=0'"),
        (Part::Begun | Part::Asked(_) | Part::Deeds | Part::Later, Cluster(_)) => Ok(Part::Opened),
        (_, Cluster(_)) => {
            no("another 'cluster' begins another run of a lesson: it stands after a \
                               step, and before 'know' or 'goal'")
        }
        (Part::Opened, Seek(_)) => Ok(Part::Before),
        (_, Seek(_)) => no("seeds are sought once, directly below the cluster"),
        (Part::Begun, Spotlight(_) | Caption(_) | Expect(_)) => Ok(Part::Begun),
        (_, Spotlight(_)) => no("what is lit stands directly below 'step'"),
        (_, Caption(_)) => no("a caption stands directly below 'step'"),
        (Part::Begun, Predict(_)) => {
            Ok(Part::Asked(Asked { line, answers: 0, is_explained: false }))
        }
        (_, Predict(_)) => no("a question stands once in a step, directly below 'step'"),
        (_, Answer { .. }) => no("an answer stands below its question: 'predict', then answers"),
        (_, Because(_)) => no("a reason stands once, directly below its answer"),
        (Part::Set(set), Forbid(_) | Hint(_) | Success(_)) => Ok(Part::Set(set)),
        (_, Forbid(_)) => no("what is forbidden stands directly below its goal"),
        (_, Hint(_)) => no("a hint stands directly below its goal"),
        (_, Success(_)) => no("why a solution works stands directly below the goal"),
        (Part::Set(_), Solution) => Ok(Part::Solved),
        (_, Solution) => no("a solution stands below its goal"),
        (Part::Set(_), _) => no(NO_SOLUTION),
        (Part::Solved, Step(_) | Goal(_)) => no("the goal is the last part of a scenario"),
        (Part::Told, Check | Expect(_) | Why(_)) => Ok(Part::Told),
        (Part::Told, _) => no("a lesson ends with what the reader knows; only 'check' may follow"),
        (Part::Opened | Part::Before | Part::Solved, Know(_)) => {
            no("what the reader knows stands below the last step")
        }
        (_, Know(_)) => Ok(Part::Told),
        (Part::Begun | Part::Deeds, Later) => Ok(Part::Later),
        (_, Later) => no("'later' stands once in a step, below what the reader watches"),
        (Part::Solved, _) => Ok(Part::Solved),
        (_, Goal(_)) => Ok(Part::Set(line)),
        (_, Step(_)) => Ok(Part::Begun),
        (Part::Opened | Part::Before, _) => Ok(Part::Before),
        (Part::Later, _) => Ok(Part::Later),
        (_, _) => Ok(Part::Deeds),
    }
}
