//! Byzantine (lying) servers.
//!
//! A liar is an honest server inside a wrapper that alters its input and output, and that has its
//! key. So it behaves like any other server wherever it does not lie.
//! `tests/data/scenarios/lie_*.txt` shows the effect of each [`Trick`], and the evidence that it
//! leaves. [`forger`](super::forger) builds forged certificates. Because all lies are made here,
//! the server's own code contains none.
//!
//! To build two chains in one term, the wrapper runs a second copy of the server, its *twin*. Both
//! were elected by the same votes. One other server and half of the clients talk to the twin, which
//! has no disk and is discarded when the term ends. Among three servers, that is enough to commit
//! both chains. Whenever one copy mines a block with payments, the other mines an empty one.

use super::Node;
use super::forger::Forger;
use super::node::State;
use crate::action::Trick;
use raftbank_bank::bank::{Operation, Request, RequestId, Transaction};
use raftbank_bank::base::{Change, ClientId, Endpoint, Hash, Index, ServerId, Set, Term, Time};
use raftbank_bank::chain::{Block, BlockProof, Candidate, Miner};
use raftbank_bank::server::{Fact, MessageProof, Output, Packet, Server};
use raftbank_bank::sign::{Answer, BlockId, Signature, Text};
use raftbank_raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Message, Position, RequestVote,
    RequestVoteReply, Role, Round,
};

/// The number of nonces that a liar tries for a forged block before it gives up.
const ATTEMPTS_MAX: u64 = 1 << 18;

/// The number of extra blocks that a lying candidate claims to have.
const CLAIMED_BLOCKS: u64 = 100;

/// The wrapper that makes a machine's server lie. Without tricks it passes everything through.
#[derive(Clone, Debug, Default)]
pub(super) struct Liar {
    tricks: Set<Trick>,
    /// The second copy of the server, while it leads two chains.
    twin: Option<Box<Server>>,
    /// The latest term that a twin has heard of.
    twin_term: Term,
    forger: Forger,
    /// Messages to send in addition to the server's own.
    extra_sends: Vec<(Endpoint, Packet)>,
}

impl Node {
    /// Returns the server's Byzantine behaviours. An honest server has none.
    pub fn tricks(&self) -> &Set<Trick> {
        &self.liar.tricks
    }

    /// Adds a Byzantine behaviour, or removes all of them.
    pub(super) fn lie(&mut self, trick: Option<Trick>) {
        match trick {
            Some(trick) => _ = self.liar.tricks.insert(trick),
            None => self.liar = Liar::default(),
        }
    }

    /// Delivers a message to the server, or to its twin or wrapper if it lies.
    pub(super) fn receive(&mut self, from: Endpoint, packet: &Packet, now: Time) {
        let State::Up(server) = &mut self.state else { return };
        self.liar.keep_twin(server, now);
        self.liar.receive(server, from, packet, now);
    }

    /// Fires the due timers of the server and of its twin.
    pub(super) fn wake(&mut self, now: Time) {
        let State::Up(server) = &mut self.state else { return };
        self.liar.keep_twin(server, now);
        server.wake(now);
        if let Some(twin) = &mut self.liar.twin {
            twin.wake(now);
        }
    }

    /// Returns the time of the next timer, by the machine's own clock.
    pub(super) fn next_wake(&self) -> Option<Time> {
        let servers = [self.server(), self.liar.twin.as_deref()];
        servers.into_iter().flatten().filter_map(Server::next_wake).min()
    }

    /// Takes the server's output, altered if it lies.
    pub(super) fn take_output(&mut self, now: Time) -> Output {
        let State::Up(server) = &mut self.state else { return Output::default() };
        if self.liar.tricks.is_empty() {
            server.take_output()
        } else {
            self.liar.alter(server, now)
        }
    }
}

impl Liar {
    /// Resets everything but the tricks, when the server goes down.
    pub(super) fn go_down(&mut self) {
        *self = Self { tricks: std::mem::take(&mut self.tricks), ..Self::default() };
    }

    fn has_trick(&self, trick: Trick) -> bool {
        self.tricks.contains(&trick)
    }

    /// Whether the liar forges certificates. In runs from before [`Change::ForgedCertificates`], it
    /// only overstates its log.
    fn forges(&self, server: &Server) -> bool {
        self.has_trick(Trick::ClaimMore) && server.setup().rules.has(Change::ForgedCertificates)
    }

