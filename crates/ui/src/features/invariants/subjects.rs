//! The page's invariants about the subject of a lesson's step: while its sentence is read, the
//! pictures show what it speaks of, and the logs highlight the same servers as the diagram.

use super::checks::{Checked, require};
use super::lessons::replay;
use super::{Page, network};
use crate::features::diagram::PageContext;
use crate::features::lesson::player::{LessonPlayer, Source};
use crate::features::lesson::step_view::serial_numbers;
use crate::features::workspace::testing::Bank;
use crate::model::queries::Condition;
use crate::model::selection::Emphasis;
use raftbank_scenario::library::{Chapter, Entry, LIBRARY, find};
use raftbank_scenario::{Scenario, View, prepare_lesson_exactly, prose};
use std::rc::Rc;

/// One step, at the moment at which it is read.
struct Reading {
    sentence: String,
    view: Option<View>,
    bank: Bank,
    page: Page,
}

/// Returns the steps of a lesson with this text, apart from those without a diagram.
fn readings(entry: &'static Entry, text: &str) -> Vec<Reading> {
    let lesson = Rc::new(prepare_lesson_exactly(&Scenario::parse(text).unwrap()).unwrap());
    let steps = lesson.steps().enumerate();
    let steps =
        steps.filter(|(_, shown)| !matches!(shown.step.view, Some(View::Compare | View::Race(_))));
    let readings = steps.map(|(index, shown)| {
        let player = LessonPlayer::new(lesson.clone(), Source::Course(entry), index);
        let highlighted = shown.step.spotlight.clone();
        let emphasis =
            Emphasis { highlighted, is_about_raft: player.is_about_raft(), ..Emphasis::default() };
        let context =
            PageContext { serial_numbers: serial_numbers(&player), ..PageContext::default() };
        let bank = replay(&shown, shown.step.from);
        let page = Page::in_lesson(&bank, &emphasis, context);
        Reading { sentence: prose::plain(&shown.step.text()), view: shown.step.view, bank, page }
    });
    readings.collect()
}

impl Reading {
    fn check(&self) -> Checked {
        let Self { sentence, view, bank, page } = self;
        network::all(bank.shown().world(), page)?;
        let (servers, has_logs) = (&page.diagram.servers, *view == Some(View::Logs));
        let mut rows = servers.iter().zip(&page.logs.rows);
        require!(
            !has_logs || rows.all(|(server, row)| server.is_dimmed == row.is_dimmed),
            "spotlight: the logs and the diagram differ"
        );

        // Some words promise something in the picture.
        let has_caption = |words: &str| {
            servers
                .iter()
                .flat_map(|server| &server.caption)
                .any(|caption| caption.words.contains(words))
        };
        let has_outsider = servers.iter().any(|server| server.condition == Condition::Outsider);
        require!(!sentence.contains("learner") || !has_outsider, "the learner is not a member");
        require!(
            !sentence.contains("serial number") || has_caption(" #"),
            "no serial number is shown"
        );
        let is_whole = page.diagram.groups.len() == 1;
        require!(!sentence.contains("has healed") || is_whole, "the network has not healed");
        let has_majorities = has_logs && page.logs.majorities.is_some();
        let needs_two =
            ["need both majorities", "both the old and the new", "the old members, too"];
        require!(
            !needs_two.iter().any(|words| sentence.contains(words)) || has_majorities,
            "the two majorities are not in view"
        );
        Ok(())
    }
}

#[test]
fn every_step_shows_its_subject() {
    let lessons = LIBRARY
        .iter()
        .filter(|entry| ![Chapter::Challenges, Chapter::Tour].contains(&entry.chapter));
    let mut faults = Vec::new();
    for entry in lessons {
        for reading in readings(entry, entry.text()) {
            let fault = reading.check().err();
            faults.extend(
                fault.map(|fault| format!("{}, “{}”: {fault}", entry.name, reading.sentence)),
            );
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn each_planted_miss_in_a_text_is_found() {
    for (name, right, wrong, complaint) in [
        ("changing_the_members", "run until S1 mined 2\n", "", "the learner"),
        ("changing_the_members", "run until S1 mined 3\n", "", "the two majorities"),
        (
            "paid_twice",
            "Alice pays Bob 10, but",
            "Her serial number is known, but",
            "no serial number",
        ),
        (
            "terms",
            "A partition separates",
            "A partition has healed, and separates",
            "the network has not healed",
        ),
    ] {
        // An author's own `expect` lines would catch some of these first.
        let entry = find(name).unwrap();
        let text = entry.text().replace(right, wrong);
        let unchecked = ["expect", "predict", "answer", "point"];
        let mut is_in_question = false;
        let is_kept = |line: &&str| {
            let word = line.split_whitespace().next().unwrap_or_default();
            is_in_question = (is_in_question || word == "predict") && word != "step";
            !(unchecked.contains(&word) || (is_in_question && word == "because"))
        };
        let text = text.lines().filter(is_kept).collect::<Vec<_>>().join("\n");
        let faults: Vec<_> =
            readings(entry, &text).iter().filter_map(|step| step.check().err()).collect();
        assert!(faults.iter().any(|fault| fault.starts_with(complaint)), "{complaint}: {faults:?}");
    }
}

#[test]
fn each_planted_miss_in_a_picture_is_found() {
    type Plant = fn(&mut Page);
    let plants: [(&str, usize, &str, Plant); 5] = [
        ("forks_and_the_longest_chain", 0, "client’s side", |page| {
            page.diagram.clients[0].side = None
        }),
        ("paid_twice", 0, "client’s link", |page| page.diagram.client_links.clear()),
        ("paid_twice", 0, "timeline", |page| page.track.has_partition = true),
        ("terms", 2, "reach of S1", |page| {
            page.diagram.servers[0].caption.as_mut().unwrap().words =
                "leader, reaches 2 of 5".into();
        }),
        ("who_may_lead", 1, "spotlight", |page| page.diagram.servers[0].is_dimmed = true),
    ];
    for (name, step, complaint, plant) in plants {
        let entry = find(name).unwrap();
        let mut reading = readings(entry, entry.text()).swap_remove(step);
        plant(&mut reading.page);
        assert!(reading.check().is_err_and(|fault| fault.starts_with(complaint)), "{complaint}");
    }
}
