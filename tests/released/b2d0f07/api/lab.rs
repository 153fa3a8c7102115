//! A caller of `raftbank-lab`.

use raftbank_lab::{
    Ballot, Comparison, Exchange, Logs, Occurrence, ParseError, Repair, RepairError, Reply, Round,
    Safety, TermError, Violation,
};
use raftbank_raft::base::{Index, ServerId, Term};

fn id(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

#[test]
fn figure_8_is_answered() {
    let logs = Logs::parse("1 2 4; 1 2; 1 2; 1; 1 3").unwrap();
    assert_eq!(logs.electable(), [1, 2, 3, 5].map(id));
    assert_eq!(Safety::of(&logs).unwrap().index(), Index(1));
    let Ballot { voter, candidate, voter_last, candidate_last } =
        logs.ballots(id(1)).last().unwrap();
    let ballot = Ballot { voter, candidate, voter_last, candidate_last };
    match ballot.comparison() {
        Comparison::NewerTerm | Comparison::OlderTerm => assert!(ballot.is_granted()),
        Comparison::Itself | Comparison::Length(_) => panic!("the last terms differ"),
    }
    match Occurrence::of(&logs) {
        Occurrence::Possible(rounds) => {
            let Round { term, leader: _, voters: _, appended: _, copies: _, after } =
                rounds.last().unwrap();
            assert_eq!((*term, after), (Term(4), &logs));
        }
        Occurrence::OnlyLater(_, _) | Occurrence::Impossible(_) | Occurrence::Unknown => {
            panic!("the paper shows how these logs occur")
        }
    }
}

#[test]
fn a_follower_is_repaired() {
    let logs = Logs::from_code("1.2.4-1.2-1.2-1-1.3").unwrap();
    let Repair { leader: _, follower: _, term: _, exchanges } =
        Repair::of(&logs, id(1), id(5)).unwrap();
    let Exchange { previous: _, entries: _, is_new_entry: _, reply, after: _ } = &exchanges[2];
    match reply {
        Reply::Accepted { deleted } => assert_eq!(*deleted, 1),
        Reply::TooShort | Reply::OtherTerm(_) => panic!("the third message matches"),
    }
    use RepairError::*;
    match Repair::of(&logs, id(4), id(5)).unwrap_err() {
        NotElectable(server) => assert_eq!(server, id(4)),
        NoSuchServer(_) | SameServer | Inconsistent(_) => panic!("S4 cannot win"),
    }
}

#[test]
fn mistakes_are_reported() {
    use TermError::*;
    match Logs::parse("1 0; 1; 1").unwrap_err() {
        ParseError::Entry { log: _, index: _, error: Zero } => {}
        ParseError::Entry { error: Gap | TooHigh | NotANumber(_) | TooMany, .. }
        | ParseError::NoLogs
        | ParseError::TooManyLogs(_)
        | ParseError::FirstIndex(_) => panic!("0 is no term"),
    }
    match Logs::parse("2 1; 1; 1").unwrap().check_consistency().unwrap_err() {
        Violation::FallingTerm { server, entry: _, before } => {
            assert_eq!((server, before), (id(1), Term(2)));
        }
        Violation::LogMatching { servers: _, entry: _, differ_at: _ }
        | Violation::TwoLeaders { servers: _, first_entries: _ }
        | Violation::NoMajority { term: _, last: _, votes: _, needed: _, until: _ } => {
            panic!("a term falls")
        }
    }
}