    /// Answers or swallows a message that a trick concerns, and delivers any other.
    fn receive(&mut self, server: &mut Server, from: Endpoint, packet: &Packet, now: Time) {
        // A forger keeps the signatures that it is sent, as material for its certificates.
        if let Endpoint::Server(sender) = from
            && self.forges(server)
        {
            self.extra_sends
                .extend(self.forger.collect(server, sender, packet).map(|forged| (from, forged)));
        }
        let is_payment =
            |request: &Request| matches!(request.operation, Operation::Transfer { .. });
        match (from, packet) {
            (Endpoint::Server(from), Packet::Raft(Message::RequestVote(request), proof))
                if self.has_trick(Trick::VoteForAll) =>
            {
                return self.vote(server, from, request, proof);
            }
            (Endpoint::Server(leader), Packet::Raft(Message::AppendEntries(append), proof))
                if self.has_trick(Trick::ForgetBlocks) =>
            {
                self.acknowledge(server, leader, append);
                // The real server gets only a heartbeat, so it knows the leader but stores nothing.
                let prev_log = Position::default();
                let heartbeat = AppendEntries { prev_log, entries: Vec::new(), ..*append };
                let packet = Packet::Raft(Message::AppendEntries(heartbeat), proof.clone());
                return server.receive(from, &packet, now);
            }
            (_, Packet::Request(request) | Packet::Relay { request, .. })
                if self.has_trick(Trick::IgnorePayments) && is_payment(request) =>
            {
                return;
            }
            _ => {}
        }

        // Each sender always talks to the same copy, and so sees one consistent leader.
        match &mut self.twin {
            Some(twin) if talks_to_twin(server.id(), from) => twin.receive(from, packet, now),
            _ => server.receive(from, packet, now),
        }
    }

    /// Grants a vote, regardless of earlier votes and of the candidate's log.
    fn vote(
        &mut self,
        server: &Server,
        candidate: ServerId,
        request: &RequestVote,
        proof: &MessageProof,
    ) {
        let RequestVote { term, pre_vote, .. } = *request;
        let proof = match proof {
            MessageProof::Vote(last, _) => MessageProof::Vote(
                *last,
                sign(server, &Text::Vote { term, candidate, last: *last }),
            ),
            _ => MessageProof::None,
        };
        let vote = RequestVoteReply { term, granted: true, pre_vote };
        let packet = Packet::Raft(Message::RequestVoteReply(vote), proof);
        self.extra_sends.push((Endpoint::Server(candidate), packet));
    }

    /// Acknowledges blocks as if they were on the disk.
    fn acknowledge(&mut self, server: &Server, leader: ServerId, append: &AppendEntries<Block>) {
        let AppendEntries { term, prev_log, entries, round, .. } = append;
        let match_index = Index(prev_log.index.0 + entries.len() as u64);
        let last = entries.last().map(Block::id).filter(|block| block.term == *term);
        let proof = last.map_or(MessageProof::None, |block| {
            let signature = sign(server, &Text::Answer(block));
            MessageProof::Answer(Answer { height: block.height, hash: block.hash, signature })
        });
        let outcome = AppendOutcome::Accepted { match_index };
        let reply = AppendEntriesReply { term: *term, outcome, round: *round };
        let packet = Packet::Raft(Message::AppendEntriesReply(reply), proof);
        self.extra_sends.push((Endpoint::Server(leader), packet));
    }

    /// Takes the server's output, and applies each trick to it.
    fn alter(&mut self, server: &mut Server, now: Time) -> Output {
        let mut output = server.take_output();
        let id = server.id();

        // Drop the honest messages that would give a lie away: those to the twin's follower, and
        // the real replies to appends.
        if self.twin.is_some() {
            let is_for_twin =
                |to: &Endpoint| matches!(to, Endpoint::Server(_)) && talks_to_twin(id, *to);
            output.sends.retain(|(to, _)| !is_for_twin(to));
        }
        if self.has_trick(Trick::ForgetBlocks) {
            let answers =
                |packet: &Packet| matches!(packet, Packet::Raft(Message::AppendEntriesReply(_), _));
            output.sends.retain(|(_, packet)| !answers(packet));
        }

        // Alter the vote requests that remain, and add the forged messages.
        if self.has_trick(Trick::ClaimMore) {
            output.sends.iter_mut().for_each(|(_, packet)| claim_more(server, packet));
        }
        if self.forges(server) {
            self.extra_sends.extend(self.forger.forge_for_output(server, &output));
        }
        let has_mined = output.facts.iter().any(|fact| matches!(fact, Fact::Mined { .. }));
        if has_mined && self.has_trick(Trick::InventPayments) {
            self.send_invented_block(server);
        }
        self.run_twin(server, starts_payments(&output), now);
        output.sends.append(&mut self.extra_sends);
        output
    }

    /// Creates or discards the twin, so that the server has one while it leads. The twin must exist
    /// before the server receives a payment, or both would mine the same block.
    fn keep_twin(&mut self, server: &Server, now: Time) {
        let leads = |server: &Server| server.raft().role() == Role::Leader;
        if !self.has_trick(Trick::TwoChains) || !leads(server) {
            self.twin = None;
            return;
        }
        let term = server.raft().term();

        // A twin that a later term has deposed is not replaced. Each new one would send the server's
        // held messages again, and each reply to those would depose another, in a growing flood.
        if let Some(twin) = &self.twin {
            self.twin_term = twin.raft().term();
        }
        if self.twin_term > term && server.setup().rules.has(Change::DeposedTwinStaysGone) {
            self.twin = None;
            return;
        }
        let is_of_term = |twin: &Server| twin.raft().term() == term && leads(twin);
        if !self.twin.as_deref().is_some_and(is_of_term) {
            // The twin has no disk, so all writes that it inherits count as durable (`u64::MAX`).
            self.twin.insert(Box::new(server.clone())).synced(u64::MAX, now);
        }
    }

