//! The one owner of the world: it carries out commands, and lets time pass.
//!
//! While time passes, every animation frame lets the world go on by the real time since the frame
//! before, times the speed, within a budget of work. A frame that came late, because the tab was
//! in the background or the engine had much to do, counts as a short one: the world falls behind
//! the clock on the wall, and never leaps. While time is stopped there are no frames at all.
//!
//! What moves is painted with every frame. The rest of the page is made anew some ten times a second,
//! a part in each of a few frames (`show`, [`turn`](crate::ui::model::render_schedule)).
//!
//! Between the engine and the browser's storage stands a [`Mirror`](crate::sim::Mirror): what a server's
//! sync makes durable is written to the storage before the world hears of it. It follows the live
//! branch alone.
//!
//! To look at the past, a seek executes the run again from a checkpoint, in portions, one a frame
//! (`travel`). So is a scenario played before it is shown (`telling`). Time that passes in the past
//! repeats what happened then, and at the end of the branch it goes on as ever.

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

/// The most engine work in a frame, in milliseconds.
const WORK_MS: f64 = 8.0;

/// The most real time that a frame counts for, in milliseconds.
const FRAME_MS_MAX: f64 = 100.0;

/// How many steps the engine makes between two looks at the clock.
const STEPS_A_LOOK: u32 = 16;

/// The owner, as components and frames hold it.
#[derive(Clone)]
pub struct Runtime(Rc<RefCell<Inner>>);

pub(in crate::ui) struct Inner {
    session: Session,
    screen: Screen,
    navigation: navigation::Navigation,
    /// The next frame, if one is asked for, and when the last one came, in the browser's milliseconds.
    frame: Option<AnimationFrame>,
    last_frame: Option<f64>,
    stories: Stories,
    opening: open_run::Opening,
    sharing: Option<share::Sharing>,
    search: Option<search::Session>,
    /// Counts the links that were made.
    tickets: u64,
}

/// Stories that are on their way, and what the editor needs to know.
#[derive(Default)]
struct Stories {
    on_its_way: Option<lesson_loader::Loading>,
    /// For how many scripts time passes: they wait for no reader.
    hurried: u32,
    /// What is wrong with the scenario that was to be played last.
    problem: Option<Rc<Problem>>,
    text: Option<Rc<str>>,
    /// How far somebody is in the course.
    progress: Progress,
    /// What the column showed when the scenario on its way was begun: the editor, for instance.
    begun_in: Option<Panel>,
    run_text: Option<Rc<str>>,
}

impl Runtime {
    /// Opens the bank that is kept, or a new one, and tells `show` of every new state.
    pub fn open(show: impl Fn(Rc<Shown>) + 'static) -> Self {
        let display = Display::of(&browser::address());
        let (access, banner) = storage::open(display);
        let mut session = Session::open(access, switch::new_identity());
        session.scene.lasting.extend(banner);
        // A frame in another page does not move before somebody asks.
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
            // Whatever is done with the runtime looks for a deleted bank first.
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

    /// The world that is looked at, as it is now.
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

    /// Ends: no frame comes any more, and nothing is shown.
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

    /// Does something with the world, unless it is broken. What changes by it is shown with the next
    /// frames.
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

    /// Asks the browser for the next frame, if anything moves and none is asked for yet.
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
    /// What is looked at: the end of a branch, or a moment of its past.
    pub fn simulation(&self) -> &Simulation {
        self.session.scene.branches.shown()
    }

    /// The run and what came of it.
    pub fn branches(&self) -> &Branches {
        &self.session.scene.branches
    }

    /// Returns whether the browser saves the live branch of the run that is shown.
    pub fn is_saved(&self) -> bool {
        self.session.is_saved()
    }

    /// The branch that is looked at, up to its end.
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

    /// A frame: some virtual time passes, and what moved is painted.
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
            // A story or a task has just stopped time: no later frame would say so.
            self.screen.turn.all_at_once();
        }
        self.show_frame(at);
    }

    /// Lets the world go on to a time, unless the work takes too long; true if it got there.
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

    /// Takes note of what is to be said aloud of the events since the last look.
    fn listen(&mut self) {
        if let Some(news) = announce::since(self.simulation(), self.screen.heard) {
            self.screen.said = news.into();
        }
        self.screen.heard = self.simulation().trace().last_id();
    }
}
