//! Tests that a receipt proves a lie against the bank that continues its run, and against no other.

use super::broken::{act, signed_bank};
use super::browser::{START_AGAIN, Site, pay, step_back, wait};
use crate::features::sidebar::receipt;
use crate::model::command::BanksCommand;
use crate::runtime::session::{Output, Session, SessionCommand};

/// Saves Alice's newest receipt.
fn save_receipt(session: &mut Session) -> String {
    let world = session.run.branches.shown().world();
    let (id, _) = world.receipts("Alice".parse().unwrap()).last().expect("Alice has paid");
    session.run.save_receipt(id).expect("she holds it")
}

fn check(session: &Session, receipt: &str) -> String {
    let report = receipt::report(session.run.branches.shown().world(), receipt);
    format!("{} {}", report.lead_in, report.explanation).replace('\u{a0}', " ")
}

fn assert_no_accusation(session: &Session, receipt: &str) {
    let result = check(session, receipt);
    assert!(result.starts_with("Cannot tell.") && result.contains("proves no lie"), "{result}");
}

fn reload(site: &Site) -> Session {
    let mut session = site.open();
    wait(&mut session);
    session
}

#[test]
fn a_receipt_proves_a_lie_after_reloads_and_a_change_of_bank() {
    let (site, mut session, [leader, honest, liar]) = signed_bank();
    let lie = format!("lie {liar} forget-blocks; isolate {honest}");
    act(&mut session, &format!("{lie}; Alice: transfer Bob 4 via {leader}"));
    let receipt = save_receipt(&mut session);
    act(&mut session, &format!("crash {leader}; heal"));
    wait(&mut session);
    let accuses = |session: &Session| {
        let result = check(session, &receipt);
        assert!(result.ends_with(&format!("{liar} lied.")), "{result}");
    };
    accuses(&session);

    reload(&site);
    let mut session = reload(&site);
    accuses(&session);

    let bank = session.listing().open;
    site.send(&mut session, START_AGAIN);
    site.send_to_banks(&mut session, BanksCommand::Open(bank));
    accuses(&session);
}

#[test]
fn a_branch_is_not_accused_with_its_banks_receipt() {
    let (site, mut session, _) = signed_bank();
    let fork = session.run.live_world().turn();
    pay(&mut session, 4);
    let receipt = save_receipt(&mut session);
    let turns = session.run.live_world().turn() - fork;
    step_back(&mut session, turns);
    pay(&mut session, 5);
    assert_no_accusation(&session, &receipt);

    // The branch takes over the storage, which had the lineage of the receipt.
    let branch = session.run.branches.viewed().id();
    site.send(&mut session, SessionCommand::MakeLive(branch));
    assert_no_accusation(&reload(&site), &receipt);
}

#[test]
fn a_bank_file_that_is_opened_twice_gives_two_runs() {
    let (site, mut session, _) = signed_bank();
    pay(&mut session, 1);
    let shared = save_receipt(&mut session);
    let download = BanksCommand::Download(session.listing().open);
    let Some(Output::Download { text, .. }) = site.send_to_banks(&mut session, download).pop()
    else {
        panic!("the bank is downloaded");
    };
    let mut pay_in_copy = |amount| {
        site.send_to_banks(&mut session, BanksCommand::Import(text.clone()));
        pay(&mut session, amount);
        save_receipt(&mut session)
    };
    let first = pay_in_copy(4);
    pay_in_copy(5);
    assert_no_accusation(&session, &first);
    assert_no_accusation(&reload(&site), &first);
    assert_eq!(check(&session, &shared), " This bank agrees.");
}
