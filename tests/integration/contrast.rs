//! Checks the contrast of the page's colours, in the light and the dark theme.
//!
//! WCAG 2.2 requires 4.5:1 between text and its background (1.4.3), and 3:1 for graphics that carry
//! meaning (1.4.11). The colours are read from `www/css/tokens.css`.

use palette::Srgb;
use palette::color_difference::Wcag21RelativeContrast;
use std::collections::BTreeMap;

const TOKENS: &str = include_str!("../../www/css/tokens.css");

const TEXT: f32 = 4.5;
const MARK: f32 = 3.0;

/// General backgrounds. `TINTS` are the pale backgrounds of Raft terms.
const BACKGROUNDS: &[&str] = &["paper", "surface", "ground", "open-soft"];
const TINTS: &[&str] = &["w0", "w1", "w2", "w3", "w4", "w5"];

/// The strong colours of Raft terms.
const TERMS: &[&str] = &["t0", "t1", "t2", "t3", "t4", "t5"];

/// Text colours, each with the extra backgrounds that it is used on.
const TEXT_COLORS: &[(&str, &[&str])] = &[
    ("ink", &["accent-soft", "money-soft", "broken-soft"]),
    ("ink-2", &["accent-soft", "money-soft", "broken-soft"]),
    ("ink-3", &["accent-soft"]),
    ("accent", &["accent-soft"]),
    ("money", &["money-soft"]),
    ("open", &[]),
    ("broken", &["broken-soft"]),
];

/// Solid backgrounds, which carry text in the colour `on-ink`.
const SOLID: &[&str] = &["ink", "ink-2", "accent", "t0", "t1", "t2", "t3", "t4", "t5"];

type Color = Srgb<f32>;

/// Returns the light and the dark value of each colour, by name.
fn colors() -> BTreeMap<String, [Color; 2]> {
    let declarations = TOKENS.split(';').filter_map(|declaration| {
        let (name, value) = declaration.rsplit_once("--")?.1.split_once(':')?;
        let pair = value.trim().strip_circumfix("light-dark(", ')')?;
        let (light, dark) = pair.split_once(',')?;
        Some((name.to_owned(), [color(light), color(dark)]))
    });
    declarations.collect()
}

fn color(text: &str) -> Color {
    let color: Srgb<u8> = text.trim().parse().unwrap_or_else(|_| panic!("'{text}' is no colour"));
    color.into_format()
}

/// Fails with a list of all pairs whose contrast is below `least`.
fn measure<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>, least: f32) {
    let colors = colors();
    let find = |name: &str| colors.get(name).unwrap_or_else(|| panic!("there is no --{name}"));
    let mut faults = Vec::new();
    for (foreground, background) in pairs {
        for (scheme, place) in [("light", 0), ("dark", 1)] {
            let ratio = find(foreground)[place].relative_contrast(find(background)[place]);
            if ratio < least {
                faults.push(format!("--{foreground} on --{background}, {scheme}: {ratio:.2}"));
            }
        }
    }
    assert!(faults.is_empty(), "below {least} to 1:\n{}", faults.join("\n"));
}

#[test]
fn text_has_enough_contrast_in_both_themes() {
    for (text, own) in TEXT_COLORS {
        measure(BACKGROUNDS.iter().chain(*own).map(|background| (*text, *background)), TEXT);
    }
    measure(SOLID.iter().map(|solid| ("on-ink", *solid)), TEXT);
    for text in ["ink", "ink-2"] {
        measure(TINTS.iter().map(|tint| (text, *tint)), TEXT);
    }
}

#[test]
fn graphics_have_enough_contrast_in_both_themes() {
    for mark in TERMS.iter().chain(&["mark"]) {
        measure(BACKGROUNDS.iter().map(|background| (*mark, *background)), MARK);
    }
}

#[test]
fn black_on_white_is_21_to_1() {
    let ratio = color("#000000").relative_contrast(color("#ffffff"));
    assert!((ratio - 21.0).abs() < 0.01, "{ratio}");
}

#[test]
fn browsers_without_light_dark_get_the_same_colours() {
    let fallback = include_str!("../../www/css/fallback.css");
    for (name, pair) in colors() {
        let [light, dark] = pair.map(|color| color.into_format::<u8>());
        let line = format!("--{name}: var(--if-light, #{light:x}) var(--if-dark, #{dark:x});");
        assert!(fallback.contains(&line), "www/css/fallback.css lacks {line}");
    }
}
