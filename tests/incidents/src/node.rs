//! One server's name, folder and loopback ports, and requests to its HTTP API.

use crate::error::{Error, Result};
use serde_json::Value;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process;
use std::sync::atomic::{AtomicU16, Ordering};
use std::time::Duration;

/// The servers' names. The last server runs only in a membership change.
pub(crate) const NAMES: [&str; 4] = ["alpha", "bravo", "charlie", "delta"];
/// The number of servers that a cluster starts with.
pub(crate) const FOUNDERS: usize = 3;

#[derive(Clone, Debug)]
pub(crate) struct Node {
    pub name: &'static str,
    /// The working directory, which a wipe empties.
    pub folder: PathBuf,
    pub api_port: u16,
    pub raft_port: u16,
    /// The port that its peers connect to: `raft_port`, or that of a proxy.
    pub advertised_port: u16,
    pub gossip_port: u16,
    /// The bearer token, for a product that needs one.
    pub token: Option<String>,
    pub timeout: Duration,
}

impl Node {
    pub(crate) fn new(name: &'static str, parent: &Path, has_proxy: bool) -> Result<Self> {
        let raft_port = free_port()?;
        Ok(Self {
            name,
            folder: parent.join(name),
            api_port: free_port()?,
            raft_port,
            advertised_port: if has_proxy { free_port()? } else { raft_port },
            gossip_port: free_port()?,
            token: None,
            timeout: Duration::from_secs(3),
        })
    }

    pub(crate) fn get(&self, path: &str) -> Option<Value> {
        self.request("GET", path, "")
    }

    pub(crate) fn post(&self, path: &str, body: Value) -> Option<Value> {
        self.request("POST", path, &body.to_string())
    }

    /// Returns the body of a successful response. HTTP/1.0 rules out chunked responses.
    fn request(&self, method: &str, path: &str, body: &str) -> Option<Value> {
        let address = (Ipv4Addr::LOCALHOST, self.api_port).into();
        let mut stream = TcpStream::connect_timeout(&address, self.timeout).ok()?;
        stream.set_read_timeout(Some(self.timeout)).ok()?;
        let mut head = format!("{method} {path} HTTP/1.0\r\nContent-Length: {}\r\n", body.len());
        head.extend(self.token.iter().map(|token| format!("Authorization: Bearer {token}\r\n")));
        stream.write_all(format!("{head}\r\n{body}").as_bytes()).ok()?;
        let mut response = String::new();
        stream.read_to_string(&mut response).ok()?;
        let (head, body) = response.split_once("\r\n\r\n")?;
        let is_success = head.split(' ').nth(1)?.starts_with('2');
        is_success.then(|| serde_json::from_str(body).unwrap_or_default())
    }
}

pub(crate) fn url(port: u16) -> String {
    format!("http://127.0.0.1:{port}")
}

/// Returns a port below the ephemeral range, so that no connection takes it while its server is
/// down.
fn free_port() -> Result<u16> {
    static TAKEN: AtomicU16 = AtomicU16::new(0);
    let first = 10_000 + (process::id() % 40) as u16 * 500;
    let mut ports = (0..1000).map(|_| first + TAKEN.fetch_add(1, Ordering::Relaxed));
    ports.find(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, *port)).is_ok()).ok_or(Error::NoPort)
}
