//! Opens Compare, and keeps its comparison in step with the run. Nothing is kept or computed while
//! Compare is closed.

use super::open_run::open_run;
use super::{Driver, Runtime};
use crate::base::Span;
use crate::features::compare::{CompareOptions, CompareView, Compared, Content, example_run};
use crate::features::diagram::{Destination, move_server};
use crate::features::sidebar::Actions;
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::imported_run::{ImportedRun, Origin};
use crate::model::command::{Command, CompareCommand};
use crate::model::queries::groups;
use crate::nakamoto::{Comparison, Settings, TooLong};
use crate::platform::address::Display;
use crate::platform::browser;
use crate::runtime::session::{OpenMode, Script};
use crate::sim::history::History;
use crate::sim::{Run, Simulation};
use raftbank_text::sentence;

/// The time for catching up with a long run in each frame. Nothing else is drawn meanwhile.
const CATCH_UP_MS: f64 = 24.0;

const STEPS_PER_CLOCK_CHECK: u64 = 200;

/// A comparison that is further behind than this shows its progress instead of its result.
const LAG_MAX: Span = Span::secs(3);

/// The width of the lanes until they are measured, in pixels.
const WIDTH_DEFAULT: u32 = 720;

/// The names of the copies that are compared.
const OWN_RUN: &str = "Your run";
const LESSON_RUN: &str = "The lesson’s run";

#[derive(Debug)]
pub(super) struct Comparing {
    comparison: Comparison,
    /// Whether the comparison has reached the end of the run.
    result: Result<bool, TooLong>,
}

impl Driver {
    pub(super) fn compare_command(&mut self, command: CompareCommand) {
        let settings = self.session.run.compare.unwrap_or_default().settings;
        match command {
            CompareCommand::Open if self.session.run.compare.is_some() => self.show_panel(None),
            CompareCommand::Open => self.compare_shown_run(settings),
            CompareCommand::Run(example) => {
                self.open_comparison(CompareOptions { settings, example })
            }
            CompareCommand::Replay(settings) => self.compare_lesson(settings),
            CompareCommand::Settings(_) if self.session.run.imported.is_none() => {}
            CompareCommand::Settings(settings) => {
                self.session.run.compare.get_or_insert_default().settings = settings
            }
            CompareCommand::Resize(width) => self.screen.lane_width = Some(width),
            CompareCommand::Move { server, group } => {
                let (world, destination) =
                    (self.simulation().world(), group.map_or(Destination::Alone, Destination::To));
                for action in move_server(world, groups(world), server, destination) {
                    self.act(action);
                }
            }
        }
    }

    /// Ends Compare if a command needs the Raft cluster's own views. The run stays open.
    pub(super) fn uncover_cluster(&mut self, command: &Command) {
        let needs_cluster = matches!(
            command,
            Command::Work(true)
                | Command::Dock(_)
                | Command::SearchLog(_)
                | Command::Search(_)
                | Command::Display(Display::Lecture)
        );
        self.session.run.compare.take_if(|_| needs_cluster);
    }

    /// Opens the comparison that an address names: of a prepared run, or of the user's own bank.
    pub(super) fn compare_address(&mut self, address: &str) {
        match CompareOptions::of(address) {
            Ok(options) => self.open_comparison(options),
            Err(error) => {
                self.close_imported();
                self.session
                    .run
                    .sticky_banners
                    .push(Banner::NotOpened { why: sentence(&error.to_string()) });
            }
        }
    }

    fn open_comparison(&mut self, options: CompareOptions) {
        self.close_imported();
        match options.example {
            Some(example) => self.replay(example_run(example), example.title, options),
            None => self.compare_shown_run(options.settings),
        }
    }

    /// Compares the run that is shown. The user's own bank, or a lesson, is copied first.
    fn compare_shown_run(&mut self, settings: Settings) {
        if self.session.run.imported.is_none() || self.session.run.script.reader.is_some() {
            let name = if self.session.run.imported.is_none() { OWN_RUN } else { LESSON_RUN };
            self.show_imported(self.branches().viewed().history().clone(), copy_named(name));
        }
        self.begin_compare(CompareOptions { settings, example: None });
    }

