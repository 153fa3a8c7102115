//! Proves that logs cannot occur, by searching an over-approximation of Raft's histories.
//!
//! The search goes backwards in time. A server is *fixed* while it must already have a known log.
//! If a leader had that log, the server may have received it then, and is *free* before: it may
//! have had any log and voted for any candidate. The leader itself is fixed before its election.
//! Every real history is among those searched, so if some election always lacks a majority, the
//! logs cannot occur.
//!
//! A log is represented by a `Node`: its number among all prefixes of the given logs, where a
//! greater number is more up to date and `ROOT` is the empty log.

use super::tree::{Node, ROOT, Tree};
use crate::Violation;
use raftbank_raft::base::Term;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The maximum number of elections and terms that one search examines.
const BUDGET: usize = 30_000;

/// The log of a fixed server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Fixed {
    node: Node,
    /// The term of its last entry, if `node` is followed by entries that were later overwritten.
    lost_term: Option<Term>,
}

impl Fixed {
    fn at(node: Node) -> Self {
        Self { node, lost_term: None }
    }
}

pub(super) struct Bound<'a> {
    tree: &'a Tree<'a>,
    known: BTreeMap<(Term, Vec<Fixed>), bool>,
    budget: usize,
    /// The earliest election that failed: its term, the most votes that it got, and the candidate's
    /// log.
    furthest: Option<(Reverse<Term>, usize, Node)>,
}

impl<'a> Bound<'a> {
    pub(super) fn new(tree: &'a Tree<'a>) -> Self {
        Self { tree, known: BTreeMap::new(), budget: BUDGET, furthest: None }
    }

    /// Returns a proof that no history produces the logs by term `until`, if it finds one.
    pub(super) fn refute(&mut self, until: Term) -> Option<Violation> {
        let tree = self.tree;
        if self.allows(until, tree.logs.iter().map(|(_, log)| tree.node(log))) {
            return None;
        }
        let (Reverse(term), votes, start) = self.furthest?;
        let (last, needed) = (tree.last(start), tree.logs.majority());
        Some(Violation::NoMajority { term, last, votes, needed, until })
    }

    /// Whether some servers might have these logs at the end of `term`. Only `false` is certain.
    pub(super) fn allows(&mut self, term: Term, logs: impl Iterator<Item = Node>) -> bool {
        self.search(term, logs.map(Fixed::at).collect())
    }

    /// Whether some history of the terms up to `term` may leave these servers with these logs.
    /// Results are remembered in `known`.
    fn search(&mut self, term: Term, mut fixed: Vec<Fixed>) -> bool {
        // Once the budget is spent, nothing can be refuted.
        if term == Term(0) || !self.spend() {
            return true;
        }
        // An empty log constrains nothing, and the order of the servers does not matter.
        fixed.retain(|log| *log != Fixed::at(ROOT));
        fixed.sort();
        let key = (term, fixed);
        if let Some(known) = self.known.get(&key) {
            return *known;
        }
        let allowed = match self.tree.leader_logs(term) {
            Some(leader) => self.search_surviving_term(term, &key.1, leader),
            None => self.search_lost_term(term, &key.1),
        };
        self.known.insert(key, allowed);
        allowed
    }

    /// Uses one unit of the budget. Returns false once none is left.
    fn spend(&mut self) -> bool {
        self.budget = self.budget.saturating_sub(1);
        self.budget > 0
    }

    /// Searches back through a term of which entries survive. `leader` is the leader's log at its
    /// election, and at the end of the term.
    fn search_surviving_term(&mut self, term: Term, fixed: &[Fixed], leader: (Node, Node)) -> bool {
        let (start, end) = leader;
        // A server whose log is a prefix of the leader's may have copied it in this term, and is
        // free before. The leader needs a majority despite the servers that stay fixed.
        let stays = |log: &Fixed| log.lost_term.is_some() || !self.tree.is_prefix(log.node, end);
        let mut before: Vec<_> = fixed.iter().copied().filter(stays).collect();
        let votes = self.votes(&before, Fixed::at(start));
        if votes < self.tree.logs.majority() {
            self.furthest = self.furthest.max(Some((Reverse(term), votes, start)));
            return false;
        }
        before.push(Fixed::at(start));
        self.search(Term(term.0 - 1), before)
    }

    /// Searches back through a term of which no entry survives. It may have had no leader, unless a
    /// fixed log ends in it.
    fn search_lost_term(&mut self, term: Term, fixed: &[Fixed]) -> bool {
        if let Some(written) = fixed.iter().find(|log| log.lost_term == Some(term)) {
            return self.elect_after(term, fixed, written.node);
        }
        let tree = self.tree;
        // The leader becomes a fixed server itself, so it only helps if it frees at least two.
        let helps = |node| fixed.iter().filter(|log| tree.is_prefix(log.node, node)).count() >= 2;
        self.search(Term(term.0 - 1), fixed.to_vec())
            || tree
                .before(term)
                .any(|node| !self.spend() || (helps(node) && self.elect_after(term, fixed, node)))
    }

    /// Tries leaders that started with this node, possibly followed by entries that were later
    /// overwritten.
    fn elect_after(&mut self, term: Term, fixed: &[Fixed], node: Node) -> bool {
        let tree = self.tree;

        // The leader's log may have ended in any earlier term of which no entry survives.
        let lost_terms = (tree.last(node).term.0 + 1..term.0).map(Term);
        let lost_terms = lost_terms.filter(|lost| tree.leader_logs(*lost).is_none()).map(Some);
        [None].into_iter().chain(lost_terms).any(|lost_term| {
            let leader = Fixed { node, lost_term };

            // A server stays fixed unless it may have copied its log from this leader.
            let stays = |log: &Fixed| match log.lost_term {
                None => !tree.is_prefix(log.node, node),
                Some(lost) => log.node != node || (lost != term && log.lost_term > lost_term),
            };
            let mut before: Vec<_> = fixed.iter().copied().filter(stays).collect();
            // A term has one leader, so no other log may end in lost entries of this term.
            let is_only_writer = before.iter().all(|log| log.lost_term != Some(term));
            let wins = is_only_writer && self.votes(&before, leader) >= tree.logs.majority();
            before.push(leader);
            !self.spend() || (wins && self.search(Term(term.0 - 1), before))
        })
    }

    /// Counts the most votes that a candidate can get. Only a fixed server with a more up-to-date
    /// log must refuse.
    fn votes(&self, fixed: &[Fixed], candidate: Fixed) -> usize {
        // Logs compare by their last term, and then by length. The length of lost entries is
        // unknown, so two logs that end in the same lost term count as equal.
        let rank = |log: Fixed| match log.lost_term {
            Some(term) => (term, ROOT),
            None => (self.tree.last(log.node).term, log.node),
        };
        let refusals = fixed.iter().filter(|log| rank(**log) > rank(candidate)).count();
        self.tree.logs.cluster_size() - refusals
    }
}
