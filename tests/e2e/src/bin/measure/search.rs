//! Benchmarks *Find a failure*: seeds per second, the frame rate during a search, and the time to a
//! shrunk failure.
//!
//! The rate is measured with all rules on, so that every seed runs. The page and `raftbank search`
//! alternate, with the same settings and seeds. Both times include starting the worker or process.
//! The frame rate is measured in a separate search, while the simulation plays.
//!
//! The time to a failure runs from the start of the worker until the result is on the page. A
//! search that finds nothing counts as infinite.

use crate::{Bench, Limit, frame_rate, percentile};
use e2e::Page;
use serde_json::Value;
use std::path::Path;
use std::process::Command;
use std::time::Instant;
use std::{env, fs};

const RATE_ROUNDS: usize = 3;

/// Number of seeds in one search in the page.
const SEEDS: u64 = 2_000;

/// The page may be three times as slow as one native job.
const SLOWDOWN_LIMIT: f64 = 3.0;

const SAFETY_RULES: [&str; 12] = [
    "election-restriction",
    "commit-current-term",
    "append-consistency",
    "persistent-vote",
    "persistent-log",
    "step-down",
    "term-increase",
    "read-confirmation",
    "exactly-once",
    "receipts-in-log",
    "verification",
    "joint-consensus",
];

/// Script that records each search's request and duration.
const PROBE: &str = "
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message) {
      const [start, search] = [performance.now(), window.search = { request: message.request }];
      const observer = new MutationObserver(() => {
        if (document.querySelector('.search progress')) return;
        search.says = document.querySelector('.search .headline')?.textContent;
        search.seconds = (performance.now() - start) / 1000;
        search.actions = raftbank.export().actions.length;
        observer.disconnect();
      });
      observer.observe(document.querySelector('.sidebar'), { childList: true, subtree: true });
      post.call(this, message);
    };";

/// Runs all search benchmarks. `rounds` is the number of searches for each rule.
pub(crate) fn measure(bench: &mut Bench, native: &Path, rounds: usize) {
    rate(bench, native);
    frames(bench);
    for rule in SAFETY_RULES {
        time_to_failure(bench, rule, rounds);
    }
}

/// Compares the seeds per second in the page with those of the native program.
fn rate(bench: &mut Bench, native: &Path) {
    let (mut in_page, mut natively) = (Vec::new(), Vec::new());
    in_page_with(bench, &[], async |page| {
        for _ in 0..RATE_ROUNDS {
            let search = search(page).await;
            assert!(result_starts_with(&search, "No failure in 2,000 runs"), "{search}");
            in_page.push(SEEDS as f64 / number(&search["seconds"]));
            let request = search["request"].as_str().expect("the probe keeps the request");
            natively.push(SEEDS as f64 / native_seconds(native, request));
        }
    });
    let in_page = percentile(in_page, 0.5);
    let natively = percentile(natively, 0.5);
    bench.record("search, seeds a second in the page", in_page, "/s", None);
    bench.record("       in one native job", natively, "/s", None);
    bench.record(
        "       native against the page",
        natively / in_page,
        "×",
        Some(Limit::AtMost(SLOWDOWN_LIMIT)),
    );
}

/// Repeats the page's search with `raftbank search`, and returns its seconds.
fn native_seconds(native: &Path, request: &str) -> f64 {
    let run: Value = serde_json::from_str(request).expect("the request is a run");
    let first = run["seed"].as_u64().expect("first seeds are small enough for a JSON number");
    let file = env::temp_dir().join(format!("raftbank-search-{first}.json"));
    fs::write(&file, request).expect("the file is writable");
    let mut command = Command::new(native);
    command.arg("search").arg(&file).arg("--seeds").arg(format!("{first}..{}", first + SEEDS));
    let start = Instant::now();
    let output = command.output().expect("the native program starts");
    let seconds = start.elapsed().as_secs_f64();
    fs::remove_file(file).expect("it can be removed");
    assert!(output.status.success(), "{output:?}");
    seconds
}

fn frames(bench: &mut Bench) {
    let measured = in_page_with(bench, &[], async |page| {
        page.button("Play").click().await;
        let without = frame_rate::intervals(page).await;
        page.find_a_failure().await;
        page.button("Play").click().await;
        let during = frame_rate::intervals(page).await;
        assert!(page.button("Cancel").exists().await, "the search ended before the frames");
        [("without a search", without), ("during a search", during)]
    });
    for (when, intervals) in measured {
        frame_rate::record(bench, when, &intervals);
    }
}

/// Records the median time that a search takes to find a failure with this rule off.
fn time_to_failure(bench: &mut Bench, rule: &str, rounds: usize) {
    let (mut seconds, mut actions) = (Vec::new(), Vec::new());
    in_page_with(bench, &[rule], async |page| {
        for _ in 0..rounds {
            let search = search(page).await;
            if result_starts_with(&search, "Found one.") {
                seconds.push(number(&search["seconds"]));
                actions.push(number(&search["actions"]));
            } else {
                assert!(result_starts_with(&search, "No failure"), "{search}");
                seconds.push(f64::INFINITY);
            }
        }
    });
    let found = actions.len();
    let actions = percentile(actions, 0.5);
    let label = format!("failure, median: {rule} ({found} of {rounds}, {actions} actions)");
    bench.record(label, percentile(seconds, 0.5), "s", Some(Limit::Peer));
}

/// Runs `work` in a new browser, on a paused five-server bank with these rules off.
fn in_page_with<T>(bench: &Bench, rules_off: &[&str], work: impl AsyncFnOnce(&Page) -> T) -> T {
    bench.in_new_browser(async |page| {
        page.add_init_script(PROBE).await;
        page.go(&bench.address).await;
        page.start_with(5, rules_off).await;
        work(page).await
    })
}

/// Runs a search to completion, without a timeout, and returns the probe's record.
async fn search(page: &Page) -> Value {
    const WAIT: &str = "
        return new Promise((resolve) => setTimeout(() => resolve(window.search ?? {}), 500))";
    page.run("window.search = undefined", vec![]).await;
    page.find_a_failure().await;
    loop {
        let search = page.run(WAIT, vec![]).await;
        assert!(search["request"].is_string(), "no search has started");
        if search["seconds"].is_number() {
            return search;
        }
    }
}

fn result_starts_with(search: &Value, prefix: &str) -> bool {
    search["says"].as_str().is_some_and(|text| text.starts_with(prefix))
}

fn number(value: &Value) -> f64 {
    value.as_f64().expect("the probe returns a number")
}
