//! Takes the tour as visitors do: with its tasks done, skipped and done differently.

use super::*;
use crate::features::lesson::narration as lesson;
use crate::features::lesson::player::{Phase, PlaybackRequest, Source};
use crate::model::queries::actions::is_cut;
use crate::model::standing::logs::Logs;
use crate::model::standing::most_advanced;
use crate::testing::history_of;
use raftbank_bank::bank::Transaction;
use raftbank_bank::base::{Index, Span};
use raftbank_bank::disk::MemoryDisk;
use raftbank_scenario::{Scenario, library, parse_action, prepare_lesson_exactly};
use raftbank_sim::sim::history::Moment;
use std::assert_matches;

fn tour_text() -> &'static str {
    library::find(TOUR).expect("the tour exists").text()
}

fn open(text: &str, step: usize) -> LessonPlayer {
    let scenario = Scenario::parse(text).expect("the text parses");
    let prepared = prepare_lesson_exactly(&scenario).expect("the text plays");
    LessonPlayer::new(Rc::new(prepared), Source::Text(scenario.fingerprint()), step)
}

fn replay(run: Run) -> Branches {
    Branches::new(history_of(run))
}

/// A visitor's tour, driven as the page drives it.
struct Visit {
    player: LessonPlayer,
    branches: Branches,
    mirror: Mirror<MemoryDisk>,
}

impl Visit {
    fn at(step: usize) -> Self {
        Self::load(open(tour_text(), step))
    }

    fn load(mut player: LessonPlayer) -> Self {
        let scripted = || player.from().part_of(&player.playback().run);
        let mut branches = replay(kept_bank(&player).unwrap_or_else(scripted));
        let mut mirror = Mirror::new(MemoryDisk::new());
        branches.drive_live(|simulation| mirror.copy_all(simulation)).expect("memory has room");
        player.let_visitor_move(true);
        set_up(&mut player, &mut branches, &mut mirror);
        Self { player, branches, mirror }
    }

    /// Starts the tour, and does the tasks of the steps before this one.
    fn after_tasks(step: usize) -> Self {
        let mut visit = Self::at(0);
        for _ in 0..step {
            visit.finish_task(Span::ms(100));
            visit.go(LessonCommand::Next);
        }
        visit
    }

    fn world(&self) -> &World {
        self.branches.shown().world()
    }

    fn narration(&self) -> StepPage {
        lesson::narration(&self.player, self.branches.shown())
            .expect("the tour is open")
            .into_step()
    }

    fn feedback(&self) -> String {
        self.narration().tour.feedback.unwrap_or_default().replace('\u{a0}', " ")
    }

    fn prompt(&self) -> String {
        self.narration().tour.prompt.map(|button| button.name).unwrap_or_default()
    }

    /// Lists the committed payments, each with the index of its block.
    fn payments(&self) -> Vec<(u64, Transaction)> {
        let committed = self.branches.shown().checkers().committed();
        let in_block = |index: u64| {
            let block = committed.block(Index(index)).expect("the chain is short");
            block.body().transactions.iter().map(move |payment| (index, *payment))
        };
        (1..=committed.height().0).flat_map(in_block).collect()
    }

    /// Asserts that these payments are still committed, and that the servers' balances include them.
    fn assert_kept(&self, before: &[(u64, Transaction)]) {
        assert!(self.payments().starts_with(before), "a committed payment has vanished");
        let applied = most_advanced(self.world()).expect("a server runs").applied();
        assert!(before.iter().all(|(index, _)| *index <= applied.0), "no server has a payment");
        assert!(self.branches.shown().checkers().is_clean());
    }

    fn wait(&mut self, span: Span) {
        let until = self.world().now() + span;
        while self.branches.step_by(until, &mut self.mirror) {
            self.player.observe(self.branches.shown());
        }
        self.branches.set_clock(until);
        self.player.observe(self.branches.shown());
    }

    /// Takes an action, if it is possible.
    fn act(&mut self, action: Action) {
        if self.branches.act(action, &mut self.mirror).is_ok() {
            self.player.act();
            self.player.observe(self.branches.shown());
        }
    }

