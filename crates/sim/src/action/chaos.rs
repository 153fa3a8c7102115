//! The strength levels of chaos, the simulation's random fault injection.

use serde::{Deserialize, Serialize};

/// The strength of random fault injection.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Chaos {
    /// No faults.
    #[default]
    Off,
    /// A link is slow now and then.
    Calm,
    /// The network loses and duplicates messages for a while, and links are slow.
    Lossy,
    /// Partitions, one-way cuts, crashes and pauses as well.
    Hostile,
}

impl Chaos {
    /// All strengths, weakest first.
    pub const ALL: [Self; 4] = [Self::Off, Self::Calm, Self::Lossy, Self::Hostile];

    /// Returns the keyword in scenario text.
    pub fn word(self) -> &'static str {
        match self {
            Self::Off => "off",
            Self::Calm => "calm",
            Self::Lossy => "lossy",
            Self::Hostile => "hostile",
        }
    }
}
