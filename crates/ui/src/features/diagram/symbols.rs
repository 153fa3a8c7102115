//! The diagram's symbols and their meanings, for *Help* and for the key of an exported picture.

use super::motion::{Dial, MarkKind, kind};
use super::{BlockState, ClusterDiagram, LinkState, Motion};
use crate::model::standing;
use crate::text::prose::number;
use raftbank_bank::base::majority;
use raftbank_sim::sim::{Flight, World};

/// A symbol in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Sign {
    Timer,
    Mining,
    VoteRequest,
    /// The reply that grants a vote.
    Ballot,
    Refusal,
    Vote,
    /// A candidate's hexagon, with the number of votes it needs. `None` in the help, which applies
    /// to any cluster size.
    Candidate(Option<usize>),
    Block,
    Stored,
    Rejection,
    Open,
    Compacted,
    Payment,
    Heartbeat,
    /// The line between two groups of servers. The help lists it as a cut link.
    Partition,
    Cut,
    Slow,
    Lost,
}

impl Sign {
    /// Every symbol, for the help.
    pub(crate) const ALL: [Self; 17] = [
        Self::Timer,
        Self::VoteRequest,
        Self::Ballot,
        Self::Refusal,
        Self::Vote,
        Self::Candidate(None),
        Self::Heartbeat,
        Self::Payment,
        Self::Mining,
        Self::Block,
        Self::Stored,
        Self::Rejection,
        Self::Open,
        Self::Compacted,
        Self::Cut,
        Self::Slow,
        Self::Lost,
    ];

    /// Returns the legend's label.
    pub(crate) fn words(self) -> String {
        let words = match self {
            Self::Timer => "election timeout",
            Self::Mining => "mining a block",
            Self::VoteRequest => "vote request",
            Self::Ballot => "vote",
            Self::Refusal => "vote refused",
            Self::Rejection => "rejection",
            Self::Vote => "vote granted",
            Self::Candidate(None) => "candidate: needs a majority",
            Self::Candidate(Some(1)) => "candidate: needs one vote",
            Self::Candidate(Some(needed)) => {
                return format!("candidate: needs {} votes", number(needed));
            }
            Self::Block => "block in flight",
            Self::Stored => "acknowledgement",
            Self::Open => "not committed",
            Self::Compacted => "replaced by a snapshot",
            Self::Payment => "payment",
            Self::Heartbeat => "heartbeat",
            Self::Partition => "partition",
            Self::Cut => "cut link",
            Self::Slow => "slow or lossy link",
            Self::Lost => "lost message",
        };
        words.to_owned()
    }

    /// Returns the symbol as SVG markup for a 14-pixel square.
    pub(crate) fn drawing(self) -> &'static str {
        match self {
            Self::Timer => {
                r#"<circle class="ring" stroke-width="2.5" cx="7" cy="7" r="5.5"/><path class="arc" stroke-width="2.5" d="M7 1.5A5.5 5.5 0 1 1 1.5 7"/>"#
            }
            Self::Mining => {
                r#"<path class="hex-ring" stroke-width="2" stroke-dasharray="27 8" d="M7 1l5.5 3v6L7 13l-5.5-3V4z"/>"#
            }
            Self::VoteRequest => r#"<path class="m-vote" d="M7 1l6.5 11.5H.5z"/>"#,
            Self::Ballot => r#"<path class="m-vote rep" stroke-width="2" d="M7 2l5 9.5H2z"/>"#,
            Self::Refusal => {
                r#"<path class="m-refusal" d="M7 1l6.5 11.5H.5zM5 6.5l4 4m0-4l-4 4"/>"#
            }
            Self::Rejection => r#"<path class="m-refusal" d="M2 2h10v10H2zM5 5l4 4m0-4l-4 4"/>"#,
            Self::Vote => r#"<path class="tie" d="M0 7h14"/>"#,
            Self::Candidate(_) => {
                r#"<path class="candidate-ring" stroke-width="2" d="M7 1l5.5 3v6L7 13l-5.5-3V4z"/>"#
            }
            Self::Block => r#"<rect class="m-blk" x="1" y="1" width="12" height="12" rx="3"/>"#,
            Self::Stored => r#"<rect class="m-rep" x="2" y="2" width="10" height="10" rx="2.5"/>"#,
            Self::Open => r#"<rect class="blk p" x="1" y="1" width="12" height="12" rx="3"/>"#,
            Self::Compacted => {
                r#"<rect class="blk kept" x="1" y="1" width="12" height="12" rx="3"/>"#
            }
            Self::Payment => r#"<path class="m-pay" d="M7 0l7 7-7 7-7-7z"/>"#,
            Self::Heartbeat => r#"<circle class="m-beat" cx="7" cy="7" r="3"/>"#,
            Self::Partition | Self::Cut => r#"<path class="gap" d="M1 7h13"/>"#,
            Self::Slow => r#"<path class="wire own" d="M0 7h14"/>"#,
            Self::Lost => r#"<path class="lost" d="M3 3l8 8m0-8l-8 8"/>"#,
        }
    }
}

