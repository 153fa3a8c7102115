//! The file that holds one bank: its name and its storage keys, exactly as they are stored.

use super::bank::{self, ENTRY_KEY, OpenError};
use super::run::OpenRun;
use super::slots::Slot;
use crate::features::banks::{Entry, PaymentCount};
use crate::features::share::file_name;
use crate::model::standing::repair::is_ruined;
use crate::model::standing::running;
use raftbank_bank::base::{Index, Rules, quote};
use raftbank_bank::disk::Image;
use raftbank_input as input;
use serde::{Deserialize, Serialize};

const FORMAT: &str = "raftbank-bank-1";

#[derive(Serialize, Deserialize)]
struct BankFile {
    format: String,
    #[serde(default)]
    name: String,
    /// The number of payments made. It cannot be counted from a chain whose first blocks a snapshot
    /// has replaced.
    #[serde(default)]
    payments: PaymentCount,
    keys: Image,
}

/// A reason why a file does not open as a bank.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum FileError {
    #[error("this file is not a bank. Choose one that you have downloaded from Your banks")]
    Foreign,
    #[error("this bank’s file is damaged: {0}")]
    Malformed(String),
    #[error("a newer Raftbank wrote this bank’s file, in the format '{0}'")]
    NewerFormat(String),
    #[error("this bank’s file has the key '{0}', which belongs to no bank")]
    ForeignKey(String),
    #[error("this bank’s file is empty")]
    Empty,
    #[error("the bank in this file can’t be read: {0}")]
    Unreadable(#[from] OpenError),
}

/// Returns the name under which a bank is downloaded.
pub(super) fn name(entry: &Entry) -> String {
    let name = file_name(Some(&entry.name), Rules::ALL_ON);
    format!("{}.bank.json", name.trim_end_matches(".json"))
}

pub(super) fn write(entry: &Entry, image: &Image) -> String {
    let mut keys = image.clone();
    keys.remove(ENTRY_KEY);
    let name = entry.name.clone();
    let file = BankFile { format: FORMAT.to_owned(), name, payments: entry.payments, keys };
    serde_json::to_string_pretty(&file).expect("texts and numbers can be JSON")
}

/// Starts the bank in a file. Its entry (its row in the list of banks) has no id yet.
pub(super) fn read(text: &str) -> Result<OpenRun, FileError> {
    #[derive(Deserialize)]
    struct Head {
        format: String,
    }
    if input::Kind::of(text) != input::Kind::Bank {
        return Err(FileError::Foreign);
    }
    // The format comes first, because a newer file may have any other fields.
    let text = input::json(text);
    let malformed = |error: serde_json::Error| FileError::Malformed(error.to_string());
    let Head { format } = serde_json::from_str(&text).map_err(malformed)?;
    if format != FORMAT {
        return Err(FileError::NewerFormat(quote(&format)));
    }
    let BankFile { name, payments, keys, .. } = serde_json::from_str(&text).map_err(malformed)?;

    // These keys are written to the site's storage, where they must touch nothing else.
    if let Some(key) = keys.keys().find(|key| Slot::of(key) != Some(Slot::OPEN)) {
        return Err(FileError::ForeignKey(quote(key)));
    }
    let run = bank::open(keys, None)?.ok_or(FileError::Empty)?;

    // The file's count of payments is used only if no server can start, or if a snapshot hides
    // blocks and the count does not reach beyond the chain.
    let committed = run.branches.shown().checkers().committed();
    let tips = running(run.live_world()).map(|server| server.tip().height());
    let last_index = tips.max().unwrap_or(Index::ZERO);
    let is_needed = is_ruined(run.live_world())
        || (committed.base() > Index::ZERO && payments.up_to <= last_index.0);
    let payments = if is_needed { payments } else { PaymentCount::default() };
    Ok(OpenRun { entry: Entry { name, payments, is_used: true, ..Entry::default() }, ..run })
}
