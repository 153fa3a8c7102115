//! Tests that a label is beside its message and covers nothing.

use super::super::geometry::Rect;
use super::super::labels::place;
use super::super::motion::{Mark, MarkKind, endpoints};
use super::super::sizes::LEADER;
use super::*;
use crate::testing::{act, play};
use std::collections::BTreeSet;

/// The greatest distance between a label and its message.
const DISTANCE_MAX: f64 = 32.0;

/// Checks the labels of the present moment, both paused and playing, and returns their texts.
fn checked_labels(simulation: &Simulation, pane: Pane) -> Vec<String> {
    let diagram_state = DiagramState { pane, ..DiagramState::default() };
    let drawn = ClusterDiagram::of(simulation, &diagram_state, &Emphasis::default(), None);
    let (placements, sizes) = (drawn.placements(), &drawn.layout.sizes);
    let bounds = |mark: &Mark| {
        let (from, to) = endpoints(mark, &drawn, &placements).expect("both ends are drawn");
        mark.bounds(from.towards(to, mark.part), sizes)
    };
    let scissors = drawn.scissors();
    let mut texts = Vec::new();
    for is_still in [true, false] {
        let motion = Motion { is_still, ..Motion::of(simulation, &drawn) };
        let is_avoided = |mark: &&Mark| {
            is_still || !matches!(mark.kind, MarkKind::Heartbeat | MarkKind::HeartbeatReply)
        };
        let mut taken: Vec<Rect> = motion.marks.iter().filter(is_avoided).map(bounds).collect();
        taken.extend(overlap::boxes(&drawn).into_iter().map(|(_, bounds)| bounds));
        for (text, label) in place(&drawn, &placements, &motion) {
            let context = format!("“{text}” at {} in {pane:?}", simulation.world().now());
            let has_text = |mark: &&Mark| motion.labels.contains(&(mark.message, text.to_owned()));
            let mut messages = motion.marks.iter().filter(has_text).map(bounds);
            assert!(messages.any(|message| label.is_near(&message, DISTANCE_MAX)), "{context}");
            assert!(!taken.iter().any(|other| label.is_near(other, 0.0)), "{context}");
            for spot in &drawn.layout.servers {
                assert!(label.distance(spot.at) >= LEADER * sizes.radius, "{context}");
            }
            if let Some((at, _)) = scissors {
                assert!(label.distance(at) >= sizes.scissors_radius(), "{context}");
            }
            taken.push(label);
            texts.push(text.to_owned());
        }
    }
    texts
}

#[test]
fn a_payment_has_its_label_as_it_leaves_the_card() {
    let mut simulation = play("cluster leader=S1").shown().clone();
    act(&mut simulation, "Alice: transfer Bob 10");
    step_until(&mut simulation, |simulation| {
        let marks = Motion::of(simulation, &diagram(simulation)).marks;
        marks.iter().any(|mark| mark.kind == MarkKind::Payment)
    });
    let labels = checked_labels(&simulation, Pane::new(928, 424));
    assert!(labels.iter().any(|text| text == "Pay Bob 10"), "{labels:?}");
}

#[test]
fn labels_stay_beside_their_messages_and_cover_nothing() {
    for pane in [Pane::new(928, 424), Pane::new(928, 296), Pane::new(390, 356)] {
        let mut simulation = play("cluster leader=S1; isolate S3").shown().clone();
        act(&mut simulation, "Alice: transfer Bob 10 via S1");
        let mut seen: BTreeSet<String> = BTreeSet::new();
        for _ in 0..2_000 {
            if simulation.world().in_flight().next().is_none() {
                assert!(simulation.step());
                continue;
            }
            seen.extend(checked_labels(&simulation, pane));
            if seen.contains("Paid") {
                break;
            }
            run_ms(&mut simulation, 3);
        }
        for text in ["Pay Bob 10", "Store block 2", "Stored", "Paid"] {
            assert!(seen.contains(text), "{text} in {pane:?}: {seen:?}");
        }
    }
}
