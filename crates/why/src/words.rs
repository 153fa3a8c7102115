//! Formats durations, times, rates, log positions and vote counts for the sentences of an answer.

use raftbank_bank::base::random::{self, Ppm};
use raftbank_bank::base::{Index, Membership, ServerId, Set, Span, Term, Time};
use raftbank_raft::Position;
use raftbank_sim::trace::Event;
use raftbank_text::time::{duration, seconds};
use raftbank_text::{count, list, plural};
use raftbank_view::{Share, Tally};

/// Formats a duration: `0.4 ms`, `35 ms`, `1.25 s`.
pub fn took(span: Span) -> String {
    duration(span.0, 3)
}

/// Formats a point in time: `1.234 s`.
pub(crate) fn timestamp(time: Time) -> String {
    seconds(time.0, 3)
}

/// Formats `words` followed by the time of an event, or nothing if there is no event.
pub(crate) fn timestamp_after(words: &str, event: Option<&Event>) -> String {
    event.map_or(String::new(), |event| format!("{words}{}", timestamp(event.at)))
}

/// Formats the age of an event: `35 ms ago`.
pub(crate) fn ago(event: &Event, now: Time) -> String {
    format!("{} ago", took(now.since(event.at)))
}

/// Formats a rate: `0.5 %`, `30 %`.
pub(crate) fn percent(rate: Ppm) -> String {
    random::percent(rate).replace('%', " %")
}

/// Formats the end of a log: `index 4 in term 2`, or `genesis`.
pub(crate) fn log_end(place: Position) -> String {
    match place {
        Position { index: Index::ZERO, .. } => "genesis".to_owned(),
        Position { index, term } => format!("index {index} in term {term}"),
    }
}

/// Spells out a number of servers.
pub(crate) fn in_words(number: usize) -> &'static str {
    const WORDS: [&str; 10] =
        ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    WORDS.get(number).copied().unwrap_or("many")
}

/// Names a leader: `S2, the leader of term 3`.
pub(crate) fn leader_of(server: ServerId, term: Term) -> String {
    format!("{server}, the leader of term {term}")
}

/// Formats servers as a share of the voters: `2 of 5 voters, and 3 are needed.`
pub(crate) fn shares(members: &Membership, servers: &Set<ServerId>) -> String {
    let shares = Tally::of(members, |id| servers.contains(&id)).shares();
    let share = |share: Share| {
        (share.counted, format!("{} {} needed", share.needed, plural(share.needed, "is", "are")))
    };
    let (number, needed) = share(shares[0]);
    if !members.is_joint() {
        return format!("{number} of {}, and {needed}.", count(members.voters().len(), "voter"));
    }
    // During a membership change (joint consensus), the outgoing voters need a majority too.
    let (before, needed_before) = share(shares[1]);
    format!(
        "{number} of the new voters {}, where {needed}, and {before} of the outgoing {}, where \
         {needed_before}.",
        list(members.voters()),
        list(members.outgoing()),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_times_and_rates_are_formatted() {
        let spans =
            [0, 450, 9_999, 35_400, 999_499, 1_250_000, 120_000_000].map(|us| took(Span(us)));
        assert_eq!(spans, ["0 ms", "0.5 ms", "10 ms", "35 ms", "999 ms", "1.25 s", "2 min"]);
        assert_eq!(timestamp(Time(1_234_567)), "1.234 s");
        assert_eq!([5, 2_500, 300_000].map(percent), ["0.0005 %", "0.25 %", "30 %"]);
    }
}
