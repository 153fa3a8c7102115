//! Reads the one run that releases up to 0.9.0 carried across a reload.

use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::model::command::RunId;
use crate::platform::address::LinkTarget;
use crate::runtime::session::kept::{KeptBranch, KeptLesson, KeptRun, Subject, WayBack};
use raftbank_bank::base::{Revision, Time};
use raftbank_scenario::library::TOUR;
use raftbank_sim::sim::{Run, Stamped};
use serde::Deserialize;

/// The key of the [`Screen`] in `sessionStorage`.
pub(crate) const KEY: &str = "raftbank-on-screen";

/// The key of its lesson's name in the course, which is empty for any other lesson.
pub(crate) const LESSON_KEY: &str = "raftbank-lesson-on-screen";

/// A run as JSON, under the name of its origin, or a lesson.
#[derive(Deserialize)]
enum Screen {
    Run(String),
    LabRun(String),
    Payments(String),
    OwnCopy(String),
    /// A scenario's text, the current step, its engine revision, and an open attempt at its
    /// challenge. Releases up to 0.8.0 left the last two out.
    Story(String, usize, #[serde(default)] Option<Revision>, #[serde(default)] Option<Attempt>),
    /// The tour's text, the current step, and the visitor's run in it as JSON.
    Tour(String, usize, String),
}

#[derive(Deserialize)]
struct Attempt {
    actions: Vec<Stamped>,
    until: Time,
}

/// Converts the values of the two keys. Returns `None` for a sandbox, of which nothing was stored.
pub(crate) fn read(screen: &str, name: Option<&str>, address: &str, id: RunId) -> Option<KeptRun> {
    let run = |json: &str, origin| {
        let start = Box::new(Run::from_json(json).ok()?);
        let caption = start.initial_view.caption.as_deref().map(Into::into);
        let description =
            ImportedRun { caption, ..ImportedRun::new(origin, start.name.as_deref()) };
        Some(Subject::Run { description, start, script: Vec::new() })
    };
    let lesson = |name: &str, text: String, step| KeptLesson {
        name: name.to_owned(),
        text: text.into(),
        revision: None,
        step,
        tour_bank: None,
        is_set_up: false,
        is_undecided: false,
        student: None,
    };
    let mut branches = Vec::new();
    let subject = match serde_json::from_str(screen).ok()? {
        Screen::Run(json) => run(&json, Origin::File)?,
        Screen::LabRun(json) => run(&json, Origin::Lab)?,
        Screen::Payments(json) => run(&json, Origin::Payments)?,
        Screen::OwnCopy(json) => run(&json, Origin::OwnCopy)?,
        Screen::Tour(text, step, json) => {
            let tour_bank = Run::from_json(&json).ok().map(Box::new);
            Subject::Lesson(KeptLesson { tour_bank, ..lesson(TOUR, text, step) })
        }
        Screen::Story(text, step, revision, attempt) => {
            branches.extend(attempt.map(|Attempt { actions, until }| KeptBranch {
                name: String::new(),
                fork: None,
                actions,
                until,
                // The attempt has every step that was due by its end.
                steps: u64::MAX,
                has_moves: true,
            }));
            // A page of release 0.4.0 has left the name only in the address.
            let name = match (name, LinkTarget::of(address)) {
                (Some(name), _) | (None, Some(LinkTarget::Lesson(name))) => name,
                (None, _) => "",
            };
            Subject::Lesson(KeptLesson { revision, ..lesson(name, text, step) })
        }
    };
    let way_back = WayBack::Entry;
    Some(KeptRun { id, subject, branches, viewed: 0, live: 0, is_playing: false, way_back })
}
