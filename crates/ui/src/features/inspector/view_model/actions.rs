//! The action buttons in a server's inspector: crash, isolate, pause, change membership and so on.

use crate::features::inspector::ActionButton;
use crate::model::command::Command;
use crate::model::server_actions::{self, ServerAction, Verb};
use crate::model::standing::repair::REPAIR;
use crate::model::workspace::Query;
use raftbank_bank::base::ServerId;
use raftbank_sim::sim::World;

/// Returns the buttons for a server's actions. Choosing a group to join is left to its menu.
pub(crate) fn of_server(all: &[ServerAction]) -> Vec<ActionButton> {
    let best = all
        .iter()
        .find(|action| action.is_remedy || matches!(action.verb, Verb::Restart | Verb::Rejoin));
    let keys = [(server_actions::power(all), "C"), (server_actions::isolation(all), "I")];
    let button = |action: &ServerAction| {
        let words =
            if action.verb == Verb::Repair { REPAIR.to_owned() } else { action.verb.label() };
        let mut button = ActionButton::act(words, action.actions.clone());
        button.is_best = best == Some(action);
        button.key = keys.iter().find(|(owner, _)| *owner == Some(action)).map(|(_, key)| *key);
        // A short label needs the server's name to make sense to a screen reader.
        if button.label.split(' ').count() < 3 {
            button.name = format!("{} {}", button.label, action.server);
        }
        button
    };
    all.iter().filter(|action| !matches!(action.verb, Verb::Join(_))).map(button).collect()
}

/// Whether the world would accept a button's first command. The others follow from it.
pub(crate) fn is_possible(world: &World, button: &ActionButton) -> bool {
    match button.commands.first() {
        Some(Command::Act(action)) => world.check(action).is_ok(),
        first => first.is_some(),
    }
}

pub(crate) fn server_log(id: ServerId) -> ActionButton {
    ActionButton::show(format!("{id}’s log"), vec![Command::SearchEvents(Query::server(id))])
}

pub(crate) fn channel_log() -> ActionButton {
    ActionButton::show("Channel log", vec![Command::SearchEvents(Query::channel())])
}
