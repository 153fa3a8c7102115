//! Classifies how each leadership ended, as a [`LeaderLoss`].

use super::silence;
use crate::diagnosis::availability::{Downtime, TimeRange};
use crate::diagnosis::history::{Answer, Campaign, EndKind, Leadership, Warning, WarningKind};
use crate::diagnosis::periods::LeaderPeriod;
use crate::diagnosis::run_context::RunContext;
use crate::read::time::SECOND_US;
use crate::{Detail, Refusal, Server, Servers};

/// A warning within this time before the end of a leadership may be related to it.
const RECENT_US: u64 = 30 * SECOND_US;

/// The maximum number of warnings examined before the end of a leadership.
const RECENT_WARNINGS: usize = 200;

/// The number of events after a step-down that are searched for the term that caused it.
const NEXT_EVENTS: usize = 32;

/// A server that resumes after a pause works through its waiting messages within this time.
const BURST_US: u64 = SECOND_US / 4;

/// The way in which a leadership ended.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::diagnosis) enum LeaderLoss {
    Transfer,
    Stopped,
    /// The leader was removed from the cluster.
    Removed,
    /// The leader was replaced during a gap in its lines. This event shows that it no longer led.
    Absent(usize),
    /// The leader lost its quorum. `silent` holds the followers that stopped answering, and is
    /// empty if only the step-down shows the loss.
    MajorityLost {
        silent: Servers,
    },
    /// This server raised its term in elections that nobody joined, and so deposed a working
    /// leader.
    Disrupted(Server),
    /// This server started an election (as this event shows), and the leader saw its higher term.
    NewerTerm(Server, usize),
    /// This follower stopped answering the leader and started an election.
    FollowerSilent(Server),
    /// The leader was deposed by an earlier leader that had lost its majority and never regained
    /// contact.
    Aftermath,
    Unexplained,
}

/// Classifies the end of each period's leadership; `None` if it has none, or it has not ended.
pub(in crate::diagnosis) fn losses(cx: &RunContext) -> Vec<Option<LeaderLoss>> {
    let mut losses: Vec<_> = cx.leader_periods.iter().map(|period| of_period(cx, period)).collect();

    // A leader that lost its majority is cut off until it answers a later leader or leads again. If
    // it deposes one meanwhile, that is part of the same failure.
    let mut cut_off: Option<Server> = None;
    for (period, loss) in cx.leader_periods.iter().zip(&mut losses) {
        let Some(leadership) = period.leadership else { continue };
        let answering = leadership.followers(|_, link| link.answers.is_some());
        cut_off.take_if(|server| answering.contains(*server) || *server == leadership.leader);
        match *loss {
            Some(LeaderLoss::MajorityLost { .. }) if !leadership.links.is_empty() => {
                cut_off = Some(leadership.leader)
            }
            Some(LeaderLoss::FollowerSilent(server) | LeaderLoss::Disrupted(server))
                if cut_off == Some(server) =>
            {
                *loss = Some(LeaderLoss::Aftermath)
            }
            _ => {}
        }
    }
    losses
}

/// Classifies the end of one leadership. The tests go from the most direct evidence to the least,
/// and the first that fits decides.
fn of_period(cx: &RunContext, period: &LeaderPeriod) -> Option<LeaderLoss> {
    let leadership = period.leadership?;
    let is_last = period.next.is_none();
    let silent = silence::followers(cx, leadership);
    let kind = leadership.end.map(|end| end.kind);

    // The final shutdown and a new cluster's setup are no losses.
    let is_shutdown = is_last && cx.has_shut_down() && cx.timelines.ongoing_outage().is_none();
    if is_shutdown || cx.setup_end > Some(leadership.begin) {
        return None;
    }

    // A paused leader also loses its majority, so test for the pause first.
    if let Some(event) = late_step_down(cx, period) {
        return Some(LeaderLoss::Absent(event));
    }
    if kind == Some(EndKind::QuorumLost) || cx.is_blocking(silent) {
        return Some(LeaderLoss::MajorityLost { silent });
    }
    if is_last && cx.current_leader().is_some() {
        return None;
    }

    // The leader may have left on purpose. A transfer counts as a stop if the leader stopped and a
    // long outage followed.
    let removal = WarningKind::Removed(leadership.leader);
    if recent_warnings(cx, period).any(|warning| warning.kind == removal) {
        return Some(LeaderLoss::Removed);
    }
    let outage =
        leadership.transfer.and_then(|transfer| cx.timelines.outage_at(cx.at_us(transfer)));
    let has_failed = outage.is_some_and(|outage| outage.least_us > cx.timelines.timing.timeout_us);
    if leadership.transfer.is_some() && !(has_failed && has_stopped(period, leadership)) {
        return Some(LeaderLoss::Transfer);
    }
    if has_stopped(period, leadership) || fatal_downtime(cx, period).is_some() {
        return Some(LeaderLoss::Stopped);
    }

    // The leader kept running, so it gave up or another server deposed it.
    if resigns_unprompted(cx, period, leadership) {
        return Some(LeaderLoss::MajorityLost { silent: Servers::default() });
    }
    // Whatever the clocks say, a follower that had lost the leader started its election before the
    // rest.
    let campaigns = period.failed.iter().copied().chain(period.challenge);
    let mut candidates = campaigns.map(|campaign| campaign.candidate);
    let lost = candidates.find(|candidate| silent.contains(*candidate));
    let lost = if silence::has_majority(cx, leadership) { lost } else { None };
    if let Some(server) = disruptor(cx, period, leadership, lost) {
        return Some(LeaderLoss::Disrupted(server));
    }
    if let Some(loss) = newer_term(cx, period, leadership) {
        return Some(loss);
    }
    Some(lost.map_or(LeaderLoss::Unexplained, LeaderLoss::FollowerSilent))
}

