//! Answers "Why is there no leader?": describes the election in progress, or what prevents one.
//!
//! A *remedy* is an action that the answer suggests. A *pre-vote* is a trial round in which a
//! server asks whether it could win, before it raises its term. A *transfer* here is one of
//! leadership (`handover`), not of money.

use super::context::{ExplainContext, goes_down, is_quorum};
use super::facts::{BallotState, ElectionFact, LeaderLoss, NetworkFact};
use super::vote::{self, Ballot};
use super::words::{log_end, took};
use super::{Answer, Claim, Reason, Remedy, damage, extension, handover, lag, server, slow_disk};
use raftbank_bank::base::{Membership, Rule, ServerId, Set, Term};
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::Role;
use raftbank_sim::trace::{Event, EventKind};
use raftbank_text::{list, plural};
use raftbank_view::{Obstacle, Tally};

/// Explains why no server leads, or names the leader.
pub(crate) fn answer(context: &ExplainContext<'_>) -> Answer {
    match context.leader() {
        Some(leader) => with_leader(context, leader),
        None => without_leader(context),
    }
}

/// Names the leader, and explains whatever keeps it from committing.
fn with_leader(context: &ExplainContext<'_>, leader: &Server) -> Answer {
    let id = leader.id();
    let term = leader.raft().term();
    let claim = Claim::Leads { server: id, term };
    let no_quorum = lacks_quorum(context, leader).or_else(|| superseded(context, leader));
    let headline = match &no_quorum {
        None => stalled_headline(context, leader)
            .unwrap_or_else(|| format!("There is a leader: {id} leads term {term}.")),
        Some(_) => format!("{id} leads term {term}, but can commit nothing."),
    };
    let remedies = remedies(context, leader.raft().membership(), &Set::from([id]));
    let remedies = if no_quorum.is_some() { remedies } else { Vec::new() };
    Answer::new(headline, claim)
        .because(no_quorum)
        .because(obstacles(context, leader))
        .because(vote::won(context, id, term))
        .because(extension::took_over(context, id))
        .with_remedies(remedies)
}

/// Returns a headline if the leader reaches a majority but still makes no progress.
pub(crate) fn stalled_headline(context: &ExplainContext<'_>, leader: &Server) -> Option<String> {
    let id = leader.id();
    let raft = leader.raft();
    let leads = format!("{id} leads term {}", raft.term());
    if let Some(clause) = handover::stalled(context, leader) {
        return Some(format!("{leads}, but mines nothing: it {clause}."));
    }
    // `counted` holds the voters that the leader can exchange messages with, itself included.
    let reached = context.reach(leader).counted;
    let (refusing, willing): (Set<ServerId>, Set<ServerId>) =
        reached.into_iter().partition(|voter| lag::keeps_refusing(context, leader, *voter));
    (!refusing.is_empty() && !is_quorum(raft.membership(), &willing)).then(|| {
        format!("{leads}, but commits nothing: its blocks are refused by {}.", list(&refusing))
    })
}

/// Describes a leader's ongoing transfer, and the followers that refuse its blocks.
pub(crate) fn obstacles(context: &ExplainContext<'_>, leader: &Server) -> Vec<Reason> {
    let followers = leader.raft().membership().all();
    let refusals = followers.filter_map(|id| Some(lag::refusal(context, leader, id)?.reason));
    handover::under_way(context, leader).into_iter().chain(refusals).collect()
}

/// Explains that a server is paused or cannot reach a quorum; `None` if neither is the case.
pub(crate) fn lacks_quorum(context: &ExplainContext<'_>, leader: &Server) -> Option<Reason> {
    let id = leader.id();
    if let Some(paused) = context.not_running(id) {
        return Some(paused);
    }
    let reach = context.reach(leader);
    let barriers = reach.absent().into_iter().filter_map(|other| context.unreachable(id, other));
    (!reach.is_quorum()).then(|| reaches(context, leader).because(barriers))
}

/// Explains that a later term, unknown to this leader, keeps it from committing.
pub(crate) fn superseded(context: &ExplainContext<'_>, server: &Server) -> Option<Reason> {
    match context.view.authority(server.id())?.obstacle? {
        Obstacle::Replaced(by, term) => Some(
            Reason::new(format!("{by} leads term {term}."))
                .because(context.unreachable(server.id(), by)),
        ),
        Obstacle::Outdated => Some(Reason::new(format!(
            "Others are in term {} already, in which nobody leads.",
            context.latest_term()
        ))),
        _ => None,
    }
}

