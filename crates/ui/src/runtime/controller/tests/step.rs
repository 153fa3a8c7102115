//! Tests of the steps from one decision to the next.

use super::browser::act;
use super::tab::{Tab, signed};
use crate::features::story::Card;
use crate::model::command::{Command, Travel};
use crate::model::queries::labels;
use crate::model::shortcuts::Stride;
use raftbank_bank::base::{Rule, ServerId};
use raftbank_scenario::Target;
use raftbank_sim::sim::Config;
use raftbank_why::decision::Decisions;
use std::assert_matches;
use test_effort::effort;

const STEP: Command = Command::Step(Stride::Decision);

fn server(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

/// Opens a bank that S1 leads, in which the visitor has paid once.
fn paid(config: Config, seed: u64) -> Tab {
    let mut tab = Tab::open(config, seed);
    tab.settle();
    if tab.world().leader() != Some(server(1)) {
        tab.send(act("transfer leadership S1"));
        tab.wait(5);
    }
    tab.press("Pay Bob");
    tab.settle();
    tab.wait(2);
    tab
}

fn current(tab: &Tab) -> Card {
    tab.controller.page().stories.expect("the sidebar has the stories").card.clone()
}

fn said(card: &Card) -> String {
    card.explanation.text()
}

/// Steps until a sentence has these words, and returns that one.
#[track_caller]
fn step_to(tab: &mut Tab, words: &str) -> Card {
    let mut sentences = Vec::new();
    for _ in 0..60 {
        tab.send(STEP);
        sentences.push(said(&current(tab)));
        if said(&current(tab)).contains(words) {
            return current(tab);
        }
    }
    panic!("no step says “{words}”: {sentences:#?}");
}

#[test]
fn every_step_of_an_election_has_a_new_sentence_with_a_reason() {
    for seed in 0..effort(3, 30) {
        let mut tab = paid(signed(5), seed as u64);
        tab.press("Crash the leader");
        let mut before = String::new();
        while tab.world().leader().is_none() {
            tab.send(STEP);
            let now = current(&tab);
            assert_ne!(said(&now), before, "seed {seed}");
            assert!(now.explanation.pointer.is_some() && now.reading.source.is_some(), "{now:?}");
            assert!(now.explanation.word_count() <= 50, "{now:?}");
            assert_eq!(
                tab.controller.page().state.pointed,
                now.explanation.pointer.as_ref().map(|pointer| pointer.target)
            );
            before = said(&now);
        }
        assert!(before.contains("wins the election"), "seed {seed}: {before}");
    }
}

#[test]
fn a_stale_candidate_is_refused_for_its_log() {
    let mut tab = paid(signed(3), 7);
    tab.send(act("crash S3"));
    tab.press("Pay Bob");
    tab.settle();
    tab.send(Command::Play(false));
    tab.send(act("crash S1"));
    tab.send(act("restart S3"));
    assert_eq!(current(&tab).explanation.headline, "S3 restarts as a follower.");

    let menu = tab.controller.server_menu(server(3)).entries;
    let entry = menu.into_iter().find(|entry| entry.label == "Time out now").unwrap();
    tab.send(entry.command);
    let refusal = step_to(&mut tab, "refuses");
    assert_eq!(
        said(&refusal),
        "S2 refuses to vote for S3. S3’s log ends at block 2, and S2’s at block 3 of the same term. \
         As leader, S3 could erase committed payments."
    );
    assert_matches!(tab.controller.page().state.pointed, Some(Target::Copy(id, _)) if id == server(3));
    let bank = tab.controller.simulation();
    let labelled = labels::choose(bank.world(), &[]).into_iter();
    let mut reasons = labelled.filter_map(|message| labels::refusal(bank, message));
    assert_eq!(reasons.next().as_deref(), Some("No: your log is shorter"));
    let code = Command::Change(Some("change&handler=on_request_vote".into()));
    assert_eq!(refusal.reading.code, Some(code));
}

#[test]
fn a_returning_server_deposes_the_leader_unless_there_is_a_pre_vote() {
    let rejoined = |config| {
        let mut tab = paid(config, 7);
        tab.send(act("partition S3 | S1 S2"));
        tab.wait(20);
        tab.send(act("heal"));
        tab
    };
    let deposed = step_to(&mut rejoined(signed(3)), "steps down as leader");
    assert!(
        said(&deposed)
            .ends_with("each election that it tried raised its term. Pre-vote would prevent that.")
    );
    assert_eq!(deposed.reading.lesson, Some(("What is pre-vote?", "pre_vote")));

    let rules = signed(3).rules.with(Rule::PreVote).with(Rule::CheckQuorum);
    let mut tab = rejoined(Config { rules, ..signed(3) });
    tab.send(act("nudge S3"));
    step_to(&mut tab, "would not vote for S3");
    tab.send(Command::Play(true));
    tab.wait(10);
    assert_eq!(tab.world().leader(), Some(server(1)));
}

#[test]
fn a_step_skips_no_decision() {
    for seed in 0..effort(10, 40) {
        let mut tab = paid(signed(5), seed as u64);
        tab.press("Crash the leader");
        let (crash, mut stops) = (tab.controller.simulation().trace().last_id(), Vec::new());
        while let Some(stop) = {
            tab.send(STEP);
            tab.controller.focus().unwrap().event()
        } {
            stops.push(stop);
        }
        let (world, trace) = (tab.world(), tab.controller.simulation().trace());
        let decided =
            trace.after(crash).filter(|event| Decisions::new(world, trace).at(event).is_some());
        assert_eq!(stops, Vec::from_iter(decided.map(|event| event.id)), "seed {seed}");
        assert!(stops.len() > 8);
    }
}

#[test]
fn stepping_back_shows_the_sentences_that_stepping_forward_did() {
    let mut tab = paid(signed(5), 7);
    tab.press("Crash the leader");
    let mut forward = Vec::from_iter((0..8).map(|_| {
        tab.send(STEP);
        said(&current(&tab))
    }));
    forward.pop();
    for sentence in forward.iter().rev() {
        tab.send(Command::Travel(Travel::StepBack(Stride::Decision)));
        assert_eq!(said(&current(&tab)), *sentence);
    }
}

#[test]
fn a_step_in_an_idle_bank_says_so_and_a_single_event_is_named() {
    let mut tab = paid(signed(3), 7);
    tab.send(STEP);
    assert!(said(&current(&tab)).starts_with("Nothing was decided in that step. S1 leads"));
    tab.send(Command::Step(Stride::Event));
    assert_eq!(current(&tab).explanation.reason, "That event needs no decision.");
}

#[test]
fn a_screen_reader_hears_a_vote_only_after_a_step() {
    let mut tab = paid(signed(5), 7);
    tab.press("Crash the leader");
    for _ in 0..20 {
        tab.wait(1);
        assert!(!tab.controller.screen.announcement.contains("vote for"));
    }
    tab.press("Crash the leader");
    let vote = step_to(&mut tab, "votes for");
    assert_eq!(*tab.controller.screen.announcement, said(&vote));
}

#[test]
fn a_timer_and_a_lost_message_are_told_in_whole_sentences() {
    let mut tab = paid(signed(3), 7);
    tab.send(act("crash S3"));
    let headlines = Vec::from_iter((0..20).map(|_| {
        tab.send(Command::Step(Stride::Event));
        current(&tab).explanation.headline
    }));
    for sentence in ["S1’s timer fired.", "S1’s heartbeat to S3 was lost: S3 is down."] {
        assert!(headlines.contains(&sentence.to_owned()), "{headlines:#?}");
    }
}
