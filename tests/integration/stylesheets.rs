//! Checks the rules that hold for all stylesheets, including those that Stylelint does not read.
//! `crates/ui/README.md` explains them.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The beginnings of the properties that move or resize an element.
const LAYOUT: [&str; 6] = ["display", "position", "margin", "padding", "height", "min-height"];

/// Classes that name a kind of element wherever they stand, and never a state.
const SHARED: [&str; 3] = ["app", "footer", "sidebar"];

/// The classes of the elements that contain the whole page.
const ROOTS: [&str; 8] = ["app", "work", "embed", "tool", "log-viewer", "root", "body", "html"];

/// The font sizes in pixels at the browser's default, as `tokens.css` defines them.
const FONT_SIZES: [f64; 9] = [12.0, 13.0, 15.0, 16.0, 18.0, 21.0, 23.0, 32.0, 40.0];

/// Lists each stylesheet's name and text.
fn sheets() -> Vec<(String, String)> {
    let folder = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("www/css")).unwrap();
    let read = |entry: fs::DirEntry| {
        (entry.file_name().into_string().unwrap(), fs::read_to_string(entry.path()).unwrap())
    };
    folder.map(|entry| read(entry.unwrap())).collect()
}

/// Splits a text at the separators that are not between parentheses.
fn split_outside_parentheses(text: &str, is_separator: fn(char) -> bool) -> Vec<&str> {
    let mut depth = 0;
    let separates = |letter: char| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        depth == 0 && is_separator(letter)
    };
    text.split(separates).map(str::trim).filter(|part| !part.is_empty()).collect()
}

/// Lists the selectors of a stylesheet, each with its declarations.
fn rules(sheet: &str) -> Vec<(&str, &str)> {
    let blocks = sheet.split('}').filter_map(|block| block.rsplit_once('{'));
    let rules = blocks.flat_map(|(before, declarations)| {
        // A comment or the opening of a media query may come before the selectors.
        let after_comment = before.rsplit("*/").next().unwrap();
        let selectors = after_comment.rsplit('{').next().unwrap();
        let selectors = split_outside_parentheses(selectors, |letter| letter == ',');
        selectors.into_iter().map(move |selector| (selector, declarations))
    });
    rules.collect()
}

/// Lists the parts of a selector between its combinators, without a condition on the window.
fn compounds(selector: &str) -> Vec<&str> {
    let mut all = split_outside_parentheses(selector, |letter| " \n>+~".contains(letter));
    all.retain(|compound| !compound.starts_with(":where([data-"));
    all
}

/// Lists the values that a rule gives to `font-size`, and the sizes in its `font`.
fn font_sizes(declarations: &str) -> Vec<&str> {
    let pairs = declarations.split(';').filter_map(|declaration| declaration.rsplit_once(':'));
    let sizes = pairs.filter_map(|(property, value)| match property.split_whitespace().last()? {
        "font-size" => Some(value.trim()),
        "font" => {
            let words = split_outside_parentheses(value, |letter| " /".contains(letter));
            words.into_iter().find(|word| word.parse::<u16>().is_err())
        }
        _ => None,
    });
    sizes.collect()
}

/// Whether a font size has no length of its own. Text in an SVG is in pixels, because the picture
/// scales as a whole, and the projector multiplies its own unit.
fn is_on_scale(size: &str) -> bool {
    let number = |text: &str| text.parse::<f64>().ok();
    let multiple = size.strip_circumfix("calc(", " * var(--u))");
    let pixels = size.strip_suffix("px").and_then(number);
    match pixels.or(multiple.and_then(number).map(|factor| 16.0 * factor)) {
        Some(pixels) => FONT_SIZES.contains(&pixels),
        None => {
            ["inherit", "1em"].contains(&size) || size.contains("var(--") && !size.contains("rem")
        }
    }
}

/// Lists the ways in which a stylesheet decides what is decided elsewhere, or wins by force.
fn faults(name: &str, sheet: &str) -> BTreeSet<&'static str> {
    let mut found = BTreeSet::new();
    let mut check = |fault, applies: bool| found.extend(applies.then_some(fault));

    let queries = sheet.split("@media").skip(1).filter_map(|rest| rest.split('{').next());
    for query in queries.filter(|_| name != "layout.css") {
        let features = ["width", "height", "orientation", "aspect-ratio"];
        check("asks for the window's size", features.iter().any(|word| query.contains(word)));
    }
    for (selector, declarations) in rules(sheet) {
        let (parts, sizes) = (compounds(selector), font_sizes(declarations));
        let is_headline = parts.last().is_some_and(|subject| subject.contains(".headline"));
        check("sizes the headline", is_headline && !sizes.is_empty() && name != "headline.css");
        let is_root = selector.starts_with(":root");
        check("has a font size of its own", !is_root && !sizes.into_iter().all(is_on_scale));
        check("lays out the page", declarations.contains("\"top") && name != "layout.css");
        // Reduced motion must stop every animation.
        check("uses !important", declarations.contains("!important") && selector != "*");
        check("looks at later siblings", selector.contains(":has(~"));
        for part in parts {
            let own_names: Vec<_> =
                part.split(['(', '[']).next().unwrap().split(['.', ':']).collect();
            check(
                "repeats a class",
                own_names.array_windows().any(|[one, next]| one == next && !one.is_empty()),
            );
            // Chromium would restyle much of the page whenever a node is added.
            let is_page = own_names.iter().any(|own| ROOTS.contains(own));
            check("searches the whole page", is_page && part.contains(":has("));
        }
    }
    found
}

