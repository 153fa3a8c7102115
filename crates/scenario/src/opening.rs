//! Parses the `cluster` statement that opens a scenario: `cluster servers=3 leader=S1 Alice=10
//! Bob=0`.

use super::ScenarioError;
use raftbank_bank::base::{AccountId, Revision, ServerId, Set};
use raftbank_sim::action::TextErrorKind;
use raftbank_sim::action::cursor::Cursor;
use raftbank_sim::action::parse::network_setting;
use raftbank_sim::action::values::{A_RANGE, A_SPAN, Setting, number, span, span_range};
use raftbank_sim::sim::{Config, ConfigError};

/// The settings of a scenario's run, and its first leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Opening {
    pub config: Config,
    /// The seed for all randomness in the run.
    pub seed: u64,
    /// The server to elect before the next statement.
    pub leader: Option<ServerId>,
}

const SETTINGS: &str = "servers=, clients=, seed=, leader=, an account's opening balance such as \
                        Alice=10, balance=, history=, difficulty=, attempts=, block=, mempool=, \
                        delay=, loss=, duplication=, corruption=, election=, heartbeat=, \
                        timeout=, sync=, quota=, spares=, compact=, revision=, identity=, off= or \
                        on=";

const A_NUMBER: &str = "a whole number";

/// Parses the rest of a `cluster` statement. Omitted settings are those of [`Config::default`], or
/// of [`Config::original`] (three servers, seconds of delay) after the word `original`. Without
/// `clients=`, there are just enough clients for the accounts that are named.
///
/// `history=Alice,Bob,4;Bob,Carol,2` encodes the lines of a payment history.
/// `off=pre-vote,check-quorum` switches rules off, and `on=signatures` switches on a rule that is
/// off by default. `revision=` gives the version of the engine's behaviour to play, and `identity=`
/// the random number that gives this bank its own signing keys, as in a run file.
pub(super) fn opening(cursor: &mut Cursor<'_>) -> Result<Opening, ScenarioError> {
    let start = cursor.at();
    let mut opening = Opening { config: Config::default(), seed: 1, leader: None };
    let mut written = Set::new();
    if cursor.take("original") {
        opening.config = Config::original();
    }
    while cursor.peek().is_some() {
        let setting = Setting::take(cursor)?;
        if !written.insert(setting.key.to_ascii_lowercase()) {
            return Err(setting.error(cursor, format!("'{}=' is written twice", setting.key)));
        }
        apply_setting(&mut opening, &setting, cursor)?;
    }
    let config = &mut opening.config;

    // Accounts are numbered like their clients, so the highest named account gives their number.
    let named = config.opening_exceptions.keys().map(|account| account.number()).max();
    if let Some(named) = named
        && !written.contains(&"clients".to_owned())
    {
        config.clients = named;
    }

    // An error names the key that the scenario uses, not the field of the configuration.
    if let Some(error) = config.validate_new().first() {
        let field = key_of(error.field);
        return Err(cursor.error(start, ConfigError { field, ..error.clone() }.to_string()));
    }
    if let Some(leader) = opening.leader.filter(|leader| leader.number() > config.servers) {
        let message = format!("there is no server {leader} in this cluster");
        return Err(cursor.error(start, message));
    }
    Ok(opening)
}

/// Returns the key with which a scenario sets a field of the configuration.
fn key_of(field: &'static str) -> &'static str {
    match field {
        "opening_balance" => "balance",
        "opening_exceptions" => "clients",
        "attempts_per_second" => "attempts",
        "block_capacity" => "block",
        "mempool_capacity" => "mempool",
        "election_timeout_min" | "election_timeout_max" => "election",
        "heartbeat_interval" => "heartbeat",
        "client_timeout" => "timeout",
        "disk_sync" => "sync",
        "disk_quota" => "quota",
        "compact_after" => "compact",
        same => same,
    }
}

/// Stores one `key=value` of the `cluster` line.
fn apply_setting(
    opening: &mut Opening,
    setting: &Setting<'_>,
    cursor: &Cursor<'_>,
) -> Result<(), ScenarioError> {
    let config = &mut opening.config;
    let whole = || setting.read(cursor, A_NUMBER, number);
    let small = || setting.read(cursor, "a whole number up to 255", |text| text.parse().ok());
    let time = || setting.read(cursor, A_SPAN, span);
    match setting.key {
        "servers" => config.servers = small()?,
        "clients" => config.clients = small()?,
        "seed" => opening.seed = whole()?,
        "leader" => {
            let leader =
                setting.read(cursor, "a server, S1 to S9", |text| ServerId::of_bank(text).ok())?;
            opening.leader = Some(leader);
        }
        "balance" => config.opening_balance = whole()?,
        "history" => config.history = setting.value.replace(',', " ").replace(';', "\n"),
        "difficulty" => config.difficulty = small()?,
        "attempts" => config.attempts_per_second = whole()?,
        "block" => config.block_capacity = whole()?,
        "mempool" => config.mempool_capacity = whole()?,
        "election" => {
            (config.election_timeout_min, config.election_timeout_max) =
                setting.read(cursor, A_RANGE, span_range)?;
        }
        "heartbeat" => config.heartbeat_interval = time()?,
        "timeout" => config.client_timeout = time()?,
        "sync" => config.disk_sync = time()?,
        "quota" => config.disk_quota = Some(whole()?),
        "spares" => config.spares = small()?,
        "compact" => config.compact_after = whole()?,
        "revision" => {
            config.rules.revision =
                Revision(setting.read(cursor, A_NUMBER, |text| text.parse().ok())?);
        }
        "identity" => {
            let expected = "up to 16 hexadecimal digits";
            config.rules.identity = Some(setting.read(cursor, expected, |text| text.parse().ok())?);
        }
        "off" | "on" => {
            for name in setting.value.split(',') {
                // A space after a comma leaves a name empty. Like quotes, that calls for an example.
                let is_malformed = name.is_empty() || name.starts_with('\'');
                let kind =
                    if is_malformed { TextErrorKind::Unexpected } else { TextErrorKind::Other };
                let unknown = |why: String| ScenarioError { kind, ..setting.error(cursor, why) };
                let rule = name.parse().map_err(unknown)?;
                let rules = config.rules;
                let is_off = setting.key == "off";
                config.rules = if is_off { rules.without(rule) } else { rules.with(rule) };
            }
        }
        key => {
            // Any other key sets the network, or else names an account with its opening balance.
            if network_setting(&mut config.network, setting, cursor)? {
                return Ok(());
            }
            let Ok(account) = key.parse::<AccountId>() else {
                return Err(setting.unknown(cursor, SETTINGS));
            };
            config.opening_exceptions.insert(account, whole()?);
        }
    }
    Ok(())
}
