//! Decides what the sidebar shows.

use super::{Controller, PageModel};
use crate::features::attacks::guide::GuidePage;
use crate::features::attacks::{Ending, Extent};
use crate::features::balances::ServerBalances;
use crate::features::banks::BankList;
use crate::features::branches::Comparison;
use crate::features::compare::CompareView;
use crate::features::hand_in::whose::WhoseWork;
use crate::features::inspector::Inspector;
use crate::features::narrator::Narration;
use crate::features::search;
use crate::features::settings::SettingsView;
use crate::features::sidebar::banner::Banner;
use crate::features::tamper::TamperPanel;
use crate::model::hand_in::HandInForm;
use crate::model::selection::{Panel, Selection};
use crate::platform::address::Display;
use std::rc::Rc;

/// The contents of the sidebar.
#[derive(Clone, Debug)]
pub(crate) enum Sidebar {
    Panel(OpenPanel),
    WhoseWork(Rc<WhoseWork>),
    /// The differences between two branches that are side by side.
    Branches(Rc<Comparison>),
    Tamper(Rc<TamperPanel>),
    Inspector {
        inspector: Rc<Inspector>,
        has_tracker: bool,
        balances: Option<ServerBalances>,
    },
    /// A message that is selected in a lesson or an alarm. Its fields do not fit into a card.
    Message(Rc<Inspector>),
    Compare(Rc<CompareView>),
    /// *Find a failure*.
    Search(Rc<search::View>),
    /// The explanation of *Next*'s step.
    Guide(Rc<GuidePage>),
    /// All results of *Next*'s sequence.
    Ending(Rc<Ending>),
    /// The page's [`Narration`].
    Narration,
}

/// A [`Panel`] with its contents.
#[derive(Clone, Debug)]
pub(crate) enum OpenPanel {
    Banks(Rc<BankList>),
    Settings(Rc<SettingsView>),
    HandIn(Rc<HandInForm>),
    Share,
    Menu,
    Keys,
    Help,
    About,
    Glossary,
}

impl Controller {
    /// Sets a page's sidebar, and the decisions and as much of *Your attacks* as fit into it.
    pub(crate) fn fill_sidebar(&self, page: &mut PageModel) {
        page.sidebar = self.sidebar(page);
        if matches!((&page.sidebar, &*page.narration), (Sidebar::Narration, Narration::Bank(_))) {
            page.decisions = Some(Rc::new(self.decision_list()));
        }
        let extent = match (&page.sidebar, &*page.narration) {
            (Sidebar::Narration, Narration::Bank(_) | Narration::Alarm(_))
            | (Sidebar::Guide(_), _) => Some(Extent::CountOnly),
            // The check has a Next of its own.
            (Sidebar::Narration, Narration::SignatureCheck(_)) => None,
            _ if page.sandbox_line().is_some() => Some(Extent::CountOnly),
            (Sidebar::Inspector { .. }, _) => {
                self.screen.has_attacked_selection.then_some(Extent::NewestRow)
            }
            _ => None,
        };
        page.attacks = extent.and_then(|extent| self.attacks_panel(extent));
        page.slide = (page.display == Display::Lecture).then(|| Rc::new(self.slide(page)));
    }

    /// Returns the first contents that apply. The order of the checks is their precedence.
    fn sidebar(&self, page: &PageModel) -> Sidebar {
        let (state, narration) = (&self.screen.state, &*page.narration);
        let question = self.whose_work().map(|question| Sidebar::WhoseWork(Rc::new(question)));
        if let Some(panel) = self.panel_contents() {
            return question.unwrap_or(Sidebar::Panel(panel));
        }

        if self.backup_question().is_some() {
            return Sidebar::Narration;
        }

        if let Some(guide) = self.shown_guide() {
            return Sidebar::Guide(Rc::new(guide));
        }

        // Next comes what the visitor has selected, unless the narration matters more.
        match page.details.inspector.clone() {
            Some(inspector) if !narration.outranks_inspector() => {
                let is_request = matches!(state.selection, Some(Selection::Request(_)));
                let balances = inspector
                    .server()
                    .and_then(|server| ServerBalances::of(self.simulation(), server));
                return Sidebar::Inspector {
                    inspector,
                    balances,
                    has_tracker: is_request && state.why.is_none(),
                };
            }
            Some(inspector) if inspector.needs_sidebar() => return Sidebar::Message(inspector),
            None if !matches!(narration, Narration::Alarm(_) | Narration::SignatureCheck(_))
                && let Some(panel) = self.tamper_panel() =>
            {
                return Sidebar::Tamper(Rc::new(panel));
            }
            _ => {}
        }

        // Two branches, Compare and the search describe the run in their own words. They wait while
        // the narration answers a file or a link.
        let is_refused = self.session.run.sticky_banners.iter().any(Banner::is_refusal);
        if is_refused
            || self.loading_progress().is_some()
            || matches!(narration, Narration::Receipt(_))
        {
            return Sidebar::Narration;
        }
        if let Some(comparison) = &page.comparison {
            return Sidebar::Branches(comparison.clone());
        }
        if let Some(view) = page.compare.as_ref().filter(|view| !view.is_in_lesson) {
            return Sidebar::Compare(view.clone());
        }
        if let Some(view) = self.search_view() {
            return Sidebar::Search(view);
        }
        match (narration, self.ending()) {
            (Narration::Bank(_), Some(ending)) => Sidebar::Ending(Rc::new(ending)),
            (Narration::Lesson(_), _) => question.unwrap_or(Sidebar::Narration),
            _ => Sidebar::Narration,
        }
    }

    fn panel_contents(&self) -> Option<OpenPanel> {
        Some(match self.screen.state.panel? {
            Panel::Banks => OpenPanel::Banks(Rc::new(self.bank_list())),
            Panel::Settings | Panel::Members | Panel::Network | Panel::Timing | Panel::Rules => {
                OpenPanel::Settings(Rc::new(self.settings_view()?))
            }
            Panel::HandIn => OpenPanel::HandIn(self.screen.state.hand_in.clone()?),
            Panel::Share => OpenPanel::Share,
            Panel::Keys => OpenPanel::Keys,
            Panel::Help => OpenPanel::Help,
            Panel::About => OpenPanel::About,
            Panel::Glossary => OpenPanel::Glossary,
            Panel::Menu if self.is_narrow() => OpenPanel::Menu,
            // Elsewhere the menu lies over the page. Learn fills it.
            Panel::Menu | Panel::Learn => return None,
        })
    }

    fn bank_list(&self) -> BankList {
        let shows_own = self.session.run.kind.is_own() && self.branches().is_viewing_live();
        let list =
            BankList::of(self.session.listing(), shows_own, self.platform.unix_seconds() * 1000);
        let list = BankList { can_change: self.session.can_save(), ..list };
        if self.platform.is_storage_persistent() { list } else { list.warning_of_eviction() }
    }
}
