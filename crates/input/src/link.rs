//! Parses Raftbank links.
//!
//! [`Fragment`] is the one parser for the `key=value` pairs after the `#` of an address. [`Link`]
//! finds a link in text that came by mail or chat: wrapped, quoted, percent-encoded, or inside a
//! sentence.
//!
//! A link opens something on Raftbank's web page. A *code* is data packed into the link itself,
//! such as a whole recorded simulation (a *run*) in `#run=2.…`.

use percent_encoding::percent_decode_str;

/// The keys that the fragment of a Raftbank link can start with.
const KEYS: [&str; 14] = [
    "change=",
    "compare=",
    "example=",
    "homework=",
    "race=",
    "run=",
    "lesson=",
    "lab=",
    "view=",
    "with=",
    "theme=",
    "step=",
    "solution=",
    "work=",
];

/// Punctuation that ends a link in a sentence. No code or name contains any of these.
const CLOSERS: [char; 13] = [')', ']', '>', '"', '\'', '”', '’', '»', '`', ',', ';', '!', '?'];

/// The part of an address after its first `#`: `key=value` pairs and bare keys, separated by `&`.
/// Nothing is percent-decoded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Fragment<'a>(&'a str);

/// One `key=value` pair or bare key of a [`Fragment`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pair<'a> {
    pub key: &'a str,
    /// The text after the first `=`, or `None` for a bare key.
    pub value: Option<&'a str>,
    /// The whole pair as it was written.
    pub text: &'a str,
}

impl<'a> Fragment<'a> {
    /// Wraps the text of a fragment, without its `#`.
    pub fn new(text: &'a str) -> Self {
        Self(text)
    }

    /// Returns the fragment of an address, which is empty if the address has no `#`.
    pub fn of(address: &'a str) -> Self {
        Self::split(address).1
    }

    /// Splits an address into the part before its first `#` and its fragment.
    pub fn split(address: &'a str) -> (&'a str, Self) {
        let (base, fragment) = address.split_once('#').unwrap_or((address, ""));
        (base, Self(fragment))
    }

    /// Returns the pairs in their written order, skipping empty ones.
    pub fn pairs(self) -> impl Iterator<Item = Pair<'a>> {
        self.0.split('&').filter(|text| !text.is_empty()).map(|text| match text.split_once('=') {
            Some((key, value)) => Pair { key, value: Some(value), text },
            None => Pair { key: text, value: None, text },
        })
    }

    /// Returns the first value of a key. A bare key has none.
    pub fn get(self, key: &str) -> Option<&'a str> {
        self.pairs().filter(|pair| pair.key == key).find_map(|pair| pair.value)
    }

    /// Whether the key occurs, with or without a value.
    pub fn has(self, key: &str) -> bool {
        self.pairs().any(|pair| pair.key == key)
    }
}

/// The target of a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Link {
    /// A run or a scenario, by its code.
    Run(String),
    /// A lesson of the library, by its name.
    Lesson(String),
    /// An exercise of the Log lab, the page's tool for experiments on Raft logs, by its whole
    /// fragment.
    Lab(String),
    /// A prepared run of Compare, which shows Raft beside Bitcoin's longest-chain rule, by its
    /// name.
    Example(String),
    /// All the work that a student hands in, by its code.
    Homework(String),
}

/// The options of a link that opens a lesson or a comparison, as they were written.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LinkOptions {
    /// The step to begin with.
    pub step: Option<String>,
    /// The code of a shared solution to the lesson's challenge, the task that it sets the student.
    pub solution: Option<String>,
    /// The code of a student's name and first answers.
    pub work: Option<String>,
    /// The protocol that Raft is compared with.
    pub compare: Option<String>,
    /// The block interval of the longest chain.
    pub interval: Option<String>,
    pub confirmations: Option<String>,
    /// The engine revision on which a lesson's text was shared.
    pub revision: Option<String>,
}

impl Link {
    /// Finds the first link in a text.
    pub fn find(text: &str) -> Option<Self> {
        first_link(text).map(|(link, _)| link)
    }
}

impl LinkOptions {
    /// Returns the options of the first link in a text.
    pub fn find(text: &str) -> Self {
        first_link(text).map_or_default(|(_, options)| options)
    }
}

