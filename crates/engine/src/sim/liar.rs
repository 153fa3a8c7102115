//! Servers that lie.
//!
//! A liar is an honest server whose owner alters what it hears and says, and who has its key. So all
//! that it does not lie about, it does as any other server. What each [`Trick`] does to others, and
//! what remains of it as proof, shows in `tests/data/scenarios/lie_*.txt`. Forged certificates are
//! made in [`forger`](super::forger).
//!
//! To make two chains in one term, the owner runs the server twice. Both were elected by the same votes.
//! One other server and half of the clients hear from its twin, which has no disk and is gone when the
//! term is over. Among three servers, that is enough for two chains that are both committed. Whenever one
//! of the two makes a block with payments, the other makes an empty one.

use super::Node;
use super::forger::Forger;
use super::node::State;
use crate::action::Trick;
use crate::bank::{Operation, Request, RequestId, Transaction};
use crate::base::{Change, ClientId, Endpoint, Hash, Index, ServerId, Set, Time};
use crate::chain::{Block, BlockProof, Candidate, Miner};
use crate::raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, Message, Position, RequestVote,
    RequestVoteReply, Role, Round,
};
use crate::server::{Fact, MessageProof, Output, Packet, Server};
use crate::sign::{Answer, BlockId, Signature, Text};

/// How many nonces a liar tries for a block that nobody will take.
const ATTEMPTS_MAX: u64 = 1 << 18;

/// By how many blocks it claims to have more.
const CLAIMED: u64 = 100;

/// What the owner of a machine does to its server.
#[derive(Clone, Debug, Default)]
pub(super) struct Liar {
    tricks: Set<Trick>,
    /// The server once more, while it leads.
    twin: Option<Box<Server>>,
    forger: Forger,
    /// What it says beside its server.
    says: Vec<(Endpoint, Packet)>,
}

impl Node {
    /// How its server lies.
    pub fn tricks(&self) -> &Set<Trick> {
        &self.liar.tricks
    }

    /// Begins to lie in one more way, or lies no more.
    pub(super) fn lie(&mut self, trick: Option<Trick>) {
        match trick {
            Some(trick) => _ = self.liar.tricks.insert(trick),
            None => self.liar = Liar::default(),
        }
    }

    /// Hands a message to the server, or to whoever hears it instead.
    pub(super) fn receive(&mut self, from: Endpoint, packet: &Packet, now: Time) {
        let State::Up(server) = &mut self.state else { return };
        self.liar.keep_twin(server, now);
        self.liar.receive(server, from, packet, now);
    }

    /// Does what is due.
    pub(super) fn wake(&mut self, now: Time) {
        let State::Up(server) = &mut self.state else { return };
        self.liar.keep_twin(server, now);
        server.wake(now);
        if let Some(twin) = &mut self.liar.twin {
            twin.wake(now);
        }
    }

    /// When it wants to be woken, by its own clock.
    pub(super) fn next_wake(&self) -> Option<Time> {
        let servers = [self.server(), self.liar.twin.as_deref()];
        servers.into_iter().flatten().filter_map(Server::next_wake).min()
    }

    /// What the server wants done, as far as its owner lets it.
    pub(super) fn take_output(&mut self, now: Time) -> Output {
        let State::Up(server) = &mut self.state else { return Output::default() };
        match self.liar.tricks.is_empty() {
            true => server.take_output(),
            false => self.liar.alter(server, now),
        }
    }
}

impl Liar {
    /// The life of its server has ended.
    pub fn end_life(&mut self) {
        *self = Self { tricks: std::mem::take(&mut self.tricks), ..Self::default() };
    }

    fn does(&self, trick: Trick) -> bool {
        self.tricks.contains(&trick)
    }

    fn forges(&self, server: &Server) -> bool {
        self.does(Trick::ClaimMore) && server.setup().rules.has(Change::ForgedCertificates)
    }

    fn receive(&mut self, server: &mut Server, from: Endpoint, packet: &Packet, now: Time) {
        if let Endpoint::Server(sender) = from
            && self.forges(server)
        {
            self.says.extend(self.forger.hear(server, sender, packet).map(|forged| (from, forged)));
        }
        let is_payment =
            |request: &Request| matches!(request.operation, Operation::Transfer { .. });
        match (from, packet) {
            (Endpoint::Server(from), Packet::Raft(Message::RequestVote(request), proof))
                if self.does(Trick::VoteForAll) =>
            {
                return self.vote(server, from, request, proof);
            }
            (Endpoint::Server(leader), Packet::Raft(Message::AppendEntries(append), proof))
                if self.does(Trick::ForgetBlocks) =>
            {
                self.answer(server, leader, append);
                // Its server hears that there is a leader, and no more.
                let (prev_log, entries) = (Position::default(), Vec::new());
                let heartbeat = AppendEntries { prev_log, entries, ..*append };
                let packet = Packet::Raft(Message::AppendEntries(heartbeat), proof.clone());
                return server.receive(from, &packet, now);
            }
            (_, Packet::Request(request) | Packet::Relay { request, .. })
                if self.does(Trick::IgnorePayments) && is_payment(request) =>
            {
                return;
            }
            _ => {}
        }
        match &mut self.twin {
            Some(twin) if hears_twin(server.id(), from) => twin.receive(from, packet, now),
            _ => server.receive(from, packet, now),
        }
    }

