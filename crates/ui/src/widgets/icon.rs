//! Inline SVG icons, in the colours of tokens.css.

/// An icon: its opening `<svg>` tag and its content. Screen readers skip icons, so each needs a
/// label beside it or on its button.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Icon(&'static str, &'static str);

const OUTLINE: &str = r#"<svg viewBox="0 0 18 18" fill="none" stroke="var(--accent)" stroke-width="1.75" stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">"#;
const FILLED: &str = r#"<svg viewBox="0 0 18 18" aria-hidden="true">"#;
const CONTROL: &str = r#"<svg viewBox="0 0 16 16" aria-hidden="true">"#;
const LINE: &str = r#"<svg viewBox="0 0 12 12" width="12" height="12" fill="none" stroke="currentColor" stroke-width="1.75" stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">"#;

// Named like enum variants. A real enum would need each name twice.
#[allow(non_upper_case_globals)]
impl Icon {
    pub(crate) const Logo: Self = Self(
        r#"<svg viewBox="0 0 20 22" aria-hidden="true">"#,
        r#"<path d="M10 .8 19 6v10l-9 5.2L1 16V6z" fill="var(--ink)"/><path d="M10 6.2a4.8 4.8 0 1 1-4.6 3.4" fill="none" stroke="var(--on-ink)" stroke-width="2" stroke-linecap="round"/>"#,
    );
    pub const Play: Self = Self(CONTROL, r#"<path d="M4 1.5v13L14.5 8z"/>"#);
    pub const Pause: Self = Self(CONTROL, r#"<path d="M3 2h3.5v12H3zM9.5 2H13v12H9.5z"/>"#);
    pub const StepBack: Self = Self(CONTROL, r#"<path d="M3 3h2v10H3zM13 3v10L6 8z"/>"#);
    pub const Step: Self = Self(CONTROL, r#"<path d="M11 3h2v10h-2zM3 3v10l7-5z"/>"#);
    pub(crate) const Dots: Self = Self(
        r#"<svg class="dots" viewBox="0 0 18 18" aria-hidden="true">"#,
        r#"<circle cx="3.5" cy="9" r="1.6"/><circle cx="9" cy="9" r="1.6"/><circle cx="14.5" cy="9" r="1.6"/>"#,
    );
    pub const Close: Self = Self(LINE, r#"<path d="m2 2 8 8m0-8-8 8"/>"#);
    pub(crate) const Back: Self = Self(LINE, r#"<path d="M7.5 2 3.5 6l4 4"/>"#);
    pub const Onward: Self = Self(LINE, r#"<path d="m4.5 2 4 4-4 4"/>"#);
    pub(crate) const Branch: Self = Self(LINE, r#"<path d="M1 2.5h10M3 2.5c3 0 2 7 8 7"/>"#);
    pub const Search: Self = Self(
        r#"<svg viewBox="0 0 16 16" width="14" height="14" fill="none" stroke="currentColor" stroke-width="1.5" stroke-linecap="round" aria-hidden="true">"#,
        r#"<circle cx="7" cy="7" r="4.5"/><path d="m10.5 10.5 3.5 3.5"/>"#,
    );
    pub const Tick: Self = Self(
        r#"<svg viewBox="0 0 12 12" fill="none" stroke="var(--on-ink)" stroke-width="2" stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">"#,
        r#"<path d="m2.5 6.3 2.4 2.4 4.6-5"/>"#,
    );
    pub(crate) const Dash: Self = Self(Self::Tick.0, r#"<path d="M3 6h6"/>"#);
    pub(crate) const Retry: Self = Self(
        Self::Tick.0,
        r#"<path stroke-width="1.5" d="M2.6 4.5A3.7 3.7 0 1 1 2.5 7M2.2 2v2.7h2.7"/>"#,
    );
    pub(crate) const Warning: Self = Self(
        r#"<svg viewBox="0 0 14 14" width="14" height="14" aria-hidden="true">"#,
        r#"<path d="M7 1 13.5 12.5H.5z" fill="var(--broken)"/>"#,
    );
    pub(crate) const Pay: Self =
        Self(FILLED, r#"<path d="M9 1.5 16.5 9 9 16.5 1.5 9z" fill="var(--money)"/>"#);
    pub(crate) const Crash: Self = Self(
        FILLED,
        r#"<path d="M9 1.2 16 5.1v7.8L9 16.8 2 12.9V5.1z" fill="none" stroke="var(--ink)" stroke-width="1.75" stroke-dasharray="3 2.2"/><path d="m6.5 6.5 5 5m0-5-5 5" stroke="var(--ink)" stroke-width="1.75" stroke-linecap="round"/>"#,
    );
    pub(crate) const Cut: Self = Self(
        r#"<svg viewBox="0 0 18 18" fill="none" stroke="var(--open)" stroke-width="1.75" stroke-linecap="round" aria-hidden="true">"#,
        r#"<circle cx="4.3" cy="4.6" r="2.3"/><circle cx="4.3" cy="13.4" r="2.3"/><path d="M6.2 6 16 13.2M6.2 12 16 4.8"/>"#,
    );
    pub(crate) const Lead: Self =
        Self(FILLED, r#"<path d="M9 1.2 16 5.1v7.8L9 16.8 2 12.9V5.1z" fill="var(--ink)"/>"#);
    pub(crate) const Hold: Self =
        Self(OUTLINE, r#"<circle cx="9" cy="9" r="7"/><path d="M9 5v4l2.5 2"/>"#);
    pub(crate) const Restart: Self =
        Self(OUTLINE, r#"<path d="M3 9a6 6 0 1 0 2-4.5M3 2.5v3.2h3.2"/>"#);
    pub(crate) const Heal: Self = Self(OUTLINE, r#"<path d="M2.5 9H7M11 9h4.5M7 6v6M11 6v6"/>"#);
    pub(crate) const Load: Self =
        Self(OUTLINE, r#"<path d="M3 14.5V11M7 14.5v-6M11 14.5V5M15 14.5v-12"/>"#);
    pub const File: Self = Self(OUTLINE, r#"<path d="M4 2h6.5L14 5.5V16H4zM10 2v4h4"/>"#);
    pub const Code: Self = Self(OUTLINE, r#"<path d="m6 5-4 4 4 4m6-8 4 4-4 4"/>"#);
    pub const Run: Self = Self(OUTLINE, r#"<path d="M5 3v12l10-6z"/>"#);
    pub(crate) const Fork: Self =
        Self(OUTLINE, r#"<path d="M3 9h5m0 0c3 0 3-5 7-5M8 9c3 0 3 5 7 5"/>"#);
    pub(crate) const Find: Self =
        Self(OUTLINE, r#"<circle cx="8" cy="8" r="5"/><path d="m12 12 3.5 3.5"/>"#);
    pub(crate) const Leave: Self = Self(OUTLINE, r#"<path d="M7 3H3v12h4M8 9h7.5m-3-3 3 3-3 3"/>"#);
    pub(crate) const Learn: Self = Self(
        r#"<svg viewBox="0 0 18 18" fill="none" stroke="var(--ink-2)" stroke-width="1.75" stroke-linejoin="round" aria-hidden="true">"#,
        r#"<path d="M9 4.5C7 3 4.5 3 2 3.5v10.5c2.5-.5 5-.5 7 1 2-1.5 4.5-1.5 7-1V3.5C13.5 3 11 3 9 4.5zM9 4.5V15"/>"#,
    );
    pub(crate) const Show: Self = Self(
        r#"<svg viewBox="0 0 18 18" fill="none" stroke="var(--ink-2)" stroke-width="1.75" aria-hidden="true">"#,
        r#"<rect x="2" y="3" width="14" height="12" rx="2"/><path d="M2 10h14"/>"#,
    );
}

#[cfg(target_arch = "wasm32")]
impl Icon {
    pub fn view(self) -> yew::Html {
        yew::Html::from_html_unchecked(format!("{}{}</svg>", self.0, self.1).into())
    }
}
