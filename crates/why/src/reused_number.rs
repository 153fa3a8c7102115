//! Tells a request's payment from another one with the same serial number.
//!
//! A client that starts from an old record can resend a request whose number has since been used
//! for another payment. An id alone therefore does not identify a request's block.

use super::context::ExplainContext;
use super::request_history::{RequestHistory, holds};
use super::request_location::Location;
use super::{Reason, Stage, request};
use raftbank_bank::bank::{RequestId, Seen, Transaction};
use raftbank_bank::base::Time;
use raftbank_bank::chain::Block;
use raftbank_bank::client::Client;
use raftbank_sim::sim::World;

/// Whether a block has the payment that a request asks for. If the client has forgotten the
/// request, the id decides.
pub fn holds_request(world: &World, block: &Block, id: RequestId) -> bool {
    holds(block, id) && other_payment(world, block, id).is_none()
}

/// Returns a block's payment with this id, if the client remembers a different request by that id.
pub fn other_payment(world: &World, block: &Block, id: RequestId) -> Option<Transaction> {
    let payment = *block.body().transactions.iter().find(|payment| payment.id == id)?;
    let mut requests = world.client(id.client).map(Client::requests)?.into_iter();
    let asked = requests.find(|state| state.request.id == id)?.request;
    (payment.to_request().operation != asked.operation).then_some(payment)
}

/// Names the other payment with a request's number, if a log has one.
pub(crate) fn describe(context: &ExplainContext<'_>, id: RequestId) -> Option<Reason> {
    context.up().find_map(|server| {
        server.raft().log().iter().find_map(|(index, block)| {
            let Transaction { to, amount, .. } = other_payment(context.world, block, id)?;
            Some(Reason::new(format!(
                "Block {index} of {} has another payment with this number: {amount} to {to}.",
                server.id()
            )))
        })
    })
}

/// Explains an unknown outcome, and says what the client can do.
pub(crate) fn unknown_outcome(context: &ExplainContext<'_>, id: RequestId) -> Reason {
    Reason::new(
        "The bank has forgotten the outcome for this serial number, or the number may belong to \
         another payment. The request can no longer take effect, so check the balance before \
         paying again.",
    )
    .because(compacted_block(context, id))
}

/// Names the block that used a number, if snapshots have replaced it. Its outcome is left out,
/// because it may be that of another payment.
fn compacted_block(context: &ExplainContext<'_>, id: RequestId) -> Option<Reason> {
    let most_advanced = context.up().max_by_key(|server| server.applied())?;
    let Seen::Recorded { height, .. } = most_advanced.committed_ledger().seen(id) else {
        return None;
    };
    context.up().all(|server| server.block_at(height).is_none()).then(|| {
        Reason::new(format!(
            "Block {height} had a payment with this number, but the snapshot that replaced it keeps \
             neither the receiver nor the amount."
        ))
    })
}

/// Locates a pending transfer whose number the bank has used, unless that was for this transfer.
pub(crate) fn location(history: &RequestHistory<'_>) -> Option<Location> {
    const CANNOT_TELL: &str = "its number is used, and the bank no longer knows for which payment.";
    let context = &history.context;
    let id = history.id;
    if history.applied().is_some() {
        return None;
    }
    // A request from a record is there from the start, and is never submitted.
    let is_from_record =
        history.submitted().is_none() && request::state(context, id)?.submitted_at == Time::ZERO;
    let mut seen = context.up().map(|server| server.committed_ledger().seen(id));
    let text = match seen.find(|seen| *seen != Seen::Fresh)? {
        Seen::Recorded { height, .. } => {
            let informed = context.up().filter(|server| server.applied() >= height);
            let blocks: Vec<_> = informed.filter_map(|server| server.block_at(height)).collect();
            if blocks.is_empty() {
                is_from_record.then_some(CANNOT_TELL)
            } else {
                let is_own = blocks.iter().any(|block| holds_request(context.world, block, id));
                (!is_own).then_some("the bank has used its number for another payment.")
            }
        }
        Seen::Forgotten { .. } | Seen::Fresh => {
            is_from_record.then_some("the bank has forgotten the outcome for its number.")
        }
    };
    Some(Location::new(text?).at(Stage::Decided))
}
