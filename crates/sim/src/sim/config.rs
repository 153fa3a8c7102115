//! The settings of a run, with their defaults and validation.
//!
//! Validation reports several errors at once, each with its field. The history is checked only once
//! the opening balances are valid. [`Config::setup`] turns valid settings into what the servers
//! share: the genesis block, the keys and the limits.

use super::rule_fields;
use raftbank_bank::bank::{Ledger, history};
use raftbank_bank::base::{
    AccountId, ClientId, MAX_CLIENTS, MAX_SERVERS, Map, Membership, Rule, Rules, ServerId, Span,
};
use raftbank_bank::chain::{self, DEFAULT_DIFFICULTY, MAX_DIFFICULTY};
use raftbank_bank::channel;
use raftbank_bank::client;
use raftbank_bank::server::{Keys, Limits, Setup, Timing, Work};
use raftbank_bank::sign::Keyring;
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

/// The settings of a run. Together with the seed and the disk contents, they determine its initial
/// state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// The number of servers, 1 to 9.
    pub servers: u8,
    /// The number of servers, counted from the last, that start outside the cluster and can be
    /// added later.
    pub spares: u8,
    /// The number of clients, and so of accounts, 1 to 8.
    pub clients: u8,
    /// The opening balance of each account.
    pub opening_balance: u64,
    /// Accounts with a different opening balance.
    pub opening_exceptions: Map<AccountId, u64>,
    /// Payments made before the run, as lines of `from to amount`.
    pub history: String,
    /// Leading zero bits that a block's hash must have, 0 to 24.
    pub difficulty: u8,
    /// The mining speed: hashes per second of virtual time.
    pub attempts_per_second: u64,
    /// The maximum number of transactions in a block.
    pub block_capacity: u64,
    /// The maximum number of requests in a server's mempool.
    pub mempool_capacity: u64,
    pub election_timeout_min: Span,
    pub election_timeout_max: Span,
    /// The time between two heartbeats of an idle leader.
    pub heartbeat_interval: Span,
    /// The time after which a client first resends a request.
    pub client_timeout: Span,
    /// The time that a disk takes to make writes durable.
    pub disk_sync: Span,
    /// The capacity of each server's disk, in UTF-16 units of keys and values, as a browser
    /// measures its storage.
    pub disk_quota: Option<u64>,
    /// The number of applied blocks after which a server takes a snapshot and compacts its log.
    pub compact_after: u64,
    /// The initial network settings. Actions can change them during the run.
    pub network: channel::Settings,
    /// The rules of Raft and of the bank that are switched on, and the engine's revision: the
    /// version of its behaviour with which the run replays.
    #[serde(flatten, with = "rule_fields")]
    pub rules: Rules,
}

/// A setting that is out of its bounds.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{field}: {why}")]
pub struct ConfigError {
    /// The name of the field in [`Config`].
    pub field: &'static str,
    /// A description of the problem and of the valid values.
    pub why: String,
}

/// Realistic times: tens of milliseconds between the servers, as within one country.
impl Default for Config {
    fn default() -> Self {
        Self {
            servers: 5,
            spares: 0,
            clients: 3,
            opening_balance: 100,
            opening_exceptions: Map::new(),
            history: String::new(),
            difficulty: DEFAULT_DIFFICULTY,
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
            rules: Rules::ALL_ON,
            network: channel::Settings::default(),
        }
    }
}

impl Config {
    /// Returns the settings of the original program: three servers, three clients, seconds of
    /// delay.
    pub fn original() -> Self {
        Self {
            servers: 3,
            clients: 3,
            attempts_per_second: 10_000,
            election_timeout_min: Span::secs(10),
            election_timeout_max: Span::secs(20),
            heartbeat_interval: Span::secs(1),
            client_timeout: Span::secs(20),
            network: channel::Settings::ORIGINAL,
            ..Self::default()
        }
    }

    pub fn server_ids(&self) -> impl Iterator<Item = ServerId> + Clone + use<> {
        ServerId::first(self.servers)
    }

    /// Returns the number of servers, counted from the first, that are members initially.
    pub fn members(&self) -> u8 {
        self.servers - self.spares
    }

    pub fn client_ids(&self) -> impl Iterator<Item = ClientId> + Clone + use<> {
        ClientId::first(self.clients)
    }

