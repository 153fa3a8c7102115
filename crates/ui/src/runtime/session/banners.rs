//! The banners of a session: storage warnings, stopped servers, and those that wait to be dismissed.

use super::{OpenRun, Session};
use crate::features::sidebar::banner::Banner;
use crate::model::queries::Condition;
use crate::model::standing::repair::needs_repair;

impl Session {
    /// Lists the banners for the run that is shown.
    pub(crate) fn banners(&self) -> Vec<Banner> {
        let mut banners = Vec::from_iter(self.save_warning());
        // `NoJournal` says that a reload loses nothing, so it is shown only while that is true.
        let is_true = |banner: &&Banner| **banner != Banner::NoJournal || self.status().is_saved();
        banners.extend(self.run.sticky_banners.iter().filter(is_true).cloned());
        let world = self.run.branches.shown().world();
        for (server, node) in world.nodes() {
            match Condition::stopped(node) {
                Condition::DiskFull if self.saves_live_branch() => {
                    let units: u64 = world.nodes().map(|(_, node)| node.disk().used()).sum();
                    banners.extend(self.saver.full_banner(units as usize));
                }
                Condition::Unreadable => {
                    banners
                        .push(Banner::Damaged { server, can_repair: needs_repair(world, server) });
                }
                _ => {}
            }
        }
        banners.extend(self.kept.offered().filter(|_| self.run.kind.is_own()).map(Banner::Kept));
        banners
    }

    /// Returns the warning that the user's own bank is not saved, until it is dismissed. It is
    /// hidden while an imported run is shown.
    fn save_warning(&self) -> Option<Banner> {
        let is_shown = self.run.kind.is_own() && !self.saver.is_warning_dismissed;
        if is_shown { self.saver.reason().cloned() } else { None }
    }

    /// Dismisses the banner at this index of [`Self::banners`], and returns it.
    pub(crate) fn dismiss(&mut self, index: usize) -> Option<Banner> {
        let banner = self.banners().into_iter().nth(index)?;
        match self.run.sticky_banners.iter().position(|sticky| *sticky == banner) {
            Some(place) => drop(self.run.sticky_banners.remove(place)),
            None => self.saver.is_warning_dismissed = true,
        }
        Some(banner)
    }

    /// Adds a banner about the user's bank, to be shown with it.
    pub(crate) fn report(&mut self, banner: Banner) {
        self.own_bank().sticky_banners.push(banner);
    }
}

impl OpenRun {
    /// Takes over the banners that hold for every bank in this browser.
    pub(super) fn inherit_banners(&mut self, from: &OpenRun) {
        for banner in from.sticky_banners.iter().filter(|banner| banner.is_of_the_browser()) {
            if !self.sticky_banners.contains(banner) {
                self.sticky_banners.push(banner.clone());
            }
        }
    }
}
