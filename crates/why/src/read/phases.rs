//! Divides a balance check's visit to a server into phases, by what it was waiting for.
//!
//! A follower asks its leader for a read index, the leader has a majority confirm that it still
//! leads, and the follower applies up to that index and answers. A leader does all of that itself.
//! Each server's part is its *turn*. Time is charged to a disk only if a sync held that server back
//! at the start or the end of its turn. A sync in between overlaps with messages in flight, and
//! delays nothing.

use super::exchange::Exchange;
use super::visit::{End, NEVER, Read, Visit, pending_read};
use crate::context::{ExplainContext, is_leader, reported};
use crate::disk_wait::{self, DiskWait};
use crate::facts::{Awaited, Phase};
use crate::leader;
use crate::request_history::RequestHistory;
use raftbank_bank::base::ServerId;
use raftbank_bank::server::Fact;
use raftbank_sim::trace::{Event, EventId};

/// Returns the phases of a visit in their order; `None` if the trace cannot tell. The phases of a
/// lost balance check are true only until it was lost.
pub(super) fn of<'a>(history: &RequestHistory<'a>, visit: &Visit<'a>) -> Option<Vec<Phase<'a>>> {
    let end = match visit.end {
        End::Left(left) => Some(left),
        End::Open | End::Lost { .. } => None,
    };
    let mut timeline =
        Timeline { context: history.context, phases: Vec::new(), cursor: Some(visit.arrival), end };
    timeline.extend(Awaited::Leader, visit.read.map(|read| read.started));
    let Some(read) = visit.read else { return Some(timeline.phases) };
    if read.leader == visit.server {
        timeline.add_leaders_turn(read.leader, read.started, end, Awaited::Majority);
        timeline.extend(Awaited::Majority, None);
    } else {
        timeline.add_followers_read(visit, read, &exchange(history, visit, read)?);
    }
    Some(timeline.phases)
}

/// Collects the read-index messages of a follower's visit.
pub(super) fn exchange<'a>(
    history: &RequestHistory<'a>,
    visit: &Visit<'a>,
    read: Read<'a>,
) -> Option<Exchange<'a>> {
    let until = match visit.end {
        End::Open => NEVER,
        End::Left(left) => left.id,
        End::Lost { by, .. } => by,
    };
    let mut exchange = Exchange::of_read(&history.context, visit.server, read.started, until)?;
    match visit.end {
        // The server still knows its number for the read.
        End::Open => {
            let server = history.context.server(visit.server)?;
            exchange.narrow(pending_read(server, history.id)?);
        }
        // The answer to the client proves that the read was among the confirmed ones.
        End::Left(_) => {}
        // If only some of the reads were confirmed, the trace cannot tell whether this one was.
        End::Lost { .. } if exchange.is_confirmed().is_none() => return None,
        End::Lost { .. } => {}
    }
    Some(exchange)
}

/// Phases without gaps, which grow at the end.
struct Timeline<'a> {
    context: ExplainContext<'a>,
    phases: Vec<Phase<'a>>,
    /// The end of the last phase. `None` once a phase lasts until now.
    cursor: Option<&'a Event>,
    /// The event in which the balance check left the server. No phase lasts longer.
    end: Option<&'a Event>,
}

