//! Joins the links of one student: within a submission for its row, and across the class for the
//! counts of answers. Where two links answer one question, the earlier answer counts.

use crate::folders::{self, Folder};
use crate::link_row::{LinkRow, Student};
use crate::marking::unreadable_entry;
use crate::row::one_line;
use crate::work::Link;
use crate::{GradedLesson, Row, State, Verdict, names};
use std::collections::{BTreeMap, BTreeSet};

/// A row of the table, and the links with work that it stands for.
pub(crate) struct MergedRow<'a> {
    pub row: Row,
    pub links: BTreeSet<&'a Link>,
    /// The files of its student's folder that the row does not name. Each gets a remark.
    pub other_files: Vec<&'a Row>,
    folder: Option<Folder<'a>>,
}

/// The identity of a submission.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Submission<'a> {
    Folder(Folder<'a>),
    /// See [`LinkRow::submission`].
    Numbered(usize),
}

/// Returns a row for each submission. One with the work of several students is a list, in which
/// each link keeps its row. So does each link of a submission that is still being graded.
pub(crate) fn by_submission(links: &[LinkRow]) -> Vec<MergedRow<'_>> {
    let folders = folders::of(links);
    let mut submissions: BTreeMap<Submission, Vec<usize>> = BTreeMap::new();
    for (position, (link, folder)) in links.iter().zip(&folders).enumerate() {
        let submission = folder.map_or(Submission::Numbered(link.submission), Submission::Folder);
        submissions.entry(submission).or_default().push(position);
    }

    // Each row takes the place of its first link.
    let mut rows = BTreeMap::new();
    for mut positions in submissions.into_values() {
        let folder = folders[positions[0]];
        let mut other_files =
            if folder.is_some() { take_extras(&mut positions, links) } else { Vec::new() };
        let parts: Vec<&LinkRow> = positions.iter().map(|position| &links[*position]).collect();
        let links_per_row = if is_of_one_student(&parts, folder) { parts.len() } else { 1 };
        let students = parts.iter().filter_map(|part| part.student());
        let distinct_names: BTreeSet<_> =
            students.filter(|student| matches!(student, Student::Named(_))).collect();
        for (position, parts) in positions.into_iter().zip(parts.chunks(links_per_row)) {
            let mut merged = merged_row(parts, folder, std::mem::take(&mut other_files));
            if distinct_names.len() > 1 && (folder.is_some() || !merged.row.cells.is_empty()) {
                merged.row.add_note(
                    "several names",
                    "it came together with a link under another name".to_owned(),
                );
            }
            rows.insert(position, merged);
        }
    }
    rows.into_values().collect()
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

/// Returns the positions of each student's graded rows.
pub(crate) fn by_student(rows: &[MergedRow]) -> Vec<Vec<usize>> {
    let students = by_name(rows).into_iter().flat_map(|named| {
        let rows_per_student = if are_namesakes(&named, rows) { 1 } else { named.len() };
        Vec::from_iter(named.chunks(rows_per_student).map(<[usize]>::to_vec))
    });
    students.collect()
}

/// Whether a course platform has two of these rows from different students.
pub(crate) fn are_namesakes(positions: &[usize], rows: &[MergedRow]) -> bool {
    folders::are_of_several_accounts(positions.iter().filter_map(|position| rows[*position].folder))
}

/// Returns the positions of the graded rows with each name.
pub(crate) fn by_name(rows: &[MergedRow]) -> Vec<Vec<usize>> {
    let mut students: BTreeMap<Student, Vec<usize>> = BTreeMap::new();
    // One sender's spellings of a name all count as the first.
    let mut spellings = BTreeMap::new();
    let graded = rows.iter().enumerate().filter(|(_, merged)| !merged.row.lessons().is_empty());
    for (position, MergedRow { row, links, .. }) in graded {
        let mut key = names::key(&row.name);
        if let Some(address) = row.sender().map(mail_address) {
            key = spellings.entry((address, names::loose_key(&row.name))).or_insert(key).clone();
        }
        students.entry(Student::of(key, links.first().copied())).or_default().push(position);
    }
    students.into_values().collect()
}

/// Returns the address in a sender such as `Ada <ada@example.org>`.
fn mail_address(sender: &str) -> String {
    sender.rsplit('<').next().unwrap_or(sender).trim_end_matches('>').to_lowercase()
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

fn is_of_one_student(parts: &[&LinkRow], folder: Option<Folder>) -> bool {
    // An unreadable link has no name, and is taken for that of the submission's author.
    let students = parts.iter().filter_map(|part| {
        // An account outranks a spelling. A wholly other name is a group's member, or a quote.
        if let Some(Folder { owner, account: Some(_), .. }) = folder
            && names::resembles(&part.row.name, owner)
        {
            return Some(Student::Named(names::loose_key(owner)));
        }
        let may_be_anybodys = !part.has_one_author && folder.is_none();
        part.student().or(may_be_anybodys.then_some(Student::Nameless(part.link.as_ref())))
    });
    students.collect::<BTreeSet<_>>().len() <= 1
        && parts.iter().all(|part| part.row.state != State::Waiting)
}

fn merged_row<'a>(
    parts: &[&'a LinkRow],
    folder: Option<Folder<'a>>,
    mut other_files: Vec<&'a Row>,
) -> MergedRow<'a> {
    let rows: Vec<&Row> = parts.iter().map(|part| &part.row).collect();
    let mut row = joined(&rows);
    row.folder = folder.map(|folder| names::composed(folder.owner));
    row.account = folder.and_then(|folder| folder.account).map(str::to_owned);
    if let Some(owner) = &row.folder {
        if row.name.is_empty() && matches!(row.state, State::Unreadable(_)) {
            row.name.clone_from(owner);
        }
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
    MergedRow { row, links: links.collect(), other_files, folder }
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
