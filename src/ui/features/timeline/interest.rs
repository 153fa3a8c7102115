//! Automatic speed: slow while something happens, fast while the cluster is idle.
//!
//! The chosen speed is the slow one. While only heartbeats are in flight, playback accelerates to
//! at most [`SPEED_UP_MAX`] times that, and never beyond real time. It speeds up gradually but
//! slows down at once, because an activity may last only a few milliseconds.

use crate::server::PacketKind;
use crate::sim::World;

pub const QUICKER: f64 = 10.0;

/// Real-time speed, in virtual microseconds per real millisecond.
const REAL: f64 = 1000.0;

/// The time constant of the exponential speed-up, in real milliseconds.
const GATHERS_MS: f64 = 250.0;

/// An activity that is worth watching slowly. If there are several, the first variant wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Interest {
    Vote,
    Mining,
    /// A block or its acknowledgement is in flight.
    Block,
    /// A client's request or its reply is in flight.
    Client,
}

impl Interest {
    pub fn of(world: &World) -> Option<Self> {
        let mines = world.nodes().filter_map(|(_, node)| node.server()?.mining()).next();
        let mines = mines.map(|_| Self::Mining);
        // Heartbeats are acknowledged too, so replies count only while a block is uncommitted.
        let spreads = world.leaders().any(|it| it.raft().commit() < it.raft().last_index());
        let kinds = world.in_flight().map(|(_, flight)| flight.packet.kind());
        kinds.filter_map(|kind| Self::of_kind(kind, spreads)).chain(mines).min()
    }

    fn of_kind(kind: PacketKind, spreads: bool) -> Option<Self> {
        match kind {
            PacketKind::VoteRequest
            | PacketKind::VoteReply
            | PacketKind::PreVoteRequest
            | PacketKind::PreVoteReply
            | PacketKind::TimeoutNow => Some(Self::Vote),
            PacketKind::Append | PacketKind::Snapshot | PacketKind::SnapshotReply => {
                Some(Self::Block)
            }
            PacketKind::AppendReply => spreads.then_some(Self::Block),
            PacketKind::Heartbeat => None,
            PacketKind::Request
            | PacketKind::Relay
            | PacketKind::ReadIndex
            | PacketKind::ReadIndexReply
            | PacketKind::Reply => Some(Self::Client),
        }
    }

    fn words(self) -> &'static str {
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
pub struct Pace(f64);

impl Default for Pace {
    fn default() -> Self {
        Self(1.0)
    }
}

impl Pace {
    pub fn factor(self) -> f64 {
        self.0
    }

    /// Returns the speed-up after `ms` of real time. `chosen` is in virtual microseconds per real
    /// millisecond.
    pub fn after(self, ms: f64, chosen: f64, interest: Option<Interest>) -> Self {
        match interest {
            Some(_) => Self::default(),
            None => {
                let most = QUICKER.min(REAL / chosen).max(1.0);
                Self((self.0 * (1.0 + ms / GATHERS_MS)).min(most))
            }
        }
    }
}

/// Describes the current speed and its reason: `1/50 · votes`, `1/5 · idle`.
pub fn words(chosen: f64, pace: Pace, interest: Option<Interest>) -> String {
    let why = interest.map_or("idle", Interest::words);
    let speed = chosen * pace.0;
    match speed {
        0.0..REAL => format!("1/{} · {why}", (REAL / speed).round() as u64),
        _ => format!("{}× · {why}", (speed / REAL).round() as u64),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::sim::Simulation;
    use crate::ui::testing::{act, at, fresh};

    #[test]
    fn time_slows_down_at_once_and_gathers_speed_gently() {
        let mut pace = Pace::default();
        let mut before = pace.factor();
        for _ in 0..200 {
            pace = pace.after(16.0, 20.0, None);
            assert!(pace.factor() >= before && pace.factor() < before * 1.1, "gently");
            before = pace.factor();
        }
        assert_eq!(pace.factor(), QUICKER);
        assert_eq!(pace.after(16.0, 20.0, Some(Interest::Vote)), Pace::default());
        let never_beyond =
            |chosen: f64| (0..200).fold(Pace::default(), |it, _| it.after(16.0, chosen, None));
        assert_eq!(never_beyond(500.0).factor(), 2.0);
        assert_eq!(never_beyond(100_000.0).factor(), 1.0, "what is quicker is left alone");
    }

    #[test]
    fn the_speed_is_told_with_its_reason() {
        assert_eq!(words(20.0, Pace::default(), Some(Interest::Vote)), "1/50 · votes");
        assert_eq!(words(20.0, Pace(10.0), None), "1/5 · idle");
        assert_eq!(words(500.0, Pace(2.0), None), "1× · idle");
    }

    /// The run has an election, its opening block, an idle period and a transfer.
    #[test]
    fn what_crosses_is_of_interest_and_heartbeats_are_not() {
        let mut simulation = fresh(3);
        let mut told: Vec<Option<Interest>> = Vec::new();
        let mut watch = |simulation: &mut Simulation, until: u64| {
            while simulation.step_by(at(until)) {
                let now = Interest::of(simulation.world());
                if told.last() != Some(&now) {
                    told.push(now);
                }
            }
        };
        assert_eq!(Interest::of(simulation.world()), None, "all wait for the first timer");
        watch(&mut simulation, 2_000);
        act(&mut simulation, "Alice: transfer Bob 4");
        watch(&mut simulation, 3_000);
        use Interest::{Block, Client, Mining, Vote};
        assert_eq!(told.last(), Some(&None), "and all is quiet at the end");
        for one in [Vote, Mining, Block, Client] {
            assert!(told.contains(&Some(one)), "{one:?} in {told:?}");
        }
        let rests = told.iter().filter(|it| it.is_none()).count();
        assert!(rests >= 2, "between them there is rest: {told:?}");
    }
}
