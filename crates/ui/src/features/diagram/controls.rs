//! View models for the controls beside the diagram: the legend, the hint to drag, and the open
//! client card.

pub use crate::model::command::DiagramCommand as Ask;

use super::captions::is_clear_of_servers;
use super::geometry::Rect;
use super::motion::{Dial, MarkKind, kind};

use super::{BlockState, ClusterDiagram, Layout, LinkState, Motion};
use crate::base::{AccountId, ClientId, ServerId, majority};
use crate::features::clients::{Account, Line, Statement};
use crate::model::queries;
use crate::sim::{Flight, LoadRate, Simulation, World};
use crate::text::prose::number;
use std::rc::Rc;

/// Height of a legend row.
const LINE: f64 = 22.0;

/// Height of the legend's sample log entry.
const SAMPLE_ENTRY: f64 = 44.0;

/// Maximum number of legend rows.
const LINES_MAX: usize = 6;

/// Width and height of the hint to drag.
const HINT: (f64, f64) = (104.0, 32.0);

/// The legend, the hint to drag, and the open client card.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Controls {
    pub signs: Vec<Sign>,
    /// The term whose colour the legend's symbols use.
    pub term: u64,
    /// Whether blocks show their terms, which the legend then explains.
    pub shows_terms: bool,
    pub form: Option<PayForm>,
    /// The statement of the client whose form is open.
    pub statement: Option<Rc<Statement>>,
    /// A free corner for the hint to drag servers apart, while they are together.
    pub drag_hint: Option<Rect>,
    /// The height that the cards take below the servers, or 0 if they are beside them.
    pub cards_height: f64,
}

/// The payment form of one client.
#[derive(Clone, Debug, PartialEq)]
pub struct PayForm {
    pub client: ClientId,
    /// Its committed balance.
    pub balance: Option<u64>,
    /// The first line of its card.
    pub latest: Option<Line>,
    /// Whether screen readers should announce each new line. Under load there are too many.
    pub is_announced: bool,
    /// The possible payees.
    pub others: Vec<AccountId>,
    /// Its balance once all pending payments commit.
    pub holds: Option<u64>,
    /// The servers that it can send the request to first. Empty if the choice makes no difference.
    pub servers: Vec<ServerId>,
    pub place: Rect,
    /// Whether the cards are below the servers, as on a phone.
    pub is_beside: bool,
}

/// A symbol in the diagram that the legend explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sign {
    Timer,
    Mining,
    VoteRequest,
    /// The reply to a vote request.
    Ballot,
    Vote,
    /// A candidate's hexagon, with the number of votes it needs. `None` in the help, which applies
    /// to any cluster size.
    Candidate(Option<usize>),
    Block,
    Stored,
    Open,
    Compacted,
    Payment,
    Heartbeat,
    /// The line between two groups of servers. The help lists it as a cut link.
    Partition,
    Cut,
    Slow,
    Lost,
}

impl Sign {
    /// Every symbol, for the help.
    pub const ALL: [Self; 15] = [
        Self::Timer,
        Self::VoteRequest,
        Self::Ballot,
        Self::Vote,
        Self::Candidate(None),
        Self::Heartbeat,
        Self::Payment,
        Self::Mining,
        Self::Block,
        Self::Stored,
        Self::Open,
        Self::Compacted,
        Self::Cut,
        Self::Slow,
        Self::Lost,
    ];

    /// Returns the legend's label.
    pub fn words(self) -> String {
        let words = match self {
            Self::Timer => "election timeout",
            Self::Mining => "mining a block",
            Self::VoteRequest => "vote request",
            Self::Ballot => "vote reply",
            Self::Vote => "vote granted",
            Self::Candidate(None) => "candidate: needs a majority",
            Self::Candidate(Some(1)) => "candidate: needs one vote",
            Self::Candidate(Some(needed)) => {
                return format!("candidate: needs {} votes", number(needed));
            }
            Self::Block => "block in flight",
            Self::Stored => "acknowledgement",
            Self::Open => "not committed",
            Self::Compacted => "replaced by a snapshot",
            Self::Payment => "payment",
            Self::Heartbeat => "heartbeat",
            Self::Partition => "partition",
            Self::Cut => "cut link",
            Self::Slow => "slow or lossy link",
            Self::Lost => "lost message",
        };
        words.to_owned()
    }

