//! `cargo xtask incidents`: stages incidents on real Raft clusters, and grades the log reader.
//!
//! Each `incident` runs on a new `cluster` on 127.0.0.1, which records the `truth` from signals,
//! status requests and writes. `grade` then compares the diagnosis of the logs with that record.
//! A `recording` keeps the logs and the truth, so that they can be graded without the servers.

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
mod recording;
mod truth;

use clap::{Parser, ValueEnum};
use error::{Error, Result};
use grade::Grade;
use incident::Incident;
use product::Product;
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};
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
    /// Takes the recorded incidents from this archive, such as tests/incidents/etcd.tar.gz.
    #[arg(long, value_name = "FILE", requires = "recorded", conflicts_with = "out")]
    archive: Option<PathBuf>,
    /// Packs the incidents into such an archive, if all of them could be graded.
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    /// The number of reports that must be right, instead of four in five.
    #[arg(long, value_name = "NUMBER")]
    min_right: Option<usize>,
    /// The distance between the cuts at which excerpts of the logs begin and end.
    #[arg(long, value_name = "LINES", default_value = "11")]
    cut_every: NonZeroUsize,
    /// The number of clusters that run at once.
    #[arg(long, default_value = "6")]
    jobs: NonZeroUsize,
}

type Case = (Product, Incident);

fn main() -> ExitCode {
    match run(&Options::parse()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

/// Grades the chosen incidents, and returns whether the log reader passed.
fn run(options: &Options) -> Result<bool> {
    // Each chosen incident is a case for each chosen product.
    let incidents =
        if options.only.is_empty() { Incident::value_variants() } else { &options.only };
    let cases: Vec<Case> = (options.products.iter())
        .flat_map(|product| incidents.iter().map(|incident| (*product, *incident)))
        .collect();
    if !options.recorded {
        options.products.iter().try_for_each(|product| product.check_version())?;
    }

    // An archive is graded in a temporary folder, which takes the place of `--out`.
    let unpack = |archive: &PathBuf| {
        recording::unpack(archive).map_err(|error| Error::Unpack(archive.clone(), error))
    };
    let unpacked = options.archive.as_ref().map(unpack).transpose()?;
    let out = unpacked.as_ref().map_or(options.out.as_path(), |folder| folder.path()).to_owned();

    // A pass needs every case graded, no false statement, and enough right reports.
    let grades = grade_all(options, &out, &cases);
    let right = grades.iter().filter(|grade| grade.is_right()).count();
    let falsehoods: usize = grades.iter().map(|grade| grade.falsehoods.len()).sum();
    let total = cases.len();
    let failed = total - grades.len();
    let reports: usize = grades.iter().map(|grade| grade.reports).sum();
    println!("Reports on whole, altered and cut logs: {reports}.");
    println!("Right: {right} of {total}. False statements: {falsehoods}. Not graded: {failed}.");
    let min_right = options.min_right.unwrap_or((4 * total).div_ceil(5));
    if right < min_right {
        println!("At least {min_right} must be right.");
    }
    let passed = failed == 0 && falsehoods == 0 && right >= min_right;

    // Only a complete set of incidents is worth recording.
    if let Some(archive) = &options.save {
        if failed == 0 {
            let names: Vec<_> = cases.iter().copied().map(name).collect();
            let packed = recording::pack(&out, &names, archive);
            packed.map_err(|error| Error::Save(archive.clone(), error))?;
            println!("The recording is in {}.", archive.display());
        } else {
            println!("{} was not written, because an incident is missing.", archive.display());
        }
    }
    match unpacked {
        // An archive's files are kept only if there is a failure to look into.
        Some(_) if passed => {}
        Some(folder) => println!("The logs are in {}.", folder.keep().display()),
        None => println!("The logs are in {}.", out.display()),
    }
    Ok(passed)
}

/// Prints each case's grade or error, and returns the grades.
fn grade_all(options: &Options, out: &Path, cases: &[Case]) -> Vec<Grade> {
    // Each thread takes the next case that no other has taken.
    let next = AtomicUsize::new(0);
    let (sender, results) = mpsc::channel();
    thread::scope(|scope| {
        for _ in 0..options.jobs.get().min(cases.len()) {
            scope.spawn(|| {
                while let Some(case) = cases.get(next.fetch_add(1, Ordering::Relaxed)) {
                    match grade_one(options, out, *case) {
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
    results.try_iter().collect()
}

/// Stages a case unless it is recorded, and grades it.
fn grade_one(options: &Options, out: &Path, (product, incident): Case) -> Result<Grade> {
    let folder = out.join(name((product, incident)));
    let logs = folder.join(recording::LOGS);
    let record = folder.join(recording::TRUTH);
    if !options.recorded {
        fs::create_dir_all(&logs)?;
        // Emptied first, so that a failure leaves no earlier truth beside the new logs.
        let file = fs::File::create(&record)?;
        serde_json::to_writer(file, &incident.stage(product, &logs)?)?;
    }
    let truth = serde_json::from_slice(&fs::read(record)?)?;
    Grade::new(product, incident, &truth, &logs, options.cut_every)
}

/// Returns the name of a case's folder, such as `etcd-kill-leader`.
fn name((product, incident): Case) -> String {
    let values = [product.to_possible_value(), incident.to_possible_value()];
    values.iter().flatten().map(|value| value.get_name()).collect::<Vec<_>>().join("-")
}
