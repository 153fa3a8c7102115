//! Builds the inspector for a block in a server's chain: whether it is committed, and a comparison
//! with the leader's block if that differs.

use super::payment::{copies_of, receipt, remedies};
use super::request_history::mined;
use super::{Moment, fact, server, since};
use crate::features::inspector::{ActionButton, Contrast, Fact, Inspector, Subject};
use crate::model::command::Command;
use crate::model::queries::{block_copies, can_talk};
use crate::model::standing::repair::needs_repair;
use crate::model::standing::{BankChain, Needs, leader};
use crate::model::tamper::TamperCommand;
use crate::model::ui_state::UiState;
use crate::model::workspace::{Tab, WorkspaceCommand};
use crate::text::prose::more_copies;
use crate::text::time::with_unit;
use raftbank_bank::bank::{Transaction, refusals};
use raftbank_bank::base::{Index, Rule, ServerId};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact as ServerFact, Server};
use raftbank_sim::sim::view::{Held, Log, is_superseded};
use raftbank_sim::sim::{Simulation, World};
use raftbank_sim::trace::EventKind;
use raftbank_why::{self as why, Claim, Question, will_or_may};

/// Builds the inspector for the block at `index` in the log of the server `id`.
pub(crate) fn of(
    simulation: &Simulation,
    id: ServerId,
    index: Index,
    ui_state: &UiState,
) -> Inspector {
    let (world, trace) = (simulation.world(), simulation.trace());
    let question = Question::Block { server: id, height: index };
    let answer = why::answer(world, trace, &question);

    // The block comes from the server's log, or from its disk if the server is down.
    let log = world.node(id).map(|node| Log::of(id, node));
    let genesis = &world.setup().genesis;
    let name = format!("{index}, {id}’s copy");
    let held = log.as_ref().map(|log| log.at(index, genesis, None));
    if let Some(Held::Damaged(why)) = held {
        let explanation = format!("{id}'s disk holds no block {index} that can be read.");
        let facts = vec![fact("Problem", why)];
        return Inspector { facts, ..Inspector::only(Subject::Block, name, explanation) };
    }
    let mut inspector =
        Inspector::only(Subject::Block, name, explain(simulation, id, index, &answer.claim));
    inspector.actions = remedies(world, &answer).collect();
    inspector.question = Some(question);

    // The inspector does not repeat a chain that the workspace, the panel of detailed views,
    // already shows.
    let shows =
        |tab: Tab| ui_state.shows_workspace && ui_state.workspace.open.shown().contains(&tab);
    if !shows(Tab::Chain) && !shows(Tab::Logs) {
        inspector.chain = server::chain(simulation, id, ui_state.blocks_to, Some(index));
    }
    let (Some(block), Some(log)) = (held.and_then(Held::block), log) else { return inspector };
    inspector.actions.extend(buttons(world, &block, &log, shows(Tab::Chain)));

    // If the leader has another block here, a comparison takes the place of the facts.
    if let Some(leader) = leader(world, Needs::Role).filter(|leader| leader.id() != id)
        && let Some(theirs) = leader.block_at(index).filter(|theirs| **theirs != block)
    {
        inspector.contrast = Some(contrast(simulation, [(id, &block), (leader.id(), theirs)]));
        inspector.next = Some(next(world, id, &block, leader));
        return inspector;
    }
    let is_committed = matches!(answer.claim, Claim::Committed { .. });
    inspector.facts = facts(simulation, &block, is_committed);
    inspector.copies = (!is_committed).then(|| copies_of(simulation, &block));
    let advice = "This block has no payment to tamper with. Make a payment, and press its block.";
    inspector.next = block.body().transactions.is_empty().then(|| advice.to_owned());
    inspector
}

/// Returns the actions for a block of this log. `is_in_chain` says that the workspace's Chain view
/// is open already.
fn buttons(world: &World, block: &Block, log: &Log, is_in_chain: bool) -> Vec<ActionButton> {
    let open = Command::Workspace(WorkspaceCommand::Open(Tab::Chain));
    let open = (!is_in_chain).then(|| ActionButton::show("Open it in Chain", vec![open]));
    let can_change = !block.body().transactions.is_empty() && block.height() > log.base;
    let begin = Command::Tamper(TamperCommand::Begin(log.id, block.height()));
    let change = can_change.then(|| ActionButton::show("Tamper with it", vec![begin]));
    let receipts =
        block.body().transactions.iter().filter_map(|payment| receipt(world, payment.id));
    open.into_iter().chain(change).chain(receipts).collect()
}

