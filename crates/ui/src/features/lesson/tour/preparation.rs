//! Makes the visitor's bank ready for a step of the tour, whatever they did to it.
//!
//! It uses only actions that the visitor has too, and lets virtual time pass off screen. So the
//! bank stays one run, which the timeline, a link and a reload can replay.

use super::evidence::{Fork, forgeable, is_stopped, is_waiting, stranded_leader};
use super::task::{Task, changed_settings};
use crate::model::queries::actions::{is_cut, remedy};
use crate::model::standing::repair::is_repairing;
use crate::model::standing::{self, Needs, leader_id};
use crate::text::prose::{count_in_words, names};
use raftbank_bank::base::{ServerId, Span, Time};
use raftbank_bank::disk::Disk;
use raftbank_sim::sim::history::Branches;
use raftbank_sim::sim::{Action, Mirror, Stamped, World};

/// The virtual time between two checks of the bank.
const TICK: Span = Span::ms(100);

/// The limit on one wait. A client may need several of its longest timeouts to find the leader.
const TICKS_MAX: usize = 600;

/// Prepares the viewed branch for a task. Returns `None` if the bank is beyond repair.
pub(super) fn prepare(
    task: Task,
    branches: &mut Branches,
    mirror: &mut Mirror<impl Disk>,
) -> Option<()> {
    let mut bank = Bank { branches, mirror };
    for reset in changed_settings(bank.world()) {
        bank.act(reset);
    }

    // The Heal step needs a fork: a leader that is cut off, with its own block for a payment that
    // the majority has committed. If the visitor's own partition leads to one, it is kept.
    if task == Task::Heal && stranded_leader(bank.world()).is_some() {
        let _ = bank.wait(|bank| !is_waiting(bank.world()) || is_stopped(bank.world()));
        if is_cut(bank.world()) && bank.has_fork() {
            return Some(());
        }
    }

    // Every other step starts from a settled bank without faults.
    bank.restore(task)?;

    // Two steps need payments, which the visitor may have skipped.
    if task == Task::Heal {
        let server = leader_id(bank.world(), Needs::Role)?;
        bank.act(Action::Isolate { server });
        bank.pay(task)?;
        return bank.wait(|bank| bank.has_fork());
    }
    if task == Task::Forge {
        // One block to forge, and one that links to it.
        for _ in 0..2 {
            if forgeable(bank.world()).is_none() {
                bank.pay(task)?;
                bank.wait(|bank| standing::leader(bank.world(), Needs::SETTLED).is_some())?;
            }
        }
    }
    Some(())
}

/// Describes the actions of a preparation, if it has taken any.
pub(super) fn report(actions: &[Stamped]) -> Option<String> {
    // Like actions share a phrase: `restarted S1 and S2`.
    let mut descriptions: Vec<(&str, Vec<ServerId>)> = Vec::new();
    let mut payments = 0;
    for stamped in actions {
        let (description, server) = match stamped.action {
            Action::Submit { .. } => {
                payments += 1;
                continue;
            }
            Action::Restart { server } => ("restarted", Some(server)),
            Action::Resume { server } => ("resumed", Some(server)),
            Action::Repair { server } => ("repaired", Some(server)),
            Action::Isolate { server } => ("cut off", Some(server)),
            Action::Heal => ("healed the network", None),
            Action::Members { .. } => {
                ("added the other four servers, in blocks without payments", None)
            }
            _ => ("reset the settings", None),
        };
        match descriptions.iter_mut().find(|(earlier, _)| *earlier == description) {
            Some((_, servers)) => servers.extend(server),
            None => descriptions.push((description, server.into_iter().collect())),
        }
    }
    let phrase = |(description, servers): (&str, Vec<ServerId>)| match servers.len() {
        0 => description.to_owned(),
        _ => format!("{description} {}", names(&servers)),
    };
    let mut phrases: Vec<String> = descriptions.into_iter().map(phrase).collect();
    if payments > 0 {
        phrases.push(format!("sent {}", count_in_words(payments, "payment")));
    }
    (!phrases.is_empty()).then(|| format!("The tour {}.", raftbank_text::list(&phrases)))
}

/// The end of the viewed branch, which is acted on.
struct Bank<'a, D> {
    branches: &'a mut Branches,
    /// The storage to which the simulation's disk writes are copied.
    mirror: &'a mut Mirror<D>,
}

impl<D: Disk> Bank<'_, D> {
    fn world(&self) -> &World {
        self.branches.shown().world()
    }

    fn has_fork(&self) -> bool {
        Fork::find(self.branches.shown(), Time::ZERO).is_some()
    }

    /// Takes an action, and returns whether it was possible.
    fn act(&mut self, action: Action) -> bool {
        self.branches.act(action, self.mirror).is_ok()
    }

    fn pay(&mut self, task: Task) -> Option<()> {
        let (_, payment) = task.payment(self.world())?;
        self.act(payment).then_some(())
    }

    /// Lets time pass until `is_over`. Returns `None` if that takes too long.
    fn wait(&mut self, mut is_over: impl FnMut(&mut Self) -> bool) -> Option<()> {
        for _ in 0..TICKS_MAX {
            if is_over(self) {
                return Some(());
            }
            let until = self.world().now() + TICK;
            while self.branches.step_by(until, self.mirror) {}
            self.branches.set_clock(until);
        }
        None
    }

    /// Brings every link and server back, and waits until the bank has settled.
    fn restore(&mut self, task: Task) -> Option<()> {
        // A remedy that has not helped would not help a second time.
        let mut taken: Vec<Action> = Vec::new();
        self.wait(|bank| {
            let remedies = remedies(task, bank.world());
            if remedies.is_empty() {
                return standing::leader(bank.world(), Needs::SETTLED).is_some();
            }
            for action in remedies {
                if !taken.contains(&action) && bank.act(action.clone()) {
                    taken.push(action);
                }
            }
            false
        })
    }
}

/// Lists the actions that the bank still needs for a task. Some may not be possible yet.
fn remedies(task: Task, world: &World) -> Vec<Action> {
    let heal = is_cut(world).then_some(Action::Heal);
    let servers = world.nodes().filter_map(|(id, _)| Some(remedy(world, id)?.action));
    // A repair takes a server's vote away for a while, and gives it back by itself.
    let members = task.missing_members(world).filter(|_| !is_repairing(world));
    let members = members.map(|membership| Action::Members { membership });
    heal.into_iter().chain(servers).chain(members).collect()
}
