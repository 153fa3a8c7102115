//! Serves a folder at an origin that no earlier test has used.
//!
//! A browser keeps storage, locks and service workers by origin, and the port is part of the origin.
//! So tests that take turns in one browser share nothing, as long as no port is used twice.

use raftbank_host::{Server, Site};
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Mutex;

static USED_ADDRESSES: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Serves a folder on a new port, until the server is dropped.
pub fn serve(folder: &Path) -> Server {
    // The system may offer the port of a server that has stopped. Holding on to it forces another.
    let mut on_used_ports = Vec::new();
    loop {
        let server = Server::local(Site::folder(folder)).expect("some port is free");
        let mut used = USED_ADDRESSES.lock().expect("no thread panics with the lock");
        if used.insert(server.address().to_owned()) {
            return server;
        }
        on_used_ports.push(server);
    }
}
