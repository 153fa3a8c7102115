//! Ready-made changes to the script of the Raft paper's Figure 2, for a user to start from. None
//! says whether it is harmful: the search for a failing run finds that out.

use crate::FIGURE_2;

/// A change of one rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Suggestion {
    /// The name in links.
    pub name: &'static str,
    /// An imperative that says what the change does.
    pub title: &'static str,
    /// Text that occurs once in Figure 2, and its replacement.
    replacement: (&'static str, &'static str),
}

impl Suggestion {
    /// Returns Figure 2 with this change.
    pub fn script(&self) -> String {
        self.applied_to(FIGURE_2)
    }

    /// Returns a script with this change, or as it is if it lacks the text to replace.
    pub(crate) fn applied_to(&self, script: &str) -> String {
        script.replacen(self.replacement.0, self.replacement.1, 1)
    }
}

const fn suggest(
    name: &'static str,
    title: &'static str,
    old: &'static str,
    new: &'static str,
) -> Suggestion {
    Suggestion { name, title, replacement: (old, new) }
}

const PERSISTENT: &str = r#"["currentTerm", "votedFor", "log"]"#;

/// The suggested changes, in an order that gives nothing away.
pub const SUGGESTIONS: [Suggestion; 14] = [
    suggest(
        "commit-old-term",
        "Commit any entry that a majority stores",
        "        if this.log[N].term != this.currentTerm { continue; }\n",
        "",
    ),
    suggest(
        "no-op-on-election",
        "Append an empty entry on becoming leader",
        "        this.matchIndex[peer] = 0;\n    }\n",
        "        this.matchIndex[peer] = 0;\n    }\n    this.log.append(#{ term: this.currentTerm, command: None });\n",
    ),
    suggest(
        "vote-by-length",
        "Vote by the log’s length, whatever its last term",
        "args.lastLogTerm < this.log.lastTerm { return refuse; }\n    if args.lastLogTerm == this.log.lastTerm && ",
        "",
    ),
    suggest(
        "vote-only-for-longer",
        "With equal last terms, vote only for a longer log",
        "args.lastLogIndex < this.log.lastIndex",
        "args.lastLogIndex <= this.log.lastIndex",
    ),
    suggest(
        "count-vote-twice",
        "Count votes without remembering who gave them",
        " && peer !in this.votes",
        "",
    ),
    suggest("forget-vote", "Forget votedFor in a crash", PERSISTENT, r#"["currentTerm", "log"]"#),
    suggest(
        "keep-commit-index",
        "Remember commitIndex in a crash",
        PERSISTENT,
        r#"["currentTerm", "votedFor", "log", "commitIndex"]"#,
    ),
    suggest(
        "forget-log",
        "Forget the log in a crash",
        PERSISTENT,
        r#"["currentTerm", "votedFor"]"#,
    ),
    suggest(
        "no-prev-term-check",
        "Skip the prevLogTerm check",
        "    if this.log[args.prevLogIndex].term != args.prevLogTerm { return refuse; }\n",
        "",
    ),
    suggest(
        "truncate-always",
        "Delete all entries after prevLogIndex, conflict or not",
        "    let index = args.prevLogIndex;\n",
        "    let index = args.prevLogIndex;\n    this.log.delete_from(index + 1);\n",
    ),
    suggest(
        "back-off-to-start",
        "After a refusal, set nextIndex to 1",
        "max(1, this.nextIndex[peer] - 1)",
        "1",
    ),
    suggest(
        "commit-without-min",
        "Let a follower take leaderCommit as it is",
        "min(args.leaderCommit, index);   // index of the last new entry",
        "args.leaderCommit;",
    ),
    suggest(
        "stale-append-reply",
        "Accept a reply to AppendEntries from an earlier term",
        "    if args.term != this.currentTerm { return; }\n    if reply.success",
        "    if reply.success",
    ),
    suggest(
        "answer-before-commit",
        "Answer the client once the leader has the entry",
        "command: command });\n",
        "command: command });\n    answer_client(command);\n",
    ),
];

#[cfg(test)]
mod tests {
    use super::FIGURE_2;

    /// Suggestions look for `\n`, and the page's text field returns nothing else.
    #[test]
    fn figure_2_has_no_carriage_return() {
        assert!(!FIGURE_2.contains('\r'), "figure2.rhai must have LF, as .gitattributes asks");
    }
}
