//! Checks each [`BlockFact`] against the recorded run.
//!
//! A fact is a claim that an answer to "Why?" makes. Each check returns the kind of the fact, for
//! the test's counts, and whether the servers' recorded states and events bear it out.

use super::recording::{action, arrived, reported, sent, under_repair};
use super::{CheckResult, GroundTruth};
use crate::facts::{BlockFact, BlockLoss, CommitBasis, Decider};
use raftbank_bank::base::{Endpoint, ServerId, Set};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Fact;
use raftbank_raft::{AppendOutcome, Message};
use raftbank_sim::trace::{Event, EventKind};

/// The kinds that a full run of the test must see at least once.
pub(super) const KINDS: &[&str] = &[
    "on disks",
    "uncommitted",
    "not known as committed",
    "committed",
    "committed by",
    "decided",
    "mined",
    "saved by",
    "never committed",
    "compacted",
    "not on disk",
    "appended",
    "saved",
    "unsaved",
    "lost: truncated",
    "lost: snapshot",
    "lost: unsynced",
    "lost: removed",
    "lost: edited",
    "overwritten",
];

impl GroundTruth<'_> {
    pub(super) fn block(&self, fact: &BlockFact<'_>) -> CheckResult {
        let recording = self.recording;
        // A server that commits and goes down in one turn leaves only events to show it.
        let is_committed = |block: &Block| {
            recording.commits.contains_key(&block.hash()) || self.was_applied(block)
        };
        match *fact {
            BlockFact::OnDisks { block, ref holders } => {
                let mut voters = holders.members.all().filter(|id| holders.members.is_voter(*id));
                let is_right =
                    |id| recording.now(id).stores(block) == holders.counted.contains(&id);
                ("on disks", voters.all(is_right))
            }
            BlockFact::Uncommitted { block, is_certain: true } => {
                ("uncommitted", !is_committed(block))
            }
            BlockFact::Uncommitted { block, is_certain: false } => {
                let knows = |id| {
                    recording.now(id).logs(block) && recording.now(id).commit >= block.height()
                };
                ("not known as committed", !self.world.nodes().any(|(id, _)| knows(id)))
            }
            BlockFact::Committed { block, by: None } => ("committed", is_committed(block)),
            BlockFact::Committed { block, by: Some((leader, commit_event, basis)) } => {
                let term = recording.before(leader, commit_event).term;
                let is_basis = match basis {
                    CommitBasis::OwnTerm => block.term() == term,
                    CommitBasis::LaterBlock => block.term() < term,
                    CommitBasis::Unspecified => true,
                };
                ("committed by", is_basis && self.commits(leader, block, commit_event))
            }
            BlockFact::Decided { block, leader, commit_event, commit, decider } => {
                // The acknowledgement or the sync must be the input of the turn that committed.
                let is_decider = match decider {
                    Decider::Acknowledgement { arrival, from, .. } => {
                        let is_from =
                            |(sender, to, _)| (Endpoint::Server(sender), to) == (from, leader);
                        recording.turn(arrival) == recording.turn(commit_event)
                            && arrived(arrival).is_some_and(is_from)
                    }
                    Decider::OwnDisk(sync) => {
                        recording.turn(sync) == recording.turn(commit_event)
                            && matches!(sync.kind, EventKind::Persisted(id, _) if id == leader)
                    }
                    Decider::Unknown => true,
                };
                let covers = commit >= block.height();
                ("decided", is_decider && covers && self.commits(leader, block, commit_event))
            }
            BlockFact::Mined { block, miner, mined, .. } => {
                let is_new = !recording.before(miner, mined).logs(block);
                ("mined", is_new && recording.after(miner, mined).logs(block))
            }
            BlockFact::SavedBy { block, by, ref disks } => {
                let had_it = |id| {
                    recording.before(id, by).stores(block) || recording.after(id, by).stores(block)
                };
                ("saved by", disks.iter().all(|(id, _)| had_it(*id)))
            }
            BlockFact::NeverCommitted { block, ref disks } => {
                let named: Set<ServerId> = disks.iter().map(|(id, _)| *id).collect();
                let mut savers =
                    recording.first_saved.keys().filter(|(hash, _)| *hash == block.hash());
                let names_all = savers.all(|(_, id)| named.contains(id));
                ("never committed", !is_committed(block) && names_all)
            }
            BlockFact::Compacted { server, height, base } => {
                let state = recording.now(server);
                let actual = if state.is_up() { Some(state.base) } else { state.stored_base() };
                ("compacted", height <= base && actual == Some(base))
            }
            BlockFact::NotOnDisk { server, height, is_unreadable } => {
                let state = recording.now(server);
                let is_as_stated = match state.block_text(height) {
                    Some(text) => is_unreadable && serde_json::from_str::<Block>(text).is_err(),
                    None => !is_unreadable,
                };
                ("not on disk", is_as_stated && state.stored_base() < Some(height))
            }
            BlockFact::Appended { server, block, appended } => (
                "appended",
                matches!(reported(appended, server), Some(Fact::Appended(logged)) if logged.hash() == block.hash()),
            ),
            BlockFact::Saved { server, block, saved, acknowledged } => {
                let is_later =
                    |event: &Event| event.id > saved.id && self.acknowledges(server, block, event);
                let is_saved = recording.after(server, saved).stores(block);
                ("saved", is_saved && acknowledged.is_none_or(is_later))
            }
            BlockFact::Unsaved { server, block, between: [appended, ended], acknowledged } => {
                let mut meanwhile = recording.between(appended, ended).iter();
                let first = meanwhile.find(|event| self.acknowledges(server, block, event));
                ("unsaved", first.map(|event| event.id) == acknowledged.map(|event| event.id))
            }
            BlockFact::Lost { server, block, how } => {
                let (kind, is_true) = self.loss(server, block, how);
                let stays_lost = how.event().is_none_or(|since| {
                    recording.states(server, since, None).all(|state| !state.logs(block))
                });
                (kind, is_true && stays_lost && !recording.now(server).logs(block))
            }
            BlockFact::Overwritten { truncated, leader, term, from, .. } => {
                // The truncation must come from that leader's append, with a block that was new.
                let cause = recording.cause(truncated).and_then(arrived);
                let Some((sender, to, Message::AppendEntries(append))) = cause else {
                    return ("overwritten", false);
                };
                let new = append.entries.iter().find(|entry| entry.height() == from);
                let differs = new.is_some_and(|entry| !recording.before(to, truncated).logs(entry));
                ("overwritten", (sender, append.term) == (leader, term) && differs)
            }
        }
    }

    fn was_applied(&self, block: &Block) -> bool {
        let applies = |event: &Event| matches!(&event.kind, EventKind::Server(_, Fact::Applied { block: applied, .. }) if applied.hash() == block.hash());
        self.recording.events.iter().rev().any(applies)
    }

    /// Whether a server was leader and its commit index passed a block of its log in this event.
    fn commits(&self, leader: ServerId, block: &Block, commit_event: &Event) -> bool {
        let before = self.recording.before(leader, commit_event);
        let after = self.recording.after(leader, commit_event);
        let passed =
            before.commit < block.height() && (after.commit >= block.height() || !after.is_up());
        before.leads(before.term) && before.logs(block) && passed
    }

    /// Whether a server acknowledges a block of its log to its current leader in this event.
    fn acknowledges(&self, id: ServerId, block: &Block, event: &Event) -> bool {
        let Some((from, _, Message::AppendEntriesReply(reply))) = sent(event) else { return false };
        let state = self.recording.after(id, event);
        let covers = matches!(reply.outcome, AppendOutcome::Accepted { match_index } if match_index >= block.height());
        from == id && covers && reply.term >= block.term() && state.logs(block)
    }

    /// Checks the way in which a server lost a block, by its states around the event of the loss.
    fn loss(&self, id: ServerId, block: &Block, how: BlockLoss<'_>) -> CheckResult {
        let Some(event) = how.event() else { return ("lost: unknown", true) };
        let before = self.recording.before(id, event);
        let after = self.recording.after(id, event);
        let text = after.block_text(block.height());

        // A user's edit and a step of a repair are both actions that write to the disk.
        let is_edit = action(event).is_some_and(|action| under_repair(action).is_none());
        let repaired = action(event).and_then(under_repair);
        let saved_in = self.recording.first_saved.get(&(block.hash(), id));
        let was_saved = saved_in.is_some_and(|turn| *turn < self.recording.turn(event));
        match how {
            BlockLoss::Truncated(_) => {
                ("lost: truncated", before.logs(block) && after.base < block.height())
            }
            BlockLoss::Snapshot { from, .. } => {
                let sender = self.recording.cause(event).and_then(arrived).map(|(from, ..)| from);
                ("lost: snapshot", after.base > before.base && (from.is_none() || from == sender))
            }
            BlockLoss::Unsynced(_) => {
                ("lost: unsynced", before.logs(block) && !after.stores(block))
            }
            BlockLoss::Removed(_) => ("lost: removed", was_saved && is_edit && text.is_none()),
            BlockLoss::Edited(_) => {
                ("lost: edited", was_saved && is_edit && text.is_some() && !after.stores(block))
            }
            BlockLoss::Repaired(_) => {
                ("lost: repaired", before.stores(block) && repaired == Some(id))
            }
            BlockLoss::Unknown => unreachable!("an unknown loss has no event"),
        }
    }
}
