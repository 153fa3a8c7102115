//! The checked API: bad ids, settings, stored state, proposals and snapshots give typed errors, and
//! impossible replies are ignored.

use crate::disk::Proposal;
use proptest::prelude::*;
use raftbank_raft::base::{Identity, Revision, Rule, Rules};
use raftbank_raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, ChangeRefused, CompactError, Config,
    ConfigError, DEFAULT_MAX_UNCOMMITTED_ENTRIES, Flow, HardState, Index, InstallSnapshotReply,
    MAX_INDEX, MAX_SNAPSHOT_BYTES, Membership, Message, NotLeader, Position, ProposeError, Raft,
    RequestVoteReply, Rng, Role, Round, ServerId, Snapshot, Span, StartError, Stored, StoredError,
    Term, Time, TryProposeError, Writes,
};
use std::assert_matches;
use test_effort::effort;

type Server = Raft<Proposal>;

fn id(number: u8) -> ServerId {
    ServerId::try_new(number).unwrap()
}

fn voters(count: u8) -> Membership {
    Membership::of(ServerId::try_first(count).unwrap())
}

fn entry(term: u64) -> Proposal {
    Proposal::new(Term(term), "x")
}

fn snapshot(term: u64, index: u64, data: &[u8]) -> Option<Snapshot> {
    let last = Position { term: Term(term), index: Index(index) };
    Some(Snapshot { last, membership: voters(1), data: data.into() })
}

fn stored(term: u64, commit: u64, snapshot: Option<Snapshot>, log: &[u64]) -> Stored<Proposal> {
    let hard_state = HardState { term: Term(term), vote: None, commit: Index(commit) };
    Stored { hard_state, snapshot, log: log.iter().copied().map(entry).collect() }
}

fn start(config: Config, stored: Stored<Proposal>) -> Result<Server, StartError> {
    Raft::try_new(config, stored, Rng::new(1), Time::ZERO)
}

/// Persists every `Ready` and drops the output.
fn drain(raft: &mut Server) {
    while let Some(ready) = raft.take_ready() {
        drop(raft.persisted(ready.into_parts().1, Time::ZERO));
    }
}

/// Returns S1 as the elected leader of `count` servers.
fn leader(count: u8, stored: Stored<Proposal>) -> Server {
    let mut raft = start(Config::new(id(1), voters(count)), stored).unwrap();
    raft.campaign(Time::ZERO);
    for pre_vote in [true, false] {
        drain(&mut raft);
        let reply = RequestVoteReply { term: raft.term(), granted: true, pre_vote };
        for voter in 2..=count {
            raft.step(id(voter), Message::RequestVoteReply(reply), Time::ZERO);
        }
    }
    assert_eq!(raft.role(), Role::Leader);
    raft
}

/// Has a follower acknowledge the leader's log up to `index`.
fn acknowledge(raft: &mut Server, from: u8, index: u64) {
    drain(raft);
    let outcome = AppendOutcome::Accepted { match_index: Index(index) };
    let reply = AppendEntriesReply { term: raft.term(), outcome, round: Round(1) };
    raft.step(id(from), Message::AppendEntriesReply(reply), Time::ZERO);
    drain(raft);
}

#[test]
fn checked_ids_go_from_1_to_25_and_are_never_truncated() {
    for number in 0..=u8::MAX {
        let expected = (1..=25).contains(&number).then_some(number);
        assert_eq!(ServerId::try_new(number).ok().map(ServerId::number), expected);
        assert_eq!(ServerId::try_first(number).ok().map(|ids| ids.count() as u8), expected);
    }
    let error = ServerId::try_new(26).unwrap_err();
    assert_eq!(error.to_string(), "server numbers go from 1 to 25, but got 26");
}

#[test]
fn the_simulators_constructors_still_stop_at_nine() {
    assert_eq!(ServerId::new(10), None);
    assert_eq!(ServerId::first(12).count(), 9);
    assert!(ServerId::of_bank("S10").is_err());
}