    fn act_all(&mut self, actions: &str) {
        for action in actions.split("; ") {
            self.act(parse_action(action).expect("the action parses"));
        }
    }

    /// Presses Next, Back or the button that sets the step up again.
    fn go(&mut self, command: LessonCommand) {
        let before = self.payments();
        let request = match command {
            LessonCommand::Next => self.player.proceed(),
            LessonCommand::Back => self.player.back(self.branches.shown()),
            _ => self.player.restart(self.branches.shown()),
        };
        assert_eq!(request, PlaybackRequest::Play, "no other bank is loaded");
        set_up(&mut self.player, &mut self.branches, &mut self.mirror);
        let is_ready =
            self.player.is_done() || self.narration().explanation.headline != BEYOND_REPAIR;
        assert!(is_ready, "step {}", self.player.step_index() + 1);
        self.assert_kept(&before);
    }

    fn reload(&mut self) {
        let before = self.payments();
        let saved = self.branches.shown().to_run().to_json();
        let mut player = open(tour_text(), self.player.step_index());
        keep_bank(&mut player, Run::from_json(&saved).expect("the saved run is read"));
        *self = Self::load(player);
        self.assert_kept(&before);
    }

    /// Presses what the step offers until it offers Next, and returns the buttons' names. The
    /// visitor reads for a while before each press.
    fn finish_task(&mut self, reading: Span) -> Vec<String> {
        let mut pressed = Vec::new();
        for _ in 0..200 {
            self.wait(reading);
            let narration = self.narration();
            let onward = narration.footer.buttons.last().expect("a button leads on");
            if onward.name == "Next" && !is_under_way(&self.player) {
                return pressed;
            }
            let Some(prompt) = narration.tour.prompt else {
                self.wait(Span::ms(300));
                continue;
            };
            pressed.push(prompt.name);
            match prompt.command {
                Command::Act(action) => self.act(action),
                Command::Lesson(command) => self.go(command),
                _ => self.player.observe_tour(self.branches.shown(), true),
            }
        }
        panic!("step {} never ends: {pressed:?}", self.player.step_index() + 1);
    }
}

#[test]
fn each_step_waits_for_its_moves_however_long_the_visitor_reads() {
    for reading in [Span::ZERO, Span::ms(70), Span::secs(30)] {
        let (mut visit, mut verbs, mut counts) = (Visit::at(0), Vec::new(), Vec::new());
        for step in 0..TASKS.len() {
            let shown = visit.narration();
            assert_eq!((shown.tour.hides_terms, shown.tour.hides_hashes), (step < 4, step == 0));
            let pressed = visit.finish_task(reading);
            let verb = |name: &String| name.split(' ').next().unwrap_or_default().to_owned();
            verbs.push(pressed.iter().map(verb).collect::<Vec<_>>().join(" "));
            counts.push(visit.payments().len());
            visit.go(LessonCommand::Next);
        }
        let moves = ["Pay", "Crash", "Pay", "Crash Crash Pay", "Crash", "Cut Pay", "Heal", "Open"];
        assert_eq!(verbs, moves, "{reading}");
        assert_eq!(counts, [1, 1, 2, 3, 3, 4, 4, 4], "{reading}");
        assert!(visit.player.is_done());
    }
}

#[test]
fn the_steps_say_how_they_were_set_up_and_what_happened() {
    let mut visit = Visit::at(0);
    let mut said = Vec::new();
    for _ in 0..4 {
        said.push(visit.feedback());
        visit.finish_task(Span::ms(500));
        said.push(visit.feedback());
        visit.go(LessonCommand::Next);
    }
    said.push(visit.feedback());
    let expected = [
        "",
        "Alice paid Bob 10 in block 2. Nonce 3,591 gave it the hash 00022d…",
        "",
        "S1 went down, and the bank stopped.",
        "The tour restarted S1 and added the other four servers, in blocks without payments.",
        "Alice paid Bob 10 in block 6.",
        "",
        "Alice paid Bob 10 in block 7, with two servers down.",
        "The tour restarted S4 and S5.",
    ];
    assert_eq!(said, expected);
}

