//! Tests of the strip's view model.

use super::Strip;
use super::card::{BlockCard, CardState, Line};
use super::columns::width;
use super::hash::{requirement, target};
use super::layout::Layout;
use crate::features::workspace::testing::{Bank, act, advance, from_history, from_scenario};
use crate::model::ui_state::UiState;
use crate::model::workspace::heights::Position;
use crate::testing::history_of;
use expect_test::expect;
use raftbank_bank::base::{Index, Rules, ServerId, Time};
use raftbank_bank::chain::Header;
use raftbank_sim::sim::swarm;

/// The room for diagram and strip on a laptop, a phone and a tablet, and at 200% zoom.
const LAPTOP: (u32, u32) = (928, 596);
const PHONE: (u32, u32) = (390, 406);
const ROOMS: [(u32, u32); 4] = [LAPTOP, PHONE, (820, 616), (336, 260)];

fn bank() -> Bank {
    from_scenario(
        "# A bank with a leader.\ncluster servers=5 leader=S1 Alice=100 Bob=100 Carol=100\nrun until quiet",
    )
}

fn strip(bank: &Bank) -> Strip {
    Strip::of(bank, &UiState::default()).unwrap()
}

fn text(strip: &Strip) -> String {
    let row = |cards: &[BlockCard]| -> String {
        let name = |card: &BlockCard| card.name().split(", parent").next().unwrap().to_owned();
        cards.iter().map(|card| format!("- {}\n", name(card))).collect()
    };
    let Some(fork) = &strip.fork else { return row(&strip.cards) };
    format!(
        "fork at column {}: {}\n{}main chain:\n{}",
        fork.column,
        fork.note,
        row(&fork.cards),
        row(&strip.cards)
    )
}

