//! Tests of the results of attacks that are made by hand. The controller's tests follow *Next*.

use super::harm::{Cause, Harm};
use super::{Attacker, Attacks, Finding, MoneyLine, Outcome, Score};
use crate::features::sidebar::Actions;
use crate::model::command::Command;
use crate::model::standing::{LossKind, Needs, leader_id};
use crate::model::tamper::Tampering;
use crate::testing::{at, new_simulation};
use raftbank_bank::base::{Identity, Index, Rule, Rules, ServerId, Span};
use raftbank_bank::disk::MemoryDisk;
use raftbank_scenario::parse_action;
use raftbank_sim::sim::history::{Branches, History, Moment};
use raftbank_sim::sim::{Action, Config, Disks, Mirror, Simulation, Trick, World};
use std::assert_matches;

/// The positions of the three actions.
const PAY: usize = 0;
const CRASH: usize = 1;
const PARTITION: usize = 2;

/// A bank and its attacks, driven as the page drives them.
struct Visit {
    branches: Branches,
    mirror: Mirror<MemoryDisk>,
    attacks: Attacks,
    attacker: Attacker,
    /// The virtual time between two refreshes of the page.
    refresh_ms: u64,
}

impl Visit {
    /// Opens a bank with signatures, and waits for its first leader.
    fn new(servers: u8, seed: u64) -> Self {
        let mut rules = Rules::ALL_ON.with(Rule::Signatures);
        rules.identity = Some(Identity(seed));
        let simulation = new_simulation(Config { servers, rules, ..Config::default() }, seed);
        let mut visit = Self {
            branches: Branches::new(History::new(simulation)),
            mirror: Mirror::new(MemoryDisk::new()),
            attacks: Attacks::default(),
            attacker: Attacker::Visitor,
            refresh_ms: 20,
        };
        visit.run(2_000);
        visit
    }

    fn world(&self) -> &World {
        self.branches.shown().world()
    }

    fn show(&mut self, history: History, attacks: Attacks) {
        self.branches = Branches::new(history);
        self.mirror = Mirror::new(MemoryDisk::new());
        // A restart takes any difference from the mirror for an edit.
        self.branches.drive_live(|tip| self.mirror.copy_all(tip)).expect("memory has room");
        self.attacks = attacks;
    }

    fn reload_with(&mut self, disks: Disks) {
        let note = self.attacks.note(self.branches.shown(), None).unwrap_or_default();
        let (config, seed) = (self.world().config().clone(), self.world().seed());
        let simulation = Simulation::new(config, seed, disks).expect("the bank opens");
        let attacks = Attacks::after_reload(&note, simulation.world());
        self.show(History::new(simulation), attacks);
    }

    fn refresh(&mut self) {
        self.attacks.update(&self.branches, self.attacker, None);
    }

    fn apply(&mut self, action: Action) {
        self.branches.act(action, &mut self.mirror).expect("the action is possible");
    }

    fn act(&mut self, action: &str) {
        self.apply(parse_action(action).expect("the action parses"));
        self.refresh();
    }

    fn run(&mut self, ms: u64) {
        for _ in 0..ms.div_ceil(self.refresh_ms) {
            let limit = self.world().now() + Span::ms(self.refresh_ms.min(ms));
            while self.branches.step_by(limit, &mut self.mirror) {}
            self.branches.set_clock(limit);
            self.refresh();
        }
    }

    fn press(&mut self, slot: usize) {
        let actions = Actions::of(self.branches.shown());
        let Some(Command::Act(action)) = actions.slots[slot].command.clone() else {
            panic!("{} is disabled", actions.slots[slot].name)
        };
        self.apply(action);
        self.refresh();
    }

    /// Runs until the attack that was begun has its result, and returns that.
    #[track_caller]
    fn result(&mut self) -> Finding {
        for _ in 0..2_000 {
            let (_, result) = self.newest();
            if result.outcome() != Outcome::Open {
                return result;
            }
            self.run(self.refresh_ms);
        }
        panic!("there is no result: {:?}", self.attacks)
    }

    fn score(&self) -> Score {
        self.attacks.score().clone()
    }

    fn summary(&self) -> String {
        let (score, open) = (self.attacks.score(), self.attacks.score().open);
        let money = MoneyLine::of(score, self.branches.shown());
        money.map_or_default(|money| format!("{}, {open} open: {}", money.faults, money.verdict))
    }

    fn newest(&self) -> (String, Finding) {
        let row = self.score().rows.pop().expect("there is an attack");
        (row.description, row.result)
    }

    fn followers(&self) -> Vec<ServerId> {
        let leader = leader_id(self.world(), Needs::Role);
        self.world().nodes().map(|(id, _)| id).filter(|id| Some(*id) != leader).collect()
    }
}

