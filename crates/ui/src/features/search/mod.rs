//! *Find a failure*: runs random fault schedules with the user's settings until an invariant is
//! violated.
//!
//! A Web Worker runs [`work`] and posts [`Message`]s, so the page keeps its frame rate. A
//! [`Search`] tracks them and builds the sidebar's [`View`]. A failing run is *shrunk*: actions are
//! removed for as long as it still fails. It is then replayed twice: as found, and with all rules
//! on. Each replay opens as an imported run, in a tab beside the user's own.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;
mod retry;
mod steps;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod view;

pub(crate) use retry::retry;
pub(crate) use steps::Step;
pub(crate) use view::{Meter, View};

use crate::model::command::SearchTab;
use crate::model::queries::rules::missing;
use crate::model::rerun::Rerun;
use raftbank_bank::base::Time;
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::run::{InitialView, VERSION};
use raftbank_sim::sim::swarm::search::{Progress, search};
use raftbank_sim::sim::{Config, Disks, Run, World};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// Number of seeds that one search tries.
pub(crate) const RUNS: u64 = 2_000;

/// A message from the worker to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Message {
    Status(Status),
    /// The failing seed, its number of actions before shrinking, and the shrunk run as JSON.
    Found(u64, usize, String),
}

/// State of a search that has no failure to show.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Status {
    /// Holds the number of runs tried so far.
    Searching(u64),
    /// Holds the number of actions left, and the progress in percent.
    Shrinking(usize, u64),
    /// No run failed. Holds the number of runs that were stopped early for taking too long.
    Nothing(u64),
    /// The engine returned this error.
    Bug(String),
    /// The worker could not be loaded, or the browser ended it.
    NoWorker,
}

impl Message {
    pub(crate) fn to_text(&self) -> String {
        serde_json::to_string(self).expect("a message has only numbers and strings")
    }

    pub(crate) fn parse(text: &str) -> Option<Self> {
        serde_json::from_str(text).ok()
    }
}

impl Status {
    pub(crate) fn is_running(&self) -> bool {
        matches!(self, Self::Searching(_) | Self::Shrinking(..))
    }
}

/// Runs the search described by a [`Search::request`]. The last message posted is the result.
pub(crate) fn work(request: &str, post: &mut dyn FnMut(Message)) {
    let bug = |error: &dyn ToString| Message::Status(Status::Bug(error.to_string()));
    let Run { config, seed, .. } = match Run::from_json(request) {
        Ok(run) => run,
        Err(error) => return post(bug(&error)),
    };
    let seeds = seed..seed.saturating_add(RUNS);
    let outcome = search(&config, seeds, &mut |progress| match progress {
        Progress::Searching { tried } => post(Message::Status(Status::Searching(tried))),
        Progress::Shrinking { actions, percent } => {
            post(Message::Status(Status::Shrinking(actions, percent)));
        }
    });
    post(match outcome.map(|outcome| (outcome.found, outcome.cut_short)) {
        Ok((Some(found), _)) => {
            Message::Found(found.seed, found.actions_before, found.run.to_json())
        }
        Ok((None, cut_short)) => Message::Status(Status::Nothing(cut_short)),
        Err(error) => bug(&error),
    });
}

/// Returns a world's configuration with its current network settings.
pub(crate) fn settings(world: &World) -> Config {
    Config { network: *world.channel().settings(), ..world.config().clone() }
}

/// The page's record of a running or finished search.
pub(crate) struct Search {
    pub config: Config,
    pub first_seed: u64,
    pub status: Status,
    /// Wall-clock time from the start to the latest status.
    pub elapsed_ms: f64,
    pub failure: Option<Failure>,
}

/// A failure that the search found, replayed for display.
pub(crate) struct Failure {
    found: Replayed,
    /// The same actions with all rules on. `None` if no rule was off.
    retried: Option<Replayed>,
    /// Whether the user has opened `retried`.
    has_retry_tab: bool,
}

/// A replay with its tab name and sidebar view.
pub(crate) struct Replayed {
    pub name: &'static str,
    pub history: History,
    pub view: Rc<View>,
}

impl Search {
    pub(crate) fn new(config: Config, first_seed: u64) -> Self {
        Self { config, first_seed, status: Status::Searching(0), elapsed_ms: 0.0, failure: None }
    }

    /// Builds the worker's request: an empty run with the settings and the first seed, as JSON.
    pub(crate) fn request(&self) -> String {
        let run = Run {
            version: VERSION,
            name: None,
            config: self.config.clone(),
            seed: self.first_seed,
            disks: Disks::default(),
            actions: Vec::new(),
            until: Time::ZERO,
            steps: 0,
            initial_view: InitialView::default(),
            seal: None,
        };
        run.to_json()
    }

    /// Records the failure of this seed, once both replays have ended.
    pub(crate) fn finish(
        &mut self,
        seed: u64,
        actions_before: usize,
        found: History,
        retry: Option<Rerun>,
    ) {
        let retried = retry.map(|retry| {
            let view = Rc::new(self.view_of_retry(&retry));
            let name =
                if self.has_several_off() { "With the rules on" } else { "With the rule on" };
            Replayed { name, history: retry.history, view }
        });
        let view = Rc::new(self.view_of_failure(seed, actions_before, &found));
        let found = Replayed { name: "The failure", history: found, view };
        self.failure = Some(Failure { found, retried, has_retry_tab: false });
    }

    fn has_several_off(&self) -> bool {
        missing(self.config.rules).count() > 1
    }
}

impl Failure {
    /// Returns a tab's replay, and adds the tab to [`Failure::tabs`].
    pub(crate) fn open(&mut self, tab: SearchTab) -> Option<&Replayed> {
        self.has_retry_tab |= tab == SearchTab::Retry;
        self.get(tab)
    }

    pub(crate) fn get(&self, tab: SearchTab) -> Option<&Replayed> {
        match tab {
            SearchTab::Own => None,
            SearchTab::Failure => Some(&self.found),
            SearchTab::Retry => self.retried.as_ref().filter(|_| self.has_retry_tab),
        }
    }

    pub(crate) fn tabs(&self) -> impl Iterator<Item = (SearchTab, &'static str)> {
        let replays = [SearchTab::Failure, SearchTab::Retry].into_iter();
        let replays = replays.filter_map(|tab| Some((tab, self.get(tab)?.name)));
        [(SearchTab::Own, "Your run")].into_iter().chain(replays)
    }
}

impl Replayed {
    /// Whether the view still applies to `world`. An action or a rule change by the user
    /// invalidates it.
    pub(crate) fn describes(&self, world: &World) -> bool {
        let own = self.history.tip().world();
        (own.seed(), own.config(), own.actions()) == (world.seed(), world.config(), world.actions())
    }
}
