//! The comparisons that some lessons end with.
//!
//! A lesson is a Raft scenario, and cannot show another protocol. So its last page offers the same
//! run in Compare. Each lesson's seed is chosen so that the announced outcome happens there.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::features::sidebar::{ButtonStyle, FooterButton, Offer};
use crate::model::command::{Command, CompareCommand};
use crate::nakamoto::{Protocol, Settings};
use crate::scenario::library::Entry;

/// The comparison at the end of one lesson.
struct Ending {
    lesson: &'static str,
    protocol: Protocol,
    /// The outcome that the student should watch for.
    outcome: &'static str,
    offers_race: bool,
}

const ENDINGS: [Ending; 4] = [
    Ending {
        lesson: "why_a_bank_needs_consensus",
        protocol: Protocol::NoConsensus,
        outcome: "Without consensus, Bob and Carol are both paid, and the servers disagree for \
                  good (Bitcoin paper, §2).",
        offers_race: false,
    },
    Ending {
        lesson: "forks_and_the_longest_chain",
        protocol: Protocol::LongestChain,
        outcome: "Under Bitcoin’s rule (§5 of its paper), S1 and S2 switch to the longer branch, \
                  and Alice’s payment is mined again.",
        offers_race: false,
    },
    Ending {
        lesson: "confirmations_and_the_double_spend",
        protocol: Protocol::LongestChain,
        outcome: "Under Bitcoin’s rule, Bob’s payment is confirmed and then reversed. The race \
                  shows a deliberate attack (Bitcoin paper, §11).",
        offers_race: true,
    },
    Ending {
        lesson: "what_the_work_is_for",
        protocol: Protocol::LongestChain,
        outcome: "Under Bitcoin’s rule (§4 of its paper), S1 and S2 are lucky in this run. They \
                  mine more blocks than the other three, and their branch wins.",
        offers_race: false,
    },
];

/// Returns the offer on a lesson's last page, if it has one.
pub(super) fn offer(lesson: &Entry) -> Option<Offer> {
    let ending = ENDINGS.iter().find(|it| it.lesson == lesson.name)?;
    let default = Settings::default();
    let settings =
        Settings::new(ending.protocol, default.interval(), default.confirmations()).ok()?;
    let name = match ending.protocol {
        Protocol::NoConsensus => "Replay without consensus",
        _ => "Replay under Bitcoin’s rule",
    };
    let replay = Command::Compare(CompareCommand::Replay(settings));
    let mut buttons = vec![FooterButton::new(name, ButtonStyle::Main, replay)];
    if ending.offers_race {
        buttons.push(FooterButton::new("The race", ButtonStyle::Button, Command::Race(None)));
    }
    Some(Offer { text: ending.outcome, buttons })
}
