//! `cargo xtask test`: runs the steps and prints a summary.

use crate::ahead::Ahead;
use crate::args::TestOptions;
use crate::build_env::BuildEnv;
use crate::error::{Result, TaskError};
use crate::quick::QUICK_STEPS;
use crate::steps::{STEPS, Step};
use crate::test_counts::TestCounts;
use crate::tools::{Need, provide_all};
use std::time::{Duration, Instant};

/// Runs the chosen steps, up to the first that fails.
pub fn test(mut build_env: BuildEnv, options: &TestOptions) -> Result<()> {
    let TestOptions { only, quick, yes } = options;
    let is_wanted = |step: &&Step| only.is_empty() || only.iter().any(|name| name == step.name);
    let steps = if *quick { QUICK_STEPS } else { STEPS };
    let steps: Vec<&Step> = steps.iter().filter(is_wanted).collect();
    // Install everything up front, so that a missing tool is reported before the slow steps.
    provide_all(&mut build_env, &needs(&steps), *yes)
        .map_err(|error| TaskError::Step { name: "set up", source: error.into() })?;

    let mut ahead = Ahead::default();
    let mut test_counts = TestCounts::default();
    let mut times: Vec<(&str, Duration)> = Vec::new();
    for step in &steps {
        println!("\n== {}: {}", step.name, step.about);
        let start = Instant::now();
        let result = (step.run)(&build_env, &mut test_counts);
        let time = start.elapsed();
        if let Err(reason) = result {
            println!("== {} failed after {:.1} s", step.name, time.as_secs_f64());
            // A step that fails without reporting tests counts as one failure.
            println!("{}", TestCounts { failed: test_counts.failed.max(1), ..test_counts });
            return Err(TaskError::Step { name: step.name, source: reason.into() });
        }
        println!("== {} took {:.1} s", step.name, time.as_secs_f64());
        times.push((step.name, time));
        ahead.advance(&build_env, step.name, &steps).inspect_err(|_| {
            println!("{}", TestCounts { failed: 1, ..test_counts });
        })?;
    }
    println!();
    for (name, time) in times {
        println!("{name:<12} {:>7.1} s", time.as_secs_f64());
    }
    println!("{test_counts}");
    Ok(())
}

/// Returns the prerequisites of these steps, each once.
fn needs(steps: &[&Step]) -> Vec<Need> {
    let mut needs = Vec::new();
    for need in steps.iter().flat_map(|step| step.needs) {
        if !needs.contains(need) {
            needs.push(*need);
        }
    }
    needs
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_quick_steps_need_nothing_but_rust() {
        assert_eq!(needs(&Vec::from_iter(QUICK_STEPS)), [Need::Components]);
    }
}
