//! Joins the ID, the addresses and the name of a production server, and chooses the name to show.
//!
//! A link counts only if it is unambiguous. Two etcd IDs stay two servers even under one name: a
//! member that is added again has none of its predecessor's votes or entries.
//!
//! A *gossip name* is the name under which Consul or Nomad announces a server outside Raft.
//!
//! The *directory* holds the links between IDs, addresses and names that any line gave. Group 0 is
//! the unnamed Raft group, the only one in most logs.

use crate::context::{Detail, Servers};
use crate::event::{EventKind, Server};
use crate::read::Records;
use crate::read::directory::Directory;
use crate::read::names::{Names, is_name};
use crate::read::output::{Cue, Groups};
use std::collections::BTreeMap;

/// The name to show for each ID or address that has one.
pub(super) type DisplayNames = BTreeMap<String, String>;

/// The number of an etcd ID's digits that tell two members of one name apart.
const SHORT_ID_DIGITS: usize = 8;

/// Merges the addresses of each ID of HashiCorp's Raft. A pod gets a new address when it restarts,
/// and Vault uses the ID as its address while it is initialized.
pub(super) fn merge_addresses(records: &mut Records, groups: &mut Groups) {
    let (names, links) = (&mut groups.names[0].1, &groups.directory.addresses);
    let known = names.clone();
    // Skip texts with a colon, which are addresses. Up to protocol version 2, even an ID is one.
    for (id, text) in known.iter().filter(|(_, text)| !text.contains(':')) {
        let is_own = |address: &str| address != text && only(links.keys(address)) == Some(text);
        let mut addresses =
            known.iter().filter(|(_, address)| is_own(address)).map(|(server, _)| server);
        let Some(first) = addresses.next() else { continue };
        for other in addresses.chain([id]) {
            if [first, other].iter().all(|server| names.target(*server) == Some(*server)) {
                names.merge(other, first);
            }
        }
    }

    // Point the lines at the merged servers.
    for (event, origin) in records.events.iter_mut().zip(&records.origins) {
        if origin.has_speaker && origin.group == 0 {
            event.server = names.target(event.server).unwrap_or(event.server);
        }
    }
}

/// Returns the servers' names, after merging the servers that lines mention only by such a name.
pub(super) fn display_names(records: &mut Records, groups: &mut Groups) -> DisplayNames {
    let names = &mut groups.names[0].1;
    let mut given = listed_names(names, &groups.directory);

    // Find the servers that Raft's lines identify. A name that a server states itself overrides the
    // directory's.
    let mut identified = Servers::default();
    for (position, origin) in (0..).zip(&records.origins).filter(|(_, origin)| origin.group == 0) {
        let (event, context) = records.at(position);
        // A server that printed a line without naming itself may be known only by its file.
        let is_stated = |server: &Server| origin.has_speaker || *server != event.server;
        identified.extend(context.named(event).iter().filter(is_stated));
        if let Some(Cue::Name(name) | Cue::Published(name)) = records.cues.get(&event.line)
            && !context.is_guess
            && !name.is_empty()
        {
            given.insert(event.server, name.clone());
        }
    }
    // The remaining servers are only file names and gossip names. Merge each into the one server
    // that has that name.
    let known = names.clone();
    let is_member = |server: Server| identified.contains(server) && known.target(server).is_some();
    for (server, text) in known.iter().filter(|(server, _)| !is_member(*server)) {
        let name = given.get(&server).map_or(text, String::as_str);
        let is_gossip = known.target(server).is_none();
        let owners =
            given.iter().filter(|(server, own)| (is_gossip || is_member(**server)) && *own == name);
        if let Some(owner) = only(owners.map(|(owner, _)| *owner))
            && known.target(server).is_none_or(|target| target == server)
        {
            names.merge(server, owner);
            given.remove(&server);
        }
    }
    drop_unmatched_gossip(records, names, &given);
    distinct(names, &given)
}

/// Returns the names that the directory has for the servers.
fn listed_names(names: &Names, directory: &Directory) -> BTreeMap<Server, String> {
    let name_of = |server: Server| {
        let is_own = |(known, _): &(Server, &str)| names.target(*known) == Some(server);
        let texts = || names.iter().filter(is_own).map(|(_, text)| text);
        let keys = texts().flat_map(|text| directory.urls.values(text).chain([text]));
        let ids = texts().flat_map(|text| directory.addresses.keys(text));

        // Prefer a name for the ID or address to the ID itself. A host's name is none, since several
        // servers may share a host.
        let name = only(keys.flat_map(|key| directory.names.values(key)))
            .or_else(|| only(ids).filter(|id| is_readable(id)))?;
        Some((server, name.to_owned()))
    };
    names.iter().filter_map(|(server, _)| name_of(server)).collect()
}

