//! Interns server names and IDs as [`Server`] numbers, and recognises different spellings of one
//! name.
//!
//! A server may appear under a *name*, such as `S1` or an address, and under an *ID* that another
//! line links to that name. Each gets a number, and the ID then becomes an alias of the name.

use crate::event::Server;
use std::cmp::Ordering;

/// The maximum number of servers in a log, or in each of its Raft groups.
pub const MAX_SERVERS: usize = 25;

/// The maximum number of names and IDs together, which is the capacity of
/// [`Servers`](crate::Servers).
pub(super) const MAX_NAMES: usize = 64;

/// Enough for a host name with a port.
const MAX_LENGTH: usize = 260;

/// The names of one Raft group, numbered in the order of their first appearance.
#[derive(Clone, Debug, Default)]
pub(crate) struct Names(Vec<Name>);

#[derive(Clone, Debug)]
struct Name {
    text: String,
    /// Whether this is an ID, which may be an alias of another name in the list.
    is_id: bool,
    alias_of: Option<Server>,
}

/// The reason why a word cannot be used as a server name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NameError {
    Invalid,
    TooMany,
}

impl Names {
    /// Returns the server with this name, adding it if it is new.
    pub(crate) fn server(&mut self, name: &str) -> Result<Server, NameError> {
        self.intern(name, false)
    }

    /// Like [`Self::server`], but for an ID, which [`Self::alias`] may link to a name at any time.
    pub(crate) fn id(&mut self, id: &str) -> Result<Server, NameError> {
        self.intern(id, true)
    }

    pub(crate) fn alias(&mut self, id: Server, server: Server) {
        if id != server && self.0[id.index()].is_id {
            self.0[id.index()].alias_of = Some(server);
        }
    }

    /// Returns the server for a file name or prefix, which may be a server's ID.
    pub(crate) fn label(&mut self, label: &str) -> Result<Server, NameError> {
        let id = self.0.iter().find(|name| name.is_id && name.text == label);
        let alias = id.and_then(|id| id.alias_of);
        alias.map_or_else(|| self.server(label), Ok)
    }

    /// Resolves an alias. Returns `None` for an ID that is not linked to a name.
    pub(crate) fn target(&self, server: Server) -> Option<Server> {
        let name = &self.0[server.index()];
        if name.is_id { name.alias_of } else { Some(server) }
    }

    /// Makes a name, with its IDs, an alias of another.
    pub(crate) fn merge(&mut self, server: Server, into: Server) {
        let merged = &mut self.0[server.index()];
        merged.is_id = true;
        merged.alias_of = Some(into);
        for name in self.0.iter_mut().filter(|name| name.alias_of == Some(server)) {
            name.alias_of = Some(into);
        }
    }

    /// Returns the number of a name or ID, adding it if it is new.
    fn intern(&mut self, text: &str, is_id: bool) -> Result<Server, NameError> {
        // Reuse a known entry. An ID that is also used as a name becomes a name.
        let exact = self.0.iter().position(|known| known.text == text);
        let known = if is_id { exact } else { exact.or_else(|| self.other_spelling(text)) };
        if let Some(position) = known {
            self.0[position].is_id &= is_id;
            return Ok(Server(position as u8));
        }
        if !is_name(text) {
            return Err(NameError::Invalid);
        }
        let servers = self.0.iter().filter(|name| !name.is_id).count();
        if self.0.len() == MAX_NAMES || (!is_id && servers >= MAX_SERVERS) {
            return Err(NameError::TooMany);
        }
        // Among `S0` and `S1`, the names in the logging guide of MIT's Raft course, a bare `2` is
        // `S2`.
        let is_guide_name = |name: &Name| name.text.starts_with('S') && is_short(&name.text);
        let is_bare = text.bytes().all(|byte| byte.is_ascii_digit()) && is_short(text);
        let follows_guide = is_bare && !is_id && servers > 0 && self.0.iter().all(is_guide_name);
        let text = if follows_guide { format!("S{text}") } else { text.to_owned() };
        self.0.push(Name { text, is_id, alias_of: None });
        Ok(Server(self.0.len() as u8 - 1))
    }

    /// Finds a known name that is another spelling of `text`. `1` and `S1` are the same server as
    /// `node-1`, but `node-1` and `peer1` may be two.
    fn other_spelling(&self, text: &str) -> Option<usize> {
        let wanted = number(text)?;
        self.0.iter().position(|known| {
            let is_same = !known.is_id && number(&known.text) == Some(wanted);
            is_same && (is_short(text) || is_short(&known.text))
        })
    }

