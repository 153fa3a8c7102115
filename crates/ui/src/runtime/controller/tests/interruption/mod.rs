//! The interruption test: every interruption, after every step of every flow.
//!
//! A *flow* is something that takes several steps, such as an attack or the tour. An *interruption*
//! is anything else that a visitor may do meanwhile. Both are `tables` of [`Move`]s. A case plays a
//! flow up to a step, interrupts it, lets the page settle, and plays as much of the rest as is still
//! on offer. The `checks` run after each move, and know nothing of a particular flow. At the end,
//! every unsaved action must still be within reach (`moves`).
//!
//! The default tier takes a fixed sample of the cases, and `--all` takes every one.

mod checks;
mod moves;
mod tables;
mod visitor;

use super::tab::{Tab, signed};
use std::panic::catch_unwind;
use tables::{FLOWS, Flow, INTERRUPTIONS};
use test_effort::{effort, on_all_cores};
use visitor::{Move, Visitor};

/// The distance between two cases of the sample. It shares no factor with the number of
/// interruptions, so that the sample has them all.
const SAMPLE_STRIDE: usize = 13;

#[test]
fn every_flow_reaches_its_end_undisturbed() {
    let mut faults = Vec::new();
    for flow in FLOWS {
        let mut visitor = Visitor::before(flow);
        for step in flow.steps {
            assert!(
                visitor.make(*step),
                "{}: {step} is not on offer: {:#?}",
                flow.name,
                visitor.tab.view()
            );
        }
        faults.extend(visitor.leave().into_iter().map(|fault| format!("{}: {fault}", flow.name)));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

/// Tries every interruption after every step. A small run takes only one case in `SAMPLE_STRIDE`.
#[test]
fn every_case_survives_its_interruption_exhaustively() {
    let moments =
        FLOWS.iter().flat_map(|flow| (1..=flow.steps.len()).map(move |done| (flow, done)));
    let cases = moments
        .flat_map(|(flow, done)| INTERRUPTIONS.iter().map(move |other| (flow, done, *other)));
    let results = on_all_cores(cases.step_by(effort(SAMPLE_STRIDE, 1)), |(flow, done, other)| {
        let found = catch_unwind(|| interrupt(flow, done, other));
        let found = found.unwrap_or_else(|_| Some(vec!["a panic".to_owned()]))?;
        Some((format!("{}, after step {done}, {other}", flow.name), found))
    });
    let mut faults = Vec::new();
    let mut played = 0;
    for (case, found) in results.into_iter().flatten() {
        played += 1;
        faults.extend(found.first().map(|fault| format!("{case}: {fault}")));
    }
    println!("{played} cases");
    assert!(played > 2 * FLOWS.len(), "most interruptions are not on offer");
    assert!(faults.is_empty(), "{} of {played} cases:\n{}", faults.len(), faults.join("\n"));
}

/// Plays one interrupted case of each flow, and shows `inspect` the tab and the moves after each.
pub(super) fn sample(seed: usize, mut inspect: impl FnMut(&Tab, &str)) {
    for (number, flow) in (seed..).zip(FLOWS) {
        let (before, after) = flow.steps.split_at(1 + number % flow.steps.len());
        let interruption = [INTERRUPTIONS[number % INTERRUPTIONS.len()], Move::Settle];
        let mut visitor = Visitor::before(flow);
        let mut moves: Vec<String> = flow.start.iter().map(Move::to_string).collect();
        for step in before.iter().chain(&interruption).chain(after) {
            if visitor.try_move(*step).is_some() {
                moves.push(step.to_string());
                inspect(&visitor.tab, &moves.join("; "));
            }
        }
    }
}

/// Plays one case, and returns its faults. Returns `None` if the interruption is not on offer.
fn interrupt(flow: &Flow, done: usize, interruption: Move) -> Option<Vec<String>> {
    let (before, after) = flow.steps.split_at(done);
    let mut visitor = Visitor::before(flow);
    visitor.rehearse(before);
    if !visitor.make(interruption) {
        return None;
    }
    for step in [Move::Settle].iter().chain(after) {
        visitor.make(*step);
    }
    Some(visitor.leave())
}

#[test]
fn next_reaches_the_ending_whatever_is_pressed_in_between() {
    for seed in 0..effort(2, 20) {
        let mut visitor = Visitor::new(Tab::open(signed(3 + 2 * (seed % 2) as u8), seed as u64));
        let mut others = INTERRUPTIONS.iter().cycle().skip(seed).step_by(3 + seed);
        for round in 0..40 {
            if visitor.tab.ending().is_some() {
                break;
            }
            // A panel, a lesson or Compare has to be left first.
            let ways_on = ["Next ", "Close", "Leave"];
            assert!(
                ways_on.into_iter().any(|way| visitor.make(Move::Press(way))),
                "{seed}: {:#?}",
                visitor.tab.view()
            );
            if round < 24 && round % 2 == seed % 2 {
                visitor.make(Move::Wait(round as u32 % 5));
                visitor.make(*others.next().unwrap());
            }
            visitor.make(Move::Settle);
        }
        assert_eq!(visitor.tab.ending().map(|ending| ending.rows.len()), Some(6), "{seed}");
        assert_eq!(visitor.leave(), [""; 0], "{seed}");
    }
}
