//! Joins the links of one submission into a row, if they are one student's. Where two links answer
//! one question, the earlier answer counts.

use crate::folders::{self, Folder};
use crate::link_row::LinkRow;
use crate::marking::unreadable_entry;
use crate::row::one_line;
use crate::students::{self, Author};
use crate::work::Link;
use crate::{GradedLesson, Row, State, Verdict, accounts, names};
use std::collections::{BTreeMap, BTreeSet};

/// A row of the table, and the links with work that it stands for.
pub(crate) struct MergedRow<'a> {
    pub row: Row,
    pub links: BTreeSet<&'a Link>,
    /// The files of its student's folder that the row does not name. Each gets a remark.
    pub other_files: Vec<&'a Row>,
    pub folder: Option<Folder<'a>>,
    pub author: Author,
}

/// The identity of a submission.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Submission<'a> {
    Folder(Folder<'a>),
    /// See [`LinkRow::submission`].
    Numbered(usize),
}

/// Returns a row for each submission. One with the work of several students is a list, in which
/// each link keeps its row.
pub(crate) fn by_submission(links: &[LinkRow]) -> Vec<MergedRow<'_>> {
    let folders = folders::of(links);
    let mut submissions: BTreeMap<Submission, Vec<usize>> = BTreeMap::new();
    for (position, (link, folder)) in links.iter().zip(&folders).enumerate() {
        let submission = folder.map_or(Submission::Numbered(link.submission), Submission::Folder);
        submissions.entry(submission).or_default().push(position);
    }

    let authors = students::of(links, &folders);

    // Each row takes the place of its first link.
    let mut rows = BTreeMap::new();
    for mut positions in submissions.into_values() {
        let folder = folders[positions[0]];
        let mut other_files =
            if folder.is_some() { take_extras(&mut positions, links) } else { Vec::new() };
        let named = positions.iter().filter(|position| {
            let Row { name, state, .. } = &links[**position].row;
            !name.is_empty() && *state != State::Waiting
        });
        let distinct_names = BTreeSet::from_iter(named.map(|position| authors[*position].name));

        let parts: Vec<&LinkRow> = positions.iter().map(|position| &links[*position]).collect();
        let student = authors[positions[0]].student;
        let is_one_row = positions.iter().all(|position| authors[*position].student == student)
            && is_one_submission(&parts, folder);
        let links_per_row = if is_one_row { parts.len() } else { 1 };
        for (position, parts) in positions.into_iter().zip(parts.chunks(links_per_row)) {
            let other_files = std::mem::take(&mut other_files);
            let mut merged = merged_row(parts, folder, authors[position], other_files);
            if distinct_names.len() > 1 && (folder.is_some() || !merged.row.cells.is_empty()) {
                merged.row.add_note(
                    "several names",
                    "it came together with a link under another name".to_owned(),
                );
            }
            rows.insert(position, merged);
        }
    }

    let mut rows: Vec<MergedRow> = rows.into_values().collect();
    accounts::fill(&mut rows);
    for MergedRow { row, .. } in &mut rows {
        if row.name.is_empty() && matches!(row.state, State::Unreadable(_)) {
            row.name = row.folder.clone().unwrap_or_default();
        }
    }
    rows
}

/// Groups the positions of the graded rows by a part of their author.
pub(crate) fn grouped(
    rows: &[MergedRow],
    positions: impl IntoIterator<Item = usize>,
    part: fn(Author) -> usize,
) -> Vec<Vec<usize>> {
    let mut groups: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for row in positions.into_iter().filter(|row| !rows[*row].row.lessons().is_empty()) {
        groups.entry(part(rows[row].author)).or_default().push(row);
    }
    groups.into_values().collect()
}

/// Removes a folder's files that have no work. If none has, one stays to say why.
fn take_extras<'a>(positions: &mut Vec<usize>, links: &'a [LinkRow]) -> Vec<&'a Row> {
    let most_telling = positions
        .iter()
        .copied()
        .min_by_key(|position| (!links[*position].has_work(), links[*position].link.is_none()));
    let extras = positions
        .extract_if(.., |position| !links[*position].has_work() && Some(*position) != most_telling);
    extras.map(|position| &links[position].row).collect()
}

/// Returns the first of these rows that is graded, with the lessons of them all.
pub(crate) fn joined(rows: &[&Row]) -> Row {
    let first = rows.iter().find(|row| !row.lessons().is_empty());
    let Some(&first) = first else { return rows[0].clone() };
    let mut lessons: Vec<GradedLesson> = Vec::new();
    let mut positions = BTreeMap::new();
    for row in rows {
        if let State::Unreadable(why) = &row.state {
            lessons.push(unreadable_entry(None, why));
        }
        for lesson in row.lessons() {
            let position =
                lesson.is_read().then(|| *positions.entry(lesson.id()).or_insert(lessons.len()));
            match position.and_then(|position| lessons.get_mut(position)) {
                Some(known) => merge_lesson(known, lesson),
                None => lessons.push(lesson.clone()),
            }
        }
    }
    lessons.sort_by_cached_key(GradedLesson::place);
    Row { state: State::Graded(lessons), ..first.clone() }
}

/// Whether these links belong together, whatever the other folders hold.
fn is_one_submission(parts: &[&LinkRow], folder: Option<Folder>) -> bool {
    parts.iter().all(|part| part.submission == parts[0].submission)
        || folder.is_some_and(|Folder { owner, account, .. }| {
            account.is_some() || names::is_name_of(&parts[0].row.name, owner)
        })
}

fn merged_row<'a>(
    parts: &[&'a LinkRow],
    folder: Option<Folder<'a>>,
    author: Author,
    mut other_files: Vec<&'a Row>,
) -> MergedRow<'a> {
    let rows: Vec<&Row> = parts.iter().map(|part| &part.row).collect();
    let mut row = joined(&rows);
    row.folder = folder.map(|folder| names::composed(folder.owner));
    if folder.is_some() {
        other_files.extend(rows.iter().filter(|other| other.source != row.source));
    }
    if parts.iter().all(|part| part.is_quoted && part.has_work()) {
        row.add_note("quoted link", "the mail only quotes this link".to_owned());
    }
    let unread: BTreeSet<&String> =
        parts.iter().flat_map(|part| &part.unread_attachments).collect();
    if !unread.is_empty() && !row.lessons().is_empty() {
        let note = format!("attached, and not read: {}", raftbank_text::list(unread));
        row.add_note("unread attachment", one_line(&note));
    }
    let links = parts.iter().flat_map(|part| &part.link).filter(|link| link.has_work());
    MergedRow { row, links: links.collect(), other_files, folder, author }
}

fn merge_lesson(known: &mut GradedLesson, other: &GradedLesson) {
    if matches!((&known.verdict, &other.verdict), (Verdict::NotSolved(_), Verdict::Solved(_))) {
        known.verdict = other.verdict.clone();
        known.older_engine = other.older_engine;
    }

    // A shared solution has no answers at all.
    if known.answers.is_empty() {
        *known = GradedLesson {
            verdict: known.verdict.clone(),
            older_engine: known.older_engine,
            ..other.clone()
        };
    }
    let own = known.answers.iter_mut().zip(&mut known.marks);
    for ((answer, mark), (other_answer, other_mark)) in
        own.zip(other.answers.iter().zip(&other.marks))
    {
        if other_answer.is_some_and(|other| other.precedes(*answer)) {
            *answer = *other_answer;
            *mark = *other_mark;
        }
    }
}
