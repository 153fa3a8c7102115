//! Tests of time travel: a seek reproduces a past state exactly, and branches do not affect each
//! other.

use super::*;
use crate::sim::run::TurnResult;
use crate::sim::swarm::hostile_run;
use crate::sim::{Chaos, Config, Disks, LoadRate, Mirror, Stamped};
use crate::trace::EventId;
use raftbank_bank::bank::Operation;
use raftbank_bank::base::random::stream;
use raftbank_bank::base::{AccountId, ClientId, ServerId, Span};
use raftbank_bank::disk::{Disk, MemoryDisk};
use rand::RngExt;
use std::assert_matches;
use test_effort::effort;

/// Dense checkpoints, so that most seeks in a short random run start in its middle.
const PACE: Pace = Pace { between: 200, lead_in: 100 };

/// Returns the whole state for comparison: the world as `Debug` text, and its many actions as
/// values.
fn full_state(simulation: &Simulation) -> (String, Vec<Stamped>) {
    let mut world = simulation.world().without_actions();
    // The set of unsaved clients is not part of the run.
    world.take_unsaved();
    (format!("{world:?}"), simulation.world().actions().to_vec())
}

fn assert_same(sought: &Simulation, expected: &Simulation, label: &str) {
    assert_eq!(sought.world().turn(), expected.world().turn(), "{label}");
    assert_eq!(sought.world().now(), expected.world().now(), "{label}");
    assert_eq!(sought.event_turn(), expected.event_turn(), "{label}");
    assert!(full_state(sought) == full_state(expected), "{label}: the worlds differ");
    assert!(sought.checkers() == expected.checkers(), "{label}: the checkers differ");
    assert!(sought.metrics() == expected.metrics(), "{label}: the metrics differ");
    assert_eq!(sought.trace().last_id(), expected.trace().last_id(), "{label}");
    let from = EventId(sought.trace().forgotten());
    // The starting point of a seek is an estimate, so allow a margin.
    let enough = (PACE.lead_in / 4).min(expected.trace().last_id().0);
    assert!(sought.trace().last_id().0 - from.0 >= enough, "{label}: the lead-in is in the trace");
    let text = |simulation: &Simulation| {
        simulation.trace().after(from).map(|event| event.to_string()).collect::<Vec<_>>()
    };
    assert!(text(sought) == text(expected), "{label}: the traces differ");
}

fn history_of(run: &Run) -> History {
    let mut replay = run
        .clone()
        .replay()
        .expect("the replay starts")
        .observed_by(|start| Recorder::paced(start, PACE));
    while !replay.advance(10_000).expect("the replay is exact") {}
    replay.into_history()
}

fn finish_seek(mut seek: Seek, tip: &Simulation) -> Simulation {
    while !seek.advance(tip, 500) {}
    seek.into_simulation()
}

/// Returns a run under load and chaos.
fn run_with_chaos(seed: u64) -> Run {
    let config = Config { difficulty: 2, ..Config::default() };
    let mut simulation =
        Simulation::new(config, seed, Disks::default()).expect("the settings are valid");
    simulation.act(Action::Load { rate: LoadRate::per_second(10) }).expect("the rate is valid");
    simulation.act(Action::Chaos { strength: Chaos::Hostile }).expect("chaos can always be set");
    simulation.run_until(Time::ZERO + Span::secs(12));
    simulation.to_run()
}

