//! Measures what a visible tab costs while nobody touches it, and how soon it wakes.
//!
//! The default bank plays at Auto speed. The figures are Chromium's counters of CPU time, for the
//! page's main thread and for its whole renderer process, so a busy machine does not raise them.
//! Every call of `window.raftbank` wakes the page, so none is made during the minute.

use crate::Bench;
use e2e::Page;
use serde_json::json;
use std::time::Duration;
use tokio::time::sleep;

/// Limit for a resting tab, in percent of one core.
const LIMIT_PERCENT: f64 = 2.0;

/// Limit for the time from an input to the next frame: one frame at 60 a second.
const WAKE_LIMIT_MS: f64 = 17.0;

/// Duration of each sample.
const SAMPLE: Duration = Duration::from_secs(10);

/// Time from the first commit until the bank should rest: a minute, after the followers have heard
/// of that commit.
const UNTIL_REST: Duration = Duration::from_secs(65);

/// Script that records the start of each of the page's frames, and the first move of the pointer.
const PROBE: &str = "
    const ask = window.requestAnimationFrame.bind(window);
    window.frameTimes = [];
    window.requestAnimationFrame = (work) =>
      ask((at) => { frameTimes.push(performance.now()); work(at); });
    addEventListener('pointermove', () => (window.movedAt ??= performance.now()), true);";

/// Script that returns the time from that move to the next frame, once there has been one.
const WAKE_TIME: &str = "
    const next = frameTimes.find((time) => time >= window.movedAt);
    return next === undefined ? null : next - movedAt";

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

pub fn measure(bench: &mut Bench) {
    let address = bench.server.address().to_owned();
    let (awake, resting, wake_ms) = bench.in_new_browser(async |page| {
        page.add_init_script(PROBE).await;
        page.go(&address).await;
        page.devtools("Performance.enable", json!({ "timeDomain": "threadTicks" })).await;
        page.wait_patiently("a block is committed", async || page.commit_index().await > 0).await;
        let awake = sample(page).await;
        sleep(UNTIL_REST - SAMPLE).await;
        (awake, sample(page).await, wake(page).await)
    });
    for (when, usage, limit) in
        [("in its first minute", awake, None), ("after a minute", resting, Some(LIMIT_PERCENT))]
    {
        let label = format!("an idle tab {when}, of one core: main thread");
        bench.record(label, usage.main_thread_percent, "%", limit);
        bench.record("       the renderer process", usage.renderer_percent, "%", limit);
        bench.record("       frames a second", usage.frames / SAMPLE.as_secs_f64(), "/s", None);
    }
    bench.record(
        "from a move of the pointer to the next frame",
        wake_ms,
        "ms",
        Some(WAKE_LIMIT_MS),
    );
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

/// Moves the pointer, and returns the milliseconds until the page's next frame.
async fn wake(page: &Page) -> f64 {
    page.run("window.movedAt = undefined", vec![]).await;
    let event = json!({ "type": "mouseMoved", "x": 600, "y": 300 });
    page.devtools("Input.dispatchMouseEvent", event).await;
    page.wait_for("the page draws again", async || page.run(WAKE_TIME, vec![]).await.as_f64()).await
}
