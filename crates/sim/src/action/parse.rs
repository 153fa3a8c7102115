//! Parses actions from their text: the inverse of `Display`.
//!
//! The first word selects the action, and a small function reads each kind of argument from a
//! [`Cursor`]. Such a function peeks at a word before it consumes it, so that an error points at
//! the word that is wrong. Only the syntax is checked here; the world (the simulated cluster)
//! checks bounds and names when it executes the action.

use super::cursor::Cursor;
use super::values::{
    A_RANGE, A_RATE, A_SPAN, Setting, factor, rate, span, span_range, thousandths,
};
use super::{Action, Chaos, LoadRate, TextError, Trick};
use raftbank_bank::bank::Operation;
use raftbank_bank::base::{ClientId, Endpoint, Membership, MessageId, ServerId, Set, Span};
use raftbank_bank::channel::{Groups, LinkSettings, Settings};

/// The words that can start an action, for error messages.
pub const AN_ACTION: &str = "an action: crash, restart, isolate, partition, heal, unite, cut, \
                                    mend, network, link, tamper, pause, resume, clock, \
                                    members, transfer leadership, stop, snapshot, drop, delay, \
                                    duplicate, nudge, load, chaos, edit, repair, cancel repair, disk, \
                                    fill disk, lie, or a client and a colon, such as \
                                    'Alice: transfer Bob 4'";

/// The settings that `network` accepts, for error messages.
const NETWORK_SETTINGS: &str = "delay=, loss=, duplication= or corruption=";

const AN_END: &str = "a server or a client";
const AN_ACCOUNT: &str = "an account, such as Bob";
const AN_AMOUNT: &str = "an amount in plain digits";

/// Parses an action as it is printed, `partition S1 | S2 S3`, or in the short forms that people
/// type, `partition 1;2-3`. Only a world can tell whether the action is possible.
pub fn parse_action(text: &str) -> Result<Action, TextError> {
    let mut cursor = Cursor::new(1, text);
    let action = action(&mut cursor)?;
    cursor.end()?;
    Ok(action)
}

/// Parses one action and leaves the cursor after it.
pub fn action(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let start = cursor.clone();
    match cursor.word(AN_ACTION)?.text {
        "crash" => Ok(Action::Crash { server: cursor.server()? }),
        "restart" => Ok(Action::Restart { server: cursor.server()? }),
        "repair" => cursor.server().map(|server| Action::Repair { server }),
        "cancel" => {
            cursor.require("repair")?;
            cursor.server().map(|server| Action::CancelRepair { server })
        }
        "disk" => {
            let server = cursor.server()?;
            Ok(Action::DiskSync { server, sync: duration(cursor)? })
        }
        "isolate" => Ok(Action::Isolate { server: cursor.server()? }),
        "partition" => partition(cursor),
        "heal" => Ok(Action::Heal),
        "unite" => Ok(Action::Unite),
        "cut" => link(cursor).map(|(from, to)| Action::Cut { from, to }),
        "mend" => link(cursor).map(|(from, to)| Action::Mend { from, to }),
        "network" => network(cursor),
        "link" => link_settings(cursor),
        "tamper" => {
            let from = cursor.server()?;
            arrow(cursor)?;
            Ok(Action::Tamper { from, to: cursor.server()? })
        }
        "pause" => Ok(Action::Pause { server: cursor.server()? }),
        "resume" => Ok(Action::Resume { server: cursor.server()? }),
        "clock" => clock(cursor),
        "members" => membership(cursor).map(|membership| Action::Members { membership }),
        "transfer" => {
            cursor.require("leadership")?;
            Ok(Action::TransferLeadership { to: cursor.server()? })
        }
        "stop" => Ok(Action::Stop { server: cursor.server()? }),
        "snapshot" => Ok(Action::Snapshot { server: cursor.server()? }),
        "drop" => message(cursor).map(|message| Action::Drop { message }),
        "delay" => delay(cursor),
        "duplicate" => message(cursor).map(|message| Action::Duplicate { message }),
        "nudge" => Ok(Action::Nudge { server: cursor.server()? }),
        "load" => load(cursor),
        "chaos" => chaos(cursor),
        "edit" => edit(cursor),
        "fill" => {
            cursor.require("disk")?;
            Ok(Action::FillDisk { server: cursor.server()? })
        }
        "lie" => lie(cursor),
        name => match name.strip_suffix(':').and_then(|name| name.parse().ok()) {
            Some(client) => submit(client, cursor),
            None => Err(start.unexpected(AN_ACTION)),
        },
    }
}

