//! A static web server, shared by `raftbank serve`, `cargo xtask serve` and the end-to-end tests.
//!
//! A [`Site`] is the files, in a folder or in memory, and a [`Server`] serves one over HTTP/1.1.
//! [`Options`] is the command line that both `serve` commands share.

mod headers;
mod options;
mod site;
#[cfg(test)]
mod tests;

pub use options::{Options, open_browser};
pub use site::{NO_WORKER, Site};

use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;
use std::{future, io, thread};
use tokio::sync::oneshot;

/// The pause after a failed `accept`, such as when no file descriptor is free.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(50);

#[derive(Debug, thiserror::Error)]
pub enum HostError {
    #[error("port {0} is in use. Choose another with --port")]
    PortInUse(u16),
    #[error("cannot listen on '{host}', port {port}: {source}")]
    Listen { host: String, port: u16, source: io::Error },
    #[error("cannot start the web server: {0}")]
    Start(#[from] io::Error),
}

/// Serves a site on a thread of its own. Dropping it closes the port and all connections.
pub struct Server {
    address: String,
    running: Option<(oneshot::Sender<()>, thread::JoinHandle<()>)>,
}

impl Server {
    /// Serves on any free port of the loopback interface.
    pub fn local(site: Site) -> Result<Self, HostError> {
        Self::start(site, TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?)
    }

    pub fn start(site: Site, listener: TcpListener) -> Result<Self, HostError> {
        let address = url(listener.local_addr()?);
        listener.set_nonblocking(true)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        // Converting the listener to a Tokio one needs a current runtime.
        let _context = runtime.enter();
        runtime.spawn(accept(listener.try_into()?, Arc::new(site)));

        // The thread drives the runtime until `stop` is dropped. The runtime's end ends its tasks.
        let (stop, stopped) = oneshot::channel();
        let thread = thread::spawn(move || _ = runtime.block_on(stopped));
        Ok(Self { address, running: Some((stop, thread)) })
    }

    /// Returns the page's URL for a browser on this machine.
    pub fn address(&self) -> &str {
        &self.address
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.running.take() {
            drop(stop);
            // If the thread panicked, it has printed why.
            let _ = thread.join();
        }
    }
}

async fn accept(listener: tokio::net::TcpListener, site: Arc<Site>) {
    loop {
        let Ok((stream, _)) = listener.accept().await else {
            tokio::time::sleep(ACCEPT_BACKOFF).await;
            continue;
        };
        let site = site.clone();
        let service = service_fn(move |request| future::ready(Ok::<_, !>(site.respond(&request))));
        // With a timer, hyper closes connections that send no request.
        tokio::spawn(
            http1::Builder::new()
                .timer(TokioTimer::new())
                .serve_connection(TokioIo::new(stream), service),
        );
    }
}

/// Formats a socket's URL. The wildcard address becomes loopback, because browsers refuse to open
/// it.
fn url(mut socket: SocketAddr) -> String {
    match &mut socket {
        SocketAddr::V4(v4) if v4.ip().is_unspecified() => v4.set_ip(Ipv4Addr::LOCALHOST),
        SocketAddr::V6(v6) if v6.ip().is_unspecified() => v6.set_ip(Ipv6Addr::LOCALHOST),
        _ => {}
    }
    format!("http://{socket}/")
}
