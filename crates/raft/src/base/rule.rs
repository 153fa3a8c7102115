//! Protocol rules that can be switched off individually.
//!
//! Switching a safety rule off shows what it protects: the cluster then violates an invariant.
//! Pre-vote and CheckQuorum are extensions, and Raft is safe without them. Some rules belong to the
//! bank that Raftbank builds on this crate. Of those, only `Signatures` affects the core, and it is
//! the only rule that is off by default.
//!
//! Each rule is switched off in one place, so that the rest of the code reads as the correct
//! algorithm. The exception is `Signatures`, which the bank's servers, its storage and the
//! simulation each consult.

use super::{Change, Identity, Revision};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// A protocol rule that can be switched on or off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rule {
    /// A server votes only for a candidate whose log is at least as up to date as its own.
    ElectionRestriction,
    /// A leader commits only entries of its own term by counting replicas.
    CommitCurrentTerm,
    /// A follower accepts entries only if the preceding entry matches the leader's.
    AppendConsistency,
    /// A vote is persisted before it is sent. The caller's storage implements this rule.
    #[doc(hidden)]
    PersistentVote,
    /// Entries are persisted before they are acknowledged. The caller's storage implements this
    /// rule.
    #[doc(hidden)]
    PersistentLog,
    /// A leader or candidate that sees a higher term becomes a follower.
    StepDown,
    /// A candidate starts a new term.
    TermIncrease,
    /// A leader confirms its leadership with a quorum before it answers a read.
    ReadConfirmation,
    /// A retried request takes effect only once.
    #[doc(hidden)]
    ExactlyOnce,
    /// A rejected request is recorded in the log before it is answered.
    #[doc(hidden)]
    ReceiptsInLog,
    /// Followers verify each block's proof of work, parent hash and results.
    #[doc(hidden)]
    Verification,
    /// A change of voters passes through a joint membership, which needs both majorities.
    JointConsensus,
    /// A server checks that it could win before it starts a new term.
    PreVote,
    /// A leader steps down when no majority answers it, and a server that has recently heard from a
    /// leader rejects vote requests.
    CheckQuorum,
    /// A new leader first commits a block of its own term, even an empty one.
    #[doc(hidden)]
    OpeningBlock,
    /// Payments, votes, blocks and replies are signed, and every commit needs a certificate.
    #[doc(hidden)]
    Signatures,
}

impl Rule {
    /// All rules, in the order of the enum.
    pub const ALL: [Self; 16] = [
        Self::ElectionRestriction,
        Self::CommitCurrentTerm,
        Self::AppendConsistency,
        Self::PersistentVote,
        Self::PersistentLog,
        Self::StepDown,
        Self::TermIncrease,
        Self::ReadConfirmation,
        Self::ExactlyOnce,
        Self::ReceiptsInLog,
        Self::Verification,
        Self::JointConsensus,
        Self::PreVote,
        Self::CheckQuorum,
        Self::OpeningBlock,
        Self::Signatures,
    ];

    /// The extensions that change Raft's elections. Without them, elections are those of the
    /// paper's Figure 2, and Raft is as safe as with them.
    pub const EXTENSIONS: [Self; 2] = [Self::PreVote, Self::CheckQuorum];

    /// Whether the rule is on unless it is switched off.
    pub const fn is_on_by_default(self) -> bool {
        !matches!(self, Self::Signatures)
    }

