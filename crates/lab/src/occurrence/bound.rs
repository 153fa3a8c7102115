//! Proves that logs cannot occur.
//!
//! Going back in time, a server is *fixed* while it must already have a known log. When a leader
//! had that log, the server may have got it then, and is free before: it may have had any log, and
//! have voted for anybody. But the leader itself is fixed before its election. Every real history
//! is among these, so if some election always lacks a majority, the logs cannot occur.

use super::tree::{Node, ROOT, Tree};
use crate::Violation;
use raftbank_raft::base::{Term, shared_sort};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// How many elections and terms one search may look at.
const BUDGET: usize = 30_000;

/// The log of a fixed server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Fixed {
    node: Node,
    /// The term of its last entry, if it goes on after `node` with entries that were overwritten.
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
    /// The earliest election that failed, with the most votes that it got.
    furthest: Option<(Reverse<Term>, usize, Node)>,
}

impl<'a> Bound<'a> {
    pub fn new(tree: &'a Tree<'a>) -> Self {
        Self { tree, known: BTreeMap::new(), budget: BUDGET, furthest: None }
    }

    /// Why no history ends with the logs by this term, if that can be proved.
    pub fn refute(&mut self, until: Term) -> Option<Violation> {
        let tree = self.tree;
        if self.allows(until, tree.logs.iter().map(|(_, log)| tree.node(log))) {
            return None;
        }
        let (Reverse(term), votes, start) = self.furthest?;
        let (last, needed) = (tree.last(start), tree.logs.majority());
        Some(Violation::NoMajority { term, last, votes, needed, until })
    }

    /// False if no history gives some servers these logs at the end of this term.
    pub fn allows(&mut self, term: Term, logs: impl Iterator<Item = Node>) -> bool {
        self.search(term, logs.map(Fixed::at).collect())
    }

    fn search(&mut self, term: Term, mut fixed: Vec<Fixed>) -> bool {
        // Without budget nothing is proved.
        if term == Term(0) || !self.spend() {
            return true;
        }
        fixed.retain(|log| *log != Fixed::at(ROOT));
        shared_sort::sort(&mut fixed);
        let key = (term, fixed);
        if let Some(known) = self.known.get(&key) {
            return *known;
        }
        let allowed = match self.tree.reign(term) {
            Some((start, end)) => self.known_leader(term, &key.1, start, end),
            None => self.unknown_leader(term, &key.1),
        };
        self.known.insert(key, allowed);
        allowed
    }

    fn spend(&mut self) -> bool {
        self.budget = self.budget.saturating_sub(1);
        self.budget > 0
    }

    /// A term of which entries are left.
    fn known_leader(&mut self, term: Term, fixed: &[Fixed], start: Node, end: Node) -> bool {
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

    /// A term of which no entry is left. It may have had no leader, unless a fixed log ends in it.
    fn unknown_leader(&mut self, term: Term, fixed: &[Fixed]) -> bool {
        if let Some(written) = fixed.iter().find(|log| log.lost_term == Some(term)) {
            return self.elect_after(term, fixed, written.node);
        }
        let tree = self.tree;
        // The leader takes the place of one fixed server, so it helps only if it frees two.
        let helps = |node| fixed.iter().filter(|log| tree.is_prefix(log.node, node)).count() >= 2;
        self.search(Term(term.0 - 1), fixed.to_vec())
            || tree
                .before(term)
                .any(|node| !self.spend() || (helps(node) && self.elect_after(term, fixed, node)))
    }

    /// Tries leaders that started with this node, and perhaps with lost entries after it.
    fn elect_after(&mut self, term: Term, fixed: &[Fixed], node: Node) -> bool {
        let tree = self.tree;
        let lost_terms = (tree.last(node).term.0 + 1..term.0).map(Term);
        let lost_terms = lost_terms.filter(|lost| tree.reign(*lost).is_none()).map(Some);
        [None].into_iter().chain(lost_terms).any(|lost_term| {
            let leader = Fixed { node, lost_term };
            let stays = |log: &Fixed| match log.lost_term {
                None => !tree.is_prefix(log.node, node),
                Some(lost) => log.node != node || (lost != term && log.lost_term > lost_term),
            };
            let mut before: Vec<_> = fixed.iter().copied().filter(stays).collect();
            let is_only_writer = before.iter().all(|log| log.lost_term != Some(term));
            let wins = is_only_writer && self.votes(&before, leader) >= tree.logs.majority();
            before.push(leader);
            !self.spend() || (wins && self.search(Term(term.0 - 1), before))
        })
    }

    fn votes(&self, fixed: &[Fixed], candidate: Fixed) -> usize {
        let rank = |log: Fixed| match log.lost_term {
            Some(term) => (term, ROOT),
            None => (self.tree.last(log.node).term, log.node),
        };
        self.tree.logs.size() - fixed.iter().filter(|log| rank(**log) > rank(candidate)).count()
    }
}
