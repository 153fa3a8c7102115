//! Chooses the steps that a test command runs.

use super::steps::{STEPS, Step, Tier};
use crate::commands::args::TestOptions;
use crate::tools::Need;

/// The steps of `--quick`.
const QUICK: [&str; 4] = ["fmt", "clippy", "native", "tester"];

/// The step that `--quick` adds if Rust has the page's target. Only it compiles the components.
const QUICK_WITH_WASM: &str = "clippy-wasm";

/// The steps of one test command, in the order in which they run.
pub(super) struct Plan {
    pub steps: Vec<&'static Step>,
}

impl Plan {
    /// Chooses the steps. `has_wasm` says whether the page's target is installed.
    pub(super) fn of(options: &TestOptions, has_wasm: bool) -> Self {
        let is_chosen = |step: &Step| match step.tier {
            _ if options.quick => {
                QUICK.contains(&step.name) || has_wasm && step.name == QUICK_WITH_WASM
            }
            _ if !options.only.is_empty() => options.only.iter().any(|name| name == step.name),
            Tier::Lints => options.lints || options.all,
            Tier::Default => !(options.lints || options.rest || options.explore || options.release),
            Tier::Release => options.release,
            Tier::All => options.all,
            Tier::Explore => options.explore,
        };
        // A step needs only earlier ones, so one pass from the end finds them all.
        let mut steps: Vec<&Step> = Vec::new();
        for step in STEPS.iter().rev() {
            if is_chosen(step) || steps.iter().any(|later| later.after.contains(&step.name)) {
                steps.insert(0, step);
            }
        }
        Self { steps }
    }

    /// Returns the prerequisites of all steps.
    pub(super) fn needs(&self) -> Vec<Need> {
        self.steps.iter().flat_map(|step| step.needs).copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::args::Task;
    use crate::tools::WASM;
    use clap::Parser;

    fn options(line: &str) -> TestOptions {
        let Task::Test(options) = Task::parse_from(line.split(' ').skip(1)) else {
            panic!("{line}")
        };
        options
    }

    fn plan(line: &str) -> Plan {
        Plan::of(&options(line), false)
    }

    fn names(line: &str) -> Vec<&'static str> {
        plan(line).steps.iter().map(|step| step.name).collect()
    }

    #[test]
    fn the_quick_steps_need_only_rust_and_the_default_ones_a_browser_too() {
        assert_eq!(names("cargo xtask test --quick"), QUICK);
        assert!(
            plan("cargo xtask test --quick").needs().iter().all(|need| *need == Need::Components)
        );
        let allowed = [Need::AnyBrowser, Need::TestRunner, Need::Target(WASM)];
        let needs = plan("cargo xtask test").needs();
        assert!(needs.iter().all(|need| allowed.contains(need)), "{needs:?}");
    }

    #[test]
    fn the_quick_steps_check_the_components_if_their_target_is_installed() {
        let steps = Plan::of(&options("cargo xtask test --quick"), true).steps;
        let names = Vec::from_iter(steps.iter().map(|step| step.name));
        assert_eq!(names, ["fmt", "clippy", "clippy-wasm", "native", "tester"]);
    }

    #[test]
    fn each_step_is_in_one_tier_unless_another_needs_its_build() {
        let tiers = ["--all", "--release", "--explore"];
        let tiers = tiers.map(|flag| names(&format!("cargo xtask test {flag}")));
        for Step { name, .. } in STEPS {
            let expected = if ["harness", "build"].contains(name) { 2 } else { 1 };
            assert_eq!(tiers.iter().filter(|tier| tier.contains(name)).count(), expected, "{name}");
        }
        assert!(names("cargo xtask test").iter().all(|name| tiers[0].contains(name)));
    }

    #[test]
    fn the_lints_come_first() {
        let lints = names("cargo xtask test --lints");
        assert!(lints.contains(&"fmt") && names("cargo xtask test --all").starts_with(&lints));
    }

    #[test]
    fn the_rest_leaves_out_the_default_steps() {
        let rest = names("cargo xtask test --all --rest");
        let mut left_out = names("cargo xtask test --all");
        left_out.retain(|name| !rest.contains(name));
        assert_eq!(left_out, ["swarm", "native", "tester", "page", "mission", "browser"]);
    }

    #[test]
    fn a_step_brings_the_earlier_steps_that_it_needs() {
        assert_eq!(names("cargo xtask test --only weight"), ["build", "weight"]);
        for step in STEPS {
            let planned = names(&format!("cargo xtask test --only {}", step.name));
            assert!(step.after.iter().all(|name| planned.contains(name)), "{}", step.name);
        }
    }
}
