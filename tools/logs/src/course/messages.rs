//! Classifies the failure messages of the testers of MIT's Raft course (6.824 and 6.5840).
//!
//! A message counts as a safety failure only if it reports a wrong result. It does not if a correct
//! Raft could cause it by being slow, or by appending a no-op entry.

use super::TesterFindingKind::{self, Liveness, Other, Safety};
use super::excerpt;
use crate::Property;
use regex::bytes::Regex;
use std::sync::LazyLock;

/// Parts of the messages with which the tester gives up on a stuck cluster.
pub(crate) const NO_LEADER: &str = "expected one leader, got none";
pub(crate) const NO_AGREEMENT: &str = "failed to reach agreement";

const COMMIT_RULES: &str = "The tester does not show which rule was broken. Check the log \
    comparison in votes, the check of prevLogTerm, that only entries of the leader's term are \
    committed by counting, and persist() (Raft paper, figure 2).";

const ONE_VOTE: &str = "Check that votedFor is persisted, and cleared only when the term rises, \
    and that a candidate counts only votes of its current term (Raft paper, §5.2).";

const APPLY_ORDER: &str = "Send entries and snapshots to applyCh from one goroutine, and set \
    lastApplied to the snapshot's index after installing one or restarting.";

const START_INDEX: &str = "Check that Start() appends the entry and computes its index under one \
    lock, and that the first entry has index 1.";

const SERVICE: &str = "Check that a retried request is applied once, also after a snapshot, and \
    that a server replies only after it has applied that very request (Raft paper, §8).";

const MAJORITY: &str = "Check that a majority is more than half of all servers, and that a failed \
    RPC does not count towards it.";

const SNAPSHOT: &str = "Check that persist() saves the current snapshot with the state, and that a \
    snapshot keeps the index that Snapshot() was given.";

/// The meaning of one kind of message.
pub(crate) struct Rule {
    pattern: Regex,
    /// A clause in which `{1}` stands for the pattern's first group, and so on.
    template: &'static str,
    pub kind: TesterFindingKind,
    pub property: Option<Property>,
    pub advice: Option<&'static str>,
}

static RULES: LazyLock<Vec<Rule>> = LazyLock::new(|| {
    [raft_safety(), service_safety(), liveness(), requirements()].into_iter().flatten().collect()
});

/// Returns the rule for a message without its timestamp and source location.
pub(crate) fn rule(message: &str) -> Option<&'static Rule> {
    RULES.iter().find(|rule| rule.pattern.is_match(message.as_bytes()))
}

/// Returns the rules of the Raft lab. Since 2026, its messages lack the prefix `apply error`.
/// The first rule that matches applies, so a pattern with more detail comes before a general one.
fn raft_safety() -> Vec<Rule> {
    let new = |pattern, template, advice| Rule::new(Safety, pattern, template).advising(advice);
    let differ = |pattern, template| {
        new(pattern, template, COMMIT_RULES).violating(Property::CommittedAgree)
    };
    vec![
        differ(
            r"(?:apply error: )?commit index=(\d+) server=(\d+) (.*?) != server=(\d+) (.*)",
            "at index {1}, server {2} applied {3}, but server {4} had applied {5}",
        ),
        differ(
            r"(?:apply error: commit index ?=|committed values do not match: index) ?(\d+)",
            "different commands were applied at index {1}",
        ),
        differ(
            r"committed values at index (\d+) do not match",
            "different commands were applied at index {1}",
        ),
        new(r"term (\d+) has (\d+) \(>1\) leaders", "{2} servers led term {1}", ONE_VOTE)
            .violating(Property::OneLeader),
        new(
            r"(?:apply error: )?server (\d+) apply out of order, expected index (\d+), got (-?\d+)",
            "server {1} applied index {3} when index {2} was next",
            APPLY_ORDER,
        ),
        new(
            r"(?:apply error: )?server (\d+) apply out of order (\d+)",
            "server {1} applied index {2} without the entry before it",
            APPLY_ORDER,
        ),
        new(r"apply error: .*out of order", "a server applied entries out of order", APPLY_ORDER),
        new(
            r"(?:apply error: )?server (\d+) snapshot doesn't match",
            "server {1} applied a snapshot under the wrong index",
            SNAPSHOT,
        ),
        new(
            r"\d+ committed but no majority",
            "an entry was applied while no majority was connected",
            MAJORITY,
        ),
        new(
            r"index decreased from (\d+) to (\d+)",
            "index {1} was committed, but after a restart a new command got index {2}",
            SNAPSHOT,
        ),
        new("didn't find a value", "a committed command is no longer in the log", COMMIT_RULES),
        new(
            r"wrong value (.*) committed for index (\d+)",
            "index {2} holds {1}, which is not the command that Start() put there",
            START_INDEX,
        ),
        new(
            r"cmd (\S+) missing in",
            "command {1} was not applied at the index that Start() returned",
            START_INDEX,
        ),
    ]
}

