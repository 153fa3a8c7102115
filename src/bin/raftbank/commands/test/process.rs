//! A node's process and its three pipes. Only [`exchange`] blocks, and every buffer is bounded.
//!
//! "Notes" are the lines that a node prints on its standard error.

use super::program::Program;
use crate::support::terminal::errln;
use raftbank_tester::{MAX_LINE_BYTES, Node, NodeFailure, RunError, excerpt};
use rustix::event::{PollFd, PollFlags, Timespec, poll};
use rustix::io::{Errno, ioctl_fionbio};
use rustix::process::{Pid, Signal, kill_process_group};
use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, ErrorKind, Read, Write};
use std::os::fd::OwnedFd;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, Stdio};
use std::time::Duration;
use std::{env, thread};

pub(super) const INIT_TIMEOUT: Duration = Duration::from_secs(10);

/// A shell script that leads the node's process group, and kills the group when its own input
/// closes. That happens however this program ends, even by SIGKILL.
const GUARD_SCRIPT: &str = "trap '' INT; read line; kill -KILL 0";

/// The capacity of a pipe.
const READ_BYTES: usize = 64 << 10;

/// Input for a node that does not read is dropped beyond this, as a network would.
const MAX_UNREAD_INPUT_BYTES: usize = 2 * MAX_LINE_BYTES;

/// Limits for standard error: the longest line, the most lines between two reads, and the lines
/// kept for a report.
const MAX_NOTE_BYTES: usize = 4 << 10;
const MAX_NEW_NOTES: usize = 10_000;
const LAST_NOTES: usize = 12;

/// The time allowed for a node to exit after it has closed its output.
const EXIT_POLLS: u32 = 100;
const EXIT_POLL_INTERVAL: Duration = Duration::from_millis(5);

pub(super) struct Process {
    node: Node,
    child: Child,
    _group: Group,
    stdin: File,
    unwritten: VecDeque<u8>,
    stdout: Pipe,
    stderr: Pipe,
    logs_stderr: bool,
    new_notes: Vec<String>,
    last_notes: VecDeque<String>,
}

/// A process group that is killed when this value is dropped, or this program ends.
pub(super) struct Group(Child);

/// One output stream of a node, with the bytes that have been read but not yet taken as lines.
struct Pipe {
    /// `None` once it has ended.
    file: Option<File>,
    bytes: Vec<u8>,
    /// The start of the next line, and the offset up to which no line feed was found.
    start: usize,
    searched: usize,
    chunk: Box<[u8]>,
}

/// Waits until a pipe of one of these processes is ready, and reads or writes it once.
pub(super) fn exchange(processes: &mut [Process], timeout: Duration) -> io::Result<()> {
    // `owners` has the process and the stream of each descriptor: 0 for its input, 1 for its output
    // and 2 for its notes. An input is watched only while something waits to be written.
    let mut fds = Vec::with_capacity(3 * processes.len());
    let mut owners = Vec::with_capacity(fds.capacity());
    for (position, process) in processes.iter().enumerate() {
        let stdin = (!process.unwritten.is_empty()).then_some(&process.stdin);
        let files = [stdin, process.stdout.file.as_ref(), process.stderr.file.as_ref()];
        for (stream, file) in files.into_iter().enumerate() {
            let flags = if stream == 0 { PollFlags::OUT } else { PollFlags::IN };
            fds.extend(file.map(|file| PollFd::new(file, flags)));
            owners.extend(file.map(|_| (position, stream)));
        }
    }
    match poll(&mut fds, Timespec::try_from(timeout).ok().as_ref()) {
        Ok(_) | Err(Errno::INTR) => {}
        Err(error) => return Err(error.into()),
    }

    // Each pipe that is ready gets one read or write, so that no node can starve the others.
    let mut is_ready = fds.iter().map(|fd| !fd.revents().is_empty());
    owners.retain(|_| is_ready.next() == Some(true));
    for (position, stream) in owners {
        let process = &mut processes[position];
        match stream {
            0 => process.flush(),
            1 => process.stdout.fill()?,
            _ => process.read_notes()?,
        }
    }
    Ok(())
}

impl Process {
    pub(super) fn spawn(
        node: Node,
        Program { command, logs_stderr, .. }: Program,
    ) -> Result<Self, RunError> {
        let failed = |command: &str| {
            let command = command.to_owned();
            move |cause| RunError::Spawn { command, cause }
        };
        let group = Group::spawn().map_err(failed("/bin/sh"))?;
        let mut program = Command::new(&command[0]);
        program.args(&command[1..]).process_group(group.id());
        program.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        // Otherwise Python's sets have another order in every process.
        program.env("PYTHONHASHSEED", env::var_os("PYTHONHASHSEED").unwrap_or("0".into()));
        let mut child = program.spawn().map_err(failed(&command[0].to_string_lossy()))?;
        Ok(Self {
            node,
            stdin: non_blocking(child.stdin.take())?,
            unwritten: VecDeque::new(),
            stdout: Pipe::new(non_blocking(child.stdout.take())?),
            stderr: Pipe::new(non_blocking(child.stderr.take())?),
            logs_stderr,
            new_notes: Vec::new(),
            last_notes: VecDeque::new(),
            child,
            _group: group,
        })
    }

    /// Queues a line for the node, and writes as much as its pipe takes.
    pub(super) fn write(&mut self, line: &str) {
        if self.unwritten.len() < MAX_UNREAD_INPUT_BYTES {
            self.unwritten.extend(line.as_bytes());
        }
        self.flush();
    }

