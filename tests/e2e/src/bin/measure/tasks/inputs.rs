//! Makes the tasks' input files in a temporary folder, and runs the program on them.

use rand::rngs::ChaCha8Rng;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::{env, fs};
use tempfile::{Builder, TempDir};

/// The action that puts the saved bank under load.
pub(super) const LOAD: &str = "load 20/s";

/// The number of seeds that the page's search tries.
const SEARCHED_SEEDS: u64 = 2_000;

const NAMES: [&str; 8] = ["Ana", "Bram", "Chloé", "Dev", "Emeka", "Fay", "Goran", "Hana"];

pub(super) struct Inputs {
    program: PathBuf,
    folder: TempDir,
}

impl Inputs {
    pub(super) fn new(program: &Path) -> Self {
        Self { program: program.to_owned(), folder: TempDir::new().expect("a folder can be made") }
    }

    /// Runs the program to its verdict, which is exit code 1 if it has found a failure.
    pub(super) fn run_program(&self, arguments: &[String]) {
        let mut command = Command::new(&self.program);
        let output = command.args(arguments).stdout(Stdio::null()).output().expect("it starts");
        let has_found = output.status.code() == Some(1) && output.stderr.is_empty();
        assert!(output.status.success() || has_found, "{output:?}");
    }

    /// Writes a new file, and returns its path.
    pub(super) fn write(&self, name: &str, content: impl AsRef<[u8]>) -> String {
        let mut builder = Builder::new();
        let file =
            builder.prefix(name).suffix(".txt").disable_cleanup(true).tempfile_in(&self.folder);
        let path = file.expect("a file can be made").path().to_owned();
        fs::write(&path, content).expect("the file is writable");
        path.display().to_string()
    }

    /// Writes a table of random payments between eight accounts, some of which are refused.
    pub(super) fn payments(&self, count: u64) -> String {
        let mut rng = ChaCha8Rng::seed_from_u64(count);
        let rows = (0..count).map(|_| {
            let [payer, receiver] = NAMES.sample_array(&mut rng).expect("there are two names");
            format!("{payer},{receiver},{}\n", rng.random_range(1..=30))
        });
        self.write("payments", "payer,receiver,amount\n".to_owned() + &rows.collect::<String>())
    }

    /// Writes a scenario with this many requests a second, under hostile chaos.
    pub(super) fn chaos(&self, minutes: u64, rate: u64) -> String {
        let cluster = format!("# Payments in chaos.\ncluster seed={minutes} leader=S1");
        self.write("chaos", format!("{cluster}\nload {rate}/s\nchaos hostile\nrun {minutes}min\n"))
    }

    /// Returns the fragment of a link to a scenario's run.
    pub(super) fn link(&self, scenario: &str) -> String {
        output_of(Command::new(&self.program).args(["run", scenario, "--link"])).trim().to_owned()
    }

    /// Returns a homework link on each line, with the core path and five challenges. Making them takes
    /// the engine, because each student's moves must fit the run.
    pub(super) fn class(&self) -> String {
        printed_by_benchmark("grade", &["--links"])
    }

    /// Writes a log of etcd in which every line is an event.
    pub(super) fn etcd_log(&self, lines: u64) -> String {
        self.write("etcd", printed_by_benchmark("logs", &["--etcd-json", &lines.to_string()]))
    }

    /// Returns the arguments with which `raftbank search` repeats a request of the page's search.
    pub(super) fn search_arguments(&self, request: &str) -> [String; 2] {
        let run: Value = serde_json::from_str(request).expect("the request is a run");
        let first = run["seed"].as_u64().expect("first seeds are small enough for a JSON number");
        [self.write("search", request), format!("--seeds={first}..{}", first + SEARCHED_SEEDS)]
    }
}

/// Returns the input of a native benchmark, which that prints when it is given these arguments.
fn printed_by_benchmark(name: &str, arguments: &[&str]) -> String {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or("cargo".into()));
    cargo.args([
        "bench",
        "--quiet",
        "--profile=release",
        "--package=benches",
        "--bench",
        name,
        "--",
    ]);
    output_of(cargo.args(arguments).current_dir(e2e::repository()))
}

fn output_of(command: &mut Command) -> String {
    let output = command.stderr(Stdio::inherit()).output().expect("the command starts");
    assert!(output.status.success(), "{command:?} has failed");
    String::from_utf8(output.stdout).expect("it prints text")
}
