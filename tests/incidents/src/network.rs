//! A TCP proxy in front of each server's Raft port, which can cut or slow the link between two.
//!
//! Like a sidecar or a load balancer, it accepts connections during a fault. All servers connect
//! from 127.0.0.1, so it asks Linux which process owns a connection.

use crate::error::Result;
use crate::node::Node;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, Shutdown, TcpListener, TcpStream};
use std::sync::mpsc;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, Weak};
use std::time::{Duration, Instant};
use std::{fs, io, thread};

const POLL_INTERVAL: Duration = Duration::from_millis(10);

/// The sender and the receiver of some bytes, whichever of them opened the connection.
pub(crate) type Link = (usize, usize);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// Bytes wait until the fault ends, as TCP's do while packets are dropped.
    Hold,
    /// Connections are closed, new ones at once.
    Close,
    Delay(Duration),
}

/// The proxies of one cluster. Their threads end when it is dropped.
#[derive(Default)]
pub(crate) struct Network(Arc<Shared>);

#[derive(Default)]
struct Shared {
    state: Mutex<State>,
    changed: Condvar,
}

#[derive(Default)]
struct State {
    faults: BTreeMap<Link, Fault>,
    /// The process ID of each server.
    processes: BTreeMap<usize, u32>,
    /// Each connection with its link, so that a fault can close an idle one.
    connections: Vec<(Link, Weak<TcpStream>)>,
    is_closed: bool,
}

impl Network {
    /// Forwards the port that a server advertises to the one that it listens on.
    pub(crate) fn add_proxy(&self, server: usize, node: &Node) -> Result<()> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, node.advertised_port))?;
        listener.set_nonblocking(true)?;
        let shared = self.0.clone();
        let port = node.raft_port;
        thread::spawn(move || {
            while !shared.lock().is_closed {
                match listener.accept() {
                    // A connection that cannot be forwarded is closed, which its server notices.
                    Ok((client, _)) => {
                        let shared = shared.clone();
                        thread::spawn(move || connect(client, server, port, &shared));
                    }
                    Err(_) => thread::sleep(POLL_INTERVAL),
                }
            }
        });
        Ok(())
    }

    pub(crate) fn set_process(&self, server: usize, id: u32) {
        self.0.lock().processes.insert(server, id);
    }

    /// Applies a fault to these links until the next `heal`.
    pub(crate) fn break_links(&self, links: &[Link], fault: Fault) {
        let mut state = self.0.lock();
        state.faults.extend(links.iter().map(|link| (*link, fault)));
        for (link, connection) in &state.connections {
            let must_close = fault == Fault::Close && links.contains(link);
            if must_close && let Some(connection) = connection.upgrade() {
                _ = connection.shutdown(Shutdown::Both);
            }
        }
    }

    pub(crate) fn heal(&self) {
        self.0.lock().faults.clear();
        self.0.changed.notify_all();
    }
}

impl Drop for Network {
    fn drop(&mut self) {
        self.0.lock().is_closed = true;
        self.heal();
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no holder of the lock panics")
    }

    /// Waits while a link holds its bytes, and returns its fault after that.
    fn wait_for(&self, link: Link) -> Option<Fault> {
        let is_held = |state: &mut State| state.faults.get(&link) == Some(&Fault::Hold);
        let state = self.changed.wait_while(self.lock(), is_held);
        state.expect("no holder of the lock panics").faults.get(&link).copied()
    }
}

/// Forwards an accepted connection to the server `to`, with a thread for each direction.
fn connect(client: TcpStream, to: usize, port: u16, shared: &Arc<Shared>) -> io::Result<()> {
    let processes = shared.lock().processes.clone();
    let from = owner(&client, &processes)?;
    // A silent connection would block Vault's listener for its other peers too.
    if shared.wait_for((from, to)) == Some(Fault::Close) {
        return Ok(());
    }
    let server = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
    let [client, server] = [client, server].map(Arc::new);
    for (link, source, sink) in [((from, to), &client, &server), ((to, from), &server, &client)] {
        sink.set_nodelay(true)?;
        shared.lock().connections.push((link, Arc::downgrade(sink)));
        let source = source.clone();
        let sink = sink.clone();
        let shared = shared.clone();
        thread::spawn(move || {
            // However this direction ends, the other side learns of it.
            _ = forward(link, source, &sink, &shared);
            _ = sink.shutdown(Shutdown::Both);
        });
    }
    Ok(())
}

/// Returns the server whose process has the other end of an accepted connection.
fn owner(client: &TcpStream, processes: &BTreeMap<usize, u32>) -> io::Result<usize> {
    // Find the other end's socket in Linux's table, which has the ports in hexadecimal.
    let ports =
        [client.peer_addr()?, client.local_addr()?].map(|end| format!(":{:04X}", end.port()));
    // The table is long, and Linux writes only the part that is read.
    let table = BufReader::new(fs::File::open("/proc/net/tcp")?);
    let socket = table.lines().map_while(io::Result::ok).find_map(|row| {
        let columns: Vec<_> = row.split_whitespace().collect();
        let [_, local, remote, _, _, _, _, _, _, inode, ..] = columns[..] else { return None };
        (local.ends_with(&ports[0]) && remote.ends_with(&ports[1]))
            .then(|| format!("socket:[{inode}]"))
    });
    let socket = socket.ok_or(io::ErrorKind::NotConnected)?;

    // Its owner is the process that has it among its open files.
    let has_socket = |id: u32| {
        let mut files = fs::read_dir(format!("/proc/{id}/fd")).into_iter().flatten().flatten();
        files.any(|file| {
            fs::read_link(file.path()).is_ok_and(|target| target.as_os_str() == &*socket)
        })
    };
    let found = processes.iter().find(|(_, id)| has_socket(**id));
    found.map(|(server, _)| *server).ok_or(io::ErrorKind::NotConnected.into())
}

/// Copies bytes in one direction, until the connection ends.
fn forward(
    link: Link,
    source: Arc<TcpStream>,
    mut sink: &TcpStream,
    shared: &Shared,
) -> io::Result<()> {
    // Reading goes on while a chunk waits, so that delays do not add up. An empty chunk is the end.
    let (sender, chunks) = mpsc::channel();
    thread::spawn(move || {
        let mut buffer = [0; 1 << 14];
        loop {
            let length = (&*source).read(&mut buffer).unwrap_or(0);
            if sender.send((Instant::now(), buffer[..length].to_vec())).is_err() || length == 0 {
                return;
            }
        }
    });
    for (since, chunk) in chunks {
        if let Some(Fault::Delay(delay)) = shared.wait_for(link) {
            thread::sleep(delay.saturating_sub(since.elapsed()));
        }
        sink.write_all(&chunk)?;
    }
    Ok(())
}
