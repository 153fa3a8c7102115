//! Tests of the two seal encodings, on a sample that contains every variant of every event.
//!
//! Each field of the sample is drawn from a [`Sampler`], which can change exactly one of them.

use super::write_event;
use crate::action::{Action, Chaos, LoadRate, Trick};
use crate::trace::{DiskRecord, Envelope, Event, EventId, EventKind, RunDigest, StopReason};
use expect_test::expect;
use raftbank_bank::bank::{
    Invalid, Ledger, Operation, Outcome, Refusal, Reply, Request, RequestId, Transaction, Verdict,
};
use raftbank_bank::base::{
    AccountId, ClientId, Endpoint, Hash, Index, Membership, MessageId, Revision, ServerId, Span,
    Term, Time,
};
use raftbank_bank::chain::{self, Block, BlockError, Body, Header};
use raftbank_bank::channel::{DropReason, Groups, LinkSettings, Settings};
use raftbank_bank::client::{self, Ignored};
use raftbank_bank::disk::order::Order;
use raftbank_bank::server::{Checkpoint, Fact, Packet, Unreadable};
use raftbank_raft::{self as raft, AppendOutcome, Incarnation, Message, Position, ReadId, Round};
use std::cell::Cell;
use std::collections::BTreeSet;
use std::sync::Arc;

#[test]
fn changing_any_field_changes_the_digest() {
    let original = Sampler::default();
    let mut digests = BTreeSet::from([digest(Revision(3), &original.events())]);
    for field in 0..original.drawn.get() {
        let changed = Sampler { changed: Some(field), ..Sampler::default() };
        assert!(digests.insert(digest(Revision(3), &changed.events())), "field {field}");
    }
}

#[test]
fn no_event_is_encoded_as_a_prefix_of_another() {
    let encoded: Vec<_> = Sampler::default().kinds().into_iter().map(encode).collect();
    for (position, one) in encoded.iter().enumerate() {
        let matches = encoded.iter().filter(|other| other.starts_with(one));
        assert_eq!(matches.count(), 1, "event {position}");
    }
}

#[test]
fn the_wording_of_an_error_is_not_encoded() {
    let sample = Sampler::default();
    let (from, height) = (sample.server(), sample.index());
    let encode_errors = |why: &str| {
        let unreadable = Unreadable { key: "state".into(), why: why.into() };
        [
            EventKind::Server(from, Fact::BlockRefused { from, height, why: why.into() }),
            EventKind::Server(from, Fact::SnapshotRefused { from, height, why: why.into() }),
            EventKind::Stopped(from, StopReason::Unreadable(unreadable)),
        ]
        .map(encode)
    };
    assert_eq!(encode_errors("one wording"), encode_errors("another"));
}

#[test]
fn the_bytes_follow_the_documented_format() {
    let vote = Fact::Voted(Term(1 << 32), ServerId::new(3).unwrap());
    let kind = EventKind::Server(ServerId::new(2).unwrap(), vote);
    let mut bytes = Vec::new();
    write_event(
        &mut bytes,
        &Event { id: EventId(5), at: Time(300), cause: Some(EventId(4)), kind },
    );
    assert_eq!(bytes, [5, 0xac, 0x02, 1, 4, 7, 2, 6, 0x80, 0x80, 0x80, 0x80, 0x10, 3]);
}

/// These digests change only with the sample. Any other change breaks the seals of that revision.
#[test]
fn both_encodings_are_pinned() {
    let events = Sampler::default().events();
    expect!["febc075d154f696e4383c66ff469aea016016217694d6eda824a3ec01a9c5da1"]
        .assert_eq(&digest(Revision(2), &events).to_string());
    expect!["8c3af728fabfe40dfbf8170ba5567af16139a1ebad3d3f37baf087b085589366"]
        .assert_eq(&digest(Revision(3), &events).to_string());
}

fn digest(revision: Revision, events: &[Event]) -> Hash {
    let mut digest = RunDigest::for_revision(revision);
    events.iter().for_each(|event| digest.add(event));
    digest.finish()
}

fn encode(kind: EventKind) -> Vec<u8> {
    let mut bytes = Vec::new();
    write_event(&mut bytes, &Event { id: EventId(1), at: Time(0), cause: None, kind });
    bytes
}

/// A source of field values. Each draw is 1, except the draw numbered `changed`, which is 2.
#[derive(Default)]
struct Sampler {
    drawn: Cell<usize>,
    changed: Option<usize>,
}

impl Sampler {
    fn number<T: From<u8>>(&self) -> T {
        let field = self.drawn.replace(self.drawn.get() + 1);
        T::from(if self.changed == Some(field) { 2 } else { 1 })
    }

