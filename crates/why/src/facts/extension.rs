//! Facts about the extensions of Raft that explain what is seen, and their wording.
//!
//! A reader who knows only Figure 2 of the Raft paper cannot derive these. Each sentence names its
//! extension, and makes sense on its own, because an answer moves it behind its other reasons.

use crate::Reason;
use crate::words::timestamp;
use raftbank_bank::base::{Index, Rule, ServerId, Term, Time};
use raftbank_sim::trace::Event;

const LACKS: &str = "an extension that the Raft paper's Figure 2 lacks";

#[derive(Debug)]
pub(crate) enum ExtensionFact<'a> {
    /// A server has timed out, and requests pre-votes without having raised its term.
    TermHeld { server: ServerId },
    /// The request that was sent in this event asked only for a pre-vote.
    AskedPreVote { sent: &'a Event },
    /// A leader that reaches no majority has a timer on which it checks that.
    ChecksQuorum { leader: ServerId },
    /// A leader became a follower in its own term, because no majority had answered it.
    SteppedDown { leader: ServerId, term: Term, ended: &'a Event },
    /// A voter refused the request that arrived in `arrival`, because it knew a working leader.
    KeptLeader { voter: ServerId, arrival: &'a Event },
    /// A block without payments is the first of its term.
    OpensTerm { height: Index, term: Term },
    /// This server transfers its leadership, or began to do so in the event `shown_by`.
    Transfer { leader: ServerId, shown_by: Option<&'a Event> },
    /// A follower's verification refused a block in this event.
    Verified { server: ServerId, refused: &'a Event },
    /// A server withholds its vote because it has lost blocks: now, or when a request arrived.
    Abstains { server: ServerId, arrival: Option<&'a Event> },
}

impl ExtensionFact<'_> {
    /// Returns the rule that switches the extension off, if there is one.
    pub(crate) fn rule(&self) -> Option<Rule> {
        match self {
            Self::TermHeld { .. } | Self::AskedPreVote { .. } => Some(Rule::PreVote),
            Self::ChecksQuorum { .. } | Self::SteppedDown { .. } | Self::KeptLeader { .. } => {
                Some(Rule::CheckQuorum)
            }
            Self::OpensTerm { .. } => Some(Rule::OpeningBlock),
            Self::Verified { .. } => Some(Rule::Verification),
            Self::Transfer { .. } | Self::Abstains { .. } => None,
        }
    }

    pub(super) fn reason(&self, _now: Time) -> Reason {
        // A sentence that is built around a server's name is merged with that about other servers.
        let about = |extension: &str, verb: &str, server: ServerId, rest: &str| {
            Reason::of(format!("{extension}, {LACKS}, {verb} "), server, rest.to_owned())
        };
        let reason = match *self {
            Self::TermHeld { server } => about(
                "Pre-vote",
                "keeps the term of",
                server,
                " from rising: a server starts a new term only once a majority would vote for it \
                 (Ongaro's dissertation, §9.6).",
            ),
            Self::AskedPreVote { sent } => Reason::new(format!(
                "The request was for a pre-vote, {LACKS}: it starts no term, and spends no vote \
                 (Ongaro's dissertation, §9.6)."
            ))
            .citing([sent]),
            Self::ChecksQuorum { leader } => about(
                "Check-quorum",
                "makes",
                leader,
                " step down if no majority answers, even without a higher term (Ongaro's dissertation, §6.2).",
            ),
            Self::SteppedDown { leader, ended, .. } => Reason::new(format!(
                "Check-quorum, {LACKS}, made {leader} step down at {} without a higher term: no \
                 majority had answered it (Ongaro's dissertation, §6.2).",
                timestamp(ended.at)
            ))
            .citing([ended]),
            Self::KeptLeader { voter, arrival } => about(
                "Check-quorum",
                "made",
                voter,
                " refuse: a server that knows a working leader supports no candidate \
                 (§6; Ongaro's dissertation, §4.2.3).",
            )
            .citing([arrival]),
            Self::OpensTerm { height, term } => Reason::new(format!(
                "Block {height} is the opening block of term {term}, {LACKS}: a new leader adds a \
                 block even if nobody pays (§8)."
            )),
            Self::Transfer { leader, shown_by } => about(
                "Leadership transfer",
                "lets",
                leader,
                " tell a successor to start an election at once (Ongaro's dissertation, §3.10).",
            )
            .citing(shown_by),
            Self::Verified { server, refused } => about(
                "Verification",
                "made",
                server,
                " refuse a block: in Raft, a follower does not check what an entry holds.",
            )
            .citing([refused]),
            Self::Abstains { server, arrival } => about(
                "Abstaining",
                "restricts the vote of",
                server,
                " after a loss of blocks: Raft assumes that a disk loses nothing.",
            )
            .citing(arrival),
        };
        reason.naming_extension(self.rule())
    }
}
