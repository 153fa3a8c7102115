//! Tests of the palette's entries, ranking and highlighting.

use super::*;
use crate::sim::World;
use crate::ui::features::workspace::testing::{Bank, advance, bank_of};

fn bank() -> Bank {
    let mut bank = bank_of(5);
    advance(&mut bank, 2_000);
    bank
}

fn world() -> World {
    bank().shown().world().clone()
}

fn names(typed: &str) -> Vec<String> {
    let found = search(&entries(&world(), false, typed), typed);
    found.into_iter().map(|found| found.entry.name).collect()
}

#[test]
fn words_are_found_in_any_order_and_by_other_names() {
    for (typed, first) in [
        ("network cut", "Partition the network"),
        ("partition network", "Partition the network"),
        ("kill s1", "Crash S1"),
        ("reset", "Start again"),
        ("this run", "Settings"),
        ("your own raft", "Log viewer"),
        ("promises", "Safety"),
        ("space-time", "Space-time"),
        ("cut s2 s1", "Cut the link from S2 to S1"),
    ] {
        let found = names(typed);
        assert!(found.first().is_some_and(|name| name.starts_with(first)), "{typed}: {found:?}");
    }
    assert!(names("let lead").iter().any(|name| name.starts_with("Transfer leadership to S")));
    for (typed, title) in [("split brain", "two leaders"), ("double spend", "paid twice")] {
        assert!(names(typed).iter().any(|name| name.to_lowercase().contains(title)), "{typed}");
    }
}

#[test]
fn scenario_actions_are_offered_as_typed() {
    for (typed, action) in [("crash S1", "crash S1"), ("S1 S2; S3 S4 S5", "partition")] {
        let found = search(&entries(&world(), false, typed), typed);
        let Command::Act(found) = &found[0].entry.command else { panic!("{typed}: {found:?}") };
        assert!(found.to_string().starts_with(action), "{found}");
    }
}

#[test]
fn every_offered_action_is_valid() {
    for entry in entries(&world(), false, "s1 s2") {
        if let Command::Act(action) = entry.command {
            bank().act(action);
        }
    }
}

#[test]
fn matches_are_highlighted() {
    let found = search(&entries(&world(), false, "cut"), "cut");
    let first = &found[0];
    assert_eq!(first.name, [("Partition".to_owned(), true), (" the network".to_owned(), false)]);
}

#[test]
fn the_choice_wraps_around_and_returns_to_the_top_with_a_new_text() {
    let mut search = Search::new(world(), false);
    search.move_by(-1);
    assert_eq!(search.chosen, search.found.len() - 1);
    search.move_by(2);
    assert_eq!(search.chosen, 1);
    search.set_text("kill s1".to_owned());
    assert!(search.found[search.chosen].entry.name.starts_with("Crash S1"));
}

#[test]
fn the_papers_terms_lead_to_a_lesson_and_to_the_glossary() {
    let terms = "currentTerm, votedFor, log[], commitIndex, lastApplied, nextIndex[], matchIndex[], term, \
        leaderId, prevLogIndex, prevLogTerm, entries[], leaderCommit, success, candidateId, lastLogIndex, \
        lastLogTerm, voteGranted, lastIncludedIndex, lastIncludedTerm, offset, data[], done, RequestVote, \
        AppendEntries, InstallSnapshot, log matching, leader completeness, committed, quorum, heartbeat, \
        joint consensus, Figure 7, FIGURE 8, up to date, next index";
    let world = world();
    for typed in terms.split(", ") {
        let found = search(&entries(&world, false, typed), typed);
        let commands = || found.iter().map(|it| &it.entry.command);
        let first = commands().find(|it| matches!(it, Command::Lesson(_)));
        let in_learn = crate::ui::features::learn::found(&Default::default(), typed);
        assert_eq!(first, Some(&Command::Lesson(in_learn[0].entry.name)), "{typed}");
        let glossary = Command::Show(Some(crate::ui::model::selection::Panel::Glossary));
        assert!(commands().any(|it| *it == glossary), "{typed}");
    }
    let found = search(&entries(&world, false, "next index"), "next index");
    assert_eq!(found[0].entry.command, Command::Lesson("repairing_a_chain"));
    assert!(names("next index").iter().any(|name| name.starts_with("nextIndex of S")));
}

#[test]
fn the_previous_bank_is_offered_only_if_there_is_one() {
    for has_previous in [false, true] {
        let found = search(&entries(&world(), has_previous, "restore"), "restore");
        let is_first = found[0].entry.command == Command::RestorePrevious;
        assert_eq!(is_first, has_previous, "{:?}", found[0].entry);
    }
}