#[test]
fn the_repair_names_the_one_block_with_the_retried_payment() {
    let mut visit = Visit::after_tasks(6);
    let payments = visit.payments();
    let (index, retried) = *payments.last().expect("the retry is committed");
    visit.finish_task(Span::ms(500));
    let ending = format!("The payment in it counted once, in the committed block {index}.");
    assert!(visit.feedback().ends_with(&ending), "{}", visit.feedback());
    assert_eq!(visit.payments().iter().filter(|(_, paid)| paid.id == retried.id).count(), 1);
    assert_eq!(visit.world().leaders().count(), 1);
}

#[test]
fn a_step_can_be_done_after_all_earlier_ones_were_skipped() {
    for step in 0..TASKS.len() {
        let mut visit = Visit::at(0);
        (0..step).for_each(|_| visit.go(LessonCommand::Next));
        let pressed = visit.finish_task(Span::ms(200));
        assert!(!pressed.is_empty(), "step {} asks for nothing", step + 1);
        assert!(!pressed.iter().any(|name| name.ends_with("again")), "{pressed:?}");
    }
}

#[test]
fn payments_only_grow_whatever_the_visitor_does_at_every_step() {
    let detours = [
        "crash S1",
        "crash S1; crash S2; crash S3",
        "pause S1",
        "isolate S2",
        "partition S1 S2 | S3 S4 S5; Alice: transfer Bob 3",
        "heal; Carol: transfer Alice 7",
        "Alice: transfer Bob 100; Carol: transfer Bob 100",
        "load 5/s",
        "network delay=10ms-30ms loss=100%",
        "members S1-S2-S3",
    ];
    for detour in detours {
        for (does_task, pause) in [(true, Span::secs(1)), (false, Span::ms(30))] {
            println!("{detour}, task done: {does_task}");
            let mut visit = Visit::at(0);
            for _ in 0..TASKS.len() - 1 {
                visit.act_all(detour);
                visit.wait(pause);
                if does_task {
                    visit.finish_task(Span::ms(100));
                }
                visit.go(LessonCommand::Next);
            }
            assert_eq!(visit.finish_task(Span::ZERO).len(), 1, "there is a block to forge");
        }
    }
}

#[test]
fn back_and_a_reload_keep_the_bank() {
    let mut visit = Visit::at(0);
    for step in 0..TASKS.len() {
        visit.finish_task(Span::ms(300));
        visit.go(LessonCommand::Next);
        visit.reload();
        visit.go(LessonCommand::Back);
        assert_eq!(visit.player.step_index(), step);
        visit.finish_task(Span::ms(300));
        visit.go(LessonCommand::Next);
    }
    (1..TASKS.len()).for_each(|_| visit.go(LessonCommand::Back));
    assert_eq!(visit.feedback(), "This bank has grown to five servers, so this step is over.");
    assert!(visit.narration().spotlight.is_empty(), "no member is dimmed");
}

#[test]
fn another_move_is_pointed_out() {
    let again = "Set this step up again";
    for (step, actions, feedback, prompt) in [
        (2, "crash S3", "You crashed S3, but this step asks you to pay.", "Pay Bob 10"),
        (2, "crash S3; restart S3", "", "Pay Bob 10"),
        (
            0,
            "crash S1",
            "You crashed S1, but this step asks you to pay. The bank cannot commit anything now.",
            again,
        ),
        (
            3,
            "Alice: transfer Bob 1",
            "You sent a payment, but this step asks you to crash two followers and then pay.",
            "Crash S5",
        ),
        (
            4,
            "crash S2; crash S3",
            "You crashed S3, but this step asks you to crash the leader. \
             Without the leader, no majority would be left.",
            again,
        ),
    ] {
        let mut visit = Visit::after_tasks(step);
        visit.act_all(actions);
        visit.wait(Span::secs(1));
        assert_eq!((visit.feedback().as_str(), visit.prompt().as_str()), (feedback, prompt));
    }
}

#[test]
fn a_payment_from_before_the_second_crash_does_not_show_a_majority() {
    let mut visit = Visit::after_tasks(3);
    visit.act_all("crash S5; Alice: transfer Bob 10");
    visit.wait(Span::ms(20));
    visit.act_all("crash S4");
    visit.wait(Span::secs(2));
    assert_eq!((visit.payments().len(), visit.prompt().as_str()), (3, "Pay Bob 10"));
}

