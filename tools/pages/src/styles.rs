//! The tools' stylesheets. They are in this module, so that a visit to the bank doesn't load them.

use js_sys::{Array, Reflect};
use raftbank_ui::platform::browser;
use wasm_bindgen::JsValue;
use web_sys::CssStyleSheet;

const STYLES: &str = concat!(
    include_str!("../../../www/css/log-viewer.css"),
    include_str!("../../../www/css/lab.css"),
    include_str!("../../../www/css/change.css"),
    include_str!("../../../www/css/grade.css"),
);

/// Adds the styles to the document. The page's Content-Security-Policy would refuse a new `style`
/// element.
pub(crate) fn adopt() -> Result<(), JsValue> {
    let sheet = CssStyleSheet::new()?;
    sheet.replace_sync(STYLES)?;
    let document = browser::window().document().ok_or("there is no document")?;
    Reflect::set(&document, &"adoptedStyleSheets".into(), &Array::of1(&sheet)).map(drop)
}
