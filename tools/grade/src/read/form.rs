//! Reads a form's export: a row for each student, with a link in one cell.
//!
//! Nothing but its shape says that a text is a table, since mail has commas too. Each separator is
//! tried, and a table counts only if it has every link that reading the text as prose finds.

use super::links::{self, Located};
use super::{Found, Reading, is_html, not_a_link, passed_over};
use crate::row::one_line;
use std::collections::BTreeSet;

/// The separators, from the one that is rarest in a cell's text.
const SEPARATORS: [u8; 3] = *b"\t;,";

/// The most columns that are carried along. Links are found in all.
const COLUMNS_MAX: usize = 200;

/// The most separators in a table. Each costs far more memory than its one byte.
const CELLS_MAX: usize = 1_000_000;

struct Record {
    /// The number of the line on which it begins.
    line: usize,
    cells: Vec<Cell>,
}

struct Cell {
    text: String,
    links: Vec<Located>,
}

/// Reads a text as a table, if it is one. `whole_links` is the number that it has as prose.
pub(super) fn read(text: &str, whole_links: usize) -> Option<Reading> {
    // Excel names the separator in a first line of its own.
    let first_line = text.trim_start().lines().next()?;
    if let Some(&[separator]) = first_line.trim_matches('"').strip_prefix("sep=").map(str::as_bytes)
    {
        let records = records(text, separator);
        return Some(reading(records.get(1..)?));
    }
    if is_html(text) {
        return None;
    }
    let is_used = |separator: &u8| {
        (1..=CELLS_MAX).contains(&text.bytes().filter(|byte| byte == separator).count())
    };
    let tables = SEPARATORS.into_iter().filter(is_used).map(|separator| records(text, separator));
    let tables = tables.filter(|records| is_table(records, whole_links));
    // Of two separators that fit, the right one splits more records, and leaves links alone.
    let best = tables.min_by_key(|records| {
        let unsplit = records.iter().filter(|record| record.cells.len() == 1).count();
        let cells = records.iter().flat_map(|record| &record.cells);
        let around_links = cells.filter(|cell| !cell.links.is_empty()).map(|cell| cell.text.len());
        (unsplit, around_links.sum::<usize>())
    });
    best.map(|records| reading(&records))
}

/// Splits a text into records, and leaves out the blank ones.
fn records(text: &str, separator: u8) -> Vec<Record> {
    let mut builder = csv::ReaderBuilder::new();
    builder.delimiter(separator).has_headers(false).flexible(true);
    let records = builder.from_reader(text.as_bytes()).into_records().map(|record| {
        let record = record.expect("the text is in memory, and is UTF-8");
        // A record's position is before the blank lines above it.
        let start = record.position().expect("the record was read");
        let rest = text.as_bytes()[start.byte() as usize..].iter();
        let line = start.line() as usize + rest.take_while(|byte| **byte == b'\n').count();
        let cell = |text: &str| Cell { links: links::find_in(text), text: text.to_owned() };
        Record { line, cells: record.iter().map(cell).collect() }
    });
    records.filter(|record| record.filled_cells() > 0).collect()
}

fn is_table(records: &[Record], whole_links: usize) -> bool {
    let split: Vec<&Record> = records.iter().filter(|record| record.cells.len() > 1).collect();
    let keeps_links =
        records.iter().flat_map(Record::links).filter(|link| link.is_whole).count() >= whole_links;

    // In a sentence, a link has words before it, and a separator is followed by a space. A list that
    // was typed with such spaces differs from a letter in that most of its lines have a link.
    let is_list = records.iter().filter(|record| record.has_link()).count() * 2 >= records.len();
    let is_link_cell = |cell: &Cell| {
        (is_list || !cell.text.starts_with(' ')) && cell.links.iter().any(|link| link.begins_line)
    };
    let has_link_cell = (split.iter())
        .any(|record| record.filled_cells() > 1 && record.cells.iter().any(is_link_cell));
    let is_grid = records.len() > 1
        && records.iter().all(|record| record.cells.len() == records[0].cells.len())
        && records[0].filled_cells() > 1
        && !records[0].cells.iter().any(|cell| cell.text.starts_with(' '))
        && records.iter().any(Record::has_link);

    // Titles may stand above a table. From its first record on, most lines must be split.
    let titles = records.iter().take_while(|record| record.cells.len() == 1 && !record.has_work());
    let is_mostly_split = split.len() * 2 > records.len() - titles.count();
    keeps_links && (has_link_cell || is_grid) && is_mostly_split
}

