//! Runs Go. Everything that it builds or records goes into a temporary folder.
//!
//! The files of the student's Raft lab are never changed. Go's flag `-overlay` replaces
//! `labrpc.go`, the course's simulated network, for one build, by a copy with hooks that record
//! each RPC.

use super::LabError;
use super::flags::Flags;
use super::layout::Layout;
use super::transcript::{self, Test};
use crate::commands::test::process::Group;
use crate::support::interrupt::Interrupt;
use raftbank_tester::go_lab::{INSTRUMENTER, RECORDER};
use serde_json::json;
use std::fs::{self, File};
use std::io::{self, BufReader, ErrorKind};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::{Arc, mpsc};
use std::time::Duration;
use std::{env, path, thread};

/// The first version of Go that has `-overlay`.
const MIN_MINOR_VERSION: u32 = 16;

/// The most finished tests that may wait to be checked.
const MAX_WAITING_TESTS: usize = 64;

const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// The polls for which interrupted tests may print their goroutines before they are killed.
const GRACE_POLLS: u32 = 250;

/// Makes `go test` run its test program in another folder.
const EXEC_ELSEWHERE: &str = r#"-exec=/bin/sh -c 'cd "$RAFTBANK_FOLDER" && exec "$@"' sh"#;

/// A shell script that removes a folder when its own input closes, so also after Ctrl-C.
const REMOVE_SCRIPT: &str = r#"read line; rm -rf -- "$0""#;

pub(super) struct Toolchain {
    layout: Layout,
    scratch: Scratch,
}

/// The temporary folder, and the process that runs [`REMOVE_SCRIPT`] on it.
struct Scratch {
    path: PathBuf,
    remover: Child,
}

impl Toolchain {
    /// Writes the overlay: the lab's `labrpc.go` with hooks, and the recorder.
    pub(super) fn prepare(layout: Layout) -> Result<Self, LabError> {
        let scratch = Scratch::new()?;
        let go = || {
            let mut go = scratch.go();
            go.current_dir(&scratch.path).env("GO111MODULE", "off").env("GOFLAGS", "");
            go
        };
        check_version(&String::from_utf8_lossy(&run("version", go().arg("version"))?))?;

        // A Go program reads the lab's `labrpc.go`, and prints it with the hooks added.
        let instrumenter = scratch.write("instrument.go", INSTRUMENTER)?;
        let source = File::open(&layout.labrpc)
            .map_err(|error| LabError::UnknownLabrpc(layout.labrpc.clone(), error.to_string()))?;
        let hooked = run("run", go().arg("run").arg(instrumenter).stdin(source))?;
        if let Some(reason) = String::from_utf8_lossy(&hooked).strip_prefix("unrecognised: ") {
            return Err(LabError::UnknownLabrpc(layout.labrpc, reason.to_owned()));
        }

        // The overlay maps paths in the lab to the files that Go is to read instead.
        let recorder = layout.labrpc.with_file_name("raftbank_recorder.go");
        let overlay = json!({ "Replace": {
            layout.labrpc.to_string_lossy(): scratch.write("labrpc.go", hooked)?.to_string_lossy(),
            recorder.to_string_lossy(): scratch.write("raftbank_recorder.go", RECORDER)?.to_string_lossy(),
        }});
        scratch.write("overlay.json", overlay.to_string())?;
        Ok(Self { layout, scratch })
    }

    /// Runs the tests, and passes each to `finished` as it ends. If Go fails, returns what it
    /// printed outside the tests.
    pub(super) fn test(
        &self,
        flags: &Flags,
        interrupt: Arc<Interrupt>,
        finished: impl FnMut(Test) -> io::Result<()>,
    ) -> Result<Option<String>, LabError> {
        let folder = &self.scratch.path;
        let mut go = self.go("test");
        if let Some(daemon) = &self.layout.daemon {
            go.arg(EXEC_ELSEWHERE).env("RAFTBANK_FOLDER", self.build_daemon(daemon, flags)?);
        }
        go.arg("-overlay").arg(folder.join("overlay.json")).args(flags.with_defaults());

        // Both output streams go into one pipe, which keeps their lines in order.
        let (reader, writer) = io::pipe()?;
        let group = Group::spawn()?;
        go.env("RAFTBANK_RECORDINGS", folder).process_group(group.id());
        let child = go.stdin(Stdio::null()).stdout(writer.try_clone()?).stderr(writer).spawn()?;
        // The command holds the pipe's writing end, which would keep the reader from ever ending.
        drop(go);
        // Servers that outlive a failed test hold the pipe open until their group is killed.
        let waiter = thread::spawn(move || wait(child, group, &interrupt));
        // The pipe is read while a test is being checked, since a full pipe would stall the next.
        let (sender, tests) = mpsc::sync_channel(MAX_WAITING_TESTS);
        let folder = folder.clone();
        let splitter = thread::spawn(move || {
            transcript::split(BufReader::new(reader), &folder, |test| _ = sender.send(test))
        });
        tests.into_iter().try_for_each(finished)?;
        let rest = splitter.join().expect("splitting lines does not panic")?;
        let status = waiter.join().expect("waiting does not panic")?;
        if let Some(error) = rest.lines().find_map(|line| line.split_once("raftbank_recorder.go:"))
        {
            let reason = format!("the recorder does not compile with it ({})", error.1);
            return Err(LabError::UnknownLabrpc(self.layout.labrpc.clone(), reason));
        }
        Ok((!status.success()).then(|| rest.trim_end().to_owned()))
    }

