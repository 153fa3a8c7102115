//! Checks that a class does not leak from one stylesheet into another.
//!
//! All stylesheets apply to the whole page. If one lays out `.waiting` and another uses that name as
//! a state, as in `.bar.waiting`, the bar gets the first one's layout too.

use std::fs;
use std::path::Path;

/// The beginnings of the properties that move or resize an element.
const LAYOUT: [&str; 6] = ["display", "position", "margin", "padding", "height", "min-height"];

/// Classes that name a kind of element wherever they stand, and never a state.
const SHARED: [&str; 3] = ["app", "footer", "sidebar"];

/// Lists the selectors of a stylesheet, each with its declarations.
fn rules(sheet: &str) -> Vec<(&str, &str)> {
    let blocks = sheet.split('}').filter_map(|block| block.rsplit_once('{'));
    let rules = blocks.flat_map(|(before, declarations)| {
        // A comment or the opening of a media query may come before the selectors.
        let after_comment = before.rsplit("*/").next().unwrap();
        let selectors = after_comment.rsplit('{').next().unwrap();
        // A comma between parentheses is part of one selector.
        let mut depth = 0;
        let separates = move |letter: char| {
            depth += i32::from(letter == '(') - i32::from(letter == ')');
            letter == ',' && depth == 0
        };
        selectors.split(separates).map(move |selector| (selector.trim(), declarations))
    });
    rules.collect()
}

fn is_in_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '-'
}

/// Lists the classes that a stylesheet lays out on any element that has them.
fn laid_out(sheet: &str) -> Vec<&str> {
    let is_layout = |text: &str| LAYOUT.iter().any(|name| text.trim_start().starts_with(name));
    let layouts = rules(sheet).into_iter().filter(|(_, body)| body.split(';').any(is_layout));
    let classes = layouts.filter_map(|(selector, _)| selector.strip_prefix('.'));
    classes.filter(|class| class.chars().all(is_in_name)).collect()
}

/// Lists the classes that a stylesheet uses as the state of another class.
fn states(sheet: &str) -> Vec<&str> {
    let compounds = rules(sheet).into_iter().flat_map(|(selector, _)| {
        selector.split(|letter: char| letter != '.' && !is_in_name(letter))
    });
    compounds.flat_map(|compound| compound.split('.').skip(2)).collect()
}

fn leaks(sheets: &[(String, String)]) -> Vec<String> {
    let mut found = Vec::new();
    for (name, sheet) in sheets {
        let classes = laid_out(sheet);
        for (other_name, other) in sheets.iter().filter(|(other_name, _)| other_name != name) {
            let leaked = states(other)
                .into_iter()
                .filter(|state| classes.contains(state) && !SHARED.contains(state));
            found.extend(leaked.map(|state| format!(".{state} of {name} in {other_name}")));
        }
    }
    found
}

#[test]
fn no_stylesheet_lays_out_a_class_that_another_uses_as_a_state() {
    let folder = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("www/css")).unwrap();
    let read = |entry: fs::DirEntry| {
        (entry.file_name().into_string().unwrap(), fs::read_to_string(entry.path()).unwrap())
    };
    let sheets: Vec<_> = folder.map(|entry| read(entry.unwrap())).collect();
    assert_eq!(leaks(&sheets), [""; 0]);
}

#[test]
fn a_planted_leak_is_found() {
    let sheets = [
        ("race.css", "/* A line. */ @media print { .waiting { gap: 1em; min-height: 2em; } }"),
        ("follow.css", ".follow .bar.waiting { border: 0; }"),
    ];
    let sheets = sheets.map(|(name, sheet)| (name.to_owned(), sheet.to_owned()));
    assert_eq!(leaks(&sheets), [".waiting of race.css in follow.css"]);
}
