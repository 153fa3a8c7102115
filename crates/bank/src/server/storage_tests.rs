//! Property test: a server can recover from every prefix of every batch of writes.

use super::*;
use crate::bank::{Ledger, Operation, Request, RequestId, Transaction};
use crate::base::{AccountId, ClientId, Membership, Rule, ServerId, Term};
use crate::chain::Candidate;
use crate::chain::testing::mine;
use crate::disk::MemoryDisk;
use crate::server::Setup;
use crate::server::recovered::Recovered;
use crate::server::recovery::tests::{DIFFICULTY, setup};
use proptest::prelude::*;
use test_effort::effort;

/// An in-memory log, and the disk that mirrors it.
struct Follower {
    setup: Setup,
    term: Term,
    /// Each block with its ledger, starting at the base.
    log: Vec<(Block, Ledger)>,
    stored: Stored,
    disk: MemoryDisk,
    rules: Rules,
}

#[derive(Clone, Debug)]
enum Step {
    /// Removes `off` blocks from the end, then appends `on` new ones.
    Replace { off: usize, on: usize },
    /// Takes a snapshot `up` blocks above the base.
    Compact { up: usize },
    /// Installs a leader's snapshot that extends this log's block `from` by `up` blocks.
    Install { from: usize, up: usize },
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        3 => (0..3usize, 1..4usize).prop_map(|(off, on)| Step::Replace { off, on }),
        1 => (1..6usize).prop_map(|up| Step::Compact { up }),
        1 => (0..6usize, 1..6usize).prop_map(|(from, up)| Step::Install { from, up }),
    ]
}

impl Follower {
    fn new(rules: Rules) -> Self {
        let setup = setup();
        let log = vec![(setup.genesis.clone(), setup.opening.clone())];
        let disk = MemoryDisk::new();
        Self { setup, term: Term(1), log, stored: Stored::default(), disk, rules }
    }

    /// Mines a block of the current term after `parent`.
    fn next(&self, (parent, ledger): &(Block, Ledger)) -> (Block, Ledger) {
        let seq = parent.height().0 + 1;
        let id = RequestId { client: ClientId::new(1).unwrap(), seq };
        let operation = Operation::Transfer { to: AccountId::new(2).unwrap(), amount: 5 };
        let request = Request { id, lowest_unanswered: seq, operation, signature: None };
        let transaction = Transaction::from_request(&request);
        let candidate = Candidate::build(parent, self.term, DIFFICULTY, ledger, transaction);
        let after = candidate.ledger_after().clone();
        (mine(candidate), after)
    }

    fn base(&self) -> Index {
        self.log[0].0.height()
    }

    fn checkpoint(&self, (block, ledger): &(Block, Ledger)) -> Checkpoint {
        let membership = Membership::of(ServerId::first(3));
        Checkpoint { block: block.clone(), ledger: ledger.clone(), membership, proof: None }
    }

    fn take(&mut self, step: &Step) {
        self.term = self.term.next();
        let hard_state = HardState { term: self.term, vote: ServerId::new(1), commit: self.base() };
        let first = Some((hard_state, None));
        let state = StateWrites { first, ..StateWrites::default() };
        let committed = Committed::of(&self.log[0].0);
        match *step {
            Step::Replace { off, on } => {
                let keep = self.log.len().saturating_sub(off).max(1);
                let truncated = keep < self.log.len();
                let truncate_from = truncated.then(|| Index(self.base().0 + keep as u64));
                self.log.truncate(keep);
                for _ in 0..on {
                    let tip = self.log.last().expect("a log has a base").clone();
                    self.log.push(self.next(&tip));
                }
                let new = self.log[keep..].iter().map(|(block, _)| (block.height(), block.clone()));
                let append: Vec<_> = new.collect();
                let append = append.as_slice();
                let changes = Changes { state, committed, ..Changes::default() };
                self.write(Changes { truncate_from, append, ..changes });
            }
            Step::Compact { up } if up < self.log.len() => {
                let checkpoint = self.checkpoint(&self.log[up]);
                self.log.drain(..up);
                let snapshot = Some(&checkpoint);
                self.write(Changes { state, committed, snapshot, ..Changes::default() });
            }
            Step::Compact { .. } => {}
            Step::Install { from, up } => {
                let mut last = self.log[from.min(self.log.len() - 1)].clone();
                for _ in 0..up {
                    last = self.next(&last);
                }
                let height = last.0.height();
                let truncate_from = (height <= self.stored.last).then_some(height);
                let checkpoint = self.checkpoint(&last);
                self.log = vec![last];
                let snapshot = Some(&checkpoint);
                let changes = Changes { state, committed, ..Changes::default() };
                self.write(Changes { truncate_from, snapshot, ..changes });
            }
        }
    }

