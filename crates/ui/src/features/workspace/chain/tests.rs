//! Snapshot tests of the Chain view model and its search.

use super::{Chain, ChainBlock, chain, search};
use crate::features::chain_strip::Strip;
use crate::features::chain_strip::card::CardState;
use crate::features::workspace::testing::{Bank, act, advance, from_history, with_diverged_leader};
use crate::model::layers::Layer;
use crate::model::selection::{DiagramState, Selection};
use crate::model::tamper::Tampering;
use crate::model::ui_state::UiState;
use crate::model::workspace::Search;
use crate::platform::address::Display;
use crate::testing::history_of;
use expect_test::expect;
use raftbank_bank::base::{Index, Rules, Time};
use raftbank_scenario::{Scenario, library, prepare_exactly};
use raftbank_sim::sim::swarm;
use std::rc::Rc;

/// Formats the view model as text. `*` marks the selected block.
fn render(chain: &Chain) -> String {
    let mut text = String::new();
    let format_block = |block: &ChainBlock| {
        let selected = if block.is_selected { "*" } else { "" };
        let note =
            if block.note.is_empty() { format!("term {}", block.term) } else { block.note.clone() };
        let state = match block.card.state {
            CardState::Committed | CardState::MinedAgain => "",
            CardState::Tampered => "wrong",
            CardState::Unlinked => "loose",
            _ => "p",
        };
        format!("{selected}{} {state} {note}", block.height)
    };
    for row in &chain.rows {
        let blocks: Vec<String> = row.blocks.iter().map(format_block).collect();
        text += &format!("{}: {}\n", [&row.name, row.note].join(" ").trim(), blocks.join(", "));
    }
    for row in &chain.balances.rows {
        text += &format!(
            "{} after {}: {:?} {}\n",
            row.name, chain.balances.height, row.balances, row.total
        );
    }
    for branch in &chain.dropped {
        let blocks: Vec<String> = branch.blocks.iter().map(format_block).collect();
        text += &format!("fork: {}. {}\n", blocks.join(", "), branch.note);
    }
    text
}

fn selected(selection: Option<Selection>) -> UiState {
    UiState::with(selection.map(Layer::inspector))
}

