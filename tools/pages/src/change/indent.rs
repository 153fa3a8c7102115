//! The keys for which Change Raft's editor types something other than the key itself, to keep the
//! script indented.

const INDENT: &str = "    ";

/// The text that a key types.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Typed {
    /// The number of spaces before the caret that the text replaces.
    pub replaces: usize,
    pub text: String,
}

/// Returns what a key types after `line`, the text between the start of the line and the caret.
/// `None` leaves the key to the browser.
pub(crate) fn typed(key: &str, line: &str) -> Option<Typed> {
    let code = line.trim_start_matches([' ', '\t']);
    let indentation = &line[..line.len() - code.len()];
    let (replaces, text) = match key {
        "Enter" => {
            let without_comment = code.split("//").next().unwrap_or(code);
            let opens_block = without_comment.trim_end().ends_with(['{', '(', '[']);
            (0, format!("\n{indentation}{}", if opens_block { INDENT } else { "" }))
        }
        "Tab" => (0, INDENT[line.chars().count() % INDENT.len()..].to_owned()),
        "}" if code.is_empty() && indentation.ends_with(INDENT) => (INDENT.len(), key.to_owned()),
        _ => return None,
    };
    Some(Typed { replaces, text })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    #[test]
    fn keys_keep_the_indentation() {
        for (line, key, expected) in [
            ("    let a = 1;", "Enter", "    let a = 1;\n    "),
            ("\tif a { // é", "Enter", "\tif a { // é\n\t    "),
            ("// {", "Enter", "// {\n"),
            ("  ", "Tab", "    "),
            ("        ", "}", "    }"),
            ("    if a { b ", "}", "    if a { b }"),
            ("", "}", "}"),
        ] {
            let plain = || Typed { replaces: 0, text: key.to_owned() };
            let Typed { replaces, text } = typed(key, line).unwrap_or_else(plain);
            assert_eq!(format!("{}{text}", &line[..line.len() - replaces]), expected);
        }
    }
}
