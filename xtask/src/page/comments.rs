//! Takes the comments out of the published styles and scripts, which saves about 5 KB compressed.
//!
//! This is no parser. It relies on what holds for the page's own files: no string in a stylesheet
//! contains `/*`, and no string in a script spans lines.

pub fn strip_css(css: &str) -> String {
    let mut parts = css.split("/*");
    let first = parts.next().unwrap_or_default();
    let rest = parts.map(|part| part.split_once("*/").map_or("", |(_, after)| after));
    [first].into_iter().chain(rest).collect()
}

/// Drops indentation, empty lines, and comments that have their lines to themselves.
pub fn strip_js(script: &str) -> String {
    let mut code = String::new();
    let mut in_comment = false;
    for mut line in script.lines().map(str::trim) {
        if in_comment || line.starts_with("/*") {
            let end = line.split_once("*/");
            (in_comment, line) = (end.is_none(), end.map_or("", |(_, after)| after.trim()));
        }
        if !line.is_empty() && !line.starts_with("//") {
            code.extend([line, "\n"]);
        }
    }
    code
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_go_and_code_stays() {
        assert_eq!(strip_css("/* a */ b { } /* c\nd */e { }"), " b { } e { }");
        let script = "// a\n  /**\n   * b\n   */\n\n  f('http://c')\n  /** d */ g(2\n  * 3);";
        assert_eq!(strip_js(script), "f('http://c')\ng(2\n* 3);\n");
    }
}
