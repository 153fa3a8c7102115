//! The phrases after a server's log, which say what the diagram would show of it.

use super::{Builder, Progress};
use crate::model::queries::Condition;
use crate::model::queries::membership::joint_shares;
use raftbank_bank::base::{Index, Rule, ServerId};
use raftbank_raft::Role;
use raftbank_sim::sim::World;
use raftbank_view::{ClusterView, ServerView, Status, Tally};

/// Describes a server's state in a few words.
pub(crate) fn role(world: &World, id: ServerId) -> String {
    let view = world.view();
    view.server(id).map(|server| state(&view, server)).unwrap_or_default()
}

impl Builder<'_> {
    /// Returns a server's phrases, the most important first. `progress` has the leader's matchIndex
    /// and nextIndex for it.
    pub(super) fn phrases(
        &self,
        server: &ServerView,
        progress: Option<(Index, Index)>,
    ) -> Vec<String> {
        let view = self.view;
        let first = match server.status {
            // Log files do not tell a crash from a shutdown.
            Some(Status::Down) if self.logs.is_none() => "stopped".to_owned(),
            _ => self.ballot(server).unwrap_or_else(|| state(view, server)),
        };
        let votes =
            view.votes(server.id).filter(|_| self.logs.is_some()).map(|tally| votes(&tally));
        let campaigns_or_leads = matches!(server.role, Some(Role::Leader | Role::Candidate));
        let is_alone = campaigns_or_leads && view.is_cut_off(server.id);
        let end = server.log.last.filter(|last| last.0 > 0 && last.0 < self.indexes.first);

        // A leader's phrase has its term, and its followers need not repeat it.
        let has_own_term = server.role != Some(Role::Leader)
            && server.is_up()
            && server.term != view.leader().and_then(|leader| leader.term);
        let matched = progress.filter(|_| self.options.progress == Progress::Shown);
        let others = [
            votes,
            is_alone.then(|| "cut off".to_owned()),
            end.map(|last| format!("ends at {last}")),
            server.term.filter(|_| has_own_term).map(|term| format!("term {term}")),
            progress.map(|(_, next)| format!("nextIndex {next}")),
            matched.map(|(matched, _)| format!("matchIndex {matched}")),
        ];
        [first].into_iter().chain(others.into_iter().flatten()).collect()
    }

    /// Words a follower's vote in an election that is under way.
    fn ballot(&self, voter: &ServerView) -> Option<String> {
        let is_running = voter.status == Some(Status::Running);
        if voter.role != Some(Role::Follower) || !is_running || self.options.hides_verdicts {
            return None;
        }
        let is_candidate =
            |other: &&ServerView| other.role == Some(Role::Candidate) && other.term == voter.term;
        let mut candidates = self.view.up().filter(is_candidate);
        if let Some(vote) = voter.vote {
            return candidates
                .find(|other| other.id == vote)
                .map(|other| format!("votes for {}", other.name));
        }

        // A refusal leaves no state. But a voter that compares logs refuses any that is behind its own.
        let compares = self.logs?.world.config().rules.is_on(Rule::ElectionRestriction);
        let end = |server: &ServerView| server.log.last_term.zip(server.log.last);
        let is_refused =
            |other: &&ServerView| end(other) < end(voter) && !self.view.is_cut(voter.id, other.id);
        let refused =
            candidates.find(is_refused).filter(|_| compares && voter.leader == Some(None))?;
        Some(format!("refuses {}", refused.name))
    }
}

/// Words a server's role or its trouble, such as `leader of term 3` or `no link to S1`.
fn state(view: &ClusterView, server: &ServerView) -> String {
    let text = match (Condition::in_view(view, server), server.term) {
        (Condition::Down, _) => "crashed",
        (Condition::Leader, _) if server.status == Some(Status::Paused) => "leader, paused",
        _ if server.status == Some(Status::Paused) => "paused",
        (Condition::Leader, Some(term)) => return format!("leader of term {term}"),
        (Condition::Follower | Condition::Learner, _) if view.is_cut_off(server.id) => "cut off",
        (condition @ (Condition::Follower | Condition::Learner), _) => {
            return separation(view, server).unwrap_or_else(|| condition.word().to_owned());
        }
        (condition, _) => condition.word(),
    };
    text.to_owned()
}

/// Says whom a server follows or cannot reach, if it is separated from the latest leader.
fn separation(view: &ClusterView, server: &ServerView) -> Option<String> {
    let leader = view.leader().filter(|leader| view.is_cut(server.id, leader.id))?;
    let followed = server.leader.flatten().and_then(|id| view.server(id));
    let is_in_reach =
        |old: &&ServerView| old.role == Some(Role::Leader) && !view.is_cut(server.id, old.id);
    Some(match followed.filter(is_in_reach) {
        Some(old) => format!("follows {}", old.name),
        None => format!("no link to {}", leader.name),
    })
}

fn votes(tally: &Tally) -> String {
    match tally.shares()[..] {
        [share] => format!("{} of {} votes", share.counted, share.needed),
        _ => joint_shares(tally).unwrap_or_default(),
    }
}
