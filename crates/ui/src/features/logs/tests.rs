//! Tests of the logs' view model: their words, their size and the keys.

use super::{LogRows, Options, Place, Progress};
use crate::features::workspace::testing::{
    Bank, act, advance, bank_of, from_scenario, with_diverged_leader,
};
use crate::model::selection::Selection;
use crate::model::workspace::heights::{BlocksPane, Position};
use expect_test::expect;
use raftbank_bank::base::{Index, ServerId};
use raftbank_scenario::Target;

fn in_pane(place: Place, size: (u32, u32)) -> Options {
    Options { place, pane: BlocksPane { size, ..BlocksPane::default() }, ..Options::default() }
}

fn of(bank: &Bank, selection: Option<Selection>) -> LogRows {
    LogRows::of(bank.shown(), &Options { selection, ..Options::default() })
}

/// Writes what a screen reader hears of each log and of its last three cells.
fn heard(bank: &Bank) -> String {
    let mut text = String::new();
    for row in of(bank, None).rows {
        text += &format!("{}\n", row.description);
        for cell in &row.cells[row.cells.len().saturating_sub(3)..] {
            text += &format!("  {}\n", cell.description);
        }
    }
    text
}

/// Writes the visible words of each row in a laptop's strip.
fn seen(bank: &Bank) -> String {
    let options =
        Options { progress: Progress::WhereLogsDiffer, ..in_pane(Place::Strip, (804, 164)) };
    let rows = LogRows::of(bank.shown(), &options).rows.into_iter().map(|row| {
        let cells = row.cells.iter().map(|cell| match &cell.term {
            Some((_, term)) => format!("[{} {term}]", cell.contents),
            None => format!("[{}]", cell.contents),
        });
        format!("{} {} {}\n", row.name, cells.collect::<String>(), row.note.join(", "))
    });
    rows.collect()
}