/// Returns the warnings around the end of a period's leadership, latest first.
pub(super) fn recent_warnings<'a>(
    cx: &'a RunContext,
    period: &LeaderPeriod,
) -> impl Iterator<Item = &'a Warning> {
    let until = period.next.map_or(cx.run.events.end, |next| next.begin);
    let leaderless_from =
        period.leaderless_from.unwrap_or(until.saturating_sub(1)).max(cx.run.events.start);
    // A frozen leader reports the delay only when it wakes up.
    let end = period.leadership.and_then(|leadership| leadership.end);
    let end = end.filter(|end| end.kind != EndKind::Restarted);
    let until = until.max(end.map_or(0, |end| end.event));
    // If the log begins in the middle of the first leadership, the warnings before the line that
    // reveals it count too.
    let is_whole = |leadership: &&Leadership| {
        leadership.has_victory
            || cx.leaderships().next().is_some_and(|first| first.begin < leadership.begin)
    };
    let from = period.leadership.filter(is_whole).map_or(0, |leadership| leadership.begin);
    let recent = cx.history.warnings_in(from, until).iter().rev().take(RECENT_WARNINGS);
    recent.take_while(move |warning| cx.elapsed_us(warning.event, leaderless_from) < RECENT_US)
}

/// Returns the downtime that ended a period's leadership.
pub(super) fn fatal_downtime<'a>(
    cx: &'a RunContext,
    period: &LeaderPeriod,
) -> Option<&'a Downtime> {
    if !cx.is_production() {
        return None;
    }
    let leadership = period.leadership?;
    let downtime = cx.presence(leadership.leader).downtime_after(leadership.begin)?;
    let is_in_time = |known: TimeRange| {
        period.next.is_none_or(|next| {
            cx.elapsed_us(next.begin, known.events[0]) < cx.timelines.timing.timeout_us
        })
    };
    match leadership.end.map(|end| end.kind) {
        Some(EndKind::Restarted) => Some(downtime),
        None => downtime.known.is_some_and(is_in_time).then_some(downtime),
        _ => None,
    }
}

/// Returns the step-down of a leader that has no event while the others replaced it.
fn late_step_down(cx: &RunContext, period: &LeaderPeriod) -> Option<usize> {
    if !cx.has_measured_outages() {
        return None;
    }
    let (leadership, next) = period.leadership.zip(period.next)?;
    let end = leadership.end.filter(|end| end.event > next.begin)?.event;
    let events = &cx.history.member(leadership.leader).life_at(end)?.events;
    let (before, after) = events.split_at(events.partition_point(|event| *event < next.begin));
    let timeout_us = cx.timelines.timing.timeout_us;
    let is_silent = cx.elapsed_us(*before.last()?, next.begin) > timeout_us / 2
        && cx.elapsed_us(next.begin, *after.first()?) > BURST_US;
    (is_silent && leadership.transfer.is_none()).then_some(end)
}

/// Whether the leader's own lines show that its process ended while it led.
fn has_stopped(period: &LeaderPeriod, leadership: &Leadership) -> bool {
    leadership.end.is_some_and(|end| match end.kind {
        // If a follower missed at most one request, the leader worked until it stopped, and only
        // clock skew puts its successor first.
        EndKind::Stopped => {
            period.is_before_next(end.event)
                || leadership.links.iter().any(|link| link.answered > 0 && link.missing() < 2)
        }
        EndKind::Restarted => true,
        _ => false,
    })
}

/// Whether the leader stepped down within its own term, which it does only when no majority
/// answers.
fn resigns_unprompted(cx: &RunContext, period: &LeaderPeriod, leadership: &Leadership) -> bool {
    let own_term = EndKind::SteppedDown(leadership.term);
    let Some(end) = leadership.end.filter(|end| end.kind == own_term && leadership.term > 0) else {
        return false;
    };
    // Some programs print the old term first, and the new one in their next line. A higher term
    // within 5 ms is therefore taken for the cause of the step-down.
    let mut next = (end.event + 1..cx.run.events.end).take(NEXT_EVENTS);
    let is_prompted = next.any(|at| {
        let event = &cx.log.events[at];
        event.server == leadership.leader
            && event.kind.term() > leadership.term
            && cx.elapsed_us(end.event, at) <= SECOND_US / 200
    });
    let waiting = leadership.followers(|_, link| link.missing() > 1);
    let is_unchallenged = period.challenge.is_none_or(|campaign| campaign.begin > end.event);
    cx.has_exact_format() && !is_prompted && (is_unchallenged || cx.is_blocking(waiting))
}

