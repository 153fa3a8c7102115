//! Dispatches each [`Command`] to its handler, and applies the user's actions to the simulation.

use super::{Inner, Runtime, course, open_run, storage};
use crate::base::{ServerId, Time};
use crate::sim::history::Moment;
use crate::sim::{Action, ActionKind, Config, Run};
use crate::trace::EventId;
use crate::ui::features::inspector::rejoin;
use crate::ui::features::sidebar::reader::Course;
use crate::ui::features::timeline::branch_name;
use crate::ui::features::timeline::interest::Pace;
use crate::ui::features::workspace::axis::AxisCommand;
use crate::ui::features::workspace::{Ask, Tab};
use crate::ui::model::command::Command;
use crate::ui::model::selection::{Panel, Selection};
use crate::ui::platform::address::Tool;
use crate::ui::platform::{browser, crash_journal};
use crate::ui::runtime::session::{Session, Undo};
use crate::ui::text::words::sentence;

/// The limit on simulation steps without an event that one Step command skips.
const QUIET_STEPS_MAX: u32 = 100_000;

const FORBIDDEN: &str = "That is switched off in this challenge.";

impl Inner {
    pub(super) fn carry_out(&mut self, command: Command, runtime: &Runtime) {
        if let Command::Stage(ask) = command
            && !self.ask_stage(ask)
        {
            return self.paint();
        }
        // On a phone, showing a notice resizes the diagram, so a resize must not clear it.
        if !matches!(command, Command::Pane(_) | Command::Resized | Command::Dock(Ask::Resize(..)))
        {
            self.screen.notice = None;
        }
        self.prepare_for(&command);
        match command {
            // Handled above.
            Command::Stage(_) => {}
            Command::Act(action) => self.act(action),
            Command::Press(deed, server) => {
                if let Some(command) = self.meaning(deed, server) {
                    return self.carry_out(command, runtime);
                }
            }
            Command::Play(true) => match self.go_on() {
                Course::Stay => self.play(true),
                course => self.take(course),
            },
            Command::Play(false) => self.play(false),
            Command::Step => {
                let _ = self.go_on();
                self.play(false);
                let seen = self.simulation().trace().last_id();
                // Skip wake-ups that produce no event.
                let goes_on = |it: &Self| it.simulation().trace().last_id() == seen;
                let mut patience = QUIET_STEPS_MAX;
                while patience > 0 && self.step_by(Time(u64::MAX)) && goes_on(self) {
                    patience -= 1;
                }
                crash_journal::note(self.tip());
                self.let_other_follow();
            }
            Command::Beat => self.beat(),
            Command::Travel(travel) => self.travel(travel),
            Command::Speed(speed) => {
                self.session.scene.speed = speed;
                self.session.scene.script.own_speed = true;
            }
            Command::SlowDown(slows) => self.session.scene.slows = slows.then(Pace::default),
            Command::Reset { seed } => self.reset(seed),
            Command::Search(command) => self.search_command(command, runtime),
            Command::Undo => self.undo(),
            Command::HearPromise(event) => self.screen.teller.hear(event),
            Command::CheckLie(step) => self.screen.teller.checked = step,
            Command::Configure(config) => self.configure(*config),
            Command::Rejoin(server) => self.rejoin(server),
            Command::Select(selection) => self.select(selection),
            Command::Show(panel) => {
                // Pause, so that the link opens at the moment the user sees.
                if panel == Some(Panel::Share) {
                    self.play(false);
                }
                self.show_panel(panel);
            }
            Command::Pay(client) => self.screen.watch.look.paying = client,
            Command::OwnRaft => self.show_tool(Some(Tool::OwnRaft)),
            Command::Lab(exercise) => self.open_lab(exercise),
            Command::PlayLogs(logs, candidate) => self.play_logs(&logs, candidate),
            Command::Work(open) => {
                let look = &mut self.screen.watch.look;
                look.workspace = open;
                look.panel =
                    look.panel.filter(|panel| !matches!(panel, Panel::Learn | Panel::Menu));
            }
            Command::SearchLog(query) => {
                self.screen.watch.dock.query = query;
                self.ask_dock(Ask::Open(Tab::Log));
            }
            Command::ChooseFile => {
                let runtime = runtime.clone();
                browser::choose_file(move |bytes| runtime.open_file(&bytes));
            }
            Command::Rules(rules) => {
                let run = self.tip().to_run();
                let run = Run { config: Config { rules, ..run.config }, ..run };
                open_run::open(runtime, Ok(run), open_run::Keep::WithOtherRules, |_| {});
            }
            Command::Pane(pane) => self.screen.watch.look.pane = pane,
            Command::Blocks(height) => self.screen.watch.blocks_to = height,
            // Panning sends many commands, and affects only the open views.
            Command::Dock(ask @ Ask::Axis(AxisCommand::Show(_))) => {
                self.ask_dock(ask);
                return self.pan();
            }
            Command::Dock(ask) => self.ask_dock(ask),
            Command::Tamper(command) => self.tamper(command),
            Command::Jump(event) => {
                self.look_at_event(event);
                browser::reveal("cluster");
            }
            Command::Why(question) => self.screen.watch.why = question,
            Command::Download(what) => self.download(&what, runtime),
            Command::EditShare(edit) => self.edit_share(edit, runtime),
            Command::CopyShared => self.copy_shared(runtime),
            Command::SendLink => self.send_link(),
            Command::Abandon => self.abandon(),
            Command::Display(display) => self.show_as(display),
            Command::Import(text) => self.import(&text, runtime),
            Command::CloseReceipt => self.screen.teller.receipt = None,
            Command::Learn => match self.screen.watch.look.panel {
                Some(Panel::Learn) => self.screen.watch.look.panel = None,
                _ => self.open_learn(),
            },
            Command::Lesson(name) => self.begin_lesson(name, runtime),
            Command::Scenario(text) => self.begin_scenario(&text, 0),
            Command::Story(wish) => self.wish(wish),
            Command::ShowText => self.show_text(),
            Command::StartAnew => self.replace_unreadable(),
            Command::Reload => browser::reload(),
            Command::KeepAgain => self.change_storage(Session::save_again),
            Command::SaveOverCurrent => self.change_storage(Session::save_over_current),
            Command::RestorePrevious => self.restore_previous(),
            Command::DeletePrevious => self.change_storage(Session::delete_previous),
            Command::ExplainUnsaved => self.explain_unsaved(),
            Command::OfferNewVersion => self.offer_new_version(),
            Command::Leave => return self.leave(),
            Command::LoadNewVersion => browser::tell(browser::LOAD_NEW_VERSION),
            Command::Dismiss(place) => {
                let is_refusal = self.session.dismiss(place).is_some_and(|it| it.is_refusal());
                // Until its error is dismissed, the link stays in the address, so a newer page can
                // retry it.
                if is_refusal && self.session.scene.guest.is_none() {
                    self.forget_link();
                }
            }
            Command::Return => self.go_home(),
            Command::Adopt => self.session.adopt_guest(),
            Command::AddressChanged => self.address_changed(runtime),
            Command::Print(prints) => self.screen.prints = prints,
            Command::Resized => {
                self.screen.watch.form = browser::form(self.screen.display);
                self.screen.watch.dock.open.room = browser::room_for_views();
            }
        }
        self.let_link_follow(runtime);
        self.screen.owes_paint = true;
        self.refresh();
    }

