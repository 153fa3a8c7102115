//! Runs the handlers of a script, one call at a time.
//!
//! A call takes a server's [`Variables`] and returns an [`Outcome`]. It can reach nothing else, and
//! `sandbox` limits what it may spend. Most calls are answered by the `memo`, a cache of earlier
//! outcomes.
//!
//! A *script* is Raft's rules in the Rhai language, and a [`Handler`] is one of its functions, such
//! as `on_request_vote`. The *host* is the Rust side, which holds the variables during a call. All
//! that is done here counts as *work*, the unit in which the search measures its budget.
//!
//! # Slips
//!
//! A *slip* is code that Rhai accepts, but that doesn't do what its author meant. It must never get
//! a verdict on Raft, and correct code must never be taken for one. So each is caught as early as
//! it is certain:
//!
//! 1. `syntax`, `names` and `slips` refuse what the text shows, also in lines that no run reaches.
//! 2. `rewrite` makes a script's own methods change the variable on which they are called.
//! 3. `compare` refuses a comparison of different kinds when it happens. That stands only if the
//!    script also fails with such values taken as unequal.
//! 4. `readings` has the lines that may be either. After a failure, its run is replayed with each
//!    line read in the other way.

mod compare;
mod division;
mod habits;
mod host;
mod memo;
mod meter;
mod mistake;
mod misuse;
mod names;
mod outline;
mod readings;
mod rewrite;
mod sandbox;
mod slips;
mod source;
mod syntax;
mod tokens;
mod value;

pub(crate) use host::{Effect, Rpc};
pub(crate) use mistake::Crash;
pub use mistake::Mistake;
pub use source::MAX_SCRIPT_BYTES;
pub(crate) use value::{LogEntry, MAX_PAYMENTS, Payment, ValueId, Values, server_name};

use compare::Strictness;
use host::{Host, SharedHost, This};
use memo::Memo;
use meter::Meter;
use mistake::HostError;
use raftbank_text::count;
use rhai::{Array, CallFnOptions, Dynamic, Engine, Scope};
use source::Source;
use std::cell::{Ref, RefCell};
use std::rc::Rc;
use value::printable;

/// The variables of a server, in the order of [`Script::names`].
pub(crate) type Variables = [ValueId; MAX_VARIABLES];

const MAX_VARIABLES: usize = 24;

/// The variables that the host supplies, and those that the checks read.
const FIXED_NAMES: [&str; 6] = ["id", "peers", "currentTerm", "role", "log", "commitIndex"];
const ID: usize = 0;
const PEERS: usize = 1;
pub(crate) const CURRENT_TERM: usize = 2;
pub(crate) const ROLE: usize = 3;
pub(crate) const LOG: usize = 4;
pub(crate) const COMMIT_INDEX: usize = 5;

/// The costs in the search's budget. One unit is roughly ten nanoseconds.
const CALL_WORK: u64 = 12;
const INTERPRETER_WORK: u64 = 300;
const BYTE_WORK: u64 = 2;

/// The functions that a script must have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Handler {
    InitialState,
    Persistent,
    Restart,
    ElectionTimeout,
    RequestVote,
    VoteReply,
    ClientRequest,
    Heartbeat,
    AppendEntries,
    AppendReply,
}

/// The name and the parameters of each [`Handler`], in the same order.
const SIGNATURES: [(&str, &[&str]); 10] = [
    ("initial_state", &[]),
    ("persistent", &[]),
    ("on_restart", &[]),
    ("on_election_timeout", &[]),
    ("on_request_vote", &["args"]),
    ("on_vote_reply", &["peer", "args", "reply"]),
    ("on_client_request", &["command"]),
    ("on_heartbeat", &["peer", "room"]),
    ("on_append_entries", &["args"]),
    ("on_append_reply", &["peer", "args", "reply"]),
];

