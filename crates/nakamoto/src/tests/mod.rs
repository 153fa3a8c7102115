//! Tests of the protocol, from one tree up to whole comparisons.

mod comparison;
mod protocol;
mod race;
mod swarm;
mod tree;

use crate::Settings;
use crate::mining::HashRate;
use crate::network::Network;
use crate::settings::NodeConfig;
use raftbank_bank::bank::{Ledger, RequestId};
use raftbank_bank::base::{AccountId, ClientId, Span};
use raftbank_bank::channel;
use raftbank_sim::action::{Action, parse_action};

/// The lowest difficulty of a comparison, which keeps the tests quick.
const DIFFICULTY: u8 = 8;

/// Alice, Bob and Carol with 100 each.
fn opening() -> Ledger {
    Ledger::open(&AccountId::first(3).map(|id| (id, 100)).collect()).unwrap().without_sessions()
}

fn alice(seq: u64) -> RequestId {
    RequestId { client: ClientId::new(1).unwrap(), seq }
}

/// Creates a checked network of equal miners.
fn miners(servers: u8, settings: Settings, seed: u64) -> Network {
    let node = NodeConfig {
        servers,
        difficulty: DIFFICULTY,
        confirmations: settings.confirmations(),
        retry: Span::ms(500),
        hash_rate: Some(HashRate::share(settings.interval(), DIFFICULTY, 1, servers.into())),
    };
    let links = channel::Settings::default();
    Network::new(&vec![node; servers.into()], &opening(), links, seed).checked()
}

impl Network {
    /// Executes an action that is written as in a scenario. Requests are numbered across clients.
    fn command(&mut self, text: &str) {
        match parse_action(text).unwrap() {
            Action::Submit { client, operation, via } => {
                let seq = self.record().requests(self.now()).len() as u64 + 1;
                self.submit(RequestId { client, seq }, operation, via);
            }
            fault => assert!(self.act(&fault), "{text}"),
        }
    }

    fn run(&mut self, span: Span) {
        let end = self.now() + span;
        while self.step_by(end) {}
        assert_eq!(self.violations(), []);
    }

    fn summary(&self) -> crate::Summary {
        self.record().summary(self.now())
    }
}

fn amounts(summary: &crate::Summary) -> Vec<u64> {
    summary.balances.values().copied().collect()
}
