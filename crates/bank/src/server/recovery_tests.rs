//! Tests that recovery reads an intact disk and reports each kind of damage.

use super::*;
use crate::bank::{Ledger, Operation, Request, RequestId, Transaction};
use crate::base::random::stream;
use crate::base::{AccountId, ClientId, Hash, Revision, Rules, Term};
use crate::chain::testing::mine;
use crate::chain::{Candidate, Header};
use crate::disk::testing::Blocked;
use crate::disk::{MemoryDisk, record};
use crate::server::Work;
use crate::server::storage::{Committed, Replacement, State};
use crate::server::testing::{TestServer, id, opening};
use serde_json::value::RawValue;

pub(crate) const DIFFICULTY: u8 = 4;

pub(crate) fn setup() -> Setup {
    let work = Work { difficulty: DIFFICULTY, attempts_per_second: 1000, block_capacity: 3 };
    Setup { work, ..Setup::new(3, opening(100)) }
}

/// Mines a block in which Alice pays Bob 5, and returns it with the ledger after it.
fn block(parent: &Block, ledger: &Ledger, difficulty: u8) -> (Block, Ledger) {
    let id = RequestId { client: ClientId::new(1).unwrap(), seq: parent.height().0 + 1 };
    let operation = Operation::Transfer { to: AccountId::new(2).unwrap(), amount: 5 };
    let request = Request { id, lowest_unanswered: 1, operation, signature: None };
    let transaction = Transaction::from_request(&request);
    let candidate = Candidate::build(parent, Term(1), difficulty, ledger, transaction);
    let after = candidate.ledger_after().clone();
    (mine(candidate), after)
}

/// Builds a disk with a term and two blocks.
fn good_disk(setup: &Setup) -> MemoryDisk {
    let (first, ledger) = block(&setup.genesis, &setup.opening, DIFFICULTY);
    let (second, _) = block(&first, &ledger, DIFFICULTY);
    let mut disk = MemoryDisk::new();
    disk.write("state", &record::write(&State { term: Term(2), ..State::default() })).unwrap();
    for (height, block) in [(1, &first), (2, &second)] {
        disk.write(&format!("block/{height}"), &serde_json::to_string(block).unwrap()).unwrap();
    }
    disk
}

fn recover(setup: Setup, disk: &dyn Disk) -> Result<Server, Unreadable> {
    let id = ServerId::new(1).unwrap();
    Server::recover(Arc::new(setup), id, disk, stream(1, "test"), Time::ZERO)
}

#[test]
fn an_intact_disk_is_recovered() {
    let setup = setup();
    let disk = good_disk(&setup);
    let server = recover(setup, &disk).unwrap();
    assert_eq!(server.raft().term(), Term(2));
    assert_eq!(server.raft().last_index(), Index(2));
    assert_eq!(server.applied(), Index::ZERO, "an old disk has no commit record");
    assert_eq!(server.pending_ledger().balance(AccountId::new(2).unwrap()), Some(110));
}

#[test]
fn recovery_applies_blocks_up_to_the_stored_commit_index() {
    let hash_at = |disk: &MemoryDisk, height: u64| -> Hash {
        let text = disk.read(&format!("block/{height}")).unwrap().unwrap();
        serde_json::from_str::<Block>(&text).unwrap().hash()
    };
    // The commit record is ignored if its block is missing or was replaced.
    for (height, of, known) in [(1, 1, 1), (2, 2, 2), (1, 2, 0), (2, 1, 0), (3, 2, 0)] {
        let setup = setup();
        let mut disk = good_disk(&setup);
        let committed = Some(Committed { height: Index(height), hash: hash_at(&disk, of) });
        let state = State { term: Term(2), committed, ..State::default() };
        disk.write("state", &record::write(&state)).unwrap();
        let server = recover(setup, &disk).unwrap();
        assert_eq!((server.raft().commit(), server.applied()), (Index(known), Index(known)));
        let balance = server.committed_ledger().balance(AccountId::new(2).unwrap());
        assert_eq!(balance, Some(100 + 5 * known), "{height}, of {of}");
    }
}

