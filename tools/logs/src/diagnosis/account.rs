//! Writes [`Diagnosis::account`](super::Diagnosis::account): a few sentences that describe a run's
//! leaderships, failed elections and restarts in order.
//!
//! A term of 0 is unknown.

use super::history::{Campaign, End, EndKind, Leadership, WarningKind};
use super::periods::LeaderPeriod;
use super::run_context::{RunContext, election_count, repeatedly, short_list, statement, times};
use super::{Statement, causes, lengths};
use crate::{Detail, EventKind, Server, Servers};
use raftbank_text::plural;
use std::collections::BTreeMap;

const MAX_STATEMENTS: usize = 12;

/// With more leaderships than this, all but the first and the last are summarised.
const LEADERSHIPS_LISTED: usize = 7;

/// With more restarts than this, each server's are summarised.
const RESTARTS_LISTED: usize = 5;

/// Servers that stop or restart within this time are reported in one sentence.
const TOGETHER_US: u64 = 100_000;

/// The order in which statements are kept when there are more than [`MAX_STATEMENTS`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    Essential,
    Notable,
    Minor,
}

/// A statement, and the event position by which it is sorted.
struct Item {
    priority: Priority,
    position: usize,
    statement: Statement,
}

/// Describes the run in at most [`MAX_STATEMENTS`] statements, in chronological order.
pub(super) fn account(cx: &RunContext) -> Vec<Statement> {
    let mut items = Vec::new();
    let mut position = 0;
    let mut add = |priority, statement: Statement, until: usize| {
        let event = statement.events[0];
        // Statements arrive in term order, which skewed clocks may contradict. So none is sorted
        // before an earlier one, unless that one's event lies after `until`, the next leader's
        // beginning.
        position = event.min(until).max(position);
        items.push(Item { priority, position: position.max(event), statement });
    };

    // Tell each leadership: how it began, how it ended, and the elections that failed after it.
    let last = cx.leader_periods.len() - 1;
    for (number, period) in cx.leader_periods.iter().enumerate() {
        if last > LEADERSHIPS_LISTED && (2..last).contains(&number) {
            if number == 2 {
                add(Priority::Essential, summary(cx, &cx.leader_periods[2..last]), usize::MAX);
            }
            continue;
        }
        if let Some(leadership) = period.leadership {
            add(Priority::Essential, beginning(cx, leadership, period.next), usize::MAX);
        }
        let priority = if number == last { Priority::Essential } else { Priority::Notable };
        let mut statements: Vec<_> = ending(cx, period).into_iter().collect();
        statements.extend(elections(cx, period));
        statements.sort_by_key(|statement| statement.events[0]);
        let until = period.next.map_or(usize::MAX, |next| next.begin);
        statements.into_iter().for_each(|statement| add(priority, statement, until));
    }
    items.extend(restarts_and_stops(cx));

    // Keep the most important statements, and put them back in order.
    let mut items: Vec<_> = items.into_iter().enumerate().collect();
    items.sort_by_key(|(_, entry)| entry.priority);
    items.truncate(MAX_STATEMENTS);
    items.sort_by_key(|(number, entry)| (entry.position, *number));
    items.into_iter().map(|(_, entry)| entry.statement).collect()
}

/// Describes how a leadership began, with the length of the outage that it ended.
fn beginning(cx: &RunContext, leadership: &Leadership, next: Option<&Leadership>) -> Statement {
    let Leadership { leader, term, begin, .. } = *leadership;
    let (name, term) = (cx.name(leader), cx.term(term));
    // Without the leader's own line about its win, the leadership is known from a later line,
    // perhaps another server's.
    let mut text = match (leadership.has_victory, cx.log.events[begin].server == leader) {
        (true, _) if term.is_empty() => format!("{name} became leader"),
        (true, _) => format!("{name} became leader of{term}"),
        (false, true) => format!("{name} led{term}"),
        (false, false) => format!("{name} led{term}, according to {}", cx.speaker(begin)),
    };
    // An outage may include leaders that worked for a moment at most.
    if let Some(outage) = cx.timelines.outage_at(cx.at_us(begin))
        && outage.least_us > 0
        && !outage.is_ongoing
        && next.is_none_or(|next| cx.at_us(next.begin) > outage.until_us)
        && let Some(length) = lengths::bounds(outage.least_us, outage.most_us)
    {
        let previous = cx.leadership_before(begin).filter(|previous| previous.has_victory);
        let is_broken = previous.is_some_and(|previous| cx.at_us(previous.begin) > outage.from_us);
        let total = if is_broken { "a total of " } else { "" };
        text += &format!(", after {total}{length} without a working leader");
    }
    statement(text + ".", [begin])
}