    fn flag(&self) -> bool {
        self.number::<u8>() == 1
    }

    fn optional<T>(&self, value: T) -> Option<T> {
        self.flag().then_some(value)
    }

    fn term(&self) -> Term {
        Term(self.number())
    }

    fn index(&self) -> Index {
        Index(self.number())
    }

    fn span(&self) -> Span {
        Span(self.number::<u64>() * 500)
    }

    fn hash(&self) -> Hash {
        Hash([self.number(); 32])
    }

    fn key(&self) -> String {
        format!("block/{}", self.number::<u8>())
    }

    fn server(&self) -> ServerId {
        ServerId::new(self.number()).unwrap()
    }

    fn client(&self) -> ClientId {
        ClientId::new(self.number()).unwrap()
    }

    fn account(&self) -> AccountId {
        self.client().account()
    }

    fn endpoint(&self) -> Endpoint {
        let number = self.number();
        if self.flag() {
            Endpoint::Server(ServerId::new(number).unwrap())
        } else {
            Endpoint::Client(ClientId::new(number).unwrap())
        }
    }

    fn position(&self) -> Position {
        Position { index: self.index(), term: self.term() }
    }

    fn membership(&self) -> Membership {
        let server = |offset: u8| ServerId::new(offset + self.number::<u8>()).unwrap();
        let learners = [server(4)].into_iter().collect();
        let target = Membership::new([server(2), server(6)].into_iter().collect(), learners);
        Membership::of([server(0)]).joint_with(&target.unwrap())
    }

    fn id(&self) -> RequestId {
        RequestId { client: self.client(), seq: self.number() }
    }

    fn transfer(&self) -> Operation {
        Operation::Transfer { to: self.account(), amount: self.number() }
    }

    fn request(&self, operation: Operation) -> Request {
        Request { id: self.id(), lowest_unanswered: self.number(), operation, signature: None }
    }

    fn refusal(&self) -> Refusal {
        Refusal::InsufficientFunds { balance: self.number() }
    }

    fn block(&self) -> Block {
        let transaction = || Transaction {
            id: self.id(),
            lowest_unanswered: self.number(),
            to: self.account(),
            amount: self.number(),
        };
        let body = Body {
            transactions: vec![transaction(), transaction()],
            outcomes: vec![Outcome::Applied, Outcome::Refused(self.refusal())],
            state_root: self.hash(),
            membership: self.optional(Membership::of([self.server()])),
        };
        let genesis = *chain::genesis(&ledger(1)).header();
        let (height, term, nonce) = (self.index(), self.term(), self.number());
        Block::seal(Header { height, term, nonce, ..genesis }, body)
    }

    fn checkpoint(&self) -> Arc<Checkpoint> {
        let (block, ledger, membership) = (self.block(), ledger(self.number()), self.membership());
        Arc::new(Checkpoint { block, ledger, membership, proof: None })
    }

    fn records(&self) -> Arc<[DiskRecord]> {
        let (vote, committed) =
            (self.optional(self.server()), self.optional((self.index(), self.hash())));
        Arc::new([
            DiskRecord::State { term: self.term(), vote, committed },
            DiskRecord::Block { height: self.index(), term: self.term(), hash: self.hash() },
            DiskRecord::Removed(self.index()),
            DiskRecord::Snapshot { height: self.index(), term: self.term(), hash: self.hash() },
            DiskRecord::Other,
        ])
    }

