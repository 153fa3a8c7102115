//! Tests that work is replayed on the engine revision that it was done on, and judged by today's
//! rules.

use super::*;
use crate::{Mark, Verdict, review};
use raftbank_bank::base::{Revision, Span};
use raftbank_scenario::library::{Chapter, LOSE_MONEY};
use raftbank_scenario::{Grading, parse_action};
use std::assert_matches;
use test_effort::effort;

/// A solution of `two_leaders` from revision 4, which does not fit revision 5.
const OF_REVISION_4: &str = include_str!("../../../../tests/data/grade/revision_4.solution.json");

/// A teacher's lesson whose right answer and whose challenge's start changed with revision 5.
const CHANGED: &str = include_str!("../../../../tests/data/grade/changed_by_revision_5.txt");

fn pinned(text: &str, revision: u32) -> String {
    text.replace("\ncluster ", &format!("\ncluster revision={revision} "))
}

fn without_revision(json: &str, revision: u32) -> String {
    let field = format!("\"revision\":{revision},");
    assert!(json.contains(&field), "{json}");
    json.replace(&field, "")
}

fn solution_link(text: &str, json: &str) -> String {
    format!("{BASE}#run={}&solution={}", write_text(text), write_text(json))
}

/// Grades a solution in a class and alone, which must agree.
fn verdict(text: &str, json: &str) -> Verdict {
    let mut class = Class::default();
    class.add("f", &solution_link(text, json));
    finish(&mut class, 500);
    let alone = review(text, &Submission::from_json(json).unwrap()).unwrap().grade.result;
    let alone = alone.map_or_else(Verdict::NotSolved, Verdict::Solved);
    assert_eq!(class.rows()[0].lessons()[0].verdict, alone, "{json}");
    alone
}

/// Records a challenge's own solution after some requests, if its moves are still possible then.
fn generated(lesson: &PreparedLesson, requests: &[&str], pause: Span) -> Option<Submission> {
    let from = lesson.challenge()?.from;
    let run = &lesson.last_run().run;
    let mut replay = from.part_of(run).replay().unwrap();
    while !replay.advance(u64::MAX).unwrap() {}
    let mut simulation = replay.into_simulation();
    let mut delay = Span::ZERO;
    for request in requests {
        simulation.act(parse_action(request).unwrap()).ok()?;
        delay = delay + pause;
        simulation.run_until(from.at + delay);
    }
    for stamped in &run.actions[from.actions..] {
        simulation.run_until(stamped.at + delay);
        simulation.act(stamped.action.clone()).ok()?;
    }
    let actions = simulation.world().actions()[from.actions..].to_vec();
    Some(Submission::new(actions).with_revision(lesson.revision()))
}

fn verdict_in(lesson: &PreparedLesson, solution: &Submission) -> Verdict {
    let grade = Grading::new(lesson.last_run(), solution).unwrap().advance(u64::MAX).unwrap();
    grade.unwrap().result.map_or_else(Verdict::NotSolved, Verdict::Solved)
}

/// Old solutions keep their marks. A full run tries four timings of each, and a small run only one.
#[test]
fn generated_solutions_of_every_revision_keep_their_verdicts_exhaustively() {
    let requests = ["Alice: balance", "Alice: transfer Bob 10"];
    let pauses_ms: &[u64] = effort(&[300], &[0, 40, 300, 700]);
    let mut rescued = 0;
    for entry in Chapter::Challenges.lessons() {
        let today = played(entry.text());
        let first_revision = if entry.name == LOSE_MONEY { 3 } else { 2 };
        for revision in first_revision..=Revision::CURRENT.0 {
            let then = played(&pinned(entry.text(), revision));
            let varied = pauses_ms.iter().map(|ms| generated(&then, &requests, Span::ms(*ms)));
            for solution in varied.flatten().chain(effort(None, generated(&then, &[], Span::ZERO)))
            {
                let json = solution.to_json();
                let expected = verdict_in(&then, &solution);
                assert_eq!(verdict(entry.text(), &json), expected, "{} {json}", entry.name);

                // The releases up to revision 5 named none, and shared only solutions that had won.
                if revision <= 5 && matches!(expected, Verdict::Solved(_)) {
                    let unnamed = verdict(entry.text(), &without_revision(&json, revision));
                    assert_matches!(unnamed, Verdict::Solved(_), "{} {json}", entry.name);
                    rescued += usize::from(verdict_in(&today, &solution) != expected);
                }
            }
        }
    }
    assert!(rescued > 0, "some solution depends on its revision");
}

