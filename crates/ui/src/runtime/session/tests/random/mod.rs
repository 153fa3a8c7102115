//! A randomized test of every command of the session, with loads and replies that come late, reloads,
//! crashes, and a storage and an archive that refuse writes.

mod checks;
mod forgery;

use super::browser::{Contents, QUOTA, Site, pay, small_bank, small_config, step_back};
use crate::features::run_kind::RunKind;
use crate::features::sidebar::imported_run::Origin;
use crate::model::command::{BanksCommand, RunId};
use crate::platform::address::Display;
use crate::runtime::session::SessionCommand;
use crate::runtime::session::{
    Access, ArchiveError, Load, OpenMode, Output, Request, Route, Session, Storage,
};
use checks::{Payment, stored_payments};
use raftbank_bank::base::random::{Rng, stream};
use raftbank_bank::base::{Rule, Set};
use raftbank_bank::disk::{Disk, Image};
use raftbank_scenario::parse_action;
use raftbank_sim::sim::{Config, Simulation};
use rand::RngExt;
use rand::seq::IndexedRandom;
use test_effort::effort;

/// The number of sequences that reaches every kind of state. `SESSION_SEEDS` sets another number.
const FULL_SEEDS: u64 = 120;
const STEPS: usize = 60;
const HOME: &str = "https://example.org/";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    Pay,
    Repair,
    Forge,
    LookBack,
    ViewBranch,
    MakeLive,
    DropBranch,
    Preset,
    Seed,
    StartAnew,
    SwitchRule,
    LoadByScript,
    OpenLink,
    FinishLoad,
    CancelLoad,
    Compare,
    Leave,
    Adopt,
    Back,
    Forward,
    Undo,
    List,
    Open,
    Rename,
    Download,
    OpenFile,
    Delete,
    RunInMemory,
    SaveAgain,
    Dismiss,
    Reload,
    Kill,
    Supersede,
    FillStorage,
    BreakArchive,
    Mend,
    ClearStorage,
    DamageSettings,
}

#[rustfmt::skip]
const WEIGHTS: [(Step, usize); 38] = {
    use Step::*;
    [
        (Pay, 24), (Repair, 1), (LookBack, 6), (ViewBranch, 2), (MakeLive, 6), (DropBranch, 1),
        (Preset, 4), (Seed, 4), (StartAnew, 1), (SwitchRule, 5), (LoadByScript, 2), (OpenLink, 2),
        (FinishLoad, 9), (CancelLoad, 1), (Compare, 3), (Leave, 4), (Adopt, 5), (Back, 2),
        (Forward, 2), (Undo, 8), (List, 1), (Open, 8), (Rename, 2), (Download, 2), (OpenFile, 2),
        (Delete, 2), (RunInMemory, 3), (SaveAgain, 2), (Dismiss, 1), (Reload, 6), (Kill, 2),
        (Supersede, 1), (FillStorage, 2), (BreakArchive, 2), (Mend, 8), (ClearStorage, 2),
        (DamageSettings, 1), (Forge, 3),
    ]
};

#[test]
fn no_offer_destroys_the_last_sound_copy_after_the_storage_was_cleared_or_filled() {
    use Step::*;
    for seed in 0..effort(3, 30) {
        for trouble in [ClearStorage, FillStorage] {
            let mut tab = Tab::new(seed);
            for step in [Pay, trouble, Dismiss, Forge, Mend, SaveAgain, Reload, StartAnew] {
                tab.take_step(step, Luck { fills_after: None, answers: 9, crashes: false });
            }
            assert!(!tab.promised.is_empty(), "the payment is still promised");
            tab.check_every_bank_opens();
        }
    }
}

