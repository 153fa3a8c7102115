//! Gives a row the account that it came from, if that is certainly its student's.
//!
//! A teacher enters marks by that cell. But an account may be a group's, or hold a link that its
//! owner has only forwarded. In doubt the cell stays empty.

use crate::folders::Folder;
use crate::merge::MergedRow;
use crate::names;
use crate::platform::AccountKind;
use crate::row::one_line;
use crate::work::Link;
use std::collections::BTreeMap;

/// Fills in [`Row::account`](crate::Row::account), and notes the rows whose name is not their
/// account's.
pub(crate) fn fill(rows: &mut [MergedRow]) {
    // The rows that may be each account's owner's, and the number of accounts that sent each link.
    let mut claims: BTreeMap<Folder, Vec<usize>> = BTreeMap::new();
    let mut copies: BTreeMap<&Link, usize> = BTreeMap::new();
    for (position, MergedRow { row, folder, links, .. }) in rows.iter_mut().enumerate() {
        let Some(folder @ Folder { owner, account: Some(account), .. }) = *folder else { continue };
        links.iter().for_each(|link| *copies.entry(link).or_default() += 1);
        if account.kind != AccountKind::Named || names::is_name_of(&row.name, owner) {
            claims.entry(folder).or_default().push(position);
        } else if !row.name.is_empty() {
            let note = one_line(&format!("it came from the account of {owner}"));
            row.add_note("other account", note);
        }
    }

    for (Folder { owner, account, .. }, claims) in claims {
        let student = rows[claims[0]].author.student;
        let is_own = |MergedRow { row, links, author, .. }: &MergedRow| {
            let is_only_copy = || links.iter().all(|link| copies[link] == 1);
            author.student == student && (names::is_name_of(&row.name, owner) || is_only_copy())
        };
        if let Some(account) = account.filter(|account| account.kind != AccountKind::Opaque)
            && claims.iter().all(|row| is_own(&rows[*row]))
        {
            claims.iter().for_each(|row| rows[*row].row.account = Some(account.id.to_owned()));
        }
    }
}
