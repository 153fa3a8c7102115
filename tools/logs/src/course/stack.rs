//! Parses the stack traces of Go's runtime and race detector.
//!
//! They come from a student's *lab* in MIT's Raft course, which provides the tester and the RPC
//! library. A report cites the student's own frames where it can.

use super::excerpt;
use crate::Log;
use crate::read::tester;
use std::fmt;
use std::ops::Range;

/// The top-level packages of Go's standard library that a lab's stacks pass through.
const STANDARD_PACKAGES: &str = "bufio bytes container context crypto encoding fmt internal io log \
    maps math net os panic reflect runtime slices sort strconv strings sync syscall testing time";

/// Parts of the paths of the files that the course provides.
const COURSE_FILES: [&str; 9] = [
    "/labrpc/",
    "/labgob/",
    "/tester1/",
    "/kvtest1/",
    "/raft1/server.go",
    "/persister.go",
    "/config.go",
    "/test.go",
    "_test.go",
];

/// The calls of one goroutine outside the standard library, innermost first.
#[derive(Default)]
pub(super) struct Stack {
    /// The first line, such as `goroutine 7 [running]:` or `Read at 0xc0 by goroutine 7:`.
    pub header: String,
    /// Whether it waits for a `WaitGroup`, for which the header may be that of a lock.
    pub is_in_wait_group: bool,
    frames: Vec<Frame>,
}

pub(super) struct Frame {
    /// The file's name and the line in it: `raft.go:412`.
    pub source: String,
    function: Option<String>,
    /// The log line that has `source`.
    pub line: u32,
    is_students: bool,
}

/// Returns the stacks in these lines. Debug output of other goroutines may be mixed in.
pub(super) fn parse(log: &Log, lines: Range<u32>) -> Vec<Stack> {
    let mut stacks: Vec<Stack> = Vec::new();
    let mut function = None;
    for line in lines {
        let text = tester::printed(log, line);
        if text.starts_with("exit status") || text == "==================" {
            break;
        }

        // A header begins a stack. Each frame is a line with its function, and then one with its
        // location.
        if text.ends_with(':') && text.contains("oroutine") {
            stacks.push(Stack { header: text, ..Stack::default() });
        } else if let Some((path, number)) = location(&text) {
            let frame = Frame::new(function.take(), &path.replace('\\', "/"), number, line);
            // A pasted part of a trace may lack the header.
            if stacks.is_empty() && frame.is_some() {
                stacks.push(Stack::default());
            }
            if let Some(stack) = stacks.last_mut() {
                stack.frames.extend(frame);
            }
        } else if text.starts_with("created by ") {
            function = Some(text);
        } else if let Some((name, _)) = text.rsplit_once('(')
            && text.ends_with(')')
            && !name.contains(' ')
        {
            if let Some(stack) = stacks.last_mut() {
                stack.is_in_wait_group |= name == "sync.(*WaitGroup).Wait";
            }
            function = Some(name.to_owned());
        }
    }
    stacks
}

/// Splits `/src/raft.go:12 +0x3c` into the path without its extension, and the line number.
fn location(text: &str) -> Option<(&str, u32)> {
    let (path, rest) = text.rsplit_once(".go:")?;
    let number = rest.split_once(" +0x").map_or(rest, |(number, _)| number);
    Some((path, number.parse().ok()?))
}

impl Stack {
    /// Returns the frames in the student's files, or those in the course's if there are none.
    pub(super) fn own_frames(&self) -> impl Iterator<Item = &Frame> {
        let has_students = self.students_frame().is_some();
        self.frames.iter().filter(move |frame| frame.is_students || !has_students)
    }

    pub(super) fn students_frame(&self) -> Option<&Frame> {
        self.frames.iter().find(|frame| frame.is_students)
    }
}

impl Frame {
    /// Returns `None` for the standard library, and for the statement that started the goroutine.
    fn new(function: Option<String>, path: &str, number: u32, line: u32) -> Option<Self> {
        let (name, path) = (function.unwrap_or_default(), format!("{path}.go"));
        let is_standard = STANDARD_PACKAGES.split(' ').any(|package| match name.as_str() {
            "" => path.contains(&format!("/src/{package}/")),
            name => name.split(['.', '/']).next() == Some(package),
        });
        // The compiler wraps the calls of `go` and `defer` statements.
        let is_wrapper = [".gowrap", ".deferwrap", "dwrap·"].iter().any(|part| name.contains(part));
        if is_standard || is_wrapper || name.starts_with("created by ") {
            return None;
        }
        // A closure is named after its function: `raft.(*Raft).ticker.func1.2`.
        let is_named =
            |part: &&str| part.trim_start_matches("func").starts_with(char::is_alphabetic);
        Some(Self {
            source: format!("{}:{number}", excerpt(path.rsplit('/').next()?)),
            function: name.trim_end_matches("[...]").rsplit('.').find(is_named).map(excerpt),
            line,
            is_students: !COURSE_FILES.iter().any(|file| path.contains(file)),
        })
    }
}

impl fmt::Display for Frame {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.function {
            Some(function) => write!(f, "{} ({function})", self.source),
            None => f.write_str(&self.source),
        }
    }
}
