//! Measures whether memory grows over a day of virtual time.
//!
//! The default five servers run as fast as possible, with one transfer a second if the build
//! supports `load`. After each hour the benchmark collects garbage and records the engine's linear
//! memory (which never shrinks), the used JavaScript heap and the number of DOM nodes. In the first
//! hours the engine is still filling its checkpoint budget, so the growth limit applies to the
//! second half only. The last hour should take no longer than the first.

use crate::{Bench, Limit, run_long_script};
use e2e::Page;
use serde_json::json;
use std::time::Instant;

/// Allowed growth during the second half, in MB. It leaves slack for the allocator.
const GROWTH_LIMIT_MB: f64 = 4.0;

/// Limit for the engine's memory plus the JavaScript heap, in MB.
const TOTAL_LIMIT_MB: f64 = 100.0;

/// Script that keeps the WebAssembly module's exports, whose memory is read later.
const PROBE: &str =
    "addEventListener('TrunkApplicationStarted', ({ detail }) => window.engine = detail.wasm)";

/// Memory in use: the engine and the JavaScript heap in MB, and the number of DOM nodes.
#[derive(Clone, Copy)]
struct MemoryUsage {
    engine: f64,
    heap: f64,
    nodes: f64,
}

pub(crate) fn measure(bench: &mut Bench, hours: u32) {
    let address = bench.address.clone();
    let (samples, load) = bench.in_new_browser(async |page| {
        page.add_init_script(PROBE).await;
        page.go(&address).await;
        page.leader_in_real_time().await;
        page.button("Pause").click().await;
        let load = "try { raftbank.act('load 1/s'); return 'a transfer a second' } catch { return 'no load' }";
        let load = page.run(load, vec![]).await;
        page.devtools("Performance.enable", json!({})).await;

        // Each sample is one virtual hour: its real seconds, and the memory in use after it.
        let mut samples = Vec::new();
        for hour in 1..=hours {
            let started = Instant::now();
            run_long_script(page, "await raftbank.run(3600000)", vec![]).await;
            let took = started.elapsed().as_secs_f64();
            let memory_usage = memory_usage(page).await;
            println!("hour {hour:2}: {took:.0} s, {:.0} MB, {:.1} MB", memory_usage.engine, memory_usage.heap);
            samples.push((took, memory_usage));
        }
        (samples, load)
    });
    let (Some(first), Some(last)) = (samples.first(), samples.last()) else { return };
    let middle = &samples[(samples.len() - 1) / 2];
    let took: f64 = samples.iter().map(|(took, _)| took).sum();
    let label = format!("{hours} h of virtual time, {}", load.as_str().unwrap_or_default());
    bench.record(label, took, "s", None);
    bench.record("the first hour", first.0, "s", None);
    bench.record("the last hour", last.0, "s", None);

    // The limit at the end is the figure at half time, plus the allowed growth.
    let half = samples.len().div_ceil(2);
    for (label, halfway, at_end) in [
        ("engine's memory", middle.1.engine, last.1.engine),
        ("JavaScript's heap", middle.1.heap, last.1.heap),
    ] {
        bench.record(format!("{label} after {half} h"), halfway, "MB", None);
        let limit = Some(Limit::AtMost(halfway + GROWTH_LIMIT_MB));
        bench.record(format!("{label} after {hours} h"), at_end, "MB", limit);
    }
    bench.record(
        "both together",
        last.1.engine + last.1.heap,
        "MB",
        Some(Limit::AtMost(TOTAL_LIMIT_MB)),
    );
    bench.record("nodes after 1 h", first.1.nodes, "", None);
    bench.record(format!("nodes after {hours} h"), last.1.nodes, "", None);
}

async fn memory_usage(page: &Page) -> MemoryUsage {
    page.devtools("HeapProfiler.collectGarbage", json!({})).await;
    let metrics = page.devtools("Performance.getMetrics", json!({})).await;
    let metrics = metrics["metrics"].as_array().cloned().unwrap_or_default();
    let metric = |name: &str| {
        let found = metrics.iter().find(|metric| metric["name"] == name);
        found.and_then(|metric| metric["value"].as_f64()).unwrap_or(0.0)
    };
    let engine = page.run("return window.engine.memory.buffer.byteLength", vec![]).await;
    let megabytes = |bytes: f64| bytes / (1 << 20) as f64;
    MemoryUsage {
        engine: megabytes(engine.as_f64().unwrap_or(0.0)),
        heap: megabytes(metric("JSHeapUsedSize")),
        nodes: metric("Nodes"),
    }
}
