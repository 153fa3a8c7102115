//! Alters the events of correct runs, and expects the checkers to report exactly what was altered.

use super::run::{Recorded, random};
use raftbank::bank::{Outcome, Refusal};
use raftbank::base::{Hash, Index};
use raftbank::chain::{Block, Body, Header};
use raftbank::check::Checkers;
use raftbank::check::Property::{self, *};
use raftbank::server::Fact;
use raftbank::trace::{DiskRecord, Event, EventKind};
use std::collections::BTreeMap;

fn honest() -> (Recorded, Checkers) {
    let recorded = random(11, 5, 200);
    let checkers = recorded.checked();
    assert!(checkers.is_clean(), "before it is altered, the run is honest");
    (recorded, checkers)
}

/// Returns the properties that these events violate. The difficulty is 0, because altered blocks
/// are not mined again.
fn violated(recorded: &Recorded, events: &[Event]) -> Vec<Property> {
    let mut checkers = recorded.checkers_with_difficulty(0);
    events.iter().for_each(|event| checkers.observe(event));
    checkers.violations().map(|violation| violation.property).collect()
}

/// Returns the run's events with other block bodies. `alter` maps each block to its new body, and
/// all headers and hashes are updated to match.
fn with_other_bodies(recorded: &Recorded, alter: impl Fn(&Block) -> Body) -> Vec<Event> {
    // Each block is rebuilt once, on its rebuilt parent, so all servers still share one chain.
    let mut made: BTreeMap<Hash, Block> = BTreeMap::new();
    let mut make = |block: &Block| {
        if let Some(other) = made.get(&block.hash()) {
            return other.clone();
        }
        let body = alter(block);
        let parent = block.header().parent;
        let parent = made.get(&parent).map_or(parent, Block::hash);
        let header = Header { parent, body_root: body.root(), difficulty: 0, ..*block.header() };
        let other = Block::seal(header, body);
        made.insert(block.hash(), other.clone());
        other
    };
    let mut events: Vec<_> = recorded.events().cloned().collect();
    for event in &mut events {
        match &mut event.kind {
            EventKind::Server(_, Fact::Appended(block) | Fact::Applied { block, .. }) => {
                *block = make(block);
            }
            EventKind::Server(_, Fact::Recovered { blocks, .. }) => {
                *blocks = blocks.iter().map(&mut make).collect();
            }
            _ => {}
        }
    }

    // The records on the disks name blocks by hash, so they must follow.
    for event in &mut events {
        let (EventKind::Persisted(_, kept) | EventKind::Crashed { kept, .. }) = &mut event.kind
        else {
            continue;
        };
        let other = |kept: &DiskRecord| match *kept {
            DiskRecord::Block { height, term, hash } => {
                DiskRecord::Block { height, term, hash: made.get(&hash).map_or(hash, Block::hash) }
            }
            DiskRecord::State { term, vote, committed: Some((height, hash)) } => {
                let hash = made.get(&hash).map_or(hash, Block::hash);
                DiskRecord::State { term, vote, committed: Some((height, hash)) }
            }
            other => other,
        };
        *kept = kept.iter().map(other).collect();
    }
    events
}

/// The lowest committed block with a transaction of this kind of outcome, and its position.
fn find(checkers: &Checkers, wanted: impl Fn(&Outcome) -> bool) -> (Block, usize) {
    let committed = checkers.committed();
    let mut blocks = (1..=committed.height().0).filter_map(|at| committed.block(Index(at)));
    blocks
        .find_map(|block| {
            let position = block.body().outcomes.iter().position(&wanted)?;
            Some((block.clone(), position))
        })
        .expect("the run has such an outcome")
}

#[test]
fn an_unaltered_run_has_no_violation() {
    let (recorded, _) = honest();
    let events = with_other_bodies(&recorded, |block| block.body().clone());
    assert_eq!(violated(&recorded, &events), []);
}

