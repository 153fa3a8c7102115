//! Tests a payment in the terminal, and the stored state that `run --state` writes.

use super::files::{folder_with, result_in};
use super::{raftbank, text, with_input};
use serde_json::{Value, json};
use std::fs;

const PAYMENT: &str = "cluster servers=3 leader=S1\nAlice: transfer Bob 10\nrun until quiet\n";

fn play(scenario: &str) -> String {
    let output = with_input(&["run", "-"], scenario.as_bytes());
    assert!(output.status.success(), "{output:?}");
    text(&output.stdout)
}

#[test]
fn the_files_in_the_help_pay() {
    let help = text(&raftbank(&["run", "--help"]).stdout);
    for file in ["> payments.txt", "> pay.txt"] {
        let echoed = help.lines().filter(|line| line.ends_with(file));
        let lines: Vec<_> = echoed.filter_map(|line| line.split('"').nth(1)).collect();
        assert!(play(&lines.join("\n")).contains("ok: Alice 90, Bob 110"));
    }
}

#[test]
fn a_file_of_payments_says_how_it_was_read_or_which_line_is_wrong() {
    let printed = play("0 2 70\n0 1 70\n1 0 7");
    for part in ["count from 0", "mines block 4", "refused", "ok: Alice 37, Bob 93, Carol 170"] {
        assert!(printed.contains(part), "{printed}");
    }

    let output = with_input(&["run", "-"], b"A B 1\nB \x1b[2J");
    assert_eq!((output.status.code(), text(&output.stdout).as_str()), (Some(1), ""));
    let error = text(&output.stderr);
    assert!(error.starts_with("stdin: line 2,") && !error.contains('\x1b'), "{error}");
}

#[test]
fn flags_set_up_the_bank_of_a_file_and_its_refused_lines_are_named() {
    let flags = ["run", "-", "--servers", "2", "--balance", "10"];
    let printed =
        text(&with_input(&flags, b"Rent\nAnn,Ben,7\nAnn,Ben,7\nBen,Ann,1\nAnn,Ben,7").stdout);
    for part in
        ["Ann is Alice", "ok: Alice 4, Bob 16", "4 payments: 2 paid, 2 refused (lines 3 and 5)"]
    {
        assert!(printed.contains(part), "{printed}");
    }
    assert!(printed.contains("S2") && !printed.contains("S3"), "{printed}");

    // A scenario has its own settings, and a bank has at most nine servers.
    assert_eq!(with_input(&flags, PAYMENT.as_bytes()).status.code(), Some(2));
    assert_eq!(raftbank(&["run", "terms", "--servers", "10"]).status.code(), Some(2));
}

#[test]
fn a_run_and_its_link_end_with_the_same_summary() {
    let scenario = "cluster servers=3 leader=S1\nisolate S3\nAlice: transfer Bob 10 via S1\n\
                    run until all answered\ncrash leader\n";
    let link = text(&with_input(&["run", "-", "--link"], scenario.as_bytes()).stdout);
    for printed in [play(scenario), play(&link)] {
        for part in ["balances: Alice 90", "1 paid, 0 refused", "S1 is down", "S3 differs"] {
            assert!(printed.contains(part), "{printed}");
        }
    }
}

#[test]
fn a_payment_that_gets_no_time_is_noted_once() {
    for end in ["check", ""] {
        let printed = play(&PAYMENT.replace("run until quiet", end));
        let note = "1 request is unanswered: add 'run until all answered'";
        assert_eq!(printed.matches(note).count(), 1, "{printed}");
    }
}

#[test]
fn a_file_with_the_transcript_of_an_earlier_release_passes() {
    let printed = play(&format!(
        "{PAYMENT}isolate S3\nAlice: balance\nrun until all answered\n---\n\
         Alice #2 ← S1: balance 90 at height 2, 90 pending\n"
    ));
    assert!(printed.contains("balance 90 at height 2\n"), "{printed}");
}

#[test]
fn the_state_has_snapshots_crashed_servers_and_damage() {
    let faults =
        "snapshot S1\nrun 100ms\ncrash S2 S3\nedit S3 block/2 '{torn'\nedit S3 snapshot ''";
    for cluster in ["cluster", "cluster on=signatures"] {
        let folder = folder_with(&[("pay.txt", &(PAYMENT.replace("cluster", cluster) + faults))]);
        let (code, printed) = result_in(&folder, &["run", "pay.txt", "--state", "disks"]);
        assert_eq!(code, Some(0), "{printed}");
        let [compacted, crashed, damaged] = ["S1", "S2", "S3"].map(|server| {
            let path = folder.path().join(format!("disks/{server}-state.json"));
            let text = fs::read_to_string(path).unwrap();
            assert!(text.starts_with("{\n  \"term\": 1,\n"), "{text}");
            serde_json::from_str::<Value>(&text).unwrap()
        });
        assert_eq!(compacted["raftbank/S1/snapshot"]["value"]["block"]["height"], 2);
        assert_eq!(crashed["transactions"][0]["amount"], 10);
        assert_eq!(damaged["raftbank/S3/block/2"], "{torn");
        assert_eq!(damaged["unreadable"], json!(["snapshot", "block/2"]));
    }
}

#[test]
fn the_state_replaces_no_file() {
    let folder = folder_with(&[("pay.txt", PAYMENT), ("mine/S2-state.json", "notes")]);
    for (target, expected) in [("mine", 1), ("pay.txt", 1), ("new", 0), ("new", 0)] {
        let (code, printed) = result_in(&folder, &["run", "pay.txt", "--state", target]);
        assert_eq!(code, Some(expected), "{printed}");
    }
    assert_eq!(fs::read_to_string(folder.path().join("mine/S2-state.json")).unwrap(), "notes");
    assert!(!folder.path().join("mine/S1-state.json").exists());
}

#[test]
fn evidence_without_signatures_names_the_setting() {
    let folder = folder_with(&[("pay.txt", PAYMENT)]);
    let (code, printed) = result_in(&folder, &["run", "pay.txt", "--evidence", "proofs"]);
    assert!(code == Some(1) && printed.contains("on=signatures"), "{printed}");
}

#[test]
fn a_run_says_which_invariant_is_undecided() {
    let open = "Carol: transfer Bob 2 via S1\nBob: transfer Carol 2 via S1\n".repeat(8);
    let printed = play(&format!(
        "cluster servers=3 leader=S1 off=read-confirmation,check-quorum\n\
         partition S1 | S2 S3\nrun 1s\nAlice: transfer Bob 1 via S2\nrun until Alice answered\n\
         {open}Bob: balance via S1\nrun 100ms\n"
    ));
    let expected = "cannot tell: the checker of Linearizability reached its limits";
    assert!(printed.contains(expected), "{printed}");
    assert!(!play(PAYMENT).contains("cannot tell"));
}
