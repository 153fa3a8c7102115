//! What servers are called.

use super::event::Server;
use std::cmp::Ordering;

/// The most servers that a log may speak of.
pub const MAX_SERVERS: usize = 25;

/// The most letters that a name may have.
const MAX_LENGTH: usize = 40;

/// The servers' names, each with the number that it got when it was first seen.
#[derive(Clone, Debug, Default)]
pub(super) struct Names(Vec<String>);

/// Why a word is no server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Unnamed {
    NoName,
    TooMany,
}

impl Names {
    /// The server with this name, which may be new.
    pub fn server(&mut self, name: &str) -> Result<Server, Unnamed> {
        if let Some(place) = self.0.iter().position(|known| known == name) {
            return Ok(Server(place as u8));
        }
        if !is_name(name) {
            return Err(Unnamed::NoName);
        }
        if self.0.len() == MAX_SERVERS {
            return Err(Unnamed::TooMany);
        }
        self.0.push(name.to_owned());
        Ok(Server(self.0.len() as u8 - 1))
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Forgets those that came after the first `count`, which a line named that is not read.
    pub fn truncate(&mut self, count: usize) {
        self.0.truncate(count);
    }

    /// The names as people order them, `S2` before `S10`, and each server's new number by its old.
    pub fn sorted(self) -> (Vec<String>, Vec<Server>) {
        let mut order: Vec<usize> = (0..self.0.len()).collect();
        order.sort_by(|a, b| compare(&self.0[*a], &self.0[*b]));
        let mut renumbered = vec![Server(0); order.len()];
        for (new, old) in order.iter().enumerate() {
            renumbered[*old] = Server(new as u8);
        }
        (order.into_iter().map(|old| self.0[old].clone()).collect(), renumbered)
    }
}

/// `S1`, `0`, `node-a`, `10.0.0.1:7000`.
fn is_name(word: &str) -> bool {
    let allowed = |it: char| it.is_alphanumeric() || "-_.:/@".contains(it);
    word.len() <= MAX_LENGTH && word.contains(char::is_alphanumeric) && word.chars().all(allowed)
}

/// Compares the letters, then the number at the end.
fn compare(a: &str, b: &str) -> Ordering {
    let split = |name: &str| {
        let letters = name.trim_end_matches(|it: char| it.is_ascii_digit()).len();
        (name[..letters].to_owned(), name[letters..].parse::<u64>().ok(), name.to_owned())
    };
    split(a).cmp(&split(b))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_kept_and_ordered_by_their_numbers() {
        let mut names = Names::default();
        for name in ["S10", "S2", "S1", "S2"] {
            names.server(name).unwrap();
        }
        let (names, renumbered) = names.sorted();
        assert_eq!(names, ["S1", "S2", "S10"]);
        assert_eq!(renumbered, [Server(2), Server(1), Server(0)]);
    }

    #[test]
    fn there_are_no_more_than_25() {
        let mut names = Names::default();
        for number in 0..MAX_SERVERS {
            assert_eq!(names.server(&number.to_string()), Ok(Server(number as u8)));
        }
        assert_eq!(names.server("25"), Err(Unnamed::TooMany));
        assert_eq!(names.server("24"), Ok(Server(24)));
        assert_eq!(names.server("->"), Err(Unnamed::NoName));
    }
}
