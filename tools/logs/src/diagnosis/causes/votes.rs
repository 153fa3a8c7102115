//! Explains repeatedly failing elections: unanswered requests, refusals, split votes and uncounted
//! votes.

use super::tally::{self, Failure, Tally, attempts};
use super::{Explanation, LeaderLoss, advice};
use crate::diagnosis::history::{Answer, WarningKind};
use crate::diagnosis::periods::LeaderPeriod;
use crate::diagnosis::run_context::{RunContext, Sentence, repeatedly, statement};
use crate::{CauseKind, Refusal, Servers};
use raftbank_text::{capitalize, plural};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A healthy cluster may need a second or third election by chance.
const REPEATED: usize = 3;

/// A new cluster may spend this many terms waiting for its servers to start.
const FIRST_TERMS: u32 = 2;

/// The campaigns that failed in one way.
#[derive(Default)]
struct Group<'a> {
    tallies: Vec<Tally<'a>>,
    /// Whether they are from the run's last period.
    is_current: bool,
}

/// Returns one explanation for each kind of recurring election failure, most frequent first.
pub(super) fn explain(cx: &RunContext, losses: &[Option<LeaderLoss>]) -> Vec<Explanation> {
    let mut groups: BTreeMap<Failure, Group> = BTreeMap::new();
    for (period, loss) in cx.leader_periods.iter().zip(losses) {
        // A disruptive server's elections are explained with the leader that it deposed.
        if matches!(loss, Some(LeaderLoss::Disrupted(_))) && period.next.is_some() {
            continue;
        }
        let is_cut_off = matches!(loss, Some(LeaderLoss::MajorityLost { .. }));
        let mut of_period: BTreeMap<Failure, Vec<Tally>> = BTreeMap::new();
        for tally in tally::of_period(cx, period, is_cut_off) {
            if let Some(failure) = tally.failure {
                of_period.entry(failure).or_default().push(tally);
            }
        }
        of_period.retain(|failure, tallies| is_trouble(cx, period, *failure, tallies));
        for (failure, tallies) in of_period {
            let group = groups.entry(failure).or_default();
            // Failures at the end of the run are reported without the earlier ones.
            if period.next.is_none() {
                *group = Group { tallies, is_current: true };
            } else {
                group.tallies.extend(tallies);
            }
        }
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|(_, group)| Reverse(group.tallies.len()));
    let explanations = groups.into_iter().map(|(failure, Group { tallies, is_current })| {
        let explanation = match failure {
            Failure::Unanswered => unanswered(cx, &tallies),
            Failure::Refused(reason) => refused(cx, &tallies, Some(reason)),
            Failure::RefusedWithoutReason => refused(cx, &tallies, None),
            Failure::CandidateLostLeader => candidate_lost_leader(cx, &tallies),
            Failure::Split => split(cx, &tallies),
            Failure::Uncounted => uncounted(cx, &tallies),
        };
        // In a production log, failed elections are the effect of something else.
        let rank = if cx.is_production() { CauseKind::Unreachable } else { explanation.cause.kind };
        explanation.ranked_as(rank).current_if(is_current)
    });
    explanations.collect()
}

/// Whether a period's campaigns that failed in one way are worth reporting.
fn is_trouble(cx: &RunContext, period: &LeaderPeriod, failure: Failure, tallies: &[Tally]) -> bool {
    let is_startup = period.leadership.is_none()
        && period.next.is_some()
        && period.failed.first().is_some_and(|campaign| campaign.term <= FIRST_TERMS);
    // These refusals are Raft at work, and the cause is whatever began the election.
    let is_routine = match failure {
        Failure::Refused(Refusal::OutdatedLog) => period.next.is_some(),
        Failure::Refused(Refusal::StaleTerm | Refusal::Unstated) => cx.is_production(),
        _ => false,
    };
    let awaits_servers = is_startup && failure == Failure::Unanswered;
    let is_rare = tallies.len() * 4 < period.failed.len();
    if is_routine || awaits_servers || is_rare {
        return false;
    }
    // An operator may bring only a short piece of a long outage. One campaign is then enough, if
    // the log ends during the campaign or skips terms.
    let ends_leaderless =
        period.next.is_none() && cx.current_leader().is_none() && !cx.has_shut_down();
    let is_campaigning = |tally: &Tally| {
        if tally.campaign.is_own {
            return cx.contact(tally.campaign.candidate).ongoing().is_some();
        }
        let has_ended = period.leadership.is_some_and(|leadership| leadership.end.is_some());
        !has_ended && cx.history.restarts.is_empty()
    };
    let ends_in_campaign = ends_leaderless && tallies.iter().any(is_campaigning);
    let lacks_terms = period.skips_terms() && cx.history.restarts.is_empty();
    let is_excerpt = cx.is_production() && (ends_in_campaign || lacks_terms);
    is_excerpt || attempts(tallies.iter().map(|tally| tally.campaign)) >= REPEATED
}

fn candidates(tallies: &[Tally]) -> Servers {
    tallies.iter().map(|tally| tally.campaign.candidate).collect()
}

