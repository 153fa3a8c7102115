//! Decides whether a message comes from etcd's Raft library, and from which server and Raft group.

use crate::event::Server;
use crate::format::production::raft_rs::tagged_region;
use crate::format::production::template::{Match, leading_digits};
use crate::read::output::Output;

/// etcd and Docker Swarm derive IDs from 64 random bits, so a shorter one was chosen by a person or
/// a counter.
const RANDOM_ID_DIGITS_MIN: usize = 8;

/// Whether a message is specific enough to identify the library by itself.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Wording {
    /// Only the library prints this message.
    Unique,
    /// A student's program may print this message too.
    Common,
}

/// Sets the speaker from the ID in the first capture. Returns
/// `None` if the line is not the library's.
pub(super) fn speaker(found: &Match, wording: Wording, out: &mut Output) -> Option<Server> {
    let id = found.text(0);
    // The end of `node-1` or `10.0.0.1:7000` is not an ID.
    let is_whole = !found.before.ends_with(['-', '_', '.', ':', '#', '/', '@']);
    if !is_id(id) || !is_whole {
        return None;
    }
    // A random ID identifies a server by itself. A short one may recur in several Raft groups, so
    // it needs a named group or etcd's logger, and is otherwise a guess.
    let is_random = id.len() >= RANDOM_ID_DIGITS_MIN && tagged_region(found.before).is_none();
    if !is_random && group(found, out).is_none() {
        match logger(found) {
            Some(Logger::Etcd) => {}
            Some(Logger::Default) if id.contains(char::is_alphabetic) => {}
            None if wording == Wording::Common => return None,
            // Another program, such as Dgraph, which numbers the servers of several groups.
            _ => out.guess(),
        }
    }
    out.speaker(id)
}

pub(super) fn peer(id: &str, out: &mut Output) -> Option<Server> {
    is_id(id).then(|| out.server(id))?
}

fn is_id(word: &str) -> bool {
    (1..=20).contains(&word.len())
        && word.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}

/// Selects the Raft group that the line names: a region of TiKV before 3.1, a range of CockroachDB,
/// or a channel of Hyperledger Fabric. Returns `None` if it names none.
pub(super) fn group(found: &Match, out: &mut Output) -> Option<()> {
    let name = if let Some(region) = tagged_region(found.before) {
        format!("region {region}")
    } else if let Some(range) = range(found) {
        format!("range {range}")
    } else {
        format!("channel {}", found.field("channel")?)
    };
    // With too many groups, the line stays in the unnamed one, where it may not belong.
    if out.group(&name).is_none() {
        out.guess();
    }
    Some(())
}

/// Extracts CockroachDB's range number: the 23 in `[n1,s1,r23/1:/Table/5]`.
fn range<'a>(found: &Match<'a>) -> Option<&'a str> {
    found.before.match_indices(",r").find_map(|(start, _)| {
        let rest = &found.before[start + 2..];
        let number = leading_digits(rest);
        (!number.is_empty() && rest[number.len()..].starts_with('/')).then_some(number)
    })
}

enum Logger {
    /// A logger of the etcd server.
    Etcd,
    /// The library's default logger, `raft2025/02/03 08:00:01 INFO: `, which etcd 3.4 uses too.
    Default,
    /// The logger of another program that uses the library.
    Other,
}

fn logger(found: &Match) -> Option<Logger> {
    let Match { line, before, .. } = found;
    if line.json.is_some() && before.is_empty() {
        let is_raft_file = |caller: &str| caller.starts_with("raft") || caller.contains("_raft");
        let is_raft = line.json_field("logger").is_some_and(|logger| logger == "raft")
            || line.json_field("caller").is_some_and(|caller| is_raft_file(&caller));
        return Some(if is_raft { Logger::Etcd } else { Logger::Other });
    }
    if before.ends_with("| raft: ") {
        return Some(Logger::Etcd);
    }
    if line.text.starts_with("raft") && before.ends_with("INFO: ") {
        return Some(Logger::Default);
    }
    let is_glog = before.ends_with("] ") && before.contains(".go:") && !before.contains('[');
    let is_zap = before.contains("/raft.go:") && before.ends_with('\t');
    (is_glog || is_zap || before.ends_with("INFO: ") && before.contains("raft.go:"))
        .then_some(Logger::Other)
}