/// Describes many leaderships in one statement.
fn summary(cx: &RunContext, leader_periods: &[LeaderPeriod]) -> Statement {
    let mut terms: BTreeMap<Server, Vec<u32>> = BTreeMap::new();
    let mut begins = Vec::new();
    for leadership in leader_periods.iter().filter_map(|period| period.leadership) {
        terms.entry(leadership.leader).or_default().push(leadership.term);
        begins.push(leadership.begin);
    }
    let leaders = terms.into_iter().map(|(leader, terms)| {
        let count = times(terms.len());
        let terms = cx.terms(terms).map_or(count, |terms| format!("({terms})"));
        format!("{} {terms}", cx.name(leader))
    });
    let until = leader_periods.last().and_then(LeaderPeriod::next_begin).unwrap_or(begins[0]);
    let span = cx.lasting("in", begins[0], until);
    let leaders = short_list(leaders.collect());
    let text = format!("{} more leaderships followed{span}: {leaders}.", leader_periods.len());
    statement(text, begins.into_iter().take(3))
}

/// Describes how a period's leadership ended, unless another statement already tells it.
fn ending(cx: &RunContext, period: &LeaderPeriod) -> Option<Statement> {
    let leadership = period.leadership?;
    let name = cx.name(leadership.leader);

    // A planned handover explains the end best.
    if let Some(transfer) = leadership.transfer {
        let is_done = |end: End| end.event < transfer && end.kind != EndKind::Stopped;
        let text = match cx.detail(transfer) {
            Some(Detail::ShutdownBegan) => {
                format!("{name} began to shut down, and gave up the leadership.")
            }
            // The line is the successor's own.
            Some(Detail::Transfer { to: Some(to) }) if to == cx.log.events[transfer].server => {
                format!("{name} asked {} to start an election, to hand over to it.", cx.name(to))
            }
            _ if leadership.end.is_some_and(is_done) => {
                format!("{name} reported that it had transferred the leadership.")
            }
            _ => format!("{name} started a leadership transfer."),
        };
        return Some(statement(text, [transfer]));
    }

    // The leader's own stop or step-down counts if it came before its successor's win.
    if let Some(end) = leadership.end.filter(|end| period.is_before_next(end.event)) {
        // A leader does not campaign, so it must have stepped down before such a line.
        let is_late = matches!(cx.log.events[end.event].kind, EventKind::Timeout { .. })
            || matches!(cx.detail(end.event), Some(Detail::PreCandidate { .. }));
        let text = match end.kind {
            _ if is_late => format!("{name} no longer led."),
            _ if cx.detail(end.event) == Some(Detail::Removed) => return None,
            EndKind::Stopped => format!("{name} {} while it led.", cx.stop_verb(end.event)),
            EndKind::QuorumLost => format!("{name} lost its majority and stepped down."),
            EndKind::SteppedDown(term) if term > leadership.term && leadership.term > 0 => {
                if period.next.is_some_and(|next| (1..=term).contains(&next.term)) {
                    return None;
                }
                format!("{name} learned of{} and stepped down.", cx.term(term))
            }
            EndKind::SteppedDown(_) => format!("{name} stepped down."),
            EndKind::Restarted => return None,
        };
        return Some(statement(text, [end.event]));
    }

    // Otherwise only a follower's election shows the end.
    let from = period.leaderless_from?;
    let text = format!("{} stopped following {name}.", cx.name(period.challenge?.candidate));
    (period.next.is_none() && cx.current_leader().is_none()).then(|| statement(text, [from]))
}

/// Describes the terms without a winner, and the unsuccessful pre-votes.
fn elections(cx: &RunContext, period: &LeaderPeriod) -> Vec<Statement> {
    let won = period.next.map_or(0, |next| next.term);
    let is_lost = |campaign: &&Campaign| campaign.term == 0 || campaign.term != won;
    let (pre_votes, votes): (Vec<&Campaign>, Vec<_>) =
        period.failed.iter().copied().partition(|campaign| campaign.is_pre_vote);
    let votes: Vec<_> = votes.into_iter().filter(is_lost).collect();
    let mut statements = Vec::new();
    if let [first, .., last] | [first @ last] = votes[..] {
        statements.push(statement(lost_votes(cx, period, &votes), [first.begin, last.begin]));
    }

    // One or two failed pre-votes before a successful election are not worth a sentence.
    if let [first, .., last] | [first @ last] = pre_votes[..]
        && (period.next.is_none() || pre_votes.len() > 2)
    {
        let names = cx.names(pre_votes.iter().map(|campaign| campaign.candidate).collect());
        let mut text = format!("{names} asked for pre-votes{}", repeatedly(pre_votes.len()));
        text += &cx.lasting("in", first.begin, last.begin);
        // A pre-vote's campaign has the term that its candidate wants, one above the one that it is
        // in.
        if first.term > 1 && pre_votes.iter().all(|campaign| campaign.term == first.term) {
            text += &format!(", which leaves the {} at {}", cx.term_word(), first.term - 1);
        }
        statements.push(statement(text + ".", [first.begin, last.begin]));
    }
    statements
}

