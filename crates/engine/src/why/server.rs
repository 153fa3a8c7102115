//! Explains the state of a server.

use super::facts::{Contact, Culprit, ElectionFact, Seat, ServerFact, Trigger};
use super::leader::{self, asks, deposed, hardly_leads, remedies, stands};
use super::letter::{Fate, between};
use super::reply::raft_message;
use super::scene::{ExplainContext, is_leader};
use super::words::took;
use super::{Answer, Claim, Reason, Remedy, damage, handover, lag, removal, vote};
use crate::base::{Endpoint, ServerId, Set, Term};
use crate::raft::{Message, Role};
use crate::server::{Fact, Packet, Server};
use crate::sim::{ActionKind, Down, Node};
use crate::trace::{Envelope, Event, EventId, EventKind, StopReason};

/// Explains why a server leads, follows, campaigns, waits or is down.
pub fn answer(scene: &ExplainContext<'_>, id: ServerId) -> Answer {
    let Some(node) = scene.world.node(id) else {
        return Answer::nothing(format!("There is no server {id} in this cluster."));
    };
    let Some(server) = node.server() else {
        return down(scene, id, node).because(removal::removal(scene, id));
    };
    let answer = match server.raft().role() {
        Role::Leader => leads(scene, server),
        Role::Candidate | Role::PreCandidate => campaigns(scene, server),
        Role::Follower => follows(scene, server),
    };
    let answer = removal::explain(scene, server, answer);
    let repair = damage::remedy(scene, id).filter(|_| server.has_foreign_chain());
    let answer = answer
        .because(damage::damage(scene, id))
        .because(damage::slow_disk(scene, id))
        .because(damage::repair_stage(scene, id))
        .try_this(repair);
    match scene.halted(id) {
        None => answer,
        Some(paused) => {
            let Answer { headline, claim, reasons, remedies, .. } = answer;
            Answer::new(format!("{headline} It is paused."), claim)
                .because([paused])
                .because(reasons)
                .try_this([Remedy::resume(id)])
                .try_this(remedies)
        }
    }
}

fn down(scene: &ExplainContext<'_>, id: ServerId, node: &Node) -> Answer {
    let headline = match node.down() {
        Some(Down::Stopped(StopReason::DiskFull { key })) => format!(
            "{id} is down: its disk had no room for '{key}', and it stops rather than promise what \
             it cannot keep."
        ),
        Some(Down::Stopped(StopReason::Unreadable(what))) => {
            format!("{id} is down: it could not read what its disk held under '{}'.", what.key)
        }
        Some(Down::Stopped(StopReason::Planned)) => {
            format!("{id} is down: it was asked to stop.")
        }
        Some(Down::Crashed) | None => format!("{id} is down: it crashed."),
    };
    let ended = scene.ended(id);
    let how = ended
        .map(|ended| scene.state(ServerFact::WentDown { ended, culprit: culprit(scene, ended) }));
    let answer = Answer::new(headline, Claim::Down { server: id }).because(how);
    let answer =
        if ended.is_none() { answer.lacking("When it went down", scene.trace) } else { answer };
    answer
        .because(damage::damage(scene, id))
        .because(damage::repair_stage(scene, id))
        .try_this(remedy(scene, id))
}

/// Finds who caused a crash or a stop.
fn culprit<'a>(scene: &ExplainContext<'a>, ended: &Event) -> Culprit<'a> {
    let Some(event @ Event { what: EventKind::Acted(action), .. }) = scene.cause(ended) else {
        return Culprit::Unknown;
    };
    if !matches!(action.kind(), ActionKind::Crash { .. }) {
        return Culprit::Action(event, action);
    }
    match scene.cause(event).map(|origin| &origin.what) {
        None if event.cause.is_none() => Culprit::Somebody(event),
        Some(EventKind::Acted(origin)) if matches!(origin.kind(), ActionKind::Repair { .. }) => {
            Culprit::Repair(event)
        }
        Some(EventKind::Acted(origin)) if matches!(origin.kind(), ActionKind::Chaos { .. }) => {
            Culprit::Chaos(event)
        }
        _ => Culprit::Unknown,
    }
}

