//! The binary encoding of events from which a run's seal is computed. It is used from engine
//! revision 3 on; older runs hash the text of their events.
//!
//! The encoding contains data and numeric codes, but no English, no Rust name and no `Debug` or
//! `Display` output, so events can be reworded freely. It is the same on 32-bit and 64-bit targets.
//!
//! | value | bytes |
//! |---|---|
//! | integer, id, term, index, time in µs | unsigned LEB128 |
//! | `bool` | 0 or 1 |
//! | hash | its 32 bytes |
//! | list, set, string, byte string | the length, then the elements or bytes |
//! | `Option` | 0, or 1 and the value |
//! | struct | its fields, in the order given below |
//! | enum | the variant's code given below, then its fields |
//!
//! No encoded event is a prefix of another, so events are hashed one after another without a
//! separator.
//!
//! # Caveats
//!
//! - The codes and field orders are part of a revision: changing one breaks its seals. A new
//!   variant takes an unused code.
//! - The `why` of a refused block, a refused snapshot or an unreadable disk is left out, because it
//!   is an English sentence. The block, snapshot or edit that caused it is in an earlier event, or
//!   in the run's initial disks.
//! - Signatures, certificates and receipts are left out, as in earlier revisions, except inside the
//!   bytes of a snapshot.

mod action;
mod packet;
#[cfg(test)]
mod tests;

use super::{DiskRecord, Envelope, Event, EventId, EventKind, StopReason};
use raftbank_bank::base::{
    AccountId, ClientId, Endpoint, Hash, Index, Membership, MessageId, ServerId, Set, Span, Term,
    Time,
};
use raftbank_bank::channel::DropReason;
use raftbank_bank::client::{self, Ignored};
use raftbank_bank::server::{Checkpoint, Fact};
use std::sync::Arc;

/// Appends the encoding of an event.
pub(super) fn write_event(out: &mut Vec<u8>, event: &Event) {
    let Event { id, at, cause, kind } = event;
    fields(out, &[id, at, cause, kind]);
}

/// A value that occurs in events. It is used through `dyn`, which keeps the page's download small.
trait Encode {
    fn encode(&self, out: &mut Vec<u8>);
}

fn fields(out: &mut Vec<u8>, fields: &[&dyn Encode]) {
    fields.iter().for_each(|field| field.encode(out));
}

#[inline(never)]
fn variant(out: &mut Vec<u8>, code: u8, values: &[&dyn Encode]) {
    code.encode(out);
    fields(out, values);
}

fn list<'a, T: Encode + 'a>(out: &mut Vec<u8>, elements: impl ExactSizeIterator<Item = &'a T>) {
    elements.len().encode(out);
    elements.for_each(|element| element.encode(out));
}

fn bytes(out: &mut Vec<u8>, bytes: &[u8]) {
    bytes.len().encode(out);
    out.extend_from_slice(bytes);
}

impl Encode for u64 {
    #[inline(never)]
    fn encode(&self, out: &mut Vec<u8>) {
        let mut rest = *self;
        while rest >= 0x80 {
            out.push(rest as u8 | 0x80);
            rest >>= 7;
        }
        out.push(rest as u8);
    }
}

/// Implements [`Encode`] for types that are one integer.
macro_rules! integers {
    ($($type:ty: |$value:ident| $integer:expr,)*) => {$(
        impl Encode for $type {
            fn encode(&self, out: &mut Vec<u8>) {
                let $value = *self;
                let integer: u64 = $integer;
                integer.encode(out);
            }
        }
    )*};
}

integers! {
    bool: |flag| flag.into(),
    u8: |number| number.into(),
    u32: |number| number.into(),
    usize: |number| number as u64,
    EventId: |id| id.0,
    MessageId: |id| id.0,
    ServerId: |id| id.number().into(),
    ClientId: |id| id.number().into(),
    AccountId: |id| id.number().into(),
    Term: |term| term.0,
    Index: |index| index.0,
    Time: |time| time.0,
    Span: |span| span.0,
    DropReason: |reason| match reason {
        DropReason::Cut => 0,
        DropReason::Partition => 1,
        DropReason::Loss => 2,
        DropReason::TargetDown => 3,
        DropReason::Backlog => 4,
        DropReason::Corrupted => 5,
        DropReason::Removed => 6,
    },
    Ignored: |reason| match reason {
        Ignored::NotOurs => 0,
        Ignored::NeverAsked => 1,
        Ignored::AlreadyAnswered => 2,
    },
}

impl Encode for Hash {
    fn encode(&self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.0);
    }
}

impl Encode for String {
    fn encode(&self, out: &mut Vec<u8>) {
        bytes(out, self.as_bytes());
    }
}

impl<T: Encode> Encode for Option<T> {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            None => variant(out, 0, &[]),
            Some(value) => variant(out, 1, &[value]),
        }
    }
}

impl<A: Encode, B: Encode> Encode for (A, B) {
    fn encode(&self, out: &mut Vec<u8>) {
        fields(out, &[&self.0, &self.1]);
    }
}

impl<T: Encode> Encode for Vec<T> {
    fn encode(&self, out: &mut Vec<u8>) {
        list(out, self.iter());
    }
}

impl<T: Encode> Encode for Arc<[T]> {
    fn encode(&self, out: &mut Vec<u8>) {
        list(out, self.iter());
    }
}

