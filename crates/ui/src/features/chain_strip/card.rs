//! The view model of a block's card, for the blockchain strip under the diagram and for the
//! workspace's Chain view. A card has the block's index, term and state, its first payment, and its
//! parent hash, nonce and hash.

use super::hash::{ShortHash, target};
use crate::model::queries::membership::member_lines;
use crate::model::tamper::{BlockStatus, Tampering};
use crate::model::workspace::requests::refused;
use raftbank_bank::bank::{Outcome, RequestId, Transaction, refusals};
use raftbank_bank::base::{Hash, Index, ServerId, Term, Time};
use raftbank_bank::chain::{Block, Body, Header};
use raftbank_bank::server::Server;
use raftbank_scenario::Target;
use raftbank_text::capitalize;
use raftbank_view::ClusterView;

const EMPTY: &str = "No payments";
const NEW_LEADER: &str = "New leader, no payments";
const NEW_LEADER_BRIEF: &str = "New leader";

/// A block as a card: a header, two lines of content, and a foot with its hashes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BlockCard {
    pub(crate) index: u64,
    pub(crate) term: u64,
    pub(crate) state: CardState,
    /// The number of voters that have the block, and the number of voters.
    pub(crate) copies: Option<(usize, usize)>,
    /// At most two lines.
    pub(crate) lines: Vec<Line>,
    pub(crate) parent: ShortHash,
    /// While the block is mined, the latest nonce that was tried. `hash` belongs to it.
    pub(crate) nonce: u64,
    pub(crate) hash: ShortHash,
    /// The target that the hash must meet.
    pub(crate) target: String,
    /// The server whose copy a press opens, if any server has the block.
    pub(crate) holder: Option<ServerId>,
    pub(crate) is_selected: bool,
    /// A status that replaces the usual one: `only on S3`, `paid twice`.
    pub(crate) remark: Option<String>,
    /// The requests in the block.
    pub(crate) requests: Vec<RequestId>,
    /// Whether another card in view has one of these requests too.
    pub(crate) is_twin: bool,
    /// Whether the block changes the membership, and has no payments.
    pub(crate) is_about_members: bool,
    /// The part that the sidebar's sentence points at.
    pub(crate) pointed: Option<CardPart>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CardPart {
    Whole,
    Parent,
    Nonce,
    Hash,
}

/// The state of a block, which decides its card's status and colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CardState {
    Mining(ServerId),
    Pending,
    Committed,
    /// Its content was changed, and it was not mined again.
    Tampered,
    /// It has a valid hash, but is not the block that the leader mined.
    MinedAgain,
    /// Its parent hash does not match the block before it.
    Unlinked,
    /// Another block took its place.
    Overwritten,
    /// A crash lost it before it reached a disk.
    Lost,
}

/// A line of a card's content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Line {
    /// A payment, and the number of further ones that no line mentions.
    Payment {
        parties: String,
        amount: u64,
        is_refused: bool,
        hidden: usize,
    },
    /// The input field for a payment's amount, while the user tampers with the block. `position` is
    /// the payment's in its block, and `was` is the original amount if it has been changed.
    Field {
        parties: String,
        position: usize,
        typed: String,
        was: Option<u64>,
        is_valid: bool,
    },
    /// The reason for a refusal, or a failed check.
    Problem(String),
    Remark(String),
    NoPayments,
    /// No payments, in the block that opens a term.
    NewLeader,
}

impl BlockCard {
    pub(crate) fn new(block: &Block, state: CardState) -> Self {
        Self::from_parts(block.header(), block.hash(), block.body(), state)
    }

    /// Builds the card of a block that is in some log. `view` must cover its index and the one
    /// before it.
    pub(crate) fn in_cluster(block: &Block, view: &ClusterView) -> Self {
        let (index, entry) = (block.height(), block.into());
        let is_committed = index == Index::ZERO || view.is_committed(index, entry);
        let state = if is_committed { CardState::Committed } else { CardState::Pending };

        // Block 0 is given to every server at the start, so its copies are not counted.
        let tally = view.copies(index, entry).filter(|_| index > Index::ZERO);
        let copies =
            tally.map(|tally| (tally.counted.len(), tally.counted.len() + tally.absent().len()));

        // The parent's term tells whether this block opens a new term.
        let mut holders =
            view.servers.iter().filter(|server| server.log.entry(index) == Some(entry));
        let parent = holders.find_map(|server| server.log.entry(index.previous()?));
        Self { copies, ..Self::new(block, state) }.after_term(parent.map(|parent| parent.term))
    }