    /// Returns an error for each setting that is out of bounds. A run can start if there is none.
    pub fn validate(&self) -> Vec<ConfigError> {
        let mut errors = Vec::new();
        let mut check = |field, value: u64, bounds: RangeInclusive<u64>, unit: &str| {
            if !bounds.contains(&value) {
                let (least, most) = (bounds.start(), bounds.end());
                let why = format!("write a whole number from {least} to {most}{unit}, not {value}");
                errors.push(ConfigError { field, why });
            }
        };
        let ms = |span: Span| span.0 / 1000;
        check("servers", self.servers.into(), 1..=MAX_SERVERS.into(), "");
        check("spares", self.spares.into(), 0..=u64::from(self.servers.max(1)) - 1, "");
        check("clients", self.clients.into(), 1..=MAX_CLIENTS.into(), "");
        check("opening_balance", self.opening_balance, 0..=1_000_000_000_000, "");
        check("difficulty", self.difficulty.into(), 0..=MAX_DIFFICULTY.into(), " bits");
        check("attempts_per_second", self.attempts_per_second, 100..=10_000_000, " a second");
        check("block_capacity", self.block_capacity, 1..=32, " transactions");
        check("mempool_capacity", self.mempool_capacity, 1..=1024, " requests");
        check("election_timeout_min", ms(self.election_timeout_min), 10..=600_000, " ms");
        check("election_timeout_max", ms(self.election_timeout_max), 10..=600_000, " ms");
        check("heartbeat_interval", ms(self.heartbeat_interval), 1..=60_000, " ms");
        check("client_timeout", ms(self.client_timeout), 10..=600_000, " ms");
        check("compact_after", self.compact_after, 2..=100_000, " blocks");
        check("disk_sync", self.disk_sync.0, 0..=super::slow_disk::SYNC_LONGEST.0, " microseconds");
        self.check_relations(&mut errors);
        errors
    }

    /// Like [`Config::validate`], but also rejects settings under which the bank could never make
    /// progress. Use it for new runs: an imported run may have such settings, and still opens.
    pub fn validate_new(&self) -> Vec<ConfigError> {
        let mut errors = self.validate();
        if errors.is_empty() {
            errors.extend(self.check_election());
            errors.extend(self.check_mining());
        }
        errors
    }

    /// Checks that an election can finish within the election timeout. It takes two disk syncs and
    /// two messages: the candidate stores its vote and asks, and the voters store theirs and reply.
    fn check_election(&self) -> Option<ConfigError> {
        let sync = self.disk_sync;
        let delay = self.network.delay_min;
        let (takes, how) = match self.members() {
            1 => (sync, format!("a write to the disk takes {sync}")),
            _ => (
                (sync + delay).times(2),
                format!("two writes to a disk take {sync} each, two messages {delay} or more"),
            ),
        };
        let why = format!(
            "nobody could ever be elected: an election takes at least {takes} ({how}). Set it well \
             above that, or make disks and network faster"
        );
        // The timeout is drawn anew for each election. An election that takes 95% of the longest
        // one or more would need a rare draw, so it counts as too slow.
        let is_too_slow = takes.times(20) >= self.election_timeout_max.times(19);
        is_too_slow.then_some(ConfigError { field: "election_timeout_max", why })
    }

    /// Checks that mining a block takes less than the longest client timeout, on average.
    fn check_mining(&self) -> Option<ConfigError> {
        let seconds = (1_u64 << self.difficulty) / self.attempts_per_second;
        let why = format!(
            "a block would take {} on average, at {} hashes per second. Lower it, or raise the \
             hash rate",
            Span::secs(seconds),
            self.attempts_per_second
        );
        let is_too_slow = Span::secs(seconds) > client::TIMEOUT_LONGEST;
        is_too_slow.then_some(ConfigError { field: "difficulty", why })
    }

    /// Adds the errors that no single range shows, such as settings that contradict each other.
    fn check_relations(&self, errors: &mut Vec<ConfigError>) {
        let mut reject = |field, why: String| errors.push(ConfigError { field, why });
        if let Err(error) = self.rules.revision.check() {
            reject("revision", error.to_string());
        }
        if self.election_timeout_min > self.election_timeout_max {
            reject(
                "election_timeout_max",
                format!("it must be at least the shortest timeout, {}", self.election_timeout_min),
            );
        }
        if self.heartbeat_interval >= self.election_timeout_min {
            let why = format!(
                "it must be below the shortest election timeout, {}, or leaders are deposed \
                 while they are well",
                self.election_timeout_min
            );
            reject("heartbeat_interval", why);
        }
        if let Err(why) = self.network.validate() {
            reject("network", why);
        }
        let unknown =
            self.opening_exceptions.keys().find(|account| account.number() > self.clients);
        if let Some(account) = unknown {
            reject("opening_exceptions", format!("{account} is not among the clients"));
        } else if let Err(why) = self.opening() {
            reject("history", why);
        }
    }

    /// Builds the ledger at genesis: the opening balances, after the payments in
    /// [`Config::history`].
    pub fn opening(&self) -> Result<Ledger, String> {
        let balance = |account| {
            (account, *self.opening_exceptions.get(&account).unwrap_or(&self.opening_balance))
        };
        let balances: Map<_, _> = AccountId::first(self.clients).map(balance).collect();
        let opened = Ledger::open(&balances).map_err(|error| error.to_string())?;
        let payments = history::parse(&self.history).map_err(|error| error.to_string())?;
        let opened = history::replay(&opened, &payments).map_err(|error| error.to_string())?;
        let with_sessions = self.rules.is_on(Rule::ExactlyOnce);
        Ok(if with_sessions { opened } else { opened.without_sessions() })
    }

