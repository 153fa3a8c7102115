//! Tells the lessons about Raft alone from those about the bank and its blockchain.
//!
//! A lesson about Raft alone hides the blockchain strip, and shows each block's term in the
//! diagram.

use raftbank_scenario::library::{Chapter, Entry};

/// The lessons and challenges about Raft alone that are outside the chapter on elections. They are
/// about elections, terms, log matching or membership, and some compare the terms of blocks.
const ABOUT_RAFT: [&str; 33] = [
    "repairing_a_chain",
    "logs_that_differ",
    "old_blocks_do_not_count",
    "late_messages",
    "a_one_way_link",
    "what_a_server_saves",
    "changing_the_members",
    "one_server_at_a_time",
    "election_restriction",
    "commit_current_term",
    "append_consistency",
    "persistent_vote",
    "step_down",
    "term_increase",
    "joint_consensus",
    "pre_vote",
    "check_quorum",
    "opening_block",
    "unseat_the_leader",
    "two_leaders",
    "stop_the_bank",
    "two_cables",
    "wake_the_bank",
    "make_s3_the_leader",
    "one_term_two_leaders",
    "make_a_payment_vanish",
    // The archive.
    "first_election",
    "split_vote",
    "returning_server_disrupts_nobody",
    "figure_7",
    "figure_8",
    "depose_the_leader",
    "elect_the_third",
];

pub(super) fn is_about_raft(lesson: &Entry) -> bool {
    lesson.chapter == Chapter::Elections || ABOUT_RAFT.contains(&lesson.name)
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use raftbank_scenario::library::{self, LIBRARY, LOSE_MONEY, TOUR};

    #[test]
    fn every_listed_name_is_a_lesson() {
        for name in ABOUT_RAFT {
            assert_eq!(library::find(name).map(|lesson| lesson.name), Some(name));
        }
    }

    #[test]
    fn a_lesson_that_compares_the_terms_of_blocks_shows_them() {
        for lesson in LIBRARY {
            let text = lesson.text();
            let compares = ["says t1", "last term", "older term", "its own term", "prevLogTerm"];
            let needs_terms = compares.iter().any(|words| text.contains(words));
            assert!(!needs_terms || is_about_raft(lesson), "{}", lesson.name);
        }
    }

    #[test]
    fn lessons_on_the_blockchain_show_it() {
        let named = [TOUR, LOSE_MONEY, "a_payments_journey"].map(library::find);
        for lesson in Chapter::Chain.lessons().chain(named.into_iter().map(Option::unwrap)) {
            assert!(!is_about_raft(lesson), "{}", lesson.name);
        }
    }
}
