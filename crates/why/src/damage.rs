//! Explains damaged disks: which servers abstain from elections, and what a repair is waiting for.
//!
//! A server whose disk lost blocks *abstains*: it does not campaign, and withholds votes that could
//! elect a leader without those blocks. A *repair* brings a damaged server back with the help of
//! the others, and needs a leader. If too few voters are left to elect one, the bank is *closed*.

use super::context::ExplainContext;
use super::facts::{DiskFact, ExtensionFact};
use super::words::shares;
use super::{Reason, Remedy};
use raftbank_bank::base::{Map, Membership, ServerId};
use raftbank_bank::server::repair::has_unfinished_change;
use raftbank_sim::sim::Fitness;
use raftbank_sim::sim::{Action, Down};
use raftbank_sim::trace::StopReason;
use raftbank_view::Tally;

/// Returns a clause and its reasons if disk damage leaves too few voters for any election, even
/// after all healing and repairs.
pub(crate) fn closed(context: &ExplainContext<'_>) -> Option<(String, Vec<Reason>)> {
    let world = context.world;
    // Usually the servers that are up settle this, and no disk has to be verified.
    let up = context.up().map(|server| (server.id(), Fitness::of(server)));
    if world.can_elect(&up.collect()) {
        return None;
    }
    let servers = world.fitness_of_all();
    let sound = sound_voters(context, &servers);
    if sound.is_quorum() || world.can_elect(&servers) {
        return None;
    }
    let mut reasons = voter_states(context, &sound.members);
    reasons.extend(sound.absent().into_iter().filter_map(|id| unfinished_change(context, id)));
    let counted = shares(&sound.members, &sound.counted);
    reasons.push(Reason::new(format!("The servers that could vote are {counted}")));
    reasons.extend(copies_without_a_vote(context, &servers, &sound));
    Some((context.describe(DiskFact::Closed { sound }).text, reasons))
}

/// Counts the voters that could still vote, by the membership of the possible candidate with the
/// most up-to-date log. A [`Fitness`] says what part a server can take in an election.
fn sound_voters(context: &ExplainContext<'_>, servers: &Map<ServerId, Fitness>) -> Tally {
    let best = servers.values().filter_map(Fitness::candidacy).max_by_key(|(end, _)| *end);
    let members = best.map_or_else(|| context.members(), |(_, members)| members.clone());
    let best = best.map(|(end, _)| end);
    Tally::of(&members, |id| servers.get(&id).is_some_and(|voter| voter.has_vote(best)))
}

/// Describes the servers without a vote that have all the blocks that some voter has lost.
fn copies_without_a_vote(
    context: &ExplainContext<'_>,
    servers: &Map<ServerId, Fitness>,
    sound: &Tally,
) -> Vec<Reason> {
    // `Short(end)` is a server that lost blocks, and votes only for a log that reaches `end`.
    let lost_ends = sound.absent().into_iter().filter_map(|id| match servers.get(&id)? {
        Fitness::Short(end) => Some(*end),
        _ => None,
    });
    let Some(needed) = lost_ends.min() else { return Vec::new() };
    let others = servers.iter().filter(|(id, _)| !sound.members.is_voter(**id));
    let copies = others.filter_map(|(server, fitness)| {
        let Fitness::Sound { end, members, may_campaign: false } = fitness else { return None };
        let is_learner = members.contains(*server);
        let fact = DiskFact::CopyWithoutVote { server: *server, end: *end, is_learner };
        (*end >= needed).then(|| context.describe(fact))
    });
    copies.collect()
}

/// Explains that a server cannot start, while its disk holds the record of an interrupted
/// replacement of its log's tail.
fn unfinished_change(context: &ExplainContext<'_>, server: ServerId) -> Option<Reason> {
    let node = context.world.node(server)?;
    let is_kept_down = node.server().is_none()
        && has_unfinished_change(node.disk().image())
        && context.world.recover(server).is_err();
    is_kept_down.then(|| context.describe(DiskFact::UnfinishedChange { server }))
}

/// Describes each voter that is not running, is damaged or is being repaired.
fn voter_states(context: &ExplainContext<'_>, members: &Membership) -> Vec<Reason> {
    let voters = members.all().filter(|id| members.is_voter(*id));
    let states = voters
        .flat_map(|id| [context.not_running(id), damage(context, id), repair_stage(context, id)]);
    states.flatten().collect()
}

/// Finds the damage on a server's disk. A server that is down may not have noticed it yet.
fn find(context: &ExplainContext<'_>, id: ServerId) -> Option<DiskFact<'static>> {
    match context.world.node(id)?.server() {
        Some(server) if server.has_foreign_chain() => Some(DiskFact::ForeignChain { server: id }),
        Some(server) => {
            let lost_end = server.raft().lost_end()?;
            let votes = server.raft().vote_threshold().is_some();
            Some(DiskFact::Abstains { server: id, lost_end, votes })
        }
        None => match context.world.recover(id) {
            Ok(recovered) => {
                recovered.raft().is_abstaining().then_some(DiskFact::LacksBlocks { server: id })
            }
            Err(error) => Some(DiskFact::CannotStart { server: id, error }),
        },
    }
}

/// Describes the damage on a server's disk, unless its failure to start already reports it.
pub(crate) fn damage(context: &ExplainContext<'_>, id: ServerId) -> Option<Reason> {
    let fact = find(context, id)?;
    if let DiskFact::CannotStart { error, .. } = &fact
        && let Some(Down::Stopped(StopReason::Unreadable(known))) = context.world.node(id)?.down()
        && error == known
    {
        return None;
    }
    let abstains = matches!(fact, DiskFact::Abstains { .. })
        .then_some(ExtensionFact::Abstains { server: id, arrival: None });
    Some(context.describe(fact).because(abstains.and_then(|fact| context.extension(fact))))
}

/// Describes the stage of a server's repair, if there is one.
pub(crate) fn repair_stage(context: &ExplainContext<'_>, server: ServerId) -> Option<Reason> {
    let stage = context.world.repair_stage(server)?;
    Some(context.describe(DiskFact::Repairing { server, stage }))
}

/// Suggests a repair, unless one is already requested or the run was recorded by an engine version
/// that had no repairs.
pub(crate) fn remedy(context: &ExplainContext<'_>, id: ServerId) -> Option<Remedy> {
    let remedy =
        || Remedy::new(format!("Repair {id} from the others"), Action::Repair { server: id });
    context.world.can_repair(id).then(remedy)
}

/// Returns a clause and its reasons if only the abstention of damaged voters prevents an election.
pub(crate) fn blocked_by_abstainers(context: &ExplainContext<'_>) -> Option<(String, Vec<Reason>)> {
    let servers = context.view.blocking_abstainers();
    (!servers.is_empty()).then(|| {
        let clause = context.describe(DiskFact::BlockedByAbstainers { servers }).text;
        (clause, voter_states(context, &context.members()))
    })
}
