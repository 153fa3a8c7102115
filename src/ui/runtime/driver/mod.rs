//! Runs a [`Session`] in the browser: executes commands, and advances virtual time.
//!
//! During playback, each animation frame advances the simulation by the elapsed real time
//! multiplied by the speed, within a work budget. A late frame, from a background tab or a busy
//! engine, counts as a short one, so the simulation falls behind real time and never jumps. While
//! nothing moves, no frames are requested.
//!
//! Moving shapes are painted in every frame. The rest of the page is refreshed about ten times a
//! second, one part per frame (`render`, [`render_schedule`](crate::ui::model::render_schedule)).
//!
//! A [`Mirror`](crate::sim::Mirror) copies the live branch's disks to the browser's storage. Data
//! is written there before the simulated server sees its sync complete.
//!
//! A seek into the past replays the run from a checkpoint, one slice per frame (`time_travel`).
//! Lessons are loaded the same way (`lesson_loader`). Playback in the past repeats the recorded
//! actions, and continues normally from the end of the branch.

mod course;
mod diagram;
mod dispatch;
mod display;
mod files;
mod handover;
mod import;
mod keys;
mod lesson;
mod lesson_loader;
mod navigation;
mod open_run;
mod pace;
mod reload;
mod run_for;
mod screen;
mod script;
mod search;
mod search_worker;
mod share;
mod show;
mod storage;
mod switch;
mod tamper;
mod time_travel;
mod workspace;

pub use open_run::{Keep, open_run};
pub use show::Shown;
pub use storage::prepare;

use super::session::Session;
use crate::base::{Span, Time};
use crate::sim::history::Branches;
use crate::sim::{Simulation, World};
use crate::ui::features::learn::editor::Problem;
use crate::ui::features::learn::progress::Progress;
use crate::ui::features::sidebar::announce;
use crate::ui::model::command::Command;
use crate::ui::model::selection::{Panel, Watch};
use crate::ui::platform::address::Display;
use crate::ui::platform::{browser, crash_journal};
use gloo_render::{AnimationFrame, request_animation_frame};
use screen::Screen;
use std::cell::RefCell;
use std::rc::Rc;

/// The engine's time budget per frame.
const WORK_MS: f64 = 8.0;

/// The cap on the real time that one frame counts for.
const FRAME_MS_MAX: f64 = 100.0;

const STEPS_A_LOOK: u32 = 16;

/// A shared handle to the [`Driver`], held by components and browser callbacks.
#[derive(Clone)]
pub struct Runtime(Rc<RefCell<Inner>>);

pub(in crate::ui) struct Inner {
    session: Session,
    screen: Screen,
    navigation: navigation::Navigation,
    /// The requested animation frame, if any, and the time of the last one in milliseconds.
    frame: Option<AnimationFrame>,
    last_frame: Option<f64>,
    stories: Stories,
    opening: open_run::Opening,
    sharing: Option<share::Sharing>,
    search: Option<search::Session>,
    /// A counter that identifies each share link being built.
    tickets: u64,
}

/// The state of lesson loading, course progress and the scenario editor.
#[derive(Default)]
struct Stories {
    on_its_way: Option<lesson_loader::Loading>,
    /// The number of `run_for` calls in progress. While there are any, lessons do not pause between
    /// steps.
    hurried: u32,
    /// The error in the last scenario that failed to load.
    problem: Option<Rc<Problem>>,
    text: Option<Rc<str>>,
    progress: Progress,
    /// The panel that was open when loading started, such as the editor. It reopens on an error.
    begun_in: Option<Panel>,
    run_text: Option<Rc<str>>,
}

impl Runtime {
    /// Opens the saved bank, or a new one. Calls `render` with every new state of the page.
    pub fn open(show: impl Fn(Rc<Shown>) + 'static) -> Self {
        let display = Display::of(&browser::address());
        let (access, banner) = storage::open(display);
        let mut session = Session::open(access, switch::new_identity());
        session.scene.lasting.extend(banner);
        // An embed starts paused.
        session.scene.playing = display != Display::Embed;
        crash_journal::begin(session.scene.branches.shown());
        let mut watch = Watch { form: browser::form(display), ..Watch::default() };
        watch.dock.open = workspace::kept_views();
        let inner = Inner {
            session,
            screen: Screen::new(display, watch, show),
            navigation: navigation::Navigation::default(),
            frame: None,
            last_frame: None,
            stories: Stories { progress: lesson::kept_progress(), ..Stories::default() },
            opening: open_run::Opening::default(),
            sharing: None,
            search: None,
            tickets: 0,
        };
        let runtime = Self(Rc::new(RefCell::new(inner)));
        runtime.with(|inner| {
            inner.skip_quiet();
            inner.set_display_class();
            inner.start_at_address(&runtime);
            inner.refresh();
        });
        let own = runtime.clone();
        storage::listen(move |event| {
            // `with` itself checks for a deleted bank, so that event needs no handling here.
            own.with(|inner| {
                if event == storage::Event::JournalFailed {
                    inner.report_journal_failure();
                }
            });
        });
        handover::watch(&runtime);
        open_run::open_what_is_asked_for(&runtime);
        runtime
    }

