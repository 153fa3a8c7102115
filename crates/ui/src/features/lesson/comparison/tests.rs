//! Tests that Compare and the race show what the lessons announce.

use super::ENDINGS;
use crate::features::lesson::narration;
use crate::features::lesson::page::SummaryPage;
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::features::race::RaceOptions;
use crate::model::command::{Command, CompareCommand};
use crate::model::sidebar::ButtonStyle;
use crate::testing::end_of;
use raftbank_bank::base::{ServerId, Time};
use raftbank_nakamoto::{BlockNumber, Comparison, RaceSettings, Record};
use raftbank_scenario::library::find;
use raftbank_scenario::{Scenario, prepare_lesson_exactly};
use raftbank_sim::sim::{Action, Simulation};
use std::rc::Rc;

const CONFIRMATIONS: &str = "confirmations_and_the_double_spend";

/// Returns a lesson's last page, and the run that is shown beside it.
fn last_page(name: &str, source: Source) -> (SummaryPage, Simulation) {
    let scenario = Scenario::parse(find(name).unwrap().text()).unwrap();
    let player =
        LessonPlayer::new(Rc::new(prepare_lesson_exactly(&scenario).unwrap()), source, usize::MAX);
    let run = end_of(player.from().part_of(&player.playback().run));
    (narration::narration(&player, &run).unwrap().into_summary(), run)
}

fn course(name: &str) -> Source {
    Source::Course(find(name).unwrap())
}

/// Returns the comparison that a lesson's main button opens.
fn replayed(name: &str) -> Comparison {
    let (page, run) = last_page(name, course(name));
    let button = page.offer.unwrap().buttons.remove(0);
    let Command::Compare(CompareCommand::Replay(settings)) = button.command else {
        panic!("{name}: the first button opens Compare")
    };
    let comparison = Comparison::of(&run, settings).unwrap();
    assert!(comparison.violations().is_empty());
    assert!(comparison.skipped().is_empty(), "both sides get every action");
    let raft = comparison.raft().summary(comparison.now());
    assert_eq!((raft.reversed, raft.pending, raft.servers_agree), (0, 0, true));
    comparison
}

/// The two branches of a partition, at the moment when it heals.
struct Fork {
    /// The blocks that only S1's side has, and those that only S5's side has, newest first.
    branches: [Vec<BlockNumber>; 2],
}

impl Fork {
    fn of(comparison: &Comparison) -> Self {
        let (healed, _) = comparison.faults().find(|fault| *fault.1 == Action::Heal).unwrap();
        let record = comparison.other();
        let tip = |number| {
            let found = record.servers(healed).find(|(id, _)| Some(*id) == ServerId::new(number));
            found.unwrap().1.tip
        };
        Self { branches: record.difference(tip(1), tip(5)) }
    }

    /// Asserts that one of two branches is the longer one, and that all servers end up on it.
    fn assert_winner(&self, side: usize, record: &Record, end: Time) {
        let (winner, loser) = (&self.branches[side], &self.branches[1 - side]);
        assert!(winner.len() > loser.len() && !loser.is_empty(), "{:?}", self.branches);
        assert!(record.servers(end).all(|(_, state)| record.is_ancestor(winner[0], state.tip)));
    }
}

#[test]
fn without_consensus_both_payments_are_made_and_the_servers_disagree() {
    let comparison = replayed("why_a_bank_needs_consensus");
    let summary = comparison.other().summary(comparison.now());
    assert_eq!((summary.confirmed, summary.reversed, summary.servers_agree), (2, 0, false));
    assert_eq!(comparison.faults().count(), 0, "it takes no fault");
}

#[test]
fn the_minority_with_more_work_wins_only_under_the_longest_chain() {
    let comparison = replayed("what_the_work_is_for");
    let (record, end) = (comparison.other(), comparison.now());
    Fork::of(&comparison).assert_winner(0, record, end);
    let summary = record.summary(end);
    assert_eq!((summary.confirmed, summary.reversed), (3, 0));
}

/// Section 11 of the Bitcoin paper takes the attacker's progress for a Poisson variable.
#[test]
fn the_lesson_quotes_the_bitcoin_papers_approximation() {
    let approximation = |confirmations: i32| {
        let ratio: f64 = 0.3 / 0.7;
        let mean = f64::from(confirmations) * ratio;
        let failures = (0..=confirmations).map(|mined| {
            let chance =
                (-mean).exp() * (1..=mined).map(|count| mean / f64::from(count)).product::<f64>();
            chance * (1.0 - ratio.powi(confirmations - mined))
        });
        format!("{:.1}%", 100.0 * (1.0 - failures.sum::<f64>()))
    };
    let quote = format!("as {} and {}.", approximation(5), approximation(10));
    assert!(find(CONFIRMATIONS).unwrap().text().contains(&quote), "{quote}");
    assert_eq!(RaceSettings::new(0.51, 30).unwrap().formula(), 1.0);
    assert_eq!(RaceOptions::parse("race=30&confirmations=5").ok(), Some(RaceOptions::default()));
}

/// An edited copy may have another run, in which the announced outcome does not happen.
#[test]
fn only_the_courses_own_text_has_the_offer_and_it_is_the_main_button() {
    for ending in &ENDINGS {
        let (page, _) = last_page(ending.lesson, course(ending.lesson));
        assert_eq!(page.offer.unwrap().buttons[0].style, ButtonStyle::Main);
        assert!(page.footer.buttons.iter().all(|button| button.style != ButtonStyle::Main));
    }
    assert_eq!(last_page(CONFIRMATIONS, Source::Text(String::new())).0.offer, None);
    assert_eq!(last_page("terms", course("terms")).0.offer, None);
}