    fn flush(&mut self) {
        match self.stdin.write(self.unwritten.as_slices().0) {
            Ok(length) => _ = self.unwritten.drain(..length),
            Err(error) if is_temporary(&error) => {}
            // It has closed its input. If it died, its output shows that.
            Err(_) => self.unwritten.clear(),
        }
    }

    /// The next line of the standard output that has been read already.
    pub(super) fn next_line(&mut self) -> Result<Option<String>, RunError> {
        let line = self.stdout.next_line();
        if line.as_ref().map_or(self.stdout.unfinished_bytes(), String::len) > MAX_LINE_BYTES {
            return Err(RunError::LongLine(self.node));
        }
        Ok(line)
    }

    /// Reads the standard error once, and keeps its complete lines as notes.
    pub(super) fn read_notes(&mut self) -> io::Result<()> {
        self.stderr.fill()?;
        while let Some(line) = self.stderr.next_line() {
            if self.logs_stderr {
                errln!("{}: {line}", self.node);
            }
            let note = excerpt(&line);
            if self.new_notes.len() < MAX_NEW_NOTES {
                self.new_notes.push(note.clone());
            }
            if self.last_notes.len() == LAST_NOTES {
                self.last_notes.pop_front();
            }
            self.last_notes.push_back(note);
        }
        self.stderr.shorten_unfinished(MAX_NOTE_BYTES);
        Ok(())
    }

    /// The lines of the standard error since the last call.
    pub(super) fn take_notes(&mut self) -> Vec<String> {
        std::mem::take(&mut self.new_notes)
    }

    pub(super) fn last_notes(&self) -> Vec<String> {
        self.last_notes.iter().cloned().collect()
    }

    pub(super) fn has_closed_output(&self) -> bool {
        self.stdout.file.is_none()
    }

    /// Whether the process has exited. Its output can still be open, if a child process holds it.
    pub(super) fn has_exited(&mut self) -> bool {
        matches!(self.child.try_wait(), Ok(Some(_)))
    }

    /// Describes a node that has ended, or has been silent for so long.
    pub(super) fn failure(&mut self, waited: Duration) -> io::Result<NodeFailure> {
        for _ in 0..EXIT_POLLS {
            self.read_notes()?;
            if !self.has_closed_output() || self.has_exited() {
                break;
            }
            thread::sleep(EXIT_POLL_INTERVAL);
        }
        // The second read finds the end, and with it a last line without a line feed.
        self.read_notes()?;
        self.read_notes()?;
        let node = self.node;
        let notes = self.last_notes();
        Ok(match self.child.try_wait()? {
            Some(status) => NodeFailure::ended(node, status.to_string(), notes),
            None if self.has_closed_output() => {
                NodeFailure::ended(node, "it closed its standard output".to_owned(), notes)
            }
            None => NodeFailure::silent(node, waited.as_secs(), notes),
        })
    }
}

/// Errors mean that the processes are gone already.
impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

impl Group {
    pub(super) fn spawn() -> io::Result<Self> {
        let mut guard = Command::new("/bin/sh");
        guard.args(["-c", GUARD_SCRIPT]).process_group(0);
        guard.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::null());
        guard.spawn().map(Self)
    }

    pub(super) fn id(&self) -> i32 {
        Pid::from_child(&self.0).as_raw_pid()
    }

    /// Does to the group what Ctrl-C would. An error means that it is gone already.
    pub(super) fn interrupt(&self) {
        let _ = kill_process_group(Pid::from_child(&self.0), Signal::INT);
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        let _ = kill_process_group(Pid::from_child(&self.0), Signal::KILL);
        let _ = self.0.wait();
    }
}

impl Pipe {
    fn new(file: File) -> Self {
        let chunk = vec![0; READ_BYTES].into();
        Self { file: Some(file), bytes: Vec::new(), start: 0, searched: 0, chunk }
    }

    /// Drops the lines that have been taken, and reads once without blocking.
    fn fill(&mut self) -> io::Result<()> {
        let Some(file) = &mut self.file else { return Ok(()) };
        self.bytes.drain(..self.start);
        self.searched -= self.start;
        self.start = 0;
        match file.read(&mut self.chunk) {
            Ok(0) => {
                self.file = None;
                // A last line without a line feed still counts.
                if self.bytes.last().is_some_and(|byte| *byte != b'\n') {
                    self.bytes.push(b'\n');
                }
            }
            Ok(length) => self.bytes.extend_from_slice(&self.chunk[..length]),
            Err(error) if is_temporary(&error) => {}
            Err(error) => return Err(error),
        }
        Ok(())
    }

    fn next_line(&mut self) -> Option<String> {
        let Some(length) = memchr::memchr(b'\n', &self.bytes[self.searched..]) else {
            self.searched = self.bytes.len();
            return None;
        };
        let line = &self.bytes[self.start..self.searched + length];
        let line = String::from_utf8_lossy(line.trim_ascii_end()).into_owned();
        self.searched += length + 1;
        self.start = self.searched;
        Some(line)
    }

    fn unfinished_bytes(&self) -> usize {
        self.bytes.len() - self.start
    }

    fn shorten_unfinished(&mut self, most: usize) {
        self.bytes.truncate(self.start + most);
        self.searched = self.searched.min(self.bytes.len());
    }
}

fn non_blocking(pipe: Option<impl Into<OwnedFd>>) -> io::Result<File> {
    let pipe = pipe.expect("a pipe was asked for").into();
    ioctl_fionbio(&pipe, true)?;
    Ok(pipe.into())
}

fn is_temporary(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted)
}
