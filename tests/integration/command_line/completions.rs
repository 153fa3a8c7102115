//! Tests the scripts of `raftbank completions`.

use super::{raftbank, text};

#[test]
fn each_script_has_the_names_of_lessons_prepared_runs_and_rules() {
    for shell in ["bash", "zsh", "fish"] {
        let script = text(&raftbank(&["completions", shell]).stdout);
        for name in ["two_leaders_at_once", "short_double_spend", "exactly-once", "no-consensus"] {
            assert!(script.contains(name), "{shell} lacks {name}");
        }
    }
}

#[test]
fn zsh_offers_files_beside_the_names_of_run_compare_and_change() {
    let script = text(&raftbank(&["completions", "zsh"]).stdout);
    assert_eq!(script.matches(r#""files:file:_files""#).count(), 3);
}

#[cfg(unix)]
#[test]
fn bash_offers_names_and_files() {
    let folder = super::files::folder_with(&[("double check.txt", ""), ("exam.txt", "")]);
    for (words, expected) in [
        ("sw", "swarm"),
        ("run --tr", "--trace"),
        ("run two_leaders_at", "two_leaders_at_once"),
        ("compare --json doub", "double_spend\ndouble check.txt"),
        ("change forget-v", "forget-vote"),
        ("search --rule-off exa", "exactly-once"),
        // Without candidates, Bash offers the files itself.
        ("check ''", ""),
    ] {
        let script = format!(
            r#"eval "$(raftbank completions bash)"
            COMP_WORDS=(raftbank {words})
            COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1))
            _raftbank_with_files raftbank "${{COMP_WORDS[COMP_CWORD]}}" "${{COMP_WORDS[COMP_CWORD-1]}}"
            printf '%s\n' "${{COMPREPLY[@]}}""#
        );
        let output = super::in_shell("bash", &script, folder.path());
        assert_eq!(text(&output.stderr), "");
        assert_eq!(text(&output.stdout).trim_end(), expected, "{words}");
    }
}
