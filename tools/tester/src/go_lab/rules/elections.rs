//! Checks terms, votes and who may lead.
//!
//! A server's term never falls, it votes once in a term, a term has one leader, and that leader had
//! a majority's votes. Sending an append counts as leading. The evidence is the recorded RPCs of a
//! student's Go lab, and the constants are advice to the student.

use super::{Context, Rule};
use crate::go_lab::recording::{Call, EventId, Stage};
use crate::protocol::Node;
use std::collections::BTreeMap;

const PERSIST_TERM: &str = "Persist currentTerm and votedFor before you reply or ask for votes, and \
    restore both in Make.";
const KEEP_VOTE: &str = "Set votedFor with every vote, and clear it only when the term rises. Fill \
    in a request's Term under the same lock that starts the election.";
const REFUSE_OLD_TERMS: &str =
    "Adopt every higher term, never a lower one, and refuse a request whose term is lower.";
const COUNT_VOTES: &str = "Count only granted votes of the current term. Check that you still lead \
    under the same lock that fills in the arguments of AppendEntries.";

#[derive(Default)]
pub(super) struct Elections {
    leaders: BTreeMap<u32, (Node, EventId)>,
    /// The candidate that each server voted for in each term.
    votes: BTreeMap<(Node, u32), (Node, EventId)>,
    /// The replies that each candidate got in each term, other than refusals, by voter.
    tallies: BTreeMap<(Node, u32), BTreeMap<Node, EventId>>,
    /// Each server's latest vote reply from each peer, and under its own name its latest request.
    latest_ballots: BTreeMap<Node, BTreeMap<Node, EventId>>,
    /// The terms in which each server has acted, rising, with the first event of each.
    terms: BTreeMap<Node, Vec<(u32, EventId)>>,
}

impl Elections {
    /// Checks one stage of an RPC. A vote is cast when the voter answers, but counts for the
    /// candidate only when the reply has returned.
    pub(super) fn observe(&mut self, call: &Call, stage: Stage, context: &mut Context) {
        let (term, is_vote) = (call.request.term, call.request.is_vote());
        if !is_vote && !call.request.is_append() {
            return;
        }
        if is_vote && matches!(stage, Stage::Sent | Stage::Returned) {
            let author = if stage == Stage::Sent { call.from } else { call.to };
            self.latest_ballots.entry(call.from).or_default().insert(author, context.now);
        }
        match stage {
            Stage::Sent => self.send(call, context),
            Stage::Answered if call.is_accepted() => {
                self.act(call.to, term, call.arrived, "accepted", context);
                if is_vote {
                    self.vote(call.to, call.from, term, context);
                }
            }
            Stage::Returned if is_vote && !call.is_refused() => {
                self.tallies.entry((call.from, term)).or_default().insert(call.to, context.now);
            }
            _ => {}
        }
    }

    fn send(&mut self, call: &Call, context: &mut Context) {
        let (node, term) = (call.from, call.request.term);
        if call.request.is_append() {
            self.lead(node, term, context);
        }
        // A crash may harmlessly undo an election of which no other server has heard.
        if call.arrived.is_some() {
            // The request's term may have been read long before it was sent, but not before the
            // server's latest start.
            self.act(node, term, context.starts.get(&node).copied(), "sent", context);
            if call.request.is_vote() {
                self.vote(node, node, term, context);
            }
        }
    }

    /// Checks that a server which acts in `term`, at some moment after the event `since`, had not
    /// acted in a later term before that event. `verb` names the act in the report.
    fn act(
        &mut self,
        node: Node,
        term: u32,
        since: Option<EventId>,
        verb: &str,
        context: &mut Context,
    ) {
        let terms = self.terms.entry(node).or_default();
        if let Some(&(reached, event)) = terms.iter().rfind(|(_, event)| Some(*event) < since)
            && context.check_fails(Rule::TermsRise, term >= reached)
        {
            let text = format!(
                "{node} {verb} a request of term {term} after it had acted in term {reached}."
            );
            let next = [REFUSE_OLD_TERMS, PERSIST_TERM];
            context.report_forgotten(Rule::TermsRise, text, next, (node, event));
        }
        if terms.last().is_none_or(|(highest, _)| term > *highest) {
            terms.push((term, context.now));
        }
    }

    fn vote(&mut self, voter: Node, candidate: Node, term: u32, context: &mut Context) {
        let (first, event) = *self.votes.entry((voter, term)).or_insert((candidate, context.now));
        if context.check_fails(Rule::OneVote, first == candidate) {
            let text = if voter == first || voter == candidate {
                let other = if voter == first { candidate } else { first };
                format!("{voter} asked for votes in term {term}, but also voted for {other} in it.")
            } else {
                format!("{voter} voted for both {first} and {candidate} in term {term}.")
            };
            let next = [KEEP_VOTE, PERSIST_TERM];
            context.report_forgotten(Rule::OneVote, text, next, (voter, event));
        }
    }

    /// Checks a server that sends an append: it must be the term's only leader, and a majority's
    /// replies must have reached it.
    fn lead(&mut self, node: Node, term: u32, context: &mut Context) {
        let (first, event) = *self.leaders.entry(term).or_insert((node, context.now));
        let tally = self.tallies.entry((node, term)).or_default();
        let (votes, servers) = (1 + tally.len(), context.recording.node_count);
        if context.check_fails(Rule::OneLeader, first == node) {
            let text = format!("{first} and {node} both sent AppendEntries in term {term}.");
            context.report(Rule::OneLeader, text, COUNT_VOTES, [event]);
        }
        if context.check_fails(Rule::MajorityElects, votes >= context.recording.majority()) {
            let text = format!(
                "{node} acted as the leader of term {term} with at most {votes} of {servers} votes \
                 in that term, counting its own."
            );
            let ballots = self.latest_ballots.entry(node).or_default().values();
            let earlier = ballots.chain(tally.values()).copied();
            context.report(Rule::MajorityElects, text, COUNT_VOTES, earlier);
        }
    }
}
