//! `cargo xtask build-times`: times the commands that people wait for, beside another commit.
//!
//! Each command runs in a fresh clone with an empty tool cache, first of the other commit and then
//! of HEAD. Only Trunk is installed beforehand. CPU time is that of the whole machine, which must be
//! idle otherwise, because browsers and background builds are not charged to their parent.

use super::args::BuildTimesOptions;
use super::server::{SERVE, Server, trunk_serve};
use crate::build_env::BuildEnv;
use crate::child::{output_of, run};
use crate::error::{Result, TaskError};
use crate::files::{read_text, temporary_folder, write};
use crate::tools::{Need, provide};
use clap::ValueEnum;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread;
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// The unit of the times in `/proc/stat`.
const TICKS_PER_SECOND: f64 = 100.0;

/// The edits that are timed: a name, the end of a file's path, and a text in it that gets longer.
const EDITS: [(&str, &str, &str); 2] = [
    ("an edit of the page", "/app/about.rs", "under the"),
    ("an edit of the bank", "/src/bank/request.rs", "sender and receiver are"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum Part {
    Serve,
    Trunk,
    Install,
    Test,
    TestAll,
}

/// The name of a figure, and its wall time and CPU time in seconds.
type Timing = (&'static str, f64, f64);

pub(super) fn measure(mut build_env: BuildEnv, options: &BuildTimesOptions) -> Result<()> {
    let parts = if options.only.is_empty() { Part::value_variants() } else { &options.only };
    if parts.contains(&Part::Trunk) {
        provide(&mut build_env, Need::Trunk)?;
    }
    let mut rows = Vec::new();
    for &part in parts {
        let peer = Checkout::of(&build_env, &options.peer)?.time(part)?;
        let own = Checkout::of(&build_env, "HEAD")?.time(part)?;
        rows.extend(peer.into_iter().zip(own));
    }
    println!(
        "\n{:<24}{:>28}{:>28}",
        "seconds", "wall: peer, HEAD, ratio", "CPU: peer, HEAD, ratio"
    );
    for ((name, peer_wall, peer_cpu), (_, wall, cpu)) in rows {
        let pair = |peer: f64, own: f64| format!("{peer:>12.0}{own:>8.0}{:>8.2}", own / peer);
        println!("{name:<24}{}{}", pair(peer_wall, wall), pair(peer_cpu, cpu));
    }
    Ok(())
}

/// A fresh clone, which is removed when it is dropped. It is outside this one, because cargo would
/// otherwise read both configurations.
struct Checkout<'a> {
    build_env: &'a BuildEnv,
    folder: TempDir,
}

impl<'a> Checkout<'a> {
    fn of(build_env: &'a BuildEnv, commit: &str) -> Result<Self> {
        let checkout = Self { build_env, folder: temporary_folder()? };
        run(build_env.command("git").args(["clone", "--quiet", "."]).arg(checkout.root()))?;
        run(checkout.command("git").args(["checkout", "--quiet", "--detach", commit]))?;
        run(checkout.command("cargo").args(["fetch", "--quiet"]))?;
        Ok(checkout)
    }

    fn root(&self) -> PathBuf {
        self.folder.path().join("clone")
    }

    fn command(&self, program: &str) -> Command {
        self.inside(self.build_env.command(program))
    }

    /// Moves a command into this clone, with its own tool cache.
    fn inside(&self, mut command: Command) -> Command {
        command.current_dir(self.root()).env_remove("CARGO_TARGET_DIR");
        command.env("XDG_CACHE_HOME", self.folder.path().join("cache"));
        command
    }

    /// Runs one of the commands in this clone, and returns its figures.
    fn time(&self, part: Part) -> Result<Vec<Timing>> {
        let mut cargo = self.command("cargo");
        match part {
            Part::Serve => self.time_serve(),
            Part::Trunk => {
                let mut trunk = self.inside(trunk_serve(self.build_env)?);
                let timing = timed("trunk serve", || Server::start(&mut trunk).map(drop))?;
                wait_until_idle()?;
                Ok(vec![timing])
            }
            Part::Install => {
                cargo.args(["install", "--locked", "--path", ".", "--features", "page", "--root"]);
                cargo.arg(self.folder.path().join("installed"));
                Ok(vec![timed("install", || run(&mut cargo))?])
            }
            Part::Test => {
                cargo.args(["xtask", "test"]);
                let names = ["test", "its second run"];
                names.into_iter().map(|name| timed(name, || run(&mut cargo))).collect()
            }
            Part::TestAll => {
                // Up to release 0.4.0, the plain command ran everything.
                let has_tiers = read_text(&self.root().join("README.md"))?.contains("test --all");
                cargo.args(["xtask", "test"]).args(has_tiers.then_some("--all"));
                Ok(vec![timed("test --all", || run(&mut cargo))?])
            }
        }
    }

    /// Times the first build of `cargo xtask serve`, and its rebuild after each of the [`EDITS`].
    fn time_serve(&self) -> Result<Vec<Timing>> {
        let mut server = None;
        let mut timings = vec![timed("serve", || {
            server = Some(Server::start(self.command("cargo").arg("xtask").args(SERVE))?);
            Ok(())
        })?];
        let (server, _) = server.expect("it has started");
        for (name, ending, text) in EDITS {
            // A person reads the page before the next edit, so work in the background has ended.
            wait_until_idle()?;
            let files = output_of(self.command("git").arg("ls-files")).unwrap_or_default();
            let file = files.lines().find(|file| file.ends_with(ending)).unwrap_or(ending);
            let file = self.root().join(file);
            let source = read_text(&file)?;
            let edited = source.replace(text, &format!("{text} very"));
            if edited == source {
                return Err(TaskError::MissingText { text, file });
            }
            timings.push(timed(name, || {
                write(&file, edited.as_bytes())?;
                server.wait_for("The page is rebuilt").map(drop)
            })?);
        }
        wait_until_idle()?;
        Ok(timings)
    }
}

fn timed(name: &'static str, work: impl FnOnce() -> Result<()>) -> Result<Timing> {
    let start = Instant::now();
    let cpu_before = cpu_seconds()?;
    work()?;
    let wall = start.elapsed().as_secs_f64();
    let cpu = cpu_seconds()? - cpu_before;
    println!("== {name}: {wall:.1} s, and {cpu:.1} s of CPU time");
    Ok((name, wall, cpu))
}

/// Waits for five seconds in which the machine computes for less than one.
fn wait_until_idle() -> Result<()> {
    loop {
        let before = cpu_seconds()?;
        thread::sleep(Duration::from_secs(5));
        if cpu_seconds()? - before < 1.0 {
            return Ok(());
        }
    }
}

/// Returns the machine's time so far in user mode, at low priority and in the kernel.
fn cpu_seconds() -> Result<f64> {
    let text = read_text(Path::new("/proc/stat"))?;
    let ticks = text.split_whitespace().skip(1).take(3).filter_map(|word| word.parse::<f64>().ok());
    Ok(ticks.sum::<f64>() / TICKS_PER_SECOND)
}
