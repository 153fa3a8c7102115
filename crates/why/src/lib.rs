//! The "Why?" feature: explains the current state of a world from its trace.
//!
//! [`answer()`] takes a [`Question`] about a server, a vote, a block or a request. It returns an
//! [`Answer`]: a headline, a tree of reasons that cite trace events, and suggested fixes. Every
//! answer is derived from the servers' states, the messages in flight and the events so far. (A
//! *world* is one simulated bank, and its *trace* is the list of its events, each with the event
//! that caused it.)
//!
//! [`decision`] says what a server decided in one event, and why. [`delivery()`] reports, as data,
//! how the receiver of one message handled it, and [`progress()`] how far one request has come.
//!
//! # Explaining what did not happen
//!
//! Most questions are about something that did *not* happen, and so has no event. The method is
//! always to ask what should have happened next, and how far it got. If a vote is missing, the
//! request or its reply was not sent, is in flight, was dropped or was refused ([`vote`]). If a
//! voter lacks a block, the same holds for an append ([`replication`]). A dropped message leads to
//! its link, and the link to the action that cut it ([`reach`]). A fault that is over is described
//! in the past tense with the action that ended it ([`links`]), and only while nothing newer
//! explains the absence.
//!
//! Other causes involve no lost message: a leadership transfer ([`handover`]), a follower that
//! needs a snapshot or refuses blocks ([`lag`]), a removed server ([`removal`]), and output that
//! waits for a sync ([`disk_wait`]). A balance check can also be dropped without any event
//! ([`read`]).
//!
//! A lasting cause of delay, such as slow mining, is an answer's first reason ([`Hindrance`]).
//!
//! Where an extension of Raft, such as pre-vote, explains what is seen, the answer's last reasons
//! name it ([`extension`], [`Reason::is_about_extension`]).
//!
//! # Evidence
//!
//! A claim about the past, the network or a disk starts as a typed fact with the events that prove
//! it ([`facts`]), and its sentence is derived from the fact. A cause is named only if it preceded
//! its effect. Where the trace has no evidence, the answer says that it cannot tell.
//!
//! An answer sees all servers at once, which no server can. Where it matters, it says who knows
//! what: a block may be committed before a server that holds it learns so.
//!
//! # Caveats
//!
//! - The trace keeps only the latest events. Reasons based on older ones are omitted, and the
//!   answer says so ([`Answer::forgotten`]).
//! - Blocks on disks are compared by their stored hash. Only a recovery verifies the rest of the
//!   stored text.
//! - With a rule switched off, invariants can be violated, and answers that rely on them may sound
//!   odd.

mod answer;
mod attempts;
mod block;
mod commit_prospect;
mod committed;
mod context;
mod damage;
pub mod decision;
mod delivery;
mod denial;
mod disk_wait;
mod extension;
mod facts;
mod follow;
#[cfg(test)]
mod ground_truth;
mod handover;
mod hindrance;
mod lag;
mod leader;
mod links;
mod loss;
mod lost_request;
mod missing_block;
mod past;
mod progress;
mod question;
mod reach;
mod read;
mod refusal;
mod remedy;
mod removal;
mod replication;
mod reply;
mod request;
mod request_history;
mod request_location;
mod reused_number;
mod server;
mod signed_commit;
mod slow_disk;
mod tracked_message;
mod vote;
mod words;

pub use answer::{Answer, Claim, Leg, LegKind, Reason, Stage};
pub use block::will_or_may;
pub use delivery::{Checked, Delivery, DeliveryOutcome, Handling, delivery};
pub use follow::{BlockCopy, LostAppend, Moment, RequestPath, follow};
pub use hindrance::Hindrance;
pub use past::OwnEntry;
pub use progress::{BlockFate, Milestone, MinedBlock, RequestProgress, progress};
pub use question::Question;
pub use remedy::{Fix, Remedy};
pub use reply::Response;
pub use request_history::{holds, is_about};
pub use reused_number::{holds_request, other_payment};
pub use server::state as server_state;
pub use signed_commit::{awaits_signatures, commits_by_signed_block};
pub use words::took;

use context::ExplainContext;
use raftbank_bank::bank::RequestId;
use raftbank_bank::base::ServerId;
use raftbank_bank::client::Status;
use raftbank_sim::sim::World;
use raftbank_sim::trace::{EventId, Trace};

/// Answers a question about the present state of a world.
///
/// `trace` must belong to `world`.
pub fn answer(world: &World, trace: &Trace, question: &Question) -> Answer {
    let view = world.view();
    explain(&ExplainContext::new(world, trace, &view), question)
}

fn explain(context: &ExplainContext<'_>, question: &Question) -> Answer {
    let answer = match question {
        Question::NoLeader => leader::answer(context),
        Question::Server(server) => server::answer(context, *server),
        Question::Vote { voter, candidate } => vote::answer(context, *voter, *candidate),
        Question::Block { server, height } => {
            refusal::amend(context, block::answer(context, *server, *height))
        }
        Question::Hash(prefix) => refusal::amend(context, block::answer_hash(context, prefix)),
        Question::Request(id) => request::answer(context, *id),
    };
    let mut answer = hindrance::amend(context, question, answer);
    answer.normalize(context.trace);
    answer
}

/// Returns a pending request whose server cannot reach a majority, if there is one.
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

/// Returns the event that cut a server off from a majority, if it is cut off now.
///
/// `trace` must belong to `world`.
pub fn cut_off(world: &World, trace: &Trace, server: ServerId) -> Option<EventId> {
    let view = world.view();
    let context = ExplainContext::new(world, trace, &view);
    context.cut_off_by(server, None)?.event
}
