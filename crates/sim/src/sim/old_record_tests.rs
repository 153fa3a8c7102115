//! Tests that a reply is about the request that was asked, whatever a client's record holds.

use super::{Action, Config, Disks, Simulation};
use crate::action::parse_action;
use crate::check::Property;
use raftbank_bank::bank::{Operation, Request, RequestId, Verdict};
use raftbank_bank::base::{AccountId, ClientId, Index, Revision, Rule, Rules, ServerId, Span};
use raftbank_bank::client::{MAX_SEQ, Saved, Status};
use raftbank_bank::disk::record;

fn alice() -> ClientId {
    ClientId::new(1).unwrap()
}

fn open(disks: Disks, revision: Revision) -> Simulation {
    let mut config = Config { servers: 3, difficulty: 0, ..Config::default() };
    config.rules = config.rules.with(Rule::Signatures);
    config.rules.revision = revision;
    Simulation::new(config, 1, disks).unwrap()
}

/// Executes these actions at once, and lets the bank settle.
fn act(bank: &mut Simulation, lines: &[&str]) {
    lines.iter().for_each(|line| bank.act(parse_action(line).unwrap()).unwrap());
    bank.run_until(bank.world().now() + Span::secs(3));
}

fn verdicts(bank: &Simulation) -> Vec<Verdict> {
    let requests = bank.world().client(alice()).unwrap().requests();
    let verdict = |status| match status {
        Status::Done { verdict, .. } => verdict,
        Status::Pending => panic!("a request is not answered"),
    };
    requests.iter().map(|state| verdict(state.status)).collect()
}

/// The place of Alice's first payment, 10 to Bob.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Paid {
    InBlock,
    /// In a block, and her next payment has let the bank forget its number.
    Forgotten,
    InSnapshot,
    OnlyOnLeader,
}

fn disks_with(paid: Paid) -> Disks {
    let mut bank = open(Disks::default(), Revision::CURRENT);
    act(&mut bank, &["nudge S1"]);
    let crashes: &[&str] = if paid == Paid::OnlyOnLeader { &["crash S2", "crash S3"] } else { &[] };
    act(&mut bank, &[crashes, &["Alice: transfer Bob 10 via S1"]].concat());
    if paid == Paid::Forgotten {
        act(&mut bank, &["Alice: transfer Bob 1", "Bob: transfer Alice 1"]);
    }
    if paid == Paid::InSnapshot {
        act(&mut bank, &["Bob: transfer Carol 1"]);
        act(&mut bank, &["snapshot S1", "snapshot S2", "snapshot S3"]);
    }
    bank.world().disks()
}

/// Gives Alice a record in which her first request, to pay Bob this amount, is unanswered.
fn with_unanswered(mut disks: Disks, amount: u64) -> Disks {
    let operation = Operation::Transfer { to: AccountId::new(2).unwrap(), amount };
    let id = RequestId { client: alice(), seq: 1 };
    let unanswered = vec![Request { id, lowest_unanswered: 1, operation, signature: None }];
    let saved = Saved { client: Some(alice()), next_seq: 2, unanswered };
    disks.clients.insert(alice(), record::write(&saved).into());
    disks
}

/// Has Alice pay 1 while S1 crashes, and checks that she then has `expected`.
fn assert_goes_on(bank: &mut Simulation, expected: u64) {
    act(bank, &["Alice: transfer Carol 1", "crash S1", "restart S1"]);
    act(bank, &["Alice: balance"]);
    let verdicts = verdicts(bank);
    let [.., Verdict::Committed { .. }, Verdict::Balance { committed, .. }] = verdicts[..] else {
        panic!("{verdicts:?}")
    };
    assert_eq!(committed, expected);
    assert_eq!(bank.checkers().violations().next(), None);
}

/// The checkers accept an unknown outcome for such a request. So a payment, a crash and a balance
/// check follow, which show that it was paid at most once.
#[test]
fn a_recorded_request_gets_an_outcome_only_if_a_block_shows_that_it_is_its_own() {
    for (paid, amount, is_known) in [
        (Paid::InBlock, 10, true),
        (Paid::InBlock, 50, false),
        (Paid::Forgotten, 10, true),
        (Paid::Forgotten, 50, false),
        (Paid::OnlyOnLeader, 10, true),
        (Paid::OnlyOnLeader, 50, false),
        (Paid::InSnapshot, 10, false),
        (Paid::InSnapshot, 50, false),
    ] {
        let mut bank = open(with_unanswered(disks_with(paid), amount), Revision::CURRENT);
        act(&mut bank, &["nudge S1", "Alice: transfer Carol 1", "crash S3", "restart S3"]);
        match verdicts(&bank)[0] {
            Verdict::Committed { height: Index(2) } if is_known => {}
            Verdict::Stale { .. } if !is_known => {}
            other => panic!("{paid:?}, {amount}: {other}"),
        }
        assert_goes_on(&mut bank, 88);
    }
}