#[test]
fn no_other_revision_is_tried_if_the_solution_or_the_challenge_names_one() {
    let course = text_of("two_leaders");
    let own = format!("# Mine.{}", &course[course.find("\ncluster").unwrap()..]);
    let unnamed = Submission::from_json(OF_REVISION_4).unwrap();
    let named = |revision| unnamed.clone().with_revision(Revision(revision));
    for (text, solution, is_solved) in [
        (course, unnamed.clone(), true),
        (course, named(4), true),
        (course, named(5), false),
        (&own, unnamed.clone(), true),
        (&pinned(&own, 5), unnamed.clone(), false),
        (&pinned(&own, 5), named(4), false),
    ] {
        let verdict = verdict(text, &solution.to_json());
        assert_eq!(matches!(verdict, Verdict::Solved(_)), is_solved, "{text}{solution:?}");
    }

    let from_before_grading = review(course, &named(0)).unwrap().grade.playback.run;
    assert_eq!(from_before_grading.config.rules.revision, Revision(2));
}

/// Returns the JSON of a solution that takes these actions on an engine revision. `wait` is no
/// action, but lets the bank settle.
fn moves(text: &str, revision: u32, actions: &[&str]) -> String {
    let lesson = played(&pinned(text, revision));
    let from = lesson.challenge().unwrap().from;
    let mut replay = from.part_of(&lesson.last_run().run).replay().unwrap();
    while !replay.advance(u64::MAX).unwrap() {}
    let mut simulation = replay.into_simulation();
    for action in actions {
        match *action {
            "wait" => simulation.run_until(simulation.world().now() + Span::ms(500)),
            action => simulation.act(parse_action(action).unwrap()).unwrap(),
        }
    }
    let actions = simulation.world().actions()[from.actions..].to_vec();
    Submission::new(actions).with_revision(Revision(revision)).to_json()
}

fn challenge(goal: &str, solution: &str) -> String {
    format!(
        "# Mine.\ncluster servers=3 seed=3 leader=S1\nrun until quiet\n\
         goal \"Do it.\" reach {goal}\nsolution\n{solution}\n"
    )
}

#[test]
fn no_revision_changes_what_is_forbidden_or_what_the_goal_means() {
    let pay = "Alice: transfer Bob 10 via S1";
    let unseat = challenge("not S1 leads within 3s\nforbid crash leader", "isolate S1\nrun 2s");
    // The servers that are up have missed the payment, but it is committed.
    let unpaid = challenge("Alice 100 and S1 down and S2 down within 3s", "crash S1 S2");
    let hide_payment = ["isolate S3", pay, "wait", "crash S1", "crash S2"];
    // S3 hears of the commit at once, but takes too long to store the block.
    let stored = challenge("Bob 110 and quiet within 3s", &format!("{pay}\nrun 1s"));
    let cases: [(&str, &[&str], bool); 6] = [
        (&unseat, &["isolate S1"], true),
        (&unseat, &["crash S1"], false),
        (&unpaid, &["crash S1", "crash S2"], true),
        (&unpaid, &hide_payment, false),
        (&stored, &[pay], true),
        (&stored, &["disk S3 10s", pay], false),
    ];
    for (text, actions, is_solved) in cases {
        for revision in 3..=Revision::CURRENT.0 {
            let named = moves(text, revision, actions);
            let unnamed = (revision <= 5).then(|| without_revision(&named, revision));
            for json in unnamed.iter().chain([&named]) {
                let verdict = verdict(text, json);
                assert_eq!(matches!(verdict, Verdict::Solved(_)), is_solved, "{json}: {verdict:?}");
            }
        }
    }
}

#[test]
fn an_old_challenge_whose_own_solution_breaks_its_rule_still_grades_its_students() {
    let text = challenge("not S1 leads within 3s\nforbid crash leader", "crash S1\nrun 2s");
    for (action, is_solved) in [("isolate S1", true), ("crash S1", false)] {
        let verdict = verdict(&text, &moves(&text, 7, &[action]));
        assert_eq!(matches!(verdict, Verdict::Solved(_)), is_solved, "{action}: {verdict:?}");
    }
}

#[test]
fn a_solution_on_an_older_engine_keeps_its_mark_and_says_so() {
    let text = challenge("S3 down within 3s", "crash S3");
    let class = |text: &str| graded(&solution_link(text, &moves(text, 7, &["crash S3"])));
    let summary = summaries(&class(&text)).remove(0);
    assert!(summary.ends_with(" s on the older engine revision 7"), "{summary}");
    let csv = class(&text).csv();
    assert!(csv.contains(",\"solved\",") && csv.ends_with(": revision 7\"\n"), "{csv}");
}

