//! Measures how soon a visitor sees the cluster, and how soon it starts moving.
//!
//! Times run from the start of navigation until a frame with servers has been painted, on the
//! browser's clock: first the static diagram in `index.html`, then the one that the engine draws. A
//! first visit uses a fresh profile. On the next visit the service worker has everything cached.
//! The server compresses with gzip, and the browser is throttled to 10 Mbit/s with 20 ms of
//! latency.

use crate::{Bench, Limit};
use e2e::Page;
use serde_json::json;
use std::time::Duration;

/// Each milestone's label, and the selector that shows that it was reached.
const MILESTONES: [(&str, &str); 2] = [
    ("first useful paint", "svg .server"),
    ("the bank moves", "[aria-label=Cluster] [data-server]"),
];

/// Script that records when the first frame containing an element has been painted.
const PROBE: &str = "
    window.painted = {};
    const waitFor = (element) => requestAnimationFrame(() => {
      if (!document.querySelector(element)) return waitFor(element);
      const painted = new MessageChannel();
      painted.port1.onmessage = () => window.painted[element] = performance.now();
      painted.port2.postMessage(null);
    });";

pub(crate) fn measure(bench: &mut Bench) {
    // On few cores, the browser's own start competes with the page.
    measure_after(bench, Duration::ZERO, "browser just started");
    measure_after(bench, Duration::from_secs(3), "browser idle");
}

/// Measures a first and a second visit, the first starting `delay` after the browser.
fn measure_after(bench: &mut Bench, delay: Duration, label: &str) {
    let probe: String =
        MILESTONES.iter().map(|(_, element)| format!("waitFor('{element}');")).collect();
    let visits = bench.in_new_browser(async |page| {
        page.add_init_script(&format!("{PROBE}{probe}")).await;
        page.devtools("Network.enable", json!({})).await;
        let link = json!({ "offline": false, "latency": 20, "downloadThroughput": 1_250_000, "uploadThroughput": -1 });
        page.devtools("Network.emulateNetworkConditions", link).await;
        std::thread::sleep(delay);
        page.go(&bench.address).await;
        let first = painted(page).await;

        // The second visit starts once the service worker has cached the page.
        let is_cached = "return caches.keys().then((it) => it.length > 1 && navigator.serviceWorker.controller !== null)";
        page.wait_until("the page is kept", async || page.run(is_cached, vec![]).await == json!(true)).await;
        page.reload().await;
        [("first visit", first), ("next visit", painted(page).await)]
    });
    for (visit, times) in visits {
        for ((title, _), time) in MILESTONES.into_iter().zip(times) {
            bench.record(format!("{title}, {visit}, {label}"), time, "ms", Some(Limit::Peer));
        }
    }
}

/// Waits for both milestones and returns their times in milliseconds.
async fn painted(page: &Page) -> [f64; 2] {
    let both = "return Object.keys(window.painted).length";
    page.wait_until("the cluster is painted", async || {
        page.run(both, vec![]).await == json!(MILESTONES.len())
    })
    .await;
    let painted = page.run("return window.painted", vec![]).await;
    MILESTONES.map(|(_, element)| painted[element].as_f64().unwrap_or(f64::INFINITY))
}
