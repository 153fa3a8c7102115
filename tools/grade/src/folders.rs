//! Tells from their paths which files were handed in together.
//!
//! A course platform gives the student's account (see `platform`). Any other folder may just as well
//! hold a group, so it needs evidence: its links give at most one name, and either it bears that
//! name, or most folders beside it are like it. Such a folder labels its rows, and takes in the files
//! that have no work. It is no proof that its links are one student's.

use crate::link_row::{LinkRow, Name};
use crate::names;
use crate::platform::{self, Account};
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
    names: BTreeSet<Name<'a>>,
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
            authors.names.extend(link.name());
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

    let bears_name = |folder: &Folder| {
        let authors = &folders[folder];
        let name = Name::Written(names::loose_key(folder.owner));
        authors.is_at_most_one() && authors.names.contains(&name)
    };
    let is_like_most = |folder: &Folder| {
        let siblings = &parents[folder.parent];
        folders[folder].is_at_most_one() && siblings.personal > siblings.shared.max(1)
    };
    let found = links.iter().zip(accounts).map(|(link, account)| {
        let around = || folders_around(&link.row.source);
        account.or_else(|| around().find(bears_name)).or_else(|| around().find(is_like_most))
    });
    found.collect()
}

impl Authors<'_> {
    fn is_at_most_one(&self) -> bool {
        self.names.len() <= 1 && self.senders.len() <= 1 && self.accounts.len() <= 1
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
