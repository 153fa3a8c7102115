//! The servers' logs in rows, as in the figures of the Raft paper: a column is one index, and a cell
//! says its block's term and what it holds.
//!
//! This is the one drawing of them. It stands in the strip below the diagram, in the workspace, in the
//! log viewer, and in the diagram's place in a lesson about logs. Its [`Place`] only decides its
//! [`Shape`], and whether the leader's nextIndex is shown.
//!
//! Two marks say what is committed. A cell is dashed until the cluster has committed its block, and
//! underlined once its own server knows that. Both are left out while a lesson's question is open.

mod cell;
mod clients;
#[cfg(target_arch = "wasm32")]
pub mod component;
mod majorities;
mod note;
mod shape;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

pub use cell::{Cell, CellState};
pub(crate) use clients::ClientLine;
pub(crate) use majorities::Majorities;
pub(crate) use note::role;

use crate::model::queries::Condition;
use crate::model::selection::Selection;
use crate::model::standing::logs::Logs;
use crate::model::ui_state::UiState;
use crate::model::workspace::heights::{BlocksPane, IndexRange};
use raftbank_bank::base::{Endpoint, Index, Map, MessageId, ServerId};
use raftbank_bank::server::Packet;
use raftbank_raft::Message;
use raftbank_scenario::Target;
use raftbank_sim::sim::Simulation;
use raftbank_view::{ClusterView, ServerView};
use shape::Shape;

/// The view model of the logs.
#[derive(Debug, PartialEq)]
pub struct LogRows {
    pub(crate) place: Place,
    pub(crate) shape: Shape,
    /// The range of visible indexes.
    pub indexes: IndexRange,
    /// One for each of those indexes.
    pub(crate) headings: Vec<Heading>,
    pub rows: Vec<Row>,
    /// The selected block, as a position in `rows` and an index.
    pub(crate) selected: Option<(usize, u64)>,
    /// The two majorities that a leader needs during joint consensus.
    pub(crate) majorities: Option<Majorities>,
    /// The clients that take part, if the logs have replaced their cards.
    pub(crate) clients: Vec<ClientLine>,
}

/// The part of the page in which the logs are drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Place {
    Strip,
    #[default]
    Workspace,
    /// In the diagram's place.
    Main,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Heading {
    pub index: u64,
    pub text: String,
    pub is_committed: bool,
    /// Whether it is the selected block's index, or the selected message's prevLogIndex.
    pub is_selected: bool,
}

/// One server's log.
#[derive(Debug, PartialEq)]
pub struct Row {
    pub(crate) server: ServerId,
    pub name: String,
    /// A lesson's words beside the name, such as `(a)`.
    pub(crate) label: Option<String>,
    pub(crate) condition: Condition,
    /// The index of its last block.
    last: u64,
    pub cells: Vec<Cell>,
    /// The phrases after the cells that there is room for, such as `candidate` and `1 of 3 votes`.
    pub(crate) note: Vec<String>,
    /// The name, all phrases and the commit index, for screen readers.
    pub(crate) description: String,
    /// The leader's nextIndex for this server, if it is shown and in view.
    pub(crate) next_index: Option<u64>,
    pub(crate) pointed: Option<RowPart>,
    /// Whether it is faded, because a lesson highlights other servers.
    pub(crate) is_dimmed: bool,
}

/// A part of a row that a sentence can point at, apart from a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RowPart {
    Name,
    Log,
    Note,
    NextIndex,
}

/// The followers for which the leader's nextIndex is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Progress {
    Hidden,
    /// Those that it reaches, and whose log differs from its own.
    WhereLogsDiffer,
    /// All of them, with their matchIndex.
    #[default]
    Shown,
}

/// The state of the page that the logs depend on.
#[derive(Clone, Debug, Default)]
pub(crate) struct Options {
    pub place: Place,
    pub pane: BlocksPane,
    pub progress: Progress,
    pub selection: Option<Selection>,
    pub pointed: Option<Target>,
    /// A lesson's spotlight. If it has servers, the others are dimmed.
    pub highlighted: Vec<Endpoint>,
    pub lists_clients: bool,
    pub labels: Map<ServerId, String>,
    /// The number of columns that a lesson will need, so that none changes its width between steps.
    pub reserved_columns: u64,
    /// Whether a question is open, whose answer the picture must not give away.
    pub hides_verdicts: bool,
}

