//! How strong the faults are that come and go by themselves.

use serde::{Deserialize, Serialize};

/// How strong chaos is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Chaos {
    /// None.
    #[default]
    Off,
    /// A link is slow now and then.
    Calm,
    /// The network loses and doubles messages for a while, and links are slow.
    Lossy,
    /// Partitions, one-way cuts, crashes and pauses as well.
    Hostile,
}

impl Chaos {
    /// All strengths, weakest first.
    pub const ALL: [Self; 4] = [Self::Off, Self::Calm, Self::Lossy, Self::Hostile];

    /// The word for it in scenario text.
    pub fn word(self) -> &'static str {
        match self {
            Self::Off => "off",
            Self::Calm => "calm",
            Self::Lossy => "lossy",
            Self::Hostile => "hostile",
        }
    }
}