#[test]
fn a_cluster_of_25_commits_with_13() {
    let mut raft = leader(25, Stored::default());
    raft.try_propose(entry(1)).unwrap();
    for follower in 14..=25 {
        assert_eq!(raft.commit(), Index(0));
        acknowledge(&mut raft, follower, 1);
    }
    assert_eq!(raft.commit(), Index(1));
}

#[test]
fn each_bad_setting_is_named() {
    let good = || Config::new(id(1), voters(3));
    let zero = |field| ConfigError::Zero { field };
    let (min, max) = (Span::ms(300), Span::ms(299));
    let cases = [
        (
            Config { membership: voters(3).joint_with(&voters(2)), ..good() },
            ConfigError::JointMembership,
        ),
        (Config { election_timeout_min: Span::ZERO, ..good() }, zero("election_timeout_min")),
        (Config { heartbeat_interval: Span::ZERO, ..good() }, zero("heartbeat_interval")),
        (Config { max_append_entries: 0, ..good() }, zero("max_append_entries")),
        (Config { max_append_bytes: 0, ..good() }, zero("max_append_bytes")),
        (Config { max_inflight_appends: 0, ..good() }, zero("max_inflight_appends")),
        (Config { snapshot_chunk_bytes: 0, ..good() }, zero("snapshot_chunk_bytes")),
        (
            Config { election_timeout_max: max, ..good() },
            ConfigError::EmptyTimeoutRange { min, max },
        ),
        (
            Config { heartbeat_interval: min, ..good() },
            ConfigError::HeartbeatTooSlow { heartbeat: min, election_timeout: min },
        ),
    ];
    assert_eq!(good().validate(), Ok(()));
    for (config, error) in cases {
        assert_eq!(config.validate(), Err(error));
        assert_eq!(start(config, Stored::default()).err(), Some(StartError::Config(error)));
    }
}

#[test]
fn the_unchecked_constructor_still_accepts_slow_heartbeats() {
    let config = Config { heartbeat_interval: Span::secs(1), ..Config::new(id(1), voters(3)) };
    let raft = Server::new(config, HardState::default(), None, Vec::new(), Rng::new(1), Time::ZERO);
    assert_eq!(raft.role(), Role::Follower);
}

#[test]
fn each_inconsistency_of_stored_state_is_named() {
    let at = |term, index| StoredError::SnapshotPosition {
        last: Position { term: Term(term), index: Index(index) },
    };
    let out_of_order = |index| StoredError::TermOutOfOrder { index: Index(index) };
    let ahead = StoredError::LogAheadOfTerm { log: Term(2), current: Term(1) };
    let cases = [
        (stored(u64::MAX, 0, None, &[]), StoredError::TermTooLarge { term: Term(u64::MAX) }),
        (stored(1, 0, snapshot(1, 1, b""), &[]), StoredError::EmptySnapshot),
        (stored(1, 0, snapshot(1, 0, b"x"), &[]), at(1, 0)),
        (stored(1, 0, snapshot(0, 1, b"x"), &[]), at(0, 1)),
        (stored(1, 0, snapshot(1, u64::MAX, b"x"), &[1]), at(1, u64::MAX)),
        (stored(1, 0, None, &[0]), out_of_order(1)),
        (stored(2, 0, None, &[2, 1]), out_of_order(2)),
        (stored(2, 0, snapshot(2, 5, b"x"), &[1]), out_of_order(6)),
        (stored(1, 0, None, &[1, 2]), ahead),
        (stored(1, 0, snapshot(2, 5, b"x"), &[]), ahead),
        (
            stored(1, 2, None, &[1]),
            StoredError::CommittedEntriesLost { commit: Index(2), last: Index(1) },
        ),
    ];
    for (stored, error) in cases {
        let started = start(Config::new(id(1), voters(3)), stored);
        assert_eq!(started.err(), Some(StartError::Stored(error)));
    }
}

