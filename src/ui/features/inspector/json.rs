//! Pretty-prints JSON as HTML for the inspector's disk view, with short lines and highlighted keys.

/// Line length after which a line is broken at a comma.
const LINE: usize = 38;

/// Formats JSON as HTML. Damaged text that is not valid JSON is still shown, escaped.
pub fn html(text: &str) -> String {
    let mut out = String::with_capacity(text.len() * 2);
    let (mut depth, mut column) = (0_usize, 0);
    let mut rest = text;
    while let Some(first) = rest.chars().next() {
        let (token, after) = rest.split_at(length(rest, first));
        rest = after;
        column += token.len() + 1;
        match first {
            '{' | '[' => {
                depth += 1;
                out.extend([first, ' ']);
            }
            '}' | ']' => {
                depth = depth.saturating_sub(1);
                out.push_str(if out.ends_with(' ') { "" } else { " " });
                out.push(first);
            }
            ',' if column + item(rest) > LINE => {
                out.push_str(",\n");
                column = 2 * depth;
                (0..column).for_each(|_| out.push(' '));
            }
            ',' => out.push_str(", "),
            ':' => out.push_str(": "),
            _ if first.is_whitespace() => {}
            '"' if rest.trim_start().starts_with(':') => wrap(&mut out, 'b', token),
            _ => wrap(&mut out, 'i', token),
        }
    }
    out
}

/// Returns the length of the next item of an object or array.
fn item(text: &str) -> usize {
    let (mut at, mut depth) = (0, 0);
    while let Some(first) = text[at..].chars().next() {
        match first {
            '{' | '[' => depth += 1,
            ',' | '}' | ']' if depth == 0 => break,
            '}' | ']' => depth -= 1,
            _ => {}
        }
        at += length(&text[at..], first);
    }
    at
}

/// Returns the length of the token at the start of the text.
fn length(text: &str, first: char) -> usize {
    match first {
        '"' => {
            let mut is_escaped = false;
            let end = text.char_indices().skip(1).find(|(_, letter)| {
                let ends = *letter == '"' && !is_escaped;
                is_escaped = *letter == '\\' && !is_escaped;
                ends
            });
            end.map_or(text.len(), |(position, _)| position + 1)
        }
        '{' | '}' | '[' | ']' | ',' | ':' => 1,
        _ if first.is_whitespace() => first.len_utf8(),
        _ => {
            let ends = |letter: char| letter.is_whitespace() || "{}[],:\"".contains(letter);
            text.find(ends).unwrap_or(text.len())
        }
    }
}

/// Number of characters shown of a hash or signature, including the opening quote.
const HASH: usize = 13;

fn wrap(out: &mut String, tag: char, token: &str) {
    let inside = token.strip_prefix('"').and_then(|it| it.strip_suffix('"')).unwrap_or_default();
    let is_digit = |byte: u8| byte.is_ascii_alphanumeric() || b"-_".contains(&byte);
    let is_code = inside.len() >= 64 && inside.bytes().all(is_digit);
    let (shown, end) = if is_code { (&token[..HASH], "…\"") } else { (token, "") };
    *out += &format!("<{tag}>{}{end}</{tag}>", shown.replace('&', "&amp;").replace('<', "&lt;"));
}

#[cfg(test)]
mod tests {
    use super::html;

    #[test]
    fn short_texts_stay_on_a_line_and_long_ones_are_broken_at_commas() {
        assert_eq!(
            html(r#"{"term":1,"vote":"S2"}"#),
            r#"{ <b>"term"</b>: <i>1</i>, <b>"vote"</b>: <i>"S2"</i> }"#
        );
        let long = html(r#"{"height":8,"term":1,"hash":"0004ecd6d1f2","nonce":4182,"all":[]}"#);
        let lines: Vec<&str> = long.lines().collect();
        assert_eq!(
            lines,
            [
                r#"{ <b>"height"</b>: <i>8</i>, <b>"term"</b>: <i>1</i>,"#,
                r#"  <b>"hash"</b>: <i>"0004ecd6d1f2"</i>,"#,
                r#"  <b>"nonce"</b>: <i>4182</i>, <b>"all"</b>: [ ] }"#,
            ]
        );
    }

    #[test]
    fn hashes_and_signatures_are_shortened() {
        let signature = format!("\"{}\"", "x_".repeat(43));
        assert_eq!(html(&signature), "<i>\"x_x_x_x_x_x_…\"</i>");
        let text = format!("\"{}\"", "0a".repeat(32));
        assert_eq!(html(&text), "<i>\"0a0a0a0a0a0a…\"</i>");
    }

    #[test]
    fn invalid_json_is_shown_escaped() {
        let text = html(r#"}<script>alert("\"a<b")"#);
        assert!(!text.contains("<script>"), "{text}");
        assert!(text.contains("&lt;script"), "{text}");
        assert_eq!(html(""), "");
        let as_long_as_a_hash = "é".repeat(33);
        assert!(html(&as_long_as_a_hash).contains(&as_long_as_a_hash));
        assert_eq!(html("\"open"), "<i>\"open</i>");
    }
}