fn without_leader(context: &ExplainContext<'_>) -> Answer {
    let members = context.members();
    let mut reasons: Vec<Reason> = last_leader(context).into_iter().collect();
    let (headline, more) = election_status(context);
    reasons.extend(more);
    reasons.extend(extension::last_stepped_down(context));
    // A *connected* voter is running, and reaches a quorum of servers that may vote for it.
    let electable = !context.view.connected_voters().is_empty();
    let everybody = members.all().collect();
    let remedies = if electable { Vec::new() } else { remedies(context, &members, &everybody) };
    Answer::new(format!("There is no leader: {headline}"), Claim::NoLeader)
        .because(reasons)
        .with_remedies(remedies)
}

/// Returns a clause that completes "There is no leader: …", with its reasons.
pub(crate) fn election_status(context: &ExplainContext<'_>) -> (String, Vec<Reason>) {
    let voters = context.up().filter(|server| context.view.is_voter(server.id()));
    let running: Vec<&Server> = voters.filter(|voter| context.is_running(voter.id())).collect();
    // Damaged disks may have left too few voters for any election, even after all repairs, which
    // `closed` detects. That comes first, because servers may keep campaigning even then.
    if let Some(closed) = damage::closed(context) {
        return closed;
    }

    // No election can succeed without a connected majority, or if its disks are too slow. If
    // abstaining voters are the only obstacle to a majority, the answer says so.
    if context.view.connected_voters().is_empty() {
        let blocked = damage::blocked_by_abstainers(context);
        return blocked.unwrap_or_else(|| no_majority(context, &running));
    }
    if let Some(too_slow) = slow_disk::no_election(context, &running) {
        return too_slow;
    }

    // Otherwise it is a matter of time. A failed transfer explains why there is a gap at all.
    let (text, mut reasons) = next_election(context, &running);
    reasons.extend(running.iter().filter_map(|voter| slow_disk::describe(context, voter.id())));
    match handover::failed(context) {
        Some((clause, reason)) => {
            (format!("{clause}; {text}"), [reason].into_iter().chain(reasons).collect())
        }
        None => (text, reasons),
    }
}

/// Describes the progress towards an election among voters that can reach a majority.
fn next_election(context: &ExplainContext<'_>, voters: &[&Server]) -> (String, Vec<Reason>) {
    // A server that does not know that it has lost its vote times out and campaigns too.
    let others = context.up().filter(|server| {
        !context.view.is_voter(server.id()) && context.times_out_in(server).is_some()
    });
    let running: Vec<&Server> = voters.iter().copied().chain(others).collect();
    let in_role = |role| running.iter().copied().filter(move |server| server.raft().role() == role);

    // The furthest stage is described: an election in the latest term, or else a pre-vote. The
    // voters' latest term comes first, since such a server may be far ahead of them in vain.
    let of_voters = context.up().filter(|server| context.view.is_voter(server.id()));
    let of_voters = of_voters.map(|voter| voter.raft().term()).max();
    for term in of_voters.into_iter().chain([context.latest_term()]) {
        let candidates =
            Vec::from_iter(in_role(Role::Candidate).filter(|server| server.raft().term() == term));
        if !candidates.is_empty() {
            return election(context, term, &candidates);
        }
    }
    let cannot_win = outdated_candidates(context, &running);
    let is_voter = |server: &&Server| context.view.is_voter(server.id());
    let pre_candidates = Vec::from_iter(in_role(Role::PreCandidate).filter(is_voter));
    if let Some(pre_candidate) = pre_candidates.first() {
        let states = pre_candidates.iter().map(|server| pre_vote_state(context, server));
        let reasons = states.chain(cannot_win).collect();
        let text =
            format!("{} is requesting pre-votes before it starts an election.", pre_candidate.id());
        return (text, reasons);
    }

    // Nobody is campaigning, so the first election timeout decides what happens next.
    let mut reasons = cannot_win;
    let timers =
        running.iter().filter_map(|server| Some((context.times_out_in(server)?, server.id())));
    let timers: Set<_> = timers.collect();
    let text = match timers.first() {
        Some((left, first)) => {
            let left = took(*left);
            match no_timeout_yet(context) {
                Some(clause) => format!("{clause} {first}'s will be the first, in {left}."),
                None => {
                    format!("no election is under way. {first} times out first, in {left}.")
                }
            }
        }
        None => "no server that is up may start an election.".to_owned(),
    };
    for (left, id) in timers.iter().skip(1) {
        reasons.push(Reason::new(format!("{id} times out in {}.", took(*left))));
    }
    (text, reasons)
}

