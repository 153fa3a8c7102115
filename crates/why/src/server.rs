//! Answers "Why is this server a leader, a candidate, a follower, or down?".
//!
//! The headline is the sentence of the server's [`ServerStatus`], which the page uses too. This
//! module adds the reasons behind it, each with the trace events that show it.

pub(crate) mod election;
pub(crate) mod seat;
mod status;
mod stopping;
mod wording;

/// The typed state of one server, and its wording as a caption or a sentence.
pub mod state {
    pub use super::election::{ElectionCause, ElectionWin};
    pub use super::seat::{Awareness, SeatChange};
    pub use super::status::{Activity, Impairment, LeaderLink, Outage, ServerStatus};
    pub use super::wording::reach_phrase;
}

use super::context::{ExplainContext, is_leader};
use super::facts::{Contact, CrashCause, ElectionFact, ExtensionFact, ServerFact, follower_noun};
use super::leader::{self, election_state, lacks_quorum, pre_vote_state, remedies, superseded};
use super::tracked_message::{hears_leader, is_replication};
use super::words::took;
use super::{
    Answer, Claim, Reason, Remedy, damage, extension, handover, lag, removal, slow_disk, vote,
};
use raftbank_bank::base::{Endpoint, Rule, ServerId, Set, Term};
use raftbank_bank::disk::order::Seat;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::Role;
use raftbank_sim::sim::{Action, Down, Node};
use raftbank_sim::trace::{Event, EventId, EventKind, StopReason};
use status::{Activity, Impairment, ServerStatus};

/// Explains why a server leads, follows, campaigns, waits or is down.
pub(crate) fn answer(context: &ExplainContext<'_>, id: ServerId) -> Answer {
    let Some(status) = ServerStatus::in_context(context, id) else {
        return Answer::nothing(format!("There is no server {id} in this cluster."));
    };
    let Some(server) = context.server(id) else {
        return down(context, id, status.activity_sentence())
            .because(removal::removal(context, id));
    };
    // A pause is appended below, so that the headline still names the role.
    let headline = match status.impairment {
        Some(Impairment::Paused) => status.activity_sentence(),
        _ => status.sentence(),
    };
    let answer = match &status.activity {
        activity if activity.is_leader() => explain_leader(context, server, activity, headline),
        Activity::Candidate { .. } | Activity::PreCandidate { .. } => {
            explain_candidate(context, server, headline)
        }
        _ => match server.raft().leader() {
            Some(leader) => explain_follower(context, server, leader, headline),
            None => explain_leaderless(context, server, headline),
        },
    };

    // Whatever the role, a removal, a stop, a damaged or slow disk and a pause add to the answer.
    // A *foreign chain* means that the disk holds other blocks than the server saved.
    let answer = removal::explain(context, &status, answer);
    let answer = stopping::explain(context, server, answer);
    let needs_repair = server.has_foreign_chain() || lacks_its_seat(context, server);
    let repair = if needs_repair { damage::remedy(context, id) } else { None };
    let answer = answer
        .because(extension::stepped_down(context, id))
        .because(damage::damage(context, id))
        .because(slow_disk::describe(context, id))
        .because(damage::repair_stage(context, id))
        .with_remedies(repair);
    match context.not_running(id) {
        None => answer,
        Some(paused) => {
            let Answer { headline, claim, reasons, remedies, .. } = answer;
            Answer::new(format!("{headline} It is paused."), claim)
                .because([paused])
                .because(reasons)
                .with_remedies([Remedy::resume(id)])
                .with_remedies(remedies)
        }
    }
}

/// Whether a cancelled repair has left a server in a lower place in the membership than it had. The
/// places (*seats*) are ordered: outsider, learner, voter. `rejoin` is the one to return to.
fn lacks_its_seat(context: &ExplainContext<'_>, server: &Server) -> bool {
    let kept = context.world.cancelled_order(server.id()).and_then(|order| order.rejoin);
    kept > Some(Seat::of(server.id(), &context.members()))
}

