//! The end of each command's help: its examples and its exit codes.
//!
//! The tests run a command's examples in order, in a folder of their own. A line has at most 78
//! characters, so that a terminal of 80 columns does not wrap it.

use clap::Command;

/// The end of the program's own help.
pub(super) const WHERE_TO_READ_ON: &str = "Try 'raftbank serve' or 'raftbank run the_leader_crashes'.\n\
    'raftbank help COMMAND' shows a command's flags and examples.\n\n\
    An invariant is something that must always hold, such as one leader at most in a term.\n\n\
    The manual begins at docs/README.md in the source, and at site/manual/index.html in a \
    release's archive.";

pub(super) struct Notes {
    command: &'static str,
    /// The lines of a shell script.
    pub examples: &'static [&'static str],
    pub exit_codes: &'static str,
}

impl Notes {
    pub(super) fn of(command: &Command) -> &'static Self {
        let notes = NOTES.iter().find(|notes| notes.command == command.get_name());
        notes.expect("every command has notes")
    }
}

/// Adds its notes to a command's help. A command that this build lacks says only that.
pub(super) fn with_notes(command: Command) -> Command {
    if command.get_after_help().is_some() {
        return command;
    }
    let Notes { examples, exit_codes, .. } = Notes::of(&command);
    let examples = examples.join("\n  ");
    let style = *command.get_styles().get_header();
    command.after_help(format!(
        "{style}Examples:{style:#}\n  {examples}\n\n{style}Exit code:{style:#}\n  {exit_codes}"
    ))
}

const NOTES: &[Notes] = &[
    Notes {
        command: "audit",
        examples: &[
            "# Save the receipts and chains of a lesson in which a server lies. Check them.",
            "raftbank run who_signed_what --evidence proofs",
            "raftbank audit proofs",
        ],
        exit_codes: "0 if the files verify and agree, 1 if they contradict each other, 2 if the \
            evidence cannot tell.",
    },
    Notes {
        command: "change",
        examples: &[
            "# Write the script. Edit it, and then search for a failure.",
            "raftbank change --print > raft.rhai",
            "raftbank change raft.rhai",
            "# Try a prepared change: a server forgets its vote when it restarts.",
            "raftbank change forget-vote",
        ],
        exit_codes: "0 if no failure was found, 1 if one was, 2 if the script cannot be read.",
    },
    Notes {
        command: "check",
        examples: &[
            "# Diagnose a cluster from a folder with its logs.",
            "raftbank check logs",
            "# Read the log of a lesson from a pipe.",
            "raftbank run terms --lines | raftbank check -",
        ],
        exit_codes: "0 if all checkable invariants held, 1 if one was violated, 2 if the \
            log cannot tell, as with free text or a skipped file.",
    },
    Notes {
        command: "compare",
        examples: &[
            "# Play a double spend under both protocols.",
            "raftbank compare double_spend",
            "# Let the receiver wait for more blocks.",
            "raftbank compare double_spend --confirmations 6",
        ],
        exit_codes: "0 whatever was reversed, 1 if an invariant was violated, 2 for bad input.",
    },
    Notes {
        command: "completions",
        examples: &[
            "# Bash: add this line to ~/.bashrc.",
            r#"eval "$(raftbank completions bash)""#,
            "# Zsh: add this line to ~/.zshrc, after compinit.",
            r#"eval "$(raftbank completions zsh)""#,
            "# Fish: add this line to ~/.config/fish/config.fish.",
            "raftbank completions fish | source",
            "# PowerShell: add this line to $PROFILE.",
            "raftbank completions powershell | Out-String | Invoke-Expression",
        ],
        exit_codes: "0, or 2 for an unknown shell.",
    },
    Notes {
        command: "grade",
        examples: &[
            "# Grade a list of links.",
            "raftbank grade links.txt",
            "# Grade a folder of saved mail, for a spreadsheet.",
            "raftbank grade --csv homework > grades.csv",
        ],
        exit_codes: "0 whatever the grades are, or 1 if a submission has no link or an unreadable one.",
    },
    Notes {
        command: "lab",
        examples: &[
            "# Ask about Figure 8 (c) of the Raft paper.",
            r#"raftbank lab "1 2 4" "1 2" "1 2" "1" "1 3""#,
            "# Show how a leader repairs a follower's log.",
            r#"raftbank lab --leader S1 --follower S2 "1 3 3" "1 2 2 2" "1 3""#,
        ],
        exit_codes: "0 whatever the answers are, 2 for bad input.",
    },
    Notes {
        command: "race",
        examples: &[
            "# Attack two confirmations with a tenth of the hash rate.",
            "raftbank race --share 0.1 --confirmations 2",
        ],
        exit_codes: "0 whatever the count is, 2 for bad input.",
    },
    Notes {
        command: "run",
        examples: &[
            "# Play a file with one 'from to amount' on each line.",
            r#"echo "Alice Bob 10" > payments.txt"#,
            "raftbank run payments.txt --servers 3 --balance 10",
            "# Write a scenario with a payment. Play it, and save what each server stores.",
            r#"echo "cluster servers=3" > pay.txt"#,
            r#"echo "Alice: transfer Bob 10" >> pay.txt"#,
            r#"echo "run until quiet" >> pay.txt"#,
            r#"echo "check" >> pay.txt"#,
            "raftbank run pay.txt --state disks",
            "# List the lessons. Play one, and ask about the state at its end.",
            "raftbank run --list",
            "raftbank run the_leader_crashes --why S1",
            "# Write its run as a scenario. Edit that, and then play it.",
            "raftbank run the_leader_crashes --text > mine.txt",
            "raftbank run mine.txt",
            "# Save every event as a line of JSON.",
            "raftbank run mine.txt --trace > trace.jsonl",
        ],
        exit_codes: "0 if the run played as recorded and no invariant was violated, otherwise 1. \
            Input that cannot be read also gives 1, so the code alone does not prove a violation.",
    },
    Notes {
        command: "search",
        examples: &[
            "# Find out what goes wrong if followers do not verify blocks, and replay it.",
            "raftbank search --rule-off verification --out failure.json",
            "raftbank run failure.json",
        ],
        exit_codes: "0 if no failure was found, 1 if one was, 2 if the search could not run.",
    },
    Notes {
        command: "serve",
        examples: &[
            "# Open the page.",
            "raftbank serve",
            "# Serve it on a given port, without opening a browser.",
            "raftbank serve --port 9000 --no-open",
        ],
        exit_codes: "2 if the server cannot start. Otherwise it runs until Ctrl-C.",
    },
    Notes {
        command: "swarm",
        examples: &[
            "# Check ten random runs.",
            "raftbank swarm --seeds 0..10",
            "# Make a short deep search.",
            "raftbank swarm --deep 10000 --seeds 0..1 --signatures",
            "# Switch a rule off, and briefly shrink the first run that fails.",
            "raftbank swarm --rule-off verification --first --shrink 20",
        ],
        exit_codes: "0 if all seeds passed, 1 if one failed. With --prove, 0 if a violation was \
            found for every rule, otherwise 1.",
    },
    Notes {
        command: "test",
        examples: &[
            "# Write the skeleton of a node, and test it.",
            "raftbank test --init python",
            "raftbank test --lockstep -- python3 node.py",
            "# In the folder of an MIT 6.5840 lab, check the RPCs of some tests.",
            "raftbank test --go-test -- -run 3B",
        ],
        exit_codes: "0 if all runs passed, 1 if one failed, 2 if there is no verdict.",
    },
];
