//! The one command of `wasm-bindgen` that building the page needs, on the same library.
//!
//! wasm-bindgen-cli also contains a test runner with a web server and an HTTP client, which a first
//! build would have to compile.

use std::error::Error;
use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str = "usage: --target web --no-typescript --out-dir FOLDER MODULE";

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["--version"] => println!("raftbank-bindgen {}", env!("CARGO_PKG_VERSION")),
        ["--target", "web", "--no-typescript", "--out-dir", out, input] => {
            Bindgen::new()
                .input_path(input)
                .web(true)?
                .typescript(false)
                .omit_default_module_path(false)
                .generate(out)?;
        }
        _ => return Err(USAGE.into()),
    }
    Ok(())
}
