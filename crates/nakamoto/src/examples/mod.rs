//! Prepared runs that show where Raft and Bitcoin's longest-chain rule differ.

/// A prepared run. Its seed is chosen to give a typical outcome with the default
/// [`Settings`](crate::Settings); other settings may give another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    /// The name in links and on the command line.
    pub name: &'static str,
    pub title: &'static str,
    /// The run, as a scenario.
    pub text: &'static str,
}

impl Example {
    /// The double spend that the page's Compare view opens with. It is shorter than `double_spend`.
    pub const SHORT_DOUBLE_SPEND: Self = Self {
        name: "short_double_spend",
        title: "A short double spend",
        text: include_str!("short_double_spend.txt"),
    };

    pub const ALL: &[Self] = &[
        Self {
            name: "double_spend",
            title: "A double spend",
            text: include_str!("double_spend.txt"),
        },
        Self {
            name: "three_down",
            title: "Three of five down",
            text: include_str!("three_down.txt"),
        },
        Self {
            name: "calm_network",
            title: "A calm network",
            text: include_str!("calm_network.txt"),
        },
        Self::SHORT_DOUBLE_SPEND,
    ];

    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|example| example.name == name)
    }
}
