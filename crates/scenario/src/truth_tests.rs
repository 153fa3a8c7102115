//! Tests that each line of a transcript is true where it stands, and that a run is summed up truly.

use super::{Player, Scenario, Summary, parse_action, play_exactly, prepare_exactly};
use raftbank_bank::bank::Outcome;
use raftbank_bank::base::random::stream;
use raftbank_bank::base::{Endpoint, Index, Revision};
use raftbank_bank::server::Fact;
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{EventId, EventKind};
use rand::RngExt;
use test_effort::effort;

const CONFIRMED: &str = "cluster servers=3 leader=S1
    Alice: transfer Bob 10
    run until all answered";

fn player(text: &str) -> Player {
    let mut player = None;
    for (line, statement) in Scenario::parse(text).unwrap().statements() {
        Player::play_statement(&mut player, line, statement).unwrap();
    }
    player.unwrap()
}

fn summary(text: &str) -> Summary {
    player(text).summary(&[])
}

fn error(text: &str) -> String {
    play_exactly(&Scenario::parse(text).unwrap()).expect_err(text).message
}

/// What the trace says, read without the checkers.
#[derive(Default)]
struct Truth {
    seen: EventId,
    /// The highest commit index that a server has reported.
    reported: u64,
    /// The balances after each block that a server has applied, from block 1 on.
    applied: Vec<String>,
    paid: usize,
}

impl Truth {
    fn update(&mut self, simulation: &Simulation) {
        for event in simulation.trace().after(self.seen) {
            match &event.kind {
                EventKind::Server(_, Fact::Committed(height)) => {
                    self.reported = self.reported.max(height.0)
                }
                EventKind::Server(_, Fact::Applied { block, balances })
                    if block.height() == Index(self.applied.len() as u64 + 1) =>
                {
                    let each: Vec<_> =
                        balances.iter().map(|(id, amount)| format!("{id} {amount}")).collect();
                    self.applied.push(each.join(", "));
                    self.paid += block
                        .receipts()
                        .filter(|(_, outcome)| *outcome == Outcome::Applied)
                        .count();
                }
                _ => {}
            }
        }
        self.seen = simulation.trace().last_id();
    }
}

/// Returns the block that a line calls committed.
fn committed_by(line: &str) -> Option<u64> {
    let is_commit = line.contains(" commits block ") || line.contains("], committed");
    line.split(' ').nth(3).filter(|_| is_commit)?.parse().ok()
}

fn random_statement(rng: &mut impl RngExt) -> String {
    let (server, other) = (rng.random_range(1..=3_u32), rng.random_range(1..=3_u32));
    match rng.random_range(0..16_u32) {
        0 => "crash leader".to_owned(),
        1 => format!("crash S{server}"),
        2..=4 => format!("restart S{server}"),
        5 => format!("isolate S{server}"),
        6 => "partition S1 | S2 S3".to_owned(),
        7 => format!("cut S{server} -> S{other}"),
        8 => "unite".to_owned(),
        9 => "heal".to_owned(),
        10..=12 => format!("Alice: transfer Bob {} via S{server}", rng.random_range(1..40_u32)),
        _ => format!("run {}ms", [5, 40, 90, 900][rng.random_range(0..4_u32) as usize]),
    }
}

