//! Joins and minifies the tools' stylesheets, which `src/styles.rs` includes.

#[path = "../../xtask/src/page/minify.rs"]
mod minify;

use std::error::Error;
use std::path::Path;
use std::{env, fs};

const STYLESHEETS: [&str; 4] = ["log-viewer", "lab", "change", "grade"];

fn main() -> Result<(), Box<dyn Error>> {
    let mut styles = String::new();
    for name in STYLESHEETS {
        let path = format!("../../www/css/{name}.css");
        println!("cargo::rerun-if-changed={path}");
        styles += &minify::minify(&fs::read_to_string(path)?);
    }
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("tools.css"), styles)?)
}
