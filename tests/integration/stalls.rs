//! Plays the scenarios in `tests/data/stalls`, each of which shows a fault of engine revision 5, and
//! opens the banks that it leaves stalled. Also interrupts the changes of members that stall on
//! revision 6.

use raftbank::base::{Revision, Span};
use raftbank::disk::MemoryDisk;
use raftbank::scenario::{Preparation, Scenario, TextOrigin, parse_action, play_exactly};
use raftbank::server::Fact;
use raftbank::sim::swarm::{FailureReason, SwarmRun};
use raftbank::sim::{Action, Disks, Mirror, Simulation};
use raftbank::trace::EventKind;

/// Each scenario, with a part of the failure that the swarm reports for it on revision 5.
const CASES: [(&str, &str); 8] = [
    ("honest_leader_is_refused", "after it installed a snapshot"),
    ("torn_snapshot_stalls_the_bank", "after a restart from its snapshot"),
    ("certificate_names_a_dropped_block", "after a block was overwritten"),
    ("audit_after_a_snapshot", "after it installed a snapshot"),
    ("audit_after_a_torn_snapshot", "after a restart from its snapshot"),
    ("removed_server_keeps_leading", "knows that its removal is committed"),
    ("slow_follower_fills_its_disk", "blocks without a snapshot"),
    ("stop_never_ends", "after it was asked to stop"),
];

fn text_of(name: &str) -> String {
    std::fs::read_to_string(format!("tests/data/stalls/{name}.txt")).unwrap()
}

fn played(text: &str) -> Simulation {
    play_exactly(&Scenario::parse(text).unwrap()).unwrap_or_else(|error| panic!("{text}{error}")).1
}

/// Plays a scenario on revision 5, without what it expects of a working bank.
fn on_revision_5(name: &str) -> Simulation {
    let text = text_of(name).replace("\ncluster ", "\ncluster revision=5 ");
    let lines = text.lines().filter(|line| !line.starts_with("expect"));
    let lines = lines.map(|line| if line.ends_with("within 10s") { "run 10s" } else { line });
    played(&lines.collect::<Vec<_>>().join("\n"))
}

/// Repeats a run under the swarm's checks.
fn verdict_of_swarm(simulation: &Simulation) -> Result<(), FailureReason> {
    let run = simulation.to_run();
    let start = Simulation::new(run.config, run.seed, run.disks).unwrap();
    let mut driver = SwarmRun::new(start, false, None);
    let mut steps = 0;
    for stamped in run.actions {
        (steps..stamped.after_steps).for_each(|_| assert!(driver.step(stamped.at)));
        steps = stamped.after_steps;
        if driver.now() < stamped.at {
            driver.run_until(stamped.at)?;
        }
        assert!(driver.act(stamped.action));
    }
    driver.run_until(run.until)
}

fn assert_chains_prove_commits(simulation: &Simulation, name: &str) {
    for server in simulation.world().nodes().filter_map(|(_, node)| node.server()) {
        let Some(chain) = server.excerpt() else { continue };
        let proved = chain.verify().map(|block| block.map(|block| block.height()));
        assert_eq!(proved, Ok(Some(server.raft().commit())), "{name}: {}", server.id());
    }
}

fn has_refusal(simulation: &Simulation) -> bool {
    let mut events = simulation.trace().iter();
    events.any(|event| matches!(event.kind, EventKind::Server(_, Fact::BlockRefused { .. })))
}

#[test]
fn each_scenario_passes_and_the_swarm_names_its_fault_on_revision_5() {
    for (name, fault) in CASES {
        let today = played(&text_of(name));
        assert_eq!(verdict_of_swarm(&today), Ok(()), "{name}");
        assert_chains_prove_commits(&today, name);
        let failure = verdict_of_swarm(&on_revision_5(name)).expect_err(name);
        assert!(failure.why.contains(fault), "{name}: {failure}");
    }
}

