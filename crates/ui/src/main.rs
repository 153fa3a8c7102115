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

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    println!(
        "This program is a web page. To open it: raftbank serve, or in a clone cargo xtask serve"
    );
}
