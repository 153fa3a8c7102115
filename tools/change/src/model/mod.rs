//! A cluster without a clock, whose servers run a user's script of Raft's rules.
//!
//! Every message that was ever sent may arrive at any later step, again, or never. That covers
//! loss, delay, reordering and duplication. A server that takes no part in a step might as well be
//! down, so a crash is just a restart.
//!
//! A [`World`] is the servers, every message so far, and the [`History`] that the checks keep. It
//! changes only by a [`Step`], such as a whole election. A step calls the script's handlers, and
//! the properties are checked after each call. Servers are named by numbers from 0. Clients ask for
//! payments, which are the log's commands. A `ValueId` is the number under which a script's value
//! is stored, and `room` is the most entries that one AppendEntries may carry.

mod check;
mod healing;
mod server;
mod step;

pub use check::Property;
pub(crate) use check::{History, Loss, Stall, Violation, common_prefix};
pub(crate) use healing::HEALING_ROUNDS;
pub(crate) use server::Server;
pub(crate) use step::{Delivery, Label, Servers, Step, UNLIMITED_ROOM};

use crate::script::{
    Call, Effect, Handler, LOG, MAX_PAYMENTS, Mistake, Payment, Rpc, Script, ValueId, Values,
    Variables,
};
use check::Applied;
use std::rc::Rc;

/// The limit for the messages that one exchange delivers, since a script can answer every reply.
const MAX_DELIVERIES: usize = 64;

/// The work that a step and a handler's effect count as, in the units of the search's budget.
const STEP_WORK: u64 = 15;
const MESSAGE_WORK: u64 = 4;

/// A message that has been sent.
#[derive(Clone, Copy)]
pub(crate) struct Sent {
    pub label: Label,
    /// The arguments of the request, also in its reply.
    pub arguments: ValueId,
    pub reply: ValueId,
    /// The term of the server that sent the request, at that time.
    pub term: i32,
    pub has_arrived: bool,
}

impl Sent {
    /// Returns whether a reply grants its request, if it says so in Figure 2's field.
    pub(crate) fn is_granted(&self, values: &Values) -> Option<bool> {
        let field = match self.label.rpc {
            Rpc::RequestVote => "voteGranted",
            Rpc::AppendEntries => "success",
        };
        values.flag(values.field(self.reply, field)?)
    }
}

#[derive(Clone)]
pub(crate) struct World {
    pub servers: Vec<Server>,
    pub sent: Vec<Sent>,
    pub history: History,
    /// The steps that have led here.
    pub steps: Vec<Step>,
    /// The number of payments that clients have asked for.
    pub payments: u8,
    /// Each server's variables at the start, to which a crash resets the volatile ones.
    initial: Rc<[Variables]>,
}

impl World {
    pub(crate) fn new(script: &mut Script, size: u8) -> Result<Self, Mistake> {
        let initial: Rc<[_]> =
            (0..size).map(|server| script.initial(server, size)).collect::<Result<_, _>>()?;
        let servers: Vec<_> = initial.iter().copied().map(Server::new).collect();
        let mut history = History::default();
        for (name, server) in (0..).zip(&servers).filter(|(_, server)| server.is_leader()) {
            history.record_leader(server.term(&script.values()), name);
        }
        Ok(Self { servers, sent: Vec::new(), history, steps: Vec::new(), payments: 0, initial })
    }

    pub(crate) fn size(&self) -> u8 {
        self.servers.len() as u8
    }

    pub(crate) fn server(&self, name: u8) -> &Server {
        &self.servers[usize::from(name)]
    }

    /// Returns an estimate of the memory that a copy takes. It is the same on every platform.
    pub(crate) fn bytes(&self) -> usize {
        400 + 112 * self.servers.len() + 24 * self.sent.len() + 12 * self.steps.len()
    }

