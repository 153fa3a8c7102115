//! Back and Forward: one history entry for the bank, Learn, each lesson or run, and each tool.
//!
//! Commands know nothing of the history. After each change the driver reports the [`Place`] that is
//! shown, and a new place gets a new entry. Back and Forward change the address, and the session
//! follows it. The entry of an imported run names it by its [`RunId`], so it leads back to that very
//! run, whether that is still open or `kept`.

use super::kept::KeptRun;
use super::{Session, Undo};
use crate::features::compare::CompareOptions;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::RunId;
use crate::platform::address::{self, COMPARE, Destination, Display, LinkTarget, Tool};
use raftbank_input::Fragment;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct Navigation {
    /// The place that the current entry stands for.
    place: Place,
    /// The imported run that was shown there.
    shown: Option<RunId>,
    /// The run that the current entry names. It differs from the shown one while it loads.
    entry: Option<RunId>,
    /// The runs that Back or Forward have left. The next new entry may discard theirs.
    passed: Vec<RunId>,
    /// Whether the address's run is loading. That run needs no new entry.
    is_following: bool,
    /// The only load that may still show its result.
    load: LoadTicket,
}

/// A part of the page that has a history entry.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Place {
    #[default]
    Bank,
    Learn,
    /// A lesson or a run, by its name.
    Imported(Option<Rc<str>>),
    Compare(CompareOptions),
    Tool(Tool),
}

/// The identifier of one attempt to load a lesson or a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct LoadTicket(u64);

/// The work that is left to the driver after the address has changed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Route {
    /// Nothing: the session already shows the right run.
    Run,
    Learn,
    Tool(Tool),
    /// Load the lesson or the run in the address.
    Load,
    /// Open the kept run that the entry names.
    Kept(RunId),
    /// Open the comparison in the address.
    Compare,
    /// Remove the imported run from the address. It had no link, and is gone.
    Expired,
}

/// A change to the browser's history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Visit {
    pub address: String,
    /// Whether it replaces the current entry. Otherwise it adds one.
    pub replaces: bool,
    pub run: Option<RunId>,
}

impl Session {
    /// Cancels whatever is loading, and returns the ticket for the next load.
    pub(crate) fn begin_load(&mut self) -> LoadTicket {
        self.navigation.load.0 += 1;
        self.navigation.load
    }

    /// Returns the ticket of the load that began last.
    pub(crate) fn load_ticket(&self) -> LoadTicket {
        self.navigation.load
    }

    /// Returns whether a load may still show its result.
    pub(crate) fn is_wanted(&self, ticket: LoadTicket) -> bool {
        ticket == self.navigation.load
    }

    /// Records that a command requested the next imported run, so that it gets an entry of its own.
    pub(crate) fn expect_import(&mut self) {
        self.navigation.is_following = false;
    }

    /// Follows the address with which the page was loaded, and the run that its entry names.
    pub(crate) fn start_at(&mut self, address: &str, entry: Option<RunId>) -> Route {
        let route = self.follow_address(address, entry);
        self.kept.unloaded_branch(route == Route::Run).map_or(route, Route::Kept)
    }

    /// Follows Back, Forward or a new address, and cancels whatever is loading. `entry` is the id in
    /// an entry that the page has shown before. A link that was just opened has none.
    pub(crate) fn follow_address(&mut self, address: &str, entry: Option<RunId>) -> Route {
        self.begin_load();
        let left = self.run.id.filter(|_| !self.run.kind.is_own());
        let destination = Destination::of(address);
        let is_new_link = entry.is_none() && destination != Destination::Bank;
        let entry = entry
            .filter(|_| matches!(destination, Destination::Imported | Destination::Compare(_)));
        let route = match destination {
            Destination::Bank => {
                self.close_imported();
                Route::Run
            }
            Destination::Learn => Route::Learn,
            Destination::Tool(tool) => Route::Tool(tool),
            _ if entry.is_some_and(|id| self.resume_imported(id)) => {
                self.run.kind.follow_address(address);
                Route::Run
            }
            _ if let Some(kept) = entry.and_then(|id| self.kept.get(id)) => Route::Kept(kept.id),
            Destination::Compare(_) => Route::Compare,
            Destination::Imported if LinkTarget::of(address).is_none() => {
                self.close_imported();
                Route::Expired
            }
            Destination::Imported => Route::Load,
        };
        if is_new_link {
            self.offer_passed_runs();
        } else {
            self.navigation.passed.retain(|id| ![left, entry].contains(&Some(*id)));
            self.navigation.passed.extend(left.filter(|_| left != entry));
        }
        self.navigation.entry = entry;
        self.navigation.is_following = matches!(route, Route::Load | Route::Kept(_));
        self.take_route(route)
    }

