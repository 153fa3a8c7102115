//! A fake [`Platform`], and methods that play the driver's part in a test.

use crate::features::banks::Durability;
use crate::features::lesson::page::StepPage;
use crate::features::lesson::player::LessonPlayer;
use crate::features::sidebar::banner::Banner;
use crate::model::command::Command;
use crate::platform::address::Display;
use crate::platform::screen_size::ScreenSize;
use crate::platform::work::WorkStore;
use crate::runtime::controller::{BrowserRequest, Controller, Platform, Sequel, Start};
use crate::runtime::session::tests::browser::Site;
use raftbank_bank::base::{Span, Time};
use raftbank_scenario::payment_file::is_payment_file;
use raftbank_scenario::{library, parse_action};
use raftbank_sim::sim::{Action, Simulation};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of frames after which a test stops waiting for a pause.
const FRAMES_MAX: u32 = 5_000;

/// A browser. Its clones share the user's preferences, as the visits to one site do.
#[derive(Clone, Default)]
pub(crate) struct Browser {
    pub preferences: Rc<RefCell<BTreeMap<String, String>>>,
    /// Whether the storage refuses every write.
    pub is_full: bool,
    pub durability: Rc<Cell<Durability>>,
    pub is_in_foreign_frame: bool,
    pub hides_sidebar: bool,
    pub unix_seconds: Rc<Cell<u64>>,
    /// The number of random numbers that the site's visits have drawn.
    pub draws: Rc<Cell<u64>>,
    pub editor_text: Option<Rc<str>>,
    pub size: ScreenSize,
    /// The real time that passes with each look at the clock. At 0, no work budget ever runs out.
    pub tick_ms: Rc<Cell<f64>>,
    pub now_ms: Rc<Cell<f64>>,
}

impl Browser {
    /// Returns a browser in which work takes time: see [`Self::tick_ms`].
    pub(crate) fn slow(tick_ms: f64) -> Self {
        Self { tick_ms: Rc::new(Cell::new(tick_ms)), ..Self::default() }
    }

    /// Loads the page with a small saved bank, whose servers have just started.
    pub(crate) fn open(&self, display: Display) -> Controller {
        Controller::new(Site::with_bank().open(), display, Box::new(self.clone()))
    }
}

/// Opens the full page on a desktop.
pub(crate) fn open() -> Controller {
    Browser::default().open(Display::Page)
}

pub(crate) fn act(action: &str) -> Command {
    Command::Act(parse_action(action).unwrap())
}

impl Controller {
    /// Dispatches a command. Its effects stay in the queue.
    pub(super) fn send(&mut self, command: Command) {
        self.wake();
        match self.execute(command) {
            Sequel::Refresh | Sequel::RefreshTimeViews => self.refresh(),
            Sequel::Commands(commands) => {
                commands.into_iter().for_each(|command| self.send(command));
            }
            // The search has a worker that never answers.
            Sequel::ForBrowser(BrowserRequest::StartSearch) => {
                let search = self.prepare_search();
                self.begin_search(search, Some(Box::new(())));
                self.refresh();
            }
            // The tests import only payments and receipts.
            Sequel::ForBrowser(BrowserRequest::Import(text)) => {
                if is_payment_file(&text) {
                    self.open_payments(&text)
                } else {
                    self.check_receipt(&text)
                }
                self.refresh();
            }
            Sequel::ForBrowser(BrowserRequest::Deliver(_)) => self.refresh(),
            Sequel::ForBrowser(command) => panic!("{command:?} needs a browser"),
        }
    }

    /// Runs an animation frame, `ms` of real time after the last one.
    pub(super) fn frame(&mut self, ms: f64) {
        self.advance_frame(self.clock.last_frame.unwrap_or_default() + ms);
        self.refresh();
    }

    /// Does the part of drawing the page that changes the controller.
    pub(super) fn refresh(&mut self) {
        self.screen.schedule.record_full_refresh();
        self.update();
    }

    /// Runs frames until the run is paused and nothing is loading.
    pub(super) fn watch(&mut self) {
        for _ in 0..FRAMES_MAX {
            if !self.is_playing() && !self.is_loading() {
                return;
            }
            self.frame(50.0);
        }
        panic!("playback never pauses");
    }

    /// Advances virtual time without frames.
    pub(super) fn skip_ms(&mut self, ms: u64) {
        assert!(self.run_until(self.now() + Span::ms(ms), f64::INFINITY));
    }

    pub(super) fn now(&self) -> Time {
        self.simulation().world().now()
    }

    /// Opens a lesson of the course at a step, as if its text had just been fetched.
    pub(super) fn open_lesson(&mut self, name: &str, step: usize) {
        let text = library::find(name).unwrap().text().to_owned();
        self.receive_lesson(name, Some(text), Start::At(step));
        self.refresh();
    }

    /// Opens a lesson that a page of release 0.8.0 had on screen.
    pub(super) fn reopen_lesson(&mut self, name: &str, text: &str, step: usize) {
        let screen = serde_json::json!({ "Story": [text, step] }).to_string();
        let id = self.recall_screen(&screen, Some(name), "").unwrap();
        self.open_kept(id, "");
    }

    pub(super) fn step(&self) -> StepPage {
        self.page().narration.step().expect("a step is shown").clone()
    }

    pub(super) fn player(&self) -> &LessonPlayer {
        self.lesson().expect("a lesson is open")
    }
}

impl WorkStore for Browser {
    fn get(&self, key: &str) -> Option<String> {
        self.storage_get(key)
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.storage_set(key, text);
        !self.is_full
    }
}

impl Platform for Browser {
    fn clock_ms(&self) -> f64 {
        self.now_ms.replace(self.now_ms.get() + self.tick_ms.get())
    }

    fn unix_seconds(&self) -> u64 {
        self.unix_seconds.get()
    }

    fn has_sidebar(&self) -> bool {
        !self.hides_sidebar
    }

    fn is_storage_persistent(&self) -> bool {
        true
    }

    fn is_in_foreign_frame(&self) -> bool {
        self.is_in_foreign_frame
    }

    fn work(&self) -> &dyn WorkStore {
        self
    }

    fn is_work_flushed(&self, _: &str) -> bool {
        self.durability.get() == Durability::Flushed
    }

    fn editor_text(&self) -> Option<Rc<str>> {
        self.editor_text.clone()
    }

    fn random(&self) -> u64 {
        7 + self.draws.replace(self.draws.get() + 1)
    }

    fn prefers_reduced_motion(&self) -> bool {
        false
    }

    fn screen_size(&self, _: Display) -> ScreenSize {
        self.size
    }

    fn max_open_views(&self) -> usize {
        1
    }

    fn storage_get(&self, key: &str) -> Option<String> {
        self.preferences.borrow().get(key).cloned()
    }

    fn storage_set(&self, key: &str, text: &str) {
        if !self.is_full {
            self.preferences.borrow_mut().insert(key.to_owned(), text.to_owned());
        }
    }

    fn begin_batch(&self) {}

    fn end_batch(&self) -> Option<Banner> {
        None
    }

    fn durability(&self) -> Durability {
        self.durability.get()
    }

    fn begin_crash_journal(&self, _: &Simulation) {}

    fn record_progress(&self, _: &Simulation) {}

    fn record_attempt(&self, _: &Simulation, _: &Action) {}
}
