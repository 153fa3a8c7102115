//! Tests of the commands that add, open, rename and delete banks, one case each.

use super::browser::{
    START_AGAIN, Site, balance, names, pay, show_imported, small_config, step_back,
    stored_balances, used_bank, wait,
};
use crate::features::banks::{NameError, SaveStatus};
use crate::features::sidebar::banner::Banner;
use crate::model::command::{BankId, BanksCommand};
use crate::runtime::session::SessionCommand;
use crate::runtime::session::{Output, Session, SessionError};
use raftbank_bank::base::Rule;
use raftbank_sim::sim::Config;
use std::assert_matches;

fn switched(session: &Session, rule: Rule) -> SessionCommand {
    let rules = session.run.branches.shown().world().config().rules;
    SessionCommand::Rules(if rules.is_on(rule) { rules.without(rule) } else { rules.with(rule) })
}

#[test]
fn starting_again_adds_a_bank_and_drops_only_unused_ones() {
    let (site, mut session) = used_bank();
    for seed in [7, 8, 9] {
        site.send(&mut session, SessionCommand::StartAgain { seed });
    }
    assert_eq!(names(&session), ["Bank 2", "Bank 1"]);
    assert_eq!(stored_balances(&site), [100, 70]);
    let message = "A new bank has started. Your old bank is kept in Your banks.";
    assert_eq!(session.undo_message().as_deref(), Some(message));

    site.send(&mut session, SessionCommand::Undo);
    assert_eq!((balance(&session), session.status()), (70, SaveStatus::Saved));
    assert_eq!((stored_balances(&site), session.undo_message()), (vec![70], None));
}

#[test]
fn undo_returns_to_an_unused_bank_that_has_a_branch() {
    let (site, mut session) = used_bank();
    site.send(&mut session, START_AGAIN);
    wait(&mut session);
    step_back(&mut session, 1);
    pay(&mut session, 5);
    site.send(&mut session, START_AGAIN);
    site.send(&mut session, SessionCommand::Undo);
    assert_eq!((balance(&session), stored_balances(&site)), (95, vec![100, 70]));
}

#[test]
fn a_bank_with_only_a_crash_or_a_name_is_kept_after_a_reload() {
    let crash = |session: &mut Session, _: &Site| {
        session.act(raftbank_scenario::parse_action("crash S1").unwrap()).unwrap();
    };
    let rename = |session: &mut Session, site: &Site| {
        site.send_to_banks(session, BanksCommand::Rename(session.listing().open, "Mine".into()));
    };
    for touch in [&crash as &dyn Fn(&mut Session, &Site), &rename] {
        let (site, mut session) = used_bank();
        site.send(&mut session, START_AGAIN);
        touch(&mut session, &site);
        let mut session = site.open();
        site.send(&mut session, START_AGAIN);
        assert_eq!(stored_balances(&site), [100, 100, 70]);
    }
}

#[test]
fn a_rule_switch_adds_a_bank_that_works_or_is_refused() {
    // A snapshot depends on the rules in other ways than blocks do.
    for (is_signed, compact_after) in [(false, 4), (true, 4), (false, 64), (true, 64)] {
        let mut refused = Vec::new();
        for rule in Rule::ALL {
            let (site, mut session) = used_bank();
            let rules = small_config().rules;
            let rules = if is_signed { rules.with(Rule::Signatures) } else { rules };
            let config = Config { rules, compact_after, ..small_config() };
            site.send(&mut session, SessionCommand::StartWith(Box::new(config)));
            (0..6).for_each(|_| pay(&mut session, 1));

            let mut session = site.open();
            let (before, command) = (site.contents(), switched(&session, rule));
            if site.send(&mut session, command) == [Output::Refused] {
                assert_matches!(session.banners()[..], [Banner::RulesRefused(_)]);
                assert!(site.contents() == before, "{rule:?} has changed the storage");
                refused.push(rule);
                continue;
            }
            pay(&mut session, 2);
            // Without new terms, servers that have voted once may never elect a leader again.
            assert!(balance(&session) == 92 || rule == Rule::TermIncrease, "{rule:?}");
            let reloaded = site.open();
            let mut nodes = reloaded.run.branches.shown().world().nodes();
            assert!(nodes.all(|(_, node)| node.server().is_some()), "{rule:?}");
            assert_eq!(names(&reloaded), ["Bank 3", "Bank 2", "Bank 1"], "{rule:?}");
        }
        // Only these two rules change what a block or a snapshot holds.
        let is_stored = |rule: &Rule| matches!(rule, Rule::Signatures | Rule::ExactlyOnce);
        assert!(refused.iter().all(is_stored), "{refused:?}");
        assert!(compact_after == 4 || refused.contains(&Rule::Signatures), "{refused:?}");
    }
}

#[test]
fn leaving_a_view_cancels_its_replay() {
    let (site, mut session) = used_bank();
    show_imported(&mut session, 2);
    let mut load = session.execute(&switched(&session, Rule::PreVote)).unwrap().unwrap();
    site.send(&mut session, SessionCommand::Return);
    let before = site.contents();
    while load.advance().unwrap().is_some() {}
    assert_eq!(session.show_loaded(load), Err(SessionError::Cancelled));
    assert_eq!((site.settle(&mut session), balance(&session)), (vec![], 70));
    assert!(site.contents() == before);
}

