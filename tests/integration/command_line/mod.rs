//! Tests the output and the exit codes of the `raftbank` program.
//!
//! `UPDATE=1 cargo test --test integration command_line` rewrites the golden files.

mod arguments;
mod audit;
mod change;
mod compare;
mod completions;
mod files;
#[cfg(unix)]
mod go_lab;
mod grade;
mod help;
#[cfg(target_os = "linux")]
mod interrupt;
mod lab;
mod lessons;
mod logs;
mod near_misses;
mod parsers;
mod revisions;
mod run;
mod search;
mod swarm;

use raftbank::bank::Operation;
use raftbank::base::{ClientId, Rule, Rules, ServerId, Span, Time};
use raftbank::disk::layout::server_prefix;
use raftbank::sim::{Action, Config, Disks, Simulation, disk_file};
use serde_json::Value;
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Output, Stdio};

fn raftbank(arguments: &[&str]) -> Output {
    program(arguments).output().expect("the program was built with this test")
}

fn program(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raftbank"));
    command.current_dir(env!("CARGO_MANIFEST_DIR")).args(arguments);
    command
}

/// Runs a shell script in which `raftbank` is the program under test.
#[cfg(unix)]
pub(crate) fn in_shell(shell: &str, script: &str, folder: &Path) -> Output {
    let script = format!("raftbank() {{ \"$PROGRAM\" \"$@\"; }}\n{script}");
    let mut command = Command::new(shell);
    command.env("PROGRAM", env!("CARGO_BIN_EXE_raftbank")).current_dir(folder);
    command.args(["-c", &script]).output().expect("the shell is installed")
}

fn text(output: &[u8]) -> String {
    String::from_utf8(output.to_vec()).expect("it prints UTF-8")
}

fn lines(output: &Output) -> Vec<Value> {
    let read =
        |line: &str| serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"));
    text(&output.stdout).lines().map(read).collect()
}

#[test]
fn the_json_trace_has_every_event_with_its_fields() {
    let output = raftbank(&["run", "tests/data/golden/trace.txt", "--trace"]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data/golden/trace.jsonl");
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&file, &output.stdout).expect("the golden file can be written");
    }
    let golden = fs::read_to_string(&file).expect("the golden file is there");
    assert_eq!(text(&output.stdout), golden, "UPDATE=1 accepts it");

    let lines = lines(&output);
    let ids: Vec<_> = lines.iter().map(|line| line["id"].as_u64().unwrap()).collect();
    assert!(ids.iter().copied().eq(1..=ids.len() as u64), "no event is left out");
    let has = |kind: &str, of: &str, fields: &[&str]| {
        let line = lines.iter().find(|line| line["kind"] == kind && !line[of].is_null());
        let line = line.unwrap_or_else(|| panic!("there is a line of kind {kind}"));
        for field in fields {
            assert!(line[of].get(field).is_some(), "{kind} has {field}: {line}");
        }
    };
    let state = [
        "server",
        "role",
        "durable_term",
        "durable_vote",
        "term",
        "vote",
        "log_length",
        "last_term",
        "durable",
        "commit",
        "applied",
        "snapshot",
        "configuration",
    ];
    ["sent", "arrived", "voted", "became_leader", "appended", "committed", "persisted"]
        .iter()
        .for_each(|kind| has(kind, "server", &state));
    has("sent", "message", &["id", "type", "from", "to", "term"]);
    let append = lines.iter().find(|line| line["message"]["type"] == "append").unwrap();
    for field in ["term", "index", "log_term", "entries", "commit"] {
        assert!(append["message"].get(field).is_some(), "{field}: {append}");
    }
}

