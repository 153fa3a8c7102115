//! `cargo xtask serve`: the page on this machine.

use crate::args::ServeOptions;
use crate::page;
use crate::workshop::{Workshop, find_on_path};
use std::net::{Ipv4Addr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::thread;
use std::time::{Duration, SystemTime};
use std::{env, fs};
use xtask::host::Server;

/// Where the search for a free port begins, and how many it tries.
const FIRST_PORT: u16 = 8080;
const PORTS: u16 = 20;

/// What the page is made of.
const SOURCES: [&str; 6] = ["src", "crates", "www", "index.html", "Cargo.toml", "Cargo.lock"];

/// How often to look whether a source has changed.
const LOOK_INTERVAL: Duration = Duration::from_millis(500);

/// Builds the page and serves it until the user stops it.
pub fn serve(mut workshop: Workshop, options: &ServeOptions) -> Result<(), String> {
    let port = match options.port {
        Some(port) if is_free(port) => port,
        Some(port) => return Err(format!("port {port} is taken; choose another with --port")),
        None => (FIRST_PORT..FIRST_PORT + PORTS)
            .find(|port| is_free(*port))
            .ok_or("no port from 8080 on is free; choose one with --port")?,
    };
    let profile = if options.debug { "dev" } else { page::PUBLISHED };
    let dist = workshop.target.join("xtask").join("serve");
    let mut built = newest_change(&workshop.root);
    println!("Building the page (a few minutes the first time, seconds after that).");
    page::build_first(&mut workshop, profile, &dist)?;
    let server = start(&dist, port)?;
    println!("The page is at {} (Ctrl-C stops the server).", server.address());
    if !options.no_open {
        open(server.address());
    }
    loop {
        thread::sleep(LOOK_INTERVAL);
        let changed = newest_change(&workshop.root);
        if changed == built {
            continue;
        }
        built = changed;
        match page::build(&workshop, profile, &dist).and_then(|()| without_worker(&dist)) {
            Ok(()) => println!("The page is built anew: load it again."),
            Err(reason) => println!("{reason}; what was built before is served on."),
        }
    }
}

fn start(dist: &Path, port: u16) -> Result<Server, String> {
    without_worker(dist)?;
    Server::start(dist.to_owned(), port).map_err(|error| format!("cannot serve the page: {error}"))
}

/// The page's service worker would show what was built before: this one takes its place and leaves.
fn without_worker(dist: &Path) -> Result<(), String> {
    let worker = "addEventListener('install', () => skipWaiting());\n\
                  addEventListener('activate', () => registration.unregister());\n";
    fs::write(dist.join("worker.js"), worker)
        .map_err(|error| format!("cannot replace the service worker: {error}"))
}

fn is_free(port: u16) -> bool {
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok()
}

/// When a source was last changed.
fn newest_change(root: &Path) -> Option<SystemTime> {
    let mut folders: Vec<PathBuf> = SOURCES.iter().map(|name| root.join(name)).collect();
    let mut newest = None;
    while let Some(path) = folders.pop() {
        let changed = fs::metadata(&path).and_then(|metadata| metadata.modified());
        newest = newest.max(changed.ok());
        let entries = fs::read_dir(&path).into_iter().flatten().flatten();
        folders.extend(entries.map(|entry| entry.path()));
    }
    newest
}

/// Opens an address in the user's browser, if there is a screen to show it on.
fn open(address: &str) {
    let (program, args): (_, &[&str]) = match env::consts::OS {
        "macos" => ("open", &[]),
        "windows" => ("cmd", &["/C", "start"]),
        _ if env::var_os("DISPLAY").or(env::var_os("WAYLAND_DISPLAY")).is_none() => return,
        _ => ("xdg-open", &[]),
    };
    if find_on_path(program).is_some() {
        let mut command = Command::new(program);
        command.args(args).arg(address).stdin(Stdio::null()).stdout(Stdio::null());
        // The address is printed: whoever has no browser here can use it elsewhere.
        let _ = command.stderr(Stdio::null()).spawn();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_port_in_use_is_not_free() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("some port is free");
        let port = listener.local_addr().expect("it is bound").port();
        assert!(!is_free(port));
    }

    #[test]
    fn a_change_of_a_source_is_seen() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("it is in the clone");
        assert!(newest_change(root).is_some());
        assert_eq!(newest_change(&root.join("no such folder")), None);
    }
}
