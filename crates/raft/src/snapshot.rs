//! Snapshots, which replace the beginning of the log (paper §7).
//!
//! Every server compacts its own log when its caller finds it long enough: what is applied is in
//! the caller's state, and that state, as bytes, replaces the entries. A leader that needs entries
//! it has no more sends its snapshot instead, in parts, of which as many may be unanswered as
//! appends may. Each answer says how many bytes have arrived without a gap. If the oldest unanswered
//! part is overdue by two rounds, the leader sends again from there, as it does with probes.
//!
//! A follower gathers the parts in memory, in whatever order they come, so that any of them may be
//! the one that completes the snapshot. Whole, the snapshot takes the place of its log. There is
//! no suffix to keep (paper, figure 13, step 6): where the follower's log has the snapshot's last
//! entry, it lacks nothing before, so that it takes the snapshot as word that it is committed up to
//! there, and needs none of its bytes.

use super::log::Position;
use super::membership::Memberships;
use super::message::{InstallSnapshot, InstallSnapshotReply, MAX_SNAPSHOT_BYTES, Message};
use super::progress::snapshot_window;
use super::{Entry, Raft, State};
use crate::base::{Index, Map, Membership, Rule, ServerId, Time};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The state that the entries up to `last` lead to. It stands for them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// The last entry that it stands for.
    pub last: Position,
    /// The membership in force there.
    pub membership: Membership,
    /// The state, as the caller writes it. Raft does not look into it.
    pub data: Arc<[u8]>,
}

/// What has arrived of a snapshot.
#[derive(Clone, Debug)]
pub(super) struct Incoming {
    last: Position,
    membership: Membership,
    total: u64,
    /// Its beginning, without a gap.
    data: Vec<u8>,
    /// Parts that have overtaken another, by their offsets.
    early: Map<u64, Arc<[u8]>>,
}

impl Incoming {
    fn begin(part: &InstallSnapshot) -> Self {
        let (last, membership, total) = (part.last, part.membership.clone(), part.total);
        Self { last, membership, total, data: Vec::new(), early: Map::new() }
    }

    fn is_of(&self, part: &InstallSnapshot) -> bool {
        (self.last, self.total) == (part.last, part.total) && self.membership == part.membership
    }

    fn received(&self) -> u64 {
        self.data.len() as u64
    }

    /// What a part adds to the beginning: itself and the early parts that follow it without a gap,
    /// or nothing if it does not come next.
    fn continuation(&self, part: &InstallSnapshot) -> Vec<u8> {
        if part.offset != self.received() {
            return Vec::new();
        }
        let mut bytes = part.data.to_vec();
        while let Some(next) = self.early.get(&(part.offset + bytes.len() as u64)) {
            bytes.extend_from_slice(next);
        }
        bytes
    }

    /// The whole snapshot, if this part is all that it lacks.
    fn completed_by(&self, part: &InstallSnapshot) -> Option<Snapshot> {
        let rest = self.continuation(part);
        (self.received() + rest.len() as u64 == self.total).then(|| Snapshot {
            last: self.last,
            membership: self.membership.clone(),
            data: [self.data.as_slice(), &rest].concat().into(),
        })
    }

    /// Keeps a part. Of those that come early, it keeps `max_early` at most.
    fn add(&mut self, part: &InstallSnapshot, max_early: usize) {
        let rest = self.continuation(part);
        // A part that completes the snapshot is installed or refused, and never kept.
        if self.received() + (rest.len() as u64) < self.total {
            self.data.extend(rest);
        }
        let received = self.received();
        self.early.retain(|offset, _| *offset > received);
        if part.offset > received && self.early.len() < max_early {
            self.early.insert(part.offset, part.data.clone());
        }
    }
}

impl<E: Entry> Raft<E> {
    /// The log's entries up to `at` are in the caller's state, whose bytes are `data`. The log
    /// begins after `at` from now on, and a follower that needs more is sent the snapshot. Under
    /// load, prefer [`Raft::compact_retaining`].
    ///
    /// Where logs never go back ([`Rule::Signatures`]), the entry at `at` must have been committed by
    /// a leader of its own term. Then no log that conflicts with the snapshot ends above it, and any
    /// follower can take it.
    ///
    /// # Panics
    /// If `at` is not above the log's base, or not applied yet, or if there are no data, or more
    /// than [`MAX_SNAPSHOT_BYTES`], which no follower would take.
    pub fn compact(&mut self, at: Index, data: Arc<[u8]>) {
        assert!(at > self.log.base().index, "a snapshot must replace something");
        assert!(at <= self.applied, "only what is applied can be in a snapshot");
        assert!(!data.is_empty(), "a snapshot has a content");
        assert!(data.len() as u64 <= MAX_SNAPSHOT_BYTES, "a snapshot that no follower would take");
        let membership = self.memberships.at(at).1.clone();
        self.log.compact(at);
        if let State::Leader(leader) = &mut self.state {
            leader.retained = None;
        }
        self.memberships.compact(at);
        self.snapshot = Some(Snapshot { last: self.log.base(), membership, data });
        self.durability.compacted();
        self.assert_consistent();
    }

