//! Routes each [`Command`] to the code that executes it.
//!
//! Commands fall into four groups: the view, playback, the run, and navigation. A group's function
//! executes its own commands, and returns any other for the next group. What is left at the end
//! needs a browser, and goes back to the driver.

use super::{Controller, Effect};
use crate::features::lesson::player::PlaybackRequest;
use crate::features::timeline::Speed;
use crate::features::workspace::axis::AxisCommand;
use crate::features::workspace::{Tab, WorkspaceCommand};
use crate::model::command::{Command, CompareCommand, SearchCommand};
use crate::model::selection::Panel;
use crate::model::strip::StripCommand;
use crate::model::tamper::TamperCommand;
use crate::platform::address::{CHANGE, GRADE, RACE, Tool};

/// The driver's next step after a command.
pub(crate) enum Sequel {
    /// Rebuild the page.
    Refresh,
    /// Rebuild only the workspace views that have a time axis.
    RefreshTimeViews,
    /// Dispatch these commands in order. Each of them has a sequel of its own.
    Commands(Vec<Command>),
    /// Execute this command, which needs a browser.
    ForBrowser(Command),
}

impl Controller {
    /// Executes a command, as far as that is possible without a browser.
    pub(crate) fn execute(&mut self, command: Command) -> Sequel {
        // First close whatever would hide the command's result. `Return` needs to know afterwards
        // whether that was the race, the tool that simulates a double-spend attack.
        let was_racing = matches!(self.navigation.tool, Some(Tool::Race(_)));
        if !keeps_notice(&command) {
            self.screen.notice = None;
        }
        self.prepare_for(&command);
        self.uncover_sheet(&command);
        self.uncover_cluster(&command);

        match command {
            Command::All(commands) => Sequel::Commands(commands),
            Command::Press(shortcut, server) => match self.command_for(shortcut, server) {
                Some(command) => Sequel::Commands(vec![command]),
                None => Sequel::Refresh,
            },
            Command::NextAttack => {
                self.begin_next_attack();
                Sequel::Commands(vec![Command::Play(true)])
            }
            // Panning sends many commands, and affects only the open views.
            Command::Dock(command @ WorkspaceCommand::Axis(AxisCommand::Show(_))) => {
                self.workspace_command(command);
                Sequel::RefreshTimeViews
            }
            Command::Return => {
                self.leave(was_racing);
                Sequel::Refresh
            }
            _ => self.route(command).map_or(Sequel::Refresh, Sequel::ForBrowser),
        }
    }

    /// Offers a command to each group. Returns it if none has executed it.
    fn route(&mut self, command: Command) -> Option<Command> {
        let command = self.view_command(command)?;
        let command = self.playback_command(command)?;
        let command = self.run_command(command)?;
        self.navigation_command(command)
    }

    /// Executes a command that changes what is selected, open or laid out.
    fn view_command(&mut self, command: Command) -> Option<Command> {
        let state = &mut self.screen.state;
        match command {
            // The driver has already turned the gesture into a selection or into actions.
            Command::Stage(_) => {}
            // Escape closes the Tamper panel as its own button does.
            Command::Select(None) if state.tampering.is_some() => self.tamper(TamperCommand::Close),
            Command::Select(selection) => self.select(selection),
            Command::Pay(client) => state.look.paying = client,
            Command::Pane(pane) => state.look.pane = pane,
            Command::Blocks(index) => state.blocks_to = index,
            Command::Why(question) => state.why = question,
            Command::Explain(is_shown) => state.is_explaining = is_shown,
            Command::Work(is_open) => {
                state.look.workspace = is_open;
                // These two panels would cover the workspace.
                state.look.panel.take_if(|panel| matches!(panel, Panel::Learn | Panel::Menu));
            }
            Command::SearchLog(query) => {
                state.dock.query = query;
                self.workspace_command(WorkspaceCommand::Open(Tab::Log));
            }
            Command::Dock(command) => self.workspace_command(command),
            Command::Strip(command) => self.strip_command(command),
            Command::HearPromise(event) => self.screen.narrator.dismiss(event),
            Command::CheckLie(step) => self.screen.narrator.checked = step,
            Command::CloseReceipt => self.screen.narrator.receipt = None,
            Command::Dismiss(index) => self.dismiss_banner(index),
            Command::OfferNewVersion => self.offer_new_version(),
            Command::Display(display) => self.set_display(display),
            Command::Print(is_printing) => self.screen.is_printing = is_printing,
            Command::Resized => self.measure_window(),
            _ => return Some(command),
        }
        None
    }

