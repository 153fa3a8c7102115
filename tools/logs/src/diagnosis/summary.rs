//! Determines a run's [`Health`] and writes the headline of its diagnosis.

use super::causes::{Explanation, LeaderLoss, attempts, course, has_current};
use super::history::Leadership;
use super::run_context::{RunContext, Sentence, lists_terms, times};
use super::{CauseKind, Health, lengths};
use crate::read::time::SECOND_US;
use crate::{Detail, EventKind, Format, Server, Span};
use raftbank_text::{count, plural};

/// A run is unstable after this many unplanned leader changes, each after a short tenure.
const UNSTABLE_CHANGES: usize = 3;
const SHORT_TENURE_US: u64 = 600 * SECOND_US;

/// A leader that has lasted this many times the median tenure counts as stable.
const SETTLED_FACTOR: u64 = 5;

const NO_REASON: &str = "No cause was recognised.";
const NO_VICTORY: &str =
    "No line was recognised as an election win; add a LEAD pattern if there is one.";

/// The sentences of a headline, before the log's unexplained errors are known.
pub(super) struct Headline {
    /// The opening of a production log's headline if it shows no outage.
    all_clear: Option<String>,
    rest: String,
}

impl Headline {
    pub(super) fn new(text: String) -> Self {
        Self { all_clear: None, rest: text }
    }

    /// Returns the headline of a log with so many unexplained errors. Raft may look healthy while
    /// every write fails, so they take the place of an all-clear.
    pub(super) fn text(self, error_count: usize) -> String {
        let errors = count(error_count, "error");
        let admission = format!("The log has {errors} that the log reader cannot explain");
        let sentences = match self.all_clear {
            _ if error_count == 0 => [self.all_clear.unwrap_or_default(), self.rest],
            Some(_) => {
                [format!("{admission}, so it cannot tell whether writes succeeded."), self.rest]
            }
            None => [self.rest, format!("{admission}.")],
        };
        sentences.join(" ").trim().to_owned()
    }
}

/// Returns the run's health and its headline. That mentions an aside only if there is no cause.
pub(super) fn summarize(
    cx: &RunContext,
    losses: &[Option<LeaderLoss>],
    explanations: &[Explanation],
) -> (Health, Headline) {
    let (causes, asides) =
        explanations.split_at(explanations.partition_point(|explanation| !explanation.is_aside));
    let (health, mut headline) = of_causes(cx, losses, causes);
    if let ([], [aside, ..]) = (causes, asides) {
        headline.rest =
            format!("{} {}", headline.rest, aside.summary.text(cx)).trim_start().to_owned();
    }
    (health, headline)
}

/// Returns the run's health, and a headline with the state at the end and the main cause.
fn of_causes(
    cx: &RunContext,
    losses: &[Option<LeaderLoss>],
    causes: &[Explanation],
) -> (Health, Headline) {
    // A stuck cluster is explained only by a cause that still applies.
    let health = health(cx, losses, causes);
    let cause = causes.iter().find(|explanation| explanation.is_current || health != Health::Stuck);
    if cx.has_measured_outages() {
        return (health, for_operator(cx, health, cause));
    }
    let cause = cause.map(|explanation| explanation.summary.clone());
    let no_reason = || Sentence::from(NO_REASON.to_owned());
    let (state, reason) = match health {
        Health::Stuck => (stuck(cx), Some(cause.unwrap_or_else(no_reason))),
        Health::Unstable => (unstable(cx).into(), Some(cause.unwrap_or_else(no_reason))),
        Health::Recovered => {
            let has_changed = cx.leaderships().count() > 1 && rival(cx).is_none();
            (ending(cx), cause.or(has_changed.then(no_reason)))
        }
        Health::Unknown if cx.may_miss_victories => {
            (ending(cx), Some(NO_VICTORY.to_owned().into()))
        }
        Health::Steady | Health::Unknown => (ending(cx), cause),
    };
    // `raftbank test` gives its own explanation of a failure.
    let text = match reason.filter(|_| !course::is_explained(cx)) {
        Some(reason) => state.followed_by(cx, &reason),
        None => state.text(cx),
    };
    (health, Headline::new(text))
}

