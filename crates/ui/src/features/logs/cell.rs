//! The cells of a row: a block with its term and contents, or the band of a snapshot.

use super::Builder;
use crate::model::queries::membership::member_lines;
use crate::model::selection::Selection;
use crate::model::workspace::requests::refused;
use raftbank_bank::bank::refusals;
use raftbank_bank::base::{Index, Membership, ServerId, Set};
use raftbank_bank::chain::Body;
use raftbank_scenario::Target;
use raftbank_text::count;
use raftbank_view::{Entry, ServerView, Slot};

#[derive(Debug, PartialEq, Eq)]
pub struct Cell {
    /// Its index, or the first one of a snapshot's band.
    pub(crate) index: u64,
    /// The number of columns that it covers.
    pub(crate) span: u64,
    pub state: CellState,
    /// The block's term, with its wording: `term 2` or `t2`.
    pub(crate) term: Option<(u64, String)>,
    /// As much of what it holds as fits.
    pub(crate) contents: String,
    /// All that the cell shows, for screen readers and a tooltip.
    pub description: String,
    /// Whether its own server knows that it is committed.
    pub(crate) is_known_committed: bool,
    pub(crate) has_refusal: bool,
    /// Whether the leader has another block at this index.
    pub(crate) conflicts: bool,
    pub(crate) is_selected: bool,
    pub(crate) is_pointed: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CellState {
    Committed,
    Uncommitted,
    /// An open question may ask whether it is committed.
    Undisclosed,
    Snapshot,
    Damaged,
    /// The parsed log files do not tell.
    Unknown,
}

/// A block's contents.
struct Contents {
    /// Its wordings, the longest first.
    wordings: Vec<String>,
    /// The reason, if the block is committed and has refused a payment.
    refusal: Option<&'static str>,
}

impl Builder<'_> {
    pub(super) fn cells(&self, server: &ServerView) -> Vec<Cell> {
        // A server still has its snapshot's last block, which belongs to the band all the same.
        let base = self.logs.and_then(|logs| logs.get(server.id)).map(|log| log.base);
        let is_compacted = |index: &u64| {
            Some(Index(*index)) <= base || server.log.slot(Index(*index)) == Slot::Compacted
        };
        let compacted = self.indexes.iter().take_while(is_compacted).last();
        let band = compacted.map(|last| self.snapshot(server, last, base.unwrap_or(Index(last))));
        let after = self.indexes.iter().filter(|index| Some(*index) > compacted);
        band.into_iter().chain(after.filter_map(|index| self.cell(server, Index(index)))).collect()
    }

    fn cell(&self, server: &ServerView, index: Index) -> Option<Cell> {
        let may_exist = self.logs.is_none() && server.log.last.is_none_or(|last| index <= last);
        let (state, words) = match server.log.slot(index) {
            Slot::Entry(entry) => return Some(self.block(server, index, entry)),
            Slot::Damaged => (CellState::Damaged, ["cannot be read", "damaged", "?"]),
            Slot::Compacted => (CellState::Snapshot, ["in its snapshot", "snapshot", ""]),
            Slot::Unknown if may_exist => (CellState::Unknown, ["unknown", "", ""]),
            Slot::Unknown | Slot::Empty => return None,
        };
        let contents =
            self.shape.fit_contents(words[1..].iter().map(|w| (*w).into()).collect(), 1, 0);
        let description = format!("{}, block {index}: {}", server.name, words[0]);
        Some(Cell { contents, description, ..self.blank(server, (index.0, index.0), state) })
    }

    /// Returns a cell without words that covers the indexes from `first` to `last`.
    fn blank(&self, server: &ServerView, (first, last): (u64, u64), state: CellState) -> Cell {
        let covers =
            |id: ServerId, index: Index| id == server.id && (first..=last).contains(&index.0);
        let selected = self.options.selection.and_then(Selection::block);
        Cell {
            index: first,
            span: last + 1 - first,
            state,
            term: None,
            contents: String::new(),
            description: String::new(),
            is_known_committed: Some(Index(last)) <= server.commit && !self.options.hides_verdicts,
            has_refusal: false,
            conflicts: false,
            is_selected: selected.is_some_and(|(id, index)| covers(id, index)),
            is_pointed: match self.options.pointed {
                Some(Target::Copy(id, index)) => covers(id, index),
                Some(Target::Index(index)) => covers(server.id, index),
                _ => false,
            },
        }
    }

    /// Builds the band of the visible blocks that a snapshot has replaced, up to `last`. The
    /// snapshot itself reaches to `end`.
    fn snapshot(&self, server: &ServerView, last: u64, end: Index) -> Cell {
        let band = self.blank(server, (self.indexes.first, last), CellState::Snapshot);
        let up_to = format!("snapshot up to block {end}");
        let with_term = server.log.entry(end).map(|entry| format!("{up_to}, term {}", entry.term));
        let wordings = with_term.into_iter().chain([up_to.clone(), "snapshot".to_owned()]);
        Cell {
            contents: self.shape.fit_contents(wordings.collect(), band.span, 0),
            description: format!("{}: {up_to}", server.name),
            ..band
        }
    }

