//! `cargo xtask test`: runs the steps of a tier, and prints a summary.
//!
//! A step is one check, such as Clippy or the tests in a browser, and a tier is the set of steps
//! that a flag selects. [`steps`] lists them all, and [`plan`] chooses among them.

mod browsers;
mod lints;
mod native;
mod newcomer;
mod outcome;
mod plan;
mod sized_tests;
pub mod steps;

use super::args::TestOptions;
use super::prerequisites;
use crate::build_env::BuildEnv;
use crate::error::{Result, TaskError};
use crate::test_counts::TestCounts;
use crate::tools::Need;
use outcome::Outcome;
use plan::{Plan, Size};
use std::collections::BTreeSet;
use std::time::Instant;
use steps::Step;

pub use newcomer::weigh;

/// The state that the steps share.
pub struct Context {
    build_env: BuildEnv,
    size: Size,
    /// The prerequisites that earlier steps have found or installed.
    provided: Vec<Need>,
    test_counts: TestCounts,
}

pub fn test(build_env: BuildEnv, options: &TestOptions) -> Result<()> {
    let plan = Plan::of(options);
    // Ask the user before anything slow.
    prerequisites::offer(&build_env, &plan.needs(), options.yes)?;
    run_plan(build_env, &plan)
}

/// Runs the steps. A failure or a missing program stops only the steps that depend on it.
fn run_plan(build_env: BuildEnv, plan: &Plan) -> Result<()> {
    let mut context = Context {
        build_env,
        size: plan.size,
        provided: Vec::new(),
        test_counts: TestCounts::default(),
    };
    let mut outcomes: Vec<(&str, Outcome)> = Vec::new();
    let mut summary = String::new();
    for step in &plan.steps {
        println!("\n== {}: {}", step.name, step.about);
        let start = Instant::now();
        let outcome = (outcomes.iter())
            .filter(|(name, _)| step.after.contains(name))
            .find_map(|(name, outcome)| outcome.of_dependent(name))
            .unwrap_or_else(|| run_step(step, &mut context));
        let line = format!("{:<14}{:>7.1} s  {outcome}", step.name, start.elapsed().as_secs_f64());
        println!("== {line}");
        summary += &format!("{line}\n");
        outcomes.push((step.name, outcome));
    }
    println!("\n{summary}{}", context.test_counts);

    // The last lines say what to do next.
    let missing: BTreeSet<_> =
        outcomes.iter().flat_map(|(_, outcome)| outcome.missing_programs()).copied().collect();
    if !missing.is_empty() {
        eprintln!("cargo xtask: {}", TaskError::MissingPrograms(Vec::from_iter(missing)));
    }
    let failed = outcomes.iter().filter(|(_, outcome)| outcome.is_failure());
    let failed: Vec<_> = failed.map(|(name, _)| *name).collect();
    if failed.is_empty() { Ok(()) } else { Err(TaskError::StepsFailed(plan.repeating(&failed))) }
}

/// Installs a step's tools, and runs it.
fn run_step(step: &Step, context: &mut Context) -> Outcome {
    let failed_before = context.test_counts.failed;
    let outcome = Outcome::of(provide_tools(step, context).and_then(|()| (step.run)(context)));
    // A step that fails without reporting tests counts as one failure.
    if outcome.is_failure() && context.test_counts.failed == failed_before {
        context.test_counts.failed += 1;
    }
    outcome
}

fn provide_tools(step: &Step, context: &mut Context) -> Result<()> {
    let needs = step.needs(context.size).filter(|need| !context.provided.contains(need));
    let needs: Vec<_> = needs.collect();
    prerequisites::provide(&mut context.build_env, &needs)?;
    context.provided.extend(needs);
    Ok(())
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::steps::Tier::Default;
    use super::*;
    use crate::bare_machine::on_bare_machine;
    use crate::commands::history::require_commit;
    use crate::commands::semver::BASELINE;
    use std::sync::atomic::{AtomicBool, Ordering};

    static HAS_RUN: AtomicBool = AtomicBool::new(false);

    /// Runs a step that cannot run, one that needs it, and one that needs nothing.
    fn run_after(first: &'static Step) -> Result<()> {
        const DEPENDENT: Step = Step::new(Default, "second", "", |_| panic!()).after(&["first"]);
        const INDEPENDENT: Step = Step::new(Default, "third", "", |_| {
            HAS_RUN.store(true, Ordering::SeqCst);
            Ok(())
        });
        let plan = Plan { steps: vec![first, &DEPENDENT, &INDEPENDENT], size: Size::Small };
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
    fn without_the_history_only_the_steps_that_need_it_are_lost() {
        const FIRST: Step =
            Step::new(Default, "first", "", |context| require_commit(&context.build_env, BASELINE));
        on_bare_machine(&[], || assert!(run_after(&FIRST).is_ok()));
    }
}
