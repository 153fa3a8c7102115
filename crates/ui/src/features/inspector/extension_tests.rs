//! Tests that the sidebar's *Why?* names the extension behind what is seen, and only if it is on.

use super::Inspector;
use crate::model::layers::Layer;
use crate::model::standing::Headline;
use crate::model::ui_state::UiState;
use crate::testing::{act, new_simulation, run_ms};
use raftbank_bank::base::Rules;
use raftbank_sim::sim::Config;

/// Returns the answer of the headline's *Why?*, ten seconds after some faults. S1 led before them.
fn why_after(rules: Rules, faults: &[&str]) -> Inspector {
    let mut simulation = new_simulation(Config { rules, ..Config::default() }, 1);
    act(&mut simulation, "nudge S1");
    run_ms(&mut simulation, 1_000);
    faults.iter().for_each(|fault| act(&mut simulation, fault));
    run_ms(&mut simulation, 10_000);
    let why = Some(Headline::of(simulation.world()).question());
    Inspector::of(&simulation, &UiState::with(why.map(Layer::Why)), &|_| None).unwrap()
}

#[test]
fn an_extension_is_named_with_the_button_that_removes_it() {
    let has_button = |inspector: &Inspector| {
        inspector.actions.iter().any(|button| button.label.ends_with("Raft as in the paper"))
    };
    for (faults, expected) in [
        (&["crash S1", "crash S2", "crash S3"][..], &["Pre-vote"][..]),
        (&["isolate S5"], &["Pre-vote"]),
        (&["isolate S1"], &["Pre-vote", "Check-quorum"]),
        (&["crash S2", "crash S3", "crash S4"], &["Pre-vote", "Check-quorum"]),
        (&["crash S5"], &[]),
        (&[], &[]),
    ] {
        let inspector = why_after(Rules::ALL_ON, faults);
        let names = inspector.remarks.iter().filter_map(|text| text.split(',').next());
        assert_eq!(names.collect::<Vec<_>>(), expected, "{faults:?}");
        assert_eq!(has_button(&inspector), !expected.is_empty(), "{faults:?}");

        let in_paper = why_after(Rules::ALL_ON.without_extensions(), faults);
        assert!(in_paper.remarks.is_empty() && !has_button(&in_paper), "{faults:?}");
    }
}
