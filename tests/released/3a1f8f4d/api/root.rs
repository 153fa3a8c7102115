//! A caller of `raftbank`. cargo-semver-checks does not follow its re-exports of other crates.

use raftbank::base::{Revision, Rules};
use raftbank::scenario::{
    Regrading, Scenario, Submission, SubmissionError, prepare_lesson_exactly,
};
use raftbank::sim::swarm::deep::{DeepSearch, Finding, Work};

#[test]
fn a_deep_search_counts_its_work() {
    let mut search = DeepSearch::new(0, Rules::ALL_ON);
    assert_eq!(search.work(), Work::default());
    let finding: Option<Finding> = search.run_once();
    assert!(finding.is_none(), "{finding:?}");
    let work: Work = search.work();
    assert_eq!(work.runs, 1);
    assert!(work.steps > 0 && work.events > 0, "{work:?}");
}

#[test]
fn a_solution_is_graded_on_its_revision() -> Result<(), SubmissionError> {
    let scenario = Scenario::parse(include_str!("../challenge.txt")).unwrap();
    let lesson = prepare_lesson_exactly(&scenario.for_work_of(Revision(6))?).unwrap();
    assert_eq!(lesson.revision(), Revision(6));

    let json = r#"{"version":1,"actions":[
        {"at":191234,"after_steps":33,"action":"crash S1"},
        {"at":191234,"after_steps":33,"action":"Bob: transfer Carol 7"}]}"#;
    let submission = Submission::from_json(json)?.with_revision(Revision(6));
    assert_eq!(submission.revisions().collect::<Vec<_>>(), [Revision(6)]);

    let mut regrading = Regrading::new(scenario, submission).reusing(&lesson);
    let grade = loop {
        if let Some(grade) = regrading.advance(10_000)? {
            break grade;
        }
    };
    assert!(grade.result.is_ok(), "{:?}", grade.result);
    Ok(())
}
