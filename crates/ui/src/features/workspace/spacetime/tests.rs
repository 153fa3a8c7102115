//! Tests of the space-time diagram: its contents, layout, navigation and SVG export.

use super::view_model::{diagram, selection_of};
use super::*;
use crate::features::workspace::axis::drawing::{Size, TimeView};
use crate::features::workspace::axis::svg::svg;
use crate::features::workspace::testing::{Bank, act, advance, bank};
use crate::model::layers::Layer;
use crate::model::selection::Selection;
use crate::model::ui_state::UiState;
use crate::model::workspace::axis::{Target, View, Window, source};
use expect_test::expect;
use std::assert_matches;

const SIZE: Size = Size { width: 960.0, height: 352.0 };

fn watch(view: View) -> UiState {
    let mut watch = UiState::default();
    watch.workspace.axis = view;
    watch
}

/// Formats each lane's roles, the message counts and the annotations as text.
fn render(diagram: &Diagram) -> String {
    let ms = |time: Time| time.0 / 1000;
    let mut text = format!("{}\n", diagram.axis.window.words());
    for lane in &diagram.lanes {
        text += &lane.name;
        for span in &lane.role_spans {
            let (from, to) = (ms(span.from), ms(span.to));
            text += &format!(" | {:?} {} {from}-{to}", span.role, span.term);
        }
        text += "\n";
    }
    for kind in Kind::ALL {
        let own = || diagram.messages.iter().filter(|message| message.kind == kind);
        let lost = own().filter(|message| message.is_lost).count();
        text += &format!("{}: {}, {lost} lost\n", kind.name(), own().count());
    }
    for mark in &diagram.marks {
        text += &format!("{} {}-{}\n", mark.text, ms(mark.from), ms(mark.to));
    }
    text
}

/// Returns a two-second run with a crash, a pause, a partition and a pending payment.
fn faulty_run() -> Bank {
    let mut bank = bank();
    advance(&mut bank, 1000);
    for action in ["crash S1", "pause S3", "restart S1", "resume S3", "partition S2 | S1 S3"] {
        act(&mut bank, action);
        advance(&mut bank, 100);
    }
    act(&mut bank, "Alice: transfer Bob 4 via S2");
    advance(&mut bank, 500);
    bank
}

