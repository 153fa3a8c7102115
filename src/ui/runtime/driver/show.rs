//! Builds the page's view models, and passes them to the root component.
//!
//! During playback each frame refreshes one part: see
//! [`render_schedule`](crate::ui::model::render_schedule). The other parts are shared with the
//! previous [`PageModel`], so their components only compare props.

use super::Inner;
use crate::base::Time;
use crate::sim::Config;
use crate::ui::features::branches::Contrast;
use crate::ui::features::diagram::controls::Controls;
use crate::ui::features::inspector::Inspector;
use crate::ui::features::learn::Learn;
use crate::ui::features::search;
use crate::ui::features::settings::ThisRun;
use crate::ui::features::share::print::Paper;
use crate::ui::features::share::{self, Share};
use crate::ui::features::sidebar::Voice;
use crate::ui::features::timeline::Clock;
use crate::ui::features::workspace::ViewModel;
use crate::ui::model::render_schedule::{Part, Work};
use crate::ui::model::selection::{Selection, Watch};
use crate::ui::platform::address::{Display, Tool};
use crate::ui::platform::screen_size::ScreenSize;
use std::rc::Rc;

/// All view models of the page: the input of the root component.
#[derive(Clone)]
pub struct Shown {
    /// Details of the selection, or the answer to a "Why?".
    pub inspector: Option<Rc<Inspector>>,
    /// The open views of the workspace.
    pub views: Vec<ViewModel>,
    /// The diagram's legend and payment form.
    pub controls: Rc<Controls>,
    pub clock: Rc<Clock>,
    /// The compared branch, and its differences.
    pub contrast: Option<Rc<Contrast>>,
    pub watch: Watch,
    pub playing: bool,
    /// The index of the chosen speed.
    pub speed: usize,
    /// The current speed and its reason, if automatic speed is on.
    pub pace: Option<Rc<str>>,
    /// The achieved speed as a multiple of real time, if it is below the chosen one.
    pub reached: Option<f64>,
    pub run: Rc<ThisRun>,
    /// The settings for the next reset.
    pub config: Rc<Config>,
    /// The sidebar's narration.
    pub voice: Rc<Voice>,
    /// A search for a failure, while the sidebar shows it.
    pub search: Option<Rc<search::View>>,
    /// The moment that is shown.
    pub time: Time,
    /// The text for screen readers.
    pub said: Rc<str>,
    /// The list of lessons, while it is open.
    pub learn: Option<Rc<Learn>>,
    /// A short response to the last command, such as an error.
    pub notice: Option<Rc<str>>,
    /// The Share panel, while it is open.
    pub share: Option<Rc<Share>>,
    /// The printout, during printing.
    pub paper: Option<Rc<Paper>>,
    /// The tool that is shown instead of the bank.
    pub tool: Option<Tool>,
    pub display: Display,
}

impl Shown {
    /// Whether this is the full page on a narrow screen.
    pub fn is_phone(&self) -> bool {
        self.watch.form == ScreenSize::Narrow && self.display == Display::Page
    }
}

impl Inner {
    /// Paints the diagram, and refreshes the part of the page that is due.
    pub(super) fn show_frame(&mut self, at: f64) {
        match self.screen.turn.take(at, self.session.scene.playing) {
            Work::Rest => self.paint(),
            Work::Head => self.refresh_head(),
            Work::Part(part) => {
                self.refresh_part(part);
                // Redrawing the servers costs as much as a view, so it waits for a free frame.
                match part {
                    Part::View(_) if self.screen.watch.look.workspace => self.paint_motion(),
                    _ => self.paint(),
                }
            }
            Work::All => self.refresh(),
        }
    }

    /// Rebuilds all view models.
    pub(super) fn refresh(&mut self) {
        self.screen.turn.all_is_made();
        self.follow_step_view();
        self.notice_what_happened();
        let (inspector, views) = (self.inspector(), self.views());
        let shown = self.with_head(inspector, views);
        self.put(shown);
    }

    /// Rebuilds everything except the inspector and the workspace views.
    fn refresh_head(&mut self) {
        let Some(shown) = self.screen.shown.clone() else { return self.refresh() };
        if self.follow_step_view() {
            return self.refresh();
        }
        self.notice_what_happened();
        let shown = self.with_head(shown.inspector.clone(), shown.views.clone());
        self.put(shown);
    }

    /// Rebuilds the inspector or one workspace view.
    fn refresh_part(&mut self, part: Part) {
        let Some(shown) = self.screen.shown.clone() else { return self.refresh() };
        let mut shown = (*shown).clone();
        match part {
            Part::View(place) => {
                let open = self.screen.watch.dock.open.shown();
                if let (Some(tab), Some(view)) = (open.get(place), shown.views.get_mut(place)) {
                    *view = ViewModel::of(*tab, &self.session.scene.branches, &self.screen.watch);
                }
            }
            Part::Inspector => shown.inspector = self.inspector(),
        }
        self.put(shown);
    }

