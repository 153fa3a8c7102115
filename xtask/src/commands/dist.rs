//! `cargo xtask dist`: an archive with the program and the static site.

use super::args::DistOptions;
use super::server::{SERVE, Server};
use super::{archive, notices, programs};
use crate::build_env::{BuildEnv, adding_rustflags, flags_without_home};
use crate::child::output;
use crate::error::{Result, TaskError};
use crate::files::{absolute, copy, copy_folder, digest, empty, read, temporary_folder, write};
use crate::page::{self, Extent};
use crate::tools::provide_target;
use std::path::{Path, PathBuf};
use std::process::Command;

const VERSION: &str = env!("CARGO_PKG_VERSION");

pub(super) fn dist(mut build_env: BuildEnv, options: &DistOptions) -> Result<()> {
    // Refuse wrong arguments before the long builds.
    if let Some(tag) = options.tag.as_ref().filter(|tag| **tag != format!("v{VERSION}")) {
        return Err(TaskError::WrongTag(tag.clone()));
    }
    if let Some(folder) = options.page.as_ref().filter(|folder| !page::is_page(folder)) {
        return Err(TaskError::NoPage(folder.clone()));
    }
    let release = Release::of(&build_env, options.target.as_deref())?;
    provide_target(&build_env, &release.target)?;

    // The site is built first, because the program embeds it.
    let site = match &options.page {
        Some(folder) => absolute(folder)?,
        None => {
            let site = build_env.work("site");
            page::build(&mut build_env, page::PUBLISHED, Extent::Site, &site)?;
            site
        }
    };
    let mut cargo = build_env.cargo();
    cargo.args(["build", "--locked", "--profile", "dist"]);
    cargo.args(["--package", "raftbank", "--bin", "raftbank"]);
    cargo.args(["--features", "page", "--target", &release.target]).env("RAFTBANK_PAGE", &site);
    // RUSTFLAGS would silently replace these flags.
    cargo.arg(adding_rustflags("build", rustflags(&release.target))).env_remove("RUSTFLAGS");
    let program = programs::executable(&mut cargo, "raftbank")?;

    release.pack(&build_env, &program, &site)?;
    // The check serves the page from another folder, where nothing of the clone is at hand.
    if options.check {
        let folder = temporary_folder()?;
        let mut program = Command::new(release.unpack(folder.path())?);
        Server::start(program.args(SERVE).current_dir(&folder))?;
    }
    println!("The archive is {}", release.archive.display());
    Ok(())
}

/// Returns the compiler flags of a program that other machines run.
fn rustflags(target: &str) -> Vec<String> {
    let mut flags = flags_without_home();
    // The program would otherwise load vcruntime140.dll, which a fresh Windows lacks.
    if target.ends_with("-msvc") {
        flags.push("-Ctarget-feature=+crt-static".to_owned());
    }
    flags
}

/// The archive for one target.
pub(super) struct Release {
    target: String,
    /// The folder that the archive holds. cargo-binstall expects this name too.
    name: String,
    archive: PathBuf,
}

impl Release {
    /// Names the archive for a target, or else for this machine.
    pub(super) fn of(build_env: &BuildEnv, target: Option<&str>) -> Result<Self> {
        let target = match target {
            Some(target) => target.to_owned(),
            None => output(build_env.command("rustc").args(["--print", "host-tuple"]))?,
        };
        let name = format!("raftbank-{VERSION}-{target}");
        let extension = if target.contains("windows") { "zip" } else { "tar.gz" };
        let archive = build_env.target.join("dist").join(format!("{name}.{extension}"));
        Ok(Self { target, name, archive })
    }

    /// Unpacks the archive into a folder, and returns the path of its program.
    pub(super) fn unpack(&self, folder: &Path) -> Result<PathBuf> {
        archive::unpack(&self.archive, folder)?;
        Ok(folder.join(&self.name).join(self.program()))
    }

    fn program(&self) -> &'static str {
        if self.target.contains("windows") { "raftbank.exe" } else { "raftbank" }
    }

    /// Writes the archive, and beside it a checksum that `sha256sum --check` reads.
    fn pack(&self, build_env: &BuildEnv, program: &Path, site: &Path) -> Result<()> {
        let folder = self.archive.with_file_name(&self.name);
        empty(&folder)?;
        copy_folder(site, &folder.join("site"))?;
        copy(program, &folder.join(self.program()))?;
        copy(&build_env.root.join("LICENSE"), &folder.join("LICENSE"))?;
        copy(&build_env.root.join("www").join(notices::FILE), &folder.join(notices::FILE))?;
        write(&folder.join("README.txt"), include_bytes!("dist_readme.txt"))?;
        archive::pack(&folder, &self.archive)?;

        let digest = digest(&read(&self.archive)?);
        let line =
            format!("{digest}  {}\n", self.archive.file_name().unwrap_or_default().display());
        write(&self.archive.with_added_extension("sha256"), line.as_bytes())
    }
}
