//! Validates the order of a scenario's statements with a state machine, after each line has been
//! parsed on its own.
//!
//! A scenario is a title, a `cluster`, some set-up, any number of steps, and at the end either a
//! conclusion (`know`) or a `goal` with its `solution`. After a step, another `cluster` may begin
//! another run. [`Part`] is the state, and [`next`] is the table of transitions.

use super::ScenarioError;
use super::statement::Statement;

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
    AfterCluster,
    /// Actions and waits before the first step.
    Setup,
    /// Directly after a `step`, where its reason, pointer, view and expectations appear.
    StepHeader,
    /// Inside a question.
    Question(OpenQuestion),
    /// Actions and waits in a step.
    StepBody,
    /// Actions and waits after `later`, which the reader does not watch.
    Later,
    /// After `know`, which ends the lesson.
    Concluded,
    /// After the `goal` on this line, where its hints and restrictions appear.
    Goal(usize),
    /// After `solution`.
    Solution,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct OpenQuestion {
    line: usize,
    /// The number of answers so far.
    answers: usize,
    /// Whether the last answer already has its `because`.
    is_explained: bool,
}

/// Rejects misplaced statements.
pub(super) fn check(statements: &[(usize, &Statement)]) -> Result<(), ScenarioError> {
    let error = |line, error: OrderError| ScenarioError::of_line(line, error.to_string());

    let mut part = Part::Head;
    let mut clusters = Vec::new();
    // The keywords that the step has used, of those that it may have only once.
    let mut used = Vec::new();
    for (position, &(line, statement)) in statements.iter().enumerate() {
        // In `Head`, any earlier line can only have been the title.
        part = next(part, position > 0, line, statement).map_err(|why| error(line, why))?;
        match statement {
            Statement::Step(_) => used.clear(),
            _ if part == Part::StepHeader
                && let Some(second) = if_repeated(statement) =>
            {
                if used.contains(&second) {
                    return Err(error(line, second));
                }
                used.push(second);
            }
            Statement::Cluster(_) if clusters.len() == MAX_RUNS => {
                return Err(error(line, OrderError::TooManyRuns));
            }
            Statement::Cluster(_) => clusters.push(line),
            _ => {}
        }
    }

    // The text may not end in the middle of a run's set-up, a question or a goal.
    let last = statements.last().map_or(1, |(line, _)| *line);
    match part {
        Part::AfterCluster | Part::Setup if clusters.len() > 1 => {
            Err(error(clusters[clusters.len() - 1], OrderError::RunWithoutStep))
        }
        Part::Head => Err(error(last, OrderError::NoCluster)),
        Part::Question(asked) if asked.answers < 2 => {
            Err(error(asked.line, OrderError::TooFewAnswers))
        }
        Part::Goal(line) => Err(error(line, OrderError::NoSolution)),
        _ => Ok(()),
    }
}

/// Returns the error for a second statement of this kind, if a step may have only one.
fn if_repeated(statement: &Statement) -> Option<OrderError> {
    match statement {
        Statement::Show(_) => Some(OrderError::SecondView),
        Statement::Because(_) => Some(OrderError::NotOnceAfter("because", "step")),
        Statement::Point(_) => Some(OrderError::NotOnceAfter("point", "step")),
        _ => None,
    }
}

/// The reason why a statement cannot appear where it does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
enum OrderError {
    /// The first keyword is not directly below the second.
    #[error("'{0}' must come directly after '{1}'")]
    NotDirectlyAfter(&'static str, &'static str),
    /// The same, for a keyword that may not be repeated there.
    #[error("'{0}' must come once, directly after '{1}'")]
    NotOnceAfter(&'static str, &'static str),
    #[error("'title' must come once, before 'cluster'")]
    MisplacedTitle,
    #[error("there is no cluster, such as 'cluster servers=3'")]
    NoCluster,
    #[error(
        "the first statement sets up the cluster, such as \
         'cluster servers=3 leader=S1 Alice=10 Bob=0'"
    )]
    BeforeCluster,
    #[error(
        "another 'cluster' begins another run of a lesson: it must come after a step, and before \
         'know' or 'goal'"
    )]
    MisplacedCluster,
    #[error("a lesson has at most {MAX_RUNS} runs")]
    TooManyRuns,
    #[error("this run has no step, so nobody would see it")]
    RunWithoutStep,
    #[error("'label' must come after 'cluster', and before the run's first step")]
    MisplacedLabel,
    #[error("'because' must come once, directly after 'answer' or 'step'")]
    MisplacedBecause,
    #[error("a step shows one view")]
    SecondView,
    #[error("a question has at least two answers, such as 'answer \"S2\" if S2 leads'")]
    TooFewAnswers,
    #[error("a question has at most {MAX_ANSWERS} answers")]
    TooManyAnswers,
    #[error("'later' must come once in a step, after the part that the reader watches")]
    MisplacedLater,
    #[error("'know' must come after the last step")]
    MisplacedKnow,
    #[error("'know' ends a lesson; only 'check' may follow")]
    AfterKnow,
    #[error("a goal needs its solution: a line 'solution', followed by statements that reach it")]
    NoSolution,
    #[error("the goal is the last part of a scenario")]
    AfterGoal,
}