#[test]
fn a_fork_is_listed_before_and_after_it_is_dropped() {
    let (mut bank, old) = with_diverged_leader();
    let watch = selected(Some(Selection::Block(old, Index(3))));
    expect![[r#"
        The agreed chain: 2  term 1, 3  term 3, 4  term 3, 5  term 3
        On S2’s disk differs from the agreed chain: 2  term 1, *3 p term 1, 4 p term 1
        Agreed after 3: [(95, false), (105, false)] 200
    "#]]
    .assert_eq(&render(&chain(&bank, &watch)));
    let forks = render(&chain(&bank, &UiState::default()));
    let (_, forks) = forks
        .split_once("fork: ")
        .expect("the fork is listed while none of its blocks is selected");
    assert_eq!(forks, "3 p term 1, 4 p term 1. Mined by S2 in term 1. S2 will drop them.\n");
    act(&mut bank, "heal");
    advance(&mut bank, 1_000);
    expect![[r#"
        The agreed chain: 2  term 1, 3  term 3, 4  term 3, 5  term 3
        Agreed after 5: [(80, false), (120, false)] 200
        fork: 3 p term 1, 4 p term 1. Mined by S2 in term 1. S1’s blocks 3 and 4 took their place.
    "#]]
    .assert_eq(&render(&chain(&bank, &UiState::default())));
}

/// Checks that both have the same card wherever they show the same index, and that the view lacks
/// none of the strip's committed blocks.
fn assert_same_chain_as_the_strip(bank: &Bank, context: &str) {
    let state = UiState::default();
    let view = chain(bank, &state);
    let mut cards = Strip::of(bank, &state).unwrap().cards;
    cards.retain(|card| card.index > 0 && !matches!(card.state, CardState::Mining(_)));
    for block in &view.rows[0].blocks {
        if let Some(card) = cards.iter().find(|card| card.index == block.height) {
            let in_strip = (&card.hash, card.state, card.holder);
            assert_eq!((&block.card.hash, block.card.state, block.holder), in_strip, "{context}");
        }
    }
    let mut beyond = cards.iter().filter(|card| card.index > view.heights.newest);
    assert!(beyond.all(|card| card.state != CardState::Committed), "{context}");
}

#[test]
fn in_a_fork_the_view_and_the_strip_show_the_same_chain() {
    let (mut bank, old) = with_diverged_leader();
    assert_same_chain_as_the_strip(&bank, "an old leader is cut off");

    // The new leader saves block 6, and crashes before any other server has it.
    act(&mut bank, "Bob: transfer Alice 1 via S1");
    let is_mined = (0..2_000).any(|_| {
        advance(&mut bank, 1);
        chain(&bank, &UiState::default()).heights.newest == 6
    });
    assert!(is_mined);
    advance(&mut bank, 4);
    act(&mut bank, "crash S1");
    assert_same_chain_as_the_strip(&bank, "there is no leader");
    let view = chain(&bank, &UiState::default());
    assert_eq!((view.heights.newest, view.rows[0].note), (5, ""), "block 6 is not agreed");
    let fork = &view.dropped[0].blocks[0];
    assert_eq!((fork.height, fork.holder), (3, Some(old)));
}

#[test]
fn in_random_runs_the_view_and_the_strip_show_the_same_chain() {
    for seed in 0..6 {
        let mut bank = from_history(history_of(swarm::sample(seed, Rules::ALL_ON)));
        let end = bank.shown().world().now();
        for part in 1..=12 {
            bank.look_at(bank.viewed().id(), Time(end.0 / 12 * part));
            assert_same_chain_as_the_strip(&bank, &format!("seed {seed}, part {part}"));
        }
    }
}

#[test]
fn an_edited_disk_gets_its_own_row_and_balances() {
    let (mut bank, _) = with_diverged_leader();
    act(&mut bank, "heal");
    advance(&mut bank, 1_000);
    let server = raftbank_bank::base::ServerId::new(3).expect("a server");
    let edit =
        Tampering::begin(bank.shown().world(), server, Index(4)).expect("the block has a payment");
    let edit = Tampering { amounts: vec!["70".to_owned()], ..edit };
    let watch = UiState::with([Layer::Tamper(Rc::new(edit))]);
    expect![[r#"
        The agreed chain: 2  term 1, 3  term 3, 4  term 3, 5  term 3
        On S3’s disk edited, not written yet: 2  term 1, 3  term 3, *4 wrong tampered, 5 loose parent does not match
        Agreed after 4: [(88, false), (112, false)] 200
        On S3’s disk after 4: [(25, true), (175, true)] 200
        fork: 3 p term 1, 4 p term 1. Mined by S2 in term 1. S1’s blocks 3 and 4 took their place.
    "#]].assert_eq(&render(&chain(&bank, &watch)));
}

#[test]
fn a_refused_disk_is_shown_with_the_amount_that_it_holds() {
    let text = library::find("what_a_hash_holds_together").unwrap().text();
    let forgery = text.lines().find(|line| line.starts_with("edit S5")).unwrap();
    let unmined = text.replace(forgery, r#"change S5 block/2 '"amount":10' to '"amount":90'"#);
    let at = |text: &str, step: usize| {
        let lesson = prepare_exactly(&Scenario::parse(text).unwrap()).unwrap();
        let bank = from_history(history_of(lesson.steps[step].from.part_of(&lesson.run)));
        let rows = chain(&bank, &UiState::default()).rows;
        let cards = rows.iter().skip(1).flat_map(|row| &row.blocks);
        cards.map(|block| block.card.name() + "\n").collect::<String>()
    };
    assert_eq!(at(text, 2), "", "nothing gives the answer away while the question is open");
    expect![[r#"
        Block 1, term 1, committed, 5 of 5 copies, New leader, no payments, parent da6c86, nonce 1713, hash 000c33
        Block 2, term 1, tampered, Alice to Bob 90, parent 000c33, nonce 407, hash bf8f58
        Block 3, term 1, invalid, Bob to Carol 5, parent does not match, parent 000fc0, nonce 5721, hash 00068e
    "#]].assert_eq(&at(&unmined, 3));
    expect![[r#"
        Block 1, term 1, committed, 5 of 5 copies, New leader, no payments, parent da6c86, nonce 1713, hash 000c33
        Block 2, term 1, mined again, Alice to Bob 90, parent 000c33, nonce 2992, hash 0005fd
        Block 3, term 1, invalid, Bob to Carol 5, parent does not match, parent 000fc0, nonce 5721, hash 00068e
    "#]].assert_eq(&at(text, 3));
}

/// Runs the same search twice and formats both results.
fn find(bank: &Bank, text: &str) -> String {
    let (first, one) = search::find(bank, text, &Search::default());
    let (second, other) = search::find(bank, text, &first);
    let height = |found: Option<ChainBlock>| found.map(|block| block.height);
    format!("{text}: {} {:?}, {} {:?}\n", first.answer, height(one), second.answer, height(other))
}

#[test]
fn search_matches_payments_indexes_and_hashes() {
    let (bank, _) = with_diverged_leader();
    let hash = chain(&bank, &UiState::default()).rows[0].blocks[0].hash.to_string();
    let payments = ["", "Alice", "alice #1", "Alice Bob 8", "bob pays alice"];
    let blocks = ["2", "block 2", "99", &hash[..9]];
    let render: String = payments.into_iter().chain(blocks).map(|text| find(&bank, text)).collect();
    expect![[r#"
        :  None,  None
        Alice: 1 of 3 Some(5), 2 of 3 Some(4)
        alice #1: 1 of 1 Some(2), 1 of 1 Some(2)
        Alice Bob 8: 1 of 1 Some(5), 1 of 1 Some(5)
        bob pays alice: No results. Try Alice, Alice Bob 10, an index, or a hash. None, No results. Try Alice, Alice Bob 10, an index, or a hash. None
        2: 1 of 1 Some(2), 1 of 1 Some(2)
        block 2: 1 of 1 Some(2), 1 of 1 Some(2)
        99: No results. Try Alice, Alice Bob 10, an index, or a hash. None, No results. Try Alice, Alice Bob 10, an index, or a hash. None
        0003cd8f9: 1 of 1 Some(2), 1 of 1 Some(2)
    "#]].assert_eq(&render);
}
