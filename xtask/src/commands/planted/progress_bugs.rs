//! Planted bugs that harm only progress: each causes a lasting stall, and violates no safety rule.

use super::bugs::{Bug, Mode};

pub(super) const PROGRESS_BUGS: &[Bug] = &[
    // A follower restarts with part of a snapshot. Its leader never resends the first chunks.
    Bug {
        name: "snapshot-offset-never-goes-back",
        mode: Mode::Plain,
        file: "raft/src/progress.rs",
        old: "received < *offset && round > *moved_in",
        new: "!BUG && OLD",
    },
    // `TimeoutNow` is lost. Every reply extends the transfer, so the leader never proposes again.
    Bug {
        name: "replies-extend-transfer",
        mode: Mode::Plain,
        file: "raft/src/transfer.rs",
        old: "let progress = leader.progress.get(&transfer.to);",
        new: "if BUG && transfer.timeout_now_sent.is_some() { \
            transfer.timer = Timer::new(now, self.config.election_timeout_max); } OLD",
    },
    // A server is in a later term than a working leader. It can neither follow nor win a pre-vote.
    Bug {
        name: "stale-append-gets-no-reply",
        mode: Mode::Plain,
        file: "raft/src/input.rs",
        old: "let outcome = AppendOutcome::Stale;",
        new: "if BUG { return; } OLD",
    },
    // The leader changes during joint consensus. No successor completes the change.
    Bug {
        name: "inherited-change-never-completes",
        mode: Mode::Plain,
        file: "raft/src/membership.rs",
        old: "due.then(|| current.settled())",
        new: "OLD.filter(|_| \
            !BUG || self.log.term_at(self.memberships.latest_index()) == Some(self.term()))",
    },
    // An election needs a new voter that has not yet received the entry that makes it one.
    Bug {
        name: "unaware-voter-refuses-votes",
        mode: Mode::Plain,
        file: "raft/src/election.rs",
        old: "is_free && is_eligible",
        new: "OLD && (!BUG || self.membership().is_voter(self.config.id))",
    },
    // A transfer's reply is lost, and its block is compacted before a retry reaches the leader.
    Bug {
        name: "compacted-outcome-never-repeated",
        mode: Mode::Plain,
        file: "bank/src/server/requests.rs",
        old: "let seen = ledger.seen(id);",
        new: "OLD if BUG && matches!(seen, Seen::Recorded { height, .. } if height < self.base()) \
            { return None; }",
    },
    // A request was sent through a chosen server, which is no member or stays down.
    Bug {
        name: "retries-stay-with-chosen-server",
        mode: Mode::Plain,
        file: "bank/src/client/mod.rs",
        old: "state.attempts == 0",
        new: "(BUG || OLD)",
    },
    // A follower has missed two membership blocks, and refuses every append that brings both.
    Bug {
        name: "change-proved-only-by-stored-blocks",
        mode: Mode::Signed,
        file: "bank/src/server/signing/blocks.rs",
        old: "Some(position) => earlier.get(",
        new: "Some(_) if BUG && begin > fork => None, OLD",
    },
    // A follower needs a snapshot with an election whose voters are no majority of the members now.
    Bug {
        name: "old-elections-need-present-majority",
        mode: Mode::Signed,
        file: "bank/src/server/incoming.rs",
        old: "Ok(completed) => checkpoint = completed,",
        new: "Ok(Some(snapshot)) if BUG && self.setup.keys.as_ref().is_some_and(|keys| \
            snapshot.proof.iter().flat_map(|proof| &proof.elections).any(|election| \
            election.verify(&keys.verifier, &snapshot.membership).is_err())) => return, OLD",
    },
    // The block at which a snapshot is due has no certificate of its own. The log grows forever.
    Bug {
        name: "missed-snapshot-never-taken",
        mode: Mode::Signed,
        file: "bank/src/server/compaction.rs",
        old: "block.height().0 - self.base().0 >= interval",
        new: "(if BUG { block.height().0 - self.base().0 == interval } else { OLD })",
    },
];
