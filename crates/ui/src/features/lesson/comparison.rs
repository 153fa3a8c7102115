//! The offers at the end of some lessons: their run in Compare, or the race. Each lesson's seed is
//! chosen so that the announced outcome happens there.
//!
//! Compare replays a run under Bitcoin's longest-chain rule, or without consensus. The race pits an
//! attacker against the longest chain.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use crate::model::command::{Command, CompareCommand};
use crate::model::sidebar::{ButtonStyle, FooterButton, Offer};
use raftbank_nakamoto::{Protocol, Settings};
use raftbank_scenario::library::Entry;

/// The comparison at the end of one lesson.
struct Ending {
    lesson: &'static str,
    /// The protocol to replay the run under, or `None` for the race.
    protocol: Option<Protocol>,
    /// The outcome that the student should watch for.
    outcome: &'static str,
}

const ENDINGS: [Ending; 3] = [
    Ending {
        lesson: "why_a_bank_needs_consensus",
        protocol: Some(Protocol::NoConsensus),
        outcome: "Without consensus, Bob and Carol are both paid, and the servers disagree for \
                  good (Bitcoin paper, §2).",
    },
    Ending {
        lesson: "confirmations_and_the_double_spend",
        protocol: None,
        outcome: "Try other shares and confirmations, and count a thousand attacks.",
    },
    Ending {
        lesson: "what_the_work_is_for",
        protocol: Some(Protocol::LongestChain),
        outcome: "Under Bitcoin’s rule (§4 of its paper), S1 and S2 are lucky in this run. They \
                  mine more blocks than the other three, and their branch wins.",
    },
];

/// Returns the offer on a lesson's last page, if it has one.
pub(super) fn offer(lesson: &Entry) -> Option<Offer> {
    let ending = ENDINGS.iter().find(|ending| ending.lesson == lesson.name)?;
    let replay = |protocol| {
        let default = Settings::default();
        let settings = Settings::new(protocol, default.interval(), default.confirmations()).ok()?;
        Some(Command::Compare(CompareCommand::Replay(settings)))
    };
    let (name, command) = match ending.protocol {
        None => ("Open the race", Command::Race(None)),
        Some(protocol @ Protocol::NoConsensus) => ("Replay without consensus", replay(protocol)?),
        Some(protocol) => ("Replay under Bitcoin’s rule", replay(protocol)?),
    };
    let buttons = vec![FooterButton::new(name, ButtonStyle::Main, command)];
    Some(Offer { text: ending.outcome, buttons })
}