/// Returns the headline of a production log: the outages, their main cause, and the last leader.
fn for_operator(cx: &RunContext, health: Health, cause: Option<&Explanation>) -> Headline {
    let outages = &cx.timelines.outages;
    // After a storage failure, Raft may work while writes are refused, so do not claim that there
    // was no outage.
    let is_refusing =
        outages.is_empty() && cause.is_some_and(|cause| cause.is(CauseKind::StorageFailure));
    let mut length = (!is_refusing).then(|| lengths::of_outages(cx));
    let all_clear = length.take_if(|_| outages.is_empty());
    let is_unexplained = outages.iter().any(|outage| outage.least_us > 0);
    let no_reason = is_unexplained.then(|| NO_REASON.to_owned());
    let reason = cause.map(|explanation| explanation.summary.text(cx)).or(no_reason);

    // End with who leads, or with why the log cannot say.
    let has_unnamed_leader =
        !outages.is_empty() && cx.timelines.ongoing_outage().is_none() && !cx.has_shut_down();
    let state = match (health, cx.current_leader()) {
        (Health::Unstable, _) => Some(unstable(cx)),
        _ if rival(cx).is_some() => Some(ending(cx).text(cx)),
        (_, Some(leadership)) if !leadership.is_identified() => {
            Some(format!("The last recognised leader is {}.", cx.name(leadership.leader)))
        }
        (_, Some(leadership)) if cx.timelines.possible_pause_us.is_some() => {
            Some(format!("{} at the end, as far as it knows.", leads(cx, leadership)))
        }
        (_, Some(leadership)) => Some(format!("{} at the end.", leads(cx, leadership))),
        (Health::Stuck, _) => None,
        _ if has_unnamed_leader => Some(
            "The cluster had a leader again later, but its name was not recognised.".to_owned(),
        ),
        _ if reason.is_some()
            && (cx.last_period().leadership.is_none()
                || cx.timelines.ongoing_outage().is_some()) =>
        {
            None
        }
        _ => Some(ending(cx).text(cx)),
    };
    let rest = [length, reason, state].into_iter().flatten().collect::<Vec<_>>().join(" ");
    Headline { all_clear, rest }
}

/// Returns the worst state that the run shows. Free text cannot outweigh a test that passed.
fn health(cx: &RunContext, losses: &[Option<LeaderLoss>], causes: &[Explanation]) -> Health {
    let has_passed_test = cx.is_free_text() && cx.has_passed() == Some(true);
    if !has_passed_test && is_stuck(cx, causes) {
        return Health::Stuck;
    }
    if !has_passed_test && is_unstable(cx, losses) {
        return Health::Unstable;
    }
    let has_led_to_the_end = cx.has_shut_down() && cx.last_period().leadership.is_some();
    if cx.current_leader().is_none() && !has_led_to_the_end {
        return Health::Unknown;
    }

    // The run ends with a leader. It was steady if every change was intended.
    let is_intended = |cause: &Explanation| {
        cause.is(CauseKind::PlannedTransfer) || cause.is(CauseKind::MembershipChange)
    };
    let has_unplanned_outage = cx.timelines.outages.iter().any(|outage| !outage.is_planned);
    let is_planned = losses.iter().flatten().all(|loss| *loss == LeaderLoss::Transfer)
        && causes.iter().all(is_intended)
        && !(cx.has_measured_outages() && has_unplanned_outage);
    if is_planned { Health::Steady } else { Health::Recovered }
}

/// Whether the log proves that a run which [`is_stuck`] is so as a whole, and to its end.
///
/// In a product's log, a minority without a leader proves nothing: the others may have one. Nor does
/// a long outage, if the server with the last line has just become a follower.
pub(super) fn proves_stuck(cx: &RunContext, causes: &[Explanation]) -> bool {
    if !cx.has_measured_outages() || causes.iter().any(|explanation| explanation.blocks_writes) {
        return true;
    }
    let last_speaker = cx.log.events[cx.last_event()].server;
    let mut own =
        cx.run.events.clone().rev().filter(|event| cx.log.events[*event].server == last_speaker);
    let is_follower = own.find_map(|event| match (cx.log.events[event].kind, cx.detail(event)) {
        (EventKind::Follow { .. }, _) => Some(true),
        (EventKind::Timeout { .. } | EventKind::Lead { .. } | EventKind::Crash, _) => Some(false),
        (_, Some(Detail::PreCandidate { .. })) => Some(false),
        _ => None,
    });
    let lacks_majority = cx.timelines.ongoing_outage().is_some_and(|outage| outage.least_us > 0);
    lacks_majority && is_follower != Some(true)
}

