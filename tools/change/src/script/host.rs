//! The environment of a handler in the user's Raft script: its own server's variables, the log's
//! methods, the network and the bank. All of it is recorded in a [`Host`], and none of it leaves
//! there during the call.
//!
//! The `register_` functions offer these things to the Rhai interpreter. Their closures share one
//! host, from which the caller takes the reads, writes and effects once the handler has returned.

use super::meter::Meter;
use super::mistake::{HostError, Mistake};
use super::sandbox::HostResult;
use super::value::{Log, LogEntry, Payment, ROLES, ValueId, Values, printable};
use super::{COMMIT_INDEX, CURRENT_TERM, ID, LOG, MAX_VARIABLES, PEERS, ROLE, Variables};
use rhai::{Array, Dynamic, Engine, ImmutableString, Map, NativeCallContext};
use std::cell::RefCell;
use std::rc::Rc;

const MAX_LOG_LENGTH: usize = 200;
const MAX_ENTRY_FIELDS: usize = 5;
/// The limit for the messages that one call sends.
const MAX_MESSAGES: usize = 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Rpc {
    RequestVote,
    AppendEntries,
}

/// Something that a handler does outside its server's variables.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Effect {
    Send { rpc: Rpc, to: u8, arguments: ValueId },
    Apply { index: i32, command: ValueId },
    Answer { payment: u8 },
}

/// The value of `this`. The variables themselves are in the [`Host`].
#[derive(Clone)]
pub(super) struct This;

pub(super) struct Host {
    pub values: Values,
    meter: Rc<Meter>,
    /// The server's variables when the call began.
    before: Variables,
    /// The variables that the call has read or written, with their present values.
    loaded: [Option<Dynamic>; MAX_VARIABLES],
    is_written: [bool; MAX_VARIABLES],
    /// The line that last assigned each variable.
    written_on: [Option<usize>; MAX_VARIABLES],
    /// The variables whose earlier values the call has seen, in that order.
    pub reads: Vec<u8>,
    pub effects: Vec<Effect>,
    /// The line on which the call last read a variable. Rhai names none for an exceeded limit.
    pub last_line: Option<usize>,
}

pub(super) type SharedHost = Rc<RefCell<Host>>;

impl Host {
    pub(super) fn new(meter: Rc<Meter>) -> Self {
        Self {
            values: Values::new(),
            meter,
            before: Variables::default(),
            loaded: Default::default(),
            is_written: Default::default(),
            written_on: Default::default(),
            reads: Vec::new(),
            effects: Vec::new(),
            last_line: None,
        }
    }

    pub(super) fn begin_call(&mut self, variables: &Variables) {
        self.before = *variables;
        self.loaded.fill(None);
        self.is_written.fill(false);
        self.reads.clear();
        self.effects.clear();
        self.last_line = None;
    }

    /// Returns the variables that the call has assigned, with their new values.
    pub(super) fn writes(&mut self) -> Result<Box<[(u8, ValueId)]>, HostError> {
        let mut writes = Vec::new();
        for (variable, value) in self.loaded.iter().enumerate() {
            if self.is_written[variable]
                && let Some(value) = value
            {
                let line = self.written_on[variable];
                let stored = self.values.store(value).map_err(|error| error.or_at(line))?;
                writes.push((variable as u8, stored));
            }
        }
        Ok(writes.into())
    }

    /// Returns a variable's value. Only a first access counts as a read of the earlier state.
    fn read(&mut self, variable: usize) -> Result<Dynamic, HostError> {
        let value = self.loaded[variable].get_or_insert_with(|| {
            self.reads.push(variable as u8);
            self.values.load(self.before[variable])
        });
        self.meter.weigh(value, 1)?;
        Ok(value.clone())
    }

    /// Returns a copy of a stored value for the script, which pays for it.
    pub(super) fn load(&self, id: ValueId) -> Result<Dynamic, HostError> {
        let value = self.values.load(id);
        self.meter.weigh(&value, 1)?;
        Ok(value)
    }

    fn write(&mut self, variable: usize, value: Dynamic) -> Result<(), HostError> {
        check_type(variable, &value)?;
        self.loaded[variable] = Some(value);
        self.is_written[variable] = true;
        Ok(())
    }

