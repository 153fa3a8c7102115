//! Chooses the one quiet suggestion below the three fixed actions. It is always possible now.

use super::Suggestion;
use super::claim::Claim;
use super::cluster_summary::ClusterSummary;
use crate::base::{Endpoint, ServerId, Span, shared_sort};
use crate::model::command::Command;
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::raft::Role;
use crate::scenario::library;
use crate::server::{PacketKind, Server};
use crate::sim::{Action, Chaos, LoadRate, World};
use crate::text::prose::count_in_words;
use crate::widgets::Icon;
use raftbank_text::plural;

/// Number of pending requests from which the sidebar offers to list them.
const WAITING_MIN: usize = 4;

/// Number of the user's actions from which the sidebar offers lessons.
const LESSON_ACTIONS_MIN: usize = 3;

/// Returns the action that suits the claim best. `displaced` found no room in the second slot.
pub fn extra(
    cluster: &ClusterSummary,
    claim: &Claim,
    displaced: Option<Suggestion>,
) -> Option<Suggestion> {
    // A first screen offers nothing but the three actions.
    let has_acted = !cluster.world.actions().is_empty();
    let claim = match claim {
        Claim::Pending { during: Some(during), .. } => during,
        _ => claim,
    };
    let in_election = hold_back(cluster, claim).or_else(|| nudge(cluster, claim));
    quiet(cluster.world).or(in_election.filter(|_| has_acted)).or(displaced.filter(|_| has_acted))
}

/// Suggests the list of many waiting requests, or a lesson on the question that a claim raises.
pub fn further_reading(world: &World, claim: &Claim) -> Option<Suggestion> {
    let waiting: usize = world.clients().map(|client| client.unanswered()).sum();
    if waiting >= WAITING_MIN {
        let name = format!("Show the {}", count_in_words(waiting, "pending request"));
        let show = Command::Dock(WorkspaceCommand::Open(Tab::History));
        return Some(Suggestion::new(Icon::Show, name, "", show));
    }
    let has_explored = world.actions().len() >= LESSON_ACTIONS_MIN;
    let (question, name) = lesson(claim).filter(|_| has_explored)?;
    Some(Suggestion::new(Icon::Learn, question, "", Command::Lesson(name)))
}

/// Returns a question about a fault, and the name of the lesson that answers it.
fn lesson(claim: &Claim) -> Option<(&'static str, &'static str)> {
    let (question, file) = match claim {
        Claim::Pending { during: Some(during), .. } => return lesson(during),
        Claim::Rivals { .. } | Claim::SplitVote { .. } => {
            ("What if nobody gets enough votes?", "why_the_timers_are_random")
        }
        Claim::Stranded { .. }
        | Claim::TwoLeaders { .. }
        | Claim::InMinority { .. }
        | Claim::Overwritten { .. } => ("Can there be two leaders at once?", "two_leaders_at_once"),
        Claim::FewUp { .. } | Claim::AllDown { .. } => {
            ("Why does it take a majority?", "the_majority_is_lost")
        }
        Claim::NoGroup { .. } | Claim::CutOff { .. } => {
            ("What if the network splits in half?", "an_even_split")
        }
        Claim::LeaderLost { .. } => ("Does a crash lose a payment?", "the_leader_crashes"),
        Claim::Without { .. } | Claim::Behind { .. } | Claim::Restarted(_) => {
            ("How does a server catch up?", "a_follower_catches_up")
        }
        Claim::TooDamaged { .. }
        | Claim::Abstain { .. }
        | Claim::Refill { .. }
        | Claim::Repair { .. } => ("Why can’t a damaged server vote?", "a_damaged_disk"),
        Claim::Lossy { .. } => ("What if a payment is sent twice?", "paid_twice"),
        Claim::Refused { .. } => ("Why does a refusal take a block?", "receipts_in_log"),
        _ => return None,
    };
    Some((question, library::find(file)?.name))
}

fn suggestion(
    icon: Icon,
    name: impl Into<String>,
    about: impl Into<String>,
    action: Action,
) -> Suggestion {
    Suggestion::new(icon, name, about, Command::Act(action))
}

/// Suggests switching off the generated load or the random faults.
fn quiet(world: &World) -> Option<Suggestion> {
    let (load, chaos) = (world.load(), world.chaos());
    if load.is_on() {
        let rate = load.0.div_ceil(1000) as usize;
        let about = format!("{rate}\u{a0}{} a second", plural(rate, "payment", "payments"));
        let off = Action::Load { rate: LoadRate::OFF };
        return Some(suggestion(Icon::Load, "Stop the load", about, off));
    }
    let off = Action::Chaos { strength: Chaos::Off };
    let about = "no more automatic crashes or cuts";
    (chaos != Chaos::Off).then(|| suggestion(Icon::Load, "Stop the random faults", about, off))
}

/// While there is no candidate, suggests starting an election on a server that would not time out
/// first.
fn nudge(cluster: &ClusterSummary, claim: &Claim) -> Option<Suggestion> {
    let Claim::Timers { first, .. } = claim else { return None };
    let may = |server: ServerId| server != *first && cluster.is_running(server);
    let voting = cluster.up.iter().filter(|server| !server.raft().is_abstaining());
    let server = voting.map(|server| server.id()).find(|id| may(*id))?;
    let about = format!("before {first} times out");
    let name = format!("Start an election on {server}");
    Some(suggestion(Icon::Lead, name, about, Action::Nudge { server }))
}

/// While two candidates compete for one vote, suggests delaying the request that would arrive
/// first.
fn hold_back(cluster: &ClusterSummary, claim: &Claim) -> Option<Suggestion> {
    let Claim::Rivals { candidates, open: Some(voter), .. } = claim else { return None };
    let requests = cluster.world.in_flight().filter_map(|(message, flight)| {
        let asks = (flight.packet.kind(), flight.to);
        match flight.from {
            Endpoint::Server(from)
                if asks == (PacketKind::VoteRequest, Endpoint::Server(*voter))
                    && candidates.contains(&from) =>
            {
                Some((flight.arrives_at, message, from))
            }
            _ => None,
        }
    });
    let mut requests: Vec<_> = requests.collect();
    shared_sort::sort(&mut requests);
    let [(soon, message, first), .., (late, _, second)] = requests.as_slice() else { return None };
    let by = late.since(*soon) + MARGIN;
    let is_open = |server: &Server| server.raft().role() == Role::Candidate;
    (first != second && cluster.world.server(*first).is_some_and(is_open)).then(|| {
        let name = format!("Hold back {first}’s request");
        let about = format!("so that {second} reaches {voter} first");
        suggestion(Icon::Hold, name, about, Action::Delay { message: *message, by })
    })
}

/// Time by which a delayed message arrives after its rival.
const MARGIN: Span = Span::ms(5);