#[test]
fn a_bad_proposal_is_refused_and_changes_nothing() {
    let mut follower = start(Config::new(id(1), voters(3)), Stored::default()).unwrap();
    let not_leader = TryProposeError::NotLeader(NotLeader { leader: None });
    assert_eq!(follower.try_propose(entry(0)), Err(not_leader));

    let mut raft = leader(3, Stored::default());
    for term in [0, 2, u64::MAX] {
        let error = TryProposeError::WrongTerm { entry: Term(term), current: Term(1) };
        assert_eq!(raft.try_propose(entry(term)), Err(error));
    }
    let change = || Proposal::change(Term(1), voters(2));
    assert_eq!(raft.try_propose(change()), Err(TryProposeError::Change(ChangeRefused::TooEarly)));
    assert_eq!(raft.try_propose(entry(1)), Ok(Index(1)));
    acknowledge(&mut raft, 2, 1);
    let skips_joint_step = TryProposeError::Change(ChangeRefused::NotTheNextStep);
    assert_eq!(raft.try_propose(change()), Err(skips_joint_step));
    assert_eq!(raft.propose(change()), Err(ProposeError::Change(ChangeRefused::NotTheNextStep)));
    assert_eq!(raft.plan_change(&voters(3).joint_with(&voters(2))), Err(ChangeRefused::Joint));
    raft.transfer_leadership(id(2), Time::ZERO).unwrap();
    assert_eq!(raft.try_propose(entry(1)), Err(TryProposeError::Transferring(id(2))));
    assert_eq!((raft.last_index(), raft.membership()), (Index(1), &voters(3)));
}

#[test]
fn uncommitted_entries_are_limited_until_some_commit() {
    let mut raft = leader(3, Stored::default());
    let limit = DEFAULT_MAX_UNCOMMITTED_ENTRIES;
    let accepted = (0..2 * limit).filter(|_| raft.try_propose(entry(1)).is_ok()).count();
    assert_eq!((accepted as u64, raft.uncommitted_entries()), (limit, limit));
    acknowledge(&mut raft, 2, 1);
    assert_eq!(raft.try_propose(entry(1)), Ok(Index(limit + 1)));
    assert_eq!(raft.try_propose(entry(1)), Err(TryProposeError::TooManyUncommitted { limit }));
    assert_eq!(raft.propose(entry(1)), Ok(Index(limit + 2)), "propose has no limit");
    raft.set_max_uncommitted_entries(u64::MAX);
    assert_eq!(raft.try_propose(entry(1)), Ok(Index(limit + 3)));
}

#[test]
fn a_new_leader_over_the_limit_can_still_open_its_term() {
    let mut raft = leader(3, stored(1, 0, None, &[1, 1, 1]));
    raft.set_max_uncommitted_entries(2);
    assert_eq!(raft.try_propose(entry(2)), Ok(Index(4)));
    assert_eq!(raft.try_propose(entry(2)), Err(TryProposeError::TooManyUncommitted { limit: 2 }));
    acknowledge(&mut raft, 2, 4);
    assert_eq!(raft.try_propose(entry(2)), Ok(Index(5)));
}

#[test]
fn a_leader_at_the_limit_can_still_complete_a_membership_change() {
    let mut raft = leader(3, Stored::default());
    raft.try_propose(entry(1)).unwrap();
    acknowledge(&mut raft, 2, 1);
    raft.try_propose(Proposal::change(Term(1), raft.plan_change(&voters(2)).unwrap())).unwrap();
    acknowledge(&mut raft, 2, 2);
    raft.set_max_uncommitted_entries(0);
    assert_eq!(raft.try_propose(entry(1)), Err(TryProposeError::TooManyUncommitted { limit: 0 }));
    let due = Proposal::change(Term(1), raft.due_membership().unwrap());
    assert_eq!(raft.try_propose(due), Ok(Index(3)));
}