#[test]
fn an_empty_disk_is_a_first_boot() {
    let server = recover(setup(), &MemoryDisk::new()).unwrap();
    assert_eq!(server.raft().term(), Term(0));
    assert_eq!(server.tip().height(), Index::ZERO);
}

/// Damages an intact disk, and asserts that recovery fails with this key and reason.
fn assert_unreadable(alter: impl Fn(&mut MemoryDisk, &Setup), key: &str, reason: &str) {
    let setup = setup();
    let mut disk = good_disk(&setup);
    alter(&mut disk, &setup);
    let unreadable = recover(setup, &disk).expect_err("the disk was altered");
    assert_eq!(unreadable.key, key);
    assert!(unreadable.why.contains(reason), "{unreadable}");
}

#[test]
fn a_state_that_was_edited_is_refused() {
    let edit = |disk: &mut MemoryDisk, _: &Setup| {
        let text = disk.read("state").unwrap().unwrap().replace("\"term\":2", "\"term\":3");
        disk.write("state", &text).unwrap();
    };
    assert_unreadable(edit, "state", "checksum");
}

#[test]
fn a_term_that_is_older_than_the_blocks_is_refused() {
    let old = |disk: &mut MemoryDisk, _: &Setup| {
        disk.write("state", &record::write(&State::default())).unwrap();
    };
    assert_unreadable(old, "state", "term");
    assert_unreadable(|disk, _| disk.remove("state").unwrap(), "state", "term");
}

#[test]
fn a_block_that_was_edited_is_refused() {
    let edit = |disk: &mut MemoryDisk, _: &Setup| {
        let text = disk.read("block/2").unwrap().unwrap().replace("\"amount\":5", "\"amount\":6");
        disk.write("block/2", &text).unwrap();
    };
    assert_unreadable(edit, "block/2", "body");
}

#[test]
fn a_missing_block_is_reported() {
    assert_unreadable(|disk, _| disk.remove("block/1").unwrap(), "block/1", "missing");
}

#[test]
fn a_block_of_another_chain_is_refused() {
    let foreign = |disk: &mut MemoryDisk, _: &Setup| {
        let text = disk.read("block/1").unwrap().unwrap();
        disk.write("block/2", &text).unwrap();
    };
    assert_unreadable(foreign, "block/2", "height");
}

#[test]
fn a_block_below_the_clusters_difficulty_is_refused() {
    let cheap = |disk: &mut MemoryDisk, setup: &Setup| {
        let (block, _) = block(&setup.genesis, &setup.opening, 0);
        disk.remove("block/2").unwrap();
        disk.write("block/1", &serde_json::to_string(&block).unwrap()).unwrap();
    };
    assert_unreadable(cheap, "block/1", "difficulty");
}

/// No leader mines in term 0, and other servers would ignore a log that ends with such a block.
#[test]
fn a_block_of_term_0_is_refused() {
    let of_no_term = |disk: &mut MemoryDisk, setup: &Setup| {
        let candidate = Candidate::build(&setup.genesis, Term(0), DIFFICULTY, &setup.opening, []);
        let block = mine(candidate);
        disk.remove("block/2").unwrap();
        disk.write("block/1", &serde_json::to_string(&block).unwrap()).unwrap();
    };
    assert_unreadable(of_no_term, "block/1", "term");
}

/// The snapshot matches its ledger and has valid proof of work, but no log could follow it.
#[test]
fn a_snapshot_at_an_impossible_position_is_refused() {
    for (height, term) in [(u64::MAX, 1), (u64::MAX / 2 + 1, 1), (3, 0), (0, 0)] {
        let forged = |disk: &mut MemoryDisk, setup: &Setup| {
            let (block, ledger) = block(&setup.genesis, &setup.opening, DIFFICULTY);
            let at = |nonce| Header {
                height: Index(height),
                term: Term(term),
                nonce,
                ..*block.header()
            };
            let sealed = (0..1 << 20).map(|nonce| Block::seal(at(nonce), block.body().clone()));
            let meets_difficulty = |block: &Block| block.work_bits() >= u32::from(DIFFICULTY);
            let block = sealed.into_iter().find(meets_difficulty).expect("difficulty 4 is easy");
            let membership = setup.membership.clone();
            let checkpoint = Checkpoint { block, ledger, membership, proof: None };
            disk.write("snapshot", &record::write(&checkpoint)).unwrap();
        };
        assert_unreadable(forged, "snapshot", "no snapshot can end at height");
    }
}

