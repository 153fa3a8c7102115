//! With the feature `page`, builds the web page and lists its files for `raftbank serve` to embed.
//!
//! `RAFTBANK_PAGE` names the folder of a page that is built already.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=build.rs");

    // Only a native program embeds the page.
    if !cfg!(feature = "page") || env::var("CARGO_CFG_TARGET_ARCH")? == "wasm32" {
        return Ok(());
    }
    let out = PathBuf::from(env::var("OUT_DIR")?);
    println!("cargo::rerun-if-env-changed=RAFTBANK_PAGE");
    let site = match env::var_os("RAFTBANK_PAGE") {
        Some(folder) => {
            println!("cargo::rerun-if-changed={}", folder.display());
            std::path::absolute(folder)?
        }
        None => build_page(&out)?,
    };
    if !site.join("index.html").is_file() {
        return Err(format!("{} holds no built page", site.display()).into());
    }

    // `commands/serve.rs` includes this list as Rust source.
    let mut files = Vec::new();
    list_files(&site, "", &mut files)?;
    files.sort();
    Ok(fs::write(out.join("page.rs"), format!("&[{}]", files.join(",")))?)
}

/// Adds the Rust expression for the name and the content of each file in and below a folder.
fn list_files(folder: &Path, prefix: &str, files: &mut Vec<String>) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().display());
        if entry.path().is_dir() {
            list_files(&entry.path(), &format!("{name}/"), files)?;
        } else {
            files.push(format!("({name:?}, include_bytes!({:?}))", entry.path()));
        }
    }
    Ok(())
}

/// Builds the page by running xtask in a second cargo, and returns its folder.
fn build_page(out: &Path) -> Result<PathBuf, Box<dyn Error>> {
    for source in
        ["src", "crates", "tools", "www", "xtask", "index.html", "Cargo.toml", "Cargo.lock"]
    {
        println!("cargo::rerun-if-changed={source}");
    }
    let site = out.join("site");
    let mut cargo = Command::new(env::var("CARGO")?);
    cargo.args(["run", "--locked", "--package", "xtask", "--no-default-features"]);
    cargo.arg("--").arg(&site);
    // The outer build holds the lock of its own folders. This one is beside them and not inside
    // `OUT_DIR`, because Windows limits a path to 260 characters.
    let target = out.ancestors().nth(3).unwrap_or(out).join("page");
    cargo.env("CARGO_TARGET_DIR", &target).env("CARGO_BUILD_BUILD_DIR", &target);
    // Nothing is edited between two builds, so incremental state would only cost time.
    cargo.env("CARGO_INCREMENTAL", "0");
    // The outer settings are for the native program. The flags would replace those in .cargo/config.toml.
    for name in ["CARGO_ENCODED_RUSTFLAGS", "CARGO_BUILD_TARGET", "RUSTC_WORKSPACE_WRAPPER"] {
        cargo.env_remove(name);
    }
    if !cargo.status()?.success() {
        return Err("the page did not build; the cause is printed above".into());
    }
    Ok(site)
}
