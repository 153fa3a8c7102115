//! The glossary: the Raft paper's terms and Raftbank's own. It feeds Help, the command palette, the
//! search in Learn, and docs/glossary.md.

mod terms;

pub(crate) use terms::SECTIONS;

use raftbank_scenario::library::{self, Entry};
use terms::STATE;

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Term {
    pub paper: &'static str,
    /// Raftbank's name for it, if that differs.
    pub ours: &'static str,
    pub meaning: &'static str,
    /// Further search words, separated by commas.
    aliases: &'static str,
    /// The lessons that show it, best first, separated by spaces.
    lessons: &'static str,
}

/// Search keywords for the Log lab.
pub(crate) const LAB_KEYWORDS: &str =
    "log lab exam exercise quiz figure 7 figure 8 electable safe entries";

/// Words of scenario files, command-line flags and JSON that differ from the page's, with their meanings.
/// They keep their spelling so that existing files and scripts still work. Searches do not look here.
pub(crate) const KEYWORDS: [(&str, &str); 13] = [
    ("height", "A block's index."),
    ("seal", "A run's replay checksum. It shows whether a replay matches the original run."),
    ("promise", "An invariant: a safety property that is checked, such as Election Safety."),
    ("holds, broken", "The verdicts of a check: no violation was found, or one was."),
    ("cut", "Blocks one direction of the link between two endpoints."),
    ("mend", "Restores a link that was cut."),
    ("unite", "Ends a partition, and leaves cut links as they are."),
    ("heal", "Ends a partition, and resets all links to the network's settings."),
    ("nudge", "Makes a server's election timeout expire now."),
    ("clock, story", "In an embed's address, the timeline and the sidebar."),
    ("One Vote a Term", "One Vote per Term, in the terminal and in JSON."),
    ("Acknowledged Stays", "Durable Replies, in the terminal and in JSON."),
    ("Nothing Goes Back", "Monotonic Terms and Indexes, in the terminal and in JSON."),
];

/// The heading of [`KEYWORDS`].
pub(crate) const KEYWORDS_TITLE: &str = "In scenarios, flags, JSON and addresses";

/// The minimum length of a query for matching by prefix.
const PREFIX_MIN: usize = 5;

impl Term {
    pub(crate) fn lessons(&self) -> impl Iterator<Item = &'static Entry> + use<> {
        self.lessons.split(' ').filter_map(library::find)
    }

    pub(crate) fn is_server_state(&self) -> bool {
        SECTIONS[STATE].1.contains(self)
    }

    fn names(&self) -> impl Iterator<Item = String> {
        self.aliases.split(',').chain([self.paper]).map(normalize).filter(|name| !name.is_empty())
    }
}

/// Returns the terms that a query names, ignoring case and spaces. If it names none, returns those
/// that start with it.
pub(crate) fn look_up(query: &str) -> Vec<&'static Term> {
    let query = normalize(query);
    let find = |is_match: &dyn Fn(&str) -> bool| -> Vec<&'static Term> {
        let terms = SECTIONS.iter().flat_map(|(_, terms)| *terms);
        terms.filter(|term| term.names().any(|name| is_match(&name))).collect()
    };

    // A query still names a term with a plural or a word such as "RPC" after it.
    let is_ending = |rest: &str| matches!(rest, "" | "s" | "rpc" | "rpcs" | "property");
    let named = find(&|name| query.strip_prefix(name).is_some_and(is_ending));
    if !named.is_empty() || query.len() < PREFIX_MIN {
        return named;
    }
    find(&|name| name.starts_with(&query))
}

/// Returns the lessons on the terms that a query names, best first.
pub(crate) fn lessons_on(query: &str) -> Vec<&'static Entry> {
    look_up(query).into_iter().flat_map(Term::lessons).collect()
}

/// Keeps only letters and digits, in lower case. `Fig. 8` becomes `figure8`.
fn normalize(text: &str) -> String {
    let mut text = text.to_ascii_lowercase();
    text.retain(char::is_alphanumeric);
    match text.strip_prefix("fig") {
        Some(rest) if rest.starts_with(|first: char| first.is_ascii_digit()) => {
            format!("figure{rest}")
        }
        _ => text,
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    #[test]
    fn the_manual_has_the_same_glossary() {
        let mut text = "# Glossary\n\nLook up a term of the [Raft paper](https://raft.github.io/raft.pdf) or of Raftbank here, or under *Help* in the page.\nWhere the page shows a term differently, that follows in parentheses.\n".to_owned();
        for (title, terms) in SECTIONS {
            text += &format!("\n## {title}\n\n| term | meaning |\n|---|---|\n");
            for Term { paper, ours, meaning, .. } in terms {
                let ours = if ours.is_empty() { String::new() } else { format!(" ({ours})") };
                text += &format!("| {paper}{ours} | {meaning} |\n");
            }
        }
        text += &format!("\n## {KEYWORDS_TITLE}\n\n");
        text +=
            "These words keep their spelling, so that existing files and scripts still work.\n\n";
        text += "| word | meaning |\n|---|---|\n";
        for (words, meaning) in KEYWORDS {
            text += &format!("| `{}` | {meaning} |\n", words.replace(", ", "`, `"));
        }
        expect_test::expect_file!["../../../../../docs/glossary.md"].assert_eq(&text);
    }

    #[test]
    fn every_term_is_found_and_has_a_lesson() {
        let (_, simulation) =
            SECTIONS.iter().find(|(title, _)| *title == "The simulation").unwrap();
        for term in SECTIONS.iter().flat_map(|(_, terms)| *terms) {
            assert!(look_up(&term.paper.to_uppercase()).contains(&term), "{}", term.paper);
            let is_about_the_page = term.paper == "statement" || simulation.contains(term);
            assert_eq!(term.lessons().next().is_none(), is_about_the_page, "{}", term.paper);
        }
    }

    #[test]
    fn every_invariant_is_defined() {
        for name in raftbank_sim::check::Property::ALL.map(|property| property.title()) {
            assert!(look_up(name).iter().any(|term| term.paper == name), "{name}");
        }
    }

    #[test]
    fn names_are_found_however_they_are_written() {
        for (query, expected) in [
            ("next index", "nextIndex"),
            ("matchIndex[]", "matchIndex"),
            ("Append Entries RPC", "AppendEntries"),
            ("prev_log_term", "AppendEntries"),
            ("up-to-date", "up to date"),
            ("Fig. 7", "Figure 7"),
            ("leader", "leader"),
            ("heartbeats", "heartbeat"),
            ("lastIncl", "InstallSnapshot"),
            ("log matching property", "Log Matching"),
        ] {
            let found: Vec<&str> = look_up(query).iter().map(|term| term.paper).collect();
            assert_eq!(found, [expected]);
        }
        for query in ["", "lead", "crash S1", "Figure 9", "ü"] {
            assert!(look_up(query).is_empty(), "{query}");
        }
    }
}
