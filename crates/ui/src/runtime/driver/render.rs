//! Builds the page's view models, and passes them to the root component.
//!
//! During playback each frame refreshes one part: see
//! [`render_schedule`](crate::model::render_schedule). The other parts are shared with the
//! previous [`PageModel`], so their components only compare props.

use super::Driver;
use crate::features::attacks;
use crate::features::banks::{BankList, SaveStatus};
use crate::features::branches::Comparison;
use crate::features::chain_strip::Strip;
use crate::features::compare::CompareView;
use crate::features::diagram::controls::Controls;
use crate::features::inspector::Inspector;
use crate::features::learn::Learn;
use crate::features::race::branches::RaceView;
use crate::features::search;
use crate::features::settings::{SettingsSummary, SettingsView};
use crate::features::share::print::Printout;
use crate::features::share::{self, Share, window_title};
use crate::features::sidebar::Narration;
use crate::features::sidebar_content::Content;
use crate::features::tamper::TamperPanel;
use crate::features::timeline::TimelineBar;
use crate::features::timeline::clock_note::ClockNote;
use crate::features::timeline::component::Playback;
use crate::features::tracker::Tracker;
use crate::features::workspace::ViewModel;
use crate::model::render_schedule::{Activity, Part, Refresh};
use crate::model::selection::UiState;
use crate::platform::address::{Display, Tool};
use crate::platform::browser;
use crate::runtime::controller::Drawn;
use raftbank_bank::base::{Rules, Time};
use std::rc::Rc;

/// The interval between refreshes while the engine runs as fast as it can.
const TOP_SPEED_REFRESH_MS: f64 = 250.0;

/// The same during `raftbank.run`, whose caller only waits for the end.
const SCRIPT_REFRESH_MS: f64 = 1000.0;

/// All view models of the page: the input of the root component.
#[derive(Clone)]
pub(crate) struct PageModel {
    /// Details of the selection, or the answer to a "Why?".
    pub inspector: Option<Rc<Inspector>>,
    /// The open views of the workspace.
    pub views: Vec<ViewModel>,
    /// The client cards and the other controls over the diagram.
    pub controls: Rc<Controls>,
    /// The blockchain strip, unless it is hidden.
    pub strip: Option<Rc<Strip>>,
    /// The Tamper panel, while it is open.
    pub tamper: Option<Rc<TamperPanel>>,
    pub timeline: Rc<TimelineBar>,
    /// The branch of the run that is shown beside the viewed one, and its differences.
    pub comparison: Option<Rc<Comparison>>,
    /// Compare, which puts Bitcoin's rule beside Raft, while it is shown.
    pub compare: Option<Rc<CompareView>>,
    /// The race, a simulated double-spend attack, while a lesson's step shows it.
    pub race: Option<Rc<RaceView>>,
    /// The width of the picture in Compare and the race, in pixels.
    pub compare_width: u32,
    /// Whether the sidebar has a message that even Compare must not hide.
    pub has_message: bool,
    pub state: UiState,
    pub playback: Playback,
    /// The reason to point out that the clock stands still, if there is one.
    pub(crate) clock_note: Option<ClockNote>,
    /// Whether what is shown is saved.
    pub status: SaveStatus,
    /// The list of banks, while it is open.
    pub banks: Option<Rc<BankList>>,
    pub settings: Rc<SettingsSummary>,
    /// Settings, while it is open.
    pub settings_view: Option<Rc<SettingsView>>,
    /// The sidebar's narration.
    pub narration: Rc<Narration>,
    /// The number of servers.
    pub servers: usize,
    pub tracker: Rc<Tracker>,
    /// *Your attacks*, while the sidebar shows it.
    pub(crate) attacks: Option<Rc<attacks::Panel>>,
    pub(crate) ending: Option<Rc<attacks::Ending>>,
    /// The title of the unsaved bank in which an attack is shown.
    pub(crate) sandbox: Option<Rc<str>>,
    /// A search for a failure, while the sidebar shows it.
    pub search: Option<Rc<search::View>>,
    /// The moment that is shown.
    pub time: Time,
    /// The text for screen readers.
    pub announcement: Rc<str>,
    /// The list of lessons, while it is open.
    pub learn: Option<Rc<Learn>>,
    /// A short response to the last command, such as an error.
    pub notice: Option<Rc<str>>,
    /// The Share panel, while it is open.
    pub share: Option<Rc<Share>>,
    /// The printout, during printing.
    pub printout: Option<Rc<Printout>>,
    /// The tool that is shown instead of the bank.
    pub tool: Option<Tool>,
    pub display: Display,
    /// Whether this is the full page on a narrow screen.
    pub is_phone: bool,
}