#[test]
fn a_card_shows_payments_and_refusals_in_two_lines() {
    let mut bank = bank();
    for payments in [
        &["Bob: transfer Carol 1"; 6][..],
        &["Alice: transfer Bob 10"],
        &["Carol: transfer Alice 150"],
    ] {
        payments.iter().for_each(|payment| act(&mut bank, payment));
        advance(&mut bank, 1_000);
    }
    expect![[r#"
        - Block 3, term 1, committed, 5 of 5 copies, Bob to Carol 1 and 2 more
        - Block 4, term 1, committed, 5 of 5 copies, Bob to Carol 1 and 1 more
        - Block 5, term 1, committed, 5 of 5 copies, Alice to Bob 10
        - Block 6, term 1, committed, 5 of 5 copies, Carol to Alice 150, refused: insufficient funds
    "#]]
    .assert_eq(&text(&strip(&bank)));
}

#[test]
fn the_mining_card_has_the_real_attempt_of_each_moment() {
    let mut bank = bank();
    act(&mut bank, "Alice: transfer Bob 10");
    let mut attempts = Vec::new();
    for _ in 0..400 {
        advance(&mut bank, 1);
        let card = strip(&bank).cards.pop().unwrap();
        if matches!(card.state, CardState::Mining(_)) {
            attempts.push((bank.shown().world().now(), card));
        }
    }
    let leader = bank.shown().world().server(ServerId::new(1).unwrap()).unwrap();
    let mined = *leader.block_at(Index(2)).unwrap().header();
    assert!(attempts.len() > 3);
    assert!(attempts.is_sorted_by(|earlier, later| earlier.1.nonce < later.1.nonce));
    for (time, card) in attempts {
        let hash = Header { nonce: card.nonce, ..mined }.hash().to_string();
        assert!(hash.starts_with(&card.hash.to_string()) && !card.hash.meets_difficulty);
        assert!(card.nonce < mined.nonce);
        bank.look_at(bank.viewed().id(), time);
        assert_eq!(strip(&bank).cards.last(), Some(&card), "the past shows the same attempt");
    }
}

#[test]
fn a_partition_forks_the_chain_and_the_heal_overwrites_the_loser() {
    let mut bank = bank();
    act(&mut bank, "partition S1 S2 | S3 S4 S5");
    act(&mut bank, "Alice: transfer Bob 10 via S1");
    advance(&mut bank, 200);
    let mut all = text(&strip(&bank)) + "\n";
    advance(&mut bank, 3_000);
    all += &(text(&strip(&bank)) + "\n");
    act(&mut bank, "heal");
    advance(&mut bank, 1_000);
    all += &text(&strip(&bank));
    expect![[r#"
        - Block 0, term 0, committed, Opening balances
        - Block 1, term 1, committed, 5 of 5 copies, New leader, no payments
        - Block 2, term 1, not committed, on 2 of 5, Alice to Bob 10

        fork at column 2: The same payment is already committed in block 3. This block will be discarded.
        - Block 2, term 1, not committed, on 2 servers, Alice to Bob 10
        main chain:
        - Block 0, term 0, committed, Opening balances
        - Block 1, term 1, committed, 5 of 5 copies, New leader, no payments
        - Block 2, term 2, committed, 3 of 5 copies, New leader, no payments
        - Block 3, term 2, committed, 3 of 5 copies, Alice to Bob 10

        fork at column 2: Block 2 of term 2 has overwritten this one.
        - Block 2, term 1, discarded, Alice to Bob 10
        main chain:
        - Block 0, term 0, committed, Opening balances
        - Block 1, term 1, committed, 5 of 5 copies, New leader, no payments
        - Block 2, term 2, committed, 5 of 5 copies, New leader, no payments
        - Block 3, term 2, committed, 5 of 5 copies, Alice to Bob 10
    "#]].assert_eq(&all);
    act(&mut bank, "Alice: transfer Bob 1");
    assert_eq!(strip(&bank).fork, None, "the next action clears the overwritten block");
}

fn strip_in(bank: &Bank, room: (u32, u32)) -> Strip {
    let mut state = UiState::default();
    state.strip.room = room;
    Strip::of(bank, &state).unwrap()
}

#[test]
fn blocks_without_payments_are_slim_so_that_payments_stay_in_view() {
    let mut bank = bank();
    for next_leader in ["S2", "S3"] {
        act(&mut bank, "Alice: transfer Bob 10");
        advance(&mut bank, 500);
        act(&mut bank, &format!("transfer leadership {next_leader}"));
        advance(&mut bank, 500);
    }
    act(&mut bank, "Alice: transfer Bob 10");
    advance(&mut bank, 500);
    let shown = |room| -> Vec<(u64, bool)> {
        let strip = strip_in(&bank, room);
        let cards = strip.cards.iter().zip(&strip.columns);
        cards.map(|(card, column)| (card.index, column.is_slim)).collect()
    };
    assert_eq!(shown((1072, 764)), [(2, false), (3, true), (4, false), (5, true), (6, false)]);
    assert_eq!(shown(LAPTOP), [(3, true), (4, false), (5, true), (6, false)]);
    assert_eq!(shown(PHONE), [(4, false), (5, true), (6, false)]);
}

#[test]
fn every_screen_shows_a_fork_above_the_block_that_replaces_it() {
    let mut bank = bank();
    act(&mut bank, "partition S1 S2 | S3 S4 S5");
    act(&mut bank, "Alice: transfer Bob 10 via S1");
    advance(&mut bank, 3_200);
    for room in ROOMS {
        let strip = strip_in(&bank, room);
        let fork = strip.fork.as_ref().expect("the chain has forked");
        assert_eq!((fork.cards[0].index, strip.cards[fork.column].index), (2, 2), "{room:?}");
        assert!(fork.is_attached && strip.note_columns().is_some(), "{room:?}");
        assert_eq!(strip.indexes.last, 3, "{room:?}: the committed payment is in view");
    }
}

/// Checks that the columns fit the strip, and that no slim one has a card that needs more.
fn assert_columns_fit(strip: &Strip, context: &str) {
    let Strip { columns, layout, indexes, .. } = strip;
    let is_least = columns.len() as u64 == layout.cards;
    assert!(is_least || width(columns, *layout) <= layout.room, "{context}: {columns:?}");
    for card in &strip.cards {
        let column = columns[(card.index - indexes.first) as usize];
        assert!(!column.is_slim || card.requests.is_empty(), "{context}: {card:?}");
    }
    if let Some(fork) = &strip.fork {
        let below = &columns[fork.column..fork.column + fork.cards.len()];
        assert!(below.iter().all(|column| !column.is_slim), "{context}: {fork:?}");
        assert!(!layout.is_narrow || strip.note_columns().is_some(), "{context}: {fork:?}");
    }
}

#[test]
fn the_chips_page_through_the_whole_chain() {
    let mut bank = bank();
    assert_eq!((strip(&bank).cards[0].index, strip(&bank).chips()), (0, [None, None]));
    for _ in 0..9 {
        act(&mut bank, "Alice: transfer Bob 1");
        advance(&mut bank, 500);
    }
    let (mut state, mut pages) = (UiState::default(), Vec::new());
    loop {
        let [older, newer] = Strip::of(&bank, &state).unwrap().chips();
        pages.push([&older, &newer].map(|chip| chip.clone().unwrap_or_default().0).join("|"));
        let Some((_, position)) = older else { break };
        state.strip.position = position.unwrap();
    }
    assert_eq!(pages, ["1–6|", "1–2|7–10", "|5–10"]);
    state.strip.position = Position::Newest;
    assert_eq!(Strip::of(&bank, &state).unwrap().indexes.last, 10);
}

/// The checker's record of commits is the ground truth.
#[test]
fn in_random_runs_the_main_row_is_linked_and_claims_only_real_commits() {
    let mut forks = 0;
    for seed in 0..12 {
        let mut bank = from_history(history_of(swarm::sample(seed, Rules::ALL_ON)));
        let end = bank.shown().world().now();
        for part in 1..=12 {
            bank.look_at(bank.viewed().id(), Time(end.0 / 12 * part));
            for room in ROOMS {
                assert_columns_fit(&strip_in(&bank, room), &format!("seed {seed}, {room:?}"));
            }
            let (strip, committed) = (strip(&bank), bank.shown().checkers().committed());
            for pair in strip.cards.windows(2).filter(|pair| pair[0].index > 0) {
                assert_eq!(pair[0].hash, pair[1].parent, "seed {seed}:\n{}", text(&strip));
            }
            let forked = strip.fork.iter().flat_map(|fork| &fork.cards);
            forks += forked.clone().count();
            assert!(forked.clone().all(|card| card.state != CardState::Committed), "seed {seed}");
            for card in strip.cards.iter().chain(forked) {
                let real = committed
                    .block(Index(card.index))
                    .map(|block| BlockCard::new(block, card.state));
                if let Some(real) = real.filter(|_| card.state == CardState::Committed) {
                    assert_eq!((&real.hash, real.nonce), (&card.hash, card.nonce), "seed {seed}");
                }
                assert!((1..=2).contains(&card.lines.len()));
                let is_refused = matches!(card.lines[0], Line::Payment { is_refused: true, .. });
                assert_eq!(is_refused, matches!(card.lines.last(), Some(Line::Problem(_))));
            }
        }
    }
    assert!(forks > 0, "no run had a fork");
}

#[test]
fn the_layout_drops_parts_as_the_room_shrinks() {
    let layout = |room| {
        let mut state = UiState::default();
        state.strip.room = room;
        let layout = Layout::new(&state, 5)?;
        Some((layout.cards, layout.is_narrow, layout.is_low, layout.has_room_for_fork))
    };
    assert_eq!(layout((1552, 944)), Some((6, false, false, true)), "1920 by 1080");
    assert_eq!(layout((944, 584)), Some((3, false, false, true)), "1280 by 720");
    assert_eq!(layout((944, 288)), Some((3, false, true, false)), "with the workspace");
    assert_eq!(layout((820, 616)), Some((3, false, false, true)), "a tablet");
    assert_eq!(layout((390, 536)), Some((2, true, false, false)), "a phone");
    assert_eq!(layout((300, 150)), None, "a small embed");
}

#[test]
fn a_difficulty_between_whole_digits_is_given_in_bits() {
    let both = |bits| (requirement(bits).unwrap_or_default(), target(bits));
    let expected = [("", "…"), ("1 zero bit", "<8"), ("10 zero bits", "<004"), ("`000`", "000…")];
    let expected = expected.map(|(prefix, bound)| (prefix.to_owned(), bound.to_owned()));
    assert_eq!([0, 1, 10, 12].map(both), expected);
}
