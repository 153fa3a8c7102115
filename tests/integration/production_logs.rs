//! Tests the log reader's diagnosis on the logs in `tests/data/production-logs`, such as those of
//! network faults on real etcd and Nomad clusters. The same logs must also be understood when they
//! are rotated, renamed or written with a wrong clock.

use raftbank::logs::{
    Analysis, CauseKind, Diagnosis, Examination, FileSet, Health, Options, ServerState,
};
use std::fs;
use std::path::Path;

type Files = Vec<(String, String)>;

fn read(case: &str) -> Files {
    let path = Path::new("tests/data/production-logs").join(case);
    let mut paths = match fs::read_dir(&path) {
        Ok(entries) => entries.map(|entry| entry.unwrap().path()).collect(),
        Err(_) => vec![path],
    };
    paths.sort();
    let name = |path: &Path| path.file_name().unwrap().to_str().unwrap().to_owned();
    paths.iter().map(|path| (name(path), fs::read_to_string(path).unwrap())).collect()
}

fn analyze(files: &Files) -> Analysis {
    let mut set = FileSet::new(&Options::default());
    for (name, text) in files {
        set.begin_file(name);
        set.push(text.as_bytes());
    }
    Examination::new(set.finish().unwrap()).analyze()
}

#[track_caller]
fn diagnose(files: &Files) -> Diagnosis {
    let [diagnosis] = analyze(files).diagnoses.try_into().expect("the files are one cluster");
    diagnosis
}

fn has_death(diagnosis: &Diagnosis) -> bool {
    let mut states = diagnosis.servers.iter().flat_map(|server| &server.intervals);
    let mut causes = diagnosis.causes.iter().map(|cause| cause.kind);
    states.any(|interval| interval.state == ServerState::Down)
        || causes.any(|kind| matches!(kind, CauseKind::LeaderStopped | CauseKind::ServerDown))
}

#[test]
fn a_network_fault_is_measured_and_kills_nobody() {
    let brief = "The cluster could not commit for between 700 ms and 2.3 s.";
    for (case, length, cause) in [
        (
            "cut-off-member-blames-leader",
            brief,
            "n1 was cut off from the leader for the last 29 s.",
        ),
        ("minority-hides-length", brief, "n3 was cut off from the leader for 19 s."),
        ("rotated-files", brief, "n3 was cut off from the leader for 19 s."),
        ("majority-called-unresponsive", brief, "n1 was cut off from the leader 6 times."),
        (
            "follower-cut-off",
            "The log reader found no outage after the first election.",
            "n1 was cut off from the leader for 19 s.",
        ),
        ("skewed-clock", "between 700 ms and 3.7 s.", "n1 was cut off from the leader for 20 s."),
        ("live-server-called-down", "between 19 s and 22 s.", "n2 lost its majority in term 2."),
        ("stern-prefix.log", "between 19 s and 21 s.", "n3 lost its majority in term 2."),
        ("slow-links", "between 33 s and 37 s.", "The leader lost its majority 3 times."),
        ("warnings-only", "cannot tell how long the cluster could not commit.", "f552715dce6ca401"),
    ] {
        let diagnosis = diagnose(&read(case));
        let headline = &diagnosis.headline;
        assert!(headline.contains(&format!("{length} {cause}")), "{case}: {headline}");
        assert!(!has_death(&diagnosis) && diagnosis.health != Health::Stuck, "{case}");
    }
}

