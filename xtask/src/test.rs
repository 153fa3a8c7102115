//! `cargo xtask test`: runs the steps, and sums them up.

use crate::build_env::BuildEnv;
use crate::steps::{STEPS, Step};
use crate::test_counts::TestCounts;
use crate::tools::{Need, provide};
use std::time::{Duration, Instant};

/// Runs the named steps, or all of them, up to the first that fails.
pub fn test(mut build_env: BuildEnv, only: &[String]) -> Result<(), String> {
    let is_wanted = |step: &&Step| only.is_empty() || only.iter().any(|name| name == step.name);
    let steps: Vec<&Step> = STEPS.iter().filter(is_wanted).collect();
    set_up(&mut build_env, &steps).map_err(|reason| format!("step 'set up' failed: {reason}"))?;

    let mut test_counts = TestCounts::default();
    let mut times: Vec<(&str, Duration)> = Vec::new();
    for step in steps {
        println!("\n== {}: {}", step.name, step.about);
        let start = Instant::now();
        let result = (step.run)(&build_env, &mut test_counts);
        let time = start.elapsed();
        if let Err(reason) = result {
            println!("== {} failed after {:.1} s", step.name, time.as_secs_f64());
            // A step that counts no tests is itself the one that failed.
            println!("{}", TestCounts { failed: test_counts.failed.max(1), ..test_counts });
            return Err(format!("step '{}' failed: {reason}", step.name));
        }
        println!("== {} took {:.1} s", step.name, time.as_secs_f64());
        times.push((step.name, time));
    }
    println!();
    for (name, time) in times {
        println!("{name:<12} {:>7.1} s", time.as_secs_f64());
    }
    println!("{test_counts}");
    Ok(())
}

/// Provides everything at the start, so that what cannot be installed is known at once.
fn set_up(build_env: &mut BuildEnv, steps: &[&Step]) -> Result<(), String> {
    let mut provided: Vec<Need> = Vec::new();
    for need in steps.iter().flat_map(|step| step.needs) {
        if !provided.contains(need) {
            provide(build_env, *need)?;
            provided.push(*need);
        }
    }
    Ok(())
}
