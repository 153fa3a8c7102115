//! Parses etcd's lines about its members: their launch, names and URLs, additions and removals.
//!
//! Each rule pairs a message template (see `production::template`) with a function that emits its
//! events. A `Cue` is a hint for the later `assemble` stage, and `Detail::Alive` only says that the
//! process was running.

use super::origin::peer;
use super::server::{is_etcd, note};
use crate::context::Detail;
use crate::format::production::template::{Match, Rule, require, rule};
use crate::read::names::is_name;
use crate::read::output::{Cue, Output};
use jiff::SignedDuration;

pub(in crate::format::production) const RULES: &[Rule] = &[
    rule("Running: ", |found, out| {
        require(is_etcd(found.line))?;
        initial_cluster(&found.field("args")?, out);
        note(found, Detail::Launch, out)
    }),
    rule("etcd Version: ", |found, out| begins_message(found).then(|| out.detail(Detail::Launch))),
    rule("starting an etcd server", |found, out| {
        out.cue(Cue::Name(own_name(&found.field("name").unwrap_or_default())));
        initial_cluster(&found.field("initial-cluster").unwrap_or_default(), out);
        out.detail(Detail::Launch);
        if let Some(timeout) = found.field("election-timeout") {
            election_timeout(&timeout, out);
        }
        Some(())
    }),
    rule("name = {*}", |found, out| {
        begins_message(found).then(|| out.cue(Cue::Name(own_name(found.text(0)))))?;
        note(found, Detail::Alive, out)
    }),
    rule("election = {}", |found, out| {
        begins_message(found).then(|| election_timeout(found.text(0), out))?
    }),
    rule("initial cluster = {*}", |found, out| {
        begins_message(found).then(|| initial_cluster(found.text(0), out))
    }),
    rule("recognized and used environment variable", |found, out| {
        let value = found.field("variable-value");
        let is_cluster = found.line.text.contains("ETCD_INITIAL_CLUSTER");
        is_cluster.then(|| initial_cluster(value.as_deref().unwrap_or(found.after), out))
    }),
    rule("published {*} to cluster ", |found, out| {
        let attributes = found.field("local-member-attributes");
        let name = attributes.as_deref().unwrap_or(found.text(0)).strip_prefix("{Name:")?;
        out.cue(Cue::Published(own_name(name.split(" ClientURLs:").next()?)));
        note(found, Detail::Alive, out)
    }),
    rule("added member {} [{*}] to cluster {}", |found, out| {
        urls(found.text(0), found.text(1), out);
        // A member that is loaded from disk is not new.
        if found.after.starts_with(" from store") {
            return Some(());
        }
        added(found, found.text(0), out)
    }),
    rule("added member", |found, out| {
        urls_in_fields(found, "added-peer-id", "added-peer-peer-urls", out);
        added(found, &found.field("added-peer-id")?, out)
    }),
    rule("recovered/added member from store", |found, out| {
        urls_in_fields(found, "recovered-remote-peer-id", "recovered-remote-peer-urls", out)
    }),
    rule("added remote peer", |found, out| {
        urls_in_fields(found, "remote-peer-id", "remote-peer-urls", out)
    }),
    rule("removed member {} from cluster {}", |found, out| {
        begins_message(found).then(|| removed(found, found.text(0), out))?
    }),
    rule("removed member", |found, out| {
        require(!found.before.ends_with("already "))?;
        let id = found.field("removed-remote-peer-id")?;
        urls_in_fields(found, "removed-remote-peer-id", "removed-remote-peer-urls", out);
        removed(found, &id, out)
    }),
];

/// Whether the match is the start of a message of etcd's logger.
fn begins_message(found: &Match) -> bool {
    (found.before.is_empty() || found.before.ends_with(": ")) && is_etcd(found.line)
}

/// Returns a member's name, or nothing if it has etcd's default or cannot be shown.
fn own_name(name: &str) -> String {
    if name != "default" && is_name(name) { name.to_owned() } else { String::new() }
}

/// Records each `name=URL` in a list of members, or in a command line that has one.
fn initial_cluster(text: &str, out: &mut Output) {
    for member in text.split([',', '"', ' ']) {
        let mut parts = member.rsplit('=');
        if let (Some(url), Some(name)) = (parts.next(), parts.next())
            && url.contains("://")
            && !name.starts_with('-')
        {
            out.directory().names.add(url, &own_name(name));
        }
    }
}

fn urls_in_fields(found: &Match, id: &str, list: &str, out: &mut Output) -> Option<()> {
    urls(&found.field(id)?, &found.field(list)?, out);
    Some(())
}

fn urls(id: &str, list: &str, out: &mut Output) {
    list.split([',', '"', ' ']).for_each(|url| out.directory().urls.add(id, url));
}

fn election_timeout(text: &str, out: &mut Output) -> Option<()> {
    let ms = text.parse::<SignedDuration>().ok()?.as_millis().try_into().ok()?;
    out.detail(Detail::ElectionTimeout { ms });
    Some(())
}

fn added(found: &Match, id: &str, out: &mut Output) -> Option<()> {
    note(found, Detail::MemberAdded { member: peer(id, out)? }, out)
}

fn removed(found: &Match, id: &str, out: &mut Output) -> Option<()> {
    note(found, Detail::MemberRemoved { member: peer(id, out)? }, out)?;
    if found.field("local-member-id").is_some_and(|own| own == id) {
        out.detail(Detail::Removed);
    }
    Some(())
}
