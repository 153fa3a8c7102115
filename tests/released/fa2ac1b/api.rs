//! Struct literals and exhaustive matches stop compiling if a released type gains a field or variant.

use raftbank::audit::{Conviction, Excerpt, Findings, audit};
use raftbank::base::{Map, Rule, Rules, Span, Time};
use raftbank::foreign::{Examination, Reader};
use raftbank::scenario::parse_action;
use raftbank::sim::run::{Finding, link};
use raftbank::sim::{Cluster, Config, Disks, Run, RunError, Simulation};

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
        network: raftbank::channel::Settings::default(),
        rules: Rules::ALL_ON.with(Rule::Signatures),
    };
    let mut simulation = Simulation::new(config, 7, Disks::default()).unwrap();
    simulation.act(parse_action("Alice: transfer Bob 4").unwrap()).unwrap();
    simulation.run_until(Time::ZERO + Span::secs(3));
    simulation
}

#[test]
fn a_run_is_made_shared_and_replayed() {
    let simulation = paid();
    let Cluster { config, seed, load: _, chaos: _ } = Cluster::of(simulation.world());
    let Run { version, name, disks, actions, until, steps, look, seal, .. } = simulation.to_run();
    let run = Run { version, name, config, seed, disks, actions, until, steps, look, seal };
    let mut replay = link::read(&link::write(&run)).unwrap().replay_sealing().unwrap();
    while !replay.advance(1000).unwrap() {}
    match replay.finding() {
        Finding::Unsealed => assert_eq!(replay.simulation().to_run(), run),
        Finding::Same(_) | Finding::Differs { said: _, seen: _, skipped: _ } => panic!("no seal"),
    }
    use RunError::*;
    match Run::from_json(r#"{"version":99}"#).unwrap_err() {
        Version(version) => assert_eq!(version, 99),
        TooLong | Malformed(_) | TooManySteps(_) | TooCostly | Text(..) | World(_) | Stamps
        | Action(..) => panic!("the version is read first"),
    }
}

#[test]
fn a_receipt_is_saved_and_audited() {
    let simulation = paid();
    let (_, receipt) = simulation.world().receipts("Alice".parse().unwrap()).next().unwrap();
    let text = serde_json::to_string(receipt).unwrap();
    assert!(Excerpt::is_one(&text));
    let Excerpt { bank, request, members, elections, blocks, commit } = text.parse().unwrap();
    let receipt = Excerpt { bank, request, members, elections, blocks, commit };
    assert_eq!(receipt.verify_receipt().unwrap().0.amount, 4);
    let Findings { committed, convictions, conflicts, apart } = audit(&[receipt]);
    assert!(matches!(committed[..], [Ok(Some(_))]) && conflicts.is_empty() && apart.is_empty());
    assert_eq!(convictions.first().map(|Conviction { lie, signatures: _ }| lie), None);
}

#[test]
fn a_log_is_checked() {
    let mut reader = Reader::new();
    reader.push(b"000001 LEAD S1 term=1\n000002 LEAD S2 term=1\n").unwrap();
    assert_eq!(Examination::new(reader.finish().unwrap()).finish().findings.len(), 1);
}
