//! Regression tests for bugs that other Raft implementations have had. The invariant checker runs
//! throughout.
//!
//! Further such bugs are covered by scripts:
//! - `read_waits_for_own_term` and `read_on_follower_waits_for_leaders_first_commit`;
//! - `vote_survives_restart` and `vote_given_late_in_a_term_survives_restart`;
//! - `commit_only_current_term`;
//! - `prevote_teaches_a_stale_server_the_term`;
//! - `snapshot_duplicate_replies_resend_nothing`.

use crate::cluster::Cluster;
use crate::disk::{Disk, Proposal, state_as_bytes};
use raftbank_raft::base::{Index, Membership, Rule, Rules, ServerId, Span, Term};
use raftbank_raft::{
    AppendEntries, AppendEntriesReply, AppendOutcome, ChangeRefused, Config, HardState, Message,
    Position, ProposeError, ReadId, Role, Round, Snapshot,
};
use std::assert_matches;

pub(crate) fn id(number: u8) -> ServerId {
    ServerId::new(number).expect("a number of a server")
}

fn voters<const N: usize>(numbers: [u8; N]) -> Membership {
    Membership::of(numbers.map(id))
}

pub(crate) fn cluster(members: u8, spares: u8) -> Cluster {
    let settings = Config {
        snapshot_chunk_bytes: 8,
        ..Config::new(id(1), Membership::of(ServerId::first(members)))
    };
    Cluster::with_spares(settings, spares, 1)
}

/// Delivers messages until the cluster is quiet.
pub(crate) fn settle(cluster: &mut Cluster) {
    for _ in 0..20 {
        cluster.exchange();
    }
}

pub(crate) fn elect(cluster: &mut Cluster, number: u8) {
    cluster.campaign(id(number));
    settle(cluster);
    assert_eq!(role(cluster, number), Role::Leader, "{}", cluster.describe());
}

pub(crate) fn propose(cluster: &mut Cluster, number: u8, name: &str) {
    cluster.propose(id(number), &[name.to_owned()]).expect("the server is the leader");
    settle(cluster);
}

fn role(cluster: &Cluster, number: u8) -> Role {
    cluster.raft(id(number)).expect("the server is up").role()
}

fn commit(cluster: &Cluster, number: u8) -> Index {
    cluster.raft(id(number)).expect("the server is up").commit()
}

/// Heals all faults, and asserts that a leader is elected and the members agree.
fn assert_recovers(cluster: &mut Cluster) {
    assert!(cluster.heal_until(Cluster::follows_one_leader), "{}", cluster.describe());
    assert!(cluster.heal_until(Cluster::agrees), "{}", cluster.describe());
}

/// The bug in single-server changes that Ongaro reported in 2015: two leaders could each change the
/// membership without seeing the other's change.
#[test]
fn members_change_only_after_an_entry_of_the_own_term_is_committed() {
    let mut cluster = cluster(3, 1);
    elect(&mut cluster, 1);
    let early = cluster.change(id(1), &voters([1, 2, 3, 4]));
    assert_eq!(early, Err(ProposeError::Change(ChangeRefused::TooEarly)));
    propose(&mut cluster, 1, "own");
    cluster.change(id(1), &voters([1, 2, 3, 4])).expect("the leader has committed in its term");
    let second = cluster.change(id(1), &voters([1, 2]));
    assert_matches!(second, Err(ProposeError::Change(ChangeRefused::UnderWay(_))));
    assert_recovers(&mut cluster);
    assert_eq!(cluster.raft(id(4)).expect("the server is up").membership(), &voters([1, 2, 3, 4]));
}

#[test]
fn a_joint_membership_commits_nothing_without_both_majorities() {
    for missing in [[2, 3], [4, 5]] {
        let mut cluster = cluster(3, 2);
        elect(&mut cluster, 1);
        propose(&mut cluster, 1, "own");
        cluster.isolated.extend(missing.map(id));
        cluster.change(id(1), &voters([1, 4, 5])).expect("the server is the leader");
        for _ in 0..3 {
            settle(&mut cluster);
            cluster.elapse(Span::ms(60));
        }
        assert_eq!(commit(&cluster, 1), Index(1), "without {missing:?}");
        cluster.isolated.clear();
        assert_recovers(&mut cluster);
        assert_eq!(cluster.raft(id(4)).expect("the server is up").membership(), &voters([1, 4, 5]));
    }
}