#[test]
fn a_bad_snapshot_is_refused_and_changes_nothing() {
    for compact in [Server::try_compact, Server::try_compact_retaining] {
        let mut raft = leader(1, Stored::default());
        raft.try_propose(entry(1)).unwrap();
        drain(&mut raft);
        let mut at = |index, data: &[u8]| compact(&mut raft, Index(index), data.into());
        assert_eq!(at(0, b"x"), Err(CompactError::NothingToCompact { base: Index(0) }));
        assert_eq!(at(2, b"x"), Err(CompactError::NotApplied { applied: Index(1) }));
        assert_eq!(at(1, b""), Err(CompactError::Empty));
        assert_eq!(at(1, b"x"), Ok(()));
        assert_eq!(at(1, b"y"), Err(CompactError::NothingToCompact { base: Index(1) }));
        assert_eq!(raft.snapshot(), snapshot(1, 1, b"x").as_ref());
    }
}

#[test]
fn a_reply_about_something_that_was_never_sent_changes_no_progress() {
    let compacted = snapshot(1, 5, b"data").map(|base| Snapshot { membership: voters(3), ..base });
    let mut raft = leader(3, stored(1, 0, compacted, &[]));
    let (term, round) = (raft.term(), Round(1));
    let rejects = |index| {
        let outcome =
            AppendOutcome::Rejected { prev_index: Index(index), last_match: Position::default() };
        Message::AppendEntriesReply(AppendEntriesReply { term, outcome, round })
    };
    let has_bytes = |index, received| {
        let last = Position { term: Term(1), index: Index(index) };
        Message::InstallSnapshotReply(InstallSnapshotReply { term, last, received, round })
    };

    // S2 is being sent the snapshot. S3 is up to date but for entry 6, which is not sent yet.
    drain(&mut raft);
    raft.step(id(2), rejects(5), Time::ZERO);
    acknowledge(&mut raft, 3, 5);
    raft.try_propose(entry(2)).unwrap();
    let flows = |raft: &Server| [2, 3].map(|peer| raft.progress(id(peer)).unwrap().flow().clone());
    let before = flows(&raft);
    assert_matches!(before, [Flow::Snapshot { .. }, Flow::Replicate { .. }]);
    for (from, reply) in [
        (2, has_bytes(4, 4)),
        (2, has_bytes(5, 5)),
        (2, rejects(5)),
        (3, rejects(6)),
        (4, has_bytes(5, 4)),
    ] {
        raft.step(id(from), reply.clone(), Time::ZERO);
        assert_eq!(flows(&raft), before, "{reply:?}");
    }
}

#[test]
fn with_signatures_an_append_that_would_move_the_logs_end_back_is_ignored() {
    for (rules, last_term) in [(Rules::ALL_ON, 1), (Rules::ALL_ON.with(Rule::Signatures), 2)] {
        let config = Config { rules, ..Config::new(id(1), voters(3)) };
        let mut raft = start(config, stored(2, 0, None, &[2])).unwrap();
        let append = AppendEntries {
            term: Term(3),
            prev_log: Position::default(),
            entries: vec![entry(1)],
            leader_commit: Index(0),
            round: Round(1),
        };
        raft.step(id(2), Message::AppendEntries(append), Time::ZERO);
        assert_eq!(raft.last_term(), Term(last_term));
    }
}

#[test]
fn a_leader_takes_no_commit_index_from_outside() {
    let mut raft = leader(3, stored(1, 0, None, &[1]));
    raft.learn_commit(Index(1));
    assert_eq!(raft.commit(), Index(0));
}

