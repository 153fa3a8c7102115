//! The program under test, and the reasons why it may not start.
//!
//! The system's errors mislead: a script whose interpreter is missing is "no such file".

use crate::support::interrupt::Interrupt;
use raftbank_tester::{RunError, excerpt};
use rustix::io::Errno;
use std::env;
use std::ffi::OsString;
use std::fs::File;
use std::io::{self, ErrorKind, Read};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

/// No system reads a longer `#!` line.
const HEAD_BYTES: u64 = 512;

#[derive(Clone, Copy)]
pub(super) struct Program<'a> {
    pub command: &'a [OsString],
    /// Whether its standard error is copied to ours.
    pub logs_stderr: bool,
    /// The Ctrl-C that ends its runs, if they may be interrupted.
    pub interrupt: Option<&'a Interrupt>,
}

#[derive(Debug, thiserror::Error)]
enum Obstacle {
    #[error("its #! line names the interpreter {0}, which was not found")]
    Interpreter(String),
    #[error("its #! line ends in a carriage return (CRLF). Save the file with LF line endings")]
    CarriageReturn,
    #[error("it has a byte order mark before its #! line. Save it as UTF-8 without one")]
    ByteOrderMark,
    #[error("it is not executable. Allow that with chmod +x, or write its interpreter before it")]
    NotExecutable,
    #[error(
        "it is no program for this computer, and does not begin with a #! line. Add one, such as \
         #!/usr/bin/env python3"
    )]
    Format,
    #[error("it is a folder")]
    Folder,
    #[error("no program has that name. Write the command after --, without quotes around it")]
    OneWord,
    #[error("it is not on the PATH. For the file in this folder, write ./{0}")]
    NotOnPath(String),
}

impl Program<'_> {
    pub(super) fn is_interrupted(self) -> bool {
        self.interrupt.is_some_and(Interrupt::has_come)
    }

    /// Fails after Ctrl-C, to abandon a run.
    pub(super) fn check_interrupt(self) -> io::Result<()> {
        if self.is_interrupted() { Err(ErrorKind::Interrupted.into()) } else { Ok(()) }
    }

    /// Replaces the error of a program that did not start by its cause, if the file shows one.
    pub(super) fn explain(self, error: RunError) -> RunError {
        let name = Path::new(&self.command[0]);
        let obstacle = match &error {
            RunError::Spawn { cause, .. } => spawn_obstacle(name, cause),
            // With `#!/usr/bin/env`, a process starts and then dies. So it does on macOS without a
            // `#!` line, because that system gives such a file to `/bin/sh`.
            RunError::Init(failure) if failure.status.is_some() => {
                locate(name).and_then(|path| script_obstacle(&path))
            }
            _ => None,
        };
        obstacle.map_or(error, |obstacle| RunError::Spawn {
            command: name.display().to_string(),
            cause: io::Error::other(obstacle),
        })
    }
}

/// Finds the reason why the system refused to start a program.
fn spawn_obstacle(name: &Path, cause: &io::Error) -> Option<Obstacle> {
    let Some(path) = locate(name) else {
        // The name may lack its `./`, or be a whole command in quotes.
        let text = name.to_string_lossy();
        if name.is_file() {
            return Some(Obstacle::NotOnPath(text.into_owned()));
        }
        let first_word = locate(text.split_once(' ')?.0.as_ref())?;
        return first_word.is_file().then_some(Obstacle::OneWord);
    };
    let is_executable = path.metadata().ok()?.permissions().mode() & 0o111 != 0;
    match cause.kind() {
        ErrorKind::PermissionDenied if path.is_dir() => Some(Obstacle::Folder),
        ErrorKind::PermissionDenied if !is_executable => Some(Obstacle::NotExecutable),
        ErrorKind::NotFound => script_obstacle(&path),
        _ if Errno::from_io_error(cause) == Some(Errno::NOEXEC) => {
            script_obstacle(&path).or(Some(Obstacle::Format))
        }
        _ => None,
    }
}

/// Finds what is wrong with a script's `#!` line, or that it has none.
fn script_obstacle(path: &Path) -> Option<Obstacle> {
    let mut head = Vec::new();
    File::open(path).ok()?.take(HEAD_BYTES).read_to_end(&mut head).ok()?;
    let head = String::from_utf8_lossy(&head);
    if head.starts_with("\u{feff}#!") {
        return Some(Obstacle::ByteOrderMark);
    }
    let Some(line) = head.split('\n').next()?.strip_prefix("#!") else {
        // The header of a compiled program has zero bytes, and text has none.
        return (!head.contains('\0')).then_some(Obstacle::Format);
    };
    let mut words = line.split([' ', '\t']).filter(|word| !word.is_empty());
    let missing = match words.next()? {
        first if !Path::new(first).exists() => first,
        first if first.ends_with("/env") => {
            words.next().filter(|word| !word.starts_with('-') && locate(word.as_ref()).is_none())?
        }
        _ => return None,
    };
    if missing.ends_with('\r') {
        return Some(Obstacle::CarriageReturn);
    }
    Some(Obstacle::Interpreter(excerpt(missing)))
}

/// Finds the file that the system would run for this name.
fn locate(name: &Path) -> Option<PathBuf> {
    if name.components().count() > 1 {
        return name.exists().then(|| name.to_owned());
    }
    let folders = env::var_os("PATH")?;
    env::split_paths(&folders).map(|folder| folder.join(name)).find(|path| path.is_file())
}