    /// Builds the card of a block in one server's copy, which may have been tampered with.
    pub(crate) fn in_copy(block: &Block, status: BlockStatus, view: &ClusterView) -> Self {
        match status {
            BlockStatus::Fits | BlockStatus::After(_) => Self::in_cluster(block, view),
            BlockStatus::Changed => Self::new(block, CardState::Tampered),
            BlockStatus::MinedAgain => Self::new(block, CardState::MinedAgain),
            BlockStatus::ParentGone => {
                let mut card = Self::new(block, CardState::Unlinked);
                // A card has two lines, and the reason for a refusal keeps the second.
                if matches!(card.lines.last(), Some(Line::Problem(_))) {
                    return card;
                }
                card.lines.truncate(1);
                if let Some(Line::Payment { hidden, .. }) = card.lines.first_mut() {
                    *hidden = block.body().transactions.len() - 1;
                }
                card.lines.push(Line::Problem("parent does not match".to_owned()));
                card
            }
        }
    }

    /// Builds the card of the block that a server is mining, at its local time `now`.
    pub(crate) fn mining(server: &Server, now: Time) -> Option<Self> {
        let (mining, state) = (server.mining()?, CardState::Mining(server.id()));
        let candidate = mining.candidate();
        // Nonces count up from 0.
        let header =
            Header { nonce: mining.attempts_by(now).saturating_sub(1), ..*candidate.header() };
        let card = Self::from_parts(&header, header.hash(), candidate.body(), state);
        Some(Self { holder: Some(server.id()), ..card }.after_term(Some(server.tip().term())))
    }

    /// Explains a block without payments, if its parent's term shows that it opens a new one.
    fn after_term(mut self, parent: Option<Term>) -> Self {
        if parent.is_some_and(|term| term.0 < self.term) && self.lines == [Line::NoPayments] {
            self.lines = vec![Line::NewLeader];
        }
        self
    }

    fn from_parts(header: &Header, hash: Hash, body: &Body, state: CardState) -> Self {
        Self {
            index: header.height.0,
            term: header.term.0,
            state,
            copies: None,
            lines: lines(header.height, body),
            parent: ShortHash::new(header.parent, header.difficulty),
            nonce: header.nonce,
            hash: ShortHash::new(hash, header.difficulty),
            target: target(header.difficulty),
            holder: None,
            is_selected: false,
            remark: None,
            requests: body.transactions.iter().map(|payment| payment.id).collect(),
            is_twin: false,
            pointed: None,
            is_about_members: body.membership.is_some() && body.transactions.is_empty(),
        }
    }

    /// Replaces the content with the field for the amount that the user is editing.
    pub(crate) fn open_field(&mut self, edit: &Tampering) {
        let chosen = edit.payments().zip(&edit.amounts).nth(edit.chosen);
        let Some(((payment, amount), typed)) = chosen else { return };
        self.lines = vec![Line::Field {
            parties: parties(payment),
            position: edit.chosen,
            typed: typed.clone(),
            was: Some(payment.amount).filter(|was| amount.as_ref() != Ok(was)),
            is_valid: amount.is_ok(),
        }];
    }