    /// Converts a script's map to a log entry, if it has a term and a command and nothing nested.
    fn entry(&mut self, entry: &Dynamic) -> Result<LogEntry, HostError> {
        let is_flat = |map: &Map| {
            let is_plain =
                |field: &Dynamic| !(field.is_array() || field.is_map() || field.is_variant());
            map.len() <= MAX_ENTRY_FIELDS && map.values().all(is_plain)
        };
        let refusal = || {
            let hint = "Write it as #{ term: this.currentTerm, command: command }.";
            HostError::mistake("An entry is a small map with a term and a command.", hint)
        };
        if !entry.read_lock::<Map>().is_some_and(|map| is_flat(&map)) {
            return Err(refusal());
        }
        let fields = self.values.store(entry)?;
        let term = self.values.field(fields, "term").and_then(|term| self.values.integer(term));
        let (term, command) = term.zip(self.values.field(fields, "command")).ok_or_else(refusal)?;
        Ok(LogEntry { term, command, fields })
    }

    fn send(&mut self, rpc: Rpc, peer: &Dynamic, arguments: Map) -> Result<(), HostError> {
        let to = self.values.store(peer)?.server().ok_or_else(|| {
            let problem = "This message is not addressed to a server.";
            HostError::mistake(problem, "Send it to one of this.peers.")
        })?;
        let sent = self.effects.iter().filter(|effect| matches!(effect, Effect::Send { .. }));
        if sent.count() == MAX_MESSAGES {
            let problem = format!("One handler sends more than {MAX_MESSAGES} messages.");
            return Err(HostError::mistake(problem, "Look for a loop that never ends."));
        }
        let arguments = self.values.store(&arguments.into())?;
        self.effects.push(Effect::Send { rpc, to, arguments });
        Ok(())
    }

    fn answer(&mut self, command: &Dynamic) -> Result<(), HostError> {
        if command.is_map() {
            let problem = "answer_client takes a command, not an entry.";
            return Err(HostError::mistake(problem, "Write answer_client(entry.command)."));
        }
        // An entry that the script made up, such as an empty one, has no client.
        if let Some(Payment(payment)) = self.values.store(command)?.payment() {
            self.effects.push(Effect::Answer { payment });
        }
        Ok(())
    }
}

/// Refuses a value that the checks could not read in one of the variables that they watch.
pub(super) fn check_type(variable: usize, value: &Dynamic) -> Result<(), HostError> {
    let is_role =
        || value.read_lock::<ImmutableString>().is_some_and(|role| ROLES.contains(&role.as_str()));
    let shown = || if value.is_unit() { "None".to_owned() } else { printable(&value.to_string()) };
    match variable {
        ID | PEERS => Err(HostError::mistake(
            "this.id and this.peers can’t be changed.",
            "Copy them into a variable of your own.",
        )),
        CURRENT_TERM | COMMIT_INDEX if !value.is_int() => Err(HostError::mistake(
            format!("currentTerm and commitIndex are numbers, and “{}” is not.", shown()),
            "Check the value that is assigned.",
        )),
        ROLE if !is_role() => Err(HostError::Mistake(unknown_role(None, &shown()))),
        LOG if !value.is::<Log>() => Err(HostError::mistake(
            "this.log must be a log.",
            "Start one with empty_log(), and change it with append(entry) and delete_from(index).",
        )),
        _ => Ok(()),
    }
}

pub(super) fn unknown_role(line: Option<usize>, role: &str) -> Mistake {
    let hint = "The roles are \"follower\", \"candidate\" and \"leader\".";
    Mistake::new(line, format!("“{}” is not a role.", printable(role)), hint)
}

/// Offers a variable as `this.name`. Reads go through the host, which thereby learns what the
/// outcome of the call depends on.
pub(super) fn register_variable(
    engine: &mut Engine,
    host: &SharedHost,
    variable: usize,
    name: &str,
) {
    let (reader, writer) = (host.clone(), host.clone());
    engine.register_get(name, move |context: NativeCallContext, _: &mut This| -> HostResult<_> {
        let mut host = reader.borrow_mut();
        host.last_line = context.call_position().line();
        Ok(host.read(variable)?)
    });
    let set = move |context: NativeCallContext, _: &mut This, value: Dynamic| -> HostResult<()> {
        let mut host = writer.borrow_mut();
        host.written_on[variable] = context.call_position().line();
        Ok(host.write(variable, value)?)
    };
    engine.register_set(name, set);
}