fn service_safety() -> Vec<Rule> {
    let rules = [
        ("history is not linearizable", "the clients' history is not linearizable"),
        (
            r"get wrong value|Get\(.*\): expected:|\d+: wrong expecting|(?-i)Wrong (?:value|version) ",
            "a Get returned the wrong result",
        ),
        (r"\S+ missing element .* in Append result", "an acknowledged Append was lost"),
        ("duplicate element .* in Append result", "an Append took effect twice"),
        ("wrong order for element .* in Append result", "Appends took effect out of order"),
        (
            r"(?:Get|Put|Dec's|Submit \d+) in minority completed",
            "a request completed in a partition without a majority",
        ),
        (
            r"\w+: Wrong number of puts|\d+ appends in val != puts|\d+: (?:skipped puts \d+|\d+ puts) on server",
            "the Puts that took effect do not match the replies",
        ),
    ];
    rules.map(|(pattern, template)| Rule::new(Safety, pattern, template).advising(SERVICE)).into()
}

fn liveness() -> Vec<Rule> {
    let rules = [
        (NO_LEADER, "no connected server was leader in time"),
        (&format!(".*{NO_AGREEMENT}"), "a command was not applied by enough servers in time"),
        (
            r"only (\d+) decided for index (\d+); wanted (\d+)",
            "{1} of {3} servers applied index {2} in time",
        ),
        ("servers disagree on term", "the connected servers did not settle on one term"),
        ("term changed too often", "the term kept changing"),
        (r"leader2? rejected Start\(\)", "the server that had just been leader refused a command"),
        (r"test took longer than (\d+) seconds", "it took longer than {1} s"),
        (
            r"(?:Get|Put|Join|Leave|Submit)[\w ]* (?:did not|didn't) (?:complete|finish|return)",
            "a request got no reply in time",
        ),
    ];
    rules.map(|(pattern, template)| Rule::new(Liveness, pattern, template)).into()
}

fn requirements() -> Vec<Rule> {
    let new = |pattern, template| Rule::new(Other, pattern, template);
    vec![
        // A deposed leader may make this claim without any harm to safety.
        new(
            r"expected no leader.* (\d+) claims to be leader",
            "server {1} claimed to lead while it could reach no majority",
        )
        .advising(MAJORITY),
        new(
            r"got index -?\d+ but expected|expected index \d+, got|unexpected index",
            "a command got an unexpected index",
        )
        .advising(START_INDEX),
        new(r"some have committed before Start\(\)", "an entry was applied that no client sent"),
        new(
            r"(?:apply error: )?(?:nil snapshot|snapshot decode(?:\(\))? error)",
            "a snapshot was missing or could not be decoded",
        )
        .advising(SNAPSHOT),
        new("too many (?:or few )?RPC", "the RPCs were outside the course's limits"),
        new("log size too large|logs were not trimmed", "the persisted log grew too large"),
    ]
}

impl Rule {
    fn new(kind: TesterFindingKind, pattern: &str, template: &'static str) -> Self {
        let pattern = Regex::new(&format!("(?i-u)^(?:{pattern})")).expect("the regex is valid");
        Self { pattern, template, kind, property: None, advice: None }
    }

    fn advising(self, advice: &'static str) -> Self {
        Self { advice: Some(advice), ..self }
    }

    fn violating(self, property: Property) -> Self {
        Self { property: Some(property), ..self }
    }

    /// Fills in the template from a message that matches the rule.
    pub(crate) fn describe(&self, message: &str) -> String {
        let groups = self.pattern.captures(message.as_bytes());
        let group = |part: &str| {
            let group = groups.as_ref()?.get(part.parse().ok()?)?;
            Some(excerpt(&String::from_utf8_lossy(group.as_bytes())))
        };
        let parts = self.template.split(['{', '}']);
        parts.map(|part| group(part).unwrap_or_else(|| part.to_owned())).collect()
    }
}
