//! Recognizes the rare [`Situation`]s in the events of a run of the swarm (randomized testing). The
//! parent module describes each situation in a sentence.
//!
//! The [`Observer`] follows each server through the trace ([`ServerState`]). At each event it tests
//! the situations that the event could complete, and marks those that have occurred. It only counts
//! coverage, and never fails a run.

use super::Situation::{self, *};
use super::server_state::ServerState;
use crate::action::Action;
use crate::sim::World;
use crate::trace::{DiskRecord, Envelope, Event, EventKind};
use raftbank_bank::bank::{Operation, Reply, RequestId, Verdict};
use raftbank_bank::base::reached_by_quorum;
use raftbank_bank::base::{
    ClientId, Endpoint, Index, Map, Membership, MessageId, ServerId, Set, Term,
};
use raftbank_bank::chain::Block;
use raftbank_bank::channel::DropReason;
use raftbank_bank::client;
use raftbank_bank::disk::order::Step;
use raftbank_bank::server::{Fact, MessageProof, Packet};
use raftbank_bank::sign::CommitCertificate;
use raftbank_raft::{AppendOutcome, Message};

/// Collects the situations of one seed, before and after its simulated page reload.
#[derive(Clone, Debug, Default)]
pub(in crate::sim::swarm) struct Observer {
    reached: Set<Situation>,
    servers: Map<ServerId, ServerState>,
    /// The highest index that any server has committed.
    committed: Index,
    /// The latest term in which a leader has committed.
    commit_term: Term,
    /// The term of the latest election.
    leader_term: Term,
    /// The membership that the administrator asked for, with the leader's term at that time. It is
    /// kept until a block has it.
    requested: Option<(Membership, Term)>,
    under_repair: Set<ServerId>,
    /// The clients that were restarted without their latest record.
    without_record: Set<ClientId>,
    /// The clients with an uncommitted payment on some disk at that restart.
    with_uncommitted_payment: Set<ClientId>,
    /// The blocks that were written by hand, each as its server and index, until a repair.
    forged: Set<(ServerId, Index)>,
    last_sent: Option<MessageId>,
    /// The balance check that arrived last.
    last_read: Option<RequestId>,
    /// The server that has just truncated its log, until its next event.
    truncated: Option<ServerId>,
}

impl Observer {
    pub(crate) fn new(world: &World) -> Self {
        let state = ServerState::new(&world.setup().membership);
        let servers = world.nodes().map(|(id, _)| (id, state.clone())).collect();
        Self { servers, ..Self::default() }
    }

    pub(crate) fn reached(&self) -> &Set<Situation> {
        &self.reached
    }

    /// Records that a client's record is lost in the coming reload, which no event shows.
    pub(crate) fn loses_record(&mut self, client: ClientId) {
        self.without_record.insert(client);
        self.with_uncommitted_payment.remove(&client);
    }

