//! Measures the cost of comparing a run with the longest chain, and of counting attacks.
//!
//! `cargo bench --bench compare` compares runs of one, ten and a hundred minutes, at a request a
//! second under hostile chaos. It prints each time beside that of the Raft run itself, and beside
//! that of the run that is a tenth as long.

#[cfg(not(target_arch = "wasm32"))]
#[allow(clippy::disallowed_types, reason = "it measures real time")]
mod native {
    use raftbank::action::parse_action;
    use raftbank::base::{Span, Time};
    use raftbank::nakamoto::{Comparison, Race, RaceSettings, Settings};
    use raftbank::sim::{Config, Disks, Simulation};
    use std::hint::black_box;
    use std::time::Instant;

    /// Returns a result, and the shortest time of three in seconds.
    fn timed<T>(work: impl Fn() -> T) -> (T, f64) {
        let rounds = (0..3).map(|_| {
            let start = Instant::now();
            (black_box(work()), start.elapsed().as_secs_f64())
        });
        rounds.min_by(|one, other| one.1.total_cmp(&other.1)).expect("there are three")
    }

    fn play(span: Span) -> Simulation {
        let mut run = Simulation::new(Config::default(), 1, Disks::default()).expect("valid");
        for action in ["load 1/s", "chaos hostile"] {
            run.act(parse_action(action).expect("an action")).expect("it is accepted");
        }
        run.run_until(Time::ZERO + span);
        run
    }

    pub(crate) fn main() {
        // `cargo test` runs benches too, to see that they work.
        let quick = !std::env::args().any(|argument| argument == "--bench");
        let (spans, trials) = if quick { (&[1][..], 2) } else { (&[60, 600, 6000][..], 1000) };
        let mut shorter = None;
        for span in spans.iter().map(|seconds| Span::secs(*seconds)) {
            let (run, alone) = timed(|| play(span));
            let (_, both) = timed(|| Comparison::of(&run, Settings::default()).expect("short"));
            print!("{span}: compared in {both:.3} s, {:.1} × the Raft run", both / alone);
            match shorter.replace(both) {
                Some(shorter) => println!(", {:.1} × a tenth of it", both / shorter),
                None => println!(),
            }
        }
        let (_, seconds) = timed(|| {
            let mut race = Race::new(RaceSettings::new(0.3, 5).expect("valid"), 1);
            (0..trials).for_each(|_| race.run_attack());
            race.tally()
        });
        println!("{trials} attacks with 30% against 5 confirmations: {seconds:.2} s");
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::main();
}