impl<T: Encode + Ord> Encode for Set<T> {
    fn encode(&self, out: &mut Vec<u8>) {
        list(out, self.iter());
    }
}

impl Encode for Endpoint {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::Server(server) => variant(out, 0, &[server]),
            Self::Client(client) => variant(out, 1, &[client]),
        }
    }
}

impl Encode for Membership {
    fn encode(&self, out: &mut Vec<u8>) {
        fields(out, &[self.voters(), self.outgoing(), self.learners()]);
    }
}

impl Encode for EventKind {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::Acted(action) => variant(out, 0, &[&**action]),
            Self::Sent(envelope) => variant(out, 1, &[envelope]),
            Self::Duplicated(envelope) => variant(out, 2, &[envelope]),
            Self::Arrived(envelope) => variant(out, 3, &[envelope]),
            Self::Tampered(envelope) => variant(out, 4, &[envelope]),
            Self::Dropped(envelope, reason) => variant(out, 5, &[envelope, reason]),
            Self::Timer(owner) => variant(out, 6, &[owner]),
            Self::Server(server, fact) => variant(out, 7, &[server, fact]),
            Self::Client(client, event) => variant(out, 8, &[client, event]),
            Self::Persisted(server, writes) => variant(out, 9, &[server, writes]),
            Self::Crashed { server, kept, lost } => variant(out, 10, &[server, kept, lost]),
            Self::Stopped(server, reason) => variant(out, 11, &[server, reason]),
        }
    }
}

impl Encode for Envelope {
    fn encode(&self, out: &mut Vec<u8>) {
        let Self { message, from, to, packet } = self;
        fields(out, &[message, from, to, &**packet]);
    }
}

impl Encode for DiskRecord {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::State { term, vote, committed } => variant(out, 0, &[term, vote, committed]),
            Self::Block { height, term, hash } => variant(out, 1, &[height, term, hash]),
            Self::Removed(index) => variant(out, 2, &[index]),
            Self::Snapshot { height, term, hash } => variant(out, 3, &[height, term, hash]),
            Self::Other => variant(out, 4, &[]),
        }
    }
}

impl Encode for StopReason {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::DiskFull { key: None } => variant(out, 0, &[]),
            Self::DiskFull { key: Some(key) } => variant(out, 1, &[key]),
            Self::Unreadable(error) => variant(out, 2, &[&error.key]),
            Self::Planned => variant(out, 3, &[]),
        }
    }
}

impl Encode for Arc<Checkpoint> {
    fn encode(&self, out: &mut Vec<u8>) {
        fields(out, &[&self.block, &self.ledger.state_root(), &self.membership]);
    }
}

impl Encode for Fact {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::Recovered { term, vote, snapshot, blocks } => {
                variant(out, 0, &[term, vote, snapshot, blocks]);
            }
            Self::EnteredTerm(term) => variant(out, 1, &[term]),
            Self::BecameFollower(term, leader) => variant(out, 2, &[term, leader]),
            Self::BecamePreCandidate(term) => variant(out, 3, &[term]),
            Self::BecameCandidate(term) => variant(out, 4, &[term]),
            Self::BecameLeader(term) => variant(out, 5, &[term]),
            Self::Voted(term, candidate) => variant(out, 6, &[term, candidate]),
            Self::MiningBegan { height, transactions } => variant(out, 7, &[height, transactions]),
            Self::Mined { block, attempts } => variant(out, 8, &[block, attempts]),
            Self::MiningDropped { height, attempts } => variant(out, 9, &[height, attempts]),
            Self::Truncated(from) => variant(out, 10, &[from]),
            Self::Appended(block) => variant(out, 11, &[block]),
            Self::BlockRefused { from, height, why: _ } => variant(out, 12, &[from, height]),
            Self::SnapshotTaken(checkpoint) => variant(out, 13, &[checkpoint]),
            Self::SnapshotInstalled { from, checkpoint } => variant(out, 14, &[from, checkpoint]),
            Self::SnapshotRefused { from, height, why: _ } => variant(out, 15, &[from, height]),
            Self::MembershipChanged(membership) => variant(out, 16, &[membership]),
            Self::TransferBegan(to) => variant(out, 17, &[to]),
            Self::TransferGivenUp(to) => variant(out, 18, &[to]),
            Self::Committed(index) => variant(out, 19, &[index]),
            Self::Applied { block, balances } => variant(out, 20, &[block, balances]),
            Self::Queued(request) => variant(out, 21, &[request]),
            Self::Relayed(id, leader) => variant(out, 22, &[id, leader]),
            Self::Held(id) => variant(out, 23, &[id]),
            Self::Replied(reply) => variant(out, 24, &[reply]),
        }
    }
}

impl Encode for client::Event {
    fn encode(&self, out: &mut Vec<u8>) {
        match self {
            Self::Submitted { request, to } => variant(out, 0, &[request, to]),
            Self::Resent { id, attempt, to } => variant(out, 1, &[id, attempt, to]),
            Self::Busy { id, from, resend_at } => variant(out, 2, &[id, from, resend_at]),
            Self::Answered { id, from, verdict, attempts } => {
                variant(out, 3, &[id, from, verdict, attempts]);
            }
            Self::Ignored { id, from, reason } => variant(out, 4, &[id, from, reason]),
        }
    }
}