impl PageModel {
    /// Whether the sidebar offers Play for something that waits. A challenge has its own button.
    pub(crate) fn offers_play(&self) -> bool {
        matches!(self.clock_note, Some(ClockNote::Waits(_))) && !self.narration.asks_for_play
    }
}

impl Driver {
    /// Paints the diagram, and refreshes the part of the page that is due.
    pub(super) fn show_frame(&mut self, at: f64) {
        let last_event = self.controller.simulation().trace().last_id();
        let is_calm = self.controller.is_calm();
        // Events are announced at the start of each round of refreshing, so these are the ones
        // since.
        let events = last_event.0.saturating_sub(self.controller.screen.announced_up_to.0);
        let activity = if is_calm { Activity::Calm } else { Activity::Events(events) };
        let is_advancing = self.controller.is_advancing();
        match self.controller.screen.schedule.take_after(activity, at, is_advancing) {
            // In a calm bank, only an event changes the servers.
            Refresh::Rest if is_calm && is_advancing && last_event == self.painted_up_to => {
                self.paint_motion();
            }
            Refresh::Rest => self.paint(),
            Refresh::Head => self.refresh_head(),
            Refresh::Part(part) => {
                self.refresh_part(part);
                // Redrawing the servers costs as much as a part, so it waits for a free frame.
                if self.controller.screen.state.look.workspace || part == Part::Inspector {
                    self.paint_motion();
                } else {
                    self.paint();
                }
            }
            Refresh::All => self.refresh(),
        }
    }

    /// Refreshes the page now and then, while the engine runs as fast as it can. Everything changes
    /// from one such frame to the next, so drawing each would take a third of the time.
    pub(super) fn show_progress(&mut self) {
        let is_scripted = self.controller.lessons.scripted_runs > 0;
        let interval = if is_scripted { SCRIPT_REFRESH_MS } else { TOP_SPEED_REFRESH_MS };
        if browser::clock_ms() - self.refreshed_ms >= interval {
            self.refresh();
        }
    }

    /// Refreshes the page, and paints the diagram again once Yew has rendered it.
    pub(crate) fn redraw(&mut self) {
        self.controller.screen.needs_paint = true;
        self.refresh();
    }

    /// Rebuilds all view models.
    pub(super) fn refresh(&mut self) {
        self.refreshed_ms = browser::clock_ms();
        self.controller.screen.schedule.record_full_refresh();
        self.follow_lesson();
        self.controller.process_events();
        let (narration, views) = self.controller.narration_and_views();
        let shown = self.build_page(narration, self.controller.inspector(), views);
        self.publish(PageModel { strip: self.controller.strip().map(Rc::new), ..shown });
    }

    /// Rebuilds everything except the inspector, the blockchain strip and the workspace views.
    fn refresh_head(&mut self) {
        let Some(shown) = self.shown.clone() else { return self.refresh() };
        if self.follow_lesson() {
            return self.refresh();
        }
        self.controller.process_events();
        let narration = self.controller.narration();
        // The views must not keep the highlights of the step before.
        if narration.lit != shown.narration.lit {
            return self.refresh();
        }
        let shown = self.build_page(narration, shown.inspector.clone(), shown.views.clone());
        self.publish(shown);
    }

    /// Rebuilds the inspector and the blockchain strip, or one workspace view.
    fn refresh_part(&mut self, part: Part) {
        let Some(mut shown) = self.shown.as_deref().cloned() else { return self.refresh() };
        match part {
            Part::View(index) => {
                let state = &self.controller.screen.state;
                let open = state.dock.open.shown();
                let Some((tab, view)) = open.get(index).zip(shown.views.get_mut(index)) else {
                    return;
                };
                *view = ViewModel::of(*tab, self.controller.branches(), state);
            }
            Part::Inspector => {
                shown.inspector = self.controller.inspector();
                shown.strip = self.controller.strip().map(Rc::new);
            }
        }
        self.publish(shown);
    }

