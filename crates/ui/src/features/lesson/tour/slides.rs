//! The tour on a projector, where each slide plays at once and then rests on its result.

use super::evidence::{count_down, stranded_leader};
use super::task::Task;
use crate::features::lesson::player::{LessonPlayer, Phase};
use crate::model::queries::Condition;
use crate::model::standing::logs::Logs;
use crate::model::standing::{Needs, leader, leader_id, running};
use crate::model::tamper::{BlockStatus, Tampering, copy};
use crate::text::prose::{all_of, block, count_in_words};
use raftbank_bank::base::ServerId;
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_sim::sim::{Action, World};
use raftbank_text::capitalize;

/// Whether a slide has played, and waits for the next key.
pub(super) fn is_resting(player: &LessonPlayer) -> bool {
    player.is_slide_show() && player.phase() == Phase::Explained
}

/// Says in one line what a slide has come to. Returns `None` if the bank does not show it.
pub(super) fn result(task: Task, world: &World) -> Option<String> {
    // The servers that have the leader's newest block.
    let copies = |tip: &Block| running(world).filter(|server| server.tip() == tip).count();
    match task {
        Task::PayOnOneServer | Task::Pay | Task::PayWithTwoDown => {
            let leader = leader(world, Needs::Role)?;
            let tip = leader.tip();
            let payer = tip.body().transactions.first()?.from();
            let (place, holders) = (block(tip.height()), count_in_words(copies(tip), "server"));
            (leader.raft().commit() == tip.height())
                .then(|| format!("{payer}’s payment is committed in {place}, on {holders}."))
        }
        Task::Crash => {
            let (down, _) = world.nodes().find(|(_, node)| node.server().is_none())?;
            leader(world, Needs::Role)
                .is_none()
                .then(|| format!("{down} is down, and the bank has stopped."))
        }
        Task::Election => {
            let leader = leader(world, Needs::Role).filter(|_| count_down(world) > 0)?;
            Some(format!("{} is elected for term {}.", leader.id(), leader.raft().term()))
        }
        Task::PayInPartition => {
            let (stranded, successor) =
                stranded_leader(world).zip(leader_id(world, Needs::Role))?;
            Some(format!(
                "{stranded} is cut off, and cannot commit. The majority has elected {successor}."
            ))
        }
        Task::Heal => {
            let all = world.nodes().count();
            (copies(leader(world, Needs::Role)?.tip()) == all).then(|| {
                format!("{} have the same chain again.", capitalize(&all_of(all, "server")))
            })
        }
        Task::Forge => {
            let (server, forged) = forged_block(world)?;
            let place = block(forged.height());
            (Condition::stopped(world.node(server)?) == Condition::Unreadable).then(|| {
                format!(
                    "{server} finds that its {place} does not match its hash, and refuses to start."
                )
            })
        }
    }
}

/// Returns the forgery that a slide has written to a disk, as the edit that the blockchain strip
/// draws.
pub(crate) fn forgery(player: &LessonPlayer, world: &World) -> Option<Tampering> {
    if !is_resting(player) {
        return None;
    }
    let (server, forged) = forged_block(world)?;

    // The forged server no longer has the original, so the edit starts from the leader's.
    let mut edit = Tampering::begin(world, leader_id(world, Needs::Role)?, forged.height())?;
    let payments = &forged.body().transactions;
    let key = ServerKey::Block(forged.height()).to_string();
    edit.server = server;
    edit.amounts = payments.iter().map(|payment| payment.amount.to_string()).collect();
    edit.restore =
        vec![Action::Edit { server, key, value: Some(edit.original.text().to_string()) }];
    Some(edit)
}

/// Finds a server whose disk has a changed block, and that block.
fn forged_block(world: &World) -> Option<(ServerId, Block)> {
    let logs = Logs::of(world);
    world.nodes().find_map(|(server, _)| {
        // This reads the server's whole chain as it is, without an edit in progress.
        let mut blocks = copy::read(&logs, server, None, 1..=u64::MAX).into_iter();
        let (block, _) = blocks.find(|(_, status)| *status == BlockStatus::Changed)?;
        Some((server, block))
    })
}
