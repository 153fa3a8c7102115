//! Runs *Find a failure*, the random search for a run that violates an invariant, in a Web Worker,
//! and replays the run that the worker finds.

use super::loading::in_slices;
use super::{Driver, Runtime};
use crate::features::search::{Message, Status, retry};
use crate::model::command::SearchTab;
use crate::model::rerun::Rerun;
use crate::platform::browser;
use crate::platform::worker::Worker;
use crate::runtime::session::SessionError;
use raftbank_sim::sim::Run;
use raftbank_sim::sim::history::History;
use std::any::Any;
use wasm_bindgen_futures::spawn_local;

impl Driver {
    pub(super) fn start_search(&mut self, runtime: &Runtime) {
        let search = self.controller.prepare_search();
        let runtime = runtime.clone();
        let worker = Worker::start("searchForFailure", &search.request(), move |text| {
            let message = text.and_then(|text| Message::parse(&text));
            let message = message.unwrap_or(Message::Status(Status::NoWorker));
            runtime.with(|driver| driver.receive(message, &runtime));
        });
        self.controller.begin_search(search, worker.map(|worker| Box::new(worker) as Box<dyn Any>));
    }

    /// Handles a message of the worker. A run that it has found is shown only if the same search is
    /// still open when the replay ends.
    fn receive(&mut self, message: Message, runtime: &Runtime) {
        let Some(active) = &mut self.controller.search else { return };
        match message {
            Message::Status(status) => self.set_search_status(status),
            // `actions_before` is the number of actions that the run had before the search
            // shortened it.
            Message::Found(seed, actions_before, run) => {
                drop(active.worker.take());
                let (runtime, started_ms) = (runtime.clone(), active.started_ms);
                spawn_local(async move {
                    let is_wanted = || {
                        let started = runtime
                            .with(|driver| Some(driver.controller.search.as_ref()?.started_ms));
                        started.flatten() == Some(started_ms)
                    };
                    let replayed = replay(&run, &is_wanted).await;
                    if is_wanted() {
                        runtime.with(|driver| driver.finish_search(seed, actions_before, replayed));
                    }
                });
            }
        }
    }

    fn set_search_status(&mut self, status: Status) {
        let Some(active) = &mut self.controller.search else { return };
        active.search.status = status;
        active.search.elapsed_ms = browser::clock_ms() - active.started_ms;
        if active.search.status.is_running() {
            return self.refresh_progress();
        }
        drop(active.worker.take());
        self.controller.screen.announcement = active.search.view().headline.into();
        self.refresh();
    }

    fn finish_search(&mut self, seed: u64, actions_before: usize, replayed: Replays) {
        match (replayed, &mut self.controller.search) {
            (Ok((found, retry)), Some(active)) => {
                active.search.finish(seed, actions_before, found, retry);
                self.controller.open_search_tab(SearchTab::Failure);
                self.redraw();
            }
            (Err(SessionError::Replay(error)), _) => {
                self.set_search_status(Status::Bug(error.to_string()))
            }
            _ => {}
        }
    }
}

/// The run that failed, and its retry with all rules on.
type Replays = Result<(History, Option<Rerun>), SessionError>;

/// Replays the run that was found, and then its retry. It advances by one turn (a step or an
/// action) at a time, since a turn that signs messages may take a millisecond.
async fn replay(run: &str, is_wanted: &dyn Fn() -> bool) -> Replays {
    let run = Run::from_json(run)?;
    let mut retry = retry(&run);
    let mut found = History::replay(run)?;
    let mut is_found = false;
    let advance = || {
        is_found = is_found || found.advance(1)?;
        let has_ended = is_found && retry.as_mut().is_none_or(Rerun::advance);
        Ok((!has_ended).then_some(0.0))
    };
    in_slices(advance, |_| is_wanted()).await?;
    Ok((found.into_history(), retry))
}
