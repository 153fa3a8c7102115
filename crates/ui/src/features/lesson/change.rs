//! Leads from a lesson on one of Raft's rules to the change of that rule in Change Raft.
//!
//! Change Raft is the tool in which a reader edits the rules of Figure 2 as a script.

use crate::model::command::Command;
use crate::model::sidebar::Suggestion;
use crate::platform::address::CHANGE;
use crate::widgets::Icon;
use raftbank_scenario::library::Entry;

/// Lessons, each with the name of a suggested change. The page has no other knowledge of those.
pub const CHANGES: [(&str, &str); 13] = [
    ("when_is_a_payment_final", "answer-before-commit"),
    ("one_vote_each_on_paper", "forget-vote"),
    ("persistent_vote", "forget-vote"),
    ("who_may_lead", "vote-only-for-longer"),
    ("election_restriction", "vote-by-length"),
    ("repairing_a_chain", "back-off-to-start"),
    ("append_consistency", "no-prev-term-check"),
    ("old_blocks_do_not_count", "commit-old-term"),
    ("commit_current_term", "commit-old-term"),
    ("late_messages", "truncate-always"),
    ("what_a_server_saves", "keep-commit-index"),
    ("persistent_log", "forget-log"),
    ("opening_block", "no-op-on-election"),
];

/// Returns the suggestion that opens Change Raft with this lesson's change, if it has one.
pub(super) fn suggestion(lesson: &Entry) -> Option<Suggestion> {
    let (_, change) = CHANGES.iter().find(|(name, _)| *name == lesson.name)?;
    let open = Command::Change(Some(format!("{CHANGE}={change}").into()));
    Some(Suggestion::new(Icon::Code, "Change this rule, and predict", "", open))
}