#[test]
fn two_servers_that_were_cut_off_share_no_count() {
    let (head, one, two) = ("a1b2c3d4e5f60718", "b7e1f00d12345678", "c0ffee0011223344");
    let line = |second: u32, text: String| {
        format!(r#"{{"level":"info","ts":"2031-05-06T09:10:{second:02}.100Z","msg":"{text}"}}"#)
            + "\n"
    };
    let follows =
        |own, second| line(second, format!("raft.node: {own} elected leader {head} at term 2"));
    let follower = |own, cuts: &[u32]| {
        let cut = |second: &u32| {
            line(*second, format!("{own} became pre-candidate at term 2"))
                + &follows(own, second + 5)
        };
        follows(own, 1) + &cuts.iter().map(cut).collect::<String>()
    };
    let leader = line(1, format!("{head} became leader at term 2"))
        + &[11, 21, 31, 41, 59].map(|second| follows(head, second)).concat();
    let files = [("a", leader), ("b", follower(one, &[10, 20, 30])), ("c", follower(two, &[40]))];
    let headline = diagnose(&files.map(|(name, text)| (name.to_owned(), text)).into()).headline;
    assert!(
        headline.contains(&format!("{one} and {two} were cut off from the leader.")),
        "{headline}"
    );
}

#[test]
fn a_leader_that_is_elected_during_a_partition_has_its_period() {
    let diagnosis = diagnose(&read("cut-off-member-blames-leader"));
    let last = diagnosis.periods.last().unwrap();
    assert_eq!((last.leader.unwrap().1, (last.until_us - last.from_us) / 1_000_000), (3, 29));
}

#[test]
fn a_cause_that_the_lines_state_is_passed_on() {
    for (case, words) in [
        ("term-lost-in-restart.log", "restarted in an older term than it had reached."),
        ("late-heartbeats.log", "reported late heartbeats."),
        ("clock-difference.log", "reported that a peer's clock differs."),
        ("snapshot-rejected.log", "reported a failed snapshot."),
        ("kraft-bootstrap-servers.log", "could not reach ctl-0, ctl-1 and ctl-2."),
        ("voter-without-leader.log", "no win was recognised."),
    ] {
        let headline = diagnose(&read(case)).headline;
        assert!(headline.contains(words), "{case}: {headline}");
    }
}

#[test]
fn a_rotation_between_any_two_lines_changes_nothing() {
    let texts = |diagnosis: Diagnosis| {
        let account: Vec<_> =
            diagnosis.account.into_iter().map(|statement| statement.text).collect();
        (diagnosis.headline, account, diagnosis.health)
    };
    for case in ["minority-hides-length", "skewed-clock"] {
        let files = read(case);
        for line in 1..50 {
            let rotate = |(name, text): &(String, String)| {
                let (old, new) =
                    text.split_at(text.split_inclusive('\n').take(line).map(str::len).sum());
                [(name.clone(), new.to_owned()), (format!("{name}.1"), old.to_owned())]
            };
            let rotated = files.iter().flat_map(rotate).collect();
            assert_eq!(texts(diagnose(&rotated)), texts(diagnose(&files)), "{case} at line {line}");
        }
    }
}

#[test]
fn numbered_files_of_different_servers_are_not_joined() {
    let files = read("skewed-clock").into_iter().zip(1..);
    let files = files.map(|((_, text), number)| (format!("nomad.{number}"), text)).collect();
    assert_eq!(diagnose(&files).headline, diagnose(&read("skewed-clock")).headline);
}

#[test]
fn a_peer_that_is_known_only_by_its_id_may_be_counted_twice() {
    let line =
        "2031-05-06T07:00:01.100Z [WARN]  storage.raft: failed to contact: server-id=b time=3s";
    let notices = analyze(&vec![("a.log".into(), line.into())]).report.log.notices().concat();
    assert!(notices.contains("counted twice"), "{notices}");
}

#[test]
fn a_wrong_clock_causes_no_death_and_no_second_cluster() {
    for case in ["minority-hides-length", "skewed-clock"] {
        for (server, hour) in (0..3).flat_map(|server| [(server, "T04:"), (server, "T06:")]) {
            let mut files = read(case);
            files[server].1 = files[server].1.replace("T05:", hour);
            let diagnosis = diagnose(&files);
            let analysis = analyze(&files);
            let context = format!("{case}, server {server} at {hour} {}", diagnosis.headline);
            assert!(!has_death(&diagnosis) && diagnosis.health != Health::Stuck, "{context}");
            assert!(analysis.report.log.notices().concat().contains("clocks"), "{context}");
        }
    }
}
