//! `cargo xtask dist`: an archive with the program and the static site.

use crate::build_env::BuildEnv;
use crate::child::run;
use crate::page::{self, Extent};
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::error::Error;
use std::fs;

pub fn dist(mut build_env: BuildEnv) -> Result<(), Box<dyn Error>> {
    let name = format!("raftbank-{}-{ARCH}-{OS}", env!("CARGO_PKG_VERSION"));
    let out = build_env.target.join("dist");
    let (folder, archive) = (out.join(&name), format!("{name}.tar.gz"));
    let site = folder.join("site");
    page::build_first(&mut build_env, page::PUBLISHED, Extent::Whole, &site)?;

    let mut cargo = build_env.cargo();
    cargo.args(["build", "--locked", "--release", "--bin", "raftbank", "--features", "page"]);
    // It is built once for many users, so link-time optimisation is worth the wait.
    for setting in ["opt-level=3", "lto=true", "codegen-units=1", "package.raftbank.opt-level=3"] {
        cargo.arg("--config").arg(format!("profile.release.{setting}"));
    }
    run(cargo.env("RAFTBANK_PAGE", &site))?;
    let program = format!("raftbank{EXE_SUFFIX}");
    fs::copy(build_env.target.join("release").join(&program), folder.join(&program))?;
    fs::copy(build_env.root.join("LICENSE"), folder.join("LICENSE"))?;
    fs::write(folder.join("README.txt"), include_str!("dist_readme.txt"))?;

    run(build_env.command("tar").current_dir(&out).args(["-czf", &archive, &name]))?;
    println!("The archive is {}", out.join(archive).display());
    Ok(())
}
