//! Measures time and memory over a day of virtual time.
//!
//! `cargo bench --bench day` runs five servers under load for 24 hours, with checkers, trace,
//! metrics and history as on the page. After each hour it prints the events, the elapsed time and
//! the resident memory; at the end, the share of time spent on metrics. `cargo bench --bench day --
//! 3 60 hostile` runs 3 hours at 60 requests a second, with chaos.

#[cfg(not(target_arch = "wasm32"))]
mod memory;

#[cfg(not(target_arch = "wasm32"))]
#[allow(clippy::disallowed_types, reason = "it measures real time")]
mod native {
    use super::memory;
    use raftbank::base::{Span, Time};
    use raftbank::scenario::parse_action;
    use raftbank::sim::history::History;
    use raftbank::sim::metrics::Metrics;
    use raftbank::sim::{Config, Disks, Simulation};
    use std::hint::black_box;
    use std::time::Instant;

    pub(crate) fn main() {
        let words: Vec<String> =
            std::env::args().skip(1).filter(|word| word != "--bench").collect();
        let word =
            |place: usize, usual: &str| words.get(place).cloned().unwrap_or(usual.to_owned());
        let hours: u64 = word(0, "24").parse().expect("hours are a whole number");
        let simulation = Simulation::new(Config::default(), 42, Disks::default());
        let mut history = History::new(simulation.expect("the usual settings are valid"));
        for action in [format!("load {}/s", word(1, "5")), format!("chaos {}", word(2, "off"))] {
            let action = parse_action(&action).unwrap_or_else(|error| panic!("{error}"));
            history.act(action).unwrap_or_else(|error| panic!("{error}"));
        }
        let began = Instant::now();
        for hour in 1..=hours {
            history.run_until(Time::ZERO + Span::secs(3600 * hour));
            let events = history.tip().trace().last_id().0;
            let (took, held) = (began.elapsed().as_secs_f64(), memory::megabytes("VmRSS"));
            let speed = events as f64 / took / 1e6;
            println!(
                "after {hour:2} h: {:6.1} million events in {took:6.1} s ({speed:.2} million/s), \
                 {held} MB resident, {} checkpoints, buckets of {}",
                events as f64 / 1e6,
                history.checkpoints().iter().len(),
                history.tip().metrics().width(),
            );
        }
        let share = cost_of_metrics(history.tip()) * history.tip().trace().last_id().0 as f64;
        let share = share / began.elapsed().as_secs_f64() * 100.0;
        println!("the metrics take {share:.1} % of that");
        assert!(history.tip().checkers().violations().next().is_none(), "no invariant is violated");
    }

    /// Returns the time that the metrics take for one event, in seconds.
    fn cost_of_metrics(simulation: &Simulation) -> f64 {
        const ROUNDS: u32 = 20;
        let began = Instant::now();
        let trace = simulation.trace();
        for _ in 0..ROUNDS {
            let mut metrics = Metrics::default();
            trace.iter().for_each(|event| metrics.observe(event, simulation.world()));
            black_box(&metrics);
        }
        began.elapsed().as_secs_f64() / f64::from(ROUNDS) / trace.iter().len() as f64
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::main();
}