    pub(crate) fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Server(id, fact) => {
                self.observe_fact(*id, fact);
                self.server(*id).update(fact);
            }
            EventKind::Client(client, client::Event::Submitted { request, .. }) => {
                let pays = request.operation != Operation::Balance;
                if pays && self.without_record.remove(client) {
                    self.mark(PaymentWithoutRecord, true);
                    let is_uncommitted = self.with_uncommitted_payment.contains(client);
                    self.mark(UncommittedPaymentWithoutRecord, is_uncommitted);
                }
            }
            EventKind::Acted(action) => self.observe_action(action, event.cause.is_some()),
            EventKind::Sent(envelope) => self.observe_sent(envelope),
            EventKind::Duplicated(envelope) => self.last_sent = Some(envelope.message),
            EventKind::Arrived(envelope) => self.observe_arrival(envelope),
            EventKind::Dropped(envelope, DropReason::Cut | DropReason::Partition) => {
                // A message that is dropped right after its sending was never in flight.
                self.mark(CutInFlight, self.last_sent != Some(envelope.message));
            }
            EventKind::Persisted(id, writes) => self.observe_writes(*id, writes),
            EventKind::Crashed { server, kept, lost } => {
                self.mark(TornBatch, !kept.is_empty() && *lost > 0);
                self.mark(CrashBetweenChunks, self.servers[server].has_chunks);
                self.observe_writes(*server, kept);
                self.server(*server).stop();
            }
            EventKind::Stopped(id, _) => self.server(*id).stop(),
            _ => {}
        }
    }

    /// Looks at a server's event, before it is applied to that server's state.
    fn observe_fact(&mut self, id: ServerId, fact: &Fact) {
        let has_truncated = self.truncated.take() == Some(id);
        let server = &self.servers[&id];
        let members = server.membership();
        match fact {
            Fact::Recovered { blocks, .. } => {
                self.mark(RestartBehindCommit, server.saved_commit < server.commit);
                let uncommitted = blocks.iter().filter(|block| block.height() > self.committed);
                let payments = uncommitted.flat_map(Block::receipts);
                self.with_uncommitted_payment.extend(payments.map(|(paid, _)| paid.id.client));
            }
            Fact::BecameLeader(term) => {
                self.mark(ElectionUnderJointMembership, members.is_joint());
                self.mark(ElectionDuringRepair, !self.under_repair.is_empty());
                self.leader_term = *term;
            }
            // A log that ends below what its server has acknowledged has lost blocks.
            Fact::Voted(..) => self.mark(VoteByRecordedEnd, server.last < server.acknowledged),
            Fact::Mined { block, .. } => self.observe_mined(id, block),
            Fact::Truncated(from) => {
                self.mark(MembershipOverwritten, server.changes_membership_from(*from));
                self.truncated = Some(id);
            }
            Fact::BlockRefused { height, .. } => {
                self.mark(OtherBlockAtKnownIndex, *height <= server.last);
            }
            Fact::SnapshotInstalled { checkpoint, .. } => {
                let is_signed_in_chunks = checkpoint.proof.is_some() && server.has_chunks;
                self.mark(SnapshotChangesMembership, checkpoint.membership != *members);
                self.mark(SignedSnapshotInChunks, is_signed_in_chunks);
                self.mark(SnapshotOverConflictingLog, has_truncated);
            }
            Fact::Committed(height) => self.observe_commit(id, *height),
            Fact::Queued(_) => self.mark(PaymentAtReplacedLeader, self.is_replaced(id)),
            Fact::Held(_) => {
                // A spare was never a member, so it does not count.
                let was_member = server.last > Index::ZERO;
                self.mark(RequestAtRemovedServer, was_member && !members.contains(id));
            }
            Fact::Relayed(request, _) => {
                // Only a server that has lost blocks relays a balance check. Others answer it.
                self.mark(ReadAtDamagedServer, self.last_read == Some(*request));
            }
            Fact::Replied(Reply { verdict, .. }) => match verdict {
                Verdict::Committed { height } | Verdict::Refused { height, .. } => {
                    self.mark(RetryMeetsSnapshot, *height < server.base);
                }
                Verdict::Balance { .. } => {
                    self.mark(ReadAtLearner, members.learners().contains(&id));
                }
                Verdict::Busy => self.mark(FullQueue, true),
                Verdict::Invalid { .. } | Verdict::Stale { .. } => {}
            },
            _ => {}
        }
    }

    fn observe_mined(&mut self, leader: ServerId, block: &Block) {
        let Some(members) = &block.body().membership else { return };
        self.mark(MembersBesideTransfers, !block.body().transactions.is_empty());
        self.mark(LeaderRemovesItself, !members.is_voter(leader));

        // Compare the block with what the administrator asked for.
        let Some((requested, term)) = self.requested.clone() else { return };
        let target = members.settled();
        if target == requested {
            self.mark(MembershipRequestRetried, block.term() > term);
            self.requested = None;
        } else if target.all().all(|server| requested.contains(server)) {
            // The block may have the requested members, but with a requested voter as a learner.
            let is_staged = |server: &ServerId| requested.is_voter(*server);
            let has_all = requested.all().all(|server| target.contains(server));
            let has_staged = target.learners().iter().any(is_staged);
            self.mark(DamagedVoterBecomesLearner, has_all && has_staged);
        }
    }

    fn observe_commit(&mut self, id: ServerId, height: Index) {
        let before = self.committed;
        self.committed = before.max(height);
        let server = &self.servers[&id];
        let Some((term, inherited_end)) = server.leadership else { return };
        let members = server.membership();
        let is_behind = |voter: &ServerId| self.servers[voter].last < height;
        let lags =
            members.is_joint() && members.voters().difference(members.outgoing()).any(is_behind);
        self.mark(JointCommitWithLaggingVoter, lags);
        // `inherited_end` is where the leader's log ended when it was elected.
        self.mark(EarlierTermCommitted, before < inherited_end);
        self.commit_term = self.commit_term.max(term);
    }

    /// Looks at an action. One with a cause comes from a retry, a repair, load or chaos.
    fn observe_action(&mut self, action: &Action, has_cause: bool) {
        match *action {
            Action::Members { ref membership } if !has_cause => {
                self.requested = Some((membership.clone(), self.leader_term));
            }
            Action::RepairStep { server, order } => {
                let step = order.map(|order| order.step).filter(|step| *step != Step::Cancelled);
                match step {
                    Some(_) => self.under_repair.insert(server),
                    None => self.under_repair.remove(&server),
                };
                if let Some(Step::Reset(..)) = step {
                    self.mark(RepairWipesDisk, true);
                    self.server(server).acknowledged = Index::ZERO;
                }
            }
            Action::Edit { .. } => self.forged.extend(DiskRecord::forged_block(action)),
            Action::Repair { server } => self.forged.retain(|(id, _)| *id != server),
            Action::Lie { server, trick: Some(_) } => {
                self.mark(LeaderLies, self.servers[&server].leadership.is_some());
            }
            _ => {}
        }
    }

    fn observe_sent(&mut self, envelope: &Envelope) {
        self.last_sent = Some(envelope.message);
        let (Endpoint::Server(from), Packet::Raft(message, proof)) =
            (envelope.from, &*envelope.packet)
        else {
            return;
        };
        if let Message::AppendEntriesReply(reply) = message
            && let AppendOutcome::Accepted { match_index } = reply.outcome
        {
            // The log may have been truncated while the reply waited for the disk.
            let server = self.server(from);
            server.acknowledged = server.acknowledged.max(match_index.min(server.last));
        }
        if let MessageProof::Commit(certificate) = proof {
            self.mark(CertificateAheadOfLeader, proves_more(certificate, &self.servers[&from]));
        }
    }

    fn observe_arrival(&mut self, envelope: &Envelope) {
        let Endpoint::Server(to) = envelope.to else { return };
        let is_read = match &*envelope.packet {
            Packet::Request(request) | Packet::Relay { request, .. } => {
                self.last_read = (request.operation == Operation::Balance).then_some(request.id);
                self.last_read.is_some()
            }
            Packet::Raft(Message::InstallSnapshot(chunk), _) => {
                let is_part = (chunk.data.len() as u64) < chunk.total;
                let is_forged = self.forged.contains(&(to, chunk.last.index));
                self.mark(SnapshotAtForgedBlock, is_forged);
                let server = self.server(to);
                server.has_chunks = is_part && chunk.last.index > server.last;
                false
            }
            Packet::Raft(Message::RequestVote(_), _) => {
                let server = &self.servers[&to];
                let is_voter = matches!(envelope.from, Endpoint::Server(from) if server.membership().is_voter(from));
                self.mark(RemovedServerCampaigns, server.leadership.is_some() && !is_voter);
                false
            }
            Packet::Raft(message, _) => matches!(message, Message::ReadIndex(_)),
            Packet::Reply(..) => false,
        };
        self.mark(ReadDuringHandover, is_read && self.servers[&to].is_handing_over);
        self.mark(ReadAtReplacedLeader, is_read && self.is_replaced(to));
    }

    fn observe_writes(&mut self, id: ServerId, writes: &[DiskRecord]) {
        let server = self.server(id);
        for write in writes {
            if let DiskRecord::State { committed: Some((height, _)), .. }
            | DiskRecord::Snapshot { height, .. } = write
            {
                server.saved_commit = server.saved_commit.max(*height);
            }
        }
    }

    /// Returns whether a server leads, although the leader of a later term has committed.
    fn is_replaced(&self, id: ServerId) -> bool {
        self.servers[&id].leadership.is_some_and(|(term, _)| term < self.commit_term)
    }

    fn server(&mut self, id: ServerId) -> &mut ServerState {
        self.servers.get_mut(&id).expect("events name only servers of the cluster")
    }

    fn mark(&mut self, situation: Situation, occurs: bool) {
        if occurs {
            self.reached.insert(situation);
        }
    }
}

/// Returns whether a certificate has a quorum for the block above its sender's commit index.
fn proves_more(certificate: &CommitCertificate, sender: &ServerState) -> bool {
    let next = sender.commit.next();
    let has_next = |id| certificate.answers.get(&id).is_some_and(|answer| answer.height >= next);
    let is_own = sender.leadership.is_some_and(|(term, _)| term == certificate.term);
    is_own && next <= sender.last && reached_by_quorum(sender.membership_at(next), has_next)
}
