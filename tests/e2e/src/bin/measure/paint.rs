//! How soon a visitor sees the cluster, and how soon it moves.
//!
//! From the beginning of the navigation until the first frame in which there are servers was painted,
//! on the browser's own clock: first those of the still picture that stands in `index.html`, then those
//! of the engine. Cold is a browser that never saw the page; warm is the same browser's next visit, for
//! which the service worker has everything. The server compresses with gzip, and the browser is limited
//! to 10 Mbit/s with 20 ms of latency.

use crate::{Bench, percentile};
use e2e::Page;
use serde_json::json;
use std::time::Duration;

/// How often each is measured; the middle one counts.
const TIMES: usize = 5;

/// What is waited for, with the element that shows it and the longest that it should take.
const WAITED_FOR: [(&str, &str, f64); 2] = [
    ("first useful paint", ".stage .server", 500.0),
    ("the bank moves", "[aria-label=Cluster] [data-server]", 2000.0),
];

/// Notes when the first frame with an element in it has been painted.
const PROBE: &str = "
    window.painted = {};
    const waitFor = (element) => requestAnimationFrame(() => {
      if (!document.querySelector(element)) return waitFor(element);
      const painted = new MessageChannel();
      painted.port1.onmessage = () => window.painted[element] = performance.now();
      painted.port2.postMessage(null);
    });";

pub fn measure(bench: &mut Bench) {
    // On few cores, the browser's own start competes with the page.
    measure_after(bench, Duration::ZERO, "browser just started");
    measure_after(bench, Duration::from_secs(3), "browser idle");
}

fn measure_after(bench: &mut Bench, delay: Duration, label: &str) {
    let probe: String =
        WAITED_FOR.iter().map(|(_, element, _)| format!("waitFor('{element}');")).collect();
    let mut visits = Vec::new();
    for _ in 0..TIMES {
        let address = bench.server.address().to_owned();
        visits.push(bench.in_new_browser(async |page| {
            page.before_each_load(&format!("{PROBE}{probe}")).await;
            page.developer_tools("Network.enable", json!({})).await;
            let link = json!({ "offline": false, "latency": 20, "downloadThroughput": 1_250_000, "uploadThroughput": -1 });
            page.developer_tools("Network.emulateNetworkConditions", link).await;
            std::thread::sleep(delay);
            page.go(&address).await;
            let first = painted(page).await;
            let kept = "return caches.keys().then((it) => it.length > 1 && navigator.serviceWorker.controller !== null)";
            page.wait_until("the page is kept", async || page.run(kept, vec![]).await == json!(true)).await;
            page.reload().await;
            [first, painted(page).await]
        }));
    }
    for (visit, name) in ["first visit", "next visit"].into_iter().enumerate() {
        for (place, (what, _, limit)) in WAITED_FOR.into_iter().enumerate() {
            let times = visits.iter().map(|visits| visits[visit][place]).collect();
            bench.note(
                format!("{what}, {name}, {label}"),
                percentile(times, 0.5),
                "ms",
                Some(limit),
            );
        }
    }
}

/// When each was painted.
async fn painted(page: &Page) -> [f64; 2] {
    let both = "return Object.keys(window.painted).length";
    page.wait_until("the cluster is painted", async || {
        page.run(both, vec![]).await == json!(WAITED_FOR.len())
    })
    .await;
    let painted = page.run("return window.painted", vec![]).await;
    WAITED_FOR.map(|(_, element, _)| painted[element].as_f64().unwrap_or(f64::INFINITY))
}
