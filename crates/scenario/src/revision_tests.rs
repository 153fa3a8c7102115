//! Tests of the engine revision on which a text is played, and of floods on old revisions.

use super::{Preparation, Scenario, ScenarioError, TextOrigin, play_exactly};
use raftbank_bank::base::{Revision, Span};
use raftbank_sim::sim::{Run, RunError};

/// The expectation holds up to revision 7, whose `quiet` did not wait for the disks.
const FALSE_TODAY: &str = "cluster servers=3 seed=1 leader=S1
    run until quiet
    disk S3 2s
    Alice: transfer Bob 10
    run until quiet
    expect not S3 Alice 90";

/// Up to revision 7, the liar's messages multiply during the next wait.
const BEFORE_FLOOD: &str = "cluster servers=3 leader=S1 on=signatures off=pre-vote
    lie S1 two-chains
    disk S1 5s
    Alice: transfer Bob 1 via S1
    run 200ms
    crash S2
    nudge S3";

/// Plays a text, and returns the revision on which it has passed.
fn played_on(text: &str, origin: TextOrigin) -> Result<u32, ScenarioError> {
    let scenario = Scenario::parse(text).unwrap();
    let mut preparation = Preparation::of(&scenario, origin, u64::MAX).unwrap();
    while !preparation.advance(1000)? {}
    Ok(preparation.into_lesson().revision().0)
}

fn on_revision_7(text: &str) -> String {
    text.replace("leader=S1", "leader=S1 revision=7")
}

#[test]
fn an_older_engine_only_adds_advice_to_the_error_of_a_written_text() {
    let error = played_on(FALSE_TODAY, TextOrigin::Written).unwrap_err();
    assert_eq!(error.line, 6);
    assert!(error.message.contains("add revision=7 to its 'cluster' line"), "{error}");
    assert_eq!(played_on(&on_revision_7(FALSE_TODAY), TextOrigin::Written), Ok(7));

    let false_always = FALSE_TODAY.replace("not S3 Alice 90", "Alice 1");
    let error = played_on(&false_always, TextOrigin::Written).unwrap_err();
    assert!(!error.message.contains("revision="), "{error}");
}

#[test]
fn only_a_link_without_a_revision_looks_for_its_engine() {
    assert_eq!(played_on(FALSE_TODAY, TextOrigin::of_link(None).unwrap()), Ok(7));
    assert_eq!(played_on(FALSE_TODAY, TextOrigin::of_link(Some("7")).unwrap()), Ok(7));
    assert_eq!(played_on(FALSE_TODAY, TextOrigin::Work(Revision(7))), Ok(7));
    for origin in [TextOrigin::Shared(Revision(8)), TextOrigin::Work(Revision(8))] {
        assert_eq!(played_on(FALSE_TODAY, origin).unwrap_err().line, 6);
    }
    assert!(TextOrigin::of_link(Some("eight")).is_err());
    let scenario = Scenario::parse(FALSE_TODAY).unwrap();
    assert!(Preparation::of(&scenario, TextOrigin::Shared(Revision(99)), 1).is_err());
}

#[test]
fn a_revision_in_the_text_wins_over_that_of_its_link() {
    assert_eq!(played_on(&on_revision_7(FALSE_TODAY), TextOrigin::Shared(Revision(8))), Ok(7));
}

#[test]
fn a_flood_ends_a_scenario_on_every_revision_that_has_it() {
    for revision in 3..=7 {
        let text = format!("{BEFORE_FLOOD}\nrun 2s");
        let error = played_on(&text, TextOrigin::Shared(Revision(revision))).unwrap_err();
        assert!(error.line == 8 && error.message.contains("flood"), "{revision}: {error}");
    }
}

#[test]
fn a_flood_on_an_older_engine_does_not_hold_up_todays_error() {
    let text = format!("{BEFORE_FLOOD}\nrun 2s\nexpect Bob 101");
    for origin in [TextOrigin::Written, TextOrigin::SharedUnnamed] {
        assert_eq!(played_on(&text, origin).unwrap_err().line, 9);
    }
}

#[test]
fn a_flood_stops_a_simulation_and_its_replay() {
    let scenario = Scenario::parse(&on_revision_7(BEFORE_FLOOD)).unwrap();
    let (_, mut bank) = play_exactly(&scenario).unwrap();
    bank.run_until(bank.world().now() + Span::secs(2));
    let flood = bank.world().flood().expect("it floods");
    assert!(!bank.step());

    let run = Run { steps: bank.world().steps() + 1_000_000, ..bank.to_run() };
    let mut replay = run.replay().unwrap();
    let end = std::iter::repeat_with(|| replay.advance(1000)).find(|result| *result != Ok(false));
    assert_eq!(end, Some(Err(RunError::Flood(flood))));
}

#[test]
fn the_heartbeats_on_a_slow_network_are_no_flood() {
    let text = "cluster servers=9 leader=S1 heartbeat=2ms election=20s-30s\n\
                network delay=3s\nrun 4s";
    let (_, bank) = play_exactly(&Scenario::parse(text).unwrap()).unwrap();
    assert!(bank.world().in_flight().count() > 10_000);
}
