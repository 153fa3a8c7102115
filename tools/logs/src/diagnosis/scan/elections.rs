//! The part of the scan that finds election and pre-vote campaigns, and matches replies to them.
//!
//! `at` is always the position of the event that is being scanned.
//!
//! A term of 0 is unknown. Campaigns and answers refer to each other by their positions in the
//! `History`.

use super::{Scan, State};
use crate::diagnosis::history::{Answer, Campaign, History};
use crate::event::Message;
use crate::{Content, Context, Detail, Event, EventKind, Format, Log, Refusal, Server, Servers};
use std::collections::{BTreeMap, BTreeSet};

impl Scan<'_> {
    /// Records the event if it begins or ends a campaign, asks for a vote, or answers a request.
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
        match (event.kind, context.detail) {
            // A pre-candidate prints its current term, but asks about the next one.
            (_, Some(Detail::PreCandidate { term })) => {
                let wanted = if term == 0 { 0 } else { term.saturating_add(1) };
                self.begin_campaign(at, server, wanted, true);
            }
            (EventKind::Timeout { term }, _) => self.begin_campaign(at, server, term, false),
            (EventKind::Follow { .. }, _) => self.close_campaign(server),
            // A request belongs to the current campaign, or is the first sign of a new one.
            (EventKind::Sent(Message { peer, content: Content::Vote { term, last }, .. }), _) => {
                let campaign = self.ask(at, server, peer, term, false);
                campaign.log_end = last.or(campaign.log_end);
                self.state(server).log_end = last.or(self.state(server).log_end);
            }
            (_, Some(Detail::PreVoteRequest { to })) => _ = self.ask(at, server, to, 0, true),
            // Answers are only collected here. `attach_answers` finds their campaigns afterwards.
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
            // A message that fails during a campaign shows that this voter was out of reach.
            (_, Some(Detail::Unreachable { peer } | Detail::Unanswered { peer }))
                if peer != server =>
            {
                if let Some(campaign) = self.state(server).campaign {
                    self.history.campaigns[campaign].unreachable.insert(peer);
                }
            }
            _ => {}
        }
    }

    /// Begins a campaign, unless the line only adds information about the current one.
    fn begin_campaign(&mut self, at: usize, server: Server, term: u32, is_pre_vote: bool) {
        let format = self.history.format;
        if !is_pre_vote && term > 0 {
            self.state(server).vote = Some((term, server));
        }

        // One campaign may be announced twice, as when a pre-vote goes on to the vote in the same
        // term.
        if let Some(campaign) = self.state(server).campaign {
            let campaign = &mut self.history.campaigns[campaign];
            let is_next_line =
                self.history.members[server.index()].last_event == Some(campaign.begin);
            let is_same_term = term > 0 && term == campaign.term;
            let is_same = match (campaign.is_pre_vote, is_pre_vote) {
                (true, true) => false,
                (true, false) => is_same_term,
                // HashiCorp's candidate announces the term first, and then asks for pre-votes.
                (false, true) => format == Format::HashiCorp && (is_same_term || is_next_line),
                (false, false) if format == Format::HashiCorp => false,
                (false, false) => {
                    is_same_term || is_next_line && (campaign.term == 0) != (term == 0)
                }
            };
            if is_same {
                campaign.term = campaign.term.max(term);
                campaign.is_pre_vote = is_pre_vote;
                campaign.asked = Servers::default();
                campaign.request = None;
                return;
            }
        }

        // This is a new campaign. Record what was known at its beginning, to explain a failure
        // later.
        let mut campaign = Campaign::new(server, term, is_pre_vote, at);
        campaign.is_retry = self.state(server).campaign.is_some();
        self.close_campaign(server);
        campaign.is_own = true;
        campaign.size = self.history.size;
        campaign.down = self.down;
        let member = self.history.member(server);
        // etcd reports a lost peer once, and not with every request.
        if format == Format::Etcd {
            campaign.unreachable = member.unreachable;
        }
        let state = &mut self.states[server.index()];
        state.campaign = Some(self.history.campaigns.len());
        state.last_campaign = state.campaign;
        state.open_campaigns.push(self.history.campaigns.len());
        self.history.campaigns.push(campaign);
    }

    /// Records a request for a vote, or with `pre` for a pre-vote. Returns its campaign, which it
    /// begins if no line did.
    fn ask(
        &mut self,
        at: usize,
        server: Server,
        to: Server,
        term: u32,
        pre: bool,
    ) -> &mut Campaign {
        let State { campaign, last_campaign, .. } = *self.state(server);
        // A request may be printed after the election has been decided.
        let decided = last_campaign
            .filter(|campaign| term > 0 && self.history.campaigns[*campaign].term == term);
        let current = campaign.or(decided).map(|campaign| &mut self.history.campaigns[campaign]);
        match current {
            // A timeout line may give the term before the increment.
            Some(campaign) if campaign.is_pre_vote == pre && campaign.asked.is_empty() => {
                campaign.term = campaign.term.max(term);
            }
            Some(campaign) if pre && campaign.is_pre_vote && !campaign.asked.contains(to) => {}
            Some(campaign) if !pre && !campaign.is_pre_vote && term <= campaign.term => {}
            _ => self.begin_campaign(at, server, term, pre),
        }
        let campaign = self.state(server).last_campaign.expect("a campaign has begun");
        let campaign = &mut self.history.campaigns[campaign];
        campaign.request.get_or_insert(at);
        if to != server {
            campaign.asked.insert(to);
        }
        campaign
    }

    pub(super) fn close_campaign(&mut self, server: Server) {
        if let Some(campaign) = self.state(server).campaign.take() {
            self.history.campaigns[campaign].is_over = true;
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
        let is_from_candidate = state.campaign.is_some() && !answer.is_received;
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

/// Attaches each reply to its campaign: by term if it has one, else to the candidate's latest
/// campaign.
pub(super) fn attach_answers(log: &Log, history: &mut History) {
    let History { campaigns, answers, members, .. } = history;

    // Index the campaigns by term and by candidate.
    let mut by_term = BTreeMap::new();
    let mut by_candidate = vec![Vec::new(); members.len()];
    for (position, campaign) in campaigns.iter().enumerate() {
        if !campaign.is_pre_vote && campaign.term > 0 {
            by_term.insert((campaign.term, campaign.candidate), position);
        }
        by_candidate[campaign.candidate.index()].push(position);
    }
    for (position, answer) in answers.iter_mut().enumerate() {
        let Some(candidate) = answer.candidate else { continue };

        // Find the answer's campaign. If only the voters show it, add one.
        let own = &by_candidate[candidate.index()];
        let earlier =
            &own[..own.partition_point(|campaign| campaigns[*campaign].begin <= answer.event)];
        let latest = earlier.last().copied();
        let campaign = match (by_term.get(&(answer.term, candidate)).copied(), latest) {
            (Some(campaign), _) => {
                // A refusal carries the voter's term, which a much earlier campaign may have had,
                // too. Skip it if the candidate has begun two more campaigns since, and one file
                // makes that order certain.
                let file =
                    |event: usize| log.locate(log.events[event].line).map(|place| &place.0.lines);
                let is_old =
                    earlier.iter().rev().nth(1).is_some_and(|previous| *previous > campaign);
                let begin = campaigns[campaign].begin;
                if is_old && answer.refusal.is_some() && file(answer.event) == file(begin) {
                    continue;
                }
                campaign
            }
            (None, Some(campaign)) if answer.term == 0 || campaigns[campaign].term == 0 => campaign,
            (None, Some(campaign)) if answer.refusal.is_some() => {
                // A voter adopts the candidate's term, unless its own is higher or it has a leader.
                if !history.format.is_production() && !campaigns[campaign].is_pre_vote {
                    let is_ahead = answer.term > campaigns[campaign].term;
                    let reason = if is_ahead { Refusal::StaleTerm } else { Refusal::HasLeader };
                    // Free text may give the term from before the request.
                    let is_exact = is_ahead || history.format != Format::Prose;
                    answer.refusal = Some(if is_exact { reason } else { Refusal::Unstated });
                    answer.voter_log_end = None;
                }
                campaign
            }
            // The reply matches none of the candidate's own campaigns.
            _ if (answer.term == 0 || answer.refusal.is_some()) && !own.is_empty() => continue,
            _ => {
                if answer.term > 0 {
                    by_term.insert((answer.term, candidate), campaigns.len());
                }
                campaigns.push(Campaign::new(
                    candidate,
                    answer.term,
                    answer.is_pre_vote,
                    answer.event,
                ));
                campaigns.len() - 1
            }
        };
        let campaign = &mut campaigns[campaign];
        // Pre-vote replies are irrelevant once the campaign has gone on to a real vote.
        if !answer.is_pre_vote || campaign.is_pre_vote || history.format == Format::HashiCorp {
            campaign.answers.push(position);
        }

        // A voter whose log was ahead had to refuse (Raft paper, §5.4.1).
        if answer.voter_log_end.zip(campaign.log_end).is_some_and(|(own, offered)| own > offered) {
            answer.refusal = Some(Refusal::OutdatedLog);
        }
    }
    explain_rivals(campaigns, answers);
    campaigns.sort_by_key(|campaign| campaign.begin);
}

/// Marks an unexplained refusal as `AlreadyVoted` if the voter was itself a candidate in that term.
fn explain_rivals(campaigns: &[Campaign], answers: &mut [Answer]) {
    let votes = || campaigns.iter().filter(|campaign| !campaign.is_pre_vote && campaign.term > 0);
    // A campaign that only voters show needs a grant or an `AlreadyVoted`, because other refusals
    // may carry a term that the candidate never had.
    let shows_term =
        |answer: &usize| matches!(answers[*answer].refusal, None | Some(Refusal::AlreadyVoted));
    let certain =
        votes().filter(|campaign| campaign.is_own || campaign.answers.iter().any(shows_term));
    let candidacies: BTreeSet<_> =
        certain.map(|campaign| (campaign.term, campaign.candidate)).collect();
    for campaign in votes() {
        for answer in &campaign.answers {
            let answer = &mut answers[*answer];
            if answer.refusal == Some(Refusal::Unstated)
                && answer.is_received
                && answer.term == campaign.term
                && candidacies.contains(&(campaign.term, answer.voter))
            {
                answer.refusal = Some(Refusal::AlreadyVoted);
            }
        }
    }
}
