//! Tests for disk-repair cases that need a scenario's exact timing.

use super::{Scenario, play_exactly};

#[test]
fn a_server_that_signed_in_a_term_that_no_other_disk_has_is_not_convicted() {
    let text = "# S2 signs a vote in term 2 that nobody hears, and then loses its disk.
        cluster servers=3 leader=S1 difficulty=2 on=signatures
        run until quiet
        cut S2 -> S1
        cut S2 -> S3
        transfer leadership S2
        run 100ms
        expect S2 term 2 and S1 term 1 and S3 term 1
        crash S2
        edit S2 state removed
        heal
        repair S2
        run 5s
        expect members S1-S2-S3
        crash S1
        nudge S3
        run 5s
        expect a leader and not S2 convicted";
    assert_eq!(play_exactly(&Scenario::parse(text).unwrap()).err(), None);
}
