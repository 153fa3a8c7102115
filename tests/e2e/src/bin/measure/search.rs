//! Benchmarks *Find a failure*, with each safety rule off in turn.
//!
//! The time to a failure runs from the start of the worker until the result is on the page. A
//! search that finds nothing counts as infinite.

use crate::{Bench, Limit, percentile};
use e2e::Page;
use serde_json::Value;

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
pub(crate) fn measure(bench: &mut Bench, rounds: usize) {
    for rule in SAFETY_RULES {
        time_to_failure(bench, rule, rounds);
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