#[test]
fn a_damaged_snapshot_or_replacement_is_refused() {
    let setup = setup();
    let (block, _) = block(&setup.genesis, &setup.opening, DIFFICULTY);
    let Setup { opening: ledger, membership, .. } = setup;
    let unpaid = Checkpoint { block, ledger, membership, proof: None };
    let change = |snapshot, after| record::write(&Replacement { snapshot, after, blocks: vec![] });
    for (key, value, reason) in [
        ("snapshot", "garbage".to_owned(), "not JSON"),
        ("change", "garbage".to_owned(), "not JSON"),
        ("change", change(Some(unpaid), Index(1)), "its ledger is"),
        ("change", change(None, Index(u64::MAX)), "no block can follow height"),
    ] {
        assert_unreadable(|disk, _| disk.write(key, &value).unwrap(), key, reason);
    }
}

/// These texts are in the events of released runs.
#[test]
fn a_malformed_record_is_refused_in_the_released_words() {
    let many: Vec<_> = (0..65).map(|number| format!(r#""{number}":0"#)).collect();
    for (json, reason) in [
        ("7", "expected an object"),
        (r#"{"after":1,"after":1}"#, "duplicate field `after`"),
        (r#"{"after":1,"blocks":[],"extra":1}"#, "unknown field `extra`"),
        (r#"{"after":1,"blocks":[],"snapshot":{}}"#, "snapshot: missing field `block`"),
        (&format!("{{{}}}", many.join(",")), "an object has at most 64 fields"),
    ] {
        let value = record::write(&RawValue::from_string(json.to_owned()).unwrap());
        assert_unreadable(|disk, _| disk.write("change", &value).unwrap(), "change", reason);
    }
}

#[test]
fn a_malformed_vote_is_refused_in_the_words_of_the_runs_revision() {
    let mut disk = MemoryDisk::new();
    disk.write("state", &record::write(&serde_json::json!({"term": 1, "vote": "x"}))).unwrap();
    for (revision, reason) in [(0, "write S1 to S9"), (1, "write S1 to S25")] {
        let mut setup = setup();
        setup.rules.revision = Revision(revision);
        let why = recover(setup, &disk).unwrap_err().why;
        assert!(why.contains(reason), "{why}");
    }
}

#[test]
fn a_blocked_disk_is_not_taken_for_an_empty_one() {
    for (lists_keys, key) in [(false, ""), (true, "state")] {
        let error = recover(setup(), &Blocked { lists_keys }).unwrap_err();
        assert_eq!(error, unreadable(key, "the disk cannot be used: no access"));
    }
}

#[test]
fn an_unknown_key_is_reported() {
    assert_unreadable(|disk, _| disk.write("blocks", "[]").unwrap(), "blocks", "not a key");
}

/// The blocks that are left on a damaged disk may be forged, so no balance may come from them.
#[test]
fn a_server_that_has_lost_blocks_relays_balance_checks() {
    for has_lost_block in [false, true] {
        let mut follower = TestServer::new(3, Rules::ALL_ON);
        let setup = follower.server.setup().clone();
        let (first, ledger) = block(&setup.genesis, &setup.opening, DIFFICULTY);
        let (second, _) = block(&first, &ledger, DIFFICULTY);
        follower.receive_blocks(vec![first.clone(), second]);
        if has_lost_block {
            follower.disk.remove("block/2").unwrap();
        }
        follower.server = recover(setup, &follower.disk).unwrap();
        follower.receive_block(&first);

        let request = follower.request_balance();
        let relay = follower.facts.iter().find_map(|fact| match fact {
            Fact::Relayed(request, to) => Some((*request, *to)),
            _ => None,
        });
        assert_eq!(relay, has_lost_block.then_some((request, id(2))));
    }
}
