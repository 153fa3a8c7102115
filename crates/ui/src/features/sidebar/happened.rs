//! The list *What happened*: the latest elections and faults, up to the moment that is shown.

use crate::base::{Endpoint, ServerId, Time, shared_sort};
use crate::sim::history::{Branches, Mark, MarkKind};
use crate::sim::{Action, ActionKind, World};
use crate::text::prose::{names, number};

/// The length of the list. The stylesheet shows as many entries as fit.
const ENTRIES_MAX: usize = 5;

/// An event, in the past tense.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Happening {
    pub at: Time,
    pub text: String,
}

/// Returns the latest events, oldest first. With `is_own`, the run's actions are the user's.
pub fn latest(branches: &Branches, is_own: bool) -> Vec<Happening> {
    let (world, history) = (branches.shown().world(), branches.viewed().history());
    let marks = || history.marks().iter().rev().skip_while(|mark| mark.turn > world.turn());
    let has_led_until = |server: ServerId, at: Time| {
        history.leader_spans().iter().any(|led| (led.leader, led.span.until) == (server, Some(at)))
    };
    let of_mark = |mark: &Mark| {
        let action = action_of(mark, world).filter(|_| is_own);
        let text = match (&mark.kind, action.map(Action::kind)) {
            (MarkKind::Elected(server, _), _) => format!("{server} was elected leader."),
            (MarkKind::Crashed(server), Some(ActionKind::Crash { .. })) => {
                let role = if has_led_until(*server, mark.at) { ", the leader" } else { "" };
                format!("You crashed {server}{role}.")
            }
            (MarkKind::Crashed(server), _) => format!("{server} went down."),
            (MarkKind::Recovered(server), Some(_)) => format!("You restarted {server}."),
            // Every server recovers when the run starts.
            (MarkKind::Recovered(_), None) if mark.at == Time::ZERO => return None,
            (MarkKind::Recovered(server), None) => format!("{server} restarted."),
            (MarkKind::Network(change), users) => network(change, users.is_some())?,
            (MarkKind::Committed(_) | MarkKind::Violated(_) | MarkKind::Convicted(_), _) => {
                return None;
            }
        };
        Some(Happening { at: mark.at, text })
    };
    let mut entries: Vec<Happening> = marks().filter_map(of_mark).take(ENTRIES_MAX).collect();
    entries.reverse();

    // A leader that stays up and stops leading has no mark, but its span ends.
    let since = entries.first().filter(|_| entries.len() == ENTRIES_MAX).map(|first| first.at);
    let ends = history.leader_spans().iter().filter_map(|led| Some((led.leader, led.span.until?)));
    for (leader, at) in ends.filter(|(_, at)| since <= Some(*at) && *at < world.now()) {
        let mut recent = marks().take_while(|mark| mark.at >= at);
        if !recent.any(|mark| mark.at == at && mark.kind == MarkKind::Crashed(leader)) {
            entries.push(Happening { at, text: format!("{leader} stepped down.") });
        }
    }
    shared_sort::sort_by_key(&mut entries, |entry| entry.at);
    entries.split_off(entries.len().saturating_sub(ENTRIES_MAX))
}

/// Returns the run's action that directly caused a mark. Random faults are not among its actions.
fn action_of<'a>(mark: &Mark, world: &'a World) -> Option<&'a Action> {
    let actions = world.actions();
    let later = &actions[actions.partition_point(|stamped| stamped.at < mark.at)..];
    let at_once = later.iter().take_while(|stamped| stamped.at == mark.at);
    at_once.map(|stamped| &stamped.action).find(|action| match (&mark.kind, action.kind()) {
        (MarkKind::Crashed(id), ActionKind::Crash { server })
        | (MarkKind::Recovered(id), ActionKind::Restart { server }) => *id == server,
        (MarkKind::Network(change), _) => **change == **action,
        _ => false,
    })
}

fn network(change: &Action, is_users: bool) -> Option<String> {
    let (verb, object) = match change.kind() {
        ActionKind::Isolate { server } => ("cut off", server.to_string()),
        ActionKind::Partition { groups } => {
            match &groups.iter().map(servers_of).collect::<Vec<_>>()[..] {
                [one, other]
                    if one.len() != other.len() && !one.is_empty() && !other.is_empty() =>
                {
                    ("cut off", names(if one.len() < other.len() { one } else { other }))
                }
                all if is_users => ("made", format!("{} groups", number(all.len()))),
                _ => ("partitioned", "the network".to_owned()),
            }
        }
        ActionKind::Heal | ActionKind::Unite => ("healed", "the network".to_owned()),
        ActionKind::Cut { from, to } => ("cut", format!("the link from {from} to {to}")),
        ActionKind::Mend { from, to } => ("restored", format!("the link from {from} to {to}")),
        _ => return None,
    };
    let was = if object.contains(" and ") || object.ends_with("servers") { "were" } else { "was" };
    Some(match is_users {
        true => format!("You {verb} {object}."),
        false => raftbank_text::sentence(&format!("{object} {was} {verb}")),
    })
}

fn servers_of<'a>(group: impl IntoIterator<Item = &'a Endpoint>) -> Vec<ServerId> {
    let server = |endpoint: &Endpoint| match endpoint {
        Endpoint::Server(id) => Some(*id),
        Endpoint::Client(_) => None,
    };
    group.into_iter().filter_map(server).collect()
}
