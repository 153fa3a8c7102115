//! Finds the followers that stopped answering their leader.
//!
//! It compares the number and time span of the leader's requests with those of each follower's
//! replies. Neither depends on the offset between their clocks.
//!
//! A `Link` holds those counts for one follower, and `missing()` is the number of requests without
//! a reply.

use crate::diagnosis::history::{Leadership, Link};
use crate::diagnosis::run_context::RunContext;
use crate::read::time::SECOND_US;
use crate::{Server, Servers};

/// This many unanswered requests, over this much time, cannot all be still in flight.
const SILENT_REQUESTS: u32 = 4;
const SILENT_US: u64 = SECOND_US * 15 / 100;
/// The number of unanswered requests that is needed in a log without timestamps.
const SILENT_REQUESTS_UNTIMED: u32 = 10;

/// Two clocks may drift apart by one part in this many.
const DRIFT: u64 = 20;

/// Returns the followers that stopped answering this leader.
pub(super) fn followers(cx: &RunContext, leadership: &Leadership) -> Servers {
    leadership.followers(|follower, link| is_silent(cx, follower, link))
}

/// Returns the silent followers, plus those that answered for a while and then missed several
/// requests. For use where other evidence shows the loss of contact, so timestamps need not confirm
/// it.
pub(super) fn dropouts(cx: &RunContext, leadership: &Leadership) -> Servers {
    leadership.followers(|follower, link| {
        link.answered.min(link.missing()) >= SILENT_REQUESTS || is_silent(cx, follower, link)
    })
}

/// Whether enough followers for a majority answered nearly every request.
pub(super) fn has_majority(cx: &RunContext, leadership: &Leadership) -> bool {
    let responsive =
        leadership.followers(|_, link| link.answered > 0 && link.missing() < SILENT_REQUESTS);
    cx.history.size.is_some_and(|size| responsive.len() + 1 >= size.quorum)
}

/// Returns how much longer the leader kept sending than the follower kept answering.
pub(super) fn duration_us(cx: &RunContext, link: &Link) -> u64 {
    let length = |events: Option<(usize, usize)>| {
        events.map_or(0, |(first, last)| cx.elapsed_us(first, last))
    };
    length(link.requests).saturating_sub(length(link.answers))
}

/// Whether the follower stopped answering, as opposed to its answers being in flight or missing
/// from the log.
fn is_silent(cx: &RunContext, follower: Server, link: &Link) -> bool {
    let Some((first_sent, last_sent)) = link.requests else { return false };

    // Missing answers mean something only if this follower usually prints them.
    let member = cx.history.member(follower);
    // It does if it prints heartbeats, or if it answered at least half of the requests before it
    // fell silent.
    let prints_answers = member.shows_heartbeats
        || link.answered >= SILENT_REQUESTS && link.answered * 2 >= link.sent - link.pending;
    if link.missing() < SILENT_REQUESTS || !prints_answers {
        return false;
    }

    // The silence must outlast the usual delay, and the drift of two files' clocks.
    let (first_answer, last_answer) = link.answers.unwrap_or((first_sent, first_sent));
    let is_in_one_file = cx.is_in_one_file(last_answer, last_sent);
    let is_long = if cx.history.shows.times {
        let delay_us = if is_in_one_file { cx.elapsed_us(first_sent, first_answer) } else { 0 };
        let margin_us = SILENT_US + delay_us.min(SECOND_US);
        let drift_us =
            if is_in_one_file { 0 } else { cx.elapsed_us(first_sent, last_sent) / DRIFT };
        // If requests and replies end together, the follower merely joined late.
        let apart_us = cx.elapsed_us(last_answer.min(last_sent), last_answer.max(last_sent));
        duration_us(cx, link) >= margin_us + drift_us && apart_us >= SILENT_US
    } else {
        link.missing().min(link.pending) >= SILENT_REQUESTS_UNTIMED
    };

    // The follower's log must also cover that time.
    let keeps_printing =
        member.last_event.is_some_and(|last| cx.elapsed_us(last_answer, last) >= SILENT_US);
    let is_recorded = link.answers.is_some() && (is_in_one_file || keeps_printing)
        || cx.is_recorded(follower, last_sent);
    is_long && is_recorded
}
