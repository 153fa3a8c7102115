//! The five guided steps that explain a double spend under Raft and under Bitcoin's rule. Each step
//! pauses the prepared run
//! [`Example::SHORT_DOUBLE_SPEND`](raftbank_nakamoto::Example::SHORT_DOUBLE_SPEND) at its `stop`,
//! and a test checks that its text is true there.

use raftbank_bank::base::Time;

pub(crate) struct Step {
    /// A few words, for a step that is still to come.
    pub title: &'static str,
    pub text: &'static str,
    pub stop: Time,
}

pub(crate) const STEPS: [Step; 5] = [
    Step {
        title: "A partition",
        text: "A partition cuts S1 and S2 off from the other three servers.",
        stop: Time(940_000),
    },
    Step {
        title: "Two payments",
        text: "Alice spends her 100 twice, paying Bob on the minority side and Carol on the \
               majority side.",
        stop: Time(1_900_000),
    },
    Step {
        title: "Two answers",
        text: "Alice reaches both sides, and retries Bob’s payment on the other. Raft refuses it \
               and pays Carol. Bitcoin’s rule confirms both.",
        stop: Time(4_940_000),
    },
    Step {
        title: "The heal",
        text: "The partition heals. Under Bitcoin’s rule the longer branch wins, and Bob’s payment \
               is reversed.",
        stop: Time(5_102_000),
    },
    Step {
        title: "The trade-off",
        text: "Raft stops the minority, so commits are final. Bitcoin’s rule lets both sides \
               continue, so confirmations are not.",
        stop: Time(5_102_000),
    },
];
