//! The statements of the scenario language, one per line, and their parser.
//!
//! A line is parsed on its own, and its first word says what it is. A line that begins with no
//! keyword is an action, such as `crash S1`. `order` then checks the sequence of the lines, and
//! `runner` executes them.

use super::ScenarioError;
use super::advice::advise;
use super::condition::{Condition, condition, whole_number};
use super::goal::{Forbidden, Goal};
use super::lesson_statement::lesson_statement;
use super::opening::{Opening, opening};
use super::seek::Seek;
use raftbank_bank::base::{Endpoint, ServerId, Span};
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::action::parse::{self, AN_ACTION};
use raftbank_sim::action::parse_action;
use raftbank_sim::action::values::{A_SPAN, span};
use raftbank_sim::sim::Action;
use raftbank_why::Question;

/// The default time limit of `run until`.
pub const PATIENCE: Span = Span::secs(60);

/// The longest time that one statement may run.
pub const LONGEST_RUN: Span = Span::secs(3600);

/// The first words of all statements that are not actions, for error messages.
const STATEMENTS: &str = "'title', 'cluster', 'seek', 'step', 'spotlight', 'caption', 'show', \
                          'predict', 'answer', 'because', 'later', 'know', 'goal', 'forbid', \
                          'hint', 'success', 'solution', 'run', 'expect', 'check', 'why', \
                          'change'";

/// The actions on one server that a line may apply to several. `isolate` is not among them, because
/// it would be unclear whether those servers still reach each other.
const ON_EACH_SERVER: [&str; 10] = [
    "crash",
    "restart",
    "stop",
    "pause",
    "resume",
    "nudge",
    "snapshot",
    "repair",
    "cancel repair",
    "fill disk",
];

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
    /// `caption "…"`: a short version of the step's sentence, for projector mode.
    Caption(String),
    /// `predict "…"`: asks the reader what will be true at the end of the step.
    Predict(String),
    /// `answer "…" if …`: an answer, which is right if the condition holds then. The word
    /// `intended` after it is not stored here: the [`Scenario`](super::Scenario) keeps it.
    Answer { text: String, condition: Condition },
    /// `because "…"`: why the answer above it is right or wrong.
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

/// Parses a line that is neither blank nor a comment.
pub(super) fn statements(line: usize, text: &str) -> Result<Vec<Statement>, ScenarioError> {
    take_line(Cursor::new(line, text)).map_err(|error| advise(text, error))
}

fn take_line(mut cursor: Cursor<'_>) -> Result<Vec<Statement>, ScenarioError> {
    for verb in ON_EACH_SERVER {
        let mut rest = cursor.clone();
        if verb.split(' ').all(|word| rest.take(word)) {
            let act = |server| parse_action(&format!("{verb} {server}")).map(Statement::Act);
            return servers(&mut rest)?.into_iter().map(act).collect();
        }
    }
    let statement = take(&mut cursor)?;
    cursor.end()?;
    Ok(vec![statement])
}

/// Parses the rest of the line as servers: `S1 S2 S3`, `S1,S2` or `S1, S2 and S3`.
fn servers(cursor: &mut Cursor<'_>) -> Result<Vec<ServerId>, ScenarioError> {
    let mut servers = Vec::new();
    loop {
        let at = cursor.at();
        let name = cursor.peek().and_then(|word| word.text.split(',').next()).unwrap_or_default();
        let server =
            ServerId::of_bank(name).map_err(|_| cursor.unexpected("a server, S1 to S9"))?;
        if servers.contains(&server) {
            return Err(cursor.error(at, format!("{server} is named twice")));
        }
        servers.push(server);
        cursor.take_prefix(name);
        if cursor.peek().is_none() {
            return Ok(servers);
        }
        cursor.take_prefix(",");
        cursor.take("and");
    }
}

fn take(cursor: &mut Cursor<'_>) -> Result<Statement, ScenarioError> {
    if cursor.take("cluster") {
        return Ok(Statement::Cluster(Box::new(opening(cursor)?)));
    }
    if let Some(statement) = lesson_statement(cursor)? {
        return Ok(statement);
    }
    if cursor.take("change") {
        return change(cursor);
    }
    if cursor.take("run") {
        return run(cursor);
    }
    if cursor.take("expect") {
        return condition(cursor).map(Statement::Expect);
    }
    if cursor.take("check") {
        return Ok(Statement::Check);
    }
    if cursor.take("why") {
        return why(cursor);
    }
    let start = cursor.clone();
    parse::action(cursor).map(Statement::Act).map_err(|error| {
        // The first word could begin any statement, not just an action.
        let expected = format!("{STATEMENTS} or {AN_ACTION}");
        let first = start.unexpected(&expected);
        if error.column == first.column { first } else { error }
    })
}

fn change(cursor: &mut Cursor<'_>) -> Result<Statement, ScenarioError> {
    let server = cursor.server()?;
    let key = parse::key(cursor)?;
    let from = cursor.quoted("the part to change, in quotes")?;
    cursor.require("to")?;
    let into = cursor.quoted("its replacement, in quotes")?;
    Ok(Statement::Change { server, key, from, into })
}

fn why(cursor: &mut Cursor<'_>) -> Result<Statement, ScenarioError> {
    let (at, text) = (cursor.at(), cursor.rest());
    let question = text.parse().map_err(|why: String| cursor.error(at, why))?;
    while cursor.peek().is_some() {
        cursor.word("a question")?;
    }
    Ok(Statement::Why(question))
}

fn run(cursor: &mut Cursor<'_>) -> Result<Statement, ScenarioError> {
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
    let within = if cursor.take("within") { time(cursor, A_SPAN)? } else { PATIENCE };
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
