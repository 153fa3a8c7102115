//! The released form of a [`Narration`]: one struct with the fields of every kind.

use crate::features::lesson::page::LessonPage;
use crate::features::narrator::Narration;
use crate::features::sidebar::{
    Actions, AnswerOption, AnswerVerdict, Footer, FooterButton, Marking, Notice, Offer, Signed,
    Suggestion, Title, Tone,
};
use crate::model::command::Command;
use raftbank_bank::base::{Endpoint, Rule, ServerId};
use raftbank_why::Question;

/// The contents of the sidebar. `who` is its title, `says` its headline, and `deeds` its suggestions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Voice {
    pub comes_first: bool,
    pub who: String,
    pub tone: Tone,
    pub leave: Option<(&'static str, Command)>,
    pub says: String,
    pub why: Option<(String, Question)>,
    pub extensions: Vec<String>,
    pub without_extensions: Option<FooterButton>,
    pub news: Option<String>,
    pub has_tracker: bool,
    pub prompt: Option<FooterButton>,
    pub way_out: Option<Suggestion>,
    pub rule: Option<(Rule, Command)>,
    pub signed: Vec<Signed>,
    pub ask: Option<(String, Vec<AnswerOption>)>,
    pub because: Option<(&'static str, String)>,
    pub marking: Option<Marking>,
    pub offer: Option<Offer>,
    pub counters: Vec<(String, &'static str)>,
    pub actions: Option<Actions>,
    pub deeds: Vec<Suggestion>,
    pub note: String,
    pub moves: Option<(&'static str, Vec<(String, String)>)>,
    pub feedback: Option<String>,
    pub is_feedback_announced: bool,
    pub asks_for_play: bool,
    pub tries: Vec<String>,
    pub foot: Footer,
    pub lit: Vec<Endpoint>,
    pub goal: Option<(ServerId, bool)>,
    pub rules_off: usize,
    pub is_about_raft: bool,
    pub hides_terms: bool,
    pub hides_hashes: bool,
}

impl Voice {
    /// Builds the cover of a shared run. Its headline is the run's `name`, or else `text`.
    pub fn cover(who: &str, name: &str, caption: &str, text: &str) -> Self {
        Self::of(Narration::Notice(Notice::cover(Title::new(Tone::Name, who), name, caption, text)))
    }

    /// Whether this belongs to a lesson or a challenge.
    pub fn is_lesson(&self) -> bool {
        let is_challenge = self.acts_in_picture() || !self.counters.is_empty();
        self.tone == Tone::Done || self.foot.steps.is_some() || is_challenge
    }

    /// Whether the suggestions are instructions for the diagram rather than buttons.
    pub fn acts_in_picture(&self) -> bool {
        self.deeds.first().is_some_and(|suggestion| suggestion.command.is_none())
    }

    pub(super) fn of(narration: Narration) -> Self {
        let (title, headline, footer) = narration.frame();
        let labelled = |exit| (if exit == Command::Return { "Leave" } else { "Close" }, exit);
        let plain = |text: Option<String>| text.map(|text| ("", text));
        let frame = Self {
            comes_first: narration.outranks_inspector(),
            who: title.text.clone(),
            tone: title.tone,
            leave: title.exit.clone().map(labelled),
            says: headline.to_owned(),
            has_tracker: narration.has_tracker(),
            foot: footer.clone(),
            ..Self::default()
        };
        match narration {
            Narration::Notice(notice) => {
                Self { because: plain(notice.explanation), deeds: notice.suggestions, ..frame }
            }
            Narration::Receipt(receipt) => Self {
                because: Some((receipt.lead_in, receipt.explanation)),
                signed: receipt.signed,
                ..frame
            },
            Narration::Alarm(alarm) | Narration::SignatureCheck(alarm) => Self {
                rule: alarm.rule,
                signed: alarm.signed,
                because: plain(alarm.explanation),
                deeds: alarm.suggestions,
                ..frame
            },
            Narration::Bank(bank) => Self {
                why: Some((bank.why.reason, bank.why.question)),
                news: bank.news,
                because: bank.remark.map(|(lead_in, text)| (lead_in, text.to_string())),
                way_out: bank.way_out,
                ..frame
            },
            Narration::Lesson(LessonPage::Step(page)) => Self {
                ask: page.question,
                because: page
                    .explanation
                    .map(|(verdict, text)| (verdict.map_or("", AnswerVerdict::as_str), text)),
                lit: page.spotlight,
                is_feedback_announced: page.tour != Default::default(),
                feedback: page.tour.feedback,
                prompt: page.tour.prompt,
                hides_terms: page.tour.hides_terms,
                hides_hashes: page.tour.hides_hashes,
                ..frame
            },
            Narration::Lesson(LessonPage::Challenge(page)) => Self {
                feedback: page.feedback,
                tries: page.tries,
                asks_for_play: page.asks_for_play,
                prompt: page.prompt,
                because: plain(page.explanation),
                counters: page.counters,
                deeds: page.suggestions,
                moves: page.moves,
                note: page.note,
                goal: page.goal,
                ..frame
            },
            Narration::Lesson(LessonPage::Summary(page)) => Self {
                rule: page.rule,
                because: plain(page.explanation),
                offer: page.offer,
                deeds: page.suggestions,
                moves: page.moves,
                note: page.note,
                ..frame
            },
        }
    }
}
