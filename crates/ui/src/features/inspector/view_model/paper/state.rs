//! Lists a server's state under the names of Figure 2 of the Raft paper.

use crate::features::inspector::paper::{Field, Fields, InPaper};
use crate::widgets::entry::EntryState;
use raftbank_bank::base::{Index, MAX_SERVERS, ServerId, Term};
use raftbank_bank::disk::layout::ServerKey;
use raftbank_bank::server::Server;
use raftbank_raft::{Progress, Role};
use raftbank_sim::sim::view::Log;
use raftbank_sim::sim::{Node, World};
use raftbank_sim::trace::DiskRecord;

/// Number of a log's newest entries that are drawn.
pub(crate) const ENTRIES_MAX: usize = 5;

const PIPELINING: &str = "Unlike in Figure 2, nextIndex moves on as blocks are sent, once the logs match (dissertation §10.2.2).";

/// Builds the tables of a server's state. One that is down has only the persistent state on its
/// disk.
pub(crate) fn of_server(world: &World, id: ServerId, node: &Node) -> InPaper {
    // The persistent state comes from the running server, or else from its disk.
    let raft = node.server().map(Server::raft);
    let state = raft.map(|raft| (raft.term(), raft.vote())).or_else(|| stored_state(node));
    let (term, vote) = match state {
        Some((term, vote)) => {
            (term.to_string(), vote.map_or("null".to_owned(), |candidate| candidate.to_string()))
        }
        None => ("unreadable".to_owned(), "unreadable".to_owned()),
    };
    let rows = vec![
        Field::new("currentTerm", term, "its newest term"),
        Field::new("votedFor", vote, "its vote in that term"),
        log(world, &Log::of(id, node)),
    ];
    let mut tables = vec![Fields { title: "Persistent state", rows }];

    // Only a running server has volatile state. The note says where the tables could mislead.
    let note = match node.server() {
        Some(server) => {
            tables.extend(volatile(server));
            let (raft, saved) = (server.raft(), server.raft().durable_hard_state());
            let is_saved = (saved.term, saved.vote, raft.durable())
                == (raft.term(), raft.vote(), raft.last_index());
            let unsaved = (!is_saved).then_some("Its disk has not saved all persistent state yet.");
            let notes = [(raft.role() == Role::Leader).then_some(PIPELINING), unsaved];
            notes.into_iter().flatten().map(str::to_owned).reduce(|one, other| one + " " + &other)
        }
        None => Some(format!(
            "{id} is down. Its volatile state is gone, and this is what its disk holds."
        )),
    };
    InPaper { source: "Figure 2", tables, note, receiver: None }
}

/// Reads the term and the vote from a disk. An empty disk is in term 0.
fn stored_state(node: &Node) -> Option<(Term, Option<ServerId>)> {
    let Some(text) = node.disk().image().get(ServerKey::State.to_string().as_str()) else {
        return Some((Term(0), None));
    };
    match DiskRecord::read(ServerKey::State, text)? {
        DiskRecord::State { term, vote, .. } => Some((term, vote)),
        _ => None,
    }
}

/// Builds the row `log[]`: the range of indexes, and the newest entries to draw.
fn log(world: &World, log: &Log) -> Field {
    let first = log.base.0 + 1;
    let meaning = match log.base {
        Index::ZERO => "its blocks, by index".to_owned(),
        base => format!("a snapshot replaces 1 to {base}"),
    };
    let shown = first.max((log.last.0 + 1).saturating_sub(ENTRIES_MAX as u64))..=log.last.0;
    let entries = shown.map(|index| {
        let block = log.at(Index(index), &world.setup().genesis, None).block();
        // A server that is down has no commit index in memory, so the state is unknown.
        let state = match log.server() {
            Some(_) if Index(index) <= log.commit() => EntryState::Committed,
            Some(_) => EntryState::Uncommitted,
            None => EntryState::Unknown,
        };
        (index, block.map_or(0, |block| block.term().0), state)
    });
    Field { entries: entries.collect(), ..Field::new("log[]", range(first, log.last.0), meaning) }
}

/// Formats an index range: `4 to 7`, `7` or `empty`.
pub(crate) fn range(first: u64, last: u64) -> String {
    match last.checked_sub(first) {
        None => "empty".to_owned(),
        Some(0) => last.to_string(),
        Some(_) => format!("{first} to {last}"),
    }
}

/// Lists the volatile state of any server, and that of a leader if it tracks other servers.
fn volatile(server: &Server) -> Vec<Fields> {
    let raft = server.raft();
    let rows = vec![
        Field::new("commitIndex", raft.commit(), "committed up to here"),
        Field::new("lastApplied", server.applied(), "applied up to here"),
    ];
    let mut tables = vec![Fields { title: "Volatile state", rows }];
    let peers =
        || ServerId::first(MAX_SERVERS).filter_map(|peer| Some((peer, raft.progress(peer)?)));
    let each = |index: fn(&Progress) -> Index| {
        let values = peers().map(|(peer, progress)| format!("{peer}:\u{a0}{}", index(progress)));
        values.collect::<Vec<_>>().join(", ")
    };
    if peers().next().is_some() {
        let rows = vec![
            Field::new("nextIndex[]", each(Progress::next_index), "it sends from here next"),
            Field::new("matchIndex[]", each(Progress::match_index), "their logs agree up to here"),
        ];
        tables.push(Fields { title: "Volatile state of a leader", rows });
    }
    tables
}
