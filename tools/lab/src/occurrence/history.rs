//! Searches for a history that produces the given logs.
//!
//! The search goes backwards in time, and keeps for each server the set of logs from which it can
//! still reach its last one. A term widens the sets of the servers that can copy from its leader,
//! and narrows those of the leader and its voters. If every set contains the empty log at term 0,
//! the terms are replayed forwards. Only entries that survive to the end are ever written.
//!
//! A log is represented by a `Node`: its number among all prefixes of the given logs, where a
//! greater number is more up to date and `ROOT` is the empty log. A server's set of logs is called
//! its *options*. `Bound` is the opposite search, which rules out hopeless branches.

use super::bound::Bound;
use super::tree::{Node, ROOT, Tree};
use crate::{Logs, Round};
use fixedbitset::FixedBitSet;
use raftbank_raft::base::{ServerId, Term};

/// The maximum number of terms that one search examines.
const BUDGET: usize = 2_000;

/// The logs that each server may have.
type Options = Vec<FixedBitSet>;

/// One term of the history that the search has found.
struct Election {
    term: Term,
    leader: usize,
    /// The leader's log at its election, and at the end of the term.
    start: Node,
    end: Node,
    /// The logs that each server may have at the end of the term.
    after: Options,
}

/// Returns a history that ends with the tree's logs by term `until`, if the search finds one.
pub(super) fn find(tree: &Tree, bound: Bound, until: Term) -> Option<Vec<Round>> {
    let mut search = Search { tree, bound, budget: BUDGET };
    let mut options: Options =
        tree.logs.iter().map(|(_, log)| search.only(tree.node(log))).collect();
    // A server whose log is not given may end with any log.
    options.resize(tree.logs.cluster_size(), (ROOT..tree.size()).collect());
    let elections = search.search(until, options)?;
    let mut logs = Logs::empty(tree.logs.cluster_size()).with_layout(tree.logs.layout().clone());
    Some(elections.iter().map(|election| play(tree, election, &mut logs)).collect())
}

/// Replays one term. A follower copies from the leader only if it must.
fn play(tree: &Tree, election: &Election, logs: &mut Logs) -> Round {
    let Election { term, leader, start, end, ref after } = *election;
    let leader = logs.servers().nth(leader).expect("the leader is one of the servers");
    let followers = logs.iter().zip(after).filter(|((server, _), _)| *server != leader);
    let copies: Vec<_> = followers
        .filter(|((_, log), options)| !options.contains(tree.node(log)))
        .filter_map(|((server, _), options)| Some((server, longest_copy(tree, options, end)?)))
        .map(|(server, copy)| (server, tree.length(copy)))
        .collect();
    let mut round = logs.lead(term, leader, tree.length(end) - tree.length(start), copies);
    round.voters.retain(|voter| tree.logs.has_reached(*voter, term));
    round
}

/// Returns the longest of a server's options that it can copy from a leader with this log.
fn longest_copy(tree: &Tree, options: &FixedBitSet, leader: Node) -> Option<Node> {
    options.ones().rev().find(|node| tree.is_prefix(*node, leader))
}

struct Search<'a, 'b> {
    tree: &'a Tree<'a>,
    bound: Bound<'b>,
    budget: usize,
}

impl Search<'_, '_> {
    /// Returns the elections up to this term, earliest first.
    fn search(&mut self, term: Term, options: Options) -> Option<Vec<Election>> {
        self.budget = self.budget.checked_sub(1)?;
        // A set that lacks the empty log has only one member. So each set's minimum is either the
        // log that the server must have, or the empty log, which constrains nothing.
        let fixed: Vec<Node> = options.iter().filter_map(FixedBitSet::minimum).collect();
        if term == Term(0) {
            return fixed.iter().all(|node| *node == ROOT).then(Vec::new);
        } else if !self.bound.allows(term, fixed.iter().copied()) {
            return None;
        } else if let Some((start, end)) = self.tree.leader_logs(term) {
            return self.elect(term, &options, start, end);
        }

        // No entry of this term survives. Try it without a leader first, and then with one that
        // appends nothing, but from which at least two servers can copy their logs.
        let tree = self.tree;
        let helps = |node: &Node| {
            fixed.iter().filter(|log| **log != ROOT && tree.is_prefix(**log, *node)).count() >= 2
        };
        self.search(Term(term.0 - 1), options.clone()).or_else(|| {
            tree.before(term).filter(helps).find_map(|node| self.elect(term, &options, node, node))
        })
    }