    /// The snapshot that this part would make whole and put in place of the log, if it would. A
    /// caller that can tell a good snapshot from a bad one looks at it before it steps the part.
    pub fn completes(&self, from: ServerId, part: &InstallSnapshot) -> Option<Snapshot> {
        let would_go_back = self.must_not_end_at(part.last);
        let may_lead = part.term > self.term()
            || (part.term == self.term() && self.leader().is_none_or(|leader| leader == from));
        if !may_lead || !self.needs_snapshot(part.last) || would_go_back {
            return None;
        }
        match &self.incoming {
            Some(incoming) if part.term == self.term() && incoming.is_of(part) => {
                incoming.completed_by(part)
            }
            _ => None,
        }
        .or_else(|| Incoming::begin(part).completed_by(part))
    }

    /// A leader of the current term sends a part of its snapshot.
    pub(super) fn handle_install_snapshot(
        &mut self,
        from: ServerId,
        part: InstallSnapshot,
        now: Time,
    ) {
        let completed = self.completes(from, &part);
        if !self.recognise(from, part.round, now) {
            return;
        }
        let received = if let Some(snapshot) = completed {
            self.install(snapshot);
            part.total
        } else if self.needs_snapshot(part.last) {
            self.gather(&part)
        } else {
            self.incoming = None;
            // Its last entry is here, and committed, since a snapshot is of what is applied. Where
            // that takes more than a leader's word, appends will prove it.
            if !self.config.rules.is_on(Rule::Signatures) {
                self.commit = self.commit.max(part.last.index);
            }
            part.total
        };
        self.answer_install_snapshot(from, &part, received);
    }

    pub(super) fn answer_install_snapshot(
        &mut self,
        to: ServerId,
        part: &InstallSnapshot,
        received: u64,
    ) {
        let InstallSnapshot { last, round, .. } = *part;
        let reply = InstallSnapshotReply { term: self.term(), last, received, round };
        self.messages.push((to, Message::InstallSnapshotReply(reply)));
    }

    /// A follower answers, in the current term.
    pub(super) fn handle_install_snapshot_reply(
        &mut self,
        from: ServerId,
        reply: InstallSnapshotReply,
        now: Time,
    ) {
        let State::Leader(leader) = &mut self.state else { return };
        let Some(progress) = leader.progress.get_mut(&from) else { return };
        if reply.round > leader.round {
            return;
        }
        progress.hear(now);
        progress.received(reply.last.index, reply.received, reply.round, leader.round);
        progress.answered(reply.round);
        self.progress_made(from, now);
    }

    /// True unless the log holds, or has replaced by a snapshot of its own, what ends at `last`.
    fn needs_snapshot(&self, last: Position) -> bool {
        last.index > self.commit && !self.log.agrees_at(last)
    }

    /// Keeps a part, and says how many bytes of its snapshot are here without a gap.
    fn gather(&mut self, part: &InstallSnapshot) -> u64 {
        let max_early = snapshot_window(&self.config) - 1;
        let is_other = self.incoming.as_ref().is_none_or(|incoming| !incoming.is_of(part));
        let is_newer = self.incoming.as_ref().is_none_or(|incoming| incoming.last < part.last);
        if is_other && (part.offset == 0 || (is_newer && max_early > 0)) {
            self.incoming = Some(Incoming::begin(part));
        }
        let Some(incoming) = self.incoming.as_mut().filter(|it| it.is_of(part)) else { return 0 };
        incoming.add(part, max_early);
        incoming.received()
    }

