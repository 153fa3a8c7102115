//! Finds whole links without regard to a text's structure, to catch those that a reader has missed.

use super::{Found, Reading, name_lines, prose};
use crate::archive::unpack_within;
use crate::work::Link;
use crate::{TextFile, mime};
use std::collections::BTreeSet;

/// The most layers of base64 around a link.
const DEPTH_MAX: usize = 6;

/// The shortest line that may begin a block of base64.
const LINE_MIN: usize = 32;

/// The most that an attached ZIP file may grow by when it is unpacked.
const GROWTH_MAX: usize = 8;

/// Returns the whole links in a text, and in its blocks of base64.
pub(super) fn whole_links(text: &str) -> Vec<Found> {
    search(text, &prose::read(text).found, 0)
}

/// Adds a submission for each whole link of the text that the reading lacks. `plain` has the links
/// that the text shows as prose.
pub(super) fn complete(reading: &mut Reading, text: &str, plain: &[Found]) {
    let mut known: BTreeSet<Link> =
        reading.found.iter().flat_map(|(_, found)| &found.link).cloned().collect();
    let mut lines = Vec::new();
    for found in search(text, plain, 0) {
        // In undecoded text, a link may seem to end before its solution.
        if let Ok(link) = &found.link
            && !link.is_start_of_any(&known)
        {
            known.insert(link.clone());
            lines.push(found.line);
            reading.add_submission(vec![found]);
        }
    }
    if !lines.is_empty() {
        reading.remarks.push(format!(
            "each link at {} has its own row, since it is unclear who sent it.",
            name_lines(&lines)
        ));
    }
}

/// Returns the files in an attachment, which may be a ZIP file.
pub(super) fn unpack_attachment(name: &str, bytes: &[u8]) -> Vec<TextFile> {
    unpack_within(name, bytes, bytes.len() * GROWTH_MAX)
}

fn search(text: &str, plain: &[Found], depth: usize) -> Vec<Found> {
    let mut found: Vec<Found> = plain.iter().filter(|found| found.is_whole).cloned().collect();
    if depth == DEPTH_MAX {
        return found;
    }
    for (line, bytes) in base64_blocks(text) {
        // Only the outermost ZIP files are unpacked, so that their growth cannot multiply.
        let files =
            if depth == 0 { unpack_attachment("", &bytes) } else { unpack_within("", &bytes, 0) };
        for text in files.iter().flat_map(|file| &file.text) {
            let inner = search(text, &prose::read(text).found, depth + 1);
            found.extend(inner.into_iter().map(|found| Found { line, ..found }));
        }
    }
    found.sort_by_key(|found| found.line);
    found
}

/// Decodes each run of lines that looks like base64, and returns it with its first line's number.
fn base64_blocks(text: &str) -> impl Iterator<Item = (usize, Vec<u8>)> {
    let mut lines = (1..).zip(text.lines().map(|line| prose::unquoted(line).as_bytes()));
    std::iter::from_fn(move || {
        let (number, first) =
            lines.find(|(_, line)| line.len() >= LINE_MIN && mime::is_base64(line))?;
        let mut letters = Vec::new();
        // All lines but the last are equally long. Other text may follow that without a break.
        for line in std::iter::once(first).chain(lines.by_ref().map(|(_, line)| line)) {
            let prefix = mime::base64_prefix(line);
            letters.extend(prefix);
            if prefix.len() < first.len() {
                break;
            }
        }
        Some((number, mime::decode_base64(&letters)))
    })
}
