//! [`ExplainContext`]: the world and trace that an explanation reads, with queries on both.
//!
//! The trace keeps only the latest events, so a search that finds nothing proves nothing unless
//! [`ExplainContext::is_complete`].

use super::Reason;
use super::facts::AnyFact;
use raftbank_bank::base::{Membership, Rule, ServerId, Set, Span, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{Role, Timer};
use raftbank_sim::sim::{Action, Chaos, Stamped, World};
use raftbank_sim::trace::{Event, EventId, EventKind, Trace};
use raftbank_view::{ClusterView, Tally};

#[derive(Clone, Copy)]
pub(crate) struct ExplainContext<'a> {
    pub world: &'a World,
    pub trace: &'a Trace,
    /// A summary of the world's servers and links, which says who leads and who reaches whom.
    pub view: &'a ClusterView,
    /// A callback for every fact that an answer states. The tests use it to check the fact against
    /// a recording of the run.
    pub observer: &'a dyn Fn(&AnyFact<'_>),
}

impl<'a> ExplainContext<'a> {
    pub(crate) fn new(world: &'a World, trace: &'a Trace, view: &'a ClusterView) -> Self {
        Self { world, trace, view, observer: &|_| {} }
    }

    /// Turns a fact into a sentence with its evidence.
    pub(crate) fn describe<'f>(&self, fact: impl Into<AnyFact<'f>>) -> Reason {
        let fact = fact.into();
        (self.observer)(&fact);
        fact.reason(self.now())
    }

    /// True if the trace has every event of the run.
    pub(crate) fn is_complete(&self) -> bool {
        self.trace.forgotten() == 0
    }

    /// Returns the position in the user's actions from which on their effects are known. Chaos mode
    /// injects random faults, and can undo a user's action. Only the trace records what it did, so
    /// an action is unreliable if chaos mode may have run after it in a part that the trace has
    /// discarded.
    pub(crate) fn first_reliable_action(&self) -> usize {
        let actions = self.world.actions();
        let forgotten = |stamped: &Stamped| {
            matches!(stamped.action, Action::Chaos { .. }) && self.acted(stamped).is_none()
        };

        // The last forgotten switch of chaos mode decides. If it left chaos on, nothing is
        // reliable.
        match actions.iter().rposition(forgotten) {
            None => 0,
            Some(last) if actions[last].action == (Action::Chaos { strength: Chaos::Off }) => {
                last + 1
            }
            Some(_) => actions.len(),
        }
    }

    /// Whether a server was ever Byzantine, in which case its messages are no evidence of its
    /// state.
    pub(crate) fn has_lied(&self, id: ServerId) -> bool {
        let lies = |stamped: &Stamped| matches!(stamped.action, Action::Lie { server, trick: Some(_) } if server == id);
        self.world.actions().iter().any(lies)
    }

    /// Returns the first crash or stop of a server after an event.
    pub(crate) fn went_down_after(&self, id: ServerId, event: &Event) -> Option<&'a Event> {
        self.trace.after(event.id).find(|later| goes_down(&later.kind, id))
    }

    pub(crate) fn now(&self) -> Time {
        self.world.now()
    }

    pub(crate) fn event(&self, id: EventId) -> Option<&'a Event> {
        self.trace.get(id)
    }

    /// Returns the cause of an event, if it is still in the trace.
    pub(crate) fn cause(&self, event: &Event) -> Option<&'a Event> {
        self.event(event.cause?)
    }

    /// Iterates over the events before `id`, newest first.
    pub(crate) fn before(&self, id: EventId) -> impl Iterator<Item = &'a Event> + use<'a> {
        self.trace.back_from(id)
    }

    /// Iterates over the events that an arrival caused immediately.
    pub(crate) fn caused_by(&self, arrival: &Event) -> impl Iterator<Item = &'a Event> + use<'a> {
        let id = arrival.id;
        let at = arrival.at;
        let at_once = self.trace.after(id).take_while(move |event| event.at == at);
        at_once.filter(move |event| event.cause == Some(id))
    }

    /// Whether the blocks or the snapshot in an arrived message failed verification.
    pub(crate) fn was_refused(&self, arrival: &Event) -> bool {
        self.caused_by(arrival).any(|event| {
            let EventKind::Server(_, fact) = &event.kind else { return false };
            matches!(fact, Fact::BlockRefused { .. } | Fact::SnapshotRefused { .. })
        })
    }

    /// Iterates over all events, newest first.
    pub(crate) fn events_newest_first(&self) -> impl Iterator<Item = &'a Event> + use<'a> {
        self.before(EventId(u64::MAX))
    }

    /// Returns the latest event that matches a predicate.
    pub(crate) fn newest(&self, is_match: impl Fn(&EventKind) -> bool) -> Option<&'a Event> {
        self.events_newest_first().find(|event| is_match(&event.kind))
    }

    /// Returns the latest event in which a server reported a matching fact.
    pub(crate) fn newest_fact(
        &self,
        of: ServerId,
        is_match: impl Fn(&Fact) -> bool,
    ) -> Option<&'a Event> {
        self.events_newest_first().find(|event| reported(event, of).is_some_and(&is_match))
    }

    /// Returns the event in which a server became the leader of a term.
    pub(crate) fn election_won(&self, leader: ServerId, term: Term) -> Option<&'a Event> {
        self.newest_fact(leader, |fact| matches!(fact, Fact::BecameLeader(won) if *won == term))
    }

    /// Returns the trace event of a user's action.
    pub(crate) fn acted(&self, action: &Stamped) -> Option<&'a Event> {
        self.acted_after(action, None)
    }

    /// Returns the trace event of a user's action that is known to come after the event `after`.
    pub(crate) fn acted_after(
        &self,
        action: &Stamped,
        after: Option<EventId>,
    ) -> Option<&'a Event> {
        let events = self.from(action.at).take_while(|event| event.at == action.at);
        // A user's action has no cause, unlike one that the simulation took by itself.
        events.filter(|event| Some(event.id) > after && event.cause.is_none()).find(
            |event| matches!(&event.kind, EventKind::Acted(acted) if **acted == action.action),
        )
    }

    /// Iterates over the events from a time on, oldest first. A binary search finds the first.
    fn from(&self, time: Time) -> impl Iterator<Item = &'a Event> + use<'a> {
        let (mut low, mut high) = (self.trace.forgotten(), self.trace.last_id().0);
        while low < high {
            let middle = low + (high - low) / 2;
            match self.trace.get(EventId(middle + 1)) {
                Some(event) if event.at >= time => high = middle,
                _ => low = middle + 1,
            }
        }
        self.trace.after(EventId(low))
    }

    pub(crate) fn is_on(&self, rule: Rule) -> bool {
        self.world.config().rules.is_on(rule)
    }

    pub(crate) fn server(&self, id: ServerId) -> Option<&'a Server> {
        self.world.server(id)
    }

    /// Iterates over the servers that are up, including paused ones.
    pub(crate) fn up(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        self.world.nodes().filter_map(|(_, node)| node.server())
    }

    /// True if a server is up and not paused.
    pub(crate) fn is_running(&self, id: ServerId) -> bool {
        self.view.is_running(id)
    }

    pub(crate) fn is_paused(&self, id: ServerId) -> bool {
        self.world.node(id).is_some_and(|node| node.is_paused())
    }

    /// Returns the latest term of any server that is up.
    pub(crate) fn latest_term(&self) -> Term {
        self.view.latest_term().unwrap_or_default()
    }

    /// Returns the leader of the highest term among the servers that are up.
    pub(crate) fn leader(&self) -> Option<&'a Server> {
        self.server(self.view.leader()?.id)
    }

    /// Returns the membership by which the cluster counts.
    pub(crate) fn members(&self) -> Membership {
        self.view.members().expect("a world knows its members").clone()
    }

    /// Counts the voters that a server can exchange messages with, itself included.
    pub(crate) fn reach(&self, server: &Server) -> Tally {
        let nobody = || Tally::of(server.raft().membership(), |_| false);
        self.view.reach(server.id()).unwrap_or_else(nobody)
    }

    /// Returns the time until a server's timer fires, in world time rather than on its local clock.
    pub(crate) fn time_until(&self, server: ServerId, timer: Timer) -> Span {
        let node = self.world.node(server);
        let due = node.map_or(timer.deadline, |node| node.clock().world(timer.deadline));
        due.since(self.now())
    }

    /// Returns the time until a server's election timeout; `None` if it has no timer or is paused.
    pub(crate) fn times_out_in(&self, server: &Server) -> Option<Span> {
        let timer = server.raft().election_timer()?;
        self.is_running(server.id()).then(|| self.time_until(server.id(), timer))
    }
}

