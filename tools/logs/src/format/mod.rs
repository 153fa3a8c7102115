//! Parsers for the supported line formats, one in each submodule.
//!
//! The format is detected for each line separately, so a log may mix formats. Formats keep no
//! state, because lines may be missing or come in any order. Whatever needs a second line is left
//! to `assemble`.

mod etcd_trace;
#[cfg(test)]
mod etcd_trace_tests;
mod harness;
mod kind;
mod own;
mod pattern;
pub(crate) mod production;
mod prose;
#[cfg(test)]
pub(crate) mod tests;
mod trace;

pub use kind::KINDS;
pub(crate) use own::{Words, unknown_word};
pub use pattern::{Pattern, PatternError};
pub(crate) use prose::{is_topic, path_length, wording};

use crate::context::Format;
use crate::read::line::Line;
use crate::read::output::Output;
use own::{Fit, OwnLine};

/// User-defined keywords and patterns for a log's own wording.
#[derive(Clone, Debug, Default)]
pub(crate) struct Mappings {
    pub words: Words,
    pub patterns: Vec<Pattern>,
}

/// Tries each format in turn until one yields an event, and returns that format. A format writes to
/// `out` as it reads, so an attempt that fails is undone before the next.
pub(crate) fn parse(line: &Line, mappings: &Mappings, out: &mut Output) -> Option<Format> {
    // The user's patterns come first, so that they can override any built-in format.
    for pattern in &mappings.patterns {
        pattern.parse_line(line, out);
        if keep_if_event(out) {
            return Some(Format::Pattern);
        }
    }
    if out.has_fault() {
        return None;
    }
    harness::parse(line, out);
    if keep_if_event(out) {
        return Some(Format::Own);
    }
    // `{Node 1} …` is not JSON.
    if line.text.strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(['"', '}'])) {
        return json(line, out).filter(|_| keep_if_event(out));
    }

    // A line that is certainly in Raftbank's own format needs no other attempt.
    let own = OwnLine::find(line, &mappings.words);
    if let Some(own) = own.as_ref().filter(|own| own.fit == Fit::Certain) {
        if own.read(out) {
            return keep_if_event(out).then_some(Format::Own);
        }
        out.discard();
    }
    // A production server's line is never parsed as free text, even if it yields no event.
    if let Some(format) = production::parse(line, out) {
        return keep_if_event(out).then_some(format);
    }
    out.discard();

    // Free text comes before a line that is only possibly in Raftbank's format.
    let is_understood = prose::parse(line, out);
    if !is_understood && let Some(own) = own {
        out.discard();
        if own.read(out) {
            return keep_if_event(out).then_some(Format::Own);
        }
        out.discard();
        if out.has_fault() {
            return None;
        }
        // Neither format understood the line. Restore the notes of the free text, which were
        // discarded to make room for the other attempt.
        prose::parse(line, out);
    }
    keep_if_event(out).then_some(Format::Prose)
}

/// Returns whether the last attempt yielded an event, and undoes the attempt if it did not.
fn keep_if_event(out: &mut Output) -> bool {
    if !out.has_events() {
        out.discard();
    }
    out.has_events()
}

/// Parses a line that begins like a JSON object. Its fields tell the formats apart.
fn json(line: &Line, out: &mut Output) -> Option<Format> {
    let Some(fields) = &line.json else {
        if line.text.contains("\"at_us\"") || line.text.contains("\"nid\"") {
            match serde_json::from_str::<serde::de::IgnoredAny>(line.text) {
                Err(error) if error.is_eof() => out.fault("the line is cut off".to_owned()),
                Err(error) => out.fault(format!("this is not valid JSON: {error}")),
                Ok(_) => {}
            }
            return None;
        }
        return production::parse(line, out);
    };
    // `at_us` marks Raftbank's own trace, and `nid`, the node's ID, etcd's.
    if fields.get("at_us").is_some() {
        trace::parse(line, out);
        return Some(Format::Trace);
    }
    if fields.get("nid").or_else(|| fields.get("event")).is_some() && line.text.contains("\"nid\"")
    {
        etcd_trace::parse(line, out);
        return Some(Format::EtcdTrace);
    }
    production::parse(line, out).or_else(|| {
        out.discard();
        prose::parse(line, out);
        Some(Format::Prose)
    })
}
