//! Presets: complete settings that start a new bank in one press.

use crate::model::command::Command;
use crate::text::decimal::decimal;
use raftbank_bank::base::{Rule, Rules, Span};
use raftbank_sim::sim::{Chaos, Config, World};
use raftbank_text::count;
use raftbank_why::Reason;

/// The words of the button for [`papers_raft`].
pub(crate) const TRY_PAPERS_RAFT: &str = "Start again with Raft as in the paper";

/// A button that starts a new bank with complete settings.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Preset {
    pub name: &'static str,
    /// A description of what the press changes.
    pub summary: String,
    pub command: Command,
}

impl Preset {
    /// Returns Raft as in the paper or, if the `current` settings are that, the way back. Both have
    /// every other rule on, and keep the signatures and all other settings as they are.
    pub(crate) fn other_raft(current: &Config) -> Self {
        let all_on = current.rules.off().fold(current.rules, Rules::with);
        let (name, summary, rules) = if current.rules.are_as_in_paper() {
            ("Raft with extensions", "a new bank with pre-vote and check-quorum", all_on)
        } else {
            let summary = "a new bank as in Figure 2, without pre-vote and check-quorum";
            ("Raft as in the paper", summary, all_on.without_extensions())
        };
        let command = Command::ResetWith(Box::new(Config { rules, ..current.clone() }));
        Self { name, summary: summary.to_owned(), command }
    }

    /// Returns the settings of the original program: three servers, and seconds of delay.
    pub(crate) fn original(current: &Config) -> Self {
        Self::new("Three servers, slow network", Config::original(), current)
    }

    /// Returns the settings of a first visit.
    pub(crate) fn standard(current: &Config) -> Self {
        Self::new("The default set-up", Config::default(), current)
    }

    /// Builds a preset that keeps the current rules, because those have switches of their own.
    fn new(name: &'static str, config: Config, current: &Config) -> Self {
        let servers = count(config.servers.into(), "server");
        let delays = range(config.network.delay_min, config.network.delay_max);
        let summary = format!("a new bank: {servers}, {delays} a message");
        let config = Config { rules: current.rules, ..config };
        Self { name, summary, command: Command::ResetWith(Box::new(config)) }
    }
}

/// Returns the command that starts Raft as in the paper, if that lacks an extension which one of
/// the reasons of a *Why?* names.
pub(crate) fn papers_raft(world: &World, reasons: &[Reason]) -> Option<Command> {
    let mut rules = reasons.iter().filter_map(Reason::extension_rule);
    let would_differ = rules.any(|rule| Rule::EXTENSIONS.contains(&rule));
    would_differ.then(|| Preset::other_raft(&current_config(world)).command)
}

/// Returns the settings for a new bank: those of this one, with the network as the user left it.
/// While random faults are on, the network's present settings may be theirs, so the configured ones
/// are used.
pub(crate) fn current_config(world: &World) -> Config {
    let config = world.config().clone();
    match world.chaos() {
        Chaos::Off => Config { network: *world.channel().settings(), ..config },
        _ => config,
    }
}

/// Formats a range of durations: `10–30 ms`, `1–5 s`.
pub(super) fn range(min: Span, max: Span) -> String {
    let (scale, unit) = if min >= Span::secs(1) { (1_000_000, "s") } else { (1000, "ms") };
    format!("{}–{}\u{a0}{unit}", decimal(min.0, scale), decimal(max.0, scale))
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    #[test]
    fn the_original_preset_says_what_it_changes_and_keeps_the_rules() {
        let rules = Rules::ALL_ON.with(Rule::Signatures).without(Rule::PreVote);
        let preset = Preset::original(&Config { rules, ..Config::default() });
        assert_eq!(preset.summary.replace('\u{a0}', " "), "a new bank: 3 servers, 1–5 s a message");
        let expected = Config { rules, ..Config::original() };
        assert_eq!(preset.command, Command::ResetWith(Box::new(expected)));
    }

    #[test]
    fn the_papers_raft_is_safe_keeps_the_other_settings_and_has_a_way_back() {
        let signed = Rules::ALL_ON.with(Rule::Signatures);
        let with = |rules| Config { rules, servers: 7, ..Config::default() };
        let starts = |rules| Command::ResetWith(Box::new(with(rules)));
        let paper = signed.without_extensions();
        for rules in [signed, signed.without(Rule::PreVote), paper.without(Rule::StepDown)] {
            assert_eq!(Preset::other_raft(&with(rules)).command, starts(paper), "{rules:?}");
        }
        let back = Preset::other_raft(&with(paper));
        assert_eq!((back.name, back.command), ("Raft with extensions", starts(signed)));
    }
}
