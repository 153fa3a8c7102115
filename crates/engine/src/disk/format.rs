//! The version of the format in which a bank is stored.

/// Where the version is stored. A bank without this key has version 1.
pub const KEY: &str = "raftbank/format";

/// Version 2 adds the engine's revision and the bank's identity to the cluster's settings.
pub const VERSION: u32 = 2;

/// Whether the value under [`KEY`] forbids this Raftbank to use the bank. So does one that it cannot parse.
pub fn is_newer(stored: Option<&str>) -> bool {
    stored.is_some_and(|text| !text.parse().is_ok_and(|version: u32| version <= VERSION))
}
