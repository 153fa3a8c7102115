//! Orders a run's leaderships, divides the run into [`LeaderPeriod`]s, and finds when each leader
//! stopped being effective.
//!
//! A term of 0 is unknown.

use super::Period;
use super::availability::TimeRange;
use super::history::{Campaign, EndKind, History, Leadership};
use super::run_context::RunContext;
use crate::{Run, Server, Servers};

/// One leadership (or the time before the first), with the election campaigns up to the next one.
pub(super) struct LeaderPeriod<'a> {
    pub leadership: Option<&'a Leadership>,
    /// The event from which there is no leader. `None` if the leader lasts until its successor or
    /// the end of the run.
    pub leaderless_from: Option<usize>,
    /// The period's campaigns, except the one that the next leader won.
    pub failed: Vec<&'a Campaign>,
    /// The first campaign whose candidate never came back to this leader.
    pub challenge: Option<&'a Campaign>,
    /// The candidates that left the leader for good, or started an election when there was none.
    pub challengers: Servers,
    pub next: Option<&'a Leadership>,
}

/// Divides the run into leader periods. The first is always the time before any leader.
pub(super) fn leader_periods<'a>(history: &'a History, run: &Run) -> Vec<LeaderPeriod<'a>> {
    let all = &history.leaderships;
    // Terms order leaderships regardless of clocks, unless servers lost their terms.
    let by_term = all.iter().all(|leadership| leadership.term > 0)
        && history.restarts.iter().all(|restart| restart.lost.is_none())
        && run.ambiguity.is_none();
    let mut order: Vec<_> = (0..all.len()).collect();
    order.sort_by_key(|&position| {
        (if by_term { all[position].term } else { 0 }, all[position].begin)
    });

    // Assign each campaign to the period after which it happened: by term if possible, else by
    // time.
    let mut campaigns = vec![Vec::new(); order.len() + 1];
    let mut latest_periods = vec![None; history.members.len()];
    for campaign in &history.campaigns {
        let period = if by_term && campaign.term > 0 {
            let period = order.partition_point(|position| all[*position].term < campaign.term);
            // A partitioned server may pass through a term before the others elect a leader in it.
            let is_ahead = |earlier: &usize| {
                let end = earlier.checked_sub(1).and_then(|rank| all[order[rank]].end);
                let has_deposed = end.is_some_and(
                    |end| matches!(end.kind, EndKind::SteppedDown(term) if term >= campaign.term),
                );
                *earlier < period && has_deposed && campaign.begin < all[order[*earlier]].begin
            };
            latest_periods[campaign.candidate.index()].filter(is_ahead).unwrap_or(period)
        } else {
            let period = order.partition_point(|position| all[*position].begin <= campaign.begin);

            // By time, a campaign in a current leader's own term still belongs before that leader.
            let is_late = |rank: usize| {
                let Leadership { term, end, .. } = all[order[rank]];
                term > 0
                    && term == campaign.term
                    && end.is_none_or(|end| end.event > campaign.begin)
            };
            period.checked_sub(1).filter(|rank| is_late(*rank)).unwrap_or(period)
        };
        latest_periods[campaign.candidate.index()] = Some(period);
        campaigns[period].push(campaign);
    }
    let leader_periods = campaigns.into_iter().enumerate().map(|(number, campaigns)| {
        let position = number.checked_sub(1).map(|rank| order[rank]);
        period(history, run, position, campaigns, order.get(number).map(|position| &all[*position]))
    });
    leader_periods.collect()
}

