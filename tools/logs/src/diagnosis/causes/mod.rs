//! Finds and ranks the causes of a run's failures for which the log has evidence.
//!
//! Each submodule covers one area, and returns [`Explanation`]s.

mod advice;
mod commit;
pub(super) mod course;
mod cut_off;
mod downtime;
mod leader_loss;
mod leaders;
mod members;
mod reported;
mod silence;
mod tally;
mod votes;

pub(super) use leader_loss::{LeaderLoss, losses};
pub(super) use reported::membership_changes;
pub(super) use tally::attempts;

use super::run_context::{RunContext, Sentence, capitalize_anonymous, statement};
use super::{Cause, CauseKind, Statement};
use std::collections::BTreeSet;

const MAX_CAUSES: usize = 4;

/// A cause, with the data needed to rank it and to write the headline.
pub(super) struct Explanation {
    pub cause: Cause,
    /// One short sentence for the headline.
    pub summary: Sentence,
    /// Whether the cause concerns the last leadership or the time after it.
    pub is_current: bool,
    /// Whether this only describes a symptom. It then affects the health and the headline, but is
    /// not listed as a cause.
    pub is_symptom: bool,
    /// Whether this is only worth knowing. It is then listed last, and neither affects the health nor
    /// counts as the reason for a failure.
    pub is_aside: bool,
    /// Whether the cluster refuses writes at the end, with or without a leader.
    pub blocks_writes: bool,
    /// The sort key, which is that of the kind unless the evidence is unusually strong or weak.
    rank: u8,
}

/// Returns the explanations, most important first.
pub(super) fn explain(cx: &RunContext, losses: &[Option<LeaderLoss>]) -> Vec<Explanation> {
    // Begin with the failed elections, and add the losses of leaders that are of another kind.
    let mut found = if cx.may_miss_victories { Vec::new() } else { votes::explain(cx, losses) };
    let mut of_leaders = leaders::explain(cx, losses);
    of_leaders.retain(|explanation| !found.iter().any(|known| known.is(explanation.cause.kind)));
    found.extend(of_leaders);

    // Look at the state at the end only for what those leave unexplained.
    if !has_current(&found, CauseKind::MajorityLost) {
        found.extend(members::majority_down(cx).or_else(|| commit::stalled(cx)));
    }
    let about_peers = [CauseKind::Unanswered, CauseKind::MajorityLost, CauseKind::Unreachable];
    if !about_peers.into_iter().any(|kind| has_current(&found, kind)) {
        found.extend(members::unreachable(cx));
    }
    found.extend(members::empty_disk(cx));
    found.extend(members::cluster_mismatch(cx));
    found.extend(members::not_a_voter(cx));

    // A production log's timelines and error messages may replace symptoms with their causes.
    if cx.is_production() {
        downtime::add(cx, &mut found);
        reported::add(cx, &mut found);
    }
    course::keep_supported(cx, &mut found);

    // If the cluster is still failing at the end, the current causes come first.
    let is_failing = cx.current_leader().is_none()
        || has_current(&found, CauseKind::MajorityLost)
        || has_current(&found, CauseKind::CommitStalled);
    // A leader often transfers leadership in order to shut down, and is then unreachable. The
    // pattern matches a transfer to the last leader, which still leads.
    let is_handed_over = matches!(losses, [.., Some(LeaderLoss::Transfer), None]);
    found.sort_by_key(|explanation| {
        let is_expected = is_handed_over && explanation.is(CauseKind::Unreachable);
        (is_failing && !explanation.is_current, is_expected, explanation.rank)
    });
    found.truncate(MAX_CAUSES);
    found.extend(reported::slow_requests(cx).map(|slow| Explanation { is_aside: true, ..slow }));

    // Give each piece of advice only once.
    let mut steps = BTreeSet::new();
    for Explanation { cause, is_symptom, .. } in &mut found {
        if !*is_symptom && !steps.insert(cause.next_step.clone()) {
            cause.next_step = "The same as above.".to_owned();
        }
    }
    found
}

/// Whether a cause of this kind still applies at the end of the run.
pub(super) fn has_current(found: &[Explanation], kind: CauseKind) -> bool {
    found.iter().any(|explanation| explanation.is_current && explanation.is(kind))
}

/// Returns the sort key of a cause. Causes that explain other failures, or that will not clear by
/// themselves, come first.
fn rank(kind: CauseKind) -> u8 {
    use CauseKind::*;
    match kind {
        ClusterMismatch | StorageFailure => 0,
        EmptyDisk | FatalError | CutOff => 1,
        DisruptiveServer | TimeoutsDespiteHeartbeats => 2,
        Unanswered | VotesRefused | SplitVotes | VotesUncounted => 3,
        MajorityLost | CommitStalled | NotAVoter => 4,
        LeaderStopped | SlowServer | Unreachable | ServerDown => 5,
        PlannedTransfer | MembershipChange | ClockDifference | SnapshotFailed => 6,
    }
}

impl Explanation {
    fn new(
        cx: &RunContext,
        kind: CauseKind,
        summary: impl Into<Sentence>,
        shown: Vec<Statement>,
    ) -> Self {
        let next_step = advice::next_step(kind, cx.history.format);
        Self {
            cause: Cause { kind, shown, suggests: None, next_step },
            summary: summary.into(),
            is_current: true,
            is_symptom: false,
            is_aside: false,
            blocks_writes: false,
            rank: rank(kind),
        }
    }

    /// Builds an explanation whose summary is also its one statement, supported by `events`.
    fn stating(cx: &RunContext, kind: CauseKind, summary: Sentence, events: &[usize]) -> Self {
        let shown = vec![statement(summary.text(cx), events.iter().copied())];
        Self::new(cx, kind, summary, shown)
    }

    pub(super) fn is(&self, kind: CauseKind) -> bool {
        self.cause.kind == kind
    }

    /// Returns the events that support the first statement.
    fn main_events(&self) -> &[usize] {
        &self.cause.shown[0].events
    }

    fn suggesting(mut self, text: impl Into<String>) -> Self {
        self.cause.suggests = Some(capitalize_anonymous(text.into()));
        self
    }

    fn advising(mut self, text: impl Into<String>) -> Self {
        self.cause.next_step = text.into();
        self
    }

    fn ranked_as(self, kind: CauseKind) -> Self {
        Self { rank: rank(kind), ..self }
    }

    fn current_if(self, is_current: bool) -> Self {
        Self { is_current, ..self }
    }
}
