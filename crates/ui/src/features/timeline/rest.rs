//! Decides when a bank is calm, so that the page may stop drawing it.
//!
//! A bank is calm while it has no load of automatic payments, no random faults and nothing
//! [`Awaited`], such as a reply or an election. Some waits never end, such as a payment's without a
//! majority. So a wait stops counting once several timeouts have passed without any change of a log
//! or a commit index.

use super::auto_speed::progress;
use crate::model::standing::Awaited;
use raftbank_bank::base::{Span, Time};
use raftbank_sim::sim::{Chaos, World};

/// The real time without input after which a calm bank rests.
const REST_MS: f64 = 60_000.0;

/// The real time for which a bank must be calm before the last action counts as finished. It lets
/// the messages that an action has caused arrive.
const RESULT_MS: f64 = 1_500.0;

/// The number of election and client timeouts without progress after which a wait is given up.
const TIMEOUTS_MAX: u64 = 5;

/// The same for a request, whose client backs off while it tries one server after another.
const REQUEST_TIMEOUTS_MAX: u64 = 20;

/// The same while no server can be elected. It leaves time for a leader to step down.
const HOPELESS_TIMEOUTS_MAX: u64 = 2;

/// The time for which the visitor and the bank have done nothing, in real milliseconds of playback.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rest {
    untouched_ms: f64,
    calm_ms: f64,
    /// The number of actions, and the value of [`progress`], when they were last seen.
    seen: (usize, u64),
    /// The virtual time since which the present wait has achieved nothing.
    stalled_since: Time,
}

impl Rest {
    /// Records an input.
    pub(crate) fn touch(&mut self) {
        self.untouched_ms = 0.0;
    }

    /// Accounts for a frame of playback.
    pub(crate) fn pass(&mut self, ms: f64) {
        self.untouched_ms += ms;
        self.calm_ms += ms;
    }

    /// Ends the calm if something is going on. `is_needed` says that the page needs time to pass for
    /// a reason that the world does not show.
    pub(crate) fn observe(&mut self, world: &World, is_needed: bool) {
        let seen = (world.actions().len(), progress(world));
        let has_changed = std::mem::replace(&mut self.seen, seen) != seen;
        let is_driven = is_needed || world.load().is_on() || world.chaos() != Chaos::Off;
        let is_active = has_changed || is_driven || is_mining(world);
        let awaited = if is_active { None } else { Awaited::of(world) };
        if awaited.is_none() {
            self.stalled_since = world.now();
        }
        let stalled = world.now().since(self.stalled_since);
        if is_active || awaited.is_some_and(|awaited| stalled < patience(world, awaited)) {
            self.calm_ms = 0.0;
        }
    }

    /// Whether the last action has had all its effects.
    pub(crate) fn has_result(&self) -> bool {
        self.calm_ms >= RESULT_MS
    }

    /// Whether both the visitor and the bank have done nothing for [`REST_MS`].
    pub(crate) fn is_resting(&self) -> bool {
        self.untouched_ms.min(self.calm_ms) >= REST_MS
    }
}

/// Whether a block is being mined. That changes no log until it succeeds, however long it takes.
fn is_mining(world: &World) -> bool {
    let mut running = world.nodes().filter(|(_, node)| !node.is_paused());
    running.any(|(_, node)| node.server().is_some_and(|server| server.mining().is_some()))
}

/// Returns the virtual time for which a wait may achieve nothing.
fn patience(world: &World, awaited: Awaited) -> Span {
    let config = world.config();
    let timeouts = if world.view().connected_voters().is_empty() {
        HOPELESS_TIMEOUTS_MAX
    } else if awaited.is_request() {
        REQUEST_TIMEOUTS_MAX
    } else {
        TIMEOUTS_MAX
    };
    (config.election_timeout_max + config.client_timeout).times(timeouts)
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::model::standing::{Needs, leader_id};
    use crate::testing::{act, fresh, run_ms};
    use raftbank_sim::sim::Simulation;

    const FRAME_MS: f64 = 100.0;

    /// The number of frames after which a test stops waiting.
    const FRAMES_MAX: u32 = 2_000;

    const PAY: &str = "Alice: transfer Bob 10";

    /// A bank of three servers that plays at a tenth of real time.
    struct Visit {
        simulation: Simulation,
        rest: Rest,
        is_needed: bool,
    }

    impl Visit {
        fn settled() -> Self {
            let mut simulation = fresh(3);
            run_ms(&mut simulation, 5_000);
            Self { simulation, rest: Rest::default(), is_needed: false }
        }

        /// Plays until the condition holds, and returns the real seconds.
        fn until(&mut self, condition: fn(&Rest) -> bool) -> Option<f64> {
            for frame in 0..FRAMES_MAX {
                self.rest.observe(self.simulation.world(), self.is_needed);
                if condition(&self.rest) {
                    return Some(f64::from(frame) * FRAME_MS / 1000.0);
                }
                run_ms(&mut self.simulation, 10);
                self.rest.pass(FRAME_MS);
            }
            None
        }

        fn unanswered(&self) -> usize {
            self.simulation.world().clients().map(|client| client.unanswered()).sum()
        }

        fn crash_leader(&mut self) {
            let leader =
                leader_id(self.simulation.world(), Needs::Role).expect("there is a leader");
            act(&mut self.simulation, &format!("crash {leader}"));
        }
    }

    #[test]
    fn a_calm_bank_rests_a_minute_after_the_last_input() {
        let mut visit = Visit::settled();
        assert_eq!(visit.until(Rest::is_resting), Some(60.0));
        visit.rest.touch();
        assert!(!visit.rest.is_resting());
        assert!(visit.rest.has_result(), "an input alone starts no motion where it is reduced");
        assert_eq!(visit.until(Rest::is_resting), Some(60.0));
    }

    #[test]
    fn load_random_faults_and_the_page_keep_a_bank_awake() {
        for action in ["load 1/s", "chaos calm"] {
            let mut visit = Visit::settled();
            act(&mut visit.simulation, action);
            assert_eq!(visit.until(Rest::has_result), None, "{action}");
        }
        assert_eq!(Visit { is_needed: true, ..Visit::settled() }.until(Rest::has_result), None);
    }

    #[test]
    fn a_payment_has_its_result_only_after_its_reply() {
        let mut visit = Visit::settled();
        assert_eq!(visit.until(Rest::has_result), Some(1.5));
        visit.crash_leader();
        act(&mut visit.simulation, PAY);
        assert!(visit.until(Rest::has_result).is_some());
        assert_eq!(visit.unanswered(), 0);
    }

    #[test]
    fn a_payment_without_a_majority_is_not_awaited_for_ever() {
        let mut visit = Visit::settled();
        act(&mut visit.simulation, "crash S1");
        act(&mut visit.simulation, "crash S2");
        act(&mut visit.simulation, PAY);
        assert!(visit.until(Rest::has_result).is_some());
        assert_eq!(visit.unanswered(), 1);

        act(&mut visit.simulation, "restart S1");
        assert!(visit.until(Rest::has_result).is_some());
        assert_eq!(visit.unanswered(), 0, "the wait goes on once a majority is back");
    }
}
