//! Tests on the paper's figures and on typical exam questions.

use super::{logs, server};
use crate::{Election, Layout, Logs, Occurrence, Repair, RepairError, Reply, Safety, words};
use raftbank_raft::Position;
use raftbank_raft::base::{Index, Term};
use std::assert_matches;

fn answers(logs: &Logs) -> (String, u64) {
    (words::names(logs.layout(), &logs.electable()), Safety::of(logs).unwrap().index().0)
}

#[test]
fn the_figures_of_the_paper() {
    assert_eq!(answers(&Logs::figure_7()), ("Top, (a), (c) and (d)".to_owned(), 9));
    assert_eq!(answers(&Logs::figure_8()), ("S1, S2, S3 and S5".to_owned(), 1));
    let figure_8e = logs("1 2 4; 1 2 4; 1 2 4; 1; 1 3");
    assert_eq!(answers(&figure_8e), ("S1, S2 and S3".to_owned(), 3));
    for figure in [Logs::figure_7(), Logs::figure_8(), figure_8e] {
        assert_matches!(Occurrence::of(&figure), Occurrence::Possible(_), "{figure:?}");
    }
}

#[test]
fn a_longer_log_loses_to_a_newer_term() {
    let logs = logs("1 1 2 3 3; 1 1 2 3; 1 1 2 2 2 2 2; 1 1 2 2 2 2; 1 1");
    assert_eq!(words::tally(&Election::new(&logs, &[]), server(4)), "S4 gets 2 votes. It needs 3.");
    assert_eq!(
        words::votes(&Election::new(&logs, &[]), server(4)),
        "S4 and S5 vote for S4. S1 and S2 refuse, because S4’s last entry has an older term. S3 \
         refuses, because S4’s log ends in the same term, but is shorter."
    );
}

#[test]
fn an_entry_on_every_electable_server_can_still_be_overwritten() {
    let logs = logs("1 2 4; 1 2 2 5; 1 3");
    let entry = Position { term: Term(2), index: Index(2) };
    assert_eq!(logs.electable(), logs.holders(entry));
    let future = Safety::of(&logs).unwrap().overwrite(entry).unwrap();
    assert_eq!(
        future.iter().map(words::round).collect::<Vec<_>>(),
        [
            "S2 wins term 6 with the votes of S1 and S3. S1 copies its log up to index 3.",
            "S3 wins term 7 with the vote of S1. It appends 1 entry. S1 and S2 copy its log up to \
             index 3."
        ]
    );
}

#[test]
fn impossible_logs_name_their_property() {
    for (text, property) in [
        ("1 1 2 3 2", "Terms never decrease"),
        ("1 2 3; 1 1 3; 1", "Log Matching"),
        ("1 2; 1 1 2; 1", "Election Safety"),
        ("1; 2; 3", "Election restriction"),
    ] {
        let Occurrence::Impossible(violation) = Occurrence::of(&logs(text)) else {
            panic!("{text}")
        };
        assert_eq!(violation.property(), property, "{text}");
    }
    assert!(Safety::of(&logs("1 2 3; 1 1 3; 1")).is_err());
}

#[test]
fn every_violation_is_named() {
    let logs = logs("1 3 3 5; 1 2 3; 1 3 2; 2 1 4 3");
    let reasons = words::reasons(&logs, &Occurrence::of(&logs));
    for start in [
        "Terms never decrease: S3 has t2 at index 3 after t3",
        "Terms never decrease: S4 has t1 at index 2 after t2",
        "Terms never decrease: S4 has t3 at index 4 after t4",
        "Log Matching: S1 and S2 both have t3 at index 3",
        "Election Safety: term 1 begins at index 1 on S1, but at index 2 on S4",
    ] {
        assert_eq!(
            reasons.iter().filter(|reason| reason.starts_with(start)).count(),
            1,
            "{reasons:#?}"
        );
    }
}

#[test]
fn figure_8_without_its_last_entry_needs_a_later_election() {
    let Occurrence::OnlyLater(why, history) = Occurrence::of(&logs("1 2; 1 2; 1 2; 1; 1 3")) else {
        panic!("S5 needs the vote of a server that gets entry 2 afterwards");
    };
    assert!(
        words::violation(&Layout::default(), &why)
            .ends_with("It got at most 2 votes, and needed 3.")
    );
    assert_eq!(history.last().map(|round| (round.term, round.appended)), Some((Term(4), 0)));
}

#[test]
fn the_leader_of_figure_7_repairs_every_follower() {
    let logs = Logs::figure_7();
    let repairs =
        [2, 3, 4, 5, 6, 7].map(|number| Repair::of(&logs, server(1), server(number)).unwrap());
    assert_eq!(repairs.each_ref().map(Repair::rejections), [1, 6, 0, 0, 5, 7]);
    for repair in &repairs {
        let after = &repair.exchanges.last().unwrap().after;
        assert_eq!(after[repair.follower], after[repair.leader]);
    }
    let replies = |repair: &Repair| {
        repair.exchanges.iter().map(|exchange| exchange.reply).collect::<Vec<_>>()
    };
    // Follower (d) keeps its two extra entries until the leader has a new one.
    assert_eq!(replies(&repairs[3]), [0, 2].map(|deleted| Reply::Accepted { deleted }));
    let (short, other) = (Reply::TooShort, Reply::OtherTerm(Term(4)));
    assert_eq!(
        replies(&repairs[4]),
        [short, short, short, other, other, Reply::Accepted { deleted: 2 }]
    );
    assert_eq!(Repair::of(&logs, server(7), server(1)), Err(RepairError::NotElectable(server(7))));
    assert_eq!(Repair::of(&logs, server(1), server(8)), Err(RepairError::NoSuchServer(server(8))));
}

#[test]
fn random_exercises_differ_and_can_occur() {
    let mut codes: Vec<_> = (0..200).map(|seed| Logs::random(seed).to_code()).collect();
    for code in &codes {
        assert_eq!(Occurrence::of(&Logs::from_code(code).unwrap()).violation(), None, "{code}");
    }
    codes.sort();
    codes.dedup();
    assert!(codes.len() > 190, "{}", codes.len());
}

#[test]
fn an_entry_may_have_been_applied_only_if_a_leader_could_commit_it() {
    let outlooks = |text| {
        let logs = logs(text);
        let safety = Safety::of(&logs).unwrap();
        logs.stretches()
            .into_iter()
            .map(|stretch| words::outlook(&safety, stretch))
            .collect::<Vec<_>>()
    };
    let [first, second, third] = outlooks("1 3 3; 1 3; 1").try_into().unwrap();
    assert!(
        [first, second].iter().all(|outlook| outlook.ends_with("A server may have applied it."))
    );
    assert!(third.contains("no server can have applied it"), "{third}");
    // Index 2 is safe, but no leader may have known that.
    assert!(outlooks("1 2 4; 1 2; 1 2").iter().all(|outlook| !outlook.contains("may have")));
}