#[test]
fn the_checkers_catch_the_outcome_of_another_request_in_revision_5() {
    let mut bank = open(with_unanswered(disks_with(Paid::OnlyOnLeader), 50), Revision(5));
    act(&mut bank, &["nudge S1"]);
    let violation = bank.checkers().violations().next().unwrap();
    assert_eq!(violation.property, Property::DurableReplies);
    assert!(violation.text.contains("asked to pay Bob 50"), "{violation}");
}

#[test]
fn the_checkers_catch_an_unknown_outcome_that_a_block_has() {
    let mut bank = open(with_unanswered(disks_with(Paid::Forgotten), 10), Revision(6));
    let mut current = bank.checkers().clone();
    current.take_up(bank.world().unanswered_requests(), Rules::ALL_ON);
    let start = bank.trace().last_id();
    act(&mut bank, &["nudge S1"]);
    assert!(bank.checkers().is_clean(), "a run of revision 6 keeps its result");

    bank.trace().after(start).for_each(|event| current.observe(event));
    let violation = current.violations().next().unwrap();
    assert!(violation.text.contains("Alice #1 was called unknown"), "{violation}");
}

/// Returns disks with two blocks 3 that use Alice's first number. That of S1 pays 50, and is not
/// committed. That of the others pays 10.
fn disks_with_rival_blocks(last_actions: &[&str]) -> Disks {
    let mut bank = open(Disks::default(), Revision::CURRENT);
    act(&mut bank, &["nudge S1"]);
    let mut others = open(bank.world().disks(), Revision::CURRENT);
    for line in ["crash S2", "crash S3", "Carol: transfer Bob 1 via S1"] {
        bank.act(parse_action(line).unwrap()).unwrap();
    }
    bank.run_until(bank.world().now() + Span::ms(100));
    act(&mut bank, &["Alice: transfer Bob 50 via S1"]);

    act(&mut others, &["crash S1", "nudge S2"]);
    act(&mut others, &["Alice: transfer Bob 10 via S2"]);
    act(&mut others, &["Bob: transfer Carol 1 via S2"]);
    act(&mut others, last_actions);
    let mut disks = others.world().disks();
    disks.servers.extend(bank.world().disks().servers.into_iter().take(1));
    disks
}

#[test]
fn an_overwritten_block_decides_no_outcome_except_in_revision_6() {
    let snapshots: &[&str] = &["snapshot S2", "snapshot S3"];
    for (last_actions, amount, is_paid) in [(&[][..], 10, true), (snapshots, 50, false)] {
        let disks = with_unanswered(disks_with_rival_blocks(last_actions), amount);
        for (revision, expected) in [(Revision(6), !is_paid), (Revision::CURRENT, is_paid)] {
            let mut bank = open(disks.clone(), revision);
            act(&mut bank, &["nudge S2"]);
            let is_committed = verdicts(&bank)[0] == Verdict::Committed { height: Index(3) };
            assert_eq!(is_committed, expected, "{amount} on revision {revision}");
            assert_goes_on(&mut bank, 89);
        }
    }
}

#[test]
fn a_block_that_is_restored_after_the_start_answers_no_new_request() {
    let server = ServerId::new(1).unwrap();
    let mut disks = disks_with(Paid::OnlyOnLeader);
    disks.clients.clear();
    let block = disks.servers.get_mut(&server).unwrap().insert("block/2".into(), "{".into());
    let mut bank = open(disks, Revision::CURRENT);
    bank.act(Action::Edit {
        server,
        key: "block/2".to_owned(),
        value: block.map(|text| text.to_string()),
    })
    .unwrap();
    act(&mut bank, &["restart S1", "nudge S1", "Alice: transfer Bob 10 via S1"]);
    assert_goes_on(&mut bank, 79);
}

#[test]
fn a_record_whose_numbers_an_edited_block_has_used_up_starts_again() {
    let mut disks = disks_with(Paid::InBlock);
    let used_up = Saved { client: Some(alice()), next_seq: MAX_SEQ + 1, unanswered: Vec::new() };
    disks.clients.insert(alice(), record::write(&used_up).into());
    assert_goes_on(&mut open(disks, Revision::CURRENT), 89);
}
