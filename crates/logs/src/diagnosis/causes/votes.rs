//! Explains repeatedly failing elections: unanswered requests, refusals, split votes and uncounted
//! votes.

use super::tally::{self, Failure, Tally, attempts};
use super::{Explanation, LeaderLoss, advice};
use crate::diagnosis::case::{Case, capitalized, repeatedly, statement};
use crate::diagnosis::history::{Answer, WarningKind};
use crate::diagnosis::timeline::LeaderPeriod;
use crate::{CauseKind, Refusal, Servers};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A healthy cluster may need a second or third election by chance.
const REPEATED: usize = 3;

/// A new cluster may spend this many terms waiting for its servers to start.
const FIRST_TERMS: u32 = 2;

pub(super) fn explain(case: &Case, downfalls: &[Option<LeaderLoss>]) -> Vec<Explanation> {
    let mut groups: BTreeMap<Failure, (bool, Vec<Tally>)> = BTreeMap::new();
    for (era, downfall) in case.eras.iter().zip(downfalls) {
        if matches!(downfall, Some(LeaderLoss::Disrupted(_))) && era.next.is_some() {
            continue;
        }
        let is_cut_off = matches!(downfall, Some(LeaderLoss::MajorityLost { .. }));
        let mut of_era: BTreeMap<Failure, Vec<Tally>> = BTreeMap::new();
        for tally in tally::of_era(case, era, is_cut_off) {
            if let Some(failure) = tally.failure {
                of_era.entry(failure).or_default().push(tally);
            }
        }
        of_era.retain(|failure, tallies| is_trouble(case, era, *failure, tallies));
        for (failure, tallies) in of_era {
            let group = groups.entry(failure).or_default();
            // Failures at the end of the run are reported without the earlier ones.
            if era.next.is_none() {
                *group = (true, Vec::new());
            }
            group.1.extend(tallies);
        }
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|(_, (_, tallies))| Reverse(tallies.len()));
    let explanations = groups.into_iter().map(|(failure, (is_current, tallies))| {
        let explanation = match failure {
            Failure::Unanswered => unanswered(case, &tallies),
            Failure::Refused(reason) => refused(case, &tallies, Some(reason)),
            Failure::RefusedWithoutReason => refused(case, &tallies, None),
            Failure::LeaderUnheard => leader_unheard(case, &tallies),
            Failure::Split => split(case, &tallies),
            Failure::Uncounted => uncounted(case, &tallies),
        };
        explanation.current_if(is_current)
    });
    explanations.collect()
}

fn is_trouble(case: &Case, era: &LeaderPeriod, failure: Failure, tallies: &[Tally]) -> bool {
    let is_startup = era.leadership.is_none()
        && era.next.is_some()
        && era.failed.first().is_some_and(|round| round.term <= FIRST_TERMS);
    if is_startup && failure == Failure::Unanswered || tallies.len() * 4 < era.failed.len() {
        return false;
    }
    // An operator's excerpt may hold a single round of a long outage.
    let is_open = era.next.is_none() && case.incumbent().is_none() && !case.has_shut_down();
    let is_excerpt = case.history.format.is_production() && (is_open || era.skips_terms());
    is_excerpt || attempts(tallies.iter().map(|tally| tally.round)) >= REPEATED
}

fn candidates(tallies: &[Tally]) -> Servers {
    tallies.iter().map(|tally| tally.round.candidate).collect()
}

fn in_terms(case: &Case, tallies: &[Tally]) -> String {
    case.in_terms(tallies.iter().filter(|it| !it.round.is_pre_vote).map(|it| it.round.term))
}

/// Formats the start of a sentence, such as `S1 asked for votes 3 times`.
fn asked(case: &Case, tallies: &[Tally]) -> String {
    let what = if tallies.iter().all(|it| it.round.is_pre_vote) { "pre-votes" } else { "votes" };
    format!("{} asked for {what}{}", case.names(candidates(tallies)), repeatedly(tallies.len()))
}

