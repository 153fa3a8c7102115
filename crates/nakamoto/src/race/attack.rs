//! One double-spend attack on the longest-chain protocol, carried out by ordinary nodes.
//!
//! The attacker runs an unchanged node, and keeps its blocks secret by cutting that node's links.
//! After each step of the network, `decide` looks at the public and the secret chain, and moves the
//! attack on to its next [`AttackStage`].

use super::RaceSettings;
use crate::mining::HashRate;
use crate::network::Network;
use crate::record::{Record, RequestRecord};
use crate::settings::NodeConfig;
use raftbank_bank::bank::{Ledger, Operation, Outcome, RequestId};
use raftbank_bank::base::random::CERTAIN;
use raftbank_bank::base::{AccountId, ClientId, Endpoint, ServerId, Span, Time};
use raftbank_bank::chain::DEFAULT_DIFFICULTY;
use raftbank_bank::channel::{self, DELAY_SHORTEST};
use raftbank_sim::action::Action;

/// Alice, the attacker, owns this much, and pays it twice.
const AMOUNT: u64 = 100;

/// The mean time between two blocks, of all miners together.
const INTERVAL: Span = Span::secs(1);

/// No message is lost, so nodes and clients hardly need to retry.
const RETRY: Span = Span::secs(60);

/// The difficulty, in bits, of the attacks that are only run to count their successes. It is low
/// enough to need [`HashRate::staggered`].
const COUNT_DIFFICULTY: u8 = 7;

/// An attempt to reverse a confirmed payment, which can be run step by step.
///
/// Alice's server mines a block in which she pays Carol, and withholds it. Then she pays the same
/// money to Bob in public, and mines on in secret. She publishes once Bob's payment is confirmed
/// and her chain is longer, or gives up [`Attack::GIVES_UP_BEHIND`] blocks behind.
#[derive(Debug)]
pub struct Attack {
    network: Network,
    attacker: ServerId,
    stage: AttackStage,
}

/// The progress of an [`Attack`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AttackStage {
    /// The attacker mines on the public chain until it finds a block with its payment to Carol,
    /// which it withholds.
    Preparing,
    /// The payment to Bob is public, and the attacker mines in secret.
    Racing,
    /// The attacker has published its longer chain.
    Published,
    /// The payment to Bob was confirmed, and is reversed.
    Succeeded,
    /// The attacker has given up, or was overtaken while it published.
    Failed,
}

impl Attack {
    /// The number of blocks behind at which the attacker gives up.
    pub const GIVES_UP_BEHIND: u64 = 30;

    /// Creates an attack to watch: S5 against four honest servers, at the bank's usual difficulty.
    pub fn new(settings: RaceSettings, seed: u64) -> Self {
        Self::start(settings, 4, DEFAULT_DIFFICULTY, seed)
    }

    /// Creates an attack that is cheap to run. With delays as short as these, honest servers never
    /// compete with each other, so one with all of their hash rate does the same.
    pub(super) fn for_count(settings: RaceSettings, seed: u64) -> Self {
        Self::start(settings, 1, COUNT_DIFFICULTY, seed)
    }

    fn start(settings: RaceSettings, honest: u8, difficulty: u8, seed: u64) -> Self {
        // The honest servers split the rest of the hash rate equally. The attacker comes last.
        let (share, whole) = (u64::from(settings.share_ppm), u64::from(CERTAIN));
        let node = |part, whole| NodeConfig {
            servers: honest + 1,
            difficulty,
            confirmations: settings.confirmations,
            retry: RETRY,
            hash_rate: Some(HashRate::share(INTERVAL, difficulty, part, whole).staggered()),
        };
        let mut nodes = vec![node(whole - share, whole * u64::from(honest)); honest.into()];
        nodes.push(node(share, whole));
        let opening = Ledger::open(&AccountId::first(3).map(|id| (id, AMOUNT)).collect());
        let opening = opening.expect("the balances are small");
        let links = channel::Settings {
            delay_min: DELAY_SHORTEST,
            delay_max: DELAY_SHORTEST,
            ..Default::default()
        };
        let mut network = Network::new(&nodes, &opening, links, seed);

        // The attacker still hears the public chain, but nobody hears of its payment to Carol.
        let attacker = server(honest + 1);
        for peer in ServerId::first(honest).map(Endpoint::Server) {
            network.act(&Action::Cut { from: Endpoint::Server(attacker), to: peer });
        }
        let mut attack = Self { network, attacker, stage: AttackStage::Preparing };
        attack.pay(TO_CAROL, attacker);
        attack
    }