/// Returns the symbol of a message in flight.
pub(crate) fn sign(world: &World, flight: &Flight) -> Sign {
    match kind(world, flight.to, flight.from, &flight.packet).0 {
        MarkKind::Block(_) => Sign::Block,
        MarkKind::Stored(_) => Sign::Stored,
        MarkKind::VoteRequest => Sign::VoteRequest,
        MarkKind::Vote => Sign::Ballot,
        MarkKind::VoteRefused => Sign::Refusal,
        MarkKind::Rejection => Sign::Rejection,
        MarkKind::Payment | MarkKind::PaymentReply => Sign::Payment,
        MarkKind::Heartbeat | MarkKind::HeartbeatReply | MarkKind::Lost => Sign::Heartbeat,
    }
}

/// Returns the symbols that are currently visible, in legend order.
pub(crate) fn signs(world: &World, diagram: &ClusterDiagram, motion: &Motion) -> Vec<Sign> {
    let mut signs = Vec::new();
    let has =
        |condition: fn(&MarkKind) -> bool| motion.marks.iter().any(|mark| condition(&mark.kind));
    let mut add = |sign: Sign, is_present: bool| {
        if is_present {
            signs.push(sign);
        }
    };

    // The order of these calls is the legend's. A crowded diagram's legend leaves out the timers
    // and the uncommitted blocks.
    let is_crowded = !diagram.layout.sizes.all;
    let timers = motion.dials.iter().any(|dial| matches!(dial, Dial::Timer(_)));
    add(Sign::Timer, !is_crowded && timers);
    add(Sign::Mining, motion.dials.iter().any(|dial| matches!(dial, Dial::Mining(_))));
    add(Sign::VoteRequest, has(|kind| *kind == MarkKind::VoteRequest));
    add(Sign::Ballot, has(|kind| *kind == MarkKind::Vote));
    add(Sign::Refusal, has(|kind| *kind == MarkKind::VoteRefused));
    add(Sign::Vote, !diagram.votes.is_empty());

    // During a membership change a candidate needs two majorities, so no one number can be given.
    let members = standing::members(world);
    let needed = (!members.is_joint()).then(|| majority(members.voters().len()));
    add(Sign::Candidate(needed), diagram.servers.iter().any(|server| server.won.is_some()));
    add(Sign::Block, has(|kind| matches!(kind, MarkKind::Block(_))));
    add(Sign::Stored, has(|kind| matches!(kind, MarkKind::Stored(_))));
    add(Sign::Rejection, has(|kind| *kind == MarkKind::Rejection));
    let blocks = || diagram.servers.iter().flat_map(|server| &server.blocks);
    add(Sign::Open, !is_crowded && blocks().any(|block| block.state == BlockState::Open));
    add(Sign::Compacted, blocks().any(|block| block.state == BlockState::Compacted));
    add(Sign::Payment, has(|kind| *kind == MarkKind::Payment));
    add(Sign::Heartbeat, has(|kind| *kind == MarkKind::Heartbeat));
    let directions = || {
        let of_clients = diagram.client_links.iter().flat_map(|link| link.directions);
        diagram.links.iter().flat_map(|link| link.directions).chain(of_clients)
    };
    add(Sign::Partition, diagram.has_cut());
    add(Sign::Cut, directions().any(|direction| direction == LinkState::Cut));
    add(Sign::Slow, directions().any(|direction| direction == LinkState::Own));
    add(Sign::Lost, has(|kind| *kind == MarkKind::Lost));
    signs
}
