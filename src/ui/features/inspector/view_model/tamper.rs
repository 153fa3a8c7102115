//! Builds the inspector for tampering with a block: which checks the edit fails, the cost of hiding
//! it, and how the servers react.

use super::cause;
use crate::chain::{Block, forge};
use crate::server::Fact;
use crate::sim::{Action, Down, Simulation};
use crate::trace::{EventKind, StopReason};
use crate::ui::features::inspector::{ActionButton, Cause, Edit, EditedPayment, Inspector};
use crate::ui::model::command::Command;
use crate::ui::model::queries::logs::Logs;
use crate::ui::model::queries::members;
use crate::ui::model::queries::repair::{REPAIR, needs_repair};
use crate::ui::model::tamper::{BlockStatus, TamperCommand, Tampering};
use crate::ui::text::prose::number;
use crate::view::Tally;
use raftbank_text::{list_or_nobody, plural, thousands};

/// Number of recent events searched for a refusal of the block.
const EVENTS_MAX: usize = 4_000;

pub fn of(simulation: &Simulation, edit: &Tampering) -> Inspector {
    let logs = Logs::of(simulation.world());
    let (server, index) = (edit.server, edit.height());
    let inspector = Inspector::only("Tamper", format!("with block {index} on {server}"), "");
    if edit.is_written() {
        return written(simulation, &logs, edit, inspector);
    }
    let links = edit.links(&logs);
    let broken = broken(&links);
    let mine = (edit.mining.is_none() && edit.mined.is_empty() && edit.to_mine(&logs).is_some())
        .then(|| button("Mine them again", TamperCommand::Mine));
    let write = button(format!("Write it to {server}’s disk"), TamperCommand::Write).best();
    let buttons = match links.is_empty() {
        true => vec![button("Cancel", TamperCommand::Undo)],
        false => [Some(write), mine, Some(button("Undo", TamperCommand::Undo))]
            .into_iter()
            .flatten()
            .collect(),
    };
    Inspector {
        say: explain(edit, &links, broken.is_empty()),
        edit: Some(Edit {
            payments: payments(edit),
            hiding: (!links.is_empty()).then(|| hiding(simulation, &logs, edit, &links)),
            broken,
        }),
        deeds: buttons,
        ..inspector
    }
}

fn button(words: impl Into<String>, command: TamperCommand) -> ActionButton {
    ActionButton::show(words, vec![Command::Tamper(command)])
}

fn payments(edit: &Tampering) -> Vec<EditedPayment> {
    let payments = edit.payments().zip(&edit.amounts);
    let payments = payments.map(|((payment, amount), typed)| EditedPayment {
        words: format!("{} pays {}", payment.from(), payment.to),
        typed: typed.clone(),
        was: payment.amount,
        problem: amount.err(),
    });
    payments.collect()
}

fn explain(edit: &Tampering, links: &[(Block, BlockStatus)], all_fits: bool) -> String {
    let index = edit.height();
    let after = links.len().saturating_sub(1);
    match (links.len(), edit.mining) {
        (0, _) => format!("Change an amount in block {index}, and see which checks fail."),
        (_, Some(total)) => {
            format!("{} of {total} blocks are mined again.", edit.mined.len())
        }
        _ if all_fits => {
            format!("All blocks are valid again. {} would believe its disk.", edit.server)
        }
        (1, _) => format!("Your edit breaks block {index}."),
        (2, _) => format!("Your edit breaks block {index}, and cuts off the block after it."),
        _ => format!(
            "Your edit breaks block {index}, and cuts off the {} blocks after it.",
            number(after)
        ),
    }
}

fn broken(links: &[(Block, BlockStatus)]) -> Vec<String> {
    let mut broken = Vec::new();
    if let Some((block, BlockStatus::Changed)) = links.first() {
        broken.push("The payments do not match the block's body root.".to_owned());
        let (zeros, needed) =
            (forge::recompute_body_root(block).work_bits(), block.header().difficulty.into());
        if zeros < needed {
            broken.push("The hash no longer meets the difficulty.".to_owned());
        }
    }
    let orphan = links.iter().find(|(_, link)| *link == BlockStatus::ParentGone);
    broken.extend(
        orphan.map(|(block, _)| {
            format!("Block {} names a parent that does not exist.", block.height())
        }),
    );
    broken
}

