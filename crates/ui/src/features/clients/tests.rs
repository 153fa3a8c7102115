//! Tests the cards' lines and the statements against simulated banks.

use super::statement::{Opening, ROWS_MAX};
use super::{Account, Line, Statement};
use crate::model::queries::client_ids;
use crate::model::standing::{BankChain, Needs, leader_id};
use crate::model::tamper::TamperedCopy;
use crate::testing::{act, fresh, run_ms, sample_random_run};
use raftbank_bank::base::{ClientId, Index, ServerId};
use raftbank_bank::client::Status;
use raftbank_sim::sim::{Action, LoadRate, Simulation};

fn client(name: &str) -> ClientId {
    name.parse().expect("a client's name")
}

fn lines(simulation: &Simulation, name: &str) -> Vec<String> {
    Account::of(simulation, client(name)).lines(None, &[]).iter().map(Line::to_string).collect()
}

fn statement(simulation: &Simulation, name: &str) -> Statement {
    Account::of(simulation, client(name)).statement().expect("the account exists")
}

/// Returns a bank of three servers that has a leader and has completed these actions in turn.
fn bank_after(actions: &[&str]) -> Simulation {
    let mut simulation = fresh(3);
    run_ms(&mut simulation, 2000);
    complete(&mut simulation, actions);
    simulation
}

fn complete(simulation: &mut Simulation, actions: &[&str]) {
    for action in actions {
        act(simulation, action);
        run_ms(simulation, 1000);
    }
}

fn reloaded(simulation: &Simulation) -> Simulation {
    let world = simulation.world();
    Simulation::new(world.config().clone(), 7, world.disks()).expect("the disks are sound")
}

#[test]
fn a_card_says_paid_only_once_its_client_has_been_told() {
    let mut simulation = bank_after(&[]);
    act(&mut simulation, "Alice: transfer Bob 10");
    let mut balances = Vec::new();
    while simulation.world().client(client("Alice")).unwrap().requests()[0].status
        == Status::Pending
    {
        assert_eq!(lines(&simulation, "Alice"), ["10 to Bob: no reply yet"]);
        let account = Account::of(&simulation, client("Alice"));
        balances.push((account.balance, account.as_of().map(|index| index.0)));
        assert!(simulation.step());
    }
    balances.dedup();
    assert_eq!(balances, [(Some(100), None), (Some(90), Some(2))]);
    assert_eq!(lines(&simulation, "Alice"), ["10 to Bob: paid"]);
    assert!(lines(&simulation, "Bob").is_empty(), "nobody has told him");
}

#[test]
fn an_overdraft_is_refused_with_or_without_a_block() {
    for (amount, rows) in [(150, 1), (500, 0), (1000, 0)] {
        let simulation = bank_after(&[&format!("Carol: transfer Alice {amount}")]);
        let refused = format!("{amount} to Alice: refused, insufficient funds");
        assert_eq!(lines(&simulation, "Carol"), [refused]);
        assert_eq!(statement(&simulation, "Carol").rows.len(), rows);
        assert!(lines(&simulation, "Alice").is_empty(), "she received nothing");
    }
}

#[test]
fn an_open_card_shows_only_the_latest_of_two_refusals() {
    let simulation = bank_after(&["Bob: transfer Alice 150", "Bob: transfer Alice 5000"]);
    let lines = Account::of(&simulation, client("Bob")).lines(None, &[]);
    let [shown] = Line::on_open_card(&lines) else { panic!("{lines:?}") };
    assert_eq!(shown.to_string(), "5000 to Alice: refused, insufficient funds");
}

#[test]
fn a_balance_stays_first_although_an_earlier_payment_finishes_last() {
    let mut simulation = bank_after(&["Alice: balance"]);
    act(&mut simulation, "Alice: transfer Bob 15");
    complete(&mut simulation, &["Alice: balance"]);
    let lines = lines(&simulation, "Alice");
    assert!(lines[0].starts_with("was told") && lines[1] == "15 to Bob: paid", "{lines:?}");
}

#[test]
fn pending_requests_share_the_first_line() {
    let mut simulation = bank_after(&["Alice: transfer Bob 1"]);
    let leader = leader_id(simulation.world(), Needs::Role);
    for server in ServerId::first(3).filter(|id| Some(*id) != leader) {
        simulation.act(Action::Crash { server }).expect("it is up");
    }
    complete(&mut simulation, &["Alice: transfer Bob 10"; 3]);
    assert_eq!(lines(&simulation, "Alice"), ["3 requests: no reply yet", "1 to Bob: paid"]);
    assert_eq!(statement(&simulation, "Alice").pending.len(), 3);
    complete(&mut simulation, &["Alice: transfer Bob 500"]);
    run_ms(&mut simulation, 10_000);
    assert_eq!(
        lines(&simulation, "Alice"),
        ["500 to Bob: refused, insufficient funds", "3 requests: no reply yet", "1 to Bob: paid"]
    );
}

