//! Automatic speed: slow while something happens, fast while the cluster is idle.
//!
//! The chosen speed is the slow one. While only heartbeats are in flight, playback accelerates to
//! at most [`SPEED_UP_MAX`] times that, and never beyond real time. It speeds up gradually but
//! slows down at once, because an activity may last only a few milliseconds.

use crate::server::PacketKind;
use crate::sim::World;

pub const SPEED_UP_MAX: f64 = 10.0;

/// Real-time speed, in virtual microseconds per real millisecond.
const REAL_TIME: f64 = 1000.0;

/// The time constant of the exponential speed-up, in real milliseconds.
const TIME_CONSTANT_MS: f64 = 250.0;

/// An activity that is worth watching slowly. If there are several, the first variant wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Activity {
    Vote,
    Mining,
    /// A block or its acknowledgement is in flight.
    Block,
    /// A client's request or its reply is in flight.
    Client,
}

impl Activity {
    pub fn of(world: &World) -> Option<Self> {
        let mining = world.nodes().filter_map(|(_, node)| node.server()?.mining()).next();
        let mining = mining.map(|_| Self::Mining);
        // Heartbeats are acknowledged too, so replies count only while a block is uncommitted.
        let is_replicating = world.leaders().any(|it| it.raft().commit() < it.raft().last_index());
        let kinds = world.in_flight().map(|(_, flight)| flight.packet.kind());
        kinds.filter_map(|kind| Self::of_kind(kind, is_replicating)).chain(mining).min()
    }

    fn of_kind(kind: PacketKind, is_replicating: bool) -> Option<Self> {
        match kind {
            PacketKind::VoteRequest
            | PacketKind::VoteReply
            | PacketKind::PreVoteRequest
            | PacketKind::PreVoteReply
            | PacketKind::TimeoutNow => Some(Self::Vote),
            PacketKind::Append | PacketKind::Snapshot | PacketKind::SnapshotReply => {
                Some(Self::Block)
            }
            PacketKind::AppendReply => is_replicating.then_some(Self::Block),
            PacketKind::Heartbeat => None,
            PacketKind::Request
            | PacketKind::Relay
            | PacketKind::ReadIndex
            | PacketKind::ReadIndexReply
            | PacketKind::Reply => Some(Self::Client),
        }
    }

    fn label(self) -> &'static str {
        match self {
            Self::Vote => "votes",
            Self::Mining => "mining",
            Self::Block => "replication",
            Self::Client => "client request",
        }
    }
}

/// The factor by which playback currently exceeds the chosen speed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SpeedUp(f64);

impl Default for SpeedUp {
    fn default() -> Self {
        Self(1.0)
    }
}

impl SpeedUp {
    pub fn factor(self) -> f64 {
        self.0
    }

    /// Returns the speed-up after `ms` of real time. `chosen` is in virtual microseconds per real
    /// millisecond.
    pub fn after(self, ms: f64, chosen: f64, activity: Option<Activity>) -> Self {
        match activity {
            Some(_) => Self::default(),
            None => {
                let most = SPEED_UP_MAX.min(REAL_TIME / chosen).max(1.0);
                Self((self.0 * (1.0 + ms / TIME_CONSTANT_MS)).min(most))
            }
        }
    }
}

/// Describes the current speed and its reason: `1/50 · votes`, `1/5 · idle`.
pub fn speed_label(chosen: f64, speed_up: SpeedUp, activity: Option<Activity>) -> String {
    let reason = activity.map_or("idle", Activity::label);
    let speed = chosen * speed_up.0;
    match speed {
        0.0..REAL_TIME => format!("1/{} · {reason}", (REAL_TIME / speed).round() as u64),
        _ => format!("{}× · {reason}", (speed / REAL_TIME).round() as u64),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::sim::Simulation;
    use crate::ui::testing::{act, at, fresh};

    #[test]
    fn playback_speeds_up_gradually_and_slows_down_at_once() {
        let mut speed_up = SpeedUp::default();
        let mut before = speed_up.factor();
        for _ in 0..200 {
            speed_up = speed_up.after(16.0, 20.0, None);
            assert!(speed_up.factor() >= before && speed_up.factor() < before * 1.1, "gently");
            before = speed_up.factor();
        }
        assert_eq!(speed_up.factor(), SPEED_UP_MAX);
        assert_eq!(speed_up.after(16.0, 20.0, Some(Activity::Vote)), SpeedUp::default());
        let top_speed_up =
            |chosen: f64| (0..200).fold(SpeedUp::default(), |it, _| it.after(16.0, chosen, None));
        assert_eq!(top_speed_up(500.0).factor(), 2.0);
        assert_eq!(top_speed_up(100_000.0).factor(), 1.0, "speeds above real time are not raised");
    }

    #[test]
    fn the_label_gives_the_speed_and_its_reason() {
        assert_eq!(speed_label(20.0, SpeedUp::default(), Some(Activity::Vote)), "1/50 · votes");
        assert_eq!(speed_label(20.0, SpeedUp(10.0), None), "1/5 · idle");
        assert_eq!(speed_label(500.0, SpeedUp(2.0), None), "1× · idle");
    }

    /// The run has an election, its opening block, an idle period and a transfer.
    #[test]
    fn every_message_but_a_heartbeat_counts_as_activity() {
        let mut simulation = fresh(3);
        let mut seen: Vec<Option<Activity>> = Vec::new();
        let mut run_to = |simulation: &mut Simulation, until: u64| {
            while simulation.step_by(at(until)) {
                let now = Activity::of(simulation.world());
                if seen.last() != Some(&now) {
                    seen.push(now);
                }
            }
        };
        assert_eq!(Activity::of(simulation.world()), None, "all wait for the first timer");
        run_to(&mut simulation, 2_000);
        act(&mut simulation, "Alice: transfer Bob 4");
        run_to(&mut simulation, 3_000);
        use Activity::{Block, Client, Mining, Vote};
        assert_eq!(seen.last(), Some(&None), "and all is quiet at the end");
        for one in [Vote, Mining, Block, Client] {
            assert!(seen.contains(&Some(one)), "{one:?} in {seen:?}");
        }
        let idle_periods = seen.iter().filter(|it| it.is_none()).count();
        assert!(idle_periods >= 2, "there are idle periods between them: {seen:?}");
    }
}
