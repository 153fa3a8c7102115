//! Notes the rows that repeat one another: identical links, and students who handed in the same
//! lesson in different links.

use crate::Row;
use crate::work::Link;
use std::collections::{BTreeMap, BTreeSet};

/// The most other rows that a note names.
const NAMED_MAX: usize = 3;

/// Returns the notes of each row. `links` has each row's link.
pub fn notes(rows: &[Row], links: &[Option<Link>]) -> Vec<Vec<String>> {
    // The first row with a link stands for all its copies when names are compared.
    let link_of = |row: usize| links[row].as_ref().filter(|link| link.has_work());
    let mut by_link: BTreeMap<&Link, Vec<usize>> = BTreeMap::new();
    let mut by_student: BTreeMap<(String, &str), Vec<usize>> = BTreeMap::new();
    for (position, row) in rows.iter().enumerate() {
        let Some(link) = link_of(position) else { continue };
        let copies = by_link.entry(link).or_default();
        copies.push(position);
        if copies.len() == 1 {
            student_lessons(row).for_each(|key| by_student.entry(key).or_default().push(position));
        }
    }

    // A few rows of each group are enough for the note, and keep a large class quick.
    let others = |group: &[usize], own: usize| -> BTreeSet<usize> {
        group.iter().copied().filter(|other| *other != own).take(NAMED_MAX + 1).collect()
    };
    let notes = rows.iter().enumerate().map(|(position, row)| {
        let Some(link) = link_of(position) else { return Vec::new() };
        let copies = &by_link[link];
        let groups = student_lessons(row).filter_map(|key| by_student.get(&key));
        let repeats = groups.flat_map(|group| others(group, copies[0])).collect();
        let same_link = note("same link as", &others(copies, position), rows);
        same_link.into_iter().chain(note("same name and lesson as", &repeats, rows)).collect()
    });
    notes.collect()
}

/// Pairs a row's name, without case and spacing, with each of its lessons.
fn student_lessons(row: &Row) -> impl Iterator<Item = (String, &str)> {
    let is_spacing = |letter: char| {
        letter.is_whitespace() || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200d}' | '\u{feff}')
    };
    // Upper case makes "Strauß" equal to "STRAUSS".
    let name = row.name.replace(is_spacing, "").to_uppercase();
    let lessons = if name.is_empty() { &[] } else { row.lessons() };
    let read = lessons.iter().filter(|lesson| lesson.is_read());
    read.map(move |lesson| (name.clone(), lesson.name.as_str()))
}

fn note(start: &str, others: &BTreeSet<usize>, rows: &[Row]) -> Option<String> {
    let named = others.iter().take(NAMED_MAX).map(|other| rows[*other].source.as_str());
    let named = named.chain((others.len() > NAMED_MAX).then_some("others"));
    (!others.is_empty()).then(|| format!("{start} {}", raftbank_text::list(named)))
}
