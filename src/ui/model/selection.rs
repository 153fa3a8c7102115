//! What somebody looks at: what is selected, and what the column shows instead of the story.
//!
//! There is one selection for the whole page. Whoever draws something marks what is selected, and
//! the column speaks of it.

use super::tamper::Tampering;
use super::workspace;
use crate::bank::RequestId;
use crate::base::{ClientId, Endpoint, Index, ServerId, Time};
use crate::check::Property;
use crate::trace::MessageId;
use crate::ui::platform::screen_size::ScreenSize;
use crate::why::Question;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selection {
    Server(ServerId),
    /// Both directions of a link, the one from the first to the second before the other.
    Link(Endpoint, Endpoint),
    Message(MessageId),
    Client(ClientId),
    /// A payment or a balance check.
    Request(RequestId),
    /// The block that a server has at a height.
    Block(ServerId, Index),
    /// A moment of the run, in the charts.
    Moment(Time),
    Promise(Property),
}

impl Selection {
    pub fn link(one: ServerId, other: ServerId) -> Self {
        Self::Link(Endpoint::Server(one), Endpoint::Server(other))
    }

    /// The same, with a link named from its other end.
    pub fn reversed(self) -> Self {
        match self {
            Self::Link(one, other) => Self::Link(other, one),
            other => other,
        }
    }
}

/// What can stand in the column instead of the story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// Seed, load, random faults, and the way to the settings below.
    ThisRun,
    /// How many servers and clients there are.
    Members,
    Network,
    /// Mining and timers.
    Timing,
    Rules,
    Share,
    Keys,
    /// What the signs in the picture mean.
    Help,
    /// The paper's terms beside ours.
    Glossary,
    /// The menu, which has no room of its own on a phone.
    Menu,
    /// The course, which takes the picture's place, too.
    Learn,
}

/// The size of the picture's pane, in CSS pixels unless it is read from afar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pane {
    pub width: u32,
    pub height: u32,
    /// True if it hangs on a wall: text and shapes are large for their distances.
    pub is_far: bool,
}

/// How wide a pane on a wall is laid out, whatever its pixels. At 1920 pixels, the smallest text has
/// 27 then.
const FAR_WIDTH: u32 = 914;

impl Pane {
    pub const fn new(width: u32, height: u32) -> Self {
        Self { width, height, is_far: false }
    }

    /// The same pane on a wall.
    pub fn on_a_wall(self) -> Self {
        self.enlarged(FAR_WIDTH)
    }

    /// The same pane, laid out as if it had this width.
    pub fn enlarged(self, width: u32) -> Self {
        let height = u64::from(self.height) * u64::from(width) / u64::from(self.width.max(1));
        Self { width, height: height as u32, is_far: true }
    }
}

impl Default for Pane {
    /// The pane of a window of 1440 by 900 pixels, until the real one is measured.
    fn default() -> Self {
        Self::new(1072, 764)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ViewState {
    pub selection: Option<Selection>,
    pub panel: Option<Panel>,
    /// The client whose card is open as a form.
    pub paying: Option<ClientId>,
    pub pane: Pane,
    pub workspace: bool,
}

impl ViewState {
    /// The same place to look from, with nothing selected: another run is looked at.
    pub fn anew(self) -> Self {
        Self { pane: self.pane, workspace: self.workspace, panel: self.panel, ..Self::default() }
    }
}

/// What somebody wants to be seen: a lesson what it speaks of, a challenge its goal, a comparison
/// what differs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Emphasis {
    /// Who is in the spotlight. If anybody is, the others are dimmed.
    pub lit: Vec<Endpoint>,
    /// The server that a challenge is about, and whether its goal is reached.
    pub goal: Option<(ServerId, bool)>,
    /// What differs from another branch.
    pub servers_that_differ: Vec<ServerId>,
    pub clients_that_differ: Vec<ClientId>,
    /// True if clients and their money are left out.
    pub is_without_clients: bool,
}

impl Emphasis {
    /// True if the spotlight is on others.
    pub fn dims(&self, who: Endpoint) -> bool {
        !self.lit.is_empty() && !self.lit.contains(&who)
    }
}

/// All that somebody looks at, on the whole page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Watch {
    pub look: ViewState,
    /// What somebody wants to be seen in the picture.
    pub emphasis: Emphasis,
    pub form: ScreenSize,
    /// The newest block in the inspector; `None` follows the tip.
    pub blocks_to: Option<u64>,
    pub jumped: Option<u64>,
    pub why: Option<Question>,
    pub dock: workspace::Watch,
    pub tampering: Option<Rc<Tampering>>,
}

impl Watch {
    /// The same place to look from, at another run.
    pub fn anew(self) -> Self {
        Self { form: self.form, look: self.look.anew(), dock: self.dock.anew(), ..Self::default() }
    }
}
