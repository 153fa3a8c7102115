//! Answers "Why is there no leader?": describes the election in progress, or what prevents one.

use super::facts::{BallotState, ElectionFact, LeaderLoss, NetworkFact};
use super::scene::{ExplainContext, goes_down, is_quorum};
use super::vote::{self, Ballot};
use super::words::{have, list, took};
use super::{Answer, Claim, Reason, Remedy, damage, handover, lag, server};
use crate::base::{Membership, ServerId, Set, Term};
use crate::raft::{Position, Role};
use crate::server::{Fact, Server};
use crate::sim::Action;
use crate::trace::{Event, EventKind};
use crate::view::{Obstacle, Tally};

/// Explains why no server leads, or names the leader.
pub fn answer(scene: &ExplainContext<'_>) -> Answer {
    match scene.leader() {
        Some(leader) => there_is_one(scene, leader),
        None => there_is_none(scene),
    }
}

fn there_is_one(scene: &ExplainContext<'_>, leader: &Server) -> Answer {
    let (id, term) = (leader.id(), leader.raft().term());
    let claim = Claim::Leads { server: id, term };
    let hardly = hardly_leads(scene, leader).or_else(|| deposed(scene, leader));
    let headline = match &hardly {
        None => held_up(scene, leader)
            .unwrap_or_else(|| format!("There is a leader: {id} leads term {term}.")),
        Some(_) => format!("{id} leads term {term}, but can commit nothing."),
    };
    let remedies = remedies(scene, leader.raft().membership(), &Set::from([id]));
    let remedies = if hardly.is_some() { remedies } else { Vec::new() };
    Answer::new(headline, claim)
        .because(hardly)
        .because(hindrances(scene, leader))
        .because(vote::won(scene, id, term))
        .try_this(remedies)
}

/// Returns a headline if the leader reaches a majority but still makes no progress.
pub fn held_up(scene: &ExplainContext<'_>, leader: &Server) -> Option<String> {
    let (id, raft) = (leader.id(), leader.raft());
    let leads = format!("{id} leads term {}", raft.term());
    if let Some(clause) = handover::stalled(scene, leader) {
        return Some(format!("{leads}, but mines nothing: it {clause}."));
    }
    let reached = scene.reach(leader).counted;
    let (refusing, willing): (Set<ServerId>, Set<ServerId>) =
        reached.into_iter().partition(|voter| lag::keeps_refusing(scene, leader, *voter));
    (!refusing.is_empty() && !is_quorum(raft.membership(), &willing)).then(|| {
        format!("{leads}, but commits nothing: its blocks are refused by {}.", list(&refusing))
    })
}

/// Describes a leader's ongoing transfer, and the followers that refuse its blocks.
pub fn hindrances(scene: &ExplainContext<'_>, leader: &Server) -> Vec<Reason> {
    let followers = leader.raft().membership().all();
    let refusals = followers.filter_map(|id| Some(lag::refusal(scene, leader, id)?.reason));
    handover::under_way(scene, leader).into_iter().chain(refusals).collect()
}

/// Explains that a server is paused or cannot reach a quorum; `None` if neither is the case.
pub fn hardly_leads(scene: &ExplainContext<'_>, leader: &Server) -> Option<Reason> {
    let id = leader.id();
    if let Some(paused) = scene.halted(id) {
        return Some(paused);
    }
    let reach = scene.reach(leader);
    let barriers = reach.absent().into_iter().filter_map(|other| scene.apart(id, other));
    (!reach.is_quorum()).then(|| reaches(scene, leader).because(barriers))
}

/// Explains that a later term, unknown to this leader, keeps it from committing.
pub fn deposed(scene: &ExplainContext<'_>, server: &Server) -> Option<Reason> {
    match scene.view.authority(server.id())?.obstacle? {
        Obstacle::Replaced(by, term) => Some(
            Reason::new(format!("{by} leads term {term}.")).because(scene.apart(server.id(), by)),
        ),
        Obstacle::Outdated => Some(Reason::new(format!(
            "Others are in term {} already, in which nobody leads.",
            scene.latest_term()
        ))),
        _ => None,
    }
}

