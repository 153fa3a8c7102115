//! Changes of members before [`Change::SafeRepair`], which trust any leader and stage nobody, and
//! planned stops before [`Change::LiveSuccessor`].

use crate::sim::{ActError, World};
use crate::trace::EventId;
use raftbank_bank::base::{Change, Membership, ServerId};
use raftbank_raft::ChangeRefused;

impl World {
    /// Checks that no other change is pending, and that the leader would accept this one.
    pub(crate) fn check_unstaged_members(&self, members: &Membership) -> Result<(), ActError> {
        if let Some(wanted) = self.requested_members.as_ref().filter(|wanted| *wanted != members) {
            return Err(ActError::MembersUnderWay(wanted.clone()));
        }
        let leader = self.leader().ok_or(ActError::NoLeader)?;
        self.running_server(leader).raft().plan_change(members).map(drop).map_err(ActError::Change)
    }

    /// Asks the leader for a membership. Before [`Change::RetryReconfiguration`], it asks only
    /// once.
    pub(crate) fn change_unstaged_members(
        &mut self,
        leader: ServerId,
        members: &Membership,
        cause: EventId,
    ) -> Result<(), ActError> {
        let now = self.local(leader);
        let server = self.running_server_mut(leader);
        server.change_membership(members.clone(), now).map_err(ActError::Change)?;
        let retries = self.config().rules.has(Change::RetryReconfiguration);
        self.requested_members = retries.then(|| members.clone());
        self.after_server(leader, Some(cause));
        Ok(())
    }

    /// Repeats a request, or ends it if this leader has that membership, even if it is deposed.
    pub(crate) fn retry_with_any_leader(
        &mut self,
        leader: ServerId,
        wanted: Membership,
        cause: Option<EventId>,
    ) {
        match self.running_server(leader).raft().plan_change(&wanted) {
            Ok(_) => self.ask_leader(leader, wanted, cause),
            Err(ChangeRefused::Unchanged) => self.requested_members = None,
            Err(_) => {}
        }
    }

    /// Hands over to the voter whose log is closest to the leader's, whether it responds or not.
    pub(crate) fn hand_over_to_longest_log(&mut self, id: ServerId, cause: EventId) {
        let raft = self.running_server(id).raft();
        let others = raft.membership().voters().iter().filter(|voter| **voter != id);
        let logs = others.filter_map(|voter| Some((raft.progress(*voter)?.match_index(), *voter)));
        if let Some((_, successor)) = logs.max_by_key(|(matched, _)| *matched) {
            // If the transfer is rejected, there is no successor, and the server just stops.
            let now = self.local(id);
            let _ = self.running_server_mut(id).transfer_leadership(successor, now);
        }
        self.after_server(id, Some(cause));
    }
}
