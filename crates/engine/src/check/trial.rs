//! Who lies, as far as signatures prove it. There is a trial only where servers sign.
//!
//! It hears every text that a server signs and sends, and promises four things, however many servers
//! lie, all of them included:
//!
//! - No honest server lets anybody pay who has not signed the payment.
//! - No honest server accepts a forged certificate ([`certificates`]).
//! - If honest servers commit blocks that contradict each other, some lie is proved by then, and a lie
//!   explains this very fork ([`forks`](super::forks)).
//! - No honest server is ever proved to lie.
//!
//! Who lies, the trial knows from the trace: whoever somebody made lie, or whose disk somebody edited
//! in a way that it cannot notice, since to forget is to lie. All the other promises are for honest servers, and judged as if all were.
//!
//! Only the last [`BLOCKS_KEPT`] heights stay in memory. What is forgotten can hide a liar, but convict
//! nobody.

use super::damage::Edits;
use super::forks::{Evidence, Forks};
use super::replica::Replica;
use super::{BLOCKS_KEPT, certificates};
use crate::action::ActionKind;
use crate::audit::{Conviction, Lie, Pair, Statements};
use crate::base::{Endpoint, Hash, Index, Map, ServerId, Set};
use crate::chain::Block;
use crate::raft::Message;
use crate::server::{Fact, MessageProof, Packet};
use crate::sign::{
    Answer, BlockId, CommitCertificate, ElectionCertificate, Signature, Text, Verifier,
};
use crate::trace::{Event, EventId, EventKind};
use std::sync::Arc;

/// How many blocks there are from one time that it forgets old ones to the next.
const FORGETS_EVERY: u64 = 64;

/// What signatures have proved so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Accountability {
    verifier: Verifier,
    liars: Set<ServerId>,
    /// Where servers can notice that they lost blocks.
    pub(super) edits: Option<Edits>,
    statements: Statements,
    forks: Forks,
    /// Of each liar, the first lie of each kind, and the event that proved it.
    lies: Map<(ServerId, Pair), (EventId, Conviction)>,
    /// The event that is being looked at.
    event: EventId,
    /// What honest servers have committed: at each height the first block, and whose it was.
    committed: Map<Index, (Hash, ServerId)>,
    /// The certificate that was heard last. Each is sent many times.
    last_heard: Option<Arc<CommitCertificate>>,
    /// How a promise was first broken.
    broken: Option<String>,
}

