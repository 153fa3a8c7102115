//! Simulates an attacker on the network who alters a block but does not redo the proof of work.

use super::{Block, Body, Header};
use crate::bank::Outcome;

/// Alters a block's content, then recomputes the body's hash in the header (the body root) and the
/// block hash. The block is not mined again, so it very likely misses the difficulty. If it meets
/// it by chance, only re-execution detects the change, through a wrong outcome or state root (the
/// hash of the resulting ledger).
///
/// The first applied transfer pays one coin more (one less at `u64::MAX`). A block without an
/// applied transfer gets a different state root.
pub fn tamper(block: &Block) -> Block {
    let mut body = block.body().clone();
    let paid = block.receipts().position(|(_, outcome)| !matches!(outcome, Outcome::Refused(_)));
    match paid {
        Some(position) => {
            let amount = &mut body.transactions[position].amount;
            *amount = amount.checked_add(1).unwrap_or(*amount - 1);
        }
        None => body.state_root.0[0] ^= 1,
    }
    with_body(block, body)
}

fn with_body(block: &Block, body: Body) -> Block {
    let header = Header { body_root: body.root(), ..*block.header() };
    Block::seal(header, body)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chain::testing::chain_of_two;
    use crate::chain::{BlockError, verify};
    use std::assert_matches;

    #[test]
    fn verify_rejects_a_tampered_block_despite_matching_hashes() {
        let (parent, ledger, block, _) = chain_of_two();
        for content in [block.body().clone(), empty(block.body())] {
            let honest = with_body(&block, content);
            // Difficulty 0 stands for the one tampered block in 2^difficulty that is valid by
            // chance.
            for difficulty in [0, 8] {
                let header = Header { difficulty, ..*honest.header() };
                let tampered = tamper(&Block::seal(header, honest.body().clone()));
                assert_eq!(tampered.header().body_root, tampered.body().root());
                assert_ne!(tampered.hash(), block.hash());
                let error =
                    verify(&parent, &tampered, &ledger).expect_err("the block was tampered with");
                match difficulty {
                    0 => assert_matches!(
                        error,
                        BlockError::StateRoot { .. } | BlockError::Outcome { .. }
                    ),
                    _ => assert_matches!(error, BlockError::Work { .. }),
                }
            }
        }
    }

    #[test]
    fn tampering_changes_an_amount_by_one() {
        let (_, _, block, _) = chain_of_two();
        for (honest, altered) in [(7, 8), (u64::MAX, u64::MAX - 1)] {
            let mut body = block.body().clone();
            body.transactions[0].amount = honest;
            body.outcomes[0] = Outcome::Applied;
            let tampered = tamper(&with_body(&block, body));
            assert_eq!(tampered.body().transactions[0].amount, altered);
        }
    }

    #[test]
    fn tampering_with_an_empty_block_changes_its_state_root() {
        let (_, _, block, _) = chain_of_two();
        for first in [0x00, 0x01, 0xfe, 0xff] {
            let mut body = empty(block.body());
            body.state_root.0[0] = first;
            let honest = body.state_root;
            assert_ne!(tamper(&with_body(&block, body)).body().state_root, honest);
        }
    }

    fn empty(body: &Body) -> Body {
        Body { transactions: vec![], outcomes: vec![], ..body.clone() }
    }
}
