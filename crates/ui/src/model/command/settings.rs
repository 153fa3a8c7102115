//! The commands of Settings, and the fields that they name.

/// A command from the Settings panels.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingsCommand {
    /// Replaces the text of a field. Nothing is applied yet.
    Edit(Field, String),
    EditSeed(String),
    /// Fills the fields of the open panel with their defaults.
    UseDefaults,
    /// Applies what was edited, or refuses it.
    Apply,
}

/// A setting that can be typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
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
