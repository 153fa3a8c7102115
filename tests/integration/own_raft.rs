//! The judges of other people's logs, held against runs of our own core: correct ones, however
//! chaotic, are never accused, and a broken one is, of what it did.
//!
//! RAFTBANK_SEEDS=0..1000 plays more of them.

use raftbank::base::{Rule, Rules};
use raftbank::check::Property;
use raftbank::foreign::{self, Promise, Report};
use raftbank::sim::{Run, Simulation, swarm};
use raftbank::trace::{self, EventId};
use std::ops::Range;
use std::{env, fs, panic};

/// The seeds to play.
fn seeds(default: Range<u64>) -> Range<u64> {
    let Ok(text) = env::var("RAFTBANK_SEEDS") else { return default };
    let (from, until) = text.split_once("..").expect("RAFTBANK_SEEDS is like 0..1000");
    from.parse().expect("a number")..until.parse().expect("a number")
}

/// The run as lines, and the simulation at its end.
fn lines(run: Run) -> (String, Simulation) {
    let mut replay = run.replay().expect("it can begin");
    let mut seen = EventId(0);
    let mut text = String::new();
    loop {
        let simulation = replay.simulation();
        for line in simulation.trace().after(seen).filter_map(trace::line) {
            text.push_str(&line);
            text.push('\n');
        }
        seen = simulation.trace().last_id();
        if replay.advance_once().expect("it goes on") {
            return (text, replay.into_simulation());
        }
    }
}

fn examine(text: &str) -> Report {
    foreign::examine(text.as_bytes()).expect("it has events")
}

#[test]
fn correct_runs_are_never_accused() {
    for seed in seeds(0..30) {
        let (text, simulation) = lines(swarm::sample(seed, Rules::ALL_ON));
        assert!(simulation.judges().is_clean(), "seed {seed}");
        let report = examine(&text);
        assert_eq!(report.log.fault_count, 0, "seed {seed}: {:?}", report.log.faults);
        assert_eq!(report.log.skipped, 0, "seed {seed}");
        if let Some(finding) = report.findings.first() {
            let file = env::temp_dir().join(format!("raftbank-seed-{seed}.log"));
            fs::write(&file, &text).expect("it can be written");
            panic!("seed {seed}: {finding:?}; see {}", file.display());
        }
    }
}

/// Rules that a cluster needs to keep its log, and with them most of what is judged here.
const RULES: [Rule; 8] = [
    Rule::ElectionRestriction,
    Rule::CommitCurrentTerm,
    Rule::AppendConsistency,
    Rule::PersistentVote,
    Rule::PersistentLog,
    Rule::StepDown,
    Rule::TermIncrease,
    Rule::JointConsensus,
];

/// The promises that both kinds of judges know, and whether a log shows all that ours find: they also
/// accuse a server that could be elected, and one that led without a quorum.
const SHARED: [(Promise, Property, bool); 5] = [
    (Promise::OneLeader, Property::ElectionSafety, false),
    (Promise::LeaderHasCommitted, Property::LeaderCompleteness, false),
    (Promise::LogMatching, Property::LogMatching, true),
    (Promise::CommittedAgree, Property::StateMachineSafety, true),
    (Promise::LeaderKeeps, Property::LeaderAppendOnly, true),
];

/// Two kinds of judges, one of which sees the whole trace and one a few lines, agree on what a
/// broken core did.
#[test]
fn judges_agree_on_broken_runs() {
    let mut broken = [0; SHARED.len()];
    for (rule, seed) in RULES.into_iter().flat_map(|rule| seeds(0..20).map(move |it| (rule, it))) {
        // Without a rule the core may break one of its assertions.
        let rules = Rules::ALL_ON.without(rule);
        let Ok((text, simulation)) = panic::catch_unwind(|| lines(swarm::sample(seed, rules)))
        else {
            continue;
        };
        let report = examine(&text);
        for (place, (promise, property, is_same)) in SHARED.into_iter().enumerate() {
            let found = report.verdicts[promise as usize].broken > 0;
            let expected = simulation.judges().violations().any(|it| it.property == property);
            broken[place] += u32::from(found);
            let is_clean = simulation.judges().is_clean();
            assert!(!found || !is_clean, "{rule} {seed}: {:?}", report.findings);
            assert!(found || !expected || !is_same, "{rule} {seed}: {property:?} was missed");
        }
    }
    // Our core's leaders never drop anything, whatever rule is off.
    assert!(broken[..4].iter().all(|count| *count > 0), "{broken:?}");
}

/// The logs in `tests/own_raft` each break the promise after which they are named. Most are of our
/// own core without one of its rules; into two a bug was written by hand. Heartbeats are left out.
/// `found.txt` says what is found; UPDATE=1 rewrites it.
#[test]
fn each_broken_promise_is_found_and_explained() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/own_raft");
    let mut told = String::new();
    for promise in Promise::ALL {
        let name = promise.name();
        let log = fs::read_to_string(format!("{folder}/{name}.log")).expect("it is there");
        let report = examine(&log);
        let first = report.findings.first().unwrap_or_else(|| panic!("{name}: nothing is found"));
        assert_eq!(first.promise, promise, "{}", first.text);
        told += &format!("{name}: {}\n", first.text);
        for line in &first.proof {
            told += &format!("  {line}: {}\n", report.log.line(*line).expect("it is there"));
        }
    }
    let file = format!("{folder}/found.txt");
    if env::var_os("UPDATE").is_some() {
        fs::write(&file, &told).expect("it can be written");
    }
    assert_eq!(told, fs::read_to_string(&file).unwrap_or_default());
}
