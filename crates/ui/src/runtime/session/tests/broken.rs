//! Tests of saved banks that a lie or an edit has broken: what the page says, and the way out.

use super::browser::{START_AGAIN, Site, names, pay, released, small_config, wait};
use crate::features::chain_strip::Strip;
use crate::features::clients::Account;
use crate::features::sidebar::violation;
use crate::model::command::{BanksCommand, Command};
use crate::model::sidebar::Alarm;
use crate::model::standing::{Needs, leader_id, running};
use crate::model::ui_state::UiState;
use crate::platform::address::Display;
use crate::runtime::session::{Session, SessionCommand, bank};
use raftbank_bank::base::{Identity, Rule, Rules, ServerId};
use raftbank_scenario::parse_action;
use raftbank_sim::sim::Config;

const REBUILD: SessionCommand = SessionCommand::Banks(BanksCommand::Rebuild);

fn left_by_0_5(name: &str) -> Site {
    Site::new(serde_json::from_str(&released(&format!("3065275c/broken/{name}.json"))).unwrap())
}

/// Opens a bank file of an earlier release.
fn import_released(path: &str) -> (Site, Session) {
    let site = Site::with_bank();
    let mut session = site.open();
    assert_eq!(site.send_to_banks(&mut session, BanksCommand::Import(released(path))), []);
    (site, session)
}

/// Opens a bank that signs, and returns its servers, the leader first.
pub(super) fn signed_bank() -> (Site, Session, [ServerId; 3]) {
    let config = Config { rules: Rules::ALL_ON.with(Rule::Signatures), ..small_config() };
    let site = Site::new(bank::image(bank::create(config, 7, Identity(1)).unwrap().tip().world()));
    let mut session = site.open();
    wait(&mut session);
    let mut servers: Vec<ServerId> = ServerId::first(3).collect();
    servers.sort_by_key(|id| Some(*id) != leader_id(session.run.live_world(), Needs::Role));
    (site, session, servers.try_into().unwrap())
}

/// Applies actions that are separated by `; `, and lets the bank settle.
pub(super) fn act(session: &mut Session, actions: &str) {
    for action in actions.split("; ") {
        session.act(parse_action(action).unwrap()).unwrap();
    }
    wait(session);
}

fn alarm(session: &Session) -> Option<Alarm> {
    let shown = session.run.branches.shown();
    let mut alarm =
        violation::alarm(shown, violation::first(shown)?, &session.run.earlier_breaches);
    alarm.suggestions.splice(..0, violation::remedy(shown));
    Some(alarm)
}

fn blame(session: &Session) -> String {
    alarm(session).expect("an invariant is violated").explanation.expect("the alarm has a cause")
}

fn bobs_card(session: &Session) -> u64 {
    Account::of(session.run.branches.shown(), "Bob".parse().unwrap()).balance.unwrap()
}

fn fork_note(session: &Session) -> String {
    let mut state = UiState::default();
    state.strip.room = (928, 596);
    Strip::of(&session.run.branches, &state).unwrap().fork.unwrap().note
}

/// Takes the alarm's way out with a double press. Checks that every server then commits payments,
/// also after a reload, and that the broken bank is kept as it was.
fn check_way_out(site: &Site, mut session: Session) {
    let mut expected = bobs_card(&session);
    let broken = session.listing();
    let image = session.run.image().unwrap();
    assert_eq!(
        alarm(&session).unwrap().suggestions[0].command,
        Some(Command::Banks(BanksCommand::Rebuild))
    );
    for _ in 0..2 {
        assert_eq!(site.send(&mut session, REBUILD), []);
    }
    for _ in 0..2 {
        pay(&mut session, 1);
        expected += 1;
        assert_eq!((alarm(&session), bobs_card(&session)), (None, expected));
        let world = session.run.live_world();
        let bob = "Bob".parse().unwrap();
        let agreeing = running(world)
            .filter(|server| server.committed_ledger().balance(bob) == Some(expected));
        assert_eq!(agreeing.count(), world.nodes().count());
        session = site.open();
    }
    assert!(session.run.earlier_breaches.is_empty());
    assert_eq!(names(&session).len(), broken.entries.len() + 1);
    let (_, archived) = &site.contents().archive[&broken.open];
    assert_eq!(**archived, serde_json::to_string(&image).unwrap());
}

#[test]
fn a_bank_that_0_5_left_forked_shows_the_majoritys_balances_and_the_loss() {
    for (name, liar, balance) in [("three_servers", "S2", 110), ("five_servers", "S1", 120)] {
        let site = left_by_0_5(name);
        let mut session = site.open();

        // All of this holds before the first election, and after each later payment.
        for paid in 0..2 {
            assert_eq!(bobs_card(&session), balance + paid, "{name}");
            assert_eq!(session.run.entry.balances[1].1, balance + paid, "{name}");
            assert!(alarm(&session).unwrap().headline.starts_with("Bob lost 10."), "{name}");
            assert!(fork_note(&session).contains("lost"), "{name}: {}", fork_note(&session));
            assert_eq!(
                blame(&session),
                format!(
                    "Signatures prove that {liar} lied. Raft does not tolerate servers that lie."
                )
            );
            pay(&mut session, 1);
            wait(&mut session);
        }
        check_way_out(&site, session);
    }
}