/// Returns the server that raised its term in elections nobody joined, and so deposed a working
/// leader.
fn disruptor(
    cx: &RunContext,
    period: &LeaderPeriod,
    leadership: &Leadership,
    lost: Option<Server>,
) -> Option<Server> {
    // The suspect is the follower that lost the leader, or one that campaigned while the leader was
    // still active.
    let EndKind::SteppedDown(term) = leadership.end?.kind else { return None };
    let early = period.challenge.filter(|campaign| campaign.begin < leadership.last_active);
    let server = lost.or(early.map(|campaign| campaign.candidate))?;
    // Followers that answered until the end started elections only after the leader had stepped
    // down.
    let counts = |campaign: &&&Campaign| {
        !campaign.is_pre_vote
            && (1..=term).contains(&campaign.term)
            && (lost.is_none() || campaign.candidate == server)
    };
    let mut campaigns = period.failed.iter().filter(counts);
    let is_alone = |campaign: &&Campaign| {
        let mut answers = cx.history.answers_to(campaign);
        let is_ignored =
            answers.all(|answer| answer.refusal.is_some() && answer.term < campaign.term);
        campaign.candidate == server && (campaign.term == term || is_ignored)
    };
    // If the others elect a leader in a lower term, the server's later campaigns fall in the next
    // period.
    let has_overtaken = lost.is_some() && period.next.is_some_and(|next| next.term < term);
    if has_overtaken && campaigns.clone().any(|campaign| campaign.term == term) {
        return Some(server);
    }
    // If the leadership lasted less than half as long as the server's campaigns, most of them came
    // before its election, and did not disrupt it.
    let mut own = campaigns.clone().filter(|campaign| campaign.candidate == server);
    let span_us =
        own.next().zip(own.next_back()).map(|(first, last)| cx.elapsed_us(first.begin, last.begin));
    let tenure_us = cx.elapsed_us(leadership.begin, leadership.end?.event);
    if leadership.has_victory && span_us.is_some_and(|span_us| tenure_us < span_us / 2) {
        return None;
    }

    // One failed campaign may be chance. Several that the others ignored are not.
    let is_repeated = has_overtaken || campaigns.clone().count() > 1;
    (is_repeated && campaigns.all(is_alone)).then_some(server)
}

/// Detects a disruptive server from the leader's own lines alone, which need not have terms.
fn newer_term(
    cx: &RunContext,
    period: &LeaderPeriod,
    leadership: &Leadership,
) -> Option<LeaderLoss> {
    let end = leadership.end?.event;
    let Detail::HigherTerm { from: Some(server), .. } = cx.detail(end)? else {
        return None;
    };

    // If the leader had just refused that server its vote, the election began while it still led.
    let answers = &cx.history.answers;
    let earlier = answers[..answers.partition_point(|answer| answer.event < end)].iter().rev();
    let refusal = earlier
        .take(RECENT_WARNINGS)
        .take_while(|answer| cx.elapsed_us(answer.event, end) < RECENT_US)
        .filter(|answer| answer.voter == leadership.leader && answer.candidate == Some(server))
        .find(|answer| answer.refusal == Some(Refusal::HasLeader) && !answer.is_pre_vote);
    // Without the refusal, the server's own lines must show that it raised the term alone.
    let is_lone = |campaign: &&&Campaign| {
        cx.is_production()
            && campaign.is_own
            && !campaign.is_pre_vote
            && campaign.candidate == server
            && campaign.begin < end
            && cx.history.answers_to(campaign).all(|answer| answer.refusal.is_some())
    };
    let own = period.failed.iter().find(is_lone);
    // A leader that resumes after a pause also refuses a vote and then sees the term.
    let was_awake = |refusal: &&Answer| {
        !cx.has_measured_outages()
            || cx.elapsed_us(refusal.event, end) > BURST_US
            || recent_warnings(cx, period).any(|warning| {
                warning.server == leadership.leader && cx.elapsed_us(warning.event, end) > BURST_US
            })
    };
    let election = refusal
        .filter(was_awake)
        .map(|answer| answer.event)
        .or(own.map(|campaign| campaign.begin))?;

    // Blame the server only if nobody else campaigned, and the leader had no other trouble.
    let is_alone =
        period.failed.iter().all(|campaign| campaign.candidate == server || campaign.begin > end);
    let has_other_trouble = recent_warnings(cx, period).any(|warning| match warning.kind {
        WarningKind::Unreachable(peer) => peer != server && warning.event < end,
        kind => kind == WarningKind::Slow && warning.server == leadership.leader,
    });
    (is_alone && !has_other_trouble && period.is_before_next(end))
        .then_some(LeaderLoss::NewerTerm(server, election))
}
