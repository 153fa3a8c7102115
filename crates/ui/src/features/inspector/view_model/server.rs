//! Builds the inspector for a server: its state, its chain, its disk, and the lies that it can be
//! made to tell.

use super::{ReadStorage, actions, fact, paper, since};
use crate::model::server_actions::ServerAction;
use crate::model::standing::{BankChain, Needs};
use raftbank_bank::base::{Endpoint, Index, Rule, ServerId};
use raftbank_bank::disk::Image;
use raftbank_bank::disk::layout::{Key, ServerKey, server_prefix};
use raftbank_sim::action::Trick;
use raftbank_text::{count, thousands};

use crate::features::inspector::saved_state::SavedState;
use crate::features::inspector::{
    Cell, CellState, Chain, Explained, Fact, File, Inspector, Subject, TrickChoice,
};
use crate::model::command::Command;
use crate::model::queries::block_copies;
use crate::model::standing::leader;
use crate::text::link::ms;
use crate::text::prose::{bytes, more_copies};
use raftbank_bank::server::{PacketKind, Server};
use raftbank_raft::Role;
use raftbank_sim::sim::{Action, Simulation, World};
use raftbank_sim::trace::{Event, EventKind, Trace};
use raftbank_why::Question;
use raftbank_why::decision::{Decision, Decisions, Kind, Tense, decider};
use raftbank_why::server_state::{ElectionWin, ServerStatus};
use std::cmp::Reverse;
use std::sync::Arc;

const BLOCKS_SHOWN: u64 = 8;

/// Builds a server's inspector. `paged_to` is the last block to show, if the visitor paged back.
pub(crate) fn of(
    simulation: &Simulation,
    id: ServerId,
    paged_to: Option<u64>,
    stored: ReadStorage,
    offered: &[ServerAction],
) -> Inspector {
    let (world, trace) = (simulation.world(), simulation.trace());
    let inspector = Inspector::only(Subject::Server, id.to_string(), sentence(simulation, id));
    let Some(node) = world.node(id) else { return inspector };
    let mut facts = match node.server() {
        Some(server) => facts(simulation, server),
        None => down_since(trace, id).into_iter().collect(),
    };
    facts.extend(disk_speed(world, id));
    Inspector {
        question: Some(Question::Server(id)),
        decisions: decisions(simulation, id),
        facts,
        actions: actions::of_server(offered),
        tricks: tricks(world, id),
        chain: chain(simulation, id, paged_to, None),
        paper: Some(paper::of_server(world, id, node)),
        disk: Some((id, files(id, node.disk().image(), stored))),
        saved: Some(saved_state(id, node.disk().image(), stored)),
        logs: vec![actions::server_log(id), actions::channel_log()],
        ..inspector
    }
}

/// Returns only the explanation of a server's state.
pub(crate) fn sentence(simulation: &Simulation, id: ServerId) -> String {
    let status = ServerStatus::with_history(simulation.world(), simulation.trace(), id);
    status.map_or_else(|| format!("There is no {id} in this bank."), |status| status.sentence())
}

/// Returns a server's latest decision, and before that its last vote, if that is of its present term.
pub(crate) fn decisions(simulation: &Simulation, id: ServerId) -> Vec<Explained> {
    let (world, trace) = (simulation.world(), simulation.trace());
    let Some(server) = world.server(id) else { return Vec::new() };
    let decisions = Decisions::new(world, trace);
    let own = || trace.iter().rev().filter(|event| decider(event) == Some(id));
    let latest = own().find_map(|event| decisions.at(event));
    let is_vote = |event: &&Event| match &event.kind {
        EventKind::Sent(sent) => {
            matches!(sent.packet.kind(), PacketKind::VoteReply | PacketKind::PreVoteReply)
        }
        _ => false,
    };
    let is_current = |vote: &Decision| {
        matches!(&vote.kind, Kind::Votes { request, .. } if request.term >= server.raft().term())
            && Some(vote) != latest.as_ref()
    };
    let vote = own().find(is_vote).and_then(|event| decisions.at(event)).filter(is_current);
    vote.iter().chain(&latest).map(|decision| Explained::of(decision, Tense::Past)).collect()
}

/// Reports the disk's sync time, if it differs from the cluster's default.
fn disk_speed(world: &World, id: ServerId) -> Option<Fact> {
    let (own, usual) = (world.disk_sync(id), world.config().disk_sync);
    (own != usual).then(|| fact("Disk sync", format!("{} ms, normally {} ms", ms(own), ms(usual))))
}

fn down_since(trace: &Trace, id: ServerId) -> Option<Fact> {
    let ended = trace.iter().rev().find(|event| match &event.kind {
        EventKind::Crashed { server, .. } | EventKind::Stopped(server, _) => *server == id,
        _ => false,
    })?;
    Some(since("Down since", ended, ""))
}

