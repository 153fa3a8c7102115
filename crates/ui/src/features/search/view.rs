//! View model of *Find a failure*: the sidebar's text and buttons for each state of a search.

use super::steps::{Step, steps};
use super::{RUNS, Search, Status};
use crate::features::sidebar::violation;
use crate::model::command::{Command, SearchCommand, SearchTab};
use crate::model::queries::invariants;
use crate::model::queries::rules::missing;
use crate::model::rerun::Rerun;
use crate::model::sidebar::{ButtonStyle, Footer, FooterButton};
use crate::text::prose::{NBSP, number, short_time};
use raftbank_bank::base::Rule;
use raftbank_sim::check::{Property, RuleEffect, Violation};
use raftbank_sim::sim::history::History;
use raftbank_text::{count, plural, thousands};

/// Number of runs after which the rate is steady enough to estimate the remaining time.
const ESTIMATE_AFTER_RUNS: u64 = 50;

/// The content of the search panel.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct View {
    pub headline: String,
    pub rules_off: Vec<Rule>,
    /// The command that switches the rule back on, if exactly one is off.
    pub switch_on: Option<Command>,
    pub meter: Option<Meter>,
    pub text: String,
    /// Heading above the steps.
    pub heading: String,
    pub steps: Vec<Step>,
    /// The violation, shown after the last step.
    pub violation: Option<Step>,
    /// Fine print at the bottom.
    pub note: String,
    pub footer: Footer,
}

/// A progress bar with its label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Meter {
    pub label: String,
    pub time_left: String,
    pub percent: u64,
}

impl Search {
    /// Builds the view of a search that is running or has ended without a failure.
    pub(crate) fn view(&self) -> View {
        let rules = self.config.rules;
        let view = self.view_with_rules(|rule| Command::Rules(rules.with(rule)));
        let again = button("Search again", ButtonStyle::Main, SearchCommand::Start);
        let cancel = button("Cancel", ButtonStyle::Button, SearchCommand::Close);
        let footer = if self.status.is_running() {
            Footer::new("Your own run stays as it is.", vec![cancel])
        } else {
            Footer::new("", vec![again])
        };
        let seeds = format!("Seeds {}..{}.", self.first_seed, self.first_seed + RUNS);

        // A running search shows a meter. One that has tried its seeds names them in the note.
        let (headline, meter, text, note) = match &self.status {
            Status::Searching(tried) => {
                let lacking = match view.rules_off.len() {
                    0 => "if anything breaks with all rules on",
                    1 => "what breaks without this rule",
                    _ => "what breaks without these rules",
                };
                let headline =
                    format!("Trying random crashes, partitions and payments to see {lacking}.");
                let text = "No failure yet. When a run fails, the search shrinks it to the actions that matter.";
                (headline, Some(self.meter(*tried)), text.to_owned(), String::new())
            }
            Status::Shrinking(actions, percent) => {
                let label = format!("{} left", count(*actions, "action"));
                let meter = Meter { label, time_left: String::new(), percent: *percent };
                let headline = "A run violated an invariant. Now the search shrinks it.".to_owned();
                let text = "It removes actions, and checks that the violation remains.";
                (headline, Some(meter), text.to_owned(), String::new())
            }
            Status::Nothing(cut_short) => {
                let runs = thousands(RUNS);
                let headline =
                    format!("No failure in {runs} runs. That doesn’t prove there is none.");
                let note = match cut_short {
                    0 => seeds,
                    _ => format!(
                        "{seeds} With these settings, {} of the runs took too long and ended early.",
                        thousands(*cut_short)
                    ),
                };
                (headline, None, explain_no_failure(&view.rules_off).to_owned(), note)
            }
            Status::Bug(error) => {
                let headline = "The search stopped on a bug in Raftbank.".to_owned();
                let text = "It has no result. Your own run is unchanged.".to_owned();
                (headline, None, text, format!("{seeds} The error: {error}"))
            }
            Status::NoWorker => {
                let headline = "The browser couldn’t run the search.".to_owned();
                let text = "Check the connection, and load the newest version of this page. Your own run is unchanged.";
                (headline, None, text.to_owned(), String::new())
            }
        };
        View { headline, meter, text, note, footer, ..view }
    }

    fn meter(&self, tried: u64) -> Meter {
        // The remaining runs are taken to go at the rate so far. The result is rounded up.
        let seconds = self.elapsed_ms as u64 * RUNS.saturating_sub(tried) / tried.max(1) / 1000 + 1;
        let time_left = match tried {
            ..ESTIMATE_AFTER_RUNS => String::new(),
            _ => format!("up to {seconds}{NBSP}s left"),
        };
        let label = format!("{} of {} runs", thousands(tried), thousands(RUNS));
        Meter { label, time_left, percent: tried * 100 / RUNS }
    }

