//! `cargo xtask test`: runs the steps of a tier, and prints a summary.
//!
//! A step is one check, such as Clippy or the tests in a browser, and a tier is the set of steps
//! that a flag selects. [`steps`] lists them all, and [`plan`] chooses among them. A step gets only
//! the programs and the earlier results that it declares there, so it also runs alone.

mod browsers;
mod lints;
mod native;
mod newcomer;
mod outcome;
mod plan;
pub(super) mod steps;
#[cfg(unix)]
mod undeclared;

use super::args::TestOptions;
use super::prerequisites;
use crate::build_env::BuildEnv;
use crate::error::{Result, TaskError};
use crate::page::PUBLISHED;
use crate::page::module::{self, PAGE, SIDE_TOOLS};
use crate::test_counts::TestCounts;
use crate::tools::{Need, WASM, has_target};
use outcome::Outcome;
use plan::Plan;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Instant;
use steps::Step;

pub(super) use newcomer::weigh;

/// All that one step may use.
pub(super) struct Context {
    build_env: BuildEnv,
    needs: &'static [Need],
    /// The earlier steps whose results this one has declared.
    after: &'static [&'static str],
    test_counts: TestCounts,
}

impl Context {
    /// Returns the path of an earlier step's result. If this step has not declared that one, the path
    /// leads nowhere, and says why.
    fn result_of(&self, earlier: &str, path: PathBuf) -> PathBuf {
        if self.after.contains(&earlier) {
            path
        } else {
            format!("undeclared step {earlier}").into()
        }
    }

    fn published_page(&self) -> PathBuf {
        self.result_of("build", self.build_env.dist())
    }
}

/// The tools that the steps so far have found or installed.
struct Toolbox {
    build_env: BuildEnv,
    provided: Vec<Need>,
}

impl Toolbox {
    /// Installs a step's tools, and returns a context that has no others.
    fn context_for(&mut self, step: &Step) -> Result<Context> {
        let mut new_needs = step.needs.to_vec();
        new_needs.retain(|need| !self.provided.contains(need));
        prerequisites::provide(&mut self.build_env, &new_needs)?;
        self.provided.extend(new_needs);

        let build_env = self.build_env.clone();
        #[cfg(unix)]
        let build_env = undeclared::hide(build_env, step.name, step.needs)?;
        let test_counts = TestCounts::default();
        Ok(Context { build_env, needs: step.needs, after: step.after, test_counts })
    }
}

pub(super) fn test(build_env: BuildEnv, options: &TestOptions) -> Result<()> {
    let has_wasm = has_target(&build_env, WASM);
    if options.quick && !has_wasm {
        println!("The page's components are not checked without `rustup target add {WASM}`.");
    }
    let plan = Plan::of(options, has_wasm);
    // Ask the user before anything slow.
    prerequisites::offer(&build_env, &plan.needs(), options.yes)?;

    // The published page compiles on the cores that earlier steps leave idle. Its step then waits for
    // cargo's lock, and reports any error. Windows has no `nice`, which keeps the tests undisturbed.
    let has_head_start = cfg!(unix) && plan.steps.iter().skip(1).any(|step| step.name == "build");
    let start = || module::start(&build_env, PUBLISHED, &[PAGE, SIDE_TOOLS]);
    let _compilation = has_head_start.then(start).transpose()?;
    run_plan(build_env, &plan)
}

/// Runs the steps. A failure or a missing program stops only the steps that depend on it.
fn run_plan(build_env: BuildEnv, plan: &Plan) -> Result<()> {
    let mut toolbox = Toolbox { build_env, provided: Vec::new() };
    let mut test_counts = TestCounts::default();
    let mut outcomes: Vec<(&str, Outcome)> = Vec::new();
    let mut summary = String::new();
    for step in &plan.steps {
        println!("\n== {}: {}", step.name, step.about);
        let start = Instant::now();
        let outcome = (outcomes.iter())
            .filter(|(name, _)| step.after.contains(name))
            .find_map(|(name, outcome)| outcome.of_dependent(name))
            .unwrap_or_else(|| run_step(step, toolbox.context_for(step), &mut test_counts));
        let line = format!("{:<14}{:>7.1} s  {outcome}", step.name, start.elapsed().as_secs_f64());
        println!("== {line}");
        summary += &format!("{line}\n");
        outcomes.push((step.name, outcome));
    }
    println!("\n{summary}{test_counts}");

    // The last lines say what to do next.
    let missing: BTreeSet<_> =
        outcomes.iter().flat_map(|(_, outcome)| outcome.missing_programs()).cloned().collect();
    if !missing.is_empty() {
        eprintln!("cargo xtask: {}", TaskError::MissingPrograms(Vec::from_iter(missing)));
    }
    let failed = outcomes.iter().filter(|(_, outcome)| outcome.is_failure());
    let failed: Vec<_> = failed.map(|(name, _)| *name).collect();
    if failed.is_empty() { Ok(()) } else { Err(TaskError::StepsFailed(failed)) }
}