/// A seek gives the state that the run had at that moment, and the run continues from there as it
/// did.
#[test]
fn a_seek_reproduces_the_past_state() {
    let mut midway = 0;
    let hostile = (0..effort(6, 24)).map(|seed| (seed, hostile_run(seed)));
    let chaotic = (0..effort(2, 6)).map(|seed| (seed, run_with_chaos(seed)));
    for (seed, run) in hostile.chain(chaotic) {
        let history = history_of(&run);
        let (tip, turns) = (history.tip(), history.tip().world().turn());
        let mut rng = stream(seed, "moments");
        let mut moments: Vec<u64> = (0..3).map(|_| rng.random_range(0..=turns)).collect();
        moments.sort_unstable();
        let mut stopped = run.replay().expect("the replay starts");
        for turn in moments {
            let label = format!("seed {seed}, turn {turn} of {turns}");
            midway += u64::from(history.begins_at(Moment::Turn(turn)) > 0);
            while stopped.simulation().world().turn() < turn {
                assert!(!stopped.advance(1).expect("the replay is exact"), "{label}");
            }
            let expected = stopped.simulation();
            let sought = finish_seek(history.seek(Moment::Turn(turn), None), tip);
            assert_same(&sought, expected, &label);

            let event = expected.trace().last_id();
            let sought = finish_seek(history.seek(Moment::Event(event), None), tip);
            assert_eq!(sought.world().turn(), expected.event_turn(), "{label}: by its event");

            let time = expected.world().now();
            let sought = finish_seek(history.seek(Moment::Time(time), None), tip);
            assert_eq!(sought.world().now(), time, "{label}: by its time");
            assert!(sought.world().turn() >= turn, "{label}: nothing of that time is missing");

            // A seek from `shown` leads to the same moment.
            let later = Moment::Turn((turn + 50).min(turns));
            let via_shown = finish_seek(history.seek(later, Some(expected)), tip);
            let straight = finish_seek(history.seek(later, None), tip);
            assert!(
                full_state(&via_shown) == full_state(&straight),
                "{label}: from the shown simulation"
            );

            let mut end = sought;
            while seek::repeat(&mut end, tip, Time(u64::MAX)) != TurnResult::End {}
            end.set_clock(tip.world().now());
            assert!(full_state(&end) == full_state(tip), "{label}: the world at the end");
            assert!(end.checkers() == tip.checkers(), "{label}: the checkers at the end");
            assert!(end.metrics() == tip.metrics(), "{label}: the metrics at the end");
        }
    }
    assert!(
        midway > effort(2, 30),
        "only {midway} of these moments were reached from the middle of a run"
    );
}

#[test]
fn a_step_back_undoes_one_event() {
    let run = hostile_run(3);
    let history = history_of(&run);
    let tip = history.tip();
    let mut at = finish_seek(history.seek(Moment::Turn(tip.world().turn() / 2), None), tip);
    for _ in 0..20 {
        let last = at.trace().last_id();
        let before = finish_seek(history.seek(Moment::Turn(at.event_turn() - 1), Some(&at)), tip);
        assert!(before.trace().last_id() < last);
        let mut again = before.clone();
        while again.trace().last_id() < last {
            let result = seek::repeat(&mut again, tip, Time(u64::MAX));
            assert_eq!(result, TurnResult::Made);
        }
        assert_eq!(again.trace().last_id(), last, "the next event is that one again");
        at = before;
    }
}

#[test]
fn seeking_a_mark_reaches_its_event() {
    let run = hostile_run(5);
    let history = history_of(&run);
    let crash = history.marks().iter().find(|mark| matches!(mark.kind, MarkKind::Crashed(_)));
    let crash = crash.expect("some server crashes in this run");
    let there = finish_seek(history.seek(Moment::Turn(crash.turn), None), history.tip());
    assert_eq!(there.world().now(), crash.at);
    let event = there.trace().get(crash.event).expect("the event is still in the trace");
    assert_eq!(event.kind.to_string(), *crash.words);
    assert_eq!(there.event_turn(), crash.turn, "nothing has happened since");
    let before = finish_seek(history.seek(Moment::Turn(crash.turn - 1), None), history.tip());
    assert!(before.trace().get(crash.event).is_none());
}

/// Returns a bank of three servers after two seconds, and the storage that mirrors it.
fn saved_bank() -> (Branches, Mirror<MemoryDisk>) {
    let config = Config { servers: 3, difficulty: 0, ..Config::default() };
    let simulation = Simulation::new(config, 7, Disks::default()).expect("the settings are valid");
    let mut branches = Branches::new(History::new(simulation));
    let mut mirror = Mirror::new(MemoryDisk::new());
    branches.drive_live(|tip| mirror.copy_all(tip)).expect("there is room");
    run(&mut branches, &mut mirror, 2_000);
    (branches, mirror)
}

