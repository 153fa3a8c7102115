//! The parts of an exercise that surround its logs: server names, first index and cluster size.

use crate::logs::MAX_LOGS;
use raftbank_raft::Position;
use raftbank_raft::base::{Index, ServerId};

/// The maximum number of characters in a server's name.
const NAME_MAX: usize = 20;

/// The highest index at which logs may begin.
pub const MAX_FIRST_INDEX: u64 = 1_000_000_000;

/// The names, the first index and the cluster size of an exercise.
///
/// The lab computes with servers S1, S2, … and indexes from 1. A layout translates both into what
/// the user typed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The typed names, in the order of the logs. An empty or missing one means the default.
    names: Vec<String>,
    /// The first index, less 1.
    offset: i64,
    cluster_size: Option<usize>,
    clash: Option<Clash>,
}

/// An entry for which the text gave two servers different commands. The logs hold only terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Clash {
    pub servers: [ServerId; 2],
    pub entry: Position,
}

impl Layout {
    /// Sets the names. Keeps only letters, digits, spaces, `-` and `_`, so that a name fits a link.
    pub(crate) fn set_names<N: AsRef<str>>(&mut self, names: impl IntoIterator<Item = N>) {
        let is_allowed = |letter: &char| letter.is_alphanumeric() || " -_".contains(*letter);
        self.names.clear();
        for name in names.into_iter().take(MAX_LOGS) {
            let name: String = name.as_ref().chars().filter(is_allowed).take(NAME_MAX).collect();
            let is_taken = self.names.iter().any(|other| key(other) == key(&name));
            self.names.push(if is_taken { String::new() } else { name.trim().to_owned() });
        }
        let is_default =
            |(name, number): (&String, usize)| name.is_empty() || *name == format!("S{number}");
        if self.names.iter().zip(1..).all(is_default) {
            self.names.clear();
        }
    }

    /// Returns the typed names, which are empty if they are the default ones.
    pub(crate) fn typed_names(&self) -> &[String] {
        &self.names
    }

    /// Returns a server's name for a sentence. A lowercase letter is put in parentheses, as in the
    /// paper's figures.
    pub fn name(&self, server: ServerId) -> String {
        let typed = |number: usize| self.names.get(number - 1).filter(|name| !name.is_empty());
        let number = usize::from(server.number());
        match typed(number) {
            Some(name) if matches!(name.as_bytes(), [b'a'..=b'z']) => format!("({name})"),
            Some(name) => name.clone(),
            None => {
                // An unnamed server is called after its position, unless a typed name has taken one
                // of those names. Then the unnamed servers get the free numbers in turn.
                let is_free = |candidate: &usize| {
                    self.names.iter().all(|name| key(name) != format!("s{candidate}"))
                };
                let mut unnamed = (1..=MAX_LOGS).filter(|number| typed(*number).is_none());
                if unnamed.clone().all(|number| is_free(&number)) {
                    return server.to_string();
                }
                let rank = unnamed.position(|other| other == number).unwrap_or_default();
                format!("S{}", (1..).filter(is_free).nth(rank).unwrap_or(number))
            }
        }
    }

    /// Finds one of the first `servers` servers by its name, or else by its position, as in `S2`.
    pub fn find(&self, name: &str, servers: usize) -> Option<ServerId> {
        let all = ServerId::first(servers as u8);
        let named = |wanted: String| all.clone().find(|server| key(&self.name(*server)) == wanted);
        let by_position =
            || all.clone().find(|server| ServerId::of_bank(name).ok() == Some(*server));
        named(key(name)).or_else(|| named(format!("s{}", key(name)))).or_else(by_position)
    }

    /// Sets the index of every log's first entry, up to [`MAX_FIRST_INDEX`].
    pub fn set_first_index(&mut self, index: u64) {
        self.offset = index.min(MAX_FIRST_INDEX) as i64 - 1;
    }

    pub fn first_index(&self) -> u64 {
        (self.offset + 1) as u64
    }

    /// Whether the logs have earlier entries that the exercise does not show.
    pub fn has_earlier_entries(&self) -> bool {
        self.offset > 0
    }

    /// Converts an index to the exercise's numbering. Before a first index of 0 comes -1.
    pub fn index(&self, index: Index) -> i64 {
        index.0 as i64 + self.offset
    }

    /// Converts an index from the exercise's numbering, unless it is among the earlier entries.
    pub(crate) fn own_index(&self, index: i64) -> Option<Index> {
        u64::try_from(index.checked_sub(self.offset)?).ok().map(Index)
    }

    /// Sets the number of servers in the cluster, up to [`MAX_LOGS`]. Those beyond the given logs
    /// have unknown logs. With `None`, the given logs are assumed to be the whole cluster.
    pub fn set_cluster_size(&mut self, size: Option<usize>) {
        self.cluster_size = size.map(|size| size.min(MAX_LOGS));
    }

    pub fn cluster_size(&self) -> Option<usize> {
        self.cluster_size
    }

    /// Forgets what the text said about commands, as is needed once the logs are edited.
    pub fn forget_commands(&mut self) {
        self.clash = None;
    }

    pub(crate) fn set_clash(&mut self, clash: Option<Clash>) {
        self.clash = clash;
    }

    pub(crate) fn clash(&self) -> Option<Clash> {
        self.clash
    }
}

/// Returns the form in which names are compared: lowercase letters and digits.
pub(crate) fn key(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