#[test]
fn each_line_of_a_random_scenario_is_true_where_it_stands() {
    let (mut late_commits, mut checks_past_every_server) = (0, 0);
    for seed in 0..effort(150, 3000) {
        let mut rng = stream(seed, "truth");
        let mut player = player(&format!("cluster servers=3 leader=S1 difficulty=6 seed={seed}"));
        let mut truth = Truth::default();

        // A `check` after each statement marks that moment in the transcript, which is read only at
        // the end, as the terminal does.
        let mut moments = Vec::new();
        for _ in 0..40 {
            let text = format!("cluster servers=3\n{}\ncheck", random_statement(&mut rng));
            let Ok(scenario) = Scenario::parse(&text) else { continue };
            let mut statements = scenario.statements().skip(1);
            if statements.try_for_each(|(line, statement)| player.execute(line, statement)).is_err()
            {
                continue;
            }
            truth.update(player.simulation());
            let world = player.simulation().world();
            let servers = || world.nodes().map(|(id, _)| Endpoint::Server(id));
            let is_connected = servers().all(|from| {
                servers().all(|to| from == to || world.channel().passes(from, to).is_ok())
            });
            let mut up = world.nodes().filter_map(|(_, node)| node.server());
            checks_past_every_server +=
                usize::from(up.all(|server| server.applied().0 < truth.applied.len() as u64));
            moments.push((truth.applied.len() as u64, truth.reported, is_connected));
        }

        // A line stands between two moments, and must be true by the second.
        let (mut moments, mut committed) = (moments.into_iter().peekable(), 0);
        for line in player.take_output() {
            let Some(&(applied, reported, is_connected)) = moments.peek() else { break };
            if let Some(height) = committed_by(&line) {
                assert!(height == committed + 1 && height <= reported, "seed {seed}: {line}");
                late_commits += usize::from(line.contains(" commits "));
                committed = height;
            }
            assert!(!line.ends_with(" heals") || is_connected, "seed {seed}: {line}");
            if line.starts_with("ok: ") {
                assert!(committed >= applied, "seed {seed}: a commit has no line before {line}");
                // No server may have applied the last committed block by the end.
                let balances = truth.applied.get(committed as usize - 1);
                assert!(balances.is_none_or(|each| line.contains(each)), "seed {seed}: {line}");
                moments.next();
            }
        }
        if truth.reported == truth.applied.len() as u64 {
            let Summary { payments, balances, .. } = player.summary(&[]);
            assert!(
                payments == "no payments" || payments.contains(&format!(": {} paid", truth.paid)),
                "seed {seed}"
            );
            assert_eq!(Some(&balances), truth.applied.last(), "seed {seed}");
        }
    }
    assert!(late_commits > 0 && checks_past_every_server > 0);
}

#[test]
fn a_confirmed_payment_counts_whoever_is_down() {
    for crash in ["crash leader", "crash S1 S2 S3", "crash S1 S2 S3\nrestart S2"] {
        let text =
            format!("{CONFIRMED}\n{crash}\nexpect Alice 90 and Bob > 100 and total 300\ncheck");
        let (transcripts, _) = play_exactly(&Scenario::parse(&text).unwrap()).unwrap();
        assert!(transcripts[0].last().unwrap().starts_with("ok: Alice 90, Bob 110"), "{crash}");
    }
    assert!(error(&format!("{CONFIRMED}\ncrash leader\nexpect Alice 100")).contains("Alice 90"));
}

#[test]
fn homework_of_an_earlier_release_keeps_its_right_answer() {
    let text = format!(
        "{CONFIRMED}\nstep \"S1 crashes.\"\npredict \"What has Alice?\"\n\
         answer \"90\" if Alice 90\nanswer \"100\" if Alice 100\ncrash S1\nrun 1ms"
    );
    let right = |revision| {
        let scenario = Scenario::parse(&text).unwrap().for_work_of(revision).unwrap();
        prepare_exactly(&scenario).unwrap().steps[0].question.as_ref().unwrap().right
    };
    assert_eq!([right(Revision::CURRENT), right(Revision(7))], [0, 1]);
}

#[test]
fn a_quiet_bank_has_stored_and_applied_its_blocks() {
    for seed in 1..=20 {
        let player = player(&format!(
            "cluster servers=3 leader=S1 seed={seed}
            partition S1 S2 | S3
            Alice: transfer Bob 10 via S1
            run until all answered
            heal
            run until quiet
            expect S1 Alice 90 and S2 Alice 90 and S3 Alice 90"
        ));
        let world = player.simulation().world();
        assert!(
            world.nodes().all(|(_, node)| node.disk().image().contains_key("block/2")),
            "{seed}"
        );
        assert_eq!(player.summary(&[]).servers, ["every server has the bank's chain and balances"]);
    }
}

#[test]
fn a_summary_lists_the_servers_that_differ_from_the_bank() {
    let Summary { balances, payments, servers } = summary(
        "cluster leader=S1
        partition S1 S2 | S3 S4 S5
        crash S2
        Carol: transfer Bob 7 via S1
        Alice: transfer Bob 500 via S1
        run 200ms",
    );
    assert_eq!(balances, "Alice 100, Bob 100, Carol 100");
    assert_eq!(payments, "2 payments: 0 paid, 1 refused, 1 not committed");
    let uncommitted = "S1 differs: it has block 2, which is not committed; its \
                       balances are Alice 100, Bob 100, Carol 100";
    assert_eq!(servers, [uncommitted, "S2 is down: its disk has the bank's blocks"]);

    let behind = summary(&format!(
        "{}\nrun 200ms",
        CONFIRMED.replace("Alice: transfer Bob 10", "isolate S3\nAlice: transfer Bob 10 via S1")
    ));
    assert_eq!(behind.servers.len(), 1);
    assert!(
        behind.servers[0]
            .starts_with("S3 differs: it has blocks only up to 1, and the bank up to 2")
    );
}

