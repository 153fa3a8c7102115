//! Tests of the disks that a repair cannot salvage, and of the orders that a server ignores.

use super::repair::{Damage, order_on, writes_for};
use super::testing::{TestServer, setup};
use super::*;
use crate::base::{Revision, Rules, Span};
use crate::disk::Image;
use crate::disk::order::{ORDER_KEY, Order, Step};
use std::assert_matches;

/// Returns the disk of a sole server that has paid this amount in block 2.
fn disk(amount: u64) -> Image {
    let mut alone = TestServer::new(1, Rules::ALL_ON);
    alone.run(Span::secs(1));
    alone.request_transfer(1, amount);
    alone.disk.image().clone()
}

#[test]
fn a_disk_is_salvageable_unless_its_state_is_lost_or_its_chain_replaced() {
    let diagnose = |key: &str, value: &str| {
        let mut disk = disk(5);
        disk.insert(key.into(), value.into());
        Damage::of(&setup(1, Rules::ALL_ON), &disk)
    };
    assert_matches!(diagnose("state", "garbage"), Damage::StateLost);
    assert_matches!(diagnose("block/2", &disk(6)["block/2"]), Damage::ChainReplaced);
    for (key, kept) in [("block/1", 0), ("block/2", 1), ("snapshot", 2), ("change", 2), ("x", 2)] {
        let Damage::Salvageable { blocks, .. } = diagnose(key, "garbage") else { panic!("{key}") };
        assert_eq!(blocks.len(), kept, "{key}");
    }
}

#[test]
fn only_a_reset_repairs_a_disk_without_its_state() {
    let setup = setup(1, Rules::ALL_ON);
    let error = |step| writes_for(&setup, &Image::new(), Order { step, rejoin: None }).err();
    for step in [Step::Requested, Step::Salvage, Step::Discard] {
        assert_eq!(error(step), Some(Unreadable::missing_state()), "{step:?}");
    }
    assert_eq!(error(Step::Reset(Term(2), Index(1))), None);
}

#[test]
fn an_order_is_ignored_if_it_is_malformed_or_newer_than_the_run() {
    for (text, revision, is_order) in [
        ("reset term 2 height 1", 2, true),
        ("reset term x height 1", 2, false),
        ("reset term 2 height x", 2, false),
        ("reset term 2 height 1", 1, false),
        ("refill", 3, true),
        ("refill", 2, false),
        ("cancelled", 4, true),
        ("cancelled", 3, false),
    ] {
        let mut rules = Rules::ALL_ON;
        rules.revision = Revision(revision);
        let disk = Image::from([(ORDER_KEY.into(), text.into())]);
        assert_eq!(order_on(&setup(1, rules), &disk).is_some(), is_order, "{text}, {revision}");
    }
}
