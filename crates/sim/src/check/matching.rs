//! Checks Log Matching: logs with the same index and term are identical up to there.
//!
//! That is figure 3 of the Raft paper. Each entry has a [`Prefix`], a hash of its log up to there.
//! So the property is violated exactly if two entries have the same index and term, but different
//! prefixes.

use super::Property::LogMatching;
use super::replica::Prefix;
use super::violations::Violations;
use raftbank_bank::base::{Index, Map, ServerId, Term};
use raftbank_bank::chain::Block;

/// The blocks in all logs, by index, term and prefix hash. A block that leaves every log can no
/// longer conflict with one, and is dropped.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LogEntries {
    held: Map<(Index, Term, Prefix), SharedEntry>,
}

/// A block with a particular prefix, and the servers whose logs contain it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct SharedEntry {
    block: Block,
    holders: Holders,
}

impl LogEntries {
    /// Checks and records a block appended to a server's log. Returns another log's copy of it, if
    /// one has the same prefix.
    pub(super) fn hold(
        &mut self,
        violations: &mut Violations,
        server: ServerId,
        (height, prefix): (Index, Prefix),
        block: &Block,
    ) -> Option<Block> {
        let term = block.term();

        // Entries with the same index and term are neighbours in the map.
        let alike = self.held.range((height, term, Prefix::LEAST)..);
        let mut alike = alike.take_while(|((at, of, _), _)| (*at, *of) == (height, term));
        let others = alike.find(|((_, _, other), _)| *other != prefix);
        violations.check(LogMatching, others.is_none(), || {
            let other = others.and_then(|(_, shared)| shared.holders.first());
            let other = other.expect("a recorded entry is in some log");
            format!(
                "the logs of {server} and {other} both have a block of term {term} at index \
                 {height}, but differ up to that index"
            )
        });
        let key = (height, term, prefix);
        if let Some(shared) = self.held.get_mut(&key) {
            shared.holders.add(server);
            return Some(shared.block.clone());
        }
        let mut holders = Holders::default();
        holders.add(server);
        self.held.insert(key, SharedEntry { block: block.clone(), holders });
        None
    }

    /// Records that a block has left a server's log.
    pub(super) fn release(
        &mut self,
        server: ServerId,
        (height, prefix): (Index, Prefix),
        term: Term,
    ) {
        let key = (height, term, prefix);
        let shared = self.held.get_mut(&key).expect("every log entry is recorded");
        shared.holders.remove(server);
        if shared.holders == Holders::default() {
            self.held.remove(&key);
        }
    }
}

/// A set of servers, as a bit mask.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Holders(u16);

impl Holders {
    fn add(&mut self, server: ServerId) {
        self.0 |= 1 << server.number();
    }

    fn remove(&mut self, server: ServerId) {
        self.0 &= !(1 << server.number());
    }

    fn first(self) -> Option<ServerId> {
        ServerId::first(u8::MAX).find(|server| self.0 & (1 << server.number()) != 0)
    }
}
