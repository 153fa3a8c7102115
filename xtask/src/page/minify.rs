//! Minifies a stylesheet for publication. The build script of `tools/pages` includes this file too.
//!
//! It drops only what no browser reads: comments, most white space, and the zero in `0.5`. Rules and
//! values stay as they are written, so the published page behaves like one that Trunk serves.

use cssparser::{ParseError, Parser, Token};

/// White space next to one of these means nothing.
const SEPARATORS: [char; 5] = ['{', '}', ';', ',', '>'];

pub(crate) fn minify(stylesheet: &str) -> String {
    let mut output = String::new();
    write_tokens(&mut Parser::new(stylesheet), &mut output);
    output
}

/// Writes the tokens up to the end of the parser's block.
fn write_tokens(parser: &mut Parser, output: &mut String) {
    let mut follows_space = false;
    loop {
        let start = parser.position();
        let Ok(token) = parser.next_including_whitespace_and_comments().cloned() else { return };
        let text = parser.slice_from(start);
        if matches!(token, Token::WhiteSpace(_) | Token::Comment(_)) {
            follows_space = true;
            continue;
        }
        if std::mem::take(&mut follows_space) && needs_space(output, text) {
            output.push(' ');
        }

        let is_number = matches!(token, Token::Number { .. } | Token::Dimension { .. });
        output.push_str(if is_number && text.starts_with("0.") { &text[1..] } else { text });

        let closer = match token {
            Token::CurlyBracketBlock => '}',
            Token::SquareBracketBlock => ']',
            Token::ParenthesisBlock | Token::Function(_) => ')',
            _ => continue,
        };
        let contents = parser.parse_nested_block(|block| {
            write_tokens(block, output);
            Ok::<_, ParseError<()>>(())
        });
        contents.expect("the block was read to its end");
        if output.ends_with(';') {
            output.pop();
        }
        output.push(closer);
    }
}

fn needs_space(before: &str, next: &str) -> bool {
    // Older browsers refuse an empty custom property without its space: `--if-dark: ;`.
    if before.ends_with(':') {
        return next == ";";
    }
    let is_at_start = before.is_empty() || before.ends_with('(');
    !(is_at_start || before.ends_with(SEPARATORS) || next.starts_with(SEPARATORS))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_idle_white_space_go() {
        let source =
            "/* A\n * b */\na > b,\nc {\n  margin: 0.5rem 0; /* d */\n  e: f( 1, 2 );\n}\n";
        assert_eq!(minify(source), "a>b,c{margin:.5rem 0;e:f(1,2)}");
    }

    #[test]
    fn white_space_with_a_meaning_stays() {
        for minimal in [
            ".a :is(.b) ::marker,.a:is(.b) [c] *{}",
            "a{width:min(1px,100dvh - 2rem + 1px);margin:0 -.5rem}",
            r#"a{content:"/* , */  ; 0.5";grid-template:"a b" 1fr "c d" auto / 1fr}"#,
            "@media screen and (hover){a{--if-dark: ;--if-light: }}",
        ] {
            assert_eq!(minify(&minimal.replace(": }", ": ;}")), minimal);
        }
    }
}
