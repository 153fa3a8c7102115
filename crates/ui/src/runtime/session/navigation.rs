//! Back and Forward: one history entry for the bank, Learn, each lesson or run, and each tool.
//!
//! Commands know nothing of the history. After each change the driver reports the [`Place`] that is
//! shown, and a new place gets a new entry. Back and Forward change the address, and the session
//! follows it.

use super::{Session, Undo};
use crate::features::compare::CompareOptions;
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::Origin;
use crate::platform::address::{self, COMPARE, Destination, Display, LinkTarget, Tool};
use raftbank_input::Fragment;
use std::rc::Rc;

#[derive(Default)]
pub(super) struct Navigation {
    /// The place that the current entry stands for.
    place: Place,
    /// The address of the latest imported run, without its display mode.
    imported_address: String,
    /// The address whose run is loading. That run needs no new entry.
    loading_address: Option<String>,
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
}

impl Session {
    /// Cancels whatever is loading, and returns the ticket for the next load.
    pub(crate) fn begin_load(&mut self) -> LoadTicket {
        self.navigation.load.0 += 1;
        self.navigation.load
    }

    /// Returns whether a load may still show its result.
    pub(crate) fn is_wanted(&self, ticket: LoadTicket) -> bool {
        ticket == self.navigation.load
    }

    /// Records that a command requested the next imported run, so that it gets an entry of its own.
    pub(crate) fn expect_import(&mut self) {
        self.navigation.loading_address = None;
    }

    /// Records that an imported run is shown. If an entry named it, Back and Forward can resume it
    /// there.
    pub(super) fn record_import(&mut self) {
        if let Some(address) = &self.navigation.loading_address {
            self.navigation.imported_address.clone_from(address);
        }
    }

    /// Records the address with which the page was loaded. The driver loads the run in it, if any.
    pub(crate) fn start_at(&mut self, address: &str) -> Route {
        let destination = Destination::of(address);
        self.navigation.loading_address =
            (destination == Destination::Imported).then(|| plain(address));
        self.take_route(match destination {
            Destination::Learn => Route::Learn,
            Destination::Tool(tool) => Route::Tool(tool),
            Destination::Bank | Destination::Imported | Destination::Compare(_) => Route::Run,
        })
    }

    /// Follows Back, Forward or a new address, and cancels whatever is loading. `was_visited`
    /// distinguishes an entry that the page has shown before from a link that was just opened.
    pub(crate) fn follow_address(&mut self, address: &str, was_visited: bool) -> Route {
        self.begin_load();
        let is_known = was_visited && self.navigation.imported_address == plain(address);
        let route = match Destination::of(address) {
            Destination::Bank => {
                self.close_imported();
                Route::Run
            }
            Destination::Learn => Route::Learn,
            Destination::Tool(tool) => Route::Tool(tool),
            Destination::Imported | Destination::Compare(_)
                if is_known && self.resume_imported() =>
            {
                Route::Run
            }
            Destination::Compare(_) => Route::Compare,
            Destination::Imported if LinkTarget::of(address).is_none() => {
                self.close_imported();
                Route::Expired
            }
            Destination::Imported => Route::Load,
        };
        self.navigation.loading_address = (route == Route::Load).then(|| plain(address));
        self.take_route(route)
    }

    /// Shows the latest imported run again, and returns false if it is gone.
    fn resume_imported(&mut self) -> bool {
        !self.run.kind.is_own() || (matches!(self.undo, Some(Undo::Left(_))) && self.undo().is_ok())
    }

    fn take_route(&mut self, route: Route) -> Route {
        self.navigation.place = match &route {
            Route::Learn => Place::Learn,
            Route::Tool(tool) => Place::Tool(tool.clone()),
            Route::Run | Route::Load | Route::Compare | Route::Expired => self.run_place(),
        };
        route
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
        if place == self.navigation.place || display == Display::Embed {
            return None;
        }
        let before = std::mem::replace(&mut self.navigation.place, place.clone());
        let address = address();
        let is_imported = matches!(place, Place::Imported(_));

        // A run that was loaded from the address keeps that address.
        let is_followed = self.navigation.loading_address.take().is_some() && is_imported;
        let next =
            if is_followed { address.clone() } else { self.address_of(&place, &address, display) };
        if is_imported || matches!(place, Place::Compare(_)) {
            self.navigation.imported_address = plain(&next);
        }

        // A change within a tool or within Compare replaces the entry, so that Back leaves it.
        let is_edit = match (&before, &place) {
            (Place::Tool(Tool::Lab(_)), Place::Tool(Tool::Lab(_))) => true,
            (Place::Tool(Tool::Change(_)), Place::Tool(Tool::Change(_))) => true,
            (Place::Tool(Tool::Race(_)), Place::Tool(Tool::Race(_))) => true,
            (_, Place::Compare(_)) => Fragment::of(&address).has(COMPARE),
            _ => false,
        };
        Some(Visit { replaces: is_edit || next == address, address: next })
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

/// Returns an address without its display mode.
fn plain(address: &str) -> String {
    address::with_display(address, Display::Page)
}
