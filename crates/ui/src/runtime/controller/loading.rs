//! Loads a run, a lesson or a file of payments, one slice at a time.
//!
//! Each is played off screen first, which can be slow. A quick load finishes within the command that
//! started it, and a slow one continues in the next frames. The page keeps showing the current run,
//! with its clock held, until loading succeeds, so a failed or cancelled load changes nothing.

use super::Controller;
use super::lesson_loader::LessonLoad;
use crate::model::command::CompareCommand;
use crate::model::render_schedule::BLOCKING_MS;
use crate::runtime::session::kept::Repetition;
use crate::runtime::session::{Load, LoadTicket, OpenMode, SessionError};
use raftbank_nakamoto::Settings;
use raftbank_scenario::Preparation;
use raftbank_scenario::payment_file::Reading;
use raftbank_sim::sim::Run;
use raftbank_text::sentence;

/// The step limit for playing a scenario off screen: a few seconds of work.
pub(super) const STEPS_MAX: u64 = 2_000_000;

pub(super) const STEPS_PER_CLOCK_CHECK: u64 = 128;

/// The work that is left of a load.
pub(super) enum Loading {
    /// Replaying a run, of which `done` is the fraction so far. With `compared`, it opens in Compare.
    Run {
        load: Box<Load>,
        done: f64,
        compared: Option<Settings>,
    },
    Lesson(LessonLoad),
    /// Playing a kept run again.
    Repeating(Box<Repetition>),
    /// Waiting to read a file of payments.
    UnreadPayments(String),
    /// Playing a file of payments.
    Payments(Box<Preparation>, Reading),
}

/// The outcome of a run's load. A run that is to become a bank has the ticket of that change.
pub(crate) type Loaded = Result<Option<LoadTicket>, SessionError>;

impl Controller {
    /// Returns the load that is under way. The session cancels one whenever it shows something else.
    pub(super) fn loading(&self) -> Option<&Loading> {
        let (ticket, loading) = self.loading.as_ref()?;
        self.session.is_wanted(*ticket).then_some(loading)
    }

    pub(crate) fn is_loading(&self) -> bool {
        self.loading().is_some()
    }

    pub(super) fn set_loading(&mut self, loading: Loading) {
        self.loading = Some((self.session.load_ticket(), loading));
    }

    /// Cancels whatever is loading or being fetched, and returns the ticket for the next load.
    pub(crate) fn cancel_loading(&mut self) -> LoadTicket {
        self.loading = None;
        self.session.begin_load()
    }

    /// Cancels a load whose progress fills the sidebar, because the visitor has turned to something else.
    pub(super) fn abandon_loading(&mut self) {
        if self.loading_progress().is_some() {
            self.cancel_loading();
        }
    }

    /// Starts to open a run's JSON, paused. Returns the ticket for [`Self::load_outcome`].
    pub(crate) fn open_run(
        &mut self,
        json: &str,
        mode: OpenMode,
        compared: Option<Settings>,
    ) -> LoadTicket {
        let load = Run::from_json(json).and_then(|run| self.session.load(run, mode));
        match load {
            Ok(load) => self.load_run(load, compared),
            Err(error) => {
                let ticket = self.cancel_loading();
                self.fail_run(ticket, error.into());
                ticket
            }
        }
    }

    pub(super) fn load_run(&mut self, load: Load, compared: Option<Settings>) -> LoadTicket {
        let ticket = load.ticket();
        self.set_loading(Loading::Run { load: Box::new(load), done: 0.0, compared });
        self.continue_loading(BLOCKING_MS);
        ticket
    }

    /// Returns how the load of a run has ended, or `None` while it is under way.
    pub(crate) fn load_outcome(&self, ticket: LoadTicket) -> Option<Loaded> {
        match (&self.last_load, self.loading()) {
            (Some((ended, outcome)), _) if *ended == ticket => Some(outcome.clone()),
            (_, Some(Loading::Run { load, .. })) if load.ticket() == ticket => None,
            _ => Some(Err(SessionError::Cancelled)),
        }
    }

    /// Works on the load for about `work_ms`.
    pub(crate) fn continue_loading(&mut self, work_ms: f64) {
        let end = self.platform.clock_ms() + work_ms;
        while let Some((ticket, loading)) = self.loading.take()
            && self.session.is_wanted(ticket)
        {
            // Each of these does one slice, and sets what is left as the load again.
            match loading {
                Loading::Run { load, compared, .. } => self.continue_run(load, compared),
                Loading::Lesson(load) => self.continue_lesson(load),
                Loading::Repeating(repetition) => self.continue_repetition(*repetition),
                Loading::UnreadPayments(text) => self.read_payments(&text),
                Loading::Payments(preparation, reading) => {
                    self.continue_payments(preparation, reading)
                }
            }
            if !self.is_loading() {
                self.screen.schedule.request_full_refresh();
            }
            if self.platform.clock_ms() >= end {
                break;
            }
        }
    }

    fn continue_run(&mut self, mut load: Box<Load>, compared: Option<Settings>) {
        let ticket = load.ticket();
        match load.advance() {
            Ok(Some(done)) => self.set_loading(Loading::Run { load, done, compared }),
            Ok(None) => {
                self.screen.notice = None;
                let outcome = self.switch(|session| session.show_loaded(*load));
                self.last_load = Some((ticket, outcome));
                if let Some(settings) = compared {
                    self.compare_command(CompareCommand::Settings(settings));
                }
            }
            Err(error) => self.fail_run(ticket, error.into()),
        }
    }

    fn fail_run(&mut self, ticket: LoadTicket, error: SessionError) {
        self.report_not_opened(sentence(&error.to_string()));
        self.last_load = Some((ticket, Err(error)));
    }

    /// Describes the load with a percentage, unless it is still expected to end unnoticed.
    pub(crate) fn loading_progress(&self) -> Option<String> {
        let (activity, done) = match self.loading()? {
            Loading::Run { done, .. } => ("Loading the run", *done),
            Loading::Lesson(load) => load.progress(&*self.platform)?,
            Loading::Repeating(repetition) => ("Loading the run", repetition.progress()),
            Loading::UnreadPayments(_) => ("Playing the payments", 0.0),
            Loading::Payments(preparation, _) => ("Playing the payments", preparation.progress()),
        };
        Some(match (done * 100.0) as u32 {
            100.. => format!("{activity}…"),
            percent => format!("{activity}… {percent}%"),
        })
    }
}
