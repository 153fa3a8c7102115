//! The lines to copy that print a log: each is run, if the machine has its language.

use raftbank::foreign::{self, Promise};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// Runs a program that has a helper in it, and looks at what it prints.
fn check(language: &str, file: &str, program: &str, steps: &[&[&str]]) {
    let folder = env::temp_dir().join(format!("raftbank-say-{}-{language}", std::process::id()));
    fs::create_dir_all(&folder).expect("a folder can be made");
    fs::write(folder.join(file), program).expect("it can be written");
    for step in steps {
        let command = if step[0].starts_with('.') { folder.join(step[0]) } else { step[0].into() };
        let Some(printed) = run(&command, &step[1..], &folder) else {
            println!("skipped: {language} is not installed here");
            return;
        };
        if Some(step) == steps.last() {
            let report = foreign::examine(printed.as_bytes()).unwrap_or_else(|why| panic!("{why}"));
            assert_eq!(report.log.servers, ["S1", "S2", "S3"], "{printed}");
            assert_eq!(report.log.skipped, 0, "{printed}");
            let found: Vec<_> = report.findings.iter().map(|it| it.promise).collect();
            assert_eq!(found, [Promise::OneLeader], "{printed}");
        }
    }
    fs::remove_dir_all(&folder).expect("the folder can be removed");
}

/// What a program prints; nothing if there is no such program.
fn run(program: &PathBuf, arguments: &[&str], folder: &Path) -> Option<String> {
    let output = Command::new(program).args(arguments).current_dir(folder).output().ok()?;
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{}: {errors}", program.display());
    Some(String::from_utf8(output.stdout).expect("it prints UTF-8"))
}

#[test]
fn python_prints_it() {
    let helper = include_str!("../../docs/own_raft/say.py");
    let program = format!(
        "{helper}\n\nme, peer, term = 1, 2, 4\nsay(f'VOTE S{{me}} -> S{{peer}} term={{term}}')\n\
         say('LEAD S1 term=4')\nsay('LEAD S3 term=4')\n"
    );
    check("Python", "say.py", &program, &[&["python3", "say.py"]]);
}

#[test]
fn rust_prints_it() {
    let helper = include_str!("../../docs/own_raft/say.rs");
    let program = format!(
        "{helper}\nfn main() {{ let (me, peer, term) = (1, 2, 4);\n\
         say(format!(\"VOTE S{{me}} -> S{{peer}} term={{term}}\"));\n\
         say(\"LEAD S1 term=4\".into()); say(\"LEAD S3 term=4\".into()); }}\n"
    );
    let compile = ["rustc", "--edition=2021", "-o", "say", "say.rs"];
    check("Rust", "say.rs", &program, &[&compile, &["./say"]]);
}

#[test]
fn java_prints_it() {
    let helper = include_str!("../../docs/own_raft/Say.java");
    let program = format!(
        "class Main {{ public static void main(String[] arguments) {{\n\
         Say.say(\"VOTE S%d -> S%d term=%d\", 1, 2, 4);\n\
         Say.say(\"LEAD S1 term=4\"); Say.say(\"LEAD S3 term=4\"); }} }}\n{helper}"
    );
    if run(&"javac".into(), &["-version"], Path::new(".")).is_none() {
        println!("skipped: there is no compiler for Java here");
        return;
    }
    check("Java", "Main.java", &program, &[&["java", "Main.java"]]);
}

#[test]
fn go_prints_it() {
    let helper = include_str!("../../docs/own_raft/say.go");
    let helper = helper.replace("package raft", "package main");
    let program = format!(
        "{helper}\nfunc main() {{\n\tsay(\"VOTE S%d -> S%d term=%d\", 1, 2, 4)\n\
         \tsay(\"LEAD S1 term=4\")\n\tsay(\"LEAD S3 term=4\")\n}}\n"
    );
    check("Go", "say.go", &program, &[&["go", "run", "say.go"]]);
}