fn first_link(text: &str) -> Option<(Link, LinkOptions)> {
    let text = percent_decode_str(text).decode_utf8_lossy();
    text.split('#').skip(1).find_map(|fragment| {
        let fragment = repair_fragment(fragment);
        let value = |key| Fragment::new(&fragment).get(key).map(str::to_owned);
        // A `#` whose fragment names no target is not a link, and the next one is tried.
        let link = value("run").map(Link::Run).or_else(|| value("lesson").map(Link::Lesson));
        let link = link.or_else(|| value("example").map(Link::Example));
        let link = link.or_else(|| value("homework").map(Link::Homework));
        let link = link.or_else(|| value("lab").map(|_| Link::Lab(fragment.clone())))?;
        let [step, solution, work, compare, interval, confirmations, revision] =
            ["step", "solution", "work", "compare", "interval", "confirmations", "revision"]
                .map(value);
        Some((
            link,
            LinkOptions { step, solution, work, compare, interval, confirmations, revision },
        ))
    })
}

/// Whether the text after a `#` is a link's fragment, and not the title line of a scenario.
pub(super) fn is_fragment(text: &str) -> bool {
    KEYS.iter().any(|key| text.starts_with(key))
}

/// Joins the lines of a fragment, up to a blank line or the punctuation that closes it.
pub fn repair_fragment(fragment: &str) -> String {
    // Undo the escaping of browsers and HTML mail, and drop the `>` of quoted lines.
    let decoded = percent_decode_str(fragment).decode_utf8_lossy();
    let decoded = super::normalize(&decoded).replace("&amp;", "&");
    let lines = decoded.trim_start().lines().map(|line| line.trim_start_matches(['>', ' ', '\t']));
    let words = lines.take_while(|line| !line.is_empty()).flat_map(str::split_whitespace);
    let mut joined = String::new();
    // A browser turns the line breaks of a pasted link into spaces, and keeps the `>` of a quoted
    // mail.
    for word in words.map(|word| word.trim_start_matches('>')) {
        let end = word.find(CLOSERS);
        joined += &word[..end.unwrap_or(word.len())];
        // A full stop ends the link, unless it is the one in `=2.`, with which a code names its
        // format. In `step=2.`, the 2 is a step number instead.
        let begins_code = joined.ends_with("=2.")
            && !["step=2.", "revision=2."].iter().any(|number| joined.ends_with(number));
        let ends_sentence = joined.ends_with('.') && !begins_code;
        if end.is_some() || ends_sentence {
            break;
        }
    }

    // Soft hyphens and zero-width spaces only mark where a line may break.
    joined.retain(|letter| !matches!(letter, '\u{ad}' | '\u{200b}'));
    joined.trim_end_matches(['.', ':']).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    #[test]
    fn an_address_without_pairs_has_an_empty_fragment() {
        for address in ["", "page?run=1", "page#", "page#&&"] {
            assert_eq!(Fragment::of(address).pairs().count(), 0, "{address}");
        }
        assert_eq!(Fragment::split("page?run=1").0, "page?run=1");
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn written_pairs_are_read_back(
            base in "[a-c/?=&é]{0,8}",
            pairs in prop::collection::vec(("[ab]{1,2}", prop::option::of("[a=#.é]{0,4}")), 0..6),
            separator in "&{1,2}",
            key in "[ab]{1,2}",
        ) {
            let texts: Vec<String> = pairs
                .iter()
                .map(|(key, value)| value.as_ref().map_or(key.clone(), |value| format!("{key}={value}")))
                .collect();
            let address = format!("{base}#{}", texts.join(&separator));
            let (read_base, fragment) = Fragment::split(&address);
            prop_assert_eq!(read_base, &base);

            let written = pairs.iter().zip(&texts);
            let written = written.map(|((key, value), text)| Pair { key, value: value.as_deref(), text });
            prop_assert_eq!(fragment.pairs().collect::<Vec<_>>(), written.collect::<Vec<_>>());

            let mut with_key = pairs.iter().filter(|(other, _)| *other == key).peekable();
            prop_assert_eq!(fragment.has(&key), with_key.peek().is_some());
            prop_assert_eq!(fragment.get(&key), with_key.find_map(|(_, value)| value.as_deref()));
        }
    }
}
