//! Words a run's actions for the titles of its stories: `You crashed S3 and S4`.

use super::Attacker;
use super::attack::{self, Attack};
use crate::model::queries::action_text;
use crate::model::standing::BankChain;
use crate::text::prose::{count_in_words, names};
use raftbank_bank::base::{Endpoint, ServerId};
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::{Action, Stamped};
use raftbank_text::list;
use std::cell::OnceCell;
use std::ops::Range;

/// The most things that a title names. Beyond that, it counts them.
const PARTS_MAX: usize = 2;

/// A kind of action. Only actions of one kind share a story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Family {
    Fault,
    /// The end of a fault, such as a restart.
    Repair,
    /// A setting, or a task for the servers.
    Other,
}

/// The actions of a run up to its end.
pub(crate) struct Presses<'a> {
    history: &'a History,
    attacker: Attacker,
    /// The positions of each attack's actions. Most events need none.
    attacks: OnceCell<Vec<Range<usize>>>,
}

/// One thing that a title names.
enum Part<'a> {
    Attack(Attack<'a>),
    Restarts(Vec<ServerId>),
    Words(String),
}

impl<'a> Presses<'a> {
    pub(crate) fn of(history: &'a History, attacker: Attacker) -> Self {
        Self { history, attacker, attacks: OnceCell::new() }
    }

    fn actions(&self) -> &'a [Stamped] {
        self.history.tip().world().actions()
    }

    fn attack_at(&self, position: usize) -> Option<Range<usize>> {
        let attacks = self.attacks.get_or_init(|| attack::list(self.history.tip()));
        attacks.iter().find(|attack| attack.contains(&position)).cloned()
    }

    pub(crate) fn family(&self, position: usize) -> Family {
        use Action::{Crash, Edit, Heal, Mend, Partition, Restart, Resume, Unite};
        match self.actions()[position].action {
            _ if self.attack_at(position).is_some() => Family::Fault,
            // A crash and an edit that are no attack put a real block back.
            Restart { .. } | Resume { .. } | Crash { .. } | Edit { .. } => Family::Repair,
            Heal | Unite | Mend { .. } | Partition { .. } => Family::Repair,
            _ => Family::Other,
        }
    }

    /// Whether an action is of a family whose actions may share a story.
    pub(crate) fn continues(&self, family: Family, position: usize) -> bool {
        family != Family::Other && family == self.family(position)
    }

    /// Words the actions at these positions, which share a story.
    pub(crate) fn describe(&self, positions: Range<usize>) -> String {
        let mut parts: Vec<Part> = Vec::new();
        for position in positions.clone() {
            let split = self.split(positions.start, position);
            parts.pop_if(|_| split.is_some());
            let part = match self.attack_at(position) {
                _ if let Some(words) = split.or_else(|| self.join(position)) => {
                    Some(Part::Words(words))
                }
                Some(attack) if attack.start == position => Some(Part::Attack(Attack::of(
                    self.history,
                    position..attack.end.min(positions.end),
                ))),
                Some(_) => None,
                None => self.repair(position),
            };
            match (parts.last_mut(), part) {
                (Some(Part::Attack(one)), Some(Part::Attack(next))) if one.absorbs(&next) => {
                    one.absorb(next)
                }
                (Some(Part::Restarts(servers)), Some(Part::Restarts(next))) => servers.extend(next),
                (_, part) => parts.extend(part),
            }
        }

        let (subject, chain) = (self.attacker.name(), BankChain::of(self.history.tip()));
        let predicate = |part: &Part| match part {
            Part::Attack(attack) => attack.predicate(chain),
            Part::Restarts(servers) => format!("restarted {}", names(servers)),
            Part::Words(words) => words.clone(),
        };
        match parts.len() {
            0 => action_text::describe(&self.actions()[positions.start].action),
            1..=PARTS_MAX => {
                format!("{subject} {}", Vec::from_iter(parts.iter().map(predicate)).join(", then "))
            }
            many => {
                let is_fault = self.family(positions.start) == Family::Fault;
                let others =
                    count_in_words(many - 1, if is_fault { "other fault" } else { "other repair" });
                format!("{subject} {}, after {others}", predicate(&parts[many - 1]))
            }
        }
    }

    /// Words an action that is no attack. Returns `None` if its general description has to do.
    fn repair(&self, position: usize) -> Option<Part<'a>> {
        let mends = |stamped: Option<&Stamped>, from, to| {
            stamped.is_some_and(|other| {
                other.at == self.actions()[position].at && other.action == Action::Mend { from, to }
            })
        };
        let before = position.checked_sub(1).map(|before| &self.actions()[before]);
        Some(Part::Words(match self.actions()[position].action {
            Action::Restart { server } => return Some(Part::Restarts(vec![server])),
            Action::Resume { server } => format!("resumed {server}"),
            Action::Heal => "healed the network".to_owned(),
            Action::Unite => "ended the partition".to_owned(),
            Action::Partition { .. } => "changed the partition".to_owned(),
            Action::Mend { from, to } if mends(before, to, from) => return None,
            Action::Mend { from, to } => format!("restored a link between {from} and {to}"),
            Action::Edit { server, .. }
                if !matches!(before, Some(Stamped { action: Action::Edit { .. }, .. })) =>
            {
                format!("restored {server}’s disk")
            }
            _ => return None,
        }))
    }

    /// Words the result of several partitions from `first` on, if they have split a whole network in two.
    pub(crate) fn split(&self, first: usize, position: usize) -> Option<String> {
        let was_whole = attack::redraws_partition(self.actions(), position)
            && self.groups_before(first).is_none();
        let groups =
            self.groups_before(position + 1).filter(|groups| was_whole && groups.len() == 2)?;
        Some(format!("cut off {}", list(groups.iter().min_by_key(|group| group.len())?)))
    }

    /// Words a partition that adds servers to a group.
    fn join(&self, position: usize) -> Option<String> {
        let (before, after) = (self.groups_before(position)?, self.groups_before(position + 1)?);
        after.iter().find_map(|group| {
            let whole = before.iter().filter(|old| old.iter().all(|id| group.contains(id)));
            let home = whole.max_by_key(|old| old.len())?;
            let (hosts, guests): (Vec<ServerId>, Vec<_>) =
                group.iter().partition(|id| home.contains(id));
            (!guests.is_empty())
                .then(|| format!("connected {} to {} only", list(guests), list(hosts)))
        })
    }

    /// Returns the groups of servers that the actions before a position have left, if there is a partition.
    fn groups_before(&self, position: usize) -> Option<Vec<Vec<ServerId>>> {
        use Action::{Heal, Partition, Unite};
        let mut earlier = self.actions()[..position].iter().rev().map(|stamped| &stamped.action);
        let last = earlier.find(|action| matches!(action, Partition { .. } | Heal | Unite))?;
        let Partition { groups } = last else { return None };
        let server = |end: &Endpoint| if let Endpoint::Server(id) = end { Some(*id) } else { None };
        let servers = groups.iter().map(|group| Vec::from_iter(group.iter().filter_map(server)));
        Some(servers.filter(|group| !group.is_empty()).collect())
    }
}