fn in_terms(cx: &RunContext, tallies: &[Tally]) -> String {
    let votes = tallies.iter().filter(|tally| !tally.campaign.is_pre_vote);
    cx.in_terms(votes.map(|tally| tally.campaign.term))
}

/// Formats a phrase such as `started elections in terms 3 and 5`.
fn started(cx: &RunContext, tallies: &[Tally]) -> String {
    let elections = plural(tallies.len(), "an election", "elections");
    format!("started {elections}{}", in_terms(cx, tallies))
}

/// Formats the start of a sentence, such as `S1 asked for votes 3 times`.
fn asked(tallies: &[Tally]) -> String {
    let request =
        if tallies.iter().all(|tally| tally.campaign.is_pre_vote) { "pre-votes" } else { "votes" };
    format!("asked for {request}{}", repeatedly(tallies.len()))
}

/// Explains vote requests that too few voters answered.
fn unanswered(cx: &RunContext, tallies: &[Tally]) -> Explanation {
    let history = cx.history;
    let silent: Servers = tallies.iter().flat_map(|tally| tally.silent.iter()).collect();

    let (asked, names) = (asked(tallies), cx.names(silent));
    let has_silent_candidate = candidates(tallies).iter().any(|server| silent.contains(server));
    let outcome = if tallies.iter().all(Tally::is_ignored_by_all) || has_silent_candidate {
        "no answer was recognised".to_owned()
    } else {
        format!("no answer from {names} was recognised")
    };
    let requests = [&tallies[0], &tallies[tallies.len() - 1]];
    let requests = requests.map(|tally| tally.campaign.request.unwrap_or(tally.campaign.begin));
    let text =
        format!("{} {asked}{}; {outcome}.", cx.names(candidates(tallies)), in_terms(cx, tallies));
    let mut shown = vec![statement(text, requests)];

    // Add why they were silent, if messages to them failed or they had stopped.
    let unreachable = tallies.iter().flat_map(|tally| tally.campaign.unreachable.iter());
    let unreachable: Servers = unreachable.filter(|peer| silent.contains(*peer)).collect();
    let failures = unreachable.iter().filter_map(|peer| {
        let warnings = history.warnings_of(WarningKind::Unreachable(peer));
        let mut own = warnings.filter(|warning| warning.server == tallies[0].campaign.candidate);
        let during = own.clone().find(|warning| warning.event >= tallies[0].campaign.begin);
        during.or_else(|| own.next_back()).map(|warning| warning.event)
    });
    let failures: Vec<_> = failures.collect();
    if !failures.is_empty() {
        shown.push(statement(format!("Messages to {} failed.", cx.names(unreachable)), failures));
    }
    let down = requests.iter().flat_map(|request| super::members::down_at(cx, *request).iter());
    let down = down.chain(tallies.iter().flat_map(|tally| tally.campaign.down.iter()));
    let down: Servers = down.filter(|peer| silent.contains(*peer)).collect();
    shown.extend(super::members::stops(cx, down, requests[1]));

    let mut summary = Sentence::about(candidates(tallies), format!("{asked}; {outcome}."));
    if let Some(event) = sign_of_two_voters(cx, tallies) {
        let name = cx.name(tallies[0].campaign.candidate);
        let text =
            format!("As far as {name} knows, there are two members, so a majority needs both.");
        summary.rest += &format!(" {text}");
        shown.push(statement(text, [event]));
    }
    Explanation::new(cx, CauseKind::Unanswered, summary, shown)
}

/// Returns the evidence that a product's cluster has two voters, as after `etcdctl member add` on a
/// single server: a list of them, or a whole campaign with one request. A candidate asks every voter.
fn sign_of_two_voters(cx: &RunContext, tallies: &[Tally]) -> Option<usize> {
    if !cx.is_production() || cx.run.servers.len() != 2 {
        return None;
    }
    if let Some(&(event, voters)) = cx.history.configurations.last() {
        return (voters.len() == 2).then_some(event);
    }
    let campaigns = tallies.iter().map(|tally| tally.campaign);
    let mut whole = campaigns.filter(|campaign| campaign.is_own && campaign.is_over);
    whole.find_map(|campaign| campaign.request.filter(|request| *request > campaign.begin))
}