/// Says in a sentence or two how a server's block stands, given the claim of its "Why?" answer.
pub(crate) fn explain(
    simulation: &Simulation,
    id: ServerId,
    index: Index,
    claim: &Claim,
) -> String {
    let counts_own_term = simulation.world().config().rules.is_on(Rule::CommitCurrentTerm);
    match claim {
        // Only an ordinary commit is looked up in the trace. The three special cases come first.
        Claim::Committed { hash: None, .. } => {
            format!("Block {index} is committed. {id} keeps a snapshot in its place.")
        }
        Claim::Committed { .. } if index == Index::ZERO => {
            "Block 0 holds the opening balances. Every server begins with it.".to_owned()
        }
        Claim::Committed { .. } if !counts_own_term => format!(
            "Block {index} is committed: a leader counted its copies. The rule about terms is switched off."
        ),
        Claim::Committed { .. } => committed(simulation, index),
        Claim::Mining { .. } => format!("{id} is still mining block {index}."),
        Claim::Dropped { .. } => {
            format!("{id} dropped this block {index}: its leader had another.")
        }
        Claim::Refused { .. } => format!("{id} refused block {index}, because it is invalid."),
        Claim::NotCommitted { .. } => why_not_committed(simulation, id, index),
        _ => match simulation.world().server(id) {
            Some(_) => format!("{id} does not have block {index}."),
            None => format!("{id} is down, and block {index} is not on its disk."),
        },
    }
}

/// Says how a block was committed: by its own leader, or along with a block of a later term.
fn committed(simulation: &Simulation, index: Index) -> String {
    let block = |index| BankChain::of(simulation).block(index);
    // The first server to commit it was a leader, whose commit index then named the deciding block.
    let mut commits = simulation.trace().iter().filter_map(|event| match event.kind {
        EventKind::Server(_, ServerFact::Committed(last)) => Some((event.at, last)),
        _ => None,
    });

    // The trace forgets its oldest events. The commit that is found is known to be the first only
    // if nothing is forgotten, or if the oldest commit in the trace is below this block.
    let has_earlier = commits.clone().next().is_some_and(|(_, last)| last < index)
        || simulation.trace().forgotten() == 0;
    let deciding =
        commits.find(|(_, last)| *last >= index).filter(|(at, _)| has_earlier && at.0 > 0);
    let terms =
        deciding.and_then(|(_, last)| Some((last, block(index)?.term(), block(last)?.term())));
    match terms {
        Some((_, own, deciding)) if own == deciding => {
            format!("Block {index} is committed because its leader replicated it to a majority.")
        }
        Some((last, ..)) => format!(
            "Block {index} was committed along with block {last}, which follows it in the chain."
        ),
        None => format!("Block {index} is committed, so it can never be undone."),
    }
}

/// Says what a block lacks: a leader, a place in the leader's log, copies, or the right term.
fn why_not_committed(simulation: &Simulation, id: ServerId, index: Index) -> String {
    let world = simulation.world();
    let Some(leader) = leader(world, Needs::Role) else {
        return format!("Block {index} is not committed, because there is no leader.");
    };

    // A block that the leader lacks is not being replicated, and may be dropped.
    let genesis = &world.setup().genesis;
    let own = world.node(id).and_then(|node| Log::of(id, node).at(index, genesis, None).block());
    let theirs = leader.block_at(index);
    let is_same = own.as_ref().zip(theirs).is_none_or(|(own, theirs)| own.hash() == theirs.hash());
    let Some(block) = theirs.filter(|_| is_same) else {
        let why = match theirs {
            Some(_) => format!("has another block {index}"),
            None => format!("has no block {index}"),
        };
        let verb = own.map_or("may", |own| will_or_may(world, &own));
        return format!("{id} {verb} drop this block, because the leader {why}.");
    };

    // A leader commits by counting copies only for a block of its own term (§5.4.2).
    match block_copies(simulation, block).missing() {
        0 if block.term() < leader.raft().term() => {
            format!("Block {index} is from an older term, so copies alone do not commit it.")
        }
        0 if !world.view().can_commit(leader.id()) => {
            format!("Block {index} has enough copies, but {} cannot commit it.", leader.id())
        }
        0 if raftbank_why::awaits_signatures(world.config().rules, leader, index) => {
            format!("Block {index} has enough copies, but a majority must sign the same block.")
        }
        0 => format!("Block {index} has enough copies. {} will soon know.", leader.id()),
        more => format!("Block {index} is not committed, because it needs {}.", more_copies(more)),
    }
}

