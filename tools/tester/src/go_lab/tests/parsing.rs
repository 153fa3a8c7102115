//! Tests the readers of gob and of recordings.

use super::*;
use crate::go_lab::RecordingError;
use base64::prelude::{BASE64_STANDARD, Engine};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::assert_matches;

/// An append as Go 1.19 encodes it. Its first command defines a type in the middle of the value.
const APPEND: &str = "\
    Sf+BAwEBBEFyZ3MB/4IAAQQBBFRlcm0BBAABDFByZXZMb2dJbmRleAEEAAELUHJldkxvZ1Rlcm0BBAABB0VudHJp\
    ZXMB/4YAAAAc/4UCAQENW10qbWFpbi5FbnRyeQH/hgAB/4QAACH/gwMBAv+EAAECAQRUZXJtAQYAAQdDb21tYW5k\
    ARAAAAAv/4IB/gJYAQECAgEBAQdtYWluLk9w/4cDAQECT3AB/4gAAQEBBEtleXMB/4oAAAAe/4kEAQEObWFwW3N0\
    cmluZ11pbnQB/4oAAQwBBAAAGv+ICQECAWIEAWECAAABAgEDaW50BAIADgAA";

/// Returns a recording in which n0 has end 1 to n1, followed by these lines.
fn file(lines: &str) -> String {
    let start = "connect 0 0;connect 1 1;add 0 0;connect 2 0;connect 3 1;add 1 1;enable 1 true";
    format!("{start};chunk {APPEND};{lines}").split(';').map(|line| format!("5 {line}\n")).collect()
}

#[test]
fn gob_is_decoded_without_its_go_types() {
    let request = Request::decode("Raft.Append", &BASE64_STANDARD.decode(APPEND).unwrap());
    let entries = r#"[{Term:1 Command:{Keys:[["a" 1] ["b" 2]]}} {Term:2 Command:7}]"#;
    assert_eq!(
        request.text,
        format!("Append{{Term:300 PrevLogIndex:-1 PrevLogTerm:0 Entries:{entries}}}")
    );
    assert_eq!(request.append().unwrap().last().index, 1);
}

#[test]
fn killed_servers_neither_send_nor_answer() {
    let lines = "send 1 0, A;arrive 0 1;delete 1;answer 0 0,;delete 0;return 0 true;send 1 0, A";
    let recording = Recording::parse(&(file(lines) + "6 unfinis")).unwrap();
    let [call] = &recording.calls[..] else { panic!("one call counts") };
    assert_eq!((call.from, call.to, call.answered, call.returned), (Node(0), Node(1), None, None));
    assert!(recording.strays.is_empty());
}

#[test]
fn an_incomplete_recording_says_so() {
    let killed = "delete 0;send 1 0, A;arrive 0 1;enable 2 false";
    for (lines, reason, expected) in
        [("full", "size limit", None), (killed, "killed", Some("killed-still-sends"))]
    {
        let recording = Recording::parse(&file(lines)).unwrap();
        assert!(recording.check().limits.iter().any(|limit| limit.contains(reason)), "{lines}");
        let explanation = recording.explain().last().map(|statement| statement.name);
        assert_eq!(explanation, expected, "{lines}");
    }
}

#[test]
fn a_request_from_before_add_server_belongs_to_that_server() {
    let recording = Recording::parse(&file("connect 4 1;send 4 0, A;add 0 2;arrive 0 1")).unwrap();
    assert_eq!((recording.calls[0].from, recording.strays.len()), (Node(0), 0));
}

#[test]
fn descriptive_field_names_are_recognised_unless_ambiguous() {
    let fields = "Term:2 IndexBeforeNew:4 TermBeforeNew:1 New:[2] HighestCommittedIndex:3";
    let read = |fields: &str| {
        Request::new("AppendEntries", &value(fields))
            .append()
            .map(|append| (append.last().index, append.commit))
    };
    assert_eq!(read(fields), Some((5, Some(3))));
    assert_eq!(read(&format!("{fields} OldCommit:1")), Some((5, None)));
    assert_eq!(read(&format!("{fields} PreviousCommandIndex:3")), None);
}

#[test]
fn a_killed_leader_that_keeps_the_rest_quiet_is_named() {
    let recording =
        Recording::parse(&(file("delete 0;send 1 0, A") + "9000 arrive 0 1\n")).unwrap();
    assert_eq!(recording.explain()[1].text, "In that time, 1 RPC arrived from killed servers.");
}

#[test]
fn a_sender_is_never_guessed() {
    for lines in ["add 0 2", "connect 4 1;send 4 0, A;arrive 0 1"] {
        assert_matches!(Recording::parse(&file(lines)), Err(RecordingError::UnknownSender));
    }
    assert_matches!(Recording::parse(&file("send 1 9, A")), Err(RecordingError::Damaged(9)));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn damaged_messages_in_any_order_give_a_well_formed_log(
        damage in prop::collection::vec(any::<(prop::sample::Index, u8)>(), 0..3),
        lines in "((send [0-3] 1, AppendEntries|arrive 0 [01]|answer 0 1,|return 0 true|delete [0-2]);){0,12}",
    ) {
        let mut bytes = BASE64_STANDARD.decode(APPEND).unwrap();
        damage.iter().for_each(|(place, byte)| *place.get_mut(&mut bytes) = *byte);
        let lines = format!("chunk {};send 1 1, A;{lines}end", BASE64_STANDARD.encode(bytes));
        let recording = Recording::parse(&file(&lines)).unwrap();
        let log = match recording.check().violation {
            Some(violation) => recording.log_of_violation("T", &violation),
            None => recording.log_of_failure("T", "It\nfailed.", &recording.explain()),
        };
        prop_assert_eq!(log.lines().filter(|line| !line.starts_with("000005ms ")).count(), 2);
    }
}
