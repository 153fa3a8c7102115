//! Measures the cost of a frame: script, style and layout.
//!
//! The page is measured alone, and with each workspace view beside the next one, at 1/50 speed and
//! in real time.
//! In real time the engine has fifty times as much work, and nearly everything on the page changes
//! with each render.
//!
//! The page does its work in animation frame callbacks and renders its components in the microtasks
//! that follow. The probe brackets both. Its first callback records the start time. Its second runs
//! after the page's microtasks, reads the document's height to force pending style and layout, and
//! records the end time.
//!
//! For comparison, the report adds Chromium's own script, style and layout counters, divided by the
//! number of frames. Those are CPU time, so unlike the probe's wall-clock time they do not grow on
//! a busy machine.

use crate::{Bench, Limit, percentile};
use e2e::Page;
use serde_json::{Value, json};
use std::time::Duration;

/// Minimum number of messages in flight before measuring starts.
const IN_FLIGHT: u64 = 200;

/// Duration of each measurement.
const SECONDS: u64 = 8;

/// The views of the workspace, each with its tab's id, which earlier builds have too.
const VIEWS: [(&str, &str); 9] = [
    ("Logs", "ledger"),
    ("Chain", "chain"),
    ("Follow", "follow"),
    ("Space-time", "spacetime"),
    ("History", "history"),
    ("Charts", "charts"),
    ("Links", "links"),
    ("Events", "log"),
    ("Safety", "safety"),
];

/// Window size that fits two views side by side.
const WINDOW: (u32, u32) = (1920, 1080);

/// Script that adds the milliseconds of each frame to `window.spent`.
const PROBE: &str = "
    const ask = window.requestAnimationFrame.bind(window);
    window.spent = [];
    window.requestAnimationFrame = (work) => {
      let start;
      const id = ask((at) => { start = performance.now(); work(at); });
      ask(() => {
        if (start === undefined) return;
        void document.documentElement.scrollHeight;
        window.spent.push(performance.now() - start);
      });
      return id;
    };";

/// Script that starts nine servers with long delays, so that many messages are in flight. The
/// timeouts and balances are raised to match.
const CLUSTER: &str = "
    const run = raftbank.export();
    Object.assign(run, { actions: [], steps: 0, until: 0, disks: undefined, seal: undefined });
    Object.assign(run.config, { servers: 9, opening_balance: 1000000, block_capacity: 32,
      heartbeat_interval: 60000, election_timeout_min: 3000000, election_timeout_max: 6000000,
      client_timeout: 5000000, attempts_per_second: 1000000 });
    Object.assign(run.config.network, { delay_min: 400000, delay_max: 800000 });
    return raftbank.load(JSON.parse(JSON.stringify(run))).then(() => raftbank.run(20000)).then(() => null)";

/// Script that generates 60 transfers per virtual second. It uses the `load` action if the build
/// has one, and a timer otherwise.
const LOAD: &str = "
    try { raftbank.act('load 60/s'); return 'an action'; } catch {}
    const names = raftbank.state().clients.map((it) => it.name);
    let due = raftbank.state().now_ms, count = 0;
    setInterval(() => {
      const now = raftbank.state().now_ms;
      for (due = Math.max(due, now - 1000); due < now; due += 1000 / 60) {
        const [from, to] = [names[count % names.length], names[++count % names.length]];
        try { raftbank.act(`${from}: transfer ${to} 1`); } catch {}
      }
    }, 50);
    return 'a script'";

/// Measures the page at each speed, and with each pair of views.
pub(crate) fn measure(bench: &mut Bench) {
    let mut samples = Vec::new();
    bench.in_new_browser(async |page| {
        // Start a large cluster under load, and let the network fill with messages.
        page.add_init_script(PROBE).await;
        page.resize(WINDOW.0, WINDOW.1).await;
        page.go(&bench.address).await;
        page.set_real_time_speed().await;
        page.run(CLUSTER, vec![]).await;
        let load = page.run(LOAD, vec![]).await;
        page.button("Play").click().await;
        page.wait_until("enough is in flight", async || in_flight(page).await >= IN_FLIGHT).await;
        println!("9 servers, load from {load}, {} messages in flight", in_flight(page).await);
        // Count CPU time, which other processes do not affect.
        let time = json!({ "timeDomain": "threadTicks" });
        page.devtools("Performance.enable", time).await;
        for speed in ["1/50 speed", "1× speed"] {
            page.find("combobox", "Speed").choose(speed).await;
            samples.push((format!("{speed}, without the workspace"), sample_frames(page).await));
            page.open_tab("Chain").await;
            open_view(page, VIEWS[0].1).await;
            for [(earlier, _), (later, id)] in VIEWS.array_windows() {
                // The previous view stays open.
                open_view(page, id).await;
                let label = format!("{speed}, {earlier} and {later}");
                samples.push((label, sample_frames(page).await));
            }
            page.type_keys("w").await;
        }
    });
    for (label, (frames, cpu_seconds, messages)) in samples {
        let count = frames.len();
        let label = format!("frame, 95th percentile: {label} ({messages} in flight)");
        bench.record(label, percentile(frames.clone(), 0.95), "ms", Some(Limit::Peer));
        bench.record(format!("       median of {count}"), percentile(frames, 0.5), "ms", None);
        bench.record(
            "       mean of the processor's time",
            cpu_seconds * 1000.0 / count.max(1) as f64,
            "ms",
            None,
        );
    }
}

async fn open_view(page: &Page, id: &str) {
    page.run("document.getElementById(`tab-${arguments[0]}`).click()", vec![id.into()]).await;
}

async fn in_flight(page: &Page) -> u64 {
    page.state().await["channel"]["in_flight"].as_u64().unwrap_or(0)
}

/// Returns the duration of each frame over [`SECONDS`], Chromium's CPU time for the same period,
/// and the number of messages in flight.
async fn sample_frames(page: &Page) -> (Vec<f64>, f64, u64) {
    // Skip the first frames after a change, which are not typical.
    tokio::time::sleep(Duration::from_secs(1)).await;
    let before = cpu_seconds(page).await;
    page.run("window.spent.length = 0", vec![]).await;
    tokio::time::sleep(Duration::from_secs(SECONDS)).await;
    let spent = page.run("return window.spent", vec![]).await;
    let after = cpu_seconds(page).await;
    let frames = spent.as_array().into_iter().flatten().filter_map(Value::as_f64).collect();
    (frames, after - before, in_flight(page).await)
}

/// Returns the seconds that Chromium has spent on script, style and layout so far.
async fn cpu_seconds(page: &Page) -> f64 {
    let metrics = page.devtools("Performance.getMetrics", json!({})).await;
    let metrics = metrics["metrics"].as_array().cloned().unwrap_or_default();
    let parts = ["ScriptDuration", "RecalcStyleDuration", "LayoutDuration"];
    let durations =
        metrics.iter().filter(|metric| parts.iter().any(|part| metric["name"] == *part));
    durations.filter_map(|metric| metric["value"].as_f64()).sum()
}
