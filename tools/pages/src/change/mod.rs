//! The page of Change Raft: the visitor edits the Raft paper's Figure 2 as a script, and a search
//! looks for a run that then goes wrong.
//!
//! [`Experiment`] is the page's state, and needs no browser. A change that somebody else made, a
//! suggestion or a link, first asks for a prediction. The visitor's own edits are searched as soon
//! as the typing pauses.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
pub(crate) mod drafts;
mod guide;
mod indent;
mod lines;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use drafts::Drafts;
use raftbank_change::{
    FIGURE_2, MAX_SCRIPT_BYTES, Mistake, Progress, Report, SUGGESTIONS, Suggestion, link_code,
    script_of_link,
};
use raftbank_input::{Fragment, repair_fragment};
use raftbank_ui::platform::address::{CHANGE, HANDLER};
use raftbank_ui::platform::work::WorkStore;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The page always searches with the terminal's default seed, so that both show the same run.
const SEED: u64 = 0;

/// A message from the worker to the page.
#[derive(Debug, Serialize, Deserialize)]
enum Update {
    Progress(Progress),
    Done(Box<Result<Report, Mistake>>),
}

/// Searches a script, and posts each `Update` as JSON. The worker calls this.
pub fn search(script: &str, post: impl Fn(&str)) {
    let post = |update| post(&serde_json::to_string(&update).expect("an update has no map"));
    let result = raftbank_change::search(script, SEED, |progress| post(Update::Progress(progress)));
    post(Update::Done(Box::new(result)));
}

#[derive(Clone, Debug, PartialEq)]
enum Phase {
    /// The script is Figure 2, and hasn't been searched. A link that couldn't be read leaves its reason.
    Unchanged {
        bad_link: Option<String>,
    },
    /// The page waits for the visitor to predict whether the change is safe.
    Asking,
    Typing,
    Searching(Option<Progress>),
    Cancelled,
    WorkerFailed,
    /// The script has an error of its own, and so says nothing about Raft.
    Mistaken(Mistake),
    Searched(Rc<Report>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Prediction {
    Works,
    Fails,
}

#[derive(Clone, Debug, PartialEq)]
struct Experiment {
    script: Rc<str>,
    phase: Phase,
    prediction: Option<Prediction>,
    /// The step whose logs are shown, counted from 1.
    step: usize,
    shows_unchanged: bool,
}

impl Experiment {
    /// Opens the script in a URL fragment. If that has none, opens the visitor's last edit.
    fn open(fragment: &str, drafts: &Drafts<impl WorkStore>) -> Self {
        let fragment = repair_fragment(fragment);
        match Fragment::new(&fragment).get(CHANGE).map(script_of_link) {
            Some(Ok(script)) => Self::of(&script, drafts.has(&script)),
            Some(Err(reason)) => {
                let bad_link = Some(format!("This link can’t be opened: {reason}."));
                Self { phase: Phase::Unchanged { bad_link }, ..Self::of(FIGURE_2, false) }
            }
            // A decision's rule is shown as Raft has it, and not as the visitor has changed it.
            None if Fragment::new(&fragment).get(HANDLER).is_some() => Self::of(FIGURE_2, false),
            None => Self::of(drafts.last().as_deref().unwrap_or(FIGURE_2), true),
        }
    }

    /// Returns the line of the function that a URL fragment names, if the script has it.
    fn handler_line(&self, fragment: &str) -> Option<usize> {
        let start = format!("fn {}(", Fragment::new(fragment).get(HANDLER)?);
        self.script.lines().position(|line| line.starts_with(&start)).map(|before| before + 1)
    }

    fn of(script: &str, is_own: bool) -> Self {
        let phase = if script == FIGURE_2 {
            Phase::Unchanged { bad_link: None }
        } else if is_own {
            Phase::Searching(None)
        } else {
            Phase::Asking
        };
        Self { script: script.into(), phase, prediction: None, step: 1, shows_unchanged: false }
    }

    fn edit(&mut self, script: &str) {
        *self = Self::of(script, true);
        if self.is_searching() {
            self.phase = Phase::Typing;
        }
    }

    fn start_search(&mut self) {
        self.phase = Phase::Searching(None);
    }

    fn is_searching(&self) -> bool {
        matches!(self.phase, Phase::Searching(_))
    }

    fn cancel(&mut self) {
        self.phase = Phase::Cancelled;
    }

    /// Takes an [`Update`] as JSON, or `None` from a worker that could not run.
    fn receive(&mut self, message: Option<&str>) {
        self.phase = match message.and_then(|json| serde_json::from_str(json).ok()) {
            Some(Update::Progress(progress)) => Phase::Searching(Some(progress)),
            Some(Update::Done(result)) => match *result {
                Ok(report) => Phase::Searched(Rc::new(report)),
                Err(mistake) => Phase::Mistaken(mistake),
            },
            None => Phase::WorkerFailed,
        };
        self.show_unchanged(false);
    }

    /// Shows the failing run at its last step, or else the same steps under unchanged Raft, at the
    /// first one where the two differ.
    fn show_unchanged(&mut self, shows_unchanged: bool) {
        self.shows_unchanged = shows_unchanged;
        if let Phase::Searched(report) = &self.phase
            && let Some(failure) = &report.failure
        {
            self.step = if shows_unchanged { failure.deciding_step } else { failure.steps.len() };
        }
    }

    fn suggestion(&self) -> Option<&'static Suggestion> {
        SUGGESTIONS.iter().find(|suggestion| suggestion.script() == *self.script)
    }

    /// Returns the line of the script that a mistake or an error of a handler is on.
    fn faulty_line(&self) -> Option<usize> {
        match &self.phase {
            Phase::Mistaken(mistake) => mistake.line,
            Phase::Searched(report) => report.failure.as_ref()?.line,
            _ => None,
        }
    }

    fn is_oversized(&self) -> bool {
        self.script.len() > MAX_SCRIPT_BYTES
    }

    /// Returns the URL fragment that encodes the script. During typing, and for a script that is
    /// too large, it has no script and so opens the draft.
    fn fragment(&self) -> String {
        if self.phase == Phase::Typing || self.is_oversized() {
            CHANGE.to_owned()
        } else {
            format!("{CHANGE}={}", link_code(&self.script))
        }
    }

    /// Compares the prediction with the result. Finding no failure proves nobody right or wrong.
    fn prediction_verdict(&self, report: &Report) -> Option<&'static str> {
        Some(match (self.prediction?, report.failure.is_some()) {
            (Prediction::Fails, true) => "Your prediction was right.",
            (Prediction::Works, true) => "You predicted that it still works, but it doesn’t.",
            (Prediction::Works, false) => "That agrees with your prediction.",
            (Prediction::Fails, false) => "You predicted a failure, and the search found none.",
        })
    }
}