#[test]
fn a_lie_that_0_5_left_without_proof_is_not_ruled_out() {
    let site = left_by_0_5("still_lying");
    let session = site.open();
    assert_eq!(bobs_card(&session), 120);
    assert!(blame(&session).contains("cannot tell whether a server lied"), "{}", blame(&session));
    check_way_out(&site, session);

    // Left alone, the two servers without the block elect one of themselves, and lose the payment.
    let site = left_by_0_5("still_lying");
    let mut session = site.open();
    wait(&mut session);
    assert_eq!(bobs_card(&session), 110);
    check_way_out(&site, session);
}

#[test]
fn a_broken_bank_that_a_release_downloaded_names_its_liar() {
    for (release, balance) in [("3a1f8f4d", 108), ("21ce56d3", 96)] {
        let (site, session) = import_released(&format!("{release}/broken.bank.json"));
        assert_eq!(session.run.entry.name.as_str(), "Lied to");
        assert_eq!(bobs_card(&session), balance);
        assert!(alarm(&session).unwrap().headline.starts_with("Bob lost 10."));
        assert!(blame(&session).starts_with("S1 was told to lie"), "{}", blame(&session));
        check_way_out(&site, session);
    }
}

#[test]
fn the_banks_that_0_8_downloaded_keep_their_breaches_and_their_proof() {
    let (_, mut session) = import_released("ecdc76fc/liars.bank.json");
    wait(&mut session);
    let cause = blame(&session);
    for part in ["S1 was told", "two chains", "every candidate", "S4", "S5"] {
        assert!(cause.contains(part), "{cause}");
    }
    let (_, mut session) = import_released("ecdc76fc/proved.bank.json");
    wait(&mut session);
    assert!(blame(&session).contains("Signatures prove that S2 lied."), "{}", blame(&session));
}

#[test]
fn a_ruined_bank_that_0_7_downloaded_opens_and_is_listed_as_ruined() {
    let (_, mut session) = import_released("21ce56d3/ruined.bank.json");
    wait(&mut session);
    assert_eq!(running(session.run.live_world()).count(), 0);
    let entry = &session.run.entry;
    assert_eq!((entry.name.as_str(), entry.is_ruined), ("Ruined", true));
}

#[test]
fn a_lie_is_named_after_a_reload_and_after_a_change_of_bank() {
    let (site, mut session, [leader, liar, honest]) = signed_bank();
    act(&mut session, &format!("lie {liar} forget-blocks; crash {honest}; Alice: transfer Bob 10"));
    let named = blame(&session);
    assert!(named.starts_with(&format!("{liar} was told to lie: to acknowledge")), "{named}");

    act(&mut session, &format!("crash {leader}; restart {honest}"));
    assert!(fork_note(&session).contains("lost"), "{}", fork_note(&session));
    let mut session = site.open();
    assert_eq!((blame(&session), bobs_card(&session)), (named.clone(), 100));

    let broken = session.listing().open;
    site.send(&mut session, START_AGAIN);
    site.send_to_banks(&mut session, BanksCommand::Open(broken));
    assert_eq!(blame(&session), named);
    check_way_out(&site, session);
}

#[test]
fn the_way_out_ends_a_lie_and_keeps_a_payment_that_only_a_crashed_server_has() {
    let (site, mut session, [leader, liar, honest]) = signed_bank();
    act(&mut session, &format!("lie {liar} forget-blocks; crash {honest}; Alice: transfer Bob 10"));
    act(&mut session, &format!("crash {leader}"));
    assert_eq!(bobs_card(&session), 110);
    check_way_out(&site, session);
}

#[test]
fn the_way_out_chooses_one_of_a_lying_leaders_two_chains() {
    let (site, mut session, [leader, ..]) = signed_bank();
    act(&mut session, &format!("lie {leader} two-chains; Alice: transfer Bob 10"));
    assert!(blame(&session).contains("to build two chains"));
    check_way_out(&site, session);
}

#[test]
fn an_edit_is_named_after_a_reload() {
    let (site, mut session, [leader, edited, other]) = signed_bank();
    let disk = session.run.live_world().node(edited).unwrap().disk().image().clone();
    act(&mut session, &format!("crash {other}; Alice: transfer Bob 10"));

    // A server cannot detect that its whole disk is an older one.
    let state = disk.get("state").unwrap();
    act(&mut session, &format!("crash {leader}; crash {edited}"));
    act(&mut session, &format!("edit {edited} block/2 removed; edit {edited} state '{state}'"));
    act(&mut session, &format!("restart {edited}; restart {other}"));
    let named = format!("The disk of {edited} was edited. Raft does not tolerate edited disks.");
    assert_eq!(blame(&session), named);
    let session = site.open();
    assert_eq!(blame(&session), named);
    check_way_out(&site, session);
}