    /// Takes a step. One that isn't possible, such as the arrival of a message that was never
    /// sent, has no effect.
    pub(crate) fn take(&mut self, script: &mut Script, step: Step) -> Result<(), Mistake> {
        script.charge(STEP_WORK);
        match step {
            Step::Elect { candidate, voters, delivery } => {
                self.elect(script, candidate, voters, delivery)?
            }
            Step::Replicate { leader, followers, delivery, room } => {
                self.replicate(script, leader, followers, delivery, room)?
            }
            Step::Pay { server } if self.payments < MAX_PAYMENTS => {
                let command = ValueId::of_payment(Payment(self.payments));
                self.payments += 1;
                self.call(script, server, Handler::ClientRequest.with(&[command]))?;
            }
            Step::Pay { .. } => {}
            Step::Restart { server } => self.restart(script, server)?,
            Step::Late { message, is_answered } => {
                if let Some(position) = self.position_of(message) {
                    let reply = self.deliver(script, position)?;
                    if is_answered && let Some(reply) = reply {
                        self.deliver(script, reply)?;
                    }
                }
            }
            Step::Heal { down, room } => {
                let steps_before = self.steps.len();
                // Healing records its own steps. They stay if it succeeds, or if they show how
                // another property is violated. After a stall, this one step replaces them.
                let Some(stuck) = self.heal(script, down, room)? else { return Ok(()) };
                self.history.violate(Violation::Stalled(stuck.stall));
                self.steps.truncate(steps_before);
            }
        }
        self.steps.push(step);
        Ok(())
    }

    pub(crate) fn position_of(&self, label: Label) -> Option<usize> {
        let first = self.sent.partition_point(|sent| sent.label.step < label.step);
        let mut of_step =
            self.sent[first..].iter().take_while(|sent| sent.label.step == label.step);
        of_step.position(|sent| sent.label == label).map(|offset| first + offset)
    }

    fn elect(
        &mut self,
        script: &mut Script,
        candidate: u8,
        voters: Servers,
        delivery: Delivery,
    ) -> Result<(), Mistake> {
        let term =
            |world: &Self, script: &Script, server| world.server(server).term(&script.values());
        let voters_term = voters.iter().map(|voter| term(self, script, voter)).max();
        let was_behind = voters_term > Some(term(self, script, candidate));

        // A candidate that is behind learns the voters' term from their replies, and tries again.
        let attempts = if delivery == Delivery::Full && was_behind { 2 } else { 1 };
        for _ in 0..attempts {
            let first = self.sent.len();
            self.call(script, candidate, Handler::ElectionTimeout.with(&[]))?;
            self.exchange(script, first, Rpc::RequestVote, candidate, voters, delivery)?;
            if self.server(candidate).is_leader() {
                break;
            }
        }
        Ok(())
    }

    fn replicate(
        &mut self,
        script: &mut Script,
        leader: u8,
        followers: Servers,
        delivery: Delivery,
        room: u8,
    ) -> Result<(), Mistake> {
        // A leader may need to go back one entry at a time, and then forward in the same way.
        let rounds = match delivery {
            Delivery::Full => 2 * self.server(leader).log(&script.values()).len() + 3,
            _ => 1,
        };
        let room = script.integer(room.into());
        for _ in 0..rounds {
            let first = self.sent.len();
            let before = self.servers.clone();
            for follower in followers.iter() {
                let heartbeat = Handler::Heartbeat.with(&[ValueId::of_server(follower), room]);
                self.call(script, leader, heartbeat)?;
            }
            self.exchange(script, first, Rpc::AppendEntries, leader, followers, delivery)?;
            if self.servers == before {
                break;
            }
        }
        Ok(())
    }

    /// Delivers the requests of one server to some others and their replies, from the message at
    /// position `first` on.
    fn exchange(
        &mut self,
        script: &mut Script,
        first: usize,
        rpc: Rpc,
        sender: u8,
        receivers: Servers,
        delivery: Delivery,
    ) -> Result<(), Mistake> {
        let arrives = |label: Label| match (label.is_reply, delivery) {
            (_, Delivery::RequestsDelayed) | (true, Delivery::RepliesDelayed) => false,
            (false, _) => label.from == sender && receivers.contains(label.to),
            (true, _) => label.to == sender,
        };
        // Each delivery appends its reply to `sent`, where this loop comes to it later.
        for position in first..first + MAX_DELIVERIES {
            match self.sent.get(position) {
                Some(sent) if sent.label.rpc == rpc && arrives(sent.label) => {
                    self.deliver(script, position)?;
                }
                Some(_) => {}
                None => break,
            }
        }
        Ok(())
    }

