//! The file format of receipts and exported chains.

use super::{Bank, Excerpt, Lineage};
use crate::bank::RequestId;
use crate::base::{Membership, json};
use crate::chain::Block;
use crate::sign::{CommitCertificate, ElectionCertificate};
use raftbank_input as input;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The newest format version, which added the lineage.
const VERSION: u32 = 2;

/// The version of a file without a lineage, and of one that names no version.
const FIRST_VERSION: u32 = 1;

/// The contents of a file for an audit: a receipt or a chain, and the run that it is from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "EvidenceFile", into = "EvidenceFile")]
pub struct Evidence {
    pub excerpt: Excerpt,
    pub lineage: Lineage,
}

impl Evidence {
    /// Parses a receipt or a chain from JSON.
    pub fn parse(text: &str) -> Result<Self, ParseError> {
        let text = input::json(text);
        check_version(input::format_version(&text)?)?;
        Ok(json::parse(&text)?)
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("evidence can be JSON")
    }
}

/// Takes an excerpt for evidence from an unknown run.
impl From<Excerpt> for Evidence {
    fn from(excerpt: Excerpt) -> Self {
        Self { excerpt, lineage: Lineage::default() }
    }
}

impl From<Evidence> for Excerpt {
    fn from(evidence: Evidence) -> Self {
        evidence.excerpt
    }
}

/// The serialized form of [`Evidence`], with a format version.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct EvidenceFile {
    bank: Arc<Bank>,
    version: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    request: Option<RequestId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    members: Option<Membership>,
    elections: Vec<Arc<ElectionCertificate>>,
    blocks: Vec<Block>,
    #[serde(skip_serializing_if = "Option::is_none")]
    commit: Option<Arc<CommitCertificate>>,
    #[serde(default, skip_serializing_if = "Lineage::is_unknown")]
    lineage: Lineage,
}

impl From<Evidence> for EvidenceFile {
    fn from(Evidence { excerpt, lineage }: Evidence) -> Self {
        let Excerpt { bank, request, members, elections, blocks, commit } = excerpt;
        let version = Some(if lineage.is_unknown() { FIRST_VERSION } else { VERSION });
        Self { bank, version, request, members, elections, blocks, commit, lineage }
    }
}

impl TryFrom<EvidenceFile> for Evidence {
    type Error = ParseError;

    fn try_from(file: EvidenceFile) -> Result<Self, ParseError> {
        let EvidenceFile { bank, version, request, members, elections, blocks, commit, lineage } =
            file;
        check_version(version)?;
        Ok(Self { excerpt: Excerpt { bank, request, members, elections, blocks, commit }, lineage })
    }
}

/// The reason that a text is no [`Evidence`].
#[derive(Debug, thiserror::Error)]
pub enum ParseError {
    #[error(
        "it has format version {0}, and this Raftbank reads up to {VERSION}. Open it with a newer \
         Raftbank"
    )]
    Newer(u32),
    #[error("it is neither a receipt nor a chain: {0}")]
    Malformed(#[from] serde_json::Error),
}

fn check_version(version: Option<u32>) -> Result<(), ParseError> {
    match version {
        Some(newer) if newer > VERSION => Err(ParseError::Newer(newer)),
        _ => Ok(()),
    }
}
