//! The one command of `wasm-bindgen` that building the page needs, on the same library.
//!
//! wasm-bindgen-cli also contains a test runner with a web server and an HTTP client, which a first
//! build would have to compile.

use std::error::Error;
use wasm_bindgen_cli_support::Bindgen;

const USAGE: &str = "usage: raftbank-bindgen [--strip] MODULE FOLDER";

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["--version"] => println!("raftbank-bindgen {}", env!("CARGO_PKG_VERSION")),
        ref words @ ([module, folder] | ["--strip", module, folder]) => {
            // wasm-bindgen names the functions that it adds, even in a stripped module.
            let is_stripped = words[0] == "--strip";
            Bindgen::new()
                .input_path(module)
                .web(true)?
                .typescript(false)
                .omit_default_module_path(false)
                .remove_name_section(is_stripped)
                .remove_producers_section(is_stripped)
                .generate(folder)?;
        }
        _ => return Err(USAGE.into()),
    }
    Ok(())
}
