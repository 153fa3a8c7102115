//! The command line of a `serve` command: where to listen, and whether to open a browser.

use crate::HostError;
use std::env;
use std::io::{self, ErrorKind};
use std::net::TcpListener;

const DEFAULT_PORT: u16 = 8080;
const LAST_FALLBACK_PORT: u16 = 8099;
const ANY_PORT: u16 = 0;

#[derive(Debug, clap::Args)]
pub struct Options {
    /// The port; 0 takes any. Default: the first free one from 8080.
    #[arg(long, value_name = "N")]
    port: Option<u16>,
    /// The address to listen on. 0.0.0.0 lets other machines connect.
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1")]
    host: String,
    /// Does not open a browser.
    #[arg(long)]
    no_open: bool,
}

impl Options {
    /// Binds the port that was asked for, or else the first free one of the default range, or any.
    pub fn listen(&self) -> Result<TcpListener, HostError> {
        // An IPv6 address may be written in brackets, as in a URL.
        self.listen_with(|port| TcpListener::bind((self.host.trim_matches(['[', ']']), port)))
    }

    pub(crate) fn listen_with<T>(
        &self,
        bind: impl Fn(u16) -> io::Result<T>,
    ) -> Result<T, HostError> {
        let failure = |port, source: io::Error| match source.kind() {
            ErrorKind::AddrInUse => HostError::PortInUse(port),
            _ => HostError::Listen { host: self.host.clone(), port, source },
        };
        if let Some(port) = self.port {
            return bind(port).map_err(|error| failure(port, error));
        }
        // Windows denies the ports that Hyper-V has reserved, a hundred in a row.
        let taken = [ErrorKind::AddrInUse, ErrorKind::PermissionDenied];
        for port in DEFAULT_PORT..=LAST_FALLBACK_PORT {
            match bind(port) {
                Err(error) if taken.contains(&error.kind()) => {}
                result => return result.map_err(|error| failure(port, error)),
            }
        }
        bind(ANY_PORT).map_err(|error| failure(ANY_PORT, error))
    }

    /// Returns notices for the user about this socket: a fallback port, or access from other
    /// machines.
    pub fn notes(&self, listener: &TcpListener) -> Vec<String> {
        let Ok(socket) = listener.local_addr() else { return Vec::new() };
        let moved = (self.port.is_none() && socket.port() != DEFAULT_PORT).then(|| {
            format!("Port {DEFAULT_PORT} is in use. A browser keeps a separate bank for each port.")
        });
        let public = (!socket.ip().is_loopback())
            .then(|| format!("Other machines can connect to port {}.", socket.port()));
        moved.into_iter().chain(public).collect()
    }

    /// Opens a URL in the user's browser, unless `--no-open` is set or there is no display.
    pub fn open(&self, url: &str) {
        if !self.no_open {
            open_browser(url);
        }
    }
}

/// Opens a URL in the user's browser, if there is a display.
pub fn open_browser(url: &str) {
    let has_screen = cfg!(any(windows, target_os = "macos"))
        || ["DISPLAY", "WAYLAND_DISPLAY"].iter().any(|name| env::var_os(name).is_some());
    if has_screen {
        // The caller prints the URL, so a missing browser is no error.
        let _ = open::that_detached(url);
    }
}
