//! Tests the challenge *Try to make the bank lose money*: its counts, its rounds and its verdicts.

use super::rounds::Round;
use crate::features::lesson::narration;
use crate::features::lesson::page::ChallengePage;
use crate::features::lesson::player::{LessonPlayer, PlaybackRequest, Source};
use crate::model::command::{Command, LessonCommand};
use crate::model::queries::faults::edits_a_disk;
use crate::model::queries::rules;
use crate::model::sidebar::{ButtonStyle, Tone};
use crate::model::standing::{Loss, LossKind};
use crate::testing::{act, end_of, new_simulation, run_ms, sample_random_run};
use raftbank_bank::base::{Index, Rule, Rules, Span};
use raftbank_scenario::{Scenario, library, parse_action, prepare_lesson_exactly};
use raftbank_sim::sim::{Config, Simulation};
use std::rc::Rc;
use test_effort::effort;

/// A visitor's attempt at one round.
struct Visit {
    player: LessonPlayer,
    simulation: Simulation,
}

impl Visit {
    fn of_round(index: usize) -> Self {
        let entry = library::find(library::LOSE_MONEY).unwrap();
        let lesson = prepare_lesson_exactly(&Scenario::parse(entry.text()).unwrap()).unwrap();
        let mut player = LessonPlayer::new(Rc::new(lesson), Source::Course(entry), index);
        let simulation = end_of(player.from().part_of(&player.playback().run));
        player.begin_attempt(&simulation);
        Self { player, simulation }
    }

    fn act(&mut self, actions: &str) {
        for action in actions.split(", ") {
            assert!(self.allows(action), "{action}");
            act(&mut self.simulation, action);
            self.player.act();
            self.player.observe(&self.simulation);
        }
    }

    fn allows(&self, action: &str) -> bool {
        self.player.progress().unwrap().allows(&parse_action(action).unwrap())
    }

    /// Advances for this long, or until the round is won.
    fn run(&mut self, span: Span) {
        let limit = self.simulation.world().now() + span;
        while self.simulation.step_by(limit) && !self.player.observe(&self.simulation) {}
    }

    /// Makes the moves of the round's solution, as the visitor.
    fn follow_solution(&mut self) {
        let actions = self.player.playback().run.actions[self.player.from().actions..].to_vec();
        for stamped in actions {
            while self.simulation.world().steps() < stamped.after_steps {
                self.simulation.step();
                self.player.observe(&self.simulation);
            }
            self.simulation.set_clock(stamped.at);
            self.act(&stamped.action.to_string());
        }
        self.run(Span::secs(5));
    }

    /// Changes Alice's payment of 10 in block 2 on a server's disk, and restarts the server.
    fn tamper(&mut self, server: &str) {
        let block = self.simulation.checkers().committed().block(Index(2)).unwrap();
        let forged = block.text().replace("\"amount\":10", "\"amount\":50");
        self.act(&format!("crash {server}, edit {server} block/2 '{forged}'"));
        // A server that refuses to start may be reported as an error.
        let _ = self.simulation.act(parse_action(&format!("restart {server}")).unwrap());
    }

    fn narration(&self) -> ChallengePage {
        narration::narration(&self.player, &self.simulation).unwrap().into_challenge()
    }

    fn counters(&self) -> String {
        let counters = self.narration().counters.into_iter();
        counters.map(|(number, label)| format!("{number} {label}")).collect::<Vec<_>>().join(", ")
    }
}

/// Some random runs damage several disks at once, which can destroy a payment's last copy.
#[test]
fn with_all_rules_on_random_runs_lose_nothing_unless_every_copy_is_edited_away() {
    let mut longest = 0;
    for seed in 0..effort(6, 24) {
        sample_random_run(seed, 7, |simulation| {
            let world = simulation.world();
            for loss in Loss::all(simulation) {
                let is_destroyed =
                    matches!(loss.kind, LossKind::NoCopy(_)) && edits_a_disk(world.actions());
                assert!(is_destroyed, "seed {seed} at {}: {loss:?}", world.now());
            }
            longest = longest.max(simulation.checkers().committed().height().0);
        });
    }
    assert!(longest > effort(3, 10), "the runs commit payments");
}

