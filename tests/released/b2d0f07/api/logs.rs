//! A caller of `raftbank-logs`.

use raftbank_logs::{
    Content, Event, Examination, FileSet, Finding, Need, Options, Outcome, Place, Promise, Report,
    Said, Server, Unusable, Verdict, What, examine,
};

const TWO_LEADERS: &[u8] = b"000001 LEAD S1 term=1\n000002 LEAD S2 term=1\n";

fn term_of(what: What) -> Option<u32> {
    use Content::*;
    match what {
        What::Sent(Said { peer: _, id: _, content }) | What::Received(Said { content, .. }) => {
            match content {
                Vote { term, last: None | Some(Place { term: _, index: _ }) }
                | Grant { term }
                | Deny { term }
                | Append { term, index: _, is_heartbeat: _ }
                | Ack { term, index: _ }
                | Reject { term, index: _ } => Some(term),
                Other => None,
            }
        }
        What::Start { term, last: _ }
        | What::Follow { term }
        | What::Timeout { term }
        | What::Lead { term }
        | What::Store { index: _, term, value: _ }
        | What::Snapshot { index: _, term } => Some(term),
        What::Crash
        | What::Truncate { from: _ }
        | What::Commit { index: _, value: _ }
        | What::Apply { index: _, value: _ }
        | What::Note => None,
    }
}

#[test]
fn a_log_is_examined() {
    let Report { log, findings, verdicts, diagram: _ } = examine(TWO_LEADERS).unwrap();
    let Event { at_us: _, line, server, what } = log.events[1];
    assert_eq!((line, server, term_of(what)), (2, Server(1), Some(1)));
    let Finding { promise, text: _, line, at_us: _, proof } = &findings[0];
    assert_eq!((*promise, *line, &proof[..]), (Promise::OneLeader, 2, &[1, 2][..]));

    let verdicts: [Verdict; 8] = verdicts;
    for Verdict { promise, checks: _, broken, missing } in verdicts {
        use Promise::*;
        match promise {
            OneLeader => assert_eq!(broken, 1),
            LogMatching | LeaderKeeps | CommittedAgree | LeaderHasCommitted | OneVote
            | NothingGoesBack | CompleteLogWins => assert_eq!(broken, 0),
        }
        for need in missing {
            use Need::*;
            match need {
                Lead => panic!("the log names its leaders"),
                Grant | Term | Start | Store | Commit | Committed | LastOfCandidate => {}
            }
        }
    }
}

#[test]
fn files_are_analyzed() {
    let mut files = FileSet::new(&Options::default());
    files.begin_file("cluster.log");
    files.push(TWO_LEADERS);
    let analysis = Examination::new(files.finish().unwrap()).analyze();
    match analysis.outcome {
        Outcome::Broken => assert_eq!(analysis.diagnoses.len(), 1),
        Outcome::Holds | Outcome::CannotTell => panic!("two servers led one term"),
    }
    match examine(b"hello\n").unwrap_err() {
        Unusable::NoEvent { lines, nearest: _, unknown_words: _ } => assert_eq!(lines, 1),
        Unusable::Empty | Unusable::Binary => panic!("it is text"),
    }
}
