//! Facts about a block (which servers hold it, how it was committed or lost) and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.
//!
//! A [`Tally`] is a subset of the voters, those that are *counted*. `citing` and `at` attach trace
//! events to a sentence as its evidence.

use crate::Reason;
use crate::words::{shares, timestamp, timestamp_after};
use raftbank_bank::base::{Endpoint, Index, MessageId, ServerId, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_sim::trace::Event;
use raftbank_text::{count, list, list_or_nobody, plural};
use raftbank_view::Tally;

#[derive(Debug)]
pub(crate) enum BlockFact<'a> {
    /// The counted voters, and no others, have the block on disk.
    OnDisks {
        block: &'a Block,
        holders: Tally,
    },
    /// No server that is up knows the block to be committed. Unless `is_certain`, a server that is
    /// down or has compacted the block might. Worded as a predicate: `is not committed`.
    Uncommitted {
        block: &'a Block,
        is_certain: bool,
    },
    /// The block is committed. `by` names the leader and the commit event, if the trace shows them.
    Committed {
        block: &'a Block,
        by: Option<(ServerId, &'a Event, CommitBasis)>,
    },
    /// A leader's commit index first covered the block in the event `commit_event`, and advanced to
    /// `commit`.
    Decided {
        block: &'a Block,
        leader: ServerId,
        commit_event: &'a Event,
        commit: Index,
        decider: Decider<'a>,
    },
    Mined {
        block: &'a Block,
        miner: ServerId,
        mined: &'a Event,
        attempts: u64,
    },
    /// These disks held the block at the event `by`, each since its own event.
    SavedBy {
        block: &'a Block,
        by: &'a Event,
        disks: Vec<(ServerId, &'a Event)>,
    },
    /// The block was never committed, and reached only these disks.
    NeverCommitted {
        block: &'a Block,
        disks: Vec<(ServerId, &'a Event)>,
    },
    /// A server's snapshot at index `base` covers this index.
    Compacted {
        server: ServerId,
        height: Index,
        base: Index,
    },
    /// The disk of a server that is down has no readable block at this index.
    NotOnDisk {
        server: ServerId,
        height: Index,
        is_unreadable: bool,
    },
    /// A server added the block to its log.
    Appended {
        server: ServerId,
        block: &'a Block,
        appended: &'a Event,
    },
    /// A server's disk held the block after `saved`, and the server then acknowledged it.
    Saved {
        server: ServerId,
        block: &'a Block,
        saved: &'a Event,
        acknowledged: Option<&'a Event>,
    },
    /// A server held the block unsaved between two events, and may have acknowledged it meanwhile.
    Unsaved {
        server: ServerId,
        block: &'a Block,
        between: [&'a Event; 2],
        acknowledged: Option<&'a Event>,
    },
    /// A server no longer has a block that it once had.
    Lost {
        server: ServerId,
        block: &'a Block,
        how: BlockLoss<'a>,
    },
    /// A leader's append made a server truncate its log from this index on.
    Overwritten {
        truncated: &'a Event,
        leader: ServerId,
        term: Term,
        message: MessageId,
        from: Index,
    },
}

/// The entry for which a leader counted a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CommitBasis {
    /// The block itself, which is of the leader's term.
    OwnTerm,
    /// A later block of the leader's term.
    LaterBlock,
    Unspecified,
}

/// The acknowledgement or disk write that completed a majority.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Decider<'a> {
    Acknowledgement { arrival: &'a Event, from: Endpoint, message: MessageId },
    OwnDisk(&'a Event),
    Unknown,
}

/// The way in which a server lost a block.
#[derive(Clone, Copy, Debug)]
pub(crate) enum BlockLoss<'a> {
    Truncated(&'a Event),
    /// A snapshot replaced the block: one sent by the leader `from`, or else the server's own.
    Snapshot {
        event: &'a Event,
        from: Option<ServerId>,
    },
    /// The server went down before its disk had the block.
    Unsynced(&'a Event),
    /// A disk edit removed the block's key.
    Removed(&'a Event),
    /// A disk edit overwrote the block.
    Edited(&'a Event),
    /// A repair discarded it.
    Repaired(&'a Event),
    Unknown,
}

impl BlockFact<'_> {
    pub(super) fn reason(&self, _now: Time) -> Reason {
        match *self {
            Self::OnDisks { ref holders, .. } => {
                let Tally { members, counted, .. } = holders;
                let has = plural(counted.len().max(1), "has", "have");
                let names = list_or_nobody(counted);
                Reason::new(format!("{names} {has} it on disk, {}", shares(members, counted)))
            }
            Self::Uncommitted { is_certain: true, .. } => Reason::new("is not committed"),
            Self::Uncommitted { is_certain: false, .. } => {
                Reason::new("is not known to be committed")
            }
            Self::Committed { block, by: None } => {
                Reason::new(format!("Block {} is committed.", block.height()))
            }
            Self::Committed { block, by: Some((leader, commit_event, basis)) } => {
                let entry = match basis {
                    CommitBasis::OwnTerm => "it in its own term",
                    CommitBasis::LaterBlock => "a later block of its own term",
                    CommitBasis::Unspecified => "it",
                };
                Reason::new(format!(
                    "Block {} is committed: {leader} counted a majority for {entry} at {}.",
                    block.height(),
                    timestamp(commit_event.at)
                ))
                .citing([commit_event])
            }
            Self::Decided { block, leader, commit_event, commit, decider } => {
                let (by, cause) = match decider {
                    Decider::Acknowledgement { arrival, from, message } => (
                        format!("{from}'s acknowledgement, m{}, completed the majority", message.0),
                        Some(arrival),
                    ),
                    Decider::OwnDisk(sync) => {
                        (format!("{leader}'s own disk write completed the majority"), Some(sync))
                    }
                    Decider::Unknown => ("a majority had it".to_owned(), None),
                };

                let together = if commit > block.height() {
                    format!(" It was committed together with block {commit}.")
                } else {
                    String::new()
                };
                let at = timestamp(commit_event.at);
                let text = format!("{leader} committed it at {at}: {by}.{together}");
                Reason::new(text).citing(cause).citing([commit_event])
            }
            Self::Mined { miner, mined, attempts, .. } => {
                let nonces = count(usize::try_from(attempts).unwrap_or(usize::MAX), "nonce");
                Reason::new(format!("{miner} mined it at {}, after {nonces}.", timestamp(mined.at)))
                    .citing([mined])
            }
            Self::SavedBy { ref disks, .. } => {
                let names = list(disks.iter().map(|(id, _)| id));
                Reason::new(format!("By then it was on the disks of {names}."))
                    .citing(disks.iter().map(|(_, event)| *event))
            }
            Self::NeverCommitted { ref disks, .. } => {
                let names = list(disks.iter().map(|(id, _)| id));
                let saved = match disks.len() {
                    0 => "It never reached a disk".to_owned(),
                    1 => format!("It reached only the disk of {names}"),
                    _ => format!("It reached only the disks of {names}"),
                };
                Reason::new(format!(
                    "{saved}, and it was never committed: no client was told of it."
                ))
                .citing(disks.iter().map(|(_, event)| *event))
            }
            Self::Compacted { server, height, base } => Reason::new(format!(
                "Block {height} is committed: {server} has a snapshot at index {base}, which \
                 covers it."
            )),
            Self::NotOnDisk { server, height, is_unreadable } => {
                let article = if is_unreadable { "an unreadable" } else { "no" };
                Reason::new(format!(
                    "The disk of {server} has {article} block {height}, and {server} is down."
                ))
            }
            Self::Appended { appended, .. } => {
                Reason::new(format!("It added the block to its log at {}.", timestamp(appended.at)))
                    .citing([appended])
            }
            Self::Saved { saved, acknowledged, .. } => {
                let and = timestamp_after(", and acknowledged it at ", acknowledged);
                let text = format!("It had saved the block by {}{and}.", timestamp(saved.at));
                Reason::new(text).citing([saved]).citing(acknowledged)
            }
            Self::Unsaved { between: [_, ended], acknowledged, .. } => {
                let text = match acknowledged {
                    None => {
                        "It had not acknowledged this copy: an acknowledgement waits for the disk."
                            .to_owned()
                    }
                    Some(event) => format!(
                        "It had acknowledged the block at {}, without waiting for the disk.",
                        timestamp(event.at)
                    ),
                };
                Reason::new(text).citing(acknowledged).citing([ended])
            }
            Self::Lost { server, block, how } => lost(server, block.height(), how),
            Self::Overwritten { truncated, leader, term, message, from } => Reason::new(format!(
                "{leader}, the leader of term {term}, sent a different block {from} in m{}.",
                message.0
            ))
            .citing([truncated])
            .at(truncated.cause),
        }
    }
}

impl<'a> BlockLoss<'a> {
    /// Returns the event that shows the loss.
    pub(crate) fn event(self) -> Option<&'a Event> {
        match self {
            Self::Truncated(event)
            | Self::Snapshot { event, .. }
            | Self::Unsynced(event)
            | Self::Removed(event)
            | Self::Edited(event)
            | Self::Repaired(event) => Some(event),
            Self::Unknown => None,
        }
    }
}

/// Words the way in which a server lost the block at an index.
fn lost(id: ServerId, height: Index, how: BlockLoss<'_>) -> Reason {
    let at = how.event().map_or(String::new(), |event| timestamp(event.at));
    let saved = format!("{id} had saved block {height}, but");
    Reason::new(match how {
        BlockLoss::Truncated(_) => {
            format!("{id} dropped block {height} at {at}: it conflicts with its leader's log.")
        }
        BlockLoss::Snapshot { from: Some(from), .. } => {
            format!(
                "{id} dropped block {height} at {at}, when it installed the snapshot from {from}."
            )
        }
        BlockLoss::Snapshot { from: None, .. } => {
            format!("{id} replaced block {height} with a snapshot at {at}.")
        }
        BlockLoss::Unsynced(_) => format!(
            "{id} lost block {height} when it went down at {at}: its disk did not have it yet."
        ),
        BlockLoss::Removed(_) => format!("{saved} you removed it from the disk at {at}."),
        BlockLoss::Edited(_) => format!("{saved} you overwrote it on the disk at {at}."),
        BlockLoss::Repaired(_) => format!("{saved} a repair removed it from the disk at {at}."),
        BlockLoss::Unknown => {
            format!("{id} no longer has this block {height}; the trace cannot tell why.")
        }
    })
    .citing(how.event())
}