    /// Returns the content of a block without payments, in the words that fit a slim card.
    pub(crate) fn brief(&self) -> &'static str {
        if self.lines == [Line::NewLeader] { NEW_LEADER_BRIEF } else { EMPTY }
    }

    /// Leaves out the lists of members, unless the card reports a broken link.
    pub(crate) fn omit_members(&mut self) {
        if self.is_about_members && self.state != CardState::Unlinked {
            self.lines = vec![Line::NoPayments];
        }
    }

    /// Shortens the content of a new leader's block, which a phone's card has no room for.
    pub(crate) fn shorten(&mut self) {
        if self.lines == [Line::NewLeader] {
            self.lines = vec![Line::Remark(NEW_LEADER_BRIEF.into())];
        }
    }

    /// Returns the part of this card that shows a target, if one does.
    pub(crate) fn part(&self, target: Target) -> Option<CardPart> {
        Some(match target {
            _ if target.is_block(Index(self.index), Term(self.term)) => CardPart::Whole,
            Target::Charges(request) if self.requests.contains(&request) => CardPart::Whole,
            Target::Nonce(index) if index.0 == self.index => CardPart::Nonce,
            Target::Hash(index) if index.0 == self.index => CardPart::Hash,
            Target::Hash(index) if index.0 + 1 == self.index => CardPart::Parent,
            _ => return None,
        })
    }

    /// Returns the state as the header words it.
    pub(crate) fn status(&self) -> String {
        if let Some(remark) = &self.remark {
            return remark.clone();
        }
        let word = match (self.state, self.copies) {
            (CardState::Mining(server), _) => return format!("{server} is mining"),
            (CardState::Pending, Some((some, all))) => return format!("on {some} of {all}"),
            (CardState::Pending, None) => "not committed",
            (CardState::Committed, _) => "committed",
            (CardState::Tampered, _) => "tampered",
            (CardState::MinedAgain, _) => "mined again",
            (CardState::Unlinked, _) => "invalid",
            (CardState::Overwritten, _) => "overwritten",
            (CardState::Lost, _) => "lost",
        };
        word.to_owned()
    }

    /// Returns the accessible name. It omits a running nonce, which a screen reader would repeat.
    pub(crate) fn name(&self) -> String {
        let mut parts = vec![format!("Block {}, term {}", self.index, self.term)];
        parts.extend((self.state == CardState::Pending).then(|| "not committed".to_owned()));
        parts.push(self.status());
        let copies = self.copies.filter(|_| self.state == CardState::Committed);
        parts.extend(copies.map(|(some, all)| format!("{some} of {all} copies")));
        parts.extend(self.lines.iter().map(Line::spoken));
        parts.push(format!("parent {}", self.parent));
        if !matches!(self.state, CardState::Mining(_)) {
            parts.push(format!("nonce {}, hash {}", self.nonce, self.hash));
        }
        parts.join(", ")
    }
}

impl Line {
    pub(super) fn spoken(&self) -> String {
        match self {
            Self::Payment { parties, amount, hidden: 0, .. } => {
                format!("{} {amount}", parties.replace('→', "to"))
            }
            Self::Payment { parties, amount, hidden, .. } => {
                format!("{} {amount} and {hidden} more", parties.replace('→', "to"))
            }
            Self::Field { parties, .. } => parties.replace('→', "to"),
            Self::Problem(text) | Self::Remark(text) => text.clone(),
            Self::NoPayments => EMPTY.to_owned(),
            Self::NewLeader => NEW_LEADER.to_owned(),
        }
    }
}

fn parties(payment: &Transaction) -> String {
    format!("{} → {}", payment.from(), payment.to)
}

/// Fits a block's content into one line, and a second for a refusal's reason or further members. A
/// refused payment is shown in preference to the others, because its reason must show.
fn lines(index: Index, body: &Body) -> Vec<Line> {
    let remark = |text: &str| Line::Remark(text.to_owned());
    let line = |payment: &Transaction, is_refused, hidden| Line::Payment {
        parties: parties(payment),
        amount: payment.amount,
        is_refused,
        hidden,
    };
    let refusal =
        |(payment, outcome): (_, &Outcome)| Some((payment, refusals::of_outcome(*outcome)?));
    let payments = body.transactions.as_slice();
    if let Some((payment, reason)) = payments.iter().zip(&body.outcomes).find_map(refusal) {
        return vec![line(payment, true, payments.len() - 1), Line::Problem(refused(reason))];
    }
    match payments {
        [] if index == Index::ZERO => vec![remark("Opening balances")],
        [] => match &body.membership {
            Some(members) => {
                member_lines(members).iter().map(|line| remark(&capitalize(line))).collect()
            }
            None => vec![Line::NoPayments],
        },
        [first, rest @ ..] => vec![line(first, false, rest.len())],
    }
}