#[test]
fn an_isolated_leaders_blocks_are_marked_as_conflicting() {
    let (mut bank, old) = with_diverged_leader();
    expect![[r#"
        Server S1, leader of term 3, commit 5
          S1, block 3: term 3, New leader, committed
          S1, block 4: term 3, Alice → Bob 7, committed
          S1, block 5: term 3, Alice → Bob 8, committed
        Server S2, cut off, term 1, nextIndex 3, matchIndex 0, commit 2
          S2, block 2: term 1, Alice → Bob 5, committed
          S2, block 3: term 1, Alice → Bob 7, not known to be committed, not the leader’s
          S2, block 4: term 1, Alice → Bob 8, not known to be committed, not the leader’s
        Server S3, follower, nextIndex 6, matchIndex 5, commit 5
          S3, block 3: term 3, New leader, committed
          S3, block 4: term 3, Alice → Bob 7, committed
          S3, block 5: term 3, Alice → Bob 8, committed
    "#]]
    .assert_eq(&heard(&bank));
    act(&mut bank, &format!("crash {old}"));
    expect![[r#"
        S1 [Alice → Bob 5 t1][New leader t3][Alice → Bob 7 t3][Alice → Bob 8 t3] leader of term 3
        S2 [Alice → Bob 5 t1][Alice → Bob 7 t1][Alice → Bob 8 t1] crashed
        S3 [Alice → Bob 5 t1][New leader t3][Alice → Bob 7 t3][Alice → Bob 8 t3] follower
    "#]]
    .assert_eq(&seen(&bank));
}

#[test]
fn a_snapshot_is_one_band_and_a_lagging_log_says_where_it_ends() {
    let payments = "Alice: transfer Bob 1\nrun 300ms\n".repeat(3);
    let bank = from_scenario(&format!(
        "cluster servers=3 leader=S1\nisolate S3\n{payments}{payments}snapshot S2\nBob: transfer Carol 2\nrun 300ms"
    ));
    expect![[r#"
        S1 [Alice → Bob 1 t1][Alice → Bob 1 t1][Alice → Bob 1 t1][Bob → Carol 2 t1] leader of term 1
        S2 [snapshot up to block 7, term 1][Bob → Carol 2 t1] follower
        S3  cut off, ends at 1
    "#]]
    .assert_eq(&seen(&bank));
}

#[test]
fn an_election_shows_who_votes_and_who_refuses() {
    let bank = from_scenario(
        "cluster servers=5 leader=S1 off=pre-vote,check-quorum election=3s-6s delay=20ms-20ms\n\
         partition S1 S2 S3 | S4 S5\nAlice: transfer Bob 10 via S1\nrun until S3 commits 2\n\
         crash S1\nheal\nnudge S4\nrun 100ms",
    );
    expect![[r#"
        S1 [New leader t1][Alice → Bob 10 t1] crashed
        S2 [New leader t1][Alice → Bob 10 t1] refuses S4, term 2
        S3 [New leader t1][Alice → Bob 10 t1] refuses S4, term 2
        S4 [New leader t1] candidate, 2 of 3 votes
        S5 [New leader t1] votes for S4, term 2
    "#]]
    .assert_eq(&seen(&bank));
}

#[test]
fn the_strip_shows_next_index_only_for_a_follower_that_is_being_repaired() {
    let (mut bank, old) = with_diverged_leader();
    let options = Options { progress: Progress::WhereLogsDiffer, ..Options::default() };
    let shown = |bank: &Bank| -> Vec<_> {
        let rows = LogRows::of(bank.shown(), &options).rows;
        rows.iter().filter_map(|row| Some((row.server, row.next_index?))).collect()
    };
    assert_eq!(shown(&bank), []);
    act(&mut bank, "heal");
    assert_eq!(shown(&bank), [(old, 3)]);
    advance(&mut bank, 1_000);
    assert_eq!(shown(&bank), []);
}

#[test]
fn nine_long_logs_fit_every_pane_and_keep_the_pointed_block_in_view() {
    let mut bank = bank_of(9);
    act(&mut bank, "load 40/s");
    advance(&mut bank, 4_000);
    for place in [Place::Strip, Place::Workspace, Place::Main] {
        for (width, height) in [(296, 170), (366, 300), (560, 170), (804, 166), (1800, 900)] {
            let options = Options {
                pointed: Some(Target::Index(Index(5))),
                ..in_pane(place, (width, height))
            };
            let logs = LogRows::of(bank.shown(), &options);
            let shape = logs.shape;
            let used =
                shape.name_width + shape.columns as f64 * shape.column_width + shape.note_width;
            assert!(
                used <= f64::from(width) && 9.0 * shape.row_height < f64::from(height),
                "{shape:?}"
            );
            assert!(logs.indexes.newest > 30 && shape.columns >= 3, "{shape:?}");
            assert_eq!(logs.cells().filter(|cell| cell.is_pointed).count(), 9, "{shape:?}");
        }
    }
}

#[test]
fn a_page_of_older_blocks_stays_while_new_ones_arrive() {
    let (mut bank, _) = with_diverged_leader();
    let mut options = in_pane(Place::Strip, (366, 0));
    options.pane.position = Position::UpTo(4);
    act(&mut bank, "load 40/s");
    advance(&mut bank, 1_000);
    let indexes = LogRows::of(bank.shown(), &options).indexes;
    assert_eq!((indexes.first, indexes.last, indexes.is_at_newest()), (1, 4, false));
}

#[test]
fn arrow_keys_move_the_selection() {
    let (bank, _) = with_diverged_leader();
    let at = |server, index| Some(Selection::Block(ServerId::new(server).unwrap(), Index(index)));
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
    let logs = of(&bank, Some(Selection::Block(old, Index(3))));
    let columns =
        logs.headings.iter().filter(|heading| heading.is_selected).map(|heading| heading.index);
    let cells = logs.cells().filter(|cell| cell.is_selected).map(|cell| &cell.description[..11]);
    assert_eq!((columns.collect(), cells.collect()), (vec![3], vec!["S2, block 3"]));
}