    /// Votes for somebody, whatever was said before.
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
        self.says.push((Endpoint::Server(candidate), packet));
    }

    /// Answers for blocks as if they were on the disk.
    fn answer(&mut self, server: &Server, leader: ServerId, append: &AppendEntries<Block>) {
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
        self.says.push((Endpoint::Server(leader), packet));
    }

    fn alter(&mut self, server: &mut Server, now: Time) -> Output {
        let mut output = server.take_output();
        let id = server.id();
        if self.twin.is_some() {
            let is_for_twin =
                |to: &Endpoint| matches!(to, Endpoint::Server(_)) && hears_twin(id, *to);
            output.sends.retain(|(to, _)| !is_for_twin(to));
        }
        if self.does(Trick::ForgetBlocks) {
            let answers =
                |packet: &Packet| matches!(packet, Packet::Raft(Message::AppendEntriesReply(_), _));
            output.sends.retain(|(_, packet)| !answers(packet));
        }
        if self.does(Trick::ClaimMore) {
            output.sends.iter_mut().for_each(|(_, packet)| claim_more(server, packet));
        }
        if self.forges(server) {
            self.says.extend(self.forger.accompany(server, &output));
        }
        let has_mined = output.facts.iter().any(|fact| matches!(fact, Fact::Mined { .. }));
        if has_mined && self.does(Trick::InventPayments) {
            self.invent(server);
        }
        self.lead_twice(server, pays(&output), now);
        output.sends.append(&mut self.says);
        output
    }

    /// Sees to it that the server has a twin while it leads. Both must be there before they hear of a
    /// payment, or they would make the same block.
    fn keep_twin(&mut self, server: &Server, now: Time) {
        let leads = |server: &Server| server.raft().role() == Role::Leader;
        if !self.does(Trick::TwoChains) || !leads(server) {
            self.twin = None;
            return;
        }
        let term = server.raft().term();
        let is_of_term = |twin: &Server| twin.raft().term() == term && leads(twin);
        if !self.twin.as_deref().is_some_and(is_of_term) {
            self.twin.insert(Box::new(server.clone())).synced(u64::MAX, now);
        }
    }

    /// Lets the twin lead beside the server. `pays` tells whether that one begins a block with payments.
    fn lead_twice(&mut self, server: &mut Server, pays: bool, now: Time) {
        self.keep_twin(server, now);
        let Some(twin) = &mut self.twin else { return };
        if pays {
            twin.mine_empty(now);
        }
        loop {
            let output = twin.take_output();
            if output.is_empty() {
                return;
            }
            if self::pays(&output) {
                server.mine_empty(now);
            }
            let is_heard =
                |to: Endpoint| matches!(to, Endpoint::Client(_)) || hears_twin(server.id(), to);
            self.says.extend(output.sends.into_iter().filter(|(to, _)| is_heard(*to)));
            if let Some(last) = output.batches.last() {
                twin.synced(last.ticket, now);
            }
        }
    }

    /// Sends everybody a block in which the richest client pays another, and never asked to.
    fn invent(&mut self, server: &Server) {
        let (tip, term) = (server.tip(), server.raft().term());
        let Some(block) = invented(server).filter(|_| tip.term() == term) else { return };
        let append = AppendEntries {
            term,
            prev_log: Position { term, index: tip.height() },
            entries: vec![block],
            leader_commit: server.raft().commit(),
            round: Round(1),
        };
        let others = ServerId::first(server.setup().servers).filter(|other| *other != server.id());
        self.says.extend(others.map(|other| {
            let message = Message::AppendEntries(append.clone());
            (Endpoint::Server(other), Packet::Raft(message, MessageProof::None))
        }));
    }
}

/// Whether a server begins a block with payments.
fn pays(output: &Output) -> bool {
    let began = |fact: &Fact| matches!(fact, Fact::MiningBegan { transactions: 1.., .. });
    output.facts.iter().any(began)
}

/// Whether one of the others hears from a liar's twin, and not from the liar.
fn hears_twin(liar: ServerId, other: Endpoint) -> bool {
    match other {
        Endpoint::Server(server) => server.number() - u8::from(server > liar) == 2,
        Endpoint::Client(client) => client.number().is_multiple_of(2),
    }
}

pub(super) fn sign(server: &Server, text: &Text) -> Signature {
    let keys = server.setup().keys.as_ref().expect("only who signs can lie");
    keys.signer(Endpoint::Server(server.id())).sign(text)
}

/// The hash of the last block that a liar claims to have.
pub(super) fn phantom_hash() -> Hash {
    Hash::of(b"a block that nobody has")
}

/// Mines a block at once, unless the work is too hard.
pub(super) fn mine(candidate: Candidate) -> Option<Block> {
    let mut miner = Miner::new(candidate);
    let found = miner.attempt(ATTEMPTS_MAX)?;
    Some(miner.into_block(found.nonce))
}

/// If this asks for votes: names a last block that does not exist.
fn claim_more(server: &Server, packet: &mut Packet) {
    let Packet::Raft(Message::RequestVote(request), proof) = packet else { return };
    let (term, candidate) = (request.term, server.id());
    request.last_log.term = request.last_log.term.max(server.raft().last_term());
    request.last_log.index.0 += CLAIMED;
    let Position { term: last_term, index: height } = request.last_log;
    let last = BlockId { term: last_term, height, hash: phantom_hash() };
    if let MessageProof::Vote(..) = proof {
        *proof = MessageProof::Vote(last, sign(server, &Text::Vote { term, candidate, last }));
    }
}

/// A block on the tip of this leader, with all that it needs but the payer's signature. If the work is
/// too hard, there is none.
fn invented(server: &Server) -> Option<Block> {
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
