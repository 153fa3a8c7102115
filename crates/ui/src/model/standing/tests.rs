use super::*;
use crate::testing::play;
use raftbank_bank::base::{AccountId, Index};
use raftbank_bank::client::MAX_FINISHED;

/// A payment is acknowledged in block 2, which S1 only claims to have stored.
const FORGOTTEN: &str = "cluster servers=3 leader=S2 difficulty=2 on=signatures; run until quiet; \
    lie S1 forget-blocks; crash S3; Alice: transfer Bob 10 via S2; run 1s; lie S1 off";

const PAID: &str = "cluster servers=3 leader=S1; Alice: transfer Bob 10; run 1s";

#[test]
fn each_need_asks_more_of_a_leader() {
    let all = [
        Needs::Role,
        Needs::Established,
        Needs::CanCommit,
        Needs::Working,
        Needs::SETTLED,
        Needs::AllMembers { except: None },
    ];
    for (moves, met) in [
        ("crash S1", 0),
        ("isolate S1", 2),
        ("cut S2 -> S1; cut S3 -> S1", 2),
        ("Alice: transfer Bob 1", 4),
        ("crash S2", 5),
        ("run 1s", 6),
    ] {
        let bank = play(&format!("{PAID}; {moves}"));
        let found = all.map(|needs| leader(bank.shown().world(), needs).is_some());
        assert_eq!(found.to_vec(), Vec::from_iter((0..6).map(|need| need < met)), "{moves}");
    }
}

#[test]
fn a_payment_is_lost_only_if_the_chain_went_on_without_it_or_no_copy_is_left() {
    let all_down = format!("{PAID}; crash S1; crash S2; crash S3");
    let two_erased = format!("{all_down}; edit S1 block/2 removed; edit S2 block/2 removed");
    // After as many further answers as a client keeps, it has forgotten the payment.
    let asks = vec!["Alice: balance; run until Alice answered"; MAX_FINISHED].join("; ");
    let all_erased = "crash S1; crash S2; crash S3; \
        edit S1 block/2 removed; edit S2 block/2 removed; edit S3 block/2 removed";
    let paid_thrice = "cluster servers=3 leader=S1 off=exactly-once; cut S1 -> Alice; \
        Alice: transfer Bob 10 via S1; run until Bob 120; heal; run until Alice answered";
    for (scenario, kinds, bobs_balance) in [
        (format!("{PAID}; {asks}; {all_erased}"), vec![LossKind::NoCopy(Index(2))], None),
        (format!("{paid_thrice}; {asks}"), vec![LossKind::Moved(30)], Some(130)),
        (all_down, vec![], Some(110)),
        (two_erased.clone(), vec![], Some(110)),
        (format!("{two_erased}; edit S3 block/2 removed"), vec![LossKind::NoCopy(Index(2))], None),
        // The only running servers lack the block, but a disk has it.
        (format!("{FORGOTTEN}; crash S2"), vec![], Some(110)),
        (format!("{FORGOTTEN}; crash S2; restart S3; run 2s"), vec![LossKind::Moved(0)], Some(100)),
    ] {
        let bank = play(&scenario);
        let found: Vec<_> = Loss::all(bank.shown()).iter().map(|loss| loss.kind).collect();
        let balance = BankChain::of(bank.shown()).balance(AccountId::new(2).unwrap());
        assert_eq!((found, balance), (kinds, bobs_balance), "{scenario}");
    }
}
