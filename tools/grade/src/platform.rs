//! Finds the account of a course platform that a file, or a row of a worksheet, belongs to.
//!
//! Teachers rename their downloads, so only what is in one counts.
//!
//! | platform | what names the account 101 |
//! |---|---|
//! | Moodle | `Ada King_101_assignsubmission_file`, or `Participant 101` in its grading worksheet |
//! | Canvas | `kingada_101_5001_link.txt`, or in a quiz `king_ada101_question_77_5001_link.txt` |
//! | Blackboard | `Homework 1_101_attempt_2027-01-03-12-00-00_link.txt` |
//! | Gradescope | nothing: `submission_10100001` has the number of the submission |
//!
//! For a group's work, Moodle writes the group's name and number, and Canvas the group's name and
//! one member's number. `accounts` decides whether an account is a student's own.

use crate::folders::{Folder, names_in};
use crate::link_row::LinkRow;
use crate::{Row, names};
use std::collections::{BTreeMap, BTreeSet};

/// The file in which Gradescope describes a download.
pub(crate) const METADATA_FILE: &str = "submission_metadata.yml";

/// A teacher's own `submission_2` has fewer digits than Gradescope's folders.
const GRADESCOPE_DIGITS_MIN: usize = 5;

/// The owner of every account in a download of Canvas with anonymous grading.
const CANVAS_ANONYMOUS: &str = "anon";

/// The number or the user name under which a platform keeps a submission.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Account<'a> {
    pub id: &'a str,
    pub kind: AccountKind,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum AccountKind {
    /// An account with the name of a student or of a group.
    Named,
    /// A student's account, whose name the download does not give.
    Unnamed,
    /// An id that tells submissions apart, but by which no student can be looked up.
    Opaque,
}

/// Each name of a file or a folder, with the students whom the links in it or below it name.
type Listing<'a> = BTreeMap<&'a str, Vec<&'a str>>;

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
    let mut listings: BTreeMap<&str, Listing> = BTreeMap::new();
    for link in links {
        for (parent, name) in names_in(&link.row.file) {
            let students = listings.entry(parent).or_default().entry(name).or_default();
            students.extend(Some(&*link.row.name).filter(|student| !student.is_empty()));
        }
    }
    let mut folders = BTreeMap::new();
    for (parent, listing) in listings {
        // Canvas comes last, because a student's own file name can complete its pattern.
        let found = [of_moodle, of_blackboard, of_gradescope, of_canvas].map(|read| read(&listing));
        for (name, owner, account) in found.into_iter().flatten() {
            folders.entry((parent, name)).or_insert(Folder {
                parent,
                owner,
                account: Some(account),
            });
        }
    }
    let accounts = links.iter().map(|link| {
        let in_path = names_in(&link.row.file).find_map(|place| folders.get(&place).copied());
        in_path.or_else(|| of_worksheet(&link.row))
    });
    accounts.collect()
}

/// A name in a [`Listing`], with the owner and the account that it stands for.
type Entry<'a> = (&'a str, &'a str, Account<'a>);

fn of_moodle<'a>(listing: &Listing<'a>) -> Vec<Entry<'a>> {
    let parts = listing.keys().filter_map(|name| {
        let (owner, id) = name.split_once("_assignsubmission_")?.0.rsplit_once('_')?;
        Some((*name, owner, id))
    });
    let parts: Vec<_> = parts.collect();
    let Some(&(_, first_owner, first_id)) = parts.first() else { return Vec::new() };

    // With anonymous grading, every account is called "Participant", in the teacher's language.
    let is_anonymous = parts.iter().any(|(_, _, id)| *id != first_id)
        && parts.iter().all(|(_, owner, _)| *owner == first_owner)
        && !listing.values().flatten().any(|student| names::is_name_of(student, first_owner));
    let kind = if is_anonymous { AccountKind::Unnamed } else { AccountKind::Named };
    parts.into_iter().map(|(name, owner, id)| (name, owner, Account { id, kind })).collect()
}

/// Reads a row of the English worksheet. In another language, its number is a cell like any other.
fn of_worksheet(row: &Row) -> Option<Folder<'_>> {
    let cell = |wanted| row.cells.iter().find(|(heading, _)| heading.eq_ignore_ascii_case(wanted));
    let identifier = &cell("Identifier")?.1;
    let id = identifier.strip_prefix("Participant ").filter(|number| is_number(number))?;
    // With anonymous grading, the worksheet has no names.
    let (owner, kind) = match cell("Full name") {
        Some((_, name)) => (name, AccountKind::Named),
        None => (identifier, AccountKind::Unnamed),
    };
    Some(Folder { parent: &row.file, owner, account: Some(Account { id, kind }) })
}