/// Whether the servers that the log shows cannot commit at the end of the run.
fn is_stuck(cx: &RunContext, causes: &[Explanation]) -> bool {
    if cx.may_miss_victories && cx.current_leader().is_none() {
        return false;
    }
    let has = |kind| has_current(causes, kind);
    let period = cx.last_period();
    if causes.iter().any(|explanation| explanation.blocks_writes) {
        return true;
    }

    // A production log must end in an outage. A long one is enough, but a short one needs a server
    // that is still campaigning.
    if cx.has_measured_outages() {
        let Some(outage) = cx.timelines.ongoing_outage() else { return false };
        if outage.least_us > cx.timelines.timing.detection_us {
            return true;
        }
        // A server that became a follower again may have found a leader.
        let leaderless = cx.contacts().filter_map(|contact| contact.ongoing());
        let last_lines = leaderless.map(|leaderless| leaderless.range.events[1]);
        // etcd names that leader only in its next line. A leader that has just stepped down may
        // likewise be about to hear of its successor.
        let is_cut_short = |event: usize| match cx.log.events[event].kind {
            EventKind::Follow { .. } => cx.history.format == Format::Etcd,
            _ => cx.detail(event) == Some(Detail::QuorumLost),
        };
        let campaigning = last_lines.filter(|event| !is_cut_short(*event)).count();
        // The servers that do not campaign may have a leader whose election the log lacks.
        let is_up = |server: &Server| {
            cx.presence(*server).downtimes.last().is_none_or(|downtime| downtime.restart.is_some())
        };
        let calm = cx.run.speakers.iter().filter(is_up).count().saturating_sub(campaigning);
        let are_most_calm = campaigning > 0 && 2 * calm > cx.run.speakers.len();
        if are_most_calm || (outage.least_us == 0 && cx.run.speakers.len() > campaigning.max(1)) {
            return false;
        }
        let is_witnessed = !period.failed.is_empty()
            && period.failed.iter().all(|campaign| !campaign.is_own)
            && period.leadership.is_none_or(|leadership| leadership.end.is_none());
        if !is_witnessed && campaigning == 0 {
            return false;
        }
    }
    if has(CauseKind::MajorityLost) || has(CauseKind::CommitStalled) {
        return true;
    }

    // Otherwise the cluster must be without a leader, and have failed repeatedly to elect one.
    if period.leaderless_from.is_none() || cx.has_shut_down() {
        return false;
    }
    // A commit implies a leader, even if no line names it.
    let commit = cx.history.commit.map(|(_, event)| event);
    let campaigns = period.failed.iter().copied().filter(|campaign| Some(campaign.begin) > commit);
    let campaigns = campaigns.filter(|campaign| campaign.is_own || campaign.term > 0);
    let needed = if cx.is_production() { 2 } else { 3 };
    attempts(campaigns) >= needed || has(CauseKind::Unanswered)
}

/// Whether leaders keep changing: several had short tenures, and the last has not yet lasted much
/// longer.
fn is_unstable(cx: &RunContext, losses: &[Option<LeaderLoss>]) -> bool {
    // Free text seldom shows that the test stopped or disconnected a leader.
    let may_be_tested = cx.is_free_text() && cx.has_passed() != Some(false);
    let tenures = cx.leader_periods.iter().zip(losses).filter_map(|(period, loss)| {
        let is_intended = matches!(loss, Some(LeaderLoss::Transfer | LeaderLoss::Stopped))
            || may_be_tested && *loss == Some(LeaderLoss::Unexplained);
        (!is_intended).then_some(cx.elapsed_us(period.leadership?.begin, period.next?.begin))
    });
    let mut tenures: Vec<_> = tenures.filter(|us| *us < SHORT_TENURE_US).collect();
    tenures.sort_unstable();
    if tenures.len() < UNSTABLE_CHANGES {
        return false;
    }
    let Some(last) = cx.last_period().leadership else { return false };
    let usual_us = tenures[tenures.len() / 2];
    cx.elapsed_us(last.begin, cx.last_event()) <= usual_us * SETTLED_FACTOR
}