    pub(super) fn open_learn(&mut self) {
        self.screen.watch.look.panel = Some(Panel::Learn);
        (self.stories.problem, self.stories.run_text) = (None, None);
        course::expect_lessons();
    }

    /// Sets the page-wide selection, and closes whatever would hide the inspector.
    pub(super) fn select(&mut self, selection: Option<Selection>) {
        if let Some(Selection::Block(_, height)) = selection {
            self.keep_in_sight(height);
        }
        let look = &mut self.screen.watch.look;
        (look.selection, look.panel) = (selection, None);
        if let Some(Selection::Client(_) | Selection::Request(_)) = selection {
            look.paying = None;
        }
        self.screen.watch.why = None;
        match selection {
            Some(Selection::Server(_)) => self.screen.watch.blocks_to = None,
            Some(Selection::Request(id)) => self.screen.watch.dock.follow.request = Some(id),
            // Follow the block's first payment.
            Some(Selection::Block(server, height)) => {
                let server = self.simulation().world().server(server);
                let block = server.and_then(|server| server.block_at(height));
                let payment = block.and_then(|block| block.body().transactions.first());
                let request = payment.map(|payment| payment.id);
                self.screen.watch.dock.follow.request = request;
            }
            _ => {}
        }
    }

    pub(super) fn act(&mut self, action: Action) {
        if let Err(error) = self.try_act(action) {
            self.screen.notice = Some(error.into());
        }
    }