/// Offers the functions that send a message, apply an entry and answer a client.
pub(super) fn register_effects(engine: &mut Engine, host: &SharedHost) {
    let senders =
        [("send_request_vote", Rpc::RequestVote), ("send_append_entries", Rpc::AppendEntries)];
    for (name, rpc) in senders {
        let host = host.clone();
        engine.register_fn(name, move |peer: Dynamic, arguments: Map| -> HostResult<()> {
            Ok(host.borrow_mut().send(rpc, &peer, arguments)?)
        });
    }
    let (applier, answerer) = (host.clone(), host.clone());
    engine.register_fn("apply", move |index: i32, entry: Dynamic| -> HostResult<()> {
        let mut host = applier.borrow_mut();
        let command = host.entry(&entry)?.command;
        host.effects.push(Effect::Apply { index, command });
        Ok(())
    });
    engine.register_fn("answer_client", move |command: Dynamic| -> HostResult<()> {
        Ok(answerer.borrow_mut().answer(&command)?)
    });
}

/// Offers the log's fields and methods. As in the paper, its first entry has index 1.
pub(super) fn register_log(engine: &mut Engine, host: &SharedHost) {
    let [getter, setter, appender, slicer] = std::array::from_fn(|_| host.clone());
    engine
        .register_type_with_name::<This>("server")
        .register_fn("empty_log", Log::default)
        .register_get("lastIndex", |log: &mut Log| log.0.len() as i32)
        .register_get("lastTerm", |log: &mut Log| log.0.last().map_or(0, |entry| entry.term))
        .register_indexer_get(move |log: &mut Log, index: i32| -> HostResult<Dynamic> {
            // Index 0 has term 0, so that the consistency check needs no case for an empty log.
            if index == 0 {
                let fields = [("term".into(), 0.into()), ("command".into(), Dynamic::UNIT)];
                return Ok(Map::from(fields).into());
            }
            Ok(getter.borrow().load(log.0[position(log, index, "reads")?].fields)?)
        })
        .register_indexer_set(move |log: &mut Log, index: i32, entry: Dynamic| -> HostResult<()> {
            let position = position(log, index, "writes")?;
            Rc::make_mut(&mut log.0)[position] = setter.borrow_mut().entry(&entry)?;
            Ok(())
        })
        .register_fn("append", move |log: &mut Log, entry: Dynamic| -> HostResult<()> {
            if log.0.len() == MAX_LOG_LENGTH {
                let problem = format!("A log grew beyond {MAX_LOG_LENGTH} entries.");
                let hint = "Look for entries that are appended again and again.";
                return Err(HostError::mistake(problem, hint).into());
            }
            Rc::make_mut(&mut log.0).push(appender.borrow_mut().entry(&entry)?);
            Ok(())
        })
        .register_fn("delete_from", |log: &mut Log, index: i32| -> HostResult<()> {
            if index <= log.0.len() as i32 {
                let kept = position(log, index, "deletes")?;
                Rc::make_mut(&mut log.0).truncate(kept);
            }
            Ok(())
        })
        .register_fn(
            "entries_after",
            move |log: Log, index: i32, room: i32| -> HostResult<Array> {
                let entries = log.0.iter().skip(index.max(0) as usize).take(room.max(0) as usize);
                entries.map(|entry| Ok(slicer.borrow().load(entry.fields)?)).collect()
            },
        );
}

/// Returns the position of the entry with this index. `verb` says what the script does with it.
fn position(log: &Log, index: i32, verb: &str) -> Result<usize, HostError> {
    let last = log.0.len();
    match usize::try_from(index) {
        Ok(index @ 1..) if index <= last => Ok(index - 1),
        Ok(1..) => Err(HostError::crash(format!(
            "it {verb} log[{index}], but its log ends at index {last}"
        ))),
        _ => Err(HostError::crash(format!("it {verb} log[{index}], but a log starts at index 1"))),
    }
}
