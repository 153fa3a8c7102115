//! Says what little a production log shows of a leader change when the other side's log is missing.

use super::{Explanation, LeaderLoss};
use crate::diagnosis::periods::LeaderPeriod;
use crate::diagnosis::run_context::{RunContext, statement};
use crate::{CauseKind, Detail, EventKind, Format};

/// Describes the last leader change that has no better explanation.
pub(super) fn explain(cx: &RunContext, losses: &[Option<LeaderLoss>]) -> Option<Explanation> {
    let periods = cx.leader_periods.iter().zip(losses).rev();
    let mut unexplained = periods.filter(|(period, loss)| {
        period.leadership.is_none() || **loss == Some(LeaderLoss::Unexplained)
    });
    unexplained.find_map(|(period, _)| {
        let hint = invited(cx, period)
            .or_else(|| timed_out(cx, period))
            .or_else(|| replaced(cx, period))?;
        Some(hint.current_if(period.next.is_none()))
    })
}

/// Detects a HashiCorp follower that became a candidate without a timeout, which it does when its
/// leader tells it to.
fn invited(cx: &RunContext, period: &LeaderPeriod) -> Option<Explanation> {
    let next = period.next.filter(|it| it.has_victory && cx.history.format == Format::HashiCorp)?;
    let campaign =
        cx.timelines.contact(next.leader).leaderless_since(cx.at_us(next.begin)).first()?;
    let first = campaign.range.events[0];
    let life = cx.history.member(next.leader).life_at(first)?;
    let was_follower = life
        .events
        .iter()
        .take_while(|it| **it < first)
        .any(|it| matches!(cx.log.events[*it].what, EventKind::Follow { .. }));
    let has_crashed = cx
        .timelines
        .presence(next.leader)
        .downtimes
        .iter()
        .any(|it| it.stop.is_none() && it.restart == Some(life.first()));
    if !was_follower
        || has_crashed
        || !matches!(cx.log.events[first].what, EventKind::Timeout { .. })
    {
        return None;
    }
    let text = format!(
        "{} started an election without a timeout, as in a planned handover.",
        cx.name(next.leader)
    );
    Some(Explanation::new(
        cx,
        CauseKind::PlannedTransfer,
        text.clone(),
        vec![statement(text, [first])],
    ))
}

fn timed_out(cx: &RunContext, period: &LeaderPeriod) -> Option<Explanation> {
    let (leadership, round) = period.leadership.zip(period.challenge)?;
    let contact = cx.timelines.contact(round.candidate);
    let first = contact.leaderless_since(cx.at_us(round.begin)).first()?.range.events[0];
    let had_leader = match cx.history.format {
        Format::Etcd => contact.led.iter().any(|it| it.events[1] == first),
        _ => matches!(cx.detail(first), Some(Detail::LostLeader { .. })),
    };
    if !had_leader
        || round.candidate == leadership.leader
        || leadership.end.is_some_and(|it| it.event < first)
    {
        return None;
    }
    let (name, leader) = (cx.name(round.candidate), cx.name(leadership.leader));
    let text = format!("{name} stopped hearing from its leader, {leader}.");
    let explanation =
        Explanation::new(cx, CauseKind::Unreachable, text.clone(), vec![statement(text, [first])]);
    Some(
        explanation
            .suggesting(format!(
                "{leader} had stopped leading, or one of them was paused or cut off."
            ))
            .advising("Read the other servers' logs at that time."),
    )
}

fn replaced(cx: &RunContext, period: &LeaderPeriod) -> Option<Explanation> {
    let leadership = period.leadership?;
    let end = leadership.end?.event;
    let Detail::HigherTerm { .. } = cx.detail(end)? else { return None };
    let text = format!(
        "{} learned of a newer {} while it led.",
        cx.name(leadership.leader),
        cx.term_word()
    );
    let explanation =
        Explanation::new(cx, CauseKind::Unreachable, text.clone(), vec![statement(text, [end])]);
    Some(
        explanation
            .suggesting(
                "A peer had not heard from it: one of them was paused, restarted or cut off.",
            )
            .advising("Read the other servers' logs before that time."),
    )
}