fn of_blackboard<'a>(listing: &Listing<'a>) -> Vec<Entry<'a>> {
    let stems = listing.keys().filter_map(|name| Some((*name, title_and_user(name)?)));
    let stems: Vec<(&str, &str)> = stems.collect();
    let Some((_, first)) = stems.first() else { return Vec::new() };

    // The title is what all files begin with. Both it and a user name may have underscores, so of
    // several such beginnings, only one that leaves some student's name is certain.
    let titles = first.match_indices('_').map(|(at, _)| &first[..=at]);
    let titles = titles.filter(|title| stems.iter().all(|(_, stem)| stem.starts_with(title)));
    let titles: Vec<&str> = titles.collect();
    let leaves_name = |title: &&str| {
        stems.iter().any(|(name, stem)| {
            listing[name].iter().any(|student| names::is_name_of(student, &stem[title.len()..]))
        })
    };
    let title =
        if let [only] = titles[..] { Some(only) } else { titles.into_iter().find(leaves_name) };

    let entries = stems.iter().map(|&(name, stem)| {
        let id = &stem[title.map_or(0, str::len)..];
        // A group's name may have a space, and a user name has none.
        let is_user = title.is_some() && !id.contains(' ');
        let kind = if is_user { AccountKind::Unnamed } else { AccountKind::Opaque };
        (name, id, Account { id, kind })
    });
    entries.collect()
}

/// Returns what precedes the time of the attempt in a file's name from Blackboard.
fn title_and_user(name: &str) -> Option<&str> {
    name.match_indices("_attempt_").find_map(|(at, marker)| {
        let time = name[at + marker.len()..].split(['_', '.']).next()?;
        (time.split('-').count() == 6 && time.split('-').all(is_number)).then_some(&name[..at])
    })
}

fn of_gradescope<'a>(listing: &Listing<'a>) -> Vec<Entry<'a>> {
    let entries = listing.keys().filter_map(|name| {
        let id = name.strip_prefix("submission_")?;
        let account = Account { id, kind: AccountKind::Opaque };
        (is_number(id) && id.len() >= GRADESCOPE_DIGITS_MIN).then_some((*name, *name, account))
    });
    entries.collect()
}

fn of_canvas<'a>(listing: &Listing<'a>) -> Vec<Entry<'a>> {
    if !is_of_canvas(listing) {
        return Vec::new();
    }
    let entries = listing.keys().filter_map(|name| {
        let CanvasName { owner, account: id, .. } = CanvasName::parse(name)?;
        let kind =
            if owner == CANVAS_ANONYMOUS { AccountKind::Unnamed } else { AccountKind::Named };
        Some((*name, owner, Account { id, kind }))
    });
    entries.collect()
}

/// Whether a folder's files are named by Canvas. One such name proves little: `hw_1_2_ada.txt` is
/// none. So most must fit, and their numbers must behave like those of accounts and uploads.
fn is_of_canvas(files: &Listing) -> bool {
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
        has_only_owners &= owner == CANVAS_ANONYMOUS
            || students.iter().all(|student| names::is_name_of(student, owner));
    }
    let distinct_owners: BTreeSet<_> = owners.values().collect();
    2 * fitting > files.len() && (distinct_owners.len() > 1 || has_only_owners)
}

impl<'a> CanvasName<'a> {
    fn parse(name: &'a str) -> Option<Self> {
        let name = name.strip_prefix("LATE_").unwrap_or(name);

        // The first pattern that fits counts, since the student's own file name follows it. A group's
        // name keeps its underscores, and may end in a small number, as `group_2` does.
        let mut splits = name.match_indices('_').map(|(at, _)| (&name[..at], &name[at + 1..]));
        splits.find_map(|(owner, rest)| {
            let words: Vec<&str> = rest.splitn(4, '_').collect();
            let (account, upload) = match words[..] {
                ["question", question, upload, _] if is_number(question) && is_number(upload) => {
                    let name = owner.trim_end_matches(|letter: char| letter.is_ascii_digit());
                    let account = &owner[name.len()..];
                    let upload = Some(upload);
                    return is_number(account).then_some(Self { owner: name, account, upload });
                }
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
            let fits = is_number(account) || owner == CANVAS_ANONYMOUS;
            fits.then_some(Self { owner, account, upload })
        })
    }
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}