    pub(super) fn try_act(&mut self, action: Action) -> Result<(), String> {
        if self.session.is_stale() {
            return Err("Nothing was done: your bank is open in another tab.".to_owned());
        }
        if matches!(action.kind(), ActionKind::Submit { .. } | ActionKind::Load { .. })
            && self.is_saved()
        {
            storage::request_persistence();
        }
        if !self.allows(std::slice::from_ref(&action)) {
            return Err(FORBIDDEN.to_owned());
        }
        self.session.scene.seeking = None;
        let in_script = self.is_in_script();
        crash_journal::attempt(self.simulation(), &action);
        let is_switch = matches!(action.kind(), ActionKind::Load { .. } | ActionKind::Chaos { .. });
        let name = branch_name(&action, self.simulation().world().now());
        let unrepaired = action.repaired().map(|_| Box::new(self.simulation().clone()));
        let done = self.session.scene.branches.act(action, &mut self.session.scene.mirror);
        if let (Some(before), Ok(_)) = (unrepaired, &done) {
            self.session.undo =
                Some(Undo::Repaired(self.session.scene.branches.viewed().id(), before));
        }
        match &done {
            Ok(Some(branch)) => self.begin_branch(*branch, &name),
            // Only an action at the script's own position ends it, not one in the past or another
            // branch.
            Ok(None) if in_script => self.take_over(),
            Ok(None) | Err(_) => {}
        }
        crash_journal::note(self.tip());
        self.grade();
        if is_switch {
            let kept = self.session.save_settings();
            self.settle(kept);
        }
        done.map(|_| ()).map_err(|error| sentence(&error.to_string()))
    }

    pub fn act_for_script(&mut self, action: Action) -> Result<(), String> {
        let done = self.try_act(action);
        self.refresh();
        self.screen.owes_paint = true;
        done
    }

    pub(super) fn play(&mut self, playing: bool) {
        self.session.scene.playing = playing;
        self.session.scene.script.rushes_to = None;
        self.session.scene.beat_from = None;
        // The first frame after a pause counts for no time.
        self.last_frame = None;
        if !playing {
            self.frame = None;
        }
    }

    fn configure(&mut self, config: Config) {
        if config.network != *self.simulation().world().channel().settings() {
            self.act(Action::Network { settings: config.network });
        }
        self.session.scene.config = config;
    }

    fn rejoin(&mut self, server: ServerId) {
        let mends = rejoin(self.simulation().world(), server);
        if !self.allows(&mends) {
            return self.screen.notice = Some(FORBIDDEN.into());
        }
        for mend in mends {
            self.act(mend);
        }
    }

    /// Seeks to an event, and highlights it in the diagram and the event log.
    pub(super) fn look_at_event(&mut self, event: u64) {
        self.screen.watch.jumped = Some(event);
        self.start_seek(Moment::Event(EventId(event)));
    }
}