fn there_is_none(scene: &ExplainContext<'_>) -> Answer {
    let members = scene.members();
    let mut reasons: Vec<Reason> = last_leader(scene).into_iter().collect();
    let (headline, more) = now(scene, &members);
    reasons.extend(more);
    let electable = !scene.view.connected_voters().is_empty();
    let everybody = members.all().collect();
    let remedies = if electable { Vec::new() } else { remedies(scene, &members, &everybody) };
    Answer::new(format!("There is no leader: {headline}"), Claim::NoLeader)
        .because(reasons)
        .try_this(remedies)
}

/// Returns a clause that completes "There is no leader: …", with its reasons.
pub fn now(scene: &ExplainContext<'_>, members: &Membership) -> (String, Vec<Reason>) {
    let running: Vec<&Server> = running_voters(scene, members).collect();
    if scene.view.connected_voters().is_empty() {
        let damage = damage::no_election(scene);
        return damage.unwrap_or_else(|| no_majority(scene, members, &running));
    }
    let (text, reasons) = next_election(scene, &running);
    match handover::failed(scene) {
        Some((clause, reason)) => {
            (format!("{clause}; {text}"), [reason].into_iter().chain(reasons).collect())
        }
        None => (text, reasons),
    }
}

/// Describes the progress towards an election among voters that can reach a majority.
fn next_election(scene: &ExplainContext<'_>, running: &[&Server]) -> (String, Vec<Reason>) {
    let term = scene.latest_term();
    let campaigns = |role: Role| {
        let of_role = move |server: &&&Server| {
            server.raft().role() == role
                && (role != Role::Candidate || server.raft().term() == term)
        };
        running.iter().filter(of_role).copied().collect::<Vec<_>>()
    };
    let candidates = campaigns(Role::Candidate);
    if !candidates.is_empty() {
        return election(scene, term, &candidates);
    }
    let hopeless = behind(scene, running);
    let askers = campaigns(Role::PreCandidate);
    if let Some(asker) = askers.first() {
        let mut reasons: Vec<Reason> = askers.iter().map(|asker| asks(scene, asker)).collect();
        reasons.extend(hopeless);
        let text = format!("{} asks whether it could win an election.", asker.id());
        return (text, reasons);
    }
    let mut reasons = hopeless;
    let timers: Set<_> = running
        .iter()
        .filter_map(|server| {
            Some((scene.until(server.id(), server.raft().election_timer()?), server.id()))
        })
        .collect();
    let text = match timers.first() {
        Some((left, first)) => {
            let left = took(*left);
            match no_timeout_yet(scene) {
                Some(clause) => format!("{clause} {first}'s will be the first, in {left}."),
                None => {
                    format!("no election is under way. {first}'s timer runs out first, in {left}.")
                }
            }
        }
        None => "nobody who is up may stand for election.".to_owned(),
    };
    reasons.extend(
        timers
            .iter()
            .skip(1)
            .map(|(left, id)| Reason::new(format!("{id}'s timer runs out in {}.", took(*left)))),
    );
    (text, reasons)
}

/// States that no election has started since the last leadership ended, if the trace proves that.
fn no_timeout_yet(scene: &ExplainContext<'_>) -> Option<String> {
    let since = last_term_led(scene).map(|(_, _, ended)| ended);
    let campaign = scene.newest(|what| {
        matches!(what, EventKind::Server(_, Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_)))
    });
    let is_so = match since {
        Some(since) => campaign.is_none_or(|campaign| campaign.id < since.id),
        None => campaign.is_none() && scene.is_complete(),
    };
    is_so.then(|| scene.state(ElectionFact::NoTimeoutYet { since }).text)
}

fn running_voters<'a>(
    scene: &ExplainContext<'a>,
    members: &Membership,
) -> impl Iterator<Item = &'a Server> {
    let (scene, members) = (*scene, members.clone());
    scene.up().filter(move |server| members.is_voter(server.id()) && scene.runs(server.id()))
}

