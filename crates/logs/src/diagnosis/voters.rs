//! Queries about the voters of a run's cluster, and about its founding.

use super::history::{Leadership, Size};
use super::run_context::RunContext;
use crate::{EventKind, Format, Servers};

impl RunContext<'_> {
    /// Returns the known voters at `event`, and the number of all voters.
    pub fn voters_at(&self, event: usize) -> (Servers, usize) {
        let all = &self.history.configurations;
        match all.get(all.partition_point(|it| it.0 <= event).saturating_sub(1)) {
            Some((_, voters)) => (*voters, voters.len()),
            None => {
                let count = self.history.size.map_or(3, Size::voters);
                (self.run.servers, count.max(self.run.servers.len()))
            }
        }
    }

    /// Whether the run has lines from every server that was a voter at `event`.
    pub fn has_all_voters(&self, event: usize) -> bool {
        let (voters, count) = self.voters_at(event);
        voters.len() == count && voters.is_subset(self.run.speakers)
    }

    /// Returns the event at which a new cluster got its first lasting leader.
    pub fn find_setup_end(&self) -> Option<usize> {
        let mut leaderships = self.leaderships();
        // HashiCorp's followers do not name the first leader, whose term is 2.
        let of_bootstrap = self.history.rounds.iter().take_while(|it| it.term == 2).last();
        let first = leaderships.next();
        if self.history.format == Format::HashiCorp && first.is_none_or(|it| it.term != 2) {
            let is_first = |it: &&Leadership| {
                it.has_victory && of_bootstrap.is_some() && self.has_all_voters(it.begin)
            };
            return first
                .filter(is_first)
                .map(|it| it.begin)
                .or(of_bootstrap.filter(|it| it.is_over).map(|it| it.begin));
        }
        let first = first?;
        // `vault operator init` elects the only voter, stops Raft, and starts it again.
        let is_init = self.history.format == Format::HashiCorp
            && first.term == 2
            && self.voters_at(first.begin).1 == 1
            && first.end.is_some()
            && self
                .log
                .line(self.log.events[first.begin].line)
                .is_some_and(|it| it.contains("storage.raft"));
        let starts = self.history.members.iter().filter_map(|it| it.lives.first()?.start);
        let is_empty = |start: usize| matches!(self.log.events[start].what, EventKind::Start { last: Some(last), .. } if last.index == 0);
        let is_new = (1..=2).contains(&first.term) || starts.min().is_some_and(is_empty);
        is_new.then(|| leaderships.next().filter(|_| is_init).unwrap_or(first).begin)
    }
}
