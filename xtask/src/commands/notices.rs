//! `cargo xtask notices`: writes the licence notices of the page and the program with cargo-about.
//!
//! The result is committed, so that every build has it and none waits for the tool. The tests below
//! fail when it is out of date.

use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::files::{copy, read_text, temporary_folder, write};
use crate::tools::{Need, WASM, provide};
use std::path::{Path, PathBuf};

/// The name of the notices in `www`, in a site and in an archive.
pub(super) const FILE: &str = "licences.html";

/// The packages that are shipped, each with its folder and its features.
const SHIPPED: [(&str, &str, &[&str]); 3] = [
    ("raftbank", ".", &["page"]),
    ("raftbank-ui", "crates/ui", &[]),
    ("raftbank-tools", "tools/pages", &[]),
];

/// The targets of the page and of the releases' programs.
const TARGETS: [&str; 5] = [
    WASM,
    "x86_64-unknown-linux-musl",
    "aarch64-unknown-linux-musl",
    "aarch64-apple-darwin",
    "x86_64-pc-windows-msvc",
];

pub(super) fn generate(mut build_env: BuildEnv) -> Result<()> {
    provide(&mut build_env, Need::CargoAbout)?;
    // The tool then runs offline, so that only the crates' own files decide the result.
    run(build_env.cargo().args(["fetch", "--locked"]))?;
    println!("Reading the crates' licences (about two minutes).");
    let folder = temporary_folder()?;
    let generated = folder.path().join(FILE);
    let mut about = build_env.command("cargo-about");
    about.args(["generate", "--offline", "--fail"]).args(target_arguments());
    about.arg("--manifest-path").arg(write_root_package(&build_env.root, folder.path())?);
    about.args(["--config", "xtask/notices/about.toml", "xtask/notices/page.hbs"]);
    run(about.arg("--output-file").arg(&generated))?;

    let own_licence = read_text(&build_env.root.join("LICENSE"))?;
    let page = read_text(&generated)?.replace("OWN_LICENCE", &own_licence).replace("\r\n", "\n");
    let file = build_env.root.join("www").join(FILE);
    write(&file, page.as_bytes())?;
    println!("The notices are in {}.", file.display());
    Ok(())
}

/// Writes a package that depends on all that is shipped, in the locked versions, and returns its
/// manifest. cargo-about starts from one package, and the program does not depend on the page.
fn write_root_package(clone: &Path, folder: &Path) -> Result<PathBuf> {
    let mut text = "[package]\nname = \"shipped\"\npublish = false\n[dependencies]\n".to_owned();
    for (package, path, features) in SHIPPED {
        text +=
            &format!("{package} = {{ path = {:?}, features = {features:?} }}\n", clone.join(path));
    }
    copy(&clone.join("Cargo.lock"), &folder.join("Cargo.lock"))?;
    copy(&clone.join("src/lib.rs"), &folder.join("src/lib.rs"))?;
    let manifest = folder.join("Cargo.toml");
    write(&manifest, text.as_bytes())?;
    Ok(manifest)
}

fn target_arguments() -> [String; TARGETS.len()] {
    TARGETS.map(|target| format!("--target={target}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::child::output;
    use crate::page::module::{PAGE, SIDE_TOOLS};
    use std::collections::BTreeSet;

    const NOTICES: &str = include_str!("../../../www/licences.html");

    /// Returns the name and the version of each crate in the notices.
    fn listed() -> Vec<(&'static str, &'static str)> {
        let links = NOTICES.split("<li><a href=\"https://docs.rs/crate/").skip(1);
        links.map(|link| link.split_once("/source/").unwrap().0.split_once('/').unwrap()).collect()
    }

    #[test]
    fn every_crate_that_is_shipped_has_a_notice() {
        let mut tree = BuildEnv::open().unwrap().cargo();
        tree.args(["tree", "--locked", "--edges=normal", "--prefix=none", "--features=page"]);
        let packages = ["raftbank", PAGE.program, SIDE_TOOLS.program];
        tree.args(packages.map(|package| format!("--package={package}"))).args(target_arguments());
        let tree = output(&mut tree).unwrap();
        let mut shipped: BTreeSet<_> = (tree.lines())
            .filter(|line| !line.starts_with("raftbank"))
            .filter_map(|line| line.split(" (").next()?.split_once(" v"))
            .collect();
        for expected in ["yew", "rhai", "hyper", "windows-sys"] {
            assert!(shipped.iter().any(|(name, _)| *name == expected), "{expected}");
        }
        let listed = listed();
        shipped.retain(|package| !listed.contains(package));
        assert!(shipped.is_empty(), "run `cargo xtask notices` to add {shipped:?}");
    }

    #[test]
    fn every_notice_is_about_a_locked_version() {
        let lock = include_str!("../../../Cargo.lock");
        for (name, version) in listed() {
            let entry = format!("name = \"{name}\"\nversion = \"{version}\"");
            assert!(lock.contains(&entry), "run `cargo xtask notices` to drop {name} {version}");
        }
    }

    #[test]
    fn the_notices_have_our_licence_and_each_one_that_they_refer_to() {
        assert!(NOTICES.contains(include_str!("../../../LICENSE")));
        for link in NOTICES.split("href=\"#").skip(1) {
            let (licence, _) = link.split_once('"').unwrap();
            assert!(NOTICES.contains(&format!("id=\"{licence}\"")), "{licence}");
        }
    }

    /// cargo-about only warns when a clarification in `about.toml` no longer fits its crate.
    #[test]
    fn a_licence_without_a_copyright_holder_comes_with_the_crates_authors() {
        let notices = NOTICES.split("<h3").filter(|text| text.contains("&lt;copyright holders"));
        let nameless = notices.flat_map(str::lines).find(|line| line.ends_with("</a></li>"));
        assert_eq!(nameless, None, "clarify it in about.toml, and run `cargo xtask notices`");
    }

    #[test]
    fn the_targets_are_those_of_a_release() {
        let workflow = include_str!("../../../.github/workflows/release.yml");
        let targets =
            workflow.split(", target: ").skip(1).filter_map(|rest| rest.split(' ').next());
        assert_eq!(Vec::from_iter(targets), TARGETS[1..]);
    }
}
