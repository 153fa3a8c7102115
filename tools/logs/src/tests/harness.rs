//! Tests of reading the logs that `raftbank test` writes.

use super::*;

const LOG: &str = "\
RAFTBANK TEST seed 7
000000ms BOOT n0
000000ms BOOT n1
000010ms CUT n0 -> n1
000011ms DEGRADE n1 -> n0 loss=10%
000012ms NOTE n0 became leader of term 3
000013ms REQUEST c2 -> n1 read key=0
000014ms ANSWER n1 -> c2 value 9
000015ms LOST n0 -> n1 packet=4
000016ms MEND n0 -> n1
RAFTBANK FAILED proof=7,8/11 n1 told c2 that key 0 is 9, which nobody had written.
";

#[test]
fn faults_and_clients_are_read_and_notes_are_not() {
    let log = report(LOG).log;
    let (n0, n1) = (log.events[0].server, log.events[1].server);
    let details: Vec<_> = log.contexts().iter().map(|context| context.detail).collect();
    let expected = [
        Some(Detail::Boot),
        Some(Detail::Boot),
        Some(Detail::LinkCut { to: n1 }),
        Some(Detail::LinkDegraded { to: n0 }),
        None,
        Some(Detail::Request { client: 2 }),
        Some(Detail::Answer { client: 2 }),
        Some(Detail::Lost { message: 4 }),
        Some(Detail::LinkMended { to: n1 }),
    ];
    assert_eq!(details, expected);
    assert!(log.events.iter().all(|event| event.kind == EventKind::Note));
    assert_eq!((log.servers.len(), log.fault_count), (2, 0));
}

#[test]
fn the_proof_is_dropped_when_its_line_numbers_no_longer_fit() {
    let shorter = LOG.replace("000010ms CUT n0 -> n1\n", "");
    for (text, proof) in [(LOG, &[7, 8][..]), (&shorter, &[])] {
        let analysis = analyze(text);
        let [failure] = &analysis.test_failures[..] else { panic!("one test failed") };
        assert_eq!(failure.text, "n1 told c2 that key 0 is 9, which nobody had written.");
        assert_eq!(failure.proof, proof);
        assert_eq!(analysis.outcome, Outcome::CannotTell);
    }
}

#[test]
fn numbered_messages_may_overtake_each_other() {
    let text = "1 APPEND n0 -> n1 term=1 packet=1\n2 APPEND n0 -> n1 term=1 packet=2\n\
                3 APPEND n1 <- n0 term=1 packet=2\n4 APPEND n1 <- n0 term=1 packet=1\n";
    let messages = report(text).diagram.messages;
    let arrivals: Vec<_> =
        messages.iter().map(|message| message.received.map(|point| point.line)).collect();
    assert_eq!(arrivals, [Some(4), Some(3)]);
}

#[test]
fn the_tests_own_faults_are_no_causes() {
    let lines = "1 LEAD n0 term=1\n500 CRASH n0\n800 TIMEOUT n1 term=2\n810 LEAD n1 term=2\n";
    let diagnose = |text: &str| analyze(text).diagnoses.remove(0);
    assert_eq!(diagnose(lines).causes[0].kind, crate::CauseKind::LeaderStopped);
    let tested =
        diagnose(&format!("RAFTBANK TEST A\n{lines}RAFTBANK FAILED proof=5/6 It failed.\n"));
    assert_eq!(tested.causes, []);
    assert_eq!(tested.headline, "The leader changed once, and n1 leads term 2 at the end.");
}
