//! The text of events as release 0.2.0 printed it. In runs of engine revisions 0 to 2, the seal is
//! a hash of this text.
//!
//! Never reword anything here. This copy has its own trait instead of `Display`, so that rewording a
//! live message cannot break a released seal.
//!
//! # Caveats
//!
//! Three events carry a finished sentence in a `why: String`: a refused block, a refused snapshot and
//! an unreadable disk. It is hashed as it is, so the messages that end up there stay frozen where they
//! are defined: those of `BlockError`, `Inadmissible`, `RecordError` and `CertificateError`, of the
//! server's verification and recovery, and of parsing stored data. Only a nested [`Invalid`] is mapped
//! back to its old text.

mod action;
mod packet;

use crate::trace::{Envelope, Event, EventKind, StopReason};
use packet::FullBlock;
use raftbank_bank::bank::Invalid;
use raftbank_bank::base::{
    AccountId, ClientId, Endpoint, Hash, Index, Membership, ServerId, Term, Time,
};
use raftbank_bank::channel::DropReason;
use raftbank_bank::client::{self, Ignored};
use raftbank_bank::server::{Checkpoint, Fact};
use std::io::Write;

/// Appends an event's line: its id, its cause's id or 0, its time and its description.
pub(crate) fn write_event(out: &mut Vec<u8>, event: &Event) {
    let cause = event.cause.map_or(0, |cause| cause.0);
    put(out, "{} {} {} {}\n", &[&event.id.0, &cause, &event.at, &event.kind]);
}

/// A value with a frozen text.
trait Frozen {
    fn write(&self, out: &mut Vec<u8>);
}

/// Appends `template`, with each `{}` replaced by the next value.
#[inline(never)]
fn put(out: &mut Vec<u8>, template: &str, values: &[&dyn Frozen]) {
    assert_eq!(template.matches("{}").count(), values.len(), "{template}");
    let mut rest = template.as_bytes();
    for value in values {
        let gap = rest.iter().position(|byte| *byte == b'{').expect("each value has a gap");
        out.extend_from_slice(&rest[..gap]);
        value.write(out);
        rest = &rest[gap + 2..];
    }
    out.extend_from_slice(rest);
}

/// Appends standard-library formatting of numbers and strings.
fn put_formatted(out: &mut Vec<u8>, arguments: std::fmt::Arguments<'_>) {
    out.write_fmt(arguments).expect("writing to a Vec cannot fail");
}

fn join<T: Frozen>(out: &mut Vec<u8>, items: impl IntoIterator<Item = T>, separator: &str) {
    for (position, element) in items.into_iter().enumerate() {
        put(out, "{}{}", &[&if position == 0 { "" } else { separator }, &element]);
    }
}

impl Frozen for &str {
    fn write(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(self.as_bytes());
    }
}

impl Frozen for u64 {
    fn write(&self, out: &mut Vec<u8>) {
        put_formatted(out, format_args!("{self}"));
    }
}

impl Frozen for usize {
    fn write(&self, out: &mut Vec<u8>) {
        (*self as u64).write(out);
    }
}

impl Frozen for Term {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
    }
}

impl Frozen for Index {
    fn write(&self, out: &mut Vec<u8>) {
        self.0.write(out);
    }
}

impl Frozen for Time {
    fn write(&self, out: &mut Vec<u8>) {
        put_formatted(out, format_args!("{}.{:03}ms", self.0 / 1000, self.0 % 1000));
    }
}

/// Writes the first four bytes.
impl Frozen for Hash {
    fn write(&self, out: &mut Vec<u8>) {
        self.0[..4].iter().for_each(|byte| put_formatted(out, format_args!("{byte:02x}")));
    }
}

impl Frozen for ServerId {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "S{}", &[&u64::from(self.number())]);
    }
}

impl Frozen for AccountId {
    fn write(&self, out: &mut Vec<u8>) {
        // The names are ids in stored data, so they cannot change.
        self.name().write(out);
    }
}

impl Frozen for ClientId {
    fn write(&self, out: &mut Vec<u8>) {
        self.account().write(out);
    }
}

