//! Finds the submissions in a text, and the links in each.
//!
//! | the text is | a submission is | module |
//! |---|---|---|
//! | mail | a message | [`mailbox`], [`mail`] |
//! | a form's export | a row | [`form`] |
//! | nothing but links | a link | [`prose`] |
//! | HTML, or any other text | all of it | [`prose`] |
//!
//! The text of a submission goes through two stages: [`stream`] undoes wrapping, quoting and
//! escaping, and [`links`] parses what is left.
//!
//! Each submission gets a row, and a remark lists the lines outside them that were passed over.
//! Telling submissions apart is guesswork, so [`net`] then gives a row to any link that is left.

mod form;
mod heading;
mod links;
mod mail;
mod mailbox;
mod net;
mod prose;
mod stream;

use crate::work::Link;
use crate::{GradeError, code};
use raftbank_bank::base::quote;
use raftbank_text::{list, plural};
use std::collections::BTreeSet;

/// The heading of the column with a mail's sender.
pub(crate) const SENDER: &str = "From";

/// The most ranges of lines that a remark lists.
const RANGES_MAX: usize = 12;

/// The contents of a text.
#[derive(Default)]
pub(crate) struct Reading {
    /// The links, each after the position of the first link of its submission.
    pub found: Vec<(usize, Found)>,
    /// Sentences about the lines that are not in `found`.
    pub remarks: Vec<String>,
}

/// A link, or the place of one that is missing.
#[derive(Clone)]
pub(crate) struct Found {
    /// The number of the line on which it begins.
    pub line: usize,
    pub link: Result<Link, GradeError>,
    /// Whether it has a lesson and work, and is not cut.
    is_whole: bool,
    /// Whether its line begins with the mark of quoted mail.
    pub is_quoted: bool,
    /// The other cells of its row in a form, or its sender, each with a heading.
    pub cells: Vec<(String, String)>,
    /// The documents that came with its mail, and could not be searched for further links.
    pub unread_attachments: Vec<String>,
}

/// Reads a text. Unless it is blank, something is found, if only that it has no link.
pub(crate) fn read(text: &str) -> Reading {
    let text = raftbank_input::normalize(text);
    let prose = prose::read(&text);
    let mut reading = submissions(&text, &prose);
    net::complete(&mut reading, &text, &prose.found);
    let first = (1..).zip(text.lines()).find(|(_, line)| !line.trim().is_empty());
    if let Some((line, first)) = first.filter(|_| reading.found.is_empty()) {
        let is_only_line = first.trim() == text.trim() && !is_html(first);
        let why = if is_only_line { not_a_link(first) } else { GradeError::NoLink };
        reading = Reading::default();
        reading.add_submission(vec![Found::missing(line, why)]);
    }
    reading
}

fn submissions(text: &str, prose: &prose::Prose) -> Reading {
    let mailbox::Mailbox { preface, messages, quoted } = mailbox::split(text);
    let mut reading = Reading::default();
    if !preface.trim().is_empty() {
        if is_html(text) {
            reading.add_submission(prose.found.clone());
            return reading;
        }
        // A table comes before mail, because a student may have pasted a mail into a cell.
        if let Some(table) = form::read(text, prose.whole_links()) {
            return table;
        }
        reading =
            if messages.is_empty() { prose.clone() } else { prose::read(preface) }.into_reading();
    }
    for message in messages {
        reading.append(mail::read(&message, 0));
    }
    if !quoted.is_empty() {
        reading.remarks.push(format!(
            "the headers at {} were taken for quoted or attached mail.",
            name_lines(&quoted)
        ));
    }
    reading
}

fn is_html(text: &str) -> bool {
    text.trim_start().starts_with('<')
        && ["</", "<meta", "<br"].iter().any(|tag| text.contains(tag))
}

impl Reading {
    pub(crate) fn has_work(&self) -> bool {
        self.found.iter().any(|(_, found)| found.has_work())
    }

    /// Adds the links of one submission. Those without work, such as a quoted assignment, matter
    /// only as the reason why it has nothing to grade.
    fn add_submission(&mut self, mut found: Vec<Found>) {
        if found.iter().any(Found::has_work) {
            // A preview or a quote may show only the beginning of a link.
            let whole = found.iter().filter(|found| found.is_whole).flat_map(|found| &found.link);
            let whole: BTreeSet<Link> = whole.cloned().collect();
            let is_preview = |link: &Link| link.is_start_of_any(&whole);
            found.retain(|found| {
                found.is_whole || (found.has_work() && !found.link.as_ref().is_ok_and(is_preview))
            });
        } else {
            found.truncate(1);
        }
        let first = self.found.len();
        self.found.extend(found.into_iter().map(|found| (first, found)));
    }

    fn append(&mut self, other: Self) {
        let offset = self.found.len();
        self.found.extend(other.found.into_iter().map(|(first, found)| (offset + first, found)));
        self.remarks.extend(other.remarks);
    }
}

impl Found {
    fn new(line: usize, located: &links::Located) -> Self {
        Self {
            line,
            link: Ok(located.link.clone()),
            is_whole: located.is_whole,
            is_quoted: false,
            cells: Vec::new(),
            unread_attachments: Vec::new(),
        }
    }

    fn missing(line: usize, why: GradeError) -> Self {
        Self {
            line,
            link: Err(why),
            is_whole: false,
            is_quoted: false,
            cells: Vec::new(),
            unread_attachments: Vec::new(),
        }
    }

    fn has_work(&self) -> bool {
        self.link.as_ref().is_ok_and(Link::has_work)
    }
}

/// Whether the HTML of a paste has work that its plain text lacks, as when a mail shows "my
/// homework" or a shortened address.
pub fn hides_work(html: &str, text: &str) -> bool {
    let with_work = |text| -> BTreeSet<Link> {
        links::find_in(text)
            .into_iter()
            .map(|located| located.link)
            .filter(Link::has_work)
            .collect()
    };
    !with_work(html).is_subset(&with_work(text))
}

/// Returns the number of links in a text.
pub fn count_links(text: &str) -> usize {
    links::find_in(text).len()
}

/// Returns the JSON in a homework link.
pub fn homework_json(link: &str) -> Option<String> {
    code::read(&first_link(link).ok()?.homework?).ok()
}

/// Returns the first link in a text.
pub(crate) fn first_link(text: &str) -> Result<Link, GradeError> {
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
    let verbs =
        plural(lines.len(), "has no link with work, and was", "have no link with work, and were");
    (!lines.is_empty()).then(|| format!("{} {verbs} taken for {taken_for}.", name_lines(lines)))
}

/// Words ordered line numbers, as in "lines 1 and 3–5".
fn name_lines(lines: &[usize]) -> String {
    let ranges: Vec<&[usize]> = lines.chunk_by(|line, next| *next <= line + 1).collect();
    let named = ranges.iter().take(RANGES_MAX).map(|range| match range {
        [first, .., last] if first != last => format!("{first}–{last}"),
        _ => range[0].to_string(),
    });
    let named = list(named.chain((ranges.len() > RANGES_MAX).then(|| "others".to_owned())));
    format!("{} {named}", plural(lines.len(), "line", "lines"))
}