fn run(branches: &mut Branches, mirror: &mut Mirror<MemoryDisk>, ms: u64) {
    let until = branches.shown().world().now() + Span::ms(ms);
    while branches.step_by(until, mirror) {}
    branches.set_clock(until);
}

fn pay(amount: u64) -> Action {
    let operation = Operation::Transfer { to: AccountId::new(2).expect("Bob"), amount };
    Action::Submit { client: ClientId::new(1).expect("Alice"), operation, via: None }
}

fn look_at(branches: &mut Branches, to: Moment) {
    let viewed = branches.viewed();
    let (id, there) = (viewed.id(), finish_seek(viewed.seek(to), viewed.history().tip()));
    branches.look_at(id, there);
}

/// Asserts that a storage holds exactly what a world's disks hold.
fn assert_mirrors(mirror: &Mirror<MemoryDisk>, simulation: &Simulation) {
    let kept = Disks::load(mirror.storage()).expect("it can be read");
    for (id, node) in simulation.world().nodes() {
        let image = kept.servers.get(&id).cloned().unwrap_or_default();
        assert!(image == *node.disk().image(), "{id}");
    }
    for client in simulation.world().clients() {
        let record = simulation.world().client_record(client.id());
        assert_eq!(kept.clients.get(&client.id()), record, "{}", client.id());
    }
}

#[test]
fn viewing_the_past_changes_nothing() {
    let (mut branches, mut mirror) = saved_bank();
    branches.act(pay(5), &mut mirror).expect("Alice can submit");
    run(&mut branches, &mut mirror, 1_000);
    let (kept, end) = (mirror.storage().clone(), full_state(branches.shown()));
    look_at(&mut branches, Moment::Time(Time(1_500_000)));
    assert!(branches.viewed().looks_back() && !branches.is_live_now());
    assert_eq!(branches.shown().world().now(), Time(1_500_000));
    assert!(branches.shown().world().actions().is_empty());
    // It replays up to the end of the branch and no further.
    run(&mut branches, &mut mirror, 1_499);
    assert!(branches.viewed().looks_back());
    assert_eq!(*mirror.storage(), kept, "the storage has not been touched");
    branches.back_to_now();
    assert!(full_state(branches.shown()) == end && branches.is_live_now());
    assert_mirrors(&mirror, branches.shown());
}

/// The storage follows the crashes and restarts of chaos like any others.
#[test]
fn the_storage_follows_load_and_chaos() {
    let (mut branches, mut mirror) = saved_bank();
    let rate = LoadRate::per_second(40);
    branches.act(Action::Load { rate }, &mut mirror).expect("the rate is valid");
    let strength = Chaos::Hostile;
    branches.act(Action::Chaos { strength }, &mut mirror).expect("chaos can always be set");
    for _ in 0..3_000 {
        run(&mut branches, &mut mirror, 10);
        assert_mirrors(&mirror, branches.shown());
    }
    let crashes = |mark: &&Mark| matches!(mark.kind, MarkKind::Crashed(_));
    let crashed = branches.live().history().marks().iter().filter(crashes).count();
    assert!(crashed > 3, "{crashed} servers crashed");
}

/// If the user edits the disk of a server that chaos has crashed, the server reads the edit when it
/// restarts.
#[test]
fn a_storage_edit_is_read_when_chaos_restarts_a_server() {
    let (mut branches, mut mirror) = saved_bank();
    let strength = Chaos::Hostile;
    branches.act(Action::Chaos { strength }, &mut mirror).expect("chaos can always be set");
    let is_down = |branches: &Branches| {
        let mut nodes = branches.shown().world().nodes();
        nodes.find(|(_, node)| node.server().is_none()).map(|(id, _)| id)
    };
    while is_down(&branches).is_none() {
        run(&mut branches, &mut mirror, 10);
    }
    let id = is_down(&branches).expect("one is down");
    let key = format!("raftbank/{id}/state");
    mirror.storage_mut().write(&key, "rubbish").expect("there is room");
    while branches.shown().world().actions().len() == 1 {
        run(&mut branches, &mut mirror, 10);
    }
    let edited = &branches.shown().world().actions()[1].action;
    assert_matches!(edited, Action::Edit { server, .. } if *server == id, "{edited}");
    run(&mut branches, &mut mirror, 10);
    let node = branches.shown().world().node(id).expect("the server is in the cluster");
    let stopped = format!("{:?}", node.down());
    assert!(stopped.contains("Unreadable"), "{stopped}");
    let again = history_of(&branches.live().history().tip().to_run());
    assert!(full_state(again.tip()) == full_state(branches.live().history().tip()));
}

