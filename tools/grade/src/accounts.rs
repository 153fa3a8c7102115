//! Gives a row the account that it came from, if that is certainly its student's.
//!
//! A teacher enters marks by that cell. But an account may be a group's, or hold a link that its
//! owner has only forwarded. In doubt the cell stays empty.

use crate::evidence::{self, Copies, are_equal};
use crate::folders::Folder;
use crate::merge::MergedRow;
use crate::platform::AccountKind;
use crate::row::one_line;
use crate::{Row, names};
use std::collections::{BTreeMap, BTreeSet};

/// The rows that came from each account.
type Accounts<'a, 'rows> = BTreeMap<Folder<'a>, Vec<&'rows MergedRow<'a>>>;

/// Fills in [`Row::account`], and notes the rows whose name is not their account's.
pub(crate) fn fill(rows: &mut [MergedRow]) {
    let mut accounts = Accounts::new();
    for merged in rows.iter() {
        if let Some(folder @ Folder { account: Some(_), .. }) = merged.folder {
            accounts.entry(folder).or_default().push(merged);
        }
    }
    let of_students = downloads_of_students(&accounts);
    let in_class = Copies::of(rows.iter().flat_map(|merged| merged.links.iter().copied()));
    let with_namesakes =
        accounts.iter().filter(|(folder, rows)| has_namesakes(rows, **folder, &in_class));
    let with_namesakes: BTreeSet<&Folder> = with_namesakes.map(|(folder, _)| folder).collect();
    let copies =
        Copies::of(accounts.values().flatten().flat_map(|merged| merged.links.iter().copied()));

    let own_account = |merged: &MergedRow| {
        let folder = merged.folder?;
        let account = folder.account?;
        let is_alone =
            accounts[&folder].len() == 1 && copies.are_only(merged.links.iter().copied());
        let is_own = match account.kind {
            AccountKind::Opaque => false,
            _ if is_owners(&merged.row, folder) => !with_namesakes.contains(&folder),
            AccountKind::Unnamed => is_alone,
            AccountKind::Named => {
                merged.row.name.is_empty() && is_alone && of_students.contains(folder.parent)
            }
        };
        is_own.then(|| account.id.to_owned())
    };
    let own_accounts: Vec<Option<String>> = rows.iter().map(own_account).collect();

    for (MergedRow { row, folder, .. }, account) in rows.iter_mut().zip(own_accounts) {
        row.account = account;
        if let Some(folder @ Folder { owner, account: Some(account), .. }) = *folder
            && account.kind == AccountKind::Named
            && !row.name.is_empty()
            && !is_owners(row, folder)
        {
            let note = one_line(&format!("it came from the account of {owner}"));
            row.add_note("other account", note);
        }
    }
}

fn is_owners(row: &Row, folder: Folder) -> bool {
    names::is_name_of(&row.name, folder.owner)
}

/// Whether the rows with the owner's name may be two students', of whom either may be the owner.
fn has_namesakes<'a>(in_account: &[&MergedRow<'a>], folder: Folder, copies: &Copies<'a>) -> bool {
    let owners = || in_account.iter().filter(|merged| is_owners(&merged.row, folder));
    let rows: Vec<&Row> = owners().map(|merged| &merged.row).collect();
    let links = owners().flat_map(|merged| merged.links.iter().copied());
    !are_equal(rows.iter().map(|row| evidence::identifiers(row)))
        || !evidence::answers_agree(&rows)
        || !copies.are_senders_own(&rows, links)
}

/// Returns the paths of the downloads whose accounts are students, and not groups: most of those
/// with a name in their links have their owner's.
fn downloads_of_students<'a>(accounts: &Accounts<'a, '_>) -> BTreeSet<&'a str> {
    let mut majorities: BTreeMap<&str, isize> = BTreeMap::new();
    for (folder, rows) in accounts {
        if rows.iter().any(|merged| !merged.row.name.is_empty()) {
            let has_owner = rows.iter().any(|merged| is_owners(&merged.row, *folder));
            *majorities.entry(folder.parent).or_default() += if has_owner { 1 } else { -1 };
        }
    }
    majorities.into_iter().filter(|(_, majority)| *majority > 0).map(|(path, _)| path).collect()
}