#[test]
fn a_summary_tells_a_fork_from_a_server_that_is_behind() {
    let fork = "cluster servers=3 leader=S1
        isolate S1
        Alice: transfer Bob 5 via S1
        run until all answered";
    let other = "another block 2 than the bank (a fork)";
    for (more, start) in [("", "S1 differs: it has"), ("\ncrash S1", "S1 is down: its disk has")] {
        let servers = summary(&format!("{fork}{more}")).servers;
        assert!(servers[0].starts_with(&format!("{start} {other}")), "{servers:?}");
    }

    let longer = fork.replace("run until", "run 100ms\nBob: transfer Carol 1 via S1\nrun until");
    let servers = summary(&longer).servers;
    assert!(servers[0].starts_with("S1 differs: it has other blocks 2 to 3 than"), "{servers:?}");
}

#[test]
fn a_payment_that_a_broken_rule_has_undone_is_not_in_the_balances() {
    let text = super::library::find("lose_money").unwrap().text();
    let summary = summary(text);
    assert!(summary.servers[0].contains("may be lost"), "{summary:?}");
    let committed = player(text).simulation().checkers().committed().balances()[0].1;
    assert!(!summary.balances.starts_with(&format!("Alice {committed},")), "{summary:?}");
}

#[test]
fn a_leader_that_loses_its_majority_steps_down_in_the_transcript() {
    let lines = player("cluster servers=3 leader=S1\nisolate S1\nrun 2s\nunite").take_output();
    assert!(lines.contains(&"S1 steps down in term 1".to_owned()), "{lines:?}");
    assert!(lines.last().unwrap().ends_with("S3 → S1 stay cut"), "{lines:?}");
}

#[test]
fn the_default_wait_outlasts_a_change_of_leader_with_long_timeouts() {
    let text = |seed, within| {
        format!(
            "cluster original leader=S1 seed={seed}\ncrash leader\nAlice: transfer Bob 10\nrun until all answered{within}"
        )
    };
    for seed in 1..=20 {
        play_exactly(&Scenario::parse(&text(seed, "")).unwrap()).unwrap();
    }
    assert!(play_exactly(&Scenario::parse(&text(2, " within 60s")).unwrap()).is_err());
}

#[test]
fn restarting_the_leader_gets_the_name_of_a_server_that_is_down() {
    for wait in ["", "run until a leader"] {
        let message =
            error(&format!("cluster servers=3 leader=S1\ncrash leader\n{wait}\nrestart leader"));
        assert!(message.contains("as in 'restart S1'"), "{message}");
    }
}

#[test]
fn forbidding_an_action_on_the_leader_follows_the_leadership() {
    let challenge = |solution: &str| {
        format!(
            "cluster servers=3 leader=S1
            goal \"Crash S1.\" reach S1 down within 10s
            forbid crash leader
            solution
            {solution}"
        )
    };
    assert!(error(&challenge("crash S1")).contains("'crash S1' isn't allowed"));
    let handed_over = "transfer leadership S2\nrun until S2 leads\n";
    assert!(
        error(&challenge(&format!("{handed_over}crash S2 S1")))
            .contains("'crash S2' isn't allowed")
    );
    let playback =
        prepare_exactly(&Scenario::parse(&challenge(&format!("{handed_over}crash S1"))).unwrap())
            .unwrap();

    let start = player("cluster servers=3 leader=S1");
    let attempt =
        super::Attempt::begin(playback.challenge.unwrap().goal, start.simulation().world());
    let allows = |action| attempt.allows(&parse_action(action).unwrap());
    assert!(!allows("crash S1") && allows("crash S2"));

    // It forbade nothing when older homework was done.
    let old = Scenario::parse(&challenge("crash S1")).unwrap().for_work_of(Revision(7)).unwrap();
    assert!(play_exactly(&old).is_ok());
}
