//! Tests the log reader's diagnosis on simulated runs that each have one known fault. It must name
//! that fault or give no cause; any other cause is a failure.
//!
//! RAFTBANK_SEEDS=0..1200 runs more seeds. `--nocapture` prints the scores.

use raftbank::base::Time;
use raftbank::logs::{CauseKind, Diagnosis, Examination, FileSet, Health, Options};
use raftbank::scenario::{Scenario, parse_action, play_exactly};
use raftbank::sim::Simulation;
use raftbank::trace::{self, EventId};
use rand::rngs::ChaCha8Rng;
use rand::seq::{IndexedRandom, SliceRandom};
use rand::{RngExt, SeedableRng};
use std::collections::BTreeMap;
use std::{env, fs};
use test_effort::effort;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    None,
    LeaderCrashed,
    MostFollowersCrashed,
    MajorityCrashedWithLeader,
    LeaderCutOff,
    AllLinksCut,
    LeaderCannotSend,
    LeaderCannotReceive,
    LeaderCannotReachOne,
    DiskWiped,
    /// All servers have the same election timeout, from the start of the run.
    EqualTimeouts,
    /// A follower is isolated and returns, without pre-vote.
    DisruptiveServer,
}

const FAULTS: [Fault; 12] = [
    Fault::None,
    Fault::LeaderCrashed,
    Fault::MostFollowersCrashed,
    Fault::MajorityCrashedWithLeader,
    Fault::LeaderCutOff,
    Fault::AllLinksCut,
    Fault::LeaderCannotSend,
    Fault::LeaderCannotReceive,
    Fault::LeaderCannotReachOne,
    Fault::DiskWiped,
    Fault::EqualTimeouts,
    Fault::DisruptiveServer,
];

impl Fault {
    /// The causes that describe what the fault does.
    fn names(self) -> &'static [CauseKind] {
        use CauseKind::*;
        match self {
            Self::None => &[],
            Self::LeaderCrashed => &[LeaderStopped],
            Self::MajorityCrashedWithLeader => &[LeaderStopped, MajorityLost, Unanswered],
            Self::MostFollowersCrashed
            | Self::LeaderCutOff
            | Self::AllLinksCut
            | Self::LeaderCannotSend => &[MajorityLost, Unanswered],
            // Its requests still arrive: they get votes that it never sees, and depose others.
            Self::LeaderCannotReceive => {
                &[MajorityLost, Unanswered, VotesUncounted, DisruptiveServer]
            }
            Self::LeaderCannotReachOne => &[Unreachable, Unanswered, DisruptiveServer],
            Self::DiskWiped => &[EmptyDisk],
            Self::EqualTimeouts => &[SplitVotes],
            Self::DisruptiveServer => &[DisruptiveServer, Unanswered],
        }
    }
}

/// A simulation, and the lines that it has printed.
struct Cluster {
    simulation: Simulation,
    seen: EventId,
    lines: Vec<String>,
}

impl Cluster {
    fn new(settings: &str) -> Self {
        let scenario = Scenario::parse(&format!("# A fault.\ncluster {settings}\n"));
        let (_, simulation) = play_exactly(&scenario.expect(settings)).expect(settings);
        Self { simulation, seen: EventId(0), lines: Vec::new() }
    }

    fn act(&mut self, action: &str) {
        self.simulation.act(parse_action(action).expect(action)).expect(action);
    }

    fn run(&mut self, ms: u64) {
        for _ in 0..ms.div_ceil(50) {
            self.simulation.run_until(Time(self.simulation.world().now().0 + 50_000));
            let trace = self.simulation.trace();
            self.lines.extend(trace.after(self.seen).filter_map(trace::line));
            self.seen = trace.last_id();
        }
    }

    fn wipe(&mut self, server: &str) {
        let found = self.simulation.world().nodes().find(|(id, _)| id.to_string() == server);
        let (_, node) = found.expect("it exists");
        let keys: Vec<_> = node.disk().image().keys().map(|key| key.to_string()).collect();
        keys.iter().for_each(|key| self.act(&format!("edit {server} '{key}' removed")));
    }
}

