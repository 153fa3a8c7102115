//! Dispatches a line of a node's output: a message to another node, an answer, a save or a `done`.
//!
//! A message is shown to the inference, which derives Raft's events from it. It is then given to
//! the network, and scheduled to arrive. In lockstep (virtual time), a save writes to the node's
//! simulated disk, and `done` ends its output for one input. A fault of the plan may wait for a
//! message, an answer or a save as its trigger.

use super::network::Link;
use super::{Due, World};
use crate::generate::FaultKind;
use crate::infer::Tag;
use crate::plan::Trigger;
use crate::protocol::{Body, Cause, Destination, Message, Node};
use serde_json::json;
use serde_json::value::RawValue;
use std::rc::Rc;

/// A message between two nodes.
#[derive(Debug)]
pub(super) struct Flight {
    link: Link,
    /// The sender's name and, below, the message's body, both as JSON.
    source: String,
    body: String,
    tag: Tag,
}

impl World {
    /// Carries out one message of a node. Returns true if it is `done`.
    pub(super) fn route(&mut self, node: Node, message: &Message) -> Result<bool, Cause> {
        let body = &message.body;
        let is_up = self.nodes[node.index()].is_up;
        match message.destination {
            Destination::Client(_) | Destination::Control if body.kind() == "init_ok" => {
                self.nodes[node.index()].has_answered_init = true;
            }
            Destination::Control if !self.plan.lockstep => return Err(Cause::NotLockstep),
            Destination::Control if body.kind() == "done" => {
                return if is_up { self.set_wake(node, body).map(|()| true) } else { Ok(true) };
            }
            Destination::Node(to) if to.0 >= self.plan.node_count => {
                return Err(Cause::Destination);
            }
            // A crash has cut this step short.
            _ if !is_up => {}
            Destination::Control if body.kind() == "save" => self.save(node, body)?,
            Destination::Control => return Err(Cause::Control),
            Destination::Node(to) => self.send((node, to), message),
            Destination::Client(client) => self.answer(node, client, body)?,
        }
        Ok(false)
    }

    /// Replaces the node's wake-up by the one that its `done` asks for, at least 1 ms ahead.
    fn set_wake(&mut self, node: Node, body: &Body) -> Result<(), Cause> {
        let wake = body.get("wake").map(|wake| wake.get().parse::<f64>().map_err(|_| Cause::Wake));
        let at_ms =
            wake.transpose()?.map(|wake_ms| (wake_ms.ceil() as u64).max(self.trace.now_ms + 1));
        let before = self.nodes[node.index()].wake;
        if before.map(|slot| slot.0) != at_ms {
            before.and_then(|slot| self.queue.remove(&slot));
            self.nodes[node.index()].wake =
                at_ms.map(|at_ms| self.schedule(at_ms, Due::Wake(node)));
        }
        Ok(())
    }

    fn save(&mut self, node: Node, body: &Body) -> Result<(), Cause> {
        let key = body.string("key").ok_or(Cause::SaveKey)?;
        let value = body.get("value").unwrap_or(RawValue::NULL).to_owned();
        let key_bytes = key.len() + size_of::<(String, Box<RawValue>)>();
        self.held_bytes += key_bytes + value.get().len();
        if let Some(old) = self.nodes[node.index()].disk.insert(key, value) {
            self.held_bytes -= key_bytes + old.get().len();
        }
        self.has_saved = true;
        self.trigger(node, &[Trigger::Save]);
        Ok(())
    }

    fn send(&mut self, link: Link, message: &Message) {
        self.messages += 1;
        let tag = self.inference.send(link, self.messages, &message.body, &mut self.trace);
        self.time_message(link.0, &tag);
        let (source, body) = (json!(message.source).to_string(), message.body.raw.get().to_owned());
        let flight = Rc::new(Flight { link, source, body, tag });
        // Only Raft's own messages may be duplicated. Even a correct Raft would carry out a
        // client's forwarded request twice.
        let [first, copy] = self.network.send(link, flight.tag.may_repeat, self.trace.now_ms);
        if first.is_none() {
            self.count_effects(self.network.causes_of_drop(link));
            self.log_loss(&flight);
        }
        let is_late =
            first.is_some_and(|at_ms| self.network.is_late(link, at_ms - self.trace.now_ms));
        let first = first.map(|at_ms| (at_ms, is_late.then_some(FaultKind::Delay)));
        let copy = copy.map(|at_ms| (at_ms, Some(FaultKind::Duplicate)));
        for (at_ms, fault) in first.into_iter().chain(copy) {
            self.held_bytes += flight.bytes();
            // In real time, the clock stays at 0 until all nodes have answered `init`. A node with a
            // thread for each message would otherwise handle one before it knows its own name.
            self.schedule(at_ms.max(1), Due::Arrival(flight.clone(), fault));
        }
        self.trigger(link.0, &flight.tag.triggers);
    }

