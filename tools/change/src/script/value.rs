//! The values of a script's variables and messages. Each is stored once and named by a number, so
//! that a server is a few numbers to copy, compare and look up.
//!
//! [`Values`] is the table, and a [`ValueId`] is a position in it. `store` turns a value of the
//! Rhai interpreter into its number, and `load` turns it back. The table begins with `None`, the
//! roles, the servers' names and the payments, so their numbers are known without it.

use super::mistake::HostError;
use crate::Set;
use rhai::{Array, Dynamic, ImmutableString};
use std::rc::Rc;

pub(super) const MAX_SERVERS: u8 = 5;
pub(crate) const MAX_PAYMENTS: u8 = 64;
const MAX_NESTING: usize = 8;

/// The longest text that a report shows of one value, in characters.
const MAX_SHOWN: usize = 120;

const PEOPLE: [&str; 8] = ["Alice", "Carol", "Erin", "Grace", "Bob", "Dave", "Frank", "Heidi"];

/// The number of a value in [`Values`]. Equal values have equal numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct ValueId(pub u32);

impl ValueId {
    pub(crate) const NONE: Self = Self(0);
    /// The last of the three [`ROLES`].
    pub(crate) const LEADER: Self = Self(3);
    const FIRST_SERVER: u32 = 4;
    const FIRST_PAYMENT: u32 = Self::FIRST_SERVER + MAX_SERVERS as u32;

    pub(crate) fn of_server(server: u8) -> Self {
        Self(Self::FIRST_SERVER + u32::from(server))
    }

    pub(crate) fn server(self) -> Option<u8> {
        self.offset(Self::FIRST_SERVER, MAX_SERVERS)
    }

    pub(crate) fn of_payment(payment: Payment) -> Self {
        Self(Self::FIRST_PAYMENT + u32::from(payment.0))
    }

    pub(crate) fn payment(self) -> Option<Payment> {
        self.offset(Self::FIRST_PAYMENT, MAX_PAYMENTS).map(Payment)
    }

    fn offset(self, first: u32, count: u8) -> Option<u8> {
        u8::try_from(self.0.checked_sub(first)?).ok().filter(|offset| *offset < count)
    }
}

pub(super) const ROLES: [&str; 3] = ["follower", "candidate", "leader"];

pub(crate) fn server_name(server: u8) -> String {
    format!("S{}", server + 1)
}

/// A payment, by its place among those of a run. To a script it is a command like "Alice → Bob 10".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Payment(pub u8);

impl Payment {
    pub(crate) fn payer(self) -> &'static str {
        PEOPLE[usize::from(self.0) % PEOPLE.len()]
    }

    pub(crate) fn payee(self) -> &'static str {
        PEOPLE[(usize::from(self.0) + PEOPLE.len() / 2) % PEOPLE.len()]
    }

    pub(crate) fn amount(self) -> u32 {
        10 * (u32::from(self.0) + 1)
    }

    /// Returns "Alice’s payment", with the amount if that payer has paid before.
    pub(crate) fn name(self) -> String {
        if usize::from(self.0) < PEOPLE.len() {
            return format!("{}’s payment", self.payer());
        }
        format!("{}’s payment of {}", self.payer(), self.amount())
    }
}

/// An entry of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct LogEntry {
    pub term: i32,
    pub command: ValueId,
    /// The map that the script stored, which may have more fields.
    pub fields: ValueId,
}

/// A log as scripts hold it. Their index 1 is the first element.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Log(pub Rc<Vec<LogEntry>>);

#[derive(Debug, PartialEq, Eq, Hash)]
enum Value {
    None,
    Bool(bool),
    Integer(i32),
    Text(ImmutableString),
    List(Box<[ValueId]>),
    /// Pairs of a position in `Values::keys` and a value.
    Map(Box<[(u32, ValueId)]>),
    Log(Log),
}

pub(crate) struct Values {
    values: Set<Value>,
    keys: Set<Box<str>>,
    /// An estimate of the memory that is used. It is the same on every platform.
    pub bytes: u64,
}

impl Values {
    /// Starts with the values that [`ValueId`] knows by number.
    pub(crate) fn new() -> Self {
        let mut values = Self { values: Set::default(), keys: Set::default(), bytes: 0 };
        values.add(Value::None);
        let servers = (0..MAX_SERVERS).map(server_name);
        let payments = (0..MAX_PAYMENTS).map(Payment).map(|payment| {
            format!("{} → {} {}", payment.payer(), payment.payee(), payment.amount())
        });
        for text in ROLES.map(String::from).into_iter().chain(servers).chain(payments) {
            values.add(Value::Text(text.into()));
        }
        values
    }

    fn add(&mut self, value: Value) -> ValueId {
        let content_bytes = match &value {
            Value::None | Value::Bool(_) | Value::Integer(_) => 0,
            Value::Text(text) => 48 + text.len(),
            Value::List(items) => 4 * items.len(),
            Value::Map(fields) => 8 * fields.len(),
            Value::Log(log) => 48 + 12 * log.0.len(),
        };
        let (position, is_new) = self.values.insert_full(value);
        if is_new {
            self.bytes += 64 + content_bytes as u64;
        }
        ValueId(position as u32)
    }