/// Lists a running server's term, its commit index, and what it is waiting for or working on.
fn facts(simulation: &Simulation, server: &Server) -> Vec<Fact> {
    let (world, trace) = (simulation.world(), simulation.trace());
    let raft = server.raft();
    let term = raft.term();
    let is_leader = raft.role() == Role::Leader;
    let win = is_leader.then(|| ElectionWin::find(trace, server.id(), term)).flatten();
    let mut facts = match win.and_then(|win| trace.get(win.event)) {
        Some(won) => vec![since("Leads since", won, format!("in term {term}"))],
        None => {
            let heard = last_contact(trace, server);
            let heard = heard.map(|(from, at)| since("Last heard at", at, format!("from {from}")));
            heard.into_iter().chain([fact("Term", term.to_string())]).collect()
        }
    };
    let commit = raft.commit();
    let last =
        if commit == Index::ZERO { "nothing yet".into() } else { format!("up to block {commit}") };
    facts.push(fact("Committed", last));
    facts.extend(waiting(simulation, server));
    facts.extend(work(world, server));
    facts
}

/// Finds the last append or snapshot that a server received from its leader.
fn last_contact<'a>(trace: &'a Trace, server: &Server) -> Option<(ServerId, &'a Event)> {
    use raftbank_bank::server::Packet::Raft;
    use raftbank_raft::Message::{AppendEntries, InstallSnapshot};
    let leader = server.raft().leader()?;
    let (from, to) = (Endpoint::Server(leader), Endpoint::Server(server.id()));
    let event = trace.iter().rev().find(|event| match &event.kind {
        EventKind::Arrived(envelope) if (envelope.from, envelope.to) == (from, to) => {
            matches!(&*envelope.packet, Raft(AppendEntries(_) | InstallSnapshot(_), _))
        }
        _ => false,
    });
    Some((leader, event?))
}

/// Reports what the first block after the server's commit index is waiting for.
fn waiting(simulation: &Simulation, server: &Server) -> Option<Fact> {
    let (world, raft) = (simulation.world(), server.raft());
    let next = raft.commit().next();
    let block = server.block_at(next)?;
    let is_leader = leader(world, Needs::Role).is_some_and(|leader| leader.id() == server.id());
    let missing = block_copies(simulation, block).missing();
    let is_committed = BankChain::of(simulation).block(next) == Some(block);
    let needs = match missing {
        _ if is_committed => format!("to hear that block {next} is committed"),
        _ if !is_leader => format!("block {next} is not committed yet"),
        0 if block.term() < raft.term() => format!("for a block of term {}", raft.term()),
        0 => format!("block {next} has enough copies"),
        more => format!("block {next} needs {}", more_copies(more)),
    };
    Some(fact("Waiting", needs))
}

/// Reports the block that a server is mining, and the requests that it has queued.
fn work(world: &World, server: &Server) -> Vec<Fact> {
    let mining = server.mining().map(|mining| {
        let tries = mining.attempts_by(world.local_time(server.id()));
        fact("Mining", format!("block {}, {} so far", mining.height(), hash_count(tries)))
    });
    let queued = server.mempool().iter().count();
    let queued = (queued > 0).then(|| fact("Queued", count(queued, "request")));
    mining.into_iter().chain(queued).collect()
}

fn hash_count(tries: u64) -> String {
    if tries == 1 { "1 hash".to_owned() } else { format!("{} hashes", thousands(tries)) }
}

/// Builds a window on a server's chain, including the next block if only the leader has it.
pub(crate) fn chain(
    simulation: &Simulation,
    id: ServerId,
    paged_to: Option<u64>,
    selected: Option<Index>,
) -> Option<Chain> {
    let (world, chain) = (simulation.world(), BankChain::of(simulation));
    let server = world.server(id)?;

    let own_tip = server.raft().last_index().0;
    let is_behind =
        leader(world, Needs::Role).is_some_and(|leader| leader.raft().last_index().0 > own_tip);
    let chain_end = own_tip + u64::from(is_behind);
    // Keep the selected block in the window, unless the visitor has paged elsewhere.
    let is_out_of_view = |index: &u64| index + BLOCKS_SHOWN <= chain_end;
    let wanted_end = paged_to.or(selected.map(|index| index.0).filter(is_out_of_view));
    let last_shown = wanted_end.map_or(chain_end, |index| index.clamp(1, chain_end.max(1)));
    let first_stored = server.base().0 + 1;
    let first_shown = first_stored.max((last_shown + 1).saturating_sub(BLOCKS_SHOWN));
    let commit = server.raft().commit().0;
    let cell = |index: u64| {
        let block = server.block_at(Index(index));
        // As in the diagram, a block may be committed before this server learns of it.
        let agreed = chain.block(Index(index));
        let is_committed = agreed.map_or(index <= commit, |agreed| Some(agreed) == block);
        let state = match block {
            None => CellState::Missing,
            Some(_) if is_committed => CellState::Committed,
            Some(_) => CellState::Pending,
        };
        let term = block.map_or(0, |block| block.term().0);
        Cell { height: index, term, state, is_selected: selected == Some(Index(index)) }
    };
    let blocks: Vec<Cell> = (first_shown..=last_shown).map(cell).collect();
    let earlier = (first_shown > first_stored).then(|| first_shown - 1);
    let is_newest = last_shown == chain_end;
    (!blocks.is_empty()).then_some(Chain { server: id, blocks, earlier, is_newest })
}