#[test]
fn a_changed_outcome_is_noticed() {
    let (recorded, checkers) = honest();
    let refused = Outcome::Refused(Refusal::InsufficientFunds { balance: 0 });
    let is_applied = |outcome: &Outcome| *outcome == Outcome::Applied;
    let is_refused = |outcome: &Outcome| *outcome != Outcome::Applied;
    for ((block, position), outcome) in
        [(find(&checkers, is_applied), refused), (find(&checkers, is_refused), Outcome::Applied)]
    {
        let events = with_other_bodies(&recorded, |original| {
            let mut body = original.body().clone();
            if *original == block {
                body.outcomes[position] = outcome;
            }
            body
        });
        let expected = [NoOverdraft, DurableReplies, NoPhantoms];
        assert_eq!(violated(&recorded, &events), expected, "{block}");
    }
}

#[test]
fn a_duplicated_transaction_is_noticed() {
    let (recorded, checkers) = honest();
    let (block, position) = find(&checkers, |outcome| *outcome == Outcome::Applied);
    let transaction = block.body().transactions[position];
    let later = checkers.committed().height();
    let later = checkers.committed().block(later).expect("the last block").clone();
    assert_ne!(block, later);
    let events = with_other_bodies(&recorded, |original| {
        let mut body = original.body().clone();
        if *original == later {
            body.transactions.push(transaction);
            body.outcomes.push(Outcome::Applied);
        }
        body
    });
    assert_eq!(violated(&recorded, &events), [ExactlyOnce]);
}

#[test]
fn a_lost_transaction_is_noticed() {
    let (recorded, checkers) = honest();
    let (block, position) = find(&checkers, |outcome| *outcome != Outcome::Applied);
    let events = with_other_bodies(&recorded, |original| {
        let mut body = original.body().clone();
        if *original == block {
            body.transactions.remove(position);
            body.outcomes.remove(position);
        }
        body
    });
    let expected = [ValidChain, DurableReplies, NoPhantoms];
    assert_eq!(violated(&recorded, &events), expected);
}

#[test]
fn a_body_changed_behind_its_header_is_noticed() {
    let (recorded, checkers) = honest();
    let (target, _) = find(&checkers, |outcome| *outcome == Outcome::Applied);
    let mut body = target.body().clone();
    body.state_root = Hash::ZERO;
    let mut events: Vec<_> = recorded.events().cloned().collect();
    let appended = events.iter_mut().find_map(|event| match &mut event.kind {
        EventKind::Server(_, Fact::Appended(block)) if *block == target => Some(block),
        _ => None,
    });
    *appended.expect("the block was appended") = Block::seal(*target.header(), body);
    let violated = violated(&recorded, &events);
    assert!(violated.contains(&ValidChain), "{violated:?}");
    assert!(!violated.contains(&NoOverdraft), "{violated:?}");
}

#[test]
fn swapped_blocks_and_made_up_money_are_noticed() {
    let (recorded, _) = honest();
    let events: Vec<_> = recorded.events().cloned().collect();
    let is_applied =
        |event: &&Event| matches!(event.kind, EventKind::Server(_, Fact::Applied { .. }));

    // Find the positions of the first two blocks that one server applies.
    let first = events.iter().find(is_applied).expect("something is applied");
    let server = first.kind.server();
    let own = |event: &&Event| is_applied(event) && event.kind.server() == server;
    let applied: Vec<usize> =
        events.iter().filter(own).take(2).map(|event| event.id.0 as usize - 1).collect();

    let mut swapped = events.clone();
    swapped[applied[0]].kind = events[applied[1]].kind.clone();
    swapped[applied[1]].kind = events[applied[0]].kind.clone();
    assert!(violated(&recorded, &swapped).contains(&StateMachineSafety));

    let mut richer = events;
    let EventKind::Server(_, Fact::Applied { balances, .. }) = &mut richer[applied[1]].kind else {
        unreachable!("the event was chosen for this fact");
    };
    *balances = balances.iter().map(|(account, balance)| (*account, balance + 1)).collect();
    assert_eq!(violated(&recorded, &richer), [Conservation, ReplicaAgreement]);
}
