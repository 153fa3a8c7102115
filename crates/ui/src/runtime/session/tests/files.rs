//! Tests of downloading a bank, and of opening files that are one, were one or are none.

use super::browser::{START_AGAIN, Site, balance, pay, small_config, stored_balances, used_bank};
use crate::model::command::{BankId, BanksCommand};
use crate::runtime::session::SessionCommand;
use crate::runtime::session::{Output, Session, bank_file};
use raftbank_bank::base::random::stream;
use raftbank_sim::sim::Config;
use rand::RngExt;

fn download(site: &Site, session: &mut Session, id: BankId) -> (String, String) {
    match site.send_to_banks(session, BanksCommand::Download(id)).pop() {
        Some(Output::Download { name, text }) => (name, text),
        other => panic!("{other:?}"),
    }
}

fn file_of_used_bank() -> String {
    let (site, mut session) = used_bank();
    let open = session.listing().open;
    download(&site, &mut session, open).1
}

#[test]
fn a_downloaded_bank_opens_in_another_browser_with_its_name_and_its_count() {
    let (site, mut session) = used_bank();
    let config = Config { compact_after: 4, ..small_config() };
    site.send(&mut session, SessionCommand::StartWith(Box::new(config)));
    (0..9).for_each(|_| pay(&mut session, 1));
    let id = session.listing().open;
    site.send_to_banks(&mut session, BanksCommand::Rename(id.clone(), "../“Rent” <i>".into()));
    let while_open = download(&site, &mut session, id.clone());
    site.send(&mut session, START_AGAIN);
    let (name, text) = download(&site, &mut session, id);
    assert_eq!((name.as_str(), &text), ("raftbank-“rent”-i.bank.json", &while_open.1));

    let (other, mut session) = used_bank();
    let saved_on_windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    assert_eq!(other.send_to_banks(&mut session, BanksCommand::Import(saved_on_windows)), []);
    let entry = &session.listing().entries[0];
    assert_eq!(
        (entry.name.as_str(), entry.payments.to_string()),
        ("../“Rent” <i>", "9 payments".into())
    );
    assert_eq!(stored_balances(&other), [91, 70]);
}

#[test]
fn a_file_that_is_no_bank_is_refused_with_the_cause() {
    let file = file_of_used_bank();
    let (site, mut session) = used_bank();
    let before = site.contents();
    let with_key =
        |key: &str| file.replace("\"keys\": {", &format!("\"keys\": {{\"{key}\": \"1\","));
    for (text, expected) in [
        (String::new(), "is not a bank"),
        ("{}".to_owned(), "is not a bank"),
        (session.run.branches.shown().to_run().to_json(), "is not a bank"),
        (file[..file.len() / 2].to_owned(), "is damaged: EOF"),
        (file.replace("bank-1", "bank-2"), "a newer Raftbank"),
        (r#"{"format":"raftbank-bank-1"}"#.to_owned(), "missing field `keys`"),
        (r#"{"format":"raftbank-bank-1","keys":{}}"#.to_owned(), "is empty"),
        (file.replace("raftbank/cluster", "raftbank/other"), "raftbank/cluster: it is gone"),
        (with_key("raftbank-writer"), "the key 'raftbank-writer'"),
        (with_key("raftbank/replacing"), "the key 'raftbank/replacing'"),
        (with_key("raftbank/previous/cluster"), "the key 'raftbank/previous/cluster'"),
    ] {
        let outputs = site.send_to_banks(&mut session, BanksCommand::Import(text));
        let [Output::Failed(error)] = &outputs[..] else { panic!("{expected}: {outputs:?}") };
        assert!(error.to_string().contains(expected), "{error}");
    }
    assert!(site.contents() == before && balance(&session) == 70);
}

#[test]
fn a_damaged_file_opens_or_is_refused() {
    let file = file_of_used_bank().into_bytes();
    let (mut opened, mut refused) = (0, 0);
    for seed in 0..300 {
        let mut rng = stream(seed, "damage");
        let mut damaged = file.clone();
        let start = rng.random_range(0..file.len());
        match seed % 3 {
            0 => damaged[start] = rng.random_range(b' '..=b'~'),
            1 => drop(damaged.drain(start..file.len().min(start + rng.random_range(1..900)))),
            _ => drop(damaged.splice(start..start, *b"99999999999999999999")),
        }
        match bank_file::read(&String::from_utf8_lossy(&damaged)) {
            Ok(mut run) => {
                run.update_entry();
                let total: u64 = run.entry.balances.iter().map(|(_, held)| held).sum();
                assert_eq!(total, 300, "seed {seed}");
                opened += 1;
            }
            Err(_) => refused += 1,
        }
    }
    assert!(opened > 10 && refused > 10, "{opened} opened, {refused} refused");
}

#[test]
fn a_ruined_bank_keeps_its_count_of_payments_in_a_file_and_has_no_balances() {
    let site = Site::with_bank();
    let mut session = site.open();
    let file = include_str!("../../../../../../tests/data/ruined.bank.json");
    assert_eq!(site.send_to_banks(&mut session, BanksCommand::Import(file.into())), []);
    let listed = session.listing().to_json();
    assert_eq!(
        (&listed[0]["payments"], &listed[0]["balances"]),
        (&1.into(), &serde_json::json!({}))
    );
}
