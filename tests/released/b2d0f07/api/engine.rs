//! A caller of `raftbank-engine`.

use raftbank_engine::action::{self, Action, Trick};
use raftbank_engine::bank::{Operation, Refusal, Reply, Verdict};
use raftbank_engine::base::{AccountId, ClientId, Index, Map, Rules, ServerId, Span, Time};
use raftbank_engine::check::Property;
use raftbank_engine::scenario::parse_action;
use raftbank_engine::server::{Fact, Packet, Unreadable};
use raftbank_engine::sim::swarm::{self, Kind, Options, Wrong};
use raftbank_engine::sim::{ActError, Config, Disks, Down, RepairStage, Simulation, Stamped};
use raftbank_engine::trace::{Event, Passage, StopReason, What};
use raftbank_engine::why::{self, Question};

fn id(number: u8) -> ServerId {
    ServerId::new(number).unwrap()
}

fn run(simulation: &mut Simulation, seconds: u64) {
    simulation.run_until(simulation.world().now() + Span::secs(seconds));
}

/// Three servers that S1 leads, after Alice has paid Bob 4.
fn paid() -> Simulation {
    let config = Config {
        servers: 3,
        spares: 0,
        clients: 2,
        opening_balance: 10,
        opening_exceptions: Map::new(),
        history: String::new(),
        difficulty: 4,
        attempts_per_second: 100_000,
        block_capacity: 3,
        mempool_capacity: 64,
        election_timeout_min: Span::ms(300),
        election_timeout_max: Span::ms(600),
        heartbeat_interval: Span::ms(50),
        client_timeout: Span::ms(500),
        disk_sync: Span::ms(1),
        disk_quota: None,
        compact_after: 64,
        network: raftbank_engine::channel::Settings::default(),
        rules: Rules::ALL_ON,
    };
    let mut simulation = Simulation::new(config, 7, Disks::default()).unwrap();
    simulation.act(Action::Nudge { server: id(1) }).unwrap();
    run(&mut simulation, 1);
    let operation = Operation::Transfer { to: AccountId::new(2).unwrap(), amount: 4 };
    let client = ClientId::new(1).unwrap();
    simulation.act(Action::Submit { client, operation, via: Some(id(1)) }).unwrap();
    run(&mut simulation, 1);
    simulation
}

/// The one server that an action is aimed at.
fn target(action: &Action) -> Option<ServerId> {
    use Action::*;
    use Trick::*;
    use action::Chaos::*;
    match action {
        Crash { server }
        | Restart { server }
        | Isolate { server }
        | Pause { server }
        | Resume { server }
        | Clock { server, rate: _ }
        | TransferLeadership { to: server }
        | Stop { server }
        | Snapshot { server }
        | Nudge { server }
        | Edit { server, key: _, value: _ }
        | FillDisk { server }
        | Lie { server, trick: None | Some(InventPayments | TwoChains | VoteForAll) }
        | Lie { server, trick: Some(ForgetBlocks | ClaimMore | IgnorePayments) } => Some(*server),
        Submit {
            client: _,
            operation: Operation::Transfer { to: _, amount: _ } | Operation::Balance,
            via,
        } => *via,
        Partition { groups: _ }
        | Heal
        | Unite
        | Cut { from: _, to: _ }
        | Mend { from: _, to: _ }
        | Network { settings: _ }
        | Link { from: _, to: _, settings: _ }
        | Tamper { from: _, to: _ }
        | Members { membership: _ }
        | Drop { message: _ }
        | Delay { message: _, by: _ }
        | Duplicate { message: _ }
        | Load { rate: _ }
        | Chaos { strength: Off | Calm | Lossy | Hostile } => None,
    }
}

/// The reply that a server decided on in an event.
fn decided_reply(event: &Event) -> Option<&Reply> {
    use Fact::*;
    let Event { id: _, at: _, cause: _, what } = event;
    let fact = match what {
        What::Server(_, fact) => fact,
        What::Acted(_)
        | What::Sent(_)
        | What::Duplicated(_)
        | What::Arrived(_)
        | What::Tampered(_)
        | What::Dropped(_, _)
        | What::Timer(_)
        | What::Client(_, _)
        | What::Persisted(_, _)
        | What::Crashed { server: _, kept: _, lost: _ }
        | What::Stopped(_, _) => return None,
    };
    match fact {
        Replied(reply) => Some(reply),
        Recovered { term: _, vote: _, snapshot: _, blocks: _ }
        | EnteredTerm(_)
        | BecameFollower(_, _)
        | BecamePreCandidate(_)
        | BecameCandidate(_)
        | BecameLeader(_)
        | Voted(_, _)
        | MiningBegan { height: _, transactions: _ }
        | Mined { block: _, attempts: _ }
        | MiningDropped { height: _, attempts: _ }
        | Truncated(_)
        | Appended(_)
        | BlockRefused { from: _, height: _, why: _ }
        | SnapshotTaken(_)
        | SnapshotInstalled { from: _, checkpoint: _ }
        | SnapshotRefused { from: _, height: _, why: _ }
        | MembershipChanged(_)
        | TransferBegan(_)
        | TransferGivenUp(_)
        | Committed(_)
        | Applied { block: _, balances: _ }
        | Queued(_)
        | Relayed(_, _)
        | Held(_) => None,
    }
}