/// Simulates a random cluster that suffers this fault, and returns its log lines.
fn lines(fault: Fault, random: &mut ChaCha8Rng) -> Vec<String> {
    // Draw the cluster's size, leader, timing and rules, and let it work for a while.
    let size = *[3, 3, 4, 5, 5, 7].choose(random).unwrap();
    let mut servers: Vec<_> = (1..=size).map(|number| format!("S{number}")).collect();
    servers.shuffle(random);
    let (leader, followers) = servers.split_first().unwrap();
    let (timeout, delay) = (random.random_range(250..=600), random.random_range(2..=12));
    let rules = ["off=pre-vote,check-quorum", "off=pre-vote", ""];
    let rules = &rules[..if fault == Fault::DisruptiveServer { 2 } else { 3 }];
    let start = match fault {
        Fault::EqualTimeouts => format!("election={timeout}ms-{timeout}ms"),
        _ => format!("election={timeout}ms-{}ms leader={leader}", 2 * timeout),
    };
    let mut cluster = Cluster::new(&format!(
        "servers={size} seed={} {start} heartbeat={}ms delay={delay}ms-{}ms difficulty=4 {}",
        random.random::<u32>(),
        timeout / random.random_range(5..=8),
        2 * delay,
        rules.choose(random).unwrap(),
    ));
    if random.random_bool(0.5) {
        cluster.act("load 4/s");
    }
    cluster.run(timeout * random.random_range(2..=5));

    // Inject the fault. `blocking` is the fewest servers without which there is no majority.
    let blocking = size - size / 2;
    let each = |servers: &[String], action: &dyn Fn(&str) -> String| {
        servers.iter().map(|server| action(server)).collect()
    };
    let actions: Vec<String> = match fault {
        Fault::None | Fault::EqualTimeouts => Vec::new(),
        Fault::LeaderCrashed => vec![format!("crash {leader}")],
        Fault::MostFollowersCrashed => each(&followers[..blocking], &|id| format!("crash {id}")),
        Fault::MajorityCrashedWithLeader => each(&servers[..blocking], &|id| format!("crash {id}")),
        Fault::LeaderCutOff => vec![format!("isolate {leader}")],
        Fault::AllLinksCut => vec![format!("partition {}", servers.join(" | "))],
        Fault::LeaderCannotSend => each(followers, &|id| format!("cut {leader} -> {id}")),
        Fault::LeaderCannotReceive => each(followers, &|id| format!("cut {id} -> {leader}")),
        Fault::LeaderCannotReachOne => vec![format!("cut {leader} -> {}", followers[0])],
        Fault::DiskWiped => vec![format!("crash {}", followers[0])],
        Fault::DisruptiveServer => vec![format!("isolate {}", followers[0])],
    };
    actions.iter().for_each(|action| cluster.act(action));
    cluster.run(timeout * random.random_range(6..=14));
    if fault == Fault::DiskWiped {
        cluster.wipe(&followers[0]);
    }

    // Two of the faults show only when their server returns. The others sometimes last to the end.
    let must_heal = matches!(fault, Fault::DiskWiped | Fault::DisruptiveServer);
    if must_heal || random.random_bool(0.3) {
        cluster.act("heal");
        for server in actions.iter().filter_map(|action| action.strip_prefix("crash ")) {
            cluster.act(&format!("restart {server}"));
        }
        cluster.run(timeout * random.random_range(5..=10));
    }
    cluster.lines
}

/// The form in which the log reader gets the lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum View {
    Whole,
    /// A file for each server, whose clock is off by up to 5 s and 2%.
    SkewedClocks,
    OneServer,
}

/// Turns a run's lines into the files of this view.
fn files(view: View, lines: &[String], random: &mut ChaCha8Rng) -> Vec<String> {
    let mut by_server: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for line in lines {
        by_server.entry(line.split(' ').nth(2).unwrap()).or_default().push(line);
    }
    let by_server: Vec<_> = by_server.into_values().collect();
    let skewed = |lines: &Vec<&str>| {
        let (offset, rate) = (random.random_range(0.0..5000.0), random.random_range(0.98..1.02));
        let lines = lines.iter().map(|line| {
            let (time, rest) = line.split_once(' ').unwrap();
            format!("{:06.0} {rest}\n", time.parse::<f64>().unwrap() * rate + offset)
        });
        lines.collect()
    };
    match view {
        View::Whole => vec![lines.join("\n")],
        View::SkewedClocks => by_server.iter().map(skewed).collect(),
        View::OneServer => vec![by_server.choose(random).unwrap().join("\n")],
    }
}