    /// Searches for a history in which the leader of `term` begins with the log `start` and ends
    /// with `end`, and each server ends the term with one of its options in `after`.
    fn elect(
        &mut self,
        term: Term,
        after: &Options,
        start: Node,
        end: Node,
    ) -> Option<Vec<Election>> {
        self.budget = self.budget.checked_sub(1)?;

        // Widen each server's options by the logs from which copying from this leader leads to one
        // of them.
        let mut before = after.clone();
        let members = self.members(term);
        for server in members.iter().copied() {
            before[server] = self.before_copying(term, &after[server], end);
        }
        // Servers with the same options are interchangeable. A server that must have exactly the
        // leader's log is tried first.
        let is_new = |server: &usize| {
            !members.iter().any(|other| other < server && after[*other] == after[*server])
        };
        let may_lead = |server: &usize| after[*server].contains(end) && is_new(server);
        let mut leaders: Vec<_> = members.iter().copied().filter(may_lead).collect();
        leaders.sort_by_key(|server| after[*server].contains(ROOT));
        leaders.into_iter().find_map(|leader| {
            let mut before = before.clone();
            before[leader] = self.only(start);
            let mut elections = self.choose_voters(term, &before, start)?;
            elections.push(Election { term, leader, start, end, after: after.clone() });
            Some(elections)
        })
    }

    /// Restricts enough servers to logs that vote for `start`. Not every choice of servers is
    /// tried.
    fn choose_voters(
        &mut self,
        term: Term,
        before: &Options,
        start: Node,
    ) -> Option<Vec<Election>> {
        // Some servers vote for the leader whichever of their options they have, and others only
        // with some options. The missing votes must come from the latter.
        let votes = |node: Option<Node>| node.is_some_and(|node| node <= start);
        let members = self.members(term).into_iter();
        let voters = members.filter(|server| votes(before[*server].minimum()));
        let (certain, mut possible): (Vec<_>, Vec<_>) =
            voters.partition(|server| votes(before[*server].maximum()));
        let missing = self.tree.logs.majority().saturating_sub(certain.len());
        possible.sort_by_key(|server| before[*server].count_ones(..));
        if missing > possible.len() {
            return None;
        }

        // Try each run of `missing` neighbours in that list as the further voters.
        let choices = if missing == 0 || missing == possible.len() { 1 } else { possible.len() };
        (0..choices).find_map(|first| {
            let mut before = before.clone();
            for voter in possible.iter().cycle().skip(first).take(missing) {
                before[*voter].remove_range(start + 1..);
            }
            self.search(Term(term.0 - 1), before)
        })
    }

    /// Returns the logs from which a follower reaches one of its options, given a leader whose log
    /// is `end`.
    fn before_copying(&self, term: Term, after: &FixedBitSet, end: Node) -> FixedBitSet {
        let tree = self.tree;
        let mut before = after.clone();
        if let Some(copy) = longest_copy(tree, after, end) {
            // A follower that already has the copied prefix keeps the entries after it.
            before.extend(tree.before(term).filter(|node| !tree.is_prefix(copy, *node)));
        }
        before.remove_range(tree.before(term).end..);
        before
    }

    /// Returns the servers that can take part in a term.
    fn members(&self, term: Term) -> Vec<usize> {
        let logs = self.tree.logs;
        let servers = ServerId::first(u8::MAX).take(logs.cluster_size()).enumerate();
        servers.filter(|(_, server)| logs.has_reached(*server, term)).map(|(at, _)| at).collect()
    }

    fn only(&self, node: Node) -> FixedBitSet {
        let mut set = FixedBitSet::with_capacity(self.tree.size());
        set.insert(node);
        set
    }
}
