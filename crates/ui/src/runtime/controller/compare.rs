//! Opens Compare, and keeps its comparison in step with the run. Nothing is kept or computed while
//! Compare is closed.
//!
//! Compare shows the same payments under Raft and under Bitcoin's longest-chain rule. It always works
//! on an imported run: a prepared example, or a copy of the bank or the lesson that was shown. A
//! lesson's step can show it too, or the race between an attacker's chain and the honest one.

use super::Controller;
use crate::features::compare::steps::STEPS;
use crate::features::compare::{CompareOptions, CompareView, Compared, Content, example_run};
use crate::features::diagram::ClusterDiagram;
use crate::features::diagram::controls::{Controls, PayForm};
use crate::features::race::RaceOptions;
use crate::features::race::branches::RaceView;
use crate::features::race::watch::Watch;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::banner::Banner;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::CompareCommand;
use crate::model::queries::actions::is_cut;
use crate::model::render_schedule::BLOCKING_MS;
use crate::model::selection::{DiagramState, Emphasis};
use crate::model::standing::{Needs, leader_id};
use crate::platform::address::Display;
use crate::runtime::session::Script;
use raftbank_bank::base::Span;
use raftbank_bank::client::Client;
use raftbank_nakamoto::{Comparison, Example, Settings, TooLong};
use raftbank_scenario::View;
use raftbank_sim::sim::history::{History, Moment};
use raftbank_sim::sim::{Action, Run, Simulation};
use raftbank_text::sentence;

const STEPS_PER_CLOCK_CHECK: u64 = 200;

/// A comparison that is further behind than this shows its progress instead of its result.
const LAG_MAX: Span = Span::secs(3);

/// The width of the picture until it is measured.
const WIDTH_DEFAULT: u32 = 720;

/// The name of a lesson's run in Compare.
const LESSON_RUN: &str = "The lesson’s run";

#[derive(Debug)]
pub(super) struct Comparing {
    comparison: Comparison,
    /// Whether the comparison has reached the end of the run.
    result: Result<bool, TooLong>,
}

impl Controller {
    pub(super) fn compare_command(&mut self, command: CompareCommand) {
        let settings = self.session.run.kind.compare_options().unwrap_or_default().settings;
        match command {
            CompareCommand::Open => match self.session.run.kind {
                RunKind::Compare(..) => self.show_panel(None),
                RunKind::Imported(_) => self.begin_compare(CompareOptions::new(settings, None)),
                RunKind::Lesson(_) => {
                    self.compare_copy(Origin::Compare { from_lesson: None }, LESSON_RUN, settings)
                }
                RunKind::Own | RunKind::Sandbox(_) => self.compare_command(CompareCommand::Steps),
            },
            CompareCommand::Steps => {
                let example = Some(Example::SHORT_DOUBLE_SPEND);
                self.open_comparison(CompareOptions::new(Settings::default(), example));
            }
            CompareCommand::Step(step) => self.go_to_step(step),
            CompareCommand::Run(example) => {
                self.open_comparison(CompareOptions::new(settings, example))
            }
            CompareCommand::Replay(settings) => self.compare_lesson(settings),
            CompareCommand::Settings(settings) => self.change_settings(settings),
            CompareCommand::Resize(width) => self.screen.compare_width = Some(width),
        }
    }

    /// Applies settings. The texts of the guided steps are true only of the default settings, so a
    /// change restarts the run without the steps.
    fn change_settings(&mut self, settings: Settings) {
        let options = self.session.run.kind.compare_options().unwrap_or_default();
        if options.settings != settings && options.step.is_some() {
            self.open_comparison(CompareOptions::new(settings, options.example));
        } else {
            self.set_compare_options(CompareOptions { settings, ..options });
        }
    }

    /// Shows an imported run in Compare. A run of any other kind has to be copied first.
    fn set_compare_options(&mut self, options: CompareOptions) {
        if let Some(run) = self.session.run.kind.description() {
            self.session.run.kind = RunKind::Compare(run.clone(), options);
        }
    }

    /// Sends a request to the same server in both banks, if the network is split. Otherwise their
    /// clients may choose different sides, and the two would not have got the same action.
    pub(super) fn route_in_compare(&self, action: &mut Action) {
        let world = self.simulation().world();
        if let Action::Submit { client, via: via @ None, .. } = action
            && matches!(self.session.run.kind, RunKind::Compare(..))
            && is_cut(world)
        {
            *via = world
                .client(*client)
                .and_then(Client::leader_guess)
                .or(leader_id(world, Needs::Role));
        }
    }

