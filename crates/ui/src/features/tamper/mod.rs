//! The Tamper panel: which defences catch an edited block, and how its server reacts to the edit.
//!
//! The user changes a payment in one server's copy of a block, may mine it again, and then writes
//! it to that server's disk. No verdict is hard-coded: the defences are computed from the edited
//! blocks, and the forecast comes from restarting the server in a copy of the world
//! ([`Reaction::predict`]).

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod defences;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::model::standing::logs::Logs;
use crate::model::standing::repair::{REPAIR, needs_repair};
use crate::model::tamper::{BlockStatus, Reaction, TamperCommand, Tampering};
use crate::text::prose::{estimate, number};
use defences::{Change, Defence, Verdict};
use raftbank_bank::base::{Endpoint, Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::sign::Text;
use raftbank_sim::sim::{Action, Simulation};
use raftbank_text::{capitalize, plural};

/// The view model of the panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TamperPanel {
    pub server: ServerId,
    pub index: Index,
    pub headline: String,
    /// The block's payments and the chosen one, while there is a choice between several.
    pub payments: Option<(Vec<String>, usize)>,
    /// The error in a typed amount, or the warning that no other server has the block.
    pub problem: Option<String>,
    pub defences: Vec<Defence>,
    /// The buttons. The first that has a command is the natural next step; one without a command
    /// is disabled, and keeps the others in their places.
    pub buttons: Vec<(String, Option<TamperCommand>)>,
    /// Sentences on what the buttons will do.
    pub notes: Vec<String>,
    /// Less common actions.
    pub links: Vec<(String, TamperCommand)>,
}

impl TamperPanel {
    /// Builds the panel. `allows` says whether some actions are permitted, which a challenge (a
    /// puzzle for the user) may restrict.
    pub(crate) fn of(
        simulation: &Simulation,
        edit: &Tampering,
        allows: &dyn Fn(&[Action]) -> bool,
    ) -> Self {
        let logs = Logs::with_commits(simulation);
        // These are the copy's blocks from the edited one to the tip. There are none while the edit
        // changes nothing.
        let links = edit.links(&logs);
        let payments = edit
            .payments()
            .map(|(payment, _)| format!("{} → {} {}", payment.from(), payment.to, payment.amount));
        let has_choice = edit.amounts.len() > 1 && !edit.is_written();
        let mut panel = Self {
            server: edit.server,
            index: edit.height(),
            headline: String::new(),
            payments: has_choice.then(|| (payments.collect(), edit.chosen)),
            problem: edit.payments().find_map(|(_, amount)| amount.err()),
            defences: defences::all(&logs, edit, &links),
            buttons: Vec::new(),
            notes: Vec::new(),
            links: Vec::new(),
        };

        // The rest depends on how far the user is: the edit is written, not begun, or in between.
        if edit.is_written() {
            panel.describe_written(&logs, edit, &links);
        } else if links.is_empty() {
            panel.headline = format!(
                "Change the amount in block {}, and see which defences catch it.",
                panel.index
            );
        } else {
            panel.describe_edit(edit, &links);
            let crash = Action::Crash { server: edit.server };
            if allows(&edit.writes(logs.world).0) && allows(&[crash]) {
                panel.offer("Write to disk", TamperCommand::Write);
                if defences::is_last_copy(&logs, edit) {
                    panel.problem.get_or_insert(format!(
                        "This is the last good copy of block {}.",
                        panel.index
                    ));
                }
                panel.notes.extend(forecast(&logs, edit, &links, "If you write this to disk"));
            }
            panel.offer("Undo", TamperCommand::Undo);
        }
        panel
    }

    fn offer(&mut self, label: &str, command: TamperCommand) {
        self.buttons.push((label.to_owned(), Some(command)));
    }

    /// Describes an edit that is not written yet, and offers to mine it.
    fn describe_edit(&mut self, edit: &Tampering, links: &[(Block, BlockStatus)]) {
        let left = links.len() - edit.mined.len();
        let next = edit.next_to_mine();
        self.headline = match edit.mining {
            Some(_) => format!("Mining block {next} again…"),
            None => format!("{} {}", self.change(edit), self.score()),
        };
        let can_mine = edit.can_mine(left.min(1));
        self.buttons.push(("Mine again".to_owned(), can_mine.then_some(TamperCommand::MineNext)));
        if edit.exceeds_supply() {
            let total = edit.ledger_before().total();
            self.notes.push(format!(
                "Mining cannot help: no valid block moves more than the bank’s {total}."
            ));
        } else if can_mine {
            let hashes = match edit.attempts(1) {
                1 => "one hash".to_owned(),
                expected => format!("{} hashes", estimate(expected)),
            };
            self.notes.push(format!("Mining block {next} again takes {hashes}."));
        }
        if left > 1 && edit.can_mine(left) {
            let label = if left == 2 {
                "Mine both blocks again".to_owned()
            } else {
                format!("Mine all {left} blocks again")
            };
            self.links.push((label, TamperCommand::Mine));
        }
    }