    /// Returns every name and ID with its number.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Server, &str)> {
        (0..).map(Server).zip(self.0.iter().map(|name| &*name.text))
    }

    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    /// Keeps only the first `count` names, undoing those added by a failed parse.
    pub(crate) fn truncate(&mut self, count: usize) {
        self.0.truncate(count);
        for name in &mut self.0 {
            name.alias_of.take_if(|server| server.index() >= count);
        }
    }

    /// Returns the name for each number, with aliases resolved. Unresolved IDs beyond
    /// [`MAX_SERVERS`] have none.
    pub(crate) fn resolved(&self) -> Vec<Option<&str>> {
        let mut room_for_ids =
            MAX_SERVERS.saturating_sub(self.0.iter().filter(|name| !name.is_id).count());
        let mut servers = 0;
        let resolved = self.0.iter().map(|name| {
            if !name.is_id {
                servers += 1;
                return (servers <= MAX_SERVERS).then_some(&*name.text);
            }
            let target = name.alias_of.map(|server| &self.0[server.index()]);
            if let Some(target) = target.filter(|target| !target.is_id) {
                return Some(&*target.text);
            }
            // An ID that no line links to a name is a server of its own.
            room_for_ids = room_for_ids.checked_sub(1)?;
            Some(&*name.text)
        });
        resolved.collect()
    }
}

/// Extracts the number from a name such as `1`, `S1`, `node-1` or `Server1`.
pub(crate) fn number(name: &str) -> Option<u16> {
    const NOUNS: [&str; 10] = ["", "s", "n", "p", "r", "server", "node", "peer", "raft", "replica"];
    let noun = name.trim_end_matches(|character: char| character.is_ascii_digit());
    let number = name[noun.len()..].parse().ok()?;
    let noun = noun.trim_end_matches(['-', '_']);
    NOUNS.iter().any(|known| known.eq_ignore_ascii_case(noun)).then_some(number)
}

/// Whether the name has a short form such as `1` or `S1`.
fn is_short(name: &str) -> bool {
    name.strip_prefix(['S', 's']).unwrap_or(name).parse::<u16>().is_ok()
}

/// Whether `word` can be a server name, such as `S1`, `0`, `node-a`, `10.0.0.1:7000` or
/// `[::1]:7000`.
pub(crate) fn is_name(word: &str) -> bool {
    let is_ipv6 = word.starts_with('[') && word.contains("]:");
    let allowed =
        |character: char| is_name_character(character) || (is_ipv6 && "[]%".contains(character));
    word.len() <= MAX_LENGTH && word.contains(char::is_alphanumeric) && word.chars().all(allowed)
}

pub(crate) fn is_name_character(character: char) -> bool {
    character.is_alphanumeric() || "-_.:/@".contains(character)
}

/// Compares names in natural order, with `S2` before `S10`.
pub(crate) fn compare(one: &str, other: &str) -> Ordering {
    fn key(name: &str) -> (&str, Option<u64>, &str) {
        let letters = name.trim_end_matches(|character: char| character.is_ascii_digit());
        (letters, name[letters.len()..].parse().ok(), name)
    }
    key(one).cmp(&key(other))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_ordered_by_their_numbers() {
        let mut names = ["S10", "S2", "S1"];
        names.sort_by(|one, other| compare(one, other));
        assert_eq!(names, ["S1", "S2", "S10"]);
    }

    #[test]
    fn a_server_has_one_name_however_it_is_spelled() {
        let mut names = Names::default();
        let spellings = ["S1", "1", "node-1", "2", "s2", "a1", "peer7", "node7", "7"];
        let servers = spellings.map(|name| names.server(name).unwrap().0);
        assert_eq!(servers, [0, 0, 0, 1, 1, 2, 3, 4, 3]);
        assert_eq!(names.resolved(), ["S1", "S2", "a1", "peer7", "node7"].map(Some));
    }

    #[test]
    fn the_number_of_servers_is_limited() {
        let mut names = Names::default();
        for number in 0..MAX_SERVERS {
            assert_eq!(names.server(&number.to_string()), Ok(Server(number as u8)));
        }
        assert_eq!(names.server("25"), Err(NameError::TooMany));
        assert_eq!(names.server("24"), Ok(Server(24)));
        assert_eq!(names.server("->"), Err(NameError::Invalid));
        let (known, _unknown) = (names.id("a").unwrap(), names.id("b").unwrap());
        names.alias(known, Server(3));
        assert_eq!(names.resolved()[24..], [Some("24"), Some("3"), None]);
    }
}
