//! Facts about slow, damaged and repaired disks, and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.
//!
//! A fact that is "worded as a clause" completes the headline "There is no leader: …".

use crate::Reason;
use crate::words::{log_end, timestamp, took};
use raftbank_bank::base::{Index, ServerId, Span, Time};
use raftbank_bank::server::Unreadable;
use raftbank_raft::Position;
use raftbank_sim::sim::{RepairStage, Stamped};
use raftbank_sim::trace::EventId;
use raftbank_text::{list, plural};
use raftbank_view::Tally;

#[derive(Debug)]
pub(crate) enum DiskFact<'a> {
    /// A server that is up abstains from elections until its log reaches `lost_end` again.
    Abstains {
        server: ServerId,
        lost_end: Position,
        /// Whether it still votes for a log that ends at `lost_end` or later.
        votes: bool,
    },
    /// A sync of a server's disk takes longer than the cluster's setting.
    Slow {
        server: ServerId,
        sync: Span,
        usual: Span,
    },
    /// Every majority needs one of these servers, and its disk makes the vote late. Worded as a
    /// clause.
    TooSlowToElect {
        servers: Vec<ServerId>,
    },
    /// Votes wait for these disks, each with its sync time, and a candidate gives up after `timeout`.
    VotesWait {
        disks: Vec<(ServerId, Span)>,
        timeout: Span,
    },
    /// A server that cannot be elected has an intact log that ends at `end`.
    CopyWithoutVote {
        server: ServerId,
        end: Position,
        is_learner: bool,
    },
    /// A server that cannot start has a `change` record on its disk, which is an interrupted
    /// replacement of its log's tail.
    UnfinishedChange {
        server: ServerId,
    },
    /// A server that is up has recovered a different chain from the one that it saved.
    ForeignChain {
        server: ServerId,
    },
    /// A server that is down would fail to start.
    CannotStart {
        server: ServerId,
        error: Unreadable,
    },
    /// A server that is down would abstain if it started.
    LacksBlocks {
        server: ServerId,
    },
    /// The user edited a server's disk. Writes by a repair do not count.
    Edited {
        server: ServerId,
        edit: &'a Stamped,
        event: Option<EventId>,
    },
    Repairing {
        server: ServerId,
        stage: RepairStage,
    },
    /// The voters that can still vote (the counted ones) are too few to elect a leader. Worded as a
    /// clause.
    Closed {
        sound: Tally,
    },
    /// Only the abstention of these voters prevents an election. Worded as a clause.
    BlockedByAbstainers {
        servers: Vec<ServerId>,
    },
}

impl DiskFact<'_> {
    pub(super) fn reason(&self, _now: Time) -> Reason {
        match self {
            Self::Abstains { server, lost_end, votes: true } => Reason::new(format!(
                "{server} lost blocks that it may have acknowledged. Until a leader has sent them \
                 again, it starts no election, and votes only for a log that ends at {} or later.",
                log_end(*lost_end)
            )),
            Self::Slow { server, sync, usual } => Reason::new(format!(
                "The disk of {server} is slow: a sync takes {} instead of {}. Its messages wait \
                 for its writes.",
                took(*sync),
                took(*usual)
            )),
            Self::TooSlowToElect { servers } => Reason::new(format!(
                "{} {}, so the votes arrive too late.",
                list(servers),
                plural(servers.len(), "has a slow disk", "have slow disks")
            )),
            Self::VotesWait { disks, timeout } => Reason::new(format!(
                "A sync takes {}. A candidate saves its own vote, then each voter saves its vote, \
                 and the candidate waits at most {} for all that.",
                list(disks.iter().map(|(server, sync)| format!("{} on {server}", took(*sync)))),
                took(*timeout)
            )),
            Self::CopyWithoutVote { server, end, is_learner } => Reason::new(format!(
                "{server} has every block up to {}, but it is {}. Only a voter can be elected, and \
                 only a leader can make it one.",
                log_end(*end),
                if *is_learner { "a learner" } else { "not a member" }
            )),
            Self::UnfinishedChange { server } => Reason::new(format!(
                "The disk of {server} also has a 'change' record, which may hold the last copy of \
                 a block. It cannot start with that record, and a repair removes it only once \
                 there is a leader."
            )),
            Self::Abstains { server, lost_end, votes: false } => {
                let until = match lost_end.index {
                    Index::ZERO => format!("a block of term {} or later", lost_end.term),
                    _ => {
                        format!("the log up to {}, or a block of a later term", log_end(*lost_end))
                    }
                };
                Reason::new(format!(
                    "{server} lost blocks that it may have acknowledged. It neither votes nor \
                     starts an election until a leader has sent it {until}."
                ))
            }
            Self::ForeignChain { server } => Reason::new(format!(
                "The disk of {server} holds different blocks from those that it saved. It neither \
                 votes nor starts an election until it is repaired."
            )),
            Self::CannotStart { server, error } => Reason::new(format!(
                "The disk of {server} is damaged, so it cannot start: {error}."
            )),
            Self::LacksBlocks { server } => Reason::new(format!(
                "The disk of {server} is damaged: it lacks blocks that {server} may have \
                 acknowledged."
            )),
            Self::Edited { server, edit, event } => {
                Reason::new(format!("You edited the disk of {server} at {}.", timestamp(edit.at)))
                    .at(*event)
            }
            Self::Repairing { server, stage } => Reason::new(repairing(*server, *stage)),
            Self::Closed { sound } => {
                let damaged = sound.absent();
                let disks = plural(damaged.len(), "has a damaged disk", "have damaged disks");
                Reason::new(format!(
                    "{} {disks}, and too few intact copies remain to elect one, so the bank stays \
                     unavailable.",
                    list(&damaged)
                ))
            }
            Self::BlockedByAbstainers { servers } => Reason::new(format!(
                "{} lost blocks, and no reachable candidate can get enough votes.",
                list(servers)
            )),
        }
    }
}

fn repairing(id: ServerId, stage: RepairStage) -> String {
    match stage {
        RepairStage::NeedsLeader => format!(
            "The repair of {id} waits for a leader with a quorum of undamaged servers. Its disk \
             stays as it is until then, since it may hold the last copy of a block."
        ),
        RepairStage::Leaving => format!(
            "{id} lost its term and vote. Its repair begins when the others have removed it from \
             the cluster."
        ),
        RepairStage::Learning => {
            format!("{id} is being repaired: it catches up as a learner before it votes again.")
        }
        RepairStage::Promoting => format!("{id} is repaired, and is becoming a voter again."),
    }
}