impl Handler {
    pub(crate) fn name(self) -> &'static str {
        SIGNATURES[self as usize].0
    }

    pub(crate) fn with(self, given: &[ValueId]) -> Call {
        let mut arguments = [ValueId::NONE; 3];
        arguments[..given.len()].copy_from_slice(given);
        Call { handler: self, arguments }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Call {
    pub handler: Handler,
    arguments: [ValueId; 3],
}

/// What a call did. A call that crashed did nothing else.
#[derive(Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Outcome {
    pub writes: Box<[(u8, ValueId)]>,
    pub effects: Box<[Effect]>,
    /// The reply to a request, or [`ValueId::NONE`].
    pub reply: ValueId,
    pub crash: Option<Box<Crash>>,
}

pub(crate) struct Script {
    engine: Engine,
    source: Source,
    host: SharedHost,
    memo: Memo,
    /// The names of a server's variables.
    pub names: Vec<String>,
    /// The variables that survive a crash.
    persistent: Vec<usize>,
    meter: Rc<Meter>,
    pub strictness: Rc<Strictness>,
    work: u64,
}

impl Script {
    pub(crate) fn compile(text: &str) -> Result<Self, Mistake> {
        let meter = Rc::new(Meter::default());
        let strictness = Rc::new(Strictness::default());
        let mut engine = sandbox::engine(&meter, &strictness);
        let source = Source::compile(&mut engine, text)?;
        check_handlers(&source)?;

        let host = Rc::new(RefCell::new(Host::new(meter.clone())));
        host::register_log(&mut engine, &host);
        host::register_effects(&mut engine, &host);
        rewrite::register_hidden(&mut engine, &meter, strictness.clone());
        let mut script = Self {
            engine,
            source,
            host,
            memo: Memo::default(),
            names: Vec::new(),
            persistent: Vec::new(),
            meter,
            strictness,
            work: 0,
        };

        // The variables are known only once `initial_state()` has run, so the text is checked last.
        script.declare_variables()?;
        script.source.check(&script.names)?;
        script.read_persistent()?;
        Ok(script)
    }

    /// Learns the names of the variables from `initial_state()`, which may already use the host's.
    fn declare_variables(&mut self) -> Result<(), Mistake> {
        let mut names = FIXED_NAMES.map(String::from).to_vec();
        for variable in [ID, PEERS] {
            host::register_variable(&mut self.engine, &self.host, variable, &names[variable]);
        }
        // Only the names matter here, so any server will do: the first of three.
        let declared = self.declared_state(0, 3)?.into_keys().map(|name| printable(&name));
        names.extend(declared.filter(|name| !FIXED_NAMES.contains(&name.as_str())));
        if names.len() > MAX_VARIABLES {
            let problem = format!("A server has at most {MAX_VARIABLES} variables.");
            let hint = "Put several into one map.";
            return Err(self.mistake_in(Handler::InitialState, problem, hint));
        }
        for (variable, name) in names.iter().enumerate().skip(CURRENT_TERM) {
            host::register_variable(&mut self.engine, &self.host, variable, name);
        }
        self.names = names;
        Ok(())
    }

    /// Learns from `persistent()` which variables survive a crash.
    fn read_persistent(&mut self) -> Result<(), Mistake> {
        let variables = self.initial(0, 3)?;
        let listed = self.evaluate(Handler::Persistent, &variables)?.try_cast::<Array>();
        let listed = listed.ok_or_else(|| {
            let hint = "List the variables’ names as strings.";
            self.mistake_in(Handler::Persistent, "persistent() must return a list.", hint)
        })?;
        for name in listed.iter().map(Dynamic::to_string) {
            let variable = self.names.iter().position(|known| *known == name).ok_or_else(|| {
                let similar =
                    names::closest(&name, &self.names.iter().map(String::as_str).collect());
                let hint = similar.map_or("Declare it in initial_state().".to_owned(), |similar| {
                    format!("Did you mean {similar}?")
                });
                let problem = format!("A server has no variable “{}”.", printable(&name));
                self.mistake_in(Handler::Persistent, problem, &hint)
            })?;
            self.persistent.push(variable);
        }
        Ok(())
    }