#[test]
fn the_past_is_not_described_by_a_later_result() {
    let mut visit = Visit::at(0);
    let start = visit.world().now();
    visit.finish_task(Span::ms(500));
    let viewed = visit.branches.viewed();
    let (id, mut seek) = (viewed.id(), viewed.seek(Moment::Time(start)));
    while !seek.advance(viewed.history().tip(), 1_000) {}
    visit.branches.look_at(id, seek.into_simulation());
    assert_eq!(visit.feedback(), "This is an earlier moment.");
}

#[test]
fn only_the_visitor_replaces_a_bank_that_is_beyond_repair() {
    let mut visit = Visit::after_tasks(1);
    visit.act_all("crash S1; edit S1 block/2 \"damaged\"");
    assert_eq!(visit.player.proceed(), PlaybackRequest::Play);
    set_up(&mut visit.player, &mut visit.branches, &mut visit.mirror);
    assert_eq!(visit.narration().explanation.headline, BEYOND_REPAIR);
    assert_eq!(visit.prompt(), "Go on with a new bank");

    let simulation = visit.branches.shown();
    assert_eq!(visit.player.clone().back(simulation), PlaybackRequest::Play);
    assert_matches!(visit.player.restart(simulation), PlaybackRequest::From(_));
    assert!(Visit::load(visit.player).feedback().starts_with("This is a new bank"));
}

#[test]
fn a_link_opens_any_step() {
    for step in 0..TASKS.len() {
        let mut visit = Visit::at(step);
        assert_eq!(visit.feedback().starts_with("This is a new bank"), step > 0);
        assert!(!visit.finish_task(Span::ms(200)).is_empty());
    }
}

#[test]
fn a_text_of_the_tour_with_several_banks_is_an_ordinary_lesson() {
    let second_bank = "cluster servers=5 leader=S1\nstep \"Crash S1.";
    let (first_step, _) = tour_text().split_once("step \"Crash S1.").expect("there is a step 2");
    let mut player = open(&format!("{first_step}{second_bank}\"\n"), 0);
    player.let_visitor_move(true);
    assert_eq!(player.lesson().map(|lesson| lesson.name), Some(TOUR));
    assert!(!player.is_hands_on() && player.stop().is_some());
}

#[test]
fn each_slide_waits_on_its_result() {
    let mut player = open(tour_text(), 0);
    player.let_visitor_move(false);
    let mut slides = Vec::new();
    while let Some(stop) = player.stop() {
        assert_eq!(player.phase(), Phase::Watching, "a slide plays at once");
        assert_eq!(player.on_stop_reached(), PlaybackRequest::Stay);
        let branches = replay(stop.part_of(&player.playback().run));
        let (simulation, world) = (branches.shown(), branches.shown().world());
        let caption = lesson::caption(&player, simulation)
            .expect("the tour is open")
            .into_step()
            .explanation
            .headline;
        let leaders = raftbank_text::list_or_nobody(world.leaders().map(|leader| leader.id()));
        let cut = if is_cut(world) { ", cut" } else { "" };
        let forged = forgery(&player, world).and_then(|edit| edit.differences(&Logs::of(world)));
        let forged = forged.map_or(String::new(), |copy| {
            format!(", {} has bad blocks {}", copy.server, raftbank_text::list(copy.blocks))
        });
        let down = evidence::count_down(world);
        slides.push(format!("{caption} Led by {leaders}, {down} down{cut}{forged}"));
        player.proceed();
    }
    let expected = [
        "One server. Led by S1, 0 down",
        "A crash. Led by nobody, 1 down",
        "Copies. Led by S1, 0 down",
        "A majority. Led by S1, 2 down",
        "An election. Led by S2, 1 down",
        "A partition. Led by S2 and S3, 0 down, cut",
        "Repair. Led by S3, 0 down",
        "A forgery. Led by S3, 1 down, S5 has bad blocks 7 and 8",
    ];
    assert_eq!(slides, expected);
    assert!(player.is_done());
}