    /// Shows an imported run that is still open, and returns false if it is not.
    fn resume_imported(&mut self, id: RunId) -> bool {
        let was_left = matches!(&self.undo, Some(Undo::Left(run)) if run.id == Some(id));
        self.run.id == Some(id) || (was_left && self.undo().is_ok())
    }

    /// Offers the runs whose entries a new one may have discarded.
    fn offer_passed_runs(&mut self) {
        self.navigation.passed.drain(..).for_each(|id| self.kept.offer(id));
    }

    fn take_route(&mut self, route: Route) -> Route {
        self.navigation.place = match &route {
            Route::Learn => Place::Learn,
            Route::Tool(tool) => Place::Tool(tool.clone()),
            _ => self.run_place(),
        };
        self.navigation.shown = self.run_at(&self.navigation.place);
        route
    }

    /// Returns the imported run that is shown at a place.
    fn run_at(&self, place: &Place) -> Option<RunId> {
        self.run.id.filter(|_| matches!(place, Place::Imported(_) | Place::Compare(_)))
    }

    /// Returns the place of the open run, which is shown unless Learn or a tool covers it.
    pub(crate) fn run_place(&self) -> Place {
        match &self.run.kind {
            RunKind::Own => Place::Bank,
            RunKind::Compare(_, options) => Place::Compare(*options),
            RunKind::Imported(_) | RunKind::Lesson(_) | RunKind::Sandbox(_) => {
                Place::Imported(self.run.kind.name().map(Into::into))
            }
        }
    }

    /// Records the place that is shown, and returns its entry if it is a new one.
    pub(crate) fn record_place(
        &mut self,
        place: Place,
        address: impl FnOnce() -> String,
        display: Display,
    ) -> Option<Visit> {
        // An embed must not change the history of the page around it.
        let run = self.run_at(&place);
        let is_same = place == self.navigation.place && run == self.navigation.shown;
        if is_same || display == Display::Embed {
            return None;
        }
        self.navigation.shown = run;
        let before = std::mem::replace(&mut self.navigation.place, place.clone());
        let address = address();
        let is_imported = matches!(place, Place::Imported(_));

        // A run that was loaded from the address keeps that address, and so does its namesake.
        let is_followed = std::mem::take(&mut self.navigation.is_following) && is_imported;
        let is_namesake = matches!(place, Place::Imported(Some(_))) && place == before;
        let next = if is_followed || is_namesake {
            address.clone()
        } else {
            self.address_of(&place, &address, display)
        };

        // A change within a tool or within Compare replaces the entry, so that Back leaves it.
        let is_edit = match (&before, &place) {
            (Place::Tool(Tool::Lab(_)), Place::Tool(Tool::Lab(_))) => true,
            (Place::Tool(Tool::Change(_)), Place::Tool(Tool::Change(_))) => true,
            (Place::Tool(Tool::Race(_)), Place::Tool(Tool::Race(_))) => true,
            (_, Place::Compare(_)) => Fragment::of(&address).has(COMPARE),
            _ => false,
        };

        // The entry of a kept run stays, as the way back to it.
        let named = std::mem::replace(&mut self.navigation.entry, run);
        let leads_back = named.and_then(|id| self.kept.get(id)).is_some_and(KeptRun::has_moves);
        let replaces = is_followed || ((is_edit || next == address) && !leads_back);
        if !replaces {
            self.offer_passed_runs();
        }
        Some(Visit { replaces, address: next, run })
    }

    fn address_of(&self, place: &Place, address: &str, display: Display) -> String {
        let lesson = self.run.kind.lesson().and_then(|player| player.source().course());
        let destination = match (place, lesson) {
            (Place::Imported(_), Some(lesson)) => {
                return address::write(address, Some(LinkTarget::Lesson(lesson.name)), display);
            }
            (Place::Imported(_), None) => Destination::Imported,
            (Place::Compare(options), _) => {
                // A shared comparison keeps its run in the address.
                let is_shared = self.run.kind.is_from(Origin::Link);
                let link = if is_shared { LinkTarget::of(address) } else { None };
                let run = link.map(|target| target.pair() + "&");
                Destination::Compare((run.unwrap_or_default() + &options.fragment()).into())
            }
            (Place::Bank, _) => Destination::Bank,
            (Place::Learn, _) => Destination::Learn,
            (Place::Tool(tool), _) => Destination::Tool(tool.clone()),
        };
        destination.write(address, display)
    }
}
