//! Chooses the bank in which an attack of the sequence takes place.

use super::definition::{Bank, can_pay};
use super::{Kind, Sequence, lost_reply};
use crate::model::queries::actions::pay;
use crate::model::queries::lies;
use crate::model::standing::repair::may_be_whole;
use crate::model::standing::{Headline, members};
use raftbank_bank::base::{Rule, Rules, Span, Time};
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::{Chaos, Config, Disks, Simulation, Stamped, World};

const EXAMPLE_SEED: u64 = 42;

/// An unsaved bank for one attack: a copy of the visitor's bank, or an example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Sandbox {
    /// The attack that it was opened for.
    kind: Option<Kind>,
    source: Source,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    /// The visitor's bank, which had so many actions.
    Copy {
        actions: usize,
    },
    Example,
    /// An example that stands in for the visitor's bank, for this reason.
    Substitute(&'static str),
}

impl Sandbox {
    /// A sandbox that the visitor has led away from its attack.
    pub(crate) const WITHOUT_ATTACK: Self = Self { kind: None, source: Source::Example };

    /// Returns the sandbox that a part of the sequence needs, or `None` if the visitor's `own` bank
    /// can take it without risk.
    pub(crate) fn needed(kind: Kind, own: &Simulation, sequence: &Sequence) -> Option<Self> {
        let source = match (kind.definition().bank, obstacle(kind, own, sequence)) {
            (Bank::Own | Bank::Shown, _) | (Bank::OwnIfSound, None) => return None,
            (Bank::LosingReply(_), _) => Source::Example,
            (Bank::OwnIfSound | Bank::Copy { .. }, Some(reason)) => Source::Substitute(reason),
            (Bank::Copy { .. }, None) => Source::Copy { actions: own.world().actions().len() },
        };
        Some(Self { kind: Some(kind), source })
    }

    /// Builds the bank, and returns it with the actions that it plays by itself.
    pub(crate) fn open(self, own: &History) -> (History, Vec<Stamped>) {
        let history = match (self.source, self.kind.map(|kind| kind.definition().bank)) {
            (Source::Copy { .. }, _) => own.clone(),
            (_, Some(Bank::LosingReply(rules))) => example(rules),
            _ => example(Rules::ALL_ON.with(Rule::Signatures)),
        };
        let script =
            if self.loses_reply() { lost_reply::script(history.tip()) } else { Vec::new() };
        (history, script)
    }

    /// Says which bank this is. The rules are read from the world, because the visitor can switch
    /// them.
    pub(crate) fn title(self, world: &World) -> String {
        let remembers = world.config().rules.is_on(Rule::ExactlyOnce);
        match self.source {
            _ if !remembers => "An unsaved bank that forgets which requests it has paid".to_owned(),
            _ if self.loses_reply() => {
                "An unsaved bank that remembers which requests it has paid".to_owned()
            }
            Source::Copy { .. } => "An unsaved copy of your bank".to_owned(),
            Source::Example => "An unsaved bank".to_owned(),
            Source::Substitute(reason) => format!("An unsaved example, because your bank {reason}"),
        }
    }

    /// Returns the attack that it was opened for.
    pub(crate) fn kind(self) -> Option<Kind> {
        self.kind
    }

    pub(super) fn is_substitute(self) -> bool {
        matches!(self.source, Source::Substitute(_))
    }

    /// Whether its first fault is the loss of a reply.
    pub(super) fn loses_reply(self) -> bool {
        self.kind.is_some_and(Kind::loses_reply)
    }

    pub(super) fn is_for(self, kind: Kind) -> bool {
        self.kind == Some(kind) || kind.stays_in_bank() || kind.loses_reply()
    }

    /// Returns the number of actions that it has taken over from the visitor's bank.
    pub(super) fn inherited_actions(self) -> usize {
        if let Source::Copy { actions } = self.source { actions } else { 0 }
    }
}

/// Whether the guide's sentences on a step hold in a bank. They speak of safe rules, of a majority, and
/// of payments that go through.
pub(crate) fn suits_guide(kind: Kind, bank: &Simulation) -> bool {
    let world = bank.world();
    let pays = matches!(kind, Kind::Payment | Kind::Crash | Kind::Partition | Kind::Lie);
    let has_funds = pay(world).is_some_and(|(_, payment)| can_pay(world, &payment));
    kind.loses_reply()
        || (obstacle(kind, bank, &Sequence::default()).is_none() && (has_funds || !pays))
}

/// Says why the visitor's bank cannot show an attack, or would be at risk in it.
fn obstacle(kind: Kind, own: &Simulation, sequence: &Sequence) -> Option<&'static str> {
    let world = own.world();
    let has_liar =
        world.nodes().any(|(_, node)| !node.tricks().is_empty()) || !lies::liars(own).is_empty();
    let needs_signatures = kind.definition().bank == Bank::Copy { needs_signatures: true };
    let obstacles = [
        (members(world).voters().len() < 3, "has fewer than three voters"),
        (pay(world).is_none(), "has only one client"),
        (!world.config().rules.are_safe(), "lacks a rule"),
        (has_liar, "has a liar"),
        (!own.checkers().is_clean(), "has violated an invariant"),
        (world.nodes().any(|(id, _)| !may_be_whole(world, id)), "has a damaged disk"),
        (Headline::of(world).spoiled.is_some(), "loses messages"),
        (world.load().is_on(), "has automatic payments"),
        (world.chaos() != Chaos::Off, "has random faults"),
        (needs_signatures && world.setup().keys.is_none(), "signs nothing"),
        (sequence.has_stalled, "took too long"),
    ];
    obstacles.into_iter().find_map(|(applies, reason)| applies.then_some(reason))
}

/// Starts a bank with Raft as in the paper, and gives it a second to elect a leader.
fn example(rules: Rules) -> History {
    let rules = rules.without_extensions();
    let simulation =
        Simulation::new(Config { rules, ..Config::default() }, EXAMPLE_SEED, Disks::default());
    let mut history = History::new(simulation.expect("the default settings are valid"));
    history.run_until(Time::ZERO + Span::secs(1));
    history
}
