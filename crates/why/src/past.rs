//! Reconstructs a server's state at an earlier event from the facts that it reported to the trace.

use super::context::{ExplainContext, reported};
use super::reply::raft_message;
use raftbank_bank::base::{Endpoint, Index, Membership, ServerId, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::server::{Fact, Server};
use raftbank_raft::{Message, Position, Raft, Role};
use raftbank_sim::sim::{Action, Clock};
use raftbank_sim::trace::{Event, EventId, EventKind};

/// A server's state just before an event. A field is `None` where the trace does not show it.
#[derive(Default)]
pub(crate) struct PastState {
    pub term: Option<Term>,
    pub role: Option<Role>,
    /// The event that shows the term.
    pub moment: Option<EventId>,
    /// The term of its vote, the candidate, and the event that shows it.
    pub vote: Option<(Term, ServerId, EventId)>,
    /// The leader that it knew (possibly itself), and the event that shows it.
    pub leader: Option<(ServerId, EventId)>,
    /// The end of its log.
    pub log: Option<Position>,
    /// The event that shows the end of its log.
    pub log_moment: Option<EventId>,
}

impl PastState {
    /// Reconstructs the state by reading the server's facts backwards from `at`. The newest fact
    /// about each field wins, and a recovery ends the search, because it reports everything.
    pub(crate) fn before(context: &ExplainContext<'_>, server: ServerId, at: EventId) -> Self {
        let mut past = Self::default();
        let mut vote_known = false;
        // Blocks above this index were truncated later.
        let mut highest_kept = u64::MAX;
        for event in context.before(at) {
            let Some(fact) = reported(event, server) else { continue };
            let mut note_role = |role: Role, term: Term, leader: Option<ServerId>| {
                if past.role.is_none() {
                    past.role = Some(role);
                    past.leader = leader.map(|leader| (leader, event.id));
                }
                if past.term.is_none() {
                    past.term = Some(term);
                    past.moment = Some(event.id);
                }
            };
            match fact {
                Fact::BecameFollower(term, leader) => note_role(Role::Follower, *term, *leader),
                Fact::BecameLeader(term) => note_role(Role::Leader, *term, Some(server)),
                Fact::BecameCandidate(term) => note_role(Role::Candidate, *term, None),
                Fact::BecamePreCandidate(term) => note_role(Role::PreCandidate, *term, None),
                Fact::Voted(term, candidate) if !vote_known => {
                    vote_known = true;
                    past.vote = Some((*term, *candidate, event.id));
                }
                // A new term clears the vote, so older votes do not count.
                Fact::EnteredTerm(term) => {
                    vote_known = true;
                    note_role(Role::Follower, *term, None);
                }
                Fact::Truncated(from) => highest_kept = highest_kept.min(from.0.saturating_sub(1)),
                Fact::Appended(block) if past.log.is_none() && block.height().0 <= highest_kept => {
                    past.log = Some(Position { index: block.height(), term: block.term() });
                    past.log_moment = Some(event.id);
                }
                Fact::SnapshotInstalled { checkpoint, .. } if past.log.is_none() => {
                    past.log = Some(checkpoint.position());
                    past.log_moment = Some(event.id);
                }
                Fact::Recovered { term, vote, snapshot, blocks } => {
                    note_role(Role::Follower, *term, None);
                    if !vote_known {
                        past.vote = vote.map(|vote| (*term, vote, event.id));
                    }
                    if past.log.is_none() {
                        let kept =
                            blocks.iter().rev().find(|block| block.height().0 <= highest_kept);
                        let block = kept
                            .map(|block| Position { index: block.height(), term: block.term() });
                        let base = snapshot.as_ref().map(|checkpoint| checkpoint.position());
                        past.log = Some(block.or(base).unwrap_or_default());
                        past.log_moment = Some(event.id);
                    }
                    break;
                }
                _ => {}
            }
            if past.role.is_some() && past.log.is_some() && vote_known {
                break;
            }
        }
        past.fill_from_present(context, server, at);
        past
    }

    /// Fills in state older than the trace from the live server, unless that state has changed
    /// since.
    fn fill_from_present(&mut self, context: &ExplainContext<'_>, server: ServerId, at: EventId) {
        if self.term.is_none()
            && let Some(raft) = unchanged(context, server, at, changes_role)
        {
            self.term = Some(raft.term());
            self.role = Some(raft.role());
            self.leader = raft.leader().map(|leader| (leader, at));
        }
        if self.vote.is_none()
            && let Some(raft) = unchanged(context, server, at, changes_vote)
        {
            self.vote = raft.vote().map(|vote| (raft.term(), vote, at));
        }
        if self.log.is_none() {
            self.log = unchanged(context, server, at, changes_log).map(|raft| raft.log().last());
        }
    }
}

/// A server's role, without the rest of its state.
#[derive(Clone, Copy)]
pub(crate) struct PastRole {
    pub role: Role,
    pub term: Term,
    /// The leader that a follower knows.
    pub leader: Option<ServerId>,
}

/// Returns a server's role just before an input; `None` if the trace cannot tell.
pub(crate) fn role(
    context: &ExplainContext<'_>,
    server: ServerId,
    at: EventId,
) -> Option<PastRole> {
    let reported = facts_of(server, context.before(at)).find_map(|fact| match *fact {
        Fact::BecameFollower(term, leader) => Some((Role::Follower, term, leader)),
        Fact::Recovered { term, .. } => Some((Role::Follower, term, None)),
        Fact::BecamePreCandidate(term) => Some((Role::PreCandidate, term, None)),
        Fact::BecameCandidate(term) => Some((Role::Candidate, term, None)),
        Fact::BecameLeader(term) => Some((Role::Leader, term, None)),
        _ => None,
    });
    // The trace discards the election of a leader that leads for long, but has its heartbeats.
    let sends_heartbeats = || {
        context.before(at).find_map(|event| {
            let EventKind::Sent(envelope) = &event.kind else { return None };
            let Message::AppendEntries(append) = raft_message(envelope)? else { return None };
            let is_timed = matches!(context.cause(event)?.kind, EventKind::Timer(_));
            let is_own = envelope.from == Endpoint::Server(server);
            (is_own && is_timed).then_some((Role::Leader, append.term, None))
        })
    };
    reported.or_else(sends_heartbeats).map(|(role, term, leader)| PastRole { role, term, leader })
}

/// The entry that a server had at some index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OwnEntry {
    Term(Term),
    Missing,
    /// The trace cannot tell.
    Unknown,
}

