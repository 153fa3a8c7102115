//! Explains why there is no leader.

use super::scene::{Scene, is_quorum};
use super::vote::{self, Ballot, State};
use super::words::{are, count, have, list, moment, took};
use super::{Answer, Claim, Reason, Remedy, damage, handover, lag, server};
use crate::base::{Membership, ServerId, Set, Term};
use crate::raft::{Position, Role};
use crate::server::{Fact, Server};
use crate::sim::Action;
use crate::trace::{Event, What};
use crate::view::{Obstacle, Share, Tally};

/// Explains why no server leads, or names the leader.
pub fn answer(scene: &Scene<'_>) -> Answer {
    match scene.leader() {
        Some(leader) => there_is_one(scene, leader),
        None => there_is_none(scene),
    }
}

fn there_is_one(scene: &Scene<'_>, leader: &Server) -> Answer {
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

/// The headline for a leader that reaches a majority and yet gets nothing done.
pub fn held_up(scene: &Scene<'_>, leader: &Server) -> Option<String> {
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

/// A leader's handover, and the followers that refuse its blocks.
pub fn hindrances(scene: &Scene<'_>, leader: &Server) -> Vec<Reason> {
    let followers = leader.raft().membership().all();
    let refusals = followers.filter_map(|id| Some(lag::refusal(scene, leader, id)?.reason));
    handover::under_way(scene, leader).into_iter().chain(refusals).collect()
}

/// Why a server is paused or reaches no quorum; `None` if neither is so.
pub fn hardly_leads(scene: &Scene<'_>, leader: &Server) -> Option<Reason> {
    let id = leader.id();
    if let Some(paused) = scene.halted(id) {
        return Some(paused);
    }
    let reach = scene.reach(leader);
    let barriers = reach.absent().into_iter().filter_map(|other| scene.apart(id, other));
    (!reach.is_quorum()).then(|| Reason::new(reaches(id, &reach)).because(barriers))
}

/// A later term keeps this leader from committing, and it does not know yet.
pub fn deposed(scene: &Scene<'_>, server: &Server) -> Option<Reason> {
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

fn there_is_none(scene: &Scene<'_>) -> Answer {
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

/// What prevents an election, as the end of a sentence, with its reasons.
pub fn now(scene: &Scene<'_>, members: &Membership) -> (String, Vec<Reason>) {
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

/// How far voters that reach a majority are from electing a leader.
fn next_election(scene: &Scene<'_>, running: &[&Server]) -> (String, Vec<Reason>) {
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
            format!(
                "no election timer has run out yet. {first}'s will be the first, in {}.",
                took(*left)
            )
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

fn running_voters<'a>(scene: &Scene<'a>, members: &Membership) -> impl Iterator<Item = &'a Server> {
    let (scene, members) = (*scene, members.clone());
    scene.up().filter(move |server| members.is_voter(server.id()) && scene.runs(server.id()))
}

fn no_majority(
    scene: &Scene<'_>,
    members: &Membership,
    running: &[&Server],
) -> (String, Vec<Reason>) {
    let voters = members.all().filter(|voter| members.is_voter(*voter));
    let mut reasons: Vec<Reason> = voters.filter_map(|voter| scene.halted(voter)).collect();
    reasons.extend(running.iter().map(|server| {
        let (id, members) = (server.id(), server.raft().membership());
        let links = members.all().filter(|other| scene.runs(*other) && *other != id);
        let links = links.filter_map(|other| scene.link_broken(id, other));
        Reason::new(reaches(id, &scene.reach(server))).because(links)
    }));
    let text = match running {
        [] => "no voter is up and running.",
        _ => "no server reaches a majority.",
    };
    (text.to_owned(), reasons)
}

/// `S1 reaches S2 alone: with itself, 2 of 5 voters, and 3 are needed.`
fn reaches(id: ServerId, reach: &Tally) -> String {
    let shares = shares(&reach.members, &reach.counted);
    match reach.others(id).as_slice() {
        [] => format!("{id} reaches no other voter: {shares}"),
        others => format!("{id} reaches {}: with itself, {shares}", list(others)),
    }
}

/// How many voters these servers are: `2 of 5 voters, and 3 are needed.`
pub fn shares(members: &Membership, servers: &Set<ServerId>) -> String {
    let shares = Tally::of(members, |id| servers.contains(&id)).shares();
    let share = |it: Share| (it.counted, format!("{} {} needed", it.needed, are(it.needed)));
    let (number, needed) = share(shares[0]);
    if !members.is_joint() {
        return format!("{number} of {}, and {needed}.", count(members.voters().len(), "voter"));
    }
    let (before, needed_before) = share(shares[1]);
    format!(
        "{number} of the new voters {}, where {needed}, and {before} of the outgoing {}, where \
         {needed_before}.",
        list(members.voters()),
        list(members.outgoing()),
    )
}

fn election(scene: &Scene<'_>, term: Term, candidates: &[&Server]) -> (String, Vec<Reason>) {
    let mut hopeless = Vec::new();
    let mut reasons = Vec::new();
    for candidate in candidates {
        let ballots = vote::ballots(scene, candidate);
        if !is_quorum(
            candidate.raft().membership(),
            &with(&ballots, &[State::Granted, State::UnderWay]),
        ) {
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

fn with(ballots: &[Ballot], states: &[State]) -> Set<ServerId> {
    let those = ballots.iter().filter(|ballot| states.contains(&ballot.state));
    those.map(|ballot| ballot.voter).collect()
}

/// The state of a candidate's election.
pub fn stands(scene: &Scene<'_>, candidate: &Server, ballots: Vec<Ballot>) -> Reason {
    let (id, raft) = (candidate.id(), candidate.raft());
    let granted = with(&ballots, &[State::Granted]);
    let began = scene.newest_fact(
        id,
        |fact| matches!(fact, Fact::BecameCandidate(term) if *term == raft.term()),
    );
    let again = raft.election_timer().map_or(String::new(), |timer| {
        format!(" It tries again in {}.", took(scene.until(id, timer)))
    });
    let votes = match granted.len() {
        0 => "no vote".to_owned(),
        1 if granted.contains(&id) => "no vote but its own".to_owned(),
        _ => format!("the votes of {}", list(&granted)),
    };
    let text = format!("{id} has {votes}: {}{again}", shares(raft.membership(), &granted));
    let ballots =
        ballots.into_iter().filter(|ballot| ballot.voter != id || ballot.state != State::Granted);
    Reason::new(text).at(began.map(|event| event.id)).because(ballots.map(|ballot| ballot.reason))
}

/// The state of a server's pre-vote.
pub fn asks(scene: &Scene<'_>, asker: &Server) -> Reason {
    let (id, raft) = (asker.id(), asker.raft());
    let ballots = vote::ballots(scene, asker);
    let granted = with(&ballots, &[State::Granted]);
    let whom = match granted.len() {
        0 | 1 => "nobody else has said yes".to_owned(),
        _ => format!("{} would vote for it", list(&granted)),
    };
    let text = format!(
        "{id} asks in term {} whether it could win; {whom}: {}",
        raft.term(),
        shares(raft.membership(), &granted),
    );
    let others = ballots.into_iter().filter(|ballot| ballot.voter != id);
    Reason::new(text).because(others.map(|ballot| ballot.reason))
}

/// Servers that cannot win because too many of the others have a more up-to-date log.
fn behind(scene: &Scene<'_>, running: &[&Server]) -> Vec<Reason> {
    if !scene.is_on(crate::base::Rule::ElectionRestriction) {
        return Vec::new();
    }
    let last = |server: &Server| server.raft().log().last();
    let mut reasons = Vec::new();
    for server in running {
        let (id, own) = (server.id(), last(server));
        let reached = scene.reach(server).counted;
        let ahead = |other: &ServerId| scene.server(*other).is_some_and(|other| last(other) > own);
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

/// The server that was elected last, if it leads no more, and the events that began and ended that.
pub fn last_term_led<'a>(scene: &Scene<'a>) -> Option<(ServerId, &'a Event, &'a Event)> {
    if scene.leader().is_some() {
        return None;
    }
    let won = scene.newest(|what| matches!(what, What::Server(_, Fact::BecameLeader(_))))?;
    let id = won.what.server()?;
    Some((id, won, scene.trace.after(won.id).find(|event| ends(event, id))?))
}

/// The last leader, and how its leadership ended.
fn last_leader(scene: &Scene<'_>) -> Option<Reason> {
    let (id, won, ended) = last_term_led(scene)?;
    let What::Server(_, Fact::BecameLeader(term)) = won.what else { return None };
    // A leader that checks its quorum steps down at a timer, one that is removed at an answer or a sync.
    let is_removed = scene
        .cause(ended)
        .is_some_and(|cause| matches!(cause.what, What::Arrived(_) | What::Persisted(..)))
        && !scene.members().is_voter(id);
    let how = match &ended.what {
        What::Crashed { .. } => "it crashed".to_owned(),
        What::Stopped(_, reason) => format!("it stopped, {reason}"),
        What::Server(_, Fact::BecameFollower(later, _)) if *later > term => {
            format!("it heard of term {later}")
        }
        _ if is_removed => "it was removed from the voters".to_owned(),
        _ => "no majority had answered it for an election timeout".to_owned(),
    };
    let text = format!("{id} led term {term} until {}: {how}.", moment(ended.at));
    Some(Reason::new(text).at([won.id, ended.id]))
}

fn ends(event: &Event, leader: ServerId) -> bool {
    match &event.what {
        What::Crashed { server, .. } | What::Stopped(server, _) => *server == leader,
        What::Server(server, Fact::BecameFollower(..)) => *server == leader,
        _ => false,
    }
}

/// What would reconnect a majority.
pub fn remedies(scene: &Scene<'_>, members: &Membership, whose: &Set<ServerId>) -> Vec<Remedy> {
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