/// Returns the state after a statement, or why the statement cannot come next.
fn next(
    part: Part,
    has_title: bool,
    line: usize,
    statement: &Statement,
) -> Result<Part, OrderError> {
    use OrderError::*;
    use Statement::*;
    if matches!(statement, Show(_)) {
        let is_in_place = part == Part::StepHeader;
        return is_in_place.then_some(part).ok_or(NotDirectlyAfter("show", "step"));
    }

    // A question goes on with answers and their reasons. Any other statement ends it.
    if let Part::Question(asked) = part {
        match statement {
            Answer { .. } if asked.answers == MAX_ANSWERS => return Err(TooManyAnswers),
            Answer { .. } => {
                let answers = asked.answers + 1;
                return Ok(Part::Question(OpenQuestion { answers, is_explained: false, ..asked }));
            }
            Because(_) if asked.answers > 0 && !asked.is_explained => {
                return Ok(Part::Question(OpenQuestion { is_explained: true, ..asked }));
            }
            _ if asked.answers < 2 => return Err(TooFewAnswers),
            _ => {}
        }
    }

    // The first arm that fits decides: each keyword has its allowed places, and then its error.
    match (part, statement) {
        (Part::Head, Title(_)) if !has_title => Ok(Part::Head),
        (_, Title(_)) => Err(MisplacedTitle),
        (Part::Head, Cluster(_)) => Ok(Part::AfterCluster),
        (Part::Head, _) => Err(BeforeCluster),
        (Part::StepHeader | Part::Question(_) | Part::StepBody | Part::Later, Cluster(_)) => {
            Ok(Part::AfterCluster)
        }
        (_, Cluster(_)) => Err(MisplacedCluster),
        (Part::AfterCluster, Seek(_)) => Ok(Part::Setup),
        (_, Seek(_)) => Err(NotOnceAfter("seek", "cluster")),
        (Part::AfterCluster | Part::Setup, Label(..)) => Ok(part),
        (_, Label(..)) => Err(MisplacedLabel),
        (Part::StepHeader, Because(_) | Point(_) | Spotlight(_) | Caption(_) | Expect(_)) => {
            Ok(Part::StepHeader)
        }
        (_, Point(_)) => Err(NotDirectlyAfter("point", "step")),
        (_, Spotlight(_)) => Err(NotDirectlyAfter("spotlight", "step")),
        (_, Caption(_)) => Err(NotDirectlyAfter("caption", "step")),
        (Part::StepHeader, Predict(_)) => {
            Ok(Part::Question(OpenQuestion { line, answers: 0, is_explained: false }))
        }
        (_, Predict(_)) => Err(NotOnceAfter("predict", "step")),
        (_, Answer { .. }) => Err(NotDirectlyAfter("answer", "predict")),
        (_, Because(_)) => Err(MisplacedBecause),
        (Part::Goal(set), Forbid(_) | Hint(_) | Success(_)) => Ok(Part::Goal(set)),
        (_, Forbid(_)) => Err(NotDirectlyAfter("forbid", "goal")),
        (_, Hint(_)) => Err(NotDirectlyAfter("hint", "goal")),
        (_, Success(_)) => Err(NotDirectlyAfter("success", "goal")),
        (Part::Goal(_), Solution) => Ok(Part::Solution),
        (_, Solution) => Err(NotDirectlyAfter("solution", "goal")),
        (Part::Goal(_), _) => Err(NoSolution),
        (Part::Solution, Step(_) | Goal(_)) => Err(AfterGoal),
        (Part::Concluded, Check | Expect(_) | Why(_)) => Ok(Part::Concluded),
        (Part::Concluded, _) => Err(AfterKnow),
        (Part::AfterCluster | Part::Setup | Part::Solution, Know(_)) => Err(MisplacedKnow),
        (_, Know(_)) => Ok(Part::Concluded),
        (Part::StepHeader | Part::StepBody, Later) => Ok(Part::Later),
        (_, Later) => Err(MisplacedLater),
        (Part::Solution, _) => Ok(Part::Solution),
        (_, Goal(_)) => Ok(Part::Goal(line)),
        (_, Step(_)) => Ok(Part::StepHeader),
        (Part::AfterCluster | Part::Setup, _) => Ok(Part::Setup),
        (Part::Later, _) => Ok(Part::Later),
        (_, _) => Ok(Part::StepBody),
    }
}
