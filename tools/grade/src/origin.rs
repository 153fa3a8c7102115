//! Reads where a link came from: its account, its sender, its form's cells and its path.
//!
//! Anything that differs keeps two links apart, whatever it means. But a sender joins links only if
//! it is understood to be the student's own, since a tutor has an address too, and a course a number.

use crate::folders::{Folder, SEPARATORS};
use crate::{Row, names};
use std::collections::BTreeSet;
use std::sync::LazyLock;

/// The headings under which a form asks for the student's own number or address. With any other, a
/// student who used two browsers keeps two rows.
const OWN_HEADINGS: &str = "student number, student no, student id, student id number, id, \
    id number, matriculation number, username, email, email address, student email, \
    Matrikelnummer, Matrikelnr, Matrikel, E-Mail-Adresse, numéro étudiant, numéro d'étudiant, \
    adresse e-mail, matrícula, matricola, correo electrónico, dirección de correo electrónico, \
    studentnummer, numer indeksu, numer albumu, öğrenci no, öğrenci numarası, \
    学号, 學號, 邮箱, 学籍番号, メールアドレス, 학번, 이메일";

/// A shorter number is more likely a score, a week or an attempt than a student's.
const NUMBER_DIGITS_MIN: usize = 3;

/// Everything that must be equal for two links with one name to be joined.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Origin<'a> {
    account: Option<&'a str>,
    /// The addresses in its cells, and the words that have a digit.
    identifiers: Vec<String>,
    /// Without an account or a sender that is the student's, anything else may tell two students
    /// apart: the spelling of the name, the other cells, and the addresses and numbers in the path.
    rest: Vec<String>,
}

/// An account, an address or a number that came with a link.
pub(crate) struct Sender {
    pub id: String,
    /// Whether it bears the link's name, or stands under one of the [`OWN_HEADINGS`].
    pub is_students: bool,
}

impl<'a> Origin<'a> {
    pub(crate) fn of(row: &Row, folder: Option<Folder<'a>>, senders: &[Sender]) -> Self {
        let account = folder.and_then(|folder| folder.account).map(|account| account.id);
        let identifiers = cells(row).flat_map(|(_, cell)| identifiers(cell)).collect();
        let mut rest = Vec::new();
        if account.is_none() && !senders.iter().any(|sender| sender.is_students) {
            let other_cells = cells(row).map(|(_, cell)| cell).filter(|cell| !cell.contains('@'));
            let addresses = row.file.split(SEPARATORS).filter(|name| name.contains('@'));
            rest.push(names::key(&row.name));
            rest.extend(
                other_cells.chain(addresses).chain(numbers(&row.file)).map(str::to_lowercase),
            );
        }
        Self { account, identifiers, rest }
    }
}

impl Sender {
    pub(crate) fn of(row: &Row, folder: Option<Folder>) -> Vec<Self> {
        let mut senders = Vec::new();
        if let Some(Folder { owner, account: Some(account), .. }) = folder {
            let is_students = names::is_name_of(&row.name, owner);
            senders.push(Self { id: format!("{owner} {}", account.id), is_students });
        }
        for (heading, cell) in cells(row) {
            // A cell with several numbers or addresses is a group's, or holds a date.
            let [id] = &identifiers(cell).collect::<Vec<_>>()[..] else { continue };
            let is_students = match id.split_once('@') {
                Some((user, _)) => {
                    let shown = cell.split(['<', '[']).next().unwrap_or_default();
                    let user = user.replace(char::is_numeric, "").replace('.', " ");
                    let bears_name = |owner: &str| names::is_name_of(&row.name, owner);
                    bears_name(shown) || bears_name(&user) || is_own_heading(heading)
                }
                None => numbers(id).count() == 1 && is_own_heading(heading),
            };
            senders.push(Self { id: format!("{heading} {id}"), is_students });
        }
        senders
    }
}

fn is_own_heading(heading: &str) -> bool {
    static KEYS: LazyLock<BTreeSet<String>> =
        LazyLock::new(|| OWN_HEADINGS.split(',').map(names::key).collect());
    KEYS.contains(names::key(heading).trim_start_matches("YOUR"))
}

/// Returns a row's sender or the cells of its form, with their headings. Blank cells and times are
/// left out, since they say nothing about who sent it.
fn cells(row: &Row) -> impl Iterator<Item = (&str, &str)> {
    let cells = row.cells.iter().map(|(heading, cell)| (&**heading, &**cell));
    cells.filter(|(_, cell)| !cell.is_empty() && (cell.contains('@') || !has_time(cell)))
}

/// Returns the addresses in a cell, and the words that have a digit, in lower case.
fn identifiers(cell: &str) -> impl Iterator<Item = String> {
    let is_gap = |letter: char| letter.is_whitespace() || "<>[]():;,\"".contains(letter);
    let identifies = |word: &&str| word.contains('@') || word.contains(char::is_numeric);
    cell.split(is_gap).filter(identifies).map(str::to_lowercase)
}

/// Returns the numbers in a text that may be a student's.
fn numbers(text: &str) -> impl Iterator<Item = &str> {
    let numbers = text.split(|letter: char| !letter.is_numeric());
    numbers.filter(|number| number.chars().count() >= NUMBER_DIGITS_MIN)
}

/// Whether a cell has a time of day, such as `9:30`, in the digits of any script.
fn has_time(cell: &str) -> bool {
    let letters: Vec<char> = cell.chars().collect();
    letters.array_windows().any(|&[hour, colon, tens, ones]| {
        matches!(colon, ':' | '：') && [hour, tens, ones].iter().all(|digit| digit.is_numeric())
    })
}