    /// Returns the input line for a message that is due, unless its link is cut or its receiver
    /// down.
    pub(super) fn arrive(
        &mut self,
        flight: &Flight,
        fault: Option<FaultKind>,
    ) -> Option<(Node, String)> {
        self.held_bytes -= flight.bytes();
        let to = flight.link.1;
        let is_dropped = !self.network.arrive(flight.link);
        if is_dropped {
            self.count_effects(self.network.causes_of_drop(flight.link));
        }
        if is_dropped || !self.nodes[to.index()].is_up {
            self.log_loss(flight);
            return None;
        }
        self.count_effects(fault);
        if flight.link.0 != to
            && let Some(probe) = &mut self.probe
        {
            probe.receive(to, self.trace.now_ms);
        }
        self.inference.deliver(flight.link, &flight.tag, &mut self.trace);
        Some((to, self.input_line(&flight.source, to, &flight.body)))
    }

    fn log_loss(&mut self, flight: &Flight) {
        if flight.tag.is_raft() {
            self.trace.add_loss(flight.link, flight.tag.number);
        }
    }

    /// Records an answer to a client. In the recovery phase, a success starts the next step.
    fn answer(&mut self, node: Node, client: u32, body: &Body) -> Result<(), Cause> {
        let request = self.clients.answer((node, client), body, &mut self.trace)?;
        let Some(request) = request.filter(|request| request.success().is_some()) else {
            self.trigger(node, &[]);
            return Ok(());
        };
        self.last_to_succeed = node;
        self.trigger(node, &[Trigger::Answer]);
        let now_ms = self.trace.now_ms;
        if let Some(recovery) = &mut self.recovery
            && request.line >= recovery.begins
            && recovery.succeed(request.operation, node, now_ms)
        {
            // Replace the pending retry by what comes next: the phase's next request, the election
            // that a probe times, or the end of the run once the phase has had its minimum length.
            self.retry.take().and_then(|slot| self.queue.remove(&slot));
            let (at_ms, due) = if !recovery.is_done {
                (now_ms, Due::Retry)
            } else if self.plan.probe {
                (now_ms, Due::ForceElection)
            } else {
                (now_ms.max(self.plan.heal_at_ms + self.plan.peace_ms), Due::End)
            };
            self.retry = Some(self.schedule(at_ms, due));
        }
        Ok(())
    }
}

impl Flight {
    fn bytes(&self) -> usize {
        size_of::<Self>() + self.source.len() + self.body.len()
    }
}

#[cfg(test)]
mod tests {
    use crate::{Node, Settings, World};

    #[test]
    fn messages_that_share_a_line_are_each_delivered() {
        let mut world = World::new(&Settings::default().calm_plan());
        while world.next_input(0).unwrap().is_some() {}
        let message = r#"{"src":"n0","dest":"n1","body":{"type":"joined"}}"#;
        world.output(Node(0), &message.repeat(2)).unwrap();
        assert!(world.has_joined_lines);
        assert!(world.output(Node(0), &format!("{message}{{")).is_err());
        let inputs = std::iter::from_fn(|| world.next_input(50).unwrap());
        assert_eq!(inputs.filter(|input| input.line.contains("joined")).count(), 2);
    }

    #[test]
    fn no_message_arrives_before_the_clock_starts() {
        let mut world = World::new(&Settings::default().calm_plan());
        while world.next_input(0).unwrap().is_some() {}
        world.output(Node(0), r#"{"src":"n0","dest":"n1","body":{"type":"early"}}"#).unwrap();
        assert!(world.next_input(0).unwrap().is_none());
        let mut inputs = std::iter::from_fn(|| world.next_input(1).unwrap());
        assert!(inputs.any(|input| input.line.contains("early")));
    }
}