#[test]
fn a_refusal_stays_first_until_its_client_asks_again() {
    let mut simulation = bank_after(&[]);
    act(&mut simulation, "Bob: transfer Alice 150");
    complete(&mut simulation, &["Bob: balance"]);
    let both = "150 to Alice: refused, insufficient funds; was told 100";
    assert_eq!(lines(&simulation, "Bob")[0], both);
    complete(&mut simulation, &["Bob: balance"]);
    assert!(lines(&simulation, "Bob")[0].starts_with("was told 100"));
}

#[test]
fn a_tampered_copy_comes_first_on_the_cards_that_it_changes() {
    let simulation = bank_after(&["Alice: transfer Bob 10"]);
    let server = ServerId::new(2).expect("a valid number");
    let copy = TamperedCopy { server, blocks: vec![], balances: vec![(client("Alice"), 50)] };
    let lines = |name| Account::of(&simulation, client(name)).lines(Some(&copy), &[]);
    assert_eq!(
        (lines("Alice")[0].to_string().as_str(), lines("Bob").len()),
        ("S2’s copy says 50", 0)
    );
}

#[test]
fn a_statement_survives_a_reload_and_starts_at_a_snapshot() {
    let balances = |statement: &Statement| {
        let rows = statement.rows.iter().map(|row| (row.payment.index.0, row.balance));
        (statement.opening, statement.opening_balance, rows.collect::<Vec<_>>())
    };
    let mut simulation =
        bank_after(&["Alice: transfer Bob 10", "Bob: transfer Carol 150", "Bob: transfer Alice 3"]);
    let expected = (Opening::Genesis, 100, vec![(2, 110), (3, 110), (4, 107)]);
    for simulation in [&simulation, &reloaded(&simulation)] {
        assert_eq!(balances(&statement(simulation, "Bob")), expected);
    }
    complete(&mut simulation, &["snapshot S2", "Carol: transfer Bob 5"]);
    let expected = (Opening::Snapshot(Index(4)), 107, vec![(5, 112)]);
    for simulation in [&simulation, &reloaded(&simulation)] {
        assert_eq!(balances(&statement(simulation, "Bob")), expected);
    }
}

/// Checks every statement against the checkers' own execution of the chain, and returns them.
fn checked_statements(simulation: &Simulation) -> Vec<Statement> {
    let committed = simulation.checkers().committed();
    let check = |id: ClientId| {
        let account = Account::of(simulation, id);
        // Random edits may leave no copy of the last block, and then there is no balance.
        let Some(statement) = account.statement() else {
            assert!(BankChain::of(simulation).holders().is_empty());
            return None;
        };
        let after = |index| committed.balance_at(id.account(), index);
        let last = statement.rows.last().map_or(statement.opening_balance, |row| row.balance);
        assert_eq!(Some(last), account.balance);
        for rows in statement.rows.chunk_by(|one, other| one.payment.index == other.payment.index) {
            let row = rows[rows.len() - 1];
            assert_eq!(Some(row.balance), after(row.payment.index), "{statement:?}");
        }
        match statement.opening {
            Opening::Genesis => assert_eq!(Some(statement.opening_balance), after(Index::ZERO)),
            Opening::Snapshot(index) => assert_eq!(Some(statement.opening_balance), after(index)),
            Opening::Truncated => assert_eq!(statement.rows.len(), ROWS_MAX),
        }
        for request in &statement.pending {
            assert!(account.payments().all(|payment| payment.id != request.id), "{request:?}");
        }
        Some(statement)
    };
    client_ids(simulation.world()).into_iter().filter_map(check).collect()
}

#[test]
fn statements_add_up_in_random_runs_and_under_load() {
    let mut seen = Vec::new();
    for seed in 0..6 {
        sample_random_run(seed, 500, |simulation| seen.extend(checked_statements(simulation)));
    }
    let mut simulation = fresh(3);
    simulation.act(Action::Load { rate: LoadRate(200_000) }).expect("it can always be set");
    for _ in 0..30 {
        run_ms(&mut simulation, 100);
        seen.extend(checked_statements(&simulation));
    }
    assert!(seen.iter().any(|statement| statement.opening == Opening::Truncated));
    assert!(seen.iter().any(|statement| matches!(statement.opening, Opening::Snapshot(_))));
    let mut whole = seen.iter().filter(|statement| statement.opening == Opening::Genesis);
    assert!(whole.any(|statement| statement.rows.len() > 3));
}
