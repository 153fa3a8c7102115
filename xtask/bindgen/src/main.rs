//! The one command of `wasm-bindgen` that building the page needs, on the same library.
//!
//! wasm-bindgen-cli also contains a test runner with a web server and an HTTP client, which a first
//! build would have to compile.

use std::error::Error;
use wasm_bindgen_cli_support::Bindgen;

/// The arguments are also wasm-bindgen's, so that xtask can run either program.
const USAGE: &str =
    "usage: raftbank-bindgen --target=web --no-typescript MODULE --out-dir FOLDER [STRIP]
STRIP is --remove-name-section --remove-producers-section";

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["--version"] => println!("raftbank-bindgen {}", env!("CARGO_PKG_VERSION")),
        ["--target=web", "--no-typescript", module, "--out-dir", folder, ref strip @ ..] => {
            let is_stripped = match strip {
                [] => false,
                ["--remove-name-section", "--remove-producers-section"] => true,
                _ => return Err(USAGE.into()),
            };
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
