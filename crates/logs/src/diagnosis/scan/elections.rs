//! The part of the scan that finds election and pre-vote rounds, and matches replies to them.
//!
//! A *round* is one candidate's attempt to be elected. `at` is always the position of the event
//! that is being scanned.
//!
//! A term of 0 is unknown. Rounds and answers refer to each other by their positions in the
//! `History`.

use super::{Scan, State};
use crate::diagnosis::history::{Answer, History, Round};
use crate::event::Message;
use crate::{Content, Context, Detail, Event, EventKind, Format, Log, Refusal, Server, Servers};
use std::collections::{BTreeMap, BTreeSet};

impl Scan<'_> {
    /// Records the event if it begins or ends a round, asks for a vote, or answers a request.
    pub(super) fn observe_elections(&mut self, at: usize, event: &Event, context: &Context) {
        let server = event.server;

        // Either side may print an answer, and the candidate's line counts as a received one.
        let answer = |voter, candidate, term, refusal| Answer {
            event: at,
            voter,
            candidate,
            term,
            is_pre_vote: false,
            refusal,
            voter_log_end: None,
            is_received: voter != server,
        };
        let pre_vote = |voter, candidate, refusal| Answer {
            is_pre_vote: true,
            ..answer(voter, candidate, 0, refusal)
        };
        let stated = match context.detail {
            Some(Detail::Refused { reason, .. }) => reason,
            _ => Refusal::Unstated,
        };
        match (event.what, context.detail) {
            // A pre-candidate prints its current term, but asks about the next one.
            (_, Some(Detail::PreCandidate { term })) => {
                let wanted = if term == 0 { 0 } else { term.saturating_add(1) };
                self.begin_round(at, server, wanted, true);
            }
            (EventKind::Timeout { term }, _) => self.begin_round(at, server, term, false),
            (EventKind::Follow { .. }, _) => self.close_round(server),
            // A request belongs to the current round, or is the first sign of a new one.
            (EventKind::Sent(Message { peer, content: Content::Vote { term, last }, .. }), _) => {
                let round = self.ask(at, server, peer, term, false);
                round.log_end = last.or(round.log_end);
                self.state(server).log_end = last.or(self.state(server).log_end);
            }
            (_, Some(Detail::PreVoteRequest { to })) => _ = self.ask(at, server, to, 0, true),
            // Answers are only collected here. `attach_answers` finds their rounds afterwards.
            (EventKind::Sent(Message { peer, content: Content::Grant { term }, .. }), _) => {
                self.state(server).vote = Some((term, peer));
                self.answer(answer(server, Some(peer), term, None));
            }
            (EventKind::Sent(Message { peer, content: Content::Deny { term }, .. }), _) => {
                self.answer(answer(server, Some(peer), term, Some(stated)));
            }
            (EventKind::Received(Message { peer, content: Content::Grant { term }, .. }), _) => {
                self.answer(answer(peer, Some(server), term, None));
            }
            (EventKind::Received(Message { peer, content: Content::Deny { term }, .. }), _) => {
                self.answer(answer(peer, Some(server), term, Some(stated)));
            }
            (_, Some(Detail::Refused { candidate, reason })) => {
                self.answer(answer(server, candidate, 0, Some(reason)));
            }
            (_, Some(Detail::PreVoteAnswer { to, refusal })) => {
                self.answer(pre_vote(server, to, refusal));
            }
            (_, Some(Detail::PreVoteAnswerReceived { from, is_granted })) => {
                let refusal = (!is_granted).then_some(Refusal::Unstated);
                self.answer(pre_vote(from, Some(server), refusal));
            }
            // A message that fails during a round shows that this voter was out of reach.
            (_, Some(Detail::Unreachable { peer } | Detail::Unanswered { peer }))
                if peer != server =>
            {
                if let Some(round) = self.state(server).round {
                    self.history.rounds[round].unreachable.insert(peer);
                }
            }
            _ => {}
        }
    }

    /// Begins a round, unless the line only adds information about the current one.
    fn begin_round(&mut self, at: usize, server: Server, term: u32, is_pre_vote: bool) {
        let format = self.history.format;
        if !is_pre_vote && term > 0 {
            self.state(server).vote = Some((term, server));
        }

        // One round may be announced twice, as when a pre-vote goes on to the vote in the same
        // term.
        if let Some(round) = self.state(server).round {
            let round = &mut self.history.rounds[round];
            let is_next_line = self.history.members[server.index()].last_event == Some(round.begin);
            let is_same_term = term > 0 && term == round.term;
            let is_same = match (round.is_pre_vote, is_pre_vote) {
                (true, true) => false,
                (true, false) => is_same_term,
                // HashiCorp's candidate announces the term first, and then asks for pre-votes.
                (false, true) => format == Format::HashiCorp && (is_same_term || is_next_line),
                (false, false) if format == Format::HashiCorp => false,
                (false, false) => is_same_term || is_next_line && (round.term == 0) != (term == 0),
            };
            if is_same {
                round.term = round.term.max(term);
                round.is_pre_vote = is_pre_vote;
                round.asked = Servers::default();
                round.request = None;
                return;
            }
        }

        // This is a new round. Record what was known at its beginning, to explain a failure later.
        let mut round = Round::new(server, term, is_pre_vote, at);
        round.is_retry = self.state(server).round.is_some();
        self.close_round(server);
        round.is_own = true;
        round.size = self.history.size;
        round.down = self.down;
        let member = self.history.member(server);
        // etcd reports a lost peer once, and not with every request.
        if format == Format::Etcd {
            round.unreachable = member.unreachable;
        }
        let state = &mut self.states[server.index()];
        state.round = Some(self.history.rounds.len());
        state.last_round = state.round;
        state.open_rounds.push(self.history.rounds.len());
        self.history.rounds.push(round);
    }

    /// Records a request for a vote, or with `pre` for a pre-vote. Returns its round, which it
    /// begins if no line did.
    fn ask(&mut self, at: usize, server: Server, to: Server, term: u32, pre: bool) -> &mut Round {
        let State { round, last_round, .. } = *self.state(server);
        // A request may be printed after the election has been decided.
        let decided =
            last_round.filter(|round| term > 0 && self.history.rounds[*round].term == term);
        let current = round.or(decided).map(|round| &mut self.history.rounds[round]);
        match current {
            // A timeout line may give the term before the increment.
            Some(round) if round.is_pre_vote == pre && round.asked.is_empty() => {
                round.term = round.term.max(term);
            }
            Some(round) if pre && round.is_pre_vote && !round.asked.contains(to) => {}
            Some(round) if !pre && !round.is_pre_vote && term <= round.term => {}
            _ => self.begin_round(at, server, term, pre),
        }
        let round = self.state(server).last_round.expect("a round has begun");
        let round = &mut self.history.rounds[round];
        round.request.get_or_insert(at);
        if to != server {
            round.asked.insert(to);
        }
        round
    }

    pub(super) fn close_round(&mut self, server: Server) {
        if let Some(round) = self.state(server).round.take() {
            self.history.rounds[round].is_over = true;
        }
    }

    /// Records an answer, after correcting its reason by what is known of the voter.
    fn answer(&mut self, mut answer: Answer) {
        // Skip an answer to the voter itself, or to a name that only doubles another server's.
        let is_alias = |server| self.history.is_alias(server, self.speakers);
        if answer.candidate == Some(answer.voter) || answer.candidate.is_some_and(is_alias) {
            return;
        }
        let state = &self.states[answer.voter.index()];

        // A refusal without a reason is explained by the voter's earlier vote, or later by
        // comparing the logs.
        if answer.refusal == Some(Refusal::Unstated) && !answer.is_received {
            let has_voted = state.vote.is_some_and(|(term, chosen)| {
                term > 0 && term == answer.term && Some(chosen) != answer.candidate
            });
            if has_voted {
                answer.refusal = Some(Refusal::AlreadyVoted);
            } else {
                answer.voter_log_end = state.log_end;
            }
        }
        // etcd refuses votes for a while after it last heard a leader, even if the voter is a
        // candidate itself. Such a refusal does not show that a leader exists.
        let is_from_candidate = state.round.is_some() && !answer.is_received;
        if answer.refusal == Some(Refusal::HasLeader) && is_from_candidate {
            answer.refusal = Some(Refusal::Unstated);
        }

        // A leader that refuses for that reason is still at work.
        if answer.refusal == Some(Refusal::HasLeader)
            && let Some(leadership) = state.leading
        {
            self.mark_active(answer.event, leadership);
        }
        self.history.answers.push(answer);
    }
}

