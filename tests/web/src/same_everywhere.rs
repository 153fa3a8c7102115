//! Determinism in the browser: runs must give the same pinned digests as they do natively, in
//! `tests/integration/same_everywhere.rs`.

#[path = "../../data/golden/digests.rs"]
mod digests;

use raftbank_sim::sim::swarm;
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn runs_have_their_pinned_digests() {
    for (seed, expected) in digests::DIGESTS {
        let report = swarm::run(seed).unwrap_or_else(|failure| panic!("{seed}: {}", failure.wrong));
        assert_eq!(
            report.digest.expect("the digest was requested").to_string(),
            expected,
            "seed {seed}"
        );
    }
    assert_eq!(digests::chaos_digest(), digests::CHAOS_DIGEST);
}

#[wasm_bindgen_test]
fn the_longest_chain_has_its_pinned_digest() {
    assert_eq!(digests::longest_chain_digest(), digests::LONGEST_CHAIN_DIGEST);
}

#[wasm_bindgen_test]
fn a_seed_gives_its_pinned_signature() {
    assert_eq!(digests::signature(), digests::SIGNATURE);
}
