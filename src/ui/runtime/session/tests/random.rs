//! A randomized test of the session, with crashes and a storage that fills up at any write.
//!
//! The checks compare the page's messages with the contents of the storage: every bank that is
//! called saved or kept opens again, and no bank is lost unless the user asked for that.

use super::browser::{Bank, QUOTA, Site, banks, pay, show_imported};
use crate::base::random::{Rng, stream};
use crate::base::{Identity, Map};
use crate::disk::Disk;
use crate::ui::features::sidebar::banner::Banner;
use crate::ui::platform::address::{Destination, Display};
use crate::ui::runtime::session::{LoadTicket, Route, Session, Undo};
use rand::RngExt;
use rand::seq::IndexedRandom;

const SEEDS: u64 = 50;
const STEPS: usize = 60;
const HOME: &str = "https://example.org/";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Pay,
    StartAgain,
    Undo,
    Restore,
    OpenLink,
    FinishLoad,
    OpenFile,
    Leave,
    Adopt,
    Back,
    Forward,
    SwitchBranch,
    Dismiss,
    SaveAgain,
    SaveOverCurrent,
    DeletePrevious,
    ReplaceUnreadable,
    Reload,
    Supersede,
    FillStorage,
    FreeStorage,
    GrowBank,
    ClearStorage,
    DamageSettings,
}

const WEIGHTS: [(Step, u32); 24] = [
    (Step::Pay, 8),
    (Step::StartAgain, 12),
    (Step::Undo, 12),
    (Step::Restore, 10),
    (Step::OpenLink, 3),
    (Step::FinishLoad, 5),
    (Step::OpenFile, 3),
    (Step::Leave, 4),
    (Step::Adopt, 8),
    (Step::Back, 4),
    (Step::Forward, 4),
    (Step::SwitchBranch, 3),
    (Step::Dismiss, 3),
    (Step::SaveAgain, 4),
    (Step::SaveOverCurrent, 4),
    (Step::DeletePrevious, 1),
    (Step::ReplaceUnreadable, 3),
    (Step::Reload, 8),
    (Step::Supersede, 1),
    (Step::FillStorage, 4),
    (Step::FreeStorage, 8),
    (Step::GrowBank, 4),
    (Step::ClearStorage, 1),
    (Step::DamageSettings, 1),
];

#[test]
fn every_bank_reported_as_saved_or_kept_opens_again() {
    let mut seen = Map::new();
    for seed in 0..SEEDS {
        let mut tab = Tab::new(seed);
        for _ in 0..STEPS {
            tab.take_random_step();
            let warning = tab.session.save_warning().map(|warning| format!("{warning:?}"));
            for message in warning.into_iter().chain(tab.session.undo_message().map(str::to_owned))
            {
                *seen.entry(message).or_insert(0) += 1;
            }
        }
    }
    for expected in [
        "again. Your old bank is kept",
        "not saved. Your old bank is kept",
        "The old one is not saved",
        "now. Your old one is kept",
        "The one it replaced is kept",
        "changes to it are not saved",
        "keeps this branch",
        "can_delete: true",
        "can_delete: false",
        "Unfinished",
        "Unreadable",
        "Emptied",
    ] {
        assert!(
            seen.keys().any(|message| message.contains(expected)),
            "never '{expected}': {seen:#?}"
        );
    }
}

struct Tab {
    rng: Rng,
    site: Site,
    session: Session,
    /// The browser's history, and the index of the current entry.
    entries: Vec<String>,
    entry: usize,
    /// The load that is under way, and whether the address has changed since it began.
    load: Option<(LoadTicket, bool)>,
    /// The own bank that was replaced last, as it was at that moment.
    replaced: Option<Bank>,
    log: Log,
}

/// The steps so far, which are printed if a check fails.
struct Log(Vec<String>);

impl Drop for Log {
    fn drop(&mut self) {
        if std::thread::panicking() {
            println!("{}", self.0.join("\n"));
        }
    }
}

impl Tab {
    fn new(seed: u64) -> Self {
        let site = Site::with_bank();
        Self {
            rng: stream(seed, "session"),
            session: site.open(0),
            site,
            entries: vec![HOME.to_owned()],
            entry: 0,
            load: None,
            replaced: None,
            log: Log(vec![format!("seed {seed}")]),
        }
    }