    /// Builds the page around the given parts, and the strip that is shown.
    fn build_page(
        &mut self,
        narration: Rc<Narration>,
        inspector: Option<Rc<Inspector>>,
        views: Vec<ViewModel>,
    ) -> PageModel {
        // The cards depend on the diagram, so it is painted first.
        self.update_title(narration.rules_off);
        self.paint();
        let controls = Rc::new(self.controls());
        let share = self.share_view(&narration.says);

        // Share decides whether a printout has the answers, if it is set up for paper.
        let options = self.sharing.as_ref().map(|sharing| &sharing.options);
        let paper = options.filter(|options| options.form == share::Form::Paper);
        let has_answers = paper.map(|options| options.has_answers);
        let banks = self.bank_list().map(Rc::new);
        let playback = self.playback();
        let controller = &mut self.controller;
        let print = || Rc::new(controller.printout(&narration, inspector.as_deref(), has_answers));
        let printout = controller.screen.is_printing.then(print);
        let undo_message = controller.session.undo_message();
        let tamper = controller.tamper_panel().map(Rc::new);
        let content = Content::of(&narration, inspector.as_ref(), tamper.as_deref());
        let attacks = controller.attacks_panel(&narration, content);
        PageModel {
            inspector,
            views,
            controls,
            strip: controller.screen.drawn.strip.clone(),
            tamper,
            timeline: Rc::new(controller.timeline()),
            comparison: Comparison::of(controller.branches()).map(Rc::new),
            compare: controller.compare_view().map(Rc::new),
            race: controller.race_view().map(Rc::new),
            compare_width: controller.compare_width(),
            has_message: !controller.session.run.sticky_banners.is_empty()
                || controller.loading_progress().is_some(),
            state: controller.screen.state.clone(),
            playback,
            clock_note: controller.clock_note(),
            status: controller.session.status(),
            banks,
            settings: Rc::new(SettingsSummary::of(controller.simulation().world(), undo_message)),
            settings_view: controller.settings_view().map(Rc::new),
            share,
            printout,
            servers: controller.simulation().world().nodes().count(),
            tracker: controller.screen.follower.tracker(&controller.session.run.branches),
            attacks,
            ending: controller.ending().filter(|_| narration.has_tracker).map(Rc::new),
            sandbox: controller.sandbox_title().map(Into::into),
            narration,
            search: controller.search_view(),
            time: controller.simulation().world().now(),
            announcement: controller.screen.announcement.clone(),
            learn: controller.learn().map(Rc::new),
            notice: controller.screen.notice.clone(),
            tool: controller.navigation.tool.clone(),
            display: controller.screen.display,
            is_phone: controller.is_phone(),
        }
    }

    /// Describes playback for the timeline.
    fn playback(&self) -> Playback {
        let run = &self.controller.session.run;
        Playback {
            playing: self.controller.is_playing(),
            reached: if self.controller.is_advancing() { run.lag.shortfall() } else { None },
            speed: run.speed,
        }
    }

    /// Sets the window title from the run's name and the rules that are switched off.
    fn update_title(&mut self, rules_off: usize) {
        let name = self.controller.session.run.kind.name();
        let title = match self.controller.navigation.tool {
            Some(Tool::Lab(_)) => window_title(Some("Log lab"), Rules::ALL_ON),
            Some(Tool::Change(_)) => window_title(Some("Change Raft"), Rules::ALL_ON),
            Some(Tool::Grade(_)) => window_title(Some("Grade homework"), Rules::ALL_ON),
            Some(Tool::Race(_)) => window_title(Some("The race"), Rules::ALL_ON),
            _ if rules_off == 0 => window_title(name, Rules::ALL_ON),
            _ => window_title(name, self.controller.simulation().world().config().rules),
        };
        if title != self.title {
            browser::set_title(&title);
            self.title = title;
        }
    }

    /// Applies the layout that a lesson's step asks for. Returns whether the workspace may have
    /// changed.
    fn follow_lesson(&mut self) -> bool {
        // A phone's stylesheet depends on this attribute.
        let phase = self.controller.lesson_phase();
        if std::mem::replace(&mut self.lesson_phase, phase) != phase {
            browser::set_root_attribute("data-lesson", phase);
        }
        self.controller.follow_step_view()
    }

    /// Rebuilds only the open views that have a time axis.
    pub(super) fn refresh_time_views(&mut self) {
        let Some(mut shown) = self.shown.as_deref().cloned() else { return };
        let state = &self.controller.screen.state;
        for (tab, view) in state.dock.open.shown().into_iter().zip(&mut shown.views) {
            if tab.is_along_time() {
                *view = ViewModel::of(tab, self.controller.branches(), state);
            }
        }
        self.publish(shown);
    }

    /// Rebuilds only the parts that show the progress of loading, searching, or computing a run's
    /// checksum.
    pub(super) fn refresh_progress(&mut self) {
        let Some(mut shown) = self.shown.as_deref().cloned() else { return };
        shown.narration = self.controller.narration();
        shown.share = self.share_view(&shown.narration.says);
        shown.search = self.controller.search_view();
        self.publish(shown);
    }

    fn publish(&mut self, shown: PageModel) {
        self.controller.screen.drawn = Drawn {
            strip: shown.strip.clone(),
            views: shown.views.clone(),
            narration: Some(shown.narration.clone()),
        };
        let shown = Rc::new(shown);
        self.shown = Some(shown.clone());
        (self.render)(shown);
    }
}
