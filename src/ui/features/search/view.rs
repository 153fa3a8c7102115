//! View model of *Find a failure*: the sidebar's text and buttons for each state of a search.

use super::steps::{Step, steps};
use super::{RUNS, Retry, Search, Status};
use crate::base::Rule;
use crate::check::{RuleEffect, Violation};
use crate::sim::history::History;
use crate::ui::features::sidebar::{Foot, Way, WayLook, violation};
use crate::ui::model::command::{Command, SearchCommand, SearchTab};
use crate::ui::model::queries::invariants;
use crate::ui::text::prose::{NBSP, by, count, moment, number};
use crate::ui::text::words::{capital, thousands};

/// Number of runs after which the rate is steady enough to estimate the remaining time.
const ESTIMATE_AFTER_RUNS: u64 = 50;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct View {
    pub says: String,
    pub rules_off: Vec<Rule>,
    /// The command that switches the rule back on, if exactly one is off.
    pub switch_on: Option<Command>,
    pub meter: Option<Meter>,
    pub text: String,
    /// Heading above the steps.
    pub heading: String,
    pub steps: Vec<Step>,
    /// The violation, shown after the last step.
    pub broken: Option<Step>,
    /// Fine print at the bottom.
    pub note: String,
    pub foot: Foot,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meter {
    pub says: String,
    pub time_left: String,
    pub percent: u64,
}

impl Search {
    /// Builds the view of a search that is running or has ended without a failure.
    pub fn view(&self) -> View {
        let rules = self.config.rules;
        let view = self.view_with_rules(|rule| Command::Rules(rules.with(rule)));
        let again = way("Search again", WayLook::Main, SearchCommand::Start);
        let cancel = way("Cancel", WayLook::Button, SearchCommand::Close);
        let foot = match self.status.is_running() {
            true => Foot {
                says: "Your own run stays as it is.".to_owned(),
                ways: vec![cancel],
                steps: None,
            },
            false => Foot { ways: vec![again], ..Foot::default() },
        };
        let seeds = format!("Seeds {}..{}.", self.first_seed, self.first_seed + RUNS);
        let (says, meter, text, note) = match &self.status {
            Status::Searching(tried) => {
                let lacking = match view.rules_off.len() {
                    0 => "if anything breaks with all rules on",
                    1 => "what breaks without this rule",
                    _ => "what breaks without these rules",
                };
                let says = format!("Trying random crashes, cuts and payments to see {lacking}.");
                let text = "No failure yet. When a run fails, the search trims it to the actions that matter.";
                (says, Some(self.meter(*tried)), text.to_owned(), String::new())
            }
            Status::Shrinking(actions, percent) => {
                let says = format!("{} left", capital(&count(*actions, "action")));
                let meter = Meter { says, time_left: String::new(), percent: *percent };
                let says = "A run broke a promise. Now the search trims it.".to_owned();
                let text = "It leaves actions out, and checks that the promise still breaks.";
                (says, Some(meter), text.to_owned(), String::new())
            }
            Status::Nothing(cut_short) => {
                let says = format!(
                    "No failure in {} runs. That doesn’t prove there is none.",
                    thousands(RUNS)
                );
                let note = match cut_short {
                    0 => seeds,
                    _ => format!(
                        "{seeds} With these settings, {} of the runs took too long and ended early.",
                        thousands(*cut_short)
                    ),
                };
                (says, None, explain_nothing(&view.rules_off).to_owned(), note)
            }
            Status::Bug(error) => {
                let says = "The search stopped on a bug in Raftbank.".to_owned();
                let text = "It has no result. Your own run is as it was.".to_owned();
                (says, None, text, format!("{seeds} The error: {error}"))
            }
            Status::NoWorker => {
                let says = "The browser couldn’t run the search.".to_owned();
                let text = "Check the connection, and load the newest version of this page. Your own run is as it was.";
                (says, None, text.to_owned(), String::new())
            }
        };
        View { says, meter, text, note, foot, ..view }
    }

    fn meter(&self, tried: u64) -> Meter {
        let seconds = self.elapsed_ms as u64 * RUNS.saturating_sub(tried) / tried.max(1) / 1000 + 1;
        let time_left = match tried {
            ..ESTIMATE_AFTER_RUNS => String::new(),
            _ => format!("up to {seconds}{NBSP}s left"),
        };
        let says = format!("{} of {} runs", thousands(tried), thousands(RUNS));
        Meter { says, time_left, percent: tried * 100 / RUNS }
    }

    fn view_with_rules(&self, switch_on: impl Fn(Rule) -> Command) -> View {
        let rules_off: Vec<Rule> = self.config.rules.off().collect();
        let switch_on =
            rules_off.first().filter(|_| !self.has_several_off()).map(|it| switch_on(*it));
        View { rules_off, switch_on, ..View::default() }
    }

    pub(super) fn view_of_failure(
        &self,
        seed: u64,
        actions_before: usize,
        history: &History,
    ) -> View {
        let retry = SearchCommand::Open(SearchTab::Retry);
        let view = self.view_with_rules(|_| Command::Search(retry));
        let (end, world) = (history.tip(), history.tip().world());
        // Earlier violations may exist. Prefer the one at which the run was stopped.
        let violation = violation::first(end).filter(|it| it.at == world.now());
        let violation = violation.or_else(|| end.checkers().violations().max_by_key(|it| it.event));
        let actions = world.actions();
        let run = thousands(seed.saturating_sub(self.first_seed) + 1);
        let heading = match actions.len() {
            0 => format!("Run {run}, trimmed: it fails without any action"),
            left if left == actions_before => format!("Run {run}, with {}", count(left, "action")),
            left => format!(
                "Run {run}, trimmed from {} to {}",
                count(actions_before, "action"),
                number(left)
            ),
        };
        let mut note = format!("Seed {seed}.");
        if world.config().difficulty != self.config.difficulty {
            note += " Blocks take as long as in your bank, with fewer hashes.";
        }
        if world.config().rules != self.config.rules {
            note += " Signatures are off here. With them, these actions didn’t break this promise.";
        }
        let mut ways = vec![way("Watch it break", WayLook::Main, SearchCommand::Watch)];
        let mut text = String::new();
        match view.rules_off.len() {
            0 => text += "All the rules are on, so this is a bug in Raftbank.",
            off => {
                let name = by(off, "Try with the rule on", "Try with the rules on");
                ways.insert(0, way(name, WayLook::Button, retry));
            }
        }
        View {
            says: format!(
                "Found one. {}",
                violation.map(|it| violation::says(end, it)).unwrap_or_default()
            ),
            text,
            heading,
            steps: steps(history, actions, &vec![Ok(()); actions.len()]),
            broken: violation.map(broken),
            note,
            foot: Foot { ways, ..Foot::default() },
            ..view
        }
    }

    pub(super) fn view_of_retry(&self, retry: &Retry) -> View {
        let end = retry.history.tip();
        let violation = violation::first(end);
        let rules = if self.has_several_off() { "rules" } else { "rule" };
        let says = match violation {
            Some(it) => {
                format!("A promise breaks with the {rules} on, too. {}", violation::says(end, it))
            }
            None => format!("With the {rules} on, every promise holds in this run."),
        };
        let steps = steps(&retry.history, &retry.actions, &retry.results);
        let heading = match (steps.len(), steps.iter().filter(|step| step.is_skipped).count()) {
            (0, _) => "The same run, again without any action".to_owned(),
            (_, 0) => "The same actions at the same times".to_owned(),
            (_, skipped) => format!(
                "The same actions, but {} {} skipped",
                number(skipped),
                by(skipped, "was", "were")
            ),
        };
        let note = format!(
            "Checked up to {}. Servers act differently with the {rules} on, so an action may meet another situation.",
            moment(end.world().now())
        );
        let ways = vec![
            way("Search again", WayLook::Button, SearchCommand::Start),
            way("Watch it", WayLook::Main, SearchCommand::Watch),
        ];
        let foot = Foot { ways, ..Foot::default() };
        View { says, heading, steps, broken: violation.map(broken), note, foot, ..View::default() }
    }
}

fn explain_nothing(rules_off: &[Rule]) -> &'static str {
    match rules_off {
        [] => "All the rules are on, so no failure was expected. Switch one off and search again.",
        off if off.iter().any(|rule| matches!(RuleEffect::of(*rule), RuleEffect::Safety(_))) => {
            "The failure may be rare, or impossible with your settings. Another search tries other runs."
        }
        _ => {
            "You switched off only rules that keep the bank from stalling. The search looks for broken promises, not for stalls."
        }
    }
}

fn broken(violation: &Violation) -> Step {
    let Violation { property, at, .. } = violation;
    let about = format!("{} ({})", invariants::sentence(*property), property.name());
    Step { at: *at, says: "A promise is broken".to_owned(), about, is_skipped: false }
}

fn way(name: &str, look: WayLook, command: SearchCommand) -> Way {
    Way { name: name.to_owned(), look, command: Command::Search(command) }
}