fn unanswered(case: &Case, tallies: &[Tally]) -> Explanation {
    let history = case.history;
    let silent: Servers = tallies.iter().flat_map(|tally| tally.silent.iter()).collect();
    let is_total = tallies.iter().all(|it| it.grants.is_empty() && it.refusals.is_empty());
    let is_everyone = tallies.iter().all(|it| {
        let voters = it.round.size.map(|size| size.voters());
        !it.round.asked.is_empty() && it.round.asked.is_subset(it.silent)
            || voters.is_some_and(|voters| it.silent.len() + 1 >= voters)
    });
    let (asked, names) = (asked(case, tallies), case.names(silent));
    let outcome = match is_total && is_everyone {
        true => "got no answer".to_owned(),
        false => format!("got no answer from {names}"),
    };
    let requests = [&tallies[0], &tallies[tallies.len() - 1]];
    let requests = requests.map(|tally| tally.round.request.unwrap_or(tally.round.begin));
    let text = format!("{asked}{} and {outcome}.", in_terms(case, tallies));
    let mut shown = vec![statement(text, requests)];

    let unreachable = tallies.iter().flat_map(|it| it.round.unreachable.iter());
    let unreachable: Servers = unreachable.filter(|it| silent.contains(*it)).collect();
    let failures = unreachable.iter().filter_map(|peer| {
        let warnings = history.warnings_of(WarningKind::Unreachable(peer));
        let mut own = warnings.filter(|it| it.server == tallies[0].round.candidate);
        let during = own.clone().find(|it| it.event >= tallies[0].round.begin);
        during.or_else(|| own.next_back()).map(|it| it.event)
    });
    let failures: Vec<_> = failures.collect();
    if !failures.is_empty() {
        shown.push(statement(format!("Messages to {} failed.", case.names(unreachable)), failures));
    }
    let down = tallies.iter().flat_map(|it| it.round.down.iter());
    let down: Servers = down.filter(|it| silent.contains(*it)).collect();
    shown.extend(super::members::stops(case, down, requests[1]));

    let summary = format!("{asked} and {outcome}.");
    let explanation = Explanation::new(case, CauseKind::Unanswered, summary, shown);
    let others: Servers = silent.iter().filter(|it| !down.contains(*it)).collect();
    let is_running = |server| history.member(server).last_event > Some(requests[0]);
    let is_alive = |server| {
        let member = history.member(server);
        member.last_event.max(member.last_heard) > Some(requests[1])
    };
    let gone: Servers = others.iter().filter(|it| !is_alive(*it)).collect();
    if others.is_empty() {
        explanation
    } else if gone.is_empty() && !others.iter().all(is_running) {
        explanation.suggesting(format!(
            "{} ran afterwards, so the silence was temporary or only one way.",
            case.names(others)
        ))
    } else if others.iter().all(is_running) {
        explanation.suggesting(format!(
            "{} went on running, so the requests or their answers are lost or ignored.",
            case.names(others)
        ))
    } else {
        let verb = if gone.len() == 1 { "is" } else { "are" };
        explanation.suggesting(format!("{} {verb} down or cut off.", case.names(gone)))
    }
}

