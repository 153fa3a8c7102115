//! Finds the links that come from one workbook.
//!
//! A workbook keeps each first answer with the second at which it was given, so its later links
//! repeat those of its earlier ones.

use crate::Row;
use crate::link_row::LinkRow;
use crate::row::LessonId;
use crate::work::Link;
use raftbank_scenario::FirstAnswer;
use std::collections::{BTreeMap, BTreeSet};

/// Something that two links have in common only if they come from one workbook.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Trace<'a> {
    WholeLink(Option<&'a Link>),
    Answer(DatedAnswer),
}

/// An answer to one question, with the second at which it was given.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DatedAnswer {
    unix_seconds: u64,
    lesson: LessonId,
    question: usize,
    chosen: Option<usize>,
}

/// Groups the links at these ascending positions by workbook, in the same order.
pub(crate) fn of(links: &[LinkRow], positions: &[usize]) -> Vec<Vec<usize>> {
    let traces = |position: usize| Trace::of(&links[position]);
    let mut workbooks = Vec::new();
    for group in connected(positions, traces) {
        // In a lecture, two namesakes may give one answer in the same second. If any other answer
        // differs, it is unclear which of the links are whose.
        if answers_agree(group.iter().map(|position| &links[*position].row)) {
            workbooks.push(group);
        } else {
            workbooks.extend(connected(&group, |position| [&links[position].link]));
        }
    }
    workbooks.sort_unstable();
    workbooks
}

impl<'a> Trace<'a> {
    pub(crate) fn of(link: &'a LinkRow) -> impl Iterator<Item = Self> {
        let answers = dated_answers(&link.row).map(Self::Answer);
        answers.chain([Self::WholeLink(link.link.as_ref())])
    }
}

pub(crate) fn dated_answers(row: &Row) -> impl Iterator<Item = DatedAnswer> {
    let of_lessons = row.lessons().iter().flat_map(|lesson| {
        lesson.answers.iter().enumerate().filter_map(|(question, answer)| {
            let FirstAnswer { chosen, unix_seconds } = (*answer)?;
            Some(DatedAnswer { unix_seconds, lesson: lesson.id(), question, chosen })
        })
    });
    // The links of early releases have no times.
    of_lessons.filter(|answer| answer.unix_seconds > 0)
}

/// Whether no question has two different dated answers in these rows.
fn answers_agree<'a>(rows: impl Iterator<Item = &'a Row>) -> bool {
    let answers: BTreeSet<DatedAnswer> = rows.flat_map(dated_answers).collect();
    let mut questions = BTreeSet::new();
    answers.into_iter().all(|answer| questions.insert((answer.lesson, answer.question)))
}

/// Groups the positions that have a key in common, directly or through others.
fn connected<Keys: IntoIterator<Item: Ord>>(
    positions: &[usize],
    keys: impl Fn(usize) -> Keys,
) -> Vec<Vec<usize>> {
    let mut holders: BTreeMap<Keys::Item, Vec<usize>> = BTreeMap::new();
    for &position in positions {
        keys(position).into_iter().for_each(|key| holders.entry(key).or_default().push(position));
    }
    let mut left: BTreeSet<usize> = positions.iter().copied().collect();
    let mut groups = Vec::new();
    while let Some(first) = left.pop_first() {
        let mut group = Vec::new();
        let mut reached = vec![first];
        while let Some(position) = reached.pop() {
            group.push(position);
            let others = keys(position).into_iter().filter_map(|key| holders.remove(&key));
            reached.extend(others.flatten().filter(|other| left.remove(other)));
        }
        group.sort_unstable();
        groups.push(group);
    }
    groups
}