/// Up to revision 2, an unsafe repair lets `heal` make S2 a learner.
const REPAIR_BUG: &str = include_str!("../../../../tests/data/grade/repair_bug_of_revision_2.txt");

#[test]
fn a_bug_of_an_older_engine_wins_only_a_challenge_that_was_set_on_it() {
    let named = moves(REPAIR_BUG, 2, &["heal"]);
    let only_then = Verdict::NotSolved(
        "These moves win only on the older engine revision 2. Nothing shows that the challenge was \
         set on it."
            .to_owned(),
    );
    assert_eq!(verdict(REPAIR_BUG, &named), only_then);
    assert_matches!(verdict(REPAIR_BUG, &without_revision(&named, 2)), Verdict::NotSolved(_));
    assert_matches!(verdict(&pinned(REPAIR_BUG, 2), &named), Verdict::Solved(_));

    // A lesson keeps its column if only a comment changes, so that is no proof.
    let edited = REPAIR_BUG.replace("=4\n", "=4 # revision=2\n");
    assert_eq!(verdict(&edited, &named), only_then);
}

#[test]
fn an_old_win_that_needs_no_bug_keeps_its_mark() {
    let members = challenge("members S1-S2 within 5s", "members S1-S2\nrun 2s");
    let stop = challenge("S2 leads or S3 leads within 5s", "stop S1\nrun 2s");
    let signed = stop.replace("seed=3", "seed=3 on=signatures");
    for text in [REPAIR_BUG, &members, &stop, &signed] {
        for revision in 2..Revision::CURRENT.0 {
            let solution = generated(&played(&pinned(text, revision)), &[], Span::ZERO).unwrap();
            assert_matches!(
                verdict(text, &solution.to_json()),
                Verdict::Solved(_),
                "{revision} {text}"
            );
        }
    }
}

#[test]
fn a_challenge_without_its_revision_is_no_other_wording_of_it() {
    let text = challenge("S3 down within 3s", "crash S3");
    let outline = |text: &str| Scenario::parse(text).unwrap().outline();
    assert_ne!(outline(&text), outline(&pinned(&text, Revision::CURRENT.0)));
}

#[test]
fn a_teachers_lesson_is_marked_on_the_revision_of_each_student() {
    let work = |revision| {
        let mut work = perfect(LessonSource::Text(CHANGED.to_owned()), &pinned(CHANGED, revision));
        work.solution = work.solution.map(|solution| solution.with_revision(Revision(revision)));
        work
    };
    assert_ne!(work(4).answers, work(5).answers);
    let homework = |revision| Homework::new("Ada", vec![work(revision)]).to_json();
    let mut links: Vec<_> =
        (2..=Revision::CURRENT.0).map(|revision| link_of_json(&homework(revision))).collect();

    // The links of 0.5.0 and of 0.4.0 name no revision.
    links.push(link_of_json(&without_revision(&homework(5), 5)));
    let hand_in = HandIn::new("Ada", &played(&pinned(CHANGED, 4)), work(4).answers).to_json();
    let solved = solution_link(CHANGED, &without_revision(&work(4).solution.unwrap().to_json(), 4));
    links.push(format!("{solved}&work={}", write_text(&without_revision(&hand_in, 4))));

    let rows = graded(&links.join("\n")).rows();
    assert_eq!(rows.len(), links.len());
    for row in rows {
        let lesson = &row.lessons()[0];
        assert_eq!(lesson.marks, [Mark::Right], "{row:?}");
        assert_matches!(lesson.verdict, Verdict::Solved(_), "{row:?}");
    }
}

#[test]
fn work_of_a_newer_revision_says_so_and_spoils_no_other() {
    let newer = |work| {
        let json = Homework::new("Ada", vec![of_course("terms"), work]).to_json();
        json.replacen(&format!("\"revision\":{}", Revision::CURRENT), "\"revision\":999", 1)
    };
    let solution = newer(of_course("wake_the_bank"));
    for json in [solution.replace("restart", "teleport"), solution, newer(of_text(CHANGED))] {
        let summary = summaries(&graded(&link_of_json(&json))).remove(0);
        assert!(summary.starts_with("1 of 1 right; "), "{summary}");
        assert!(summary.contains("read: it needs engine revision 999"), "{summary}");
    }
}
