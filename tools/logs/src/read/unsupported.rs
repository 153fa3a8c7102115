//! Tells the log of a program that no format covers from a student's free text.
//!
//! The free-text parser finds leaders and terms in any text. In another product's log they belong
//! to different groups, or to another protocol, so such a log is rejected as a whole.

use super::envelope::Envelope;
use super::line::Line;
use super::names;
use super::output::Output;
use super::time::Clock;
use crate::context::Format;
use crate::event::EventKind;
use crate::log::{FORMATS, Fault};
use regex::bytes::{RegexSet, RegexSetBuilder};
use std::sync::LazyLock;

/// The number of timed lines at the start of a stream that are searched for a product's signature.
const SAMPLE_LINES: usize = 200;

/// Products, each with a pattern for its log prefix or its source files.
const PRODUCTS: &[(&str, &str)] = &[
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
    ("NuRaft", r"\[handle_\w+\.cxx:\d+"),
    ("OpenRaft", r" openraft::"),
    ("ArangoDB", r"\[[0-9a-f]{5}\] \{\w+\} "),
    ("Tarantool", r"\] main\S* .*[IWE]> "),
    ("TDengine", r" vgId:\d+, "),
    ("NebulaGraph", r"Space: \d+, Part: \d+\]"),
    ("Open vSwitch", r"Z\|\d+\|\w+\|[A-Z]+\|"),
];

static SIGNATURES: LazyLock<RegexSet> = LazyLock::new(|| {
    let patterns = PRODUCTS.iter().map(|(_, pattern)| pattern);
    RegexSetBuilder::new(patterns).unicode(false).build().expect("the regexes are valid")
});

/// Counts that show what kind of program printed a stream.
#[derive(Clone, Debug, Default)]
pub(super) struct Survey {
    /// Whether some line is a test harness's, or has a supported format other than free text.
    pub has_format: bool,
    /// The supported product whose logger printed a line, with or without an event.
    pub logger: Option<Format>,
    first_line: Option<u32>,
    lines: usize,
    /// The lines with a date, and those of an HTTP access log. They suggest a service, since a
    /// student's debug statement often has no date.
    dated: usize,
    /// The timed lines that were searched, and those of them with a product's signature.
    sampled: usize,
    signed: usize,
    product: Option<&'static str>,
    /// Whether a line of free text clearly tells an action of a Raft server.
    has_action: bool,
}

impl Survey {
    /// Counts one line. Counting ends once the stream has shown a supported format.
    pub(super) fn add(
        &mut self,
        number: u32,
        line: &Line,
        envelope: Envelope,
        format: Option<Format>,
        out: &Output,
    ) {
        self.logger = self.logger.or(out.product);
        self.has_format |= format.is_some_and(|format| format != Format::Prose);
        if self.has_format {
            return;
        }
        self.first_line.get_or_insert(number);
        self.lines += 1;
        // A long timestamp at the start of a line is taken for a collector's.
        let time = line.time.or(envelope.time);
        let is_dated =
            time.is_some_and(|time| time.clock >= Clock::Year) || line.text.contains(" HTTP/1.");
        self.dated += usize::from(is_dated && out.product.is_none() && !out.has_fault());
        self.has_action = self.has_action || is_clear_action(line, out);

        // Searching for signatures is slow, so only the first lines are sampled.
        let is_structured = time.is_some() || line.json.is_some();
        if self.sampled < SAMPLE_LINES && out.product.is_none() && is_structured {
            self.sampled += 1;
            if let Some(product) = SIGNATURES.matches(line.text.as_bytes()).iter().next() {
                self.signed += 1;
                self.product.get_or_insert(PRODUCTS[product].0);
            }
        }
    }

    /// Whether the stream is the debug output of a Raft.
    pub(super) fn is_free_text(&self) -> bool {
        self.has_action && !self.has_format && self.known_product().is_none()
    }

    /// Returns the product that was recognised, if at least half of the sampled lines have a
    /// signature.
    pub(super) fn known_product(&self) -> Option<&'static str> {
        self.product.filter(|_| 2 * self.signed >= self.sampled)
    }

    /// Returns the stream's first line and an explanation, if its format is not supported.
    /// `is_free_text` says that any stream of the log is a Raft's debug output, because a
    /// follower's own file may have no clear line.
    pub(super) fn verdict(&self, is_free_text: bool) -> Option<Fault> {
        if self.has_format {
            return None;
        }
        let line = self.first_line?;
        let is_service = !is_free_text && 2 * self.dated > self.lines;
        let verdict = match self.known_product() {
            Some(product) => format!("Format not supported: this looks like the log of {product}"),
            None if is_service => "The format of these lines was not recognised".to_owned(),
            None => return None,
        };
        Some(Fault { line, why: format!("{verdict}. {FORMATS}") })
    }
}

/// Whether the line's events rest on more than a number near a word such as `leader`.
fn is_clear_action(line: &Line, out: &Output) -> bool {
    // Most students print with Go's `log` package, whose lines begin with a date like `2025/02/03`.
    let is_go = line.text.as_bytes().get(4) == Some(&b'/');
    let names_server = || {
        let words = line.message.split(|character: char| !character.is_alphanumeric());
        let words = words.filter(|word| !word.is_empty());
        let is_name =
            |word: &str| word.starts_with(char::is_alphabetic) && names::number(word).is_some();
        let mut pairs = words.clone().zip(words.skip(1));
        pairs.any(|(first, second)| is_name(first) || is_name(&format!("{first}{second}")))
    };
    out.events.iter().any(|(kind, _)| match kind {
        EventKind::Note => false,
        EventKind::Timeout { term: 1.. } => true,
        _ => is_go || !out.is_guess || kind.term() > 0 && out.speaker.is_some() && names_server(),
    })
}
