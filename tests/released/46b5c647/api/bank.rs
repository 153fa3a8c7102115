//! A caller of `raftbank-bank`, which wires three servers and a client without the simulation.

use raftbank_bank::bank::{Ledger, Operation, Outcome, RequestId, Transaction, Verdict};
use raftbank_bank::base::random::stream;
use raftbank_bank::base::{
    AccountId, ClientId, Endpoint, Membership, Rules, ServerId, Span, Term, Time,
};
use raftbank_bank::chain::{Candidate, Miner, genesis, verify};
use raftbank_bank::channel::{Channel, Fate, Settings};
use raftbank_bank::client::{self, Client, Status};
use raftbank_bank::disk::{Disk, MemoryDisk};
use raftbank_bank::server::{Limits, Packet, Server, Setup, Timing, Work};
use std::collections::BTreeMap;
use std::sync::Arc;

fn alice() -> ClientId {
    ClientId::new(1).unwrap()
}

fn bob() -> AccountId {
    AccountId::new(2).unwrap()
}

fn opening_ledger() -> Ledger {
    Ledger::open(&AccountId::first(2).map(|account| (account, 100)).collect()).unwrap()
}

/// Starts one of three servers from its disk.
fn start(id: ServerId, disk: &MemoryDisk, now: Time) -> Server {
    let opening = opening_ledger();
    let setup = Setup {
        rules: Rules::ALL_ON,
        servers: 3,
        membership: Membership::of(ServerId::first(3)),
        genesis: genesis(&opening),
        opening,
        timing: Timing {
            election_timeout_min: Span::ms(150),
            election_timeout_max: Span::ms(300),
            heartbeat_interval: Span::ms(50),
        },
        work: Work { difficulty: 8, attempts_per_second: 10_000, block_capacity: 10 },
        limits: Limits::default(),
        keys: None,
    };
    Server::recover(Arc::new(setup), id, disk, stream(7, &id.to_string()), now).unwrap()
}

#[test]
fn a_committed_payment_is_on_a_majority_of_the_disks() {
    let mut now = Time::ZERO;
    let mut servers = BTreeMap::new();
    for id in ServerId::first(3) {
        let disk = MemoryDisk::new();
        servers.insert(id, (start(id, &disk, now), disk));
    }
    let retries = client::Config::default();
    let mut client = Client::new(alice(), ServerId::first(3), retries, stream(7, "Alice"));
    client.submit(Operation::Transfer { to: bob(), amount: 10 }, None, now).unwrap();

    let mut channel = Channel::new(Settings::default());
    let mut random = stream(7, "channel");
    let mut in_flight: Vec<(Time, Endpoint, Endpoint, Packet)> = Vec::new();
    let verdict = loop {
        now += Span::ms(1);
        assert!(now < Time::ZERO + Span::secs(10), "Alice got no reply");

        // Deliver the messages that have arrived.
        for (_, from, to, packet) in in_flight.extract_if(.., |(at, ..)| *at <= now) {
            match (from, to, &packet) {
                (_, Endpoint::Server(id), _) => {
                    let (server, _) = servers.get_mut(&id).unwrap();
                    server.receive(from, &packet, now);
                }
                (Endpoint::Server(id), _, Packet::Reply(reply, _)) => {
                    client.receive(id, *reply, now)
                }
                _ => unreachable!("a client gets only replies"),
            }
        }

        // Fire the timers that are due, write to the disks, and collect what is to be sent.
        let mut outgoing = Vec::new();
        for (id, (server, disk)) in &mut servers {
            server.wake(now);
            let output = server.take_output();
            for batch in output.batches {
                disk.apply(&batch.writes).unwrap();
                server.synced(batch.ticket, now);
            }
            for (to, packet) in output.sends {
                outgoing.push((Endpoint::Server(*id), to, packet));
            }
        }
        client.wake(now);
        for (id, request) in client.take_output().sends {
            let packet = Packet::Request(request);
            outgoing.push((Endpoint::Client(alice()), Endpoint::Server(id), packet));
        }

        // The channel decides when each message arrives.
        for (from, to, packet) in outgoing {
            if let Fate::Arrives { first, .. } = channel.send(from, to, now, &mut random) {
                in_flight.push((first.at, from, to, packet));
            }
        }
        if let Status::Done { verdict, .. } = client.requests()[0].status {
            break verdict;
        }
    };
    assert!(matches!(verdict, Verdict::Committed { .. }), "{verdict:?}");

    let restarted = servers.iter().map(|(id, (_, disk))| start(*id, disk, now));
    let copies = restarted.filter(|server| server.pending_ledger().balance(bob()) == Some(110));
    assert!(copies.count() >= 2);
}

#[test]
fn a_mined_block_has_a_retried_payment_once() {
    let ledger = opening_ledger();
    let parent = genesis(&ledger);
    let id = RequestId { client: alice(), seq: 1 };
    let payment = Transaction { id, lowest_unanswered: 1, to: bob(), amount: 10 };

    let mut miner = Miner::new(Candidate::build(&parent, Term(1), 8, &ledger, [payment, payment]));
    let found = miner.attempt(1_000_000).unwrap();
    let block = miner.into_block(found.nonce);
    assert!(block.hash().to_string().starts_with("00"));
    assert_eq!(block.receipts().collect::<Vec<_>>(), [(&payment, Outcome::Applied)]);

    let after = verify(&parent, &block, &ledger).unwrap();
    assert_eq!((after.balance(bob()), after.total()), (Some(110), 200));
}
