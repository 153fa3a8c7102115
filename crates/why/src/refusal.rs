//! Explains the payments that a block records as refused.
//!
//! A payment is refused if the account cannot cover it. The refusal is stored in a block like a
//! payment, and that block is committed like any other. So "committed" is said of the block, and
//! never of a payment in it that moved no money.

use super::context::ExplainContext;
use super::request_history::outcome_in;
use super::{Answer, Claim, Reason, committed};
use raftbank_bank::bank::{RequestId, refusals};
use raftbank_bank::base::{Hash, Index};
use raftbank_bank::chain::Block;
use raftbank_bank::server::Fact;
use raftbank_sim::trace::EventKind;

/// Says that a block, which may not be committed yet, records a request as refused.
pub(crate) fn recorded(block: &Block, id: RequestId) -> Option<Reason> {
    let why = refusals::of_outcome(outcome_in(block, id)?)?;
    Some(Reason::new(format!(
        "Block {} records {id} as refused for {why}, so it moves no money.",
        block.height()
    )))
}

/// Adds the refused payments of a committed block to the answer about that block.
pub(crate) fn amend(context: &ExplainContext<'_>, answer: Answer) -> Answer {
    let Claim::Committed { height, hash: Some(hash) } = answer.claim else { return answer };
    let Some(block) = committed_block(context, height, hash) else { return answer };
    answer.because(block.receipts().filter_map(|(payment, _)| recorded(block, payment.id)))
}

/// Finds a committed block in a log, or else in the trace.
fn committed_block<'a>(
    context: &ExplainContext<'a>,
    height: Index,
    hash: Hash,
) -> Option<&'a Block> {
    let mut logged = context.up().filter_map(|server| server.block_at(height));
    logged.find(|block| block.hash() == hash).or_else(|| {
        match &committed::first_applied(context, hash)?.kind {
            EventKind::Server(_, Fact::Applied { block, .. }) => Some(block),
            _ => None,
        }
    })
}
