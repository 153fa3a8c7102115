//! [`Directory`]: the links between a server's ID, its address and the name that its operator gave
//! it. They come from any line of any file, whether or not it has an event.

use super::names::is_name;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of keys in each table. A Consul or Nomad server may log the name of every
/// client in its datacenter.
const MAX_KEYS: usize = 1 << 14;

/// The maximum number of values for one key.
const MAX_VALUES: usize = 64;

#[derive(Clone, Debug, Default)]
pub(crate) struct Directory {
    /// The names given to an ID, an address or a host.
    pub names: Links,
    /// The addresses of each ID of HashiCorp's Raft.
    pub addresses: Links,
    /// The peer URLs of each ID of etcd.
    pub urls: Links,
}

/// A bounded map from a word to a set of words.
#[derive(Clone, Debug, Default)]
pub(crate) struct Links(BTreeMap<String, BTreeSet<String>>);

impl Links {
    pub(crate) fn add(&mut self, key: &str, value: &str) {
        let has_room = match self.0.get(key) {
            Some(values) => values.len() < MAX_VALUES && !values.contains(value),
            None => self.0.len() < MAX_KEYS,
        };
        if has_room && is_name(value) {
            self.0.entry(key.to_owned()).or_default().insert(value.to_owned());
        }
    }

    pub(crate) fn values(&self, key: &str) -> impl Iterator<Item = &str> + use<'_> {
        self.0.get(key).into_iter().flatten().map(String::as_str)
    }

    /// Returns the keys that have this value.
    pub(crate) fn keys(&self, value: &str) -> impl Iterator<Item = &str> {
        self.0.iter().filter(move |(_, values)| values.contains(value)).map(|(key, _)| &**key)
    }
}