/// Runs a step, unless its tools could not be had, and adds its tests to `total`.
fn run_step(step: &Step, context: Result<Context>, total: &mut TestCounts) -> Outcome {
    let mut test_counts = TestCounts::default();
    let outcome = Outcome::of(context.and_then(|mut context| {
        let result = (step.run)(&mut context);
        test_counts = context.test_counts;
        result
    }));
    // A step that fails without reporting tests counts as one failure.
    if outcome.is_failure() && test_counts.failed == 0 {
        test_counts.failed = 1;
    }
    *total += test_counts;
    outcome
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::steps::Tier::Default;
    use super::*;
    use crate::bare_machine::{install_stand_in, on_bare_machine};
    use crate::child::run;
    use crate::commands::history::{LAST_RELEASE, require_commit};
    use crate::system_packages::required_node;
    use std::sync::atomic::{AtomicBool, Ordering};

    static HAS_RUN: AtomicBool = AtomicBool::new(false);

    /// Runs a step that cannot run, one that needs it, and one that needs nothing.
    fn run_after(first: &'static Step) -> Result<()> {
        const DEPENDENT: Step = Step::new(Default, "second", "", |_| panic!()).after(&["first"]);
        const INDEPENDENT: Step = Step::new(Default, "third", "", |_| {
            HAS_RUN.store(true, Ordering::SeqCst);
            Ok(())
        });
        let plan = Plan { steps: vec![first, &DEPENDENT, &INDEPENDENT] };
        let result = run_plan(BuildEnv::open().unwrap(), &plan);
        assert!(HAS_RUN.load(Ordering::SeqCst));
        result
    }

    #[test]
    fn without_a_browser_the_other_steps_run_and_the_command_fails() {
        const FIRST: Step = Step::new(Default, "first", "", |_| panic!()).with(&[Need::AnyBrowser]);
        on_bare_machine(&[], || {
            let error = run_after(&FIRST).unwrap_err().to_string();
            assert!(error.ends_with("test --only first --only second"), "{error}");
        });
    }

    #[test]
    fn a_step_cannot_use_a_program_that_only_an_earlier_step_has_declared() {
        fn use_node(context: &mut Context) -> Result<()> {
            run(&mut context.build_env.command("node"))
        }
        const DECLARED: Step = Step::new(Default, "declared", "", use_node).with(&[Need::Node]);
        const UNDECLARED: Step = Step::new(Default, "undeclared", "", use_node);
        on_bare_machine(&[], || {
            install_stand_in("node", &format!("v{}.0.0", required_node()));
            let plan = Plan { steps: vec![&DECLARED, &UNDECLARED] };
            let error = run_plan(BuildEnv::open().unwrap(), &plan).unwrap_err().to_string();
            assert!(error.ends_with("test --only undeclared"), "{error}");
        });
    }

    const NEEDS_HISTORY: Step =
        Step::new(Default, "first", "", |context| require_commit(&context.build_env, LAST_RELEASE));

    #[test]
    fn without_the_history_only_the_steps_that_need_it_are_lost() {
        on_bare_machine(&[("CI", "")], || assert!(run_after(&NEEDS_HISTORY).is_ok()));
    }

    #[test]
    fn in_ci_a_missing_history_is_a_failure() {
        on_bare_machine(&[("CI", "true")], || assert!(run_after(&NEEDS_HISTORY).is_err()));
    }
}
