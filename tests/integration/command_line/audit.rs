//! Tests that `raftbank audit` claims only what the files prove.
//!
//! The files are a run's *evidence*: the clients' signed receipts and the servers' chains, which
//! `raftbank run --evidence` writes. The audit exits with 0 if they hold, 1 if they prove a
//! contradiction, and 2 if it cannot tell.

use super::{lines, raftbank, text};
use serde_json::{Value, json};
use std::fs;
use std::process::Output;
use tempfile::TempDir;

const PAYS: &str = "Alice: transfer Bob 4\nrun until quiet\n";
const PAYS_OTHER: &str = "Alice: transfer Carol 9\nrun until quiet\n";

/// A folder with the evidence of one run.
struct Evidence(TempDir);

impl Evidence {
    fn of(settings: &str, actions: &str) -> (Self, String) {
        let evidence = Self(TempDir::new().unwrap());
        let output = evidence.run(settings, actions);
        assert!(output.status.success(), "{output:?}");
        (evidence, text(&output.stdout))
    }

    fn run(&self, settings: &str, actions: &str) -> Output {
        let folder = self.0.path().to_str().unwrap();
        let scenario = format!("{folder}/run.txt");
        let cluster = "cluster leader=S1 difficulty=0 on=signatures";
        fs::write(&scenario, format!("# A run.\n{cluster} {settings}\n{actions}")).unwrap();
        raftbank(&["run", &scenario, "--evidence", folder])
    }

    fn file(&self, name: &str) -> String {
        format!("{}/{name}.json", self.0.path().display())
    }

    /// Returns the file of a server's disk at the end of the run.
    fn state(&self, server: &str) -> String {
        let folder = self.0.path().join("state").display().to_string();
        let scenario = self.0.path().join("run.txt").display().to_string();
        let output = raftbank(&["run", &scenario, "--state", &folder]);
        assert!(text(&output.stdout).contains("the stored state of"), "{output:?}");
        format!("{folder}/{server}-state.json")
    }

    fn edited(&self, name: &str, edit: impl Fn(&mut Value)) -> String {
        let mut json = serde_json::from_slice(&fs::read(self.file(name)).unwrap()).unwrap();
        edit(&mut json);
        fs::write(self.file("edited"), format!("{json:#}")).unwrap();
        self.file("edited")
    }
}

fn json_files(folder: impl AsRef<std::path::Path>) -> Vec<String> {
    let paths =
        fs::read_dir(folder).unwrap().map(|file| file.unwrap().path().display().to_string());
    paths.filter(|path| path.ends_with(".json")).collect()
}

/// Checks that text, JSON and exit code give one verdict, in either order of the files.
fn audit(files: &[String], code: usize) -> String {
    let (start, name) =
        [("Holds:", "holds"), ("Broken:", "broken"), ("Cannot tell:", "cannot_tell")][code];
    let forwards: Vec<&str> = files.iter().map(String::as_str).collect();
    let backwards = forwards.iter().rev().copied().collect();
    let [one, other] = [forwards, backwards].map(|files| {
        let output = raftbank(&[&["audit"], &files[..]].concat());
        let report = text(&output.stdout);
        assert_eq!(output.status.code(), Some(code as i32), "{report}");
        assert!(report.starts_with(start) && report.lines().count() <= 24, "{report}");
        let json = lines(&raftbank(&[&["audit", "--json"], &files[..]].concat())).remove(0);
        assert_eq!((&json["ok"], &json["verdict"]), (&json!(code == 0), &json!(name)));
        (report, json["lies"].clone())
    });
    assert_eq!(one, other);
    one.0
}

#[test]
fn released_evidence_holds_and_proves_its_own_change_of_members() {
    let folder = "tests/released/fa2ac1b";
    assert!(audit(&[format!("{folder}/receipt.json")], 0).contains("Alice paid Bob 2"));
    assert!(audit(&json_files(format!("{folder}/evidence")), 0).contains("the 11 files"));
    assert!(audit(&[format!("{folder}/evidence/S3.json")], 2).contains("claims without proof"));
}

