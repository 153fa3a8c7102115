//! Measures a file of payments beside the same payments in a scenario.
//!
//! `cargo bench --bench payments` reads and plays both in turns, at doubling lengths. It prints their
//! shortest times, and the peak memory so far.

#[cfg(not(target_arch = "wasm32"))]
mod memory;

#[cfg(not(target_arch = "wasm32"))]
#[allow(clippy::disallowed_types, reason = "it measures real time")]
mod native {
    use super::memory;
    use raftbank::scenario::payment_file::{self, MAX_PAYMENTS};
    use raftbank::scenario::{Scenario, play_exactly};
    use raftbank::sim::Config;
    use std::time::Instant;

    const ROUNDS: usize = 3;
    const PAIRS: [(&str, &str); 3] = [("Alice", "Bob"), ("Bob", "Carol"), ("Carol", "Alice")];

    pub(crate) fn main() {
        for count in [8, 4, 2, 1].map(|part| MAX_PAYMENTS / part) {
            let pairs = || PAIRS.iter().cycle().take(count);
            let file: String = pairs().map(|(from, to)| format!("{from} {to} 7\n")).collect();
            let statements: String = pairs()
                .map(|(from, to)| format!("{from}: transfer {to} 7\nrun until all answered\n"))
                .collect();
            let script = format!("cluster leader=S1\n{statements}run until quiet\ncheck\n");

            // The longer files have more payments than a scenario's text has room for.
            let has_peer = Scenario::parse(&script).is_ok();
            let (mut own, mut peer) = (f64::INFINITY, f64::INFINITY);
            for _ in 0..ROUNDS {
                own = own.min(seconds(|| {
                    let reading = payment_file::read(&file).expect("it is valid");
                    reading.scenario(Config::default()).expect("it has payments")
                }));
                if has_peer {
                    peer = peer.min(seconds(|| Scenario::parse(&script).expect("it is valid")));
                }
            }
            let each_ms = own * 1e3 / count as f64;
            print!(
                "{count:5} payments: {own:.2} s, {each_ms:.2} ms each, {} MB",
                memory::megabytes("VmHWM")
            );
            if has_peer {
                print!("; {:.2} times as long as the scenario", own / peer);
            }
            println!();
        }
    }

    fn seconds(read: impl Fn() -> Scenario) -> f64 {
        let began = Instant::now();
        play_exactly(&read()).expect("every payment is answered");
        began.elapsed().as_secs_f64()
    }
}

fn main() {
    #[cfg(not(target_arch = "wasm32"))]
    native::main();
}
