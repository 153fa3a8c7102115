//! Tests of the tour's stops, and of what it leaves out of the picture.

use super::browser::{act, open};
use super::guide::is_ringed_on_a_phone;
use crate::features::chain_strip::card::CardState;
use crate::model::command::{Command, LessonCommand, Travel};
use crate::model::queries::labels::Topic;
use crate::model::standing::{Needs, leader, running};
use crate::runtime::controller::Controller;
use raftbank_bank::base::{ServerId, Time};
use raftbank_raft::Role;
use raftbank_scenario::library::{self, TOUR};
use raftbank_scenario::prose;
use raftbank_sim::sim::Action;
use test_effort::effort;

const ELECTION: usize = 4;
const NEXT: Command = Command::Lesson(LessonCommand::Next);

const TIMEOUT: &str = "5. An election: the timeout";
const VOTES: &str = "5. An election: the votes";
const MAJORITY: &str = "5. An election: the majority";

fn tour_at(step: usize) -> Controller {
    let mut controller = open();
    controller.open_lesson(TOUR, step);
    controller
}

/// Crashes the leader after some reading, and plays up to the first stop.
fn at_timeout(reading_ms: u64) -> Controller {
    let mut controller = tour_at(ELECTION);
    controller.skip_ms(reading_ms);
    controller.send(act("crash S1"));
    assert_eq!(next_stop(&mut controller), TIMEOUT);
    controller
}

/// Lets time pass until the tour pauses, and returns the title there.
fn next_stop(controller: &mut Controller) -> String {
    controller.skip_ms(5_000);
    assert!(!controller.is_playing(), "the tour has not stopped");
    controller.step().title.text.clone()
}

fn report(controller: &mut Controller) -> String {
    controller.step().tour.feedback.clone().unwrap_or_default().replace('\u{a0}', " ")
}

fn candidate(controller: &Controller) -> ServerId {
    let mut servers = running(controller.simulation().world());
    servers.find(|server| server.raft().role() == Role::Candidate).unwrap().id()
}

#[test]
fn the_first_payment_explains_the_nonce_while_it_counts_up() {
    let mut controller = tour_at(0);
    assert_eq!(controller.page().actions, None, "the step has the only Pay button");
    controller.send(act("Carol: transfer Bob 10"));
    controller.watch();
    assert_eq!(controller.step().title.text, "1. One server: mining");
    assert_eq!(report(&mut controller), "S1 began to mine block 2, counting up from nonce 0.");
    let newest = |controller: &Controller| controller.strip().unwrap().cards.pop().unwrap();
    assert_eq!(newest(&controller).nonce, 0);
    assert!(!controller.step().tour.hides_hashes);

    controller.send(NEXT);
    controller.skip_ms(1);
    let card = newest(&controller);
    assert!(matches!(card.state, CardState::Mining(_)) && card.nonce > 0);
    assert!(controller.step().explanation.headline.contains("nonces"));

    controller.send(NEXT);
    let card = newest(&controller);
    let nonce = raftbank_text::thousands(card.nonce);
    assert_eq!(
        report(&mut controller),
        format!("Carol paid Bob 10 in block 2. Nonce {nonce} gave it the hash {}…", card.hash)
    );
}

#[test]
fn a_refused_payment_leads_back_to_the_task() {
    let mut controller = tour_at(0);
    controller.send(act("Alice: transfer Bob 150"));
    next_stop(&mut controller);
    controller.send(NEXT);
    controller.skip_ms(1_000);
    assert_eq!(controller.step().tour.prompt.as_ref().unwrap().name, "Pay Bob 10");
}

#[test]
fn no_way_of_going_on_passes_a_stop_of_the_election() {
    for presses in
        [vec![NEXT], vec![NEXT, NEXT], vec![Command::Play(true)], vec![Command::PlayToNextMark]]
    {
        let mut controller = at_timeout(0);
        let mut reports = vec![report(&mut controller)];
        for title in [VOTES, MAJORITY] {
            assert!(leader(controller.simulation().world(), Needs::Role).is_none());
            presses.iter().for_each(|press| controller.send(press.clone()));
            controller.watch();
            assert_eq!(controller.step().title.text, title, "{presses:?}");
            reports.push(report(&mut controller));
        }
        let expected = [
            "S2’s timer ran out. It voted for itself in term 3, asked for votes, and reset its timer.",
            "S3 and S4 voted for S2. A vote counts once it arrives.",
            "S2 was elected for term 3 with three of five votes: its own, S3’s and S4’s.",
        ];
        assert_eq!(reports, expected);

        controller.send(Command::Play(true));
        assert_eq!(controller.player().step_index(), ELECTION, "Play only lets time pass");
        controller.send(NEXT);
        assert_eq!(controller.player().step_index(), ELECTION + 1);
    }
}

