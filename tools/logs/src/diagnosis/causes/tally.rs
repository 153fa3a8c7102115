//! Counts the votes and refusals of each failed election campaign, and classifies why it failed.
//!
//! A term of 0 is unknown.

use super::{course, silence};
use crate::diagnosis::history::{Answer, Campaign};
use crate::diagnosis::periods::LeaderPeriod;
use crate::diagnosis::run_context::RunContext;
use crate::{Format, Refusal, Server, Servers};
use std::collections::{BTreeMap, BTreeSet};

/// Candidates that start elections within this time cannot have received each other's requests.
const SIMULTANEOUS_US: u64 = 20_000;

/// The reason why a campaign failed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Failure {
    Unanswered,
    Refused(Refusal),
    /// The voter refused although it had not voted and its log was not ahead.
    RefusedWithoutReason,
    /// The voters had voted for a rival, or a rival began at the same time.
    Split,
    /// A majority granted its vote, and yet the candidate did not lead.
    Uncounted,
    /// The voters still have a leader, but the candidate has lost contact with it.
    CandidateLostLeader,
}

/// The replies to one failed campaign.
pub(super) struct Tally<'a> {
    pub campaign: &'a Campaign,
    pub grants: Vec<&'a Answer>,
    /// One refusal for each voter that refused.
    pub refusals: Vec<&'a Answer>,
    /// The voters that demonstrably did not answer. A missing line alone is not enough.
    pub silent: Servers,
    pub failure: Option<Failure>,
}

impl Tally<'_> {
    /// Whether nobody answered, and the log shows that of every voter.
    pub(super) fn is_ignored_by_all(&self) -> bool {
        let Campaign { asked, size, .. } = self.campaign;
        let covers_asked = !asked.is_empty() && asked.is_subset(self.silent);
        let covers_voters = size.is_some_and(|size| self.silent.len() + 1 >= size.voters());
        self.grants.is_empty() && self.refusals.is_empty() && (covers_asked || covers_voters)
    }
}

/// Counts the elections in these campaigns. Candidates of the same term count as one election.
pub(in crate::diagnosis) fn attempts<'a>(campaigns: impl Iterator<Item = &'a Campaign>) -> usize {
    let mut terms = BTreeSet::new();
    let mut by_candidate: BTreeMap<Server, usize> = BTreeMap::new();
    for campaign in campaigns {
        terms.insert(campaign.term);
        *by_candidate.entry(campaign.candidate).or_default() += 1;
    }
    terms.remove(&0);
    by_candidate.into_values().max().unwrap_or_default().max(terms.len())
}

/// Tallies the failed campaigns of a period. `is_cut_off` means that the servers are known to have
/// lost contact.
pub(super) fn of_period<'a>(
    cx: &RunContext<'a>,
    period: &LeaderPeriod<'a>,
    is_cut_off: bool,
) -> Vec<Tally<'a>> {
    // Candidates that began the same term together have probably split its votes.
    let mut rivals: BTreeMap<u32, Vec<&Campaign>> = BTreeMap::new();
    for campaign in &period.failed {
        if campaign.term > 0 && !campaign.is_pre_vote && campaign.is_own {
            rivals.entry(campaign.term).or_default().push(campaign);
        }
    }
    // Candidates that a test has disconnected may time out together without being rivals.
    let is_cut_off = is_cut_off || course::go_test(cx).is_some();
    let is_simultaneous = |campaign: &Campaign| match rivals.get(&campaign.term).map(Vec::as_slice)
    {
        Some([first, .., last]) if cx.history.shows.times && !is_cut_off => {
            first.candidate != last.candidate
                && cx.elapsed_us(first.begin, last.begin) <= SIMULTANEOUS_US
        }
        _ => false,
    };
    let dropouts = period.leadership.map_or_default(|leadership| silence::dropouts(cx, leadership));
    let won = period.next.map(|next| next.term);
    let mut unanswered = BTreeSet::new();
    let tallies = period.failed.iter().map(|campaign| {
        let mut tally = count(cx, campaign);
        // A campaign lost to the term's winner needs no explanation.
        if campaign.is_pre_vote || campaign.term == 0 || Some(campaign.term) != won {
            tally.failure =
                classify(cx, &tally, !campaign.is_pre_vote && is_simultaneous(campaign));
        }
        // A voter's lines alone do not show that the candidate it voted for lost too.
        let shows_rival = campaign.is_own || rivals.contains_key(&campaign.term);
        if tally.failure == Some(Failure::Split) && !shows_rival {
            tally.failure = None;
        }

        // If the candidate had stopped answering the leader that the voters still have, its own
        // link is at fault.
        let has_dropped_out = dropouts.contains(campaign.candidate);
        if tally.failure == Some(Failure::Refused(Refusal::HasLeader)) && has_dropped_out {
            tally.failure = Some(Failure::CandidateLostLeader);
        }
        // A campaign that the end of the log cuts short is assumed to fail like those before it.
        if unanswered.remove(&campaign.candidate)
            && !campaign.is_over
            && campaign.answers.is_empty()
        {
            tally.failure = Some(Failure::Unanswered);
            tally.silent.extend(campaign.asked.iter());
        }
        let is_ignored = !campaign.asked.is_empty() && campaign.answers.is_empty();
        if tally.failure == Some(Failure::Unanswered) && is_ignored {
            unanswered.insert(campaign.candidate);
        }
        tally
    });
    tallies.collect()
}