/// States that no election has started since the last leadership ended, if the trace proves that.
fn no_timeout_yet(context: &ExplainContext<'_>) -> Option<String> {
    let since = last_term_led(context).map(|(_, _, ended)| ended);
    let campaign = context.newest(|kind| {
        matches!(kind, EventKind::Server(_, Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_)))
    });
    let is_true = match since {
        Some(since) => campaign.is_none_or(|campaign| campaign.id < since.id),
        None => campaign.is_none() && context.is_complete(),
    };
    is_true.then(|| context.describe(ElectionFact::NoTimeoutYet { since }).text)
}

/// Returns the clause and the reasons for a cluster in which no voter reaches a majority.
fn no_majority(context: &ExplainContext<'_>, running: &[&Server]) -> (String, Vec<Reason>) {
    let voters = context.world.nodes().map(|(id, _)| id).filter(|id| context.view.is_voter(*id));
    let mut reasons: Vec<Reason> = voters.filter_map(|voter| context.not_running(voter)).collect();
    reasons.extend(running.iter().map(|server| {
        let id = server.id();
        let members = server.raft().membership();
        let links = members.all().filter(|other| context.is_running(*other) && *other != id);
        let links = links.filter_map(|other| context.link_broken(id, other));
        reaches(context, server).because(links).because(extension::term_held(context, server))
    }));
    let text = match running {
        [] => "no voter is up and running.",
        _ => "no server can get answers from a majority.",
    };
    (text.to_owned(), reasons)
}

fn reaches(context: &ExplainContext<'_>, server: &Server) -> Reason {
    context.describe(NetworkFact::Reaches { server: server.id(), voters: context.reach(server) })
}

/// Describes the election of `term`, and whether any of its candidates can still win.
fn election(
    context: &ExplainContext<'_>,
    term: Term,
    candidates: &[&Server],
) -> (String, Vec<Reason>) {
    let mut cannot_win = Vec::new();
    let mut reasons = Vec::new();
    for candidate in candidates {
        // A candidate can win while the votes that are neither refused nor lost make a quorum.
        let ballots = vote::ballots(context, candidate);
        let open = ballots
            .iter()
            .filter(|ballot| !matches!(ballot.state, BallotState::Refused | BallotState::Lost));
        if !is_quorum(candidate.raft().membership(), &open.map(|ballot| ballot.voter).collect()) {
            cannot_win.push(candidate.id());
        }
        reasons.push(election_state(context, candidate, ballots));
    }
    let names = list(candidates.iter().map(|candidate| candidate.id()));
    let none_can_win = cannot_win.len() == candidates.len();
    let text = match candidates {
        [_, _, ..] if none_can_win => format!("the vote of term {term} is split between {names}."),
        [only] if none_can_win => {
            format!("{} started an election in term {term} and cannot win it.", only.id())
        }
        _ => {
            let verb = plural(candidates.len(), "is a candidate", "are candidates");
            format!("an election is under way. {names} {verb} in term {term}.")
        }
    };
    (text, reasons)
}

/// Describes the votes or pre-votes that a server has counted.
fn counted(context: &ExplainContext<'_>, candidate: &Server) -> Reason {
    let raft = candidate.raft();
    context.describe(ElectionFact::Counted {
        candidate: candidate.id(),
        term: raft.term(),
        pre_vote: raft.role() == Role::PreCandidate,
        granted: Tally::of(raft.membership(), |voter| raft.votes().get(&voter) == Some(&true)),
    })
}

/// Describes the state of a candidate's election.
pub(crate) fn election_state(
    context: &ExplainContext<'_>,
    candidate: &Server,
    ballots: Vec<Ballot>,
) -> Reason {
    let id = candidate.id();
    let raft = candidate.raft();
    let is_start =
        |fact: &Fact| matches!(fact, Fact::BecameCandidate(term) if *term == raft.term());
    let began = context.newest_fact(id, is_start);
    let left = context.times_out_in(candidate);
    let again = left.map(|left| Reason::new(format!("It tries again in {}.", took(left))));
    // The candidate's own vote needs no explanation once it counts.
    let is_notable = |ballot: &Ballot| ballot.voter != id || ballot.state != BallotState::Granted;
    let reasons = ballots.into_iter().filter(is_notable).map(|ballot| ballot.reason);
    counted(context, candidate).and(again).citing(began).because(reasons)
}

/// Describes the state of a server's pre-vote.
pub(crate) fn pre_vote_state(context: &ExplainContext<'_>, pre_candidate: &Server) -> Reason {
    let ballots = vote::ballots(context, pre_candidate).into_iter();
    let others = ballots.filter(|ballot| ballot.voter != pre_candidate.id());
    counted(context, pre_candidate)
        .because(extension::term_held(context, pre_candidate))
        .because(others.map(|ballot| ballot.reason))
}