fn is_in_name(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '-'
}

/// Lists the classes that a stylesheet lays out on any element that has them.
fn laid_out(sheet: &str) -> Vec<&str> {
    let is_layout = |text: &str| LAYOUT.iter().any(|name| text.trim_start().starts_with(name));
    let layouts = rules(sheet).into_iter().filter(|(_, body)| body.split(';').any(is_layout));
    let classes = layouts.filter_map(|(selector, _)| match compounds(selector)[..] {
        [only] => only.strip_prefix('.'),
        _ => None,
    });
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
fn the_layout_and_the_font_sizes_are_decided_once() {
    for (name, sheet) in sheets() {
        assert_eq!(faults(&name, &sheet), BTreeSet::new(), "{name}");
    }
}

#[test]
fn planted_faults_are_found() {
    for (sheet, fault) in [
        ("@media (width > 48rem) { .a { gap: 0; } }", "asks for the window's size"),
        (".a > .headline.b { font-size: var(--s2); }", "sizes the headline"),
        (".a { font-size: 1.1rem; }", "has a font size of its own"),
        (".a { font: 600 14px/1.2 var(--mono); }", "has a font size of its own"),
        (".a { font-size: calc(1.1 * var(--u)); }", "has a font size of its own"),
        (r#".a { grid-template: "top" 1fr / 1fr; }"#, "lays out the page"),
        (".a { display: none !important; }", "uses !important"),
        (".a:has(~ .b) { gap: 0; }", "looks at later siblings"),
        (".a .b.b { gap: 0; }", "repeats a class"),
        (".embed .app:not(:has(.a)) .b { gap: 0; }", "searches the whole page"),
    ] {
        assert_eq!(faults("a.css", sheet), BTreeSet::from([fault]), "{sheet}");
    }
}

/// All stylesheets apply to the whole page. If one lays out `.waiting` and another uses that name as
/// a state, as in `.bar.waiting`, the bar gets the first one's layout too.
#[test]
fn no_stylesheet_lays_out_a_class_that_another_uses_as_a_state() {
    assert_eq!(leaks(&sheets()), [""; 0]);
}

#[test]
fn a_planted_leak_is_found() {
    let sheets = [
        (
            "race.css",
            "/* A line. */ @media print { :where([data-a]) .waiting { gap: 1em; min-height: 2em; } }",
        ),
        ("follow.css", ".follow .bar.waiting { border: 0; }"),
    ];
    let sheets = sheets.map(|(name, sheet)| (name.to_owned(), sheet.to_owned()));
    assert_eq!(leaks(&sheets), [".waiting of race.css in follow.css"]);
}

/// Lists the declarations that the oldest supported browsers drop, unless the rule has a fallback.
fn too_new(sheet: &str) -> Vec<&str> {
    let mut found = Vec::new();
    for (_, body) in rules(sheet) {
        let declarations = split_outside_parentheses(body, |letter| letter == ';');
        for declaration in &declarations {
            let has = |fallback: &str| declarations.contains(&fallback);
            let is_dropped = match declaration.split_once(": ") {
                // Before 26.2, Safari takes only the kind of line in this shorthand.
                Some(("text-decoration", value)) => value.contains(' '),
                Some(("user-select", _)) => !has(&format!("-webkit-{declaration}")),
                // A text for screen readers, after a slash, needs Safari 17.4 or Firefox 128.
                Some(("content", _)) => {
                    declaration.split_once(" / \"").is_some_and(|(plain, _)| !has(plain))
                }
                _ => false,
            };
            found.extend(is_dropped.then_some(*declaration));
        }
    }
    found
}

#[test]
fn the_oldest_supported_browsers_drop_no_decoration_or_content() {
    for (name, sheet) in sheets() {
        assert_eq!(too_new(&sheet), [""; 0], "{name}");
    }
    for planted in ["text-decoration: underline wavy", "user-select: none", r#"content: "a" / """#]
    {
        assert_eq!(too_new(&format!(".a {{ {planted}; }}")), [planted]);
    }
}
