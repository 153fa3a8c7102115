//! Formats stored JSON as HTML for the inspector.

use crate::text::markup::escaped;
use raftbank_scenario::saved_state::record;

/// The number of characters that fit on a line of the sidebar.
const PANEL_WIDTH: usize = 34;

/// The length of the shortest hash or signature, and the number of its characters that are shown.
const CODE_LENGTH_MIN: usize = 64;
const CODE_SHOWN: usize = 8;

/// Formats a stored value as HTML. Damaged text that is not valid JSON is shown as it is, escaped.
pub(crate) fn html(text: &str) -> String {
    let key = |key: &str| format!("<b>{}</b>", escaped(key));
    record(text, PANEL_WIDTH, key, scalar).unwrap_or_else(|| escaped(text))
}

/// Formats a string, a number, a boolean or null. A hash or a signature is shortened.
fn scalar(text: &str) -> String {
    let is_code_byte = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    match text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) {
        Some(code) if code.len() >= CODE_LENGTH_MIN && code.bytes().all(is_code_byte) => {
            format!("<small>&quot;{}…&quot;</small>", &code[..CODE_SHOWN])
        }
        _ => format!("<i>{}</i>", escaped(text)),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    fn plain(text: &str) -> String {
        let html = html(text).replace("&quot;", "\"");
        html.split(['<', '>']).step_by(2).collect()
    }

    #[test]
    fn a_block_lists_its_transactions_before_its_hashes() {
        let hash = "0a".repeat(32);
        let block = format!(
            r#"{{"height":8,"term":1,"hash":"{hash}","nonce":4182,"transactions":[{{"to":"Bob"}}],"outcomes":[]}}"#
        );
        expect_test::expect![[r#"
            {
              "height": 8,
              "term": 1,
              "transactions": [
                {"to": "Bob"}
              ],
              "outcomes": [],
              "hash": "0a0a0a0a…",
              "nonce": 4182
            }"#]]
        .assert_eq(&plain(&block));
    }

    #[test]
    fn values_keep_their_exact_text() {
        let huge = "9".repeat(70);
        let text =
            format!(r#" {{"a" : {huge}, "a":[1.50,-0,1e999], "b\"]:":"\\", "é":"\ud800,}}"}} "#);
        let indented = record(&text, 20, str::to_owned, str::to_owned).expect("it is JSON");
        let compact = |text: &str| text.replace([' ', '\n'], "");
        assert_eq!(compact(&indented), compact(&text));
        assert!(plain(&text).contains(&huge), "a long number is not a hash");
    }

    #[test]
    fn deep_nesting_does_not_overflow_the_stack() {
        let text = "[".repeat(100_000) + &"]".repeat(100_000);
        assert_eq!(plain(&text).replace([' ', '\n'], ""), text);
    }

    #[test]
    fn markup_is_escaped_in_valid_and_in_damaged_text() {
        assert_eq!(html("}<script> \"open"), "}&lt;script&gt; &quot;open");
        assert_eq!(html(""), "");
        assert!(!html(r#"{"<script>":"<script>"}"#).contains("<script>"));
        let as_long_as_a_hash = "é".repeat(33);
        assert!(html(&format!("\"{as_long_as_a_hash}\"")).contains(&as_long_as_a_hash));
    }
}
