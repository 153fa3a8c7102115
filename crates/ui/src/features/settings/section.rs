//! The further panels that the first panel of Settings leads to.

use crate::model::command::settings::Field;
use crate::model::selection::Panel;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Section {
    pub panel: Panel,
    pub name: &'static str,
    pub fields: &'static [Field],
}

impl Section {
    pub(crate) const FAULTS: Self = Self {
        panel: Panel::Network,
        name: "Automatic payments and faults",
        fields: &Field::NETWORK,
    };

    const RULES: Self =
        Self { panel: Panel::Rules, name: "Rules, and Raft as in the paper", fields: &[] };

    pub(crate) const CLIENTS: Self = Self {
        panel: Panel::Members,
        name: "Clients, balances and spares",
        fields: &[Field::Clients, Field::Opening, Field::History, Field::Spares],
    };

    pub(crate) const TIMEOUTS: Self = Self {
        panel: Panel::Timing,
        name: "Timeouts, blocks and the seed",
        fields: &[
            Field::ElectionMin,
            Field::ElectionMax,
            Field::Heartbeat,
            Field::HashRate,
            Field::Capacity,
            Field::Compact,
        ],
    };

    pub(crate) const ALL: [Self; 4] = [Self::FAULTS, Self::RULES, Self::CLIENTS, Self::TIMEOUTS];

    pub(crate) fn of(panel: Panel) -> Option<Self> {
        Self::ALL.into_iter().find(|section| section.panel == panel)
    }
}
