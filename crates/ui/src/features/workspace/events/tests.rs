//! Tests of the Events view model: which events are listed, searching and highlighting.

use super::{Before, Events, PAGE_LINES, Query, events};
use crate::features::workspace::testing::{Bank, act, advance, bank};
use crate::model::layers::Layer;
use crate::model::selection::Selection;
use crate::model::standing::{Needs, leader_id};
use crate::model::ui_state::UiState;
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
fn ask(bank: &Bank, text: &str, everything: bool, selection: Option<Selection>) -> Events {
    let mut watch = UiState::with(selection.map(Layer::inspector));
    watch.workspace.query = Query { text: text.to_owned(), everything, pages: 1 };
    events(bank.shown(), &watch)
}

fn lines(log: &Events) -> String {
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
          0.336 S2: timed out, and asked whether it could win. It heard from no leader for a whole election timeout. With pre-vote, it starts an election only if a majority would vote for it.
          0.357 S3: said that it would vote for S2. S2’s log was at least as up to date as its own. Such a pre-vote changes no term, and binds nobody.
          0.362 S1: said that it would vote for S2. S2’s log was at least as up to date as its own. Such a pre-vote changes no term, and binds nobody.
          0.375 S2: asked for votes in term 1. A majority said yes in the pre-vote, so the real election begins.
          0.392 S1: timed out, and asked whether it could win. It heard from no leader for a whole election timeout. With pre-vote, it starts an election only if a majority would vote for it.
          0.395 S1: voted for S2. It had voted for nobody else in term 1, and S2’s log was at least as up to date as its own.
          0.401 S3: voted for S2. It had voted for nobody else in term 1, and S2’s log was at least as up to date as its own.
          0.408 S2: said that it would not vote for S1. S1 asked in term 0, but S2 was in term 1 already. A request from an older term is out of date.
          0.410 S2: won the election for term 1. S1 voted for it. With its own vote, that made two of three, a majority.
          0.421 S3: said that it would not vote for S1. S1 asked in term 0, but S3 was in term 1 already. A request from an older term is out of date.
          0.422 S2: mined block 1. A new leader can commit older blocks only with one of its own term, so it adds an empty one.
          0.452 S3: accepted block 1 from S2. A follower takes what its leader sends, if it continues the log. This is the start of the log, so nothing can conflict.
          0.458 S1: accepted block 1 from S2. A follower takes what its leader sends, if it continues the log. This is the start of the log, so nothing can conflict.
          0.469 S2: committed block 1. S3 has acknowledged a copy. With its own, that makes two of three, a majority. Only now may the block change the balances.
        * 1.000 Alice: asked S3 to pay Bob 10 (#1)
        * 1.026 S3: forwarded Alice’s request to S2. Only a leader adds blocks, and S2 is the one that it follows.
        * 1.157 S2: mined Alice’s payment into block 2. It counts once S2 hears that a majority has it.
        * 1.172 S3: accepted block 2 from S2. A follower takes what its leader sends, if it continues the log. S3’s block 1 matched the leader’s, so the logs agree up to there.
        * 1.178 S1: accepted block 2 from S2. A follower takes what its leader sends, if it continues the log. S1’s block 1 matched the leader’s, so the logs agree up to there.
          1.192 S2: committed block 2. S3 has acknowledged a copy. With its own, that makes two of three, a majority. Only now may the block change the balances.
        * 1.217 Alice: got a reply from S2: #1 is committed in block 2
          1.500 Action: S1 crashes
          1.500 S1: crashed
          1.600 Action: S1 restarts
          1.600 S1: restarted as a follower. It read term 1 and the log up to block 2 from its disk. A crash erases all that was only in memory, even who leads.
          2.000 Action: The network is partitioned: S1 | S2 and S3
    "#]]
    .assert_eq(&lines(&log));
}

#[test]
fn search_filters_the_lines() {
    let bank = eventful_run();
    let leader = leader_id(bank.shown().world(), Needs::Role).expect("there is a leader");
    let expected = format!("{leader} won the election");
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
    let shown = events(bank.shown(), &watch);
    assert!(shown.lines.iter().any(|line| line.event == 5 && line.is_here));
}

#[test]
fn a_selected_servers_events_are_highlighted() {
    let bank = eventful_run();
    let selected = Selection::Server(ServerId::new(1).expect("S1"));
    let shown = ask(&bank, "", false, Some(selected));
    for line in &shown.lines {
        // A reply concerns its receiver too.
        let is_reply = line.text.contains("vote for S1");
        assert_eq!(line.is_selected, line.source == "S1" || is_reply, "{line:?}");
    }
}
