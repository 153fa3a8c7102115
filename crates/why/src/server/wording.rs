//! Words a [`ServerStatus`] at two lengths: a caption for the diagram, and one or two sentences for
//! the inspector, the sidebar and the answer to "Why?".
//!
//! An *impairment* is a pause, a repair or a damaged disk. A leader's *supporters* are the voters
//! that it reaches and that are not in a later term.

use super::election::{ElectionCause, ElectionWin};
use super::seat::{Awareness, SeatChange};
use super::status::{Activity, Impairment, LeaderLink, Outage, ServerStatus};
use crate::words::in_words;
use raftbank_bank::base::ServerId;
use raftbank_bank::disk::order::Seat;
use raftbank_sim::sim::RepairStage;
use raftbank_text::list;
use raftbank_view::Tally;

const CANNOT_COMMIT: &str = "It cannot commit new blocks.";

impl ServerStatus {
    /// Describes the server in one or two sentences. An impairment takes precedence.
    pub fn sentence(&self) -> String {
        match self.impairment {
            Some(impairment) => impairment.sentence(self.id),
            None => self.activity_sentence(),
        }
    }

    /// Describes the server's activity, after any change of its seat. It leaves out any impairment.
    pub(crate) fn activity_sentence(&self) -> String {
        let activity = self.activity.sentence(self.id, self.seat, self.tally.as_ref());
        let Some(change) = self.seat_change else { return activity };
        let change = change.sentence(self.id, self.seat);
        // A follower that is no member gets nothing from its leader, whatever it believes.
        let is_active = self.activity.is_leader()
            || matches!(self.activity, Activity::Candidate { .. } | Activity::PreCandidate { .. });
        if self.seat == Seat::Outsider && !is_active {
            change
        } else {
            format!("{change} {activity}")
        }
    }

    /// Names the server's outage or impairment in a word or two, if it has one.
    pub fn fault_caption(&self) -> Option<&'static str> {
        match &self.activity {
            Activity::Down(outage) => Some(outage.caption()),
            _ => self.impairment.map(Impairment::caption),
        }
    }

    /// Returns captions for the server's role, longest first, so that the caller can take the first
    /// that fits. A voting follower and a server that is down have none.
    ///
    /// A leader's caption counts its supporters if it is blocked or if `is_partitioned`, after a
    /// `verb` such as `reaches`.
    pub fn role_captions(&self, is_partitioned: bool, verb: &str) -> Vec<String> {
        // There is one share for each set of voters: two during a membership change (joint
        // consensus), and none if the tally is unknown.
        let shares = self.tally.as_ref().map_or_default(Tally::shares);
        let owned = |forms: &[&str]| forms.iter().map(|form| (*form).to_owned()).collect();
        match (&self.activity, &shares[..]) {
            (Activity::Down(_) | Activity::Unknown, _) | (Activity::Candidate { .. }, []) => vec![],
            (Activity::Candidate { .. }, _) if self.seat != Seat::Outsider => {
                let votes =
                    shares.iter().map(|share| format!("{} of {}", share.counted, share.needed));
                let votes = list(votes);
                vec![format!("{votes} needed votes"), format!("{votes} votes"), votes]
            }
            (activity, _) if !activity.is_leader() => owned(match self.seat {
                Seat::Voter => &[],
                Seat::Learner => &["learner, no vote", "learner"],
                Seat::Outsider => &["not a member"],
            }),
            (Activity::PausedLeader { .. }, _) | (_, []) => owned(&["leader"]),
            (activity, [_]) if !activity.is_blocked_leader() && !is_partitioned => {
                owned(&["leader"])
            }
            (_, [share]) => {
                let count = format!("{} of {}", share.counted, share.voters);
                let long = format!("leader, {verb} {count}");
                owned(&[&long, &format!("{verb} {count}"), &count, "leader"])
            }
            _ => owned(&["leader, needs two majorities", "two majorities", "leader"]),
        }
    }
}

