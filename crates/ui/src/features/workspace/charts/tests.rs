//! Tests of the Charts view model: measured values and the number of points.

use super::*;
use crate::features::workspace::axis::drawing::{Size, TimeView};
use crate::features::workspace::testing::{act, advance, bank, from_history};
use crate::model::ui_state::UiState;
use crate::model::workspace::axis::{Target, View};
use crate::testing::{at, history_of, sample_random_run};
use expect_test::expect;
use raftbank_bank::base::Rules;
use raftbank_bank::client::Status;
use raftbank_sim::sim::swarm;
use std::assert_matches;
use test_effort::effort;

#[test]
fn charts_show_load_and_then_a_partition() {
    let mut bank = bank();
    advance(&mut bank, 1000);
    act(&mut bank, "load 20/s");
    advance(&mut bank, 4000);
    act(&mut bank, "partition S1 | S2 | S3");
    advance(&mut bank, 3000);
    let charts = charts(&bank, &UiState::default());
    let at = |ms: u64| {
        charts.name_of(Target::Moment(Time(ms * 1000))).expect("every moment has a description")
    };
    expect![[r#"
        0.100 s: Median latency –, Committed 0 so far, Waiting 0, Messages 23, Mining –, Largest disk 0 KB
        3.000 s: Median latency about 100 ms, Committed 37 so far, Waiting 2, Messages 210, Mining 16 ms, Largest disk 35 KB
        7.000 s: Median latency –, Committed 63 so far, Waiting 32, Messages 40, Mining –, Largest disk 67 KB
        9.000 s: Median latency –, Committed –, Waiting –, Messages –, Mining –, Largest disk –"#]]
    .assert_eq(&[at(100), at(3000), at(7000), at(9000)].join("\n"));
    // Median latency has no points during the partition, and the leader spans match the history.
    let latency = &charts.charts[0].points;
    assert!(latency.iter().any(|point| point.value.is_some()));
    let after = latency.iter().filter(|point| point.from >= Time(5_600_000));
    assert!(after.clone().count() > 3 && after.clone().all(|point| point.value.is_none()));
    let led: Vec<Time> =
        bank.viewed().history().leader_spans().iter().map(|period| period.span.from).collect();
    let drawn: Vec<Time> =
        charts.faults.leader_spans.iter().map(|period| period.span.from).collect();
    assert_eq!(drawn, led);
}

#[test]
fn the_median_of_one_payment_is_its_latency() {
    let mut bank = bank();
    advance(&mut bank, 1000);
    act(&mut bank, "partition S1 | S2 | S3");
    act(&mut bank, "Alice: transfer Bob 10");
    advance(&mut bank, 4000);
    act(&mut bank, "heal");
    advance(&mut bank, 10_000);
    let alice = bank.shown().world().clients().next().unwrap();
    let request = alice.requests()[0];
    let Status::Done { at, .. } = request.status else { panic!("{request:?}") };
    let latency = &charts(&bank, &UiState::default()).charts[0];
    assert_eq!(
        latency.words_at(at),
        format!("{} ms", at.since(request.submitted_at).as_ms().round())
    );
}

#[test]
fn the_number_of_points_is_bounded_at_any_zoom() {
    let mut bank = bank();
    advance(&mut bank, 200_000);
    let whole = charts(&bank, &UiState::default());
    assert!((32..=130).contains(&whole.charts[0].points.len()));
    let mut watch = UiState::default();
    watch.workspace.axis = View::Latest(raftbank_bank::base::Span::ms(10));
    let near = charts(&bank, &watch);
    assert!((8..=12).contains(&near.charts[0].points.len()));
    assert!(near.charts[3].at(Time(199_000_000)).is_some(), "heartbeats never stop");
    let drawing = near.draw(Size { width: 1464.0, height: 350.0 }, None);
    assert_eq!((drawing.plots.len(), drawing.height), (6, 350.0));
    assert_matches!(drawing.target_at(300.0, 90.0), Some(Target::Moment(_)));
}

fn waiting(charts: &Charts) -> &Chart {
    charts
        .charts
        .iter()
        .find(|chart| chart.metric == super::Metric::Waiting)
        .expect("it is charted")
}

/// Counts the pending requests in the clients' own lists.
fn pending_in(simulation: &Simulation) -> f64 {
    let requests = simulation.world().clients().flat_map(|client| client.requests());
    requests.filter(|state| state.status == Status::Pending).count() as f64
}

#[test]
fn nothing_waits_once_a_request_is_answered() {
    for request in ["transfer Bob 10", "transfer Bob 150", "transfer Bob 500", "balance"] {
        let mut bank = bank();
        advance(&mut bank, 1000);
        act(&mut bank, &format!("Alice: {request}"));
        let mut seen = Vec::new();
        for _ in 0..400 {
            let now = bank.shown().world().now();
            seen.push(waiting(&charts(&bank, &UiState::default())).words_at(now));
            assert_eq!(seen.last(), Some(&pending_in(bank.shown()).to_string()), "{request}");
            advance(&mut bank, 1);
        }
        seen.dedup();
        assert_eq!(seen, ["1", "0"], "{request}");
    }
}

#[test]
fn waiting_matches_the_clients_at_any_moment_of_random_runs() {
    let mut busy = 0;
    for seed in 0..effort(4, 12) {
        let mut samples = Vec::new();
        sample_random_run(seed, 1, |simulation| {
            samples.push((simulation.world().now(), pending_in(simulation)))
        });
        let bank = from_history(history_of(swarm::sample(seed, Rules::ALL_ON)));
        let charts = charts(&bank, &UiState::default());
        let chart = waiting(&charts);
        // A moment's value is the one after its last step.
        for pair in samples.windows(2).filter(|pair| pair[0].0 < pair[1].0) {
            let (time, pending) = pair[0];
            if chart.words_at(time).starts_with('≤') {
                assert!(chart.at(time) >= Some(pending), "seed {seed} at {time:?}");
            } else {
                assert_eq!(chart.at(time), Some(pending), "seed {seed} at {time:?}");
            }
            busy += usize::from(pending > 0.0 && chart.exactly_at(time).is_some());
        }
    }
    assert!(busy > effort(50, 1_000), "only {busy} moments had pending requests");
}

#[test]
fn a_bank_without_events_keeps_its_last_values() {
    let mut bank = bank();
    advance(&mut bank, 1000);
    act(&mut bank, "Alice: transfer Bob 500");
    while pending_in(bank.shown()) > 0.0 {
        advance(&mut bank, 1);
    }
    ["crash S1", "crash S2", "crash S3"].into_iter().for_each(|crash| act(&mut bank, crash));
    advance(&mut bank, 20_000);
    let whole = charts(&bank, &UiState::default());
    assert_eq!(waiting(&whole).points.last().and_then(|point| point.value), Some(0.0));
    let mut watch = UiState::default();
    watch.workspace.axis = View::Latest(Span::secs(4));
    let disk = charts(&bank, &watch).charts[5].at(at(20_000));
    assert!(disk > Some(0.0) && disk == whole.charts[5].at(at(21_000)), "{disk:?}");
}

#[test]
fn a_past_moment_shows_its_own_disk_usage() {
    let mut bank = bank();
    advance(&mut bank, 1200);
    let disk = |bank: &Branches| charts(bank, &UiState::default()).charts[5].at(at(1200));
    let before = disk(&bank);
    act(&mut bank, "Alice: transfer Bob 10");
    advance(&mut bank, 1000);
    bank.look_at(bank.live().id(), at(1200));
    assert_eq!(disk(&bank), before);
}
