//! The page's entry point. Trunk builds it for WebAssembly, where it mounts the app.
//!
//! A native build only prints how to open the page.

#[cfg(target_arch = "wasm32")]
fn main() {
    raftbank_ui::app::start();
}

/// The entry points of the page's Web Workers. They are exported here and not from `raftbank_ui`,
/// because the tools' WebAssembly module links that library too, and would get the exports with all
/// the code that they call.
#[cfg(target_arch = "wasm32")]
#[expect(unreachable_pub, reason = "wasm-bindgen exports only public functions")]
mod exports {
    use raftbank_ui::worker;
    use wasm_bindgen::prelude::*;

    #[wasm_bindgen(js_name = searchForFailure)]
    pub fn search_for_failure(request: &str) {
        worker::search_for_failure(request);
    }

    #[wasm_bindgen(js_name = countAttacks)]
    pub fn count_attacks(request: &str) {
        worker::count_attacks(request);
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    println!(
        "This program is a web page. To open it: raftbank serve, or in a clone cargo xtask serve"
    );
}