    fn add_key(&mut self, key: &str) -> u32 {
        let position = self.keys.get_index_of(key).unwrap_or_else(|| {
            self.bytes += 64 + key.len() as u64;
            self.keys.insert_full(key.into()).0
        });
        position as u32
    }

    fn get(&self, id: ValueId) -> &Value {
        &self.values[id.0 as usize]
    }

    pub(crate) fn add_integer(&mut self, integer: i32) -> ValueId {
        self.add(Value::Integer(integer))
    }

    pub(crate) fn add_list(&mut self, items: impl Iterator<Item = ValueId>) -> ValueId {
        self.add(Value::List(items.collect()))
    }

    /// Stores a value that the script has made.
    pub(crate) fn store(&mut self, value: &Dynamic) -> Result<ValueId, HostError> {
        self.store_nested(value, 0)
    }

    fn store_nested(&mut self, value: &Dynamic, depth: usize) -> Result<ValueId, HostError> {
        if depth > MAX_NESTING {
            return Err(HostError::mistake(
                format!("A stored or sent value is nested more than {MAX_NESTING} levels deep."),
                "Keep variables and messages flat.",
            ));
        }
        let value = if value.is_unit() {
            Value::None
        } else if let Ok(integer) = value.as_int() {
            Value::Integer(integer)
        } else if let Ok(flag) = value.as_bool() {
            Value::Bool(flag)
        } else if let Some(text) = value.read_lock::<ImmutableString>() {
            Value::Text(text.clone())
        } else if let Some(items) = value.read_lock::<Array>() {
            let items = items.iter().map(|element| self.store_nested(element, depth + 1));
            Value::List(items.collect::<Result<_, _>>()?)
        } else if let Some(fields) = value.read_lock::<rhai::Map>() {
            let fields = fields
                .iter()
                .map(|(key, field)| Ok((self.add_key(key), self.store_nested(field, depth + 1)?)));
            Value::Map(fields.collect::<Result<_, HostError>>()?)
        } else if let Some(log) = value.read_lock::<Log>() {
            Value::Log(log.clone())
        } else {
            return Err(HostError::mistake(
                "This kind of value can’t be stored or sent.",
                "Use numbers, true, false, None, strings, lists, maps and logs.",
            ));
        };
        Ok(self.add(value))
    }

    /// Returns a copy of a value for the script.
    pub(crate) fn load(&self, id: ValueId) -> Dynamic {
        match self.get(id) {
            Value::None => Dynamic::UNIT,
            Value::Bool(flag) => (*flag).into(),
            Value::Integer(integer) => (*integer).into(),
            Value::Text(text) => text.clone().into(),
            Value::List(items) => {
                Dynamic::from_array(items.iter().map(|id| self.load(*id)).collect())
            }
            Value::Map(fields) => {
                let field = |(key, id): &(u32, ValueId)| (self.key(*key).into(), self.load(*id));
                Dynamic::from_map(fields.iter().map(field).collect())
            }
            Value::Log(log) => Dynamic::from(log.clone()),
        }
    }

    fn key(&self, position: u32) -> &str {
        &self.keys[position as usize]
    }

    pub(crate) fn integer(&self, id: ValueId) -> Option<i32> {
        let Value::Integer(integer) = self.get(id) else { return None };
        Some(*integer)
    }

    pub(crate) fn flag(&self, id: ValueId) -> Option<bool> {
        let Value::Bool(flag) = self.get(id) else { return None };
        Some(*flag)
    }

    pub(crate) fn log(&self, id: ValueId) -> Option<&[LogEntry]> {
        let Value::Log(log) = self.get(id) else { return None };
        Some(&log.0)
    }

    pub(crate) fn field(&self, map: ValueId, name: &str) -> Option<ValueId> {
        let Value::Map(fields) = self.get(map) else { return None };
        fields.iter().find(|(key, _)| self.key(*key) == name).map(|(_, value)| *value)
    }

    /// Writes a value for people, on one short line.
    pub(crate) fn show(&self, id: ValueId) -> String {
        let join = |parts: Vec<String>| parts.join(", ");
        printable(&match self.get(id) {
            Value::None => "None".to_owned(),
            Value::Bool(flag) => flag.to_string(),
            Value::Integer(integer) => integer.to_string(),
            Value::Text(text) => text.to_string(),
            Value::List(items) => {
                format!("[{}]", join(items.iter().map(|id| self.show(*id)).collect()))
            }
            Value::Map(fields) => {
                let field =
                    |(key, id): &(u32, _)| format!("{}: {}", self.key(*key), self.show(*id));
                format!("{{{}}}", join(fields.iter().map(field).collect()))
            }
            Value::Log(log) if log.0.is_empty() => "empty".to_owned(),
            Value::Log(log) => {
                let entry = |entry: &LogEntry| format!("term {}", entry.term);
                format!("[{}]", join(log.0.iter().map(entry).collect()))
            }
        })
    }
}

/// Shortens a script's text, and replaces the characters that a terminal would obey.
pub(super) fn printable(text: &str) -> String {
    let reorders = |letter| matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let safe = |letter: char| if letter.is_control() || reorders(letter) { '�' } else { letter };
    let mut shown: String = text.chars().take(MAX_SHOWN).map(safe).collect();
    if text.chars().nth(MAX_SHOWN).is_some() {
        shown.push('…');
    }
    shown
}
