//! Joins the links of one student: within a submission for its row, and across the class for the
//! counts of answers. Where two links answer one question, the earlier answer counts.

use crate::marking::unreadable_entry;
use crate::work::Link;
use crate::{GradedLesson, Row, State, Verdict};
use raftbank_engine::scenario::HandIn;
use std::collections::{BTreeMap, BTreeSet};

/// The result of one link, or the place of a link that is missing.
pub struct LinkRow {
    /// The result, without the notes that compare it with others.
    pub row: Row,
    pub link: Option<Link>,
    /// A number that the links of one submission share.
    pub submission: usize,
    pub has_one_author: bool,
}

/// A row of the table, and the links with work that it stands for.
pub struct MergedRow<'a> {
    pub row: Row,
    pub links: BTreeSet<&'a Link>,
}

/// The author of a row, as far as its links can tell.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Student<'a> {
    /// The name, without case and spacing.
    Named(String),
    Nameless(Option<&'a Link>),
}

impl<'a> Student<'a> {
    fn of(row: &Row, link: Option<&'a Link>) -> Self {
        match HandIn::comparable_name(&row.name) {
            name if name.is_empty() => Self::Nameless(link),
            name => Self::Named(name),
        }
    }
}

/// Returns a row for each submission. One with the work of several students is a list, in which
/// each link keeps its row. So does each link of a submission that is still being graded.
pub fn by_submission(links: &[LinkRow]) -> Vec<MergedRow<'_>> {
    let mut submissions: BTreeMap<usize, Vec<&LinkRow>> = BTreeMap::new();
    for link in links {
        submissions.entry(link.submission).or_default().push(link);
    }
    submissions.retain(|_, parts| is_of_one_student(parts));

    let mut seen = BTreeSet::new();
    let rows = links.iter().filter_map(|link| match submissions.get(&link.submission) {
        Some(parts) => seen.insert(link.submission).then(|| merged_row(parts)),
        None => Some(merged_row(&[link])),
    });
    rows.collect()
}

/// Returns the positions of each student's graded rows.
pub fn by_student(rows: &[MergedRow]) -> Vec<Vec<usize>> {
    let mut students: BTreeMap<Student, Vec<usize>> = BTreeMap::new();
    for (position, MergedRow { row, links }) in rows.iter().enumerate() {
        if !row.lessons().is_empty() {
            students.entry(Student::of(row, links.first().copied())).or_default().push(position);
        }
    }
    students.into_values().collect()
}

/// Returns the first of these rows that is graded, with the lessons of them all.
pub fn joined(rows: &[&Row]) -> Row {
    let first = rows.iter().find(|row| !row.lessons().is_empty()).filter(|_| rows.len() > 1);
    let Some(&first) = first else { return rows[0].clone() };
    let mut lessons = Vec::new();
    for row in rows {
        if let State::Unreadable(why) = &row.state {
            add_lesson(&mut lessons, &unreadable_entry(None, why));
        }
        row.lessons().iter().for_each(|lesson| add_lesson(&mut lessons, lesson));
    }
    lessons.sort_by_cached_key(GradedLesson::place);
    Row { state: State::Graded(lessons), ..first.clone() }
}

fn is_of_one_student(parts: &[&LinkRow]) -> bool {
    // An unreadable link has no name, and is taken for that of the submission's author.
    let known = parts.iter().filter(|part| {
        !part.has_one_author || !part.row.name.is_empty() || !part.row.lessons().is_empty()
    });
    let students: BTreeSet<_> =
        known.map(|part| Student::of(&part.row, part.link.as_ref())).collect();
    students.len() <= 1 && parts.iter().all(|part| part.row.state != State::Waiting)
}

fn merged_row<'a>(parts: &[&'a LinkRow]) -> MergedRow<'a> {
    let rows: Vec<&Row> = parts.iter().map(|part| &part.row).collect();
    let links = parts.iter().flat_map(|part| &part.link).filter(|link| link.has_work());
    MergedRow { row: joined(&rows), links: links.collect() }
}

fn add_lesson(lessons: &mut Vec<GradedLesson>, other: &GradedLesson) {
    let is_same =
        |known: &&mut GradedLesson| known.name == other.name && known.is_read() == other.is_read();
    let Some(known) = lessons.iter_mut().find(is_same) else { return lessons.push(other.clone()) };
    if matches!((&known.verdict, &other.verdict), (Verdict::NotSolved(_), Verdict::Solved(_))) {
        known.verdict = other.verdict.clone();
    }

    // A shared solution has no answers at all.
    if known.answers.is_empty() {
        *known = GradedLesson { verdict: known.verdict.clone(), ..other.clone() };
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
