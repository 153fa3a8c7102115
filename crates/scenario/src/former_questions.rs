//! The questions of the course that were edited after a release, so that old answers keep their
//! marks.
//!
//! An answer is an option's position, beside a fingerprint of the lesson's questions. Any edit
//! changes that fingerprint, and needs a line here. Each option must keep its meaning.

use Edit::{Reworded, Swapped};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Edit {
    /// Each option is where it was.
    Reworded,
    /// The two options of the lesson's only question have changed places.
    Swapped,
}

/// The fingerprints before and after each edit, oldest first.
const EDITS: &[(&str, &str, Edit)] = &[
    ("f0521c0f", "9df1ee23", Reworded), // one_bank_five_servers
    ("ae3778b7", "d523f836", Reworded), // when_is_a_payment_final
    ("81e27950", "efd5c1b5", Swapped),  // why_more_than_half
    ("83350cd4", "e1c8d930", Swapped),  // choosing_the_timeout
    ("b2a25758", "dce0e87e", Reworded), // repairing_a_chain
    ("bee50c35", "f9f3c953", Reworded), // old_blocks_do_not_count
    ("13466bc5", "b2b78607", Swapped),  // a_follower_catches_up
    ("32ed6142", "31f57903", Reworded), // two_leaders_at_once
    ("58e1fd00", "ff9bfbe8", Reworded), // an_even_split
    ("ea9aad0c", "c8c057f3", Swapped),  // a_one_way_link
    ("0fafa7cc", "9e770596", Swapped),  // a_third_gets_lost
    ("4b6348d4", "d3ee118d", Swapped),  // a_slow_disk
    ("32f5fca3", "83c998d3", Reworded), // a_full_disk
    ("1d8c7e2b", "fe40e104", Swapped),  // snapshots
    ("b2a2400f", "85a7952c", Reworded), // what_a_hash_holds_together
    ("54c9f873", "cf25e825", Reworded), // confirmations_and_the_double_spend
    ("f8e4dd43", "322bd5c3", Swapped),  // what_nobody_can_prove
    ("8c770447", "70090e16", Swapped),  // read_confirmation
    ("956c70a2", "67a50409", Swapped),  // check_quorum
    ("f9f3c953", "50a5f862", Reworded), // old_blocks_do_not_count
];

/// Rewrites answers, and the fingerprint of their questions, for today's text of the course.
pub(super) fn update(fingerprint: &mut String, answers: &mut [Option<usize>]) {
    for &(before, after, edit) in EDITS {
        if fingerprint == before {
            after.clone_into(fingerprint);
            if edit == Swapped
                && let [Some(option @ (0 | 1))] = answers
            {
                *option = 1 - *option;
            }
        }
    }
}
