//! The three action buttons beside the timeline: pay, crash and partition. Each has a fixed place,
//! its *slot*.
//!
//! Heal replaces Partition, but only in response to the user: random faults change no slot. An
//! impossible action stays in its slot, disabled.

use crate::model::command::Command;
use crate::model::queries::actions::{self, is_cut, minority_partition};
use crate::model::sidebar::Suggestion;
use crate::model::standing::repair::needs_repair;
use crate::model::standing::{BankChain, Claim, Headline, Needs, leader_id};
use crate::text::prose::count_in_words;
use crate::widgets::Icon;
use raftbank_bank::base::ClientId;
use raftbank_bank::channel::Settings;
use raftbank_sim::sim::{Action, Chaos, LoadRate, Simulation, World};
use raftbank_sim::trace::{Event, EventKind, Trace};
use raftbank_view::Status;

const PARTITION: &str = "Partition the network";

/// The actions beside the timeline.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Actions {
    pub(crate) slots: [Suggestion; 3],
}

impl Actions {
    pub(crate) fn of(simulation: &Simulation) -> Self {
        let chain = BankChain::of(simulation);
        let can_afford = |client: ClientId| {
            chain.balance(client.account()).is_none_or(|balance| balance >= actions::AMOUNT)
        };
        Self::in_world(simulation.world(), simulation.trace(), &can_afford)
    }

    /// Like [`Self::of`], for a caller that has no [`BankChain`].
    pub(crate) fn in_world(
        world: &World,
        trace: &Trace,
        can_afford: &dyn Fn(ClientId) -> bool,
    ) -> Self {
        let third = if is_cut(world) && !is_cut_at_random(world, trace) {
            button(Icon::Heal, "Heal the network", "H", "Restore every link", Some(Action::Heal))
        } else {
            partition(world)
        };
        Self { slots: [pay(world, can_afford), crash(world), third] }
    }
}

fn button(
    icon: Icon,
    name: &str,
    key: &'static str,
    about: &str,
    action: Option<Action>,
) -> Suggestion {
    let (name, about) = (name.to_owned(), about.to_owned());
    Suggestion { icon, name, about, key: Some(key), command: action.map(Command::Act) }
}

/// Whether random faults are on, and made the latest cut.
fn is_cut_at_random(world: &World, trace: &Trace) -> bool {
    use Action::{Cut, Isolate, Partition};
    let cuts = |event: &&Event| {
        let EventKind::Acted(action) = &event.kind else { return false };
        matches!(**action, Partition { .. } | Isolate { .. } | Cut { .. })
    };
    let latest_cut = || trace.iter().rev().find(cuts);
    // An action of the user has no cause in the trace, and a random fault has one.
    world.chaos() != Chaos::Off && latest_cut().is_some_and(|event| event.cause.is_some())
}

fn pay(world: &World, can_afford: &dyn Fn(ClientId) -> bool) -> Suggestion {
    let slot = |name: &str, about: &str, action| button(Icon::Pay, name, "P", about, action);
    let Some((name, action @ Action::Submit { client, .. })) = actions::pay(world) else {
        return slot("Pay somebody", "There is only one client", None);
    };
    if world.client(client).is_some_and(|client| client.may_submit(None).is_err()) {
        return slot(&name, &format!("{client} has too many pending requests"), None);
    }
    let outlook = if can_afford(client) { "" } else { ", who can’t afford it" };
    slot(&name, &format!("From {client}{outlook}"), Some(action))
}

fn crash(world: &World) -> Suggestion {
    let slot = |about: &str, action| button(Icon::Crash, "Crash the leader", "C", about, action);
    match leader_id(world, Needs::Role) {
        Some(server) => slot(&format!("Crash {server}"), Some(Action::Crash { server })),
        None => slot("There is no leader", None),
    }
}

fn partition(world: &World) -> Suggestion {
    let slot = |about: &str, action| button(Icon::Cut, PARTITION, "X", about, action);
    let Some(groups) = minority_partition(world) else {
        let why = if is_cut(world) {
            "The network already has a cut"
        } else {
            "There is only one server"
        };
        return slot(why, None);
    };
    let few = groups.iter().map(|group| group.len()).min().unwrap_or_default();
    let about = format!("Cut {} off from the rest", count_in_words(few, "server"));
    slot(&about, Some(Action::Partition { groups }))
}

/// Returns the one action that the sidebar offers: to end the loss of messages, the load or the
/// random faults, or to leave a bank that damage has closed for good.
pub(crate) fn remedy(world: &World, headline: &Headline) -> Option<Suggestion> {
    let offer = |name: &str, command| Some(Suggestion::new(Icon::Load, name, "", command));
    if matches!(headline.leadership, Claim::TooDamaged(_)) && is_beyond_repair(world) {
        offer("Start a new bank", Command::Reset { seed: world.seed() })
    } else if let Some(spoiled) = headline.spoiled {
        let name = if spoiled.are_lost { "Stop losing messages" } else { "Stop damaging messages" };
        let settings = Settings { loss: 0, corruption: 0, ..*world.channel().settings() };
        offer(name, Command::Act(Action::Network { settings }))
    } else if world.load().is_on() {
        offer("Stop the automatic payments", Command::Act(Action::Load { rate: LoadRate::OFF }))
    } else if world.chaos() != Chaos::Off {
        offer("Stop the random faults", Command::Act(Action::Chaos { strength: Chaos::Off }))
    } else {
        None
    }
}

/// Whether nothing can be repaired, and no voter that is down can bring a complete copy.
fn is_beyond_repair(world: &World) -> bool {
    let view = world.view();
    let may_open = view.servers.iter().any(|server| {
        server.status == Some(Status::Down)
            && view.members().is_some_and(|members| members.is_voter(server.id))
            && world.repair_stage(server.id).is_none()
    });
    let has_sound_quorum = view.sound_voters().is_some_and(|sound| sound.is_quorum());
    !may_open && !has_sound_quorum && !world.nodes().any(|(id, _)| needs_repair(world, id))
}
