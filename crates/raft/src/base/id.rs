//! Server ids, terms and log indexes.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::str::FromStr;

/// The most servers that a cluster may have.
pub const MAX_SERVERS: u8 = 9;

/// The most servers that [`raft`](crate) can have in a cluster that is no bank's.
pub const MAX_MEMBERS: u8 = 25;

/// A server of the cluster: `S1` to `S9` in a bank, up to `S25` elsewhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ServerId(u8);

impl ServerId {
    /// The server with this number, if it is between 1 and [`MAX_SERVERS`].
    pub fn new(number: u8) -> Option<Self> {
        (1..=MAX_SERVERS).contains(&number).then_some(Self(number))
    }

    /// The server with this number, if it is between 1 and [`MAX_MEMBERS`]. It is for those who use
    /// [`raft`](crate) without the bank.
    pub fn member(number: u8) -> Option<Self> {
        (1..=MAX_MEMBERS).contains(&number).then_some(Self(number))
    }

    /// Reads the name of a bank's server.
    pub fn of_bank(text: &str) -> Result<Self, String> {
        let server = text.parse().ok().and_then(|id: Self| Self::new(id.number()));
        server.ok_or_else(|| format!("'{text}' is no server: write S1 to S{MAX_SERVERS}"))
    }

    /// The servers `S1` to `S{count}`, at most [`MAX_SERVERS`] of them.
    pub fn first(count: u8) -> impl Iterator<Item = Self> + Clone {
        (1..=count.min(MAX_SERVERS)).map(Self)
    }

    /// Its number, from 1 on.
    pub fn number(self) -> u8 {
        self.0
    }
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

/// Its name; in binary formats its number.
impl Serialize for ServerId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match serializer.is_human_readable() {
            true => serializer.collect_str(self),
            false => serializer.serialize_u8(self.0),
        }
    }
}

impl<'de> Deserialize<'de> for ServerId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            return String::deserialize(deserializer)?.parse().map_err(D::Error::custom);
        }
        let number = u8::deserialize(deserializer)?;
        Self::member(number).ok_or_else(|| D::Error::custom(format!("{number} is no server")))
    }
}

/// Reads `S1`, `s1` or plain `1`.
impl FromStr for ServerId {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let digits = text.strip_prefix(['S', 's']).unwrap_or(text);
        let plain = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        let number = if plain { digits.parse().ok() } else { None };
        number
            .and_then(Self::member)
            .ok_or_else(|| format!("'{text}' is no server: write S1 to S{MAX_MEMBERS}"))
    }
}

/// A Raft term: a logical clock that advances with each election (paper §5.1).
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Term(pub u64);

impl Term {
    /// The term after this one.
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A position in the replicated log, from 1 on; 0 is the place before the first entry.
///
/// It is also a block's height, because each entry is one block: genesis stands at 0.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Index(pub u64);

impl Index {
    /// The place before the first entry; the height of genesis.
    pub const ZERO: Self = Self(0);

    /// The position after this one.
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// The position before this one, or `None` at 0.
    pub fn previous(self) -> Option<Self> {
        self.0.checked_sub(1).map(Self)
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_are_read_in_all_their_forms() {
        for text in ["S3", "s3", "3"] {
            assert_eq!(text.parse(), Ok(ServerId(3)), "{text}");
        }
        assert_eq!("S25".parse(), Ok(ServerId(25)));
        assert!(ServerId::of_bank("S10").is_err(), "a bank has no more than nine");
        for text in ["", "S", "S0", "S26", "-1", "+1", "SS1", "S1 ", "S1x", "999999"] {
            assert!(text.parse::<ServerId>().is_err(), "{text}");
        }
    }
}