    /// Starts a view with the rules that are off. If there is only one, `switch_on` makes its
    /// command.
    fn view_with_rules(&self, switch_on: impl Fn(Rule) -> Command) -> View {
        let rules_off: Vec<Rule> = missing(self.config.rules).collect();
        let switch_on = if let [rule] = rules_off[..] { Some(switch_on(rule)) } else { None };
        View { rules_off, switch_on, ..View::default() }
    }

    /// Builds the view of a failing run. It had `actions_before` actions before it was shrunk.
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
        let violation = violation::first(end).filter(|found| found.at == world.now());
        let violation =
            violation.or_else(|| end.checkers().violations().max_by_key(|found| found.event));
        let actions = world.actions();
        let run = thousands(seed.saturating_sub(self.first_seed) + 1);
        let before = count(actions_before, "action");
        let heading = match actions.len() {
            0 => format!("Run {run}, shrunk: it fails without any action"),
            left if left == actions_before => format!("Run {run}, with {before}"),
            left => format!("Run {run}, shrunk from {before} to {left}"),
        };

        // The note says where the failing run's settings differ from the user's.
        let mut note = format!("Seed {seed}.");
        if world.config().difficulty != self.config.difficulty {
            note += " Blocks take as long as in your bank, with fewer hashes.";
        }
        if world.config().rules != self.config.rules {
            note +=
                " Signatures are off here. With them, these actions didn’t violate this invariant.";
        }
        let mut buttons = vec![button("Watch it break", ButtonStyle::Main, SearchCommand::Watch)];
        let mut text = String::new();
        match view.rules_off.len() {
            0 => text += "All the rules are on, so this is a bug in Raftbank.",
            off => {
                let name = plural(off, "Try with the rule on", "Try with the rules on");
                buttons.insert(0, button(name, ButtonStyle::Button, retry));
            }
        }
        let description = violation.map(|found| violation::describe(end, found));
        View {
            headline: format!("Found one. {}", description.unwrap_or_default()),
            text,
            heading,
            steps: steps(history, actions, &vec![Ok(()); actions.len()]),
            violation: violation.map(violation_step),
            note,
            footer: Footer::new("", buttons),
            ..view
        }
    }

    /// Builds the view of the same actions with all rules on, which may fail too.
    pub(super) fn view_of_retry(&self, retry: &Rerun) -> View {
        let end = retry.history.tip();
        let violation = violation::first(end);
        let rules = if self.has_several_off() { "rules" } else { "rule" };
        let headline = match violation {
            Some(found) => {
                let description = violation::describe(end, found);
                format!("An invariant is violated with the {rules} on, too. {description}")
            }
            None if end.checkers().is_undecided(Property::Linearizability) => {
                format!(
                    "With the {rules} on, no violation is found, but Linearizability is undecided."
                )
            }
            None => format!("With the {rules} on, every invariant holds in this run."),
        };

        // With the rules on, the run goes another way, so some actions may be impossible in it.
        let steps = steps(&retry.history, &retry.actions, &retry.results);
        let heading = match (steps.len(), steps.iter().filter(|step| step.is_skipped).count()) {
            (0, _) => "The same run, again without any action".to_owned(),
            (_, 0) => "The same actions at the same times".to_owned(),
            (_, skipped) => {
                let were = plural(skipped, "was", "were");
                format!("The same actions, but {} {were} skipped", number(skipped))
            }
        };
        let note = format!(
            "Checked up to {}. Servers act differently with the {rules} on, so an action may meet another situation.",
            short_time(end.world().now())
        );
        let buttons = vec![
            button("Search again", ButtonStyle::Button, SearchCommand::Start),
            button("Watch it", ButtonStyle::Main, SearchCommand::Watch),
        ];
        let footer = Footer::new("", buttons);
        let violation = violation.map(violation_step);
        View { headline, heading, steps, violation, note, footer, ..View::default() }
    }
}

fn explain_no_failure(rules_off: &[Rule]) -> &'static str {
    match rules_off {
        [] => "All the rules are on, so no failure was expected. Switch one off and search again.",
        off if off.iter().any(|rule| matches!(RuleEffect::of(*rule), RuleEffect::Safety(_))) => {
            "The failure may be rare, or impossible with your settings. Another search tries other runs."
        }
        _ => {
            "You switched off only rules that keep the bank from stalling. The search looks for safety violations, not for stalls."
        }
    }
}

fn violation_step(violation: &Violation) -> Step {
    let Violation { property, at, .. } = violation;
    let about = format!("{} ({})", invariants::sentence(*property), property.title());
    Step { at: *at, title: "An invariant is violated".to_owned(), about, is_skipped: false }
}

fn button(name: &str, style: ButtonStyle, command: SearchCommand) -> FooterButton {
    FooterButton::new(name, style, Command::Search(command))
}
