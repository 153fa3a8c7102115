//! The commands of *Your banks*, the list of the banks that are saved in this browser.

use serde::{Deserialize, Serialize};
use std::fmt;

/// The identifier of one of the user's banks. It stays the same when the bank is left or renamed.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct BankId(pub(crate) String);

impl BankId {
    pub(crate) fn from_number(number: u64) -> Self {
        Self(format!("{number:016x}"))
    }
}

impl fmt::Display for BankId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// A command for the list of banks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum BanksCommand {
    Open(BankId),
    Rename(BankId, String),
    Download(BankId),
    /// Deletes a bank for good. The user has confirmed that.
    Delete(BankId),
    /// Adds the bank in a downloaded file, given as its text, and opens it.
    Import(String),
    /// Shows the bank that could not be opened, without saving it.
    RunInMemory,
    /// Leaves a bank that has violated an invariant for a new one with its newest committed chain.
    Rebuild,
}
