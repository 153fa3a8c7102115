//! Tests of the palette's entries, ranking and highlighting.

use super::*;
use crate::features::workspace::testing::{Bank, advance, bank_of};
use crate::model::queries::glossary;
use crate::model::selection::Panel;
use crate::model::standing::{Needs, leader_id};
use crate::model::tamper::TamperCommand;
use crate::testing::{act, fresh, run_ms};
use raftbank_bank::base::{ClientId, Index};
use raftbank_scenario::{library, parse_action};
use raftbank_sim::sim::World;
use std::assert_matches;

fn bank() -> Bank {
    let mut bank = bank_of(5);
    advance(&mut bank, 2_000);
    bank
}

fn world() -> World {
    bank().shown().world().clone()
}

fn entries(world: &World, typed: &str) -> Vec<Entry> {
    super::entries(world, &Search::new(world.clone()).server_actions, typed)
}

fn names(typed: &str) -> Vec<String> {
    let found = search(&entries(&world(), typed), typed);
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
    for (typed, title) in [("split brain", "two leaders"), ("double spend", "needs consensus")] {
        assert!(names(typed).iter().any(|name| name.to_lowercase().contains(title)), "{typed}");
    }
}

#[test]
fn scenario_actions_are_offered_as_typed() {
    for (typed, action) in [("crash S1", "crash S1"), ("S1 S2; S3 S4 S5", "partition")] {
        let found = search(&entries(&world(), typed), typed);
        let Command::Act(found) = &found[0].entry.command else { panic!("{typed}: {found:?}") };
        assert!(found.to_string().starts_with(action), "{found}");
    }
}

#[test]
fn every_offered_action_is_valid() {
    let mut offered = 0;
    for entry in entries(&world(), "s1 s2") {
        if let Command::Act(action) = entry.command {
            bank().act(action);
            offered += 1;
        }
    }
    assert!(offered > 5, "only {offered} actions for five servers");
}

#[test]
fn matches_are_highlighted() {
    let found = search(&entries(&world(), "cut"), "cut");
    let first = &found[0];
    assert_eq!(first.name, [("Partition".to_owned(), true), (" the network".to_owned(), false)]);
}

#[test]
fn the_choice_wraps_around_and_returns_to_the_top_with_a_new_text() {
    let mut search = Search::new(world());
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
        let found = search(&entries(&world, typed), typed);
        let commands = || found.iter().map(|result| &result.entry.command);
        let first = commands().find(|command| matches!(command, Command::OpenLesson(_)));
        let in_learn = crate::features::learn::found(&Default::default(), typed);
        assert_eq!(first, Some(&Command::OpenLesson(in_learn[0].entry.name)), "{typed}");
        let glossary = Command::Show(Some(Panel::Glossary));
        assert!(commands().any(|command| *command == glossary), "{typed}");
    }
    let found = search(&entries(&world, "next index"), "next index");
    assert_eq!(found[0].entry.command, Command::OpenLesson("repairing_a_chain"));
    assert!(names("next index").iter().any(|name| name.starts_with("nextIndex of S")));
}

#[test]
fn the_list_of_banks_is_found_by_what_people_look_for() {
    for typed in ["your banks", "restore", "previous bank", "rename"] {
        let found = search(&entries(&world(), typed), typed);
        assert_eq!(found[0].entry.command, Command::Show(Some(Panel::Banks)), "{typed}");
    }
}

/// Returns a bank of three clients in which block 2 has a payment.
fn paid_world() -> World {
    let mut bank = fresh(5);
    run_ms(&mut bank, 1_500);
    act(&mut bank, "Alice: transfer Bob 4");
    run_ms(&mut bank, 500);
    bank.world().clone()
}

/// Returns the search for a query, as the palette shows it.
fn typed_into(world: &World, typed: &str) -> Search {
    let mut search = Search::new(world.clone());
    search.set_text(typed.to_owned());
    search
}

fn chosen(world: &World, typed: &str) -> Entry {
    let search = typed_into(world, typed);
    search.found[search.chosen].entry.clone()
}