    fn take_random_step(&mut self) {
        let weighted: Vec<Step> =
            WEIGHTS.iter().flat_map(|(step, weight)| vec![*step; *weight as usize]).collect();
        let step = *weighted.choose(&mut self.rng).unwrap();
        let fills_after = self.rng.random_bool(0.15).then(|| self.rng.random_range(0..40));
        let crashes = self.rng.random_bool(0.1);
        self.log.0.push(format!("{step:?}, fills after {fills_after:?}, crashes {crashes}"));

        let before = self.site.banks();
        let switches_branch = step == Step::SwitchBranch
            || (step == Step::Undo && matches!(self.session.undo, Some(Undo::MadeLive(_))));
        self.site.take_snapshots();
        self.site.fill_after(fills_after);
        self.apply(step);
        self.site.fill_after(None);
        self.session.detect_deletion();
        self.record_place();

        let snapshots = self.site.take_snapshots();
        if !matches!(step, Step::Pay | Step::ClearStorage | Step::DamageSettings) {
            let after = self.site.banks();
            check_losses(step, switches_branch, &before, &after);
            for snapshot in &snapshots {
                check_atomicity(step, &before, &after, &banks(snapshot.clone()));
            }
        }
        self.check_claims();
        if let Some(snapshot) = snapshots.choose(&mut self.rng).filter(|_| crashes) {
            self.site = Site::new(snapshot.clone());
            let recovered = self.site.banks();
            self.reload();
            check_losses(Step::Reload, false, &recovered, &self.site.banks());
            self.check_claims();
        }
    }

    fn apply(&mut self, step: Step) {
        let identity = self.rng.random::<u64>();
        let session = &mut self.session;
        let own = Bank::of(session.own.as_deref().unwrap_or(&session.run));
        let is_imported = session.run.imported.is_some();
        match step {
            Step::Pay => pay(session),
            Step::StartAgain => {
                session.start_again(7, Identity(identity)).unwrap();
                self.replaced = own;
            }
            Step::Restore if session.restore_previous().is_ok() => self.replaced = own,
            Step::Adopt if is_imported => {
                session.adopt_imported();
                self.replaced = own;
            }
            // Refusals of these change nothing, which the checks confirm.
            Step::Undo => drop(session.undo()),
            Step::DeletePrevious => drop(session.delete_previous()),
            Step::ReplaceUnreadable => drop(session.replace_unreadable(Identity(identity))),
            Step::OpenLink => {
                self.push_entry(format!("{HOME}#run={identity}"));
                self.follow_address(false);
            }
            Step::FinishLoad => {
                let Some((ticket, is_cancelled)) = self.load.take() else { return };
                assert_eq!(session.is_wanted(ticket), !is_cancelled);
                if !is_cancelled {
                    show_imported(session, identity);
                }
            }
            Step::OpenFile => {
                session.expect_import();
                show_imported(session, identity);
            }
            Step::Leave => session.close_imported(),
            Step::Back if self.entry > 0 => {
                self.entry -= 1;
                self.follow_address(true);
            }
            Step::Forward if self.entry + 1 < self.entries.len() => {
                self.entry += 1;
                self.follow_address(true);
            }
            Step::SwitchBranch => self.switch_branch(),
            Step::Dismiss if !session.is_stale() => drop(session.dismiss(0)),
            Step::SaveAgain => drop(session.save_again()),
            Step::SaveOverCurrent => drop(session.save_over_current()),
            Step::Reload => self.reload(),
            Step::Supersede => drop(session.supersede()),
            Step::FillStorage => {
                self.site.leave_free(*[0, 500, 5_000, 100_000].choose(&mut self.rng).unwrap());
            }
            Step::FreeStorage => self.site.leave_free(QUOTA),
            Step::GrowBank if session.is_saved() => {
                self.site.grow_bank(*[300_000, 700_000, 2_000_000].choose(&mut self.rng).unwrap());
            }
            Step::ClearStorage => {
                self.site.keys().unwrap().iter().for_each(|key| self.site.remove(key).unwrap());
            }
            Step::DamageSettings if session.is_saved() => {
                self.site.write("raftbank/cluster", "{").unwrap();
                self.reload();
            }
            _ => {}
        }
    }

