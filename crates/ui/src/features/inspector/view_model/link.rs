//! Builds the inspector for a network link, with a form for each direction.

use super::actions::{channel_log, is_possible};
use crate::features::inspector::{ActionButton, Direction, Inspector, Subject};
use crate::text::link::ms;
use crate::text::prose::number;
use raftbank_bank::base::Endpoint;
use raftbank_bank::base::random::{CERTAIN, Ppm};
use raftbank_bank::channel::LinkSettings;
use raftbank_sim::sim::{Action, World};

pub(crate) fn of(world: &World, one: Endpoint, other: Endpoint) -> Inspector {
    let name = format!("{one} and {other}");
    if !link_exists(world, one, other) {
        return Inspector::only(Subject::Link, name, "There is no such link in this bank.");
    }
    let (there, back) = (direction(world, one, other), direction(world, other, one));
    let is_apart = there.is_apart || back.is_apart;
    let cuts = [there, back].iter().filter(|direction| direction.is_cut).count();
    // A direction's own Restore button is the primary one if that cut is all that blocks the link.
    let is_only_cut = |direction: Direction| direction.is_cut && !is_apart && cuts == 1;
    let directions =
        [there, back].map(|direction| Direction { is_best: is_only_cut(direction), ..direction });
    let explanation = explain(world, [one, other], [there, back]);
    Inspector {
        actions: buttons(world, directions),
        directions: directions.to_vec(),
        logs: vec![channel_log()],
        ..Inspector::only(Subject::Link, name, explanation)
    }
}

/// Whether the link exists. Clients have no links to each other.
fn link_exists(world: &World, one: Endpoint, other: Endpoint) -> bool {
    let exists = |end: Endpoint| match end {
        Endpoint::Server(id) => world.node(id).is_some(),
        Endpoint::Client(id) => world.client(id).is_some(),
    };
    let with_server = [one, other].iter().any(|end| matches!(end, Endpoint::Server(_)));
    one != other && with_server && exists(one) && exists(other)
}

fn is_down(world: &World, end: Endpoint) -> bool {
    matches!(end, Endpoint::Server(id) if world.server(id).is_none())
}

fn direction(world: &World, from: Endpoint, to: Endpoint) -> Direction {
    let channel = world.channel();
    Direction {
        from,
        to,
        is_cut: channel.is_cut(from, to),
        is_apart: channel.groups().is_some_and(|groups| !groups.connect(from, to)),
        settings: channel.link(from, to),
        is_best: false,
    }
}

fn explain(world: &World, [one, other]: [Endpoint; 2], [there, back]: [Direction; 2]) -> String {
    if there.is_apart || back.is_apart {
        return format!("{one} and {other} cannot talk: a partition separates them.");
    }
    match (there.is_cut, back.is_cut) {
        (true, true) => format!("{one} and {other} cannot talk: their link is cut both ways."),
        (false, true) => one_way(world, one, other),
        (true, false) => one_way(world, other, one),
        (false, false) => open(world, [one, other], [there.settings, back.settings]),
    }
}

/// Describes a link that passes messages from `from` to `to`, but not back.
fn one_way(world: &World, from: Endpoint, to: Endpoint) -> String {
    let leads = |end: Endpoint| world.leaders().any(|leader| Endpoint::Server(leader.id()) == end);
    if let Some(down) = [from, to].into_iter().find(|end| is_down(world, *end)) {
        return format!("Messages from {to} to {from} are lost, and {down} is down.");
    }
    let hears = format!("{to} hears {from}, but its answers are lost.");
    if leads(from) && matches!(to, Endpoint::Server(_)) {
        format!("{hears} {from} cannot tell whether {to} has a block.")
    } else if leads(to) {
        format!("{from} no longer hears {to}, which leads. {to} still hears {from}.")
    } else {
        hears
    }
}

/// Describes a link that is open both ways, and points out where it is worse than the others.
fn open(world: &World, [one, other]: [Endpoint; 2], [there, back]: [LinkSettings; 2]) -> String {
    if let Some(down) = [one, other].into_iter().find(|end| is_down(world, *end)) {
        return format!("The link is open, but {down} is down. Messages to it are lost.");
    }
    let usual = world.channel().settings();
    for (from, to, own) in [(one, other, there), (other, one, back)] {
        if own.loss > usual.loss {
            let share = one_in(own.loss);
            return format!("{share} from {from} to {to} is lost. {from} has to send it again.");
        }
        if own.delay_max > usual.delay_max {
            let most = ms(own.delay_max);
            return format!(
                "The link from {from} to {to} is slow. A message takes up to {most} ms."
            );
        }
    }
    let (least, most) = (ms(there.delay_min), ms(there.delay_max));
    if there == back {
        format!("{one} and {other} hear each other. A message takes {least} to {most} ms.")
    } else {
        format!("{one} and {other} hear each other.")
    }
}

/// Words a loss rate: `About one message in nine`.
fn one_in(loss: Ppm) -> String {
    // The rate is in parts per million, and `CERTAIN` is a million. Adding half the divisor rounds
    // to the nearest whole number.
    let in_how_many = (CERTAIN + loss / 2) / loss.max(1);
    match in_how_many {
        0 | 1 => "Most traffic".to_owned(),
        more => format!("About one message in {}", number(more as usize)),
    }
}

/// Returns the buttons that act on both directions at once.
fn buttons(world: &World, directions: [Direction; 2]) -> Vec<ActionButton> {
    let actions = |is_match: fn(&Direction) -> bool, act: fn(Endpoint, Endpoint) -> Action| {
        let those = directions.iter().filter(|direction| is_match(direction));
        those.map(|direction| act(direction.from, direction.to)).collect::<Vec<_>>()
    };
    let cut = actions(|direction| !direction.is_cut, |from, to| Action::Cut { from, to });
    let restore = actions(|direction| direction.is_cut, |from, to| Action::Mend { from, to });
    let like_others = actions(|_| true, |from, to| Action::Link { from, to, settings: None });
    let is_apart = directions.iter().any(|direction| direction.is_apart);
    let channel = world.channel();
    let has_own = directions
        .iter()
        .any(|direction| channel.own_settings(direction.from, direction.to).is_some());

    // Under a partition, restoring the link alone changes nothing, so healing is the primary
    // action.
    let both = if cut.is_empty() {
        let restore = ActionButton::act("Restore both ways", restore);
        if is_apart { restore } else { restore.best() }
    } else {
        ActionButton::act("Cut both ways", cut)
    };
    let heal = is_apart.then(|| ActionButton::act("Heal the network", vec![Action::Heal]).best());
    let default = has_own.then(|| ActionButton::act("Use the default", like_others));
    let mut buttons: Vec<ActionButton> = heal.into_iter().chain([both]).chain(default).collect();
    buttons.retain(|button| is_possible(world, button));
    buttons
}
