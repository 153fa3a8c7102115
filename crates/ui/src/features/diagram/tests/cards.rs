//! Tests what client cards of each size say, the hint to drag, and the smallest text.

use super::super::controls::Controls;
use super::super::figure::Figure;
use super::super::geometry::Rect;
use super::super::{ClientMark, draw};
use super::figure::texts;
use super::*;
use crate::bank::Operation;
use crate::base::AccountId;
use crate::features::clients::Line;
use crate::testing::act;

/// Draws Alice's card with these lines, and returns the text of each row below its header.
fn rows(lines: &[Line], width: f64, height: f64) -> Vec<String> {
    let alice = diagram(&simulation(1, 42)).clients.remove(0);
    let mark = ClientMark { lines: lines.to_vec(), ..alice };
    let svg = draw::client(&mark, &Rect::new(0.0, 0.0, width, height), false);
    let without_tags = |text: &str| {
        let pieces = text.split('<').filter_map(|piece| Some(piece.split_once('>')?.1));
        pieces.collect::<String>().trim().to_owned()
    };
    svg.split("<text").skip(3).map(without_tags).collect()
}

#[test]
fn a_smaller_card_drops_the_second_request_but_never_a_reason() {
    let to = AccountId::new(2).expect("Bob's account");
    let refused = Line::Refused(Operation::Transfer { to, amount: 150 }, "insufficient funds");
    let card = |width, height| rows(&[refused, Line::Paid(to, 5)], width, height);
    assert_eq!(card(204.0, 106.0), ["150 to Bob", "refused: insufficient funds", "paid 5 to Bob"]);
    assert_eq!(card(204.0, 70.0), ["150 to Bob", "refused: insufficient funds"]);
    assert_eq!(card(204.0, 42.0), ["150 insufficient funds"]);
    assert_eq!(card(118.0, 70.0), ["150 refused:", "insufficient funds"]);
    assert_eq!(card(108.0, 42.0), ["insufficient funds"]);

    let pending = Line::Pending(1, Operation::Transfer { to, amount: 10 });
    assert_eq!(rows(&[pending, refused], 118.0, 70.0), ["pending:", "10 to Bob"]);
    assert_eq!(rows(&[pending, refused], 108.0, 42.0), ["pending"]);
}

#[test]
fn a_pending_request_without_a_row_keeps_its_symbol() {
    let alice = diagram(&simulation(1, 42)).clients.remove(0);
    let lines = vec![Line::Was(90), Line::Pending(2, Operation::Balance)];
    let symbol = lines[1].glyph().path();
    let svg =
        draw::client(&ClientMark { lines, ..alice }, &Rect::new(0.0, 0.0, 118.0, 42.0), false);
    assert!(svg.contains(symbol) && !svg.contains("2 pending"), "{svg}");
}

#[test]
fn the_hint_to_drag_needs_servers_that_are_together() {
    let has_hint = |simulation: &Simulation| {
        let phone = ViewState { pane: Pane::new(390, 422), ..ViewState::default() };
        let diagram = ClusterDiagram::of(simulation, &phone, &Emphasis::default(), None);
        Controls::of(simulation.world(), &diagram, Vec::new()).drag_hint.is_some()
    };
    let mut five = simulation(5, 42);
    run_ms(&mut five, 2000);
    assert!(has_hint(&five) && !has_hint(&simulation(1, 42)));
    act(&mut five, "isolate S1");
    assert!(!has_hint(&five));
}

#[test]
fn no_text_is_under_twelve_pixels() {
    let mut simulation = new_simulation(Config { servers: 9, clients: 8, ..Config::default() }, 42);
    act(&mut simulation, "Alice: transfer Bob 10");
    for _ in 0..100 {
        run_ms(&mut simulation, 10);
        for (width, height) in [(360, 230), (390, 422), (944, 152), (944, 448)] {
            let look = ViewState { pane: Pane::new(width, height), ..ViewState::default() };
            for (text, size) in texts(&Figure { look, ..Figure::default() }.svg(&simulation)) {
                assert!(size >= 12.0, "“{text}” has {size} pixels at {width} by {height}");
            }
        }
    }
}
