//! Tests that costly links end, hold up no other, and get the same row however they are sliced.

use super::*;
use crate::State;
use raftbank_scenario::parse_action;
use raftbank_sim::sim::Stamped;

/// A limit that is a few turns long, and still enough for the honest links here.
const COST_MAX: u64 = 25_000;

fn unplayed(text: &str) -> LessonWork {
    LessonWork::from_parts(LessonSource::Text(text.to_owned()), String::new(), Vec::new(), None)
}

fn lesson(cluster: &str, statements: &str) -> LessonWork {
    unplayed(&format!("# A claim.\ncluster {cluster}\n{statements}"))
}

/// Returns a solution of a challenge of the course that takes all these actions at its start.
fn at_once(challenge: &str, actions: &[&str]) -> LessonWork {
    let from = played(text_of(challenge)).challenge().unwrap().from;
    let actions = actions.iter().map(|text| Stamped {
        at: from.at,
        after_steps: from.steps,
        action: parse_action(text).unwrap(),
    });
    let mut work = of_course(challenge);
    work.solution = Some(Submission::new(actions.collect()));
    work
}

fn class_of(links: &[String]) -> Class {
    let mut class = Class::default();
    class.limit_cost(COST_MAX);
    class.add("f", &links.join("\n"));
    class
}

#[test]
fn a_costly_link_ends_with_its_reason_after_the_rows_behind_it() {
    let mining = "difficulty=24 attempts=10000000 election=100s-200s";
    for (work, why) in [
        (lesson("servers=5", &"run 600s\n".repeat(50)), "playing its lesson takes too much"),
        (lesson(mining, "nudge S1\nrun 600s"), "playing its lesson takes too much"),
        (lesson("on=signatures leader=S1", "load 50/s\nrun 600s"), "playing its lesson takes too"),
        (lesson("difficulty=16", "seek seed 1-999 where Bob 1 within 1s"), "playing its lesson"),
        (lesson("servers=3", &"why no leader\n".repeat(400)), "playing its lesson takes too"),
        (at_once("two_cables", &["load 50/s"; 5000]), "replaying its solution takes too much"),
    ] {
        let mut class = class_of(&[homework_link("Eve", vec![work]), single_link("Ada", "terms")]);
        if why.starts_with("playing") {
            // Mining gets half of the limit, which has to last for a few turns too.
            class.limit_cost(4 * COST_MAX);
        }
        while class.progress().0 == 0 {
            class.supply_built_in();
            class.advance(100);
        }
        assert_eq!(class.rows()[0].state, State::Waiting, "{why}");
        finish(&mut class, u64::MAX);
        assert!(summaries(&class)[0].contains(why), "{why}: {:?}", summaries(&class));
    }
}

#[test]
fn lessons_that_are_computed_in_one_piece_count_towards_the_total() {
    let shown = |seed| of_text(&format!("# A.\ncluster seed={seed}\nstep \"A.\"\nshow compare"));
    let mut class = class_of(&[homework_link("Eve", (0..10).map(shown).collect())]);
    class.limit_cost(4 * crate::cost::UNSLICED);
    finish(&mut class, u64::MAX);
    assert_eq!(class.csv().matches("used up the work").count(), 2, "{}", class.csv());
}

#[test]
fn long_signed_lessons_that_the_page_plays_are_graded() {
    let signed = |seed, seconds| {
        of_text(&format!(
            "# A.\ntitle \"L{seed}\"\ncluster seed={seed} on=signatures leader=S1\nstep \"Wait.\"\nrun {seconds}s"
        ))
    };
    let lessons = (1..=10).map(|seed| signed(seed, 60)).chain([signed(11, 300)]);
    let class = graded(&homework_link("Ada", lessons.collect()));
    assert!(class.rows()[0].is_fully_read(), "{:?}", summaries(&class));
}

#[test]
fn a_compression_bomb_is_refused() {
    let bomb = link_of_json(&" ".repeat(5 << 20));
    let class = graded(&format!("{bomb}\nThanks\n{}", single_link("Ada", "terms")));
    let summaries = summaries(&class);
    assert!(summaries[0].contains("inflates to more than"), "{summaries:?}");
    assert_eq!(summaries[1..], ["1 of 1 right"]);
}

#[test]
fn the_total_of_a_link_is_bounded_and_no_row_depends_on_the_slices_or_the_other_rows() {
    let long = |seed| lesson(&format!("seed={seed}"), "run 600s");
    let honest = vec![of_course("terms"), of_course("unseat_the_leader")];
    let links = [
        homework_link("Eve", (1..5).map(long).chain(honest.clone()).collect()),
        homework_link("Ada", honest),
        homework_link("Mallory", (3..5).map(long).collect()),
    ];
    let csv = |slice| {
        let mut class = class_of(&links);
        finish(&mut class, slice);
        class.csv()
    };
    let whole = csv(u64::MAX);
    assert_eq!(csv(7), whole);
    let rows: Vec<&str> = whole.lines().skip(1).collect();
    assert_eq!(rows[0].matches("used up the work").count(), 2, "{whole}");
    assert!(rows[0].ends_with(",1,\"solved\"") && !rows[2].contains("used up"), "{whole}");
}