impl Options {
    /// Returns the options outside a lesson.
    pub(crate) fn of(place: Place, pane: BlocksPane, state: &UiState) -> Self {
        let is_brief = place != Place::Workspace;
        Self {
            place,
            pane,
            progress: if is_brief { Progress::WhereLogsDiffer } else { Progress::Shown },
            lists_clients: place == Place::Main,
            selection: state.layers.selection(),
            pointed: state.pointed,
            highlighted: state.emphasis.highlighted.clone(),
            ..Self::default()
        }
    }
}

/// Builds the rows for one moment.
struct Builder<'a> {
    view: &'a ClusterView,
    /// The blocks behind the entries. A cluster that was parsed from log files has none.
    logs: Option<&'a Logs<'a>>,
    options: &'a Options,
    shape: Shape,
    indexes: IndexRange,
}

impl LogRows {
    pub(crate) fn of(simulation: &Simulation, options: &Options) -> Self {
        let block = options.selection.and_then(Selection::block);
        let message = options.selection.and_then(Selection::message);
        let checked = message.and_then(|message| prev_log_index(simulation, message));
        let column = block.map(|(_, index)| index.0).or(checked.filter(|index| *index > 0));
        let kept = column.or(options.pointed.and_then(Target::index).map(|index| index.0));
        let lay_out = |view: &ClusterView| lay_out(view, options, (1, view.last_index().0), kept);

        // The view starts one block earlier, because a cell looks at its parent's term.
        let view = simulation.view(|view| {
            let (_, indexes) = lay_out(view);
            indexes.first - 1..=indexes.last
        });
        let (logs, (shape, indexes)) = (Logs::of(simulation.world()), lay_out(&view));
        let builder = Builder { view: &view, logs: Some(&logs), options, shape, indexes };
        let mut rows = builder.build(column);
        rows.majorities = Majorities::of(&logs).filter(|_| options.place != Place::Strip);
        if options.lists_clients {
            rows.clients = ClientLine::all(simulation, options.pointed);
        }
        rows
    }

    /// Draws the newest entries of a cluster that was parsed from log files, in a pane of this size.
    pub fn of_parsed(view: &ClusterView, size: (u32, u32)) -> Self {
        let options =
            &Options { pane: BlocksPane { size, ..BlocksPane::default() }, ..Options::default() };
        // Other Raft implementations may number their entries from 0.
        let is_zero_based = view.servers.iter().any(|server| server.log.entry(Index(0)).is_some());
        let bounds = (u64::from(!is_zero_based), view.last_index().max(view.commit_index()).0);
        let (shape, indexes) = lay_out(view, options, bounds, None);
        Builder { view, logs: None, options, shape, indexes }.build(None)
    }

    pub(crate) fn cells(&self) -> impl Iterator<Item = &Cell> {
        self.rows.iter().flat_map(|row| &row.cells)
    }

    /// Returns the block to select after an arrow key, Home or End.
    pub(crate) fn after_key(&self, key: &str) -> Option<Selection> {
        let newest = self.indexes.newest;
        // Without a selection, the keys start just after the newest block, in the first row.
        let (row, index) = self.selected.unwrap_or((0, newest + 1));
        let (row, index) = match key {
            "ArrowLeft" => (row, index.saturating_sub(1)),
            "ArrowRight" => (row, index + 1),
            "ArrowUp" => (row.saturating_sub(1), index),
            "ArrowDown" => (row + 1, index),
            "Home" => (row, 1),
            "End" => (row, newest),
            _ => return None,
        };
        let row = self.rows.get(row).or(self.rows.last())?;
        Some(Selection::Block(row.server, Index(index.clamp(1, row.last.max(1)))))
    }
}

/// Chooses the shape, and the indexes within `(lowest, newest)` that it shows. `kept` stays in view.
fn lay_out(
    view: &ClusterView,
    options: &Options,
    (lowest, newest): (u64, u64),
    kept: Option<u64>,
) -> (Shape, IndexRange) {
    let shape = Shape::new(view, options, newest);
    // A kept index beyond the logs, as in a teacher's lesson, must not overflow.
    let kept = kept.map(|index| index.min(newest));
    (shape, options.pane.position.heights((lowest, newest), shape.columns, kept))
}