    /// Passes a message to its handler. Returns the position of the reply, if one was sent.
    fn deliver(&mut self, script: &mut Script, position: usize) -> Result<Option<usize>, Mistake> {
        self.sent[position].has_arrived = true;
        let message = self.sent[position];
        let Sent { label: Label { from, to, rpc, is_reply, .. }, arguments, reply, .. } = message;
        let sender = ValueId::of_server(from);
        let call = match (rpc, is_reply) {
            (Rpc::RequestVote, false) => Handler::RequestVote.with(&[arguments]),
            (Rpc::AppendEntries, false) => Handler::AppendEntries.with(&[arguments]),
            (Rpc::RequestVote, true) => Handler::VoteReply.with(&[sender, arguments, reply]),
            (Rpc::AppendEntries, true) => Handler::AppendReply.with(&[sender, arguments, reply]),
        };
        let reply = self.call(script, to, call)?;
        if reply == ValueId::NONE {
            return Ok(None);
        }
        let label = self.label(to, from, rpc, true);
        self.sent.push(Sent { label, reply, has_arrived: false, ..message });
        Ok(Some(self.sent.len() - 1))
    }

    /// Names a new message of the current step, and numbers it after any others like it.
    fn label(&self, from: u8, to: u8, rpc: Rpc, is_reply: bool) -> Label {
        let first = Label { step: self.steps.len() as u16, from, to, rpc, is_reply, repetition: 0 };
        let newest_first = self.sent.iter().rev().map(|sent| sent.label);
        let mut of_step = newest_first.take_while(|label| label.step == first.step);
        let previous = of_step.find(|label| Label { repetition: 0, ..*label } == first);
        let repetition = previous.map_or(0, |label| label.repetition.saturating_add(1));
        Label { repetition, ..first }
    }

    /// Crashes and restarts a server, which keeps only its persistent variables.
    fn restart(&mut self, script: &mut Script, name: u8) -> Result<(), Mistake> {
        let before = *self.server(name);
        let variables = script.after_crash(&before.variables, &self.initial[usize::from(name)]);
        self.servers[usize::from(name)] =
            Server { was_cut: before.was_cut, ..Server::new(variables) };
        self.call_after(script, name, Handler::Restart.with(&[]), &before).map(drop)
    }

    /// Calls a handler of a server, carries out what it does, and returns its reply.
    fn call(&mut self, script: &mut Script, name: u8, call: Call) -> Result<ValueId, Mistake> {
        let before = *self.server(name);
        self.call_after(script, name, call, &before)
    }

    /// Like [`Self::call`], for a server that the checks last saw as `before`.
    fn call_after(
        &mut self,
        script: &mut Script,
        name: u8,
        call: Call,
        before: &Server,
    ) -> Result<ValueId, Mistake> {
        let position = usize::from(name);
        let outcome = script.call(call, &self.servers[position].variables)?;
        script.charge(MESSAGE_WORK * outcome.effects.len() as u64);
        let values = &*script.values();
        if let Some(crash) = outcome.crash.as_deref().cloned() {
            self.history.crashes.push(name);
            self.history.violate(Violation::Crashed { server: name, handler: call.handler, crash });
        }

        // Store the new variables first, so that the effects are judged against the new state.
        let server = &mut self.servers[position];
        for &(variable, value) in &outcome.writes {
            server.variables[usize::from(variable)] = value;
        }
        if server.variables[LOG] != before.variables[LOG] {
            let old = before.log(values);
            server.was_cut |= common_prefix(old, server.log(values)) < old.len();
        }
        if server.variables != before.variables {
            self.history.check_change(&self.servers, name, before, values);
        }

        for effect in &outcome.effects {
            match *effect {
                Effect::Send { rpc, to, arguments } if to < self.size() => {
                    let label = self.label(name, to, rpc, false);
                    let term = self.server(name).term(values);
                    let reply = ValueId::NONE;
                    self.sent.push(Sent { label, arguments, reply, term, has_arrived: false });
                }
                Effect::Send { .. } => {}
                Effect::Apply { index, command } => {
                    let applied = Applied { index, command, by: name };
                    self.history.apply(&mut self.servers[position], applied);
                }
                Effect::Answer { payment } => {
                    self.history.answer(&self.servers, name, Payment(payment), values)
                }
            }
        }
        self.history.check_money(&self.servers, values);
        Ok(outcome.reply)
    }
}