/// Describes the end of a stuck run, with a duration if the log proves one.
fn stuck(cx: &RunContext) -> Sentence {
    let period = cx.last_period();
    let no_leader = || "No leader was recognised at the end.".to_owned().into();
    if period.leaderless_from.is_none() {
        return period.leadership.map_or_else(no_leader, |leadership| {
            let term = cx.term(leadership.term);
            Sentence::about(leadership.leader, format!("leads{term}, but seems unable to commit."))
        });
    }
    if let Some(outage) = cx.timelines.ongoing_outage().filter(|outage| outage.least_us > 0) {
        return format!("No leader was recognised for the last {}.", Span(outage.least_us)).into();
    }
    let own = period.challengers.iter().find_map(|server| cx.contact(server).ongoing());
    let is_timed = cx.history.shows.times && !cx.is_free_text();
    match own.filter(|leaderless| is_timed && leaderless.range.length_us() > 0) {
        Some(leaderless) => {
            let mut sentence = lengths::of_leaderless(cx, leaderless);
            sentence.rest.push('.');
            sentence
        }
        None if period.challengers.is_empty() => no_leader(),
        None => Sentence::about(period.challengers, "had no leader at the end."),
    }
}

/// Formats a clause such as `S1 leads term 4`.
fn leads(cx: &RunContext, leadership: &Leadership) -> String {
    format!("{} leads{}", cx.name(leadership.leader), cx.term(leadership.term))
}

fn unstable(cx: &RunContext) -> String {
    let span = cx.lasting("in", cx.run.events.start, cx.last_event());
    format!("{} leaderships{span}.", cx.leaderships().count())
}

/// Returns the previous leader, if the log gives it the same term as the last one.
fn rival(cx: &RunContext) -> Option<Server> {
    let mut latest = cx.leaderships().rev();
    let (last, before) = (latest.next()?, latest.next()?);
    (last.term > 0 && last.term == before.term && last.leader != before.leader)
        .then_some(before.leader)
}

/// Describes the end of a run that is neither stuck nor unstable.
fn ending(cx: &RunContext) -> Sentence {
    let period = cx.last_period();
    // Without any leader, there are at most elections to report.
    let Some(last) = period.leadership else {
        let (Some(latest), Some(_)) = (period.failed.last(), period.leaderless_from) else {
            return "No line was recognised as naming a leader.".to_owned().into();
        };
        let elections = plural(period.failed.len(), "an election", "elections");
        let terms = period.failed.iter().map(|campaign| campaign.term);
        let in_terms = if latest.is_pre_vote { String::new() } else { cx.in_terms(terms.clone()) };
        let outcome = if cx.may_miss_victories { "" } else { "; no win was recognised" };
        let sentence =
            Sentence::about(period.challengers, format!("started {elections}{in_terms}{outcome}."));
        // After a list of terms, "It" would be unclear.
        let has_list = !latest.is_pre_vote && lists_terms(terms);
        return if has_list { sentence.text(cx).into() } else { sentence };
    };

    // Otherwise name the last leader, and say whether it still leads.
    let (name, term) = (cx.name(last.leader), cx.term(last.term));
    if let Some(rival) = rival(cx) {
        let rival = cx.name(rival);
        return format!("{rival} and then {name} became leader; the log gives{term} for both.")
            .into();
    }
    match (cx.current_leader(), cx.leaderships().count() - 1) {
        (Some(_), 0) if last.term == 0 => Sentence::about(last.leader, "is the leader."),
        (Some(_), 0) => Sentence::about(last.leader, format!("leads{term}.")),
        (Some(_), changes) => {
            format!("The leader changed {}, and {name} leads{term} at the end.", times(changes))
                .into()
        }
        (None, _) if cx.has_shut_down() => {
            let speakers = cx.run.speakers;
            let who =
                if speakers.len() > 1 { "the servers".to_owned() } else { cx.names(speakers) };
            Sentence::about(last.leader, format!("led{term} until {who} stopped."))
        }
        (None, _) => {
            Sentence::about(last.leader, format!("led{term}; no successor was recognised."))
        }
    }
}
