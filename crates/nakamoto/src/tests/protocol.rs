//! Tests of a network of five miners: confirmations, reversals, crashes and stale blocks.

use super::{alice, amounts, miners};
use crate::network::Network;
use crate::{Protocol, Settings, Status};
use raftbank_bank::bank::{Invalid, Verdict};
use raftbank_bank::base::{ServerId, Span};
use std::assert_matches;
use test_effort::effort;

fn five(seed: u64) -> Network {
    miners(5, Settings::default(), seed)
}

fn status(network: &Network, seq: u64) -> Status {
    network.record().request(alice(seq)).unwrap().status(network.now())
}

/// Isolates S1, and runs until it has confirmed a payment of Alice's on a shorter chain.
fn pay_on_the_losing_side(network: &mut Network, amount: u64) {
    network.command("isolate S1");
    network.command(&format!("Alice: transfer Bob {amount} via S1"));
    network.run(Span::secs(60));
    assert!(status(network, 1).is_confirmed());
    assert_eq!((network.summary().at_risk, network.summary().reversed), (1, 0));
}

#[test]
fn a_payment_is_confirmed_when_its_block_is_deep_enough() {
    let mut network = five(1);
    network.command("Alice: transfer Bob 10 via S2");
    while status(&network, 1) == Status::Pending {
        network.run(Span::ms(1));
    }
    let Status::Answered(Verdict::Committed { height }) = status(&network, 1) else { panic!() };
    assert_eq!(network.node(ServerId::new(2).unwrap()).tree().tip().height().0, height.0 + 2);
    assert_eq!(amounts(&network.summary()), [90, 110, 100]);
}

#[test]
fn overdrafts_invalid_payments_and_balance_checks_are_answered() {
    let mut network = five(1);
    for request in ["transfer Bob 150", "transfer Bob 999", "transfer Bob 5"] {
        network.command(&format!("Alice: {request}"));
    }
    network.run(Span::secs(15));
    network.command("Alice: balance");
    network.run(Span::secs(1));
    assert_matches!(status(&network, 1), Status::Answered(Verdict::Refused { .. }));
    assert_eq!(
        status(&network, 2),
        Status::Answered(Verdict::Invalid { reason: Invalid::AboveSupply })
    );
    assert_matches!(status(&network, 4), Status::Answered(Verdict::Balance { committed: 95, .. }));
    let summary = network.summary();
    assert_eq!((summary.payments, summary.confirmed, summary.refused), (3, 1, 2));
}

#[test]
fn a_double_spend_is_confirmed_twice_and_reversed_once() {
    let mut network = five(1);
    pay_on_the_losing_side(&mut network, 100);
    network.command("Alice: transfer Carol 100 via S4");
    network.run(Span::secs(15));
    network.command("heal");
    network.run(Span::secs(15));
    let summary = network.summary();
    assert_eq!((summary.confirmed, summary.reversed, summary.at_risk), (2, 1, 0));
    assert_matches!(status(&network, 1), Status::Answered(Verdict::Refused { .. }));
    assert_eq!(amounts(&summary), [0, 100, 200]);
}

/// A session would have forgotten the first payment, because a hundred later ones acknowledge it.
#[test]
fn a_reversed_payment_executes_again_once_after_later_ones() {
    let mut network = five(2);
    pay_on_the_losing_side(&mut network, 7);
    network.command("Bob: transfer Alice 100 via S4");
    network.run(Span::secs(10));
    (0..100).for_each(|_| network.command("Alice: transfer Carol 1 via S4"));
    network.run(Span::secs(15));
    network.command("heal");
    network.run(Span::secs(15));
    let summary = network.summary();
    assert_eq!((summary.confirmed, summary.reversed, summary.paid_again), (102, 1, 1));
    assert_eq!(amounts(&summary), [93, 7, 200]);
}

#[test]
fn dropped_payments_return_to_the_mempool_without_their_client() {
    let mut network = five(3);
    pay_on_the_losing_side(&mut network, 7);
    network.command("heal");
    network.command("partition S1 S2 S3 S4 S5 | Alice");
    network.run(Span::secs(15));
    assert_eq!(status(&network, 1), Status::Reversed);
    assert_eq!(amounts(&network.summary()), [93, 107, 100]);
}

#[test]
fn two_of_five_servers_confirm_and_the_others_catch_up() {
    let mut network = five(4);
    for action in ["crash S1", "crash S2", "pause S3", "Alice: transfer Bob 10 via S1"] {
        network.command(action);
    }
    network.run(Span::secs(30));
    assert!(status(&network, 1).is_confirmed() && network.summary().servers_agree);
    for action in ["restart S1", "restart S2", "resume S3"] {
        network.command(action);
    }
    network.run(Span::secs(2));
    assert!(network.summary().servers_agree);
    assert_eq!(amounts(&network.summary()), [90, 110, 100]);
}

#[test]
fn a_client_leaves_a_server_that_crashes_after_accepting() {
    let mut network = five(5);
    network.command("isolate S1");
    network.command("Alice: transfer Bob 10 via S1");
    network.run(Span::ms(100));
    network.command("crash S1");
    network.run(Span::secs(20));
    assert!(status(&network, 1).is_confirmed());
}

/// The expected shares come from a model in which each block goes straight to every node. Passing
/// blocks on lowers them a little.
#[test]
fn the_block_interval_holds_and_sets_the_share_of_stale_blocks() {
    let intervals: u64 = effort(500, 5000);
    // About three standard deviations of the number of blocks.
    let tolerance = effort(80, 220);
    for (ms, expected) in [(50, 0.22), (100, 0.13), (250, 0.059), (500, 0.031), (1000, 0.016)] {
        let settings = Settings::new(Protocol::LongestChain, Span::ms(ms), 3).unwrap();
        let mut network = miners(5, settings, ms);
        network.run(Span::ms(ms * intervals));
        let summary = network.summary();
        let share = summary.stale_blocks as f64 / summary.blocks as f64;
        println!("{ms} ms: {:.1}% of {} blocks are stale", share * 100.0, summary.blocks);
        let error = f64::sqrt(expected / intervals as f64);
        assert!(
            (0.9 * expected - 3.0 * error..expected + 3.0 * error).contains(&share),
            "{ms} ms: {share}"
        );
        assert!(
            summary.blocks.abs_diff(intervals as usize) < tolerance,
            "{ms} ms: {} blocks",
            summary.blocks
        );
        assert!(summary.hashes.abs_diff(intervals << 8) < 10, "{}", summary.hashes);
    }
}