    fn actions(&self) -> Vec<Action> {
        let server = || self.server();
        let message = || MessageId(self.number());
        let s9 = Endpoint::Server(ServerId::new(9).unwrap());
        let heidi = Endpoint::Client(ClientId::new(8).unwrap());
        let link =
            LinkSettings { delay_min: self.span(), delay_max: self.span(), loss: self.number() };
        let network = |corruption| Action::Network {
            settings: Settings {
                delay_min: self.span(),
                delay_max: Span::secs(self.number()),
                loss: self.number::<u32>() * 100_000,
                duplication: self.number(),
                corruption,
            },
        };
        let (client, operation, via) = (self.client(), self.transfer(), self.optional(server()));
        let mut actions = vec![
            Action::Crash { server: server() },
            Action::Restart { server: server() },
            Action::Isolate { server: server() },
            Action::Partition {
                groups: Groups::new([vec![self.endpoint()], vec![s9, heidi]]).unwrap(),
            },
            Action::Heal,
            Action::Unite,
            Action::Cut { from: self.endpoint(), to: self.endpoint() },
            Action::Mend { from: self.endpoint(), to: self.endpoint() },
            Action::Submit { client, operation, via },
            Action::Submit { client: self.client(), operation: Operation::Balance, via: None },
            network(0),
            network(self.number()),
            Action::Link { from: self.endpoint(), to: self.endpoint(), settings: Some(link) },
            Action::Link { from: s9, to: heidi, settings: None },
            Action::Tamper { from: server(), to: server() },
            Action::Pause { server: server() },
            Action::Resume { server: server() },
            Action::Clock { server: server(), rate: self.number() },
            Action::Members { membership: self.membership() },
            Action::TransferLeadership { to: server() },
            Action::Stop { server: server() },
            Action::Snapshot { server: server() },
            Action::Drop { message: message() },
            Action::Delay { message: message(), by: Span::ms(self.number()) },
            Action::Duplicate { message: message() },
            Action::Nudge { server: server() },
            Action::Edit { server: server(), key: self.key(), value: self.optional(self.key()) },
            Action::Edit { server: server(), key: "a \"key\"\n".into(), value: None },
            Action::RepairStep { server: server(), order: Order::parse("salvage") },
            Action::Repair { server: server() },
            Action::Load { rate: LoadRate::OFF },
            Action::Load { rate: LoadRate(self.number::<u32>() * 500) },
            Action::FillDisk { server: server() },
            Action::Lie { server: server(), trick: None },
        ];
        actions.extend(Chaos::ALL.map(|strength| Action::Chaos { strength }));
        actions
            .extend(Trick::ALL.map(|trick| Action::Lie { server: server(), trick: Some(trick) }));
        actions
    }

    fn raft_messages(&self) -> Vec<Message<Block>> {
        let round = || Round(self.number());
        let append = |entries| {
            let (term, prev_log, leader_commit) = (self.term(), self.position(), self.index());
            let append =
                raft::AppendEntries { term, prev_log, entries, leader_commit, round: round() };
            Message::AppendEntries(append)
        };
        let append_reply = |outcome| {
            let reply = raft::AppendEntriesReply { term: self.term(), outcome, round: round() };
            Message::AppendEntriesReply(reply)
        };
        vec![
            Message::RequestVote(raft::RequestVote {
                term: self.term(),
                last_log: self.position(),
                pre_vote: self.flag(),
                transfer: self.flag(),
            }),
            Message::RequestVoteReply(raft::RequestVoteReply {
                term: self.term(),
                granted: self.flag(),
                pre_vote: self.flag(),
            }),
            append(vec![]),
            append(vec![self.block()]),
            append_reply(AppendOutcome::Accepted { match_index: self.index() }),
            append_reply(AppendOutcome::Rejected {
                prev_index: self.index(),
                last_match: self.position(),
            }),
            append_reply(AppendOutcome::Stale),
            Message::InstallSnapshot(raft::InstallSnapshot {
                term: self.term(),
                last: self.position(),
                membership: self.membership(),
                total: self.number(),
                offset: self.number(),
                data: Arc::new([self.number()]),
                round: round(),
            }),
            Message::InstallSnapshotReply(raft::InstallSnapshotReply {
                term: self.term(),
                last: self.position(),
                received: self.number(),
                round: round(),
            }),
            Message::TimeoutNow(raft::TimeoutNow { term: self.term() }),
            Message::ReadIndex(raft::ReadIndex {
                term: self.term(),
                id: ReadId(self.number()),
                incarnation: Incarnation(self.number()),
            }),
            Message::ReadIndexReply(raft::ReadIndexReply {
                term: self.term(),
                id: ReadId(self.number()),
                incarnation: Incarnation(self.number()),
                index: self.index(),
            }),
        ]
    }

    fn packets(&self) -> Vec<Packet> {
        let verdicts = [
            Verdict::Committed { height: self.index() },
            Verdict::Refused { height: self.index(), refusal: self.refusal() },
            Verdict::Balance {
                committed: self.number(),
                pending: self.number(),
                height: self.index(),
            },
            Verdict::Stale { lowest_accepted: self.number() },
            Verdict::Busy,
        ];
        let verdicts =
            verdicts.into_iter().chain(INVALID.map(|reason| Verdict::Invalid { reason }));
        let replies = verdicts.map(|verdict| Packet::Reply(Reply { id: self.id(), verdict }, None));
        let messages = self.raft_messages().into_iter();
        let requests = [
            Packet::Request(self.request(self.transfer())),
            Packet::Relay { request: self.request(Operation::Balance), hops: self.number() },
        ];
        let messages = messages.map(|message| Packet::Raft(message, Default::default()));
        messages.chain(requests).chain(replies).collect()
    }