#[test]
fn keeping_a_run_saves_the_branch_that_is_shown() {
    let (site, mut session) = used_bank();
    show_imported(&mut session, 2);
    step_back(&mut session, u64::MAX);
    pay(&mut session, 5);
    assert_eq!(session.status(), SaveStatus::Imported);
    site.send(&mut session, SessionCommand::Adopt);
    pay(&mut session, 10);
    assert_eq!(
        (session.status(), names(&session)),
        (SaveStatus::Saved, vec!["Run 2".into(), "Bank 1".into()])
    );
    assert_eq!(stored_balances(&site), [85, 70]);
}

#[test]
fn a_branch_is_not_saved_until_it_becomes_a_bank() {
    let (site, mut session) = used_bank();
    step_back(&mut session, 1);
    assert_eq!(session.status(), SaveStatus::Saved, "looking back changes nothing");
    pay(&mut session, 5);
    let branch = session.run.branches.viewed().id();
    assert_eq!((session.status(), stored_balances(&site)), (SaveStatus::Branch(branch), vec![70]));

    site.send(&mut session, SessionCommand::MakeLive(branch));
    assert_eq!((session.status(), stored_balances(&site)), (SaveStatus::Saved, vec![65, 70]));

    // Going back and forth adds no further bank.
    site.send(&mut session, SessionCommand::Undo);
    pay(&mut session, 20);
    assert_eq!((session.status(), stored_balances(&site)), (SaveStatus::Saved, vec![65, 50]));
    site.send(&mut session, SessionCommand::MakeLive(branch));
    assert_eq!((balance(&session), stored_balances(&site)), (65, vec![65, 50]));
}

#[test]
fn a_payment_while_the_archive_writes_is_archived_too() {
    let (site, mut session) = used_bank();
    session.execute(&START_AGAIN).unwrap();
    for amount in [1, 2] {
        let [Output::Request(request)] = &session.take_outputs()[..] else { panic!("no request") };
        let reply = site.answer(request);
        assert!(session.is_switching());
        pay(&mut session, amount);
        session.receive(reply);
    }
    site.settle(&mut session);
    assert_eq!(stored_balances(&site), [100, 67]);
}

#[test]
fn an_opened_bank_has_its_load_and_its_unknown_keys_again() {
    let (site, mut session) = used_bank();
    let first = session.listing().open;
    site.grow_bank(1 << 10);
    session.act(raftbank_scenario::parse_action("load 5/s").unwrap()).unwrap();
    let has_ballast = || site.contents().local.keys().any(|key| key.contains("ballast"));
    site.send(&mut session, START_AGAIN);
    assert!(!session.run.live_world().load().is_on() && !has_ballast());
    site.send_to_banks(&mut session, BanksCommand::Open(first));
    assert!(session.run.live_world().load().is_on() && has_ballast());
}

#[test]
fn a_name_is_checked_and_follows_its_bank() {
    let (site, mut session) = used_bank();
    let first = session.listing().open;
    site.send(&mut session, START_AGAIN);
    for wrong in [" ", "two\nlines", &"x".repeat(61)] {
        let outputs =
            site.send_to_banks(&mut session, BanksCommand::Rename(first.clone(), wrong.into()));
        assert_eq!(outputs, [Output::Failed(NameError.into())]);
    }
    site.send_to_banks(&mut session, BanksCommand::Rename(first, " <b>“Rent”</b> ".into()));
    site.send(&mut session, SessionCommand::Undo);
    assert_eq!(names(&site.open()), ["<b>“Rent”</b>"]);
}

#[test]
fn delete_removes_one_bank_whether_it_is_open_or_not() {
    let (site, mut session) = used_bank();
    let mut ids = vec![session.listing().open];
    for amount in [1, 2] {
        site.send(&mut session, START_AGAIN);
        pay(&mut session, amount);
        ids.push(session.listing().open);
    }
    site.send_to_banks(&mut session, BanksCommand::Delete(ids[1].clone()));
    assert_eq!((stored_balances(&site), session.undo_message()), (vec![98, 70], None));

    // The first bank now has an archived copy as well as its keys.
    site.send_to_banks(&mut session, BanksCommand::Open(ids[0].clone()));
    site.send_to_banks(&mut session, BanksCommand::Delete(ids[0].clone()));
    assert_eq!((stored_balances(&site), session.status()), (vec![100, 98], SaveStatus::Saved));
}

#[test]
fn an_unknown_bank_changes_nothing() {
    let (site, mut session) = used_bank();
    let before = site.contents();
    let ticket = session.open_bank(BankId("nobody".into()));
    assert_eq!(site.settle(&mut session), [Output::Failed(SessionError::UnknownBank)]);
    assert_eq!(session.outcome(ticket), Some(Err(SessionError::UnknownBank)));
    assert!(site.contents() == before);
}

#[test]
fn an_older_state_after_a_killed_browser_does_not_overwrite_the_archived_one() {
    let (site, mut session) = used_bank();
    let flushed = site.contents().local;
    pay(&mut session, 5);
    site.send(&mut session, START_AGAIN);

    let mut contents = site.contents();
    contents.local = flushed;
    let site = site.with_contents(contents);
    let mut session = site.open();
    wait(&mut session);
    site.send(&mut session, START_AGAIN);
    let mut balances = stored_balances(&site);
    balances.sort_unstable();
    assert_eq!(balances, [65, 70, 100]);
    assert!(names(&session).contains(&"Bank 1 (copy)".to_owned()));
}
