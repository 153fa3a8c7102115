//! Summarises a world, a state of the model cluster, so that the search by repairs knows which
//! worlds are similar, and which moves are worth trying.
//!
//! This only guides the search. No verdict rests on it, so it may guess that a script's
//! `matchIndex` means what it does in Figure 2.

use crate::Set;
use crate::model::{Servers, World, common_prefix};
use crate::script::{LOG, LogEntry, Rpc, Script, server_name};
use crate::search::shape::Key;

pub(super) struct Summary {
    /// The leader of the highest term.
    pub leader: u8,
    /// A key that is equal for similar worlds. It ignores servers' names and terms' values.
    pub cluster: Key,
    /// One of each group of interchangeable followers, with a key for its log and the leader's.
    pub followers: Vec<(u8, Key)>,
    /// The servers that lack a committed entry, again one of each group.
    pub incomplete: Servers,
    /// Whether the leader's `matchIndex` covers an entry that a follower doesn't share with it.
    pub is_suspect: bool,
}

impl Summary {
    /// Summarises a world, unless it has no leader.
    pub(super) fn of(world: &World, script: &Script) -> Option<Self> {
        let values = &*script.values();
        let everyone = Servers::all(world.size());
        let (term, leader) = world.newest_leader(script, everyone)?;
        let log = |server: u8| world.server(server).log(values);
        let terms = Terms::of(everyone.iter().map(log), term);
        let committed = &world.history.committed;

        // A former leader whose log was cut may still remember, or hear again, that others have the
        // entries which it has lost. No log shows that.
        let has_outdated_replies = |server: u8| {
            let earlier = world.sent.iter().filter(|sent| sent.term < term);
            let mut replies = earlier.map(|sent| sent.label).filter(|label| label.is_reply);
            world.server(server).was_cut
                && replies.any(|reply| reply.rpc == Rpc::AppendEntries && reply.to == server)
        };

        let (mut rows, mut followers) = (Vec::new(), Vec::new());
        let mut groups = Set::default();
        let mut is_suspect = false;
        for follower in everyone.without(leader).iter() {
            // A `matchIndex` that is true follows closely enough from the logs.
            let matched = match_index(world, script, leader, follower).unwrap_or(0);
            let is_overestimated = matched > common_prefix(log(leader), log(follower));
            let overestimate = if is_overestimated { matched as u32 } else { 0 };
            is_suspect |= is_overestimated;
            rows.push([
                terms.code(log(follower)),
                overestimate,
                has_outdated_replies(follower).into(),
            ]);

            let server = world.server(follower);
            let has_led = world.history.leaders.iter().any(|(_, former)| *former == follower);
            if groups.insert((server.variables[LOG], server.was_cut, matched, has_led)) {
                let logs = [log(leader), log(follower)];
                let terms = Terms::of(logs, term);
                let [ours, theirs] = logs.map(|log| terms.code(log));
                let pair =
                    [ours, theirs, terms.rank(term), overestimate, committed.is_empty().into()];
                followers.push((follower, pair.into()));
            }
        }

        rows.sort_unstable();
        rows.push([
            terms.code(log(leader)),
            committed.len() as u32,
            has_outdated_replies(leader).into(),
        ]);
        let is_incomplete = |server: &u8| {
            let commands = log(*server).iter().map(|entry| entry.command).take(committed.len());
            commands.ne(committed.iter().map(|commit| commit.command))
        };
        let incomplete = followers.iter().map(|(name, _)| *name).filter(is_incomplete).collect();
        Some(Self {
            leader,
            cluster: rows.as_flattened().into(),
            followers,
            incomplete,
            is_suspect,
        })
    }
}

/// Returns a leader's `matchIndex` for a follower, if the script keeps one as Figure 2 does.
fn match_index(world: &World, script: &Script, leader: u8, follower: u8) -> Option<usize> {
    let values = script.values();
    let variable = script.names.iter().position(|name| name == "matchIndex")?;
    let index = values.field(world.server(leader).variables[variable], &server_name(follower))?;
    values.integer(index)?.try_into().ok()
}

/// The distinct terms of some logs and of their leader, in order.
struct Terms(Vec<i32>);

impl Terms {
    fn of<'a>(logs: impl IntoIterator<Item = &'a [LogEntry]>, leaders_term: i32) -> Self {
        let entries = logs.into_iter().flatten();
        let mut terms: Vec<_> = entries.map(|entry| entry.term).chain([leaders_term]).collect();
        terms.sort_unstable();
        terms.dedup();
        Self(terms)
    }

    fn rank(&self, term: i32) -> u32 {
        self.0.partition_point(|lower| *lower < term) as u32 + 1
    }

    /// Returns a number with a digit for each entry's term. Overflow only merges logs.
    fn code(&self, log: &[LogEntry]) -> u32 {
        let digits = log.iter().map(|entry| self.rank(entry.term));
        digits.fold(0, |number: u32, digit| number.wrapping_mul(11).wrapping_add(digit))
    }
}