/// A leader that alone has a membership change must not win an election under it, while the others
/// elect a leader under the old membership.
#[test]
fn an_unknown_change_of_members_makes_no_second_leader() {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    cluster.isolated.insert(id(1));
    cluster.change(id(1), &voters([1])).expect("the server is the leader");
    cluster.elapse(Span::secs(2));
    settle(&mut cluster);
    assert_ne!(role(&cluster, 1), Role::Leader, "it hears of no quorum");
    for _ in 0..50 {
        cluster.campaign(id(1));
        cluster.elapse(Span::ms(50));
        settle(&mut cluster);
    }
    assert_ne!(role(&cluster, 1), Role::Leader, "one of three is no quorum of both");
    assert!(cluster.leader().is_some(), "the others go on: {}", cluster.describe());
    assert_recovers(&mut cluster);
}

/// A membership applies to elections as soon as it is in the log. A server that waited until it was
/// applied could win under the old membership, while the new one carries on.
#[test]
fn a_change_that_is_not_applied_yet_counts_in_elections() {
    let mut cluster = cluster(3, 2);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    cluster.isolated.insert(id(2));
    cluster.change(id(1), &voters([3, 4, 5])).expect("the server is the leader");
    settle(&mut cluster);
    cluster.complete_change(id(1));
    settle(&mut cluster);
    assert_eq!(commit(&cluster, 1), Index(3), "the change is complete");
    // S1 restarts with the change in its log and nothing applied, and reaches only S2.
    let disk = &mut cluster.servers.get_mut(&id(1)).expect("it is a server").disk;
    disk.hard_state.commit = Index::ZERO;
    cluster.restart_with_rules(id(1), Rules::ALL_ON.without(Rule::PreVote));
    cluster.isolated = [3, 4, 5].map(id).into();
    assert_eq!(cluster.raft(id(1)).expect("the server is up").applied(), Index::ZERO);
    for _ in 0..10 {
        cluster.campaign(id(1));
        cluster.elapse(Span::ms(700));
        settle(&mut cluster);
        assert_ne!(role(&cluster, 1), Role::Leader, "S1 and S2 were a majority before the change");
    }
    assert_recovers(&mut cluster);
}

/// A new voter may be needed before it knows that it is one. If it refused pre-votes until then,
/// nobody could be elected again.
#[test]
fn a_membership_change_does_not_deadlock_pre_vote() {
    let mut cluster = cluster(3, 1);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    cluster.isolated.insert(id(4));
    cluster.change(id(1), &voters([1, 2, 3, 4])).expect("the server is the leader");
    settle(&mut cluster);
    cluster.crash(id(1), 0);
    cluster.isolated.clear();
    // Three of S1 to S4 are needed, and S4 has not heard of the change.
    assert_eq!(cluster.raft(id(4)).expect("the server is up").membership(), &voters([1, 2, 3]));
    for _ in 0..1000 {
        cluster.elapse(Span::ms(5));
        cluster.exchange();
    }
    let leader = cluster.leader().expect("S2 or S3 leads");
    propose(&mut cluster, leader.number(), "after");
    cluster.complete_change(leader);
    settle(&mut cluster);
    assert_eq!(commit(&cluster, leader.number()), Index(4), "{}", cluster.describe());
    assert_recovers(&mut cluster);
}

/// With pre-vote, a server in a higher term can neither follow nor depose a leader of a lower one.
/// It is stuck forever unless the leader learns its term.
#[test]
fn a_server_in_a_higher_term_rejoins() {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    let without_pre_vote = Rules::ALL_ON.without(Rule::PreVote).without(Rule::CheckQuorum);
    cluster.restart_with_rules(id(3), without_pre_vote);
    cluster.isolated.insert(id(3));
    for _ in 0..5 {
        cluster.campaign(id(3));
    }
    let term =
        |cluster: &Cluster, number| cluster.raft(id(number)).expect("the server is up").term();
    cluster.restart_with_rules(id(3), Rules::ALL_ON);
    assert!(term(&cluster, 3) > term(&cluster, 1));
    assert_recovers(&mut cluster);
    assert!(term(&cluster, 1) >= term(&cluster, 3));
}

