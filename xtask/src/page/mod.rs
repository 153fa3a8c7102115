//! Builds the page from `index.html` with cargo and wasm-bindgen.
//!
//! The `data-trunk` links in `index.html` list the page's files, so that `trunk serve` can build it
//! too. The published page is built here instead, because Trunk takes minutes to install and cannot
//! write a Content-Security-Policy. The tests open both builds.

mod document;
pub(crate) mod lessons;
pub(crate) mod link_preview;
mod manual;
pub(crate) mod module;
mod policy;
pub(crate) mod side_tools;

use crate::build_env::BuildEnv;
use crate::error::{Result, TaskError, cannot};
use crate::files::{copy, read, read_text, remove, write};
use crate::tools::{Need, provide};
use document::{Code, File, assemble};
use module::{Bound, Module, PAGE, SIDE_TOOLS, compile};
use std::fs;
use std::path::Path;
use std::{process, thread};

/// The scripts in `www` that run a module in a Web Worker, without their extension.
const WORKERS: [&str; 2] = ["search-worker", "log-worker"];

/// The profile of the published page.
pub(crate) const PUBLISHED: &str = "page";

/// The profile of a page that only this machine loads, so that its size does not matter.
pub(crate) const LOCAL: &str = "local";

/// The parts that a build includes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Extent {
    /// Only the bank. [`side_tools`] adds its module once the page is open.
    BankOnly,
    WithTools,
    /// The bank, the side tools and the manual.
    Site,
}

impl Extent {
    fn modules(self) -> &'static [Module] {
        match self {
            Self::BankOnly => &[PAGE],
            Self::WithTools | Self::Site => &[PAGE, SIDE_TOOLS],
        }
    }
}

/// Builds the page into `dist`, whose content it replaces, and installs the tools that are missing.
pub(crate) fn build(
    build_env: &mut BuildEnv,
    profile: &str,
    extent: Extent,
    dist: &Path,
) -> Result<()> {
    let is_in_use = dist.read_dir().is_ok_and(|mut files| files.next().is_some());
    if dist.is_file() || is_in_use && !is_page(dist) {
        return Err(TaskError::FolderInUse(dist.to_owned()));
    }
    if extent == Extent::Site {
        provide(build_env, Need::MdBook)?;
    }
    compile(build_env, profile, extent.modules())?;

    // Build in a new folder, so that the old page can be served until the new one is complete.
    let new = dist.with_added_extension(format!("{}.new", process::id()));
    if let Some(parent) = new.parent() {
        fs::create_dir_all(parent).map_err(cannot("create", parent))?;
    }
    fs::create_dir(&new).map_err(cannot("create", &new))?;
    let result = bundle(build_env, profile, extent, &new).and_then(|()| {
        remove(dist)?;
        fs::rename(&new, dist).map_err(cannot("write", dist))
    });
    remove(&new)?;
    result
}

/// Whether a folder holds a built page.
pub(crate) fn is_page(folder: &Path) -> bool {
    ["index.html", "worker.js"].iter().all(|file| folder.join(file).is_file())
}

/// Writes the compiled page into the empty folder `new`.
fn bundle(build_env: &BuildEnv, profile: &str, extent: Extent, new: &Path) -> Result<()> {
    // wasm-bindgen binds the two modules at the same time.
    let (page, tools) = thread::scope(|scope| {
        let tools = (extent != Extent::BankOnly)
            .then(|| scope.spawn(|| SIDE_TOOLS.bind(build_env, profile)));
        let page = PAGE.bind(build_env, profile);
        (page, tools.map(|tools| tools.join().expect("binding does not panic")))
    });
    let named = |module: Module, Bound { script, wasm }| Code {
        script: File::named_by_digest(module.program, ".js", script),
        wasm: File::named_by_digest(module.program, "_bg.wasm", wasm),
    };
    let code = named(PAGE, page?);

    // Files that the page's scripts fetch on demand, keyed by the names that the scripts use.
    let lessons = File::named_by_digest("lessons", ".json", lessons::texts(build_env)?.into());
    let mut on_demand = vec![(lessons::FILE.to_owned(), lessons)];
    for worker in WORKERS {
        let name = format!("{worker}.js");
        let script = read(&build_env.root.join("www").join(&name))?;
        on_demand.push((name, File::named_by_digest(worker, ".js", script)));
    }
    if let Some(tools) = tools {
        let Code { script, wasm } = named(SIDE_TOOLS, tools?);
        on_demand.push((side_tools::SCRIPT.to_owned(), script));
        on_demand.push((side_tools::WASM.to_owned(), wasm));
    }

    // `index.html` gets its scripts and styles inlined, with those names replaced by the published
    // ones.
    let source = |name: &str| -> Result<String> {
        let text = read_text(&build_env.root.join(name))?;
        Ok(on_demand.iter().fold(text, |text, (plain, file)| text.replace(plain, &file.name)))
    };
    let mut index = read_text(&build_env.root.join("index.html"))?;
    if extent == Extent::Site {
        manual::build(build_env, new)?;
        index = manual::link_from(&index);
    }
    let page = assemble(&index, &code, source)?;

    // Trunk copies the workers as they are. Here they have digests in their names.
    let is_worker = |path: &&String| on_demand.iter().any(|(name, _)| path.ends_with(name));
    for name in page.copies.iter().filter(|path| !is_worker(path)) {
        let from = build_env.root.join(name);
        copy(&from, &new.join(from.file_name().unwrap_or_default()))?;
    }
    for file in on_demand.iter().map(|(_, file)| file).chain([&code.script, &code.wasm]) {
        write(&new.join(&file.name), &file.content)?;
    }
    if extent == Extent::BankOnly {
        write(&new.join(side_tools::STATUS), side_tools::BUILDING.as_bytes())?;
    }
    write(&new.join("index.html"), page.html.as_bytes())
}