impl Accountability {
    /// On the chain whose signatures this verifier checks.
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
            last_heard: None,
            broken: None,
        }
    }

    /// Those who were made to lie, whether they are caught or not.
    pub fn liars(&self) -> &Set<ServerId> {
        &self.liars
    }

    /// The proved lies, each with the event that proved it: of each liar, the first of each kind.
    pub fn lies(&self) -> impl Iterator<Item = (EventId, &Lie)> {
        self.convictions().map(|(event, conviction)| (event, &conviction.lie))
    }

    /// The same, with the signatures as they were sent.
    #[doc(hidden)]
    pub fn convictions(&self) -> impl Iterator<Item = (EventId, &Conviction)> {
        self.lies.values().map(|(event, conviction)| (*event, conviction))
    }

    /// The first promise that was broken, and when.
    pub fn broken(&self) -> Option<&str> {
        self.broken.as_deref()
    }

    /// Looks at the next event.
    pub fn observe(&mut self, event: &Event) {
        self.event = event.id;
        if let EventKind::Server(_, fact) = &event.what {
            self.learn_blocks(fact);
        }
        self.liars.extend(self.edits.as_mut().and_then(|edits| edits.observe(&event.what)));
        let objection = match &event.what {
            EventKind::Acted(action) => {
                self.liars.extend(match action.kind() {
                    ActionKind::Lie { server, .. } => Some(server),
                    ActionKind::Edit { server, .. } | ActionKind::RepairStep { server, .. }
                        if self.edits.is_none() =>
                    {
                        Some(server)
                    }
                    _ => None,
                });
                None
            }
            EventKind::Sent(passage) => {
                let Endpoint::Server(from) = passage.from else { return };
                self.hear(from, passage.to, &passage.packet)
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
        self.object(event, objection);
    }

    /// Checks the certificates that a server has taken from another. `replica` is the server as it was
    /// before the fact. Without a liar there are no forgeries, and the work is saved.
    pub(super) fn check_certificates(&mut self, event: &Event, replica: &Replica, fact: &Fact) {
        let Replica { id, log, .. } = replica;
        if self.liars.is_empty() || self.liars.contains(id) || replica.leads() {
            return;
        }
        let objection = match fact {
            Fact::Appended(block) => certificates::block_flaw(&self.verifier, log, block)
                .map(|flaw| format!("{id} accepts {block}, although {flaw}")),
            Fact::SnapshotInstalled { checkpoint, .. } => {
                certificates::snapshot_flaw(&self.verifier, checkpoint)
                    .map(|flaw| format!("{id} installs {checkpoint}, although {flaw}"))
            }
            _ => None,
        };
        self.object(event, objection);
    }

    /// Notes the blocks that have entered a log.
    fn learn_blocks(&mut self, fact: &Fact) {
        match fact {
            Fact::Appended(block) => {
                self.forks.learn(block);
                let height = block.height().0;
                if height.is_multiple_of(FORGETS_EVERY) {
                    let oldest = Index(height.saturating_sub(BLOCKS_KEPT as u64));
                    self.statements.forget_below(oldest);
                    self.forks.forget_below(oldest);
                }
            }
            Fact::SnapshotInstalled { checkpoint, .. } => self.forks.learn(&checkpoint.block),
            Fact::Recovered { blocks, .. } => blocks.iter().for_each(|it| self.forks.learn(it)),
            _ => {}
        }
    }

    fn object(&mut self, event: &Event, objection: Option<String>) {
        if let (Some(objection), None) = (objection, &self.broken) {
            self.broken = Some(format!("at {} (event {}): {objection}", event.at, event.id.0));
        }
    }

    /// Hears all that is signed in a message.
    fn hear(&mut self, from: ServerId, to: Endpoint, packet: &Packet) -> Option<String> {
        let Packet::Raft(message, proof) = packet else { return None };
        let mut accused = None;
        if let Message::AppendEntries(append) = message {
            for block in &append.entries {
                accused = self.hear_block(block).or(accused);
            }
        }
        let heard = match (message, proof) {
            (Message::RequestVote(request), MessageProof::Vote(last, signature)) => {
                let text = Text::Vote { term: request.term, candidate: from, last: *last };
                self.add(from, text, signature)
            }
            (Message::RequestVoteReply(reply), MessageProof::Vote(last, signature)) => {
                let Endpoint::Server(candidate) = to else { return accused };
                let text = Text::Vote { term: reply.term, candidate, last: *last };
                self.add(from, text, signature)
            }
            (Message::AppendEntriesReply(reply), MessageProof::Answer(answer)) => {
                let Answer { height, hash, signature } = answer;
                let text = Text::Answer(BlockId { term: reply.term, height: *height, hash: *hash });
                self.add(from, text, signature)
            }
            (_, MessageProof::Commit(certificate)) => self.hear_commit(certificate),
            _ => None,
        };
        heard.or(accused)
    }

    fn hear_block(&mut self, block: &Block) -> Option<String> {
        if self.statements.knows(block.hash()) {
            return None;
        }
        self.statements.learn(block.hash(), block.height(), block.header().parent);
        let proof = block.proof()?;
        let made = self.add(proof.leader, Text::Block(block.id()), &proof.signature);
        let elected = proof.election.as_ref().and_then(|election| self.hear_election(election));
        let changed = proof.change.as_ref().and_then(|change| self.hear_commit(change));
        made.or(elected).or(changed)
    }

    fn hear_election(&mut self, election: &ElectionCertificate) -> Option<String> {
        let text = election.text();
        let mut accused = None;
        for (voter, signature) in &election.votes {
            accused = self.add(*voter, text, signature).or(accused);
        }
        let Some((maker, signature)) = &election.maker else { return accused };
        self.add(*maker, Text::Block(election.last), signature).or(accused)
    }

    fn hear_commit(&mut self, certificate: &Arc<CommitCertificate>) -> Option<String> {
        if self.last_heard.as_ref().is_some_and(|last| Arc::ptr_eq(last, certificate)) {
            return None;
        }
        self.last_heard = Some(certificate.clone());
        let mut accused = None;
        for (server, answer) in &certificate.answers {
            let text = Text::Answer(certificate.block(answer));
            accused = self.add(*server, text, &answer.signature).or(accused);
        }
        accused
    }

    /// Adds a text if the server has signed it. An objection follows if it convicts an honest server.
    fn add(&mut self, server: ServerId, text: Text, signature: &Signature) -> Option<String> {
        if !self.verifier.verify(Endpoint::Server(server), &text, signature) {
            return None;
        }
        let conviction = self.statements.add_signed(server, text, *signature)?;
        let lie = conviction.lie;
        self.forks.note_lie(&lie);
        self.lies.entry((server, lie.pair)).or_insert((self.event, conviction));
        (!self.liars.contains(&server)).then(|| format!("{server} is honest, yet {lie}"))
    }

    /// An honest server applies a block: everybody who pays in it must have signed that.
    fn unsigned(&self, server: ServerId, block: &Block) -> Option<String> {
        let signatures = block.proof().map_or([].as_slice(), |proof| proof.transfers.as_slice());
        let mut transactions = block.body().transactions.iter().enumerate();
        let unsigned = transactions.find(|(place, transaction)| {
            let payer = Endpoint::Client(transaction.id.client);
            let is_right = |it| self.verifier.verify(payer, &transaction.text(), it);
            !signatures.get(*place).is_some_and(is_right)
        });
        let (_, transaction) = unsigned?;
        Some(format!("{server} applies {block}, in which {} is not signed", transaction.id))
    }

    /// An honest server has committed a block. If another one has committed another there, a lie must
    /// explain it.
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
            _ if self.lies.is_empty() => "nobody is proved to lie",
            Some(false) => "no lie explains that",
            Some(true) | None => return None,
        };
        Some(format!(
            "{first} and {server} have committed different blocks at height {height}, and {why}"
        ))
    }
}
