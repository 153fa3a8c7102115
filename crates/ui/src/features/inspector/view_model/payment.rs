//! Builds the inspector for a payment or balance check: why it is waiting, or how it completed.

use super::request_history::{causes, cut_off};
use crate::features::inspector::{ActionButton, Copies, Inspector, Subject};
use crate::features::remedy;
use crate::model::command::{Command, Download};
use crate::model::queries::{block_copies, is_refused_in};
use crate::model::selection::Selection;
use crate::model::standing::{self, Needs, leader};
use crate::model::workspace::requests::RequestSummary;
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::text::prose::more_copies;
use raftbank_bank::bank::{Invalid, Operation, Refusal, RequestId, Verdict};
use raftbank_bank::base::{Index, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::client::{Client, RequestState, Status};
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Simulation, World};
use raftbank_why::server_state::reach_phrase;
use raftbank_why::{self as why, Answer, Claim, Milestone, Question, Stage};

/// Builds a request's inspector. If its client has forgotten it, the chain may still have it.
pub(crate) fn of(simulation: &Simulation, id: RequestId) -> Inspector {
    let (world, trace) = (simulation.world(), simulation.trace());
    let requests = world.client(id.client).map(Client::requests).unwrap_or_default();
    let Some(state) = requests.into_iter().find(|state| state.request.id == id) else {
        let explanation =
            format!("This request is no longer recorded. {} may have been reset.", id.client);
        return super::client::committed_payment(simulation, id)
            .unwrap_or_else(|| Inspector::only(Subject::Payment, id.to_string(), explanation));
    };
    let answer = why::answer(world, trace, &Question::Request(id));
    let (kind, name) = match state.request.operation {
        Operation::Transfer { to, amount } => {
            (Subject::Payment, format!("{} to {to}, {amount}", id.client))
        }
        Operation::Balance => (Subject::BalanceCheck, format!("{} #{}", id.client, id.seq)),
    };
    let progress = why::progress(world, trace, id).expect("its client remembers it");

    // A pending payment waits for copies of the newest block that it was mined into.
    let mut blocks = progress.milestones.iter().filter_map(|(_, milestone)| match milestone {
        Milestone::Mined(mined) => Some(&mined.block),
        _ => None,
    });
    let block = blocks.next_back().filter(|_| state.status == Status::Pending);
    let is_refused = block.is_some_and(|block| is_refused_in(block, id));
    // This is the server that has the request but cannot commit it, if there is one.
    let stuck_at = match answer.claim {
        Claim::Waits { stuck_at, .. } => stuck_at,
        _ => None,
    };
    let causes = causes(&progress, trace, stuck_at.and_then(|server| cut_off(simulation, server)));
    let explanation = explain(simulation, state, &answer);
    let hindrances = answer.reasons.iter().filter(|reason| reason.is_hindrance);
    Inspector {
        request: Some(RequestSummary::of(state)),
        copies: block.map(|block| copies_of(simulation, block)),
        causes,
        remarks: hindrances.map(|reason| reason.text.clone()).collect(),
        next: next(world, state, &progress, stuck_at, is_refused),
        actions: remedies(world, &answer).chain([follow(id)]).chain(receipt(world, id)).collect(),
        latency: answer.path,
        ..Inspector::only(kind, name, explanation)
    }
}

/// Returns the button that opens the request in the workspace's Follow view.
fn follow(id: RequestId) -> ActionButton {
    let select = Command::Select(Some(Selection::Request(id)));
    let open = Command::Workspace(WorkspaceCommand::Open(Tab::Follow));
    ActionButton::show("Follow it", vec![select, open])
}

/// Returns a button that downloads a payment's signed receipt, if its client has one.
pub(crate) fn receipt(world: &World, id: RequestId) -> Option<ActionButton> {
    let is_held = world.receipts(id.client).any(|(request, receipt)| {
        request == id && receipt.blocks.iter().any(|block| why::holds_request(world, block, id))
    });
    let words = format!("Save {}’s receipt", id.client);
    is_held.then(|| ActionButton::show(&words, vec![Command::Download(Download::Receipt(id))]))
}

/// Turns an answer's remedies into buttons. The first is the primary one.
pub(crate) fn remedies(world: &World, answer: &Answer) -> impl Iterator<Item = ActionButton> {
    let remedies = answer.remedies.iter().enumerate();
    remedies.map(|(position, remedy)| {
        let (label, command) = remedy::button(world, remedy);
        let button = ActionButton::show(label, vec![command]);
        if position == 0 { button.best() } else { button }
    })
}

/// Lists the voters that have a block, and whether they are a quorum.
pub(crate) fn copies_of(simulation: &Simulation, block: &Block) -> Copies {
    let copies = block_copies(simulation, block);
    // There is one count for the voters, and during joint consensus a second for the old ones.
    let shares = copies.shares().into_iter();
    let shares = shares
        .map(|share| format!("{} of {}, needs {}", share.counted, share.voters, share.needed));
    let voters = copies.members.all().filter(|id| copies.members.is_voter(*id));
    Copies {
        height: block.height().0,
        term: block.term().0,
        count: shares.collect::<Vec<_>>().join("; old members "),
        is_enough: copies.is_quorum(),
        servers: voters.map(|id| (id, copies.counted.contains(&id))).collect(),
    }
}