#[test]
fn a_payment_that_was_shown_as_saved_is_always_in_its_bank() {
    let seeds = std::env::var("SESSION_SEEDS")
        .map_or(effort(12, FULL_SEEDS), |seeds| seeds.parse().unwrap());
    let mut seen = Set::new();
    for seed in 0..seeds {
        let mut tab = Tab::new(seed);
        for _ in 0..STEPS {
            tab.take_random_step();
            let session = &tab.session;
            seen.extend(session.undo_message());
            seen.insert(format!("{:?}", session.status()));
            seen.extend(session.banners().iter().map(|banner| format!("{banner:?}")));
        }
        tab.check_every_bank_opens();
    }
    // The sequences must reach the states that the checks are about. A few reach only some.
    if seeds < FULL_SEEDS {
        assert!(seen.iter().any(|message| message.contains("Your old bank is kept")), "{seen:?}");
        return;
    }
    for expected in [
        "started. Your old bank is kept",
        "rules. Your old bank is kept",
        "new bank. Your old bank is kept",
        "open. Your old bank is kept",
        "now. Your old bank is kept",
        "This tab doesn’t save it",
        "Branch(",
        "is full",
        "blocks IndexedDB",
        "has no room",
        "RulesRefused",
        "Unfinished",
        "Unreadable",
        "Emptied",
    ] {
        assert!(seen.iter().any(|message| message.contains(expected)), "never '{expected}'");
    }
}

struct Tab {
    rng: Rng,
    site: Site,
    session: Session,
    /// The browser's history, and the index of the current entry.
    addresses: Vec<(String, Option<RunId>)>,
    position: usize,
    /// The load that is under way, and whether its view has ended.
    load: Option<(Load, bool)>,
    /// The request that the archive has not answered yet.
    request: Option<Request>,
    /// Whether the latest command that began or ended a view has asked for another bank.
    wants_other_bank: bool,
    /// The payments that were shown as committed while the page said *Saved*.
    promised: Set<Payment>,
    /// The banks that the user has asked to delete, by their time of creation.
    deleted: Set<u64>,
    /// The state to which `localStorage` goes back if the browser is killed.
    flushed: Image,
    downloaded: Option<String>,
    last_amount: u64,
    log: Log,
}