#[test]
fn a_payment_is_followed_through_the_trace() {
    let simulation = paid();
    let Stamped { at, after_steps: _, action } = &simulation.world().actions()[1];
    assert_eq!((*at, target(action)), (Time(1_000_000), Some(id(1))));

    let reply = simulation.trace().iter().find_map(decided_reply).unwrap();
    let Reply { id: _, verdict } = reply;
    match verdict {
        Verdict::Committed { height } => assert_eq!(*height, Index(2)),
        Verdict::Refused { height: _, refusal: Refusal::InsufficientFunds { balance: _ } }
        | Verdict::Balance { committed: _, pending: _, height: _ }
        | Verdict::Invalid { reason: _ }
        | Verdict::Stale { lowest_accepted: _ }
        | Verdict::Busy => panic!("Alice has enough money"),
    }
    let mut passages = simulation.trace().iter().filter_map(|event| event.what.passage());
    assert!(passages.any(|Passage { message: _, from: _, to: _, packet }| match &**packet {
        Packet::Reply(sent, _) => sent == reply,
        Packet::Raft(_, _) | Packet::Request(_) | Packet::Relay { request: _, hops: _ } => false,
    }));
    assert!(simulation.judges().is_clean());
}

#[test]
fn a_damaged_server_is_repaired() {
    let mut simulation = paid();
    let server = id(2);
    let edit = Action::Edit { server, key: "state".to_owned(), value: Some("garbage".to_owned()) };
    for action in [Action::Crash { server }, edit, Action::Restart { server }] {
        simulation.act(action).unwrap();
    }
    match simulation.world().node(server).unwrap().down().unwrap() {
        Down::Stopped(StopReason::Unreadable(Unreadable { key, why: _ })) => {
            assert_eq!(key, "state");
        }
        Down::Stopped(StopReason::DiskFull { key: _ } | StopReason::Planned) | Down::Crashed => {
            panic!("its state cannot be read")
        }
    }
    assert!(simulation.world().can_repair(server));
    assert_eq!(parse_action("repair S2").unwrap(), Action::repair(server));
    simulation.act(Action::repair(server)).unwrap();
    assert_eq!(simulation.world().repair_stage(server), Some(RepairStage::Leaving));
    run(&mut simulation, 10);
    assert_eq!(simulation.world().repair_stage(server), None);
    let raft = simulation.world().server(server).unwrap().raft();
    assert!(raft.membership().is_voter(server) && !raft.is_abstaining());
}

#[test]
fn an_impossible_action_is_refused() {
    use ActError::*;
    match paid().act(Action::Restart { server: id(1) }).unwrap_err() {
        IsUp(server) => assert_eq!(server, id(1)),
        NoServer(_)
        | NoClient(_)
        | NoLink(_)
        | IsDown(_)
        | IsPaused(_)
        | IsNotPaused(_)
        | Clock(_)
        | Load(_)
        | NoLeader
        | MembersUnderWay(_)
        | Change(_)
        | Transfer(_)
        | NoMessage(_)
        | Gone(_)
        | Waits(_, _)
        | Delay(_)
        | Groups(_)
        | Network(_)
        | Edit
        | NobodySigns
        | Submit(_) => panic!("S1 is up"),
    }
}

#[test]
fn a_question_is_answered() {
    let simulation = paid();
    let question: Question = "S2 vote S1".parse().unwrap();
    match &question {
        Question::Vote { voter, candidate } => assert_eq!((*voter, *candidate), (id(2), id(1))),
        Question::NoLeader
        | Question::Server(_)
        | Question::Block { server: _, height: _ }
        | Question::Hash(_)
        | Question::Request(_) => panic!("it asks about a vote"),
    }
    let answer = why::answer(simulation.world(), simulation.trace(), &question).to_string();
    assert!(answer.contains("S2"), "{answer}");
}

#[test]
fn the_swarm_passes_with_all_rules_and_fails_without_one() {
    let options = Options { rules: Rules::ALL_ON, digest: false, sought: None };
    let swarm::Report { seed, servers: _, events, time: _, height: _, requests: _, digest } =
        swarm::run_with(1, &options).unwrap();
    assert!(seed == 1 && events > 0 && digest.is_none());

    let rules = Rules::ALL_ON.without("election-restriction".parse().unwrap());
    let options = Options { rules, digest: false, sought: Some(Property::LeaderCompleteness) };
    let failure = (0..1000).find_map(|seed| swarm::run_with(seed, &options).err()).unwrap();
    let swarm::Failure { seed: _, wrong, run: _, peace_at: _, events: _, sought: _, before: _ } =
        failure;
    let Wrong { kind, why } = wrong;
    match kind {
        Kind::Broken(property) => assert_eq!(property, Property::LeaderCompleteness),
        Kind::Unjust | Kind::Stuck | Kind::Late | Kind::LeftOver | Kind::Assertion => {
            panic!("{why}")
        }
    }
}

#[test]
fn the_invariants_are_listed() {
    use Property::*;
    let properties: [Property; 19] = Property::ALL;
    let of_the_paper = properties.into_iter().filter(|property| match property {
        ElectionSafety | LeaderAppendOnly | LogMatching | LeaderCompleteness
        | StateMachineSafety => true,
        ValidChain | Conservation | NoOverdraft | ExactlyOnce | AcknowledgedStays
        | ReplicaAgreement | Linearizability | OneVote | NothingGoesBack | OrderedHeights
        | TrueSnapshot | NoPhantoms | Durability | SoundDisk => false,
    });
    assert_eq!(of_the_paper.count(), 5);
}
