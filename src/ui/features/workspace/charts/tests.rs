//! Tests of the Charts view model: measured values and the number of points.

use super::*;
use crate::ui::features::workspace::axis::View;
use crate::ui::features::workspace::axis::drawing::{Size, Target, TimeView};
use crate::ui::features::workspace::testing::{act, advance, bank};
use crate::ui::model::selection::UiState;
use expect_test::expect;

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
        0.100 s: Median latency –, Committed 0, Waiting 0, Messages 23, Mining –, Largest disk 0 KB
        3.000 s: Median latency 100 ms, Committed 20, Waiting 4, Messages 210, Mining 16 ms, Largest disk 35 KB
        7.000 s: Median latency –, Committed 0, Waiting 32, Messages 40, Mining –, Largest disk 67 KB
        9.000 s: Median latency –, Committed –, Waiting –, Messages –, Mining –, Largest disk –"#]]
    .assert_eq(&[at(100), at(3000), at(7000), at(9000)].join("\n"));
    // Median latency has no points during the partition, and the leader spans match the history.
    let latency = &charts.charts[0].points;
    assert!(latency.iter().any(|point| point.value.is_some()));
    let after = latency.iter().filter(|point| point.from >= Time(5_600_000));
    assert!(after.clone().count() > 3 && after.clone().all(|point| point.value.is_none()));
    let led: Vec<Time> =
        bank.viewed().history().leader_spans().iter().map(|it| it.span.from).collect();
    assert_eq!(charts.faults.reigns.iter().map(|it| it.spell.from).collect::<Vec<_>>(), led);
}

#[test]
fn the_number_of_points_is_bounded_at_any_zoom() {
    let mut bank = bank();
    advance(&mut bank, 200_000);
    let whole = charts(&bank, &UiState::default());
    assert!((32..=130).contains(&whole.charts[0].points.len()));
    let mut watch = UiState::default();
    watch.dock.axis = View::Latest(crate::base::Span::ms(10));
    let near = charts(&bank, &watch);
    assert!((8..=12).contains(&near.charts[0].points.len()));
    assert!(near.charts[3].at(Time(199_000_000)).is_some(), "heartbeats never stop");
    let drawing = near.draw(Size { width: 1464.0, height: 350.0 }, None);
    assert_eq!((drawing.plots.len(), drawing.height), (6, 350.0));
    assert!(matches!(drawing.target_at(300.0, 90.0), Some(Target::Moment(_))));
}