#[test]
fn a_replay_continues_beyond_the_end_of_the_branch() {
    let (mut branches, mut mirror) = saved_bank();
    look_at(&mut branches, Moment::Time(Time(1_900_000)));
    run(&mut branches, &mut mirror, 500);
    assert!(branches.is_live_now());
    assert_eq!(branches.live().history().tip().world().now(), Time(2_400_000));
    assert_mirrors(&mirror, branches.shown());
}

#[test]
fn acting_in_the_past_creates_a_branch() {
    let (mut branches, mut mirror) = saved_bank();
    branches.act(pay(5), &mut mirror).expect("Alice can submit");
    run(&mut branches, &mut mirror, 1_000);
    let (kept, end, main) =
        (mirror.storage().clone(), full_state(branches.shown()), branches.viewed().id());
    look_at(&mut branches, Moment::Time(Time(1_500_000)));
    let refused =
        branches.act(Action::Restart { server: ServerId::new(1).expect("S1") }, &mut mirror);
    assert_matches!(refused, Err(BranchError::Act(_)));
    assert_eq!(branches.iter().len(), 1, "a rejected action creates no branch");

    let id =
        branches.act(pay(30), &mut mirror).expect("Alice can submit").expect("a branch is created");
    assert_eq!(branches.viewed().id(), id);
    assert_eq!(branches.viewed().name(), "Branch 2");
    let fork = branches.viewed().fork().expect("it forked from the first branch");
    assert_eq!((fork.parent, fork.at), (main, Time(1_500_000)));
    run(&mut branches, &mut mirror, 1_500);
    assert_eq!(*mirror.storage(), kept, "only the live branch is kept");
    assert!(full_state(branches.live().shown()) == end, "the first branch is unchanged");

    // Each branch replays as a run of its own.
    for branch in branches.iter() {
        let again = history_of(&branch.history().tip().to_run());
        assert!(full_state(again.tip()) == full_state(branch.history().tip()), "{}", branch.name());
    }
}

#[test]
fn the_storage_holds_the_live_branch() {
    let (mut branches, mut mirror) = saved_bank();
    branches.act(pay(5), &mut mirror).expect("Alice can submit");
    run(&mut branches, &mut mirror, 1_000);
    look_at(&mut branches, Moment::Time(Time(1_500_000)));
    let main = branches.live().id();
    let id =
        branches.act(pay(30), &mut mirror).expect("Alice can submit").expect("a branch is created");
    run(&mut branches, &mut mirror, 1_000);
    branches.make_live(id, &mut mirror).expect("there is room");
    assert!(branches.is_live_now());
    assert_mirrors(&mirror, branches.shown());
    run(&mut branches, &mut mirror, 1_000);
    assert_mirrors(&mirror, branches.shown());
    // On the way back, Alice's record must be saved although she has sent nothing since.
    branches.make_live(main, &mut mirror).expect("there is room");
    assert_mirrors(&mirror, branches.live().shown());
    assert_eq!(branches.remove(main).err(), Some(RemoveError::Live));
}

