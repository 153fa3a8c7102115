//! Lines of JSON: what `raftbank run --trace` prints, and the state trace of etcd's Raft, which it
//! writes when it is built `with_tla`.

mod etcd;
mod ours;

use super::line::Reading;
use super::names::Names;

/// Reads a line that begins with a brace.
pub(super) fn read(line: &str, names: &mut Names) -> Reading {
    let known = names.len();
    // Each has a field that the other has not, near the line's beginning.
    let reading = if line.contains("\"at_us\"") {
        serde_json::from_str(line).ok().and_then(|line: ours::Line| line.read(names))
    } else if line.contains("\"nid\"") {
        serde_json::from_str(line).ok().and_then(|line: etcd::Line| line.read(names))
    } else {
        return Reading::Nothing;
    };
    reading.unwrap_or_else(|| {
        names.truncate(known);
        match serde_json::from_str::<serde::de::IgnoredAny>(line) {
            Ok(_) => Reading::Nothing,
            Err(error) if error.is_eof() => Reading::Fault("the line is cut off".to_owned()),
            Err(error) => Reading::Fault(format!("this is no JSON: {error}")),
        }
    })
}
