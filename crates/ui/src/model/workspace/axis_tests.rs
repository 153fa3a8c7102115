//! Tests of following, panning and zooming on the time axis, and of its ticks.

use super::*;

fn at(ms: u64) -> Time {
    Time(ms * 1000)
}

fn horizon(end: u64, moment: u64) -> TimeBounds {
    TimeBounds { begin: Time::ZERO, end: at(end), moment: at(moment), past: moment < end }
}

fn axis(view: View, horizon: TimeBounds) -> Axis {
    Axis::new(view, horizon, Some(Span::secs(1)))
}

fn edges(view: View, horizon: TimeBounds) -> (u64, u64) {
    let window = axis(view, horizon).window;
    (window.from.0 / 1000, window.to.0 / 1000)
}

#[test]
fn a_view_follows_the_current_moment_with_a_margin() {
    assert_eq!(edges(View::Usual, horizon(300, 300)), (0, 1000), "it starts at time zero");
    assert_eq!(edges(View::Usual, horizon(5000, 5000)), (4040, 5040));
    assert_eq!(edges(View::Usual, horizon(5000, 2000)), (1300, 2300), "later events are shown too");
    assert_eq!(edges(View::Usual, horizon(5000, 4900)), (4040, 5040), "but not past the end");
    let zoomed = axis(View::Usual, horizon(5000, 5000)).zoomed(0.5);
    assert_eq!(edges(zoomed, horizon(6000, 6000)), (5520, 6020), "it still follows");
    assert_eq!(edges(View::Whole, horizon(4800, 4800)), (0, 5000));
}

#[test]
fn a_panned_view_stays_until_a_seek_leaves_it() {
    let now = horizon(5000, 5000);
    let view = axis(View::Usual, now).panned(-1.0);
    assert_eq!(edges(view, now), (3040, 4040));
    assert_eq!(edges(view, horizon(9000, 9000)), (3040, 4040), "it does not follow playback");
    assert_eq!(edges(view, horizon(9000, 3500)), (3040, 4040), "the moment is already visible");
    assert_eq!(edges(view, horizon(9000, 700)), (0, 1000), "the target of a seek is visible");
    let end = axis(view, now).panned(9.0);
    assert_eq!(end, View::Latest(Span::secs(1)), "at the end it follows again");
    assert_eq!(edges(axis(view, now).panned(-9.0), now), (0, 1000), "panning stops at the start");
}

#[test]
fn zooming_keeps_its_anchor_in_place() {
    let now = horizon(5000, 5000);
    let before = axis(axis(View::Usual, now).panned(-2.0), now);
    for (factor, anchor) in [(0.5, 0.0), (0.5, 0.25), (1.5, 1.0), (0.8, 0.5)] {
        let after = axis(before.moved(factor, anchor, anchor), now);
        assert!(
            before.window.at(anchor).0.abs_diff(after.window.at(anchor).0) < 3,
            "{factor} {anchor}"
        );
        assert_eq!(after.window.span() < before.window.span(), factor < 1.0);
    }
    let near = axis(before.moved(0.0, 0.5, 0.5), now);
    assert_eq!(near.window.span(), Span::ms(1));
    assert_eq!(before.moved(99.0, 0.5, 0.5), View::Whole, "zooming stops at the whole run");
    assert_eq!(before.toggled(), View::Whole);
    assert_eq!(axis(View::Whole, now).toggled(), View::Usual);
}

#[test]
fn ticks_are_round_and_few() {
    let labels = |from: u64, to: u64| {
        let ticks = Window { from: Time(from), to: Time(to) }.ticks(6);
        assert!((1..=6).contains(&ticks.len()), "{ticks:?}");
        ticks.into_iter().map(|(_, labels)| labels).collect::<Vec<_>>().join(", ")
    };
    assert_eq!(labels(0, 1_000_000), "0.0 s, 0.2 s, 0.4 s, 0.6 s, 0.8 s, 1.0 s");
    assert_eq!(
        labels(1_234_000, 1_244_000),
        "1.234 s, 1.236 s, 1.238 s, 1.240 s, 1.242 s, 1.244 s"
    );
    assert_eq!(labels(55_000_000, 65_000_000), "56 s, 58 s, 1:00, 1:02, 1:04");
    assert_eq!(labels(0, 7_200_000_000), "0 s, 30:00, 1:00:00, 1:30:00, 2:00:00");
}