/// Explains refused votes. `reason` is `None` if the log shows that there was no valid reason.
fn refused(cx: &RunContext, tallies: &[Tally], reason: Option<Refusal>) -> Explanation {
    let refusals = tallies.iter().flat_map(|tally| &tally.refusals);
    let is_cited = |answer: &&&Answer| answer.refusal == Some(reason.unwrap_or(Refusal::Unstated));
    let cited: Vec<_> = refusals.filter(is_cited).collect();
    let voters = cx.names(cited.iter().map(|answer| answer.voter).collect());
    let because = match reason {
        Some(Refusal::OutdatedLog) => ": the candidate's log was behind",
        Some(Refusal::HasLeader) => ": the voter still had a leader",
        Some(Refusal::StaleTerm) => ": the candidate's term was out of date",
        Some(Refusal::NotAMember) => ": the candidate was not in the voter's configuration",
        Some(_) => "",
        None => "; no valid reason was recognised",
    };
    let (asked, first) = (asked(tallies), tallies[0].campaign);
    let events = [cited[0].event, cited[cited.len() - 1].event];
    let count = repeatedly(cited.len());

    let why = match reason {
        None => format!(
            "{voters} refused{count}; neither an earlier vote in that term nor a more \
             up-to-date log than the candidate's was recognised."
        ),
        Some(Refusal::Unstated) => {
            format!("{voters} refused{count}; no reason was recognised.")
        }
        Some(_) => format!("{voters} refused{count}{because}."),
    };
    let mut shown = vec![statement(why, events)];
    if first.is_own {
        let text = format!(
            "{} {asked}{} and got refusals.",
            cx.names(candidates(tallies)),
            in_terms(cx, tallies)
        );
        shown.insert(0, statement(text, [first.request.unwrap_or(first.begin)]));
    }
    let summary =
        Sentence::about(candidates(tallies), format!("{asked} and got refusals{because}."));
    let explanation = Explanation::new(cx, CauseKind::VotesRefused, summary, shown);

    let Some(reason) = reason else {
        return explanation
            .suggesting(
                "The voters may keep their vote from an earlier term, or compare logs wrongly.",
            )
            .advising(
                "Check that votedFor is cleared whenever the term rises, and that a log that is \
                 equally up to date gets the vote (Raft paper, §5.4.1).",
            );
    };
    let explanation = match reason {
        Refusal::HasLeader => {
            explanation.suggesting("The leader reaches the voter, but may not reach the candidate.")
        }
        Refusal::NotAMember => explanation.suggesting("The candidate may have been removed."),
        _ => explanation,
    };
    match advice::after_refusal(reason, cx.history.format) {
        Some(advice) => explanation.advising(advice),
        None => explanation,
    }
}

fn candidate_lost_leader(cx: &RunContext, tallies: &[Tally]) -> Explanation {
    let (names, first) = (cx.names(candidates(tallies)), &tallies[0]);
    let summary =
        Sentence::about(candidates(tallies), "lost contact with a leader that the others kept.");
    let text = format!("{names} {}.", started(cx, tallies));
    let refusals = first.refusals.iter().map(|answer| answer.event);
    let shown = vec![
        statement(text, [first.campaign.begin]),
        statement("The others refused, since they still had that leader.".to_owned(), refusals),
    ];
    Explanation::new(cx, CauseKind::Unreachable, summary, shown).suggesting(format!(
        "Messages from {names} arrive, but the leader's to {names} may be lost."
    ))
}

fn split(cx: &RunContext, tallies: &[Tally]) -> Explanation {
    let terms = cx.terms(tallies.iter().map(|tally| tally.campaign.term));
    let in_terms = terms.as_ref().map_or(String::new(), |terms| format!(" in {terms}"));
    let summary = format!("The votes were split{in_terms}.");

    // Speak of rivals only if the log shows several candidates. Cite the campaigns of the first
    // term.
    let names = cx.names(candidates(tallies));
    let first_term = tallies.iter().filter(|tally| tally.campaign.term == tallies[0].campaign.term);
    let text = match (terms, candidates(tallies).len()) {
        (Some(terms), 2..) => {
            format!("{} had rival candidates and no known winner: {names}.", capitalize(&terms))
        }
        _ => format!("{names} {}; no win was recognised.", started(cx, tallies)),
    };
    let mut shown = vec![statement(text, first_term.map(|tally| tally.campaign.begin))];

    // Add one refusal that shows the split, if possible from the voter's own line.
    let refusals = tallies.iter().flat_map(|tally| &tally.refusals);
    let refusals = refusals.filter(|answer| answer.refusal == Some(Refusal::AlreadyVoted));
    if let Some(answer) = refusals.min_by_key(|answer| answer.is_received) {
        let text = format!("{} refused because it had already voted.", cx.name(answer.voter));
        shown.push(statement(text, [answer.event]));
    }
    Explanation::new(cx, CauseKind::SplitVotes, summary, shown)
        .suggesting("The election timeouts are too similar, or too short for the network's delay.")
}

fn uncounted(cx: &RunContext, tallies: &[Tally]) -> Explanation {
    let (names, first) = (cx.names(candidates(tallies)), &tallies[0]);
    let count = repeatedly(tallies.len());
    let summary = format!("A majority voted for {names}{count}, but no win was recognised.");
    let text = format!(
        "{names} had the votes of a majority{}; no win was recognised.",
        in_terms(cx, tallies)
    );
    let grants = first.grants.iter().map(|answer| answer.event);
    let shown = vec![statement(text, [first.campaign.begin].into_iter().chain(grants))];
    Explanation::new(cx, CauseKind::VotesUncounted, summary, shown).suggesting(
        "The answers are lost, come after the next timeout, or are not counted; or the win is not \
         logged.",
    )
}