    /// Returns the variables with which a server of a cluster of `size` starts.
    pub(crate) fn initial(&mut self, server: u8, size: u8) -> Result<Variables, Mistake> {
        let state = self.declared_state(server, size)?;
        let mut variables = self.identity(server, size);
        for (variable, name) in self.names.iter().enumerate().skip(CURRENT_TERM) {
            let value = state.get(name.as_str()).ok_or_else(|| {
                let problem = format!("initial_state() doesn’t declare {name}.");
                let hint = "The checks need currentTerm, role, log and commitIndex.";
                self.mistake_in(Handler::InitialState, problem, hint)
            })?;
            let stored = host::check_type(variable, value)
                .and_then(|()| self.host.borrow_mut().values.store(value));
            variables[variable] =
                stored.map_err(|error| self.as_mistake(error, Handler::InitialState))?;
        }
        Ok(variables)
    }

    /// Returns the variables of a server that has crashed, before `on_restart` runs.
    pub(crate) fn after_crash(&self, before: &Variables, initial: &Variables) -> Variables {
        let mut variables = *initial;
        for &variable in &self.persistent {
            variables[variable] = before[variable];
        }
        variables
    }

    /// Returns variables in which only `id` and `peers` are set.
    fn identity(&mut self, server: u8, size: u8) -> Variables {
        let peers = (0..size).filter(|peer| *peer != server).map(ValueId::of_server);
        let mut variables = Variables::default();
        variables[ID] = ValueId::of_server(server);
        variables[PEERS] = self.host.borrow_mut().values.add_list(peers);
        variables
    }

    fn declared_state(&mut self, server: u8, size: u8) -> Result<rhai::Map, Mistake> {
        let identity = self.identity(server, size);
        self.evaluate(Handler::InitialState, &identity)?.try_cast().ok_or_else(|| {
            let hint = "A map is written #{ name: value }.";
            self.mistake_in(Handler::InitialState, "initial_state() must return a map.", hint)
        })
    }

    /// Calls one of the functions that describe the state. Any error in them is a mistake.
    fn evaluate(&mut self, handler: Handler, variables: &Variables) -> Result<Dynamic, Mistake> {
        self.interpret(handler.with(&[]), variables)
            .map_err(|error| self.as_mistake(error, handler))
    }

    /// Calls a handler of the server that has these variables.
    pub(crate) fn call(
        &mut self,
        call: Call,
        variables: &Variables,
    ) -> Result<Rc<Outcome>, Mistake> {
        self.work += CALL_WORK;
        if let Some(outcome) = self.memo.get(call, variables) {
            return Ok(outcome);
        }
        let outcome =
            self.interpret(call, variables).and_then(|result| self.outcome(call.handler, &result));

        // A crash is an outcome like any other, and is remembered. A mistake ends the search.
        let line = || self.source.line_of_function(call.handler.name());
        let outcome = match outcome.map_err(|error| error.or_at(line())) {
            Ok(outcome) => Rc::new(outcome),
            Err(HostError::Crash(crash)) => {
                Rc::new(Outcome { crash: Some(crash.into()), ..Outcome::default() })
            }
            Err(HostError::Mistake(mistake)) => return Err(mistake),
        };
        self.memo.insert(call, variables, &self.host.borrow().reads, outcome.clone());
        Ok(outcome)
    }

    /// Refuses the script if a failure is due to a slip. `passes` replays the failing run with
    /// another reading of the script, and says whether all is well then.
    pub(crate) fn rule_out_slips(
        &self,
        mut passes: impl FnMut(&mut Self) -> Result<bool, Mistake>,
    ) -> Result<(), Mistake> {
        for (text, mistake) in self.source.readings(&self.names) {
            // A reading that has a mistake itself is not what the author meant.
            if Self::compile(&text).and_then(|mut reading| passes(&mut reading)) == Ok(true) {
                return Err(mistake);
            }
        }
        Ok(())
    }