fn no_majority(
    scene: &ExplainContext<'_>,
    members: &Membership,
    running: &[&Server],
) -> (String, Vec<Reason>) {
    let voters = members.all().filter(|voter| members.is_voter(*voter));
    let mut reasons: Vec<Reason> = voters.filter_map(|voter| scene.halted(voter)).collect();
    reasons.extend(running.iter().map(|server| {
        let (id, members) = (server.id(), server.raft().membership());
        let links = members.all().filter(|other| scene.runs(*other) && *other != id);
        let links = links.filter_map(|other| scene.link_broken(id, other));
        reaches(scene, server).because(links)
    }));
    let text = match running {
        [] => "no voter is up and running.",
        _ => "no server reaches a majority.",
    };
    (text.to_owned(), reasons)
}

fn reaches(scene: &ExplainContext<'_>, server: &Server) -> Reason {
    scene.state(NetworkFact::Reaches { server: server.id(), voters: scene.reach(server) })
}

fn election(
    scene: &ExplainContext<'_>,
    term: Term,
    candidates: &[&Server],
) -> (String, Vec<Reason>) {
    let mut hopeless = Vec::new();
    let mut reasons = Vec::new();
    for candidate in candidates {
        let ballots = vote::ballots(scene, candidate);
        let open = ballots
            .iter()
            .filter(|it| !matches!(it.state, BallotState::Refused | BallotState::Lost));
        if !is_quorum(candidate.raft().membership(), &open.map(|it| it.voter).collect()) {
            hopeless.push(candidate.id());
        }
        reasons.push(stands(scene, candidate, ballots));
    }
    let names = list(candidates.iter().map(|candidate| candidate.id()));
    let all_hopeless = hopeless.len() == candidates.len();
    let text = match candidates {
        [_, _, ..] if all_hopeless => format!("the vote of term {term} is split between {names}."),
        [only] if all_hopeless => {
            format!("{} stands for election in term {term} and cannot win it.", only.id())
        }
        _ => {
            format!("an election is under way. {names} {} in term {term}.", stand(candidates.len()))
        }
    };
    (text, reasons)
}

fn stand(number: usize) -> &'static str {
    if number == 1 { "stands" } else { "stand" }
}

/// Describes the votes or pre-votes that a server has counted.
fn counted(scene: &ExplainContext<'_>, candidate: &Server) -> Reason {
    let raft = candidate.raft();
    scene.state(ElectionFact::Counted {
        candidate: candidate.id(),
        term: raft.term(),
        pre_vote: raft.role() == Role::PreCandidate,
        granted: Tally::of(raft.membership(), |voter| raft.votes().get(&voter) == Some(&true)),
    })
}

/// Describes the state of a candidate's election.
pub fn stands(scene: &ExplainContext<'_>, candidate: &Server, ballots: Vec<Ballot>) -> Reason {
    let (id, raft) = (candidate.id(), candidate.raft());
    let began = scene.newest_fact(
        id,
        |fact| matches!(fact, Fact::BecameCandidate(term) if *term == raft.term()),
    );
    let timer = raft.election_timer().filter(|_| scene.runs(id));
    let again =
        timer.map(|it| Reason::new(format!("It tries again in {}.", took(scene.until(id, it)))));
    let ballots =
        ballots.into_iter().filter(|it| it.voter != id || it.state != BallotState::Granted);
    counted(scene, candidate).and(again).citing(began).because(ballots.map(|ballot| ballot.reason))
}

/// Describes the state of a server's pre-vote.
pub fn asks(scene: &ExplainContext<'_>, asker: &Server) -> Reason {
    let others = vote::ballots(scene, asker).into_iter().filter(|it| it.voter != asker.id());
    counted(scene, asker).because(others.map(|ballot| ballot.reason))
}

