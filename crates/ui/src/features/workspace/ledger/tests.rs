//! Tests of the Ledger view model: labels, layout and keyboard navigation.

use super::{BlocksPane, Layout, Ledger, ledger};
use crate::features::workspace::testing::{Bank, act, advance, bank, with_diverged_leader};
use crate::model::selection::Selection;
use expect_test::{Expect, expect};
use raftbank_bank::base::{Index, ServerId};

fn of(bank: &Bank, selection: Option<Selection>) -> Ledger {
    ledger(bank, BlocksPane::default(), selection)
}

/// Compares each log's status text, and the accessible names of its last three blocks, with a
/// snapshot.
fn check(bank: &Bank, expected: Expect) {
    let mut text = String::new();
    for line in &of(bank, None).lines[1..] {
        let beside = line.fixed.clone() + &line.pointers;
        let words = beside.split('>').map(|part| part.split('<').next().unwrap_or_default());
        text += &words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join(", ");
        for (_, cell) in &line.cells[line.cells.len().saturating_sub(3)..] {
            let label = cell.split("aria-label=\"").nth(1).and_then(|rest| rest.split('"').next());
            text += &format!("\n  {}", label.expect("it has a name"));
        }
        text += "\n";
    }
    expected.assert_eq(&text);
}

#[test]
fn an_isolated_leaders_blocks_are_marked_as_conflicting() {
    let (mut bank, old) = with_diverged_leader();
    check(
        &bank,
        expect![[r#"
            S1, leads term 3, committed 5
              S1, block 3: term 3, 0 payments, committed
              S1, block 4: term 3, 1 payment, committed
              S1, block 5: term 3, 1 payment, committed
            S2, cut off, committed 2, matchIndex 0, nextIndex 3
              S2, block 2: term 1, 1 payment, committed
              S2, block 3: term 1, 1 payment, not known to be committed, not the leader's
              S2, block 4: term 1, 1 payment, not known to be committed, not the leader's
            S3, follows, committed 5, matchIndex 5, nextIndex 6
              S3, block 3: term 3, 0 payments, committed
              S3, block 4: term 3, 1 payment, committed
              S3, block 5: term 3, 1 payment, committed
        "#]],
    );
    act(&mut bank, &format!("crash {old}"));
    check(
        &bank,
        expect![[r#"
            S1, leads term 3, committed 5
              S1, block 3: term 3, 0 payments, committed
              S1, block 4: term 3, 1 payment, committed
              S1, block 5: term 3, 1 payment, committed
            S2, crashed, has 4 on disk, matchIndex 0, nextIndex 3
              S2, block 2: term 1, 1 payment, committed
              S2, block 3: term 1, 1 payment, not known to be committed, not the leader's
              S2, block 4: term 1, 1 payment, not known to be committed, not the leader's
            S3, follows, committed 5, matchIndex 5, nextIndex 6
              S3, block 3: term 3, 0 payments, committed
              S3, block 4: term 3, 1 payment, committed
              S3, block 5: term 3, 1 payment, committed
        "#]],
    );
}

#[test]
fn compacted_entries_are_labelled_as_in_the_snapshot() {
    let mut bank = bank();
    advance(&mut bank, 2_000);
    for _ in 0..3 {
        act(&mut bank, "Alice: transfer Bob 1");
        advance(&mut bank, 300);
    }
    act(&mut bank, "snapshot S1");
    check(
        &bank,
        expect![[r#"
            S1, follows, committed 4, matchIndex 4, nextIndex 5
              S1, block 2: in its snapshot
              S1, block 3: in its snapshot
              S1, block 4: term 1, 1 payment, committed
            S2, leads term 1, committed 4
              S2, block 2: term 1, 1 payment, committed
              S2, block 3: term 1, 1 payment, committed
              S2, block 4: term 1, 1 payment, committed
            S3, follows, committed 4, matchIndex 4, nextIndex 5
              S3, block 2: term 1, 1 payment, committed
              S3, block 3: term 1, 1 payment, committed
              S3, block 4: term 1, 1 payment, committed
        "#]],
    );
}

#[test]
fn a_narrow_pane_has_fewer_blocks() {
    let columns = |(width, height)| Layout::of((width, height), 5).columns(width);
    let panes = [(1464, 300), (1032, 300), (560, 300), (358, 300), (1464, 372), (10, 10)];
    assert_eq!(panes.map(columns), [24, 16, 7, 5, 21, 1], "with room, blocks are larger");
}

#[test]
fn arrow_keys_move_the_selection() {
    let (bank, _) = with_diverged_leader();
    let at = |server, height| Some(Selection::Block(ServerId::new(server).unwrap(), Index(height)));
    let after = |from, key| of(&bank, from).after_key(key);
    assert_eq!(after(None, "ArrowLeft"), at(1, 5));
    assert_eq!(after(at(1, 3), "ArrowRight"), at(1, 4));
    assert_eq!(after(at(1, 5), "ArrowDown"), at(2, 4), "its log is shorter");
    assert_eq!(after(at(3, 1), "ArrowDown"), at(3, 1));
    assert_eq!(after(at(3, 2), "Escape"), None);
}

#[test]
fn the_selected_block_and_its_column_are_highlighted() {
    let (bank, old) = with_diverged_leader();
    let lines = of(&bank, Some(Selection::Block(old, Index(3)))).lines;
    assert!(lines[0].fixed.contains("class=\"column\""));
    let cells = &lines[usize::from(old.number())].cells;
    let selected: Vec<u64> = cells
        .iter()
        .filter(|(_, cell)| cell.contains(" sel\""))
        .map(|(height, _)| *height)
        .collect();
    assert_eq!(selected, [3]);
}

#[test]
fn markers_are_drawn_at_match_index_and_next_index() {
    let (bank, _) = with_diverged_leader();
    let number = |svg: &str, after: &str| -> u64 {
        let rest = svg.split_once(after).expect("it is drawn").1;
        rest.split(|character: char| !character.is_ascii_digit()).next().unwrap().parse().unwrap()
    };
    let layout = Layout::of(BlocksPane::default().size, 3);
    let column = |x: u64| 1 + (x - layout.left) / layout.step;
    let lines = of(&bank, None).lines;
    assert_eq!(lines[1].pointers, "", "the leader has neither");
    assert_eq!(column(number(&lines[3].pointers, "cx=\"")), 5);
    assert_eq!(column(number(&lines[3].pointers, "d=\"M")), 6);
    assert!(number(&lines[2].pointers, "cx=\"") < layout.left, "nothing is known to match");
    assert!(lines[3].cells[4].1.contains("t<tspan>3</tspan>"));
}

#[test]
fn nine_logs_fit_a_low_pane_with_their_labels_on_one_line() {
    let layout = Layout::of((912, 208), 9);
    assert!(layout.top + 9 * layout.row <= 210);
    assert!(matches!(layout.status, [(_, role), (_, commit)] if role == commit));
}

#[test]
fn the_legend_has_the_tint_of_the_newest_blocks() {
    let (diverged, _) = with_diverged_leader();
    let mut calm = bank();
    advance(&mut calm, 1_000);
    let legends = [&calm, &diverged]
        .map(|bank| of(bank, None))
        .map(|ledger| (ledger.term, ledger.shows_conflict()));
    assert_eq!(legends, [(1, false), (3, true)]);
}
