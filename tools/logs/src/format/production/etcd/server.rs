//! Parses the etcd server's lines from outside the Raft library: transport, disk, startup and
//! shutdown.
//!
//! Most have two wordings: a sentence that contains the values up to 3.4, and a constant message
//! with JSON fields from 3.4 on.
//!
//! Each rule pairs a message template (see `production::template`) with a function that emits its
//! events.

use super::origin::peer;
use crate::context::{Detail, Format};
use crate::event::EventKind;
use crate::format::production::failures;
use crate::format::production::template::{Match, Rule, rule};
use crate::read::line::Line;
use crate::read::output::Output;
use std::borrow::Cow;

pub(in crate::format::production) const RULES: &[Rule] = &[
    rule("starting member {} in cluster {}", cluster_in_text),
    rule("forcing restart of member {} in cluster {}", cluster_in_text),
    rule("starting local member", cluster_in_fields),
    rule("forcing restart member", cluster_in_fields),
    rule("{} became active", |found, out| reachable(found, &transport_peer(found)?, out)),
    rule("{} became inactive", |found, out| unreachable(found, &transport_peer(found)?, out)),
    rule("established a TCP streaming connection with peer {}", |found, out| {
        reachable(found, found.text(0), out)
    }),
    rule("established TCP streaming connection with remote peer", |found, out| {
        reachable(found, &found.field("remote-peer-id")?, out)
    }),
    rule("lost the TCP streaming connection with peer {}", unreachable_in_text),
    rule("lost TCP streaming connection with remote peer", unreachable_in_fields),
    rule("health check for peer {} could not connect", unreachable_in_text),
    rule("the connection to peer {} is unhealthy", unreachable_in_text),
    rule("failed to read {} on stream ", unreachable_in_text),
    rule("failed to write {} on stream ", unreachable_in_text),
    rule("failed to write {} on pipeline ", unreachable_in_text),
    rule("failed to dial {} on stream ", unreachable_in_text),
    rule("failed to reach the peerURL({*}) of member {}", |found, out| {
        out.directory().urls.add(found.text(1), found.text(0));
        unreachable(found, found.text(1), out)
    }),
    rule("failed to reach the peer URL", |found, out| {
        unreachable(found, &found.field("remote-member-id")?, out)
    }),
    rule("prober detected unhealthy status", unreachable_in_fields),
    rule("cluster ID mismatch", |found, out| {
        let is_etcd = ["request", "ignored"].iter().any(|word| found.before.contains(word));
        is_etcd.then(|| note(found, Detail::ClusterMismatch, out))?
    }),
    rule("failed to send out heartbeat on time", |found, out| note(found, Detail::Slow, out)),
    rule("sync duration of {*}, expected less than ", |found, out| {
        note(found, Detail::SlowDisk, out)
    }),
    rule("slow fdatasync", |found, out| note(found, Detail::SlowDisk, out)),
    rule("apply request took too long", slow_request),
    rule("apply entries took too long [", slow_request),
    rule("took too long ({*}) to execute", slow_request),
    // A long request may come between the start of the message and those words.
    rule("request \"{*} took too long ({*}) to execute", slow_request),
    rule("prober found high clock drift", |found, out| {
        let peer = peer(&found.field("remote-peer-id")?, out)?;
        note(found, Detail::ClockDrift { peer }, out)
    }),
    rule("the clock difference against peer {} is too high", |found, out| {
        note(found, Detail::ClockDrift { peer: peer(found.text(0), out)? }, out)
    }),
    rule("exceeded backend quota", |found, out| note(found, Detail::QuotaExceeded, out)),
    rule("alarm raised", |found, out| alarm(found, &found.field("alarm")?, out)),
    rule("alarm {} raised by peer {}", |found, out| alarm(found, found.text(0), out)),
    rule("/health false due to an alarm", |found, out| {
        alarm(found, found.field("alarm")?.rsplit(':').next()?.trim(), out)
    }),
    rule("alarm disarmed", |found, out| {
        found.line.text.contains("NOSPACE").then(|| note(found, Detail::QuotaCleared, out))?
    }),
    rule("failed to send database snapshot", |found, out| {
        let peer = Some(peer(&found.field("remote-peer-id")?, out)?);
        note(found, Detail::SnapshotFailed { peer }, out)
    }),
    rule(REMOVED, |found, out| note(found, Detail::Removed, out)),
    rule("data-dir used by this member must be removed", |found, out| {
        note(found, Detail::Removed, out)
    }),
    rule("closing etcd server", |found, out| note(found, Detail::ShutdownBegan, out)),
    rule("received {} signal, shutting down...", shutdown),
    rule("received {} signal, shutting down…", shutdown),
    rule("received signal; shutting down", shutdown),
    rule("closed etcd server", shutdown),
];

/// etcd's package names, as they appear before a message or in the `caller` field.
const PACKAGES: [&str; 13] = [
    "etcdserver",
    "etcdmain",
    "rafthttp",
    "embed",
    "mvcc",
    "wal",
    "v3rpc",
    "membership",
    "osutil",
    "backend",
    "snap",
    "fileutil",
    "traceutil",
];

const REMOVED: &str = "the member has been permanently removed from the cluster";

const UNITS: [&str; 3] = [" etcd[", " k3s[", " rke2["];

