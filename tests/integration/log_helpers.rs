//! Runs the logging helper of each language in `docs/log-samples`, and reads its output.
//! `cargo xtask test --all` provides the compilers.

use raftbank::logs::{self, Property};
use std::fs;
use std::process::Command;

/// On Windows, `python3` is usually missing or only opens the Microsoft Store.
const PYTHON: &str = if cfg!(windows) { "python" } else { "python3" };

/// Runs a program that includes a helper, and checks the lines that it prints.
fn check(language: &str, file: &str, program: &str, steps: &[&[&str]]) {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join(file), program).unwrap();
    let mut printed = Vec::new();
    for step in steps {
        let command =
            if step[0].starts_with('.') { folder.path().join(step[0]) } else { step[0].into() };
        let output = Command::new(command).args(&step[1..]).current_dir(&folder).output();
        let output = output
            .unwrap_or_else(|error| panic!("this test needs {language}: {}: {error}", step[0]));
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        printed = output.stdout;
    }
    let report = logs::examine(&printed).unwrap();
    assert_eq!(report.log.servers, ["S1", "S2", "S3"]);
    assert_eq!(report.log.skipped, 0);
    let found: Vec<_> = report.findings.iter().map(|finding| finding.promise).collect();
    assert_eq!(found, [Property::OneLeader]);
}

#[test]
#[ignore = "needs Python; `cargo xtask test --all` runs it"]
fn the_python_helper_prints_readable_lines() {
    let helper = include_str!("../../docs/log-samples/say.py");
    let program = format!(
        "{helper}\n\nme, peer, term = 1, 2, 4\nsay(f'VOTE S{{me}} -> S{{peer}} term={{term}}')\n\
         say('LEAD S1 term=4')\nsay('LEAD S3 term=4')\n"
    );
    check("Python", "say.py", &program, &[&[PYTHON, "say.py"]]);
}

#[test]
fn the_rust_helper_prints_readable_lines() {
    let helper = include_str!("../../docs/log-samples/say.rs");
    let program = format!(
        "{helper}\nfn main() {{ let (me, peer, term) = (1, 2, 4);\n\
         say(format!(\"VOTE S{{me}} -> S{{peer}} term={{term}}\"));\n\
         say(\"LEAD S1 term=4\".into()); say(\"LEAD S3 term=4\".into()); }}\n"
    );
    let compile = ["rustc", "--edition=2021", "say.rs"];
    check("Rust", "say.rs", &program, &[&compile, &["./say"]]);
}

#[test]
#[ignore = "needs Java; `cargo xtask test --all` runs it"]
fn the_java_helper_prints_readable_lines() {
    let helper = include_str!("../../docs/log-samples/Say.java");
    let program = format!(
        "class Main {{ public static void main(String[] arguments) {{\n\
         Say.say(\"VOTE S%d -> S%d term=%d\", 1, 2, 4);\n\
         Say.say(\"LEAD S1 term=4\"); Say.say(\"LEAD S3 term=4\"); }} }}\n{helper}"
    );
    check("Java", "Main.java", &program, &[&["java", "Main.java"]]);
}

#[test]
#[ignore = "needs Go; `cargo xtask test --all` runs it"]
fn the_go_helper_prints_readable_lines() {
    let helper = include_str!("../../docs/log-samples/say.go");
    let helper = helper.replace("package raft", "package main");
    let program = format!(
        "{helper}\nfunc main() {{\n\tsay(\"VOTE S%d -> S%d term=%d\", 1, 2, 4)\n\
         \tsay(\"LEAD S1 term=4\")\n\tsay(\"LEAD S3 term=4\")\n}}\n"
    );
    check("Go", "say.go", &program, &[&["go", "run", "say.go"]]);
}
