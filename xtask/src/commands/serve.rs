//! `cargo xtask serve`: the page on this machine, rebuilt when a source changes.

use super::args::ServeOptions;
use crate::build_env::BuildEnv;
use crate::error::TaskError;
use crate::page::module::{self, SIDE_TOOLS};
use crate::page::{self, Extent, side_tools};
use crate::tools::start_fast_bindgen;
use notify::{Event, RecommendedWatcher, RecursiveMode, Watcher};
use raftbank_host::{NO_WORKER, Server, Site};
use std::error::Error;
use std::fs;
use std::net::IpAddr;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

const FOLDERS: [&str; 4] = ["src", "crates", "tools", "www"];
const FILES: [&str; 3] = ["index.html", "Cargo.toml", "Cargo.lock"];

/// Changes that follow each other within this time cause one build.
const DEBOUNCE: Duration = Duration::from_millis(200);

pub(super) fn serve(mut build_env: BuildEnv, options: &ServeOptions) -> Result<(), Box<dyn Error>> {
    let listener = options.server.listen()?;
    let profile = profile(options, listener.local_addr()?.ip());
    let dist = build_env.work("serve");
    // The offline worker is replaced, because it would keep showing the page on this port later.
    let replace_worker = || fs::write(dist.join(NO_WORKER.0), NO_WORKER.1);
    let (_watcher, changes) = watch(&build_env.root.canonicalize()?)?;
    println!("Building the page (a few minutes the first time).");
    page::build(&mut build_env, profile, Extent::BankOnly, &dist)?;
    replace_worker()?;
    options.server.notes(&listener).iter().for_each(|note| println!("{note}"));
    let server = Server::start(Site::folder(&dist), listener)?;
    println!("The page is at {} (Ctrl-C stops the server).", server.address());
    options.server.open(server.address());

    // The rest of the first build is not needed to open the bank.
    let mut interruption = add_side_tools(&build_env, profile, &dist, &changes)?;
    let _bindgen = start_fast_bindgen(&build_env)?;
    // Each round waits for a change, unless one has interrupted the build of the side tools.
    loop {
        let changed = interruption.map_or_else(|| changes.recv(), Ok)?;
        println!("{} changed.", changed.display());
        while changes.recv_timeout(DEBOUNCE).is_ok() {}
        interruption = match page::build(&mut build_env, profile, Extent::BankOnly, &dist) {
            Ok(()) => {
                replace_worker()?;
                println!("The page is rebuilt. Reload it.");
                add_side_tools(&build_env, profile, &dist, &changes)?
            }
            Err(reason) => {
                println!("{reason}. The previous build is still served.");
                None
            }
        };
    }
}

/// Builds the side tools into the page that is being served. If a source changes meanwhile, it
/// gives up and returns that source, so that the bank's page never waits for the tools.
fn add_side_tools(
    build_env: &BuildEnv,
    profile: &str,
    dist: &Path,
    changes: &Receiver<PathBuf>,
) -> Result<Option<PathBuf>, TaskError> {
    let mut compilation = module::start(build_env, profile, &[SIDE_TOOLS])?;
    while !compilation.has_ended() {
        if let Ok(changed) = changes.recv_timeout(DEBOUNCE) {
            return Ok(Some(changed));
        }
    }
    match side_tools::finish(compilation.wait(), build_env, profile, dist) {
        Ok(()) => println!("{}", side_tools::BUILT),
        Err(reason) => {
            println!("{reason}. Side tools such as Change Raft cannot be opened.")
        }
    }
    Ok(None)
}

/// Chooses the build for a server on this address. Other machines get the small, published one.
fn profile(options: &ServeOptions, address: IpAddr) -> &'static str {
    if options.debug {
        "dev"
    } else if options.release || !address.is_loopback() {
        page::PUBLISHED
    } else {
        page::LOCAL
    }
}

/// Reports the paths of changed sources for as long as the watcher lives.
fn watch(root: &Path) -> notify::Result<(RecommendedWatcher, Receiver<PathBuf>)> {
    let sources: Vec<PathBuf> = FOLDERS.iter().chain(&FILES).map(|name| root.join(name)).collect();
    let (sender, changes) = channel();
    let mut watcher = notify::recommended_watcher(move |event: notify::Result<Event>| {
        // The build itself reads every source.
        let writes = event.into_iter().filter(|event| !event.kind.is_access());
        let paths = writes.flat_map(|event| event.paths);
        for path in paths.filter(|path| sources.iter().any(|source| path.starts_with(source))) {
            let _ = sender.send(path);
        }
    })?;
    // Editors replace a file when they save it, which would end a watch on the file itself.
    watcher.watch(root, RecursiveMode::NonRecursive)?;
    for folder in FOLDERS {
        watcher.watch(&root.join(folder), RecursiveMode::Recursive)?;
    }
    Ok((watcher, changes))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::commands::args::Task;
    use clap::Parser;

    #[test]
    fn only_loopback_gets_the_local_build() {
        for (line, address, expected) in [
            ("xtask serve", "127.0.0.1", "local"),
            ("xtask serve", "::1", "local"),
            ("xtask serve", "0.0.0.0", "page"),
            ("xtask serve --debug --release", "127.0.0.1", "page"),
            ("xtask serve --release --debug", "0.0.0.0", "dev"),
        ] {
            let Task::Serve(options) = Task::parse_from(line.split(' ')) else { panic!("{line}") };
            assert_eq!(profile(&options, address.parse().unwrap()), expected, "{line} {address}");
        }
    }

    #[test]
    fn a_change_of_a_source_is_seen() {
        for source in ["index.html", "crates/inner/lib.rs"] {
            let folder = tempfile::tempdir().unwrap();
            let root = folder.path().canonicalize().unwrap();
            FOLDERS
                .iter()
                .for_each(|name| fs::create_dir_all(root.join(name).join("inner")).unwrap());
            fs::write(root.join("src/read.rs"), "").unwrap();
            let (_watcher, changes) = watch(&root).unwrap();

            fs::read(root.join("src/read.rs")).unwrap();
            fs::write(root.join("notes.txt"), "no source").unwrap();
            fs::write(root.join(source), "changed").unwrap();
            let mut reported =
                std::iter::from_fn(|| changes.recv_timeout(Duration::from_secs(60)).ok());
            // Other systems also report folders, or what was created just before the watch began.
            let is_from_set_up = |path: &PathBuf| {
                !cfg!(target_os = "linux") && (path.is_dir() || path.ends_with("src/read.rs"))
            };
            assert_eq!(reported.find(|path| !is_from_set_up(path)), Some(root.join(source)));
        }
    }
}