/// Recognizes etcd's remaining lines by their logger. A fatal line becomes a crash.
pub(in crate::format::production) fn parse_other(line: &Line, out: &mut Output) -> Option<Format> {
    if !is_etcd(line) {
        return None;
    }
    if failures::is_fatal(line) {
        failures::crash(line, out);
    } else if let Some(error) = line.error() {
        let detail = match &*error {
            REMOVED => Some(Detail::Removed),
            "etcdserver: no space" => Some(Detail::QuotaExceeded),
            _ => failures::disk_error(line),
        };
        detail.into_iter().for_each(|detail| out.detail(detail));
    }
    Some(Format::Etcd)
}

/// Whether the line's logger is etcd's.
pub(super) fn is_etcd(line: &Line) -> bool {
    let is_package = |name: &str| {
        // From 3.6 on, the Raft library is a module of its own.
        name.starts_with("v3@v3.")
            || PACKAGES.iter().any(|package| {
                name.strip_prefix(package).is_some_and(|rest| rest.starts_with(['/', ':']))
            })
    };
    if let Some(caller) = line.json_field("caller") {
        return is_package(&caller);
    }
    let message = &*line.message;
    // Up to 3.4, a message begins with a level's initial and a package: `I | etcdserver: `.
    if let [b'C' | b'E' | b'W' | b'N' | b'I' | b'D', b' ', b'|', b' ', ..] = message.as_bytes() {
        // Other programs use this logger too, and their fatal lines are no server's.
        let package = message[4..].split(' ').next().unwrap_or_default();
        return package.ends_with(':') && (is_package(package) || !message.starts_with('C'));
    }
    // Otherwise look for a package at the start, the Raft library's own logger, or a journal's
    // unit.
    let mut words = message.split_ascii_whitespace();
    let (first, second) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let prefix = line.whole.strip_suffix(line.text).unwrap_or_default();
    is_package(first)
        || is_package(second) && second.contains(".go:")
        || line.text.starts_with("raft2") && line.time.is_some() && first.ends_with(':')
        || !prefix.is_empty() && UNITS.iter().any(|unit| prefix.contains(unit))
}

/// Parses a slow request. etcd has the same words for a read, which applies nothing.
fn slow_request(found: &Match, out: &mut Output) -> Option<()> {
    let is_read = found.line.text.contains("read-only range ");
    note(found, if is_read { Detail::SlowRead } else { Detail::SlowApply }, out)
}

/// Parses an alarm. Every member prints it, whichever member's data it concerns.
fn alarm(found: &Match, kind: &str, out: &mut Output) -> Option<()> {
    match kind {
        "NOSPACE" => note(found, Detail::QuotaExceeded, out),
        "CORRUPT" => note(found, Detail::CorruptionAlarm, out),
        _ => None,
    }
}

fn cluster_in_text(found: &Match, out: &mut Output) -> Option<()> {
    cluster(found.text(0), found.text(1), out)
}

fn cluster_in_fields(found: &Match, out: &mut Output) -> Option<()> {
    cluster(&found.field("local-member-id")?, &found.field("cluster-id")?, out)
}

fn cluster(member: &str, cluster: &str, out: &mut Output) -> Option<()> {
    // This only checks that the word is an ID.
    peer(member, out)?;
    out.speaker(member)?;
    out.detail(Detail::Cluster(u64::from_str_radix(cluster, 16).ok()?));
    Some(())
}

/// Extracts the peer's ID from `peer A became active`, `the connection with A became active`, or
/// the fields of `peer became active`.
fn transport_peer<'a>(found: &Match<'a>) -> Option<Cow<'a, str>> {
    let id = found.text(0);
    if id == "peer" {
        return found.field("peer-id");
    }
    let is_etcd = id.len() > 8 || found.before.contains("rafthttp: ");
    let is_peer = found.before.ends_with("peer ") || found.before.ends_with("connection with ");
    (is_etcd && is_peer).then_some(id.into())
}

fn unreachable_in_text(found: &Match, out: &mut Output) -> Option<()> {
    unreachable(found, found.text(0), out)
}

fn unreachable_in_fields(found: &Match, out: &mut Output) -> Option<()> {
    unreachable(found, &found.field("remote-peer-id")?, out)
}

fn reachable(found: &Match, id: &str, out: &mut Output) -> Option<()> {
    let peer = peer(id, out)?;
    note(found, Detail::Reachable { peer }, out)
}

fn unreachable(found: &Match, id: &str, out: &mut Output) -> Option<()> {
    let peer = peer(id, out)?;
    let detail = match found.line.error() {
        Some(error) if error.contains(REMOVED) => Detail::Removed,
        // The speaker closed the connection itself.
        Some(error) if error.contains("context canceled") => Detail::Alive,
        // The prober, etcd's periodic health check, has no result yet.
        None if found.field("rtt").is_some() || found.after.contains("<nil>") => Detail::Alive,
        _ => Detail::Unreachable { peer },
    };
    note(found, detail, out)
}

/// Emits a shutdown. Both the signal and the final line count, because a leader transfers
/// leadership between them.
fn shutdown(_: &Match, out: &mut Output) -> Option<()> {
    out.event_with(EventKind::Crash, Detail::Shutdown);
    Some(())
}

/// Emits a detail, and takes the speaker from the line's fields if they name it.
pub(super) fn note(found: &Match, detail: Detail, out: &mut Output) -> Option<()> {
    if let Some(id) = found.field("local-member-id") {
        out.speaker(&id)?;
    }
    out.detail(detail);
    Some(())
}