    /// Puts a leader's snapshot in place of the log, none of which agrees with it.
    fn install(&mut self, snapshot: Snapshot) {
        let last = snapshot.last;
        assert!(last.index > self.commit, "what is committed is never taken away");
        if last.index <= self.last_index() {
            self.truncate(last.index);
        }
        self.incoming = None;
        self.log.restart_after(last);
        self.memberships = Memberships::new(snapshot.membership.clone(), &self.log);
        self.durability.restarted_after(last, self.applied);
        self.commit = last.index;
        self.snapshot = Some(snapshot);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::random::stream;
    use crate::base::{Index, Term};
    use crate::log::tests::TermOnly;
    use crate::{Config, HardState, Round};

    fn id(number: u8) -> ServerId {
        ServerId::new(number).expect("a number of a server")
    }

    /// A follower of S1 in term 2 with one entry of term 1.
    fn follower() -> Raft<TermOnly> {
        let members = Membership::of(ServerId::first(3));
        let (config, hard_state) = (Config::new(id(2), members), HardState::default());
        let hard_state = HardState { term: Term(2), ..hard_state };
        let log = vec![TermOnly(Term(1))];
        let mut raft = Raft::new(config, hard_state, None, log, stream(1, "follower"), Time::ZERO);
        assert!(raft.recognise(id(1), Round(1), Time::ZERO));
        raft
    }

    /// Of ten bytes, those from `offset` to `end`.
    fn part(term: u64, last: u64, offset: u8, end: u8) -> InstallSnapshot {
        InstallSnapshot {
            term: Term(term),
            last: Position { term: Term(1), index: Index(last) },
            membership: Membership::of(ServerId::first(3)),
            total: 10,
            offset: offset.into(),
            data: (offset..end).collect(),
            round: Round(1),
        }
    }

    #[test]
    fn only_a_leaders_last_part_behind_all_others_completes_a_snapshot() {
        let mut raft = follower();
        let completes = |raft: &Raft<TermOnly>, from, part| {
            raft.completes(id(from), &part).map(|snapshot| snapshot.data.len())
        };
        assert_eq!(completes(&raft, 1, part(2, 5, 0, 10)), Some(10), "it comes in one part");
        assert_eq!(completes(&raft, 3, part(2, 5, 0, 10)), None, "S1 leads the term");
        assert_eq!(completes(&raft, 3, part(3, 5, 0, 10)), Some(10), "S3 may lead the next");
        assert_eq!(completes(&raft, 1, part(1, 5, 0, 10)), None, "that term is over");
        assert_eq!(completes(&raft, 1, part(2, 5, 0, 9)), None, "it is not the last part");
        assert_eq!(completes(&raft, 1, part(2, 1, 0, 10)), None, "that entry is here");
        assert_eq!(completes(&raft, 1, part(2, 5, 4, 10)), None, "the first part is missing");
        raft.handle_install_snapshot(id(1), part(2, 5, 0, 4), Time::ZERO);
        assert_eq!(completes(&raft, 1, part(2, 5, 4, 10)), Some(10), "both parts");
        assert_eq!(completes(&raft, 1, part(2, 5, 5, 10)), None, "a byte is missing");
        assert_eq!(completes(&raft, 1, part(2, 6, 4, 10)), None, "another snapshot's");
        assert_eq!(completes(&raft, 3, part(3, 5, 4, 10)), None, "another leader's");
        let other = InstallSnapshot { membership: Membership::of([id(1)]), ..part(2, 5, 4, 10) };
        assert_eq!(completes(&raft, 1, other), None, "another membership's");
        let data = raft.completes(id(1), &part(2, 5, 4, 10)).expect("both parts").data;
        assert_eq!(*data, (0..10).collect::<Vec<u8>>());
    }

    #[test]
    fn the_part_that_closes_the_last_gap_completes_a_snapshot() {
        let parts = [part(2, 5, 0, 4), part(2, 5, 4, 8), part(2, 5, 8, 10)];
        for order in [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]] {
            let mut raft = follower();
            let [first, second, last] = order.map(|number| parts[number].clone());
            for part in [first.clone(), second, first] {
                assert_eq!(raft.completes(id(1), &part), None, "{order:?}");
                raft.handle_install_snapshot(id(1), part, Time::ZERO);
            }
            raft.handle_install_snapshot(id(1), last, Time::ZERO);
            let installed = raft.snapshot().expect("all parts have come");
            assert_eq!(*installed.data, (0..10).collect::<Vec<u8>>(), "{order:?}");
        }
    }

    #[test]
    fn a_follower_keeps_no_more_early_parts_than_a_window_has() {
        let mut raft = follower();
        raft.config.max_inflight_appends = 3;
        for offset in 1..10 {
            assert_eq!(raft.gather(&part(2, 5, offset, offset + 1)), 0);
        }
        assert_eq!(raft.gather(&part(2, 5, 0, 1)), 3);
    }

    #[test]
    fn a_log_that_must_not_go_back_takes_no_snapshot_that_ends_below_it() {
        let mut raft = follower();
        raft.push(TermOnly(Term(2)));
        let below = InstallSnapshot {
            last: Position { term: Term(1), index: Index(5) },
            ..part(2, 5, 0, 10)
        };
        assert!(raft.completes(id(1), &below).is_some(), "Raft alone would take it");
        raft.config.rules = raft.config.rules.with(Rule::Signatures);
        assert_eq!(raft.completes(id(1), &below), None);
        let above = InstallSnapshot { last: Position { term: Term(2), index: Index(5) }, ..below };
        assert!(raft.completes(id(1), &above).is_some());
    }

    #[test]
    fn a_snapshot_is_needed_unless_its_end_is_here_or_committed() {
        let mut raft = follower();
        let place = |term, index| Position { term: Term(term), index: Index(index) };
        assert!(raft.needs_snapshot(place(1, 2)), "beyond the log's end");
        assert!(raft.needs_snapshot(place(2, 1)), "another entry is here");
        assert!(!raft.needs_snapshot(place(1, 1)), "it is here");
        raft.commit = Index(1);
        assert!(!raft.needs_snapshot(place(2, 1)), "no correct leader contradicts a commit");
    }
}
