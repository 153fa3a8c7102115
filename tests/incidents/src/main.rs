//! `cargo xtask incidents`: stages incidents on real Raft clusters, and grades the log reader.
//!
//! Each `incident` runs on a new `cluster` on 127.0.0.1, which records the `truth` from signals,
//! status requests and writes. `grade` then compares the diagnosis of the logs with that record.

// Real servers run in real time.
#![allow(clippy::disallowed_types)]

mod cluster;
mod error;
mod grade;
mod incident;
mod network;
mod node;
mod probe;
mod product;
mod truth;

use clap::{Parser, ValueEnum};
use error::Result;
use grade::Grade;
use incident::Incident;
use product::Product;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::{fs, thread};

/// Stages incidents on real servers, which must be on PATH, and grades the diagnosis of their logs.
///
/// Fails if any statement is false, or if fewer than four reports in five are right.
#[derive(Parser)]
#[command(bin_name = "cargo xtask incidents")]
struct Options {
    #[arg(default_values = ["etcd", "etcd-text"])]
    products: Vec<Product>,
    /// Stages only this incident. Can be given several times.
    #[arg(long, value_name = "INCIDENT")]
    only: Vec<Incident>,
    /// The folder for each incident's logs and truth.
    #[arg(long, value_name = "FOLDER", default_value = "target/incidents")]
    out: PathBuf,
    /// Grades the incidents in that folder instead of staging new ones.
    #[arg(long)]
    recorded: bool,
    /// The number of clusters that run at once.
    #[arg(long, default_value = "6")]
    jobs: NonZeroUsize,
}

fn main() -> ExitCode {
    let options = Options::parse();
    let incidents =
        if options.only.is_empty() { Incident::value_variants() } else { &options.only };
    let cases: Vec<_> = (options.products.iter())
        .flat_map(|product| incidents.iter().map(|incident| (*product, *incident)))
        .collect();
    let (next, (sender, results)) = (AtomicUsize::new(0), mpsc::channel());
    thread::scope(|scope| {
        for _ in 0..options.jobs.get().min(cases.len()) {
            scope.spawn(|| {
                while let Some(case) = cases.get(next.fetch_add(1, Ordering::Relaxed)) {
                    match run(&options, *case) {
                        Ok(grade) => {
                            println!("{}: {grade}", name(*case));
                            _ = sender.send(grade);
                        }
                        Err(error) => eprintln!("{}: {error}", name(*case)),
                    }
                }
            });
        }
    });
    let grades: Vec<_> = results.try_iter().collect();
    let right = grades.iter().filter(|it| it.is_right()).count();
    let falsehoods: usize = grades.iter().map(|it| it.falsehoods.len()).sum();
    let (total, failed) = (cases.len(), cases.len() - grades.len());
    println!("Right: {right} of {total}. False statements: {falsehoods}. Not graded: {failed}.");
    println!("The logs are in {}.", options.out.display());
    ExitCode::from(u8::from(failed > 0 || falsehoods > 0 || 5 * right < 4 * total))
}

fn run(options: &Options, (product, incident): (Product, Incident)) -> Result<Grade> {
    let folder = options.out.join(name((product, incident)));
    let (logs, record) = (folder.join("logs"), folder.join("truth.json"));
    if !options.recorded {
        fs::create_dir_all(&logs)?;
        // Emptied first, so that a failure leaves no earlier truth beside the new logs.
        let file = fs::File::create(&record)?;
        serde_json::to_writer(file, &incident.stage(product, &logs)?)?;
    }
    Grade::new(product, incident, &serde_json::from_slice(&fs::read(record)?)?, &logs)
}

fn name((product, incident): (Product, Incident)) -> String {
    let values = [product.to_possible_value(), incident.to_possible_value()];
    values.iter().flatten().map(|it| it.get_name()).collect::<Vec<_>>().join("-")
}
