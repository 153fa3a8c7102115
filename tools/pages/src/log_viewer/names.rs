//! Abbreviates server names from log files to labels that fit inside the diagram's nodes.

/// Maximum number of characters in a label.
const LABEL_MAX: usize = 6;

/// Minimum number of digits kept of a hexadecimal ID.
const PREFIX_MIN: usize = 4;

/// Returns a label for each name. Distinct names get distinct labels: where two abbreviations would
/// be the same, each server gets `#` and its number instead.
pub(crate) fn labels(names: &[&str]) -> Vec<String> {
    let candidates: Vec<String> = names.iter().map(|name| shorten(name, names)).collect();
    let label = |(position, label): (usize, &String)| {
        let is_shared = candidates.iter().filter(|other| *other == label).count() > 1;
        let is_kept = label == names[position] || !is_shared && !label.starts_with('#');
        if is_kept { label.clone() } else { format!("#{}", position + 1) }
    };
    candidates.iter().enumerate().map(label).collect()
}

/// Replaces hexadecimal IDs in `text` by their labels. Other names are more informative in full.
pub(crate) fn abbreviate(text: &str, names: &[&str], labels: &[String]) -> String {
    let ids = names.iter().zip(labels).filter(|(name, _)| is_id(name));
    ids.fold(text.to_owned(), |text, (name, label)| text.replace(name, label))
}

/// Whether a name looks like a hexadecimal ID or a UUID.
fn is_id(name: &str) -> bool {
    name.len() >= 12 && name.bytes().all(|byte| byte.is_ascii_hexdigit() || byte == b'-')
}

/// Shortens a name to the part that tells it from the other `names`.
fn shorten(name: &str, names: &[&str]) -> String {
    if name.chars().count() <= LABEL_MAX {
        return name.to_owned();
    }
    let others = || names.iter().filter(|other| **other != name);
    if is_id(name) {
        let mut prefixes = (PREFIX_MIN..=LABEL_MAX).map(|length| &name[..length]);
        let unique = prefixes.find(|prefix| !others().any(|other| other.starts_with(prefix)));
        return unique.unwrap_or(&name[name.len() - PREFIX_MIN..]).to_owned();
    }

    // Take the last word that no other name has in the same place.
    let own = words(name);
    let word_at = |other, position: usize| words(other).get(position).map(|word| word.1);
    let is_unique = |at: &usize| others().all(|other| word_at(other, *at) != Some(own[*at].1));
    let label = match (0..own.len()).rfind(is_unique) {
        // Give a short number some context: `.12` for an IP address, `ul-2` for a host name.
        Some(position) if own[position].1.len() < 3 => {
            let (start, word) = own[position];
            let before = &name[..start + word.len()];
            if before[..start].ends_with(['.', ':']) { &before[start - 1..] } else { before }
        }
        Some(position) => own[position].1,
        None => name,
    };
    let skipped = label.chars().count().saturating_sub(LABEL_MAX);
    // A plain word is easier to recognise by its start, if that tells it apart.
    let start: String = label.chars().take(LABEL_MAX - 1).collect();
    let is_long_word = skipped > 0 && label.chars().all(char::is_alphabetic);
    if is_long_word && !others().any(|other| other.contains(&start)) {
        return start + "…";
    }
    // Otherwise keep the end. If something is cut off, one more character makes room for the "…".
    let cut = label.chars().skip(skipped + usize::from(skipped > 0));
    (skipped > 0).then_some('…').into_iter().chain(cut).collect()
}

/// Splits a name into alphanumeric words, each with its byte offset.
fn words(name: &str) -> Vec<(usize, &str)> {
    let mut offset = 0;
    let parts = name.split_inclusive(|letter: char| !letter.is_alphanumeric()).map(|part| {
        offset += part.len();
        (offset - part.len(), part.trim_end_matches(|letter: char| !letter.is_alphanumeric()))
    });
    parts.filter(|(_, word)| !word.is_empty()).collect()
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use std::collections::BTreeSet;

    #[test]
    fn a_label_is_the_part_that_differs() {
        for (names, expected) in [
            ("S1 S2", "S1 S2"),
            ("a1b2c3d4e5f60718 a1b2f00d12345678 0fe1d2c3b4a59687", "a1b2c a1b2f 0fe1"),
            ("10.0.0.7:8300 10.0.0.12:8300", ".7 .12"),
            ("127.0.0.1:7001 127.0.0.1:7002", "7001 7002"),
            ("vault-0.internal:8201 vault-1.internal:8201", "…ult-0 …ult-1"),
            ("bravo charlie serverone servertwo", "bravo charl… …erone …ertwo"),
            ("db.east.example db.west.example", "east west"),
        ] {
            assert_eq!(labels(&names.split(' ').collect::<Vec<_>>()).join(" "), expected);
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

        #[test]
        fn labels_are_short_and_distinct(names in prop::collection::btree_set("[ab1é.:-]{1,14}", 1..9)) {
            let labels = labels(&names.iter().map(String::as_str).collect::<Vec<_>>());
            prop_assert!(labels.iter().all(|label| (1..=LABEL_MAX).contains(&label.chars().count())));
            prop_assert_eq!(labels.iter().collect::<BTreeSet<_>>().len(), names.len());
        }
    }
}
