//! Tests what is said about a request that a client resends from an old record.

use crate::features::clients::Account;
use crate::features::inspector::Inspector;
use crate::features::tracker::Tracker;
use crate::model::layers::Layer;
use crate::model::selection::Selection;
use crate::model::ui_state::UiState;
use crate::model::workspace::requests::{RequestSummary, pending, refused_requests};
use crate::testing::{act, new_simulation, run_ms};
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{ClientId, Rule, Rules};
use raftbank_sim::sim::{Config, Simulation};
use raftbank_why::Question;

fn alice() -> ClientId {
    "Alice".parse().expect("a client's name")
}

/// Starts a bank from the disks that `actions` leave, and from a record in which Alice's first
/// request, 50 to Carol, has no reply.
pub(crate) fn with_old_record(actions: &[&str]) -> Simulation {
    let rules = Rules::ALL_ON.with(Rule::Signatures);
    let config = Config { servers: 3, difficulty: 0, rules, ..Config::default() };
    let mut old = new_simulation(config.clone(), 1);
    act(&mut old, "Alice: transfer Carol 50");
    let mut former = new_simulation(config.clone(), 1);
    run_ms(&mut former, 2000);
    for action in actions {
        act(&mut former, action);
        run_ms(&mut former, 500);
    }
    let mut disks = former.world().disks();
    disks.clients = old.world().disks().clients;
    Simulation::new(config, 1, disks).expect("the disks are sound")
}

/// Returns what each view says about Alice's first request.
fn descriptions(simulation: &Simulation) -> [String; 5] {
    let id = RequestId { client: alice(), seq: 1 };
    let world = simulation.world();
    let state = UiState::with([Layer::inspector(Selection::Request(id))]);
    let tracker = Tracker::of(simulation, id).expect("Alice remembers it");
    [
        raftbank_why::answer(world, simulation.trace(), &Question::Request(id)).to_string(),
        Account::of(simulation, alice()).lines(None, &[])[0].to_string(),
        RequestSummary::of(world.client(alice()).expect("a client").requests()[0]).text(),
        format!("{:?}", Inspector::of(simulation, &state, &|_| None)),
        format!("{} {:?}", tracker.status, tracker.rows[tracker.focus()]),
    ]
}

/// Runs until the reply, which every view must call unknown. None may ever use a `forbidden` word.
fn assert_ends_unknown(simulation: &mut Simulation, forbidden: &[&str]) {
    while pending(simulation.world()) > 0 {
        assert!(simulation.world().now() < crate::testing::at(10_000), "there is no reply");
        run_ms(simulation, 10);
        for text in descriptions(simulation) {
            assert!(!forbidden.iter().any(|word| text.to_lowercase().contains(word)), "{text}");
        }
    }
    for text in descriptions(simulation) {
        assert!(text.contains("unknown"), "{text}");
    }
    assert!(refused_requests(simulation.world()).is_empty());
}

#[test]
fn another_payment_with_the_same_number_is_not_shown_as_the_request() {
    let forbidden = ["committed", "paid", "refused", "receipt", "the money once"];
    for payment in ["Alice: transfer Bob 5", "Alice: transfer Bob 150"] {
        let mut simulation = with_old_record(&[payment]);
        assert_ends_unknown(&mut simulation, &forbidden);
        assert!(descriptions(&simulation)[0].contains("another payment with this number"));
        let statement = Account::of(&simulation, alice()).statement().expect("an account");
        assert!(!statement.rows[0].has_link);

        let compacted =
            [payment, "Bob: transfer Carol 1", "snapshot S1", "snapshot S2", "snapshot S3"];
        assert_ends_unknown(&mut with_old_record(&compacted), &forbidden);
    }
}

#[test]
fn a_payment_whose_outcome_is_forgotten_is_not_called_refused() {
    let actions = [
        "Alice: transfer Carol 50",
        "Alice: transfer Bob 1",
        "snapshot S1",
        "snapshot S2",
        "snapshot S3",
    ];
    assert_ends_unknown(
        &mut with_old_record(&actions),
        &["refused", "nothing happened", "the statement"],
    );
}

#[test]
fn a_forgotten_outcome_is_found_in_its_block() {
    let mut simulation = with_old_record(&["Alice: transfer Carol 50", "Alice: transfer Bob 1"]);
    run_ms(&mut simulation, 2000);
    assert_eq!(pending(simulation.world()), 0);
    for text in descriptions(&simulation) {
        assert!(!text.contains("unknown") && !text.contains("refused"), "{text}");
    }
    let statement = Account::of(&simulation, alice()).statement().expect("an account");
    assert!(statement.rows[0].has_link);
    assert_eq!(statement.rows[0].balance, 50);
}