    /// Returns the name used in run files, in scenarios and on the command line.
    pub fn name(self) -> &'static str {
        self.text()[0]
    }

    /// Returns the rule as one sentence.
    pub fn meaning(self) -> &'static str {
        self.text()[1]
    }

    /// Returns the publication and section that state the rule.
    pub fn source(self) -> &'static str {
        self.text()[2]
    }

    /// Returns the name, the meaning and the source.
    fn text(self) -> [&'static str; 3] {
        match self {
            Self::ElectionRestriction => [
                "election-restriction",
                "Votes go only to servers whose log is at least as up to date as the voter's.",
                "Raft paper, §5.4.1",
            ],
            Self::CommitCurrentTerm => [
                "commit-current-term",
                "Only entries of the leader's own term are committed by counting servers.",
                "Raft paper, §5.4.2 and figure 8",
            ],
            Self::AppendConsistency => [
                "append-consistency",
                "Entries are accepted only where the entry before them is the leader's.",
                "Raft paper, §5.3",
            ],
            Self::PersistentVote => [
                "persistent-vote",
                "A vote is on the disk before it is given.",
                "Raft paper, figure 2",
            ],
            Self::PersistentLog => [
                "persistent-log",
                "Entries are on the disk before they are acknowledged.",
                "Raft paper, figure 2",
            ],
            Self::StepDown => [
                "step-down",
                "A leader or candidate that sees a higher term becomes a follower.",
                "Raft paper, §5.1",
            ],
            Self::TermIncrease => {
                ["term-increase", "A candidate starts a new term.", "Raft paper, §5.2"]
            }
            Self::ReadConfirmation => [
                "read-confirmation",
                "A leader asks a majority whether it still leads before it answers a read.",
                "Raft dissertation, §6.4",
            ],
            Self::ExactlyOnce => [
                "exactly-once",
                "A request that took effect once has no effect again.",
                "Raft dissertation, §6.3",
            ],
            Self::ReceiptsInLog => [
                "receipts-in-log",
                "A rejected request is recorded in the log before it is answered.",
                "The bank's own rule",
            ],
            Self::Verification => [
                "verification",
                "Followers check the work, the links and the outcomes of every block.",
                "Bitcoin paper, §5",
            ],
            Self::JointConsensus => [
                "joint-consensus",
                "A change of the voters passes through a time in which both majorities are needed.",
                "Raft paper, §6",
            ],
            Self::PreVote => [
                "pre-vote",
                "A server asks whether it could win before it starts a new term.",
                "Raft dissertation, §9.6",
            ],
            Self::CheckQuorum => [
                "check-quorum",
                "A leader that a majority no longer answers steps down, and a server that hears \
                 its leader votes for nobody else.",
                "Raft paper, §6; dissertation, §6.2 and §4.2.3",
            ],
            Self::OpeningBlock => [
                "opening-block",
                "A new leader first commits a block of its own term, if only an empty one.",
                "Raft paper, §8",
            ],
            Self::Signatures => [
                "signatures",
                "Payments, votes, blocks and answers are signed, and nothing is committed without \
                 proof.",
                "CFT-Forensics, AFT 2024",
            ],
        }
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// Parses a rule's name.
impl FromStr for Rule {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let named = Self::ALL.into_iter().find(|rule| rule.name() == text);
        named.ok_or_else(|| {
            let names = Self::ALL.map(Self::name).join(", ");
            format!("'{text}' is no rule: write one of {names}")
        })
    }
}

/// The set of rules that are on.
///
/// Serializes as the list of rules that differ from their default, which is normally empty.
///
/// ```
/// use raftbank_raft::{Rule, Rules};
///
/// let without_extensions = Rules::ALL_ON.without_extensions();
/// assert!(without_extensions.is_on(Rule::ElectionRestriction));
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>", into = "Vec<String>")]
pub struct Rules {
    /// One bit for each rule, set if the rule differs from its default.
    switched: u16,
    /// The version of the simulation's behaviour that a run uses, so that an old run replays
    /// exactly. It is carried here because the rules reach every part of the simulation. A run's
    /// settings serialize it, and the identity, as separate fields.
    #[doc(hidden)]
    pub revision: Revision,
    /// The random number that gives this bank other signing keys than any bank with the same seed.
    #[doc(hidden)]
    pub identity: Option<Identity>,
}

impl Rules {
    /// The default rules.
    pub const ALL_ON: Self = Self { switched: 0, revision: Revision::CURRENT, identity: None };

    /// Whether the engine revision of these rules includes `change`.
    #[doc(hidden)]
    pub fn has(self, change: Change) -> bool {
        self.revision >= change.since()
    }

    /// Whether these are the rules of an old run, from before `change`. It is false in a new one.
    #[doc(hidden)]
    pub fn predates(self, change: Change) -> bool {
        !self.has(change)
    }

    /// Returns these rules with `rule` off.
    pub const fn without(self, rule: Rule) -> Self {
        self.set(rule, false)
    }

    /// Returns these rules with `rule` on.
    pub const fn with(self, rule: Rule) -> Self {
        self.set(rule, true)
    }

    /// Returns these rules with [`Rule::EXTENSIONS`] off.
    pub fn without_extensions(self) -> Self {
        Rule::EXTENSIONS.into_iter().fold(self, Self::without)
    }

    /// Whether no rule is off apart from [`Rule::EXTENSIONS`], which no invariant depends on.
    #[doc(hidden)]
    pub fn are_safe(self) -> bool {
        self.off().all(|rule| Rule::EXTENSIONS.contains(&rule))
    }

