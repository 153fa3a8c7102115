//! Writes a run's evidence for `raftbank audit`: a file for each server's chain and each client's
//! receipts.
//!
//! In a run with signatures, both are *excerpts*: signed evidence that blocks were committed.

use crate::support::source;
use raftbank::audit::{Evidence, Excerpt};
use raftbank::bank::Verdict;
use raftbank::client::{MAX_FINISHED, Status};
use raftbank::server::excerpt_of_disk;
use raftbank::sim::World;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

#[derive(Debug, thiserror::Error)]
pub(crate) enum EvidenceError {
    #[error(
        "nobody signs in this run: the rule 'signatures' is off. Write on=signatures in the \
         scenario's 'cluster' line, or use --state, which needs no signatures"
    )]
    Unsigned,
    #[error("{} is not from this run, so no evidence was written. Choose an empty folder", .0.display())]
    OtherRun(PathBuf),
    #[error("{}: {}", .0.display(), .1)]
    Io(PathBuf, io::Error),
}

/// Writes the evidence into a folder. Returns lines that say what was written, and what is missing.
pub(crate) fn write(world: &World, folder: &Path) -> Result<Vec<String>, EvidenceError> {
    if world.setup().keys.is_none() {
        return Err(EvidenceError::Unsigned);
    }
    let path = |name: String| folder.join(name + ".json");
    let mut files = BTreeMap::new();
    let mut notes = missing_receipts(world);
    for (server, node) in world.nodes() {
        match excerpt_of_disk(world.setup(), node.disk()) {
            Ok(chain) => files.extend(chain.map(|chain| (path(server.to_string()), chain))),
            Err(error) => {
                notes.push(format!("no chain for {server}, whose disk is damaged: {error}"))
            }
        }
    }
    for (id, receipt) in world.clients().flat_map(|client| world.receipts(client.id())) {
        files.insert(path(format!("{}-{}", id.client, id.seq)), receipt.clone());
    }

    // The whole folder is checked before anything is written, so that it never mixes two runs.
    let io_error = |error| EvidenceError::Io(folder.to_owned(), error);
    fs::create_dir_all(folder).map_err(io_error)?;
    for entry in fs::read_dir(folder).map_err(io_error)? {
        let path = entry.map_err(io_error)?.path();
        if is_in_the_way(&path, files.get(&path)) {
            return Err(EvidenceError::OtherRun(path));
        }
    }
    notes.insert(0, format!("{} files of evidence in {}", files.len(), folder.display()));
    let lineage = world.lineage();
    for (path, excerpt) in files {
        let evidence = Evidence { excerpt, lineage: lineage.clone() };
        fs::write(path, evidence.to_json()).map_err(io_error)?;
    }
    Ok(notes)
}

/// True for a file that would be overwritten with something else, or be audited along with this run's.
fn is_in_the_way(path: &Path, new: Option<&Excerpt>) -> bool {
    let is_json = path.is_file() && path.extension().is_some_and(|extension| extension == "json");
    let text = is_json.then(|| source::read_file(path).ok()).flatten().unwrap_or_default();
    match new {
        Some(new) => text.parse().as_ref() != Ok(new),
        None => Excerpt::is_one(&text),
    }
}

/// A line or two for each client that was told an outcome and holds no receipt for it.
fn missing_receipts(world: &World) -> Vec<String> {
    let mut notes = Vec::new();
    for client in world.clients() {
        let name = client.id();
        let held: Vec<_> = world.receipts(name).map(|(id, _)| id).collect();
        if held.len() == MAX_FINISHED {
            let oldest = held[0];
            notes.push(format!(
                "no receipt before {oldest}: a client keeps its last {MAX_FINISHED}"
            ));
        }
        let decided = client.requests().into_iter().filter(|state| {
            matches!(
                state.status,
                Status::Done { verdict: Verdict::Committed { .. } | Verdict::Refused { .. }, .. }
            )
        });
        let missing = decided.map(|state| state.request.id).filter(|id| !held.contains(id));
        let numbers: Vec<_> = missing.map(|id| format!("#{}", id.seq)).collect();
        if !numbers.is_empty() {
            let numbers = numbers.join(", ");
            notes.push(format!("no receipt for {name} {numbers}: a server can give none once it has pruned the block"));
        }
    }
    notes
}
