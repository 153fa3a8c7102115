//! Stores [`Rules`] as three fields of a run's settings: `rules`, `revision` and `identity`.
//!
//! [`Config`](super::Config) uses this module through `#[serde(with)]`. A run that names no
//! revision gets [`Revision::UNSTATED`].
//!
//! `rules` says which rules of Raft and of the bank are switched on or off. `revision` is the
//! version of the engine's behaviour with which the run replays. `identity` is a random number from
//! which the bank's keys are derived.

use raftbank_bank::base::{Identity, Revision, Rules};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

#[derive(Serialize, Deserialize)]
struct RuleFields {
    #[serde(default, skip_serializing_if = "Rules::are_usual")]
    rules: Rules,
    revision: Option<Revision>,
    #[serde(skip_serializing_if = "Option::is_none")]
    identity: Option<Identity>,
}

pub(super) fn serialize<S: Serializer>(rules: &Rules, serializer: S) -> Result<S::Ok, S::Error> {
    RuleFields { rules: *rules, revision: Some(rules.revision), identity: rules.identity }
        .serialize(serializer)
}

pub(super) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Rules, D::Error> {
    let RuleFields { mut rules, revision, identity } = RuleFields::deserialize(deserializer)?;
    rules.revision = revision.unwrap_or(Revision::UNSTATED);
    rules.identity = identity;
    Ok(rules)
}