    /// Makes a payment in a new branch, and goes on with that branch.
    fn switch_branch(&mut self) {
        let branches = &mut self.session.run.branches;
        let live = branches.live().id();
        let Ok(branch) = branches.branch_from(branches.shown().clone()) else { return };
        pay(&mut self.session);
        if self.session.make_live(branch).is_ok() {
            self.session.undo = Some(Undo::MadeLive(live));
        }
    }

    fn reload(&mut self) {
        self.session = self.site.open(self.rng.random());
        self.load = None;
        self.push_entry(HOME.to_owned());
        self.session.start_at(HOME);
    }

    fn push_entry(&mut self, address: String) {
        self.entries.truncate(self.entry + 1);
        self.entries.push(address);
        self.entry += 1;
    }

    fn follow_address(&mut self, was_visited: bool) {
        let address = &self.entries[self.entry];
        let route = self.session.follow_address(address, was_visited);
        self.load = self.load.map(|(ticket, _)| (ticket, true));
        let wants_import = Destination::of(address) == Destination::Imported;
        match route {
            Route::Load => self.load = Some((self.session.begin_load(), false)),
            Route::Expired => self.entries[self.entry] = HOME.to_owned(),
            _ => assert_eq!(self.session.run.imported.is_some(), wants_import),
        }
    }

    fn record_place(&mut self) {
        let (place, address) = (self.session.run_place(), || self.entries[self.entry].clone());
        match self.session.record_place(place, address, Display::Page) {
            Some(visit) if visit.replaces => self.entries[self.entry] = visit.address,
            Some(visit) => self.push_entry(visit.address),
            None => {}
        }
    }

    /// Checks everything that the page says against a reload, which gets no more room than there is.
    fn check_claims(&self) {
        let session = &self.session;
        let mut reloaded = self.site.copy().open(0);
        let current = Bank::of(&reloaded.run);
        let is_restored = reloaded.restore_previous().is_ok();
        let previous = Bank::of(&reloaded.run).filter(|_| is_restored);

        if session.is_saved() {
            assert!(session.run.imported.is_none(), "an imported run is called saved");
            assert_eq!(Bank::of(&session.run), current, "the saved bank does not open again");
        } else if session.run.imported.is_none() {
            let warning = session.save_warning().expect("an unsaved bank has no warning");
            assert!(session.banners().contains(&warning));
            if let Banner::NoRoomToReplace { .. } = warning {
                assert_eq!(current, self.site.banks()[0], "the old bank does not come back");
            }
        }
        if session.undo_message().is_some_and(|message| message.contains("is kept")) {
            assert!(self.replaced.is_some());
            let found = [current, previous];
            assert!(found.contains(&self.replaced), "{:?} is not in {found:?}", self.replaced);
        }
    }
}

type Banks = [Option<Bank>; 2];

/// Checks that a step has removed no bank from the storage, except the one that it is meant to.
fn check_losses(step: Step, switches_branch: bool, before: &Banks, after: &Banks) {
    let may_lose = match step {
        _ if switches_branch => [true, false],
        Step::SaveOverCurrent | Step::ReplaceUnreadable => [true, false],
        Step::StartAgain | Step::Adopt | Step::SaveAgain | Step::Undo => {
            [false, before[0].is_some()]
        }
        Step::DeletePrevious => [false, true],
        _ => [false, false],
    };
    for (bank, may_lose) in before.iter().zip(may_lose) {
        let is_lost = bank.is_some() && !after.contains(bank);
        assert!(may_lose || !is_lost, "{before:?} became {after:?}");
    }
    assert!(!switches_branch || after[0].is_some() == before[0].is_some(), "{after:?}");
}

/// Checks that a crash during a step leaves the banks as they were before it or after it. A bank that
/// the step deletes may be gone already.
fn check_atomicity(step: Step, before: &Banks, after: &Banks, found: &Banks) {
    let halfway = match step {
        Step::StartAgain | Step::Adopt => [before[0].clone(), None],
        Step::SaveOverCurrent | Step::ReplaceUnreadable => [None, before[1].clone()],
        _ => before.clone(),
    };
    assert!([before, after, &halfway].contains(&found), "{before:?}, {found:?}, {after:?}");
}