/// Returns a server's entry at an index just before an event.
pub(crate) fn term_at(
    context: &ExplainContext<'_>,
    server: ServerId,
    at: EventId,
    index: Index,
) -> OwnEntry {
    let entry = |term: Option<Term>| term.map_or(OwnEntry::Missing, OwnEntry::Term);
    if let Some(raft) = unchanged(context, server, at, changes_log) {
        return entry(raft.log().term_at(index));
    }
    let term_if_there = |last: Position| (last.index == index).then_some(last.term);
    let found = facts_of(server, context.before(at)).find_map(|fact| match fact {
        Fact::Appended(block) if block.height() <= index => {
            Some(entry((block.height() == index).then(|| block.term())))
        }
        Fact::Truncated(from) if *from <= index => Some(OwnEntry::Missing),
        Fact::SnapshotInstalled { checkpoint, .. } => {
            Some(entry(term_if_there(checkpoint.position())))
        }
        Fact::Recovered { snapshot, blocks, .. } => {
            let kept = blocks.iter().find(|block| block.height() == index).map(Block::term);
            Some(entry(kept.or_else(|| term_if_there(snapshot.as_ref()?.position()))))
        }
        _ => None,
    });
    found.unwrap_or(OwnEntry::Unknown)
}

/// Returns a server's membership just before an event; `None` if the trace cannot tell.
pub(crate) fn members(
    context: &ExplainContext<'_>,
    server: ServerId,
    at: EventId,
) -> Option<Membership> {
    let changes = |fact: &Fact| matches!(fact, Fact::MembershipChanged(_));
    if let Some(raft) = unchanged(context, server, EventId(at.0 - 1), changes) {
        return Some(raft.membership().clone());
    }
    let latest = facts_of(server, context.before(at)).find_map(|fact| match fact {
        Fact::MembershipChanged(members) => Some(members),
        Fact::Recovered { snapshot, blocks, .. } => {
            let logged = blocks.iter().rev().find_map(|block| block.body().membership.as_ref());
            let base = snapshot.as_ref().map(|checkpoint| &checkpoint.membership);
            Some(logged.or(base).unwrap_or(&context.world.setup().membership))
        }
        _ => None,
    });
    latest.cloned()
}

