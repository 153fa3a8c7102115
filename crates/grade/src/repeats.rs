//! Notes the rows that repeat one another: identical links, and different links under one name.

use crate::Row;
use crate::merge::{self, MergedRow};
use crate::work::Link;
use std::collections::{BTreeMap, BTreeSet};

/// The most other rows that a note names.
const NAMED_MAX: usize = 3;

/// Returns the notes of each row.
pub fn notes(rows: &[MergedRow]) -> Vec<Vec<String>> {
    let mut notes: Vec<Vec<String>> = same_links(rows).into_iter().map(Vec::from_iter).collect();
    for student in merge::by_student(rows) {
        // The first row with a link stands for all its copies when names are compared.
        let mut seen = BTreeSet::new();
        let distinct: Vec<usize> =
            student.iter().copied().filter(|row| seen.insert(&rows[*row].links)).collect();
        if distinct.len() == 1 {
            continue;
        }
        let together =
            merge::joined(&distinct.iter().map(|row| &rows[*row].row).collect::<Vec<&Row>>());
        let result =
            format!("together {}; core path: {}", together.summary(), together.core_path_summary());
        for own in student {
            let others =
                distinct.iter().copied().filter(|other| rows[*other].links != rows[own].links);
            notes[own].push(format!("same name as {} ({result})", sources(others, rows)));
        }
    }
    notes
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
