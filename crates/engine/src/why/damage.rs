//! Explains damaged disks: which servers abstain from elections, and what a repair is waiting for.

use super::context::ExplainContext;
use super::facts::DiskFact;
use super::words::shares;
use super::{Reason, Remedy};
use crate::base::{Change, Map, ServerId};
use crate::raft::Position;
use crate::server::Server;
use crate::server::repair::Damage;
use crate::sim::{Action, Down};
use crate::trace::StopReason;
use crate::view::Tally;

/// Returns the voters that could still vote, if disk damage leaves too few for any election, even
/// after all healing and repairs.
fn too_few_sound_voters(context: &ExplainContext<'_>) -> Option<Tally> {
    let members = context.members();
    let voters = members.all().filter(|id| members.is_voter(*id));
    let logs: Map<ServerId, Log> = voters.map(|id| (id, Log::of(context, id))).collect();
    let best = logs.values().filter_map(Log::sound_end).max();
    let sound = Tally::of(&members, |id| match logs[&id] {
        Log::Sound(_) => true,
        Log::Short(threshold) => Some(threshold) <= best,
        Log::Useless => false,
    });
    (!sound.is_quorum()).then_some(sound)
}

/// The state of a server's log for an election, once the server is started and repaired as far as
/// is possible without a leader.
enum Log {
    /// The log is intact and ends at this position.
    Sound(Position),
    /// The server lost blocks, and votes only for a log that ends at this position or later.
    Short(Position),
    /// The server cannot start, or votes for nobody.
    Useless,
}

impl Log {
    fn of(context: &ExplainContext<'_>, id: ServerId) -> Self {
        let started = |server: &Server| match server.raft().is_abstaining() {
            true => server.raft().vote_threshold().map_or(Self::Useless, Self::Short),
            false => Self::Sound(server.raft().log().last()),
        };
        let Some(node) = context.world.node(id) else { return Self::Useless };
        let recovered = || context.world.recover(id).ok().as_ref().map(started);
        node.server().map(started).or_else(recovered).unwrap_or_else(|| {
            match Damage::of(context.world.setup(), node.disk().image()) {
                Damage::Salvageable { needs_leader_of: None, refill_to: Some(end), .. }
                    if context.world.config().rules.has(Change::RecordLogEnd) =>
                {
                    Self::Sound(end)
                }
                Damage::Salvageable { refill_to: Some(end), .. }
                    if context.world.config().rules.has(Change::SafeRepair) =>
                {
                    Self::Short(end)
                }
                _ => Self::Useless,
            }
        })
    }

    fn sound_end(&self) -> Option<Position> {
        let Self::Sound(end) = self else { return None };
        Some(*end)
    }
}

/// Describes a disk that is slower than the cluster's setting.
pub fn slow_disk(context: &ExplainContext<'_>, server: ServerId) -> Option<Reason> {
    let (sync, usual) = (context.world.disk_sync(server), context.world.config().disk_sync);
    (sync > usual).then(|| context.describe(DiskFact::Slow { server, sync, usual }))
}

/// Finds the damage on a server's disk. A server that is down may not have noticed it yet.
fn find(context: &ExplainContext<'_>, id: ServerId) -> Option<DiskFact<'static>> {
    match context.world.node(id)?.server() {
        Some(server) if server.has_foreign_chain() => Some(DiskFact::ForeignChain { server: id }),
        Some(server) => {
            let (lost_end, votes) =
                (server.raft().lost_end()?, server.raft().vote_threshold().is_some());
            Some(DiskFact::Abstains { server: id, lost_end, votes })
        }
        None => match context.world.recover(id) {
            Ok(it) => it.raft().is_abstaining().then_some(DiskFact::LacksBlocks { server: id }),
            Err(error) => Some(DiskFact::CannotStart { server: id, error }),
        },
    }
}

/// Describes the damage on a server's disk, unless its failure to start already reports it.
pub fn damage(context: &ExplainContext<'_>, id: ServerId) -> Option<Reason> {
    let fact = find(context, id)?;
    let is_reported = match (&fact, context.world.node(id)?.down()) {
        (
            DiskFact::CannotStart { error, .. },
            Some(Down::Stopped(StopReason::Unreadable(reported))),
        ) => error == reported,
        _ => false,
    };
    (!is_reported).then(|| context.describe(fact))
}

/// Describes the stage of a server's repair, if there is one.
pub fn repair_stage(context: &ExplainContext<'_>, server: ServerId) -> Option<Reason> {
    Some(
        context
            .describe(DiskFact::Repairing { server, stage: context.world.repair_stage(server)? }),
    )
}

/// Suggests a repair, unless one is running or the run's engine revision does not support repairs.
pub fn remedy(context: &ExplainContext<'_>, id: ServerId) -> Option<Remedy> {
    let remedy = || Remedy::new(format!("Repair {id} from the others."), Action::repair(id));
    context.world.can_repair(id).then(remedy)
}

/// Returns a clause and its reasons if disk damage prevents an election.
pub fn no_election(context: &ExplainContext<'_>) -> Option<(String, Vec<Reason>)> {
    let (fact, counted) = match (too_few_sound_voters(context), context.view.blocking_abstainers())
    {
        (Some(sound), _) => {
            let text = format!(
                "The servers that could vote are {}",
                shares(&sound.members, &sound.counted)
            );
            (DiskFact::Closed { sound }, Some(Reason::new(text)))
        }
        (None, servers) if servers.is_empty() => return None,
        (None, servers) => (DiskFact::BlockedByAbstainers { servers }, None),
    };
    let members = context.members();
    let voters = members.all().filter(|id| members.is_voter(*id));
    let reasons = voters
        .flat_map(|id| [context.not_running(id), damage(context, id), repair_stage(context, id)]);
    Some((context.describe(fact).text, reasons.flatten().chain(counted).collect()))
}
