//! Finds the account of a course platform that a file, or a row of a worksheet, belongs to.
//!
//! Teachers rename their downloads, so only what is in one counts.
//!
//! | platform | what names the account 101 |
//! |---|---|
//! | Moodle | `Ada King_101_assignsubmission_file`, or `Participant 101` in its grading worksheet |
//! | Canvas | `kingada_101_5001_link.txt`, or in a quiz `king_ada101_question_77_5001_link.txt` |
//! | Blackboard | `Homework 1_101_attempt_2027-01-03-12-00-00_link.txt` |
//! | Gradescope | `submission_10100001`, which is the number of the submission |

use crate::folders::{Folder, names_in};
use crate::link_row::LinkRow;
use crate::names;
use std::collections::{BTreeMap, BTreeSet};

/// The file in which Gradescope describes a download.
pub(crate) const METADATA_FILE: &str = "submission_metadata.yml";

/// A teacher's own `submission_2` has fewer digits than Gradescope's folders.
const GRADESCOPE_DIGITS_MIN: usize = 5;

/// The parts of a file's name in Canvas.
#[derive(Clone, Copy)]
struct CanvasName<'a> {
    owner: &'a str,
    account: &'a str,
    /// The number of the uploaded file. A typed text has none.
    upload: Option<&'a str>,
}

/// Returns the account of each link, if it has one.
pub(crate) fn accounts(links: &[LinkRow]) -> Vec<Option<Folder<'_>>> {
    let of_canvas = canvas_downloads(links);
    let accounts = links.iter().map(|link| {
        let in_path = names_in(link.file()).find_map(|(parent, name)| {
            let canvas = CanvasName::parse(name).filter(|_| of_canvas.contains(parent));
            let (owner, account) = of_moodle(name)
                .or_else(|| of_blackboard(name))
                .or_else(|| of_gradescope(name))
                .or(canvas.map(|canvas| (canvas.owner, canvas.account)))?;
            Some(Folder { parent, owner, account: Some(account) })
        });
        in_path.or_else(|| of_worksheet(link))
    });
    accounts.collect()
}

fn of_moodle(name: &str) -> Option<(&str, &str)> {
    name.split_once("_assignsubmission_")?.0.rsplit_once('_')
}

fn of_worksheet(link: &LinkRow) -> Option<Folder<'_>> {
    let cell =
        |wanted| link.row.cells.iter().find(|(heading, _)| heading.eq_ignore_ascii_case(wanted));
    let identifier = &cell("Identifier")?.1;
    let account = identifier.strip_prefix("Participant ").filter(|number| is_number(number))?;
    // With anonymous grading, the worksheet has no names.
    let owner = cell("Full name").map_or(identifier, |(_, name)| name);
    Some(Folder { parent: link.file(), owner, account: Some(account) })
}

fn of_blackboard(name: &str) -> Option<(&str, &str)> {
    let (title_and_user, rest) = name.split_once("_attempt_")?;
    let time = rest.split(['_', '.']).next()?;
    let is_time = time.split('-').count() == 6 && time.split('-').all(is_number);
    is_time.then_some((title_and_user, title_and_user.rsplit('_').next()?))
}

fn of_gradescope(name: &str) -> Option<(&str, &str)> {
    let number = name.strip_prefix("submission_")?;
    (is_number(number) && number.len() >= GRADESCOPE_DIGITS_MIN).then_some((name, number))
}

/// Returns the paths of the folders that are Canvas's downloads.
fn canvas_downloads(links: &[LinkRow]) -> BTreeSet<&str> {
    // For each folder, the names in it, each with the students whom the links below it name.
    let mut folders: BTreeMap<&str, BTreeMap<&str, Vec<&str>>> = BTreeMap::new();
    for link in links {
        for (parent, name) in names_in(link.file()) {
            let students = folders.entry(parent).or_default().entry(name).or_default();
            students.extend(Some(&*link.row.name).filter(|student| !student.is_empty()));
        }
    }
    folders.into_iter().filter(|(_, files)| is_of_canvas(files)).map(|(path, _)| path).collect()
}

/// Whether a folder's files are named by Canvas. One such name proves little: `hw_1_2_ada.txt` is
/// none. So most must fit, and their numbers must behave like those of accounts and uploads.
fn is_of_canvas(files: &BTreeMap<&str, Vec<&str>>) -> bool {
    let mut owners = BTreeMap::new();
    let mut uploads = BTreeSet::new();
    let mut fitting = 0;
    let mut has_only_owners = true;
    for (name, students) in files {
        let Some(CanvasName { owner, account, upload }) = CanvasName::parse(name) else { continue };
        let has_other_owner = *owners.entry(account).or_insert(owner) != owner;
        if has_other_owner || upload.is_some_and(|upload| !uploads.insert(upload)) {
            return false;
        }
        fitting += 1;
        has_only_owners &=
            owner == "anon" || students.iter().all(|student| names::resembles(student, owner));
    }
    let distinct_owners: BTreeSet<_> = owners.values().collect();
    2 * fitting > files.len() && (distinct_owners.len() > 1 || has_only_owners)
}

impl<'a> CanvasName<'a> {
    fn parse(name: &'a str) -> Option<Self> {
        let name = name.strip_prefix("LATE_").unwrap_or(name);
        if let Some((student, rest)) = name.split_once("_question_") {
            let owner = student.trim_end_matches(|letter: char| letter.is_ascii_digit());
            let upload = rest.split('_').nth(1).filter(|upload| is_number(upload))?;
            let account = Some(&student[owner.len()..]).filter(|account| !account.is_empty())?;
            return Some(Self { owner, account, upload: Some(upload) });
        }

        // A group's name keeps its underscores, and may end in a small number, as `group_2` does.
        let mut splits = name.match_indices('_').map(|(at, _)| (&name[..at], &name[at + 1..]));
        splits.find_map(|(owner, rest)| {
            let words: Vec<&str> = rest.splitn(4, '_').collect();
            let (account, upload) = match words[..] {
                [small, account, upload, _]
                    if small.len() < account.len().min(3)
                        && is_number(account)
                        && is_number(upload) =>
                {
                    return None;
                }
                [account, "text.html" | "link.html"] => (account, None),
                [account, upload, _, ..] if is_number(upload) => (account, Some(upload)),
                _ => return None,
            };
            // With anonymous grading, the name begins like `anon_k3F9x`.
            let owner = owner.strip_suffix("_LATE").unwrap_or(owner);
            (is_number(account) || owner == "anon").then_some(Self { owner, account, upload })
        })
    }
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}
