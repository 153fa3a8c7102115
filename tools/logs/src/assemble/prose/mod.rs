//! Refines the events of free-text logs with information that spans several lines: omitted terms,
//! duplicate announcements, and whether the log is of a single cluster at all.
//!
//! It relies on the order of the lines, since a student's servers share one process. Everything
//! that it infers is marked as a guess, so it cannot prove a violation.
//!
//! A term of 0 is unknown.

mod ambiguity;
mod plausibility;
mod terms;

pub(super) use plausibility::drop_phantoms;

use super::sections::Section;
use crate::context::{Context, Detail, Format};
use crate::event::{Content, Event, EventKind, Message, Server};
use crate::format;
use crate::log::Log;
use crate::read::Records;
use crate::read::names::MAX_SERVERS;
use crate::read::time::Clock;
use std::collections::{BTreeMap, BTreeSet};

/// The logging guide of MIT's 6.5840 counts time in ticks of 0.1 ms.
const TICKS_PER_MS: u64 = 10;

const UNKNOWN_UNIT: &str = "The counters at the start of the lines do not fit the duration that \
    the tester gives. Their unit is unknown, so they are not used as times.";

/// The events of one Raft group in one section.
type Lines<'a> = [(&'a mut Event, &'a mut Context)];

/// Runs all refinements on each section and Raft group that has free-text events.
pub(super) fn refine(sections: &mut [Section], records: &mut Records, log: &mut Log) {
    if records.contexts.iter().all(|context| context.format != Format::Prose) {
        return;
    }

    // Hand each event to its section and group, which can then change their lines in place.
    let Records { events, contexts, origins, streams, .. } = records;
    let mut all: Vec<_> = events.iter_mut().zip(&mut *contexts).map(Some).collect();
    let mut mistimed_files = BTreeSet::new();
    for section in sections {
        let mut groups: BTreeMap<u16, Vec<_>> = BTreeMap::new();
        for position in section.events.iter().map(|position| *position as usize) {
            groups.entry(origins[position].group).or_default().extend(all[position].take());
        }
        let has_groups = groups.len() > 1;
        for (group, mut lines) in groups {
            if !lines.iter().any(|(_, context)| is_prose(context)) {
                continue;
            }

            // Agree on one unit of time, and check it against the duration that the tester gives.
            choose_unit(&mut lines);
            let duration_us = section.test.and_then(|test| log.tests[test].facts.duration_us);
            if duration_us.is_some_and(|duration_us| plausibility::outlasts(&lines, duration_us)) {
                mistimed_files
                    .insert(streams[origins[section.events[0] as usize].stream as usize].file);
            }

            // Leaders and terms are inferred from each other, so the search for leaders may run
            // twice.
            keep_comparable_values(&mut lines);
            find_leaders(&mut lines);
            terms::complete(&mut lines);
            if !has_victories(&lines) {
                // More messages have terms now.
                find_leaders(&mut lines);
            }

            // Remove or flag what could be mistaken for a violation.
            ambiguity::check_votes(&mut lines);
            let ambiguity = ambiguity::reason(&lines, section.test.is_some());
            section.ambiguity = section.ambiguity.or(ambiguity);
            drop_repeated_victories(&mut lines);
            // A line that names no group may belong to any of them.
            if has_groups && group == 0 {
                for (_, context) in &mut lines {
                    context.is_guess |= is_prose(context);
                }
            }
        }
    }

    // A counter in an unknown unit is no time.
    for (context, origin) in contexts.iter_mut().zip(origins) {
        let is_mistimed = mistimed_files.contains(&streams[origin.stream as usize].file);
        context.time.take_if(|time| is_mistimed && !time.is_wall_clock());
    }
    log.notices.extend((!mistimed_files.is_empty()).then(|| UNKNOWN_UNIT.to_owned()));
}

fn is_prose(context: &Context) -> bool {
    context.format == Format::Prose
}

/// Returns the free-text events among these lines.
fn prose<'a>(lines: &'a mut Lines) -> impl Iterator<Item = (&'a mut Event, &'a mut Context)> {
    let lines = lines.iter_mut().filter(|(_, context)| is_prose(context));
    lines.map(|(event, context)| (&mut **event, &mut **context))
}

/// Downgrades an event to a note that keeps only its term.
fn demote(event: &mut Event, context: &mut Context) {
    let term = context.own_term(event);
    event.kind = EventKind::Note;
    context.detail = (term > 0).then_some(Detail::Term(term));
}

/// Converts all times to the unit of the majority of lines. The counter in `000412 LEAD S1 …` is
/// milliseconds in Raftbank's format, but ticks in the style of MIT's guide.
fn choose_unit(lines: &mut Lines) {
    let clock = |context: &Context| context.time.map(|time| time.clock);
    let is_ms = |context: &Context| {
        context.format == Format::Own && clock(context) == Some(Clock::Unitless)
    };
    let is_ticks = |context: &Context| is_prose(context) && clock(context) == Some(Clock::Elapsed);
    let in_ms = lines.iter().filter(|(_, context)| is_ms(context)).count();
    let in_ticks = lines.iter().filter(|(_, context)| is_ticks(context)).count();
    for (_, context) in lines {
        let (is_ms, is_ticks) = (is_ms(context), is_ticks(context));
        match &mut context.time {
            Some(time) if is_ms && in_ticks > in_ms => time.us /= TICKS_PER_MS,
            Some(time) if is_ticks && in_ticks <= in_ms => {
                time.us = time.us.saturating_mul(TICKS_PER_MS);
            }
            _ => {}
        }
    }
}