    /// Closes Compare, and leaves its run open.
    pub(super) fn end_compare(&mut self) {
        if let RunKind::Compare(run, _) = &self.session.run.kind {
            self.session.run.kind = RunKind::Imported(run.clone());
        }
    }

    /// Plays up to the end of the next step, or jumps to the end of any other.
    fn go_to_step(&mut self, step: usize) {
        let RunKind::Compare(_, options) = &mut self.session.run.kind else { return };
        let (Some(current), Some(next)) = (options.step, STEPS.get(step)) else { return };
        options.step = Some(step);
        // For any step but the next, `from` is already the step's end, so nothing is left to play.
        let from = if step == current + 1 { STEPS[current].stop } else { next.stop };
        self.finish_seek();
        if from < self.simulation().world().now() {
            self.start_seek(Moment::Time(from));
            self.finish_seek();
        }
        self.run_until(from, f64::INFINITY);
        self.session.run.pauses_at = Some(next.stop);
        self.play(from < next.stop);
    }

    /// Opens the comparison that an address names: of a prepared run, or of the user's own bank.
    pub(crate) fn compare_address(&mut self, address: &str) {
        match CompareOptions::of(address) {
            Ok(options) => self.open_comparison(options),
            Err(error) => {
                self.close_imported();
                let why = sentence(&error.to_string());
                self.session.run.sticky_banners.push(Banner::NotOpened { why });
            }
        }
    }

    fn open_comparison(&mut self, options: CompareOptions) {
        self.close_imported();
        match options.example {
            Some(example) => self.replay(example_run(example), example.title, None, options),
            None => self.compare_copy(Origin::OwnCopy, "Your run", options.settings),
        }
        if let Some(step) = options.step {
            self.go_to_step(step);
        }
    }

    /// Compares a copy of the run that is shown.
    fn compare_copy(&mut self, origin: Origin, name: &str, settings: Settings) {
        let history = self.branches().viewed().history().clone();
        self.show_imported(history, RunKind::imported(origin, Some(name)));
        self.begin_compare(CompareOptions::new(settings, None));
    }

    /// Replays the open lesson's whole run.
    fn compare_lesson(&mut self, settings: Settings) {
        self.return_to_lesson();
        let lesson = self.lesson().and_then(|player| Some(player.source().course()?.name));
        let options = CompareOptions::new(settings, None);
        self.replay(self.simulation().to_run(), LESSON_RUN, lesson, options);
    }

    /// Plays a run from its start, and pauses at its end.
    fn replay(
        &mut self,
        run: Run,
        name: &str,
        from_lesson: Option<&'static str>,
        options: CompareOptions,
    ) {
        let start =
            Simulation::new(run.config, run.seed, run.disks).expect("the run has just played");
        let kind = RunKind::imported(Origin::Compare { from_lesson }, Some(name));
        self.show_imported(History::new(start), kind);
        self.session.run.script = Script::new(run.actions, self.branches().viewed().id());
        self.session.run.pauses_at = Some(run.until);
        self.begin_compare(options);
    }

    fn begin_compare(&mut self, options: CompareOptions) {
        self.set_compare_options(options);
        self.select(None);
        self.screen.state.paying = None;
        self.play(true);
    }

    /// Returns the view that the lesson's step shows.
    fn step_view(&self) -> Option<View> {
        self.lesson()?.step_view()
    }

    /// Returns the options of Compare, if it is open or a lesson's step shows it.
    pub(super) fn compare_options(&self) -> Option<CompareOptions> {
        match self.session.run.kind.compare_options() {
            Some(options) if self.screen.display != Display::Lecture => Some(options),
            _ => (self.step_view() == Some(View::Compare)).then(CompareOptions::default),
        }
    }

    /// Whether a tool, Learn or a second branch takes the place of Compare.
    fn is_covered(&self) -> bool {
        self.navigation.tool.is_some()
            || self.layers().has_learn()
            || self.branches().compared().is_some()
    }

    /// Returns whether Compare is on screen.
    fn is_comparing(&self) -> bool {
        self.compare_options().is_some() && !self.is_covered()
    }

    /// Whether Compare is on screen, and has its first picture.
    pub(super) fn shows_compare(&self) -> bool {
        self.is_comparing() && self.comparing.is_some()
    }

    /// Returns whether Compare or a lesson's race takes the diagram's place.
    pub(crate) fn is_diagram_replaced(&self) -> bool {
        let is_racing = matches!(self.step_view(), Some(View::Race(_))) && !self.is_covered();
        self.is_comparing() || is_racing
    }

    pub(crate) fn compare_width(&self) -> u32 {
        self.screen.compare_width.unwrap_or(WIDTH_DEFAULT)
    }