/// Explains how a server went down, and what brings it back.
fn down(context: &ExplainContext<'_>, id: ServerId, headline: String) -> Answer {
    let ended = context.last_went_down(id);
    let how = ended.map(|ended| {
        context.describe(ServerFact::WentDown { ended, culprit: culprit(context, ended) })
    });
    let mut answer = Answer::new(headline, Claim::Down { server: id }).because(how);
    if ended.is_none() {
        answer = answer.note_missing("When it went down", context.trace);
    }
    answer
        .because(damage::damage(context, id))
        .because(damage::repair_stage(context, id))
        .with_remedies(remedy(context, id))
}

/// Finds who caused a crash or a stop.
fn culprit<'a>(context: &ExplainContext<'a>, ended: &Event) -> CrashCause<'a> {
    let Some(event @ Event { kind: EventKind::Acted(action), .. }) = context.cause(ended) else {
        return CrashCause::Unknown;
    };
    if !matches!(**action, Action::Crash { .. }) {
        return CrashCause::Action(event, action);
    }
    // A user's crash has no cause. Any other is caused by the action that started a repair or chaos
    // mode (random faults).
    match context.cause(event).map(|origin| &origin.kind) {
        None if event.cause.is_none() => CrashCause::User(event),
        Some(EventKind::Acted(origin)) if matches!(**origin, Action::Repair { .. }) => {
            CrashCause::Repair(event)
        }
        Some(EventKind::Acted(origin)) if matches!(**origin, Action::Chaos { .. }) => {
            CrashCause::Chaos(event)
        }
        _ => CrashCause::Unknown,
    }
}

/// Returns the action that brings back a server that is down.
pub(crate) fn remedy(context: &ExplainContext<'_>, id: ServerId) -> Option<Remedy> {
    let down = context.world.node(id).and_then(Node::down);
    match down {
        Some(_) if context.world.recover(id).is_err() => damage::remedy(context, id),
        Some(Down::Stopped(StopReason::DiskFull { .. })) => Some(Remedy {
            text: format!("Make room on the disk of {id}, then restart it"),
            ..Remedy::restart(id)
        }),
        _ => Some(Remedy::restart(id)),
    }
}

/// Explains how a leader was elected and, before that, whatever keeps it from committing.
fn explain_leader(
    context: &ExplainContext<'_>,
    server: &Server,
    activity: &Activity,
    headline: String,
) -> Answer {
    let id = server.id();
    let term = server.raft().term();
    let claim = Claim::Leads { server: id, term };
    let unreachable = if context.is_paused(id) { None } else { lacks_quorum(context, server) };
    let deposed = superseded(context, server);
    // The trace can show that a leader with a quorum still makes no progress. The status does not
    // know that, so this headline replaces its sentence.
    let stalled =
        (!activity.is_blocked_leader()).then(|| leader::stalled_headline(context, server));
    let headline = stalled.flatten().unwrap_or(headline);
    // Under check-quorum, a leader that hears from no majority steps down by itself.
    let checks_quorum = unreachable.is_some() && context.is_on(Rule::CheckQuorum);
    let timer = if checks_quorum { server.raft().quorum_timer() } else { None };
    let steps_down = timer.map(|timer| {
        Reason::new(format!(
            "In {}, it checks whether a majority has answered recently. If not, it steps down.",
            took(context.time_until(id, timer))
        ))
        .because(context.extension(ExtensionFact::ChecksQuorum { leader: id }))
    });
    let is_troubled = deposed.is_some() || unreachable.is_some();
    let answer = Answer::new(headline, claim)
        .because(deposed)
        .because(unreachable)
        .because(steps_down)
        .because(leader::obstacles(context, server));
    let answer = match vote::won(context, id, term) {
        Some(won) => answer.because([won]).because(extension::took_over(context, id)),
        None => answer.note_missing("Its election", context.trace),
    };
    if !is_troubled {
        return answer;
    }
    answer.with_remedies(remedies(context, server.raft().membership(), &Set::from([id])))
}