    /// Returns the term and index of the last block that recovery would find.
    fn end(&self) -> (Term, Index) {
        let recovered =
            Recovered::read(&self.setup, &self.disk).expect("each prefix can be recovered");
        let base =
            recovered.checkpoint.map_or(self.setup.genesis.clone(), |checkpoint| checkpoint.block);
        let last = recovered.blocks.last().unwrap_or(&base);
        (last.term(), last.height())
    }

    /// Crashes at each write of a replacement, and again at each write of the recovery.
    fn finish_replacement(&self, writes: &[Write]) {
        let held: Vec<Block> = self.log[1..].iter().map(|(block, _)| block.clone()).collect();
        let begun = writes.iter().position(|write| write.key().starts_with("change"));
        let Some(begun) = begun else { return };
        for crash in begun + 1..writes.len() {
            let mut disk = self.disk.clone();
            let stage = |disk: &mut MemoryDisk, writes: &[Write]| {
                writes.iter().for_each(|write| disk.stage(write.clone()));
                disk.sync().expect("there is room");
            };
            stage(&mut disk, &writes[..crash]);
            let left = Recovered::read(&self.setup, &disk).expect("it can be recovered").unfinished;
            for write in left {
                assert_eq!(
                    Recovered::read(&self.setup, &disk).expect("it can be recovered").blocks,
                    held
                );
                stage(&mut disk, &[write]);
            }
            let recovered = Recovered::read(&self.setup, &disk).expect("it can be recovered");
            assert_eq!((recovered.blocks, recovered.unfinished), (held.clone(), vec![]));
        }
    }

    /// Writes one key at a time, and recovers after each.
    fn write(&mut self, changes: Changes) {
        let writes = super::writes(&changes, self.rules, &mut self.stored);
        let mut last = self.end();
        self.finish_replacement(&writes);
        for write in writes {
            self.disk.stage(write);
            self.disk.sync().expect("there is room");
            let recovered =
                Recovered::read(&self.setup, &self.disk).expect("each prefix can be recovered");
            assert!(recovered.blocks.len() <= 64, "obsolete blocks are skipped");
            if self.rules.is_on(Rule::Signatures) {
                let before = std::mem::replace(&mut last, self.end());
                assert!(before <= last, "the chain's end goes back from {before:?} to {last:?}");
            }
        }
        let recovered =
            Recovered::read(&self.setup, &self.disk).expect("the whole can be recovered");
        assert_eq!(recovered.unfinished, [], "nothing is left to do");
        let held: Vec<&Block> = self.log[1..].iter().map(|(block, _)| block).collect();
        assert_eq!(recovered.blocks.iter().collect::<Vec<_>>(), held);
        let base = recovered.checkpoint.map_or(Index::ZERO, |checkpoint| checkpoint.height());
        assert_eq!(base, self.base());
        let last = self.log.last().expect("a log has a base").0.height();
        assert_eq!(self.stored, Stored { base, last });
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(effort(32, 64)))]

    #[test]
    fn every_prefix_of_the_writes_can_be_recovered(
        steps in prop::collection::vec(step(), 1..12),
        signs in any::<bool>(),
    ) {
        let rules = Rules::ALL_ON;
        let mut follower = Follower::new(if signs { rules.with(Rule::Signatures) } else { rules });
        steps.iter().for_each(|step| follower.take(step));
    }
}