/// Parses groups as `S1 | S2 S3`, or as `1;2-3` like the page's text field.
fn partition(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let start = cursor.at();
    let rest = cursor.rest();

    // The short form has a parser of its own, which takes the rest of the line.
    if !rest.contains('|') && rest.contains([';', '-']) {
        while cursor.peek().is_some() {
            cursor.word(AN_END)?;
        }
        let groups = rest.parse::<Groups>();
        let groups = groups.map_err(|error| cursor.error(start, error.to_string()))?;
        return Ok(Action::Partition { groups });
    }

    // In the long form, each group has at least one member, and ends at a bar.
    let mut groups: Vec<Vec<Endpoint>> = Vec::new();
    loop {
        let mut group = vec![cursor.parse(AN_END)?];
        while cursor.peek().is_some_and(|word| word.text != "|") {
            group.push(cursor.parse(AN_END)?);
        }
        groups.push(group);
        if !cursor.take("|") {
            break;
        }
    }
    let groups = Groups::new(groups).map_err(|error| cursor.error(start, error.to_string()))?;
    Ok(Action::Partition { groups })
}

fn link(cursor: &mut Cursor<'_>) -> Result<(Endpoint, Endpoint), TextError> {
    let from = cursor.parse(AN_END)?;
    arrow(cursor)?;
    Ok((from, cursor.parse(AN_END)?))
}

fn arrow(cursor: &mut Cursor<'_>) -> Result<(), TextError> {
    if cursor.take("→") { Ok(()) } else { cursor.require("->") }
}

/// Parses a link's own delay and loss, or `like the others` to remove them. `loss=` defaults to 0.
fn link_settings(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let (from, to) = link(cursor)?;
    if cursor.take("like") {
        cursor.require("the")?;
        cursor.require("others")?;
        return Ok(Action::Link { from, to, settings: None });
    }
    let (mut delay, mut loss) = (None, 0);
    while cursor.peek().is_some() {
        let setting = Setting::take(cursor)?;
        match setting.key {
            "delay" => delay = Some(setting.read(cursor, A_RANGE, span_range)?),
            "loss" => loss = setting.read(cursor, A_RATE, rate)?,
            _ => return Err(setting.unknown(cursor, "delay= or loss=")),
        }
    }
    let expected = "the delay too, such as delay=200ms-500ms, or 'like the others'";
    let (delay_min, delay_max) = delay.ok_or_else(|| cursor.unexpected(expected))?;
    Ok(Action::Link { from, to, settings: Some(LinkSettings { delay_min, delay_max, loss }) })
}

/// Parses a server and a clock rate. The world checks the rate's bounds.
fn clock(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let server = cursor.server()?;
    let expected = "the clock's rate, such as 105% or 99.5%";
    let rate = cursor.peek().and_then(|word| factor(word.text));
    let rate = rate.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    Ok(Action::Clock { server, rate })
}

/// Parses network settings. Rates default to 0. The delay is required, so that nobody changes it by
/// accident.
fn network(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let mut settings = Settings::default();
    let mut has_delay = false;
    while cursor.peek().is_some() {
        let setting = Setting::take(cursor)?;
        if !network_setting(&mut settings, &setting, cursor)? {
            return Err(setting.unknown(cursor, NETWORK_SETTINGS));
        }
        has_delay |= setting.key == "delay";
    }
    if !has_delay {
        return Err(cursor.unexpected("the delay too, such as delay=10ms-30ms"));
    }
    Ok(Action::Network { settings })
}

/// Applies a network setting. Returns false if the key is not one.
pub fn network_setting(
    settings: &mut Settings,
    setting: &Setting<'_>,
    cursor: &Cursor<'_>,
) -> Result<bool, TextError> {
    match setting.key {
        "delay" => {
            (settings.delay_min, settings.delay_max) = setting.read(cursor, A_RANGE, span_range)?;
        }
        "loss" => settings.loss = setting.read(cursor, A_RATE, rate)?,
        "duplication" => settings.duplication = setting.read(cursor, A_RATE, rate)?,
        "corruption" => settings.corruption = setting.read(cursor, A_RATE, rate)?,
        _ => return Ok(false),
    }
    Ok(true)
}

/// Parses voters and optional learners.
pub fn membership(cursor: &mut Cursor<'_>) -> Result<Membership, TextError> {
    let start = cursor.at();
    let voters = servers(cursor)?;
    let learners = if cursor.take("learners") { servers(cursor)? } else { Set::new() };
    let membership = Membership::new(voters, learners);
    membership.map_err(|error| cursor.error(start, error.to_string()))
}

