//! Keyword search that tolerates word order, inflection and synonyms.

use std::ops::Range;

/// Pairs of a word that users type and a phrase that the page uses for it.
const SYNONYMS: &str = "\
    kill crash, stop crash, reboot restart, recover restart, partition cut, isolate cut, \
    disconnect cut, cut partition, cut isolate, reconnect heal, repair heal, mend heal, \
    transfer pay, send pay, send sent, paid pay, quorum majority, final committed, chain log, \
    election vote, elect vote, elect lead, won lead, lead won, voted vote, voting vote, \
    candidate asks for votes, mine mining, mined mining, mining mined, append added, \
    append accepted, store accepted, store added, copy added, persist saved, sync saved, drop lost, lose lost, \
    duplicate doubled, tamper changed, timeout timer, retry again, resend again, reset again, \
    promise invariant, promises invariant, mend restore, film timeline, judge check, \
    doubled duplicated, candidate election, timer timeout, timeout times out, tutorial tour, \
    intro tour";

/// Stop words, ignored beside other words: `became leader` searches for `leader`.
const STOP_WORDS: [&str; 9] = ["a", "an", "the", "is", "was", "has", "became", "become", "becomes"];

/// The words of a query. A text matches if it contains every one of them.
pub struct SearchTerms(Vec<Word>);

/// One search term: the stem of a typed word, and its synonyms.
pub(crate) struct Word(Vec<String>);

impl SearchTerms {
    pub fn new(typed: &str) -> Self {
        let typed = typed.to_ascii_lowercase();
        let all = || typed.split_whitespace();
        let significant = || all().filter(|word| !STOP_WORDS.contains(word));
        match significant().next() {
            Some(_) => Self(significant().map(Word::new).collect()),
            None => Self(all().map(Word::new).collect()),
        }
    }

    pub(crate) fn words(&self) -> &[Word] {
        &self.0
    }

    pub fn is_in(&self, text: &str) -> bool {
        let lower = text.to_ascii_lowercase();
        self.0.iter().all(|word| word.find_in_lowercase(&lower).is_some())
    }
}

impl Word {
    fn new(typed: &str) -> Self {
        let stem = stem(typed);
        let others = SYNONYMS.split(", ").filter_map(|pair| pair.split_once(' '));
        let others = others.filter(|(word, _)| *word == typed || *word == stem);
        let others = others.map(|(_, other)| other.to_owned());
        // Keyboards have neither the sign in `10×` nor the apostrophe in `Alice’s`.
        let typeset = match typed.strip_suffix('x').filter(|factor| factor.parse::<u32>().is_ok()) {
            Some(factor) => Some(format!("{factor}×")),
            None => typed.contains('\'').then(|| typed.replace('\'', "’")),
        };
        Self([stem.to_owned()].into_iter().chain(others).chain(typeset).collect())
    }

    pub(crate) fn find(&self, text: &str) -> Option<Range<usize>> {
        self.find_in_lowercase(&text.to_ascii_lowercase())
    }

    fn find_in_lowercase(&self, lower: &str) -> Option<Range<usize>> {
        self.0.iter().find_map(|prefix| find_prefix(lower, prefix))
    }
}

/// Strips a common suffix if at least four letters remain: `leader` and `leads` give `lead`.
fn stem(word: &str) -> &str {
    let shorter = ["ing", "ed", "er", "es", "s"].iter().find_map(|ending| {
        let rest = word.strip_suffix(ending)?;
        (rest.len() >= 4 && rest.is_ascii()).then_some(rest)
    });
    let Some(stem) = shorter else { return word };

    // A doubled last letter belongs to the suffix, as in `dropped`, except for `ll` and `ss`.
    match stem.as_bytes() {
        [.., one, other] if one == other && !b"ls".contains(one) => &stem[..stem.len() - 1],
        _ => stem,
    }
}

/// Finds a word in `text` that starts with `prefix`. A number must match in full.
fn find_prefix(text: &str, prefix: &str) -> Option<Range<usize>> {
    let is_number = prefix.ends_with(|last: char| last.is_ascii_digit());
    let ranges = text.match_indices(prefix).map(|(from, _)| from..from + prefix.len());
    ranges.into_iter().find(|range| {
        let before = text[..range.start].chars().next_back();
        let after = text[range.end..].chars().next();
        let has_more_digits = is_number && after.is_some_and(|next| next.is_ascii_digit());
        !before.is_some_and(char::is_alphanumeric) && !has_more_digits
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_are_found_in_any_order_in_other_forms_and_by_other_names() {
        let text = "S1 leads term 1";
        for typed in ["became leader", "S1 leader", "leader", "leading s1", "term 1", "elected", ""]
        {
            assert!(SearchTerms::new(typed).is_in(text), "{typed}");
        }
        for typed in ["S2 leader", "term 11", "follower", "crash"] {
            assert!(!SearchTerms::new(typed).is_in(text), "{typed}");
        }
        for (typed, text) in [
            ("dropped", "S1’s heartbeat to S2 was lost"),
            ("candidate", "S1 asks for votes in term 2"),
            ("killed", "You crash S2"),
            ("mine block 8", "S2 mined block 8 after 4,182 tries"),
            ("a", "Alice asked S1"),
        ] {
            assert!(SearchTerms::new(typed).is_in(text), "{typed}");
        }
        assert!(!SearchTerms::new("block 8").is_in("S2 mined block 80"), "8 is not 80");
    }

    #[test]
    fn find_returns_the_matched_range() {
        let wanted = SearchTerms::new("Leader");
        assert_eq!(wanted.words()[0].find("S1 leads"), Some(3..7));
    }
}