impl<'a> Timeline<'a> {
    /// Adds the phases of a read at a follower, from its start to the answer.
    fn add_followers_read(&mut self, visit: &Visit<'a>, read: Read<'a>, exchange: &Exchange<'a>) {
        let context = self.context;
        let asking = Awaited::ReadIndex(read.leader);

        // The request waits behind the follower's earlier writes.
        self.add_wait(disk_wait::starting_at(&context, visit.server, read.started), asking);

        // The turn that counts is the one whose reply arrived, or else the latest. Without a reply,
        // the request is known to be at work only while its receiver still leads that term.
        let confirmation = exchange.confirmation();
        let reply = confirmation.and_then(|arrival| context.send_event(arrival));
        let turn = exchange.turn(reply.map_or(NEVER, |sent| sent.id)).filter(|turn| {
            let leader = context.server(read.leader).filter(|leader| is_leader(leader));
            let leads = leader.is_some_and(|leader| leader.raft().term() == turn.request.term);
            turn.replied.is_some() || leads
        });
        if let Some(turn) = turn {
            self.add_leaders_turn(read.leader, turn.arrival, turn.replied, asking);
        }
        self.extend(asking, confirmation);

        // With the read index, the follower needs the blocks up to it, and its disk again.
        let Some(confirmation) = confirmation else { return };
        let first = disk_wait::starting_at(&context, visit.server, confirmation);
        self.add_wait(first, Awaited::Blocks);
        let last = match self.end {
            Some(replied) => disk_wait::ending_with(&context, replied),
            None => disk_wait::ongoing(&context, visit.server),
        };
        self.add_wait(last, Awaited::Blocks);
        self.extend(Awaited::Blocks, None);
    }

    /// Adds the delays at a leader that got the read in `arrival` and replied in `replied`. The
    /// time between them goes to `otherwise`.
    fn add_leaders_turn(
        &mut self,
        leader: ServerId,
        arrival: &'a Event,
        replied: Option<&'a Event>,
        otherwise: Awaited,
    ) {
        let context = self.context;

        // A new leader starts no round for reads before it has committed a block of its own (§8).
        let mut round_began = Some(arrival);
        if lacks_own_commit(&context, leader, arrival) {
            let mut later = context.trace.after(arrival.id);
            round_began = later.find(|event| commits(event, leader) || leader::ends(event, leader));
            self.extend(otherwise, Some(arrival));
            self.extend(Awaited::OwnCommit(leader), round_began);
        }

        // The round's heartbeats wait behind the leader's earlier writes.
        let first = round_began.and_then(|event| disk_wait::starting_at(&context, leader, event));
        self.add_wait(first, otherwise);

        // The reply waited for the leader's disk, or the deciding acknowledgement for its sender's.
        let last = match replied {
            Some(replied) => disk_wait::ending_with(&context, replied).or_else(|| {
                let acknowledgement = context.cause(replied)?;
                disk_wait::ending_with(&context, context.send_event(acknowledgement)?)
            }),
            None => disk_wait::ongoing(&context, leader),
        };
        self.add_wait(last, otherwise);
    }

    /// Adds a wait for a disk. The time before it goes to `otherwise`.
    fn add_wait(&mut self, wait: Option<DiskWait<'a>>, otherwise: Awaited) {
        let Some(DiskWait { server, from, until }) = wait else { return };
        self.extend(otherwise, Some(from));
        self.extend(Awaited::Disk(server), until);
    }

    /// Gives the time from the cursor until an event, or for `None` until the end, to `awaited`.
    fn extend(&mut self, awaited: Awaited, until: Option<&'a Event>) {
        let until = [until, self.end].into_iter().flatten().min_by_key(|event| event.id);
        let Some(from) = self.cursor else { return };
        if until.is_some_and(|until| until.id <= from.id) {
            return;
        }
        self.cursor = until;
        // A phase that takes no time is left out.
        if until.is_some_and(|until| until.at == from.at) {
            return;
        }
        match self.phases.last_mut() {
            Some(last) if last.awaited == awaited => last.until = until,
            _ => self.phases.push(Phase { awaited, from, until }),
        }
    }
}

/// Whether the trace shows that a leader had committed nothing since its election, at an event.
fn lacks_own_commit(context: &ExplainContext<'_>, leader: ServerId, at: &Event) -> bool {
    let is_election =
        |event: &Event| matches!(reported(event, leader), Some(Fact::BecameLeader(_)));
    let newest = context
        .before(EventId(at.id.0 + 1))
        .find(|event| is_election(event) || commits(event, leader) || leader::ends(event, leader));
    newest.is_some_and(is_election) && !context.has_lied(leader)
}

fn commits(event: &Event, server: ServerId) -> bool {
    matches!(reported(event, server), Some(Fact::Committed(_)))
}
