//! Notes what is repeated: identical links, answers that two students share, different links under
//! one name, and reworded lessons.

use crate::Row;
use crate::merge::{self, MergedRow};
use crate::row::Totals;
use crate::work::Link;
use crate::workbooks::{DatedAnswer, dated_answers};
use raftbank_text::{count, list};
use std::collections::{BTreeMap, BTreeSet};

/// The most other rows that a note names.
const NAMED_MAX: usize = 3;

/// Returns the rows with their notes, and with the result that counts for a student who has several.
pub(crate) fn noted(merged: &[MergedRow]) -> Vec<Row> {
    let mut rows: Vec<Row> = merged.iter().map(|merged| merged.row.clone()).collect();
    for (row, note) in rows.iter_mut().zip(same_links(merged)) {
        if let Some(note) = note {
            row.add_note("same link", note);
        }
    }
    for (row, note) in rows.iter_mut().zip(same_answers(merged)) {
        if let Some(note) = note {
            row.add_note("shared answers", note);
        }
    }
    for namesakes in merge::grouped(merged, 0..merged.len(), |author| author.name) {
        let students = merge::grouped(merged, namesakes, |author| author.student);
        students.iter().for_each(|student| note_together(student, merged, &mut rows));
        note_namesakes(&students, merged, &mut rows);
    }
    rows
}

/// Gives each of a student's rows the result of them all, if they have different links.
fn note_together(student: &[usize], merged: &[MergedRow], rows: &mut [Row]) {
    let distinct = without_copies(student.iter().copied(), merged);
    if distinct.len() == 1 {
        return;
    }
    let together = merge::joined(&Vec::from_iter(distinct.iter().map(|row| &merged[*row].row)));
    let short = format!("together {}", together.summary());
    let result = format!("{short}; core path: {}", together.core_path_summary());
    for &own in student {
        let others =
            distinct.iter().copied().filter(|other| merged[*other].links != merged[own].links);
        rows[own].add_note(&short, format!("same name as {} ({result})", sources(others, merged)));
        rows[own].together = Some(Totals::of(together.lessons()));
    }
}

/// Points each row to those with the same name that were not joined with it.
fn note_namesakes(students: &[Vec<usize>], merged: &[MergedRow], rows: &mut [Row]) {
    let account = |row: usize| merged[row].folder.and_then(|folder| folder.account);
    let distinct = without_copies(students.iter().flatten().copied(), merged);
    for student in students {
        let own_links: BTreeSet<_> = student.iter().map(|row| &merged[*row].links).collect();
        let others =
            distinct.iter().copied().filter(|row| !own_links.contains(&merged[*row].links));
        let Some(first) = others.clone().next() else { continue };
        let why = match (account(student[0]), account(first)) {
            (Some(own), Some(other)) if own != other => "two accounts sent this name",
            _ => "they may be two students",
        };
        let note =
            format!("same name as {} (each counts alone, since {why})", sources(others, merged));
        student.iter().for_each(|row| rows[*row].add_note("same name", note.clone()));
    }
}

/// Keeps the first of the rows that have the same links. The others have a note already.
fn without_copies(positions: impl Iterator<Item = usize>, merged: &[MergedRow]) -> Vec<usize> {
    let mut seen = BTreeSet::new();
    positions.filter(|row| seen.insert(&merged[*row].links)).collect()
}

/// Returns a remark for each lesson that these rows have in several wordings.
pub(crate) fn wordings<'a>(rows: impl Iterator<Item = &'a Row>) -> Vec<String> {
    let mut names: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
    for lesson in rows.flat_map(Row::lessons) {
        if let Some(outline) = lesson.outline {
            names.entry(outline).or_default().insert(&lesson.name);
        }
    }
    let reworded = names.into_values().filter(|names| names.len() > 1).map(list);
    reworded
        .map(|names| format!("{names} differ only in their wording, and count as one lesson."))
        .collect()
}

fn same_links(rows: &[MergedRow]) -> Vec<Option<String>> {
    let mut by_link: BTreeMap<&Link, Vec<usize>> = BTreeMap::new();
    for (position, row) in rows.iter().enumerate() {
        row.links.iter().for_each(|link| by_link.entry(link).or_default().push(position));
    }
    let notes = rows.iter().enumerate().map(|(own, row)| {
        // A few copies are enough for the note, and keep a large class quick.
        let copies = row.links.iter().flat_map(|link| {
            by_link[link].iter().copied().filter(|other| *other != own).take(NAMED_MAX + 1)
        });
        let copies: BTreeSet<usize> = copies.collect();
        (!copies.is_empty()).then(|| format!("same link as {}", sources(copies.into_iter(), rows)))
    });
    notes.collect()
}

/// Notes the rows that have answers which came under another name too, given at the same second.
/// That happens when a student puts their own name on somebody's work.
fn same_answers(rows: &[MergedRow]) -> Vec<Option<String>> {
    let answers: Vec<Vec<DatedAnswer>> =
        rows.iter().map(|row| dated_answers(&row.row).collect()).collect();

    // For each answer, one row of each of the first few names that have it.
    let mut holders: BTreeMap<&DatedAnswer, BTreeMap<usize, usize>> = BTreeMap::new();
    for (row, answers) in answers.iter().enumerate() {
        for answer in answers {
            let holders = holders.entry(answer).or_default();
            if holders.len() <= NAMED_MAX + 1 {
                holders.entry(rows[row].author.name).or_insert(row);
            }
        }
    }

    let notes = (0..rows.len()).map(|own| {
        let mut shared: BTreeMap<usize, usize> = BTreeMap::new();
        for (name, other) in answers[own].iter().flat_map(|answer| &holders[answer]) {
            // A copy of the whole link has a note already.
            if rows[own].author.name != *name && rows[own].links.is_disjoint(&rows[*other].links) {
                *shared.entry(*other).or_default() += 1;
            }
        }
        // In a large class, one answer among many can coincide by chance.
        shared.retain(|other, count| {
            *count > 1 || answers[own].len().min(answers[*other].len()) == 1
        });
        let most = count(*shared.values().max()?, "answer");
        let others = list(shared.keys().take(NAMED_MAX).map(|other| match &rows[*other].row {
            Row { name, source, .. } if name.is_empty() => source.clone(),
            Row { name, source, .. } => format!("{name} ({source})"),
        }));
        Some(format!("{most} with the same times as {others}: they may have shared a browser"))
    });
    notes.collect()
}

fn sources(mut positions: impl Iterator<Item = usize>, rows: &[MergedRow]) -> String {
    let mut named: Vec<&str> =
        positions.by_ref().take(NAMED_MAX).map(|row| &*rows[row].row.source).collect();
    named.extend(positions.next().map(|_| "others"));
    list(named)
}