    /// Returns a copy of the world that is shown.
    pub fn world(&self) -> Option<World> {
        self.with(|inner| inner.simulation().world().clone())
    }

    /// Returns whether there is a previous bank to restore.
    pub fn has_previous_bank(&self) -> bool {
        self.with(|inner| inner.session.has_previous()) == Some(true)
    }

    pub fn send(&self, command: Command) {
        self.with(|inner| inner.carry_out(command, self));
    }

    /// Shuts down: cancels all work and stops rendering.
    pub fn close(&self) {
        self.with(|inner| {
            inner.session.scene.playing = false;
            inner.abandon();
            (inner.session.scene.seeking, inner.session.scene.forgery, inner.sharing) =
                (None, None, None);
            inner.session.scene.script.rushes_to = None;
            inner.search = None;
            inner.screen.owes_paint = false;
            inner.screen.turn.all_is_made();
            inner.frame = None;
            inner.screen.show = Box::new(|_| {});
        });
    }

    /// Runs `operation` on the driver, and requests a frame if one is needed. Returns `None` after
    /// a panic, or if the driver is already borrowed.
    pub(in crate::ui) fn with<T>(&self, what: impl FnOnce(&mut Inner) -> T) -> Option<T> {
        let mut inner = self.0.try_borrow_mut().ok()?;
        if crash_journal::is_broken() {
            return None;
        }
        inner.check_storage();
        let done = what(&mut inner);
        inner.record_place();
        self.ask_for_frame(&mut inner);
        Some(done)
    }

    /// Requests an animation frame, if one is needed and none is pending.
    fn ask_for_frame(&self, inner: &mut Inner) {
        if inner.frame.is_none() && inner.moves() {
            let runtime = self.clone();
            inner.frame = Some(request_animation_frame(move |at| {
                runtime.with(|inner| {
                    inner.pass_frame(at);
                    if inner.let_link_follow(&runtime) {
                        inner.refresh();
                    }
                });
            }));
        }
    }
}

impl Inner {
    /// Returns the simulation that is shown: the end of a branch, or a moment in its past.
    pub fn simulation(&self) -> &Simulation {
        self.session.scene.branches.shown()
    }

    pub fn branches(&self) -> &Branches {
        &self.session.scene.branches
    }

    /// Returns whether the browser saves the live branch of the run that is shown.
    pub fn is_saved(&self) -> bool {
        self.session.is_saved()
    }

    /// Returns the simulation at the end of the viewed branch.
    pub fn tip(&self) -> &Simulation {
        self.session.scene.branches.viewed().history().tip()
    }

    fn moves(&self) -> bool {
        let (scene, screen) = (&self.session.scene, &self.screen);
        let time_passes = scene.playing || scene.script.rushes_to.is_some();
        let is_at_work =
            scene.seeking.is_some() || scene.forgery.is_some() || self.stories.on_its_way.is_some();
        time_passes || is_at_work || screen.owes_paint || screen.turn.is_due()
    }

    /// Handles one animation frame: advances pending work and virtual time, then renders.
    fn pass_frame(&mut self, at: f64) {
        self.frame = None;
        self.screen.owes_paint = false;
        let before = self.last_frame.replace(at).unwrap_or(at);
        let passed = (at - before).clamp(0.0, FRAME_MS_MAX);
        let exact =
            passed * self.chosen_speed() * self.gather_pace(passed) + self.session.scene.remainder;
        let played = self.session.scene.playing;
        if self.stories.on_its_way.is_some() {
            self.go_on_telling(WORK_MS);
        }
        if self.session.scene.seeking.is_some() {
            self.go_on_seeking(WORK_MS);
        } else if self.session.scene.script.rushes_to.is_some() {
            self.rush(WORK_MS);
        } else if played {
            self.session.scene.remainder = exact.fract();
            let from = self.simulation().world().now();
            self.play_to(from + Span::us(exact as u64));
            let covered = self.simulation().world().now().since(from);
            self.session.scene.lag.record(self.chosen_speed(), at - before, covered);
            self.ends_beat();
        }
        self.go_on_forging();
        if played && !self.session.scene.playing {
            // A lesson or a challenge has just paused playback, and no later frame would show that.
            self.screen.turn.all_at_once();
        }
        self.show_frame(at);
    }

    /// Advances the simulation towards `target` for at most `work_ms`. Returns whether it got
    /// there.
    fn run_until(&mut self, target: Time, work_ms: f64) -> bool {
        let end = browser::clock_ms() + work_ms;
        loop {
            for _ in 0..STEPS_A_LOOK {
                if !self.step_by(target) {
                    self.rest_until(target);
                    crash_journal::note(self.tip());
                    return self.follow(end);
                }
            }
            crash_journal::note(self.tip());
            if browser::clock_ms() >= end {
                return false;
            }
        }
    }

    /// Updates the screen-reader announcement from the events since the last call.
    fn listen(&mut self) {
        if let Some(news) = announce::since(self.simulation(), self.screen.heard) {
            self.screen.said = news.into();
        }
        self.screen.heard = self.simulation().trace().last_id();
    }
}
