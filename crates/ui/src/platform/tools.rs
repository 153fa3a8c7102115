//! The tools' WebAssembly module, which `www/js/tools.js` fetches when it is first needed.

use gloo_timers::future::TimeoutFuture;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

/// The time between two looks at a module that `cargo xtask serve` is still building.
pub(crate) const POLL_INTERVAL_MS: u32 = 1000;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = raftbankTools, js_name = load)]
    fn fetch() -> Promise;

    /// The exports of the module.
    pub(crate) type Module;

    #[wasm_bindgen(method)]
    pub(crate) fn show(this: &Module, view: &str, listener: &JsValue);
    #[wasm_bindgen(method)]
    pub(crate) fn hide(this: &Module);
    #[wasm_bindgen(method)]
    pub(crate) fn text(this: &Module, bytes: &[u8]) -> String;
    #[wasm_bindgen(method, js_name = codePage)]
    pub(crate) fn code_page(this: &Module, bytes: &[u8]) -> Option<String>;
}

/// Returns the module, or `None` while it is being built. The error is a sentence for the user.
pub(crate) async fn load() -> Result<Option<Module>, String> {
    let module = JsFuture::from(fetch()).await;
    let module = module.map_err(|reason| reason.as_string().unwrap_or_default())?;
    Ok((!module.is_null()).then(|| module.unchecked_into()))
}

/// Like [`load`], but waits for the build.
pub(crate) async fn wait_for_module() -> Result<Module, String> {
    loop {
        match load().await? {
            Some(module) => return Ok(module),
            None => TimeoutFuture::new(POLL_INTERVAL_MS).await,
        }
    }
}
