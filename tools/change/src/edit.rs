//! Describes a user's Raft script by its differences from the unchanged script, [`FIGURE_2`]. The
//! editor marks those differences, and links store only them.
//!
//! A link's *code* is the name of one of the ready-made [`SUGGESTIONS`], or `1.` and the base64url
//! of a JSON list of edits. An edit is `[lines of Figure 2 before it, lines that it removes, [lines
//! that it adds]]`.

use crate::{FIGURE_2, MAX_SCRIPT_BYTES, SUGGESTIONS};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use similar::{Algorithm, DiffTag, capture_diff_slices};
use std::ops::Range;

const PREFIX: &str = "1.";

/// The replacement of some lines of Figure 2 by some lines of a script. Either range may be empty.
/// Lines are counted from 0.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Edit {
    pub original: Range<usize>,
    pub changed: Range<usize>,
}

/// The reason why the code of a link gives no script.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LinkError {
    #[error("this version of Raftbank has no suggested change of that name")]
    UnknownName,
    #[error("it has a format that only a newer Raftbank knows")]
    UnknownFormat,
    #[error(
        "a part of it is missing or altered. Some programs cut long addresses, so copy it again"
    )]
    Damaged,
    #[error("it is longer than any script may be")]
    TooLong,
}

/// Returns the edits that turn Figure 2 into a script.
pub fn edits(script: &str) -> Vec<Edit> {
    let original: Vec<_> = FIGURE_2.split('\n').collect();
    let changed: Vec<_> = script.split('\n').collect();
    // The comparison takes quadratic time, so an oversized script counts as all new.
    if script.len() > MAX_SCRIPT_BYTES || changed.len() > 10 * original.len() {
        return vec![Edit { original: 0..original.len(), changed: 0..changed.len() }];
    }
    let mut edits: Vec<Edit> = Vec::new();
    // Only the lengths of the operations are used: the other side's position isn't always exact.
    let (mut in_original, mut in_changed) = (0, 0);
    for operation in capture_diff_slices(Algorithm::Myers, &original, &changed) {
        let (tag, removed, added) = operation.as_tag_tuple();
        let edit = Edit {
            original: in_original..in_original + removed.len(),
            changed: in_changed..in_changed + added.len(),
        };
        in_original = edit.original.end;
        in_changed = edit.changed.end;
        if tag != DiffTag::Equal {
            edits.push(edit);
        }
    }
    edits
}

/// Returns the code that stands for a script in a link.
pub fn link_code(script: &str) -> String {
    if let Some(suggestion) = SUGGESTIONS.iter().find(|suggestion| suggestion.script() == script) {
        return suggestion.name.to_owned();
    }
    let lines: Vec<_> = script.split('\n').collect();
    let edits: Vec<_> = edits(script)
        .into_iter()
        .map(|edit| (edit.original.start, edit.original.len(), &lines[edit.changed]))
        .collect();
    let json = serde_json::to_string(&edits).expect("numbers and strings are JSON");
    format!("{PREFIX}{}", BASE64_URL_SAFE_NO_PAD.encode(json))
}

/// Returns the script that the code of a link stands for.
pub fn script_of_link(code: &str) -> Result<String, LinkError> {
    let Some(encoded) = code.strip_prefix(PREFIX) else {
        let suggestion = SUGGESTIONS.iter().find(|suggestion| suggestion.name == code);
        let error =
            if code.contains('.') { LinkError::UnknownFormat } else { LinkError::UnknownName };
        return suggestion.map(|suggestion| suggestion.script()).ok_or(error);
    };
    // JSON can take six bytes for one, and base64 a third more.
    if encoded.len() > 8 * MAX_SCRIPT_BYTES {
        return Err(LinkError::TooLong);
    }
    let json = BASE64_URL_SAFE_NO_PAD.decode(encoded).map_err(|_| LinkError::Damaged)?;
    let edits: Vec<(usize, usize, Vec<String>)> =
        serde_json::from_slice(&json).map_err(|_| LinkError::Damaged)?;

    // Copy Figure 2 between the edits. Edits that overlap or lie outside it give no valid range.
    let original: Vec<_> = FIGURE_2.split('\n').collect();
    let mut lines = Vec::new();
    let mut next = 0;
    for (start, removed, added) in &edits {
        lines.extend(original.get(next..*start).ok_or(LinkError::Damaged)?);
        lines.extend(added.iter().map(String::as_str));
        next = start.saturating_add(*removed);
    }
    lines.extend(original.get(next..).ok_or(LinkError::Damaged)?);
    Ok(lines.join("\n"))
}