/// Describes the cost of mining the blocks again, and which servers still have the original.
fn hiding(
    simulation: &Simulation,
    logs: &Logs,
    edit: &Tampering,
    links: &[(Block, BlockStatus)],
) -> String {
    let world = simulation.world();
    let rate = world.setup().work.attempts_per_second.max(1);
    let attempts = edit.attempts(links.len());
    let blocks = match links.len() {
        1 => "one block".to_owned(),
        more => format!("{} blocks", number(more)),
    };
    let time = duration(attempts.saturating_mul(1_000) / rate);
    let honest = logs.all.iter().filter(|log| log.id != edit.server);
    let honest = honest.filter(|log| {
        logs.at(log, edit.height()).block().is_some_and(|block| block == edit.original)
    });
    let honest: Vec<_> = honest.map(|log| log.id).collect();
    let others = match honest.len() {
        0 => "Nobody else has the real one.".to_owned(),
        some => {
            let so = match Tally::of(&members(world), |id| honest.contains(&id)).is_quorum() {
                true => format!(", so nobody would believe {}", edit.server),
                false => String::new(),
            };
            format!(
                "{} still {} the real one{so}.",
                list_or_nobody(&honest),
                plural(some, "has", "have")
            )
        }
    };
    if !edit.mined.is_empty() {
        return format!("You mined the blocks again. {others}");
    }
    format!("Mine {blocks} again: about {} hashes, or {time}. {others}", thousands(attempts))
}

/// Formats milliseconds in the largest unit that gives a value of at least two.
fn duration(ms: u64) -> String {
    let units =
        [(86_400_000, "days"), (3_600_000, "hours"), (60_000, "minutes"), (1_000, "seconds")];
    match units.iter().find(|(unit, _)| ms >= 2 * unit) {
        Some((unit, name)) => format!("{} {name}", ms / unit),
        None => format!("{ms} ms"),
    }
}

/// Describes how the servers react once the edit is on disk.
fn written(
    simulation: &Simulation,
    logs: &Logs,
    edit: &Tampering,
    inspector: Inspector,
) -> Inspector {
    let (server, index) = (edit.server, edit.height());
    let node = simulation.world().node(server);
    let restart = ActionButton::act(format!("Restart {server}"), vec![Action::Restart { server }]);
    let undo = button("Undo", TamperCommand::Undo);
    let repair = needs_repair(simulation.world(), server)
        .then(|| ActionButton::act(REPAIR, vec![Action::repair(server)]));
    let own = logs.get(server).and_then(|log| logs.at(log, index).block());
    let (explanation, next, buttons) = match node.and_then(|node| node.down()) {
        Some(Down::Stopped(StopReason::Unreadable(_))) => (
            format!("{server} refuses to start, because its chain is invalid."),
            Some(format!(
                "A server never repairs its own disk. Undo puts the real block {index} back."
            )),
            [undo.best()].into_iter().chain(repair).collect(),
        ),
        Some(_) => (
            format!("Your edit is on {server}'s disk. {server} reads it when it starts."),
            None,
            vec![restart.best(), undo],
        ),
        None if own.as_ref() == Some(&edit.original) => {
            (format!("{server} has the real block {index} again."), None, vec![undo])
        }
        None => (
            format!("{server} believes your block {index}, because its proof of work is valid."),
            Some(match repair {
                Some(_) => format!(
                    "{server} refuses the leader's blocks. Its chain differs, so it doesn't vote."
                ),
                None => format!("{server} and the others refuse each other's blocks from now on."),
            }),
            [undo.best()].into_iter().chain(repair).collect(),
        ),
    };
    let is_up = node.is_some_and(|node| node.server().is_some());
    let causes = refusal(simulation, edit).into_iter().filter(|_| is_up).collect();
    Inspector { say: explanation, next, deeds: buttons, causes, ..inspector }
}

/// Finds the latest block refusal that involves the tampered server.
fn refusal(simulation: &Simulation, edit: &Tampering) -> Option<Cause> {
    simulation.trace().iter().rev().take(EVENTS_MAX).find_map(|event| match &event.what {
        EventKind::Server(server, Fact::BlockRefused { from, height: index, .. })
            if [*server, *from].contains(&edit.server) =>
        {
            Some(cause(event, format!("{server} refused block {index} from {from}.")))
        }
        _ => None,
    })
}
