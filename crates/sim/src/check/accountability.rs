//! The accountability check, which runs when signatures are enabled.
//!
//! It collects every statement that a server signs and sends, and checks four guarantees. They hold
//! however many servers are Byzantine, even all of them:
//!
//! - No honest server applies a payment that its payer has not signed.
//! - No honest server accepts a forged certificate, or sends one ([`certificates`]).
//! - If honest servers commit conflicting blocks, a lie is proven by then, and a lie explains this
//!   particular fork ([`forks`](super::forks)).
//! - No honest server is ever proven to lie.
//!
//! The trace tells which servers are Byzantine: those that the user made lie, and those whose disk
//! was edited in a way that they cannot detect, since undetected data loss is equivalent to lying.
//! All other invariants are checked as if every server were honest.
//!
//! Only the last [`BLOCKS_KEPT`] indexes stay in memory. Dropping older statements can hide a liar,
//! but cannot convict anyone.
//!
//! A proven lie *convicts* its signer.

use super::damage::Edits;
use super::forks::{Evidence, Forks};
use super::replica::Replica;
use super::{BLOCKS_KEPT, certificates};
use crate::action::Action;
use crate::trace::{Event, EventId, EventKind};
use raftbank_bank::audit::{Conviction, Lie, Pair, Statements};
use raftbank_bank::base::{Endpoint, Hash, Index, Map, ServerId, Set};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::order::Step;
use raftbank_bank::server::{Fact, MessageProof, Packet};
use raftbank_bank::sign::{
    Answer, BlockId, CommitCertificate, ElectionCertificate, Signature, Text, Verifier,
};
use raftbank_raft::Message;
use std::sync::Arc;

/// Interval in blocks at which old statements are dropped.
const PRUNE_INTERVAL: u64 = 64;

/// The accountability check: collects signed statements, and reports the lies that they prove.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Accountability {
    verifier: Verifier,
    liars: Set<ServerId>,
    /// Tracks disk edits, in runs where servers can detect lost blocks. In older runs it is `None`,
    /// and every server whose disk is edited counts as a liar.
    pub(super) edits: Option<Edits>,
    statements: Statements,
    forks: Forks,
    /// Each liar's first lie of each kind, with the event that proved it.
    lies: Map<(ServerId, Pair), (EventId, Conviction)>,
    /// The current event.
    event: EventId,
    /// For each index: the first block that an honest server committed there, and that server.
    committed: Map<Index, (Hash, ServerId)>,
    /// The last commit certificate seen, to skip its many retransmissions.
    last_certificate: Option<Arc<CommitCertificate>>,
    /// A description of the first violated guarantee.
    broken: Option<String>,
}

impl Accountability {
    /// Creates the check for the chain that `verifier` belongs to.
    pub fn new(verifier: Verifier) -> Self {
        Self {
            verifier,
            liars: Set::new(),
            edits: None,
            statements: Statements::default(),
            forks: Forks::default(),
            lies: Map::new(),
            event: EventId(0),
            committed: Map::new(),
            last_certificate: None,
            broken: None,
        }
    }

    /// Returns the servers that were made to lie, whether or not they were caught.
    pub fn liars(&self) -> &Set<ServerId> {
        &self.liars
    }

    /// Returns each liar's first proven lie of each kind, with the event that proved it.
    pub fn lies(&self) -> impl Iterator<Item = (EventId, &Lie)> {
        self.convictions().map(|(event, conviction)| (event, &conviction.lie))
    }

    /// Like [`Self::lies`], with the signatures as they were sent.
    pub fn convictions(&self) -> impl Iterator<Item = (EventId, &Conviction)> {
        self.lies.values().map(|(event, conviction)| (*event, conviction))
    }

    /// Returns a description of the first violated guarantee, with its time.
    pub fn broken(&self) -> Option<&str> {
        self.broken.as_deref()
    }

