//! The items of `ui::settings` in release 0.1.1: the settings panel. They keep their old names
//! here, so that code written for that release still compiles.

pub use crate::features::settings::SettingsSummary as ThisRun;

#[cfg(target_arch = "wasm32")]
pub mod component;

pub mod form {
    pub use crate::features::settings::form::{
        Errors, Field, Form, decimal, parse_decimal as in_parts,
    };
}

use crate::features::settings::SettingsSummary as Summary;

impl Summary {
    #[deprecated(note = "renamed to `rules_summary`")]
    #[doc(hidden)]
    pub fn rules_in_words(&self) -> String {
        self.rules_summary()
    }
}

impl form::Field {
    /// The servers and clients. Changing them starts a new bank.
    pub const MEMBERS: [Self; 4] = [Self::Servers, Self::Spares, Self::Clients, Self::Opening];

    /// Mining and timers. Changing them starts a new bank.
    pub const TIMING: [Self; 7] = [
        Self::ElectionMin,
        Self::ElectionMax,
        Self::Heartbeat,
        Self::Difficulty,
        Self::HashRate,
        Self::Capacity,
        Self::Compact,
    ];
}