    /// Builds the setup that all servers share.
    ///
    /// # Panics
    /// If the settings are not valid: call [`Config::validate`] first.
    pub(super) fn setup(&self, seed: u64) -> Setup {
        let opening = self.opening().expect("a valid configuration opens a bank");
        let membership = Membership::of(ServerId::first(self.members()));

        // With signatures, the genesis block names the keys, and the signatures are bound to its
        // hash.
        let (genesis, keys) = if self.rules.is_on(Rule::Signatures) {
            let seed = self.rules.identity.map_or(seed, |identity| identity.key_seed(seed));
            let keyring = Keyring::new(seed);
            let genesis = chain::genesis_with_keys(&opening, &keyring, &membership);
            let keys = Keys::new(seed, keyring, genesis.hash());
            (genesis, Some(keys))
        } else {
            (chain::genesis(&opening), None)
        };
        Setup {
            rules: self.rules,
            servers: self.servers,
            membership,
            genesis,
            keys,
            opening,
            timing: Timing {
                election_timeout_min: self.election_timeout_min,
                election_timeout_max: self.election_timeout_max,
                heartbeat_interval: self.heartbeat_interval,
            },
            work: Work {
                difficulty: self.difficulty,
                attempts_per_second: self.attempts_per_second,
                block_capacity: self.block_capacity as usize,
            },
            limits: Limits {
                mempool: self.mempool_capacity as usize,
                compact_after: self.compact_after,
                keep_behind: self.compact_after / 4,
                ..Limits::default()
            },
        }
    }

    /// Returns the clients' retry settings: each timeout doubles the wait, up to eight times the
    /// first wait and never beyond the allowed maximum.
    pub(super) fn client(&self) -> client::Config {
        client::Config {
            first_timeout: self.client_timeout,
            max_timeout: self.client_timeout.times(8).min(client::TIMEOUT_LONGEST),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fields(config: &Config) -> Vec<&'static str> {
        config.validate().iter().map(|error| error.field).collect()
    }

    #[test]
    fn the_presets_are_valid() {
        assert_eq!(Config::default().validate(), []);
        assert_eq!(Config::original().validate(), []);
    }

    #[test]
    fn a_world_starts_with_the_longest_valid_times() {
        let longest = Span::secs(600);
        let config = Config {
            election_timeout_min: longest,
            election_timeout_max: longest,
            heartbeat_interval: Span::secs(60),
            client_timeout: longest,
            disk_sync: Span::secs(10),
            ..Config::default()
        };
        assert_eq!(config.validate(), []);
        crate::sim::World::new(config, 1, crate::sim::Disks::default()).unwrap();
    }

    #[test]
    fn a_new_run_rejects_settings_that_prevent_progress() {
        let usual = Config::default();
        let sync = Span::ms;
        let slow = |ms| {
            let (delay_min, delay_max) = (Span::ms(ms), Span::ms(ms));
            channel::Settings { delay_min, delay_max, ..usual.network }
        };
        for (config, expected) in [
            (Config { disk_sync: sync(270), ..usual.clone() }, None),
            (Config { disk_sync: sync(300), ..usual.clone() }, Some("election_timeout_max")),
            (Config { servers: 1, disk_sync: sync(500), ..usual.clone() }, None),
            (
                Config { servers: 1, disk_sync: sync(600), ..usual.clone() },
                Some("election_timeout_max"),
            ),
            (Config { network: slow(280), ..usual.clone() }, None),
            (Config { network: slow(300), ..usual.clone() }, Some("election_timeout_max")),
            (Config { difficulty: 24, ..usual.clone() }, None),
            (
                Config { difficulty: 24, attempts_per_second: 100, ..usual.clone() },
                Some("difficulty"),
            ),
        ] {
            assert_eq!(config.validate(), [], "an old run opens: {config:?}");
            let found = config.validate_new();
            assert_eq!(found.first().map(|error| error.field), expected, "{config:?}");
        }
    }

    #[test]
    fn errors_name_settings_that_are_out_of_bounds() {
        let cases: [(&str, Config); 8] = [
            ("servers", Config { servers: 0, ..Config::default() }),
            ("servers", Config { servers: 10, ..Config::default() }),
            ("clients", Config { clients: 9, ..Config::default() }),
            ("difficulty", Config { difficulty: 25, ..Config::default() }),
            (
                "heartbeat_interval",
                Config { heartbeat_interval: Span::ms(300), ..Config::default() },
            ),
            (
                "election_timeout_max",
                Config { election_timeout_max: Span::ms(200), ..Config::default() },
            ),
            ("history", Config { history: "Alice Bob 1000".to_owned(), ..Config::default() }),
            (
                "network",
                Config {
                    network: channel::Settings { loss: 1_000_001, ..channel::Settings::default() },
                    ..Config::default()
                },
            ),
        ];
        for (field, config) in cases {
            assert_eq!(fields(&config), [field], "{config:?}");
        }
    }
}
