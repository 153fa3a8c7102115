//! Pinned digests of a few swarm runs, of one run under load and chaos and of its comparison with
//! the longest chain, and a pinned signature.
//!
//! The native and the browser test both compare with them. The digests hash event data on the current
//! engine revision, so they change when the engine's behaviour does, but not with its wording.

use raftbank_bank::base::{Endpoint, Hash, Index, ServerId, Term};
use raftbank_bank::sign::{BlockId, Keyring, Signer, Text, Verifier};
use raftbank_nakamoto::{Comparison, Race, RaceSettings, Settings};
use raftbank_scenario::{Scenario, prepare_exactly};
use raftbank_sim::sim::Replay;

/// Swarm seeds, each with the digest of all events of its run.
pub(super) const DIGESTS: [(u64, &str); 4] = [
    (1, "d8c1eceec32fcd3cde455d2c18c75bbf1e02ecbc3fa821725bfaa7a903d03421"),
    (6, "0a4a00b35cf5c0a63484cd7bcdf02339cdd4eafecdf844f68fe59341d3cba2ec"),
    (10, "96bf8a73f660f83ff1e76e761bbe0165ab1086ab77e4accfa9994d1ba8351b03"),
    (37, "4ff1f0e18908c3b3d5ed53188e8ffcbd84876b88f890075cc07874afcf2957ed"),
];

/// A scenario with automatic load and chaos.
const CHAOS: &str = "\
# Load and chaos are part of the run.
cluster servers=5 seed=9
load 20/s
run 4s
chaos hostile
run 20s
load 0.5/s
chaos lossy
run 5s
chaos off
run 5s
check
";

/// The digest of all events of that scenario.
pub(super) const CHAOS_DIGEST: &str =
    "32026ff294036e0ed406a286fcef2b7e0f63fea8e12492dfb23eddffda9de13f";

/// Computes the digest of that scenario on this machine.
pub(super) fn chaos_digest() -> String {
    replay_chaos().seal().expect("the digest was requested").hash.to_string()
}

fn replay_chaos() -> Replay {
    let scenario = Scenario::parse(CHAOS).expect("the scenario parses");
    let run = prepare_exactly(&scenario).expect("the scenario passes").run;
    let mut replay = run.replay_sealing().expect("the replay starts");
    while !replay.advance(1000).expect("the replay is exact") {}
    replay
}

/// The digest of that scenario under the longest-chain rule, and of a race.
pub(super) const LONGEST_CHAIN_DIGEST: &str =
    "39f2412a09404c99950c6ce2a8080c6f2fbc15ac3dcabe10dea79abf3f041a30";

/// Computes that digest on this machine, from every block, answer and attack.
pub(super) fn longest_chain_digest() -> String {
    let comparison = Comparison::of(&replay_chaos().into_simulation(), Settings::default());
    let comparison = comparison.expect("the run is short");
    let record = comparison.other();
    let mut lines = Vec::new();
    for mined in record.blocks(comparison.now()) {
        lines.push(format!("{} {}", mined.at.0, mined.block.hash()));
    }
    for (at, status) in
        record.requests(comparison.now()).iter().flat_map(|request| &request.changes)
    {
        lines.push(format!("{} {:?}", at.0, status.confirmed_height().map(|height| height.0)));
    }
    let mut race = Race::new(RaceSettings::new(0.3, 5).expect("valid settings"), 1);
    for _ in 0..50 {
        race.run_attack();
        lines.push(race.tally().successes().to_string());
    }
    lines.push(race.settings().formula().to_bits().to_string());
    Hash::of(lines.join("\n").as_bytes()).to_string()
}

/// The signature of S1 for a vote, with the keys of seed 1.
pub(super) const SIGNATURE: &str =
    "ZVnym_N11jit5QSKKFIzjogf-i2_-R1KMT1FK_PSXRnNORGLQ1omj11hyMDEmTcJ2Islm_lRwBWFOvBHT_oLBg";

/// Computes that signature on this machine.
pub(super) fn signature() -> String {
    let [s1, s2] = [1, 2].map(|number| ServerId::new(number).expect("a server"));
    let last = BlockId { term: Term(1), height: Index(4), hash: Hash::of(b"a block") };
    let vote = Text::Vote { term: Term(2), candidate: s2, last };
    let owner = Endpoint::Server(s1);
    let genesis = Hash::of(b"genesis");
    let signature = Signer::new(1, owner, genesis).sign(&vote);
    assert!(Verifier::new(Keyring::new(1), genesis).verify(owner, &vote, &signature));
    signature.to_string()
}