/// Attaches each reply to its round: by term if it has one, else to the candidate's latest round.
pub(super) fn attach_answers(log: &Log, history: &mut History) {
    let History { rounds, answers, members, .. } = history;

    // Index the rounds by term and by candidate.
    let mut by_term = BTreeMap::new();
    let mut by_candidate = vec![Vec::new(); members.len()];
    for (position, round) in rounds.iter().enumerate() {
        if !round.is_pre_vote && round.term > 0 {
            by_term.insert((round.term, round.candidate), position);
        }
        by_candidate[round.candidate.index()].push(position);
    }
    for (position, answer) in answers.iter_mut().enumerate() {
        let Some(candidate) = answer.candidate else { continue };

        // Find the answer's round. If only the voters show it, add one.
        let own = &by_candidate[candidate.index()];
        let earlier = &own[..own.partition_point(|round| rounds[*round].begin <= answer.event)];
        let latest = earlier.last().copied();
        let round = match (by_term.get(&(answer.term, candidate)).copied(), latest) {
            (Some(round), _) => {
                // A refusal carries the voter's term, which a much earlier round may have had, too.
                // Skip it if the candidate has begun two more rounds since, and one file makes that
                // order certain.
                let file =
                    |event: usize| log.locate(log.events[event].line).map(|place| &place.0.lines);
                let is_old = earlier.iter().rev().nth(1).is_some_and(|previous| *previous > round);
                let begin = rounds[round].begin;
                if is_old && answer.refusal.is_some() && file(answer.event) == file(begin) {
                    continue;
                }
                round
            }
            (None, Some(round)) if answer.term == 0 || rounds[round].term == 0 => round,
            (None, Some(round)) if answer.refusal.is_some() => {
                // A voter adopts the candidate's term, unless its own is higher or it has a leader.
                if !history.format.is_production() && !rounds[round].is_pre_vote {
                    let is_ahead = answer.term > rounds[round].term;
                    let reason = if is_ahead { Refusal::StaleTerm } else { Refusal::HasLeader };
                    // Free text may give the term from before the request.
                    let is_exact = is_ahead || history.format != Format::Prose;
                    answer.refusal = Some(if is_exact { reason } else { Refusal::Unstated });
                    answer.voter_log_end = None;
                }
                round
            }
            // The reply matches none of the candidate's own rounds.
            _ if (answer.term == 0 || answer.refusal.is_some()) && !own.is_empty() => continue,
            _ => {
                if answer.term > 0 {
                    by_term.insert((answer.term, candidate), rounds.len());
                }
                rounds.push(Round::new(candidate, answer.term, answer.is_pre_vote, answer.event));
                rounds.len() - 1
            }
        };
        let round = &mut rounds[round];
        // Pre-vote replies are irrelevant once the round has gone on to a real vote.
        if !answer.is_pre_vote || round.is_pre_vote || history.format == Format::HashiCorp {
            round.answers.push(position);
        }

        // A voter whose log was ahead had to refuse (Raft paper, §5.4.1).
        if answer.voter_log_end.zip(round.log_end).is_some_and(|(own, offered)| own > offered) {
            answer.refusal = Some(Refusal::OutdatedLog);
        }
    }
    explain_rivals(rounds, answers);
    rounds.sort_by_key(|round| round.begin);
}

/// Marks an unexplained refusal as `AlreadyVoted` if the voter was itself a candidate in that term.
fn explain_rivals(rounds: &[Round], answers: &mut [Answer]) {
    let votes = || rounds.iter().filter(|round| !round.is_pre_vote && round.term > 0);
    // A round that only voters show needs a grant or an `AlreadyVoted`, because other refusals may
    // carry a term that the candidate never had.
    let shows_term =
        |answer: &usize| matches!(answers[*answer].refusal, None | Some(Refusal::AlreadyVoted));
    let certain = votes().filter(|round| round.is_own || round.answers.iter().any(shows_term));
    let candidacies: BTreeSet<_> = certain.map(|round| (round.term, round.candidate)).collect();
    for round in votes() {
        for answer in &round.answers {
            let answer = &mut answers[*answer];
            if answer.refusal == Some(Refusal::Unstated)
                && answer.is_received
                && answer.term == round.term
                && candidacies.contains(&(round.term, answer.voter))
            {
                answer.refusal = Some(Refusal::AlreadyVoted);
            }
        }
    }
}
