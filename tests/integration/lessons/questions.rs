//! Checks that nothing gives away a question's answer: not its moment, its step's text or its options.

use super::content::replayed;
use super::{check_each, prepared, scenario};
use expect_test::expect;
use raftbank::base::{Hash, Index, ServerId};
use raftbank::scenario::library::{LIBRARY, core_path};
use raftbank::scenario::{Moment, Past, Playback, Question, Statement, View};
use raftbank::server::Server;
use raftbank::sim::Simulation;

fn at(playback: &Playback, moment: Moment) -> Simulation {
    replayed(&Playback { run: moment.part_of(&playback.run), ..playback.clone() })
}

fn hash_at(simulation: &Simulation, server: ServerId, index: Index) -> Option<Hash> {
    Some(simulation.world().server(server)?.block_at(index)?.hash())
}

/// Every view marks committed blocks, so the mark would show which side of a fork stays.
#[test]
fn a_fork_is_undecided_when_the_question_is_which_side_stays() {
    check_each(|entry, scenario| {
        // Its question names the side that is dropped, and asks about the payment.
        if entry.name == "forks_and_the_longest_chain" {
            return Ok(());
        }
        let lesson = prepared(scenario)?;
        for shown in lesson.steps().filter(|shown| shown.step.view != Some(View::Compare)) {
            let Some(question) = &shown.step.question else { continue };
            let [asked, answered] =
                [shown.step.from, shown.step.stop].map(|moment| at(shown.playback, moment));
            let servers = || asked.world().nodes().filter_map(|(_, node)| node.server());
            let wins_over = |winner: &Server, loser: &Server| {
                (1..=winner.raft().commit().0).map(Index).any(|index| {
                    let committed = hash_at(&asked, winner.id(), index);
                    let rival = hash_at(&asked, loser.id(), index);
                    committed.zip(rival).is_some_and(|(committed, rival)| committed != rival)
                        && hash_at(&answered, loser.id(), index) == committed
                })
            };
            if servers().any(|winner| servers().any(|loser| wins_over(winner, loser))) {
                return Err(format!("the winner is already committed at '{}'", question.text));
            }
        }
        Ok(())
    });
}

/// A right answer may hold from the start only if it says that a state will last through the events
/// to come. Any other question is asked too late, and does not belong in this list.
#[test]
fn a_right_answer_is_not_yet_true_unless_it_says_that_nothing_changes() {
    let mut already_true = String::new();
    for entry in LIBRARY {
        let scenario = scenario(entry);
        let mut conditions = scenario.statements().filter_map(|(_, statement)| match statement {
            Statement::Answer { condition, .. } => Some(condition),
            _ => None,
        });
        for shown in prepared(&scenario).unwrap().steps() {
            let Some(question) = &shown.step.question else { continue };
            let conditions: Vec<_> = conditions.by_ref().take(question.answers.len()).collect();
            // These conditions are not about Raft's run.
            if matches!(shown.step.view, Some(View::Compare | View::Race(_))) {
                continue;
            }
            let asked = at(shown.playback, shown.step.from);
            let mut past = Past::default();
            past.update(&asked);
            if conditions[question.right].holds(asked.world(), &past) {
                let answer = &question.answers[question.right].text;
                already_true += &format!("{}: {answer}\n", entry.name);
            }
        }
    }
    expect![[r#"
        when_is_a_payment_final: No, other servers have a copy
        why_the_timers_are_random: Nobody
        choosing_the_timeout: Nobody wins
        paid_twice: 10
        old_blocks_do_not_count: No, not before a block of term 4 commits
        late_messages: It keeps both blocks
        reading_is_harder_than_it_looks: Nothing yet
        two_leaders_at_once: It has to wait, and she hears nothing
        the_majority_is_lost: Nothing yet
        a_slow_disk: No, it has to be on disk
        what_a_server_saves: Only a short wait
        a_damaged_disk: No, the bank stays unavailable
        restart_them_all: Almost at once
        what_a_hash_holds_together: No, the next block won't fit
        what_nobody_can_prove: No: S1 has signed nothing false
        check_quorum: No, they all wait for S1
        opening_block: No, she keeps waiting
    "#]]
    .assert_eq(&already_true);
}

#[test]
fn every_question_on_the_core_path_has_three_options() {
    for entry in core_path() {
        for question in prepared(&scenario(entry)).unwrap().questions() {
            assert_eq!(question.answers.len(), 3, "{}: {}", entry.name, question.text);
        }
    }
}

/// A student who ranks the options by length or position, and always takes the same rank, must stay
/// within 15 percentage points of guessing.
#[test]
fn no_rule_about_length_or_position_beats_chance_by_much() {
    type Measure = fn(&str) -> isize;
    let measures: [(&str, Measure); 5] = [
        ("position", |_| 0),
        ("fewest letters", |text| text.chars().count() as isize),
        ("most letters", |text| -(text.chars().count() as isize)),
        ("fewest words", |text| text.split(' ').count() as isize),
        ("most words", |text| -(text.split(' ').count() as isize)),
    ];
    for is_core in [true, false] {
        let entries =
            LIBRARY.iter().filter(|entry| core_path().any(|core| core == *entry) == is_core);
        let lessons: Vec<_> = entries.map(|entry| prepared(&scenario(entry)).unwrap()).collect();
        let questions: Vec<&Question> =
            lessons.iter().flat_map(|lesson| lesson.questions()).collect();
        let limit: f64 =
            questions.iter().map(|question| 1.0 / question.answers.len() as f64 + 0.15).sum();
        for (name, measure) in measures {
            for (rank, tie_direction) in [(0, 1), (0, -1), (1, 1), (1, -1)] {
                let hits = questions.iter().filter(|question| {
                    let mut ranked = Vec::from_iter(0..question.answers.len());
                    ranked.sort_by_key(|&option| {
                        (measure(&question.answers[option].text), option as isize * tie_direction)
                    });
                    ranked[rank] == question.right
                });
                let score = hits.count();
                assert!(
                    score as f64 <= limit,
                    "{name}, rank {rank}: {score} of {}",
                    questions.len()
                );
            }
        }
    }
}

#[test]
fn no_step_words_the_reason_of_the_right_option() {
    check_each(|_, scenario| {
        for step in prepared(scenario)?.steps().map(|shown| shown.step) {
            let (Some(question), text) = (&step.question, step.text()) else { continue };
            let mut clauses =
                question.answers[question.right].text.split([',', ':']).map(str::trim);
            if clauses.any(|clause| clause.contains(' ') && text.contains(clause)) {
                return Err(text);
            }
        }
        Ok(())
    });
}
