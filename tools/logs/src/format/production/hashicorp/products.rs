//! Parses what Consul, Nomad and Vault print around Raft's elections: launch and shutdown, names,
//! handovers and storage errors.
//!
//! Each rule pairs a message template (see `production::template`) with a function that emits its
//! events. *Gossip* is the protocol with which Consul's and Nomad's agents announce themselves
//! outside Raft. A *sealed* Vault has locked its data and stopped its Raft.

use super::peers::peer;
use super::{is_hclog, logger};
use crate::context::Detail;
use crate::event::EventKind;
use crate::format::production::failures::disk_error;
use crate::format::production::messages::note;
use crate::format::production::template::{Match, Rule, require, rule};
use crate::read::output::{Cue, Output};

pub(in crate::format::production) const RULES: &[Rule] = &[
    rule("==> Starting Nomad agent", launch),
    rule("==> Starting Consul agent", launch),
    rule("==> Vault server configuration:", launch),
    rule("proxy environment", |found, out| {
        found.field("no_proxy").and_then(|_| launch(found, out))
    }),
    rule("setting up raft bolt store", |found, out| from(found, SERVERS, Detail::Launch, out)),
    // Vault triples its timeouts at a start, and restores them once it has a leader.
    rule("creating Raft", |found, out| {
        let text = found.line.text;
        let ns: u64 = text.split_once(" ElectionTimeout:")?.1.split(',').next()?.parse().ok()?;
        if text.contains("PreVoteDisabled:false") {
            out.cue(Cue::PreVote);
        }
        note(Detail::ElectionTimeout { ms: (ns / 1_000_000).try_into().ok()? }, out)
    }),
    rule("requesting shutdown", |found, out| from(found, &["agent"], Detail::ShutdownBegan, out)),
    rule("server starting leave", |found, out| from(found, SERVERS, Detail::ShutdownBegan, out)),
    rule("marked as sealed", |found, out| from(found, VAULT, Detail::ShutdownBegan, out)),
    // Vault stops its Raft at the end of its initialization.
    rule("root token generated", |found, out| from(found, VAULT, Detail::ShutdownBegan, out)),
    rule("shutting down server", |found, out| stopped(found, SERVERS, out)),
    rule("vault is sealed", |found, out| {
        out.detail(Detail::Sealed);
        stopped(found, VAULT, out)
    }),
    rule("stepping down from active operation", |found, out| {
        from(found, VAULT, Detail::StepDown, out)
    }),
    rule("transferred leadership", transferred),
    rule("shutting down core", |found, out| {
        require(found.line.error()?.contains("has been removed from"))?;
        from(found, VAULT, Detail::Removed, out)
    }),
    rule("has been removed from the HA cluster", |found, out| {
        require(logger(found.line).is_some())?;
        note(Detail::Removed, out)
    }),
    rule("New leader elected", |found, out| {
        let payload = found.field("payload");
        let name = payload.as_deref().or_else(|| found.after.strip_prefix(": "))?;
        // Gossip may deliver the announcement late, or again.
        out.guess();
        out.cue(Cue::Gossip);
        from(found, SERVERS, Detail::LeaderIs { leader: out.server_by_id(name)?, term: 0 }, out)
    }),
    rule("adding server", server_name),
    rule("removing server", server_name),
    rule(" LAN server", server_name),
    rule("failed to commit logs", storage_failed),
    rule("failed to append to logs", storage_failed),
    rule("failed to persist vote", storage_failed),
    rule("failed to clear log suffix", storage_failed),
    rule("failed to compact logs", storage_failed),
    rule("failed to take snapshot", |found, out| {
        disk_error(found.line).and_then(|_| storage_failed(found, out))
    }),
    rule("failed to create snapshot to install", storage_failed),
    rule("failed to finalize snapshot", storage_failed),
    rule("failed to copy snapshot", install_failed),
    rule("failed to install snapshot", install_failed),
    rule("failed to send snapshot to", |found, out| not_sent(found, found.after, out)),
    rule("installSnapshot rejected to", |found, out| not_sent(found, found.after, out)),
    rule("installSnapshot to {*} rejected", |found, out| not_sent(found, found.text(0), out)),
];

