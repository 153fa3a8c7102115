//! Tests input files in other encodings and line endings, oversized files, folders, file patterns,
//! and terminal escapes.

use super::{check_input, raftbank, text};
use serde_json::Value;
use std::fs;
use std::process::{Command, Stdio};
use tempfile::{NamedTempFile, TempDir};

const SCENARIO: &str = "# A claim.\ntitle \"One less\"\ncluster servers=3 leader=S1\ncrash S2\n\
                        change S2 state '\"term\":1' to '\"term\":2'\nrestart S2\nrun 500ms\n";

pub(super) fn released(name: &str) -> String {
    fs::read_to_string(format!("tests/released/{name}")).unwrap()
}

/// The exit code and the output. On Linux the program gets 512 MB of address space.
fn result(command: &str, content: impl AsRef<[u8]>) -> (Option<i32>, String) {
    let file = NamedTempFile::new().unwrap();
    fs::write(&file, content).unwrap();
    let path = file.path().to_str().unwrap();
    let output = if cfg!(target_os = "linux") {
        let capped = r#"ulimit -v 524288 && exec "$0" "$@""#;
        Command::new("sh")
            .args(["-c", capped, env!("CARGO_BIN_EXE_raftbank"), command, path])
            .output()
            .unwrap()
    } else {
        raftbank(&[command, path])
    };
    (output.status.code(), (text(&output.stdout) + &text(&output.stderr)).replace(path, "FILE"))
}

/// Replaces the quotes as a word processor does.
fn curl(text: &str) -> String {
    let (mut double, mut single) = ("“”".chars().cycle(), "‘’".chars().cycle());
    text.chars()
        .filter_map(|letter| match letter {
            '"' => double.next(),
            '\'' => single.next(),
            letter => Some(letter),
        })
        .collect()
}

/// A server's disk as the page saves it.
fn disk() -> String {
    let storage: Value = serde_json::from_str(&released("fa2ac1b/localStorage.json")).unwrap();
    let records = storage.as_object().unwrap().iter();
    let records = records.filter(|(key, _)| key.contains("/S1/") || key.ends_with("/cluster"));
    let lines: Vec<_> =
        records.map(|(key, record)| format!("{key:?}: {}", record.as_str().unwrap())).collect();
    format!("{{{}}}", lines.join(",\n"))
}

#[test]
fn each_variant_gives_the_result_of_the_clean_file() {
    for (command, clean, code, expected_text) in [
        ("run", SCENARIO.to_owned(), 0, "S2 crashes"),
        ("run", released("bef1916/payments.run.json"), 0, "An older engine wrote this run"),
        ("run", released("fa2ac1b/from_disks.run.json"), 0, "Alice 82, Bob 89, Carol 129"),
        ("run", released("bef1916/payments.link"), 0, "Alice 90, Bob 85, Carol 125"),
        ("audit", released("fa2ac1b/receipt.json"), 0, "Alice paid Bob 2"),
        ("audit", disk(), 0, "committed up to block 11"),
        ("check", "1 LEAD S1 term=1\n2 LEAD S2 term=1\n".to_owned(), 1, "both led"),
    ] {
        let expected = result(command, &clean);
        assert!(expected.0 == Some(code) && expected.1.contains(expected_text), "{expected:?}");
        let marked = format!("\u{feff}{}", clean.replace('\n', "\r\n"));
        let mut variants: Vec<Vec<u8>> = vec![
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            marked.into(),
            clean.replace('\n', "\r").into(),
            curl(&clean).into(),
        ];
        // A log's result cites line numbers.
        if command != "check" {
            variants.extend([
                format!("\n \n{clean}").into(),
                format!("```json\n{clean}\n```\n").into(),
            ]);
        }
        variants
            .extend(serde_json::from_str::<Value>(&clean).map(|json| format!("{json:#}").into()));
        for (number, variant) in variants.into_iter().enumerate() {
            assert_eq!(result(command, variant), expected, "variant {number}");
        }
    }
}

