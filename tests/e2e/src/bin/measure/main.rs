//! Benchmarks the built page in a browser and prints each result next to its limit.
//!
//! `cargo xtask measure` builds the page and runs this program. Exceeding a limit is not an error,
//! because every result depends on the machine's speed and load. Each module's header describes its
//! method.

// This program measures wall-clock time. No simulation depends on it.
#![allow(clippy::disallowed_types)]

mod banks;
mod change;
mod compare;
mod frame_rate;
mod frames;
mod grade;
mod idle;
mod kills;
mod memory;
mod paint;
mod search;
mod speed;
mod steps;

use clap::Parser;
use e2e::{Browser, Driver, Page};
use raftbank_host::{Server, Site};
use serde_json::Value;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tokio::runtime::{Builder, Runtime};

/// One benchmark result.
struct Measurement {
    label: String,
    value: f64,
    unit: &'static str,
    /// The highest acceptable value.
    limit: Option<f64>,
}

/// The browser driver, the server of the page, and the results so far.
struct Bench {
    runtime: Runtime,
    driver: Driver,
    server: Server,
    measurements: Vec<Measurement>,
}

impl Bench {
    /// Runs `work` in a new browser with a fresh profile, starting at `about:blank`.
    fn in_new_browser<T>(&self, work: impl AsyncFnOnce(&Page) -> T) -> T {
        self.runtime.block_on(async {
            let page = Page::open(&self.driver, "about:blank", e2e::Frames::Full).await;
            let result = work(&page).await;
            page.close().await;
            result
        })
    }

    /// Prints a result at once, and keeps it for the final table.
    fn record(
        &mut self,
        label: impl Into<String>,
        value: f64,
        unit: &'static str,
        limit: Option<f64>,
    ) {
        let measurement = Measurement { label: label.into(), value, unit, limit };
        println!("{}", format_row(&measurement));
        self.measurements.push(measurement);
    }
}

#[derive(Parser)]
struct Arguments {
    /// The folder of the built page.
    page: PathBuf,
    /// Hours of virtual time for the memory measurement.
    #[arg(default_value_t = 24)]
    hours: u32,
    /// Another build, to compare loading, speed and frames with.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// The program `raftbank`, to compare the search with.
    #[arg(long, default_value = "target/release/raftbank")]
    native: PathBuf,
    /// Number of failure searches for each rule.
    #[arg(long, default_value_t = 5)]
    searches: usize,
    /// A file with one homework link on each line, to grade instead of the generated class.
    #[arg(long)]
    class: Option<PathBuf>,
    #[arg(long, value_parser = ["paint", "steps", "speed", "frames", "idle", "search", "compare", "change", "grade", "banks", "kills", "memory"])]
    only: Vec<String>,
}

fn main() -> Result<(), Box<dyn Error>> {
    let Arguments { page, hours, peer, native, searches, class, only } = Arguments::parse();
    let runtime = Builder::new_current_thread().enable_all().build()?;
    let server = serve(&page)?;
    let peer = peer.as_deref().map(serve).transpose()?;
    let mut bench = Bench {
        runtime,
        driver: Driver::start(Browser::Chromium),
        server,
        measurements: Vec::new(),
    };

    // Run the chosen benchmarks. Each prints its results as it gets them.
    let mut part = |name: &str, measure: &dyn Fn(&mut Bench)| {
        if only.is_empty() || only.iter().any(|chosen| chosen == name) {
            measure(&mut bench);
        }
    };
    part("paint", &|bench| paint::measure(bench, peer.as_ref()));
    part("steps", &steps::measure);
    part("speed", &|bench| speed::measure(bench, peer.as_ref()));
    part("frames", &|bench| frames::measure(bench, peer.as_ref()));
    part("idle", &idle::measure);
    part("search", &|bench| search::measure(bench, &native, searches));
    part("compare", &compare::measure);
    part("change", &change::measure);
    part("grade", &|bench| grade::measure(bench, class.as_deref()));
    part("banks", &banks::measure);
    part("kills", &kills::measure);
    part("memory", &|bench| memory::measure(bench, hours));

    println!("\n{:<62} {:>12}  limit", "all figures", "measured");
    for measurement in &bench.measurements {
        println!("{}", format_row(measurement));
    }
    Ok(())
}

/// Serves a built page with compression, like a public host.
fn serve(folder: &Path) -> Result<Server, Box<dyn Error>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        // The only folder is the manual, which the page does not load.
        if entry.path().is_file() {
            files.push((entry.file_name(), fs::read(entry.path())?));
        }
    }
    Ok(Server::local(Site::memory(files))?)
}

/// Runs a script that may `await` for longer than the driver waits, by polling for its result.
async fn run_long_script(page: &Page, script: &str, arguments: Vec<Value>) -> Value {
    const TIMEOUT: Duration = Duration::from_secs(600);
    let begin = format!(
        "window.ended = null; (async () => {{ {script} }})().then((result) => ended = [result])"
    );
    page.run(&begin, arguments).await;
    let start = Instant::now();
    loop {
        if let Some(result) = page.run("return window.ended", vec![]).await.get(0) {
            return result.clone();
        }
        assert!(start.elapsed() < TIMEOUT, "this took longer than {TIMEOUT:?}: {script}");
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
}

fn format_row(measurement: &Measurement) -> String {
    let Measurement { label, value, unit, limit } = measurement;
    let limit = limit.map_or(String::new(), |limit| {
        let verdict = if *value <= limit { "" } else { "  OVER" };
        format!("{limit} {unit}{verdict}")
    });
    format!("{label:<62} {:>12}  {limit}", format!("{value:.1} {unit}"))
}

/// Returns the percentile given by `fraction`, from 0 to 1, or 0 if there are no values.
fn percentile(mut values: Vec<f64>, fraction: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    let last = values.len().saturating_sub(1);
    values.get((last as f64 * fraction).round() as usize).copied().unwrap_or(0.0)
}
