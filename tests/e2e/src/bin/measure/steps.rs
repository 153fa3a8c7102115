//! Measures the real seconds of the README's four steps, by pointer and at the default speed.
//!
//! A payment is timed from the press of its button until the client has the answer, and a leader
//! from the start of navigation, all on the browser's clock. Each visit uses a fresh profile, and
//! so has other keys, other hashes and other mining luck.

use crate::{Bench, Limit, percentile};
use e2e::Page;

const VISITS: usize = 7;

const STEPS: [&str; 5] = [
    "first leader",
    "payment",
    "payment after the leader's crash",
    "payment in a partition",
    "leader after a reload",
];

/// Script that records when a leader first appears, and how long after the last press each of
/// Alice's payments is committed.
const PROBE: &str = "
    window.steps = { leader: null, payments: [] };
    let pressed = 0;
    addEventListener('pointerdown', (event) => pressed = event.timeStamp, true);
    setInterval(() => {
      const state = window.raftbank?.state();
      if (!state) return;
      if (state.servers.some((it) => it.role === 'leader')) steps.leader ??= performance.now();
      const paid = state.clients[0].requests.filter((it) => it.status === 'committed').length;
      if (paid > steps.payments.length) steps.payments.push(performance.now() - pressed);
    }, 25);";

pub(crate) fn measure(bench: &mut Bench) {
    let address = bench.address.clone();
    let visit = |_| bench.in_new_browser(async |page| visit(page, &address).await);
    let visits: Vec<_> = (0..VISITS).map(visit).collect();
    for (step, label) in STEPS.into_iter().enumerate() {
        let at = |fraction| percentile(visits.iter().map(|visit| visit[step]).collect(), fraction);
        bench.record(format!("{label}, slowest of {VISITS}"), at(1.0), "s", None);
        bench.record("       median", at(0.5), "s", Some(Limit::Peer));
        bench.record("       fastest", at(0.0), "s", None);
    }
}

/// Follows the steps once, and returns their seconds in the order of [`STEPS`].
async fn visit(page: &Page, address: &str) -> [f64; 5] {
    let press = async |name: &str| page.action(name).click().await;
    let pay = async |number: usize| {
        press("Pay Bob 10").await;
        seconds(page, &format!("payments[{number}]")).await
    };
    page.add_init_script(PROBE).await;
    page.go(address).await;
    let first_leader = seconds(page, "leader").await;
    page.wait_patiently("the first block is committed", async || page.commit_index().await > 0)
        .await;
    let payment = pay(0).await;

    press("Crash the leader").await;
    let after_crash = pay(1).await;

    press("Partition the network").await;
    let in_partition = pay(2).await;

    page.reload().await;
    [first_leader, payment, after_crash, in_partition, seconds(page, "leader").await]
}

/// Waits until the probe has recorded a field, and returns it in seconds.
async fn seconds(page: &Page, field: &str) -> f64 {
    let read = async || page.run(&format!("return steps.{field}"), vec![]).await.as_f64();
    page.wait_patiently(&format!("{field} is timed"), async || read().await.is_some()).await;
    read().await.expect("it was just seen") / 1000.0
}