    /// Runs the twin as a second leader. `mines_payments` says whether the real server has just
    /// started a block with payments.
    fn run_twin(&mut self, server: &mut Server, mines_payments: bool, now: Time) {
        self.keep_twin(server, now);
        let Some(twin) = &mut self.twin else { return };
        if mines_payments {
            twin.mine_empty(now);
        }

        // The twin has no disk, so its writes count as durable at once. That may release more
        // output.
        loop {
            let output = twin.take_output();
            if output.is_empty() {
                return;
            }
            if starts_payments(&output) {
                server.mine_empty(now);
            }
            let talks_to_it =
                |to: Endpoint| matches!(to, Endpoint::Client(_)) || talks_to_twin(server.id(), to);
            self.extra_sends.extend(output.sends.into_iter().filter(|(to, _)| talks_to_it(*to)));
            if let Some(last) = output.batches.last() {
                twin.synced(last.ticket, now);
            }
        }
    }

    /// Sends every server a block with an unrequested payment from the richest client.
    fn send_invented_block(&mut self, server: &Server) {
        let tip = server.tip();
        let term = server.raft().term();
        let Some(block) = invented_block(server) else { return };
        if tip.term() != term {
            return;
        }
        let append = AppendEntries {
            term,
            prev_log: Position { term, index: tip.height() },
            entries: vec![block],
            leader_commit: server.raft().commit(),
            round: Round(1),
        };
        let others = ServerId::first(server.setup().servers).filter(|other| *other != server.id());
        self.extra_sends.extend(others.map(|other| {
            let message = Message::AppendEntries(append.clone());
            (Endpoint::Server(other), Packet::Raft(message, MessageProof::None))
        }));
    }
}

/// Whether an output starts mining a block with payments.
fn starts_payments(output: &Output) -> bool {
    let began = |fact: &Fact| matches!(fact, Fact::MiningBegan { transactions: 1.., .. });
    output.facts.iter().any(began)
}

/// Whether an endpoint talks to the liar's twin instead of the liar.
fn talks_to_twin(liar: ServerId, other: Endpoint) -> bool {
    match other {
        // The twin's one follower is the second server, counted without the liar.
        Endpoint::Server(server) => server.number() - u8::from(server > liar) == 2,
        Endpoint::Client(client) => client.number().is_multiple_of(2),
    }
}

pub(super) fn sign(server: &Server, text: &Text) -> Signature {
    let keys = server.setup().keys.as_ref().expect("lying requires signatures");
    keys.signer(Endpoint::Server(server.id())).sign(text)
}

/// Returns the hash of the nonexistent last block that a liar claims to have.
pub(super) fn phantom_hash() -> Hash {
    Hash::of(b"a block that nobody has")
}

/// Mines a block immediately, or returns `None` if the difficulty is too high for that.
pub(super) fn mine(candidate: Candidate) -> Option<Block> {
    let mut miner = Miner::new(candidate);
    let found = miner.attempt(ATTEMPTS_MAX)?;
    Some(miner.into_block(found.nonce))
}

/// Alters a vote request to name a last block that does not exist. Other packets are unchanged.
fn claim_more(server: &Server, packet: &mut Packet) {
    let Packet::Raft(Message::RequestVote(request), proof) = packet else { return };
    let (term, candidate) = (request.term, server.id());
    request.last_log.term = request.last_log.term.max(server.raft().last_term());
    request.last_log.index.0 += CLAIMED_BLOCKS;
    let Position { term: last_term, index: height } = request.last_log;
    let last = BlockId { term: last_term, height, hash: phantom_hash() };
    if let MessageProof::Vote(..) = proof {
        *proof = MessageProof::Vote(last, sign(server, &Text::Vote { term, candidate, last }));
    }
}

/// Builds a block on this leader's tip that is valid except for the payer's signature. Returns
/// `None` if the difficulty is too high.
fn invented_block(server: &Server) -> Option<Block> {
    // The richest client pays all that it has, under its next unused request number.
    let (ledger, tip) = (server.pending_ledger(), server.tip());
    let (payer, amount) = ledger.balances().iter().max_by_key(|(_, balance)| **balance)?;
    let client = ClientId::new(payer.number())?;
    let to = *ledger.balances().keys().find(|account| *account != payer)?;
    let number = ledger.session(client).map_or(1, |session| session.first_unseen());
    let id = RequestId { client, seq: number };
    let payment = Transaction { id, lowest_unanswered: number, to, amount: (*amount).max(1) };
    let difficulty = server.setup().work.difficulty;
    let candidate = Candidate::build(tip, server.raft().term(), difficulty, &ledger, [payment]);
    let block = mine(candidate)?;

    // The liar lacks the payer's key, so it signs the payment with its own.
    let signature = sign(server, &Text::Block(block.id()));
    let forged = sign(server, &payment.text());
    Some(block.with_proof(BlockProof {
        leader: server.id(),
        signature,
        election: None,
        change: None,
        transfers: vec![forged],
    }))
}
