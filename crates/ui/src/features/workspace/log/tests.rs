//! Tests of the Log view model: which events are listed, searching and highlighting.

use super::{Before, Log, PAGE_LINES, Query, log};
use crate::features::workspace::testing::{Bank, act, advance, bank};
use crate::model::selection::{Selection, UiState};
use crate::model::standing::{Needs, leader_id};
use expect_test::expect;
use raftbank_bank::base::ServerId;

/// Returns a three-server run with an election, a payment, a crash, a restart and a partition.
fn eventful_run() -> Bank {
    let mut bank = bank();
    for (ms, action) in [
        (1000, "Alice: transfer Bob 10"),
        (500, "crash S1"),
        (100, "restart S1"),
        (400, "partition S1;S2-S3"),
    ] {
        advance(&mut bank, ms);
        act(&mut bank, action);
    }
    bank
}

/// Builds the view model for a search text and a selection.
fn ask(bank: &Bank, text: &str, everything: bool, selection: Option<Selection>) -> Log {
    let mut watch = UiState::default();
    watch.workspace.query = Query { text: text.to_owned(), everything, pages: 1 };
    watch.selection = selection;
    log(bank.shown(), &watch)
}

fn lines(log: &Log) -> String {
    let line = |line: &super::Line| {
        let sign = if line.is_selected { "*" } else { " " };
        format!("{sign} {} {}: {}\n", line.time, line.source, line.text)
    };
    log.lines.iter().map(line).collect()
}

#[test]
fn notable_events_are_listed_and_the_selection_is_highlighted() {
    let bank = eventful_run();
    let alice = bank.shown().world().clients().next().expect("Alice");
    let request = alice.requests()[0].request.id;
    let log = ask(&bank, "", false, Some(Selection::Request(request)));
    assert_eq!(log.before, Before::Nothing);
    expect![[r#"
          0.000 S1: started with an empty disk
          0.000 S2: started with an empty disk
          0.000 S3: started with an empty disk
          0.375 S2: asks for votes in term 1
          0.394 S1: voted for S2 in term 1
          0.400 S3: voted for S2 in term 1
          0.410 S2: leads term 1
          0.422 S2: mined block 1 after 1,191 hashes
          0.452 S3: added block 1 to its log
          0.458 S1: added block 1 to its log
          0.469 S2: knows that block 1 is committed
        * 1.000 Alice: asked S3 to pay Bob 10 (#1)
        * 1.157 S2: mined block 2 after 10,499 hashes
        * 1.172 S3: added block 2 to its log
        * 1.178 S1: added block 2 to its log
          1.192 S2: knows that block 2 is committed
        * 1.217 Alice: got a reply from S2: #1 is committed in block 2
          1.500 Action: S1 crashes
          1.500 S1: crashed
          1.600 Action: S1 restarts
          1.600 S1: restarted from disk in term 1 with 2 blocks
          1.600 S1: knows that block 2 is committed
          2.000 Action: The network is partitioned: S1 | S2 and S3
    "#]]
    .assert_eq(&lines(&log));
}

#[test]
fn search_filters_the_lines() {
    let bank = eventful_run();
    let leader = leader_id(bank.shown().world(), Needs::Role).expect("there is a leader");
    let expected = format!("{leader} leads term");
    for text in ["became leader", &format!("{leader} leader"), "leader"] {
        let found = lines(&ask(&bank, text, false, None));
        assert!(found.replace(':', "").contains(&expected), "{text}: {found}");
    }
    assert_eq!(ask(&bank, "heartbeat", false, None).lines, []);
    let all = ask(&bank, "heartbeat", true, None);
    assert_eq!((all.lines.len(), all.before), (PAGE_LINES, Before::Older));
}

#[test]
fn the_event_jumped_to_is_always_listed() {
    let bank = eventful_run();
    let watch = UiState { jumped: Some(5), ..UiState::default() };
    let shown = log(bank.shown(), &watch);
    assert!(shown.lines.iter().any(|line| line.event == 5 && line.is_here));
}

#[test]
fn a_selected_servers_events_are_highlighted() {
    let bank = eventful_run();
    let selected = Selection::Server(ServerId::new(1).expect("S1"));
    let shown = ask(&bank, "", false, Some(selected));
    assert!(shown.lines.iter().all(|line| line.is_selected == (line.source == "S1")));
}
