//! Digests of runs of the swarm, by seed, and of a run under load and chaos. They change only when
//! the engine's behaviour does, or the words in which its events are told.

use raftbank::base::{Endpoint, Hash, Index, ServerId, Term};
use raftbank::scenario::{Scenario, prepare_exactly};
use raftbank::sign::{BlockId, Keyring, Signer, Text, Verifier};

/// Seed, and the digest of all events of its run.
pub const DIGESTS: [(u64, &str); 4] = [
    (1, "105fd5d3f150c42a9c724ace71c2b90041a2f5db3c903c22bd3f4afc4086b7bd"),
    (6, "b95750290de9fd21b823065d5b1fce685eada30db5f06eedc7c4cce14fb233da"),
    (10, "089fbf8afbbc5564019bed850645c5f0d83506c2b86cd4c8cdae9a62da95c239"),
    (37, "caf6b18465dfee909458aa1a0dd0740022fbba40bcd27db00a1108459fc2c3ff"),
];

/// A run in which clients ask and faults come and go by themselves.
const RESTLESS: &str = "\
# What is switched on is part of the run.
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

/// The digest of all its events.
pub const RESTLESS_DIGEST: &str =
    "ec3475c6938832a972ea8ad2f98cac9b44f12225789ace0238dcfe95d0163e23";

/// The same, computed here.
pub fn restless() -> String {
    let scenario = Scenario::parse(RESTLESS).expect("it can be read");
    let run = prepare_exactly(&scenario).expect("it goes well").run;
    let mut replay = run.replay_sealing().expect("it can begin");
    while !replay.advance(1000).expect("it repeats itself") {}
    replay.seal().expect("it was asked for").hash.to_string()
}

/// The signature of S1 for a vote, with the keys of seed 1.
pub const SIGNATURE: &str =
    "ZVnym_N11jit5QSKKFIzjogf-i2_-R1KMT1FK_PSXRnNORGLQ1omj11hyMDEmTcJ2Islm_lRwBWFOvBHT_oLBg";

/// The same, computed here.
pub fn signature() -> String {
    let [s1, s2] = [1, 2].map(|number| ServerId::new(number).expect("a server"));
    let last = BlockId { term: Term(1), height: Index(4), hash: Hash::of(b"a block") };
    let vote = Text::Vote { term: Term(2), candidate: s2, last };
    let owner = Endpoint::Server(s1);
    let genesis = Hash::of(b"genesis");
    let signature = Signer::new(1, owner, genesis).sign(&vote);
    assert!(Verifier::new(Keyring::new(1), genesis).verify(owner, &vote, &signature));
    signature.to_string()
}
