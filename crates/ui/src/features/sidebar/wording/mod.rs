//! The sentences for each [`Claim`].
//!
//! A claim has one or more wordings, the most complete first. The sidebar shows the first that fits
//! its box (`fit`), which is four lines beside the diagram and two on a phone.

/// Builds a list of wordings from format strings.
macro_rules! wordings {
    ($($text:literal),+ $(,)?) => { vec![$(format!($text)),+] };
}

mod bank;
mod cluster;
pub mod fit;
mod recovery;

use super::claim::Claim;
use crate::base::{Endpoint, ServerId, Time};
use crate::text::prose::{NBSP, count_in_words, short_time};
use fit::TextBox;
use raftbank_text::{capitalize, list_or_nobody};

impl Claim {
    /// Words the claim in the present tense, in one or two sentences.
    pub fn now(&self) -> String {
        TextBox::COLUMN.choose(self.wordings())
    }

    /// Like [`Self::now`], for a phone.
    pub fn short(&self) -> String {
        TextBox::PHONE.choose(self.wordings())
    }

    /// Words the claim in one sentence, for a moment in the past.
    pub fn at(&self, time: Time) -> String {
        TextBox::COLUMN.choose(self.past_wordings(time))
    }

    /// Like [`Self::at`], for a phone.
    pub fn short_at(&self, time: Time) -> String {
        TextBox::PHONE.choose(self.past_wordings(time))
    }

    /// Returns all wordings in the present tense, the most complete first.
    pub(super) fn wordings(&self) -> Vec<String> {
        let wordings = match self {
            Self::Restarted(restart) => recovery::of_server(restart),
            Self::Recovered(recovery) => recovery::of_bank(recovery),
            _ => bank::of(self).or_else(|| cluster::of(self)).unwrap_or_default(),
        };
        wordings.iter().map(|text| capitalize(text)).collect()
    }

    fn past_wordings(&self, time: Time) -> Vec<String> {
        // Only the second wording of a block names its contents in its first sentence.
        let skipped = usize::from(matches!(self, Self::Mining { .. } | Self::Copying { .. }));
        let clauses: Vec<String> =
            self.wordings().iter().skip(skipped).map(|it| past(it)).collect();
        let timed = clauses.iter().map(|clause| format!("At {}, {clause}.", short_time(time)));
        timed.chain(clauses.iter().map(|clause| capitalize(clause) + ".")).collect()
    }
}

/// The verbs of the wordings, each followed by its past tense.
const PAST: &str = "is was, are were, has had, have had, hasn’t hadn’t, can could, can’t couldn’t, \
    leads led, leaves left, ask asked, asks asked, wants wanted, answer answered, follow followed, \
    holds held, needs needed, keeps kept, passes passed, thinks thought, sends sent, stays stayed, \
    commits committed, loses lost, decides decided, fall fell, falls fell, gets got, waits waited, \
    remain remained, goes went, refuses refused, refuse refused, times timed, now then";

/// Converts the first sentence of a text to the past tense, for use inside another sentence.
fn past(text: &str) -> String {
    let sentence = text.split_once(". ").map_or(text.trim_end_matches('.'), |(first, _)| first);
    let in_past = |word: &str| {
        let verb = word.trim_end_matches([',', ':']);
        let pairs = PAST.split(", ").filter_map(|pair| pair.split_once(' '));
        let found = pairs.into_iter().find(|(now, _)| *now == verb);
        found.map_or(word.to_owned(), |(_, then)| then.to_owned() + &word[verb.len()..])
    };
    let mut words: Vec<String> = sentence.split(' ').map(in_past).collect();
    if words[0].trim_end_matches(',').trim_end_matches("’s").parse::<Endpoint>().is_err() {
        words[0].make_ascii_lowercase();
    }
    words.join(" ")
}

/// Writes `3 of the 5`.
fn share(some: usize, all: usize) -> String {
    format!("{some}{NBSP}of the {all}")
}

/// Names up to three servers, and counts more: `S1 and S2`, `four servers`.
fn names(servers: &[ServerId]) -> String {
    match servers.len() {
        0..=3 => list_or_nobody(servers),
        count => count_in_words(count, "server"),
    }
}

/// Writes `the only server`, `both servers` or `all five servers`.
fn all_servers(count: usize) -> String {
    match count {
        1 => "the only server".to_owned(),
        2 => "both servers".to_owned(),
        _ => format!("all {}", count_in_words(count, "server")),
    }
}
