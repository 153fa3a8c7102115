//! Explains that a membership change removed a server from the cluster.
//!
//! Being absent from the committed membership is not enough: a server that is still being added is
//! absent too, and a later change may have brought it back. `removal` rules those cases out first.

use super::committed::first_applied;
use super::context::{ExplainContext, is_leader};
use super::facts::ServerFact;
use super::{Answer, Reason};
use raftbank_bank::base::{Index, Rule, ServerId};
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::Role;
use raftbank_sim::sim::Fitness;
use raftbank_sim::trace::{Event, EventKind};

/// Describes the removal of a server, if a committed membership change has removed it.
pub(crate) fn removal(context: &ExplainContext<'_>, id: ServerId) -> Option<Reason> {
    let most_advanced = context.up().map(Server::raft).max_by_key(|raft| raft.commit())?;
    let (since, members) = most_advanced.membership_at(most_advanced.commit());
    // A server that is being added is not among the committed members either.
    let mut rafts = context.up().map(Server::raft);
    let is_being_added = rafts
        .any(|raft| raft.membership().contains(id) && raft.membership_index() > since)
        && context.members().contains(id);
    // Only members are sent blocks.
    let was_member = context.world.setup().membership.contains(id)
        || context.server(id).is_some_and(|server| server.raft().last_index() > Index::ZERO);
    // Its own log may hold later changes that nobody knows to be committed yet.
    let is_ahead =
        context.server(id).is_some_and(|server| server.raft().membership_index() > since);
    if members.contains(id) || is_being_added || is_ahead || !was_member {
        return None;
    }
    // The servers that know of a later change may all be down.
    let is_later = |kind: &EventKind| {
        matches!(kind, EventKind::Server(_, Fact::Applied { block, .. })
            if block.height() > most_advanced.commit() && block.body().membership.is_some())
    };
    // The trace may have discarded the events that applied such a change. Then any intact (`Sound`)
    // log with a later membership may hold it, and so may any damaged disk.
    let may_have_later = |id| match context.world.fitness(id) {
        Fitness::Sound { end, members: theirs, .. } => {
            end.index > most_advanced.commit() && theirs != *members
        }
        _ => true,
    };
    if context.newest(is_later).is_some()
        || (!context.is_complete() && context.world.nodes().any(|(id, _)| may_have_later(id)))
    {
        return None;
    }
    // Only a leader that still replicates to the server tracks its progress.
    let is_abandoned = context.up().all(|server| server.raft().progress(id).is_none());
    let mined = removing_block(context, id);
    Some(context.describe(ServerFact::Removed { server: id, members, mined, is_abandoned }))
}

/// Returns the mining event of the committed block that last removed a server.
fn removing_block<'a>(context: &ExplainContext<'a>, id: ServerId) -> Option<&'a Event> {
    // Go back through the committed memberships. The oldest of those that lack the server, after
    // the last one that lists it, is the removal.
    let mut removing = None;
    for event in context.events_newest_first() {
        let EventKind::Server(_, Fact::Mined { block, .. }) = &event.kind else { continue };
        match &block.body().membership {
            Some(_) if first_applied(context, block.hash()).is_none() => {}
            Some(members) if members.contains(id) => return removing,
            Some(_) => removing = Some(event),
            None => {}
        }
    }
    // No earlier block lists the server, so check that it was a member before this one.
    let mined = removing?;
    let before = super::past::members(context, mined.kind.server()?, mined.id)?;
    before.contains(id).then_some(mined)
}

/// Amends the answer about a server that is up, if it was removed.
pub(crate) fn explain(context: &ExplainContext<'_>, server: &Server, answer: Answer) -> Answer {
    let id = server.id();
    let Some(removal) = removal(context, id) else { return answer };
    let raft = server.raft();
    let is_listed = raft.membership().contains(id);
    let knows = !is_listed && raft.membership_index() <= raft.commit();

    // A server can still be elected while it does not know that its removal is committed. Before
    // revision 6, it also went on if it learned that during its campaign.
    if is_listed || is_leader(server) || (knows && raft.role() != Role::Follower) {
        let awareness =
            if knows { "knows it, but has not stepped down" } else { "does not know it" };
        let mut headline = format!("{id} was removed from the cluster, and {awareness}.");
        // A removed follower only waits, whatever its own membership says.
        if raft.role() != Role::Follower {
            headline += &format!(" {}", answer.headline);
        }
        let reasons = [removal]
            .into_iter()
            .chain(disruption(context, server))
            .chain(answer.reasons)
            .collect();
        return Answer { headline, reasons, ..answer };
    }
    // A server that knows that its removal is committed cannot campaign, so it has no timer.
    let is_silent = knows || raft.next_wake().is_none();
    let headline = if is_silent {
        format!("{id} was removed from the cluster: it has no vote, and waits to be added again.")
    } else {
        format!("{id} was removed from the cluster, and does not know that this is committed.")
    };
    let other_reasons = if is_silent { Vec::new() } else { answer.reasons };
    Answer::new(headline, answer.claim).because([removal]).because(other_reasons)
}

/// Names the paper's guard against a removed server, if this one campaigns without being held back.
fn disruption(context: &ExplainContext<'_>, server: &Server) -> Option<Reason> {
    let is_unguarded = !context.is_on(Rule::CheckQuorum) && !context.is_on(Rule::PreVote);
    (is_unguarded && server.raft().election_timer().is_some()).then(|| {
        Reason::new(
            "Its vote requests can depose a leader, as in Figure 2. The paper's §6 prevents that: a \
             server that has just heard from its leader ignores them. Here that rule is part of \
             check-quorum, which is off.",
        )
    })
}