/// Predicts what happens to a block that conflicts with the leader's.
fn next(world: &World, id: ServerId, block: &Block, leader: &Server) -> String {
    let (index, leads) = (block.height(), leader.id());
    let when = if needs_repair(world, id) {
        "Once it is repaired".to_owned()
    } else if !is_superseded(world, block) {
        format!("If {leads} stays leader and reaches it")
    } else if !world.view().is_running(id) {
        "Once it runs again".to_owned()
    } else if can_talk(world, id, leads) {
        "Soon".to_owned()
    } else {
        "Once the network heals".to_owned()
    };
    let copies = format!("{when}, {id} copies {leads}'s log from block {index} on.");

    // The dropped block's payments are in the leader's log already, or their clients retry them.
    let payments = block.body().transactions.iter();
    let found: Option<Vec<Index>> =
        payments.map(|payment| index_of(leader, index, payment)).collect();
    let payer = block.body().transactions.first().map(|payment| payment.from());
    match (found.as_deref(), payer) {
        (_, None) => format!("{copies} It holds no payment, so nothing is lost."),
        (Some([at]), Some(payer)) => {
            format!("{copies} {payer}'s payment is in block {at} already, so nothing is lost.")
        }
        (Some(_), _) => format!("{copies} Its payments are there already, so nothing is lost."),
        (None, _) => format!("{copies} Its clients ask again, so nothing is lost."),
    }
}

/// Returns the index at which the leader's log holds a payment, searching from `from`.
fn index_of(leader: &Server, from: Index, payment: &Transaction) -> Option<Index> {
    let indexes = (from.0..=leader.raft().last_index().0).map(Index);
    let mut blocks = indexes.filter_map(|index| leader.block_at(index));
    let block = blocks.find(|block| block.body().transactions.contains(payment))?;
    Some(block.height())
}

fn facts(simulation: &Simulation, block: &Block, is_committed: bool) -> Vec<Fact> {
    let header = block.header();
    let mut facts = Vec::new();
    facts.extend(mined(simulation.trace().iter(), block.hash()).map(|event| {
        let by = event.kind.server().map_or(String::new(), |id| format!("by {id}"));
        since("Mined", event, by)
    }));
    facts.push(fact("Term", block.term().to_string()));
    facts.extend(payments(block).into_iter().map(|payment| fact("Payment", payment)));
    if let Some(members) = &block.body().membership {
        facts.push(fact("Members", members.to_string()));
    }
    facts.extend(is_committed.then(|| fact("Copies", count(simulation, block))));
    facts.push(fact("State", state(is_committed)));
    for (label, hash) in [("Hash", block.hash()), ("Parent", header.parent)] {
        facts.push(Fact { is_hash: true, ..fact(label, short_hash(&hash.to_string())) });
    }
    facts.push(fact("Nonce", header.nonce.to_string()));
    facts
}

/// Counts the voters that have a block: `3 of 5`.
fn count(simulation: &Simulation, block: &Block) -> String {
    let copies = block_copies(simulation, block);
    format!("{} of {}", copies.counted.len(), copies.counted.len() + copies.absent().len())
}

/// Shortens a hash to a prefix that is enough to identify it.
fn short_hash(hash: &str) -> String {
    format!("{}…", &hash[..hash.len().min(16)])
}

fn payments(block: &Block) -> Vec<String> {
    let words = block.receipts().map(|(payment, outcome)| {
        let refused = refusals::of_outcome(outcome).map(|reason| format!(" (refused: {reason})"));
        let refused = refused.unwrap_or_default();
        format!("{} to {}, {}{refused}", payment.from(), payment.to, payment.amount)
    });
    words.collect()
}

/// Builds the table that compares two servers' blocks at one index.
fn contrast(simulation: &Simulation, both: [(ServerId, &Block); 2]) -> Contrast {
    let (world, trace) = (simulation.world(), simulation.trace());
    const ROWS: [&str; 5] = ["Term", "Payments", "Mined", "Copies", "State"];
    let values = |(id, block): (ServerId, &Block)| {
        let payments = payments(block).join("; ");
        let mined = mined(trace.iter(), block.hash()).map(Moment::from);
        let commit = world.server(id).map(|server| server.raft().commit());
        [
            block.term().to_string(),
            if payments.is_empty() { "none".to_owned() } else { payments },
            mined.map_or("earlier".to_owned(), |moment| with_unit(&moment.when)),
            count(simulation, block),
            state(commit >= Some(block.height())).to_owned(),
        ]
    };
    let [own, theirs] = both.map(values);
    let pairs = own.into_iter().zip(theirs).map(|(own, theirs)| [own, theirs]);
    Contrast {
        names: both.map(|(id, block)| format!("{id}'s block {}", block.height())),
        rows: ROWS.into_iter().zip(pairs).collect(),
    }
}

fn state(is_committed: bool) -> &'static str {
    if is_committed { "committed" } else { "not committed" }
}