/// Drops entry values that cannot be compared. Free text keeps only the values of its most frequent
/// wording, and none if an exact format also gives values.
fn keep_comparable_values(lines: &mut Lines) {
    let wording = |event: &Event, context: &Context| match event.kind {
        EventKind::Apply { value: Some(value), .. }
        | EventKind::Commit { value: Some(value), .. } => {
            let is_apply = matches!(event.kind, EventKind::Apply { .. });
            Some((!is_prose(context), is_apply, format::wording(value)))
        }
        _ => None,
    };
    let mut counts = BTreeMap::new();
    for key in lines.iter().filter_map(|(event, context)| wording(event, context)) {
        *counts.entry(key).or_insert(0_usize) += 1;
    }
    let best = counts.into_iter().max_by_key(|((is_exact, ..), count)| (*is_exact, *count));
    for (event, context) in prose(lines) {
        if wording(event, context) != best.map(|(key, _)| key)
            && let EventKind::Apply { value, .. } | EventKind::Commit { value, .. } =
                &mut event.kind
        {
            *value = None;
        }
    }
}

/// Identifies leaders from the best evidence in the log: an explicit announcement, else a vote
/// count, else the first line that a server prints as leader.
fn find_leaders(lines: &mut Lines) {
    use Content::Append;

    let wins = |lines: &Lines, takes_guesses: bool| -> BTreeSet<(u32, Server)> {
        let wins = lines
            .iter()
            .filter(|(event, context)| is_victory(event) && (takes_guesses || !context.is_guess));
        wins.map(|(event, _)| (event.kind.term(), event.server)).collect()
    };

    // A guessed win adds nothing to a certain one of its server and term, or if it lacks its term.
    let certain = wins(lines, false);
    for (event, context) in
        prose(lines).filter(|(event, context)| is_victory(event) && context.is_guess)
    {
        let term = event.kind.term();
        if certain.contains(&(term, event.server)) || term == 0 && !certain.is_empty() {
            demote(event, context);
        }
    }

    // A server that acts as leader has won too, whoever else has won its term.
    let mut wins = wins(lines, true);
    let (has_victories, lack_terms) = (!wins.is_empty(), wins.iter().any(|(term, _)| *term == 0));
    let mut is_leading = [false; MAX_SERVERS];
    for (event, context) in prose(lines) {
        let is_leading = &mut is_leading[event.server.index()];
        let term = match (event.kind, context.detail) {
            (_, Some(Detail::LeaderIs { leader, term })) if leader == event.server => term,
            (EventKind::Sent(Message { content: Append { term: term @ 1.., .. }, .. }), _) => term,
            // A follower's line names the leader, if no win does.
            (EventKind::Received(Message { peer, content: Append { term, .. }, .. }), _) => {
                let is_led =
                    wins.range((term, Server(0))..).next().is_some_and(|win| win.0 == term);
                if !has_victories && term > 0 && !is_led {
                    context.detail = Some(Detail::LeaderIs { leader: peer, term });
                }
                continue;
            }
            (EventKind::Follow { .. } | EventKind::Timeout { .. } | EventKind::Start { .. }, _) => {
                *is_leading = false;
                continue;
            }
            _ => continue,
        };

        // The first such line of a leadership becomes a guessed win. Later ones keep only their
        // term.
        let is_new = if term == 0 {
            !has_victories && !*is_leading
        } else {
            wins.insert((term, event.server))
        };
        if is_new && !lack_terms && (!has_victories || event.kind == EventKind::Note) {
            event.kind = EventKind::Lead { term };
            context.detail = None;
            *is_leading = true;
            context.is_guess = true;
        } else if event.kind == EventKind::Note {
            demote(event, context);
        } else if matches!(event.kind, EventKind::Commit { .. } | EventKind::Apply { .. }) {
            context.detail = Some(Detail::Term(term));
        }
    }
}

fn has_victories(lines: &Lines) -> bool {
    lines.iter().any(|(event, _)| is_victory(event))
}

fn is_victory(event: &Event) -> bool {
    matches!(event.kind, EventKind::Lead { .. })
}

/// Drops duplicate wins. Many programs announce a win in several lines, or again with each late
/// vote.
fn drop_repeated_victories(lines: &mut Lines) {
    let mut led: BTreeMap<Server, (u32, bool)> = BTreeMap::new();
    let mut latest = None;
    for (event, context) in prose(lines) {
        match event.kind {
            EventKind::Lead { term } => {
                let is_latest = latest.replace(event.server) == Some(event.server);
                // Without a term, a win is a repeat only if no other server won in between. A
                // certain win is never dropped in favour of a guessed one.
                let is_repeated = led.get(&event.server).is_some_and(|(known, was_guess)| {
                    *known == term && (term > 0 || is_latest) && (context.is_guess || !was_guess)
                });
                if is_repeated {
                    demote(event, context);
                } else {
                    led.insert(event.server, (term, context.is_guess));
                }
            }
            EventKind::Follow { .. } | EventKind::Timeout { .. } | EventKind::Start { .. } => {
                led.remove(&event.server);
            }
            _ => {}
        }
    }
}
