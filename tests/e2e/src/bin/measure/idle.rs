//! Measures what a visible tab costs while nobody touches it, and how soon it wakes.
//!
//! The default bank plays at Auto speed. The figures are Chromium's counters of CPU time, for the
//! page's main thread and for its whole renderer process, so a busy machine does not raise them.
//! Every call of `window.raftbank` wakes the page, so none is made during the minute.

use crate::{Bench, Limit};
use e2e::Page;
use serde_json::json;
use std::time::Duration;
use tokio::time::sleep;

/// Limit for a resting tab, in percent of one core.
const LIMIT_PERCENT: f64 = 2.0;

/// Duration of each sample.
const SAMPLE: Duration = Duration::from_secs(10);

/// Time from the first commit until the bank should rest: a minute, after the followers have heard
/// of that commit.
const UNTIL_REST: Duration = Duration::from_secs(65);

/// Script that records the start of each of the page's frames, and of each of the browser's after a
/// move of the pointer.
const PROBE: &str = "
    const ask = window.requestAnimationFrame.bind(window);
    window.frameTimes = [];
    window.requestAnimationFrame = (work) =>
      ask((at) => { frameTimes.push(at); work(at); });
    window.framesSinceMove = [];
    const count = () => ask((at) => { framesSinceMove.push(at); count(); });
    addEventListener('pointermove', count, { capture: true, once: true });";

/// Script that returns how many of those frames the page let pass, once it has drawn one.
const MISSED_FRAMES: &str = "
    const missed = framesSinceMove.findIndex((at) => frameTimes.includes(at));
    return missed < 0 ? null : missed";

/// The cost of a tab during one sample.
struct Usage {
    main_thread_percent: f64,
    renderer_percent: f64,
    frames: f64,
}

/// Chromium's counters, in seconds.
struct Counters {
    wall_clock: f64,
    main_thread: f64,
    renderer: f64,
}

/// Measures a bank in its first minute, in which it draws its heartbeats.
pub(crate) fn measure_calm(bench: &mut Bench) {
    let usage = bench.in_new_browser(async |page| {
        start(page, &bench.address).await;
        sample(page).await
    });
    usage.record(bench, "in its first minute", Limit::Peer);
}

/// Measures a bank that rests, and wakes it.
pub(crate) fn measure_rest(bench: &mut Bench) {
    let (usage, missed_frames) = bench.in_new_browser(async |page| {
        start(page, &bench.address).await;
        sleep(UNTIL_REST).await;
        (sample(page).await, wake(page).await)
    });
    usage.record(bench, "after a minute", Limit::AtMost(LIMIT_PERCENT));
    let label = "frames missed after a move of the pointer";
    bench.record(label, missed_frames, "", Some(Limit::AtMost(1.0)));
}

impl Usage {
    fn record(&self, bench: &mut Bench, when: &str, limit: Limit) {
        let label = format!("an idle tab {when}, of one core: main thread");
        bench.record(label, self.main_thread_percent, "%", Some(limit));
        bench.record("       the renderer process", self.renderer_percent, "%", Some(limit));
        bench.record("       frames a second", self.frames / SAMPLE.as_secs_f64(), "/s", None);
    }
}

/// Opens the page, and waits for its first block.
async fn start(page: &Page, address: &str) {
    page.add_init_script(PROBE).await;
    page.go(address).await;
    page.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" })).await;
    page.wait_patiently("a block is committed", async || page.commit_index().await > 0).await;
}

async fn sample(page: &Page) -> Usage {
    page.run("frameTimes.length = 0", vec![]).await;
    let before = counters(page).await;
    sleep(SAMPLE).await;
    let after = counters(page).await;
    let frames = page.run("return frameTimes.length", vec![]).await;
    let percent = |cpu_seconds: f64| 100.0 * cpu_seconds / (after.wall_clock - before.wall_clock);
    Usage {
        main_thread_percent: percent(after.main_thread - before.main_thread),
        renderer_percent: percent(after.renderer - before.renderer),
        frames: frames.as_f64().expect("a length is a number"),
    }
}

async fn counters(page: &Page) -> Counters {
    let reply = page.devtools("Performance.getMetrics", json!({})).await;
    let metrics = reply["metrics"].as_array().expect("Chromium lists its metrics");
    let seconds = |name: &str| {
        let metric = metrics.iter().find(|metric| metric["name"] == name);
        metric.and_then(|metric| metric["value"].as_f64()).expect("Chromium has this metric")
    };
    Counters {
        wall_clock: seconds("Timestamp"),
        main_thread: seconds("TaskDuration"),
        renderer: seconds("ProcessTime"),
    }
}

/// Moves the pointer, and returns the number of frames that pass before the page draws again.
async fn wake(page: &Page) -> f64 {
    let event = json!({ "type": "mouseMoved", "x": 600, "y": 300 });
    page.devtools("Input.dispatchMouseEvent", event).await;
    page.wait_for("the page draws again", async || page.run(MISSED_FRAMES, vec![]).await.as_f64())
        .await
}