fn reading(records: &[Record]) -> Reading {
    let link_columns = link_columns(records);
    let header = header(records, &link_columns);
    let headings = headings(header, records);
    let mut reading = Reading::default();
    let mut skipped = Vec::new();
    for record in records {
        // Exports that were joined into one file repeat their header.
        let is_heading = header.is_some_and(|header| {
            let is_title =
                record.line < header.line && record.filled_cells() < header.filled_cells();
            is_title || record.texts().eq(header.texts())
        });
        if !record.has_work() && (is_heading || record.is_comment()) {
            skipped.push(record.line);
            continue;
        }

        let columns = record.cells.iter().zip(&headings).enumerate();
        let others = columns
            .filter(|(column, (cell, _))| !link_columns.contains(column) && cell.links.is_empty());
        let cells: Vec<_> =
            others.map(|(_, (cell, heading))| (heading.clone(), first_line(&cell.text))).collect();

        // A student who gave no link keeps a row, with what stands in its place.
        let instead = link_columns.iter().filter_map(|column| record.cells.get(*column));
        let instead = instead.map(|cell| cell.text.trim()).find(|text| !text.is_empty());
        let missing = Found::missing(record.line, not_a_link(instead.unwrap_or_default()));
        let found = record.links().map(|located| Found::new(record.line, located)).chain([missing]);
        reading
            .add_submission(found.map(|found| Found { cells: cells.clone(), ..found }).collect());
    }
    reading.remarks.extend(passed_over(&skipped, "a header"));
    reading
}

/// Returns the columns that are meant for links: the one with most, and those that have little else.
fn link_columns(records: &[Record]) -> BTreeSet<usize> {
    let mut counts = [(0, 0); COLUMNS_MAX];
    for record in records {
        for (cell, (links, filled)) in record.cells.iter().zip(&mut counts) {
            *links += usize::from(!cell.links.is_empty());
            *filled += usize::from(!cell.text.trim().is_empty());
        }
    }
    let most = counts.iter().map(|(links, _)| *links).max().unwrap_or_default();
    let is_for_links =
        |(links, filled): (usize, usize)| links > 0 && (links == most || links * 2 > filled);
    (0..COLUMNS_MAX).filter(|column| is_for_links(counts[*column])).collect()
}

/// Finds the header. It comes before the first work and names that column, perhaps with the
/// assigned link in a sentence. Unlike a student who gave no work, it mostly has no number, date or
/// mail address where the students have one.
fn header<'a>(records: &'a [Record], link_columns: &BTreeSet<usize>) -> Option<&'a Record> {
    let first_student = records
        .iter()
        .position(Record::has_work)
        .or_else(|| records.iter().rposition(Record::has_link))?;
    let is_data = |text: &str| {
        let digits = text.bytes().filter(u8::is_ascii_digit).count();
        digits * 2 > text.len() || (text.contains('@') && !text.contains(' '))
    };
    records[..first_student].iter().find(|record| {
        let names =
            |column: &usize| record.texts().nth(*column).is_some_and(|text| !text.is_empty());
        let pairs = record.texts().zip(records[first_student].texts());
        let above_data = pairs.filter(|(own, students)| !own.is_empty() && is_data(students));
        let (data, words): (Vec<_>, Vec<_>) = above_data.partition(|(own, _)| is_data(own));
        let is_bare_link = |cell: &Cell| !cell.links.is_empty() && !cell.text.trim().contains(' ');
        record.filled_cells() > 1
            && !record.is_comment()
            && link_columns.iter().any(names)
            && data.len() <= words.len()
            && !(words.is_empty() && record.cells.iter().any(is_bare_link))
    })
}

/// Returns a heading for each column. A missing or repeated one is told apart by its position.
fn headings(header: Option<&Record>, records: &[Record]) -> Vec<String> {
    let width = records.iter().map(|record| record.cells.len()).max().unwrap_or_default();
    let mut headings = Vec::new();
    for column in 0..width.min(COLUMNS_MAX) {
        let given = header.and_then(|header| header.texts().nth(column)).map(first_line);
        headings.push(match given.filter(|heading| !heading.is_empty()) {
            Some(heading) if headings.contains(&heading) => {
                format!("{heading} (column {})", column + 1)
            }
            Some(heading) => heading,
            None => format!("column {}", column + 1),
        });
    }
    headings
}

/// Returns a cell's first line, and marks that there are more. The cells identify a student; an
/// essay is better read in the form.
fn first_line(text: &str) -> String {
    match text.trim().split_once('\n') {
        Some((first, _)) => one_line(&format!("{} …", first.trim_end())),
        None => one_line(text.trim()),
    }
}

impl Record {
    fn links(&self) -> impl Iterator<Item = &Located> {
        self.cells.iter().flat_map(|cell| &cell.links)
    }

    fn has_link(&self) -> bool {
        self.links().next().is_some()
    }

    fn has_work(&self) -> bool {
        self.links().any(|located| located.link.has_work())
    }

    fn texts(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(|cell| cell.text.trim())
    }

    fn filled_cells(&self) -> usize {
        self.texts().filter(|text| !text.is_empty()).count()
    }

    fn is_comment(&self) -> bool {
        self.texts().next().is_some_and(|text| text.starts_with("# "))
    }
}
