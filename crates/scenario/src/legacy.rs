//! The former titles and first lines (*claims*) of lessons, by which old links and files still find
//! their lesson.

/// Lesson titles of release 0.2.0 that have changed, each with the lesson's name.
const FORMER_TITLES: &[(&str, &str)] = &[
    ("When is a payment final?", "when_is_a_payment_final"),
    ("Why the timers are random", "why_the_timers_are_random"),
    ("What the work is for", "what_the_work_is_for"),
    ("Save before you say so", "persistent_log"),
    ("A third gets lost", "a_third_gets_lost"),
];

/// First lines of the challenges of release 0.2.0 that have changed, each with the challenge's name.
const FORMER_CLAIMS: &[(&str, &str)] = &[
    (
        "A leader steps down when it sees a higher term or, with check-quorum, hears no majority.",
        "unseat_the_leader",
    ),
    ("A block that is not final can be dropped again.", "take_a_block_back"),
    ("Two cables connect three servers, and three of five are a majority.", "two_cables"),
    (
        "A majority of four servers is three, so the right four cuts leave the bank without a leader.",
        "stop_the_bank",
    ),
    (
        "When the leader is gone, the server whose timer runs out first can win the election.",
        "make_s3_the_leader",
    ),
    (
        "A leader that does not ask whether it still leads can tell a balance that is out of date.",
        "get_an_old_balance",
    ),
];

/// Returns the name of the lesson that was released under this title, if its title has changed.
pub(crate) fn lesson_with_former_title(title: &str) -> Option<&'static str> {
    FORMER_TITLES.iter().find(|(former, _)| *former == title).map(|(_, name)| *name)
}

/// Returns the name of the challenge that was released with this claim, if its claim has changed.
pub(crate) fn challenge_with_former_claim(claim: &str) -> Option<&'static str> {
    FORMER_CLAIMS.iter().find(|(former, _)| *former == claim).map(|(_, name)| *name)
}