#[test]
fn a_partition_says_whether_the_chain_forked() {
    for (wait_ms, is_forked) in [(0, true), (2_000, false)] {
        let mut visit = Visit::new(5, 42);
        visit.press(PAY);
        visit.run(1_000);
        visit.press(PARTITION);
        visit.run(wait_ms);
        visit.press(PAY);
        let result = visit.result();
        assert_eq!(matches!(result, Finding::Forked { .. }), is_forked, "{result}");
        assert_eq!(matches!(result, Finding::Elected { .. }), !is_forked, "{result}");
        visit.act("heal");
        visit.run(3_000);
        assert_eq!(visit.score().rows[0].result, result);
        assert_eq!(matches!(visit.result(), Finding::Replaced { index: Index(3), .. }), is_forked);
    }
}

#[test]
fn an_attack_that_stops_the_bank_is_survived_only_once_that_works_again() {
    for is_reloaded in [false, true] {
        let mut visit = Visit::new(5, 42);
        let followers = visit.followers();
        for follower in &followers {
            visit.act(&format!("crash {follower}"));
            visit.run(1_000);
        }
        assert_eq!(visit.summary(), "4 faults, 2 open: No money lost");

        if is_reloaded {
            visit.reload_with(visit.world().disks());
        } else {
            followers.iter().for_each(|id| visit.act(&format!("restart {id}")));
        }
        visit.run(2_000);
        assert_eq!(
            visit.summary(),
            format!("{} faults, 0 open: No money lost", 4 + u8::from(is_reloaded))
        );
    }
}

#[test]
fn a_further_cut_leaves_the_result_of_a_partition_alone() {
    let mut visit = Visit::new(5, 42);
    visit.press(PARTITION);
    visit.press(PAY);
    visit.result();
    let shown = visit.score().rows.remove(0);
    visit.act("partition S1 S2 | S3 S4 | S5");
    visit.run(2_000);
    assert_eq!(visit.score().rows[0], shown);
    assert_eq!(visit.summary(), "2 faults, 1 open: No money lost");
}

#[test]
fn a_lie_stays_open_and_is_blamed_for_the_loss_that_crashes_complete() {
    let mut visit = Visit::new(3, 42);
    let leader = leader_id(visit.world(), Needs::Role).unwrap();
    let [liar, honest] = visit.followers()[..] else { panic!("there are two followers") };
    visit.apply(Action::Lie { server: liar, trick: Some(Trick::ForgetBlocks) });
    visit.act(&format!("crash {honest}"));
    visit.act(&format!("Alice: transfer Bob 10 via {leader}"));
    visit.run(1_000);
    assert_eq!(visit.summary(), "2 faults, 2 open: Money may be at risk");
    assert_eq!(visit.score().closed().rows[0].outcome(), Outcome::Open, "also after a reload");

    visit.act(&format!("crash {leader}"));
    visit.act(&format!("restart {honest}"));
    visit.run(3_000);
    let lie = &visit.score().rows[0];
    assert_matches!(lie.result, Finding::Lost(Harm { cause: Some(Cause::Lie), .. }), "{lie:?}");
}

#[test]
fn a_power_cut_that_loses_a_payment_is_red() {
    let mut visit = Visit::new(3, 42);
    let old_disks = visit.world().disks();
    visit.press(PAY);
    visit.run(1_000);
    visit.reload_with(old_disks);
    visit.refresh();
    assert_matches!(visit.result(), Finding::NotRecovered { before: 90, after: 100, .. });
    assert_eq!(visit.summary(), "1 fault, 0 open: Money was lost");
}

#[test]
fn only_a_note_about_this_bank_is_continued() {
    let (mut visit, other) = (Visit::new(3, 1), Visit::new(3, 2));
    assert_eq!(visit.attacks.note(visit.branches.shown(), None), None, "the bank is unused");
    visit.press(CRASH);
    let note = visit.attacks.note(visit.branches.shown(), None).expect("there is an attack");
    for (text, bank, is_continued) in
        [(&note[..], &visit, true), (&note[..], &other, false), ("{", &visit, false)]
    {
        let mut attacks = Attacks::after_reload(text, bank.world());
        attacks.update(&bank.branches, Attacker::Visitor, None);
        assert_eq!(attacks.score().has_power_cut(), is_continued, "{text}");
    }
}

#[test]
fn undoing_a_forgery_is_no_attack_and_forging_every_copy_loses_money() {
    let mut visit = Visit::new(3, 42);
    visit.press(PAY);
    visit.run(1_000);
    let forge = |visit: &mut Visit, server: ServerId| {
        let mut edit = Tampering::begin(visit.world(), server, Index(2)).expect("it has a payment");
        edit.set_amount(0, "5".to_owned());
        visit.apply(Action::Crash { server });
        let (writes, undo) = edit.writes(visit.world());
        writes.into_iter().for_each(|action| visit.apply(action));
        visit.run(20);
        undo
    };
    let server = visit.followers()[0];
    let undo = forge(&mut visit, server);
    assert_eq!(visit.newest().1, Finding::Awaited);
    undo.into_iter().for_each(|action| visit.apply(action));
    visit.act(&format!("restart {server}"));
    assert_eq!(visit.summary(), "1 fault, 0 open: No money lost");

    for server in ServerId::first(3) {
        forge(&mut visit, server);
    }
    assert_eq!(visit.summary(), "4 faults, 3 open: Money was lost");
    let Finding::Undoable(Harm { losses, .. }) = visit.newest().1 else { panic!("it is decided") };
    assert_eq!(losses.map(|losses| losses.first.kind), Some(LossKind::NoCopy(Index(2))));
}