#[test]
fn branch_names_are_validated_and_the_count_is_limited() {
    let (mut branches, mut mirror) = saved_bank();
    let main = branches.live().id();
    for made in 2..=BRANCHES_MAX {
        branches.view(main).expect("it exists");
        look_at(&mut branches, Moment::Time(Time(1_000_000)));
        branches.act(pay(1), &mut mirror).expect("Alice can submit").expect("a branch is created");
        assert_eq!(branches.viewed().name(), format!("Branch {made}"));
    }
    branches.view(main).expect("it exists");
    look_at(&mut branches, Moment::Time(Time(1_000_000)));
    assert_eq!(branches.act(pay(1), &mut mirror), Err(BranchError::TooMany));
    assert!(branches.viewed().looks_back(), "the view is unchanged");

    let second = branches.iter().nth(1).expect("it was made").id();
    assert_eq!(branches.rename(second, " \n"), Err(BranchError::Name));
    assert_eq!(branches.rename(second, &"é".repeat(NAME_MAX + 1)), Err(BranchError::Name));
    assert_eq!(
        branches.rename(second, "Your bank"),
        Err(BranchError::NameTaken("Your bank".to_owned()))
    );
    branches.rename(second, "  Without S1 ").expect("the name is unused");
    assert_eq!(branches.get(second).expect("it exists").name(), "Without S1");
    branches.remove(second).expect("it is not live");
    assert_eq!(branches.remove(second).err(), Some(RemoveError::Unknown));
    branches.act(pay(1), &mut mirror).expect("there is room").expect("a branch is created");
    assert_eq!(branches.viewed().name(), format!("Branch {}", BRANCHES_MAX + 1));
}

#[test]
fn branches_of_a_removed_branch_pass_to_its_parent() {
    let (mut branches, mut mirror) = saved_bank();
    let main = branches.live().id();
    look_at(&mut branches, Moment::Time(Time(1_000_000)));
    let second = branches.act(pay(1), &mut mirror).expect("Alice can submit").expect("a branch");
    run(&mut branches, &mut mirror, 500);
    look_at(&mut branches, Moment::Time(Time(1_200_000)));
    let third = branches.act(pay(2), &mut mirror).expect("Alice can submit").expect("a branch");
    assert_eq!(branches.viewed().fork().expect("it has a parent").parent, second);
    // A branch from a moment before the fork belongs to the parent.
    branches.view(second).expect("it exists");
    look_at(&mut branches, Moment::Time(Time(600_000)));
    branches.act(pay(3), &mut mirror).expect("Alice can submit").expect("a branch");
    assert_eq!(branches.viewed().fork().expect("it has a parent").parent, main);

    let second_fork =
        branches.get(second).expect("it exists").fork().expect("it forked from the first branch");
    branches.remove(second).expect("it is not live");
    assert_eq!(branches.get(third).expect("it exists").fork(), Some(second_fork));
}

#[test]
fn the_viewed_branch_can_be_removed_and_restored() {
    let (mut branches, mut mirror) = saved_bank();
    look_at(&mut branches, Moment::Time(Time(1_000_000)));
    let second = branches.act(pay(1), &mut mirror).expect("Alice can submit").expect("a branch");
    let removed = branches.remove(second).expect("it is not live");
    assert!(branches.is_live_now());
    branches.restore(removed);
    assert_eq!(branches.viewed().id(), second);
}

#[test]
fn two_branches_share_one_clock() {
    let (mut branches, mut mirror) = saved_bank();
    let main = branches.live().id();
    look_at(&mut branches, Moment::Time(Time(1_000_000)));
    branches.act(pay(1), &mut mirror).expect("Alice can submit").expect("a branch");
    branches.compare(Some(main)).expect("it is not the viewed branch");
    assert_eq!(branches.compare(Some(branches.viewed().id())), Err(BranchError::Itself));
    let compared = branches.compared().expect("it is shown");
    let there = finish_seek(compared.seek(Moment::Time(Time(1_000_000))), compared.history().tip());
    branches.look_at(main, there);
    for _ in 0..15 {
        run(&mut branches, &mut mirror, 100);
        while branches.follow(&mut mirror) {}
        let shown = branches.compared().expect("it is shown").shown();
        assert_eq!(shown.world().now(), branches.shown().world().now());
    }
    // The compared branch ran past its end, and the storage followed.
    assert_eq!(branches.live().history().tip().world().now(), Time(2_500_000));
    assert_mirrors(&mirror, branches.live().history().tip());
    assert!(mirror.storage().keys().expect("it can be read").len() > 3);
}
