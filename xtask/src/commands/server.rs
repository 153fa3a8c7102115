//! Runs a command that serves the page, for the checks and the measurements.

use crate::build_env::BuildEnv;
use crate::child::{cannot_start, lines_of, shown};
use crate::error::{Result, TaskError};
use crate::process_tree::ProcessTree;
use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::process::{Command, Stdio};
use std::sync::mpsc::Receiver;
use std::thread;
use std::time::{Duration, Instant};

/// The arguments with which `raftbank` and `cargo xtask` serve the page on any free port.
pub(super) const SERVE: [&str; 4] = ["serve", "--no-open", "--port", "0"];

/// The start of an address on this machine.
const LOOPBACK: &str = "http://127.0.0.1:";

/// Parts of the lines with which `cargo xtask serve` and Trunk report a failed build. They keep running.
const FAILURES: [&str; 2] = ["previous build", "ERROR"];

/// A server prints nothing while it compiles. After this long it counts as hanging.
const SILENCE_LIMIT: Duration = Duration::from_secs(30 * 60);

/// The time in which a server that has printed its address must answer.
const ANSWER_LIMIT: Duration = Duration::from_secs(60);

/// A running server, which is stopped when it is dropped.
pub(super) struct Server {
    command: String,
    _process: ProcessTree,
    lines: Receiver<String>,
}

impl Server {
    /// Starts a server, and waits until it serves the page. Returns it with its address.
    pub(super) fn start(command: &mut Command) -> Result<(Self, String)> {
        let mut process = ProcessTree::start(command.stdout(Stdio::piped()))?;
        let output = process.root.stdout.take().expect("its output is piped");
        let lines = lines_of(output, |line| println!("{line}"));
        let server = Self { command: shown(command), _process: process, lines };

        // The server has chosen its port, and prints it. One request shows that the page is there.
        let line = server.wait_for(LOOPBACK)?;
        let (_, rest) = line.split_once(LOOPBACK).expect("the line has the address");
        let port: String = rest.chars().take_while(char::is_ascii_digit).collect();
        let address = format!("{LOOPBACK}{port}/");
        let reason = match first_page(&port) {
            Ok(response) if response.contains("<title>Raftbank") => return Ok((server, address)),
            Ok(response) => format!("it answers {:?}", response.lines().next().unwrap_or_default()),
            Err(error) => error.to_string(),
        };
        Err(TaskError::NotServed { address, reason })
    }

    /// Waits for the next line that contains this text, and returns it.
    pub(super) fn wait_for(&self, awaited: &'static str) -> Result<String> {
        while let Ok(line) = self.lines.recv_timeout(SILENCE_LIMIT) {
            if line.contains(awaited) {
                return Ok(line);
            }
            if FAILURES.iter().any(|failure| line.contains(failure)) {
                break;
            }
        }
        Err(TaskError::ServerFailed { command: self.command.clone(), awaited })
    }
}

/// Returns the command `trunk serve`, on a port that is free.
pub(super) fn trunk_serve(build_env: &BuildEnv) -> Result<Command> {
    let mut trunk = build_env.command("trunk");
    // Given port 0, Trunk does not print the port that it has got.
    let socket = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
    let port = socket.map_err(|error| cannot_start(&trunk, error))?.port();
    trunk.args(["serve", "--offline", "--port", &port.to_string()]);
    // RUSTFLAGS would silently replace the flags in .cargo/config.toml, simd128 with them. Trunk
    // reads NO_COLOR as true or false, although to everyone else any value means true.
    trunk.env_remove("RUSTFLAGS").env("NO_COLOR", "true");
    Ok(trunk)
}

/// Requests `/` from a port of this machine, and returns the whole response.
fn first_page(port: &str) -> io::Result<String> {
    // Trunk prints its address just before it listens there.
    let start = Instant::now();
    let mut stream = loop {
        match TcpStream::connect(format!("127.0.0.1:{port}")) {
            Err(_) if start.elapsed() < ANSWER_LIMIT => thread::sleep(Duration::from_millis(50)),
            result => break result?,
        }
    };
    stream.set_read_timeout(Some(ANSWER_LIMIT))?;
    stream.write_all(b"GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n")?;
    let mut response = String::new();
    stream.read_to_string(&mut response)?;
    Ok(response)
}
