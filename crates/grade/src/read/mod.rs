//! Finds the links in a text, in whatever form they have arrived.
//!
//! A text is either a form's export ([`form`]), or running text such as a list or mail ([`prose`]).
//! Running text, and each cell of a form, goes through three stages: [`mail`] tells headers from
//! bodies, [`stream`] undoes wrapping, quoting and escaping, and [`links`] parses what is left.
//!
//! Nothing that may be work is dropped in silence. What looks like a piece of a link gets a row,
//! and a remark lists the other lines that were passed over.

mod form;
mod links;
mod mail;
mod prose;
mod stream;

use crate::GradeError;
use crate::work::Link;
use raftbank_bank::base::quote;
use raftbank_text::{list, plural};

/// The most ranges of lines that a remark lists.
const RANGES_MAX: usize = 12;

/// The contents of a text.
#[derive(Default)]
pub struct Reading {
    pub found: Vec<Found>,
    /// Sentences about the lines that are not in `found`.
    pub remarks: Vec<String>,
}

/// A link, or the place of one that is missing.
pub struct Found {
    /// The number of the line on which it begins.
    pub line: usize,
    pub link: Result<Link, GradeError>,
    /// The other cells of its row in a form, each with its heading.
    pub cells: Vec<(String, String)>,
}

/// Reads a text. Unless it is blank, something is found, if only that it has no link.
pub fn read(text: &str) -> Reading {
    let text = raftbank_input::normalize(text);
    let prose = prose::read(&text);
    let reading = form::read(&text, prose.whole_links).unwrap_or(prose.reading);
    if !reading.found.is_empty() {
        return reading;
    }
    let first = (1..).zip(text.lines()).find(|(_, line)| !line.trim().is_empty());
    let found = first.map(|(line, first)| {
        let is_only_line = first.trim() == text.trim();
        let why = if is_only_line { not_a_link(first) } else { GradeError::NoLink };
        Found { line, link: Err(why), cells: Vec::new() }
    });
    Reading { found: found.into_iter().collect(), ..Reading::default() }
}

/// Returns the first link in a text.
pub fn first_link(text: &str) -> Result<Link, GradeError> {
    let first = links::find_in(&raftbank_input::normalize(text)).into_iter().next();
    first.map(|found| found.link).ok_or_else(|| not_a_link(text))
}

fn not_a_link(text: &str) -> GradeError {
    match text.trim() {
        "" => GradeError::NoLink,
        text => GradeError::NotALink(quote(text)),
    }
}

/// Words the remark on lines that got no row, if there are any. Their numbers are in order.
fn passed_over(lines: &[usize], taken_for: &str) -> Option<String> {
    let ranges: Vec<&[usize]> = lines.chunk_by(|line, next| *next <= line + 1).collect();
    let named = ranges.iter().take(RANGES_MAX).map(|range| match range {
        [first, .., last] if first != last => format!("{first}–{last}"),
        _ => range[0].to_string(),
    });
    let named = list(named.chain((ranges.len() > RANGES_MAX).then(|| "others".to_owned())));
    let subject = plural(lines.len(), "line", "lines");
    let verbs = plural(lines.len(), "has no link, and was", "have no link, and were");
    (!lines.is_empty()).then(|| format!("{subject} {named} {verbs} taken for {taken_for}."))
}