/// Returns the fact that this server reported in an event, if any.
pub(crate) fn reported(event: &Event, server: ServerId) -> Option<&Fact> {
    match &event.kind {
        EventKind::Server(who, fact) if *who == server => Some(fact),
        _ => None,
    }
}

/// True if an event is a crash or a stop of this server.
pub(crate) fn goes_down(kind: &EventKind, id: ServerId) -> bool {
    matches!(kind, EventKind::Crashed { server, .. } | EventKind::Stopped(server, _) if *server == id)
}

/// Returns the input (an arrival, a timer, a sync or an action) that an event is, or that led a
/// server to report it.
pub(crate) fn input_of(event: &Event) -> EventId {
    match event.kind {
        EventKind::Server(..) => event.cause.unwrap_or(event.id),
        _ => event.id,
    }
}

pub(crate) fn is_leader(server: &Server) -> bool {
    server.raft().role() == Role::Leader
}

/// True if a server has this block in memory.
pub(crate) fn has_block(server: &Server, block: &Block) -> bool {
    server.block_at(block.height()).is_some_and(|held| held.hash() == block.hash())
}

/// True if these servers are a quorum of the membership.
pub(crate) fn is_quorum(membership: &Membership, servers: &Set<ServerId>) -> bool {
    Tally::of(membership, |server| servers.contains(&server)).is_quorum()
}