/// The loggers of Consul's and Nomad's servers, and of Vault.
const SERVERS: &[&str] = &["agent.server", "consul", "nomad"];
const VAULT: &[&str] = &["core"];

/// Whether the match begins a message of one of these loggers.
fn is_from(found: &Match, loggers: &[&str]) -> bool {
    logger(found.line).is_some_and(|name| {
        let is_start = found.before.strip_suffix(": ").is_some_and(|head| head.ends_with(&*name));
        loggers.contains(&&*name) && (is_start || found.before.is_empty())
    })
}

/// Emits the detail if the match begins a message of one of these loggers.
fn from(found: &Match, loggers: &[&str], detail: Detail, out: &mut Output) -> Option<()> {
    is_from(found, loggers).then(|| out.detail(detail))
}

fn launch(_: &Match, out: &mut Output) -> Option<()> {
    note(Detail::Launch, out)
}

/// Emits a shutdown if the message comes from one of `loggers`, the only ones that print it when
/// Raft stops.
fn stopped(found: &Match, loggers: &[&str], out: &mut Output) -> Option<()> {
    (found.after.is_empty() && is_from(found, loggers))
        .then(|| out.event_with(EventKind::Crash, Detail::Shutdown))
}

fn transferred(found: &Match, out: &mut Output) -> Option<()> {
    let logger = logger(found.line)?;
    require(SERVERS.iter().any(|name| logger.starts_with(name)))?;
    let to = found.field("to_peer_addr").and_then(|address| peer(&address, out));
    note(Detail::Transfer { to }, out)
}

/// Records the name in `name=a.global addr=10.0.0.1:4647` or `a (Addr: tcp/10.0.0.1:8300)`.
fn server_name(found: &Match, out: &mut Output) -> Option<()> {
    if let Some((name, address)) = found.field("name").zip(found.field("addr")) {
        return gossip_name(found, &address, &name, out);
    }
    let field = found.field("server");
    let (name, rest) = field.as_deref().unwrap_or(found.after).trim().split_once(" (Addr: ")?;
    gossip_name(found, rest.split_once(')')?.0.trim_start_matches("tcp/"), name, out)
}

/// Records the name of an address. Nomad appends the region to it, and Consul's WAN pool
/// the datacenter.
fn gossip_name(found: &Match, address: &str, name: &str, out: &mut Output) -> Option<()> {
    let logger = logger(found.line)?;
    let has_suffix = logger.starts_with("nomad") || logger.ends_with(".wan");
    let name = if has_suffix { name.rsplit_once('.').map_or(name, |(stem, _)| stem) } else { name };
    out.directory().names.add(address, name);
    Some(())
}

fn storage_failed(found: &Match, out: &mut Output) -> Option<()> {
    is_hclog(found).then(|| out.detail(disk_error(found.line).unwrap_or(Detail::StorageFailure)))
}

/// Parses a leader's failure to send a snapshot to the peer in a field, or at the start of `text`.
fn not_sent(found: &Match, text: &str, out: &mut Output) -> Option<()> {
    require(is_hclog(found))?;
    let field = found.field("peer");
    let peer = peer(field.as_deref().or_else(|| text.split(": ").next())?, out)?;
    note(Detail::SnapshotFailed { peer: Some(peer) }, out)
}

/// Parses a receiver's failure. A leader prints the same words with the snapshot's ID and its
/// peer's error, and then `failed to send snapshot to`.
fn install_failed(found: &Match, out: &mut Output) -> Option<()> {
    require(is_hclog(found))?;
    if found.field("id").is_none() && !found.after.starts_with(' ') {
        out.detail(disk_error(found.line).unwrap_or(Detail::SnapshotFailed { peer: None }));
    } else if let Some(peer) = found.field("peer").and_then(|id| out.server_by_id(&id)) {
        out.detail(Detail::SnapshotFailed { peer: Some(peer) });
    }
    Some(())
}
