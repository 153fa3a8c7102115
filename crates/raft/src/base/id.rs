//! Server ids, terms and log indexes.

use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::str::FromStr;

/// Largest cluster size of the Raftbank simulator. Raft itself supports [`MAX_MEMBERS`].
#[doc(hidden)]
pub const MAX_SERVERS: u8 = 9;

/// Largest server number, and so the largest cluster size, that the Raft core supports.
pub const MAX_MEMBERS: u8 = 25;

/// A server's id, from `S1` to `S25`.
///
/// Create ids with [`ServerId::try_new`] and [`ServerId::try_first`], or parse them.
///
/// ```
/// use raftbank_raft::ServerId;
///
/// assert_eq!(ServerId::try_new(25)?.to_string(), "S25");
/// assert_eq!(ServerId::try_first(12)?.count(), 12);
/// assert!(ServerId::try_new(26).is_err());
/// # Ok::<(), raftbank_raft::InvalidServerId>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ServerId(u8);

/// A server number outside the range from 1 to [`MAX_MEMBERS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("server numbers go from 1 to {MAX_MEMBERS}, but got {number}")]
#[non_exhaustive]
pub struct InvalidServerId {
    pub number: u8,
}

impl ServerId {
    /// Returns the id with this number.
    ///
    /// # Errors
    /// If the number is not from 1 to [`MAX_MEMBERS`].
    pub fn try_new(number: u8) -> Result<Self, InvalidServerId> {
        Self::member(number).ok_or(InvalidServerId { number })
    }

    /// Returns exactly `count` ids, from `S1` on.
    ///
    /// # Errors
    /// If `count` is not from 1 to [`MAX_MEMBERS`].
    pub fn try_first(count: u8) -> Result<impl Iterator<Item = Self> + Clone, InvalidServerId> {
        Self::try_new(count).map(|last| (1..=last.0).map(Self))
    }

    /// Returns the id with this number **if it is from 1 to 9**, the limit of the Raftbank
    /// simulator. Use [`ServerId::try_new`] for the full range.
    pub fn new(number: u8) -> Option<Self> {
        (1..=MAX_SERVERS).contains(&number).then_some(Self(number))
    }

    /// Like [`ServerId::try_new`], but returns an `Option`.
    pub fn member(number: u8) -> Option<Self> {
        (1..=MAX_MEMBERS).contains(&number).then_some(Self(number))
    }

    /// Parses the name of a server of the Raftbank simulator, `S1` to `S9`.
    #[doc(hidden)]
    pub fn of_bank(text: &str) -> Result<Self, String> {
        let server = text.parse().ok().and_then(|id: Self| Self::new(id.number()));
        server.ok_or_else(|| format!("'{text}' is no server: write S1 to S{MAX_SERVERS}"))
    }

    /// Returns the ids from `S1` to `S{count}`, **but stops at `S9`**, the limit of the Raftbank
    /// simulator. Use [`ServerId::try_first`] for the full range.
    pub fn first(count: u8) -> impl Iterator<Item = Self> + Clone {
        (1..=count.min(MAX_SERVERS)).map(Self)
    }

    /// Returns the server's number, which is at least 1.
    pub fn number(self) -> u8 {
        self.0
    }
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

/// Serializes as the name in text formats, and as the number in binary formats.
impl Serialize for ServerId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_str(self)
        } else {
            serializer.serialize_u8(self.0)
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

/// Parses `S1`, `s1` or `1`.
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
    /// Returns the following term.
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// An index in the replicated log. Entries start at 1, and 0 is the position before the first.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct Index(pub u64);

impl Index {
    /// The position before the first entry.
    pub const ZERO: Self = Self(0);

    /// Returns the following index.
    pub fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// Returns the preceding index, or `None` at 0.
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
    fn server_ids_parse_in_every_form() {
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