/// Sorts a campaign's voters into those that granted, refused or stayed silent.
fn count<'a>(cx: &RunContext<'a>, campaign: &'a Campaign) -> Tally<'a> {
    let mut by_voter: BTreeMap<Server, &Answer> = BTreeMap::new();
    // A grant outranks a refusal, and the voter's line is more informative than the candidate's.
    let weight =
        |answer: &Answer| (answer.refusal.is_none(), answer.refusal != Some(Refusal::Unstated));
    for answer in cx.history.answers_to(campaign) {
        let known = by_voter.entry(answer.voter).or_insert(answer);
        if weight(answer) > weight(known) {
            *known = answer;
        }
    }
    let peers =
        campaign.asked.iter().chain(campaign.unreachable.iter()).chain(campaign.down.iter());
    let silent = peers
        .filter(|peer| *peer != campaign.candidate && !by_voter.contains_key(peer))
        .filter(|peer| is_silent(cx, campaign, *peer))
        .collect();
    let (grants, refusals) = by_voter.into_values().partition(|answer| answer.refusal.is_none());
    Tally { campaign, grants, refusals, silent, failure: None }
}

/// Whether a voter without an answer in the log really gave none: it was down or unreachable, or
/// one of the two sides would have printed the answer.
fn is_silent(cx: &RunContext, campaign: &Campaign, voter: Server) -> bool {
    let (history, shows) = (cx.history, cx.history.shows);
    if campaign.unreachable.contains(voter) || campaign.down.contains(voter) {
        return true;
    }
    let candidate_prints = matches!(history.format, Format::Etcd | Format::RaftRs)
        || shows.grants_received && shows.denials_received;
    let member = history.member(voter);
    let missed_term = shows.follower_terms
        && campaign.term > 0
        && member.terms.binary_search(&campaign.term).is_err();
    let voter_prints = !history.format.is_production()
        && cx.is_recorded(voter, campaign.begin)
        && shows.grants_sent
        && !campaign.is_pre_vote
        && (shows.denials_sent || missed_term);
    campaign.is_over && (candidate_prints || voter_prints)
}

/// Returns why a campaign failed, if the log shows it.
fn classify(cx: &RunContext, tally: &Tally, is_simultaneous: bool) -> Option<Failure> {
    let Tally { campaign, grants, refusals, silent, .. } = tally;
    let is_production = cx.is_production();
    let size = campaign.size.or(cx.history.size);

    // With its own vote the candidate had a majority, so it should have won.
    if size.is_some_and(|size| grants.len() + 1 >= size.quorum) {
        let would_show = !is_production && cx.history.shows.victories || cx.has_exact_format();
        let is_lost = campaign.is_own && campaign.is_over && !campaign.is_pre_vote;
        return (would_show && is_lost).then_some(Failure::Uncounted);
    }

    // So many voters were silent that it could not have won. Without the cluster's size, half of
    // the servers that it asked are taken to be enough.
    let blocking = size.map_or(campaign.asked.len().div_ceil(2).max(1), |size| size.blocking);
    let is_size_known = size.is_some() || !campaign.asked.is_empty();
    if silent.len() >= blocking && (is_size_known || refusals.is_empty()) {
        return Some(Failure::Unanswered);
    }

    // Otherwise take the best evidence: a refusal's reason, a simultaneous rival, a refusal without
    // a reason, and last a failed send.
    let reason = |answer: &&Answer| match answer.refusal? {
        Refusal::AlreadyVoted => Some(Failure::Split),
        Refusal::Unstated if is_without_reason(cx, campaign, answer) => {
            Some(Failure::RefusedWithoutReason)
        }
        Refusal::Unstated => None,
        reason => Some(Failure::Refused(reason)),
    };
    let has_unstated = refusals.iter().any(|answer| answer.refusal == Some(Refusal::Unstated));
    let unstated = has_unstated.then_some(Failure::Refused(Refusal::Unstated));
    let failed_send = (!campaign.unreachable.is_empty() && !silent.is_empty() && grants.is_empty())
        .then_some(Failure::Unanswered);
    let by_timing = is_simultaneous.then_some(Failure::Split);
    refusals.iter().filter_map(reason).min().or(by_timing).or(unstated).or(failed_send)
}

/// Whether the voter refused although Raft's rules would have had it grant its vote.
fn is_without_reason(cx: &RunContext, campaign: &Campaign, answer: &Answer) -> bool {
    // The log must show all votes and entries, and the voter must have entered the term.
    let is_exact = cx.has_exact_format()
        && (cx.history.shows.grants_sent || cx.history.leaderships.is_empty());
    let is_behind =
        answer.voter_log_end.zip(campaign.log_end).is_some_and(|(own, other)| own <= other);
    is_exact && is_behind && answer.term == campaign.term
}
