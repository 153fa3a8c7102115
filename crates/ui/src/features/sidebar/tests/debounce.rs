//! Tests that the sidebar's sentence stays long enough to be read at every playback speed.

use super::super::commentary::{PlaybackSpeed, claims};
use super::super::debounce::Debouncer;
use crate::base::Span;
use crate::features::timeline::SPEEDS;
use crate::sim::Simulation;
use crate::testing::{act, fresh, run_ms};

/// Interval between renders of the page.
const RENDER_MS: u64 = 100;

/// Minimum time that any sentence must stay.
const LEAST_MS: u64 = 500;

/// Returns the sentences shown at a speed, each with its duration in milliseconds.
fn seen(simulation: &mut Simulation, us_per_ms: u64, renders: u64) -> Vec<(String, u64)> {
    let mut debouncer = Debouncer::default();
    let mut seen: Vec<(String, u64)> = Vec::new();
    for render in 0..renders {
        let speed = PlaybackSpeed { us_per_ms };
        let (world, at_ms) = (simulation.world(), (render * RENDER_MS) as f64);
        let text = debouncer.choose(claims(simulation, speed), world, at_ms, true).now();
        match seen.last_mut() {
            Some((last, time)) if *last == text => *time += RENDER_MS,
            _ => seen.push((text, RENDER_MS)),
        }
        simulation.run_until(simulation.world().now() + Span::us(us_per_ms * RENDER_MS));
    }
    seen
}

#[test]
fn nothing_flickers_at_any_speed() {
    for (name, us_per_ms) in SPEEDS {
        for trouble in ["chaos off", "load 20/s", "crash S2", "partition S1 S2 | S3 S4 S5"] {
            let mut simulation = fresh(5);
            run_ms(&mut simulation, 1_500);
            act(&mut simulation, trouble);
            act(&mut simulation, "Alice: transfer Bob 10");
            let renders = if us_per_ms > 1_000 { 30 } else { 200 };
            let seen = seen(&mut simulation, us_per_ms, renders);
            let whole = &seen[..seen.len() - 1];
            let short = whole.iter().find(|(_, time)| *time < LEAST_MS);
            assert_eq!(short, None, "{name}, {trouble}: {seen:#?}");
        }
    }
}

#[test]
fn an_action_changes_the_sentence_at_once() {
    let mut simulation = fresh(5);
    run_ms(&mut simulation, 2_000);
    let mut debouncer = Debouncer::default();
    let mut text = |simulation: &Simulation, at_ms| {
        let claims = claims(simulation, PlaybackSpeed { us_per_ms: 20 });
        debouncer.choose(claims, simulation.world(), at_ms, true).now()
    };
    assert!(text(&simulation, 0.0).contains("the others follow"));
    act(&mut simulation, "partition S1 S2 | S3 S4 S5");
    let sentence = text(&simulation, 100.0);
    assert!(sentence.contains("partition"), "{sentence}");
}

#[test]
fn seeking_while_paused_shows_the_top_claim() {
    let mut simulation = fresh(5);
    run_ms(&mut simulation, 1_000);
    let mut debouncer = Debouncer::default();
    for step in 0..200 {
        let first = claims(&simulation, PlaybackSpeed::STILL).remove(0);
        let chosen = debouncer.choose(
            claims(&simulation, PlaybackSpeed::STILL),
            simulation.world(),
            0.0,
            false,
        );
        assert_eq!(chosen, first, "step {step}");
        run_ms(&mut simulation, 7);
    }
}
