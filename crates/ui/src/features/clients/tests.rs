//! Tests the cards' lines and the statements against simulated banks.

use super::statement::ROWS_MAX;
use super::{Account, Line, Opening, Statement};
use crate::base::{ClientId, Index, ServerId};
use crate::client::Status;
use crate::model::queries::{client_ids, leader_id};
use crate::model::tamper::TamperedCopy;
use crate::sim::{Action, LoadRate, Simulation};
use crate::testing::{act, fresh, run_ms, sample_random_run};

fn client(name: &str) -> ClientId {
    name.parse().expect("a client's name")
}

fn lines(simulation: &Simulation, name: &str) -> Vec<String> {
    Account::of(simulation, client(name)).lines(None).iter().map(Line::to_string).collect()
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
fn a_payment_is_pending_from_the_press_until_the_balance_changes() {
    let mut simulation = bank_after(&[]);
    act(&mut simulation, "Alice: transfer Bob 10");
    while Account::of(&simulation, client("Alice")).balance == Some(100) {
        assert_eq!(lines(&simulation, "Alice"), ["pending: 10 to Bob"]);
        assert!(lines(&simulation, "Bob").is_empty());
        assert!(simulation.step());
    }
    let alice = simulation.world().client(client("Alice")).expect("she exists");
    assert_eq!(alice.requests()[0].status, Status::Pending, "the reply is still on its way");
    assert_eq!(lines(&simulation, "Alice"), ["paid 10 to Bob"]);
    assert_eq!(lines(&simulation, "Bob"), ["received 10 from Alice"]);
}

#[test]
fn an_overdraft_is_refused_with_or_without_a_block() {
    for (amount, rows) in [(150, 1), (500, 0), (1000, 0)] {
        let simulation = bank_after(&[&format!("Carol: transfer Alice {amount}")]);
        let refused = format!("{amount} to Alice refused: insufficient funds");
        assert_eq!(lines(&simulation, "Carol"), [refused]);
        assert_eq!(statement(&simulation, "Carol").rows.len(), rows);
        assert!(lines(&simulation, "Alice").is_empty(), "she received nothing");
    }
}

#[test]
fn answers_and_payments_are_listed_newest_first() {
    let mut simulation = bank_after(&["Alice: transfer Bob 15", "Bob: balance"]);
    assert_eq!(lines(&simulation, "Bob"), ["balance 115 at block 2", "received 15 from Alice"]);
    complete(&mut simulation, &["Carol: transfer Bob 1"]);
    assert_eq!(lines(&simulation, "Bob"), ["received 1 from Carol", "balance 115 at block 2"]);
}

#[test]
fn pending_requests_share_a_line_below_a_later_answer() {
    let mut simulation = bank_after(&["Alice: transfer Bob 1"]);
    let leader = leader_id(simulation.world());
    for server in ServerId::first(3).filter(|id| Some(*id) != leader) {
        simulation.act(Action::Crash { server }).expect("it is up");
    }
    complete(&mut simulation, &["Alice: transfer Bob 10"; 3]);
    assert_eq!(lines(&simulation, "Alice"), ["3 pending", "paid 1 to Bob"]);
    assert_eq!(statement(&simulation, "Alice").pending.len(), 3);
    complete(&mut simulation, &["Alice: transfer Bob 500"]);
    run_ms(&mut simulation, 10_000);
    assert_eq!(
        lines(&simulation, "Alice"),
        ["500 to Bob refused: insufficient funds", "3 pending"]
    );
}

#[test]
fn a_tampered_copy_comes_first_on_the_cards_that_it_changes() {
    let simulation = bank_after(&["Alice: transfer Bob 10"]);
    let server = ServerId::new(2).expect("a valid number");
    let copy = TamperedCopy { server, blocks: vec![], balances: vec![(client("Alice"), 50)] };
    let first = |name| Account::of(&simulation, client(name)).lines(Some(&copy))[0].to_string();
    assert_eq!([first("Alice"), first("Bob")], ["S2’s copy says 50", "received 10 from Alice"]);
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
        assert_eq!(
            lines(simulation, "Bob"),
            ["paid 3 to Alice", "150 to Carol refused: insufficient funds"]
        );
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
        let statement = account.statement().expect("the account exists");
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
        statement
    };
    client_ids(simulation.world()).into_iter().map(check).collect()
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
    assert!(seen.iter().any(|it| it.opening == Opening::Truncated));
    assert!(seen.iter().any(|it| matches!(it.opening, Opening::Snapshot(_))));
    assert!(seen.iter().any(|it| it.opening == Opening::Genesis && it.rows.len() > 3));
}
