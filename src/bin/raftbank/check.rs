//! `raftbank check`: finds the first promise that a Raft broke, from its log.

use crate::terminal::{self, errln};
use clap::Args;
use raftbank::foreign::{
    Examination, FINDINGS_KEPT, Finding, KINDS, MAX_BYTES, Promise, Reader, Report, Unusable,
};
use serde_json::json;
use std::fs::File;
use std::io::{self, Read};
use std::process::ExitCode;

/// How much is read at once.
const PIECE: usize = 1 << 20;

/// What a log is that says nothing.
const UNUSABLE: u8 = 2;

/// How many lines that almost fit are shown.
const FAULTS_SHOWN: usize = 3;

/// How much of a line is shown.
const LINE_SHOWN: usize = 120;

/// What is asked for.
#[derive(Args)]
pub struct Arguments {
    /// The log; '-' for what comes on the standard input.
    file: String,
    /// A word of the log, and the kind of line that it stands for. May be given several times.
    #[arg(long, value_name = "WORD=KIND", value_parser = meaning)]
    word: Vec<(String, String)>,
    /// Prints what was found as one line of JSON.
    #[arg(long)]
    json: bool,
}

/// Checks a log. The exit code is 0 if no promise was broken, 1 if one was, and 2 if the log cannot
/// be used.
pub fn main(arguments: &Arguments) -> ExitCode {
    let report = match examine(&arguments.file, &arguments.word) {
        Ok(report) => report,
        Err(why) => {
            errln!("{}: {why}", arguments.file);
            return ExitCode::from(UNUSABLE);
        }
    };
    let text = if arguments.json { as_json(&report) + "\n" } else { as_text(&report) };
    terminal::try_print(&text);
    ExitCode::from(u8::from(!report.findings.is_empty()))
}

/// Reads `Elected=LEAD`.
fn meaning(text: &str) -> Result<(String, String), String> {
    let kinds = KINDS.map(|(kind, _)| kind);
    match text.split_once('=') {
        Some((word, kind)) if kinds.contains(&kind) => Ok((word.to_owned(), kind.to_owned())),
        _ => Err(format!("write a word and what it stands for, one of {}", kinds.join(", "))),
    }
}

fn examine(file: &str, words: &[(String, String)]) -> Result<Report, String> {
    let words: Vec<(&str, &str)> = words.iter().map(|(word, kind)| (&**word, &**kind)).collect();
    let input: Box<dyn Read> = match file {
        "-" => Box::new(io::stdin()),
        file => Box::new(File::open(file).map_err(|error| error.to_string())?),
    };
    // One byte more shows that the log goes on.
    let mut input = input.take(MAX_BYTES as u64 + 1);
    let mut reader = Reader::with_words(&words);
    let mut piece = vec![0; PIECE];
    let log = loop {
        match input.read(&mut piece) {
            Ok(0) => break reader.finish(),
            Ok(length) => reader.push(&piece[..length]).map_err(|why| why.to_string())?,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error.to_string()),
        }
    };
    Ok(Examination::new(log.map_err(|why: Unusable| why.to_string())?).finish())
}

fn as_text(report: &Report) -> String {
    let mut text = match report.findings.split_first() {
        Some((first, others)) => tell(first, report) + &count(others.len()),
        None => "No promise was broken.\n".to_owned(),
    };
    let log = &report.log;
    let (lines, servers) = (log.line_count(), log.servers.len());
    text += &format!("\n{lines} lines, {} events, {servers} servers", log.events.len());
    text += if log.is_cut { "; the log goes on, but is too long to read\n" } else { "\n" };
    let unchecked: Vec<_> = report.verdicts.iter().filter(|it| !it.is_checked()).collect();
    let checked = Promise::ALL.len() - unchecked.len();
    text += &format!("They suffice to check {checked} of {} promises.\n", Promise::ALL.len());
    for verdict in unchecked {
        text += &format!("  not checked: {}\n", verdict.promise.meaning());
        verdict.missing.iter().for_each(|need| text += &format!("    print {}\n", need.print()));
    }
    for fault in log.faults.iter().take(FAULTS_SHOWN) {
        text += &format!("{fault}\n");
    }
    for (word, lines) in log.unknown_words.iter().take(FAULTS_SHOWN) {
        text += &format!(
            "'{word}' is unknown ({lines} lines); --word {word}=LEAD gives it a meaning\n"
        );
    }
    if log.fault_count > FAULTS_SHOWN {
        text += &format!("and {} more lines that almost fit\n", log.fault_count - FAULTS_SHOWN);
    }
    text
}

/// A finding with the lines that prove it.
fn tell(finding: &Finding, report: &Report) -> String {
    let mut text = format!("{}\n\n", finding.text);
    for line in &finding.proof {
        let mark = if *line == finding.line { '>' } else { ' ' };
        let content = report.log.line(*line).unwrap_or_default();
        let shown: String = content.chars().take(LINE_SHOWN).collect();
        let more = if shown.len() < content.len() { "…" } else { "" };
        text += &format!("{mark} {line:>7}  {shown}{more}\n");
    }
    text
}

fn count(others: usize) -> String {
    match others {
        0 => String::new(),
        1 => "\nAfter that, another promise was broken.\n".to_owned(),
        more if more + 1 < FINDINGS_KEPT => {
            format!("\nAfter that, promises were broken {more} more times.\n")
        }
        more => format!("\nAfter that, promises were broken at least {more} more times.\n"),
    }
}

fn as_json(report: &Report) -> String {
    let log = &report.log;
    let findings = report.findings.iter().map(|finding| {
        let proof = finding
            .proof
            .iter()
            .map(|line| json!({ "line": line, "text": log.line(*line).unwrap_or_default() }));
        json!({
            "promise": finding.promise.name(), "text": finding.text, "line": finding.line,
            "at_us": finding.at_us, "proof": proof.collect::<Vec<_>>(),
        })
    });
    let promises = report.verdicts.iter().map(|verdict| {
        json!({
            "promise": verdict.promise.name(), "checks": verdict.checks, "broken": verdict.broken,
            "print": verdict.missing.iter().map(|need| need.print()).collect::<Vec<_>>(),
        })
    });
    let faults = log.faults.iter().map(|fault| json!({ "line": fault.line, "why": fault.why }));
    json!({
        "ok": report.findings.is_empty(), "findings": findings.collect::<Vec<_>>(),
        "promises": promises.collect::<Vec<_>>(), "servers": log.servers,
        "lines": log.line_count(), "events": log.events.len(), "skipped": log.skipped,
        "faults": faults.collect::<Vec<_>>(), "fault_count": log.fault_count, "cut": log.is_cut,
    })
    .to_string()
}