/// Explains what started a campaign, and the state of each vote.
fn explain_candidate(context: &ExplainContext<'_>, server: &Server, headline: String) -> Answer {
    let id = server.id();
    let term = server.raft().term();
    let claim = Claim::Campaigns { server: id, term };
    let (candidacy, votes) = match server.raft().role() {
        Role::Candidate => {
            let origin = election::origin(context, id);
            let timeout = origin.filter(|event| matches!(event.kind, EventKind::Timer(_)));
            let fact = ElectionFact::Candidate { server: id, term, timeout };
            let candidacy = context.describe(fact);
            (Some(candidacy), election_state(context, server, vote::ballots(context, server)))
        }
        _ => (None, pre_vote_state(context, server)),
    };
    let trigger = election::campaign_start(context, id).and_then(|began| {
        let cause = context.cause(began)?;
        let fact = ElectionFact::Campaigned { began, cause, trigger: election::trigger(cause)? };
        let reason = context.describe(fact).because(lost_leader(context, id, began));
        Some(reason.because(extension::told_to_campaign(context, cause)))
    });
    let answer = Answer::new(headline, claim).because(candidacy).because(trigger).because([votes]);
    if context.reach(server).is_quorum() {
        return answer;
    }
    answer.with_remedies(remedies(context, server.raft().membership(), &Set::from([id])))
}

/// Explains why a server had stopped hearing from its leader when it began to campaign.
fn lost_leader(context: &ExplainContext<'_>, id: ServerId, campaigned: &Event) -> Option<Reason> {
    let began = context.newest_fact(id, |fact| matches!(fact, Fact::BecameFollower(_, Some(_))))?;
    let EventKind::Server(_, Fact::BecameFollower(term, Some(leader))) = began.kind else {
        return None;
    };
    let heard = context.events_newest_first().find(|event| hears_leader(event, id, leader, term));
    let last = heard.map(|heard| {
        context.describe(ServerFact::LastHeard { server: id, leader, heard, timeout_in: None })
    });

    // Only a fault that began before the campaign can have caused it.
    let causes = [
        context.not_running(leader),
        context.link_broken(id, leader),
        resigned(context, leader, term),
    ];
    let cause = causes.into_iter().flatten().find(|cause| cause.precedes(campaigned));
    let followed = context.describe(ServerFact::Followed { server: id, leader, term, began });
    Some(followed.and(last).because(cause))
}

/// Says that a server which is up no longer leads a term, and cites the end of its leadership.
fn resigned(context: &ExplainContext<'_>, leader: ServerId, term: Term) -> Option<Reason> {
    let server = context.server(leader)?;
    if is_leader(server) && server.raft().term() == term {
        return None;
    }
    let won = context.election_won(leader, term);
    let mut later = context.trace.after(won.map_or(EventId(0), |won| won.id));
    let ended = later.find(|event| leader::ends(event, leader));
    // The leader may since have led, and left, another term.
    let stepped_down = extension::stepped_down(context, leader)
        .filter(|reason| ended.is_some_and(|ended| reason.moments.contains(&ended.id)));
    let reason = context.describe(ServerFact::NoLongerLeads { leader, term }).citing(ended);
    Some(reason.because(stepped_down))
}

/// Decides whether a follower still hears its leader. A learner or a paused server has no timer that
/// would make it forget a silent one.
fn contact<'a>(
    context: &ExplainContext<'a>,
    id: ServerId,
    leader: ServerId,
    term: Term,
) -> Contact<'a> {
    let heard = context.events_newest_first().find(|event| hears_leader(event, id, leader, term));
    let Some(heard) = heard else { return Contact::Unknown };
    let sends = context.server(leader).map(Server::raft).is_some_and(|raft| {
        raft.term() == term && raft.progress(id).is_some() && context.is_running(leader)
    });
    let passes =
        context.world.channel().passes(Endpoint::Server(leader), Endpoint::Server(id)).is_ok();
    let is_recent = context.now().since(heard.at) <= context.world.config().election_timeout_max;
    if sends && passes && context.is_running(id) && is_recent {
        Contact::Hears(heard)
    } else {
        Contact::Silent(heard)
    }
}