/// One server runs without pre-vote, and the leader crashes during a membership change.
#[test]
fn servers_with_and_without_pre_vote_elect_during_a_membership_change() {
    for without_pre_vote in 1..=4 {
        let mut cluster = cluster(3, 1);
        cluster.restart_with_rules(id(without_pre_vote), Rules::ALL_ON.without(Rule::PreVote));
        elect(&mut cluster, 1);
        propose(&mut cluster, 1, "own");
        cluster.change(id(1), &voters([2, 3, 4])).expect("the server is the leader");
        cluster.exchange();
        cluster.crash(id(1), 0);
        assert_recovers(&mut cluster);
    }
}

#[test]
fn a_leader_that_is_removed_leads_until_that_is_committed() {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    cluster.change(id(1), &voters([2, 3])).expect("the server is the leader");
    settle(&mut cluster);
    cluster.complete_change(id(1));
    assert_eq!(role(&cluster, 1), Role::Leader, "nobody else knows yet");
    settle(&mut cluster);
    assert_eq!(role(&cluster, 1), Role::Follower);
    assert_recovers(&mut cluster);
    assert_ne!(cluster.leader(), Some(id(1)));
}

/// The checker asserts that each read sees everything that was committed when it began.
#[test]
fn a_read_during_a_leadership_transfer_is_not_stale() {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    cluster.read(id(1), ReadId(1)).expect("the server is the leader");
    cluster.transfer(id(1), id(2)).expect("the target is a voter");
    cluster.read(id(1), ReadId(2)).unwrap_or_default();
    cluster.read(id(3), ReadId(3)).expect("it knows a leader");
    let waiting = |cluster: &Cluster, number| {
        cluster.raft(id(number)).expect("the server is up").unconfirmed_reads()
    };
    assert_eq!([waiting(&cluster, 1), waiting(&cluster, 2), waiting(&cluster, 3)], [2, 0, 1]);
    settle(&mut cluster);
    assert_eq!([waiting(&cluster, 1), waiting(&cluster, 2), waiting(&cluster, 3)], [0, 0, 0]);
    assert_eq!(role(&cluster, 2), Role::Leader, "{}", cluster.describe());
    propose(&mut cluster, 2, "after");
    assert_recovers(&mut cluster);
    for read in 1..=3 {
        assert!(cluster.is_answered(ReadId(read)), "read {read} waits for ever");
    }
}

/// A leader sends its whole commit index, however few entries the append has. Beyond those entries,
/// the follower's log may still hold another leader's.
#[test]
fn a_follower_commits_nothing_beyond_the_end_of_an_append() {
    let mut cluster = cluster(3, 0);
    let log = |terms: &[u64]| terms.iter().map(|term| Proposal::new(Term(*term), "old")).collect();
    let disk = |terms: &[u64]| Disk {
        hard_state: HardState { term: Term(2), ..HardState::default() },
        snapshot: None,
        log: log(terms),
    };
    cluster.start_from(id(1), disk(&[1, 1]));
    cluster.start_from(id(2), disk(&[1, 1, 1, 1]));
    cluster.start_from(id(3), disk(&[1, 1]));
    cluster.isolated.insert(id(2));
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "new");
    assert_eq!(commit(&cluster, 1), Index(3));
    let append = AppendEntries {
        term: cluster.raft(id(1)).expect("the server is up").term(),
        prev_log: Position { term: Term(1), index: Index(1) },
        entries: log(&[1]),
        leader_commit: Index(3),
        round: Round(1),
    };
    cluster.inject(id(2), id(1), Message::AppendEntries(append));
    assert_eq!(commit(&cluster, 2), Index(2), "only index 2 is known to match");
    assert_recovers(&mut cluster);
}

/// An acknowledgement of entries that were never sent would make the leader count later entries as
/// replicated. A rejection of index 0 is impossible too, since all logs match there.
#[test]
fn a_reply_about_unsent_entries_is_ignored() {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    propose(&mut cluster, 1, "own");
    let term = cluster.raft(id(1)).expect("the server is up").term();
    let last_match = Position::default();
    let rejected =
        |prev_index| AppendOutcome::Rejected { prev_index: Index(prev_index), last_match };
    let accepted = AppendOutcome::Accepted { match_index: Index(2) };
    for outcome in [accepted, rejected(0), rejected(2)] {
        let reply = AppendEntriesReply { term, outcome, round: Round(1) };
        cluster.inject(id(1), id(2), Message::AppendEntriesReply(reply));
    }
    let leader = cluster.raft(id(1)).expect("the server is up");
    let progress = leader.progress(id(2)).expect("S2 is a follower");
    assert_eq!(progress.match_index(), Index(1));
    cluster.isolated.extend([2, 3].map(id));
    propose(&mut cluster, 1, "alone");
    assert_eq!(commit(&cluster, 1), Index(1));
    cluster.isolated.clear();
    assert_recovers(&mut cluster);
}