impl Frozen for Endpoint {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Server(server) => server.write(out),
            Self::Client(client) => client.write(out),
        }
    }
}

impl Frozen for Membership {
    fn write(&self, out: &mut Vec<u8>) {
        let sets =
            [("", self.voters()), (" and ", self.outgoing()), (" learners ", self.learners())];
        for (label, servers) in sets.into_iter().filter(|(_, servers)| !servers.is_empty()) {
            label.write(out);
            join(out, servers.iter().copied(), "-");
        }
    }
}

/// A number with its noun: `1 attempt`, `2 attempts`.
struct Count(u64, &'static str);

impl Frozen for Count {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, if self.0 == 1 { "{} {}" } else { "{} {}s" }, &[&self.0, &self.1]);
    }
}

/// The sentence in an event's `why`.
struct Why<'a>(&'a str);

impl Frozen for Why<'_> {
    fn write(&self, out: &mut Vec<u8>) {
        use Invalid::*;
        // If the sentence ends in the current wording of an `Invalid`, the frozen wording replaces
        // it.
        let reasons =
            [UnknownSender, UnknownReceiver, ToOneself, ZeroAmount, AboveSupply, OutsideWindow];
        let restored = self.0.split_once(" cannot stand there: ").and_then(|(start, live)| {
            Some((start, reasons.into_iter().find(|reason| reason.to_string() == live)?))
        });
        match restored {
            Some((start, reason)) => put(out, "{} cannot stand there: {}", &[&start, &reason]),
            None => self.0.write(out),
        }
    }
}

impl Frozen for EventKind {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Acted(action) => put(out, "action: {}", &[&**action]),
            Self::Sent(envelope) => put(out, "{}: sent", &[envelope]),
            Self::Duplicated(envelope) => put(out, "{}: duplicated", &[envelope]),
            Self::Arrived(envelope) => put(out, "{}: arrived", &[envelope]),
            Self::Tampered(envelope) => put(out, "{}: altered by somebody on the way", &[envelope]),
            Self::Dropped(envelope, reason) => put(out, "{}: dropped, {}", &[envelope, reason]),
            Self::Timer(owner) => put(out, "{} timer", &[owner]),
            Self::Server(server, fact) => put(out, "{} {}", &[server, fact]),
            Self::Client(client, event) => put(out, "{} {}", &[client, event]),
            Self::Persisted(server, writes) => {
                put(out, "{} persisted {} writes", &[server, &writes.len()]);
            }
            Self::Crashed { server, kept, lost } => {
                let template = "{} crashed; of its unsynced writes {} kept, {} lost";
                put(out, template, &[server, &kept.len(), lost]);
            }
            Self::Stopped(server, reason) => put(out, "{} stopped: {}", &[server, reason]),
        }
    }
}

impl Frozen for Envelope {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "m{} {}→{} {}", &[&self.message.0, &self.from, &self.to, &*self.packet]);
    }
}

impl Frozen for DropReason {
    fn write(&self, out: &mut Vec<u8>) {
        let text = match self {
            Self::Cut => "the link is cut",
            Self::Partition => "a partition lies between",
            Self::Loss => "lost by chance",
            Self::TargetDown => "the target is down",
            Self::Backlog => "the target stands still, and its buffer is full",
            Self::Corrupted => "corrupted on its way",
            Self::Removed => "removed by hand",
        };
        text.write(out);
    }
}

impl Frozen for StopReason {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::DiskFull { key } => {
                let key = key.as_deref().unwrap_or("the next write");
                put(out, "disk full: no room for '{}'", &[&key]);
            }
            Self::Unreadable(error) => {
                let template = "disk unreadable: '{}' cannot be read: {}";
                put(out, template, &[&error.key.as_str(), &Why(&error.why)]);
            }
            Self::Planned => "as planned".write(out),
        }
    }
}

impl Frozen for Checkpoint {
    fn write(&self, out: &mut Vec<u8>) {
        put(out, "a snapshot of height {}, {}", &[&self.block.height(), &self.block.hash()]);
    }
}

