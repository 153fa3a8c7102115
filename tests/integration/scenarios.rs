//! Plays every scenario in `tests/data/scenarios`, `tests/data/why` and the library's archive, and
//! compares its transcript with the one in the file.
//!
//! `UPDATE=1 cargo test --test integration scenarios` rewrites the transcripts instead. Accept only
//! a change that you can explain.

use raftbank::scenario::{Scenario, ScenarioError, play_exactly};
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

#[test]
fn every_scenario_matches_its_transcript() {
    let files = scenario_files();
    assert!(files.len() >= 5, "only {} scenarios were found", files.len());
    let update = std::env::var_os("UPDATE").is_some();
    let failures: Vec<String> =
        files.iter().filter_map(|file| check_file(file, update).err()).collect();
    assert!(failures.is_empty(), "{} failed:\n\n{}", failures.len(), failures.join("\n\n"));
}

/// Balance checks that a server can never answer must not fill its queue for ever, and a client
/// must not keep using a server that does not serve it. This takes too many requests for a scenario
/// file.
#[test]
fn a_server_that_cannot_confirm_balances_starves_nobody() {
    const REMOVED: &str = "members S2-S3-S4\nrun until members S2-S3-S4";
    const CUT_OFF: &str = "cut S1 -> S2";
    for (servers, fault) in [(4, REMOVED), (3, CUT_OFF)] {
        let requests = "Bob: balance via S1\nrun until Bob answered within 30s\n".repeat(70);
        let text = format!(
            "# Alice trusts S1, which led once.\n\
             cluster servers={servers} seed=1 leader=S1\n\
             Alice: transfer Bob 1\n\
             run until all answered\n\
             transfer leadership S2\n\
             run until S1 follows S2\n\
             run 1s\n\
             {fault}\n\
             {requests}\
             Alice: balance\n\
             run until Alice answered within 2s\n\
             run 10s\n"
        );
        let scenario = Scenario::parse(&text).expect("the scenario parses");
        let (_, simulation) =
            play_exactly(&scenario).unwrap_or_else(|error| panic!("{fault}: {error}"));
        let mut servers = simulation.world().nodes().filter_map(|(_, node)| node.server());
        assert!(
            servers.all(|server| server.waiting_reads().next().is_none()),
            "{fault}: a check waits"
        );
    }
}

/// Plays one file. The error names the file and the position of the failure.
fn check_file(file: &Path, update: bool) -> Result<(), String> {
    let name = file.strip_prefix(env!("CARGO_MANIFEST_DIR")).unwrap_or(file).display();
    let text = fs::read_to_string(file).map_err(|error| format!("{name}: {error}"))?;
    let at =
        |error: ScenarioError| format!("{name}:{}:{}: {}", error.line, error.column, error.message);
    let scenario = Scenario::parse(&text).map_err(at)?;
    let (outputs, _) = play_exactly(&scenario).map_err(at)?;
    let printed = scenario.print(&outputs);
    if printed == text {
        return Ok(());
    }
    if update {
        return fs::write(file, printed).map_err(|error| format!("{name}: {error}"));
    }
    Err(format!(
        "{name}: the transcript differs (- expected, + actual):\n{}",
        difference(&text, &printed)
    ))
}

/// Returns a minimal diff: the lines between the common prefix and the common suffix.
fn difference(expected: &str, actual: &str) -> String {
    let (expected, actual): (Vec<_>, Vec<_>) =
        (expected.lines().collect(), actual.lines().collect());
    let same = expected.iter().zip(&actual).take_while(|(one, other)| one == other).count();
    let rest = || expected[same..].iter().rev().zip(actual[same..].iter().rev());
    let same_end = rest().take_while(|(one, other)| one == other).count();
    let mut text = format!("from line {}:\n", same + 1);
    for (mark, lines) in [("-", &expected), ("+", &actual)] {
        for line in &lines[same..lines.len() - same_end] {
            writeln!(text, "{mark} {line}").expect("a String takes any text");
        }
    }
    text
}

fn scenario_files() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let entries = ["tests/data/scenarios", "tests/data/why", "crates/scenario/src/library/archive"]
        .map(|folder| {
            let entries =
                fs::read_dir(root.join(folder)).expect("the scenarios' folder can be read");
            entries.map(|entry| entry.expect("the scenarios' folder can be read").path())
        });
    let paths = entries.into_iter().flatten();
    let mut files: Vec<PathBuf> =
        paths.filter(|path| path.extension().is_some_and(|end| end == "txt")).collect();
    files.sort();
    files
}
