//! Tests that a refused or pending payment never looks paid, in any view.

use super::axis::drawing::{DIAMOND, REFUSAL, Size, TimeView};
use super::axis::style::Colour;
use super::axis::svg::inline_svg;
use super::heights::BlocksPane;
use super::testing::{Bank, act, advance, bank};
use super::{charts, events, follow, history, links, spacetime};
use crate::features::branches::Differences;
use crate::features::inspector::Inspector;
use crate::features::logs::{CellState, LogRows, Options};
use crate::features::share::print::Printout;
use crate::model::layers::Layer;
use crate::model::selection::{DiagramState, Selection};
use crate::model::ui_state::UiState;
use crate::model::workspace::FollowState;
use crate::model::workspace::axis::{Target, View};
use crate::model::workspace::requests::{RequestStatus, pending};
use crate::testing::at;
use crate::widgets::Glyph;
use expect_test::expect;
use raftbank_why::Question;

/// Amounts that Alice cannot pay. A block refuses the first, and the second needs no block.
const TOO_MUCH: [u64; 2] = [150, 500];
const REFUSED: &str = "refused: insufficient funds";
const SIZE: Size = Size { width: 960.0, height: 300.0 };

/// Returns a run `ms` milliseconds after Alice asked to pay Bob.
fn paying(amount: u64, ms: u64) -> Bank {
    let mut bank = bank();
    advance(&mut bank, 1_000);
    act(&mut bank, &format!("Alice: transfer Bob {amount}"));
    advance(&mut bank, ms);
    bank
}

fn answered(amount: u64) -> Bank {
    paying(amount, 300)
}

fn whole() -> UiState {
    let mut state = UiState::default();
    state.workspace.axis = View::Whole;
    state
}

fn struck(amount: u64) -> String {
    format!("text-decoration=\"line-through\">{amount}</tspan>")
}

fn inspect(bank: &Bank, selection: Option<Selection>, question: Option<Question>) -> Inspector {
    let state =
        UiState::with(selection.map(Layer::inspector).into_iter().chain(question.map(Layer::Why)));
    Inspector::of(bank.shown(), &state, &|_| None).expect("it is inspected")
}

