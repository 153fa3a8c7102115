//! Finds what tells two students with one name apart: addresses, numbers and first answers.
//!
//! No heading is read, so a form may be in any language.

use crate::folders::SEPARATORS;
use crate::row::LessonId;
use crate::work::Link;
use crate::{Row, names};
use raftbank_scenario::FirstAnswer;
use std::collections::{BTreeMap, BTreeSet};

/// A shorter number is more likely a score or a section than a student's.
const STUDENT_DIGITS_MIN: usize = 4;

/// A shorter number in a path is more likely a week or an attempt.
const PATH_DIGITS_MIN: usize = 3;

/// The number of times that each link was handed in.
pub(crate) struct Copies<'a>(BTreeMap<&'a Link, usize>);

impl<'a> Copies<'a> {
    pub(crate) fn of(links: impl IntoIterator<Item = &'a Link>) -> Self {
        let mut copies = BTreeMap::new();
        links.into_iter().for_each(|link| *copies.entry(link).or_default() += 1);
        Self(copies)
    }

    /// Whether nobody else has handed in one of these links too.
    pub(crate) fn are_only(&self, links: impl IntoIterator<Item = &'a Link>) -> bool {
        Self::of(links).0.into_iter().all(|(link, copies)| self.0[link] == copies)
    }

    /// Whether the links of these rows, which one student has sent under one name, are all theirs.
    ///
    /// A student may have answered again in another browser. But a link with other answers may be a
    /// namesake's if its name is spelt differently. One that somebody else has sent too needs proof.
    pub(crate) fn are_senders_own(
        &self,
        rows: &[&Row],
        links: impl IntoIterator<Item = &'a Link>,
    ) -> bool {
        if !self.are_only(links) {
            return answers_agree(rows) && share_answers(rows);
        }
        let named = rows.iter().filter(|row| !row.name.is_empty());
        answers_agree(rows) || are_equal(named.map(|row| names::key(&row.name)))
    }
}

/// An answer to one question, with the second at which it was given.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DatedAnswer {
    unix_seconds: u64,
    lesson: LessonId,
    question: usize,
    chosen: Option<usize>,
}

/// Returns a row's sender or the cells of its form, in lower case. Blank cells and times are left
/// out, since they say nothing about who sent it.
pub(crate) fn cells(row: &Row) -> impl Iterator<Item = String> {
    let cells = row.cells.iter().map(|(_, cell)| cell);
    let telling = cells.filter(|cell| !cell.is_empty() && (cell.contains('@') || !has_time(cell)));
    telling.map(|cell| cell.to_lowercase())
}

/// Returns the addresses in a row's [`cells`], and the words that have a digit.
pub(crate) fn identifiers(row: &Row) -> Vec<String> {
    let is_gap = |letter: char| letter.is_whitespace() || "<>[]():;,\"".contains(letter);
    let identifies = |word: &&str| word.contains('@') || word.contains(char::is_numeric);
    let mut identifiers = Vec::new();
    for cell in cells(row) {
        identifiers.extend(cell.split(is_gap).filter(identifies).map(str::to_owned));
    }
    identifiers
}

/// Returns the addresses and the long numbers in a path.
pub(crate) fn in_path(path: &str) -> Vec<&str> {
    let addresses = path.split(SEPARATORS).filter(|name| name.contains('@'));
    let long = numbers(path).filter(|number| number.chars().count() >= PATH_DIGITS_MIN);
    addresses.chain(long).collect()
}

/// Whether a word has the shape of an address or of a student's number, such as `s1004`. A date has
/// several numbers.
pub(crate) fn may_be_personal(word: &str) -> bool {
    let numbers: Vec<&str> = numbers(word).collect();
    word.contains('@')
        || matches!(numbers[..], [only] if only.chars().count() >= STUDENT_DIGITS_MIN)
}

/// Whether no question has two different first answers in these rows. A student's later link
/// repeats the earlier answers with their times, and a namesake's link does not.
pub(crate) fn answers_agree(rows: &[&Row]) -> bool {
    let mut known = BTreeMap::new();
    rows.iter().flat_map(|row| row.lessons()).all(|lesson| {
        // An old link does not tell a skipped question from one that was not reached.
        let gaps = [None, Some(FirstAnswer::undated(None))];
        let mut answers =
            lesson.answers.iter().enumerate().filter(|(_, answer)| !gaps.contains(answer));
        answers.all(|(question, answer)| {
            *known.entry((lesson.id(), question)).or_insert(answer) == answer
        })
    })
}

/// Whether the graded rows are proved to come from one workbook: they have the same work, or one of
/// them shares a dated answer with each of the others.
fn share_answers(rows: &[&Row]) -> bool {
    let graded = Vec::from_iter(rows.iter().filter(|row| !row.lessons().is_empty()));
    let answers = Vec::from_iter(graded.iter().map(|row| BTreeSet::from_iter(dated_answers(row))));
    // A workbook only grows, so its latest link has the most answers.
    let latest = answers.iter().max_by_key(|answers| answers.len());
    are_equal(graded.iter().map(|row| row.lessons()))
        || latest.is_some_and(|latest| answers.iter().all(|other| !other.is_disjoint(latest)))
}

pub(crate) fn dated_answers(row: &Row) -> Vec<DatedAnswer> {
    let of_lessons = row.lessons().iter().flat_map(|lesson| {
        lesson.answers.iter().enumerate().filter_map(|(question, answer)| {
            let FirstAnswer { chosen, unix_seconds } = (*answer)?;
            Some(DatedAnswer { unix_seconds, lesson: lesson.id(), question, chosen })
        })
    });
    // The links of early releases have no times.
    of_lessons.filter(|answer| answer.unix_seconds > 0).collect()
}

/// Whether all of these are equal, which they are if there are none.
pub(crate) fn are_equal<T: PartialEq>(mut values: impl Iterator<Item = T>) -> bool {
    values.next().is_none_or(|first| values.all(|other| other == first))
}

fn numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_numeric()).filter(|number| !number.is_empty())
}

/// Whether a cell has a time of day, such as `9:30`, in the digits of any script.
fn has_time(cell: &str) -> bool {
    let letters: Vec<char> = cell.chars().collect();
    letters.windows(4).any(|window| match window {
        [hour, ':' | '：', tens, ones] => {
            [hour, tens, ones].iter().all(|digit| digit.is_numeric())
        }
        _ => false,
    })
}
