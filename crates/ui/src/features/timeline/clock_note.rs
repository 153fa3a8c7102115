//! The note with which the timeline explains a still clock.

use crate::model::standing::Awaited;

/// The reason to point out that the clock stands still.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClockNote {
    /// The clock is paused or held, and something cannot finish.
    Waits(Awaited),
    /// The clock is paused because the visitor's browser asks for reduced motion.
    ReducedMotion,
    /// The bank has been calm, and the visitor inactive, for a while.
    Resting,
}

impl ClockNote {
    pub(crate) fn text(self) -> &'static str {
        match self {
            Self::Waits(Awaited::Payment) => "A payment waits for Play.",
            Self::Waits(Awaited::BalanceCheck) => "A request waits for Play.",
            Self::Waits(Awaited::Repair) => "The repair waits for Play.",
            Self::Waits(Awaited::Election) => "The election waits for Play.",
            Self::Waits(Awaited::Block) => "A block waits for Play.",
            Self::ReducedMotion => "Paused for reduced motion.",
            Self::Resting => "Resting until you return.",
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::model::standing::{Needs, leader_id};
    use crate::testing::{act, fresh, run_ms};
    use raftbank_bank::base::ServerId;
    use raftbank_sim::sim::Simulation;

    /// Returns the note of a clock that is paused right after an action.
    fn note_after(simulation: &mut Simulation, action: &str) -> Option<&'static str> {
        act(simulation, action);
        Awaited::of(simulation.world()).map(|awaited| ClockNote::Waits(awaited).text())
    }

    /// Lets time pass, and returns the leader of a cluster that has nothing left to do.
    #[track_caller]
    fn settle(simulation: &mut Simulation) -> ServerId {
        run_ms(simulation, 5_000);
        assert_eq!(Awaited::of(simulation.world()), None);
        leader_id(simulation.world(), Needs::Role).expect("a majority is up")
    }

    #[test]
    fn each_action_names_what_it_waits_for() {
        let mut simulation = fresh(5);
        assert_eq!(Awaited::of(simulation.world()), Some(Awaited::Election));
        let leader = settle(&mut simulation);
        for (action, note) in [
            ("Alice: balance".to_owned(), "A request waits for Play."),
            (format!("crash {leader}"), "The election waits for Play."),
            ("Alice: transfer Bob 10".to_owned(), "A payment waits for Play."),
            (format!("restart {leader}"), "A block waits for Play."),
        ] {
            assert_eq!(note_after(&mut simulation, &action), Some(note), "{action}");
            settle(&mut simulation);
        }
    }

    #[test]
    fn a_leader_that_is_cut_off_is_awaited_until_it_has_stepped_down() {
        let mut simulation = fresh(5);
        let old = settle(&mut simulation);
        act(&mut simulation, &format!("isolate {old}"));
        while simulation.world().leaders().any(|leader| leader.id() == old) {
            assert_eq!(Awaited::of(simulation.world()), Some(Awaited::Election));
            run_ms(&mut simulation, 10);
        }
        assert_ne!(settle(&mut simulation), old);
    }

    #[test]
    fn play_is_not_offered_where_time_changes_nothing() {
        let mut simulation = fresh(3);
        let leader = settle(&mut simulation);
        let follower = ServerId::first(3).find(|id| *id != leader).expect("one of two");
        assert_eq!(note_after(&mut simulation, &format!("crash {follower}")), None);
        assert_eq!(note_after(&mut simulation, &format!("crash {leader}")), None, "no majority");
    }

    #[test]
    fn every_note_fits_under_the_clock() {
        const CHARACTERS_MAX: usize = 28;
        let awaited = [
            Awaited::Payment,
            Awaited::BalanceCheck,
            Awaited::Repair,
            Awaited::Election,
            Awaited::Block,
        ];
        let others = [ClockNote::ReducedMotion, ClockNote::Resting];
        for note in awaited.map(ClockNote::Waits).into_iter().chain(others) {
            assert!(note.text().chars().count() <= CHARACTERS_MAX, "{}", note.text());
        }
    }
}
