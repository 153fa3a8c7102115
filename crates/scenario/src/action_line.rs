//! Parses a line that acts on the world: an action, an action on several servers, or `change`.

use super::{ScenarioError, Statement};
use raftbank_bank::base::ServerId;
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::action::{parse, parse_action};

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

/// Parses a line that names each of its servers by number.
pub(super) fn actions(line: usize, text: &str) -> Result<Vec<Statement>, ScenarioError> {
    let cursor = &mut Cursor::new(line, text);
    for verb in ON_EACH_SERVER {
        let mut rest = cursor.clone();
        if verb.split(' ').all(|word| rest.take(word)) {
            let act = |server| parse_action(&format!("{verb} {server}")).map(Statement::Act);
            return servers(&mut rest)?.into_iter().map(act).collect();
        }
    }
    let statement = if cursor.take("change") {
        change(cursor)?
    } else {
        Statement::Act(parse::action(cursor)?)
    };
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

fn change(cursor: &mut Cursor<'_>) -> Result<Statement, ScenarioError> {
    let server = cursor.server()?;
    let key = parse::key(cursor)?;
    let from = cursor.quoted("the part to change, in quotes")?;
    cursor.require("to")?;
    let into = cursor.quoted("its replacement, in quotes")?;
    Ok(Statement::Change { server, key, from, into })
}