#[test]
fn swarm_prints_a_json_line_per_seed_and_a_summary() {
    let output = raftbank(&["swarm", "--seeds", "1..3", "--jobs", "1", "--json", "--digest"]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    let lines = lines(&output);
    assert_eq!(lines.len(), 3);
    for (line, seed) in lines.iter().zip([1, 2]) {
        assert_eq!((&line["seed"], &line["passed"]), (&seed.into(), &true.into()));
        assert_eq!(line["digest"].as_str().map(str::len), Some(64));
        for field in ["servers", "events", "virtual_us", "height", "requests"] {
            assert!(line[field].is_u64(), "{field}: {line}");
        }
    }
    let sum = |field: &str| lines[..2].iter().map(|line| line[field].as_u64().unwrap()).sum();
    let events: u64 = sum("events");
    let virtual_us: u64 = sum("virtual_us");
    let expected = serde_json::json!({ "summary": true, "passed": 2, "failed": 0,
                                       "events": events, "virtual_us": virtual_us });
    assert_eq!(lines[2], expected);
}

#[test]
fn a_deep_search_saves_its_finding_and_repeats_it_within_the_steps_that_it_names() {
    let out = concat!(env!("CARGO_TARGET_TMPDIR"), "/deep");
    let finding = |steps: &str| {
        let options = "swarm --seeds 101..102 --signatures --revision 5 --first --json --shrink 20";
        let words: Vec<_> = options.split(' ').chain(["--out", out, "--deep", steps]).collect();
        let output = raftbank(&words);
        assert_eq!(output.status.code(), Some(1), "{}", text(&output.stderr));
        lines(&output).remove(0)
    };
    let first = finding("1000000");
    assert!(first["shrunk_actions"].as_u64() < first["actions"].as_u64(), "{first}");
    assert!(Path::new(first["run"].as_str().unwrap()).is_file(), "{first}");
    assert_eq!(finding(&first["steps"].to_string()), first);
}

#[test]
fn the_swarm_stops_at_the_largest_seed() {
    let seeds = format!("{}..{}", u64::MAX - 1, u64::MAX);
    let output = raftbank(&["swarm", "--seeds", &seeds, "--jobs", "2", "--json"]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    let lines = lines(&output);
    assert_eq!((lines.len(), &lines[0]["seed"]), (2, &(u64::MAX - 1).into()));
}

#[test]
fn a_seed_that_fails_leaves_a_run_that_fails_again() {
    let out = concat!(env!("CARGO_TARGET_TMPDIR"), "/failing");
    // An earlier seed fails with a run that takes a minute to shrink.
    let output = raftbank(&[
        "swarm",
        "--seeds",
        "5..200",
        "--jobs",
        "1",
        "--json",
        "--first",
        "--shrink",
        "100",
        "--rule-off",
        "exactly-once",
        "--out",
        out,
    ]);
    assert_eq!(output.status.code(), Some(1), "{}", text(&output.stderr));
    let lines = lines(&output);
    let failed = lines.iter().find(|line| line["passed"] == false).expect("one seed fails");
    let field = |name: &str| failed[name].as_u64().unwrap_or_else(|| panic!("{name}: {failed}"));
    assert!(field("shrunk_actions") < field("actions"));
    assert!(field("shrunk_events") > 0 && field("events") > 0 && field("virtual_us") > 0);
    let property = failed["property"].as_str().expect("it names the invariant");
    assert!(failed["why"].as_str().is_some_and(|why| why.contains(property)), "{failed}");

    let run = failed["run"].as_str().expect("the run was written down");
    let again = raftbank(&["run", run]);
    assert_eq!(again.status.code(), Some(1));
    assert!(text(&again.stdout).contains("violated: "), "{}", text(&again.stdout));
    // Scenario text records no step counts, so it may play differently. It must still parse.
    let scenario = fs::read_to_string(run.replace(".min.json", ".txt")).expect("it is there");
    raftbank::scenario::Scenario::parse(&scenario).expect("it can be read");
}

#[test]
fn why_is_asked_at_the_end_of_a_run() {
    let file = "tests/data/why/vote_lost.txt";
    let output = raftbank(&["run", file, "--why", "S3 vote S2", "--why", "no leader"]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    let printed = text(&output.stdout);
    for expected in [
        "\nS3 vote S2?\nS2 has no reply from S3",
        "the link is cut, since `cut S2 -> S3`",
        "\nno leader?\nThere is no leader: no server can get answers from a majority.",
        "try: Restart S1.",
    ] {
        assert!(printed.contains(expected), "{expected}: {printed}");
    }
    // The numbers are those of the events in the trace.
    assert!(printed.contains(" [#"), "{printed}");

    let output = raftbank(&["run", file, "--why", "the moon"]);
    assert_eq!(output.status.code(), Some(2));
    let error = text(&output.stderr);
    assert!(
        error.contains("'the moon' is not a question") && error.contains("\"Alice #3\""),
        "{error}"
    );
}

#[test]
fn a_run_survives_the_round_trip_through_a_link() {
    let scenario = "tests/data/scenarios/paused_leader_is_replaced_and_follows.txt";
    let output = raftbank(&["run", scenario, "--link", "https://example.org/bank/"]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    let printed = text(&output.stdout);
    let link = printed.trim_end();
    assert!(link.starts_with("https://example.org/bank/#run=2."), "{link}");
    let again = raftbank(&["run", link]);
    assert!(again.status.success(), "{}", text(&again.stderr));
    assert!(text(&again.stdout).contains("every event is as it was"), "{}", text(&again.stdout));
    let fragment = raftbank(&["run", scenario, "--link"]);
    assert_eq!(text(&fragment.stdout).trim_end(), &link["https://example.org/bank/".len()..]);

    let cut = raftbank(&["run", &link[..link.len() - 40]]);
    assert_eq!(cut.status.code(), Some(1));
    assert!(text(&cut.stderr).contains("missing or altered"), "{}", text(&cut.stderr));
}

#[test]
fn the_link_of_a_lesson_is_the_lesson() {
    let link = text(&raftbank(&["run", "terms", "--link"]).stdout);
    let fragment = raftbank::input::Fragment::of(link.trim_end());
    assert_eq!(fragment.get("revision"), Some(&*raftbank::base::Revision::CURRENT.to_string()));
    let code = fragment.get("run").expect("it has a code");
    let lesson = raftbank::scenario::library::find("terms").expect("it is there");
    assert_eq!(raftbank::sim::run::link::read_text(code).as_deref(), Ok(lesson.text()));
    assert!(raftbank(&["run", link.trim_end()]).status.success());
}

#[test]
fn a_run_that_differs_from_its_seal_is_reported() {
    let scenario = "tests/data/scenarios/paused_leader_is_replaced_and_follows.txt";
    let link = text(&raftbank(&["run", scenario, "--link"]).stdout);
    let code = link.trim_end().strip_prefix("#run=").expect("it is a fragment");
    let mut run = raftbank::sim::run::link::read(code).expect("it is whole");
    run.seed += 1;
    run.actions.clear();
    run.until = raftbank::sim::run::OPEN_END;
    let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/altered.json");
    fs::write(file, run.to_json()).expect("it can be written");
    let output = raftbank(&["run", file]);
    assert_eq!(output.status.code(), Some(1), "{}", text(&output.stdout));
    assert!(text(&output.stdout).contains("not as it was: the run says"));
}

#[test]
fn an_unreadable_file_is_named() {
    let output = raftbank(&["run", "Cargo.toml"]);
    assert_eq!(output.status.code(), Some(1));
    assert!(text(&output.stderr).starts_with("Cargo.toml: "), "{}", text(&output.stderr));
    let output = raftbank(&["run", "no such file"]);
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_scenario_of_the_library_is_played_by_its_name() {
    let list = text(&raftbank(&["run", "--list"]).stdout);
    assert!(list.starts_with("Tour\n  tour\n    From one server"), "{list}");
    assert!(list.contains("in this order\n     1. one_bank_five_servers\n"), "{list}");
    let output = raftbank(&["run", "terms"]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    assert!(text(&output.stdout).contains("S1 leads term 1"));
    let unknown = raftbank(&["run", "no_such_thing"]);
    assert!(!unknown.status.success());
    assert!(text(&unknown.stderr).contains("'raftbank run --list' names the library"));
}

#[test]
fn the_text_of_a_run_plays_to_the_same_run() {
    let output = raftbank(&["run", "an_even_split", "--text"]);
    assert!(output.status.success(), "{}", text(&output.stderr));
    let again = text(&output.stdout);
    assert!(again.starts_with("# In an even split"), "{again}");
    assert!(again.contains("\ncluster servers=4 "), "{again}");
    let folder = std::env::temp_dir().join(format!("raftbank-text-{}", std::process::id()));
    fs::create_dir_all(&folder).unwrap();
    let file = folder.join("again.txt");
    fs::write(&file, &again).unwrap();
    let played = raftbank(&["run", file.to_str().unwrap(), "--text"]);
    assert_eq!(text(&played.stdout), again);
    fs::remove_dir_all(&folder).unwrap();
}

#[test]
fn the_first_violation_in_a_log_is_named() {
    let log = "docs/log-samples/example.log";
    let output = raftbank(&["check", log]);
    assert_eq!(output.status.code(), Some(1));
    let printed = text(&output.stdout);
    let sentence =
        "S1 and S3 both led term 4. S2 forgot its vote when it restarted, and voted twice.";
    assert!(printed.starts_with(sentence), "{printed}");
    let advice = printed.lines().find_map(|line| line.strip_prefix("Look next: "));
    assert!(advice.is_some_and(|advice| advice.starts_with("Persist votedFor")), "{printed}");
    assert!(
        printed.contains(" GRANT S2 -> S3 term=4\n>     329  001411 LEAD S3 term=4\n"),
        "{printed}"
    );

    let output = raftbank(&["check", log, "--json"]);
    assert_eq!(output.status.code(), Some(1));
    let [line] = lines(&output).try_into().expect("it is one line");
    assert_eq!((&line["ok"], &line["findings"][0]["text"]), (&false.into(), &sentence.into()));
    assert_eq!(line["findings"][0]["proof"][3]["line"], 329);
    assert_eq!(line["findings"][0]["next"].as_str(), advice);

    // The example log is the output of the core with one rule off.
    let output = raftbank(&["run", "docs/log-samples/example.txt", "--lines"]);
    if std::env::var_os("UPDATE").is_some() {
        fs::write(log, &output.stdout).expect("the example can be written");
    }
    assert_eq!(text(&output.stdout), fs::read_to_string(log).expect("it is there"));
}

/// `check` reads both output forms of `run` from standard input, with the same result.
#[test]
fn our_own_trace_can_be_checked() {
    const CRASH: &str = "leader_crashes_and_nothing_is_lost";
    const FORGETS: &str = "tests/data/rules/persistent_vote.txt";
    for (scenario, code) in [(CRASH, 0), (FORGETS, 1)] {
        for form in ["--trace", "--lines"] {
            let printed = raftbank(&["run", scenario, form]).stdout;
            let output = check_input(&printed);
            assert_eq!(output.status.code(), Some(code), "{scenario} {form}: {output:?}");
        }
    }
    let output = check_input(b"PASS\nok\n");
    assert_eq!(output.status.code(), Some(2));
    assert!(text(&output.stderr).contains("can print '000412 VOTE"), "{output:?}");
    assert_eq!(raftbank(&["check", "no such file"]).status.code(), Some(2));
}

fn check_input(input: &[u8]) -> Output {
    with_input(&["check", "-"], input)
}

fn with_input(arguments: &[&str], input: &[u8]) -> Output {
    let mut command = program(arguments);
    command.stdin(Stdio::piped());
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it runs");
    child.stdin.take().expect("it is piped").write_all(input).expect("it reads");
    child.wait_with_output().expect("it ends")
}

/// The page saves a server's disk as it stands in the browser's storage.
#[test]
fn an_audit_reads_a_servers_disk() {
    let rules = Rules::ALL_ON.with(Rule::Signatures);
    for (rules, code, expected_text) in [
        (rules, 0, "S2.json: its chain is committed up to block 2 "),
        (Rules::ALL_ON, 2, "S2.json: nobody signs in this bank: the rule 'signatures' is off"),
    ] {
        let config = Config { difficulty: 0, rules, ..Config::default() };
        let mut bank =
            Simulation::new(config, 1, Disks::default()).expect("the settings are valid");
        bank.run_until(Time::ZERO + Span::secs(2));
        let [client, bob] = [1, 2].map(|number| ClientId::new(number).expect("a client"));
        let operation = Operation::Transfer { to: bob.account(), amount: 4 };
        bank.act(Action::Submit { client, operation, via: None }).expect("Alice may ask");
        bank.run_until(Time::ZERO + Span::secs(4));
        let server = ServerId::new(2).expect("S2");
        let image = bank.world().node(server).expect("it is there").disk().image();
        let prefix = server_prefix(server);
        let disk = image.iter().map(|(key, text)| (format!("{prefix}{key}"), text.to_string()));
        let file = concat!(env!("CARGO_TARGET_TMPDIR"), "/S2.json");
        fs::write(file, disk_file(bank.world(), disk)).expect("it can be written");
        let output = raftbank(&["audit", file]);
        assert_eq!(output.status.code(), Some(code), "{output:?}");
        let printed = text(&output.stdout) + &text(&output.stderr);
        assert!(printed.contains(expected_text), "{printed}");
    }
}

/// The leader gave two clients conflicting answers, and their receipts alone prove it.
#[test]
fn an_audit_names_who_lied() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/evidence");
    let _ = fs::remove_dir_all(folder);
    let scenario = "tests/data/scenarios/lie_two_chains_are_both_committed.txt";
    let output = raftbank(&["run", scenario, "--evidence", folder]);
    assert!(text(&output.stdout).contains("files of evidence in"), "{output:?}");
    let [alice, bob] = ["Alice-1", "Bob-1"].map(|name| format!("{folder}/{name}.json"));

    let alone = raftbank(&["audit", &alice]);
    assert_eq!(alone.status.code(), Some(0), "{alone:?}");
    let printed = text(&alone.stdout);
    assert!(printed.contains("Alice paid Bob 4, in block "), "{printed}");
    assert!(printed.ends_with("No lie is proved.\n"), "{printed}");

    let both = raftbank(&["audit", &alice, &bob]);
    assert_eq!(both.status.code(), Some(1), "{both:?}");
    let printed = text(&both.stdout);
    assert!(printed.contains("contradict each other"), "{printed}");
    assert!(
        printed.contains("\nS3 lied: it mined two different blocks 2 in term 1.\n"),
        "{printed}"
    );

    let output = raftbank(&["audit", &bob, &alice, "--json"]);
    assert_eq!(output.status.code(), Some(1));
    let [line] = lines(&output).try_into().expect("it is one line");
    assert_eq!((&line["ok"], &line["lies"][0]["liar"]), (&false.into(), &"S3".into()));
    assert_eq!(line["lies"][0]["signed"].as_array().map(Vec::len), Some(2));
    assert_eq!(line["conflicts"][0]["files"], serde_json::json!([bob, alice]));
}

#[test]
fn an_audit_rejects_forged_and_unrelated_files() {
    let folder = concat!(env!("CARGO_TARGET_TMPDIR"), "/forged");
    let _ = fs::remove_dir_all(folder);
    let scenario = "tests/data/scenarios/lie_payment_kept_out_proves_nothing.txt";
    assert!(raftbank(&["run", scenario, "--evidence", folder]).status.success());
    let receipt = format!("{folder}/Alice-1.json");
    let whole = fs::read_to_string(&receipt).expect("it was written");
    fs::write(&receipt, whole.replace(r#""amount":4"#, r#""amount":9"#))
        .expect("it can be changed");
    let output = raftbank(&["audit", &receipt]);
    assert_eq!(output.status.code(), Some(2), "{output:?}");

    let output = raftbank(&["audit", "Cargo.toml"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(text(&output.stderr).contains("it is no receipt, chain or disk"), "{output:?}");
    let unsigned = "leader_crashes_and_nothing_is_lost";
    let output = raftbank(&["run", unsigned, "--evidence", folder]);
    assert!(text(&output.stderr).contains("nobody signs in this run"), "{output:?}");
}

#[test]
#[cfg(not(feature = "page"))]
fn serve_without_the_page_says_how_to_get_it() {
    let output = raftbank(&["serve", "--port", "0", "--no-open"]);
    assert_eq!(output.status.code(), Some(2));
    assert!(text(&output.stderr).contains("raftbank --features page"));
}
