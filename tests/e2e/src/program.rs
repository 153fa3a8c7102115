//! Runs a `raftbank` command that serves the page, as a child process in an empty folder. The
//! process is killed on drop.

use std::env;
use std::ffi::OsString;
use std::io::{self, BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use tempfile::TempDir;

/// A running `raftbank`, and the address at which it serves the page.
pub(crate) struct Program {
    pub address: String,
    child: Child,
    _folder: TempDir,
}

impl Program {
    pub(crate) fn serve(path: OsString) -> io::Result<Self> {
        Self::start(path, &["serve", "--port", "0", "--no-open"])
    }

    /// Runs a command that serves the page and prints its address.
    pub(crate) fn start(path: OsString, arguments: &[&str]) -> io::Result<Self> {
        // With an empty folder and environment, the program can serve only what is built into it.
        let folder = tempfile::tempdir()?;
        let mut command = Command::new(path);
        command.args(arguments).current_dir(&folder).env_clear();
        // Sockets need this variable on Windows.
        command.envs(env::var_os("SystemRoot").map(|folder| ("SystemRoot", folder)));
        let mut child = command.stdout(Stdio::piped()).spawn()?;
        let lines = BufReader::new(child.stdout.as_mut().expect("it is piped")).lines();
        let address = lines.map_while(Result::ok).find_map(|line| {
            line.split(' ').find(|word| word.starts_with("http://127.0.0.1:")).map(str::to_owned)
        });
        Ok(Self { address: address.expect("it prints its address"), child, _folder: folder })
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}