/// What brings a server back that is down.
pub fn remedy(scene: &ExplainContext<'_>, id: ServerId) -> Option<Remedy> {
    let down = scene.world.node(id).and_then(Node::down);
    match down {
        Some(_) if scene.world.recover(id).is_err() => damage::remedy(scene, id),
        Some(Down::Stopped(StopReason::DiskFull { .. })) => Some(Remedy {
            text: format!("Make room on the disk of {id}, then restart it."),
            ..Remedy::restart(id)
        }),
        _ => Some(Remedy::restart(id)),
    }
}

fn leads(scene: &ExplainContext<'_>, server: &Server) -> Answer {
    let (id, term) = (server.id(), server.raft().term());
    let claim = Claim::Leads { server: id, term };
    let hardly = hardly_leads(scene, server).filter(|_| !scene.is_paused(id));
    let deposed = deposed(scene, server);
    let headline = match &deposed {
        Some(_) => {
            format!("{id} believes that it leads term {term}: it has not heard of a later one.")
        }
        None if scene.view.can_commit(id) => leader::held_up(scene, server)
            .unwrap_or_else(|| format!("{id} leads term {term}: a majority voted for it.")),
        None => format!("{id} leads term {term}, but can commit nothing."),
    };
    let gives_up = hardly.is_some().then(|| {
        let timer = server.raft().quorum_timer();
        let timer = timer.filter(|_| scene.is_on(crate::base::Rule::CheckQuorum));
        timer.map(|timer| {
            let left = took(scene.until(id, timer));
            Reason::new(format!(
                "In {left}, it checks whether a majority has answered recently. If not, it steps \
                 down."
            ))
        })
    });
    let is_troubled = deposed.is_some() || hardly.is_some();
    let answer = Answer::new(headline, claim)
        .because(deposed)
        .because(hardly)
        .because(gives_up.flatten())
        .because(leader::hindrances(scene, server));
    let answer = match vote::won(scene, id, term) {
        Some(won) => answer.because([won]),
        None => answer.lacking("Its election", scene.trace),
    };
    if !is_troubled {
        return answer;
    }
    answer.try_this(remedies(scene, server.raft().membership(), &Set::from([id])))
}

fn campaigns(scene: &ExplainContext<'_>, server: &Server) -> Answer {
    let (id, term) = (server.id(), server.raft().term());
    let claim = Claim::Campaigns { server: id, term };
    let began = scene.newest_fact(id, |fact| {
        matches!(fact, Fact::BecameCandidate(_) | Fact::BecamePreCandidate(_))
    });
    let (headline, state) = match server.raft().role() {
        Role::Candidate => {
            let timeout = began.and_then(|began| timeout_behind(scene, id, began));
            let fact = ElectionFact::Candidate { server: id, term, timeout };
            (scene.state(fact).text, stands(scene, server, vote::ballots(scene, server)))
        }
        _ => (
            format!(
                "{id} is a follower that wants to lead: it asks first whether it could win \
                 (PreVote)."
            ),
            asks(scene, server),
        ),
    };
    let trigger = began.and_then(|began| {
        let cause = scene.cause(began)?;
        let fact = ElectionFact::Campaigned { began, cause, trigger: trigger(cause)? };
        Some(scene.state(fact).because(lost_leader(scene, id, began)))
    });
    let answer = Answer::new(headline, claim).because(trigger).because([state]);
    if scene.reach(server).is_quorum() {
        return answer;
    }
    answer.try_this(remedies(scene, server.raft().membership(), &Set::from([id])))
}

fn trigger(cause: &Event) -> Option<Trigger> {
    match &cause.what {
        EventKind::Timer(_) => Some(Trigger::Timeout),
        EventKind::Acted(action) => match action.kind() {
            ActionKind::Nudge { server } => Some(Trigger::Nudge(server)),
            _ => None,
        },
        EventKind::Arrived(passage) => {
            matches!(raft_message(passage), Some(Message::TimeoutNow(_)))
                .then_some(Trigger::Transfer(passage.from))
        }
        _ => None,
    }
}