impl Activity {
    /// Describes this activity of server `id`. With a leader's `supporters`, it can say what share
    /// of the voters elected it.
    fn sentence(&self, id: ServerId, seat: Seat, supporters: Option<&Tally>) -> String {
        match self {
            Self::Down(outage) => outage.sentence(id),
            Self::Leader { win: Some(win), .. } if !win.voters.is_empty() => {
                elected(id, win, supporters)
            }
            Self::Leader { term, .. } => {
                format!("{id} leads because a majority voted for it in term {term}.")
            }
            Self::Transferring { successor } => {
                format!("{id} leads, and is transferring leadership to {successor}.")
            }
            Self::PausedLeader { term } => {
                format!("{id} leads term {term}, but can commit nothing.")
            }
            Self::ReplacedLeader { by, term } => {
                format!("{id} still thinks that it leads. {by} already leads term {term}.")
            }
            Self::IsolatedLeader { reach } => {
                format!(
                    "{id} leads, but gets answers from {}. {CANNOT_COMMIT}",
                    reach_phrase(id, reach)
                )
            }
            Self::OutdatedLeader => {
                format!("{id} leads, but too many servers are in a later term. {CANNOT_COMMIT}")
            }
            Self::Candidate { votes, cause } => candidate(id, votes.as_ref(), *cause),
            Self::PreCandidate { cause } => format!(
                "{id} wants to lead{}. It first checks whether it could win (a pre-vote).",
                because(*cause)
            ),
            Self::Follower { leader, link, may_campaign } => {
                follower(id, seat, *leader, *link, *may_campaign)
            }
            Self::UnawareOfLeader { leader, is_cut } => {
                let problem =
                    if *is_cut { "has a cut link to it" } else { "has not heard from it yet" };
                format!("{leader} leads, but {id} {problem}.")
            }
            Self::Voted { candidate } => {
                format!("{id} voted for {candidate}, and waits for the result.")
            }
            Self::Leaderless { may_campaign: true } => {
                format!("{id} knows no leader. When it times out, it starts an election.")
            }
            Self::Leaderless { may_campaign: false } if seat == Seat::Voter => {
                format!("{id} knows no leader, and waits for one.")
            }
            Self::Leaderless { may_campaign: false } => {
                format!("{id} knows no leader. It waits for one, since it has no vote.")
            }
            Self::NonMember => {
                format!("{id} is not a member of the cluster. It gets no blocks and has no vote.")
            }
            Self::PlainFollower => format!("{id} is a follower."),
            Self::Unknown => format!("The role of {id} is unknown."),
        }
    }
}

impl SeatChange {
    /// Describes this change for server `id`, whose place in the cluster is `seat`.
    fn sentence(self, id: ServerId, seat: Seat) -> String {
        let noun = if seat == Seat::Voter { "a voter" } else { "a learner" };
        let removed = format!("{id} was removed from the cluster");
        match self {
            Self::Unheard { is_committed: true } => {
                format!("{id} is {noun}, but its own log does not say so yet.")
            }
            Self::Unheard { is_committed: false } => {
                format!("An uncommitted change makes {id} {noun}, but its own log does not say so.")
            }
            Self::Leaving(to) => {
                let change =
                    if to == Seat::Learner { "becoming a learner" } else { "being removed" };
                let meanwhile = if seat == Seat::Voter {
                    " Until then, its vote may be needed, and it can lead."
                } else {
                    ""
                };
                format!("{id} is {change}, but that is not committed yet.{meanwhile}")
            }
            Self::Removed(Awareness::Unaware) => format!("{removed}, and does not know it."),
            Self::Removed(Awareness::Unsure) => {
                format!("{removed}, and does not know that this is committed.")
            }
            Self::Removed(Awareness::Persisting) => {
                format!("{removed}, and knows it, but has not stepped down.")
            }
            Self::Removed(Awareness::Waiting) => {
                format!("{removed}: it has no vote, and waits to be added again.")
            }
            Self::Unconfirmed => {
                format!("{id} is not a member of the cluster, and does not know it.")
            }
        }
    }
}

impl Outage {
    /// Names the outage in a word or two.
    pub fn caption(&self) -> &'static str {
        match self {
            Self::Crashed => "crashed",
            Self::ShutDown => "stopped",
            Self::DiskFull { .. } => "disk full",
            Self::Unreadable { .. } => "bad disk",
            Self::Unknown => "down",
        }
    }

    /// Describes this outage of server `id`.
    pub fn sentence(&self, id: ServerId) -> String {
        match self {
            Self::Crashed => format!("{id} crashed. Only what was on its disk is left."),
            Self::ShutDown => format!("{id} was shut down. Its chain is safe on its disk."),
            Self::DiskFull { key } => format!(
                "{id} stopped because its disk is full. It could not save {}.",
                record_name(key.as_deref())
            ),
            Self::Unreadable { key } => format!(
                "{id} stopped because it cannot trust its disk: {} was damaged.",
                record_name(key.as_deref())
            ),
            Self::Unknown => format!("{id} is down."),
        }
    }
}

