//! Tests that a server commits no block of a forged chain, whatever its leader sends.

use super::Server;
use super::testing::{TestServer, id};
use crate::base::random::stream;
use crate::base::{Index, Revision, Rules, Term};
use crate::chain::testing::mine;
use crate::chain::{Block, Candidate};
use crate::disk::Disk;
use crate::disk::layout::ServerKey;
use raftbank_raft::{AppendEntries, InstallSnapshot, Message, Position, RequestVote, Round};

/// The position of the block that is forged.
const SECOND: Position = Position { term: Term(1), index: Index(2) };

/// Returns a follower that has stored `count` empty blocks of term 1.
fn follower(revision: Revision, count: usize) -> TestServer {
    let mut rules = Rules::ALL_ON;
    rules.revision = revision;
    let mut follower = TestServer::new(3, rules);
    let setup = follower.server.setup().clone();
    let next = |parent: &Block| {
        Some(mine(Candidate::build(parent, Term(1), setup.work.difficulty, &setup.opening, [])))
    };
    let chain = std::iter::successors(Some(setup.genesis.clone()), next);
    follower.receive_blocks(chain.skip(1).take(count).collect());
    follower
}

/// Replaces block 2 on the disk with a valid one of this term, and removes block 3.
fn forge(follower: &mut TestServer, term: Term) {
    let setup = follower.server.setup();
    let parent = follower.server.block(Index(1));
    let candidate = Candidate::build(parent, term, setup.work.difficulty, &setup.opening, []);
    let forged = mine(candidate.with_membership(Some(setup.membership.clone())));
    follower.disk.write(&ServerKey::Block(Index(2)).to_string(), &forged.text()).unwrap();
    follower.disk.remove(&ServerKey::Block(Index(3)).to_string()).unwrap();
    restart(follower);
}

fn restart(follower: &mut TestServer) {
    let setup = follower.server.setup().clone();
    let rng = stream(1, "restart");
    follower.server =
        Server::recover(setup.into(), id(1), &follower.disk, rng, follower.now).unwrap();
}

fn heartbeat() -> Message<Block> {
    Message::AppendEntries(AppendEntries {
        term: Term(1),
        prev_log: SECOND,
        entries: Vec::new(),
        leader_commit: SECOND.index,
        round: Round(1),
    })
}

fn first_chunk(follower: &TestServer) -> Message<Block> {
    Message::InstallSnapshot(InstallSnapshot {
        term: Term(1),
        last: SECOND,
        membership: follower.server.setup().membership.clone(),
        total: 2,
        offset: 0,
        data: [0].into(),
        round: Round(1),
    })
}

fn vote_request(term: Term) -> Message<Block> {
    Message::RequestVote(RequestVote { term, last_log: SECOND, pre_vote: false, transfer: true })
}

#[test]
fn a_snapshot_with_a_matching_term_commits_no_forged_block() {
    for (revision, commits) in [(Revision(8), true), (Revision::CURRENT, false)] {
        let mut follower = follower(revision, 2);
        forge(&mut follower, Term(1));
        follower.receive(2, first_chunk(&follower));
        follower.receive(2, heartbeat());
        assert_eq!(follower.server.raft().commit() == SECOND.index, commits, "revision {revision}");
    }
}

#[test]
fn a_forged_chain_that_looks_shortened_is_not_committed() {
    for (revision, commits) in [(Revision(8), true), (Revision::CURRENT, false)] {
        let mut follower = follower(revision, 3);
        forge(&mut follower, Term(1));
        follower.receive(2, heartbeat());
        assert_eq!(follower.server.raft().commit() == SECOND.index, commits, "revision {revision}");
    }
}

/// The forged block's later term hides it from the recorded end. Only the commit record shows it, and
/// the next vote request rewrites that.
#[test]
fn a_restart_does_not_clear_a_forged_chain_of_suspicion() {
    for (revision, abstains) in [(Revision(8), false), (Revision::CURRENT, true)] {
        let mut follower = follower(revision, 2);
        follower.receive(2, heartbeat());
        follower.receive(3, vote_request(Term(2)));
        forge(&mut follower, Term(2));
        assert!(follower.server.has_foreign_chain());

        follower.receive(3, vote_request(Term(5)));
        restart(&mut follower);
        assert_eq!(follower.server.raft().is_abstaining(), abstains, "revision {revision}");
    }
}