    /// Runs a handler in the interpreter. The host records what it reads, writes and sends.
    fn interpret(&mut self, call: Call, variables: &Variables) -> Result<Dynamic, HostError> {
        let (name, parameters) = SIGNATURES[call.handler as usize];
        self.host.borrow_mut().begin_call(variables);
        let arguments = call.arguments[..parameters.len()].iter();
        let arguments: Vec<_> =
            arguments.map(|id| self.host.borrow().load(*id)).collect::<Result<_, _>>()?;
        let mut this = Dynamic::from(This);
        let options = CallFnOptions::new().eval_ast(false).bind_this_ptr(&mut this);
        let result = self.engine.call_fn_with_options(
            options,
            &mut Scope::new(),
            &self.source.ast,
            name,
            arguments,
        );
        self.work += INTERPRETER_WORK + self.meter.take_work();
        result.map_err(|error| {
            misuse::explain(&error, name, &self.source.tokens).or_at(self.host.borrow().last_line)
        })
    }

    fn outcome(&self, handler: Handler, result: &Dynamic) -> Result<Outcome, HostError> {
        let mut host = self.host.borrow_mut();
        let reply = match handler {
            // A server may ignore a request.
            Handler::RequestVote | Handler::AppendEntries
                if result.is_map() || result.is_unit() =>
            {
                host.values.store(result)?
            }
            Handler::RequestVote | Handler::AppendEntries => {
                let problem = format!("{} must return its reply as a map.", handler.name());
                let hint = "Write return #{ term: this.currentTerm, … };";
                return Err(HostError::mistake(problem, hint));
            }
            _ => ValueId::NONE,
        };
        Ok(Outcome {
            writes: host.writes()?,
            effects: host.effects.as_slice().into(),
            reply,
            crash: None,
        })
    }

    fn mistake_in(&self, handler: Handler, problem: impl Into<String>, hint: &str) -> Mistake {
        Mistake::new(self.source.line_of_function(handler.name()), problem, hint)
    }

    fn as_mistake(&self, error: HostError, handler: Handler) -> Mistake {
        match error.or_at(self.source.line_of_function(handler.name())) {
            HostError::Mistake(mistake) => mistake,
            HostError::Crash(Crash { line, reason }) => Mistake::new(
                line,
                format!("{} fails: {reason}.", handler.name()),
                "It should only return a value.",
            ),
        }
    }

    pub(crate) fn values(&self) -> Ref<'_, Values> {
        Ref::map(self.host.borrow(), |host| &host.values)
    }

    pub(crate) fn integer(&mut self, integer: i32) -> ValueId {
        self.host.borrow_mut().values.add_integer(integer)
    }

    /// Returns the time and the memory that have been spent, in the units of the search's budget.
    pub(crate) fn work(&self) -> u64 {
        self.work + BYTE_WORK * (self.memo.bytes + self.values().bytes)
    }

    /// Counts work that was done outside the script.
    pub(crate) fn charge(&mut self, work: u64) {
        self.work += work;
    }

    /// Counts memory that is kept outside the script.
    pub(crate) fn charge_bytes(&mut self, bytes: usize) {
        self.work += BYTE_WORK * bytes as u64;
    }
}

fn check_handlers(source: &Source) -> Result<(), Mistake> {
    for (name, parameters) in SIGNATURES {
        let mut functions = source.ast.iter_functions();
        if !functions
            .any(|function| function.name == name && function.params.len() == parameters.len())
        {
            let problem = format!(
                "The script has no function {name} with {}.",
                count(parameters.len(), "parameter")
            );
            let hint = format!("It needs fn {name}({}) {{ … }}.", parameters.join(", "));
            return Err(Mistake::new(source.line_of_function(name), problem, hint));
        }
    }
    Ok(())
}
