//! Describes the attacks among a run's actions: their words, and the leader that each has hit.
//!
//! A *click* is the group of actions that one press made: forging a block, for example, crashes a
//! server, edits its disk and restarts it. An attack is described from its click and from the
//! [`Circumstances`] that were recorded with it, so nothing that happens later changes its row.

use crate::model::queries::faults;
use crate::model::standing::BankChain;
use crate::text::prose::{block, count_in_words, names};
use raftbank_bank::bank::Transaction;
use raftbank_bank::base::{Endpoint, ServerId, Set, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::disk::layout::ServerKey;
use raftbank_raft::base::random::percent;
use raftbank_sim::sim::history::{History, LeaderSpan};
use raftbank_sim::sim::{Action, Circumstances, Simulation, Stamped, World};
use serde::Deserialize;
use std::ops::Range;

/// Returns the positions of each attack's actions. An attack is one of the run's faults, except that
/// the crashes of a power cut are one, and that a full disk is none: the browser's storage causes it.
pub(super) fn list(simulation: &Simulation) -> Vec<Range<usize>> {
    let (world, actions) = (simulation.world(), simulation.world().actions());
    let mut faults = faults::list(simulation, 0);
    faults.retain(|fault| !matches!(actions[fault.start].action, Action::FillDisk { .. }));
    let crash_together = |one: &Range<usize>, next: &Range<usize>| {
        let both = &actions[one.start..next.end];
        both.iter().all(|stamped| {
            stamped.at == both[0].at && matches!(stamped.action, Action::Crash { .. })
        })
    };
    let mut attacks: Vec<Range<usize>> = Vec::new();
    for together in faults.chunk_by(crash_together) {
        let is_hit = |server| {
            together.iter().any(|fault| actions[fault.start].action == Action::Crash { server })
        };
        if together.len() > 1 && circumstances(world, together[0].start).members.all().all(is_hit) {
            attacks.push(together[0].start..together[together.len() - 1].end);
        } else {
            attacks.extend_from_slice(together);
        }
    }
    attacks
}

/// Whether the action at this position changes the partition that the one before it has made.
pub(super) fn redraws_partition(actions: &[Stamped], position: usize) -> bool {
    let is_partition = |stamped: &Stamped| matches!(stamped.action, Action::Partition { .. });
    position > 0 && actions[position - 1..=position].iter().all(is_partition)
}

fn circumstances(world: &World, fault: usize) -> &Circumstances {
    world.circumstances(fault).expect("a fault is no request")
}

/// Returns the turn of the action at this position: the number of steps and actions up to it.
pub(crate) fn turn_of(world: &World, position: usize) -> u64 {
    world.actions()[position].after_steps + position as u64 + 1
}

/// A fault of the run that is shown.
pub(crate) struct Attack<'a> {
    pub action: &'a Action,
    pub is_power_cut: bool,
    /// Whether the click made only one action. A cut of both directions takes two.
    is_single: bool,
    pub at: Time,
    pub met: &'a Circumstances,
    /// The position of the run's first action after it.
    pub end: usize,
    /// The servers that it has stopped or cut off.
    pub victims: Vec<ServerId>,
    /// The leader, if that is one of them.
    pub leader: Option<LeaderSpan>,
}

impl<'a> Attack<'a> {
    /// Describes the fault that consists of the actions at these positions.
    pub(crate) fn of(history: &'a History, positions: Range<usize>) -> Self {
        let world = history.tip().world();
        let (end, met) = (positions.end, circumstances(world, positions.start));
        let click = &world.actions()[positions];
        let action = main_action(click);
        let at = click[0].at;
        let victims = match *action {
            Action::Crash { server }
            | Action::Stop { server }
            | Action::Pause { server }
            | Action::Isolate { server } => vec![server],
            Action::Partition { .. } => cut_off(met),
            _ => Vec::new(),
        };

        // The attack hit the leader if that one's span lasted until the attack. A span that ends at
        // this very time counts after a crash, which ends it at once. After a cut it does not
        // count, because a cut ends no span at once, so something else had ended it.
        let is_cut = matches!(action, Action::Partition { .. } | Action::Isolate { .. });
        let has_lasted = |until: Time| until > at || (until == at && !is_cut);
        let spans = history.leader_spans().iter();
        let latest = spans.filter(|led| led.span.from <= at).max_by_key(|led| led.term);
        let leader = latest
            .filter(|led| victims.contains(&led.leader) && led.span.until.is_none_or(has_lasted))
            .copied();
        let is_power_cut = click.len() > 1 && matches!(action, Action::Crash { .. });
        Self { action, is_power_cut, is_single: click.len() == 1, at, met, end, victims, leader }
    }

    /// Whether another attack does the same to other servers, so that one predicate can name them all.
    /// That names the leader first, which would hide that it was hit last.
    pub(super) fn absorbs(&self, other: &Self) -> bool {
        let is_same = std::mem::discriminant(self.action) == std::mem::discriminant(other.action);
        let is_plain = |attack: &Self| !attack.victims.is_empty() && !attack.is_power_cut;
        is_same && is_plain(self) && is_plain(other) && other.leader.is_none()
    }

    pub(super) fn absorb(&mut self, other: Self) {
        self.victims.extend(other.victims);
    }

