//! Colours and line styles of a [`Drawing`](super::drawing::Drawing).

/// A theme colour: its CSS custom property, and its value in the light theme for exported files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Colour(pub &'static str, pub &'static str);

impl Colour {
    pub(crate) const INK: Self = Self("var(--ink)", "#1a1b1e");
    pub(crate) const SOFT: Self = Self("var(--ink-2)", "#54545a");
    pub(crate) const FAINT: Self = Self("var(--ink-3)", "#66655f");
    pub(crate) const LINE: Self = Self("var(--line)", "#e2dfd7");
    pub(crate) const MARK: Self = Self("var(--mark)", "#7f7c74");
    pub(crate) const SURFACE: Self = Self("var(--surface)", "#ffffff");
    pub(crate) const GROUND: Self = Self("var(--ground)", "#eeece6");
    pub(crate) const ON_INK: Self = Self("var(--on-ink)", "#ffffff");
    pub(crate) const ACCENT: Self = Self("var(--accent)", "#2450c6");
    pub(crate) const MONEY: Self = Self("var(--money)", "#0b6a49");
    pub(crate) const MONEY_SOFT: Self = Self("var(--money-soft)", "#dcefe4");
    pub(crate) const OPEN: Self = Self("var(--open)", "#8d4c00");
    pub(crate) const OPEN_SOFT: Self = Self("var(--open-soft)", "#fbecd0");
    pub(crate) const BROKEN: Self = Self("var(--broken)", "#b3152e");
    pub(crate) const BROKEN_SOFT: Self = Self("var(--broken-soft)", "#fce8ea");
    const TERMS: [Self; 6] = [
        Self("var(--t0)", "#6a6d72"),
        Self("var(--t1)", "#7b52a8"),
        Self("var(--t2)", "#16748c"),
        Self("var(--t3)", "#a83f77"),
        Self("var(--t4)", "#5f6d10"),
        Self("var(--t5)", "#4c61a3"),
    ];

    /// Returns a term's colour, cycling through six.
    pub(crate) fn of_term(term: u64) -> Self {
        Self::TERMS[(term % 6) as usize]
    }
}

/// Fill and stroke of a path.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Style {
    pub fill: Option<Colour>,
    pub stroke: Option<Colour>,
    pub width: f64,
    /// The SVG `stroke-dasharray`, such as `4 3`. Empty for a solid line.
    pub dash: &'static str,
    pub opacity: f64,
}

impl Style {
    pub(crate) const fn fill(colour: Colour) -> Self {
        Self { fill: Some(colour), stroke: None, width: 0.0, dash: "", opacity: 1.0 }
    }

    pub(crate) const fn line(colour: Colour, width: f64) -> Self {
        Self { fill: None, stroke: Some(colour), width, dash: "", opacity: 1.0 }
    }

    pub(crate) const fn dashed(self, dash: &'static str) -> Self {
        Self { dash, ..self }
    }

    pub(crate) const fn outlined(self, colour: Colour, width: f64) -> Self {
        Self { stroke: Some(colour), width, ..self }
    }

    pub(crate) const fn pale(self, opacity: f64) -> Self {
        Self { opacity, ..self }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    /// Exported files must use the same colours as the page's light theme.
    #[test]
    fn light_colours_match_the_stylesheet() {
        let sheet = include_str!("../../../../../../www/css/tokens.css");
        let colours = [
            [
                Colour::INK,
                Colour::SOFT,
                Colour::FAINT,
                Colour::LINE,
                Colour::MARK,
                Colour::SURFACE,
                Colour::GROUND,
            ],
            [
                Colour::ON_INK,
                Colour::ACCENT,
                Colour::MONEY,
                Colour::MONEY_SOFT,
                Colour::OPEN,
                Colour::OPEN_SOFT,
                Colour::BROKEN,
            ],
        ];
        let all = colours.into_iter().flatten().chain([Colour::BROKEN_SOFT]).chain(Colour::TERMS);
        for Colour(property, light) in all {
            let name = property.trim_start_matches("var(").trim_end_matches(')');
            let line = sheet.split(&format!("{name}:")).nth(1).unwrap_or_default().trim_start();
            let wanted = format!("light-dark({light},");
            assert!(line.starts_with(&wanted), "the stylesheet has no `{name}: {wanted}`");
        }
    }
}