/// Explains refused votes. `reason` is `None` if the log shows that there was no valid reason.
fn refused(case: &Case, tallies: &[Tally], reason: Option<Refusal>) -> Explanation {
    let refusals = tallies.iter().flat_map(|tally| &tally.refusals);
    let is_cited = |it: &&&Answer| it.refusal == Some(reason.unwrap_or(Refusal::Unstated));
    let cited: Vec<_> = refusals.filter(is_cited).collect();
    let voters = case.names(cited.iter().map(|answer| answer.voter).collect());
    let is_total = tallies.iter().all(|tally| tally.grants.is_empty() && tally.round.is_own)
        && tallies.len() > 1;
    let because = match reason {
        Some(Refusal::OutdatedLog) => ": the candidate's log was behind",
        Some(Refusal::HasLeader) => ": the voter still had a leader",
        Some(Refusal::StaleTerm) => ": the candidate's term was out of date",
        Some(Refusal::NotAMember) => ": the candidate was not in the voter's configuration",
        Some(_) => "",
        None => ", for no valid reason",
    };
    let outcome = if is_total { ", and every answer was a refusal" } else { " and met refusals" };
    let (asked, first) = (asked(case, tallies), tallies[0].round);
    let events = [cited[0].event, cited[cited.len() - 1].event];
    let count = repeatedly(cited.len());
    let why = match reason {
        None => format!(
            "{voters} refused{count} without having voted in that term, and without a more \
             up-to-date log than the candidate's."
        ),
        Some(Refusal::Unstated) => {
            format!("{voters} refused{count}, in lines that give no reason.")
        }
        Some(_) => format!("{voters} refused{count}{because}."),
    };
    let mut shown = vec![statement(why, events)];
    if first.is_own {
        let text = format!("{asked}{}{outcome}.", in_terms(case, tallies));
        shown.insert(0, statement(text, [first.request.unwrap_or(first.begin)]));
    }
    let summary = format!("{asked}{outcome}{because}.");
    let explanation = Explanation::new(case, CauseKind::VotesRefused, summary, shown);
    let Some(reason) = reason else {
        return explanation
            .suggesting("The voters keep their vote of an earlier term, or compare logs wrongly.")
            .advising(
                "Check that votedFor is cleared whenever the term rises, and that a log that is \
                 equally up to date gets the vote (Raft paper, §5.4.1).",
            );
    };
    let explanation = match reason {
        Refusal::HasLeader => {
            explanation.suggesting("The leader reaches the voter, but not the candidate.")
        }
        Refusal::NotAMember => {
            explanation.suggesting("The candidate was removed, and has not learned of it.")
        }
        _ => explanation,
    };
    match advice::after_refusal(reason, case.history.format) {
        Some(advice) => explanation.advising(advice),
        None => explanation,
    }
}

fn leader_unheard(case: &Case, tallies: &[Tally]) -> Explanation {
    let (names, first) = (case.names(candidates(tallies)), &tallies[0]);
    let summary = format!("{names} lost contact with a leader that the others kept.");
    let stood =
        format!("{names} stopped answering the leader, and stood{}.", in_terms(case, tallies));
    let refusals = first.refusals.iter().map(|answer| answer.event);
    let shown = vec![
        statement(stood, [first.round.begin]),
        statement("The others refused, since they still had that leader.".to_owned(), refusals),
    ];
    Explanation::new(case, CauseKind::Unreachable, summary, shown)
        .suggesting(format!("Messages from {names} arrive, but the leader's to {names} do not."))
}

fn split(case: &Case, tallies: &[Tally]) -> Explanation {
    let terms = case.terms(tallies.iter().map(|tally| tally.round.term));
    let summary = format!(
        "The votes were split{}.",
        terms.as_ref().map_or(String::new(), |it| format!(" in {it}"))
    );
    let names = case.names(candidates(tallies));
    let first_term = tallies.iter().filter(|it| it.round.term == tallies[0].round.term);
    let text = match (terms, candidates(tallies).len()) {
        (Some(terms), 2..) => {
            format!("{} had rival candidates and no winner: {names}.", capitalized(&terms))
        }
        _ => format!("{names} stood{} and did not win.", in_terms(case, tallies)),
    };
    let mut shown = vec![statement(text, first_term.map(|tally| tally.round.begin))];
    let refusals = tallies.iter().flat_map(|tally| &tally.refusals);
    let refusals = refusals.filter(|it| it.refusal == Some(Refusal::AlreadyVoted));
    shown.extend(refusals.min_by_key(|it| it.is_received).map(|it| {
        statement(format!("{} refused, having voted already.", case.name(it.voter)), [it.event])
    }));
    Explanation::new(case, CauseKind::SplitVotes, summary, shown)
        .suggesting("The election timeouts are too alike, or too short for the network's delay.")
}

fn uncounted(case: &Case, tallies: &[Tally]) -> Explanation {
    let (names, first) = (case.names(candidates(tallies)), &tallies[0]);
    let summary = format!(
        "A majority voted for {names}{}, but no leader came of it.",
        repeatedly(tallies.len())
    );
    let text =
        format!("{names} had the votes of a majority{} and did not lead.", in_terms(case, tallies));
    let events = [first.round.begin].into_iter().chain(first.grants.iter().map(|it| it.event));
    let shown = vec![statement(text, events)];
    Explanation::new(case, CauseKind::VotesUncounted, summary, shown).suggesting(
        "The answers are lost, come after the next timeout, or are not counted; or the victory is \
         not printed.",
    )
}