fn explain(simulation: &Simulation, state: &RequestState, answer: &Answer) -> String {
    let client = state.request.id.client;
    let name = match state.request.operation {
        Operation::Transfer { .. } => format!("{client}'s payment"),
        Operation::Balance => format!("{client}'s balance check"),
    };
    match (&state.status, &answer.claim) {
        (Status::Done { verdict, .. }, _) => done(&name, state, verdict),
        (Status::Pending, Claim::Waits { stuck_at: Some(at), .. }) => {
            format!("{name} is stuck because {}.", halted(simulation.world(), *at))
        }
        (Status::Pending, Claim::Waits { stage, .. }) => waits(simulation, &name, state, *stage),
        (Status::Pending, _) => format!("{name} waits for an answer."),
    }
}

/// Words the reply that a request got. `name` names the request: `Alice's payment`.
fn done(name: &str, state: &RequestState, verdict: &Verdict) -> String {
    let client = state.request.id.client;
    match (verdict, state.request.operation) {
        (Verdict::Committed { height: index }, Operation::Transfer { to, amount }) => {
            format!("{client} paid {to} {amount}. A leader committed it in block {index}.")
        }
        (Verdict::Refused { refusal: Refusal::InsufficientFunds { balance }, .. }, _) => {
            format!("{name} was refused for insufficient funds: the balance was {balance}.")
        }
        (Verdict::Balance { committed, height: index, .. }, _) => {
            format!("{client}'s balance was {committed} as of block {index}.")
        }
        (Verdict::Invalid { reason: Invalid::AboveSupply }, _) => format!(
            "{name} is more than the bank holds. It was refused before mining, so it is not in any block."
        ),
        (Verdict::Invalid { reason }, _) => format!("{name} was refused because {reason}."),
        (Verdict::Stale { .. }, _) => {
            format!("The outcome of {name} is unknown. Check the balance before paying again.")
        }
        _ => format!("{name} was answered."),
    }
}

/// Says where a pending request is.
fn waits(simulation: &Simulation, name: &str, state: &RequestState, stage: Stage) -> String {
    let client = state.request.id.client;
    match stage {
        Stage::Nowhere => format!("No server has {name}. {client} will ask again."),
        Stage::OnItsWay(to) => format!("{name} is on its way to {to}."),
        Stage::SentAway(from) => format!("{from} is too busy for {name}. {client} will ask again."),
        Stage::Held(at) => format!("{name} waits at {at}, which knows no leader."),
        Stage::InLine(at) => format!("{name} is queued for {at}'s next block."),
        Stage::Mining(at, index) => format!("{at} is mining block {index} with {name}."),
        Stage::Reading(at) => {
            format!("{at} makes sure that its chain is up to date before it answers {client}.")
        }
        Stage::Decided => format!("The bank is done with {name}, but {client} has no answer yet."),
        Stage::InLog(at, index) => match leader(simulation.world(), Needs::Role) {
            Some(leader) if leader.id() == at => replicating(simulation, name, leader, index),
            Some(leader) => {
                let leader = leader.id();
                format!("{name} is only in {at}'s block {index}. {leader} leads now, without it.")
            }
            None => format!("{name} is in block {index}, which waits because there is no leader."),
        },
    }
}

/// Says why a server cannot commit: it is paused, or reaches too few others.
fn halted(world: &World, id: ServerId) -> String {
    if world.node(id).is_some_and(|node| node.is_paused()) {
        return format!("{id} is paused");
    }
    let reach = world.view().reach(id).map(|reach| reach_phrase(id, &reach));
    format!("{id} gets answers from {}", reach.as_deref().unwrap_or("no other server"))
}

/// Describes a payment in a block that the leader is replicating.
fn replicating(simulation: &Simulation, name: &str, server: &Server, index: Index) -> String {
    let leader = server.id();
    let Some(block) = server.block_at(index) else {
        return format!("{name} is in block {index}.");
    };
    match block_copies(simulation, block).missing() {
        0 if block.term() < server.raft().term() => {
            format!("{name} is in block {index}, which waits for a block of {leader}'s own term.")
        }
        0 if why::awaits_signatures(simulation.world().config().rules, server, index) => {
            format!(
                "{name} is in block {index}. {leader} waits until a majority has signed the same block."
            )
        }
        0 => format!(
            "{name} is in block {index}. Enough servers have it, and {leader} will soon know."
        ),
        more => format!("{name} is in block {index}, which needs {}.", more_copies(more)),
    }
}

/// Says what happens next. `is_refused` is true if the payment's block records it as refused.
fn next(
    world: &World,
    state: &RequestState,
    progress: &why::RequestProgress,
    stuck_at: Option<ServerId>,
    is_refused: bool,
) -> Option<String> {
    if state.status != Status::Pending {
        return None;
    }
    let id = state.request.id;
    let at = world.client(id.client)?.resend_at(id.seq)?;
    let left = why::took(at.since(world.now()));
    let able = standing::leader(world, Needs::CanCommit);
    let again = match able {
        Some(able) if stuck_at.is_some_and(|at| at != able.id()) => {
            format!("{} asks again in {left}. By now {} leads a majority.", id.client, able.id())
        }
        _ => format!("If no answer comes, {} asks again in {left}.", id.client),
    };
    // A request from an old record is never paid if another payment has its number.
    let may_be_from_record = !matches!(progress.milestones.first(), Some((_, Milestone::Sent(_))));
    Some(match state.request.operation {
        Operation::Transfer { .. } if is_refused => {
            format!("{again} Its block records it as refused, so it moves no money there.")
        }
        Operation::Transfer { to, .. } if may_be_from_record => {
            format!("{again} {to} gets the money at most once, however often {} asks.", id.client)
        }
        Operation::Transfer { to, .. } => {
            format!("{again} {to} gets the money once, however often {} asks.", id.client)
        }
        Operation::Balance => again,
    })
}
