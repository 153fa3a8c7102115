//! Tells from their paths which files are one student's.
//!
//! A course platform gives the student's account (see `platform`). Any other folder may just as well
//! hold a group, so it needs evidence: its links give at most one name, and either it bears that
//! name, or most folders beside it are like it.

use crate::link_row::{LinkRow, Student};
use crate::platform::{self, Account, AccountKind};
use crate::{evidence, names};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) const SEPARATORS: [char; 2] = ['/', '\\'];

/// A student's folder, or the files and folders that a platform has named after one account.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Folder<'a> {
    /// The path of the folder around it.
    pub parent: &'a str,
    /// The student or the group, as the path names them.
    pub owner: &'a str,
    pub account: Option<Account<'a>>,
}

/// The people whose work is in a folder, or below it.
#[derive(Default)]
struct Authors<'a> {
    students: BTreeSet<Student<'a>>,
    /// The senders of its mails, and the rows of its forms.
    senders: BTreeSet<&'a [(String, String)]>,
    accounts: BTreeSet<Folder<'a>>,
}

/// The numbers of folders in one parent that have at most one author, and that have several.
#[derive(Default)]
struct Siblings {
    personal: usize,
    shared: usize,
}

/// Returns the student's folder of each link, if it is in one.
pub(crate) fn of(links: &[LinkRow]) -> Vec<Option<Folder<'_>>> {
    let mut folders: BTreeMap<Folder, Authors> = BTreeMap::new();
    let accounts = platform::accounts(links);
    for (link, account) in links.iter().zip(&accounts) {
        for folder in folders_around(&link.row.source) {
            let authors = folders.entry(folder).or_default();
            authors.students.extend(link.student());
            authors.senders.extend(Some(&*link.row.cells).filter(|cells| !cells.is_empty()));
            authors.accounts.extend(*account);
        }
    }

    let mut parents: BTreeMap<&str, Siblings> = BTreeMap::new();
    for (folder, authors) in &folders {
        let siblings = parents.entry(folder.parent).or_default();
        if authors.is_at_most_one() {
            siblings.personal += 1;
        } else {
            siblings.shared += 1;
        }
    }

    let is_a_students = |folder: &Folder| {
        let authors = &folders[folder];
        let siblings = &parents[folder.parent];
        let bears_name = authors.students.contains(&Student::Named(names::loose_key(folder.owner)));
        authors.is_at_most_one() && (bears_name || siblings.personal > siblings.shared.max(1))
    };
    let paths = links.iter().map(|link| &link.row.source);
    paths
        .zip(accounts)
        .map(|(path, account)| account.or_else(|| folders_around(path).find(is_a_students)))
        .collect()
}

impl Folder<'_> {
    /// Whether it is certainly the folder of one student, who has this name, and not a group's.
    pub(crate) fn is_personal(&self, name: &str) -> bool {
        names::is_name_of(name, self.owner)
            || match self.account {
                Some(account) => account.kind == AccountKind::Unnamed,
                None => evidence::may_be_personal(self.owner),
            }
    }
}

impl Authors<'_> {
    fn is_at_most_one(&self) -> bool {
        self.students.len() <= 1 && self.senders.len() <= 1 && self.accounts.len() <= 1
    }
}

/// Returns the folders and ZIP files in a path, from the outermost.
fn folders_around(path: &str) -> impl Iterator<Item = Folder<'_>> {
    let folders = path.rsplit_once(SEPARATORS).map(|(folders, _file)| folders);
    folders.into_iter().flat_map(names_in).map(|(parent, owner)| Folder {
        parent,
        owner,
        account: None,
    })
}

/// Returns each name in a path, after the part of the path before it.
pub(crate) fn names_in(path: &str) -> impl Iterator<Item = (&str, &str)> {
    path.split(SEPARATORS).scan(0, |offset, name| {
        let parent = &path[..*offset];
        *offset += name.len() + 1;
        Some((parent, name))
    })
}
