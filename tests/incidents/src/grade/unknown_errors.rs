//! Puts errors that no format knows into the recorded incidents. Each must be quoted.

use super::analyze;
use crate::recording::{self, LOGS};
use raftbank_logs::{Analysis, Health};
use std::fs;
use std::path::Path;

type Files = Vec<(String, String)>;

/// The second ends like the errors that a peer causes while it is down.
const MESSAGES: [&str; 2] = ["the flux is jammed", "the flux is jammed: connection refused"];

fn read(folder: &Path) -> Files {
    let files = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap());
    let mut files: Files = files
        .map(|file| {
            (file.file_name().into_string().unwrap(), fs::read_to_string(file.path()).unwrap())
        })
        .collect();
    files.sort();
    files
}

/// Writes a message at this level, in the style and with the time of another line.
fn like(neighbour: &str, level: &str, message: &str) -> Option<String> {
    if let Ok(record) = serde_json::from_str::<serde_json::Value>(neighbour) {
        let time = &record["ts"];
        let caller = "etcdserver/flux.go:1";
        return Some(format!(
            r#"{{"level":"{level}","ts":{time},"caller":"{caller}","msg":"{message}"}}"#
        ));
    }
    let (time_and_level, _) = neighbour.split_once(" | ")?;
    let time = time_and_level.rsplit_once(' ')?.0;
    let initial = if level == "fatal" { 'C' } else { 'E' };
    Some(format!("{time} {initial} | etcdserver: {message}"))
}

/// Adds an error twice, after the first line from this part of the first file on that has a time.
fn with_error(files: &Files, quarters: usize, level: &str, message: &str) -> Files {
    let mut lines: Vec<String> = files[0].1.lines().map(str::to_owned).collect();
    let from = (lines.len() - 1) * quarters / 4;
    let nearby = (from..lines.len()).chain((0..from).rev());
    let mut errors = nearby.filter_map(|index| Some((index, like(&lines[index], level, message)?)));
    let (index, error) = errors.next().unwrap();
    lines.splice(index + 1..index + 1, [error.clone(), error]);
    let mut files = files.clone();
    files[0].1 = lines.join("\n");
    files
}

fn has_all_clear(analysis: &Analysis) -> bool {
    let mut diagnoses = analysis.diagnoses.iter();
    diagnoses.any(|run| run.health == Health::Steady || run.headline.contains(" outage after"))
}

#[test]
fn an_unknown_error_is_quoted_and_no_all_clear_stands_beside_it() {
    let recording = recording::unpack(Path::new("etcd.tar.gz")).unwrap();
    let mut incidents: Vec<_> =
        fs::read_dir(recording.path()).unwrap().map(|entry| entry.unwrap().path()).collect();
    incidents.sort();
    assert_eq!(incidents.len(), 44);
    for (turn, incident) in incidents.iter().enumerate() {
        let files = read(&incident.join(LOGS));
        if incident.to_string_lossy().ends_with("calm") {
            let calm = analyze(&files).unwrap();
            assert!(has_all_clear(&calm) && calm.unexplained_errors.is_empty(), "{incident:?}");
        }
        for quarters in 0..=4 {
            let message = MESSAGES[(turn + quarters) % MESSAGES.len()];
            let analysis = analyze(&with_error(&files, quarters, "error", message)).unwrap();
            let quote =
                analysis.unexplained_errors.iter().find(|error| error.text.ends_with(message));
            assert_eq!(quote.map(|quote| quote.count), Some(2), "{incident:?} at {quarters}/4");
            assert!(!has_all_clear(&analysis), "{incident:?} at {quarters}/4");
        }

        // A fatal line is a crash, so a cause may quote it instead.
        let analysis = analyze(&with_error(&files, turn % 5, "fatal", MESSAGES[0])).unwrap();
        let causes = analysis.diagnoses.iter().flat_map(|run| &run.causes);
        let statements = causes.flat_map(|cause| &cause.shown).map(|shown| &shown.text);
        let mut quotes =
            statements.chain(analysis.unexplained_errors.iter().map(|error| &error.text));
        assert!(quotes.any(|quote| quote.contains(MESSAGES[0])), "{incident:?}");
    }
}
