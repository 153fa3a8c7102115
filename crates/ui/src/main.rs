//! The page's entry point. Trunk builds it for WebAssembly, where it mounts the app.
//!
//! A native build only prints how to open the page.

#[cfg(target_arch = "wasm32")]
fn main() {
    // The page's workers run this module too, and have no window.
    let Some(window) = web_sys::window() else { return };
    let app = window
        .document()
        .and_then(|document| document.get_element_by_id("app"))
        .expect("index.html has an element for the page to mount in");
    wasm_bindgen_futures::spawn_local(async move {
        raftbank_ui::prepare().await;
        yew::Renderer::<raftbank_ui::app::App>::with_root(app).render();
    });
}

/// The entry points of the page's Web Workers. Exports of the library would also end up in the
/// tools' module, with all the code that they call.
#[cfg(target_arch = "wasm32")]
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
