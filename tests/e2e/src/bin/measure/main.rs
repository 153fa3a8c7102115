//! Measures the built page in a browser, and prints the figures beside their limits.
//!
//! `cargo xtask measure` builds the page and runs this. It judges nothing: how fast a machine is,
//! and what else it does meanwhile, is in every figure. Each part says at its head how it measures.

// How long things take is what is measured; no run of the engine depends on it.
#![allow(clippy::disallowed_types)]

mod frames;
mod memory;
mod paint;
mod search;
mod speed;

use clap::Parser;
use e2e::{Browser, Driver, Page};
use raftbank_host::{Server, Site};
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};
use tokio::runtime::{Builder, Runtime};

/// One measured thing.
struct Figure {
    what: String,
    value: f64,
    unit: &'static str,
    /// The most that it should be.
    limit: Option<f64>,
}

/// What measuring needs.
struct Bench {
    runtime: Runtime,
    driver: Driver,
    server: Server,
    figures: Vec<Figure>,
}

impl Bench {
    /// Does something in a browser with a fresh profile that has not opened the page yet.
    fn in_new_browser<T>(&self, work: impl AsyncFnOnce(&Page) -> T) -> T {
        self.runtime.block_on(async {
            let page = Page::open(&self.driver, "about:blank").await;
            let done = work(&page).await;
            page.close().await;
            done
        })
    }

    fn note(
        &mut self,
        what: impl Into<String>,
        value: f64,
        unit: &'static str,
        limit: Option<f64>,
    ) {
        let figure = Figure { what: what.into(), value, unit, limit };
        println!("{}", line(&figure));
        self.figures.push(figure);
    }
}

#[derive(Parser)]
struct Arguments {
    /// The folder of the built page.
    page: PathBuf,
    /// Hours of virtual time for the memory measurement.
    #[arg(default_value_t = 24)]
    hours: u32,
    /// Another build, to compare the speed with.
    #[arg(long)]
    peer: Option<PathBuf>,
    /// The program `raftbank`, to compare the search with.
    #[arg(long, default_value = "target/release/raftbank")]
    native: PathBuf,
    /// How often a failure is searched for each rule.
    #[arg(long, default_value_t = 5)]
    searches: usize,
    #[arg(long, value_parser = ["paint", "speed", "frames", "search", "memory"])]
    only: Vec<String>,
}

fn main() -> Result<(), Box<dyn Error>> {
    let Arguments { page, hours, peer, native, searches, only } = Arguments::parse();
    let runtime = Builder::new_current_thread().enable_all().build()?;
    let (server, peer) = (serve(&page)?, peer.as_deref().map(serve).transpose()?);
    let mut bench =
        Bench { runtime, driver: Driver::start(Browser::Chromium), server, figures: Vec::new() };
    let mut part = |name: &str, measure: &dyn Fn(&mut Bench)| {
        if only.is_empty() || only.iter().any(|it| it == name) {
            measure(&mut bench);
        }
    };
    part("paint", &paint::measure);
    part("speed", &|bench| speed::measure(bench, peer.as_ref()));
    part("frames", &frames::measure);
    part("search", &|bench| search::measure(bench, &native, searches));
    part("memory", &|bench| memory::measure(bench, hours));

    println!("\n{:<62} {:>12}  limit", "all figures", "measured");
    for figure in &bench.figures {
        println!("{}", line(figure));
    }
    Ok(())
}

/// Serves a built page with compression, as a public host does.
fn serve(folder: &Path) -> Result<Server, Box<dyn Error>> {
    let files = fs::read_dir(folder)?
        .map(|entry| entry.and_then(|it| Ok((it.file_name(), fs::read(it.path())?))));
    Ok(Server::local(Site::memory(files.collect::<Result<Vec<_>, _>>()?))?)
}

fn line(figure: &Figure) -> String {
    let Figure { what, value, unit, limit } = figure;
    let limit = limit.map_or(String::new(), |limit| {
        let verdict = if *value <= limit { "" } else { "  OVER" };
        format!("{limit} {unit}{verdict}")
    });
    format!("{what:<62} {:>12}  {limit}", format!("{value:.1} {unit}"))
}

/// The value below which this part of all values lies; 0 of none.
fn percentile(mut values: Vec<f64>, part: f64) -> f64 {
    values.sort_by(f64::total_cmp);
    let last = values.len().saturating_sub(1);
    values.get((last as f64 * part).round() as usize).copied().unwrap_or(0.0)
}
