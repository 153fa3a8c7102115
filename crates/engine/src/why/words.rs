//! Formats durations, times, rates, log positions and vote counts for the sentences of an answer.

use crate::base::random::{self, Ppm};
use crate::base::{Index, Membership, ServerId, Set, Span, Term, Time};
use crate::raft::Position;
use crate::trace::Event;
use crate::view::{Share, Tally};

/// Formats a duration: `0.4 ms`, `35 ms`, `1.25 s`.
pub fn took(span: Span) -> String {
    match span.0 {
        0 => "0 ms".to_owned(),
        us if us < 10_000 => format!("{}.{} ms", (us + 50) / 1000, (us + 50) / 100 % 10),
        us if us < 1_000_000 => format!("{} ms", (us + 500) / 1000),
        us if us < 100_000_000 => {
            format!("{}.{:02} s", (us + 5000) / 1_000_000, (us + 5000) / 10_000 % 100)
        }
        us => format!("{} s", us / 1_000_000),
    }
}

/// Formats a point in time: `1.234 s`.
pub fn moment(time: Time) -> String {
    format!("{}.{:03} s", time.0 / 1_000_000, time.0 / 1000 % 1000)
}

/// Formats the age of an event: `35 ms ago`.
pub fn ago(event: &Event, now: Time) -> String {
    format!("{} ago", took(now.since(event.at)))
}

/// Formats a rate: `0.5 %`, `30 %`.
pub fn percent(rate: Ppm) -> String {
    random::percent(rate).replace('%', " %")
}

/// `S1`, `S1 and S2`, `S1, S2 and S3`
pub fn list<T: ToString>(names: impl IntoIterator<Item = T>) -> String {
    let names: Vec<String> = names.into_iter().map(|name| name.to_string()).collect();
    match names.as_slice() {
        [] => "nobody".to_owned(),
        [one] => one.clone(),
        [most @ .., last] => format!("{} and {last}", most.join(", ")),
    }
}

/// `1 vote`, `2 votes`
pub fn count(number: usize, noun: &str) -> String {
    if number == 1 { format!("1 {noun}") } else { format!("{number} {noun}s") }
}

/// `is` or `are`.
pub fn are(number: usize) -> &'static str {
    if number == 1 { "is" } else { "are" }
}

/// `has` or `have`.
pub fn have(number: usize) -> &'static str {
    if number == 1 { "has" } else { "have" }
}

/// Formats the end of a log: `index 4 of term 2`, or `genesis`.
pub fn end(place: Position) -> String {
    match place {
        Position { index: Index::ZERO, .. } => "genesis".to_owned(),
        Position { index, term } => format!("height {index} of term {term}"),
    }
}

/// Names a leader: `S2, the leader of term 3`.
pub fn leader_of(server: ServerId, term: Term) -> String {
    format!("{server}, the leader of term {term}")
}

/// Formats servers as a share of the voters: `2 of 5 voters, and 3 are needed.`
pub fn shares(members: &Membership, servers: &Set<ServerId>) -> String {
    let shares = Tally::of(members, |id| servers.contains(&id)).shares();
    let share = |it: Share| (it.counted, format!("{} {} needed", it.needed, are(it.needed)));
    let (number, needed) = share(shares[0]);
    if !members.is_joint() {
        return format!("{number} of {}, and {needed}.", count(members.voters().len(), "voter"));
    }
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
    fn spans_and_moments() {
        let spans =
            [0, 450, 9_999, 35_400, 999_499, 1_250_000, 120_000_000].map(|us| took(Span(us)));
        assert_eq!(spans, ["0 ms", "0.5 ms", "10.0 ms", "35 ms", "999 ms", "1.25 s", "120 s"]);
        assert_eq!(moment(Time(1_234_567)), "1.234 s");
        assert_eq!([5, 2_500, 300_000].map(percent), ["0.0005 %", "0.25 %", "30 %"]);
    }

    #[test]
    fn lists() {
        assert_eq!(list::<String>([]), "nobody");
        assert_eq!(list(["S1", "S2", "S3"]), "S1, S2 and S3");
        assert_eq!([count(1, "vote"), count(2, "vote")], ["1 vote", "2 votes"]);
    }
}
