//! One run, under Raft and under another protocol.
//!
//! A [`Comparison`] has two *sides*. The Raft side replays the run, and notes each request and
//! fault with its time. The other side is a network of longest-chain nodes that follows behind, and
//! gets the same inputs at the same times. Each side writes a [`Record`].

use crate::check::Violation;
use crate::mining::HashRate;
use crate::network::Network;
use crate::raft::{Input, RaftSide};
use crate::record::Record;
use crate::settings::{NodeConfig, Protocol, Settings};
use raftbank_bank::base::{ServerId, Span, Time};
use raftbank_sim::action::Action;
use raftbank_sim::sim::Simulation;
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The run's difficulty is clamped to these bits. With fewer, miners would move in lockstep. With
/// more, a long run would take minutes to compute, and behave no differently.
const DIFFICULTIES: RangeInclusive<u8> = 8..=12;

/// The shortest time between two retries or announcements.
const RETRY_MIN: Span = Span::ms(250);

/// The longest run that is compared, in block intervals and in time.
const INTERVALS_MAX: u64 = 200_000;
const DURATION_MAX: Span = Span::secs(48 * 3600);

/// A run under Raft, and the same actions at the same times under another protocol.
///
/// A comparison is derived from the run, and never changes it. [`Comparison::advance`] works in
/// slices, and the result does not depend on their sizes.
#[derive(Debug)]
pub struct Comparison {
    settings: Settings,
    raft: RaftSide,
    network: Network,
    /// The number of the Raft side's inputs that the network has had.
    applied: usize,
    faults: Vec<(Time, Arc<Action>)>,
    skipped: Vec<SkippedAction>,
}

/// A user's action that means something only to Raft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedAction {
    pub at: Time,
    pub action: Action,
}

/// The error for a run that is too long to compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the run lasts {duration}, but at this block interval at most {limit} can be compared")]
pub struct TooLong {
    pub duration: Span,
    pub limit: Span,
}

impl Comparison {
    /// Compares a whole run at once.
    pub fn of(run: &Simulation, settings: Settings) -> Result<Self, TooLong> {
        let mut comparison = Self::new(run, settings);
        comparison.advance(run, u64::MAX)?;
        Ok(comparison)
    }

    /// Creates a comparison that is at time 0 of a run.
    pub fn new(run: &Simulation, settings: Settings) -> Self {
        let raft = RaftSide::new(run);
        let network = network(&raft, settings);
        Self { settings, raft, network, applied: 0, faults: Vec::new(), skipped: Vec::new() }
    }

    /// Catches up with a run, by at most `steps` steps. Returns true once it has reached the run's
    /// time. An earlier moment of the same run costs nothing. For a run with other settings or
    /// actions, the comparison starts afresh.
    pub fn advance(&mut self, run: &Simulation, steps: u64) -> Result<bool, TooLong> {
        self.advance_while(run, |done| done < steps)
    }

    /// Like [`Comparison::advance`], but asks before each step, with the number of steps so far.
    /// Every call first compares the run's actions with those that it has played.
    pub fn advance_while(
        &mut self,
        run: &Simulation,
        mut goes_on: impl FnMut(u64) -> bool,
    ) -> Result<bool, TooLong> {
        let end = run.world().now();
        let duration = end.since(Time::ZERO);
        let limit = DURATION_MAX.min(self.settings.interval().times(INTERVALS_MAX));
        if duration > limit {
            return Err(TooLong { duration, limit });
        }
        if !self.raft.agrees_with(run) {
            *self = Self::new(run, self.settings);
        }

        // The network catches up first. Only then does the replay make its next step or action
        // (`turn`), and yield more input. The work is done when neither can go on.
        for _ in (0..).take_while(|done| goes_on(*done)) {
            if !self.step_network()
                && !self.raft.turn(run.world())
                && self.now() >= self.raft.world().now()
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Changes the settings. The other protocol starts again at time 0, and the Raft side stays.
    pub fn set_settings(&mut self, settings: Settings) {
        if std::mem::replace(&mut self.settings, settings) != settings {
            self.network = network(&self.raft, settings);
            self.applied = 0;
            self.faults.clear();
            self.skipped.clear();
        }
    }

    pub fn settings(&self) -> Settings {
        self.settings
    }

    /// Returns the time up to which both sides are computed.
    pub fn now(&self) -> Time {
        self.network.now()
    }

    pub fn raft(&self) -> &Record {
        &self.raft.record
    }

    /// Returns the record of the protocol that the settings name.
    pub fn other(&self) -> &Record {
        self.network.record()
    }

    /// Iterates over the actions that both sides had, other than requests, oldest first. They
    /// include those of chaos mode, which injects random faults.
    pub fn faults(&self) -> impl Iterator<Item = (Time, &Action)> {
        self.faults.iter().map(|(at, action)| (*at, &**action))
    }

    /// Iterates over the groups of servers that could reach each other, with the time from which
    /// they did. The first entry is at time 0, and has one group. Both sides have the same.
    pub fn groups(&self) -> impl Iterator<Item = (Time, &[Vec<ServerId>])> {
        self.raft.groups.iter().map(|(since, groups)| (*since, groups.as_slice()))
    }

    /// Returns the user's actions that the other protocol did not get.
    pub fn skipped(&self) -> &[SkippedAction] {
        &self.skipped
    }

    /// Counts the automatically generated payments (the *load*) up to this time that only the other
    /// protocol got, because Raft's clients had too many unanswered requests.
    pub fn held_back(&self, at: Time) -> usize {
        self.raft.held_back.partition_point(|time| *time <= at)
    }

    /// Returns the other protocol's violated invariants. Any would be a bug in Raftbank.
    pub fn violations(&self) -> &[Violation] {
        self.network.violations()
    }

    /// Makes the network's next step or gives it its next input, up to the Raft side's time.
    /// Everything that is due by an input's time precedes that input.
    fn step_network(&mut self) -> bool {
        let next = self.raft.inputs.get(self.applied);
        if self.network.step_by(next.map_or(self.raft.world().now(), |(at, _)| *at)) {
            return true;
        }
        let Some((at, input)) = next else { return false };
        match input {
            Input::Request { id, operation, via } => self.network.submit(*id, *operation, *via),
            Input::Action { action, is_users } => {
                if self.network.act(action) {
                    self.faults.push((*at, action.clone()));
                } else if *is_users {
                    self.skipped.push(SkippedAction { at: *at, action: Action::clone(action) });
                }
            }
        }
        self.applied += 1;
        true
    }
}

/// Creates the other side, with the run's servers, opening balances, links and seed.
fn network(raft: &RaftSide, settings: Settings) -> Network {
    let config = raft.world().config();
    let servers = config.servers;
    let retry = config.client_timeout.max(RETRY_MIN);
    let difficulty = config.difficulty.clamp(*DIFFICULTIES.start(), *DIFFICULTIES.end());
    let node = match settings.protocol() {
        Protocol::LongestChain => {
            let confirmations = settings.confirmations();
            let rate = HashRate::share(settings.interval(), difficulty, 1, servers.into());
            NodeConfig { servers, difficulty, confirmations, retry, hash_rate: Some(rate) }
        }
        Protocol::NoConsensus => {
            NodeConfig { servers, difficulty: 0, confirmations: 1, retry, hash_rate: None }
        }
    };
    let nodes = vec![node; servers.into()];
    Network::new(&nodes, &raft.opening, config.network, raft.world().seed()).checked()
}
