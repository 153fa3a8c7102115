//! Finds the request after which a follower may have applied an entry that its leader lacks.
//!
//! A follower may commit only up to the last entry of the request that it has just accepted (Figure
//! 2, rule 5 of AppendEntries). One that commits up to the end of its own log applies leftovers of
//! an earlier leader. Applying is not recorded, so this explains a failed test, and is no
//! violation.

use super::Period;
use crate::go_lab::rules::Numbering;
use crate::go_lab::{Recording, Statement};
use std::collections::BTreeMap;

const LAST_NEW_ENTRY: &str = "The request is correct, but the follower may then commit only up to its \
    last new entry, PrevLogIndex + len(Entries), and not up to the end of its own log.";

impl Recording {
    /// Describes what may have made two servers apply different commands: first the state of the
    /// network, then the request. Empty if the RPCs show nothing of the kind.
    pub fn explain_disagreement(&self) -> Vec<Statement> {
        let Some(request) = self.commit_beyond_stale_entry() else { return Vec::new() };
        vec![Period::last(self).network(), request]
    }

    /// Returns the last accepted request that commits an index beyond its own end, at which the
    /// follower still has another entry than the leader.
    fn commit_beyond_stale_entry(&self) -> Option<Statement> {
        let numbering = Numbering::of(self);
        // The terms of the entries that each server has sent or accepted, by index.
        let mut logs = vec![BTreeMap::<i64, u32>::new(); self.node_count.into()];
        let mut found = None;
        for call in &self.calls {
            let Some(append) = call.request.append() else { continue };
            for server in [call.from].into_iter().chain(call.is_accepted().then_some(call.to)) {
                let log = &mut logs[server.index()];
                for (entry, _) in append.positions() {
                    if log.insert(entry.index, entry.term).is_some_and(|old| old != entry.term) {
                        log.split_off(&(entry.index + 1));
                    }
                }
            }

            // Compare the two logs just after the request's last entry. `numbering` corrects the
            // commit index for the student's way of counting entries.
            let next = append.last().index + 1;
            let terms = [call.from, call.to].map(|server| logs[server.index()].get(&next));
            if let [Some(leaders), Some(&stale)] = terms
                && *leaders != stale
                && call.is_accepted()
                && numbering.committed(append) >= Some(next)
            {
                found = Some((call, next, stale));
            }
        }
        let (call, index, term) = found?;
        let text = format!(
            "{} accepted a request that ends before entry {index}, with a commit index that covers \
             it. Its own entry {index}, of term {term}, is not the leader's.",
            call.to
        );
        Some(self.statement("stale-entry", text, Some(LAST_NEW_ENTRY), call.answered))
    }
}
