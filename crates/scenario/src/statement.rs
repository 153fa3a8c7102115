//! The statements of the scenario language, one per line, and their parser.
//!
//! A line is parsed on its own, and its first word says what it is. A line that begins with no
//! keyword is an action, such as `crash S1`. `order` then checks the sequence of the lines, and
//! `runner` executes them.

use super::ScenarioError;
use super::action_line::actions;
use super::advice::advise;
use super::condition::{Condition, condition, whole_number};
use super::goal::{Forbidden, Goal};
use super::leader_line::LeaderLine;
use super::lesson_statement::lesson_statement;
use super::opening::{Opening, opening};
use super::pointer::Pointer;
use super::seek::Seek;
use super::view::{View, show};
use raftbank_bank::base::{Endpoint, ServerId, Span};
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::action::values::{A_SPAN, span};
use raftbank_sim::sim::{Action, Config};
use raftbank_why::Question;

/// The default time limit of `run until`, unless the cluster has long election timeouts.
pub const PATIENCE: Span = Span::secs(60);

/// The number of election timeouts for which `run until` waits by default. That leaves room for
/// split votes, and for a client to find the new leader.
const PATIENCE_IN_TIMEOUTS: u64 = 30;

/// The longest time that one statement may run.
pub const LONGEST_RUN: Span = Span::secs(3600);

/// One parsed line of a scenario. An action on several servers gives one statement for each.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// `title "…"`: the name shown in lists.
    Title(String),
    /// `cluster …`: sets up the cluster. After a step, it starts another run of the lesson.
    Cluster(Box<Opening>),
    /// `seek seed …`: restarts with the first seed for which a condition comes true by itself.
    Seek(Seek),
    /// `step "…"`: starts a lesson step, with a sentence for the reader.
    Step(String),
    /// `spotlight S2 Alice`: the servers and clients to highlight in this step.
    Spotlight(Vec<Endpoint>),
    /// `point "block 2" at S1 block 2`: the words of this step that are marked, and their thing.
    Point(Pointer),
    /// `label S2 "(a)"`: the words beside a server's name in the logs of this run.
    Label(ServerId, String),
    /// `show ledger`: the view that is open during this step.
    Show(View),
    /// `caption "…"`: a short version of the step's sentence, for projector mode.
    Caption(String),
    /// `predict "…"`: asks the reader what will be true at the end of the step.
    Predict(String),
    /// `answer "…" if …`: an answer, which is right if the condition holds then.
    Answer {
        text: String,
        condition: Condition,
        /// Whether `intended` follows, which fails the lesson unless this answer is the right one.
        is_intended: bool,
    },
    /// `because "…"`: the reason of the step above it, or why the answer above it is right or wrong.
    Because(String),
    /// `later`: ends the step. The following statements only prepare the next one, and are skipped
    /// in playback.
    Later,
    /// `know "…"`: the lesson's conclusion.
    Know(String),
    /// `goal "…" reach … within …`: sets the reader a task.
    Goal(Box<Goal>),
    /// `forbid …`: forbids the reader an action, or limits it.
    Forbid(Forbidden),
    /// `hint "…"`: a hint for the goal, shown on request.
    Hint(String),
    /// `success "…"`: why the solution works.
    Success(String),
    /// `solution`: the remaining statements must reach the goal.
    Solution,
    /// Applies an action to the world.
    Act(Action),
    /// `crash leader`: an action on the server that leads when the line runs.
    ActOnLeader(LeaderLine),
    /// `change S1 block/2 'from' to 'into'`: replaces a part of a value on the disk of a server
    /// that is down.
    Change {
        /// The server whose disk is edited.
        server: ServerId,
        key: String,
        from: String,
        into: String,
    },
    /// `run 2s`: advances simulated time.
    Run(Span),
    /// `run 2s in 40 steps`: makes exactly this many simulation steps, which orders the next action
    /// among simultaneous events.
    RunSteps { span: Span, steps: u64 },
    /// `run until … within …`: advances time until a condition holds.
    RunUntil { condition: Condition, within: Span },
    /// `expect …`: a condition must hold now.
    Expect(Condition),
    /// `check`: writes the balances and the checkers' result into the transcript.
    Check,
    /// `why Alice #1`: writes an explanation into the transcript.
    Why(Question),
}

/// Returns the default time limit of `run until` in a cluster with these settings.
pub(super) fn patience_for(config: &Config) -> Span {
    config.election_timeout_max.times(PATIENCE_IN_TIMEOUTS).clamp(PATIENCE, LONGEST_RUN)
}

/// Parses a line that is neither blank nor a comment.
pub(crate) fn statements(line: usize, text: &str) -> Result<Vec<Statement>, ScenarioError> {
    statements_with(PATIENCE, line, text)
}

/// Like [`statements`], with this time limit for a `run until` that names none.
pub(super) fn statements_with(
    patience: Span,
    line: usize,
    text: &str,
) -> Result<Vec<Statement>, ScenarioError> {
    if let Some(view) = show(line, text)? {
        return Ok(vec![Statement::Show(view)]);
    }
    take_line(patience, line, text).map_err(|error| advise(text, error))
}

fn take_line(patience: Span, line: usize, text: &str) -> Result<Vec<Statement>, ScenarioError> {
    let cursor = &mut Cursor::new(line, text);
    let statement = if cursor.take("cluster") {
        Statement::Cluster(Box::new(opening(cursor)?))
    } else if let Some(statement) = lesson_statement(cursor)? {
        statement
    } else if cursor.take("run") {
        run(cursor, patience)?
    } else if cursor.take("expect") {
        Statement::Expect(condition(cursor)?)
    } else if cursor.take("check") {
        Statement::Check
    } else if cursor.take("why") {
        why(cursor)?
    } else {
        return actions(line, text)
            .or_else(|error| Ok(vec![Statement::ActOnLeader(LeaderLine::parse(text, error)?)]));
    };
    cursor.end()?;
    Ok(vec![statement])
}

fn why(cursor: &mut Cursor<'_>) -> Result<Statement, ScenarioError> {
    let (at, text) = (cursor.at(), cursor.rest());
    let question = text.parse().map_err(|why: String| cursor.error(at, why))?;
    while cursor.peek().is_some() {
        cursor.word("a question")?;
    }
    Ok(Statement::Why(question))
}

fn run(cursor: &mut Cursor<'_>, patience: Span) -> Result<Statement, ScenarioError> {
    if !cursor.take("until") {
        let span = time(cursor, &format!("{A_SPAN}, or 'until'"))?;
        if !cursor.take("in") {
            return Ok(Statement::Run(span));
        }
        let steps = whole_number(cursor, "the number of steps")?;
        cursor.require("steps")?;
        return Ok(Statement::RunSteps { span, steps });
    }
    let condition = condition(cursor)?;
    let within = if cursor.take("within") { time(cursor, A_SPAN)? } else { patience };
    Ok(Statement::RunUntil { condition, within })
}

/// Parses a duration of at most [`LONGEST_RUN`].
pub(super) fn time(cursor: &mut Cursor<'_>, expected: &str) -> Result<Span, ScenarioError> {
    let at = cursor.at();
    let time = cursor.peek().and_then(|word| span(word.text));
    let time = time.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    if time > LONGEST_RUN {
        return Err(cursor.error(at, format!("{time} is too long: at most {LONGEST_RUN}")));
    }
    Ok(time)
}
