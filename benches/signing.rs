//! Measures the cost of signatures: the CPU time to commit a payment and the size of its block,
//! with and without them.
//!
//! `cargo bench --bench signing` measures it natively, and `cargo bench --target
//! wasm32-unknown-unknown --profile page --bench signing` in a browser, in the code of the page.
//! Five servers live in one process here. Each signature is made once and checked once, as on the
//! page.

use raftbank::bank::Operation;
use raftbank::base::{AccountId, ClientId, Index, Rule, Rules, Span, Time};
use raftbank::sim::{Action, Config, Disks, Simulation};

/// Payments that are measured, one block each.
const PAYMENTS: u64 = 200;

/// Rounds of each kind. The fastest counts, because other load can only slow a round down.
const ROUNDS: u64 = 5;

/// Long enough for a payment to be committed.
const PAUSE: Span = Span::ms(500);

/// The cost of one payment.
struct Cost {
    time_us: f64,
    block_bytes: usize,
}

/// Measures repeated payments from Alice to Bob. Each seed has its own keys, so no signature is
/// cached from an earlier round. `time` runs a closure and returns the seconds that it took.
fn measure(seed: u64, rules: Rules, time: impl Fn(&mut dyn FnMut()) -> f64) -> Cost {
    let config = Config { difficulty: 0, opening_balance: 1_000_000, rules, ..Config::default() };
    let simulation = Simulation::new(config, seed, Disks::default());
    let mut simulation = simulation.expect("the settings are valid");
    let mut now = Time::ZERO + Span::secs(10);
    simulation.run_until(now);
    let first = height(&simulation);
    let client = ClientId::new(1).expect("Alice");
    let to = AccountId::new(2).expect("Bob");
    let seconds = time(&mut || {
        for _ in 0..PAYMENTS {
            let operation = Operation::Transfer { to, amount: 1 };
            let submitted = simulation.act(Action::Submit { client, operation, via: None });
            submitted.expect("Alice can ask");
            now += PAUSE;
            simulation.run_until(now);
        }
    });
    assert_eq!(height(&simulation).0, first.0 + PAYMENTS, "each payment is in a block of its own");
    let (_, node) = simulation.world().nodes().next().expect("there are servers");
    let block_bytes = node.server().expect("it is up").tip().text().len();
    Cost { time_us: seconds * 1e6 / PAYMENTS as f64, block_bytes }
}

fn height(simulation: &Simulation) -> Index {
    let servers = simulation.world().nodes().filter_map(|(_, node)| node.server());
    servers.map(|server| server.applied()).max().expect("there are servers")
}

fn compare(time: impl Fn(&mut dyn FnMut()) -> f64, mut print: impl FnMut(String)) {
    for (name, rules) in
        [("unsigned", Rules::ALL_ON), ("signed", Rules::ALL_ON.with(Rule::Signatures))]
    {
        let rounds = (0..ROUNDS).map(|seed| measure(seed, rules, &time));
        let cost = rounds.min_by(|one, other| one.time_us.total_cmp(&other.time_us));
        let Cost { time_us, block_bytes } = cost.expect("there are rounds");
        print(format!("{name}: {time_us:.0} µs a payment, {block_bytes} bytes a block"));
    }
}

#[cfg(not(target_arch = "wasm32"))]
#[allow(clippy::disallowed_types, reason = "it measures real time")]
fn main() {
    let time = |work: &mut dyn FnMut()| {
        let began = std::time::Instant::now();
        work();
        began.elapsed().as_secs_f64()
    };
    compare(time, |line| println!("{line}"));
}

#[cfg(target_arch = "wasm32")]
mod web {
    use wasm_bindgen_test::{Criterion, Instant, console_log, wasm_bindgen_bench};

    wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);

    #[wasm_bindgen_bench]
    fn signing(_: &mut Criterion) {
        let time = |work: &mut dyn FnMut()| {
            let began = Instant::now();
            work();
            began.elapsed().as_secs_f64()
        };
        super::compare(time, |line| console_log!("{line}"));
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}
