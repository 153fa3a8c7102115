//! Unicode's normal forms, in which two ways to write a letter are equal.
//!
//! The page asks the browser, which has the tables already. They would add about 60 KB to a first
//! visit. Unicode never changes the normal form of a character, so both give the same text.

#[cfg(target_arch = "wasm32")]
use js_sys::JsString;
#[cfg(not(target_arch = "wasm32"))]
use unicode_normalization::UnicodeNormalization;

/// Joins each letter with its accents (NFC).
pub(super) fn composed(text: &str) -> String {
    #[cfg(target_arch = "wasm32")]
    return JsString::from(text).normalize("NFC").into();
    #[cfg(not(target_arch = "wasm32"))]
    return text.nfc().collect();
}

/// Separates each letter from its accents (NFD).
pub(super) fn decomposed(text: &str) -> String {
    #[cfg(target_arch = "wasm32")]
    return JsString::from(text).normalize("NFD").into();
    #[cfg(not(target_arch = "wasm32"))]
    return text.nfd().collect();
}
