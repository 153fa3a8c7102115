//! Settings: the servers, the delay and the difficulty, and four further panels (`section`).
//!
//! The controller holds one `draft` for all panels. Its `edits` lie over the settings of the bank
//! that is shown, and the timeouts follow the delay unless somebody has set them (`timers`). Only the
//! network can change in a running bank. Anything else starts a new one, as a `preset` does.
//!
//! Switching a rule replays the run from its start with the same actions, so the user immediately
//! sees the effect on this very run.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod draft;
pub(crate) mod edits;
pub(crate) mod form;
mod opening_payments;
pub(crate) mod preset;
pub(crate) mod section;
mod timers;
pub(crate) mod view;

pub(crate) use view::SettingsView;

use crate::model::selection::Panel;
use raftbank_bank::base::{Rule, Rules, ServerId};
use raftbank_sim::sim::{Chaos, Config, LoadRate, World};

/// Whether a panel is a part of Settings.
pub(crate) fn is_settings(panel: Panel) -> bool {
    panel == Panel::Settings || section::Section::of(panel).is_some()
}

/// A summary of a run's settings.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SettingsSummary {
    pub seed: u64,
    pub load: LoadRate,
    /// The strength of the random faults.
    pub chaos: Chaos,
    /// The numbers of servers and clients: `5 and 3`.
    pub members: String,
    /// The delays: `10–30 ms`.
    pub network: String,
    /// The name of the mining and timer settings: `realistic`.
    pub timing: &'static str,
    pub rules: Rules,
    /// The servers that were told to lie.
    pub liars: Vec<ServerId>,
    /// A description of the last change, if it can be undone.
    pub undo: Option<String>,
}

impl SettingsSummary {
    pub(crate) fn of(world: &World, undo: Option<String>) -> Self {
        let (config, network) = (world.config(), world.channel().settings());
        let liars = world.nodes().filter(|(_, node)| !node.tricks().is_empty());
        Self {
            seed: world.seed(),
            load: world.load(),
            chaos: world.chaos(),
            members: format!("{} and {}", config.servers, config.clients),
            network: preset::range(network.delay_min, network.delay_max),
            timing: timing(config),
            rules: config.rules,
            liars: liars.map(|(id, _)| id).collect(),
            undo,
        }
    }

    /// Summarises the rules for the overview: `all 15 on`, `1 is off`, `as in the paper`.
    pub(crate) fn rules_summary(&self) -> String {
        match self.rules.off().count() {
            0 => {
                let is_on = |rule: &Rule| self.rules.is_on(*rule);
                format!("all {} on", Rule::ALL.into_iter().filter(is_on).count())
            }
            _ if self.rules.are_as_in_paper() => "as in the paper".to_owned(),
            1 => "1 is off".to_owned(),
            off => format!("{off} are off"),
        }
    }
}

/// Names the preset whose mining and timers these settings have, if any does.
fn timing(config: &Config) -> &'static str {
    let timers = |config: &Config| {
        let timeout = (config.election_timeout_min, config.election_timeout_max);
        (config.difficulty, config.attempts_per_second, config.heartbeat_interval, timeout)
    };
    match timers(config) {
        own if own == timers(&Config::default()) => "realistic",
        own if own == timers(&Config::original()) => "as in the original",
        _ => "your own",
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use raftbank_sim::sim::Disks;

    fn summary(config: Config) -> SettingsSummary {
        let world = World::new(config, 42, Disks::default()).expect("the settings are in bounds");
        SettingsSummary::of(&world, None)
    }

    #[test]
    fn settings_are_summarised() {
        let plain = summary(Config::default());
        assert_eq!((plain.members.as_str(), plain.network.as_str()), ("5 and 3", "10–30\u{a0}ms"));
        assert_eq!((plain.timing, plain.rules_summary().as_str()), ("realistic", "all 15 on"));
        assert_eq!(summary(Config::original()).timing, "as in the original");
        let rules = Rules::ALL_ON.without(Rule::PreVote);
        assert_eq!(summary(Config { rules, ..Config::default() }).rules_summary(), "1 is off");
        let paper = Config { rules: rules.without_extensions(), ..Config::default() };
        assert_eq!(summary(paper).rules_summary(), "as in the paper");
    }
}