    /// Advances the attack that a lesson's step shows. It runs while the step plays.
    pub(super) fn follow_race(&mut self) {
        let player = self.session.run.kind.lesson();
        let options = player.and_then(|player| RaceOptions::of_step(&player.shown_step()?));
        let seed = self.simulation().world().seed();
        let now = self.simulation().world().now();

        // Another step or another seed is another attack.
        self.race.take_if(|watch| Some(watch.options) != options || watch.seed != seed);
        let Some((options, player)) = options.zip(player) else { return };
        let Some(step) = player.step() else { return };

        // The attack is as far along as the step. A step that takes no time shows its end, once its
        // question is answered.
        let part = match step.stop.at.since(step.from.at).0 {
            0 => f64::from(u8::from(!player.is_asking())),
            length => now.max(step.from.at).since(step.from.at).0 as f64 / length as f64,
        };
        let watch = self.race.get_or_insert_with(|| Watch::new(options, seed));
        watch.seek_part(part.min(1.0));
    }

    pub(super) fn race_view(&self) -> Option<RaceView> {
        let player =
            self.lesson().filter(|player| player.step().is_some() && !self.is_covered())?;
        let mut view = RaceView::of(self.race.as_ref()?, self.compare_width().into());
        // The attack's chances of success could give away the answer to the step's question.
        if player.is_asking() {
            view.chances.clear();
        }
        Some(view)
    }

    pub(super) fn is_comparison_behind(&self) -> bool {
        self.is_comparing()
            && self.comparing.as_ref().is_none_or(|comparing| comparing.result == Ok(false))
    }

    /// Advances the comparison towards the end of the viewed branch, for one frame's time at most.
    pub(super) fn advance_comparison(&mut self) {
        // The comparison is dropped when Compare closes, and only waits while it is covered.
        let Some(options) = self.compare_options() else { return self.comparing = None };
        if self.is_covered() {
            return;
        }
        let was_behind = self.is_comparison_behind();
        let run = self.session.run.branches.viewed().history().tip();
        let comparing = self.comparing.get_or_insert_with(|| Comparing {
            comparison: Comparison::new(run, options.settings),
            result: Ok(false),
        });
        comparing.comparison.set_settings(options.settings);
        let deadline = self.platform.clock_ms() + BLOCKING_MS;
        comparing.result = comparing.comparison.advance_while(run, |steps| {
            // The clock is read only once in so many steps.
            !(steps + 1).is_multiple_of(STEPS_PER_CLOCK_CHECK)
                || self.platform.clock_ms() < deadline
        });
        if was_behind && !self.is_advancing() {
            self.screen.schedule.request_full_refresh();
        }
    }

    /// Keeps the comparison at the end of the run. One that is far behind catches up in the frames.
    pub(super) fn follow_comparison(&mut self) {
        if !self.is_comparison_behind() || self.comparing.is_none() {
            self.advance_comparison();
        }
    }

    /// Builds Compare, if it is on screen.
    pub(super) fn compare_view(&self) -> Option<CompareView> {
        if self.is_covered() {
            return None;
        }
        let options = self.compare_options()?;
        let Comparing { comparison, result } = self.comparing.as_ref()?;
        let (reached, shown) = (comparison.now(), self.simulation().world().now());
        let content = match result {
            Err(error) => Content::Refused(sentence(&error.to_string())),
            Ok(_) if reached + LAG_MAX < shown => Content::Working(reached.as_ms() / shown.as_ms()),
            Ok(_) => {
                let width = self.compare_width().into();
                Content::Ready(Box::new(Compared::of(comparison, self.simulation(), width)))
            }
        };

        // The list of runs has the examples and the user's bank. Any other run needs an entry.
        let kind = &self.session.run.kind;
        let is_listed = options.example.is_some() || kind.is_from(Origin::OwnCopy);
        let other_run = (!is_listed).then(|| kind.name().unwrap_or("This run").to_owned());
        Some(CompareView {
            options,
            other_run,
            content,
            is_in_lesson: kind.lesson().is_some(),
            form: self.pay_form(),
        })
    }

    /// Builds the bank's payment form, without the replies, which are only Raft's.
    fn pay_form(&self) -> Option<PayForm> {
        let client = self.screen.state.paying?;
        let run = self.simulation();
        let diagram_state = DiagramState { paying: Some(client), ..DiagramState::default() };
        let diagram = ClusterDiagram::of(run, &diagram_state, &Emphasis::default(), None);
        let mut form = Controls::of(run, &diagram).form?;
        form.client.lines.clear();
        form.is_overlay = self.is_narrow();
        form.offer_servers(run.world());
        Some(form)
    }
}
