//! The keys by which a search tells whether it has seen a world before.
//!
//! A world is a state of the whole model cluster. Its [`exact`] key lets a search skip repetitions
//! and miss nothing. Its [`shape`] merges worlds that merely look alike, so that a search gets much
//! deeper, at the risk of missing a failure.

use crate::model::{Step, World};
use crate::script::{ROLE, Script};

pub(super) type Key = Box<[u32]>;

/// Returns a key that is equal only for worlds with the same future.
pub(super) fn exact(world: &World, script: &Script) -> Key {
    let mut key = vec![u32::from(world.payments)];
    for server in &world.servers {
        key.extend(server.variables[..script.names.len()].iter().map(|value| value.0));
        key.extend([server.bank as u32, (server.bank >> 32) as u32, server.last_applied as u32]);
    }

    // Messages and history count as sets: their order and repetitions do not affect the future.
    let history = &world.history;
    let mut add = |mut rows: Vec<[u32; 3]>| {
        rows.sort_unstable();
        rows.dedup();
        key.push(rows.len() as u32);
        key.extend(rows.as_flattened());
    };
    let messages = world.sent.iter().map(|sent| {
        let route = u32::from_le_bytes([sent.label.from, sent.label.to, sent.label.rpc as u8, 0]);
        [route, sent.arguments.0, sent.reply.0]
    });
    add(messages.collect());
    add(history.leaders.iter().map(|(term, leader)| [*term as u32, (*leader).into(), 0]).collect());
    let commits = (0..).zip(&history.committed);
    add(commits.map(|(index, commit)| [index, commit.command.0, commit.term as u32]).collect());
    let applied = history.applied.iter();
    add(applied.map(|applied| [applied.index as u32, applied.command.0, 0]).collect());
    let answers = history.answers.iter();
    add(answers.map(|paid| [paid.payment.0.into(), paid.term as u32, paid.index as u32]).collect());
    key.into()
}

/// Returns a world's *shape*: the order of the terms in each log, who leads, whose log was cut, and
/// how much is committed and answered. It ignores the servers' names and the terms' values.
pub(super) fn shape(world: &World, script: &Script) -> Key {
    let values = &*script.values();
    let leaders = world.servers.iter().filter(|server| server.is_leader());
    let newest_leader = leaders.map(|leader| leader.term(values)).max();
    let entries = world.servers.iter().flat_map(|server| server.log(values));
    let mut terms: Vec<_> = entries.map(|entry| entry.term).collect();
    terms.sort_unstable();
    terms.dedup();
    let rank = |term| terms.partition_point(|lower| *lower < term) as u32 + 1;

    // Each server becomes one number, with a digit for each feature. Overflow only merges shapes.
    let mut key: Vec<u32> = (world.servers.iter())
        .map(|server| {
            // A leader is stale (1), has a term above all entries (2), or neither (3).
            let leadership = match server.is_leader().then(|| server.term(values)) {
                None => 0,
                Some(term) if Some(term) < newest_leader => 1,
                Some(term) if terms.last() < Some(&term) => 2,
                Some(_) => 3,
            };
            let digits = server.log(values).iter().map(|entry| rank(entry.term));
            let digits = digits.chain([leadership, server.was_cut.into()]);
            digits.fold(0, |number: u32, digit| number.wrapping_mul(11).wrapping_add(digit))
        })
        .collect();
    key.sort_unstable();
    key.extend([world.history.committed.len() as u32, world.history.answers.len() as u32]);
    key.into()
}

/// Like [`shape`], but if the last step delivered a message of an earlier term that changed its
/// receiver, the key includes the receiver's variables. Unchanged Raft ignores such messages, so
/// the effect is suspect even if no log shows it yet.
pub(super) fn shape_or_stale_effect(before: &World, after: &World, script: &Script) -> Key {
    let key = shape(after, script);
    let Some(&Step::Late { message, .. }) = after.steps.last() else { return key };
    let (old, new) = (before.server(message.to), after.server(message.to));
    let is_stale = |position: usize| before.sent[position].term < old.term(&script.values());
    if old == new || !before.position_of(message).is_some_and(is_stale) {
        return key;
    }
    let variables = new.variables[ROLE..script.names.len()].iter().map(|value| value.0);
    key.iter().copied().chain(variables).collect()
}