impl Frozen for Fact {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Recovered { term, snapshot, blocks, .. } => {
                put(out, "recovered: term {}, {} blocks", &[term, &blocks.len()]);
                if let Some(checkpoint) = snapshot {
                    put(out, " after {}", &[&**checkpoint]);
                }
            }
            Self::EnteredTerm(term) => put(out, "entered term {}", &[term]),
            Self::BecameFollower(term, Some(leader)) => {
                put(out, "follows {} in term {}", &[leader, term]);
            }
            Self::BecameFollower(term, None) => put(out, "became follower in term {}", &[term]),
            Self::BecamePreCandidate(term) => {
                put(out, "asks in term {} whether it could win an election", &[term]);
            }
            Self::BecameCandidate(term) => put(out, "became candidate in term {}", &[term]),
            Self::BecameLeader(term) => put(out, "became leader of term {}", &[term]),
            Self::Voted(term, candidate) => put(out, "voted for {} in term {}", &[candidate, term]),
            Self::MiningBegan { height, transactions } => {
                let transactions = Count(*transactions as u64, "transaction");
                put(out, "began to mine block {} with {}", &[height, &transactions]);
            }
            Self::Mined { block, attempts } => {
                put(out, "mined {} in {}", &[&FullBlock(block), &Count(*attempts, "attempt")]);
            }
            Self::MiningDropped { height, attempts } => {
                let attempts = Count(*attempts, "attempt");
                put(out, "gave up mining block {} after {}", &[height, &attempts]);
            }
            Self::Truncated(from) => put(out, "dropped its blocks from {} on", &[from]),
            Self::Appended(block) => put(out, "appended {}", &[&FullBlock(block)]),
            Self::BlockRefused { from, height, why } => {
                put(out, "refused block {} from {}: {}", &[height, from, &Why(why)]);
            }
            Self::SnapshotTaken(checkpoint) => put(out, "took {}", &[&**checkpoint]),
            Self::SnapshotInstalled { from, checkpoint } => {
                put(out, "installed {} from {}", &[&**checkpoint, from]);
            }
            Self::SnapshotRefused { from, height, why } => {
                let template = "refused a snapshot of height {} from {}: {}";
                put(out, template, &[height, from, &Why(why)]);
            }
            Self::MembershipChanged(members) => put(out, "goes by the members {}", &[members]),
            Self::TransferBegan(to) => put(out, "hands its leadership over to {}", &[to]),
            Self::TransferGivenUp(to) => {
                put(out, "keeps its leadership: {} has not taken it over in time", &[to]);
            }
            Self::Committed(index) => put(out, "knows blocks up to {} as committed", &[index]),
            Self::Applied { block, balances } => {
                put(out, "applied block {}:", &[&block.height()]);
                for (account, balance) in balances.iter() {
                    put(out, " {} {}", &[account, balance]);
                }
            }
            Self::Queued(request) => put(out, "queued {}", &[request]),
            Self::Relayed(id, leader) => put(out, "passed {} on to {}", &[id, leader]),
            Self::Held(id) => put(out, "holds {} until it knows a leader", &[id]),
            Self::Replied(reply) => put(out, "answered {}", &[reply]),
        }
    }
}

impl Frozen for client::Event {
    fn write(&self, out: &mut Vec<u8>) {
        match self {
            Self::Submitted { request, to } => put(out, "submitted {} to {}", &[request, to]),
            Self::Resent { id, attempt, to } => {
                put(out, "sent {} to {}, attempt {}", &[id, to, &u64::from(*attempt)]);
            }
            Self::Busy { id, from, resend_at } => {
                let template = "heard that {} is too busy for {}, asks again at {}";
                put(out, template, &[from, id, resend_at]);
            }
            Self::Answered { id, from, verdict, attempts } => {
                let attempts = Count(u64::from(*attempts), "attempt");
                let template = "has the answer to {} from {} after {}: {}";
                put(out, template, &[id, from, &attempts, verdict]);
            }
            Self::Ignored { id, from, reason } => {
                let reason = match reason {
                    Ignored::NotOurs => "it answers another client's request",
                    Ignored::NeverAsked => "no request has that number",
                    Ignored::AlreadyAnswered => "the request was answered before",
                };
                put(out, "ignored an answer to {} from {}: {}", &[id, from, &reason]);
            }
        }
    }
}