/// The election timeout that began a candidacy, directly or by way of a pre-vote.
fn timeout_behind<'a>(
    scene: &ExplainContext<'a>,
    id: ServerId,
    stood: &Event,
) -> Option<&'a Event> {
    let mut cause = scene.cause(stood)?;
    if trigger(cause).is_none() {
        let asked = scene.newest_fact(id, |fact| matches!(fact, Fact::BecamePreCandidate(_)))?;
        cause = scene.cause(asked)?;
    }
    matches!(cause.what, EventKind::Timer(_)).then_some(cause)
}

/// Why a server had stopped hearing from its leader when it began to campaign.
fn lost_leader(scene: &ExplainContext<'_>, id: ServerId, campaigned: &Event) -> Option<Reason> {
    let began = scene.newest_fact(id, |fact| matches!(fact, Fact::BecameFollower(_, Some(_))))?;
    let EventKind::Server(_, Fact::BecameFollower(term, Some(leader))) = began.what else {
        return None;
    };
    let last = heard(scene, id, leader, term).map(|heard| {
        scene.state(ServerFact::LastHeard { server: id, leader, heard, timeout_in: None })
    });
    let causes =
        [scene.halted(leader), scene.link_broken(id, leader), resigned(scene, leader, term)];
    let cause = causes.into_iter().flatten().find(|cause| cause.precedes(campaigned));
    Some(
        scene
            .state(ServerFact::Followed { server: id, leader, term, began })
            .and(last)
            .because(cause),
    )
}

/// Says that a server which is up no longer leads a term, and cites the end of its leadership.
fn resigned(scene: &ExplainContext<'_>, leader: ServerId, term: Term) -> Option<Reason> {
    let server = scene.server(leader)?;
    if is_leader(server) && server.raft().term() == term {
        return None;
    }
    let won =
        scene.newest_fact(leader, |fact| matches!(fact, Fact::BecameLeader(it) if *it == term));
    let mut later = scene.trace.after(won.map_or(EventId(0), |won| won.id));
    let ended = later.find(|event| leader::ends(event, leader));
    Some(scene.state(ServerFact::NoLongerLeads { leader, term }).citing(ended))
}

/// The last append or snapshot of a term's leader that reached a server.
fn heard<'a>(
    scene: &ExplainContext<'a>,
    id: ServerId,
    leader: ServerId,
    term: Term,
) -> Option<&'a Event> {
    scene.newest(|what| match what {
        EventKind::Arrived(passage) => {
            between(passage, leader, id)
                && is_sign_of_life(passage)
                && raft_message(passage).is_some_and(|message| message.term() == term)
        }
        _ => false,
    })
}

/// Decides whether a follower still hears its leader. A learner or a paused server has no timer that
/// would make it forget a silent one.
fn contact<'a>(
    scene: &ExplainContext<'a>,
    id: ServerId,
    leader: ServerId,
    term: Term,
) -> Contact<'a> {
    let Some(heard) = heard(scene, id, leader, term) else { return Contact::Unknown };
    let sends = scene.server(leader).map(Server::raft).is_some_and(|raft| {
        raft.term() == term && raft.progress(id).is_some() && scene.runs(leader)
    });
    let passes =
        scene.world.channel().passes(Endpoint::Server(leader), Endpoint::Server(id)).is_ok();
    let is_recent = scene.now().since(heard.at) <= scene.world.config().election_timeout_max;
    match sends && passes && scene.runs(id) && is_recent {
        true => Contact::Hears(heard),
        false => Contact::Silent(heard),
    }
}

fn is_sign_of_life(passage: &Envelope) -> bool {
    matches!(
        &*passage.packet,
        Packet::Raft(Message::AppendEntries(_) | Message::InstallSnapshot(_), _)
    )
}

fn follows(scene: &ExplainContext<'_>, server: &Server) -> Answer {
    let (id, raft) = (server.id(), server.raft());
    let leader = raft.leader();
    let claim = Claim::Follows { server: id, leader };
    let seat = Seat::of(raft.membership(), id);
    match leader {
        Some(leader) => follows_one(scene, server, leader, seat, claim),
        None => follows_nobody(scene, server, seat.noun(), claim),
    }
}