    /// Checks the next event.
    pub fn observe(&mut self, event: &Event) {
        self.event = event.id;
        if let EventKind::Server(_, fact) = &event.kind {
            self.learn_blocks(fact);
        }

        // Actions and disk edits tell who may lie. Every signed message is evidence, and what an
        // honest server applies or installs is held to the guarantees.
        self.liars.extend(self.edits.as_mut().and_then(|edits| edits.observe(&event.kind)));
        let violation = match &event.kind {
            EventKind::Acted(action) => {
                self.liars.extend(match **action {
                    Action::Lie { server, .. } => Some(server),
                    Action::Edit { server, .. } | Action::RepairStep { server, .. }
                        if self.edits.is_none() =>
                    {
                        Some(server)
                    }
                    _ => None,
                });
                // No other disk has reached the term of a reset. So a vote from there on was for the
                // server itself, has elected nobody, and is in no file that an audit could read.
                if let Action::RepairStep { server, order: Some(order) } = **action
                    && let Step::Reset(term, _) = order.step
                {
                    self.statements.forget_votes_from(server, term);
                }
                None
            }
            EventKind::Sent(envelope) => {
                let Endpoint::Server(from) = envelope.from else { return };
                self.record_message(from, envelope.to, &envelope.packet)
            }
            EventKind::Server(server, fact) if !self.liars.contains(server) => match fact {
                Fact::Applied { block, .. } => {
                    self.unsigned(*server, block).or_else(|| self.commits(*server, block))
                }
                Fact::SnapshotInstalled { checkpoint, .. } => {
                    self.commits(*server, &checkpoint.block)
                }
                _ => None,
            },
            _ => None,
        };
        self.record_violation(event, violation);
    }

    /// Checks the certificates that a server has accepted from another. `replica` is its state
    /// before `fact`. This is skipped while there is no liar to forge any.
    pub(super) fn check_certificates(&mut self, event: &Event, replica: &Replica, fact: &Fact) {
        let Replica { id, log, .. } = replica;
        if self.liars.is_empty() || self.liars.contains(id) || replica.leads() {
            return;
        }
        let violation = match fact {
            Fact::Appended(block) => certificates::block_flaw(&self.verifier, log, block)
                .map(|flaw| format!("{id} accepts {block}, although {flaw}")),
            Fact::SnapshotInstalled { checkpoint, .. } => {
                certificates::snapshot_flaw(&self.verifier, checkpoint)
                    .map(|flaw| format!("{id} installs {checkpoint}, although {flaw}"))
            }
            _ => None,
        };
        self.record_violation(event, violation);
    }

    /// Records the blocks that have entered a log.
    fn learn_blocks(&mut self, fact: &Fact) {
        match fact {
            Fact::Appended(block) => {
                self.forks.learn(block);
                let height = block.height().0;
                if height.is_multiple_of(PRUNE_INTERVAL) {
                    let oldest = Index(height.saturating_sub(BLOCKS_KEPT as u64));
                    self.statements.forget_below(oldest);
                    self.forks.forget_below(oldest);
                }
            }
            Fact::SnapshotInstalled { checkpoint, .. } => self.forks.learn(&checkpoint.block),
            Fact::Recovered { blocks, .. } => {
                blocks.iter().for_each(|block| self.forks.learn(block));
            }
            _ => {}
        }
    }

    /// Keeps a violation if it is the first.
    fn record_violation(&mut self, event: &Event, violation: Option<String>) {
        if let (Some(violation), None) = (violation, &self.broken) {
            self.broken = Some(format!("at {} (event {}): {violation}", event.at, event.id.0));
        }
    }

    /// Records all signed statements in a message.
    fn record_message(&mut self, from: ServerId, to: Endpoint, packet: &Packet) -> Option<String> {
        let Packet::Raft(message, proof) = packet else { return None };
        // Blocks carry their leader's signature, and may carry certificates.
        let mut violation = None;
        if let Message::AppendEntries(append) = message {
            for block in &append.entries {
                violation = self.record_block(block).or(violation);
            }
        }

        // The message's own signature is for a text that follows from its content.
        let from_proof = match (message, proof) {
            (Message::RequestVote(request), MessageProof::Vote(last, signature)) => {
                let text = Text::Vote { term: request.term, candidate: from, last: *last };
                self.add(from, text, signature)
            }
            (Message::RequestVoteReply(reply), MessageProof::Vote(last, signature)) => {
                let Endpoint::Server(candidate) = to else { return violation };
                let text = Text::Vote { term: reply.term, candidate, last: *last };
                self.add(from, text, signature)
            }
            (Message::AppendEntriesReply(reply), MessageProof::Answer(answer)) => {
                let Answer { height, hash, signature } = answer;
                let text = Text::Answer(BlockId { term: reply.term, height: *height, hash: *hash });
                self.add(from, text, signature)
            }
            (_, MessageProof::Commit(certificate)) => {
                let invalid = self.invalid_certificate(from, certificate);
                self.record_commit(certificate).or(invalid)
            }
            _ => None,
        };
        from_proof.or(violation)
    }

