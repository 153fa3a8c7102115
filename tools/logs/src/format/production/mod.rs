//! Parsers for the logs of production systems: etcd, HashiCorp's Raft, raft-rs and Kafka's KRaft.
//!
//! Each format lists the messages of its library as [`Rule`]s. One pass over a line finds the rules
//! that may match, so the cost per line does not depend on the number of formats.
//!
//! # Caveats
//!
//! - Students print some of the same sentences. A rule with a common wording therefore also
//!   requires a sign of its library, such as a long hexadecimal ID or a field.
//! - A process may run many Raft groups. A line that may be from such a process and does not name
//!   its group is marked as a guess.

mod etcd;
mod failures;
mod hashicorp;
mod kraft;
mod messages;
mod raft_rs;
mod template;
#[cfg(test)]
pub(super) mod testing;
#[cfg(test)]
mod tests;

pub(crate) use failures::{crash, is_fatal};

use crate::context::Format;
use crate::read::line::Line;
use crate::read::output::Output;
use std::sync::LazyLock;
use template::{Rule, Table};

const RULES: [(Format, &[Rule]); 7] = [
    (Format::Etcd, etcd::LIBRARY),
    (Format::Etcd, etcd::SERVER),
    (Format::HashiCorp, hashicorp::RULES),
    (Format::Etcd, etcd::MEMBERS),
    (Format::HashiCorp, hashicorp::PRODUCTS),
    (Format::RaftRs, raft_rs::RULES),
    (Format::Kraft, kraft::RULES),
];

static TABLE: LazyLock<Table> = LazyLock::new(|| Table::new(&RULES));

/// Parses a production server's line. Returns its format even if the line yields no event.
pub(super) fn parse(line: &Line, out: &mut Output) -> Option<Format> {
    let parsed = TABLE.find_map(line, |format, rule, found| {
        if (rule.parse)(found, out).is_none() {
            out.discard();
            return None;
        }
        // Early versions of raft-rs print etcd's messages after a region tag.
        Some(raft_rs::tagged_region(found.before).map_or(format, |_| Format::RaftRs))
    });
    out.product = parsed
        .or_else(|| etcd::parse_other(line, out))
        .or_else(|| hashicorp::recognize(line))
        .or_else(|| raft_rs::recognize(line))
        .or_else(|| kraft::recognize(line));
    out.product
}

/// Whether one of the formats knows the line's message, with or without an event for it.
pub(crate) fn has_rule(line: &Line) -> bool {
    TABLE.find_map(line, |_, rule, found| (rule.parse)(found, &mut Output::default())).is_some()
}

/// Whether the line looks like those of a server that is known to print this format. Other
/// programs use the same loggers, so this alone identifies no format.
pub(crate) fn has_style(line: &Line, format: Format) -> bool {
    match format {
        Format::Etcd => line.json_field("caller").is_some(),
        Format::HashiCorp => hashicorp::logger(line).is_some(),
        _ => false,
    }
}