/// The stalled leader campaigns first, as it would win any election that it starts.
#[test]
fn a_bank_that_was_saved_in_a_stall_goes_on_when_it_is_opened() {
    for (name, _) in &CASES[..3] {
        let mut stalled = on_revision_5(name);
        assert!(has_refusal(&stalled), "{name}");
        let mut mirror = Mirror::new(MemoryDisk::default());
        mirror.copy_all(&mut stalled).unwrap();
        let leader = stalled.world().leader().unwrap();
        let members = stalled.world().server(leader).unwrap().raft().membership();

        let mut config = stalled.world().config().clone();
        config.rules.revision = Revision::CURRENT;
        let disks = Disks::load(mirror.storage()).unwrap();
        let mut bank = Simulation::new(config, stalled.world().seed(), disks).unwrap();
        mirror.act(&mut bank, Action::Nudge { server: leader }).unwrap();
        mirror.act(&mut bank, parse_action("Bob: transfer Carol 1").unwrap()).unwrap();
        let end = bank.world().now() + Span::secs(5);
        while mirror.step_by(&mut bank, end) {}

        assert!(!has_refusal(&bank), "{name}");
        assert_eq!(bank.checkers().violations().next(), None, "{name}");
        for member in members.all().map(|id| bank.world().server(id).unwrap()) {
            assert_eq!(member.raft().membership(), members, "{name}");
            assert!(member.committed_ledger().balances().values().eq(&[90, 109, 101]), "{name}");
        }
        assert_chains_prove_commits(&bank, name);
        assert_eq!(Disks::load(mirror.storage()).unwrap(), bank.world().disks(), "{name}");
    }
}

#[test]
fn a_stalled_bank_with_an_unreadable_disk_goes_on_after_a_repair_and_another_reload() {
    let stalled = on_revision_5("honest_leader_is_refused");
    let server = stalled.world().leader().unwrap();
    let mut config = stalled.world().config().clone();
    config.rules.revision = Revision::CURRENT;
    let visit = |disks, repair: Option<Action>| {
        let mut bank = Simulation::new(config.clone(), stalled.world().seed(), disks).unwrap();
        for action in repair.into_iter().chain([Action::Nudge { server }]) {
            bank.act(action).unwrap();
        }
        bank.run_until(bank.world().now() + Span::secs(3));
        bank
    };
    let mut disks = stalled.world().disks();
    disks.servers.get_mut(&server).unwrap().insert("junk".into(), "x".into());
    let repaired = visit(disks, Some(Action::Repair { server }));
    assert!(has_refusal(&repaired));

    let reloaded = visit(repaired.world().disks(), None);
    assert!(!has_refusal(&reloaded));
    assert!(reloaded.world().clients().all(|client| client.unanswered() == 0));
    assert!(reloaded.checkers().committed().height() > repaired.checkers().committed().height());
}

#[test]
fn without_opening_blocks_a_new_leader_finishes_a_change_of_members() {
    const REQUESTED: &str = "";
    const APPENDED: &str = "run until S2 has 2 and S3 has 2";
    const COMMITTED: &str = "run until S2 commits 2 and S3 commits 2 and S4 commits 2";
    for (stage, signatures) in [
        (REQUESTED, ""),
        (REQUESTED, "on=signatures"),
        (APPENDED, ""),
        (APPENDED, "on=signatures"),
        (COMMITTED, "on=signatures"),
    ] {
        for revision in [Revision(6), Revision::CURRENT] {
            let text = format!(
                "# The leader crashes during a change, and nobody pays afterwards.\n\
                 cluster servers=4 spares=1 leader=S1 off=opening-block attempts=5000 \
                 revision={revision} {signatures}\n\
                 Alice: transfer Bob 1\n\
                 run until quiet\n\
                 members S1-S2-S3-S4\n\
                 {stage}\n\
                 crash S1\n\
                 run 15s\n"
            );
            let bank = played(&text);
            let committed = bank.checkers().committed();
            let members = committed.membership_at(committed.height()).unwrap();
            let has_ended = members.to_string() == "S1-S2-S3-S4";
            assert_eq!(has_ended, revision == Revision::CURRENT, "{text}");
            assert!(bank.checkers().is_clean(), "{text}");
        }
    }
}

/// A teacher's lesson may rest on a fault that a later revision has mended.
#[test]
fn a_released_lesson_keeps_the_revision_on_which_its_intended_answer_is_right() {
    let set_up = text_of("stop_never_ends");
    let lesson = format!(
        "{}step \"S3 is stopped.\"\npredict \"Does it go down?\"\nanswer \"Yes\" if S3 down\n\
         answer \"No\" if S3 up intended\nstop S3\nrun 1s\n",
        &set_up[..set_up.find("stop S3").unwrap()]
    );
    let lesson = Scenario::parse(&lesson).unwrap();
    let mut preparation = Preparation::of(&lesson, TextOrigin::SharedUnnamed, u64::MAX).unwrap();
    while !preparation.advance(u64::MAX).unwrap() {}
    let prepared = preparation.into_lesson();
    assert_eq!(prepared.revision(), Revision(5));
}
