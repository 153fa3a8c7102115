//! The simpler settings that the shrinker tries for a failing run.

use crate::sim::Config;
use raftbank_bank::channel::Settings;

/// One simplification of a configuration.
pub(super) type Simplify = fn(&Config) -> Config;

/// All simplifications, the most effective first.
pub(super) const SIMPLER: [Simplify; 19] = [
    |config| Config { spares: 0, servers: config.servers - config.spares, ..config.clone() },
    |config| Config { servers: 3.min(config.servers), ..config.clone() },
    |config| Config { servers: config.servers.saturating_sub(1).max(1), ..config.clone() },
    |config| Config { spares: config.spares.saturating_sub(1), ..config.clone() },
    |config| Config { compact_after: Config::default().compact_after, ..config.clone() },
    |config| Config { clients: 1, ..config.clone() },
    |config| Config { clients: config.clients.saturating_sub(1).max(1), ..config.clone() },
    |config| Config { network: Settings::default(), ..config.clone() },
    |config| with_network(config, |network| network.loss = 0),
    |config| with_network(config, |network| network.duplication = 0),
    |config| with_network(config, |network| network.corruption = 0),
    |config| Config { difficulty: 0, ..config.clone() },
    |config| {
        let Config { election_timeout_min, election_timeout_max, .. } = Config::default();
        Config { election_timeout_min, election_timeout_max, ..config.clone() }
    },
    |config| Config { heartbeat_interval: Config::default().heartbeat_interval, ..config.clone() },
    |config| Config { client_timeout: Config::default().client_timeout, ..config.clone() },
    |config| Config { disk_sync: Config::default().disk_sync, ..config.clone() },
    |config| {
        let Config { block_capacity, mempool_capacity, .. } = Config::default();
        Config { block_capacity, mempool_capacity, ..config.clone() }
    },
    |config| Config {
        attempts_per_second: Config::default().attempts_per_second,
        ..config.clone()
    },
    |config| Config { opening_balance: 100, ..config.clone() },
];

fn with_network(config: &Config, change: fn(&mut Settings)) -> Config {
    let mut config = config.clone();
    change(&mut config.network);
    config
}
