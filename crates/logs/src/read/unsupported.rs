//! Tells the log of a program that no format covers from a student's free text.
//!
//! The free-text parser finds leaders and terms in any text. In another product's log they belong
//! to different groups, or to another protocol, so such a log is rejected as a whole.

use super::line::Line;
use super::output::Output;
use super::time::Clock;
use crate::context::Format;
use crate::event::EventKind;
use crate::log::{Fault, UNSUPPORTED};
use regex::bytes::{RegexSet, RegexSetBuilder};
use std::sync::LazyLock;

/// The number of timed lines at the start of a stream that are searched for a product's signature.
const SAMPLE_LINES: usize = 200;

/// Products, each with a pattern for its log prefix or its source files.
const PRODUCTS: [(&str, &str); 20] = [
    ("RabbitMQ or another Erlang program", r"\] <\d+\.\d+\.\d+> "),
    ("ZooKeeper", r"\[myid[:=]|QuorumPeer|FastLeaderElection|apache\.zookeeper"),
    ("NATS", r"^\[\d+\] [\d/]+ [\d:.]+ \[(INF|WRN|DBG|ERR|TRC|FTL)\] |RAFT \[\w+ - "),
    ("MongoDB", r#"^\{"t": ?\{"\$date"| [IWEF] +(REPL|REPL_HB|ELECTION|NETWORK) +\["#),
    ("nginx", r"\] \d+#\d+: "),
    ("Redis", r"^\d+:[MSCX] \d+ \w+ "),
    ("PostgreSQL", r" (LOG|FATAL|DETAIL|STATEMENT):  "),
    ("MySQL", r"\[MY-\d+\]|\] WSREP: "),
    ("Elasticsearch", r"\]\[o\.[eo]\.|org\.(elasticsearch|opensearch)\."),
    ("Redpanda or ScyllaDB", r"\[shard +\d+(: ?\w+)?\] \w+ - "),
    ("Kudu or YugabyteDB", r"\] T [0-9a-f]+ P [0-9a-f]+"),
    ("Ceph", r" mon\.[\w.-]+@-?\d+\("),
    ("ClickHouse", r"\} <(Trace|Debug|Information|Warning|Error)> "),
    ("Apache Ratis", r"@group-[0-9A-F]+|apache\.ratis"),
    ("SOFAJRaft", r"sofa\.jraft|Node <[\w.-]+/[\w.:-]+>"),
    ("braft", r"\] node [\w-]+:[\d.]+:\d+:\d+"),
    ("Atomix", r"io\.atomix\.|RaftServer\{[\w-]+-partition-"),
    ("Hazelcast", r"com\.hazelcast\.|CPGroupId\{"),
    ("Dragonboat", r"\[\d{5}:\d{5}\]"),
    ("Open vSwitch", r"Z\|\d+\|\w+\|[A-Z]+\|"),
];

static SIGNATURES: LazyLock<RegexSet> = LazyLock::new(|| {
    let patterns = PRODUCTS.map(|(_, pattern)| pattern);
    RegexSetBuilder::new(patterns).unicode(false).build().expect("the regexes are valid")
});

/// Counts of a stream's lines that show what kind of program printed them.
#[derive(Clone, Debug, Default)]
pub(super) struct Survey {
    /// Whether a line has a supported format other than free text.
    has_format: bool,
    first_line: Option<u32>,
    lines: usize,
    /// The lines with a date, which a service prints and a debug statement often does not.
    dated: usize,
    /// The dated lines that were searched, and those of them with a product's signature.
    sampled: usize,
    signed: usize,
    product: Option<&'static str>,
    /// Whether a line of free text tells an action of a server that it names, or is unambiguous.
    has_action: bool,
}

impl Survey {
    pub fn add(&mut self, number: u32, line: &Line, format: Option<Format>, out: &Output) {
        self.has_format |= format.is_some_and(|it| it != Format::Prose);
        if self.has_format {
            return;
        }
        self.first_line.get_or_insert(number);
        self.lines += 1;
        let is_dated = line.time.is_some_and(|it| it.clock >= Clock::Year);
        self.dated += usize::from(is_dated && out.product.is_none() && !out.has_fault());
        self.has_action |= (out.speaker.is_some() || !out.is_guess)
            && out.events.iter().any(|(kind, _)| *kind != EventKind::Note);
        if self.sampled < SAMPLE_LINES && (line.time.is_some() || line.json.is_some()) {
            self.sampled += 1;
            if let Some(product) = SIGNATURES.matches(line.text.as_bytes()).iter().next() {
                self.signed += 1;
                self.product.get_or_insert(PRODUCTS[product].0);
            }
        }
    }

    /// Returns the stream's first line and an explanation, if its format is not supported.
    pub fn verdict(&self) -> Option<Fault> {
        let line = self.first_line.filter(|_| !self.has_format)?;
        let product = match self.product {
            Some(product) if 2 * self.signed >= self.sampled => product,
            _ if !self.has_action && 2 * self.dated > self.lines => "an unknown program",
            _ => return None,
        };
        let why = format!(
            "{UNSUPPORTED}: this looks like the log of {product}. Raftbank reads etcd, HashiCorp \
             Raft (Consul, Nomad, Vault), raft-rs, KRaft and the debug output of your own Raft. \
             Other lines need a pattern."
        );
        Some(Fault { line, why })
    }
}
