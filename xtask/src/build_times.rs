//! `cargo xtask build-times`: times the commands that people wait for, beside another commit.
//!
//! Each command runs in a fresh clone, first of the other commit and then of HEAD. `serve` and
//! `install` also get an empty tool cache. CPU time is that of the whole machine, which must be
//! idle otherwise, because browsers and background builds are not charged to their parent.

use crate::args::BuildTimesOptions;
use crate::build_env::BuildEnv;
use crate::child::{output_of, run};
use crate::error::{Result, TaskError, cannot};
use clap::ValueEnum;
use std::io::{BufRead, BufReader, Lines};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

/// The unit of the times in `/proc/stat`.
const TICKS_PER_SECOND: f64 = 100.0;

/// The edits that are timed: a name, the end of a file's path, and a text in it that gets longer.
const EDITS: [(&str, &str, &str); 2] = [
    ("an edit of the page", "/app/about.rs", "under the"),
    ("an edit of the bank", "/src/bank/request.rs", "sender and receiver are"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Part {
    Serve,
    Install,
    Test,
}

/// The name of a figure, and its wall time and CPU time in seconds.
type Timing = (&'static str, f64, f64);

pub fn measure(build_env: &BuildEnv, options: &BuildTimesOptions) -> Result<()> {
    let parts = if options.only.is_empty() { Part::value_variants() } else { &options.only };
    let mut rows = Vec::new();
    for &part in parts {
        let peer = Checkout::of(build_env, &options.peer)?.time(part)?;
        let own = Checkout::of(build_env, "HEAD")?.time(part)?;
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
    folder: PathBuf,
}

impl<'a> Checkout<'a> {
    fn of(build_env: &'a BuildEnv, commit: &str) -> Result<Self> {
        let folder = env::temp_dir().join(format!("raftbank-times-{}", std::process::id()));
        let checkout = Self { build_env, folder };
        run(build_env.command("git").args(["clone", "--quiet", "."]).arg(checkout.root()))?;
        run(checkout.command("git").args(["checkout", "--quiet", "--detach", commit]))?;
        run(checkout.command("cargo").args(["fetch", "--quiet"]))?;
        Ok(checkout)
    }

    fn root(&self) -> PathBuf {
        self.folder.join("clone")
    }

    fn command(&self, program: &str) -> Command {
        let mut command = self.build_env.command(program);
        command.current_dir(self.root()).env_remove("CARGO_TARGET_DIR");
        command
    }

    fn cargo_without_tools(&self) -> Command {
        let mut command = self.command("cargo");
        command.env("XDG_CACHE_HOME", self.folder.join("cache"));
        command
    }

    fn time(&self, part: Part) -> Result<Vec<Timing>> {
        let timing = match part {
            Part::Serve => return self.time_serve(),
            Part::Install => {
                let mut install = self.cargo_without_tools();
                install.args(["install", "--locked", "--path", ".", "--features", "page"]);
                install.arg("--root").arg(self.folder.join("installed"));
                timed("install", || run(&mut install))?
            }
            Part::Test => timed("test", || run(self.command("cargo").args(["xtask", "test"])))?,
        };
        Ok(vec![timing])
    }

    fn time_serve(&self) -> Result<Vec<Timing>> {
        let mut serve = self.cargo_without_tools();
        let mut server = Server::start(serve.args(["xtask", "serve", "--no-open", "--port", "0"]))?;
        let mut timings = vec![timed("serve", || server.wait_for("The page is at"))?];
        for (name, ending, text) in EDITS {
            // A person reads the page before the next edit, so work in the background has ended.
            wait_until_idle()?;
            let files = output_of(self.command("git").arg("ls-files")).unwrap_or_default();
            let file = files.lines().find(|file| file.ends_with(ending)).unwrap_or(ending);
            let file = self.root().join(file);
            let source = fs::read_to_string(&file).map_err(cannot("read", &file))?;
            let edited = source.replace(text, &format!("{text} very"));
            if edited == source {
                return Err(TaskError::MissingText { text, file });
            }
            timings.push(timed(name, || {
                fs::write(&file, edited).map_err(cannot("write", &file))?;
                server.wait_for("The page is rebuilt")
            })?);
        }
        wait_until_idle()?;
        Ok(timings)
    }
}

impl Drop for Checkout<'_> {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// A running `cargo xtask serve`, which is stopped when it is dropped.
struct Server {
    process: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl Server {
    fn start(command: &mut Command) -> Result<Self> {
        let failed = |source| TaskError::Spawn { command: "cargo xtask serve".into(), source };
        let mut process = command.stdout(Stdio::piped()).spawn().map_err(failed)?;
        let output = BufReader::new(process.stdout.take().expect("its output is piped")).lines();
        Ok(Self { process, output })
    }

    fn wait_for(&mut self, start: &'static str) -> Result<()> {
        let lines = self.output.by_ref().map_while(Result::ok).inspect(|line| println!("{line}"));
        let mut until_failure = lines.take_while(|line| !line.contains("previous build"));
        let found = until_failure.find(|line| line.starts_with(start));
        found.map(drop).ok_or(TaskError::ServeFailed(start))
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn timed(name: &'static str, work: impl FnOnce() -> Result<()>) -> Result<Timing> {
    let (start, cpu_before) = (Instant::now(), cpu_seconds()?);
    work()?;
    let (wall, cpu) = (start.elapsed().as_secs_f64(), cpu_seconds()? - cpu_before);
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
    let file = Path::new("/proc/stat");
    let text = fs::read_to_string(file).map_err(cannot("read", file))?;
    let ticks = text.split_whitespace().skip(1).take(3).filter_map(|word| word.parse::<f64>().ok());
    Ok(ticks.sum::<f64>() / TICKS_PER_SECOND)
}