    /// Whether this is Raft as in the paper: [`Rule::EXTENSIONS`] are off, and no other rule is.
    pub fn are_as_in_paper(self) -> bool {
        self.off().eq(Rule::EXTENSIONS)
    }

    const fn set(self, rule: Rule, on: bool) -> Self {
        let bit = 1 << rule as u16;
        let switched = if on == rule.is_on_by_default() { 0 } else { bit };
        Self { switched: self.switched & !bit | switched, ..self }
    }

    pub const fn is_on(self, rule: Rule) -> bool {
        (self.switched & (1 << rule as u16) == 0) == rule.is_on_by_default()
    }

    /// Whether every rule has its default setting.
    pub const fn are_usual(&self) -> bool {
        self.switched == 0
    }

    /// Whether every rule that is on by default is on.
    pub fn all_on(&self) -> bool {
        self.off().next().is_none()
    }

    /// Iterates over the rules that were switched off, in the order of [`Rule::ALL`].
    pub fn off(self) -> impl Iterator<Item = Rule> {
        self.switched().filter(|rule| rule.is_on_by_default())
    }

    /// Iterates over the rules that are on although they are off by default.
    #[doc(hidden)]
    pub fn added(self) -> impl Iterator<Item = Rule> {
        self.switched().filter(|rule| !rule.is_on_by_default())
    }

    fn switched(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.into_iter().filter(move |rule| self.is_on(*rule) != rule.is_on_by_default())
    }
}

impl From<Rules> for Vec<String> {
    fn from(rules: Rules) -> Self {
        rules.switched().map(|rule| rule.name().to_owned()).collect()
    }
}

impl TryFrom<Vec<String>> for Rules {
    type Error = String;

    fn try_from(names: Vec<String>) -> Result<Self, String> {
        names.iter().try_fold(Self::ALL_ON, |rules, name| {
            let rule: Rule = name.parse()?;
            Ok(rules.set(rule, !rule.is_on_by_default()))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn all_rules_are_listed_in_order_with_unique_names() {
        for (position, rule) in Rule::ALL.into_iter().enumerate() {
            assert_eq!(rule as usize, position, "{rule}");
            assert_eq!(rule.name().parse(), Ok(rule));
        }
        let names: BTreeSet<_> = Rule::ALL.map(Rule::name).into();
        assert_eq!(names.len(), Rule::ALL.len());
    }

    #[test]
    fn switching_one_off_leaves_the_others_on() {
        for rule in Rule::ALL.into_iter().filter(|rule| rule.is_on_by_default()) {
            let rules = Rules::ALL_ON.without(rule);
            assert_eq!(rules.off().collect::<Vec<_>>(), [rule]);
            assert_eq!(rules.with(rule), Rules::ALL_ON);
            let text = serde_json::to_string(&rules).unwrap();
            assert_eq!(text, format!("[\"{rule}\"]"));
            assert_eq!(serde_json::from_str::<Rules>(&text).unwrap(), rules);
        }
        assert!(Rules::default().all_on());
        assert_eq!(serde_json::to_string(&Rules::ALL_ON).unwrap(), "[]");
    }

    #[test]
    fn signatures_off_does_not_count_as_a_rule_off() {
        let signed = Rules::ALL_ON.with(Rule::Signatures);
        assert!(signed.is_on(Rule::Signatures) && !Rules::ALL_ON.is_on(Rule::Signatures));
        assert!(signed.all_on() && Rules::ALL_ON.all_on());
        assert_eq!(signed.added().collect::<Vec<_>>(), [Rule::Signatures]);
        assert_eq!(signed.without(Rule::Signatures), Rules::ALL_ON);
        let text = serde_json::to_string(&signed).unwrap();
        assert_eq!(text, r#"["signatures"]"#);
        assert_eq!(serde_json::from_str::<Rules>(&text).unwrap(), signed);
    }

    #[test]
    fn the_papers_raft_lacks_the_extensions_and_nothing_else() {
        let paper = Rules::ALL_ON.without_extensions();
        assert!(paper.are_as_in_paper() && paper.with(Rule::Signatures).are_as_in_paper());
        for other in [Rules::ALL_ON, paper.with(Rule::PreVote), paper.without(Rule::StepDown)] {
            assert!(!other.are_as_in_paper(), "{other:?}");
        }
    }

    #[test]
    fn an_unknown_rule_is_named() {
        let error = serde_json::from_str::<Rules>(r#"["pre-vote","gravity"]"#).unwrap_err();
        assert!(error.to_string().starts_with("'gravity' is no rule"), "{error}");
    }
}
