//! A caller of `raftbank-log-worker`.

use raftbank_log_worker::{Failure, Job, Wording, decode};
use raftbank_logs::{Analysis, Outcome};

fn analyze(wording: &Wording) -> Result<Analysis, Failure> {
    let mut job = Job::new(&wording.to_json());
    job.begin_file("cluster.log");
    job.push(b"1 Elected S1 term=1\n2 Elected S2 term=1\n");
    decode(&job.finish())
}

#[test]
fn a_job_reads_a_log_with_custom_words() {
    let words = vec![("Elected".to_owned(), "LEAD".to_owned())];
    let wording = Wording { words, patterns: Vec::new() };
    assert_eq!(analyze(&wording).unwrap().outcome, Outcome::Broken);
    assert_eq!(Wording::from_json(&wording.to_json()), Some(wording));

    let wording = Wording { words: Vec::new(), patterns: vec!["no kind".to_owned()] };
    match analyze(&wording).unwrap_err() {
        Failure::Pattern { pattern, reason: _ } => assert_eq!(pattern, "no kind"),
        Failure::Unusable(_) | Failure::Protocol => panic!("the pattern is at fault"),
    }
}