/// Lists the servers that cannot win because too many others have a more up-to-date log.
fn outdated_candidates(context: &ExplainContext<'_>, running: &[&Server]) -> Vec<Reason> {
    if !context.is_on(Rule::ElectionRestriction) {
        return Vec::new();
    }
    let last = |server: &Server| server.raft().log().last();
    let mut reasons = Vec::new();
    for server in running {
        let id = server.id();
        let own = last(server);
        let reached = context.reach(server).counted;
        let ahead =
            |other: &ServerId| context.server(*other).is_some_and(|other| last(other) > own);
        // A server whose disk lost blocks may withhold its vote anyway, so it is left out.
        let votes = |other: &ServerId| {
            context.server(*other).is_some_and(|voter| !voter.raft().withholds_vote_from(own))
        };
        let reached: Set<ServerId> = reached.into_iter().filter(votes).collect();
        let for_it = reached.iter().copied().filter(|other| !ahead(other)).collect();
        let members = server.raft().membership();
        // The log is only to blame if the server would otherwise have a quorum.
        if is_quorum(members, &reached) && !is_quorum(members, &for_it) {
            let ahead: Vec<ServerId> = reached.iter().copied().filter(ahead).collect();
            reasons.push(Reason::new(format!(
                "{id} cannot win: its log ends at {}, and {} {} a more up-to-date one (§5.4.1).",
                log_end(own),
                list(&ahead),
                plural(ahead.len(), "has", "have"),
            )));
        }
    }
    reasons
}

/// Returns the most recent leader, if there is none now, with the events that began and ended its
/// leadership.
pub(crate) fn last_term_led<'a>(
    context: &ExplainContext<'a>,
) -> Option<(ServerId, &'a Event, &'a Event)> {
    if context.leader().is_some() {
        return None;
    }
    let won = context.newest(|kind| matches!(kind, EventKind::Server(_, Fact::BecameLeader(_))))?;
    let id = won.kind.server()?;
    Some((id, won, context.trace.after(won.id).find(|event| ends(event, id))?))
}

/// Describes the last leader and how it lost its leadership.
fn last_leader(context: &ExplainContext<'_>) -> Option<Reason> {
    let (id, won, ended) = last_term_led(context)?;
    let EventKind::Server(_, Fact::BecameLeader(term)) = won.kind else { return None };
    // A leader steps down within its term for two reasons, which the event's cause tells apart. A
    // timer means that it has not heard from a majority (CheckQuorum, dissertation §6.2). Otherwise
    // a follower's reply or its own disk write has committed a membership that removes it.
    let how = match (&ended.kind, context.cause(ended).map(|cause| &cause.kind)) {
        (EventKind::Crashed { .. }, _) => LeaderLoss::Crashed,
        (EventKind::Stopped(_, reason), _) => LeaderLoss::Stopped(reason),
        (EventKind::Server(_, Fact::BecameFollower(later, _)), _) if *later > term => {
            LeaderLoss::LaterTerm(*later)
        }
        (_, Some(EventKind::Timer(_))) => LeaderLoss::NoQuorum,
        _ => LeaderLoss::Removed,
    };
    Some(context.describe(ElectionFact::Led { leader: id, term, won, ended, how }))
}

/// Whether an event ends the leadership of a server, given that it is leader.
pub(crate) fn ends(event: &Event, leader: ServerId) -> bool {
    goes_down(&event.kind, leader)
        || matches!(event.kind, EventKind::Server(server, Fact::BecameFollower(..)) if server == leader)
}

/// Suggests actions that would reconnect a majority. A broken link only counts if it touches one of
/// the servers in `whose`.
pub(crate) fn remedies(
    context: &ExplainContext<'_>,
    members: &Membership,
    whose: &Set<ServerId>,
) -> Vec<Remedy> {
    let mut remedies = Vec::new();
    let voters: Vec<ServerId> = members.all().filter(|id| members.is_voter(*id)).collect();
    let running: Vec<ServerId> =
        voters.iter().copied().filter(|id| context.is_running(*id)).collect();
    let broken = running.iter().any(|one| {
        running.iter().any(|other| {
            let concerns = whose.contains(one) || whose.contains(other);
            one != other && concerns && context.link_broken(*one, *other).is_some()
        })
    });
    if broken {
        remedies.push(Remedy::heal());
    }
    let down = voters.iter().filter(|voter| context.server(**voter).is_none());
    remedies.extend(down.filter_map(|voter| server::remedy(context, *voter)));
    let paused = voters.iter().filter(|voter| context.is_paused(**voter));
    remedies.extend(paused.map(|voter| Remedy::resume(*voter)));
    remedies
}