/// Parses a dash-separated list of servers.
fn servers(cursor: &mut Cursor<'_>) -> Result<Set<ServerId>, TextError> {
    let expected = "servers with dashes between them, such as S1-S2-S4";
    let read = |text: &str| text.split('-').map(|name| ServerId::of_bank(name).ok()).collect();
    let servers = cursor.peek().and_then(|word| read(word.text));
    let servers = servers.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    Ok(servers)
}

/// Parses a load rate. The world checks its bounds.
fn load(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let expected = "requests a second, such as 20/s or 0.5/s, or 'off'";
    let rate = match cursor.peek() {
        Some(word) if word.text == "off" => Some(0),
        Some(word) => word.text.strip_suffix("/s").and_then(thousandths),
        None => None,
    };
    let rate = rate.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    Ok(Action::Load { rate: LoadRate(rate) })
}

fn chaos(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let expected = "calm, lossy, hostile or off";
    let named = |word: &str| Chaos::ALL.into_iter().find(|strength| strength.word() == word);
    let strength = cursor.peek().and_then(|word| named(word.text));
    let strength = strength.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    Ok(Action::Chaos { strength })
}

/// Parses a server and one Byzantine behaviour, or `off`.
fn lie(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let server = cursor.server()?;
    if cursor.take("off") {
        return Ok(Action::Lie { server, trick: None });
    }
    let expected = format!("{} or off", Trick::ALL.map(Trick::name).join(", "));
    let named = |name: &str| Trick::ALL.into_iter().find(|trick| trick.name() == name);
    let trick = cursor.peek().and_then(|word| named(word.text));
    let trick = trick.ok_or_else(|| cursor.unexpected(&expected))?;
    cursor.word(&expected)?;
    Ok(Action::Lie { server, trick: Some(trick) })
}

/// Parses a message id as logs write it: `m12`.
fn message(cursor: &mut Cursor<'_>) -> Result<MessageId, TextError> {
    let expected = "a message, such as m12";
    let number = cursor.peek().and_then(|word| word.text.strip_prefix('m')?.parse().ok());
    let number = number.ok_or_else(|| cursor.unexpected(expected))?;
    cursor.word(expected)?;
    Ok(MessageId(number))
}

/// Parses a message and a delay. The world checks the delay's bounds.
fn delay(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let message = message(cursor)?;
    Ok(Action::Delay { message, by: duration(cursor)? })
}

fn duration(cursor: &mut Cursor<'_>) -> Result<Span, TextError> {
    let duration = cursor.peek().and_then(|word| span(word.text));
    let duration = duration.ok_or_else(|| cursor.unexpected(A_SPAN))?;
    cursor.word(A_SPAN)?;
    Ok(duration)
}

fn edit(cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let server = cursor.server()?;
    let key = key(cursor)?;
    let expected = "a new value in quotes, or 'removed'";
    let value = if cursor.take("removed") { None } else { Some(cursor.quoted(expected)?) };
    Ok(Action::Edit { server, key, value })
}

/// Parses a key on a server's disk, which is quoted unless it is one plain word.
pub fn key(cursor: &mut Cursor<'_>) -> Result<String, TextError> {
    let expected = "a key on the server's disk, such as block/2";
    if cursor.at_quote() {
        cursor.quoted(expected)
    } else {
        Ok(cursor.word(expected)?.text.to_owned())
    }
}

fn submit(client: ClientId, cursor: &mut Cursor<'_>) -> Result<Action, TextError> {
    let expected = "'transfer' or 'balance'";
    let start = cursor.clone();
    let operation = match cursor.word(expected)?.text {
        "transfer" => {
            Operation::Transfer { to: cursor.parse(AN_ACCOUNT)?, amount: amount(cursor)? }
        }
        "balance" => Operation::Balance,
        _ => return Err(start.unexpected(expected)),
    };
    let via = if cursor.take("via") { Some(cursor.server()?) } else { None };
    Ok(Action::Submit { client, operation, via })
}

/// Parses an amount. It may be 0 here: the bank rejects that later.
fn amount(cursor: &mut Cursor<'_>) -> Result<u64, TextError> {
    let amount = cursor.peek().and_then(|word| super::values::number(word.text));
    let amount = amount.ok_or_else(|| cursor.unexpected(AN_AMOUNT))?;
    cursor.word(AN_AMOUNT)?;
    Ok(amount)
}

#[cfg(test)]
#[path = "parse_tests.rs"]
mod tests;