    /// Says what the attacker did: `crashed S2, the leader`.
    pub(crate) fn predicate(&self, chain: BankChain) -> String {
        match *self.action {
            _ if self.is_power_cut => "cut the power".to_owned(),
            Action::Crash { .. } => format!("crashed {}", self.victim_names()),
            Action::Stop { .. } => format!("shut down {}", self.victim_names()),
            Action::Pause { .. } => format!("paused {}", self.victim_names()),
            Action::Partition { .. } => self.partition(),
            Action::Isolate { .. } => format!("cut off {}", self.victim_names()),
            Action::Network { settings } => {
                let rates = [
                    ("lose", self.met.network.loss, settings.loss),
                    ("damage", self.met.network.corruption, settings.corruption),
                ];
                let raised = rates.into_iter().filter(|(_, before, after)| after > before);
                let raised = raised.map(|(verb, _, rate)| format!("{verb} {}", percent(rate)));
                format!("let the network {} of the messages", raftbank_text::list(raised))
            }
            Action::Cut { from, to } if self.is_single => {
                format!("cut the link from {from} to {to}")
            }
            Action::Cut { from, to } => format!("cut a link between {from} and {to}"),
            Action::Edit { server, ref key, ref value } => {
                match (key.parse::<ServerKey>(), value) {
                    (Ok(ServerKey::Block(index)), Some(text)) => {
                        let change = chain
                            .observed()
                            .block(index)
                            .and_then(|real| changed_amount(real, text));
                        let change = change.map(|change| format!(": {change}")).unwrap_or_default();
                        format!("forged {server}’s {}{change}", block(index))
                    }
                    _ => format!("edited {server}’s disk"),
                }
            }
            Action::Lie { server, .. } => format!("let {server} lie"),
            Action::Tamper { from, to } => {
                format!("set the link from {from} to {to} to alter a block")
            }
            Action::Drop { .. } => "dropped a message".to_owned(),
            _ => "interfered with a message".to_owned(),
        }
    }

    /// Says what a partition has changed. The network may have had others before.
    fn partition(&self) -> String {
        let separated = Vec::from_iter(separated(self.met));
        let others =
            Vec::from_iter(separated.iter().copied().filter(|id| !self.victims.contains(id)));
        match separated[..] {
            [one, other] => format!("separated {one} from {other}"),
            _ if self.victims.is_empty() => "partitioned the network".to_owned(),
            _ if self.met.restored > 0 => {
                format!("moved {} away from {}", names(&self.victims), names(&others))
            }
            _ => format!("cut off {}", self.victim_names()),
        }
    }

    /// Names the victims, the leader first: `S2, the leader`, or `S2 (the leader) and S3`.
    fn victim_names(&self) -> String {
        let Some(leader) = self.leader.map(|led| led.leader) else { return names(&self.victims) };
        let others: Vec<_> = self.victims.iter().filter(|id| **id != leader).collect();
        match others[..] {
            [] => format!("{leader}, the leader"),
            [other] => format!("{leader} (the leader) and {other}"),
            [one, other] => format!("{leader} (the leader), {one} and {other}"),
            _ => format!("{leader} (the leader) and {}", count_in_words(others.len(), "other")),
        }
    }
}

/// Names the first amount in which the text of a forged block differs: `10 became 50`.
fn changed_amount(real: &Block, forged: &str) -> Option<String> {
    // A forged block fails the checks with which a `Block` is read.
    #[derive(Deserialize)]
    struct Unchecked {
        transactions: Vec<Transaction>,
    }
    let forged: Unchecked = serde_json::from_str(forged).ok()?;
    let mut pairs = real.body().transactions.iter().zip(&forged.transactions);
    let (before, after) =
        pairs.find(|(before, after)| before.id == after.id && before.amount != after.amount)?;
    Some(format!("{} became {}", before.amount, after.amount))
}

/// Returns the action that a click was for. Forging a block crashes its server first.
fn main_action(click: &[Stamped]) -> &Action {
    let mut actions = click.iter().map(|stamped| &stamped.action);
    actions.find(|kind| matches!(kind, Action::Edit { .. })).unwrap_or(&click[0].action)
}

/// Returns the servers that a partition has separated from another server.
fn separated(met: &Circumstances) -> Set<ServerId> {
    let pairs = met.severed.iter().filter_map(|link| match *link {
        (Endpoint::Server(one), Endpoint::Server(other)) => Some([one, other]),
        _ => None,
    });
    pairs.flatten().collect()
}

/// Returns the servers that a partition has cut off from the rest of those that it has separated.
/// That is a single server, or else a minority of their voters. If two single servers were separated,
/// it is both. If no part keeps a majority, it is none.
fn cut_off(met: &Circumstances) -> Vec<ServerId> {
    let all = Vec::from_iter(separated(met));
    if all.len() == 2 {
        return all;
    }
    let is_severed = |one: ServerId, other: ServerId| {
        met.severed.contains(&(Endpoint::Server(one.min(other)), Endpoint::Server(one.max(other))))
    };
    let voters =
        |servers: &[ServerId]| servers.iter().filter(|id| met.members.is_voter(**id)).count();

    // Each server of the rest has lost exactly those that were cut off.
    let lost_by =
        |id: &ServerId| Vec::from_iter(all.iter().copied().filter(|other| is_severed(*id, *other)));
    let is_cut_off = |lost: &Vec<ServerId>| {
        let mut rest = all.iter().filter(|id| !lost.contains(id));
        (lost.len() == 1 || 2 * voters(lost) < voters(&all)) && rest.all(|id| lost_by(id) == *lost)
    };
    all.iter().map(lost_by).filter(is_cut_off).min_by_key(Vec::len).unwrap_or_default()
}