    /// Says what the user has done so far.
    fn change(&self, edit: &Tampering) -> String {
        let index = self.index;
        let words = |change: Change| format!("{} to {}", change.before.amount, change.after.amount);
        let amounts = Change::of(edit).map(words).unwrap_or_default();
        // The first defence is the proof of work.
        let lost_zeros =
            self.defences.first().is_some_and(|defence| defence.verdict == Verdict::Catches);
        match edit.mined.as_slice() {
            [] if lost_zeros => {
                format!("You changed {amounts}, and block {index}’s hash lost its zeros.")
            }
            [] => format!("You changed {amounts}, and block {index} has another hash."),
            [_] => format!("You mined block {index} again."),
            [_, last] => format!("You mined blocks {index} and {} again.", last.height()),
            [.., last] => format!("You mined blocks {index} to {} again.", last.height()),
        }
    }

    /// Counts the defences that catch the change.
    fn score(&self) -> String {
        match self.defences.iter().filter(|defence| defence.verdict == Verdict::Catches).count() {
            0 => "None of these defences catches the change.".to_owned(),
            all if all == self.defences.len() => {
                format!("All {} defences catch the change.", number(all))
            }
            some => {
                let catch = plural(some, "defence catches", "defences catch");
                format!("{} {catch} the change.", capitalize(&number(some)))
            }
        }
    }

    /// Describes the server's reaction to a written edit, and offers the next step.
    fn describe_written(&mut self, logs: &Logs, edit: &Tampering, links: &[(Block, BlockStatus)]) {
        let (server, index) = (self.server, self.index);
        let is_on_disk = edit.is_on_disk(logs.world);
        let is_repairing = logs.world.repair_stage(server).is_some();
        self.headline = match Reaction::of(logs.world, edit) {
            Reaction::Down | Reaction::Refuses { .. } if is_repairing => {
                format!("{server} stays down until its repair can go on.")
            }
            Reaction::Down if is_on_disk => {
                self.offer(&format!("Restart {server}"), TamperCommand::Restart);
                self.notes.extend(forecast(logs, edit, links, "When it reads your edit"));
                format!(
                    "Your edit is on {server}’s disk. {server} is down, and reads it when it restarts."
                )
            }
            Reaction::Down => format!("{server} is down. Your edit is not on its disk."),
            Reaction::Refuses { block, reason } => {
                format!(
                    "{server} refuses to start: {}.",
                    failed_check(logs, edit, block, &reason, links)
                )
            }
            Reaction::Abstains => format!("{server} starts, but {ABSTAINS}."),
            Reaction::Believes => format!("{server} starts, and believes your block {index}."),
            Reaction::Lacks => {
                format!("{server} has no block {index}, and waits for a leader’s copy.")
            }
            Reaction::Restored => format!("{server} has the real block {index} again."),
        };
        if needs_repair(logs.world, server) {
            self.offer(REPAIR, TamperCommand::Repair);
        }
        if edit.is_in_effect(logs.world) {
            self.offer("Undo", TamperCommand::Undo);
            self.links.push(("Close and leave it tampered".to_owned(), TamperCommand::Leave));
        } else {
            self.defences.clear();
            self.offer("Done", TamperCommand::Leave);
            // A repair may wait for ever, as in a bank of one server.
            if is_on_disk && is_repairing {
                self.links.push(("Undo".to_owned(), TamperCommand::Undo));
            }
        }
    }
}

const ABSTAINS: &str = "it sees that its chain was replaced, and stops voting";

/// Says how the server will react to a restart, after the words `when`.
fn forecast(
    logs: &Logs,
    edit: &Tampering,
    links: &[(Block, BlockStatus)],
    when: &str,
) -> Option<String> {
    let (server, index) = (edit.server, edit.height());
    let reaction = match edit.predicted_reaction()? {
        Reaction::Refuses { block, reason } => {
            format!("will refuse to start: {}", failed_check(logs, edit, *block, reason, links))
        }
        Reaction::Abstains => format!("will start, but {ABSTAINS}"),
        Reaction::Believes => format!("will believe your block {index}"),
        Reaction::Lacks | Reaction::Restored => format!("will discard your block {index}"),
        Reaction::Down => return None,
    };
    Some(format!("{when}, {server} {reaction}."))
}

/// Names the check that a server's recovery failed. `reason` is the server's own message, which is
/// quoted unless the block fails a check that the panel has words for.
fn failed_check(
    logs: &Logs,
    edit: &Tampering,
    index: Option<Index>,
    reason: &str,
    links: &[(Block, BlockStatus)],
) -> String {
    let Some(index) = index else { return reason.to_owned() };
    match links.iter().find(|(block, _)| block.height() == index) {
        Some((block, _)) if block.work_bits() < u32::from(block.header().difficulty) => {
            format!("block {index} fails its proof of work")
        }
        Some((_, BlockStatus::ParentGone)) => format!("block {index}’s parent hash does not match"),
        Some((block, _)) if defences::misstates_balances(edit, block) => {
            format!("block {index}’s payments do not lead to the balances that it records")
        }
        Some((block, BlockStatus::MinedAgain)) if lacks_leader_signature(logs, block) => {
            format!("the leader never signed your block {index}")
        }
        _ => format!("in block {index}, {reason}"),
    }
}

fn lacks_leader_signature(logs: &Logs, block: &Block) -> bool {
    logs.world.setup().keys.as_ref().zip(block.proof()).is_some_and(|(keys, proof)| {
        let (leader, text) = (Endpoint::Server(proof.leader), Text::Block(block.id()));
        !keys.verifier.verify(leader, &text, &proof.signature)
    })
}