impl Impairment {
    /// Names the impairment in a word or two.
    pub fn caption(self) -> &'static str {
        match self {
            Self::Paused => "paused",
            Self::Repair(_) => "in repair",
            Self::LostBlocks { may_vote: true } => "lost blocks",
            Self::LostBlocks { may_vote: false } | Self::ForeignChain => "no vote",
        }
    }

    /// Describes this impairment of server `id`.
    pub fn sentence(self, id: ServerId) -> String {
        let rest = match self {
            Self::Paused => {
                "is paused. It sends nothing, and messages to it wait until it resumes."
            }
            Self::Repair(RepairStage::NeedsLeader) => {
                "waits for its repair. That takes a leader and a majority of sound servers."
            }
            Self::Repair(RepairStage::Leaving) => {
                "has lost its term and vote. Its repair first removes it from the cluster."
            }
            Self::Repair(RepairStage::Learning) => {
                "must catch up. It copies the chain as a learner, without a vote."
            }
            Self::Repair(RepairStage::Promoting) => "has caught up, and gets its vote back.",
            Self::ForeignChain => {
                "has other blocks than it saved. It can't vote until it is repaired."
            }
            Self::LostBlocks { may_vote: true } => {
                "has lost blocks. Until it has them again, it votes only for a log as up to date \
                 as the one it lost."
            }
            Self::LostBlocks { may_vote: false } => {
                "has lost blocks. It can't vote until a leader has sent them again."
            }
        };
        format!("{id} {rest}")
    }
}

/// Says how few voters a server without a quorum gets answers from: `only one other server`.
pub fn reach_phrase(id: ServerId, reach: &Tally) -> String {
    match reach.others(id).len() {
        0 => "no other server".to_owned(),
        _ if reach.members.is_joint() => "too few of the old or the new members".to_owned(),
        1 => "only one other server".to_owned(),
        more => format!("only {} other servers", in_words(more)),
    }
}

fn elected(id: ServerId, win: &ElectionWin, supporters: Option<&Tally>) -> String {
    let cause = format!("{id} leads because {} voted for it.", list(&win.voters));
    win.count(id, supporters).map_or(cause.clone(), |count| format!("{cause} {count}"))
}

impl ElectionWin {
    /// Counts the votes for the leader `id`, if the membership of that time is known. The number of
    /// voters is named only if it is unchanged.
    pub(crate) fn count(&self, id: ServerId, supporters: Option<&Tally>) -> Option<String> {
        let unchanged = supporters.filter(|_| self.has_same_members).map(|tally| &tally.members);
        let members = self.members.as_ref().or(unchanged)?;
        let votes = Tally::of(members, |voter| voter == id || self.voters.contains(&voter));
        let result = match votes.shares()[..] {
            [share] if self.has_same_members => {
                format!(
                    "made {} of {}, a majority",
                    in_words(share.counted),
                    in_words(share.voters)
                )
            }
            _ => "was a majority".to_owned(),
        };
        Some(if members.is_voter(id) {
            format!("With its own vote, that {result}.")
        } else {
            format!("That {result}; its own vote did not count, since it is leaving the voters.")
        })
    }
}

fn candidate(id: ServerId, votes: Option<&Tally>, cause: Option<ElectionCause>) -> String {
    let progress = votes.map_or(String::new(), |votes| {
        let needed = match votes.shares()[..] {
            [share] => in_words(share.needed),
            _ => "two majorities",
        };
        let has = if votes.counted.is_empty() { "none yet" } else { in_words(votes.counted.len()) };
        format!(" It has {has}, and needs {needed}.")
    });
    format!("{id} asks for votes{}.{progress}", because(cause))
}

fn because(cause: Option<ElectionCause>) -> String {
    match cause {
        Some(ElectionCause::Timeout) => " because it timed out".to_owned(),
        Some(ElectionCause::Nudge) => " because its election timeout was cut short".to_owned(),
        Some(ElectionCause::Transfer(leader)) => {
            format!(" because {leader} transfers leadership to it")
        }
        None => String::new(),
    }
}

fn follower(
    id: ServerId,
    seat: Seat,
    leader: ServerId,
    link: LeaderLink,
    may_campaign: bool,
) -> String {
    // A learner has no election timeout, so it never gives up on a silent leader.
    let notices = if may_campaign { " It will notice when it times out." } else { "" };
    match link {
        LeaderLink::LeaderDown => format!("{id} still follows {leader}, which is down.{notices}"),
        LeaderLink::LeaderPaused => {
            format!("{id} still follows {leader}, which is paused.{notices}")
        }
        LeaderLink::LeaderSteppedDown => {
            format!("{id} still follows {leader}, which no longer leads its term.")
        }
        LeaderLink::Cut => {
            format!("{id} still follows {leader}, but the link between them is cut.")
        }
        _ if seat != Seat::Voter => format!("{id} copies the chain of {leader}, but has no vote."),
        LeaderLink::UpToDate => {
            format!("{id} is a follower, and is up to date with the leader, {leader}.")
        }
        LeaderLink::Behind { first, last } if first == last => {
            format!("{id} follows {leader}, and waits for block {last}.")
        }
        LeaderLink::Behind { first, last } => {
            format!("{id} follows {leader}, and waits for blocks {first} to {last}.")
        }
        LeaderLink::Connected => format!("{id} follows {leader}."),
    }
}

/// Turns a disk key into words: `block/3` becomes `block 3`.
fn record_name(key: Option<&str>) -> String {
    key.map_or("a record".to_owned(), |key| key.replace('/', " "))
}