#[test]
fn a_newcomers_words_find_their_part_of_the_page() {
    let world = paid_world();
    let mut missing = Vec::new();
    for (queries, name) in [
        ("drag, drag server, move server", "Drag servers apart"),
        ("nonce", "nonce"),
        ("json, saved state, download state, disk s2", "Download S2’s saved state"),
        ("delay, latency, difficulty, proof of work, add server, number of servers", "Settings"),
        ("packet loss, network settings", "Automatic payments and faults"),
        ("timeout", "Timeouts, blocks and the seed"),
        ("more clients", "Clients, balances and spares"),
        ("speed, auto", "Auto speed"),
        ("speed, faster, real time, 1x", "Speed 1×"),
        ("slow, slower, slow down, speed 1/50", "Speed 1/50"),
        ("speed up, fast forward, 10x", "Speed 10×"),
        ("tamper, hack, edit block, change amount, cheat", "Tamper with block 2"),
        ("statement, carol's statement, transactions, account carol", "Carol’s statement"),
        ("balance, check balance bob", "Check Bob’s balance"),
        ("about, credits, license, version, authors", "About"),
        ("original, original setup, the original's set-up", "Three servers, slow network"),
        ("paper, raft as in the paper, figure 2, pre-vote, check-quorum", "Raft as in the paper"),
        ("pre-vote, check-quorum, extensions", "Rules"),
        ("ledger", "Logs"),
        ("blockchain, blocks", "Chain"),
        ("channel, channel log", "Channel log"),
        ("s3 log", "S3’s log"),
        ("download, download logs, download channel log", "Download the channel’s log"),
        ("download s5 log, s5 logs", "Download S5’s log"),
        ("download, download run", "Download the run"),
        ("dark mode, theme", "Theme"),
        ("keys, shortcuts, keyboard", "Keyboard shortcuts"),
        ("help, legend", "Help"),
        ("export, embed", "Share"),
        ("pause", "Pause"),
    ] {
        for typed in queries.split(", ") {
            let found = typed_into(&world, typed).found;
            if !found.iter().any(|result| result.entry.name == name) {
                let names: Vec<_> = found.into_iter().map(|result| result.entry.name).collect();
                missing.push((typed, names));
            }
        }
    }
    assert!(missing.is_empty(), "{missing:?}");
    assert_eq!(chosen(&world, "about").command, Command::Show(Some(Panel::About)));
    assert_eq!(chosen(&world, "delay").command, Command::Show(Some(Panel::Settings)));
    assert_eq!(chosen(&world, "statement").command, Command::ShowPaymentForm(ClientId::new(1)));
    assert_eq!(chosen(&world, "seed").name, "Start again");
    assert_eq!(chosen(&world, "chaos").command, Command::Show(Some(Panel::Network)));
    assert_eq!(chosen(&world, "logs").name, "Logs");
    assert_eq!(chosen(&world, "journal").command, Command::Show(Some(Panel::Glossary)));
    assert_eq!(chosen(&world, "tutorial").command, Command::OpenLesson(library::TOUR));
    assert_eq!(chosen(&world, "speed").command, Command::AutoSpeed(true));
    let leader = leader_id(&world, Needs::Role).expect("there is a leader");
    assert_eq!(
        chosen(&world, "tamper").command,
        Command::Tamper(TamperCommand::Begin(leader, Index(2)))
    );
}

#[test]
fn every_glossary_term_finds_its_definition_and_its_best_lesson() {
    let world = world();
    for term in glossary::SECTIONS.iter().flat_map(|(_, terms)| *terms) {
        let found = search(&entries(&world, term.paper), term.paper);
        let wanted = term.lessons().take(1).map(|lesson| lesson.summary).chain([term.meaning]);
        for about in wanted {
            assert!(
                found.iter().any(|result| result.entry.about == about),
                "{}: {about}",
                term.paper
            );
        }
    }
}

#[test]
fn a_payment_is_understood_in_plain_words() {
    let world = paid_world();
    for (typed, expected) in [
        ("Alice pays Carol 7", Some("Alice: transfer Carol 7")),
        ("pay Bob 5", Some("Alice: transfer Bob 5")),
        ("pay alice 5", Some("Bob: transfer Alice 5")),
        ("send 500 to bob from carol", Some("Carol: transfer Bob 500")),
        ("carol -> bob 3", Some("Carol: transfer Bob 3")),
        ("Alice pays Alice 7", None),
        ("Alice pays Dave 7", None),
        ("Bob pays 7", None),
        ("pay Bob 0", None),
        ("pay Bob -5", None),
        ("pay Bob 5 6", None),
        ("pay Bob 99999999999999999999999", None),
    ] {
        let action =
            typed::entries(&world, typed).into_iter().find_map(|entry| match entry.command {
                Command::Act(action) => Some(action),
                _ => None,
            });
        assert_eq!(
            action,
            expected.map(|action| parse_action(action).expect("it parses")),
            "{typed}"
        );
    }
    assert_eq!(
        chosen(&world, "Carol pays Bob").command,
        Command::ShowPaymentForm(ClientId::new(3))
    );
    let found = typed_into(&world, "pay Bob 10").found;
    assert_eq!(found.iter().filter(|result| result.entry.name == "Pay Bob 10").count(), 1);
}

#[test]
fn a_payment_that_is_not_possible_gets_its_reason() {
    let world = paid_world();
    for (typed, reason) in [
        ("Alice pays Alice 5", "Alice cannot pay Alice: sender and receiver are the same."),
        ("Alice pays Dave 5", "The bank has no account for Dave."),
        ("send 5 from zoe to bob", "The bank has no account for Zoe."),
        ("pay Bob 0", "The amount is zero: it must be at least 1."),
        ("pay Bob -5", "The amount is negative: it must be at least 1."),
    ] {
        let entry = chosen(&world, typed);
        assert_eq!(entry.name, reason);
        assert_matches!(entry.command, Command::ShowPaymentForm(Some(_)), "{typed}: {entry:?}");
    }
    for typed in ["send block 2", "Alice: transfer Bob 5", "pay attention", "pay Bob 5 coins"] {
        assert!(typed::entries(&world, typed).is_empty(), "{typed} is no payment");
    }
}

#[test]
fn a_clusters_size_starts_a_new_bank_or_leads_to_the_form() {
    let world = paid_world();
    for (typed, expected) in [
        ("3 servers", Some((3, 3))),
        ("1 server", Some((1, 3))),
        ("use nine nodes", Some((9, 3))),
        ("clients 8", Some((5, 8))),
        ("0 servers", None),
        ("10 servers", None),
        ("1000 clients", None),
    ] {
        let size = match chosen(&world, typed).command {
            Command::ResetWith(config) => Some((config.servers, config.clients)),
            Command::Show(Some(Panel::Settings | Panel::Members)) => None,
            other => panic!("{typed}: {other:?}"),
        };
        assert_eq!(size, expected, "{typed}");
    }
    assert!(typed::entries(&world, "server 3").is_empty(), "that names S3, and is no size");
}