#[test]
fn what_is_too_large_or_ambiguous_is_refused_with_its_cause() {
    let scenario = |last: String| format!("{SCENARIO}{last}");
    let keys: String = (0..500_000).rev().map(|key| format!(r#""k{key:06}":"","#)).collect();
    let deep = format!("{}{}", "[".repeat(1 << 20), "]".repeat(1 << 20));
    for (command, content, expected_text) in [
        ("run", scenario(format!("expect {}quiet", "not ".repeat(30_000))), "line 8, column 408"),
        ("run", scenario(format!("expect {}quiet", "quiet or ".repeat(1 << 20))), "at most 100"),
        ("run", scenario("check\n".repeat(10_000)), "at most 10000 lines"),
        ("run", scenario("x".repeat(8 << 20)), "found 'xxx"),
        ("run", scenario("Alice: transfer Bob 1,000".into()), "plain digits, found '1,000'"),
        ("run", "// A run.\n{}".into(), "begins with '// A run.'"),
        ("run", " ".repeat(17 << 20), "longer than 16 MB"),
        ("run", format!(r#"{{{keys}"version":3}}"#), "unknown field `k499999`"),
        ("run", format!(r#"{{"version":3,"config":{deep}}}"#), "config: invalid type"),
        ("run", format!("#run=2.{}", "A".repeat(8 << 20)), "at most 200000 letters"),
        ("audit", " ".repeat(17 << 20), "longer than 16 MB"),
        ("audit", format!(r#"{{"bank":{deep}}}"#), "invalid type: sequence"),
        ("audit", format!(r#"{{{keys}"a":1}}"#), "does not say whose disk"),
        ("check", format!(r#"{{"a":{}"#, "[".repeat(500_000)), "recognised as a Raft event"),
        ("check", "\n".repeat(1_000), "empty"),
        ("check", "\n".repeat(17_000_000), "The limit of 16,000,000 lines"),
    ] {
        let (code, printed) = result(command, content);
        assert!(
            printed.len() < 2000 && printed.contains(expected_text),
            "{expected_text}: {printed:.2000}"
        );
        assert_eq!(code, Some(if command == "run" { 1 } else { 2 }), "{printed}");
    }
}

#[test]
fn a_link_to_a_lesson_plays_it() {
    let linked = raftbank(&["run", "(https://example.org/#lesson=terms&view=lecture)."]);
    assert!(linked.status.success());
    assert_eq!(linked.stdout, raftbank(&["run", "terms"]).stdout);
    assert!(text(&raftbank(&["run", "#lesson=none"]).stderr).contains("no lesson 'none'"));
}

/// Makes a folder with these files.
pub(super) fn folder_with(files: &[(&str, &str)]) -> TempDir {
    let folder = TempDir::new().unwrap();
    for (name, content) in files {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    folder
}

/// Runs the program in a folder, without a shell. Returns the exit code and the output.
pub(super) fn result_in(folder: &TempDir, arguments: &[&str]) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftbank"));
    let output = command.current_dir(folder).args(arguments).output().unwrap();
    (output.status.code(), text(&output.stdout) + &text(&output.stderr))
}

#[test]
fn a_folder_in_place_of_a_file_is_called_a_folder() {
    let folder = folder_with(&[("work/a.log", "1 LEAD S1 term=1\n")]);
    for (arguments, expected_code) in [
        (&["run", "work"][..], 1),
        (&["compare", "work"], 2),
        (&["change", "work"], 2),
        (&["search", "work"], 2),
        (&["check", "work", "--patterns", "work"], 2),
    ] {
        let (code, printed) = result_in(&folder, arguments);
        assert!(printed.contains("it is a folder"), "{arguments:?}: {printed}");
        assert_eq!(code, Some(expected_code), "{arguments:?}: {printed}");
    }
}

#[test]
fn a_folder_does_not_hide_a_lesson() {
    let folder = folder_with(&[("terms/notes.txt", "Terms are a logical clock.")]);
    let (code, printed) = result_in(&folder, &["run", "terms"]);
    assert!(code == Some(0) && printed.contains("S1 leads term 1"), "{printed}");
}

#[cfg(windows)]
#[test]
fn file_patterns_are_expanded_on_windows() {
    let receipt = released("fa2ac1b/receipt.json");
    let folder = folder_with(&[
        ("a.log", "1 LEAD S1 term=1\n"),
        ("B.LOG", "2 LEAD S2 term=1\n"),
        ("proofs [1]/one.json", receipt.as_str()),
        ("proofs [1]/two.json", receipt.as_str()),
        ("class1.txt", "forgot it"),
        ("class2.txt", "lost it"),
    ]);
    for (arguments, expected_code, expected_text) in [
        (["check", "*.log"], 1, "both led term 1"),
        (["audit", "proofs [1]/*.json"], 0, "the 2 files"),
        (["audit", r"proofs [1]\*.json"], 0, "the 2 files"),
        (["audit", "proofs*"], 0, "the 2 files"),
        (["grade", "class?.txt"], 1, "class2.txt:1"),
        (["check", "*.gz"], 2, "*.gz: no file matches"),
        (["audit", "*.json"], 2, "*.json: no file matches"),
    ] {
        let (code, printed) = result_in(&folder, &arguments);
        assert!(printed.contains(expected_text), "{arguments:?}: {printed}");
        assert_eq!(code, Some(expected_code), "{arguments:?}: {printed}");
    }
}

/// A pattern that reaches the program was quoted, and so is a file's name.
#[cfg(unix)]
#[test]
fn file_patterns_are_left_to_a_unix_shell() {
    let folder = folder_with(&[("*.log", "1 LEAD S1 term=1\n"), ("b.log", "2 LEAD S2 term=1\n")]);
    let (_, printed) = result_in(&folder, &["check", "--json", "*.log"]);
    assert!(printed.contains(r#""servers":["S1"]"#) && !printed.contains("b.log"), "{printed}");
}

#[test]
fn only_file_arguments_are_taken_for_patterns() {
    // Read as a pattern, each argument with `*` or `?` below would match one of these names.
    let folder = folder_with(&[
        ("a.log", "* 1 won 3\n* 2 won 3\n"),
        ("LEAD=x {server} won {term}", "x"),
        ("no leader", "x"),
        ("x#lesson=terms", "x"),
    ]);
    for (arguments, expected_text) in [
        (&["check", "a.log", "--line", "LEAD=* {server} won {term}"][..], "both led term 3"),
        (&["run", "terms", "--why", "no l*"], "'no l*' is not a question"),
        (&["run", "terms", "--link", "?#lesson=terms"], "?#lesson=terms"),
        (&["grade", "?#lesson=terms"], "neither answers nor a solution"),
    ] {
        let (_, printed) = result_in(&folder, arguments);
        assert!(printed.contains(expected_text), "{arguments:?}: {printed}");
    }
}

#[test]
fn a_closed_pipe_ends_the_program_quietly() {
    for arguments in [&["run", "terms", "--trace"][..], &["run", "--list"], &["swarm", "--json"]] {
        let (_, writer) = std::io::pipe().unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_raftbank"));
        let output = command.args(arguments).stdout(Stdio::from(writer)).output().unwrap();
        assert_eq!(output.status.code(), Some(141));
        assert!(!text(&output.stderr).contains("panicked"));
    }
}

#[test]
fn control_characters_do_not_reach_the_terminal() {
    let log = "1 LEAD S1 term=1 \x1b]0;title\x07\n2 LEAD S2 term=1 \x1b[2J\u{9b}\n";
    let checked = text(&check_input(log.as_bytes()).stdout);
    // A log's escape sequences are removed, like its colours.
    assert!(checked.contains("2 LEAD S2 term=1\n") && !checked.contains("title"), "{checked:?}");
    let played = result("run", "# A.\n\x1b[2J").1;
    assert!(played.contains(r"\u001b[2J"), "{played:?}");
    let bell = text(&check_input(b"1 LEAD S1 term=1 \x07\n2 LEAD S2 term=1\n").stdout);
    assert!(bell.contains(r"\u0007"), "{bell:?}");
    for printed in [checked, played, bell] {
        assert!(
            !printed.contains(|letter: char| letter.is_control() && letter != '\n'),
            "{printed:?}"
        );
    }
}

#[test]
fn a_table_in_windows_1252_plays_as_its_twin_in_utf_8() {
    let table = "Überweisungen;;;\r\nDatum;Empfänger;Absender;Betrag\r\n\
                 05.01.2026;Zoë;José;10,00 €\r\n06.01.2026;José;Zoë;3,- €\r\nSumme;;;13,00 €\r\n";
    let byte = |letter| if letter == '€' { 0x80 } else { u8::try_from(letter).unwrap() };
    let (code, output) = result("run", table.chars().map(byte).collect::<Vec<_>>());
    let (twin_code, twin) = result("run", table);
    let guess = "FILE: The file is not in UTF-8, and was read as windows-1252. If that is wrong, \
                 save it as UTF-8.\n";
    assert_eq!((code, &output), (twin_code, &(twin + guess)));
    assert!(output.contains("José is Alice and Zoë is Bob"), "{output}");
    assert!(output.contains("Alice 93, Bob 107, total 200"), "{output}");
}
