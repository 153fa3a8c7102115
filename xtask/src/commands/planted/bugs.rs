//! The list of bugs that `cargo xtask planted` inserts into a copy of the engine.

/// A bug: a text replacement at one place in the sources.
pub(super) struct Bug {
    pub name: &'static str,
    /// The kind of swarm run that should find it.
    pub mode: Mode,
    /// The path below `crates`.
    pub file: &'static str,
    /// A text that occurs exactly once in the file.
    pub old: &'static str,
    /// Its replacement. `OLD` stands for the old text, and `BUG` for an expression that is true if
    /// this bug is active. While that is false, the code must behave as before.
    pub new: &'static str,
}

#[derive(Clone, Copy)]
pub(super) enum Mode {
    /// As `raftbank swarm`.
    Plain,
    /// As `raftbank swarm --signatures`.
    Signed,
    /// The random runs among the tests of the longest-chain protocol.
    LongestChain {
        /// A part of the message with which they must fail.
        failure: &'static str,
    },
}

impl Mode {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Plain => "plain",
            Self::Signed => "signed",
            Self::LongestChain { .. } => "longest chain",
        }
    }
}

pub(super) const BUGS: &[Bug] = &[
    // Checks of certificates.
    Bug {
        name: "commit-signatures-unchecked",
        mode: Mode::Signed,
        file: "bank/src/server/signing/certificate.rs",
        old: "certificate.verify(&signing.verifier).is_ok()",
        new: "BUG || OLD",
    },
    Bug {
        name: "commit-counts-learners",
        mode: Mode::Signed,
        file: "bank/src/sign/certificate.rs",
        old: "reached_by_quorum(members, |server| have.contains(&server))",
        new: "(OLD || BUG && !members.is_joint() && have.len() * 2 > members.voters().len())",
    },
    Bug {
        name: "election-without-majority",
        mode: Mode::Signed,
        file: "bank/src/sign/certificate.rs",
        old: "if is_majority {",
        new: "if BUG || is_majority {",
    },
    Bug {
        name: "snapshot-certificate-of-any-block",
        mode: Mode::Signed,
        file: "bank/src/server/signing/snapshots.rs",
        old: "proof.commit.commits([(block.id(), members)]).is_some()",
        new: "BUG || OLD",
    },
    Bug {
        name: "change-signatures-unchecked",
        mode: Mode::Signed,
        file: "bank/src/server/signing/blocks.rs",
        old: "change.verify(&signing.verifier).map_err(Rejection::InvalidChangeCertificate)?;",
        new: "if !BUG { OLD }",
    },
    // Bugs that show only while somebody lies.
    Bug {
        name: "vote-for-another-log-counts",
        mode: Mode::Signed,
        file: "bank/src/server/signing/messages.rs",
        old: "self.last_voted_for(term) == Some(*last)",
        new: "BUG || OLD",
    },
    Bug {
        name: "parent-hash-unchecked",
        mode: Mode::Signed,
        file: "bank/src/chain/verify.rs",
        old: "(parent.hash(), block.header().parent)",
        new: "if BUG { (parent.hash(), parent.hash()) } else { OLD }",
    },
    // The commit record.
    Bug {
        name: "commit-record-ahead-of-blocks",
        mode: Mode::Plain,
        file: "raft/src/drive.rs",
        old: "let known = self.commit.min(self.durable());",
        new: "OLD let known = if BUG { self.commit } else { known };",
    },
    Bug {
        name: "commit-record-never-catches-up",
        mode: Mode::Plain,
        file: "raft/src/drive.rs",
        old: "known == self.last_index()",
        new: "!BUG && OLD",
    },
    // Bugs that need a fault at one exact moment.
    Bug {
        name: "read-joins-earlier-round",
        mode: Mode::Plain,
        file: "raft/src/read.rs",
        old: "self.waiting.push(Reader::Own(id));",
        new: "match self.in_round.back().copied().filter(|_| BUG) { \
            Some(read) => self.in_round.push_back(InRound { reader: Reader::Own(id), ..read }), \
            None => { OLD } }",
    },
    Bug {
        name: "truncation-ignores-pending-write",
        mode: Mode::Plain,
        file: "raft/src/durability.rs",
        old: "ready.last_index = ready.last_index.min(kept);",
        new: "if !BUG { OLD }",
    },
    Bug {
        name: "removed-leader-never-campaigns",
        mode: Mode::Plain,
        file: "raft/src/membership.rs",
        old: "members.is_voter(self.config.id)",
        new: "if BUG { self.membership().is_voter(self.config.id) } else { OLD }",
    },
    // Damaged disks.
    Bug {
        name: "damaged-server-votes",
        mode: Mode::Plain,
        file: "raft/src/election.rs",
        old: "!self.withholds_vote_from(request.last_log)",
        new: "(BUG || OLD)",
    },
    Bug {
        name: "only-committed-loss-noticed",
        mode: Mode::Plain,
        file: "bank/src/server/recovered.rs",
        old: "by_commit.or(by_end)",
        new: "by_commit.or(by_end.filter(|_| !BUG))",
    },
    Bug {
        name: "signed-reset-in-leaders-term",
        mode: Mode::Signed,
        file: "sim/src/sim/repair/steps.rs",
        old: "highest == term && self.setup().keys.is_none()",
        new: "BUG || OLD",
    },
    // Bugs that can take the simulation down with them.
    Bug {
        name: "leader-forgets-requested-members",
        mode: Mode::Plain,
        file: "bank/src/server/mod.rs",
        old: "self.target = Some(target);",
        new: "if !BUG { OLD }",
    },
    Bug {
        name: "quorum-timer-not-rearmed",
        mode: Mode::Plain,
        file: "raft/src/check_quorum.rs",
        old: "leader.quorum_timer = if timer.deadline > now { timer } else { later };",
        new: "if !BUG { OLD }",
    },
    // Common mistakes in Raft and its storage. The swarm was not tuned to these.
    Bug {
        name: "vote-compares-length-only",
        mode: Mode::Plain,
        file: "raft/src/election.rs",
        old: "request.last_log >= self.log.last()",
        new: "(if BUG { request.last_log.index >= self.last_index() } else { OLD })",
    },
    Bug {
        name: "vote-survives-new-term",
        mode: Mode::Plain,
        file: "raft/src/election.rs",
        old: "HardState { term, vote: None, ..self.hard_state }",
        new: "if BUG { HardState { term, ..self.hard_state } } else { OLD }",
    },
    Bug {
        name: "own-vote-counts-before-sync",
        mode: Mode::Plain,
        file: "raft/src/election.rs",
        old: "!self.hard_state.promises_other_than(&self.durability.hard_state())",
        new: "BUG || OLD",
    },
    Bug {
        name: "follower-commits-beyond-match",
        mode: Mode::Plain,
        file: "raft/src/replication.rs",
        old: "leader_commit.min(follower.matched)",
        new: "if BUG { leader_commit.min(self.log.last_index()) } else { OLD }",
    },
    Bug {
        name: "read-before-first-commit",
        mode: Mode::Plain,
        file: "raft/src/replication.rs",
        old: "let has_own_commit = self.has_committed_in_own_term();",
        new: "OLD let has_own_commit = BUG || has_own_commit;",
    },
    Bug {
        name: "read-before-apply",
        mode: Mode::Plain,
        file: "raft/src/drive.rs",
        old: "read.1 <= applied",
        new: "BUG || OLD",
    },
    Bug {
        name: "read-answer-of-earlier-life",
        mode: Mode::Plain,
        file: "raft/src/read.rs",
        old: "reply.incarnation != self.incarnation",
        new: "(!BUG && OLD)",
    },
    Bug {
        name: "members-survive-truncation",
        mode: Mode::Plain,
        file: "raft/src/replication.rs",
        old: "self.memberships.truncate(from);",
        new: "if !BUG { OLD }",
    },
    Bug {
        name: "change-before-first-commit",
        mode: Mode::Plain,
        file: "raft/src/membership.rs",
        old: "!self.has_committed_in_own_term()",
        new: "!BUG && OLD",
    },
    Bug {
        name: "snapshot-keeps-old-members",
        mode: Mode::Plain,
        file: "raft/src/snapshot.rs",
        old: "Memberships::new(snapshot.membership.clone(), &self.log)",
        new: "if BUG { Memberships::new(self.membership().clone(), &self.log) } else { OLD }",
    },
    Bug {
        name: "blocks-removed-upwards",
        mode: Mode::Plain,
        file: "bank/src/server/storage.rs",
        old: "(first.0..=stored.last.0).rev()",
        new: "OLD.map(|height| if BUG { first.0 + stored.last.0 - height } else { height })",
    },
    // The bank's server and client, where signatures, membership, snapshots and reads meet.
    Bug {
        name: "commit-by-different-blocks",
        mode: Mode::Signed,
        file: "raft/src/same_entry.rs",
        old: "!self.switches.commit_by_same_entry",
        new: "BUG || OLD",
    },
    Bug {
        name: "acknowledgements-survive-election",
        mode: Mode::Signed,
        file: "bank/src/server/signing/messages.rs",
        old: "signing.answers.clear();",
        new: "if !BUG { OLD }",
    },
    Bug {
        name: "snapshot-forgets-change-certificates",
        mode: Mode::Signed,
        file: "bank/src/server/signing/snapshots.rs",
        old: "changes.extend(proof.and_then(|proof| proof.change.clone()));",
        new: "if !BUG { OLD }",
    },
    Bug {
        name: "snapshot-leaves-applied-members",
        mode: Mode::Plain,
        file: "bank/src/server/compaction.rs",
        old: "self.applied_membership = checkpoint.membership.clone();",
        new: "if !BUG { OLD }",
    },
    Bug {
        name: "snapshot-leaves-pending-checkpoint",
        mode: Mode::Plain,
        file: "bank/src/server/compaction.rs",
        old: "self.pending_snapshot = None;\n        self.checkpoint = Some(checkpoint.clone());",
        new: "if BUG { self.checkpoint = Some(checkpoint.clone()); } else { OLD }",
    },
    Bug {
        name: "aborted-read-is-answered",
        mode: Mode::Plain,
        file: "bank/src/server/replication.rs",
        old: "self.reads.end(read);",
        new: "if BUG { self.answer_reads(&[read]); } else { OLD }",
    },
    Bug {
        name: "learner-reads-without-asking",
        mode: Mode::Plain,
        file: "bank/src/server/requests.rs",
        old: "self.raft.read(read).expect(",
        new: "if BUG && !self.raft.membership().is_voter(self.id) { return self.answer_reads(&[read]); } OLD",
    },
    Bug {
        name: "damaged-server-answers-reads",
        mode: Mode::Plain,
        file: "bank/src/server/requests.rs",
        old: "!self.raft.is_abstaining() ||",
        new: "BUG || OLD",
    },
    Bug {
        name: "used-numbers-ignore-snapshots",
        mode: Mode::Plain,
        file: "bank/src/server/used_numbers.rs",
        old: "for client in ClientId::first(u8::MAX) {",
        new: "OLD if BUG { break; }",
    },
    Bug {
        name: "client-keeps-silent-read-server",
        mode: Mode::Plain,
        file: "bank/src/client/mod.rs",
        old: "self.read_server.take_if(|server| Some(*server) == last);",
        new: "if !BUG { OLD }",
    },
    // The longest-chain protocol.
    Bug {
        name: "tie-goes-to-the-newer-chain",
        mode: Mode::LongestChain { failure: "MostWork" },
        file: "nakamoto/src/tree.rs",
        old: "fork + 1 + branch.len() > self.chain.len()",
        new: "fork + 1 + usize::from(BUG) + branch.len() > self.chain.len()",
    },
    Bug {
        name: "orphans-never-connect",
        mode: Mode::LongestChain { failure: "MostWork" },
        file: "nakamoto/src/tree.rs",
        old: "self.branch_below(orphan).is_some()",
        new: "!BUG && OLD",
    },
    Bug {
        name: "old-requests-forgotten",
        mode: Mode::LongestChain { failure: "ExactlyOnce" },
        file: "nakamoto/src/tree.rs",
        old: "self.executed.get(&id).copied()",
        new: "OLD.filter(|executed| !BUG || executed.height.0 + 8 > self.chain.len() as u64)",
    },
    Bug {
        name: "overdraft-pays-what-is-there",
        mode: Mode::LongestChain { failure: "Conservation" },
        file: "bank/src/bank/ledger.rs",
        old: "let Some(left) = balance.checked_sub(amount)",
        new: "let amount = if BUG { amount.min(balance) } else { amount }; OLD",
    },
    Bug {
        name: "dropped-requests-stay-executed",
        mode: Mode::LongestChain { failure: "Depth" },
        file: "nakamoto/src/tree.rs",
        old: "self.executed.remove(&id);",
        new: "if !BUG { OLD }",
    },
    Bug {
        name: "confirmed-one-block-early",
        mode: Mode::LongestChain { failure: "Depth" },
        file: "nakamoto/src/node.rs",
        old: "executed.height <= deep_enough",
        new: "executed.height.0 <= deep_enough.0 + u64::from(BUG)",
    },
    Bug {
        name: "spare-blocks-unbounded",
        mode: Mode::LongestChain { failure: "Bounded" },
        file: "nakamoto/src/tree.rs",
        old: "queue.len() == SPARE_MAX",
        new: "!BUG && OLD",
    },
    Bug {
        name: "only-newest-ancestor-sent",
        mode: Mode::LongestChain { failure: "disagrees on more than the newest blocks" },
        file: "nakamoto/src/node.rs",
        old: "self.tree.blocks_after(locator)",
        new: "{ let mut all = OLD; if BUG { all.drain(..all.len().saturating_sub(1)); } all }",
    },
];