#[test]
fn lanes_messages_and_requests_match_the_run() {
    expect![[r#"
        0.000 s to 2.083 s
        S1 | Follower 0 0-394 | Follower 1 394-1000 | Down 1 1000-1200 | Follower 1 1200-1845 | Follower 2 1845-2000
        S2 | Follower 0 0-375 | Candidate 1 375-410 | Leader 1 410-1999 | Follower 1 1999-2000
        S3 | Follower 0 0-400 | Follower 1 400-1100 | Paused 1 1100-1300 | Follower 1 1300-1821 | Candidate 2 1821-1875 | Leader 2 1875-2000
        Alice
        Bob
        Payments: 1, 0 lost
        Blocks: 8, 2 lost
        Votes: 18, 2 lost
        Heartbeats: 109, 31 lost
        pays Bob 4, pending 1500-2000
    "#]].assert_eq(&render(&diagram(&faulty_run(), &watch(View::Whole))));
}

#[test]
fn clicking_a_message_selects_its_payload_and_highlights_related_messages() {
    let mut bank = bank();
    advance(&mut bank, 1000);
    act(&mut bank, "Alice: transfer Bob 4");
    advance(&mut bank, 300);
    let shown = diagram(&bank, &UiState::default());
    let first = |kind: Kind| shown.messages.iter().find(|message| message.kind == kind);
    let request = first(Kind::Payment).expect("Alice sent a request");
    let selection = selection_of(source(&bank), request.id).expect("it carries her request");
    assert_matches!(selection, Selection::Request(_));
    let block = first(Kind::Block).expect("the block was replicated");
    assert_matches!(selection_of(source(&bank), block.id), Some(Selection::Block(..)));
    let watch = UiState::with([Layer::inspector(selection)]);
    let selected = diagram(&bank, &watch);
    let selected = selected.messages.iter().filter(|message| message.is_selected);
    let kinds: Vec<(Kind, bool)> =
        selected.map(|message| (message.kind, message.is_reply)).collect();
    for wanted in
        [(Kind::Payment, false), (Kind::Payment, true), (Kind::Block, false), (Kind::Block, true)]
    {
        assert!(kinds.contains(&wanted), "{wanted:?} {kinds:?}");
    }
    assert!(kinds.iter().all(|(kind, _)| *kind != Kind::Heartbeat), "{kinds:?}");
}

/// Any window must show the same messages as that part of the whole run.
#[test]
fn any_window_shows_the_same_messages_as_the_whole_run() {
    let bank = faulty_run();
    let whole = diagram(&bank, &watch(View::Whole));
    for from in (0..1900).step_by(130) {
        let window = Window { from: Time(from * 1000), to: Time(from * 1000 + 90_000) };
        let part = diagram(&bank, &watch(View::Fixed { window, at: whole.axis.horizon.moment }));
        let seen = |diagram: &Diagram| -> Vec<Message> {
            let all =
                diagram.messages.iter().filter(|message| window.sees(message.sent, message.ends));
            all.copied().collect()
        };
        assert_eq!(seen(&part), seen(&whole), "from {from} ms");
    }
}

#[test]
fn labels_do_not_overlap() {
    let bank = faulty_run();
    for (view, size) in [(View::Usual, SIZE), (View::Whole, Size { width: 360.0, height: 250.0 })] {
        let labels = diagram(&bank, &watch(view)).draw(size, None).words;
        for (index, one) in labels.iter().enumerate() {
            assert_eq!(labels[..index].iter().find(|other| other.covers(one)), None, "{one:?}");
        }
    }
}

#[test]
fn a_small_diagram_keeps_request_labels_clear_of_the_fault_rows() {
    let mut bank = bank();
    advance(&mut bank, 1000);
    for action in ["cut S1 -> S3", "network delay=5ms-9ms loss=5%", "Alice: transfer Bob 4"] {
        act(&mut bank, action);
    }
    advance(&mut bank, 500);
    let labels =
        diagram(&bank, &UiState::default()).draw(Size { width: 358.0, height: 120.0 }, None).words;
    let y = |text: &str| labels.iter().find(|label| label.text.starts_with(text)).expect(text).y;
    for pair in ["S3", "cut", "slow", "pays Bob", "Alice"].windows(2) {
        assert!(y(pair[1]) - y(pair[0]) >= 12.0, "{pair:?}");
    }
}

#[test]
fn keyboard_and_pointer_reach_every_target() {
    let drawing = diagram(&faulty_run(), &UiState::default()).draw(SIZE, None);
    let mut target = None;
    for _ in 0..drawing.spots.len() {
        let next = drawing.next_target(target, true).expect("there are more");
        assert_ne!(Some(next), target);
        target = Some(next);
    }
    assert_eq!(drawing.next_target(target, true), None);
    let spot = drawing.spots[0];
    assert!(drawing.target_at(spot.from.0, spot.from.1).is_some());
    assert_matches!(drawing.target_at(500.0, 5.0), Some(Target::Moment(_)), "above the lanes");
}

#[test]
fn a_saved_diagram_is_well_formed() {
    let text = svg(&diagram(&faulty_run(), &watch(View::Whole)).draw(SIZE, None), "S1 & S2");
    let mut open = Vec::new();
    for tag in text.split('<').skip(1) {
        let name = tag.split([' ', '>', '/']).next().unwrap_or_default();
        if let Some(rest) = tag.strip_prefix('/') {
            assert_eq!(open.pop(), rest.split('>').next(), "{tag}");
        } else if !tag.split('>').next().is_some_and(|inner| inner.ends_with('/')) {
            open.push(name);
        }
    }
    assert!(open.is_empty(), "{open:?}");
    for word in ["S1 &amp; S2", "Alice", "leads term 1", ">cut<"] {
        assert!(text.contains(word), "the SVG lacks '{word}'");
    }
    assert!(!text.contains("NaN") && !text.contains("var("));
}
