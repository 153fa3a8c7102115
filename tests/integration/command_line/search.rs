//! Tests `raftbank search`, which tries random runs until one violates an invariant.

use super::{raftbank, text};

#[test]
fn a_failure_is_written_and_its_settings_can_be_searched() {
    let folder = tempfile::tempdir().expect("there is room for it");
    let file = folder.path().join("failure.json");
    let file = file.to_str().expect("its name is UTF-8");
    for arguments in
        [&["search", "--rule-off", "verification", "--out", file][..], &["search", file]]
    {
        let output = raftbank(arguments);
        assert_eq!(output.status.code(), Some(1), "{}", text(&output.stderr));
        assert!(text(&output.stdout).ends_with("Valid Chain is violated\n"), "{output:?}");
    }
    let replayed = raftbank(&["run", file]);
    assert!(text(&replayed.stdout).contains("Valid Chain"), "{replayed:?}");
    assert!(!replayed.status.success());
}

#[test]
fn finding_nothing_and_an_error_have_their_own_exit_codes() {
    let output = raftbank(&["search", "--seeds", "5..8"]);
    assert_eq!(output.status.code(), Some(0));
    assert!(text(&output.stdout).starts_with("No failure in 3 runs. That does not prove"));

    let output = raftbank(&["search", "Cargo.toml"]);
    assert_eq!(output.status.code(), Some(2));
    assert_eq!(
        text(&output.stderr),
        "Cargo.toml: it begins with '[package]'. An exported run begins with '{'\n"
    );
}