fn follows_one(
    scene: &ExplainContext<'_>,
    server: &Server,
    leader: ServerId,
    seat: Seat,
    claim: Claim,
) -> Answer {
    let (id, term) = (server.id(), server.raft().term());
    let contact = contact(scene, id, leader, term);
    let mut headline =
        scene.state(ServerFact::Follows { server: id, seat, leader, term, contact }).text;
    let mut reasons = Vec::new();
    if let Some(lag) = scene.server(leader).and_then(|leader| lag::lag(scene, leader, id)) {
        headline += &format!(" It {}.", lag.clause);
        reasons.push(lag.reason);
    }
    if let Some(heard) = contact.message() {
        let timer = server.raft().election_timer().filter(|_| scene.runs(id));
        let timeout_in = timer.map(|timer| scene.until(id, timer));
        reasons.push(scene.state(ServerFact::LastHeard { server: id, leader, heard, timeout_in }));
    }
    reasons.extend(vote::won(scene, leader, term));
    let gone = scene.apart(id, leader).or_else(|| resigned(scene, leader, term));
    let is_gone = gone.is_some();
    reasons.extend(gone);
    reasons.extend(handover::failed(scene).map(|(_, reason)| reason));
    let answer = Answer::new(headline, claim).because(reasons);
    if !is_gone {
        return answer;
    }
    answer.try_this(remedies(scene, server.raft().membership(), &Set::from([leader])))
}

fn follows_nobody(scene: &ExplainContext<'_>, server: &Server, what: &str, claim: Claim) -> Answer {
    let (id, raft) = (server.id(), server.raft());
    let term = raft.term();
    let is_voter = raft.membership().is_voter(id);
    let headline = format!("{id} is {what}, in term {term}, and knows no leader.");
    let mut reasons = Vec::new();
    let entered = scene.newest_fact(id, |fact| {
        matches!(fact, Fact::EnteredTerm(it) if *it == term)
            || matches!(fact, Fact::Recovered { .. })
    });
    if let Some(event) = entered {
        let cause = scene.cause(event);
        reasons.push(scene.state(ServerFact::InTermSince { server: id, event, cause }));
    }
    if let Some(candidate) = raft.vote() {
        let voted = scene.newest_fact(
            id,
            |fact| matches!(fact, Fact::Voted(it, whom) if (*it, *whom) == (term, candidate)),
        );
        reasons.push(
            Reason::new(format!("It gave its vote of term {term} to {candidate}."))
                .at(voted.map(|event| event.id)),
        );
    }
    if let Some(timer) = raft.election_timer().filter(|_| scene.runs(id)) {
        let left = took(scene.until(id, timer));
        reasons.push(Reason::new(format!("Its election timer runs out in {left}.")));
    } else if !is_voter {
        reasons.push(Reason::new("It never stands for election, since it has no vote."));
    }
    reasons.extend(match scene.leader() {
        Some(leader) => {
            let text = format!("{} leads term {}.", leader.id(), leader.raft().term());
            let never = leader.raft().progress(id).is_none().then(|| {
                Reason::new(format!("{id} does not belong to the cluster: nobody sends to it."))
            });
            let apart = scene.apart(id, leader.id());
            let coming = scene.newest_letter(|passage| {
                between(passage, leader.id(), id) && is_sign_of_life(passage)
            });
            let coming = coming.filter(|letter| !matches!(letter.fate, Fate::Arrived(_))).and_then(
                |letter| scene.not_arrived(&letter, &format!("{}'s word to {id}", leader.id())),
            );
            Some(Reason::new(text).because(never.or(apart)).because(coming))
        }
        None => {
            let (now, reasons) = leader::now(scene, &scene.members());
            Some(Reason::new(format!("There is no leader: {now}")).because(reasons))
        }
    });
    let remedies = match scene.leader() {
        Some(leader) if scene.apart(id, leader.id()).is_some() => {
            remedies(scene, raft.membership(), &Set::from([id]))
        }
        Some(_) => Vec::new(),
        None => leader::answer(scene).remedies,
    };
    Answer::new(headline, claim).because(reasons).try_this(remedies)
}
