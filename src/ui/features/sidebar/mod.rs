//! The story column: one voice at a time, always in the same four parts. Who speaks, one sentence or
//! two short ones, up to three choices, and the way on.
//!
//! A proved lie speaks first, then a broken promise, then a lesson, then what happens now. What the column
//! says of a world is a [`Claim`], made of names and numbers, so that tests can hold it against the
//! world; the [`Narrator`] sees to it that a sentence stays long enough to be read.

pub mod announce;
pub mod banner;
mod challenge;
mod claim;
mod cluster_summary;
pub mod imported_run;
mod lesson;
mod lie;
pub mod moves;
mod narrator;
mod now;
pub mod reader;
pub mod receipt;
mod repair;
mod review;
mod rules;
pub mod start;
mod steady;
pub mod step_view;
pub mod suggestions;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod trial;
pub mod violation;
mod work;

#[cfg(target_arch = "wasm32")]
pub mod component;

pub use claim::Claim;
pub use narrator::{NarrationInput, Narrator};
pub use now::{Tempo, claims};

pub use crate::ui::text::prose as words;

use crate::base::{Endpoint, Rule, ServerId};
use crate::ui::model::command::Command;
use crate::ui::widgets::Icon;
use crate::why::Question;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Voice {
    /// True if it speaks before what is selected: a proved lie, a broken promise, or a lesson.
    pub comes_first: bool,
    pub who: String,
    pub tone: Tone,
    /// What stands at the end of the first line, and what it does.
    pub leave: Option<(&'static str, Command)>,
    pub says: String,
    pub why: Option<Question>,
    /// The rule that is off, and so let a promise be broken.
    pub rule: Option<(Rule, Command)>,
    pub signed: Vec<Signed>,
    pub ask: Option<(String, Vec<Bet>)>,
    /// Its first words are strong.
    pub because: Option<(&'static str, String)>,
    pub deeds: Vec<Suggestion>,
    /// What else there is to know, in small letters.
    pub note: String,
    /// A heading, and moves with their times.
    pub moves: Option<(&'static str, Vec<(String, String)>)>,
    /// What came of attempts, the last one at the end.
    pub tries: Vec<String>,
    pub foot: Foot,
    /// What this speaks of, where the picture lights it.
    pub lit: Vec<Endpoint>,
    /// The server that is to lead, and whether it does.
    pub goal: Option<(ServerId, bool)>,
    /// What the top bar says of the rules.
    pub rules_off: usize,
}

impl Voice {
    pub fn is_lesson(&self) -> bool {
        self.tone == Tone::Done || self.foot.steps.is_some() || self.acts_in_picture()
    }

    /// True if its deeds are done in the picture: there is nothing to press here.
    pub fn acts_in_picture(&self) -> bool {
        self.deeds.first().is_some_and(|deed| deed.command.is_none())
    }
}

/// How the first line looks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    /// It speaks of what happens now, and often says something else.
    Live,
    /// It is the name of a lesson or of a run.
    Name,
    /// The same, and it is done.
    Done,
    /// A promise is broken, or a lie is proved.
    Alarm,
}

/// A text that a server signed, as a card.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Signed {
    /// Who knows of it, or when it was said.
    pub to: String,
    pub says: String,
    /// What it names, and the signature.
    pub rows: Vec<(&'static str, String)>,
    pub signer: ServerId,
    pub check: Check,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    Waits,
    /// This is the one that the column speaks of.
    Now,
    Done,
    /// The signature does not fit.
    Failed,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Suggestion {
    pub icon: Icon,
    pub name: String,
    /// What comes of it, or how it is done.
    pub about: String,
    pub key: Option<&'static str>,
    /// Nothing if it is done in the picture.
    pub command: Option<Command>,
}

impl Suggestion {
    fn new(
        icon: Icon,
        name: impl Into<String>,
        about: impl Into<String>,
        command: Command,
    ) -> Self {
        let (name, about) = (name.into(), about.into());
        Self { icon, name, about, key: None, command: Some(command) }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Bet {
    pub words: String,
    pub state: BetState,
    pub is_chosen: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BetState {
    Open,
    Right,
    /// It turned out to be wrong, or can be chosen no more.
    Past,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Foot {
    /// How many steps are done, and how many there are.
    pub steps: Option<(usize, usize)>,
    pub says: String,
    pub ways: Vec<Way>,
}

impl Foot {
    fn new(says: impl Into<String>, ways: Vec<Way>) -> Self {
        Self { says: says.into(), ways, ..Self::default() }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Way {
    pub name: String,
    pub look: WayLook,
    pub command: Command,
}

impl Way {
    fn new(name: impl Into<String>, look: WayLook, command: Command) -> Self {
        Self { name: name.into(), look, command }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WayLook {
    /// The way that most will take.
    Main,
    Button,
    /// One that stands back.
    Bare,
    Link,
}
