//! Tests of dropped-block tracking on random runs: a dropped block was never committed, and a
//! branch inherits those from before its fork.

use super::super::{History, Moment};
use super::*;
use crate::sim::Run;
use crate::sim::swarm::hostile_run;
use test_effort::effort;

fn history_of(run: &Run) -> History {
    let mut replay = History::replay(run.clone()).expect("the replay starts");
    while !replay.advance(10_000).expect("the replay is exact") {}
    replay.into_history()
}

fn facts(history: &History) -> impl Iterator<Item = &Fact> {
    history.tip().trace().iter().filter_map(|event| match &event.kind {
        EventKind::Server(_, fact) => Some(fact),
        _ => None,
    })
}

#[test]
fn dropped_blocks_were_never_committed() {
    let (mut overwritten, mut crashed) = (0, 0);
    // A crash rarely drops a block, so a small sample grows until it has seen both kinds of loss.
    for seed in 0..64 {
        let history = history_of(&hostile_run(seed));
        let turn = history.tip().world().turn();
        for dropped in history.dropped().up_to(turn) {
            let block = &dropped.block;
            let is = |fact: &Fact, block: &Block| match fact {
                Fact::Applied { block: applied, .. } => applied == block,
                _ => false,
            };
            assert!(!facts(&history).any(|fact| is(fact, block)), "seed {seed}: {block}");
            match dropped.why {
                Loss::Overwritten => overwritten += 1,
                Loss::Crashed => crashed += 1,
                Loss::Snapshot => {}
            }
        }
        assert!(history.dropped().up_to(turn).count() <= DROPPED_MAX);
        if seed + 1 >= effort(24, 64) && overwritten > 0 && crashed > 0 {
            break;
        }
    }
    assert!(overwritten > effort(0, 5), "only {overwritten} were overwritten");
    assert!(crashed > 0, "no crash dropped a block");
}

#[test]
fn a_branch_knows_blocks_that_were_dropped_before_it() {
    for seed in 0..effort(6, 12) {
        let history = history_of(&hostile_run(seed));
        let turn = history.tip().world().turn() / 2;
        let mut seek = history.seek(Moment::Turn(turn), None);
        while !seek.advance(history.tip(), 1_000) {}
        let branch = history.fork(seek.into_simulation());
        let before: Vec<&Dropped> = history.dropped().up_to(turn).collect();
        let kept: Vec<&Dropped> = branch.dropped().up_to(u64::MAX).collect();
        assert_eq!(before, kept, "seed {seed}");
        for tail in &branch.dropped().tails {
            let raft = branch.tip().world().server(tail.server).expect("the server is up").raft();
            assert!(tail.blocks.iter().all(|block| block.height() > raft.applied()));
            assert_eq!(
                tail.blocks.back(),
                raft.log()
                    .get(raft.last_index())
                    .filter(|_| { raft.last_index() > raft.applied() })
            );
        }
    }
}