    fn block(&self, server: &ServerView, index: Index, entry: Entry) -> Cell {
        let (view, shape, term) = (self.view, self.shape, entry.term.0);
        let is_committed = view.is_committed(index, entry) || Some(index) <= server.commit;
        let (state, status) = match is_committed {
            _ if self.options.hides_verdicts => (CellState::Undisclosed, None),
            true => (CellState::Committed, Some("committed")),
            false => (CellState::Uncommitted, Some("not known to be committed")),
        };
        let conflicts = !self.options.hides_verdicts && view.conflicts_with_leader(index, entry);
        let Contents { wordings, refusal } = self.contents(server, index, entry, state);

        let facts = [
            wordings.first().cloned(),
            refusal.map(refused),
            status.map(str::to_owned),
            conflicts.then(|| "not the leader’s".to_owned()),
        ];
        let name = format!("{}, block {index}: term {term}", server.name);
        let blank = self.blank(server, (index.0, index.0), state);
        let is_pointed = |target: Target| {
            target.is_block(index, entry.term)
                || (target.is_only_on_card() && target.index() == Some(index))
        };
        Cell {
            term: Some((term, shape.term(term))),
            contents: shape.fit_contents(
                wordings,
                1,
                u8::from(refusal.is_some()) + u8::from(conflicts),
            ),
            description: facts.into_iter().flatten().fold(name, |text, fact| text + ", " + &fact),
            has_refusal: refusal.is_some(),
            conflicts,
            is_pointed: blank.is_pointed || self.options.pointed.is_some_and(is_pointed),
            ..blank
        }
    }

    fn contents(
        &self,
        server: &ServerView,
        index: Index,
        entry: Entry,
        state: CellState,
    ) -> Contents {
        let Some(block) = self.logs.and_then(|logs| logs.block_of(server.id, index)) else {
            let commands = entry.commands.filter(|commands| *commands > 0);
            let wordings = commands.map(|commands| count(commands, "command"));
            return Contents { wordings: wordings.into_iter().collect(), refusal: None };
        };
        let parent = Index(index.0.saturating_sub(1));
        let parent = server.log.entry(parent).or_else(|| self.view.committed(parent));
        let opens_term = index.0 == 1 || parent.is_some_and(|parent| parent.term < entry.term);
        Contents::of(block.body(), opens_term, state == CellState::Committed)
    }
}

impl Contents {
    /// Words a block's body. Its refusals count only once it is committed, and are then shown first.
    fn of(body: &Body, opens_term: bool, is_committed: bool) -> Self {
        let outcomes = body.transactions.iter().zip(&body.outcomes).filter(|_| is_committed);
        let mut refusals = outcomes
            .filter_map(|(payment, outcome)| Some((payment, refusals::of_outcome(*outcome)?)));
        let (refused, refusal) = refusals.next().unzip();
        let wordings = match (&body.membership, refused.or(body.transactions.first())) {
            (Some(members), _) => member_wordings(members),
            (None, Some(payment)) => {
                let (payer, receiver) = (payment.from().to_string(), payment.to.to_string());
                let (amount, all) = (payment.amount, body.transactions.len());
                let others = if all > 1 { format!(" +{}", all - 1) } else { String::new() };
                vec![
                    format!("{payer} → {receiver} {amount}{others}"),
                    format!("{}→{} {amount}{others}", &payer[..1], &receiver[..1]),
                ]
            }
            (None, None) if opens_term => vec!["New leader".into(), "empty".into()],
            (None, None) => vec!["No payments".into(), "empty".into()],
        };
        Self { wordings, refusal }
    }
}

/// Words the members that a configuration block lists, the longest wording first.
fn member_wordings(members: &Membership) -> Vec<String> {
    let lines = member_lines(members);
    let joined = |servers: &Set<ServerId>, name: fn(&ServerId) -> String| {
        servers.iter().map(name).collect::<Vec<_>>().join(" ")
    };
    let change = |name| match (members.is_joint(), members.learners().is_empty()) {
        (true, _) => {
            format!("{} → {}", joined(members.outgoing(), name), joined(members.voters(), name))
        }
        (false, true) => joined(members.voters(), name),
        (false, false) => lines[1].clone(),
    };
    let kind = if members.is_joint() { "joint" } else { "members" };
    vec![
        lines.join(", "),
        change(ToString::to_string),
        change(|server| server.number().to_string()),
        kind.to_owned(),
    ]
}
