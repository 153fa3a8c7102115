//! Escapes text for HTML and XML.

/// Escapes text for an element's content or an attribute's value.
pub fn escaped(text: &str) -> String {
    let text = text.replace('&', "&amp;").replace('"', "&quot;");
    text.replace('<', "&lt;").replace('>', "&gt;")
}
