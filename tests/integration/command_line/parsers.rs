//! Property test: no parser panics on a mutation of a valid input.

#[path = "../../../fuzz/targets.rs"]
mod targets;

use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::RngSeed;
use test_effort::effort;

fn sample(parser: &str) -> &'static str {
    match parser {
        "scenario" => include_str!("../../../crates/scenario/src/library/tour.txt"),
        "line" => "link S1 -> S2 delay=200ms-500ms loss=10%",
        "run" => include_str!("../../released/bef1916/faults.run.json"),
        "link" => include_str!("../../released/fa2ac1b/faults.link"),
        "receipt" => include_str!("../../released/fa2ac1b/receipt.json"),
        "disk" => include_str!("../../released/bef1916/localStorage.json"),
        "log" => include_str!("../../data/logs/log-matching.log"),
        other => panic!("there is no sample for {other}"),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: effort(32, 256), ..ProptestConfig::default() })]

    #[test]
    fn every_parser_survives_mutations(
        at in any::<Index>(),
        removed in 0..4_usize,
        inserted in "[0-9]{1,20}|[ -~“”‘’é\r\n]{0,3}",
    ) {
        for (name, target) in targets::ALL {
            let mut bytes = sample(name).as_bytes().to_vec();
            let at = at.index(bytes.len() - removed);
            bytes.splice(at..at + removed, inserted.bytes());
            target(&bytes);
        }
    }
}
