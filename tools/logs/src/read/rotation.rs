//! Finds the numbered files into which the log of one production server, such as etcd, was rotated:
//! `a.log.1` and `a.log`.

use super::Records;
use super::time::SECOND_US;
use crate::log::SourceFile;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// Returns the files of each log, oldest first, or `None` if no file continues another.
pub(super) fn join(files: &[SourceFile], records: &Records) -> Option<Vec<Vec<usize>>> {
    if files.len() < 2 {
        return None;
    }

    // Note the first and the last time of each file. Files whose times overlap belong to two
    // servers, whatever their names suggest.
    let mut spans = BTreeMap::new();
    for (position, context) in (0..).zip(&records.contexts) {
        if let Some(time) = context.time
            && context.format.is_production()
        {
            spans.entry(records.file_of(position)).or_insert([time.us; 2])[1] = time.us;
        }
    }
    let names: Vec<_> = files.iter().map(|file| split(&file.name)).collect();
    // A file continues another if its number is one lower, and it begins at most a second before
    // the other ends.
    let is_next = |older: &usize, newer: &usize| {
        let ((stem, Reverse(number)), (next_stem, Reverse(next))) = (names[*older], names[*newer]);
        let times = spans.get(older).zip(spans.get(newer));
        (stem, number.checked_sub(1)) == (next_stem, Some(next))
            && times.is_none_or(|(older, newer)| older[1] <= newer[0].saturating_add(SECOND_US))
    };
    let mut order: Vec<_> = (0..files.len()).collect();
    order.sort_by_key(|file| names[*file]);
    let logs: Vec<_> = order.chunk_by(is_next).map(Vec::from).collect();
    (!spans.is_empty() && logs.len() < files.len()).then_some(logs)
}

/// Splits `etcd.log.2.gz` into `etcd.log` and 2. The current file has number 0.
fn split(name: &str) -> (&str, Reverse<u32>) {
    let name = name.trim_end_matches(".gz");
    let numbered = name.rsplit_once('.').and_then(|(stem, end)| Some((stem, end.parse().ok()?)));
    numbered.map_or((name, Reverse(0)), |(stem, number)| (stem, Reverse(number)))
}
