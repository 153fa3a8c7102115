//! `raftbank audit`: verifies receipts and chains offline, and names the servers that lied.
//!
//! With signatures on, a receipt (a client's proof of its payment's outcome) or a server's chain is
//! an [`Excerpt`]: signed evidence that blocks were committed. [`Report`] verifies each one and
//! compares them. This module reads the files, and prints the report as text or JSON.

mod text;

use crate::support::files;
use crate::support::source;
use crate::support::terminal::{self, errln};
use clap::Args;
use raftbank::audit::{Conviction, Evidence, Excerpt, Lie, NoProof, Report};
use raftbank::base::verdict::Verdict;
use raftbank::sim::chain_of_file;
use serde_json::json;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

#[derive(Args)]
pub(super) struct Arguments {
    /// Receipts and server disks saved from the page, or the files of 'raftbank run --evidence'. A
    /// folder stands for the .json files in it and below it, and '-' reads standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Prints the result as one line of JSON.
    #[arg(long)]
    json: bool,
    /// Lists every file, contradiction and signature, however long that gets.
    #[arg(long, conflicts_with = "json")]
    all: bool,
}

/// Audits files. The exit code is 0 if they verify and agree, 1 if they contradict each other, and
/// 2 if the evidence cannot tell.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    let mut inputs: Vec<_> = arguments.files.iter().flat_map(|path| read_all(path)).collect();
    // JSON results must keep the order of the arguments.
    if !arguments.json {
        inputs.sort_by(|(one, _), (other, _)| one.cmp(other));
        inputs.dedup_by(|(name, content), (other_name, other_content)| {
            name == other_name && content.is_ok() == other_content.is_ok()
        });
    }
    let (names, excerpts): (Vec<_>, Vec<_>) = inputs.into_iter().unzip();
    let report = Report::of(&excerpts);

    // If no name is that of a file, a verdict would only repeat the errors.
    let is_missing = |path: &PathBuf| !source::is_stdin(path) && !path.exists();
    if !arguments.json && report.banks == 0 && arguments.files.iter().all(is_missing) {
        for (name, excerpt) in names.iter().zip(&excerpts) {
            if let Err(why) = excerpt {
                errln!("{name}: {why}");
            }
        }
        return ExitCode::from(report.verdict().exit_code());
    }
    let text = if arguments.json {
        as_json(&names, &report)
    } else {
        text::render(&names, &report, arguments.all)
    };
    terminal::try_print(&(text + "\n"));
    // If no file belongs to any bank, the first reason is also reported as an error.
    if let (0, Some(Err(why))) = (report.banks, excerpts.first()) {
        errln!("{}: {why}", names[0]);
    }
    ExitCode::from(report.verdict().exit_code())
}

/// Returns the name and the content of each file that an argument names. An argument that names none
/// counts as one unreadable file, so that the verdict cannot pass over it.
fn read_all(argument: &Path) -> Vec<(String, Result<Evidence, NoProof>)> {
    match files::find(argument, Some("json")) {
        Ok(paths) => paths.iter().map(|path| (source::name(path), read(path))).collect(),
        Err(error) => vec![(source::name(argument), Err(NoProof::Unreadable(error.to_string())))],
    }
}

fn read(path: &Path) -> Result<Evidence, NoProof> {
    let text = source::read_file(path).map_err(|error| NoProof::Unreadable(error.to_string()))?;
    let parsed = if Excerpt::is_one(&text) {
        Evidence::parse(&text).map_err(|error| error.to_string())
    } else {
        chain_of_file(&text)
    };
    parsed.map_err(NoProof::Unreadable)
}

/// Words a lie. If the files do not say which run they are from, an honest server may have signed
/// one statement in each of two runs, so the accusation is conditional.
fn accusation(report: &Report, lie: &Lie) -> String {
    let condition = if report.assumes_one_run { "If these files come from one run, " } else { "" };
    format!("{condition}{lie}")
}

fn as_json(names: &[String], report: &Report) -> String {
    // `assumes_first_members` says that signatures were counted against the bank's initial members,
    // although no file has the earlier blocks that would show that they were still the members.
    let files = names.iter().zip(&report.files).map(|(file, proof)| match proof {
        Ok(proof) => json!({
            "file": file, "proves": proof.summary,
            "assumes_first_members": proof.assumes_first_members,
        }),
        Err(why) => json!({ "file": file, "why_not": why.to_string() }),
    });
    let pair = |places: &[usize; 2]| places.map(|place| &names[place]);
    let conflicts = (report.conflicts.iter())
        .map(|conflict| json!({ "files": pair(&conflict.excerpts), "blocks": conflict.blocks }));
    let lies = report.convictions.iter().map(|Conviction { lie, signatures }| {
        let signed = lie.texts.iter().zip(signatures);
        let signed =
            signed.map(|(text, signature)| json!({ "text": text, "signature": signature }));
        json!({ "liar": lie.liar, "text": accusation(report, lie), "signed": signed.collect::<Vec<_>>() })
    });
    let verdict = report.verdict();
    json!({
        "ok": verdict == Verdict::Holds,
        "verdict": verdict,
        "summary": text::headline(report),
        "caveat": report.caveat(),
        "banks": report.banks,
        "files": files.collect::<Vec<_>>(),
        "conflicts": conflicts.collect::<Vec<_>>(),
        // These pairs of files may or may not agree, because the blocks between them are missing.
        "cannot_tell": report.apart.iter().map(pair).collect::<Vec<_>>(),
        // These pairs contradict each other, but may come from two honest runs.
        "diverging": report.diverging.iter().map(pair).collect::<Vec<_>>(),
        "lies": lies.collect::<Vec<_>>(),
    })
    .to_string()
}
