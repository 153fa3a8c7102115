//! The tools that Learn offers beside its lessons, and that the palette finds too.

use super::rank;
use crate::model::command::Command;
use crate::model::queries::glossary::LAB_KEYWORDS;
use crate::text::word_search::SearchTerms;

pub(crate) struct ToolLink {
    pub name: &'static str,
    pub about: &'static str,
    /// Further words for which a search finds the tool.
    pub keywords: &'static str,
    pub command: Command,
}

pub(crate) const TOOLS: [ToolLink; 3] = [
    ToolLink {
        name: "Log lab",
        about: "exam questions on your own logs",
        keywords: LAB_KEYWORDS,
        command: Command::Lab(None),
    },
    ToolLink {
        name: "Log viewer",
        about: "check the logs of your own Raft",
        keywords: "paste foreign etcd 6.5840 debug",
        command: Command::LogViewer,
    },
    ToolLink {
        name: "Grade homework",
        about: "from links to a spreadsheet",
        keywords: "teacher class csv marks",
        command: Command::Grade,
    },
];

/// Returns the tools that match a search.
pub(crate) fn found(search: &str) -> Vec<ToolLink> {
    let terms = SearchTerms::new(search);
    TOOLS
        .into_iter()
        .filter(|tool| rank([tool.name, "", tool.keywords], &terms).is_some())
        .collect()
}
