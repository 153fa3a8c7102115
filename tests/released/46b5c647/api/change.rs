//! A caller of `raftbank-change`.

use raftbank_change::{
    Edit, FIGURE_2, Failure, LinkError, Mistake, Progress, Property, Report, SUGGESTIONS, edits,
    link_code, script_of_link, search,
};

const CHANGED: &str = include_str!("../change.rhai");

#[test]
fn a_search_finds_two_leaders_of_one_term() -> Result<(), Mistake> {
    let on_progress = |progress: Progress| assert!(progress.done >= 0.0);
    let Report { seed, searched, failure, .. } = search(CHANGED, 0, on_progress)?;
    assert_eq!(seed, 0);
    assert!(searched.runs > 0);

    let Failure { property, steps, failing_step, .. } = failure.unwrap();
    assert_eq!(property, Property::ElectionSafety);
    let servers = &steps[failing_step - 1].servers;
    assert_eq!(servers.iter().filter(|server| server.role == "leader").count(), 2);
    Ok(())
}

#[test]
fn a_mistake_names_its_line() {
    let script = FIGURE_2.replace("this.votedFor = this.id;", "this.votedFr = this.id;");
    let Mistake { line, problem, .. } = search(&script, 0, |_progress| {}).unwrap_err();
    assert_eq!(line, Some(44));
    assert!(problem.contains("votedFr"), "{problem}");
}

#[test]
fn a_script_becomes_edits_and_a_link() -> Result<(), LinkError> {
    let line_ranges = |Edit { original, changed, .. }| (original, changed);
    let ranges: Vec<_> = edits(CHANGED).into_iter().map(line_ranges).collect();
    assert_eq!(ranges, [(36..37, 36..37)]);
    assert_eq!(script_of_link(&link_code(CHANGED))?, CHANGED);
    assert_eq!(script_of_link("no-such-change"), Err(LinkError::UnknownName));
    Ok(())
}

#[test]
fn a_suggestion_is_linked_by_its_name() {
    let suggestion = SUGGESTIONS.iter().find(|suggestion| suggestion.name == "forget-vote");
    assert_eq!(link_code(&suggestion.unwrap().script()), "forget-vote");
}
