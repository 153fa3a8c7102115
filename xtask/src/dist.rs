//! `cargo xtask dist`: an archive with the program and the static site.

use crate::child::run;
use crate::page;
use crate::workshop::Workshop;
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::error::Error;
use std::fs;

pub fn dist(mut workshop: Workshop) -> Result<(), Box<dyn Error>> {
    let name = format!("raftbank-{}-{ARCH}-{OS}", env!("CARGO_PKG_VERSION"));
    let out = workshop.target.join("dist");
    let (folder, archive) = (out.join(&name), format!("{name}.tar.gz"));
    let site = folder.join("site");
    page::build_first(&mut workshop, page::PUBLISHED, &site)?;

    let mut cargo = workshop.cargo();
    cargo.args(["build", "--locked", "--release", "--bin", "raftbank", "--features", "page"]);
    run(cargo.env("RAFTBANK_PAGE", &site))?;
    let program = format!("raftbank{EXE_SUFFIX}");
    fs::copy(workshop.target.join("release").join(&program), folder.join(&program))?;
    fs::copy(workshop.root.join("LICENSE"), folder.join("LICENSE"))?;
    fs::write(folder.join("README.txt"), include_str!("dist_readme.txt"))?;

    run(workshop.command("tar").current_dir(&out).args(["-czf", &archive, &name]))?;
    println!("The archive is {}", out.join(archive).display());
    Ok(())
}
