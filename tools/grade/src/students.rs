//! Decides which links are one student's. No other module does.
//!
//! Two rows for one student cost a teacher a minute, and one mark for two students is wrong. So two
//! links are joined only if they have the same name and the same [`Origin`], and with a proof:
//!
//! - they come from one [workbook](workbooks), or
//! - they came from that student's own account, address or number.
//!
//! Other students' links can only take the second proof away, and only by having the same sender or
//! the same work.
//!
//! # Caveats
//!
//! A namesake's link that a student hands in as their own, and that nobody else hands in, looks like
//! their work from a second browser.

use crate::folders::Folder;
use crate::link_row::{LinkRow, Name};
use crate::origin::{Origin, Sender};
use crate::workbooks::{self, Trace};
use crate::{State, names};
use std::collections::{BTreeMap, BTreeSet};

/// The author of a link. Each field is the position of the first link that has the same.
#[derive(Clone, Copy)]
pub(crate) struct Author {
    /// The name, in any spelling.
    pub name: usize,
    pub student: usize,
}

/// Returns the author of each link. One that is waiting, or has neither name nor marks, stays alone.
pub(crate) fn of(links: &[LinkRow], folders: &[Option<Folder>]) -> Vec<Author> {
    let names = by_name(links);
    let senders = links.iter().zip(folders).map(|(link, folder)| Sender::of(&link.row, *folder));
    let senders: Vec<Vec<Sender>> = senders.collect();
    let shared = shared_senders(&names, &senders);
    let is_from_own_sender = |position: &usize| {
        let is_own = |sender: &Sender| sender.is_students && !shared.contains(&*sender.id);
        !links[*position].is_quoted && senders[*position].iter().any(is_own)
    };

    let mut authors =
        Vec::from_iter((0..links.len()).map(|own| Author { name: own, student: own }));
    for named in names.values().filter(|named| named.len() > 1) {
        let mut origins: BTreeMap<Origin, Vec<usize>> = BTreeMap::new();
        for &position in named {
            let origin = Origin::of(&links[position].row, folders[position], &senders[position]);
            origins.entry(origin).or_default().push(position);
        }

        // Work that came from two origins was forwarded by one of them.
        let traces = |positions: &[usize]| -> BTreeSet<Trace> {
            positions.iter().flat_map(|position| Trace::of(&links[*position])).collect()
        };
        let mut seen = BTreeSet::new();
        let of_origins = origins.values().flat_map(|positions| traces(positions));
        let forwarded = BTreeSet::from_iter(of_origins.filter_map(|trace| seen.replace(trace)));

        for positions in origins.values() {
            // Hùng may hand in Hưng's link too, so a sender joins only one spelling.
            let mut senders_first = BTreeMap::new();
            for workbook in workbooks::of(links, positions) {
                let mut student = workbook[0];
                if workbook.iter().any(is_from_own_sender)
                    && traces(&workbook).is_disjoint(&forwarded)
                {
                    let spelling = names::key(&links[student].row.name);
                    student = *senders_first.entry(spelling).or_insert(student);
                }
                for position in workbook {
                    authors[position] = Author { name: named[0], student };
                }
            }
        }
    }
    authors
}

/// Groups the links by name, in any spelling.
fn by_name(links: &[LinkRow]) -> BTreeMap<Name<'_>, Vec<usize>> {
    let mut named: BTreeMap<Name, Vec<usize>> = BTreeMap::new();
    // `Wei Li` and `WeiLi` have one key, but two loose keys.
    let mut loose_names = BTreeMap::new();
    let done = links.iter().enumerate().filter(|(_, link)| link.row.state != State::Waiting);
    for (position, link) in done {
        let name = match link.name() {
            Some(Name::Written(loose)) => Name::Written(
                loose_names.entry(names::key(&link.row.name)).or_insert(loose).clone(),
            ),
            Some(missing) => missing,
            None => continue,
        };
        named.entry(name).or_default().push(position);
    }
    named
}

/// Returns the senders from which several names came, as from a group's account or a tutor.
fn shared_senders<'a>(
    names: &BTreeMap<Name, Vec<usize>>,
    senders: &'a [Vec<Sender>],
) -> BTreeSet<&'a str> {
    let written = names.iter().filter(|(name, _)| matches!(name, Name::Written(_)));
    let of_names = written.flat_map(|(_, named)| {
        let senders = named.iter().flat_map(|position| &senders[*position]);
        BTreeSet::from_iter(senders.map(|sender| &*sender.id))
    });
    let mut seen = BTreeSet::new();
    of_names.filter(|id| !seen.insert(*id)).collect()
}