fn diagnose(files: &[String]) -> Vec<Diagnosis> {
    let mut set = FileSet::new(&Options::default());
    for (number, file) in files.iter().enumerate() {
        set.begin_file(&format!("{number}.log"));
        set.push(file.as_bytes());
    }
    Examination::new(set.finish().expect("it has events")).analyze().diagnoses
}

#[derive(Clone, Copy, Default)]
struct Score {
    named: usize,
    cannot_tell: usize,
    wrong: usize,
}

/// Runs that are easy to misread: clocks that hide a silence, a leader elected below a lone
/// candidate's term, a last request that looks healthy, and outdated logs that are rightly refused.
const HARD_SEEDS: [u64; 5] = [2792, 3071, 3279, 3487, 5147];

fn seeds() -> Vec<u64> {
    let Ok(text) = env::var("RAFTBANK_SEEDS") else {
        return (0..effort(24, 120)).chain(HARD_SEEDS).collect();
    };
    let (from, until) = text.split_once("..").expect("RAFTBANK_SEEDS is like 0..1000");
    (from.parse().expect("a number")..until.parse().expect("a number")).collect()
}

#[test]
fn a_known_fault_is_named_and_no_other() {
    let mut scores: BTreeMap<(View, Fault), Score> = BTreeMap::new();
    let mut mistakes = Vec::new();
    for seed in seeds() {
        let fault = FAULTS[seed as usize % FAULTS.len()];
        let random = &mut ChaCha8Rng::seed_from_u64(seed);
        let lines = lines(fault, random);
        for view in [View::Whole, View::SkewedClocks, View::OneServer] {
            let files = files(view, &lines, random);
            let diagnoses = diagnose(&files);
            let kinds: Vec<_> =
                diagnoses.iter().flat_map(|run| &run.causes).map(|cause| cause.kind).collect();
            let is_alarm =
                fault == Fault::None && diagnoses.iter().any(|run| run.health > Health::Steady);
            let score = scores.entry((view, fault)).or_default();

            // A wrong diagnosis keeps its files, so that `raftbank check` can repeat it.
            if is_alarm || kinds.iter().any(|kind| !fault.names().contains(kind)) {
                score.wrong += 1;
                let folder = env::temp_dir().join(format!("raftbank-diagnosis-{seed}-{view:?}"));
                fs::create_dir_all(&folder).expect("it can be created");
                for (number, file) in files.iter().enumerate() {
                    fs::write(folder.join(format!("{number}.log")), file)
                        .expect("it can be written");
                }
                mistakes.push(format!("{fault:?} is diagnosed as {kinds:?}: {}", folder.display()));
            } else if kinds.is_empty() && fault != Fault::None {
                score.cannot_tell += 1;
            } else {
                score.named += 1;
            }
        }
    }
    print(&scores);
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
    // Otherwise a diagnosis that never names a cause would pass.
    let whole = total(&scores, View::Whole);
    assert!(whole.named >= effort(2, 3) * whole.cannot_tell, "too few faults are named");
}

/// The runs without a fault are left out.
fn total(scores: &BTreeMap<(View, Fault), Score>, view: View) -> Score {
    let scores = scores.iter().filter(|((of, fault), _)| *of == view && *fault != Fault::None);
    scores.fold(Score::default(), |sum, (_, score)| Score {
        named: sum.named + score.named,
        cannot_tell: sum.cannot_tell + score.cannot_tell,
        wrong: sum.wrong + score.wrong,
    })
}

fn print(scores: &BTreeMap<(View, Fault), Score>) {
    let row = |name: &str, Score { named, cannot_tell, wrong }| {
        let runs = named + cannot_tell + wrong;
        let [named, cannot_tell, wrong] =
            [named, cannot_tell, wrong].map(|count| 100.0 * count as f64 / runs as f64);
        println!("  {name:26} {runs:5} {named:6.1}% {cannot_tell:11.1}% {wrong:6.1}%");
    };
    for view in [View::Whole, View::SkewedClocks, View::OneServer] {
        println!("{:28}  runs   named  cannot tell   wrong", format!("{view:?}"));
        for ((_, fault), score) in scores.iter().filter(|((of, _), _)| *of == view) {
            row(&format!("{fault:?}"), *score);
        }
        row("all faults", total(scores, view));
    }
}
