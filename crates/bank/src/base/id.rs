//! Ids of clients, accounts and messages.

use super::{MAX_SERVERS, ServerId};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// The maximum number of clients, and so of accounts.
pub const MAX_CLIENTS: u8 = 8;

/// The clients' names, in the order of their ids.
const NAMES: [&str; MAX_CLIENTS as usize] =
    ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace", "Heidi"];

/// An account of the bank. Each belongs to the client of the same name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct AccountId(u8);

impl AccountId {
    /// Returns the account with this number, if it is between 1 and [`MAX_CLIENTS`].
    pub fn new(number: u8) -> Option<Self> {
        (1..=MAX_CLIENTS).contains(&number).then_some(Self(number))
    }

    /// Returns the first `count` accounts, at most [`MAX_CLIENTS`] of them.
    pub fn first(count: u8) -> impl Iterator<Item = Self> + Clone {
        (1..=count.min(MAX_CLIENTS)).map(Self)
    }

    /// Returns the account's number, 1 to [`MAX_CLIENTS`].
    pub fn number(self) -> u8 {
        self.0
    }

    /// Returns the owner's name.
    pub fn name(self) -> &'static str {
        NAMES[usize::from(self.0 - 1)]
    }
}

impl fmt::Display for AccountId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl From<AccountId> for String {
    fn from(id: AccountId) -> Self {
        id.name().to_owned()
    }
}

impl TryFrom<String> for AccountId {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

/// Parses a name (case-insensitive) or an account number.
impl FromStr for AccountId {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let by_name = NAMES.iter().position(|name| name.eq_ignore_ascii_case(text));
        by_name
            .map(|position| position as u8 + 1)
            .or_else(|| text.parse().ok())
            .and_then(Self::new)
            .ok_or_else(|| format!("'{text}' is no account: write one of {}", NAMES.join(", ")))
    }
}

/// A client of the bank. It owns the account of the same name and has one session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ClientId(AccountId);

impl ClientId {
    /// Returns the client with this number, if it is between 1 and [`MAX_CLIENTS`].
    pub fn new(number: u8) -> Option<Self> {
        AccountId::new(number).map(Self)
    }

    /// Returns the first `count` clients, at most [`MAX_CLIENTS`] of them.
    pub fn first(count: u8) -> impl Iterator<Item = Self> + Clone {
        AccountId::first(count).map(Self)
    }

    /// Returns the client's account, the only one that it may pay from.
    pub fn account(self) -> AccountId {
        self.0
    }

    /// Returns the client's number, 1 to [`MAX_CLIENTS`].
    pub fn number(self) -> u8 {
        self.0.number()
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.0.name())
    }
}

impl FromStr for ClientId {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        text.parse().map(Self)
    }
}

/// One end of a network link: a server or a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Endpoint {
    Server(ServerId),
    Client(ClientId),
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Server(id) => id.fmt(f),
            Self::Client(id) => id.fmt(f),
        }
    }
}

/// Parses a server (`S1`, `1`) or a client's name. A bare number is a server.
impl FromStr for Endpoint {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if let Ok(server) = ServerId::of_bank(text) {
            return Ok(Self::Server(server));
        }
        let client = text.parse().map_err(|_| {
            format!("'{text}' is neither a server (S1 to S{MAX_SERVERS}) nor a client's name")
        })?;
        Ok(Self::Client(client))
    }
}

impl Serialize for Endpoint {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Endpoint {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        String::deserialize(deserializer)?.parse().map_err(serde::de::Error::custom)
    }
}

/// A message's number, in the order of sending. A duplicate made by the channel gets a new one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct MessageId(pub u64);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn accounts_are_read_by_name_or_number() {
        assert_eq!("alice".parse(), Ok(AccountId(1)));
        assert_eq!("Heidi".parse(), Ok(AccountId(8)));
        assert_eq!("2".parse(), Ok(AccountId(2)));
        for text in ["", "0", "9", "Mallory"] {
            assert!(text.parse::<AccountId>().is_err(), "{text}");
        }
    }

    #[test]
    fn ids_round_trip_as_json_strings() {
        let server = ServerId::member(14).unwrap();
        let client = ClientId(AccountId(2));
        assert_eq!(serde_json::to_string(&server).unwrap(), "\"S14\"");
        assert_eq!(serde_json::to_string(&client).unwrap(), "\"Bob\"");
        assert_eq!(serde_json::from_str::<ServerId>("\"S14\"").unwrap(), server);
        assert_eq!(serde_json::from_str::<ClientId>("\"Bob\"").unwrap(), client);
    }
}