/// Describes failed elections. A server whose lines are missing may have won their terms.
fn lost_votes(cx: &RunContext, period: &LeaderPeriod, campaigns: &[&Campaign]) -> String {
    let candidates: Servers = campaigns.iter().map(|campaign| campaign.candidate).collect();
    let (names, count) = (cx.names(candidates), campaigns.len());
    let all_terms = campaigns.iter().map(|campaign| campaign.term);
    let is_open = period.next.is_none() && campaigns.iter().all(|campaign| !campaign.is_over);
    let elections = plural(count, "an election", "elections");
    let counted = election_count(count);
    let Some(terms) = cx.terms(all_terms) else {
        return format!("{names} started {counted}.");
    };
    if is_open || cx.may_miss_victories || campaigns.iter().all(|campaign| !campaign.is_own) {
        return format!("{names} started {elections} in {terms}.");
    }
    format!("{names} started {counted} in {terms}; no win was recognised.")
}

/// Describes the restarts, and the stops that [`ending`] does not cover.
fn restarts_and_stops(cx: &RunContext) -> Vec<Item> {
    let history = cx.history;
    let mut items = Vec::new();
    let mut add = |priority, text, events: &[usize]| {
        let statement = statement(text, events.iter().copied());
        items.push(Item { priority, position: events[0], statement });
    };
    for (change, event) in causes::membership_changes(cx) {
        let text = change.text(cx);
        add(Priority::Notable, text, &[event]);
    }
    let mut changes = Vec::new();
    let is_brief = history.restarts.len() <= RESTARTS_LISTED;
    for server in cx.run.speakers.iter() {
        let name = cx.name(server);
        // Vault restarts its Raft, but not its process, when it is initialised.
        let restarts = history.restarts.iter().filter(|restart| {
            restart.server == server
                && (Some(restart.event) > cx.setup_end
                    || cx.period_at(restart.event).leadership.is_none())
        });

        // A restart that lost state is essential. Others are listed singly only if there are few.
        let (empty, intact): (Vec<_>, Vec<_>) =
            restarts.partition(|restart| restart.lost.is_some());
        if let Some(first) = empty.first() {
            let (count, word) = (repeatedly(empty.len()), cx.term_word());
            let text = match first.lost {
                _ if first.term > 0 => format!("{name} restarted{count} in an older {word}."),
                Some((0, _)) => format!("{name} restarted{count} with no entries."),
                _ => format!("{name} restarted{count} with {word} 0 and no entries."),
            };
            add(Priority::Essential, text, &[first.event]);
        }
        let events: Vec<_> = intact.iter().map(|restart| restart.event).collect();
        if is_brief {
            changes.extend(events.into_iter().map(|event| (event, "restarted", Priority::Minor)));
        } else if !events.is_empty() {
            add(Priority::Minor, format!("{name} restarted{}.", repeatedly(events.len())), &events);
        }
    }

    // Add the stops, except those that `ending` reports as the end of a leadership.
    let end_of = |period: &LeaderPeriod| {
        let end = period.leadership.filter(|leadership| leadership.transfer.is_none())?.end?.event;
        period.is_before_next(end).then_some(end)
    };
    let mut of_leaders: Vec<_> = cx.leader_periods.iter().filter_map(end_of).collect();
    of_leaders.sort_unstable();
    for stop in history.warnings_of(WarningKind::Stopped) {
        let is_final = history.member(stop.server).stopped == Some(stop.event);
        if (is_final || is_brief) && of_leaders.binary_search(&stop.event).is_err() {
            let priority = if is_final { Priority::Notable } else { Priority::Minor };
            changes.push((stop.event, cx.stop_verb(stop.event), priority));
        }
    }

    // Servers that did the same at nearly the same time share a sentence.
    changes.sort_unstable();
    for together in changes.chunk_by(|change, next| {
        change.1 == next.1 && cx.elapsed_us(change.0, next.0) < TOGETHER_US
    }) {
        let events: Vec<_> = together.iter().map(|change| change.0).collect();
        let names = cx.names(events.iter().map(|event| cx.log.events[*event].server).collect());
        let (_, verb, priority) = together[0];
        add(priority, format!("{names} {verb}."), &events);
    }
    items
}