    /// Records the signatures that a block carries, the first time that it is seen.
    fn record_block(&mut self, block: &Block) -> Option<String> {
        if self.statements.knows(block.hash()) {
            return None;
        }
        self.statements.learn(block.hash(), block.height(), block.header().parent);
        let proof = block.proof()?;
        let made = self.add(proof.leader, Text::Block(block.id()), &proof.signature);
        let elected = proof.election.as_ref().and_then(|election| self.record_election(election));
        let changed = proof.change.as_ref().and_then(|change| self.record_commit(change));
        made.or(elected).or(changed)
    }

    fn record_election(&mut self, election: &ElectionCertificate) -> Option<String> {
        let text = election.text();
        let mut violation = None;
        for (voter, signature) in &election.votes {
            violation = self.add(*voter, text, signature).or(violation);
        }
        let Some((maker, signature)) = &election.maker else { return violation };
        self.add(*maker, Text::Block(election.last), signature).or(violation)
    }

    /// Checks the certificate that an honest leader sends. Its followers would refuse an invalid
    /// one, and commit nothing until the next.
    fn invalid_certificate(
        &self,
        leader: ServerId,
        certificate: &Arc<CommitCertificate>,
    ) -> Option<String> {
        if self.liars.contains(&leader) || self.is_recorded(certificate) {
            return None;
        }
        let signer = certificates::invalid_signer(&self.verifier, certificate)?;
        Some(format!("{leader} is honest, yet sends a certificate that {signer} has not signed"))
    }

    /// Whether this is the certificate that was recorded last. Every heartbeat repeats it.
    fn is_recorded(&self, certificate: &Arc<CommitCertificate>) -> bool {
        self.last_certificate.as_ref().is_some_and(|last| Arc::ptr_eq(last, certificate))
    }

    fn record_commit(&mut self, certificate: &Arc<CommitCertificate>) -> Option<String> {
        if self.is_recorded(certificate) {
            return None;
        }
        self.last_certificate = Some(certificate.clone());
        let mut violation = None;
        for (server, answer) in &certificate.answers {
            let text = Text::Answer(certificate.block(answer));
            violation = self.add(*server, text, &answer.signature).or(violation);
        }
        violation
    }

    /// Adds a statement if its signature is valid. Returns a violation if it convicts an honest
    /// server.
    fn add(&mut self, server: ServerId, text: Text, signature: &Signature) -> Option<String> {
        if !self.verifier.verify(Endpoint::Server(server), &text, signature) {
            return None;
        }
        let conviction = self.statements.add_signed(server, text, *signature)?;
        let lie = conviction.lie;
        self.forks.record_lie(&lie);
        self.lies.entry((server, lie.pair)).or_insert((self.event, conviction));
        (!self.liars.contains(&server)).then(|| format!("{server} is honest, yet {lie}"))
    }

    /// Checks that every transaction in a block that an honest server applies is signed by its
    /// payer.
    fn unsigned(&self, server: ServerId, block: &Block) -> Option<String> {
        let signatures = block.proof().map_or([].as_slice(), |proof| proof.transfers.as_slice());
        let mut transactions = block.body().transactions.iter().enumerate();
        let unsigned = transactions.find(|(position, transaction)| {
            let payer = Endpoint::Client(transaction.id.client);
            let is_valid = |signature| self.verifier.verify(payer, &transaction.text(), signature);
            !signatures.get(*position).is_some_and(is_valid)
        });
        let (_, transaction) = unsigned?;
        Some(format!("{server} applies {block}, in which {} is not signed", transaction.id))
    }

    /// Records an honest server's commit. If another honest server committed a different block at
    /// that index, a lie must explain it.
    fn commits(&mut self, server: ServerId, block: &Block) -> Option<String> {
        let height = block.height();
        let (hash, first) = *self.committed.entry(height).or_insert((block.hash(), server));
        while self.committed.len() > BLOCKS_KEPT {
            self.committed.pop_first();
        }
        if hash == block.hash() {
            return None;
        }
        let evidence = Evidence { statements: &self.statements, liars: &self.liars };
        let why = match self.forks.is_explained(height, [hash, block.hash()], evidence) {
            _ if self.lies.is_empty() => "no server is proven to have lied",
            Some(false) => "no lie explains that",
            // `None` means that the blocks back to the fork are unknown, so nothing is decided.
            Some(true) | None => return None,
        };
        Some(format!(
            "{first} and {server} have committed different blocks at index {height}, and {why}"
        ))
    }
}