/// Returns a function from any earlier world time to the server's local time, allowing for changes
/// of its clock rate.
pub(crate) fn clock(
    context: &ExplainContext<'_>,
    server: ServerId,
) -> impl Fn(Time) -> Time + use<> {
    let mut clock = Clock::default();
    let mut periods = vec![(Time::ZERO, clock)];
    for stamped in context.world.actions() {
        if let Action::Clock { server: whose, rate } = stamped.action
            && whose == server
        {
            clock.set_rate(rate, stamped.at);
            periods.push((stamped.at, clock));
        }
    }
    move |time| periods[periods.partition_point(|(since, _)| *since <= time) - 1].1.local(time)
}

/// Whether lost blocks kept a server from voting at an event, given the ends of its own log and the
/// candidate's. `None` if the trace cannot tell, because the disk was edited and the server has
/// gone down since.
pub(crate) fn abstained(
    context: &ExplainContext<'_>,
    id: ServerId,
    at: &Event,
    (own, theirs): (Position, Position),
) -> Option<bool> {
    // A server that has not restarted since still remembers what it had lost.
    if unchanged(context, id, at.id, |_| false).is_some() {
        return context.server(id).map(|server| server.withheld_vote(own, theirs));
    }
    let mut earlier = context.world.actions().iter().take_while(|stamped| stamped.at <= at.at);
    let was_edited =
        earlier.any(|stamped| matches!(stamped.action, Action::Edit { server, .. } | Action::Repair { server } | Action::RepairStep { server, .. } if server == id));
    (!was_edited).then_some(false)
}

/// Returns a server's current Raft state, if it has neither restarted nor reported a matching
/// change since an event.
fn unchanged<'a>(
    context: &ExplainContext<'a>,
    server: ServerId,
    since: EventId,
    changes: fn(&Fact) -> bool,
) -> Option<&'a Raft<Block>> {
    let mut later = facts_of(server, context.trace.after(since));
    let has_changed = later.any(|fact| changes(fact) || matches!(fact, Fact::Recovered { .. }));
    if has_changed { None } else { context.server(server).map(Server::raft) }
}

fn facts_of<'a>(
    server: ServerId,
    events: impl Iterator<Item = &'a Event>,
) -> impl Iterator<Item = &'a Fact> {
    events.filter_map(move |event| reported(event, server))
}

fn changes_role(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::BecameFollower(..)
            | Fact::BecamePreCandidate(_)
            | Fact::BecameCandidate(_)
            | Fact::BecameLeader(_)
    )
}

fn changes_vote(fact: &Fact) -> bool {
    matches!(fact, Fact::Voted(..) | Fact::EnteredTerm(_))
}

fn changes_log(fact: &Fact) -> bool {
    matches!(fact, Fact::Appended(_) | Fact::Truncated(_) | Fact::SnapshotInstalled { .. })
}