#[test]
fn a_newer_revision_or_a_malformed_identity_is_refused() {
    assert!(Revision::CURRENT.check().is_ok());
    assert!(Revision(Revision::CURRENT.0 + 1).check().is_err());
    let identity = |json| serde_json::from_str::<Identity>(json).ok();
    assert_eq!([r#""1f""#, r#""1g""#].map(identity), [Some(Identity(31)), None]);
}

#[test]
#[ignore = "needs 2 GB of memory; `cargo xtask test --explore` runs it"]
fn an_oversized_snapshot_is_refused() {
    let mut oversized = snapshot(1, 1, b"").unwrap();
    oversized.data = vec![0; MAX_SNAPSHOT_BYTES as usize + 1].into();
    let mut raft = leader(1, Stored::default());
    raft.try_propose(entry(1)).unwrap();
    drain(&mut raft);
    assert_eq!(raft.try_compact(Index(1), oversized.data.clone()), Err(CompactError::TooLarge));
    assert_eq!(stored(1, 0, Some(oversized), &[]).validate(), Err(StoredError::SnapshotTooLarge));
}

#[test]
fn writes_that_do_not_follow_the_log_are_refused() {
    let mut disk = stored(1, 0, snapshot(1, 2, b"x"), &[1]);
    let append = |index| Writes {
        hard_state: None,
        truncate_from: None,
        snapshot: None,
        append: vec![(Index(index), entry(1))],
        must_sync: true,
    };
    let cases = [
        (append(3), 3),
        (append(5), 5),
        (Writes { truncate_from: Some(Index(2)), ..append(2) }, 2),
        (Writes { truncate_from: Some(Index(4)), ..append(4) }, 4),
        (Writes { snapshot: snapshot(1, 1, b"x"), ..append(4) }, 1),
    ];
    for (writes, index) in cases {
        let error = StoredError::WriteOutOfOrder { index: Index(index) };
        assert_eq!(disk.try_apply(writes), Err(error));
    }
    assert_eq!(disk.try_apply(append(4)), Ok(()));
    assert_eq!(disk, stored(1, 0, snapshot(1, 2, b"x"), &[1, 1]));
}

/// Mostly small numbers, and the values at which arithmetic would overflow.
fn number() -> impl Strategy<Value = u64> {
    prop_oneof![10 => 0..4_u64, 1 => Just(u64::MAX / 2), 1 => Just(u64::MAX)]
}

fn any_snapshot() -> impl Strategy<Value = Option<Snapshot>> {
    let some = (number(), number(), 0..3_usize)
        .prop_map(|(term, index, bytes)| snapshot(term, index, &vec![0; bytes]));
    prop_oneof![Just(None), some]
}

fn any_stored() -> impl Strategy<Value = Stored<Proposal>> {
    (number(), number(), any_snapshot(), prop::collection::vec(number(), 0..3))
        .prop_map(|(term, commit, snapshot, log)| stored(term, commit, snapshot, &log))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: effort(32, 4000), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn no_stored_state_causes_a_panic(stored in any_stored()) {
        if let Ok(mut raft) = start(Config::new(id(1), voters(1)), stored) {
            raft.campaign(Time::ZERO);
            drain(&mut raft);
            let is_accepted = raft.try_propose(entry(raft.term().0)).is_ok();
            drain(&mut raft);
            prop_assert_eq!(is_accepted, raft.role() == Role::Leader);
            // Entries above the maximum index are never committed.
            let must_commit = is_accepted && raft.last_index() <= MAX_INDEX;
            prop_assert!(!must_commit || raft.applied() == raft.last_index());
        }
    }

    #[test]
    fn try_apply_never_panics_and_is_atomic(
        before in any_stored(),
        truncate_from in prop::option::of(number().prop_map(Index)),
        snapshot in any_snapshot(),
        append in prop::collection::vec(number().prop_map(|index| (Index(index), entry(1))), 0..3),
    ) {
        let hard_state = Some(HardState::default());
        let writes = Writes { hard_state, truncate_from, snapshot, append, must_sync: true };
        let mut after = before.clone();
        if after.try_apply(writes).is_err() {
            prop_assert_eq!(after, before);
        }
    }
}