    fn inspector(&self) -> Option<Rc<Inspector>> {
        let watch = &self.screen.watch;
        match (&watch.why, watch.look.selection) {
            // Return early: on a first visit this runs before the inspector's code is loaded.
            (None, None) => return None,
            (None, Some(Selection::Moment(time))) => {
                return Some(Rc::new(Inspector::of_moment(&self.session.scene.branches, time)));
            }
            _ => {}
        }
        let kept = |key: &str| self.kept(key);
        let inspector = Inspector::of(self.simulation(), watch, &kept)?;
        Some(Rc::new(inspector.allowed(|actions| self.allows(actions))))
    }

    fn learn(&self) -> Option<Learn> {
        self.is_learning().then(|| Learn {
            progress: self.stories.progress.clone(),
            problem: self.stories.problem.clone(),
            run_text: self.stories.run_text.clone(),
        })
    }

    /// Builds the view models of the open workspace views.
    fn views(&self) -> Vec<ViewModel> {
        let watch = &self.screen.watch;
        let open = if watch.look.workspace { watch.dock.open.shown() } else { Vec::new() };
        open.into_iter()
            .map(|tab| ViewModel::of(tab, &self.session.scene.branches, watch))
            .collect()
    }

    fn notice_what_happened(&mut self) {
        self.tell_reader_of_branch();
        self.listen();
    }

    /// Builds the page around the given inspector and workspace views.
    fn with_head(&mut self, inspector: Option<Rc<Inspector>>, views: Vec<ViewModel>) -> Shown {
        // Order matters: the narration sets the diagram's highlights, and the legend depends on the
        // diagram.
        let voice = self.voice();
        self.name_window(voice.rules_off);
        self.paint();
        let paper = self.screen.prints.then(|| {
            let inspector = inspector.as_deref().filter(|_| !voice.comes_first);
            let look = &self.screen.watch.look;
            let reader =
                self.session.scene.script.reader.as_ref().filter(|reader| !reader.is_away());
            // Unless Share says otherwise, answers are printed only once the lesson is finished.
            let options = self.sharing.as_ref().map(|sharing| &sharing.options);
            let chosen =
                options.filter(|it| it.form == share::Form::Paper).map(|it| it.has_answers);
            let lesson = reader.and_then(|reader| {
                Paper::of_lesson(reader.prepared(), chosen.unwrap_or(reader.is_done()))
            });
            let moment = || Paper::of(&self.session.scene.branches, look, &voice.says, inspector);
            Rc::new(lesson.unwrap_or_else(moment))
        });
        let mut controls = self.controls();
        if self.session.scene.script.reader.as_ref().is_some_and(|reader| reader.trial().is_some())
        {
            controls.form.iter_mut().for_each(|form| form.offer_servers(self.simulation().world()));
        }
        Shown {
            inspector,
            views,
            controls: Rc::new(controls),
            clock: Rc::new(
                self.with_search(Clock::of(&self.session.scene.branches, self.goes_to())),
            ),
            contrast: Contrast::of(&self.session.scene.branches).map(Rc::new),
            watch: self.screen.watch.clone(),
            playing: self.session.scene.playing,
            speed: self.session.scene.speed,
            pace: self.pace_in_words(),
            reached: self.session.scene.lag.shortfall().filter(|_| self.session.scene.playing),
            run: Rc::new(ThisRun {
                has_previous: self.session.has_previous(),
                is_unsaved: self.session.save_warning().is_some(),
                ..ThisRun::of(self.simulation().world(), self.session.undo_message())
            }),
            config: Rc::new(self.session.scene.config.clone()),
            share: self.shared(&voice.says),
            paper,
            voice,
            search: self.search_view(),
            time: self.simulation().world().now(),
            said: self.screen.said.clone(),
            learn: self.learn().map(Rc::new),
            notice: self.screen.notice.clone(),
            tool: self.navigation.tool.clone(),
            display: self.screen.display,
        }
    }

    /// Rebuilds only the open views that have a time axis.
    pub(super) fn pan(&mut self) {
        let Some(shown) = self.screen.shown.clone() else { return };
        let mut shown = (*shown).clone();
        let watch = &self.screen.watch;
        for (tab, view) in watch.dock.open.shown().into_iter().zip(&mut shown.views) {
            if tab.is_along_time() {
                *view = ViewModel::of(tab, &self.session.scene.branches, watch);
            }
        }
        self.put(shown);
    }

    /// Rebuilds only the parts that show the progress of loading, sealing or searching.
    pub(super) fn show_how_far(&mut self) {
        if let Some(shown) = self.screen.shown.clone() {
            let voice = self.voice();
            let share = self.shared(&voice.says);
            self.put(Shown { voice, share, search: self.search_view(), ..(*shown).clone() });
        }
    }

    fn put(&mut self, shown: Shown) {
        let shown = Rc::new(shown);
        self.screen.shown = Some(shown.clone());
        (self.screen.show)(shown);
    }
}