/// Whether an ID was chosen by a person, unlike a UUID, a number or an address.
fn is_readable(id: &str) -> bool {
    let is_random = id.len() >= 16
        && id.chars().all(|character| character.is_ascii_hexdigit() || character == '-');
    !is_random && !id.contains(':') && id.contains(char::is_alphabetic) && is_name(id)
}

/// Ignores a leader that is known only by its gossip name, if it may be a server that the log
/// knows by its address: one that leads, or a peer other than the leader that was lost.
fn drop_unmatched_gossip(records: &mut Records, names: &Names, given: &BTreeMap<Server, String>) {
    if !records.cues.values().any(|cue| *cue == Cue::Gossip) {
        return;
    }

    // Collect the servers that may have led, and the announcements that match no server.
    let shows_roles = records.shows_roles();
    let mut possible = Servers::default();
    let mut peers = Servers::default();
    let mut lost = Servers::default();
    let (mut unmatched, mut ignored) = (Vec::new(), Vec::new());
    let mut heard: BTreeMap<Server, Vec<usize>> = BTreeMap::new();
    for (position, _) in (0..).zip(&records.origins).filter(|(_, origin)| origin.group == 0) {
        let (event, context) = records.at(position);
        // A server without peers hears gossip too, but the leader in it is not of its Raft.
        match context.detail {
            Some(Detail::LeaderIs { .. }) if context.is_guess => {
                heard.entry(event.server).or_default().push(position as usize)
            }
            Some(Detail::NotAVoter) => {
                ignored.extend(heard.remove(&event.server).unwrap_or_default())
            }
            Some(Detail::Launch) => _ = heard.remove(&event.server),
            _ => {}
        }
        match (event.kind, context.detail) {
            (_, Some(Detail::LeaderIs { leader, .. })) => match names.target(leader) {
                Some(_) if context.is_guess && !shows_roles => {}
                // A server's own lines tell when it leads, and gossip may be old.
                Some(leader) if leader == event.server && context.is_guess => {
                    ignored.push(position as usize)
                }
                Some(leader) => possible.insert(leader),
                None => unmatched.push(position as usize),
            },
            (EventKind::Lead { .. }, _) => possible.insert(event.server),
            (_, Some(Detail::LostLeader { leader })) if unmatched.is_empty() => lost.extend(leader),
            (_, Some(Detail::LostLeader { leader })) => possible.extend(leader),
            _ => peers.extend(context.named(event).iter().filter(|server| *server != event.server)),
        }
    }

    // If one of those servers has no name, an unmatched name may be its own, and would count it
    // twice.
    possible.extend(peers.iter().filter(|server| !lost.contains(*server)));
    if possible.iter().any(|server| !given.contains_key(&names.target(server).unwrap_or(server))) {
        ignored.append(&mut unmatched);
    }
    for position in ignored {
        records.contexts[position].detail = Some(Detail::Alive);
    }
}

/// Keys the names by ID, and adds the ID to each name that several servers have.
fn distinct(names: &Names, given: &BTreeMap<Server, String>) -> DisplayNames {
    let servers = || names.iter().filter(|(server, _)| names.target(*server) == Some(*server));
    let entry = |(server, id): (Server, &str)| {
        let name = given.get(&server)?;
        let has_name =
            |(other, id): &(Server, &str)| given.get(other).map_or(*id, String::as_str) == name;
        let is_unique =
            |short: &&str| servers().filter(|named| named.1.starts_with(short)).count() == 1;
        let short = id.get(..SHORT_ID_DIGITS).filter(|short| !id.contains(':') && is_unique(short));
        let shown = match servers().filter(has_name).count() {
            1 => name.clone(),
            _ => format!("{name} ({})", short.unwrap_or(id)),
        };
        Some((id.to_owned(), shown))
    };
    servers().filter_map(entry).collect()
}

/// Returns the first item, if all others equal it.
pub(super) fn only<T: PartialEq>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|first| items.all(|next| next == *first))
}
