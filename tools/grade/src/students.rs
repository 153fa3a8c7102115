//! Decides which rows are one student's.
//!
//! Two rows for one student cost a teacher a minute, and one mark for two students is wrong. So a
//! name is never enough: rows that differ in an account, an address or a number stay apart. Rows
//! with one name that do not differ so are joined in two cases, which [`Origin`] lists.

use crate::evidence::{self, Copies};
use crate::link_row::Student;
use crate::merge::MergedRow;
use crate::names;
use std::collections::{BTreeMap, BTreeSet};

/// The graded rows with one name, in any spelling.
pub(crate) struct Namesakes {
    /// The positions of each student's rows.
    pub students: Vec<Vec<usize>>,
}

/// The facts that rows with one name must share to be joined.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Origin<'a> {
    /// An account, an address or a number that is one student's. Such rows are joined unless
    /// [one may be forwarded](Copies::are_senders_own).
    Personal { account: Option<&'a str>, identifiers: Vec<String> },
    /// Everything that is known of a row without one. Such rows must also agree in their answers.
    Unknown {
        spelling: String,
        account: Option<&'a str>,
        folder: Option<&'a str>,
        in_path: Vec<&'a str>,
        cells: Vec<String>,
    },
}

/// Groups the graded rows by name, and each name's rows by student.
pub(crate) fn of(rows: &[MergedRow]) -> Vec<Namesakes> {
    let names = by_name(rows);
    let shared = shared_identifiers(&names, rows);
    let copies = Copies::of(rows.iter().flat_map(|merged| merged.links.iter().copied()));
    let namesakes = names.into_values().map(|named| {
        let mut origins: BTreeMap<Origin, Vec<usize>> = BTreeMap::new();
        for position in named {
            origins.entry(Origin::of(&rows[position], &shared)).or_default().push(position);
        }
        let mut students = Vec::new();
        for (origin, positions) in origins {
            let merged = || positions.iter().map(|position| &rows[*position]);
            let own_rows = Vec::from_iter(merged().map(|merged| &merged.row));
            let links = merged().flat_map(|merged| merged.links.iter().copied());
            let is_own = copies.are_senders_own(&own_rows, links);
            let has_sender = matches!(origin, Origin::Personal { .. });
            if is_own && (has_sender || evidence::answers_agree(&own_rows)) {
                students.push(positions);
            } else {
                students.extend(positions.into_iter().map(|position| vec![position]));
            }
        }
        students.sort_unstable();
        Namesakes { students }
    });
    namesakes.collect()
}

impl Namesakes {
    pub(crate) fn rows(&self) -> impl Iterator<Item = usize> {
        self.students.iter().flatten().copied()
    }
}

impl<'a> Origin<'a> {
    fn of(merged: &'a MergedRow, shared: &BTreeSet<String>) -> Self {
        let MergedRow { row, folder, .. } = merged;
        let account = folder.and_then(|folder| folder.account).map(|account| account.id);
        let identifiers = evidence::identifiers(row);
        let is_personal = |word: &String| evidence::may_be_personal(word) && !shared.contains(word);
        if row.account.is_some() || identifiers.iter().any(is_personal) {
            return Self::Personal { account, identifiers };
        }
        Self::Unknown {
            spelling: names::key(&row.name),
            account,
            folder: folder.map(|folder| folder.owner),
            in_path: evidence::in_path(row.file()),
            cells: evidence::cells(row).collect(),
        }
    }
}

fn by_name<'a>(rows: &[MergedRow<'a>]) -> BTreeMap<Student<'a>, Vec<usize>> {
    let mut named: BTreeMap<Student, Vec<usize>> = BTreeMap::new();
    // `Wei Li` and `WeiLi` have one key, but two loose keys.
    let mut loose_keys = BTreeMap::new();
    let graded = rows.iter().enumerate().filter(|(_, merged)| !merged.row.lessons().is_empty());
    for (position, MergedRow { row, links, .. }) in graded {
        let key = loose_keys.entry(names::key(&row.name));
        let key = key.or_insert_with(|| names::loose_key(&row.name)).clone();
        named.entry(Student::of(key, links.first().copied())).or_default().push(position);
    }
    named
}

/// Returns the identifiers that came with several names, as a tutor's address or a course's number
/// does.
fn shared_identifiers(
    names: &BTreeMap<Student, Vec<usize>>,
    rows: &[MergedRow],
) -> BTreeSet<String> {
    let mut first_names = BTreeMap::new();
    let mut shared = BTreeSet::new();
    for (name, positions) in names.iter().filter(|(name, _)| matches!(name, Student::Named(_))) {
        for identifier in positions.iter().flat_map(|row| evidence::identifiers(&rows[*row].row)) {
            if *first_names.entry(identifier.clone()).or_insert(name) != name {
                shared.insert(identifier);
            }
        }
    }
    shared
}