    /// Returns the symbol as SVG markup for a 14-pixel square.
    pub fn drawing(self) -> &'static str {
        match self {
            Self::Timer => {
                r#"<circle class="ring" stroke-width="2.5" cx="7" cy="7" r="5.5"/><path class="arc" stroke-width="2.5" d="M7 1.5A5.5 5.5 0 1 1 1.5 7"/>"#
            }
            Self::Mining => {
                r#"<path class="hex-ring" stroke-width="2" stroke-dasharray="27 8" d="M7 1l5.5 3v6L7 13l-5.5-3V4z"/>"#
            }
            Self::VoteRequest => r#"<path class="m-vote" d="M7 1l6.5 11.5H.5z"/>"#,
            Self::Ballot => r#"<path class="m-vote rep" stroke-width="2" d="M7 2l5 9.5H2z"/>"#,
            Self::Vote => r#"<path class="tie" d="M0 7h14"/>"#,
            Self::Candidate(_) => {
                r#"<path class="candidate-ring" stroke-width="2" d="M7 1l5.5 3v6L7 13l-5.5-3V4z"/>"#
            }
            Self::Block => r#"<rect class="m-blk" x="1" y="1" width="12" height="12" rx="3"/>"#,
            Self::Stored => r#"<rect class="m-rep" x="2" y="2" width="10" height="10" rx="2.5"/>"#,
            Self::Open => r#"<rect class="blk p" x="1" y="1" width="12" height="12" rx="3"/>"#,
            Self::Compacted => {
                r#"<rect class="blk kept" x="1" y="1" width="12" height="12" rx="3"/>"#
            }
            Self::Payment => r#"<path class="m-pay" d="M7 0l7 7-7 7-7-7z"/>"#,
            Self::Heartbeat => r#"<circle class="m-beat" cx="7" cy="7" r="3"/>"#,
            Self::Partition | Self::Cut => r#"<path class="gap" d="M1 7h13"/>"#,
            Self::Slow => r#"<path class="wire own" d="M0 7h14"/>"#,
            Self::Lost => r#"<path class="lost" d="M3 3l8 8m0-8l-8 8"/>"#,
        }
    }
}

impl Controls {
    /// Builds the controls of a diagram. `signs` are the recently visible symbols.
    pub fn of(world: &World, diagram: &ClusterDiagram, mut signs: Vec<Sign>) -> Self {
        let Layout { cards, sizes, needs, .. } = &diagram.layout;
        // Where the leader has a box for the block that it mines, its caption says so too.
        signs.retain(|sign| sizes.shows_terms || *sign != Sign::Mining);
        let sample = if sizes.shows_terms { SAMPLE_ENTRY } else { 0.0 };
        signs.truncate(LINES_MAX.min(((cards.key - sample) / LINE).max(0.0) as usize));
        let corner = Rect::new(cards.area.x + 12.0, 2.0, HINT.0, HINT.1);
        let can_drag = diagram.servers.len() > 1 && diagram.groups.len() == 1;
        Self {
            signs,
            term: queries::most_advanced(world).map_or(0, |server| server.raft().term().0),
            shows_terms: sizes.shows_terms,
            form: PayForm::of(world, diagram),
            statement: None,
            drag_hint: (can_drag && is_clear_of_servers(&corner, &diagram.layout))
                .then_some(corner),
            cards_height: f64::from(needs.pane.height) - cards.area.height,
        }
    }

    /// Adds the statement of the client whose form is open.
    pub fn with_statement(self, simulation: &Simulation) -> Self {
        let account = self.form.as_ref().map(|form| Account::of(simulation, form.client));
        Self { statement: account.and_then(|it| it.statement()).map(Rc::new), ..self }
    }
}