    /// Runs the attack up to this time, or to its end.
    pub fn run_until(&mut self, time: Time) {
        while self.step_by(time) {}
    }

    pub fn now(&self) -> Time {
        self.network.now()
    }

    pub fn stage(&self) -> AttackStage {
        self.stage
    }

    pub fn attacker(&self) -> ServerId {
        self.attacker
    }

    pub fn record(&self) -> &Record {
        self.network.record()
    }

    /// Returns Alice's payment to Bob, once she has made it.
    pub fn payment(&self) -> Option<&RequestRecord> {
        self.record().request(request_id(TO_BOB))
    }

    fn step_by(&mut self, limit: Time) -> bool {
        let has_ended = matches!(self.stage, AttackStage::Succeeded | AttackStage::Failed);
        if has_ended || !self.network.step_by(limit) {
            return false;
        }
        self.stage = self.decide();
        true
    }

    /// The attacker's strategy. It reads the public chain from S1, which is honest, and returns the
    /// next stage.
    fn decide(&mut self) -> AttackStage {
        let [public, secret] = [server(1), self.attacker].map(|id| self.network.node(id).tree());
        let [public_height, secret_height] = [public, secret].map(|tree| tree.tip().height().0);
        let has_paid_carol = secret.executed(request_id(TO_CAROL)).is_some();
        let now = self.now();
        match self.stage {
            AttackStage::Preparing if has_paid_carol => {
                // Isolation keeps the attacker's node from adopting the chain that pays Bob.
                self.network.act(&Action::Isolate { server: self.attacker });
                self.pay(TO_BOB, server(1));
                AttackStage::Racing
            }
            AttackStage::Racing if public_height >= secret_height + Self::GIVES_UP_BEHIND => {
                AttackStage::Failed
            }
            AttackStage::Racing
                if secret_height > public_height
                    && self.payment().is_some_and(|payment| payment.confirmed(now).is_some()) =>
            {
                // Bob believes that he is paid, and the longer secret chain will replace his block.
                self.network.act(&Action::Heal);
                self.network.announce(self.attacker);
                AttackStage::Published
            }
            AttackStage::Published
                if self.payment().is_some_and(|payment| payment.reversed(now).is_some()) =>
            {
                AttackStage::Succeeded
            }
            AttackStage::Published if self.is_overtaken() => AttackStage::Failed,
            stage => stage,
        }
    }

    /// Returns whether the attacker's own node has switched to a chain in which Bob is paid.
    fn is_overtaken(&self) -> bool {
        let executed = self.network.node(self.attacker).tree().executed(request_id(TO_BOB));
        executed.is_some_and(|executed| executed.outcome == Outcome::Applied)
    }

    fn pay(&mut self, payment: Payment, via: ServerId) {
        let to = AccountId::new(payment.1).expect("the receiver has an account");
        let operation = Operation::Transfer { to, amount: AMOUNT };
        self.network.submit(request_id(payment), operation, Some(via));
    }
}

/// One of Alice's two payments: its sequence number, and the number of the receiver's account.
type Payment = (u64, u8);
const TO_CAROL: Payment = (1, 3);
const TO_BOB: Payment = (2, 2);

fn request_id((seq, _): Payment) -> RequestId {
    RequestId { client: ClientId::new(1).expect("Alice is client 1"), seq }
}

fn server(number: u8) -> ServerId {
    ServerId::new(number).expect("an attack has at most five servers")
}
