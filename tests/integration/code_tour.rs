//! Checks that the excerpts in `docs/code-tour.md` are still the code that they quote.

use std::fs;
use std::path::Path;

const TOUR: &str = include_str!("../../docs/code-tour.md");

/// Returns each fenced block of a page, with the file that the line above it names.
fn excerpts(page: &str) -> Vec<(&str, Vec<&str>)> {
    let mut excerpts = Vec::new();
    let mut caption = "";
    let mut lines = page.lines();
    while let Some(line) = lines.next() {
        if line.starts_with("```") {
            let file = caption.strip_circumfix("In `", "`:");
            let file = file.unwrap_or_else(|| panic!("no file is named in '{caption}'"));
            excerpts.push((file, lines.by_ref().take_while(|line| *line != "```").collect()));
            caption = "";
        } else if !line.is_empty() {
            caption = line;
        }
    }
    excerpts
}

/// Removes the indentation that all lines share.
fn dedent<'a>(lines: &[&'a str]) -> Vec<&'a str> {
    let indentation = |line: &&str| line.find(|letter: char| letter != ' ');
    let shared = lines.iter().filter_map(indentation).min().unwrap_or(0);
    lines.iter().map(|&line| line.get(shared..).unwrap_or("")).collect()
}

/// Returns whether the excerpt is consecutive whole lines of the source.
fn is_quoted(excerpt: &[&str], source: &str) -> bool {
    let excerpt = dedent(excerpt);
    let lines: Vec<&str> = source.lines().collect();
    !excerpt.is_empty() && lines.windows(excerpt.len()).any(|piece| dedent(piece) == excerpt)
}

#[test]
fn every_excerpt_is_a_piece_of_its_file() {
    let excerpts = excerpts(TOUR);
    assert!(!excerpts.is_empty(), "the tour has no excerpts");
    for (file, excerpt) in excerpts {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
        let source = fs::read_to_string(path).unwrap_or_else(|error| panic!("{file}: {error}"));
        assert!(
            is_quoted(&excerpt, &source),
            "{file} has changed. Update this excerpt in docs/code-tour.md, and its text:\n{}",
            excerpt.join("\n")
        );
    }
}

#[test]
fn an_excerpt_may_differ_only_in_its_common_indentation() {
    let source = "fn pay() {\n    persist();\n\n    send();\n    apply();\n}\n";
    assert!(is_quoted(&["persist();", "", "send();"], source));
    assert!(!is_quoted(&["persist();", "", "apply();"], source), "a line is left out");
    assert!(!is_quoted(&["send();", "    apply();"], source), "a line has moved");
    assert!(!is_quoted(&["send()"], source), "a line is cut");
    assert!(!is_quoted(&[], source));
}