#[test]
fn two_honest_runs_accuse_nobody() {
    let both_pay = "Alice: transfer Bob 4\nBob: transfer Carol 1\nrun 3s\n";
    let (one, _) = Evidence::of("", both_pay);
    // Another amount, another setting that reorders the payments, and another leader.
    for (settings, actions) in [
        ("", both_pay.replace('4', "5")),
        ("delay=40ms-90ms", both_pay.to_owned()),
        ("", format!("crash S1\n{both_pay}")),
    ] {
        let (other, _) = Evidence::of(settings, &actions);
        for chain in [other.file("S3"), other.state("S3")] {
            let report = audit(&[one.file("Alice-1"), one.file("S3"), chain], 2);
            assert!(report.contains("may come from two honest runs"), "{actions}: {report}");
            assert!(!report.contains("lied"), "{report}");
        }
    }
    let (other_keys, _) = Evidence::of("identity=a1", PAYS_OTHER);
    let report = audit(&[one.file("Alice-1"), other_keys.file("Alice-1")], 2);
    assert!(report.contains("2 different banks"), "{report}");
}

#[test]
fn a_run_that_went_on_without_an_action_is_not_the_past_of_one_with_it() {
    let crash = format!("{PAYS}crash S1\n");
    let (waits, _) = Evidence::of("", &format!("{crash}run 3s"));
    let (nudged, _) = Evidence::of("", &format!("{crash}nudge S2\nrun 3s"));
    assert!(audit(&[waits.file("S3"), nudged.file("S3")], 2).contains("two honest runs"));

    // A file from before they part agrees with each.
    let (before, _) = Evidence::of("", PAYS);
    for later in [waits, nudged] {
        audit(&[before.file("Alice-1"), later.file("S3")], 0);
    }
}

#[test]
fn an_early_receipt_and_a_later_chain_prove_a_lie_among_the_files_of_other_runs() {
    let lied_to = "run until quiet\nlie S3 forget-blocks\nisolate S2\n\
        Alice: transfer Bob 4 via S1\nrun until Alice answered\n";
    let lost = format!("{lied_to}crash S1\nheal\nrun until S2 commits 2 within 20s\n");
    let [early, late] = [lied_to, &lost].map(|actions| {
        let evidence = Evidence(TempDir::new().unwrap());
        assert_eq!(evidence.run("servers=3", actions).status.code(), Some(1), "the lie does harm");
        evidence
    });
    let (honest, _) = Evidence::of("servers=3", PAYS_OTHER);
    let (other_keys, _) = Evidence::of("identity=a1", PAYS);
    let others = [honest.file("S1"), other_keys.file("S1"), "Cargo.toml".to_owned()];
    for chain in [late.file("S2"), late.state("S2")] {
        for others in [&[][..], &others] {
            let files = [&[early.file("Alice-1"), chain.clone()], others].concat();
            let report = audit(&files, 1);
            assert!(report.contains("\nS3 lied: it acknowledged block 2"), "{report}");
            assert!(!report.contains("S1 lied") && !report.contains("Keys that"), "{report}");
        }
    }
}

#[test]
fn one_file_convicts_by_itself() {
    let (one, _) = Evidence::of("", PAYS);
    let (other, _) = Evidence::of("", PAYS_OTHER);
    let chain: Value = serde_json::from_slice(&fs::read(other.file("S1")).unwrap()).unwrap();
    let both = one.edited("S1", |json| {
        json["blocks"].as_array_mut().unwrap().extend(chain["blocks"].as_array().unwrap().clone());
    });
    assert!(audit(&[both], 1).contains("\nS1 lied"));
}

#[test]
fn files_without_a_lineage_are_taken_for_one_run_only_among_themselves() {
    let runs = [PAYS, PAYS_OTHER].map(|actions| Evidence::of("", actions).0);
    let [one, other] = runs.each_ref().map(|run| {
        run.edited("Alice-1", |json| {
            json.as_object_mut().unwrap().remove("lineage").expect("a new file has one");
            json["version"] = 1.into();
        })
    });
    assert!(audit(&[one.clone(), runs[1].file("Alice-1")], 2).contains("two honest runs"));
    audit(&[one.clone(), runs[0].file("S1")], 0);
    let report = audit(&[one, other], 1);
    assert!(report.contains("Two runs of one seed look the same"), "{report}");
    assert!(report.contains("If these files come from one run, S1 lied"), "{report}");
}

