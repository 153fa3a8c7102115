//! The one drawing of a log entry: its term in the box (`t3`), and its index above as a bare number.
//!
//! Pictures get it as SVG text, and the rest of the page as HTML. kit.css styles both.

use crate::ui::text::decimal::tenths;

/// The class that gives a term its tint: six, round and round.
pub fn term_tint(term: u64) -> &'static str {
    ["t0", "t1", "t2", "t3", "t4", "t5"][(term % 6) as usize]
}

/// The text in an entry's box, around `x` on the baseline `y`. No entry has term 0: that is an unknown
/// term, and has no text.
pub fn term_text(term: u64, x: f64, y: f64, size: f64) -> String {
    match term {
        0 => String::new(),
        _ => text("entry-t", x, y, size, format_args!("t<tspan>{term}</tspan>")),
    }
}

/// The number above an entry, or above a column of aligned entries.
pub fn index_text(index: u64, x: f64, y: f64, size: f64, is_selected: bool) -> String {
    text(if is_selected { "entry-i on" } else { "entry-i" }, x, y, size, format_args!("{index}"))
}

fn text(class: &str, x: f64, y: f64, size: f64, inside: std::fmt::Arguments) -> String {
    let (x, y, size) = (tenths(x), tenths(y), tenths(size));
    format!(
        "<text aria-hidden=\"true\" class=\"{class}\" x=\"{x}\" y=\"{y}\" font-size=\"{size}\">{inside}</text>"
    )
}

/// How an entry's box looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EntryState {
    /// Filled with its term's tint.
    Committed,
    /// Dashed.
    Uncommitted,
    /// White with a solid edge: whether it is committed is not said.
    Unknown,
    /// An empty outline.
    Missing,
}

/// An entry as HTML. Screen readers hear `index 7, term 3`.
#[cfg(target_arch = "wasm32")]
pub fn entry(index: u64, term: u64, state: EntryState) -> yew::Html {
    let class = match state {
        EntryState::Committed => "",
        EntryState::Uncommitted => "p",
        EntryState::Unknown => "u",
        EntryState::Missing => "e",
    };
    let has_term = state != EntryState::Missing && term > 0;
    let name =
        if has_term { format!("index {index}, term {term}") } else { format!("index {index}") };
    yew::html! {
        <span class={yew::classes!("entry", term_tint(term), class)} role="img" aria-label={name}>
            <small>{ index }</small>
            <span>if has_term { { "t" }<b>{ term }</b> }</span>
        </span>
    }
}