/// What happens around one step.
#[derive(Clone, Copy)]
struct Luck {
    /// The number of writes after which other data fills the storage.
    fills_after: Option<usize>,
    /// The number of requests that the archive answers before the next step.
    answers: usize,
    crashes: bool,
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
            session: site.open(),
            flushed: site.contents().local,
            site,
            addresses: vec![(HOME.to_owned(), None)],
            position: 0,
            load: None,
            request: None,
            wants_other_bank: false,
            promised: Set::new(),
            deleted: Set::new(),
            downloaded: None,
            last_amount: 0,
            log: Log(vec![format!("seed {seed}")]),
        }
    }

    fn take_random_step(&mut self) {
        let steps: Vec<Step> =
            WEIGHTS.iter().flat_map(|(step, weight)| vec![*step; *weight]).collect();
        let step = *steps.choose(&mut self.rng).unwrap();
        let luck = Luck {
            fills_after: self.rng.random_bool(0.05).then(|| self.rng.random_range(0..40)),
            answers: *[0, 1, 2, 9, 9, 9].choose(&mut self.rng).unwrap(),
            crashes: self.rng.random_bool(0.04),
        };
        self.take_step(step, luck);
    }

    fn take_step(&mut self, step: Step, Luck { fills_after, answers, crashes }: Luck) {
        self.log.0.push(format!(
            "{step:?}, full after {fills_after:?}, {answers} answers, crash {crashes}"
        ));

        self.site.take_snapshots();
        self.site.fill_after(fills_after);
        self.apply(step);
        self.after_operation();
        (0..answers).for_each(|_| self.answer());
        self.site.fill_after(None);

        // The page can end after any write, so no payment may be missing after any of them.
        let snapshots = self.site.take_snapshots();
        let is_exempt = matches!(step, Step::ClearStorage | Step::Kill);
        let sample = snapshots.sample(&mut self.rng, 4).filter(|_| !is_exempt);
        sample.for_each(|snapshot| self.check_promises(snapshot));
        if let Some(snapshot) = snapshots.choose(&mut self.rng).filter(|_| crashes && !is_exempt) {
            self.site = self.site.with_contents(snapshot.clone());
            self.reload();
        }
        self.check_promises(&self.site.contents());
        self.check_status();
        if self.rng.random_bool(0.3) {
            self.flushed = self.site.contents().local;
        }
    }

    fn apply(&mut self, step: Step) {
        if let Some(command) = self.command_for(step) {
            return self.send(&command);
        }
        match step {
            Step::Pay => {
                self.last_amount += 1;
                pay(&mut self.session, self.last_amount);
            }
            Step::Forge => self.forge(),
            Step::Repair => drop(self.session.act(parse_action("repair S2").unwrap())),
            Step::LookBack => step_back(&mut self.session, self.rng.random_range(1..200)),
            Step::LoadByScript => self.begin_load(OpenMode::Successor),
            Step::FinishLoad => self.finish_load(),
            Step::Compare => {
                self.session.expect_import();
                let history = self.session.run.branches.viewed().history().clone();
                self.session.show_imported(history, RunKind::imported(Origin::OwnCopy, None));
                self.end_view();
            }
            Step::OpenLink => {
                self.push_address(format!("{HOME}#run={}", self.last_amount), None);
                self.follow_address();
            }
            Step::Back if self.position > 0 => {
                self.position -= 1;
                self.follow_address();
            }
            Step::Forward if self.position + 1 < self.addresses.len() => {
                self.position += 1;
                self.follow_address();
            }
            Step::Dismiss => drop(self.session.dismiss(0)),
            Step::Reload => self.reload(),
            Step::Supersede => drop(self.session.supersede()),
            _ => self.disturb_storage(step),
        }
    }

    fn command_for(&mut self, step: Step) -> Option<SessionCommand> {
        let branches = &self.session.run.branches;
        let branch_ids: Vec<_> = branches.iter().map(|branch| branch.id()).collect();
        let branch = *branch_ids.choose(&mut self.rng)?;
        let listed = self.session.listing().entries.choose(&mut self.rng)?.clone();
        let rules = branches.shown().world().config().rules;
        Some(match step {
            Step::ViewBranch => SessionCommand::View(branch),
            Step::MakeLive => SessionCommand::MakeLive(branch),
            Step::DropBranch => SessionCommand::Delete(branch),
            Step::Preset => SessionCommand::StartWith(Box::new(Config { rules, ..small_config() })),
            Step::Seed => SessionCommand::StartAgain { seed: self.rng.random_range(0..10) },
            Step::StartAnew => SessionCommand::StartFirstBank,
            Step::SwitchRule => {
                let rule = *[Rule::Signatures, Rule::PreVote].choose(&mut self.rng)?;
                SessionCommand::Rules(if rules.is_on(rule) {
                    rules.without(rule)
                } else {
                    rules.with(rule)
                })
            }
            Step::CancelLoad => {
                self.end_view();
                self.session.begin_load();
                return None;
            }
            Step::Leave => SessionCommand::Return,
            Step::Adopt => SessionCommand::Adopt,
            Step::Undo => SessionCommand::Undo,
            Step::List => SessionCommand::List,
            Step::Open => SessionCommand::Banks(BanksCommand::Open(listed.id)),
            Step::Rename => {
                SessionCommand::Banks(BanksCommand::Rename(listed.id, "Renamed".into()))
            }
            Step::Download => SessionCommand::Banks(BanksCommand::Download(listed.id)),
            Step::OpenFile => SessionCommand::Banks(BanksCommand::Import(self.downloaded.clone()?)),
            Step::RunInMemory => SessionCommand::Banks(BanksCommand::RunInMemory),
            Step::SaveAgain => SessionCommand::Save,
            // An unreadable bank has no time of creation in the list.
            Step::Delete if listed.created_ms > 0 => {
                self.deleted.insert(listed.created_ms);
                SessionCommand::Banks(BanksCommand::Delete(listed.id))
            }
            _ => return None,
        })
    }

    fn send(&mut self, command: &SessionCommand) {
        match command {
            SessionCommand::Return => self.end_view(),
            _ => self.wants_other_bank = true,
        }
        if let Ok(Some(load)) = self.session.execute(command) {
            self.load = Some((load, false));
        }
    }

    fn disturb_storage(&mut self, step: Step) {
        match step {
            Step::FillStorage => {
                self.site.leave_free(*[0, 500, 5_000, 100_000].choose(&mut self.rng).unwrap());
            }
            Step::BreakArchive => {
                let errors = [ArchiveError::Full, ArchiveError::Blocked("denied".into())];
                self.site.break_archive(errors.choose(&mut self.rng).cloned());
            }
            Step::Mend => {
                self.site.leave_free(QUOTA);
                self.site.break_archive(None);
            }
            Step::DamageSettings if self.session.status().is_saved() => {
                self.site.write("raftbank/cluster", "{").unwrap();
                self.reload();
            }
            // These lose what only `localStorage` had. The archive's payments must outlast them.
            Step::ClearStorage | Step::Kill => {
                if step == Step::Kill {
                    let archive = self.site.contents().archive;
                    let local = self.flushed.clone();
                    self.site = self.site.with_contents(Contents { local, archive });
                } else {
                    self.site.clear();
                    self.session.detect_deletion();
                }
                let stored = stored_payments(&self.site.contents());
                self.promised.retain(|payment| stored.contains(payment));
                if step == Step::Kill {
                    self.reload();
                }
            }
            _ => {}
        }
    }

    fn begin_load(&mut self, mode: OpenMode) {
        let mut history = small_bank(self.rng.random());
        history.act(parse_action("crash S3").unwrap()).unwrap();
        self.load = Some((self.session.load(history.tip().to_run(), mode).unwrap(), false));
    }

    fn finish_load(&mut self) {
        let Some((mut load, has_view_ended)) = self.load.take() else { return };
        while load.advance().unwrap().is_some() {}
        let started = |simulation: &Simulation| {
            let run = simulation.to_run();
            let start = Simulation::new(run.config, run.seed, run.disks).unwrap();
            start.world().nodes().filter(|(_, node)| node.server().is_some()).count()
        };
        let started_before = started(self.session.run.branches.shown());
        if self.session.show_loaded(load).is_err() {
            return;
        }
        assert!(!has_view_ended, "a load has outlived its view");
        self.wants_other_bank = true;
        (0..9).for_each(|_| self.answer());
        let has_server = started(self.session.run.branches.shown()) > 0;
        assert!(has_server || started_before == 0, "a setting has stopped all servers");
    }

    /// Lets the archive answer one request, if there is one.
    fn answer(&mut self) {
        self.after_operation();
        let Some(request) = self.request.take() else { return };
        let open = self.session.own_run().entry.created_ms;
        self.session.receive(self.site.answer(&request));
        let is_same = self.session.own_run().entry.created_ms == open;
        let was_asked = self.wants_other_bank || self.deleted.contains(&open);
        assert!(is_same || was_asked, "a change of bank has outlived its view");
        self.after_operation();
    }

    /// Does what the driver does after every operation.
    fn after_operation(&mut self) {
        self.session.update_entry();
        if self.session.take_switch() {
            self.load.iter_mut().for_each(|(_, has_view_ended)| *has_view_ended = true);
        }
        for output in self.session.take_outputs() {
            match output {
                Output::Request(request) => assert!(self.request.replace(request).is_none()),
                Output::Download { text, .. } => self.downloaded = Some(text),
                Output::Failed(_) | Output::Refused => {}
            }
        }
        let (place, address) =
            (self.session.run_place(), || self.addresses[self.position].0.clone());
        match self.session.record_place(place, address, Display::Page) {
            Some(visit) if visit.replaces => {
                self.addresses[self.position] = (visit.address, visit.run)
            }
            Some(visit) => self.push_address(visit.address, visit.run),
            None => {}
        }
    }

    fn end_view(&mut self) {
        self.wants_other_bank = false;
        self.load.iter_mut().for_each(|(_, has_view_ended)| *has_view_ended = true);
    }

    fn reload(&mut self) {
        // A transaction that was sent may still be carried out.
        if let Some(request) = self.request.take().filter(|_| self.rng.random_bool(0.5)) {
            let _ = self.site.answer(&request);
        }
        self.session = self.site.open_with(Access::Write(Storage::new(self.site.clone())));
        self.load = None;
        self.wants_other_bank = true;
        self.push_address(HOME.to_owned(), None);
        self.session.start_at(HOME, None);
    }

    fn push_address(&mut self, address: String, run: Option<RunId>) {
        self.addresses.truncate(self.position + 1);
        self.addresses.push((address, run));
        self.position += 1;
    }

    fn follow_address(&mut self) {
        self.end_view();
        let (address, run) = &self.addresses[self.position];
        match self.session.follow_address(address, *run) {
            Route::Load => {
                self.session.take_switch();
                self.begin_load(OpenMode::Import(Origin::Link));
            }
            Route::Expired => self.addresses[self.position] = (HOME.to_owned(), None),
            _ => {}
        }
    }
}
