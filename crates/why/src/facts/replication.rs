//! Facts about the replication of a block from a leader to a voter, and their wording.
//!
//! Other modules find a fact and its evidence in the trace. Its `reason` method only puts it into
//! words, so that a sentence cannot claim more than was found.
//!
//! A voter *rejects* an append by Raft's rules, for its term or a log mismatch. It *refuses* a
//! block that fails verification, for example because a hash is wrong.

use crate::Reason;
use crate::words::{timestamp, timestamp_after, took};
use raftbank_bank::base::{Index, ServerId, Span, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_sim::trace::Event;
use raftbank_text::count;

#[derive(Debug)]
pub(crate) enum ReplicationFact<'a> {
    /// A block is in a server's log but not yet on its disk. `since` is the event in which a leader
    /// appended it or a follower received it.
    Syncing {
        server: ServerId,
        block: &'a Block,
        is_leader: bool,
        since: Option<&'a Event>,
        sync: Span,
    },
    /// A voter has the block on disk, but the leader has not received the acknowledgement.
    Uncounted { leader: ServerId, voter: ServerId, block: &'a Block },
    /// A leader is not sending the block to a voter. With `never_sent`, it has not sent it at all
    /// in its current term.
    Withheld { leader: ServerId, voter: ServerId, block: &'a Block, never_sent: bool, hold: Hold },
    /// An append with the block arrived, but the voter does not have the block.
    Rejected { voter: ServerId, block: &'a Block, arrival: &'a Event, rejection: Rejection },
    /// A server refused a block or snapshot that failed verification, at least `times` times in a
    /// row.
    Refused {
        server: ServerId,
        refused: &'a Event,
        is_snapshot: bool,
        height: Index,
        why: &'a str,
        times: usize,
    },
    /// The message that was refused in `refused` had been tampered with.
    Altered { refused: &'a Event, altered: &'a Event },
    /// A follower installed these snapshots, newest first, and needs another.
    Reinstalled { leader: ServerId, follower: ServerId, installs: Vec<&'a Event> },
}

/// The reason why a leader does not send a block.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Hold {
    OwnDisk,
    /// The voter has installed the snapshot at this index, but the leader does not know that yet.
    Snapshot(Index),
    Probing,
    /// This many earlier appends are unacknowledged.
    Window(usize),
    /// The leader has sent the block and is waiting for the acknowledgement.
    Sent,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Rejection {
    /// The voter's log differs before the block. The leader retries from index `next`.
    LogMismatch {
        leader: ServerId,
        next: Index,
    },
    /// The voter was in this later term.
    StaleTerm(Term),
    Unknown,
}

impl ReplicationFact<'_> {
    pub(super) fn reason(&self, _now: Time) -> Reason {
        match *self {
            Self::Syncing { server, is_leader, since, sync, .. } => {
                let disk = if is_leader {
                    format!("{server}'s own disk")
                } else {
                    format!("{server} has received it; its disk")
                };
                Reason::new(format!("{disk} does not have it yet: a sync takes {}.", took(sync)))
                    .citing(since)
            }
            Self::Uncounted { leader, voter, .. } => Reason::new(format!(
                "{voter} has it on its disk, and {leader} does not know it yet."
            )),
            Self::Withheld { leader, voter, never_sent, hold, .. } => {
                withheld(leader, voter, never_sent, hold)
            }
            Self::Rejected { voter, arrival, rejection, .. } => Reason::new(match rejection {
                Rejection::LogMismatch { leader, next } => format!(
                    "{voter} rejected it, because its log does not match before that block; \
                     {leader} retries from index {next}."
                ),
                Rejection::StaleTerm(term) => {
                    format!("{voter} rejected it, because it was in term {term} already.")
                }
                Rejection::Unknown => format!(
                    "An append with it reached {voter} at {}; the trace cannot tell why {voter} \
                     does not have it.",
                    timestamp(arrival.at)
                ),
            })
            .citing([arrival]),
            Self::Refused { server, refused, is_snapshot, height, why, times } => {
                let subject = if is_snapshot { "the snapshot at index" } else { "block" };
                let often = match times {
                    1 => String::new(),
                    times => format!(" That makes {times} refusals in a row."),
                };
                let at = timestamp(refused.at);
                Reason::new(format!("{server} refused {subject} {height} at {at}: {why}.{often}"))
                    .at(refused.cause)
                    .citing([refused])
            }
            Self::Altered { altered, .. } => {
                let at = timestamp(altered.at);
                Reason::new(format!("You tampered with it in flight, at {at}.")).citing([altered])
            }
            Self::Reinstalled { leader, follower, ref installs } => {
                let since = timestamp_after(" since ", installs.last().copied());
                Reason::new(format!(
                    "{follower} has installed {}{since}, and each time fell behind the blocks that \
                     {leader} still has.",
                    count(installs.len(), "snapshot"),
                ))
                // Only the newest three are cited, however many there are.
                .citing(installs.iter().copied().take(3))
            }
        }
    }
}

fn withheld(leader: ServerId, voter: ServerId, never_sent: bool, hold: Hold) -> Reason {
    let before = if never_sent {
        format!("{leader} has not sent it to ")
    } else {
        format!("{leader} is not sending it to ")
    };
    match hold {
        Hold::OwnDisk => {
            Reason::new(format!("{leader} sends it to {voter} once its own disk has it."))
        }
        Hold::Snapshot(height) => Reason::new(format!(
            "{voter} has the snapshot at index {height}. {leader} sends the later blocks once \
             that is acknowledged."
        )),
        Hold::Probing => {
            let after = ": it waits for a reply that shows where their logs match.";
            Reason::of(before, voter, after.to_owned())
        }
        Hold::Window(appends) => {
            Reason::new(format!("{before}{voter}: {appends} earlier appends are unacknowledged."))
        }
        Hold::Sent => Reason::new(format!(
            "{leader} waits for {voter} to acknowledge it; the trace cannot tell what happened to \
             the append."
        )),
    }
}
