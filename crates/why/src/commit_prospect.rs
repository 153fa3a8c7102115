//! Decides whether a leader can commit a block while all faults stay as they are.
//!
//! It need not reach a majority for that. An acknowledgement still counts after its voter has
//! crashed or been cut off.

use super::context::ExplainContext;
use super::signed_commit::commits_by_signed_block;
use raftbank_bank::base::{Endpoint, Index, ServerId};
use raftbank_bank::server::{Packet, Server};
use raftbank_raft::{AppendOutcome, Message};
use raftbank_view::Tally;

/// Whether a server leads, and has or can still get the acknowledgements that commit its block at
/// `height`.
pub(crate) fn is_within_reach(context: &ExplainContext<'_>, id: ServerId, height: Index) -> bool {
    let Some(leader) = context.server(id).filter(|_| context.is_running(id)) else { return false };
    let Some(authority) = context.view.authority(id) else { return false };
    let raft = leader.raft();

    // Any block of the leader's term from there on commits it (§5.4.2).
    let mut own =
        raft.log().iter().filter(|(index, block)| *index >= height && block.term() == raft.term());
    own.any(|(index, _)| {
        let counts = |voter| {
            authority.supporters.counted.contains(&voter)
                || has_acknowledged(context, leader, voter, index)
        };
        Tally::of(raft.membership(), counts).is_quorum()
    })
}

/// Whether a voter's acknowledgement of an index has arrived, or is in flight on a working link.
fn has_acknowledged(
    context: &ExplainContext<'_>,
    leader: &Server,
    voter: ServerId,
    index: Index,
) -> bool {
    let Some(progress) = leader.raft().progress(voter) else { return false };
    let must_name_it = commits_by_signed_block(context.world.config().rules);
    let covers = |matched| if must_name_it { matched == index } else { matched >= index };
    if progress.has_named(index) || covers(progress.match_index()) {
        return true;
    }
    let from = Endpoint::Server(voter);
    let to = Endpoint::Server(leader.id());
    let mut flights =
        context.world.in_flight().filter(|(_, flight)| flight.from == from && flight.to == to);
    context.world.channel().passes(from, to).is_ok()
        && flights.any(|(_, flight)| {
            let Packet::Raft(Message::AppendEntriesReply(reply), _) = &*flight.packet else {
                return false;
            };
            let AppendOutcome::Accepted { match_index } = reply.outcome else { return false };
            reply.term == leader.raft().term() && covers(match_index)
        })
}
