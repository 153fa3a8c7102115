//! Groups the actions of a challenge solution into moves, one per click. One click can produce
//! several actions, such as cutting both directions of a link or restoring all links of a server.
//!
//! Moves are derived from the actions alone, so the visitor's attempt, a shared link and the
//! challenge's own solution are all counted alike.

use crate::model::queries::action_text::describe;
use raftbank_bank::base::{Endpoint, Time};
use raftbank_sim::sim::{Action, Stamped};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Move {
    pub at: Time,
    /// A description without a full stop.
    pub description: String,
}

/// Groups actions into moves. `servers` is the cluster's size.
pub(crate) fn moves(actions: &[Stamped], servers: usize) -> Vec<Move> {
    let mut moves = Vec::new();

    // The actions of one click share their time and their number of steps.
    let moment = |stamped: &Stamped| (stamped.at, stamped.after_steps);
    for together in actions.chunk_by(|one, next| moment(one) == moment(next)) {
        let actions: Vec<&Action> = together.iter().map(|stamped| &stamped.action).collect();
        let mut rest = &actions[..];
        while let Some(first) = rest.first() {
            let several = rejoin(rest, servers).or_else(|| both_ways(rest));
            let (length, description) = several.unwrap_or_else(|| (1, describe(first)));
            moves.push(Move { at: together[0].at, description });
            rest = &rest[length..];
        }
    }
    moves
}

/// Recognizes one server's links being restored by a single click: Rejoin, or a drag into a group.
/// Returns the number of actions and their description.
fn rejoin(actions: &[&Action], servers: usize) -> Option<(usize, String)> {
    let restored_link = |action: &&Action| match **action {
        Action::Mend { from, to } => Some((from, to)),
        _ => None,
    };
    let links_of = |own: Endpoint| {
        let restored = actions.iter().map_while(restored_link);
        (own, restored.take_while(|(from, to)| *from == own || *to == own).collect::<Vec<_>>())
    };

    // The server is one end of the first link: the end that more of the following links share.
    let (one, other) = restored_link(actions.first()?)?;
    let (own, links) =
        [one, other].map(links_of).into_iter().max_by_key(|(_, links)| links.len())?;
    // A drag restores the server's links and then regroups the servers, which names the move.
    if let Some(regroup) = actions.get(links.len())
        && matches!(*regroup, Action::Unite | Action::Partition { .. })
    {
        return Some((links.len() + 1, describe(regroup)));
    }
    // Clicking links one by one gives both directions of each in turn. That order counts as one
    // Rejoin only if it restores every link, of which the server has two to each other server.
    let is_one_by_one =
        links.chunks(2).all(|pair| matches!(pair, [there, back] if *there == (back.1, back.0)));
    let is_symmetric = links.iter().all(|(from, to)| links.contains(&(*to, *from)));
    let is_every_link = links.len() == 2 * servers.saturating_sub(1);
    let is_rejoin = links.len() > 2 && is_symmetric && (is_every_link || !is_one_by_one);
    is_rejoin.then(|| (links.len(), format!("{own} rejoins")))
}

/// Recognizes the same change to both directions of a link.
fn both_ways(actions: &[&Action]) -> Option<(usize, String)> {
    use Action::{Cut, Link, Mend};
    let change = |action: &Action| match *action {
        Cut { from, to } => Some((from, to, "is cut")),
        Mend { from, to } => Some((from, to, "is restored")),
        Link { from, to, .. } => Some((from, to, "changes")),
        _ => None,
    };
    let (from, to, verb) = change(actions.first()?)?;
    let is_mirrored = change(actions.get(1)?)? == (to, from, verb);
    is_mirrored.then(|| (2, format!("The link {from}–{to} {verb}")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_scenario::parse_action;

    /// Describes the moves of actions that all happen at the same instant.
    fn descriptions(servers: usize, actions: &str) -> Vec<String> {
        let action = |text| parse_action(text).unwrap();
        let stamp = |text| Stamped { at: Time::ZERO, after_steps: 0, action: action(text) };
        let actions: Vec<Stamped> = actions.split(", ").map(stamp).collect();
        moves(&actions, servers).into_iter().map(|made| made.description).collect()
    }

    #[test]
    fn one_press_is_one_move() {
        assert_eq!(descriptions(3, "cut S1 -> S2, cut S2 -> S1"), ["The link S1–S2 is cut"]);
        assert_eq!(
            descriptions(5, "mend S1 -> S3, mend S2 -> S3, mend S3 -> S1, mend S3 -> S2"),
            ["S3 rejoins"]
        );
        assert_eq!(
            descriptions(3, "mend S1 -> S2, mend S2 -> S1, mend S2 -> S3, mend S3 -> S2"),
            ["S2 rejoins"]
        );
        assert_eq!(
            descriptions(3, "mend S1 -> S2, mend S2 -> S1, partition S1 S2 | S3"),
            ["The network is partitioned: S1 and S2 | S3"]
        );
    }

    #[test]
    fn separate_presses_at_the_same_instant_stay_separate() {
        assert_eq!(
            descriptions(5, "mend S2 -> S3, mend S3 -> S2, mend S2 -> S4, mend S4 -> S2"),
            ["The link S2–S3 is restored", "The link S2–S4 is restored"]
        );
        assert_eq!(descriptions(3, "cut S1 -> S2, cut S1 -> S3").len(), 2);
        assert_eq!(
            descriptions(3, "isolate S1, Alice: transfer Bob 10 via S1"),
            ["S1 is cut off", "Alice pays Bob 10 via S1"]
        );
    }
}
