//! Queries about the voters of a run's cluster, and about its founding.

use super::history::{Leadership, Size};
use super::run_context::RunContext;
use crate::read::time::SECOND_US;
use crate::{Detail, EventKind, Format, Servers};

/// A campaign that is older than this when a leader is first named is not taken for its election.
const ELECTION_MAX_US: u64 = 3 * SECOND_US;

impl RunContext<'_> {
    /// Returns the known voters at `event`, and the number of all voters.
    pub(super) fn voters_at(&self, event: usize) -> (Servers, usize) {
        let all = &self.history.configurations;
        let latest = all.partition_point(|(since, _)| *since <= event).saturating_sub(1);
        match all.get(latest) {
            Some((_, voters)) => (*voters, voters.len()),
            None => {
                // No line lists the voters. If none gives the quorum either, assume the smallest
                // usual cluster.
                let count = self.history.size.map_or(3, Size::voters);
                (self.run.servers, count.max(self.run.servers.len()))
            }
        }
    }

    /// Returns those of `servers` that were voters at `event`.
    pub(super) fn voters_among(&self, servers: Servers, event: usize) -> Servers {
        let (voters, _) = self.voters_at(event);
        servers.iter().filter(|server| voters.contains(*server)).collect()
    }

    /// Whether the voters at `event` had no majority without `absent`. A follower's list of voters
    /// may be old, so one server is never taken to be enough.
    pub(super) fn lacks_majority(&self, absent: Servers, event: usize) -> bool {
        let (_, count) = self.voters_at(event);
        self.voters_among(absent, event).len() >= Size::of(count).blocking.max(2)
    }

    /// Whether the run has lines from every server that was a voter at `event`.
    pub(super) fn has_all_voters(&self, event: usize) -> bool {
        let (voters, count) = self.voters_at(event);
        voters.len() == count && voters.is_subset(self.run.speakers)
    }

    /// Returns the event at which a new cluster got its first lasting leader.
    pub(super) fn find_setup_end(&self) -> Option<usize> {
        // `vault operator init` elects the only voter, stops Raft, and starts it again.
        let is_init = |leadership: &Leadership| {
            let line = || self.log.line(self.log.events[leadership.begin].line);
            leadership.term == 2 && line().is_some_and(|line| line.contains("storage.raft"))
        };
        for (first, second) in self.leaderships().zip(self.leaderships().skip(1)) {
            if is_init(first) && first.leader == second.leader {
                return Some(second.begin);
            }
        }
        if let Some(restart) = self.restart_after_vault_init() {
            let second = self.leaderships().find(|leadership| leadership.term == 3);
            return Some(second.map_or(restart, |leadership| leadership.begin));
        }

        // A new HashiCorp cluster elects its first leader in term 2, but followers do not name it.
        // If no leader of that term is known, the elections in it mark the founding.
        let of_bootstrap =
            self.history.campaigns.iter().take_while(|campaign| campaign.term == 2).last();
        let first = self.leaderships().find(|leadership| leadership.is_identified());
        if self.history.format == Format::HashiCorp && first.is_none_or(|first| first.term != 2) {
            let campaign = of_bootstrap?;
            return match first {
                Some(first) if first.has_victory && self.has_all_voters(first.begin) => {
                    Some(first.begin)
                }
                _ => campaign.is_over.then_some(campaign.begin),
            };
        }

        // In other logs, the cluster is new if its first leader has one of the first terms, or its
        // first server started empty. The log must show the election, since an excerpt or a server
        // that joins may name that leader much later.
        let first = first?;
        let starts = self.history.members.iter().filter_map(|member| member.lives.first()?.start);
        let is_empty = |start: usize| match self.log.events[start].kind {
            EventKind::Start { last: Some(last), .. } => last.index == 0,
            _ => false,
        };
        let shows_election = first.has_victory
            || self.history.campaigns.iter().any(|campaign| {
                campaign.begin < first.begin
                    && (1..=first.term).contains(&campaign.term)
                    && self.elapsed_us(campaign.begin, first.begin) <= ELECTION_MAX_US
            });
        let is_new = (1..=2).contains(&first.term) || starts.min().is_some_and(is_empty);
        (is_new && shows_election).then_some(first.begin)
    }

    /// Finds the start that ends Vault's initialization, even if the log lacks an election around it.
    fn restart_after_vault_init(&self) -> Option<usize> {
        let init = self.run.events.clone().find(|event| {
            let line = || self.log.line(self.log.events[*event].line);
            self.detail(*event) == Some(Detail::ShutdownBegan)
                && line().is_some_and(|line| line.contains("root token generated"))
        })?;
        let lives = &self.history.member(self.log.events[init].server).lives;
        lives.iter().filter_map(|life| life.start).find(|start| *start > init)
    }
}
