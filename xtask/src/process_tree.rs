//! A process that does not outlive xtask, and neither do the processes that it starts.
//!
//! Killing cargo would leave its compilers running, and an xtask that is killed itself can kill
//! nothing. So on Unix the process joins the process group of a shell, which waits for the end of a
//! pipe from xtask, and then kills the group. The system closes that pipe however xtask ends.

use crate::child::cannot_start;
use crate::error::Result;
use std::process::{Child, Command, Stdio};

/// A running process. Dropping this kills it with all its descendants.
pub(crate) struct ProcessTree {
    pub root: Child,
    #[cfg(unix)]
    watchdog: Child,
}

impl ProcessTree {
    #[cfg(unix)]
    pub(crate) fn start(command: &mut Command) -> Result<Self> {
        use std::os::unix::process::CommandExt;

        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", "read line; kill -s KILL 0"]).stdin(Stdio::piped()).process_group(0);
        let watchdog = shell.spawn().map_err(|error| cannot_start(&shell, error))?;
        let spawned = command.process_group(watchdog.id().cast_signed()).spawn();
        Ok(Self { root: spawned.map_err(|error| cannot_start(command, error))?, watchdog })
    }

    #[cfg(windows)]
    pub(crate) fn start(command: &mut Command) -> Result<Self> {
        Ok(Self { root: command.spawn().map_err(|error| cannot_start(command, error))? })
    }
}

impl Drop for ProcessTree {
    fn drop(&mut self) {
        // Errors mean that the processes have exited already. Waiting closes the watchdog's pipe.
        #[cfg(unix)]
        let _ = self.watchdog.wait();
        #[cfg(windows)]
        let _ = Command::new("taskkill")
            .args(["/T", "/F", "/PID", &self.root.id().to_string()])
            .stdin(Stdio::null())
            .output();
        let _ = self.root.wait();
    }
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use crate::child::lines_of;

    #[test]
    fn a_grandchild_ends_with_the_tree() {
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", "(echo started; sleep 60; echo survived) & wait"]).stdout(Stdio::piped());
        let mut tree = ProcessTree::start(&mut shell).unwrap();
        let lines = lines_of(tree.root.stdout.take().unwrap(), |_| {});
        assert_eq!(lines.recv().unwrap(), "started");
        drop(tree);
        assert_eq!(lines.recv().ok(), None);
    }
}