/// Returns the prevLogIndex of a message, if it is an AppendEntries.
fn prev_log_index(simulation: &Simulation, message: MessageId) -> Option<u64> {
    let in_flight = simulation.world().flight(message).map(|flight| &flight.packet);
    let mut envelopes = simulation.trace().iter().rev().filter_map(|event| event.kind.envelope());
    let mut in_trace = || envelopes.find(|envelope| envelope.message == message);
    match &**in_flight.or_else(|| Some(&in_trace()?.packet))? {
        Packet::Raft(Message::AppendEntries(append), _) => Some(append.prev_log.index.0),
        _ => None,
    }
}

impl Builder<'_> {
    fn build(&self, selected_column: Option<u64>) -> LogRows {
        let servers = &self.view.servers;
        let selected = self.options.selection.and_then(Selection::block).and_then(|(id, index)| {
            Some((servers.iter().position(|server| server.id == id)?, index.0))
        });
        let heading = |index: u64| {
            let is_committed = Index(index) <= self.view.commit_index();
            let noun = if self.logs.is_some() { "block" } else { "index" };
            let wordings = [format!("{noun} {index}"), index.to_string()];
            Heading {
                index,
                text: self.shape.fit_heading(wordings),
                is_committed: is_committed && !self.options.hides_verdicts,
                is_selected: selected_column == Some(index),
            }
        };
        LogRows {
            place: self.options.place,
            shape: self.shape,
            indexes: self.indexes,
            headings: self.indexes.iter().map(heading).collect(),
            rows: servers.iter().map(|server| self.row(server)).collect(),
            selected,
            majorities: None,
            clients: Vec::new(),
        }
    }

    fn row(&self, server: &ServerView) -> Row {
        let (options, condition) = (self.options, Condition::in_view(self.view, server));
        let progress = self.progress(server);
        let phrases = self.phrases(server, progress);
        let commit = server.commit.filter(|_| !options.hides_verdicts);
        let commit = commit.map(|commit| format!(", commit {commit}")).unwrap_or_default();
        let has_spotlight =
            options.highlighted.iter().any(|end| matches!(end, Endpoint::Server(_)));
        // nextIndex may be the slot after the newest block.
        let slots = self.indexes.first..=self.indexes.last + 1;
        Row {
            server: server.id,
            name: server.name.clone(),
            label: options.labels.get(&server.id).cloned(),
            condition,
            last: server.log.last.unwrap_or_default().0,
            cells: self.cells(server),
            description: format!("Server {}, {}{commit}", server.name, phrases.join(", ")),
            note: self.shape.fit_note(phrases),
            next_index: progress.map(|(_, next)| next.0).filter(|next| slots.contains(next)),
            pointed: options.pointed.and_then(|target| self.part(target, server, condition)),
            is_dimmed: has_spotlight && !options.highlighted.contains(&Endpoint::Server(server.id)),
        }
    }

    /// Returns the leader's matchIndex and nextIndex for a server, if they are to be shown.
    fn progress(&self, server: &ServerView) -> Option<(Index, Index)> {
        let leader = self.view.leader()?;
        let end = |server: &ServerView| (server.log.last, server.log.last_term);
        let is_shown = match self.options.progress {
            Progress::Hidden => false,
            Progress::WhereLogsDiffer => {
                server.is_up()
                    && !self.view.is_cut(leader.id, server.id)
                    && end(server) != end(leader)
            }
            Progress::Shown => true,
        };
        leader.progress.get(&server.id).copied().filter(|_| is_shown)
    }

    fn part(&self, target: Target, server: &ServerView, condition: Condition) -> Option<RowPart> {
        let is_leader = condition == Condition::Leader;
        let has_newest_term = server.term == self.view.latest_term()
            && (is_leader || condition == Condition::Candidate);
        Some(match target {
            Target::Server(id) if id == server.id => RowPart::Name,
            Target::Leader if is_leader => RowPart::Name,
            Target::Followers if condition.is_up() && !is_leader => RowPart::Name,
            Target::Term if has_newest_term && self.shape.has_notes() => RowPart::Note,
            Target::Term if has_newest_term => RowPart::Name,
            Target::NextIndex(id) if id == server.id => RowPart::NextIndex,
            _ if target.is_disk_of(server.id) => RowPart::Log,
            _ => return None,
        })
    }
}
