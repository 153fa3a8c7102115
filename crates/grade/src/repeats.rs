//! Notes what is repeated: identical links, different links under one name, and reworded lessons.

use crate::Row;
use crate::merge::{self, MergedRow};
use crate::row::Totals;
use crate::work::Link;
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
    for named in merge::by_name(merged) {
        // The first row with a link stands for all its copies when names are compared.
        let mut seen = BTreeSet::new();
        let distinct: Vec<usize> =
            named.iter().copied().filter(|row| seen.insert(&merged[*row].links)).collect();
        if distinct.len() == 1 {
            continue;
        }
        let together = (!merge::are_namesakes(&named, merged))
            .then(|| merge::joined(&Vec::from_iter(distinct.iter().map(|row| &merged[*row].row))));
        let (short, result) = match &together {
            Some(together) => {
                let short = format!("together {}", together.summary());
                let result = format!("{short}; core path: {}", together.core_path_summary());
                (short, result)
            }
            None => (
                "same name".to_owned(),
                "each counts alone, since two accounts sent this name".to_owned(),
            ),
        };
        for own in named {
            let others =
                distinct.iter().copied().filter(|other| merged[*other].links != merged[own].links);
            rows[own]
                .add_note(&short, format!("same name as {} ({result})", sources(others, merged)));
            rows[own].together = together.as_ref().map(|row| Totals::of(row.lessons()));
        }
    }
    rows
}

/// Returns a remark for each lesson that these rows have in several wordings.
pub(crate) fn wordings<'a>(rows: impl Iterator<Item = &'a Row>) -> Vec<String> {
    let mut names: BTreeMap<_, BTreeSet<&str>> = BTreeMap::new();
    for lesson in rows.flat_map(Row::lessons) {
        if let Some(outline) = lesson.outline {
            names.entry(outline).or_default().insert(&lesson.name);
        }
    }
    let reworded = names.into_values().filter(|names| names.len() > 1).map(raftbank_text::list);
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

fn sources(mut positions: impl Iterator<Item = usize>, rows: &[MergedRow]) -> String {
    let mut named: Vec<&str> =
        positions.by_ref().take(NAMED_MAX).map(|row| &*rows[row].row.source).collect();
    named.extend(positions.next().map(|_| "others"));
    raftbank_text::list(named)
}
