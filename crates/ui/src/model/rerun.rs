//! Repeats a run's actions under other rules, by their meaning.
//!
//! Other rules give block 0 another hash, so mining takes another time, and every later message has
//! another number. An action on a message therefore goes to the nearest message that says the same
//! as the original one. Any other action keeps its time. One that is not possible is skipped.

use crate::model::queries::messages;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::{Endpoint, MessageId, Rules, Span, Time};
use raftbank_bank::server::{Packet, PacketKind};
use raftbank_sim::sim::history::History;
use raftbank_sim::sim::{
    ActError, Action, Config, Flight, Replay, Run, RunError, Simulation, Stamped,
};

/// The most steps beyond those of the original run. Only extreme settings reach it.
const EXTRA_STEPS_MAX: u64 = 100_000;

/// The most steps in which one message is looked for.
const SEARCH_STEPS_MAX: u32 = 5_000;

/// A repetition that is under way.
pub(crate) struct Rerun {
    pub history: History,
    /// The actions. Those that have been reached have their new times and messages.
    pub actions: Vec<Stamped>,
    /// The result of each action so far.
    pub results: Vec<Result<(), Skipped>>,
    /// The original run, which is replayed only as far as a message has to be looked up.
    original: Replay,
    /// Whether the next action already names its message in the new run.
    is_aimed: bool,
    until: Time,
    steps_max: u64,
}

/// A reason why an action was not repeated.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Skipped {
    #[error(transparent)]
    Refused(#[from] ActError),
    #[error("no such message is sent")]
    NoSuchMessage,
}

/// The content by which a message is recognised in another run.
#[derive(PartialEq)]
enum Meaning {
    /// A request or its reply, whichever server handles it.
    Request(PacketKind, RequestId),
    Raft {
        from: Endpoint,
        to: Endpoint,
        name: String,
    },
}

impl Meaning {
    fn of(flight: &Flight) -> Self {
        let packet = &*flight.packet;
        match packet {
            Packet::Request(request) | Packet::Relay { request, .. } => {
                Self::Request(packet.kind(), request.id)
            }
            Packet::Reply(reply, _) => Self::Request(packet.kind(), reply.id),
            Packet::Raft(..) => {
                Self::Raft { from: flight.from, to: flight.to, name: messages::name(packet) }
            }
        }
    }
}

impl Rerun {
    /// Prepares to repeat a run under these rules, up to the time `until`.
    pub(crate) fn new(run: &Run, rules: Rules, until: Time) -> Result<Self, RunError> {
        let config = Config { rules, ..run.config.clone() };
        let simulation =
            Simulation::new(config, run.seed, run.disks.clone()).map_err(RunError::World)?;
        Ok(Self {
            history: History::new(simulation),
            actions: run.actions.clone(),
            results: Vec::new(),
            original: run.clone().replay()?,
            is_aimed: false,
            until,
            steps_max: run.steps.saturating_add(EXTRA_STEPS_MAX),
        })
    }

    /// Does a small part of the work. Returns true when the repetition is complete.
    pub(crate) fn advance(&mut self) -> bool {
        let world = self.history.tip().world();
        if world.steps() >= self.steps_max {
            return true;
        }
        let next = self.actions.get_mut(self.results.len());
        let at = next.as_ref().map_or(self.until, |next| next.at).max(world.now());
        let message = next.and_then(|next| message_of(&mut next.action).copied());
        if let Some(message) = message.filter(|_| !self.is_aimed) {
            self.aim(message, at);
            return false;
        }

        // The steps that are due before the next action go first.
        if self.history.step_by(at) {
            return false;
        }
        self.history.set_clock(at);
        let Some(next) = self.actions.get_mut(self.results.len()) else { return true };
        next.at = at;
        self.is_aimed = false;
        self.results.push(self.history.act(next.action.clone()).map_err(Skipped::from));
        false
    }

    /// Returns the fraction that is done.
    pub(crate) fn progress(&self) -> f64 {
        (self.history.tip().world().now().0 as f64 / self.until.0.max(1) as f64).min(1.0)
    }

    /// Counts the actions that were not repeated.
    pub(crate) fn skipped(&self) -> usize {
        self.actions.len() - self.results.iter().filter(|result| result.is_ok()).count()
    }

    /// Works towards finding the counterpart of the next action's `message`, near the time `at`.
    fn aim(&mut self, message: MessageId, at: Time) {
        // The original run goes up to the action, where its message is in flight.
        let position = self.results.len();
        let original = self.original.simulation().world();
        let is_behind = original.actions().len() < position
            || original.steps() < self.actions[position].after_steps;
        if is_behind && self.original.advance_once() == Ok(false) {
            return;
        }

        // The new run stops short of it, because the counterpart may be sent earlier.
        let config = self.history.tip().world().config();
        let reach = config.election_timeout_max + config.client_timeout;
        if self.history.step_by(Time(at.0.saturating_sub(reach.0))) {
            return;
        }
        let meaning = self.original.simulation().world().flight(message).map(Meaning::of);
        let found =
            meaning.and_then(|meaning| nearest(self.history.tip().clone(), &meaning, at, reach));
        let Some((counterpart, when)) = found else {
            return self.results.push(Err(Skipped::NoSuchMessage));
        };
        let next = &mut self.actions[position];
        next.at = when;
        message_of(&mut next.action).into_iter().for_each(|message| *message = counterpart);
        self.is_aimed = true;
    }
}

/// Plays ahead, and returns the message with this meaning that is in flight nearest to `at`, with
/// that moment.
fn nearest(
    mut ahead: Simulation,
    meaning: &Meaning,
    at: Time,
    mut reach: Span,
) -> Option<(MessageId, Time)> {
    let mut best = None;
    for _ in 0..SEARCH_STEPS_MAX {
        let world = ahead.world();
        for (message, flight) in
            world.in_flight().filter(|(_, flight)| Meaning::of(flight) == *meaning)
        {
            let last_chance = Time(flight.arrives_at.0.saturating_sub(1));
            let when = at.min(last_chance).max(world.now());
            let distance = Span::us(when.0.abs_diff(at.0));
            if distance < reach {
                reach = distance;
                best = Some((message, when));
            }
        }
        if !ahead.step_by(at + reach) {
            break;
        }
    }
    best
}

fn message_of(action: &mut Action) -> Option<&mut MessageId> {
    match action {
        Action::Drop { message }
        | Action::Delay { message, .. }
        | Action::Duplicate { message } => Some(message),
        _ => None,
    }
}