    fn facts(&self) -> Vec<Fact> {
        let reason = raftbank_bank::bank::Inadmissible::Invalid(Invalid::AboveSupply);
        let why = BlockError::Inadmissible { position: 0, reason }.to_string();
        vec![
            Fact::Recovered {
                term: self.term(),
                vote: self.optional(self.server()),
                snapshot: self.optional(self.checkpoint()),
                blocks: Arc::new([self.block()]),
            },
            Fact::EnteredTerm(self.term()),
            Fact::BecameFollower(self.term(), Some(self.server())),
            Fact::BecameFollower(self.term(), None),
            Fact::BecamePreCandidate(self.term()),
            Fact::BecameCandidate(self.term()),
            Fact::BecameLeader(self.term()),
            Fact::Voted(self.term(), self.server()),
            Fact::MiningBegan { height: self.index(), transactions: self.number() },
            Fact::Mined { block: self.block(), attempts: self.number() },
            Fact::MiningDropped { height: self.index(), attempts: self.number() },
            Fact::Truncated(self.index()),
            Fact::Appended(self.block()),
            Fact::BlockRefused { from: self.server(), height: self.index(), why },
            Fact::SnapshotTaken(self.checkpoint()),
            Fact::SnapshotInstalled { from: self.server(), checkpoint: self.checkpoint() },
            Fact::SnapshotRefused { from: self.server(), height: self.index(), why: "why".into() },
            Fact::MembershipChanged(self.membership()),
            Fact::TransferBegan(self.server()),
            Fact::TransferGivenUp(self.server()),
            Fact::Committed(self.index()),
            Fact::Applied {
                block: self.block(),
                balances: Arc::new([(self.account(), self.number())]),
            },
            Fact::Queued(self.request(self.transfer())),
            Fact::Relayed(self.id(), self.server()),
            Fact::Held(self.id()),
            Fact::Replied(Reply {
                id: self.id(),
                verdict: Verdict::Stale { lowest_accepted: self.number() },
            }),
        ]
    }

    fn client_events(&self) -> Vec<client::Event> {
        use client::Event::{Answered, Busy, Resent, Submitted};
        let ignored =
            |reason| client::Event::Ignored { id: self.id(), from: self.server(), reason };
        let verdict = Verdict::Committed { height: self.index() };
        vec![
            Submitted { request: self.request(self.transfer()), to: self.server() },
            Resent { id: self.id(), attempt: self.number(), to: self.server() },
            Busy { id: self.id(), from: self.server(), resend_at: Time(self.number()) },
            Answered { id: self.id(), from: self.server(), verdict, attempts: self.number() },
            ignored(Ignored::NotOurs),
            ignored(Ignored::NeverAsked),
            ignored(Ignored::AlreadyAnswered),
        ]
    }

    fn kinds(&self) -> Vec<EventKind> {
        let envelope = |packet| Envelope {
            message: MessageId(self.number()),
            from: self.endpoint(),
            to: self.endpoint(),
            packet: Arc::new(packet),
        };
        let request = || envelope(Packet::Request(self.request(Operation::Balance)));
        let stopped = |reason| EventKind::Stopped(self.server(), reason);
        let mut kinds = vec![
            EventKind::Duplicated(request()),
            EventKind::Arrived(request()),
            EventKind::Tampered(request()),
            EventKind::Timer(self.endpoint()),
            EventKind::Persisted(self.server(), self.records()),
            EventKind::Crashed { server: self.server(), kept: self.records(), lost: self.number() },
            stopped(StopReason::DiskFull { key: Some(self.key()) }),
            stopped(StopReason::DiskFull { key: None }),
            stopped(StopReason::Unreadable(Unreadable { key: self.key(), why: "why".into() })),
            stopped(StopReason::Planned),
        ];
        kinds.extend(DropReason::ALL.map(|reason| EventKind::Dropped(request(), reason)));
        kinds.extend(self.actions().into_iter().map(|action| EventKind::Acted(action.into())));
        kinds.extend(self.packets().into_iter().map(|packet| EventKind::Sent(envelope(packet))));
        kinds.extend(self.facts().into_iter().map(|fact| EventKind::Server(self.server(), fact)));
        let client_events = self.client_events().into_iter();
        kinds.extend(client_events.map(|event| EventKind::Client(self.client(), event)));
        kinds
    }

    fn events(&self) -> Vec<Event> {
        let (id, at) = (EventId(self.number()), Time(self.number()));
        let cause = self.optional(EventId(self.number()));
        self.kinds().into_iter().map(|kind| Event { id, at, cause, kind }).collect()
    }
}

const INVALID: [Invalid; 6] = [
    Invalid::UnknownSender,
    Invalid::UnknownReceiver,
    Invalid::ToOneself,
    Invalid::ZeroAmount,
    Invalid::AboveSupply,
    Invalid::OutsideWindow,
];

fn ledger(balance: u64) -> Ledger {
    Ledger::open(&AccountId::first(1).map(|account| (account, balance)).collect()).unwrap()
}