#[test]
fn the_reported_votes_are_those_that_the_servers_hold() {
    let mut controller = tour_at(ELECTION);
    let mut splits = 0;
    for _ in 0..effort(25, 200) {
        let crash = controller.step().tour.prompt.clone().unwrap().command;
        controller.send(crash);
        while next_stop(&mut controller) != MAJORITY {
            let (said, is_at_votes) =
                (report(&mut controller), controller.step().title.text == VOTES);
            let ballots = said.split('.').filter_map(|sentence| sentence.split_once(" voted for "));
            for (voters, chosen) in ballots.filter(|_| is_at_votes) {
                for voter in voters.split([' ', ',']).filter_map(|word| word.parse().ok()) {
                    let held = controller.simulation().world().server(voter).unwrap().raft().vote();
                    assert_eq!(held, Some(chosen.parse().unwrap_or(voter)), "{said}");
                }
            }
            controller.send(NEXT);
            if said.contains("split") {
                splits += 1;
                assert_eq!(next_stop(&mut controller), TIMEOUT);
                assert!(report(&mut controller).starts_with("Nobody had won term"));
            }
        }
        let winner = leader(controller.simulation().world(), Needs::Role).unwrap();
        let victory = format!("{} was elected for term {} ", winner.id(), winner.raft().term());
        assert!(report(&mut controller).starts_with(&victory));
        controller.send(Command::Lesson(LessonCommand::Again));
    }
    assert!(splits > 0, "no vote was split");
}

#[test]
fn a_crash_or_a_restart_at_a_stop_is_part_of_the_story() {
    let mut controller = at_timeout(0);
    let server = candidate(&controller);
    controller.send(Command::Act(Action::Crash { server }));
    assert!(controller.is_playing());
    assert_eq!(next_stop(&mut controller), VOTES);
    assert!(report(&mut controller).contains(&format!("for {server}, which went down.")));

    controller.send(act("restart S1"));
    controller.send(Command::Act(Action::Restart { server }));
    assert_eq!(next_stop(&mut controller), TIMEOUT);
    assert!(report(&mut controller).starts_with("Nobody had won term 3"));
    while next_stop(&mut controller) != MAJORITY {
        controller.send(NEXT);
    }
}

#[test]
fn elections_that_nobody_can_win_have_no_stops() {
    let mut controller = at_timeout(0);
    controller.send(act("crash S2"));
    controller.send(act("crash S3"));
    controller.skip_ms(3_000);
    assert!(controller.is_playing());
    assert_eq!(controller.step().tour.prompt.as_ref().unwrap().name, "Set this step up again");
}

#[test]
fn back_at_a_stop_begins_the_election_again() {
    let mut controller = at_timeout(50);
    controller.send(Command::Lesson(LessonCommand::Back));
    assert_eq!(report(&mut controller), "The tour restarted S1.");
    let crash = controller.step().tour.prompt.clone().unwrap().command;
    controller.send(crash);
    assert_eq!(next_stop(&mut controller), TIMEOUT);
}

#[test]
fn a_branch_from_before_a_stop_has_its_own_election() {
    let mut controller = at_timeout(0);
    let earlier = Time(controller.now().0 - 50_000);
    controller.send(Command::Travel(Travel::To(earlier)));
    controller.send(act("Alice: transfer Bob 1"));
    assert!(controller.is_playing());
    assert_eq!(next_stop(&mut controller), TIMEOUT);
}

#[test]
fn no_reply_says_stored_until_the_new_leader_has_mined_a_block() {
    let mut controller = at_timeout(0);
    while next_stop(&mut controller) != MAJORITY {
        controller.send(NEXT);
    }
    controller.send(Command::Play(true));
    for _ in 0..1_000 {
        controller.skip_ms(1);
        let world = controller.simulation().world();
        let mut flights = world.in_flight().map(|(_, flight)| flight);
        if flights.any(|flight| Topic::of(world, flight) == Some(Topic::Stored)) {
            let term = leader(world, Needs::Role).unwrap().raft().term();
            assert!(running(world).filter(|server| server.tip().term() == term).count() > 1);
            return;
        }
    }
    panic!("no reply ever says so");
}

#[test]
fn blocks_about_membership_are_slim_and_say_only_that_they_have_no_payments() {
    let strip = tour_at(2).strip().unwrap();
    let cards = strip.cards.iter().zip(&strip.columns);
    let slim = cards.filter(|(card, column)| column.is_slim && card.brief() == "No payments");
    assert_eq!(slim.count(), 2);
    assert!(strip.cards.iter().all(|card| !card.name().contains("S5")));
    assert!(strip.cards.iter().all(|card| !card.name().contains("Member")));
}

#[test]
fn every_step_and_stop_points_at_something_that_a_phone_shows() {
    let check = |controller: &mut Controller| {
        controller.refresh();
        let step = controller.step();
        let pointer = step.explanation.pointer.expect("it points");
        assert!(
            pointer
                .split(&step.explanation.headline)
                .or(pointer.split(&step.explanation.reason))
                .is_some(),
            "{pointer:?}"
        );
        assert!(is_ringed_on_a_phone(controller), "{pointer:?}");
        assert!(
            controller.screen.announcement.starts_with(&prose::plain(&step.explanation.headline))
        );
    };
    (0..8).for_each(|step| check(&mut tour_at(step)));

    let mut controller = tour_at(0);
    controller.send(act("Alice: transfer Bob 10"));
    next_stop(&mut controller);
    check(&mut controller);

    let mut controller = at_timeout(0);
    check(&mut controller);
    while controller.step().title.text != MAJORITY {
        controller.send(NEXT);
        next_stop(&mut controller);
        check(&mut controller);
    }
}
