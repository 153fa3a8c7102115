//! The facts that an exercise gives besides its logs, and their form in a link.
//!
//! A link is the address of the lab's page, with `&key=value` pairs such as
//! `&leader=S2&down=S1.S3`. This file writes and reads those pairs for [`Givens`] and for
//! [`Layout`]. Reading ignores a malformed value.

use crate::layout::Clash;
use crate::{Backup, Layout, Logs, parse_term};
use raftbank_raft::Position;
use raftbank_raft::base::{Index, ServerId, Term};
use std::collections::BTreeMap;

/// The link's keys for the fields of an AppendEntries, in the order of
/// [`AppendEntries::FIELDS`](crate::AppendEntries::FIELDS).
const MESSAGE_KEYS: [&str; 5] = ["term", "prevIndex", "prevTerm", "entries", "commit"];

/// The facts that some questions need besides the logs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Givens {
    pub leader: Option<ServerId>,
    pub follower: Option<ServerId>,
    pub down: Vec<ServerId>,
    pub current_terms: BTreeMap<ServerId, Term>,
    pub backup: Backup,
    /// The text of each field of an AppendEntries, which may not be valid yet.
    pub message: Option<[String; 5]>,
}

impl Givens {
    /// Reads the facts of a link, given a function that returns a key's value. Links name servers
    /// by position, as `S1`, `S2` and so on, which `ServerId::of_bank` parses.
    pub fn from_link<'a>(value: impl Fn(&str) -> Option<&'a str>) -> Self {
        let server = |name: &str| ServerId::of_bank(name).ok();
        let list = |key| value(key).into_iter().flat_map(|list| list.split('.'));
        let current_term = |pair: &str| {
            let (name, term) = pair.split_once('-')?;
            Some((server(name)?, parse_term(term).ok()?))
        };
        let field = |key| value(key).unwrap_or_default().replace('.', " ");
        Self {
            leader: value("leader").and_then(server),
            follower: value("follower").and_then(server),
            down: list("down").filter_map(server).collect(),
            current_terms: list("terms").filter_map(current_term).collect(),
            backup: if value("backup") == Some("fast") { Backup::Fast } else { Backup::OneEntry },
            message: value(MESSAGE_KEYS[1]).map(|_| MESSAGE_KEYS.map(field)),
        }
    }

    /// Encodes the facts as `&key=value` pairs for a link.
    pub fn to_link(&self) -> String {
        let terms = self.current_terms.iter().map(|(server, term)| format!("{server}-{term}"));
        let field = |text: &String| {
            let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
            dotted(words.filter(|word| !word.is_empty()))
        };
        let message = MESSAGE_KEYS.into_iter().zip(self.message.iter().flatten().map(field));
        let facts = [
            ("leader", dotted(self.leader)),
            ("follower", dotted(self.follower)),
            ("down", dotted(&self.down)),
            ("terms", dotted(terms)),
            ("backup", dotted((self.backup == Backup::Fast).then_some("fast"))),
        ];
        pairs(facts.into_iter().chain(message))
    }

    /// Drops the facts about servers that these logs' cluster does not have.
    pub fn fit(&mut self, logs: &Logs) {
        self.leader.take_if(|leader| !logs.is_known(*leader));
        self.follower.take_if(|follower| !logs.is_known(*follower));
        self.current_terms.retain(|server, _| logs.is_known(*server));
        let all = ServerId::first(logs.cluster_size() as u8);
        self.down = all.filter(|server| self.down.contains(server)).collect();
    }
}

impl Layout {
    /// Reads the layout of a link, given a function that returns a key's value.
    pub fn from_link<'a>(value: impl Fn(&str) -> Option<&'a str>) -> Self {
        let mut layout = Self::default();
        layout.set_names(value("names").unwrap_or_default().replace('+', " ").split('.'));
        layout.set_first_index(value("first").and_then(|text| text.parse().ok()).unwrap_or(1));
        layout.set_cluster_size(value("servers").and_then(|text| text.parse().ok()));
        layout.set_clash(value("commands").and_then(Clash::from_link));
        layout
    }

    /// Encodes the layout as `&key=value` pairs for a link. The default layout needs none.
    pub fn to_link(&self) -> String {
        pairs([
            ("names", dotted(self.typed_names()).trim_end_matches('.').replace(' ', "+")),
            ("first", dotted(Some(self.first_index()).filter(|index| *index != 1))),
            ("servers", dotted(self.cluster_size())),
            ("commands", dotted(self.clash().map(Clash::to_link))),
        ])
    }
}

// A clash is an entry for which the exercise gives two servers different commands. A link writes it
// as `S1.S2.index.term`.
impl Clash {
    fn from_link(text: &str) -> Option<Self> {
        let [one, other, index, term] = text.split('.').collect::<Vec<_>>()[..] else {
            return None;
        };
        let servers = [ServerId::of_bank(one).ok()?, ServerId::of_bank(other).ok()?];
        let index = Index(index.parse::<u8>().ok().filter(|index| *index > 0)?.into());
        Some(Self { servers, entry: Position { term: parse_term(term).ok()?, index } })
    }

    fn to_link(self) -> String {
        let Self { servers: [one, other], entry } = self;
        format!("{one}.{other}.{}.{}", entry.index, entry.term)
    }
}

fn dotted(parts: impl IntoIterator<Item = impl ToString>) -> String {
    parts.into_iter().map(|part| part.to_string()).collect::<Vec<_>>().join(".")
}

/// Writes the pairs that have a value.
fn pairs(pairs: impl IntoIterator<Item = (&'static str, String)>) -> String {
    let given = pairs.into_iter().filter(|(_, value)| !value.is_empty());
    given.map(|(key, value)| format!("&{key}={value}")).collect()
}