#[test]
fn follow_marks_refused_and_pending_payments() {
    let mut text = String::new();
    for bank in [answered(10), answered(150), answered(500), paying(10, 50)] {
        let view = follow::view_model::view(bank.shown(), FollowState::default());
        let (request, chart) = (&view.requests[0], view.waterfall.expect("it is followed"));
        let last =
            chart.rows.last().and_then(|row| row.bars.last()).map(|bar| bar.activity.class());
        let (glyph, commit) =
            (request.summary.status.glyph(), chart.committed.map(|(_, text)| text));
        text += &format!(
            "{glyph:?} {}; {commit:?}; {last:?}; {}\n",
            request.operation, chart.is_refused_at_once
        );
    }
    expect![[r#"
        Paid pays Bob 10; Some("committed: two of three"); Some("answered"); false
        Refused 150 to Bob, refused: insufficient funds; Some("refusal committed: two of three"); Some("refused"); false
        Refused 500 to Bob, refused: insufficient funds; None; Some("refused"); true
        Pending pays Bob 10; None; Some("asked"); false
    "#]].assert_eq(&text);
}

#[test]
fn the_path_of_a_payment_without_a_block_ends_with_its_answer() {
    let rows = |bank: &Bank| {
        let chart = follow::view_model::view(bank.shown(), Default::default()).waterfall.unwrap();
        chart.rows.into_iter().map(|row| (row.name, row.took)).collect::<Vec<_>>()
    };
    let soon = rows(&answered(500));
    assert_eq!(
        soon.iter().map(|(name, _)| name).collect::<Vec<_>>(),
        ["Alice to S3", "S3 to Alice"]
    );
    assert_eq!(rows(&paying(500, 2_000)), soon);
}

#[test]
fn history_draws_nothing_green_for_a_refusal() {
    let drawn =
        |amount| inline_svg(&history::history(&answered(amount), &whole()).draw(SIZE, None));
    assert!(drawn(10).contains(DIAMOND) && !drawn(10).contains(REFUSAL));
    for amount in TOO_MUCH {
        let svg = drawn(amount);
        assert!(svg.contains(REFUSAL) && svg.contains(&struck(amount)), "{svg}");
        assert!(svg.contains(REFUSED) && !svg.contains("--money"), "{svg}");
        let view = history::history(&answered(amount), &whole());
        let name = view.name_of(Target::Request(view.clients[0].operations[0].found.id));
        assert!(name.is_some_and(|name| name.contains(REFUSED) && !name.contains("took effect")));
    }
}

/// Between the commit and the answer, only the block tells that the payment is refused.
#[test]
fn no_moment_of_a_refused_payment_looks_paid() {
    for amount in TOO_MUCH {
        let mut bank = paying(amount, 0);
        for ms in (0..300).step_by(3) {
            let history = inline_svg(&history::history(&bank, &whole()).draw(SIZE, None));
            assert!(!history.contains("--money"), "History after {ms} ms");
            let logs = LogRows::of(bank.shown(), &Options::default());
            let mut committed =
                logs.cells().filter(|cell| cell.index == 2 && cell.state == CellState::Committed);
            assert!(committed.all(|cell| cell.has_refusal), "Logs after {ms} ms");
            let chart =
                follow::view_model::view(bank.shown(), Default::default()).waterfall.unwrap();
            assert!(chart.committed.is_none_or(|(_, text)| text.starts_with("refusal")));
            assert!(
                chart
                    .rows
                    .iter()
                    .flat_map(|row| &row.bars)
                    .all(|bar| bar.activity.class() != "answered")
            );
            advance(&mut bank, 3);
        }
        assert_eq!(pending(bank.shown().world()), 0);
    }
}

#[test]
fn the_logs_mark_each_outcome() {
    let newest = |bank: &Bank| {
        let logs = LogRows::of(bank.shown(), &Options::default());
        let cell = logs.rows[1].cells.last().expect("S2 has blocks");
        assert_eq!(cell.has_refusal, cell.description.contains("refused"));
        format!("{}\n", cell.description)
    };
    let mut mixed = paying(1, 60);
    act(&mut mixed, "Alice: transfer Bob 150 via S2");
    act(&mut mixed, "Bob: transfer Alice 2 via S2");
    advance(&mut mixed, 1_000);
    let mut crashed = answered(150);
    act(&mut crashed, "crash S2");
    let banks = [answered(10), paying(10, 165), answered(150), crashed, mixed];
    expect![[r#"
        S2, block 2: term 1, Alice → Bob 10, committed
        S2, block 2: term 1, Alice → Bob 10, not known to be committed
        S2, block 2: term 1, Alice → Bob 150, refused: insufficient funds, committed
        S2, block 2: term 1, Alice → Bob 150, refused: insufficient funds, committed
        S2, block 3: term 1, Alice → Bob 150 +1, refused: insufficient funds, committed
    "#]]
    .assert_eq(&banks.iter().map(newest).collect::<String>());
}

#[test]
fn space_time_marks_the_request_and_its_reply() {
    for amount in TOO_MUCH {
        let diagram = spacetime::view_model::diagram(&answered(amount), &UiState::default());
        assert_eq!(diagram.marks[0].kind, spacetime::MarkKind::RefusedRequest);
        let reply = *diagram.refusals.keys().next().expect("a reply refuses it");
        assert!(diagram.name_of(Target::Event(reply)).is_some_and(|name| name.contains(REFUSED)));
        for size in [SIZE, Size { width: 358.0, height: 150.0 }] {
            let svg = inline_svg(&diagram.draw(size, None));
            assert!(
                svg.contains(REFUSAL) && svg.contains(&struck(amount)) && svg.contains(REFUSED)
            );
        }
    }
    let request_colour = |bank: &Bank| {
        let drawing = spacetime::view_model::diagram(bank, &UiState::default()).draw(SIZE, None);
        drawing
            .paths
            .iter()
            .find(|(style, _)| style.dash == "3 4")
            .and_then(|(style, _)| style.stroke)
    };
    let colours = [answered(10), paying(10, 50), answered(150)].each_ref().map(request_colour);
    assert_eq!(colours, [Colour::MONEY, Colour::OPEN, Colour::BROKEN].map(Some));
}

#[test]
fn the_log_strikes_the_amount_and_gives_the_reason() {
    let mut text = String::new();
    for amount in [10, 150, 500] {
        let lines = events::events(answered(amount).shown(), &UiState::default()).lines;
        for line in lines.into_iter().filter(|line| line.source == "Alice") {
            let struck = line.struck.map(|range| line.text[range].to_owned());
            text += &format!("{} {struck:?} {}\n", line.is_refusal, line.text);
        }
    }
    expect![[r#"
        false None asked S3 to pay Bob 10 (#1)
        false None got a reply from S2: #1 is committed in block 2
        false Some("150") asked S3 to pay Bob 150 (#1)
        true None got a reply from S2: #1 is refused: insufficient funds (the account had 100 at block 2)
        false Some("500") asked S3 to pay Bob 500 (#1)
        true None got a reply from S3: #1 is refused: insufficient funds (more than the bank holds, so it needs no block)
    "#]].assert_eq(&text);
}

#[test]
fn charts_count_a_refusal_apart_from_the_payments() {
    for (amount, refused) in [(10, 0), (150, 1), (500, 1)] {
        let view = charts::charts(&answered(amount), &UiState::default());
        let is_paid = view.charts[1].points.iter().any(|point| point.value > Some(0.0));
        assert_eq!((view.refused(), is_paid), (refused, refused == 0));
        assert_eq!(inline_svg(&view.draw(SIZE, None)).contains(REFUSAL), refused > 0);
        let moment = Inspector::of_moment(&answered(amount), at(1_300));
        assert_eq!(moment.explanation.contains("refused"), refused > 0, "{}", moment.explanation);
    }
}

#[test]
fn the_inspector_and_why_give_the_status() {
    let mut text = String::new();
    for bank in [answered(10), paying(10, 50), answered(150), answered(500)] {
        let id = bank.shown().world().clients().next().unwrap().requests()[0].request.id;
        let inspector = inspect(&bank, Some(Selection::Request(id)), None);
        assert_eq!(inspect(&bank, None, Some(Question::Request(id))).request, inspector.request);
        text += &format!("{} | {}\n", inspector.request.unwrap().text(), inspector.explanation);
    }
    expect![[r#"
        10 to Bob, paid | Alice paid Bob 10. A leader committed it in block 2.
        10 to Bob, pending | Alice’s payment is on its way to S2.
        150 to Bob, refused: insufficient funds | Alice’s payment was refused for insufficient funds: the balance was 100.
        500 to Bob, refused: insufficient funds | Alice’s payment is more than the bank holds. It was refused before mining, so it is not in any block.
    "#]].assert_eq(&text);
}

#[test]
fn a_refusing_reply_is_marked_in_flight_and_afterwards() {
    for amount in TOO_MUCH {
        let mut bank = paying(amount, 0);
        let reply = (0..300).find_map(|_| {
            advance(&mut bank, 1);
            let messages = links::links(bank.shown().world(), None).messages;
            messages.into_iter().find(|message| message.is_refusal)
        });
        let reply = reply.expect("Links lists the reply");
        assert_eq!(reply.name, "refusal");
        for expected in [REFUSED, "refusal"] {
            let inspector = inspect(&bank, Some(Selection::Message(reply.id)), None);
            assert!(inspector.explanation.contains(expected), "{}", inspector.explanation);
            let glyph = inspector.request.map(|request| request.status.glyph());
            assert_eq!(glyph, Some(Glyph::Refused));
            advance(&mut bank, 100);
        }
    }
}

#[test]
fn branches_differ_by_a_refusal() {
    for amount in TOO_MUCH {
        let mut bank = bank();
        advance(&mut bank, 1_300);
        let main = bank.live().id();
        bank.look_at(main, at(1_000));
        act(&mut bank, &format!("Alice: transfer Bob {amount}"));
        advance(&mut bank, 300);
        bank.compare(main);
        let rows = Differences::of(&bank).expect("two are shown").rows;
        let row =
            rows.iter().find(|row| row.label == "Alice’s last refusal").expect("it is listed");
        assert_eq!(row.values, ["–".to_owned(), format!("{amount} to Bob, {REFUSED}")]);
        let status = row.requests[1].map(|request| request.status);
        assert_eq!(status, Some(RequestStatus::Refused("insufficient funds")));
    }
}

#[test]
fn a_printout_lists_a_refusal() {
    for amount in TOO_MUCH {
        let bank = answered(amount);
        let events = Printout::of(&bank, &DiagramState::default(), "", None).led_here;
        let last = events.last().map(|(_, text)| text.clone());
        assert_eq!(last, Some(format!("Alice: {amount} to Bob, {REFUSED}.")));
    }
}
