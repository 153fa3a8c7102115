//! Baselines for the crates into which the engine was split after the last release.
//!
//! cargo-semver-checks does not follow re-exports between crates, and would report all that moved as
//! missing. So each part is compared with a copy of the released engine's rustdoc JSON that has only
//! that part's modules. `tests/released/610e3e1/paths.rs` checks the re-exports themselves.

use super::BASELINE;
use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::{Result, cannot};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

/// Each part, with its modules. A single module with the crate's own name has become its root.
const PARTS: [(&str, &str); 4] = [
    ("raftbank-bank", "audit bank base chain channel client disk server sign"),
    ("raftbank-sim", "action check sim trace"),
    ("raftbank-why", "why"),
    ("raftbank-engine", "scenario"),
];

/// Writes a part's baseline and returns its path, or `None` for a crate that is not such a part.
pub fn baseline(build_env: &BuildEnv, package: &str) -> Result<Option<PathBuf>> {
    let Some((_, modules)) = PARTS.iter().find(|(part, _)| *part == package) else {
        return Ok(None);
    };
    let folder = build_env.target.join("semver-checks").join(BASELINE);
    let mut api = released_engine(build_env, &folder)?;
    restrict(&mut api, package, modules);
    let file = folder.join(format!("{package}.json"));
    fs::write(&file, api.to_string()).map_err(cannot("write", &file))?;
    Ok(Some(file))
}

fn released_engine(build_env: &BuildEnv, folder: &Path) -> Result<Value> {
    let file = folder.join("target/doc/raftbank_engine.json");
    if !file.exists() {
        fs::create_dir_all(folder).map_err(cannot("create", folder))?;
        let archive = folder.join("sources.tar");
        run(build_env.command("git").args(["archive", BASELINE, "--output"]).arg(&archive))?;
        run(build_env.command("tar").current_dir(folder).arg("-xf").arg(&archive))?;
        let mut cargo = build_env.cargo();
        cargo.args([
            "rustdoc",
            "--quiet",
            "--package",
            "raftbank-engine",
            "--target-dir",
            "target",
        ]);
        // The flags with which cargo-semver-checks documents a crate.
        cargo.args(["--", "-Zunstable-options", "--output-format=json", "--cap-lints=allow"]);
        cargo.args(["--document-private-items", "--document-hidden-items"]);
        run(cargo.current_dir(folder).env("RUSTC_BOOTSTRAP", "1"))?;
    }
    let json = fs::read(&file).map_err(cannot("read", &file))?;
    serde_json::from_slice(&json).map_err(|error| cannot("parse", &file)(error.into()))
}

/// Renames the crate, and makes only these modules reachable from its root.
fn restrict(api: &mut Value, package: &str, modules: &str) {
    let is_own = |name: &Value| modules.split(' ').any(|module| name == module);
    let root = api["root"].to_string();
    let mut kept = items(api, &root);
    kept.retain(|id| is_own(&api["index"][id.to_string()]["name"]));
    assert_eq!(kept.len(), modules.split(' ').count(), "the release has the modules {modules}");

    // A module's re-export of another part's item is checked with that part.
    for module in kept.iter().map(Value::to_string) {
        let mut own = items(api, &module);
        own.retain(|id| {
            let target = &api["index"][id.to_string()]["inner"]["use"]["id"];
            let home = &api["paths"][target.to_string()]["path"][1];
            home.is_null() || home == "legacy" || is_own(home)
        });
        api["index"][&module]["inner"]["module"]["items"] = own.into();
    }

    let is_root = package.strip_prefix("raftbank-") == Some(modules);
    let content = if is_root { items(api, &kept[0].to_string()) } else { kept };
    api["index"][&root]["inner"]["module"]["items"] = content.into();
    api["index"][&root]["name"] = package.replace('-', "_").into();
}

fn items(api: &Value, module: &str) -> Vec<Value> {
    api["index"][module]["inner"]["module"]["items"].as_array().cloned().unwrap_or_default()
}