#[test]
fn a_receipt_cannot_choose_its_voters() {
    let (run, _) = Evidence::of("", &PAYS.repeat(3));
    for name in ["Alice-1", "Alice-3"] {
        let solo = run.edited(name, |json| {
            json["commit"]["answers"] = json!({ "S1": json["commit"]["answers"]["S1"] });
            json["members"] = json!({ "voters": ["S1"] });
        });
        assert!(!audit(std::slice::from_ref(&solo), 2).contains("paid"));
        assert!(audit(&[solo, run.file("S1")], 2).contains("the chain shows S1-S2-S3-S4-S5"));
    }
    audit(&[run.edited("Alice-1", |_| ())], 0);
    for name in ["Alice-1", "S1"] {
        audit(&[run.edited(name, |json| json["commit"] = Value::Null)], 2);
    }
    let newer = run.edited("Alice-1", |json| {
        assert_eq!(json["version"], 2);
        json["version"] = 3.into();
    });
    assert!(audit(&[newer], 2).contains("newer Raftbank"));
}

#[test]
fn a_pruned_chain_cannot_tell_and_the_report_stays_short() {
    let (other, _) = Evidence::of("", PAYS_OTHER);
    let (run, _) = Evidence::of("compact=4", &PAYS.repeat(30));
    assert!(audit(&[run.file("S1"), other.file("Alice-1")], 2).contains("Cannot tell whether"));
    assert!(audit(&json_files(run.0.path()), 0).contains("--all lists them"));
}

#[test]
fn evidence_says_what_is_missing_and_writes_the_rest() {
    let (run, printed) = Evidence::of("", &format!("{PAYS}crash S3\nedit S3 block/2 \"x\""));
    assert!(printed.contains("no chain for S3"), "{printed}");
    assert!(audit(&json_files(run.0.path()), 0).contains("the 5 files"));
    let pruned = "cut S1 -> Alice\nAlice: transfer Bob 4\nrun 300ms\nsnapshot S1\nheal\nrun 3s";
    assert!(Evidence::of("servers=1", pruned).1.contains("no receipt for Alice #1"));
}

#[test]
fn a_folder_holds_the_evidence_of_one_run() {
    let (run, _) = Evidence::of("", PAYS);
    assert!(run.run("", PAYS).status.success());
    let refused = run.run("", PAYS_OTHER);
    assert_eq!(refused.status.code(), Some(1));
    assert!(text(&refused.stderr).contains("is not from this run"));
    assert!(audit(&json_files(run.0.path()), 0).contains("Alice paid Bob 4"));
}

#[test]
fn a_folder_stands_for_its_json_files() {
    // The folder also holds the scenario, which is no evidence.
    let (run, _) = Evidence::of("", PAYS);
    let folder = [run.0.path().display().to_string()];
    assert_eq!(audit(&folder, 0), audit(&json_files(run.0.path()), 0));

    let (other, _) = Evidence::of("", PAYS_OTHER);
    fs::copy(other.file("Alice-1"), run.file(".hidden")).unwrap();
    audit(&folder, 0);
    fs::create_dir(run.0.path().join("more")).unwrap();
    fs::copy(other.file("Alice-1"), run.0.path().join("more/RECEIPT.JSON")).unwrap();
    assert!(audit(&folder, 2).contains("RECEIPT.JSON"));
}

#[test]
fn a_folder_without_evidence_is_not_passed_over() {
    let folder = TempDir::new().unwrap();
    fs::write(folder.path().join("notes.txt"), "Alice paid.").unwrap();
    let receipt = "tests/released/fa2ac1b/receipt.json".to_owned();
    let report = audit(&[receipt, folder.path().display().to_string()], 2);
    assert!(report.contains("proves nothing: the folder has no .json files"), "{report}");
}

#[test]
fn why_names_a_removal_that_the_server_missed() {
    let (_, printed) =
        Evidence::of("", "isolate S4\nmembers S1-S2-S3\nrun 2s\nheal\nrun 2s\nwhy S4\nwhy S2");
    assert!(printed.contains("S4 was removed") && !printed.contains("S2 was removed"), "{printed}");
}
