//! What stands on the page can be read: the contrast of the stylesheet's colours, in both schemes.
//!
//! WCAG 2.2 asks for 4.5 to 1 between text and its ground (1.4.3) and for 3 to 1 between a mark
//! that carries meaning and what is beside it (1.4.11). The colours are read from
//! `www/css/tokens.css`, so a colour that is changed there is measured here.

use palette::Srgb;
use palette::color_difference::Wcag21RelativeContrast;
use std::collections::BTreeMap;

const TOKENS: &str = include_str!("../../www/css/tokens.css");

const TEXT: f32 = 4.5;
const MARK: f32 = 3.0;

/// The grounds on which anything may stand, and the pale tints of terms.
const GROUNDS: &[&str] = &["paper", "surface", "ground"];
const TINTS: &[&str] = &["w0", "w1", "w2", "w3", "w4", "w5"];

/// The strong tints of terms.
const TERMS: &[&str] = &["t0", "t1", "t2", "t3", "t4", "t5"];

/// Text, and the grounds of its own on which it stands besides.
const WRITTEN: &[(&str, &[&str])] = &[
    ("ink", &["accent-soft", "money-soft", "broken-soft"]),
    ("ink-2", &["accent-soft", "money-soft", "broken-soft"]),
    ("ink-3", &["accent-soft"]),
    ("accent", &["accent-soft"]),
    ("money", &["money-soft"]),
    ("open", &["open-soft"]),
    ("broken", &["broken-soft"]),
];

/// What is written on solid colours.
const SOLID: &[&str] = &["ink", "ink-2", "accent", "t0", "t1", "t2", "t3", "t4", "t5"];

type Color = Srgb<f32>;

/// The colours by their names, in light and in dark.
fn colors() -> BTreeMap<String, [Color; 2]> {
    let declarations = TOKENS.split(';').filter_map(|declaration| {
        let (name, value) = declaration.rsplit_once("--")?.1.split_once(':')?;
        let pair = value.trim().strip_prefix("light-dark(")?.strip_suffix(')')?;
        let (light, dark) = pair.split_once(',')?;
        Some((name.to_owned(), [color(light), color(dark)]))
    });
    declarations.collect()
}

fn color(text: &str) -> Color {
    let color: Srgb<u8> = text.trim().parse().unwrap_or_else(|_| panic!("'{text}' is no colour"));
    color.into_format()
}

/// Fails with all pairs that come too close to each other.
fn measure<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>, least: f32) {
    let colors = colors();
    let find = |name: &str| colors.get(name).unwrap_or_else(|| panic!("there is no --{name}"));
    let mut faults = Vec::new();
    for (front, ground) in pairs {
        for (scheme, place) in [("light", 0), ("dark", 1)] {
            let (one, other) = (find(front)[place], find(ground)[place]);
            let ratio = one.relative_contrast(other);
            if ratio < least {
                faults.push(format!("--{front} on --{ground}, {scheme}: {ratio:.2}"));
            }
        }
    }
    assert!(faults.is_empty(), "below {least} to 1:\n{}", faults.join("\n"));
}

#[test]
fn text_can_be_read_in_light_and_in_dark() {
    for (text, own) in WRITTEN {
        measure(GROUNDS.iter().chain(*own).map(|ground| (*text, *ground)), TEXT);
    }
    measure(SOLID.iter().map(|solid| ("on-ink", *solid)), TEXT);
    for text in ["ink", "ink-2"] {
        measure(TINTS.iter().map(|tint| (text, *tint)), TEXT);
    }
}

#[test]
fn marks_stand_out_in_light_and_in_dark() {
    for mark in TERMS.iter().chain(&["mark"]) {
        measure(GROUNDS.iter().map(|ground| (*mark, *ground)), MARK);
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
