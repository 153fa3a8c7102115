//! Tests of Change Raft's page without a browser: links, drafts, predictions and marked lines.

use super::drafts::tests::typed;
use super::lines::{differences, lines, pieces, summary};
use super::*;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use raftbank_scenario::library::find;
use raftbank_ui::features::lesson::CHANGES;
use std::assert_matches;
use std::cell::RefCell;

fn own_script() -> String {
    FIGURE_2.replace("this.currentTerm += 1;", "this.currentTerm += 0;")
}

/// Passes the worker's messages to the experiment, as the page does.
fn finish_search(experiment: &mut Experiment) {
    let posted = RefCell::new(Vec::new());
    search(&experiment.script, |json| posted.borrow_mut().push(json.to_owned()));
    for json in posted.take() {
        experiment.receive(Some(&json));
    }
}

#[test]
fn somebody_elses_change_asks_for_a_prediction_and_ones_own_does_not() {
    let link = Experiment::of(&own_script(), true).fragment();
    assert_eq!(Experiment::open("change=forget-vote", &typed(&[])).phase, Phase::Asking);
    assert_eq!(Experiment::open(&link, &typed(&["another draft"])).phase, Phase::Asking);
    assert!(Experiment::open(&link, &typed(&[&own_script(), "a later draft"])).is_searching());
}

#[test]
fn a_reload_gives_the_same_script_at_every_point_of_an_edit() {
    let mut experiment = Experiment::open("change=forget-vote", &typed(&[]));
    for script in [own_script(), FIGURE_2.to_owned(), String::new()] {
        experiment.edit(&script);
        assert_eq!(*Experiment::open(&experiment.fragment(), &typed(&[&script])).script, script);
        experiment.start_search();
        assert_eq!(*Experiment::open(&experiment.fragment(), &typed(&[])).script, script);
    }
    // Reset doesn't bring the draft back.
    let reset = Experiment::of(FIGURE_2, true).fragment();
    assert_eq!(&*Experiment::open(&reset, &typed(&[&own_script()])).script, FIGURE_2);
}

#[test]
fn a_damaged_link_says_so_beside_the_unchanged_script() {
    let link = Experiment::of(&own_script(), true).fragment();
    let opened = Experiment::open(&link[..link.len() - 9], &typed(&["a draft"]));
    assert_eq!(&*opened.script, FIGURE_2);
    assert_matches!(opened.phase, Phase::Unchanged { bad_link: Some(why) } if why.contains("missing"));
}

#[test]
fn a_failure_opens_at_its_last_step_and_unchanged_raft_at_the_deciding_one() {
    let mut experiment = Experiment::open("change=commit-old-term", &typed(&[]));
    experiment.prediction = Some(Prediction::Works);
    finish_search(&mut experiment);
    let Phase::Searched(report) = experiment.phase.clone() else { panic!("it was searched") };
    assert!(experiment.prediction_verdict(&report).unwrap().contains("but it doesn’t"));
    assert_eq!(experiment.step, 8);
    experiment.show_unchanged(true);
    assert_eq!(experiment.step, 6);
}

#[test]
fn a_mistake_marks_its_line() {
    let mut experiment = Experiment::of(&FIGURE_2.replace("this.votes = [", "this.vots = ["), true);
    finish_search(&mut experiment);
    assert!(lines(&experiment.script)[experiment.faulty_line().unwrap() - 1].is_changed);
}

#[test]
fn a_search_that_does_not_end_gives_no_verdict() {
    let mut experiment = Experiment::of(&own_script(), true);
    experiment.cancel();
    assert_eq!(experiment.phase, Phase::Cancelled);
    for message in [None, Some("{")] {
        experiment.start_search();
        experiment.receive(message);
        assert_eq!(experiment.phase, Phase::WorkerFailed);
    }
}

#[test]
fn every_suggestion_shows_in_the_editor() {
    for suggestion in SUGGESTIONS {
        let script = suggestion.script();
        assert_eq!(Experiment::of(&script, false).suggestion(), Some(&suggestion));
        let marked =
            lines(&script).iter().filter(|line| line.is_changed || line.follows_removal).count();
        assert_eq!(marked, 1, "{}", suggestion.name);
        assert!((1..=3).contains(&differences(&script).len()), "{}", suggestion.name);
    }
}

#[test]
fn a_script_is_listed_by_its_first_change() {
    assert_eq!(summary(&own_script()), "line 43: this.currentTerm += 0;");
    let shorter = FIGURE_2.replace("    this.currentTerm += 1;\n", "");
    assert_eq!(summary(&shorter), "line 43, removed: this.currentTerm += 1;");
}

/// The `throw` after each call shows that the call was made, and ends the search at once.
#[test]
fn every_call_in_the_guide_works() {
    let values = "let i = 0; let a = 1; let b = 2; let room = 1; let key = \"k\"; \
        let peer = this.peers[0]; let args = #{ term: 1 }; let command = None; \
        let entry = #{ term: 1, command: command }; let list = [1]; let map = #{ k: 1 };";
    for call in guide::FUNCTIONS.iter().flat_map(|(calls, _)| *calls) {
        let call = call.replace("delete_from(i)", "delete_from(1)");
        let is_command = ["append(", "delete_from(", "push(", "sort(", "reverse(", "send_"]
            .iter()
            .any(|name| call.contains(name));
        let statement = if is_command { call.clone() } else { format!("list.push({call})") };
        let body = format!("{values} {statement}; throw [\"reached\", list, map];");
        let script = FIGURE_2.replace("this.currentTerm += 1;", &body);
        let report = raftbank_change::search(&script, SEED, |_| {});
        let failure = report.unwrap_or_else(|mistake| panic!("{call}: {mistake:?}")).failure;
        assert!(failure.unwrap().evidence.contains("reached"), "{call}");
    }
}

#[test]
fn lessons_lead_to_suggestions_that_exist() {
    for (lesson, change) in CHANGES {
        assert!(find(lesson).is_some(), "{lesson}");
        assert!(SUGGESTIONS.iter().any(|suggestion| suggestion.name == change), "{change}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    /// Otherwise the drawn text would not lie under the text that is edited.
    #[test]
    fn the_pieces_of_a_line_are_the_line(line in "(if|this|//|[ a_.<é→\t]){0,12}") {
        prop_assert_eq!(pieces(&line).into_iter().map(|(text, _)| text).collect::<String>(), line);
    }
}