/// An append may start below a follower's base. Its entry at the base must match, and later entries
/// may have later terms.
#[test]
fn an_append_from_below_the_base_must_agree_with_it() {
    for (terms, last) in [([1, 2], Index(3)), ([2, 2], Index(2)), ([2, 1], Index(2))] {
        let mut cluster = cluster(3, 0);
        cluster.allow_forgeries();
        let snapshot = Snapshot {
            last: Position { term: Term(1), index: Index(2) },
            membership: voters([1, 2, 3]),
            data: state_as_bytes(["a".to_owned(), "b".to_owned()].iter()),
        };
        let hard_state = HardState { term: Term(2), ..HardState::default() };
        cluster.start_from(id(2), Disk { hard_state, snapshot: Some(snapshot), log: Vec::new() });
        let append = AppendEntries {
            term: Term(2),
            prev_log: Position { term: Term(1), index: Index(1) },
            entries: terms.map(|term| Proposal::new(Term(term), "entry")).into(),
            leader_commit: Index(0),
            round: Round(1),
        };
        cluster.inject(id(2), id(1), Message::AppendEntries(append));
        assert_eq!(cluster.raft(id(2)).expect("the server is up").last_index(), last, "{terms:?}");
        assert_eq!(cluster.network.len(), usize::from(last == Index(3)), "{terms:?}");
    }
}

/// A term has one leader, so an append from another server in that term is bogus and gets no reply.
#[test]
fn a_leader_ignores_another_leader_of_its_term() {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    let append = AppendEntries {
        term: cluster.raft(id(1)).expect("the server is up").term(),
        prev_log: Position::default(),
        entries: Vec::new(),
        leader_commit: Index(0),
        round: Round(1),
    };
    cluster.inject(id(1), id(2), Message::AppendEntries(append));
    assert_eq!(role(&cluster, 1), Role::Leader);
    assert!(cluster.network.is_empty(), "it does not answer");
}

/// Without the consistency check, terms may decrease along a log. The server must leave that to an
/// outside checker instead of panicking.
#[test]
fn without_the_append_check_a_log_may_be_out_of_order() {
    let mut cluster = cluster(3, 0);
    cluster.allow_rule_off();
    cluster.restart_with_rules(id(2), Rules::ALL_ON.without(Rule::AppendConsistency));
    let hard_state = HardState { term: Term(2), ..HardState::default() };
    let log = vec![Proposal::new(Term(2), "other")];
    cluster.start_from(id(2), Disk { hard_state, snapshot: None, log });
    let append = AppendEntries {
        term: Term(3),
        prev_log: Position { term: Term(1), index: Index(1) },
        entries: vec![Proposal::new(Term(1), "behind")],
        leader_commit: Index(0),
        round: Round(1),
    };
    cluster.inject(id(2), id(1), Message::AppendEntries(append));
    let log = cluster.raft(id(2)).expect("the server is up").log();
    assert_eq!([1, 2].map(|index| log.term_at(Index(index))), [Some(Term(2)), Some(Term(1))]);
}

#[test]
fn a_snapshot_that_is_lost_is_sent_again() {
    let mut cluster = cluster(3, 0);
    elect(&mut cluster, 1);
    cluster.crash(id(3), 0);
    for name in ["one", "two", "three", "four", "five"] {
        propose(&mut cluster, 1, name);
    }
    cluster.compact(id(1), 0, false);
    cluster.start(id(3));
    let mut lost = 0;
    for _ in 0..20 {
        cluster.elapse(Span::ms(10));
        let before = cluster.network.len();
        cluster.network.retain(|sent| !matches!(sent.message, Message::InstallSnapshot(_)));
        lost += before - cluster.network.len();
        cluster.exchange();
    }
    assert!(lost > 0, "a snapshot was on its way");
    assert_recovers(&mut cluster);
    assert_eq!(
        cluster.servers[&id(3)].state.len(),
        5 + usize::from(cluster.leader() != Some(id(1)))
    );
}