impl PayForm {
    fn of(world: &World, diagram: &ClusterDiagram) -> Option<Self> {
        let layout = &diagram.layout;
        let client = diagram.clients.get(layout.needs.paying?)?;
        let account = client.id.account();
        let accounts = AccountId::first(world.config().clients);
        let mut form = Self {
            client: client.id,
            balance: client.balance,
            latest: client.lines.first().copied(),
            is_announced: world.load() == LoadRate::OFF,
            servers: Vec::new(),
            others: accounts.filter(|other| *other != account).collect(),
            holds: client.soon.or(client.balance),
            place: layout.cards.form?,
            is_beside: layout.cards.is_narrow,
        };
        if queries::actions::is_cut(world) || world.leaders().count() > 1 {
            form.offer_servers(world);
        }
        Some(form)
    }

    /// Offers a choice of the server that receives the request first.
    pub fn offer_servers(&mut self, world: &World) {
        self.servers = world.nodes().map(|(id, _)| id).collect();
    }
}

/// Returns the symbol of a message in flight.
pub fn sign(world: &World, flight: &Flight) -> Sign {
    match kind(world, flight.to, flight.from, &flight.packet).0 {
        MarkKind::Block(_) => Sign::Block,
        MarkKind::Stored(_) => Sign::Stored,
        MarkKind::VoteRequest => Sign::VoteRequest,
        MarkKind::Vote => Sign::Ballot,
        MarkKind::Payment | MarkKind::PaymentReply => Sign::Payment,
        MarkKind::Heartbeat | MarkKind::HeartbeatReply | MarkKind::Lost => Sign::Heartbeat,
    }
}

/// Returns the symbols that are currently visible, in legend order.
pub fn signs(world: &World, diagram: &ClusterDiagram, motion: &Motion) -> Vec<Sign> {
    let mut signs = Vec::new();
    let has =
        |condition: fn(&MarkKind) -> bool| motion.marks.iter().any(|mark| condition(&mark.kind));
    let mut add = |sign: Sign, is_present: bool| {
        if is_present {
            signs.push(sign);
        }
    };
    let is_plain = diagram.layout.sizes.all;
    let timers = motion.dials.iter().any(|dial| matches!(dial, Dial::Timer(_)));
    add(Sign::Timer, is_plain && timers);
    add(Sign::Mining, motion.dials.iter().any(|dial| matches!(dial, Dial::Mining(_))));
    add(Sign::VoteRequest, has(|kind| *kind == MarkKind::VoteRequest));
    add(Sign::Ballot, has(|kind| *kind == MarkKind::Vote));
    add(Sign::Vote, !diagram.votes.is_empty());
    let needed = Some(queries::members(world))
        .filter(|it| !it.is_joint())
        .map(|it| majority(it.voters().len()));
    add(Sign::Candidate(needed), diagram.servers.iter().any(|server| server.won.is_some()));
    add(Sign::Block, has(|kind| matches!(kind, MarkKind::Block(_))));
    add(Sign::Stored, has(|kind| matches!(kind, MarkKind::Stored(_))));
    let blocks = || diagram.servers.iter().flat_map(|server| &server.blocks);
    add(Sign::Open, is_plain && blocks().any(|block| block.state == BlockState::Open));
    add(Sign::Compacted, blocks().any(|block| block.state == BlockState::Compacted));
    add(Sign::Payment, has(|kind| *kind == MarkKind::Payment));
    add(Sign::Heartbeat, has(|kind| *kind == MarkKind::Heartbeat));
    let ways = || diagram.links.iter().flat_map(|link| link.ways);
    add(Sign::Partition, diagram.groups.len() > 1);
    add(Sign::Cut, ways().any(|way| way == LinkState::Cut));
    add(Sign::Slow, ways().any(|way| way == LinkState::Own));
    add(Sign::Lost, has(|kind| *kind == MarkKind::Lost));
    signs
}