#[test]
fn random_faults_lose_money_once_requests_are_forgotten() {
    let lost = |rules| {
        let mut simulation = new_simulation(Config { rules, ..Config::default() }, 1);
        act(&mut simulation, "load 20/s");
        act(&mut simulation, "chaos hostile");
        let sample = |_| {
            run_ms(&mut simulation, 50);
            Loss::all(&simulation).iter().map(Loss::amount).sum::<u64>()
        };
        (0..200).map(sample).max()
    };
    assert_eq!(lost(Rules::ALL_ON), Some(0));
    assert!(lost(Rules::ALL_ON.without(Rule::ExactlyOnce)) > Some(0));
}

#[test]
fn faults_are_counted_and_lose_nothing_with_all_rules_on() {
    let mut visit = Visit::of_round(0);
    assert!(visit.player.has_rounds() && visit.player.stop().is_none());
    assert_eq!(visit.counters(), "0 faults, 0 coins lost");
    assert!(!visit.allows("lie S1 two-chains") && !visit.allows("chaos hostile"));
    let offer = |visit: &Visit| {
        visit.narration().footer.buttons.pop().map(|button| (button.name, button.style))
    };
    assert_eq!(offer(&visit), Some(("Switch off a rule".to_owned(), ButtonStyle::Button)));

    for actions in ["Alice: transfer Bob 10, crash S2", "restart S2, isolate S1", "heal"] {
        visit.act(actions);
        visit.run(Span::secs(1));
    }
    visit.tamper("S3");
    // This outlasts the time limit of the scenario's goal.
    visit.run(Span::secs(11));
    assert_eq!(visit.counters(), "3 faults, 0 coins lost");
    assert_eq!(offer(&visit), Some(("Switch off a rule".to_owned(), ButtonStyle::Main)));
    assert!(!visit.player.is_done() && !visit.player.is_away());
}

#[test]
fn tampering_with_a_majority_stops_the_bank_and_with_every_copy_loses_the_payment() {
    let mut visit = Visit::of_round(0);
    ["S1", "S2", "S3", "S4"].into_iter().for_each(|server| visit.tamper(server));
    visit.run(Span::secs(2));
    assert_eq!(visit.counters(), "4 faults, 0 coins lost");
    assert!(visit.narration().note.starts_with("The bank has stopped, but that is no loss"));

    visit.tamper("S5");
    let won = visit.narration();
    assert_eq!(visit.counters(), "5 faults, 10 coins lost");
    assert_eq!(
        won.headline,
        "Bob lost 10. No server still has Alice’s payment of 10 in block\u{a0}2."
    );
    assert!(won.explanation.unwrap().starts_with("No rule prevents that."));
    assert!(visit.player.is_done());
}

#[test]
fn each_rule_on_offer_loses_money_and_is_named() {
    let mut first = Visit::of_round(0);
    first.player.choose_rule(true);
    let offers = first.narration().suggestions;
    let reports = [
        "Alice was charged twice: the payment was 10, but 20 left the account.",
        "Alice was charged wrongly: the payment was 10, but 11 left the account.",
        "Bob lost 10. Alice’s payment of 10 was reported as paid, but the chain went on without it.",
    ];
    assert_eq!(offers.len(), reports.len());
    for (offer, report) in offers.into_iter().zip(reports) {
        let Some(Command::Lesson(LessonCommand::Round(index))) = offer.command else {
            panic!("{} starts no round", offer.name)
        };
        let request = first.player.start_round(index, &first.simulation);
        let mut visit = Visit::of_round(index);
        assert_eq!(request, PlaybackRequest::From(visit.player.from()));
        assert_eq!(visit.counters(), "0 faults, 0 coins lost");

        visit.follow_solution();
        let won = visit.narration();
        let rule = Round::all(visit.player.prepared()).nth(index).unwrap().rule().unwrap();
        assert_eq!((won.title.tone, won.headline.as_str()), (Tone::Done, report));
        assert!(won.explanation.unwrap().ends_with(rules::label(rule)));
        assert!(visit.player.is_done());
    }
}

#[test]
fn watching_a_solution_counts_its_loss_but_wins_nothing() {
    for index in 1..=3 {
        let mut visit = Visit::of_round(index);
        visit.player.solve(&visit.simulation);
        let mut replay = visit.player.playback().run.clone().replay().unwrap();
        while !replay.advance(1).unwrap() {
            assert!(!visit.player.observe(replay.simulation()));
        }
        visit.simulation = replay.into_simulation();
        assert!(!visit.counters().contains(" 0 coins"), "round {index}");
        assert!(!visit.player.is_done());
    }
}
