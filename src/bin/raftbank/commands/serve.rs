//! `raftbank serve`: the page that `build.rs` embedded.

pub(crate) use raftbank_host::Options as Arguments;

use super::port::Port;
use crate::support::terminal::{errln, outln};
use raftbank_host::{HostError, NO_WORKER, Server, Site, open_browser};
use std::error::Error;
use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener};
use std::process::ExitCode;

const FILES: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/page.rs"));

pub(crate) fn main(arguments: &Arguments) -> ExitCode {
    let Err(error) = serve(arguments);
    errln!("{error}");
    ExitCode::from(2)
}

fn serve(arguments: &Arguments) -> Result<!, HostError> {
    let listener = arguments.listen()?;
    arguments.notes(&listener).iter().for_each(|note| errln!("{note}"));
    let server = Server::start(Site::memory(page()), listener)?;
    outln!("The page is at {} (Ctrl-C stops the server).", server.address());
    arguments.open(server.address());
    wait()
}

/// Serves the page with the files of `--open`, on the loopback interface only. Their folder
/// has a random name, which keeps them from other users and web sites on this machine.
pub(crate) fn open_logs(port: Port, files: Vec<(String, Vec<u8>)>) -> ExitCode {
    let Err(error) = serve_logs(port.number.unwrap_or(0), files);
    errln!("{error}");
    ExitCode::from(2)
}

fn serve_logs(port: u16, files: Vec<(String, Vec<u8>)>) -> Result<!, Box<dyn Error>> {
    let token = format!("{:016x}{:016x}", getrandom::u64()?, getrandom::u64()?);
    let logs = files.into_iter().map(|(name, content)| (format!("logs/{token}/{name}"), content));
    let page = page().map(|(name, content)| (name.to_owned(), content.to_vec()));
    let host = Ipv4Addr::LOCALHOST;
    let listener = TcpListener::bind((host, port)).map_err(|source| match source.kind() {
        ErrorKind::AddrInUse => HostError::PortInUse(port),
        _ => HostError::Listen { host: host.to_string(), port, source },
    })?;
    let server = Server::start(Site::memory(page.chain(logs)), listener)?;
    let address = format!("{}?logs={token}#own-raft", server.address());
    outln!("The logs are at {address} (Ctrl-C stops the server).");
    outln!("The browser stores no copy, so a reload works only while this program runs.");
    open_browser(&address);
    wait()
}

/// Returns the page's files, with a service worker that unregisters itself. The real one would keep
/// showing the page after another program has taken over the port.
fn page() -> impl Iterator<Item = (&'static str, &'static [u8])> {
    FILES.iter().copied().chain([(NO_WORKER.0, NO_WORKER.1.as_bytes())])
}

fn wait() -> ! {
    loop {
        std::thread::park();
    }
}
