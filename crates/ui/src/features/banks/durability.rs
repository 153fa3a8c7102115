//! Whether the saved bank would survive a browser crash, and the words for the cases in which it
//! might not.

/// The state of the journal, the bank's copy that the browser flushes to the real disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Durability {
    /// All of the servers' writes are flushed.
    #[default]
    Flushed,
    /// A flush is under way, and the picture waits for it.
    Flushing,
    /// A flush is under way, but the disk is too slow to wait for.
    Stalled,
    /// IndexedDB is blocked or has failed.
    NoJournal,
}

/// A reason why a bank that survives a reload might not survive a browser crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CrashRisk {
    Unflushed,
    NoJournal,
}

impl Durability {
    pub(crate) fn risk(self) -> Option<CrashRisk> {
        match self {
            Self::Flushed => None,
            Self::Flushing | Self::Stalled => Some(CrashRisk::Unflushed),
            Self::NoJournal => Some(CrashRisk::NoJournal),
        }
    }
}

impl CrashRisk {
    /// Returns what the top bar says in place of *Saved*.
    pub(super) fn word(self) -> &'static str {
        match self {
            Self::Unflushed => "Still saving",
            Self::NoJournal => "At risk",
        }
    }

    pub(super) fn advice(self) -> &'static str {
        match self {
            Self::Unflushed => "Your disk is slow. A browser crash can lose payments.",
            Self::NoJournal => "A browser crash can lose your newest payments.",
        }
    }

    pub(super) fn explanation(self) -> &'static str {
        match self {
            Self::Unflushed => {
                "The browser has not yet written your bank’s newest changes to this device. \
                 Reloading or closing the tab loses nothing."
            }
            Self::NoJournal => {
                "The page can’t use IndexedDB, where it keeps the copy that survives a crash. \
                 Reloading or closing the tab loses nothing."
            }
        }
    }
}
