//! Keyword search that tolerates word order, inflection and synonyms.

use std::ops::Range;

/// Pairs of a word that users type and a phrase that the page uses for it.
const SYNONYMS: &str = "\
    kill crash, stop crash, reboot restart, recover restart, partition cut, isolate cut, \
    disconnect cut, cut partition, cut isolate, reconnect heal, repair heal, mend heal, \
    transfer pay, send pay, send sent, paid pay, quorum majority, final committed, chain log, \
    election vote, elect vote, elect lead, won lead, voted vote, voting vote, \
    candidate asks for votes, mine mining, mined mining, mining mined, append added, \
    store added, copy added, persist saved, sync saved, drop lost, lose lost, \
    duplicate doubled, tamper changed, timeout timer, retry again, resend again, reset again, \
    promise invariant, promises invariant, mend restore, film timeline, judge check, \
    doubled duplicated, candidate election, timer timeout, timeout times out";

/// Stop words, ignored beside other words: `became leader` searches for `leader`.
const FILLERS: [&str; 9] = ["a", "an", "the", "is", "was", "has", "became", "become", "becomes"];

pub struct Wanted(Vec<Word>);

/// One search term: the stem of a typed word, and its synonyms.
pub struct Word(Vec<String>);

impl Wanted {
    pub fn new(typed: &str) -> Self {
        let typed = typed.to_ascii_lowercase();
        let all = || typed.split_whitespace();
        let telling = || all().filter(|word| !FILLERS.contains(word));
        match telling().next() {
            Some(_) => Self(telling().map(Word::new).collect()),
            None => Self(all().map(Word::new).collect()),
        }
    }

    pub fn words(&self) -> &[Word] {
        &self.0
    }

    pub fn is_in(&self, text: &str) -> bool {
        let lower = text.to_ascii_lowercase();
        self.0.iter().all(|word| word.place(&lower).is_some())
    }
}

impl Word {
    fn new(typed: &str) -> Self {
        let basic = basic(typed);
        let others = SYNONYMS.split(", ").filter_map(|pair| pair.split_once(' '));
        let others = others.filter(|(word, _)| *word == typed || *word == basic);
        let others = others.map(|(_, other)| other.to_owned());
        Self([basic.to_owned()].into_iter().chain(others).collect())
    }

    pub fn find(&self, text: &str) -> Option<Range<usize>> {
        self.place(&text.to_ascii_lowercase())
    }

    fn place(&self, lower: &str) -> Option<Range<usize>> {
        self.0.iter().find_map(|form| begins(lower, form))
    }
}

/// Strips a common suffix if at least four letters remain: `leader` and `leads` give `lead`.
fn basic(word: &str) -> &str {
    let shorter = ["ing", "ed", "er", "es", "s"].iter().find_map(|ending| {
        let stem = word.strip_suffix(ending)?;
        (stem.len() >= 4 && stem.is_ascii()).then_some(stem)
    });
    let Some(stem) = shorter else { return word };
    match stem.as_bytes() {
        [.., one, other] if one == other && !b"ls".contains(one) => &stem[..stem.len() - 1],
        _ => stem,
    }
}

/// Finds a word in `text` that starts with `prefix`. A number must match in full.
fn begins(text: &str, form: &str) -> Option<Range<usize>> {
    let is_number = form.ends_with(|last: char| last.is_ascii_digit());
    let places = text.match_indices(form).map(|(from, _)| from..from + form.len());
    places.into_iter().find(|place| {
        let before = text[..place.start].chars().next_back();
        let after = text[place.end..].chars().next();
        let goes_on = is_number && after.is_some_and(|next| next.is_ascii_digit());
        !before.is_some_and(char::is_alphanumeric) && !goes_on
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
            assert!(Wanted::new(typed).is_in(text), "{typed}");
        }
        for typed in ["S2 leader", "term 11", "follower", "crash"] {
            assert!(!Wanted::new(typed).is_in(text), "{typed}");
        }
        for (typed, text) in [
            ("dropped", "S1’s heartbeat to S2 was lost"),
            ("candidate", "S1 asks for votes in term 2"),
            ("killed", "You crash S2"),
            ("mine block 8", "S2 mined block 8 after 4,182 tries"),
            ("a", "Alice asked S1"),
        ] {
            assert!(Wanted::new(typed).is_in(text), "{typed}");
        }
        assert!(!Wanted::new("block 8").is_in("S2 mined block 80"), "8 is not 80");
    }

    #[test]
    fn the_place_of_a_word_is_told() {
        let wanted = Wanted::new("Leader");
        assert_eq!(wanted.words()[0].find("S1 leads"), Some(3..7));
    }
}