    /// Executes a command that moves through time, or changes how fast it passes.
    fn playback_command(&mut self, command: Command) -> Option<Command> {
        match command {
            Command::Play(true) => match self.resume_lesson() {
                PlaybackRequest::Stay => self.play(true),
                request => self.apply_request(request),
            },
            Command::Play(false) => self.play(false),
            Command::Step => self.step_to_next_event(),
            Command::Beat => self.play_to_next_event(),
            Command::Speed(index) => self.set_speed(Speed::fixed(index)),
            Command::SlowDown(is_on) => self.set_auto_speed(is_on),
            Command::Travel(travel) => self.travel(travel),
            Command::Jump(event) => {
                self.seek_to_event(event);
                self.effects.push_back(Effect::ScrollToCluster);
            }
            _ => return Some(command),
        }
        None
    }

    /// Executes a command that changes the run, or replaces it.
    fn run_command(&mut self, command: Command) -> Option<Command> {
        match command {
            Command::Act(action) => self.act(action),
            Command::Configure(config) => self.configure(*config),
            Command::Rejoin(server) => self.rejoin(server),
            Command::Tamper(command) => self.tamper(command),
            Command::PlayLogs(start) => self.play_logs(*start),
            Command::Abandon => self.cancel_loading(),
            Command::Reset { .. }
            | Command::ResetWith(_)
            | Command::Rules(_)
            | Command::Undo
            | Command::Adopt
            | Command::StartAnew
            | Command::KeepAgain
            | Command::Banks(_) => self.execute_in_session(&command),
            _ => return Some(command),
        }
        None
    }

    /// Executes a command of a panel, a tool, a lesson, Compare or *Find a failure*.
    fn navigation_command(&mut self, command: Command) -> Option<Command> {
        match command {
            Command::Show(Some(Panel::HandIn)) => self.open_hand_in(),
            Command::HandIn(command) => self.hand_in_command(command),
            Command::Show(panel) => {
                self.show_panel(panel);
                self.execute_in_session(&command);
            }
            Command::OwnRaft => self.show_tool(Some(Tool::LogViewer)),
            Command::Grade => self.show_tool(Some(Tool::Grade(GRADE.into()))),
            Command::Race(pairs) => self.show_tool(Some(Tool::Race(pairs.unwrap_or(RACE.into())))),
            Command::Change(script) => {
                self.show_tool(Some(Tool::Change(script.unwrap_or(CHANGE.into()))));
            }
            Command::Lab(exercise) => self.open_lab(exercise),
            Command::Learn => match self.screen.state.look.panel {
                Some(Panel::Learn) => self.screen.state.look.panel = None,
                _ => self.open_learn(),
            },
            Command::Lesson(name) => self.begin_lesson(name),
            Command::Scenario(text) => self.begin_scenario(&text, 0),
            Command::Story(command) => self.lesson_command(command),
            Command::ShowText => self.show_text(),
            Command::Compare(command) => self.compare_command(command),
            Command::Search(SearchCommand::Open(tab)) => self.open_search_tab(tab),
            Command::Search(SearchCommand::Watch) => self.watch_search_result(),
            Command::Search(SearchCommand::Close) => self.close_search(),
            _ => return Some(command),
        }
        None
    }
}

/// Whether a command leaves the last command's notice on screen. On a phone, showing a notice
/// resizes the diagram, so a resize must not clear it. A gesture in the diagram (`Stage`) has taken
/// effect before its command arrives, so any notice is about that gesture.
fn keeps_notice(command: &Command) -> bool {
    matches!(
        command,
        Command::Stage(_)
            | Command::Pane(_)
            | Command::Resized
            | Command::Compare(CompareCommand::Resize(_))
            | Command::Strip(StripCommand::Resize(..))
            | Command::Dock(WorkspaceCommand::Resize(..))
    )
}