    /// Replays the open lesson's whole run.
    fn compare_lesson(&mut self, settings: Settings) {
        self.return_to_lesson();
        let reader = self.session.run.script.reader.as_ref();
        let lesson = reader.and_then(|reader| reader.source().course());
        let options = CompareOptions { settings, example: None };
        self.replay(self.simulation().to_run(), LESSON_RUN, options);
        self.session.run.from_lesson = lesson.map(|lesson| lesson.name);
    }

    /// Plays a run from its start, and pauses at its end.
    fn replay(&mut self, run: Run, name: &str, options: CompareOptions) {
        let start =
            Simulation::new(run.config, run.seed, run.disks).expect("the run has just played");
        self.show_imported(History::new(start), copy_named(name));
        let branch = Some(self.branches().viewed().id());
        self.session.run.script = Script { branch, ..Script::of(run.actions) };
        self.session.run.pauses_at = Some(run.until);
        self.begin_compare(options);
    }

    fn begin_compare(&mut self, options: CompareOptions) {
        self.session.run.compare = Some(options);
        self.select(None);
        self.screen.state.look.paying = None;
        self.play(true);
    }

    /// Returns whether Compare is on screen.
    pub(super) fn is_comparing(&self) -> bool {
        let is_covered = self.navigation.tool.is_some()
            || self.is_learning()
            || self.branches().compared().is_some();
        self.session.run.compare.is_some() && !is_covered && self.screen.display != Display::Lecture
    }

    pub(super) fn is_comparison_behind(&self) -> bool {
        self.is_comparing() && self.comparing.as_ref().is_none_or(|it| it.result == Ok(false))
    }

    /// Advances the comparison towards the end of the viewed branch, for one frame's time at most.
    pub(super) fn advance_comparison(&mut self) {
        self.comparing.take_if(|_| self.session.run.compare.is_none());
        let Some(options) = self.session.run.compare.filter(|_| self.is_comparing()) else {
            return;
        };
        let (run, was_behind) =
            (self.session.run.branches.viewed().history().tip(), self.is_comparison_behind());
        let comparing = self.comparing.get_or_insert_with(|| Comparing {
            comparison: Comparison::new(run, options.settings),
            result: Ok(false),
        });
        comparing.comparison.set_settings(options.settings);
        let deadline = browser::clock_ms() + CATCH_UP_MS;
        comparing.result = comparing.comparison.advance_while(run, |steps| {
            !(steps + 1).is_multiple_of(STEPS_PER_CLOCK_CHECK) || browser::clock_ms() < deadline
        });
        if was_behind && !self.session.run.playing {
            self.screen.schedule.request_full_refresh();
        }
    }

    pub(super) fn compare_view(&mut self) -> Option<CompareView> {
        if !self.is_comparison_behind() || self.comparing.is_none() {
            self.advance_comparison();
        }
        let options = self.session.run.compare.filter(|_| self.is_comparing())?;
        let Comparing { comparison, result } = self.comparing.as_ref()?;
        let (reached, shown) = (comparison.now(), self.simulation().world().now());
        let content = match result {
            Err(error) => Content::Refused(sentence(&error.to_string())),
            Ok(_) if reached + LAG_MAX < shown => Content::Working(reached.as_ms() / shown.as_ms()),
            Ok(_) => {
                let width = self.screen.lane_width.unwrap_or(WIDTH_DEFAULT).into();
                Content::Ready(Box::new(Compared::of(comparison, self.branches().viewed(), width)))
            }
        };
        let slots = Actions::slots(self.simulation().world(), self.simulation().trace());
        let name = self.session.run.imported.as_ref().and_then(|it| it.name.as_deref());
        let is_listed = options.example.is_some() || name == Some(OWN_RUN);
        let other_run = (!is_listed).then(|| name.unwrap_or("This run").to_owned());
        Some(CompareView { options, other_run, content, slots })
    }
}

/// Opens a run's JSON, and compares it if there are settings for that.
pub(super) fn open_compared(
    runtime: &Runtime,
    run: &str,
    origin: Origin,
    settings: Option<Settings>,
) {
    let handle = runtime.clone();
    open_run(runtime, run, OpenMode::Import(origin), move |result| {
        if let Some(settings) = settings.filter(|_| result.is_ok()) {
            handle.send(Command::Compare(CompareCommand::Settings(settings)));
        }
    });
}

fn copy_named(name: &str) -> ImportedRun {
    ImportedRun {
        origin: Origin::Compare,
        name: Some(name.into()),
        caption: None,
        warning: None,
        cover_until: None,
    }
}
