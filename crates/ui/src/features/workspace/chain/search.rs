//! The Chain view's search: finds a block by its index, its hash or a payment in it.

use crate::model::workspace::Search;

use super::{ChainBlock, dropped, index_range};
use crate::features::chain_strip::card::{BlockCard, CardState};
use crate::model::standing::logs::Logs;
use crate::model::standing::main_chain::MainChain;
use raftbank_bank::bank::Transaction;
use raftbank_bank::base::Index;
use raftbank_bank::chain::Block;
use raftbank_sim::sim::history::Branches;

/// Number of most recent blocks that are searched.
const BLOCKS_MAX: u64 = 10_000;

/// Minimum length of a hash prefix. Shorter numbers match only an index.
const DIGITS_MIN: usize = 4;

/// Finds the newest block that matches `text`. Repeating the `last` query moves on to the next
/// match.
pub(crate) fn find(branches: &Branches, text: &str, last: &Search) -> (Search, Option<ChainBlock>) {
    let text = text.trim().to_ascii_lowercase();
    if text.is_empty() {
        return (Search::default(), None);
    }

    // Search the chain, newest block first.
    let logs = &Logs::with_commits(branches.shown());
    let main = MainChain::agreed(logs);
    let (lowest, newest) = index_range(&main);
    // Only the commit index is needed, so the view is asked for no entries but the first.
    let commit = branches.shown().view(|_| 0..=0).commit_index();
    let indexes = (lowest.max(newest.saturating_sub(BLOCKS_MAX))..=newest).rev();
    let found = indexes.filter_map(|index| {
        let block = main.block(Index(index)).filter(|block| matches_query(block, &text))?;
        let holder = main.holder(&block, None);
        let state =
            if block.height() <= commit { CardState::Committed } else { CardState::Pending };
        Some(ChainBlock::new(&block, BlockCard::new(&block, state), holder, false))
    });

    // A forked block is found only by its hash.
    let dropped = dropped::branches(branches, logs, None, None);
    let in_forks = dropped.into_iter().flat_map(|branch| branch.blocks);
    let in_forks = in_forks.filter(|block| is_hash(&text, &block.hash.to_string()));
    let mut found: Vec<ChainBlock> = found.chain(in_forks).collect();
    if found.is_empty() {
        let answer = "No results. Try Alice, Alice Bob 10, an index, or a hash.".to_owned();
        return (Search { text, place: 0, answer }, None);
    }
    let place = if text == last.text { (last.place + 1) % found.len() } else { 0 };
    let answer = format!("{} of {}", place + 1, found.len());
    (Search { text, place, answer }, Some(found.swap_remove(place)))
}

fn matches_query(block: &Block, text: &str) -> bool {
    let text = text.trim_start_matches("block ");
    text == block.height().to_string()
        || is_hash(text, &block.hash().to_string())
        // A bare number is an index, not an amount.
        || text.parse::<u64>().is_err()
            && block.body().transactions.iter().any(|payment| is_payment(payment, text))
}

/// Whether `text` matches a payment: `alice #3`, or some words of `alice pays to bob 10` in order.
fn is_payment(payment: &Transaction, text: &str) -> bool {
    let phrase = format!("{} pays to {} {}", payment.from(), payment.to, payment.amount);
    let phrase = phrase.to_ascii_lowercase();
    let mut phrase = phrase.split(' ');
    payment.id.to_string().to_ascii_lowercase() == text
        || text.split_whitespace().all(|word| phrase.any(|candidate| candidate == word))
}

fn is_hash(text: &str, hash: &str) -> bool {
    text.len() >= DIGITS_MIN && hash.starts_with(text)
}