/// Builds the period of the leadership at `position` in the history, or of the time before any.
fn period<'a>(
    history: &'a History,
    run: &Run,
    position: Option<usize>,
    mut campaigns: Vec<&'a Campaign>,
    next: Option<&'a Leadership>,
) -> LeaderPeriod<'a> {
    let leadership = position.map(|position| &history.leaderships[position]);

    // A candidate that rejoined this leader did not end its leadership.
    let is_lasting = |campaign: &&Campaign| position.is_none() || campaign.joined != position;
    let lasting: Vec<_> = campaigns.iter().copied().filter(is_lasting).collect();
    let until = next.map_or(run.events.end, |next| next.begin);
    let leaderless_from = match leadership {
        Some(leadership) => leaderless_since(history, leadership, &lasting, next),
        None => {
            let start = next.is_some_and(|next| next.has_victory).then_some(run.events.start);
            lasting.iter().find(|campaign| campaign.is_own).map(|campaign| campaign.begin).or(start)
        }
    };

    // The campaign that the successor won did not fail.
    if let Some(next) = next {
        let is_won = |campaign: &&Campaign| {
            campaign.candidate == next.leader
                && (campaign.term == next.term || campaign.term == 0 || next.term == 0)
        };
        if let Some(won) = campaigns.iter().rposition(is_won) {
            campaigns.remove(won);
        }
    }
    LeaderPeriod {
        leadership,
        leaderless_from: leaderless_from.filter(|from| *from < until),
        failed: campaigns,
        challenge: lasting.first().copied(),
        challengers: lasting.iter().map(|campaign| campaign.candidate).collect(),
        next,
    }
}

/// Returns the event from which the cluster has no leader: the leader's own stop or step-down, or
/// its followers' departure.
fn leaderless_since(
    history: &History,
    leadership: &Leadership,
    campaigns: &[&Campaign],
    next: Option<&Leadership>,
) -> Option<usize> {
    let until = next.map_or(usize::MAX, |next| next.begin);
    let end = leadership.end.filter(|end| end.event < until);

    // The first election after the leader's last sign of activity suggests that it was gone.
    let unopposed = campaigns
        .iter()
        .find(|campaign| campaign.begin >= leadership.last_active)
        .map(|campaign| campaign.begin);

    // It was certainly gone once so many had campaigned or moved to later terms that no majority
    // remained.
    let mut left = Servers::default();
    let abandoned = campaigns.iter().find(|campaign| {
        left.insert(campaign.candidate);
        let answers = history.answers_to(campaign);
        let moved = answers.filter(|answer| answer.term > leadership.term && !answer.is_pre_vote);
        left.extend(moved.map(|answer| answer.voter));
        campaign.size.or(history.size).is_some_and(|size| left.len() >= size.blocking)
    });
    let abandoned = abandoned.map(|campaign| unopposed.unwrap_or(usize::MAX).min(campaign.begin));

    // `unopposed` is the weaker evidence. It counts only if the log shows neither the leader's stop
    // or step-down, nor that it may still be leading.
    let by_followers = match end {
        Some(end) if end.kind != EndKind::Restarted => abandoned,
        None if next.is_none() && has_supporter(history, leadership, campaigns) => abandoned,
        _ => abandoned.or(unopposed),
    };
    end.map(|end| end.event).into_iter().chain(by_followers).min()
}

/// Whether the leader or one of its followers is still active after the candidates have left it.
fn has_supporter(history: &History, leadership: &Leadership, campaigns: &[&Campaign]) -> bool {
    let Some(first) = campaigns.first() else { return true };
    let left: Servers = campaigns.iter().map(|campaign| campaign.candidate).collect();
    let leader = history.member(leadership.leader);
    let is_in_term = leader.term <= leadership.term || leadership.term == 0;
    let outlives = leadership.last_active > first.begin || left.is_subset(leader.unreachable);
    // Campaigns that show only in refusals without a term are no evidence against the leader.
    let is_indirect = campaigns.iter().all(|campaign| {
        !campaign.is_own
            && history
                .answers_to(campaign)
                .all(|answer| answer.refusal.is_some() && answer.term == 0)
    });
    is_in_term && outlives || is_indirect
}

impl<'a> LeaderPeriod<'a> {
    /// Returns the event at which the period's leadership begins.
    pub(super) fn begin(&self) -> Option<usize> {
        Some(self.leadership?.begin)
    }

    /// Whether `event` comes before the next leadership, or there is none.
    pub(super) fn is_before_next(&self, event: usize) -> bool {
        self.next.is_none_or(|next| event < next.begin)
    }

    /// Returns the event at which the next leadership begins.
    pub(super) fn next_begin(&self) -> Option<usize> {
        Some(self.next?.begin)
    }