    /// Builds the servers' program, as the course's Makefile does. The tests look for it in
    /// `src/main` above their current folder, so this returns a folder for them to run in.
    fn build_daemon(&self, source: &Path, flags: &Flags) -> Result<PathBuf, LabError> {
        let program =
            self.scratch.path.join("src/main").join(source.file_stem().unwrap_or_default());
        run("build", self.go("build").args(flags.race()).arg("-o").arg(program).arg(source))?;
        let folder = self.scratch.path.join("src/raft1");
        fs::create_dir_all(&folder)?;
        Ok(folder)
    }

    fn go(&self, subcommand: &str) -> Command {
        let Layout { package, environment, .. } = &self.layout;
        let mut go = self.scratch.go();
        // Go prefers PWD to the real path, and the overlay does not apply through a symbolic link.
        go.arg(subcommand).current_dir(package).env("PWD", package);
        go.envs(environment.iter().cloned());
        go
    }
}

fn run(name: &'static str, go: &mut Command) -> Result<Vec<u8>, LabError> {
    match go.output() {
        Ok(output) if output.status.success() => Ok(output.stdout),
        Ok(output) => {
            Err(LabError::Go(name, String::from_utf8_lossy(&output.stderr).trim_end().to_owned()))
        }
        Err(error) if error.kind() == ErrorKind::NotFound => Err(LabError::NoGo),
        Err(error) => Err(LabError::Go(name, error.to_string())),
    }
}

fn check_version(output: &str) -> Result<(), LabError> {
    let version = output.split(' ').find(|word| word.starts_with("go1.")).unwrap_or_default();
    match version.split('.').nth(1).map(str::parse) {
        Some(Ok(..MIN_MINOR_VERSION)) => Err(LabError::OldGo(version.to_owned())),
        _ => Ok(()),
    }
}

impl Scratch {
    fn new() -> io::Result<Self> {
        let folder = tempfile::Builder::new()
            .prefix("raftbank-")
            .tempdir_in(path::absolute(env::temp_dir())?)?;
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", REMOVE_SCRIPT]).arg(folder.path()).process_group(0);
        let remover =
            shell.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null()).spawn()?;
        Ok(Self { path: folder.keep(), remover })
    }

    /// Returns a `go` command with an absolute `TMPDIR`. Go runs in other folders, where a relative
    /// `TMPDIR` would name something else.
    fn go(&self) -> Command {
        let mut go = Command::new("go");
        go.env("TMPDIR", self.path.parent().unwrap_or(&self.path));
        go
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) -> io::Result<PathBuf> {
        let path = self.path.join(name);
        fs::write(&path, content).map(|()| path)
    }
}

impl Drop for Scratch {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.path);
        // Waiting closes the remover's input.
        let _ = self.remover.wait();
    }
}

/// Waits for the tests, and then kills the rest of their group. Ctrl-C is passed on to them, so that
/// what they have recorded can still be reported.
fn wait(mut child: Child, group: Group, interrupt: &Interrupt) -> io::Result<ExitStatus> {
    let mut polls = 0;
    while child.try_wait()?.is_none() && polls < GRACE_POLLS {
        if interrupt.has_come() {
            if polls == 0 {
                group.interrupt();
            }
            polls += 1;
        }
        thread::sleep(POLL_INTERVAL);
    }
    drop(group);
    child.wait()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_go_without_overlays_is_refused() {
        for (version, is_ok) in
            [("go1.15.8", false), ("go1.9", false), ("go1.16", true), ("go1.27rc1", true)]
        {
            assert_eq!(check_version(&format!("go version {version} linux/amd64")).is_ok(), is_ok);
        }
    }
}
