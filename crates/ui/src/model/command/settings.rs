//! The commands of Settings, and the fields that they name.

use crate::model::settings::Choice;

/// A command from the Settings panels.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SettingsCommand {
    /// Replaces the text of a field. Nothing is applied yet.
    Edit(Field, String),
    EditSeed(String),
    Choose(Choice),
    /// Replaces the timeouts with those that go with the delay.
    FitTimeouts,
    /// Fills the fields of the open panel with their defaults.
    UseDefaults,
    /// Applies what was edited, or refuses it.
    Apply,
    /// Drops the edits.
    Cancel,
    /// Starts a new bank with the settings of this one.
    StartAgain,
}

/// A setting that can be typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    DelayMin,
    DelayMax,
    Loss,
    Duplication,
    Corruption,
    Servers,
    Spares,
    Clients,
    Difficulty,
    Capacity,
    Compact,
    HashRate,
    ElectionMin,
    ElectionMax,
    Heartbeat,
    Opening,
    History,
}

#[cfg(test)]
impl Field {
    /// The fields that hold a number.
    pub(crate) const NUMBERS: [Self; 16] = {
        use Field::*;
        [
            DelayMin,
            DelayMax,
            Loss,
            Duplication,
            Corruption,
            Servers,
            Spares,
            Clients,
            Difficulty,
            Capacity,
            Compact,
            HashRate,
            ElectionMin,
            ElectionMax,
            Heartbeat,
            Opening,
        ]
    };
}
