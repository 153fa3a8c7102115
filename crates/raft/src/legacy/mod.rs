//! The code that only the runs of earlier releases need.

mod conflict;

pub(crate) use conflict::Conflict;

use crate::base::{Change, Revision, Rule, Rules};
use crate::switches::Switches;

/// Switches off whatever the engine revision in `rules` did not have yet.
pub(crate) fn restrict_to_revision(mut switches: Switches, rules: Rules) -> Switches {
    switches.persist_commit &= rules.has(Change::DurableCommit);
    switches.cumulative_match &= rules.has(Change::CumulativeMatch);
    switches.last_match_hint &= rules.has(Change::LastMatchHint);
    switches.pipeline_snapshots &= rules.has(Change::SnapshotWindow);
    switches.pre_vote_raises_term &= rules.has(Change::PreVoteRaisesTerm);
    switches.commit_by_same_entry &= rules.has(Change::SingleBlockCertificates);
    switches.removal_ends_campaign &= rules.has(Change::RemovalEndsCampaign);
    switches.ignore_lagging_pre_vote &= rules.has(Change::IgnoreLaggingPreVote);
    switches.ignore_non_voters &= rules.has(Change::IgnoreNonVoters);
    switches.commit_only_by_append &=
        rules.has(Change::CommitOnlyByAppend) || rules.is_on(Rule::Signatures);
    switches
}

impl Rules {
    /// Returns the same rules at the oldest engine revision, if that engine could have written
    /// them. Data that names no revision (`UNSTATED`) may come from either of the first two, so a
    /// caller can try the oldest too. That one had neither bank identities nor signatures.
    #[doc(hidden)]
    pub fn for_oldest_engine(mut self) -> Option<Self> {
        let is_possible = self.revision == Revision::UNSTATED
            && self.identity.is_none()
            && !self.is_on(Rule::Signatures);
        self.revision = Revision::OLDEST;
        is_possible.then_some(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_revision_runs_with_the_switches_that_it_had() {
        for (revision, since_1, since_2) in [(0, false, false), (1, true, false), (2, true, true)] {
            let mut rules = Rules::ALL_ON.with(Rule::Signatures);
            let expected = Switches {
                persist_commit: since_1,
                cumulative_match: since_1,
                last_match_hint: since_1,
                pipeline_snapshots: since_2,
                pre_vote_raises_term: since_2,
                commit_by_same_entry: false,
                removal_ends_campaign: false,
                ignore_lagging_pre_vote: false,
                ignore_non_voters: false,
                ..Switches::new(rules)
            };
            rules.revision = Revision(revision);
            assert_eq!(Switches::new(rules), expected, "revision {revision}");
        }
    }

    #[test]
    fn the_oldest_engine_is_tried_only_for_rules_that_it_could_have_written() {
        let oldest = |mut rules: Rules, revision, identity| {
            rules.revision = Revision(revision);
            rules.identity = identity;
            rules.for_oldest_engine().map(|rules| rules.revision)
        };
        assert_eq!(oldest(Rules::ALL_ON, 1, None), Some(Revision::OLDEST));
        assert_eq!(oldest(Rules::ALL_ON, 2, None), None);
        assert_eq!(oldest(Rules::ALL_ON, 1, Some(crate::base::Identity(7))), None);
        assert_eq!(oldest(Rules::ALL_ON.with(Rule::Signatures), 1, None), None);
    }
}