    pub(super) fn first_campaign_of(&self, server: Server) -> Option<&'a Campaign> {
        let is_own = |campaign: &&Campaign| campaign.candidate == server;
        self.challenge.filter(is_own).or_else(|| self.failed.iter().copied().find(is_own))
    }

    /// Whether the next leader's term directly follows this one's, so that nobody led in between.
    pub(super) fn has_consecutive_terms(&self) -> bool {
        let terms = self.leadership.zip(self.next).map(|(own, next)| (own.term, next.term));
        terms.is_some_and(|(own, next)| own > 0 && next.checked_sub(own) == Some(1))
    }

    /// Whether the log skips terms before the next leader, so that others may have led in between.
    pub(super) fn skips_terms(&self) -> bool {
        let own = self.leadership.map(|leadership| leadership.term);
        let known = self.failed.iter().map(|campaign| campaign.term).chain(own);
        let next = self.next.map_or(0, |next| next.term);
        known.filter(|term| *term < next).max().is_some_and(|term| term > 0 && term + 1 < next)
    }
}

/// Converts leader periods to the public, non-overlapping [`Period`]s.
pub(super) fn periods(cx: &RunContext) -> Vec<Period> {
    // A product's log with timestamps has timelines, which are more exact than the campaigns.
    if cx.has_measured_outages() {
        return measured_periods(cx);
    }
    let mut periods: Vec<Period> = Vec::new();
    let mut is_open = false;
    let end_us = cx.at_us(cx.last_event());
    for period in cx.leader_periods {
        // A leader period gives up to two periods: with its leader, and then without. Each ends the
        // one before.
        let leader = period.leadership.map(|leadership| (leadership.leader, leadership.term));
        for (leader, begin) in [(leader, period.begin()), (None, period.leaderless_from)] {
            let Some(begin) = begin else { continue };
            let event = &cx.log.events[begin];
            let earliest_us =
                periods.last().map_or(0, |last| if is_open { last.from_us } else { last.until_us });
            let from_us = event.at_us.max(earliest_us);
            if is_open && let Some(before) = periods.last_mut() {
                before.until_us = from_us;
            }

            // If terms are skipped, an unknown server may have led, so leave a gap.
            is_open = leader.is_some() || !period.skips_terms();
            if is_open {
                periods.push(Period { leader, from_us, until_us: end_us, line: event.line });
            }
        }
    }
    periods.retain(|period| {
        period.leader.is_some() || period.from_us < period.until_us || period.from_us == end_us
    });
    periods
}

/// Returns each leadership up to its last evidence, and the times known to have had none.
fn measured_periods(cx: &RunContext) -> Vec<Period> {
    let period = |leader, range: TimeRange| {
        let line = cx.log.events[range.events[0]].line;
        Period { leader, from_us: range.from_us, until_us: range.until_us, line }
    };
    let gaps = cx.timelines.unavailable.iter().filter(|gap| gap.length_us() > 0);
    let mut periods: Vec<_> = gaps.map(|gap| period(None, gap)).collect();
    for own in cx.leader_periods {
        let Some(leadership) = own.leadership else { continue };

        // A leadership ends where the outage around its end may have begun.
        let is_current = own.next.is_none() && cx.current_leader().is_some();
        let end = if is_current { None } else { own.leaderless_from.or(own.next_begin()) };
        let mut rest = cx.range(leadership.begin, end.unwrap_or(cx.last_event()));
        if let Some(outage) = cx.timelines.outage_at(rest.until_us) {
            rest.until_us = outage.from_us.max(rest.from_us);
        } else if is_current && let Some(pause_us) = cx.timelines.possible_pause_us {
            rest.until_us = pause_us;
        }

        // Cut out the times in which it had no quorum, but keep at least one piece.
        let leader = Some((leadership.leader, leadership.term));
        let count = periods.len();
        for gap in cx.timelines.unavailable.within(rest) {
            if gap.from_us > rest.from_us {
                periods.push(period(leader, rest.ending_at(gap.from_us)));
            }
            rest.from_us = gap.until_us;
        }
        if rest.length_us() > 0 || periods.len() == count {
            periods.push(period(leader, rest));
        }
    }
    periods.sort_by_key(|period| (period.from_us, period.until_us));

    // Trim the periods so that they do not overlap.
    let mut reached_us = 0;
    for period in &mut periods {
        period.from_us = period.from_us.max(reached_us);
        period.until_us = period.until_us.max(period.from_us);
        reached_us = period.until_us;
    }
    periods
}