/// Summarises a disk. As in [`files`], the browser's storage goes before the simulated disk.
fn saved_state(id: ServerId, image: &Image, stored: ReadStorage) -> SavedState {
    let read = |key: ServerKey| {
        let simulated = || image.get(key.to_string().as_str()).map(ToString::to_string);
        stored(&Key::Server(id, key).to_string()).or_else(simulated).unwrap_or_default()
    };
    SavedState::of(image.keys().filter_map(|key| key.parse().ok()).collect(), read)
}

/// Number of older blocks that can be read here. A download has all of them.
const OLDER_BLOCKS_MAX: usize = 8;

/// A disk key and its value in the simulation.
type Record<'a> = (&'a Arc<str>, &'a Arc<str>);

/// Lists a disk's records: the state, any snapshot, the newest block, and the older blocks as one
/// entry.
///
/// Values are read from the browser's storage where possible, because the visitor may have edited
/// them by hand.
fn files(id: ServerId, image: &Image, stored: ReadStorage) -> Vec<File> {
    let prefix = server_prefix(id);
    let file = |name: String, records: &[Record]| {
        let text = |(key, text): &Record| match stored(&format!("{prefix}{key}")) {
            Some(changed) => changed.into(),
            None => Arc::clone(text),
        };
        File {
            name,
            size: bytes(records.iter().map(|(_, text)| text.len()).sum()),
            texts: records.iter().take(OLDER_BLOCKS_MAX).map(text).collect(),
        }
    };

    let mut blocks: Vec<(u64, Record)> = Vec::new();
    let mut files = Vec::new();
    for record @ (key, _) in image.iter() {
        match key.parse() {
            Ok(ServerKey::State) => files.insert(0, file(key.to_string(), &[record])),
            Ok(ServerKey::Block(index)) => blocks.push((index.0, record)),
            _ => files.push(file(key.to_string(), &[record])),
        }
    }
    blocks.sort_by_key(|(index, _)| Reverse(*index));

    let Some(((newest, record), older)) = blocks.split_first() else { return files };
    files.push(file(format!("block {newest}"), &[*record]));
    let name = match older {
        [] => return files,
        [(only, _)] => format!("block {only}"),
        [(last, _), .., (first, _)] => format!("blocks {first} to {last}"),
    };
    let older: Vec<Record> = older.iter().map(|(_, record)| *record).collect();
    files.push(file(name, &older));
    files
}

/// Lists the lies to choose from. Without signatures no lie could be proved, so the only choice
/// then is to rerun with them on.
fn tricks(world: &World, server: ServerId) -> Vec<TrickChoice> {
    let Some(node) = world.node(server) else { return Vec::new() };
    let honest = Action::Lie { server, trick: None };
    if world.check(&honest).is_err() {
        let commands = vec![Command::Rules(world.config().rules.with(Rule::Signatures))];
        let name = "Turn on signatures first";
        let about = "the same run again, in which lies can be proved";
        return vec![TrickChoice { name, about, is_told: false, commands }];
    }
    // Close the inspector, so that the lie's effect is visible in the sidebar. That comes first,
    // because a command after the lie would decline the question about a backup.
    let lie = |trick| vec![Command::Select(None), Command::Act(Action::Lie { server, trick })];
    let choice = |trick: Trick| {
        let (name, about) = name_and_effect(trick);
        TrickChoice {
            name,
            about,
            is_told: node.tricks().contains(&trick),
            commands: lie(Some(trick)),
        }
    };
    let mut choices: Vec<TrickChoice> = Trick::ALL.into_iter().map(choice).collect();
    if !node.tricks().is_empty() {
        let (name, about) = ("Be honest again", "what it has signed can still convict it");
        choices.push(TrickChoice { name, about, is_told: false, commands: lie(None) });
    }
    choices
}

fn name_and_effect(trick: Trick) -> (&'static str, &'static str) {
    match trick {
        Trick::InventPayments => {
            ("Invent payments", "nobody takes them, because the payer has not signed")
        }
        Trick::TwoChains => ("Show two chains", "as leader, it sends one server a different chain"),
        Trick::VoteForAll => ("Vote for everybody", "two servers may lead at the same time"),
        Trick::ForgetBlocks => {
            ("Forget blocks", "it says that it has them, so a payment can get lost")
        }
        Trick::ClaimMore => ("Claim a longer chain", "it gets votes, but cannot lead with them"),
        Trick::IgnorePayments => ("Ignore payments", "the one thing that nobody can prove"),
    }
}
