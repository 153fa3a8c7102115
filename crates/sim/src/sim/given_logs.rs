//! Starts a cluster whose servers have given logs on their disks, for the Log lab, the tool that
//! answers questions about Raft logs that a user types in. A log is given as the term of each
//! entry.

use super::{Config, Disks, Simulation, WorldError};
use raftbank_bank::base::{Map, Rules, Term};
use raftbank_bank::chain::{Block, Candidate, Miner};
use raftbank_bank::server::{Setup, disk_image};

/// The number of leading zero bits in a block's hash. It is low enough to mine hundreds of blocks
/// without a noticeable wait.
const DIFFICULTY: u8 = 6;

/// Starts a cluster without pre-vote and check-quorum, as in the Raft paper, whose servers have all
/// just restarted in the highest term. Each log entry becomes a block without payments.
///
/// # Panics
/// If the terms of a log decrease.
pub fn start(logs: &[&[Term]], seed: u64) -> Result<Simulation, WorldError> {
    start_in_term(logs, Term(0), seed)
}

/// Like [`start`], but the servers restart in `term` if that is higher than any in their logs.
///
/// # Panics
/// If the terms of a log decrease.
pub fn start_in_term(logs: &[&[Term]], term: Term, seed: u64) -> Result<Simulation, WorldError> {
    let config = Config {
        servers: u8::try_from(logs.len()).unwrap_or(u8::MAX),
        difficulty: DIFFICULTY,
        rules: Rules::ALL_ON.without_extensions(),
        ..Config::default()
    };
    let errors = config.validate();
    if !errors.is_empty() {
        return Err(WorldError::Config(errors));
    }
    let setup = config.setup(seed);
    let highest = logs.iter().filter_map(|log| log.last().copied()).fold(term, Term::max);
    let images = logs.iter().map(|log| disk_image(highest, &mine(&setup, log)));
    let disks = Disks { servers: config.server_ids().zip(images).collect(), clients: Map::new() };
    Simulation::new(config, seed, disks)
}

/// Mines an empty block for each entry, in that entry's term. Mining is deterministic, so logs with
/// a common prefix get the same blocks.
fn mine(setup: &Setup, log: &[Term]) -> Vec<Block> {
    let mut blocks = Vec::new();
    for term in log {
        let parent = blocks.last().unwrap_or(&setup.genesis);
        let mut miner = Miner::new(Candidate::build(parent, *term, DIFFICULTY, &setup.opening, []));
        let found = miner.attempt(u64::MAX).expect("some nonce meets the low difficulty");
        blocks.push(miner.into_block(found.nonce));
    }
    blocks
}
