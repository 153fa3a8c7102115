//! 'Why?': explains the present state of a world from its trace.
//!
//! [`answer()`] takes a [`Question`] about a server, a vote, a block or a request, and returns an
//! [`Answer`]: a headline, a tree of reasons, each with the events on which it is based, and what
//! would change it. Every answer is derived from the servers' states, the messages in flight and
//! the events so far.
//!
//! [`delivery()`] tells what the receiver of one message did with it, as data.
//!
//! # How an absence is explained
//!
//! Most questions are about something that did *not* happen, for which there is no event. The
//! method is always the same: what should have happened next, and how far did it come? If a vote is
//! missing, the request was not sent, is in flight, was dropped or was refused, or the same is true
//! of its answer ([`vote`]). If a voter lacks a block, the same is true of an append
//! ([`replication`]). A dropped message leads to the link, and the link to the action that cut it
//! ([`reach`]). A fault that is over is told in the past tense, with the action that ended it
//! ([`links`]), and only as long as nothing newer explains the absence.
//!
//! Some causes are no lost message: a leadership transfer ([`handover`]), a follower that needs a
//! snapshot or refuses blocks ([`lag`]), and a server that was removed ([`removal`]).
//!
//! # Evidence
//!
//! A claim about the past, the network or a disk is first a typed fact with the events that show it
//! ([`facts`]), and its sentence is derived from that. A cause is named only if it came before its
//! effect. Where the trace has no evidence, the answer says that it cannot tell.
//!
//! # What is known, and by whom
//!
//! An answer sees all servers at once, which no server can. Where it matters, it says who knows: a
//! block may be committed although its server does not know it yet.
//!
//! # Caveats
//!
//! - The trace keeps only the newest events. Reasons based on older ones are left out, and the
//!   answer says so ([`Answer::forgotten`]).
//! - Blocks on disks are compared by the hash in their text. Only a recovery finds out whether the
//!   rest of the text is intact.
//! - With a rule switched off, promises break, and answers that rely on them may sound odd.

mod answer;
mod block;
mod committed;
mod damage;
mod delivery;
mod denial;
mod facts;
mod fate;
mod follow;
mod handover;
mod lag;
mod leader;
mod letter;
mod links;
mod loss;
mod lost_request;
mod past;
mod question;
mod reach;
mod read;
mod removal;
mod replication;
mod reply;
mod request;
mod scene;
mod server;
mod trail;
mod tries;
#[cfg(test)]
mod truth;
mod vote;
mod words;

pub use answer::{Answer, Claim, Leg, Reason, Remedy, Stage};
pub use block::will_or_may;
pub use delivery::{Decision, Delivery, DeliveryOutcome, Handling, delivery};
pub use follow::{Copy, Followed, Lost, Moment, follow};
pub use question::Question;
pub use reply::Response;
pub use trail::{holds, is_about};
pub use words::took;

use crate::bank::RequestId;
use crate::base::ServerId;
use crate::client::Status;
use crate::sim::World;
use crate::trace::{EventId, Trace};
use scene::ExplainContext;

/// Answers a question about the present state of a world.
///
/// `trace` must belong to `world`.
pub fn answer(world: &World, trace: &Trace, question: &Question) -> Answer {
    let view = world.view();
    explain(&ExplainContext::new(world, trace, &view), question)
}

fn explain(scene: &ExplainContext<'_>, question: &Question) -> Answer {
    let mut answer = match question {
        Question::NoLeader => leader::answer(scene),
        Question::Server(server) => server::answer(scene, *server),
        Question::Vote { voter, candidate } => vote::answer(scene, *voter, *candidate),
        Question::Block { server, height } => block::answer(scene, *server, *height),
        Question::Hash(prefix) => block::answer_hash(scene, prefix),
        Question::Request(id) => request::answer(scene, *id),
    };
    answer.settle(scene.trace);
    answer
}

/// A request that is stuck: the server that has it reaches no majority.
///
/// `trace` must belong to `world`.
pub fn stuck_request(world: &World, trace: &Trace) -> Option<RequestId> {
    let requests = world.clients().flat_map(|client| client.requests());
    let waiting = requests.filter(|state| state.status == Status::Pending);
    waiting.map(|state| state.request.id).find(|id| {
        let claim = answer(world, trace, &Question::Request(*id)).claim;
        matches!(claim, Claim::Waits { stuck_at: Some(_), .. })
    })
}

/// The event that keeps a server from its majority at this moment, if one does.
///
/// `trace` must belong to `world`.
pub fn cut_off(world: &World, trace: &Trace, server: ServerId) -> Option<EventId> {
    let view = world.view();
    let scene = ExplainContext::new(world, trace, &view);
    scene.cut_off_by(server, None)?.event
}