/// Explains whom a follower follows, when it last heard from that leader, and whether it still can.
fn explain_follower(
    context: &ExplainContext<'_>,
    server: &Server,
    leader: ServerId,
    mut headline: String,
) -> Answer {
    let id = server.id();
    let term = server.raft().term();
    let claim = Claim::Follows { server: id, leader: Some(leader) };
    let seat = seat::seat(context.view, id);
    let contact = contact(context, id, leader, term);
    let mut reasons =
        vec![context.describe(ServerFact::Follows { server: id, seat, leader, term, contact })];

    // A follower can hear its leader and still stay behind, which belongs in the headline.
    if let Some(lag) = context.server(leader).and_then(|leader| lag::lag(context, leader, id)) {
        headline += &format!(" It {}.", lag.clause);
        reasons.push(lag.reason);
    }
    if let Some(heard) = contact.message() {
        let timeout_in = context.times_out_in(server);
        let fact = ServerFact::LastHeard { server: id, leader, heard, timeout_in };
        reasons.push(context.describe(fact));
    }
    reasons.extend(vote::won(context, leader, term));

    // The leader that it believes in may be unreachable or deposed. Only then is a remedy needed.
    let gone = context.unreachable(id, leader).or_else(|| resigned(context, leader, term));
    let is_gone = gone.is_some();
    reasons.extend(gone);
    reasons.extend(handover::failed(context).map(|(_, reason)| reason));
    let answer = Answer::new(headline, claim).because(reasons);
    if !is_gone {
        return answer;
    }
    answer.with_remedies(remedies(context, server.raft().membership(), &Set::from([leader])))
}

/// Explains a follower that knows no leader.
fn explain_leaderless(context: &ExplainContext<'_>, server: &Server, headline: String) -> Answer {
    let id = server.id();
    let raft = server.raft();
    let term = raft.term();
    let seat = seat::seat(context.view, id);
    let claim = Claim::Follows { server: id, leader: None };
    let noun = follower_noun(seat);
    let mut reasons = vec![Reason::new(format!("It is {noun}, in term {term}."))];

    // First its own state: how it came to this term, its vote and its timer.
    let entered = context.newest_fact(id, |fact| {
        matches!(fact, Fact::EnteredTerm(entered) if *entered == term)
            || matches!(fact, Fact::Recovered { .. })
    });
    if let Some(event) = entered {
        let cause = context.cause(event);
        reasons.push(context.describe(ServerFact::InTermSince { server: id, event, cause }));
    }
    if let Some(candidate) = raft.vote() {
        let voted = context.newest_fact(id, |fact| vote::is_vote(fact, term, candidate));
        let text = format!("It gave its vote of term {term} to {candidate}.");
        reasons.push(Reason::new(text).citing(voted));
    }
    if let Some(left) = context.times_out_in(server) {
        reasons.push(Reason::new(format!("It times out in {}.", took(left))));
    } else if raft.election_timer().is_none() && !raft.membership().is_voter(id) {
        reasons.push(Reason::new("It starts no election, since its own log gives it no vote."));
    }

    // Then the cluster's: either there is a leader whose messages have not reached it, or there is
    // none.
    let answer = Answer::new(headline, claim).because(reasons);
    let Some(leader) = context.leader() else {
        let (now, reasons) = leader::election_status(context);
        let no_leader = Reason::new(format!("There is no leader: {now}")).because(reasons);
        return answer.because([no_leader]).with_remedies(leader::answer(context).remedies);
    };
    let text = format!("{} leads term {}.", leader.id(), leader.raft().term());
    let never = leader.raft().progress(id).is_none().then(|| {
        Reason::new(format!(
            "{} does not count {id} as a member, and sends it nothing.",
            leader.id()
        ))
    });
    let apart = context.unreachable(id, leader.id());
    let is_apart = apart.is_some();
    let newest = context.newest_between(leader.id(), id, is_replication);
    let name = format!("{}'s message to {id}", leader.id());
    let in_flight = newest.and_then(|message| context.not_arrived(&message, &name));
    let answer = answer.because([Reason::new(text).because(never.or(apart)).because(in_flight)]);
    if !is_apart {
        return answer;
    }
    answer.with_remedies(remedies(context, raft.membership(), &Set::from([id])))
}