#[test]
fn the_list_follows_time_travel_and_branches() {
    let mut visit = Visit::new(5, 42);
    visit.press(CRASH);
    let elected = visit.result();
    visit.run(1_000);
    visit.press(PARTITION);
    visit.result();

    let branch = visit.branches.viewed().id();
    let mut seek = visit.branches.viewed().seek(Moment::Time(at(2_050)));
    while !seek.advance(visit.branches.viewed().history().tip(), 1_000) {}
    visit.branches.look_at(branch, seek.into_simulation());
    visit.refresh();
    assert_eq!((visit.score().rows.len(), visit.newest().1), (1, Finding::Awaited));
    assert_eq!(visit.result(), elected);

    let follower = visit.followers().into_iter().find(|id| visit.world().server(*id).is_some());
    visit.act(&format!("pause {}", follower.expect("four servers are up")));
    assert!(visit.newest().0.starts_with("You paused"));
    assert_eq!(visit.score().rows.len(), 2);

    visit.branches.view(branch).expect("the branch exists");
    visit.refresh();
    assert!(visit.newest().0.starts_with("You cut off"));
}

#[test]
fn random_faults_and_imported_runs_are_not_the_visitors() {
    let mut visit = Visit::new(5, 42);
    visit.act("chaos hostile");
    visit.run(3_000);
    assert_eq!(visit.summary(), "");

    let mut imported = Visit::new(3, 42);
    imported.attacker = Attacker::Unknown;
    imported.press(CRASH);
    imported.result();
    assert!(imported.newest().0.starts_with("Somebody crashed"));
}

#[test]
fn a_row_names_what_a_partition_changed_and_a_repair_has_none() {
    // S2 leads.
    for (servers, moves, descriptions) in [
        (
            3,
            "partition S2 | S1 S3; partition S1 | S2 | S3; partition S1 S2 | S3",
            &["You cut off S2, the leader.", "You separated S1 from S3."][..],
        ),
        (
            5,
            "partition S1 | S2 S3 S4 S5; partition S1 | S3 | S2 S4 S5; partition S3 | S1 S2 S4 S5",
            &["You cut off S1.", "You cut off S3."],
        ),
        (
            5,
            "partition S1 S3 | S2 S4 S5; partition S1 S3 S4 | S2 S5; partition S1 S2 S3 S4 | S5",
            &["You cut off S1 and S3.", "You moved S4 away from S2 and S5."],
        ),
        (5, "partition S1 S3 | S2 S4 | S5", &["You partitioned the network."]),
        (
            5,
            "partition S1 S5 | S2 S3 S4; partition S1 | S2 | S3 S4 | S5",
            &["You cut off S1 and S5.", "You partitioned the network."],
        ),
        (
            5,
            "members S1-S2-S3; partition S2 S4 S5 | S1 S3",
            &["You cut off S2 (the leader), S4 and S5."],
        ),
    ] {
        let mut visit = Visit::new(servers, 42);
        if leader_id(visit.world(), Needs::Role) != ServerId::new(2) {
            visit.act("transfer leadership S2");
        }
        for action in moves.split("; ") {
            visit.run(if visit.world().channel().groups().is_none() { 2_000 } else { 0 });
            visit.act(action);
        }
        let rows = visit.score().rows;
        assert_eq!(Vec::from_iter(rows.iter().map(|row| &row.description)), descriptions);
    }
}

#[test]
fn a_power_cut_stays_one_attack_when_the_members_change() {
    let mut visit = Visit::new(4, 42);
    visit.act("members S1-S2-S3");
    visit.run(2_000);
    for verb in ["crash", "restart"] {
        ServerId::first(3).for_each(|id| visit.act(&format!("{verb} {id}")));
        visit.run(2_000);
    }
    visit.act("members S1-S2-S3-S4");
    visit.run(2_000);
    assert_eq!(visit.summary(), "1 fault, 0 open: No money lost");
}

#[test]
fn a_run_that_is_opened_later_has_the_results_that_its_commits_prove() {
    let mut visit = Visit::new(3, 42);
    visit.press(CRASH);
    let elected = visit.result();
    visit.run(500);
    visit.press(CRASH);
    visit.run(2_000);
    visit.attacks = Attacks::default();
    visit.refresh();
    assert_eq!(visit.score().rows[0].result, elected);
    assert_eq!(visit.summary(), "2 faults, 1 open: No money lost");
}

#[test]
fn a_fault_is_survived_only_once_the_bank_has_worked_under_it() {
    let mut visit = Visit::new(3, 42);
    visit.act("cut S1 -> Alice");
    assert_eq!(visit.newest().1, Finding::Awaited);
    assert_eq!(visit.result(), Finding::NoLoss);

    visit.act("network delay=10ms-30ms loss=1%");
    visit.run(500);
    assert_eq!(visit.newest().1, Finding::Awaited);
    visit.press(PAY);
    assert_eq!(visit.result(), Finding::NoLoss);
}
