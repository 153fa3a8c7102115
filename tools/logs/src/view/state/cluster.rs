//! [`Cluster`]: applies each event to the [`State`] of the server that printed it, and to that of
//! the server which it names.

use super::{KnownLeader, State};
use crate::context::Failure;
use crate::{Content, Detail, EventKind, EventMessage, Format, Log, Server};
use raftbank_raft::Role;
use serde::{Deserialize, Serialize};

/// The states of all servers.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(in crate::view) struct Cluster {
    /// Indexed by server number.
    states: Vec<State>,
}

impl Cluster {
    pub(crate) fn state(&self, server: Server) -> Option<&State> {
        self.states.get(server.index())
    }

    fn state_mut(&mut self, server: Server) -> &mut State {
        if self.states.len() <= server.index() {
            self.states.resize_with(server.index() + 1, State::default);
        }
        &mut self.states[server.index()]
    }

    /// Whether another server has failed to reach this one, or leads a later term.
    pub(crate) fn has_left_behind(&self, server: Server) -> bool {
        let leaders = self.states.iter().filter(|other| other.role == Some(Role::Leader));
        let term = leaders.map(|leader| leader.term).max().unwrap_or(0);
        self.state(server)
            .is_some_and(|own| own.is_reported_unreachable || (1..term).contains(&own.term))
    }

    /// Whether the server seems to lead while another campaigns, and has not reported that one as
    /// unreachable. A running leader would have noticed.
    pub(crate) fn is_challenged(&self, server: Server) -> bool {
        let candidates = (0..).map(Server).zip(&self.states);
        let mut candidates = candidates.filter(|(_, state)| state.role == Some(Role::Candidate));
        let leader = self.state(server).filter(|own| own.role == Some(Role::Leader));
        leader.is_some_and(|own| {
            candidates.any(|(candidate, _)| !own.cannot_reach.contains(candidate))
        })
    }

    pub(crate) fn apply(&mut self, log: &Log, position: usize) {
        let (event, context) = (&log.events[position], &log.contexts()[position]);
        // Such a line comes from a killed server of an earlier test.
        if context.detail == Some(Detail::Straggler) {
            return;
        }
        if context.format == Format::HashiCorp {
            self.states.iter_mut().for_each(|state| state.forget_replicated(context.detail));
        }

        // Update the server that printed the line.
        let state = self.state_mut(event.server);
        state.latest = Some(position);
        state.is_reported_unreachable = false;
        state.apply_harness(position, context.detail);
        match event.kind {
            EventKind::Start { term, last } => state.start(term, last),
            EventKind::Crash => state.stop(position),
            // A process may still print while it shuts down.
            _ if state.stopped.is_some() && !is_sign_of_life(event.kind) => return,
            _ => state.stopped = None,
        }
        state.enter_term(context.own_term(event));
        state.apply(event.server, event.kind);
        if let Some(detail) = context.detail {
            state.apply_detail(event.server, detail);
        }

        // The line may also say something about the server that it names.
        let has_leader = !matches!(state.leader, KnownLeader::Nobody);
        let term = state.term;
        match (event.kind, context.detail) {
            // Most logs do not say when a vote arrives.
            (EventKind::Sent(EventMessage { peer, content: Content::Grant { term }, .. }), _) => {
                self.state_mut(peer).count_vote(event.server, term);
            }
            (EventKind::Sent(EventMessage { peer, content: Content::Deny { .. }, .. }), _)
            | (_, Some(Detail::Refused { candidate: Some(peer), .. }))
            | (_, Some(Detail::PreVoteAnswer { to: Some(peer), .. })) => {
                self.state_mut(peer).reset_unanswered();
            }
            // Believe that the peer is gone only if the connection was refused or the reporter may
            // have a leader. A server without one may itself be cut off.
            (_, Some(Detail::Unreachable { peer }))
                if has_leader || context.failure == Some(Failure::Refused) =>
            {
                let peer = self.state_mut(peer);
                peer.is_reported_unreachable |= peer.term <= term;
            }
            (_, Some(Detail::Reachable { peer } | Detail::LeaderIs { leader: peer, .. })) => {
                self.state_mut(peer).is_reported_unreachable = false;
            }
            _ => {}
        }
    }
}

fn is_sign_of_life(kind: EventKind) -> bool {
    matches!(kind, EventKind::Follow { .. } | EventKind::Timeout { .. } | EventKind::Lead { .. })
}