/// Lists the servers that cannot win because too many others have a more up-to-date log.
fn behind(scene: &ExplainContext<'_>, running: &[&Server]) -> Vec<Reason> {
    if !scene.is_on(crate::base::Rule::ElectionRestriction) {
        return Vec::new();
    }
    let last = |server: &Server| server.raft().log().last();
    let mut reasons = Vec::new();
    for server in running {
        let (id, own) = (server.id(), last(server));
        let reached = scene.reach(server).counted;
        let ahead = |other: &ServerId| scene.server(*other).is_some_and(|other| last(other) > own);
        let votes = |other: &ServerId| {
            scene.server(*other).is_some_and(|it| !it.raft().withholds_vote_from(own))
        };
        let reached: Set<ServerId> = reached.into_iter().filter(votes).collect();
        let for_it = reached.iter().copied().filter(|other| !ahead(other)).collect();
        let members = server.raft().membership();
        if is_quorum(members, &reached) && !is_quorum(members, &for_it) {
            let ahead: Vec<ServerId> = reached.iter().copied().filter(ahead).collect();
            reasons.push(Reason::new(format!(
                "{id} cannot win: its log ends at {}, and {} {} a more up-to-date one (§5.4.1).",
                place(own),
                list(&ahead),
                have(ahead.len()),
            )));
        }
    }
    reasons
}

fn place(position: Position) -> String {
    super::words::end(position)
}

/// Returns the most recent leader, if there is none now, with the events that began and ended its
/// leadership.
pub fn last_term_led<'a>(scene: &ExplainContext<'a>) -> Option<(ServerId, &'a Event, &'a Event)> {
    if scene.leader().is_some() {
        return None;
    }
    let won = scene.newest(|what| matches!(what, EventKind::Server(_, Fact::BecameLeader(_))))?;
    let id = won.what.server()?;
    Some((id, won, scene.trace.after(won.id).find(|event| ends(event, id))?))
}

/// Describes the last leader and how it lost its leadership.
fn last_leader(scene: &ExplainContext<'_>) -> Option<Reason> {
    let (id, won, ended) = last_term_led(scene)?;
    let EventKind::Server(_, Fact::BecameLeader(term)) = won.what else { return None };
    // CheckQuorum makes a leader step down on a timer; a removed leader does so on a reply or a
    // sync.
    let how = match (&ended.what, scene.cause(ended).map(|cause| &cause.what)) {
        (EventKind::Crashed { .. }, _) => LeaderLoss::Crashed,
        (EventKind::Stopped(_, reason), _) => LeaderLoss::Stopped(reason),
        (EventKind::Server(_, Fact::BecameFollower(later, _)), _) if *later > term => {
            LeaderLoss::LaterTerm(*later)
        }
        (_, Some(EventKind::Timer(_))) => LeaderLoss::NoQuorum,
        _ => LeaderLoss::Removed,
    };
    Some(scene.state(ElectionFact::Led { leader: id, term, won, ended, how }))
}

/// Whether an event ends the leadership of a server, given that it is leader.
pub fn ends(event: &Event, leader: ServerId) -> bool {
    goes_down(&event.what, leader)
        || matches!(event.what, EventKind::Server(server, Fact::BecameFollower(..)) if server == leader)
}

/// Suggests actions that would reconnect a majority.
pub fn remedies(
    scene: &ExplainContext<'_>,
    members: &Membership,
    whose: &Set<ServerId>,
) -> Vec<Remedy> {
    let mut remedies = Vec::new();
    let voters: Vec<ServerId> = members.all().filter(|id| members.is_voter(*id)).collect();
    let running: Vec<ServerId> = voters.iter().copied().filter(|id| scene.runs(*id)).collect();
    let broken = running.iter().any(|one| {
        running.iter().any(|other| {
            let concerns = whose.contains(one) || whose.contains(other);
            one != other && concerns && scene.link_broken(*one, *other).is_some()
        })
    });
    if broken {
        remedies.push(Remedy::new("Heal the network.", Action::Heal));
    }
    let down = voters.iter().filter(|voter| scene.server(**voter).is_none());
    remedies.extend(down.filter_map(|voter| server::remedy(scene, *voter)));
    let paused = voters.iter().filter(|voter| scene.is_paused(**voter));
    remedies.extend(paused.map(|voter| Remedy::resume(*voter)));
    remedies
}
