//! The check of progress: once the network works, a majority must get a new payment done.
//!
//! Healing is made of ordinary steps, chosen as fair timers would choose them. No message is lost,
//! no two elections overlap, and a server that hears a current leader doesn't time out.

use super::World;
use super::check::Stall;
use super::step::{Delivery, Servers, Step};
use crate::script::{Mistake, Payment, Script};

/// The rounds of heartbeats and timeouts after which a cluster counts as stuck.
pub(crate) const HEALING_ROUNDS: u8 = 40;

/// The limit for the messages that a round delivers besides those of its steps.
const MAX_EXTRA_MESSAGES: usize = 32;

/// A healing that has not got a new payment done.
pub(crate) struct Stuck {
    pub stall: Stall,
    /// The length of the run after each round.
    pub round_ends: Vec<usize>,
}

impl World {
    /// Takes fair steps until a new payment is done or a property is violated. Otherwise it returns
    /// where the cluster is stuck. The servers in `down` take no part, and an AppendEntries carries
    /// at most `room` entries.
    pub(crate) fn heal(
        &mut self,
        script: &mut Script,
        down: Servers,
        room: u8,
    ) -> Result<Option<Stuck>, Mistake> {
        let running = Servers(Servers::all(self.size()).0 & !down.0);
        let first_payment = self.payments;
        let mut next_message = self.sent.len();
        let mut asked = Vec::new();
        let mut stall = Stall::NoLeader;
        let mut round_ends = Vec::new();

        for timing_out in running.iter().cycle().take(HEALING_ROUNDS.into()) {
            // Heartbeats come first, because their replies depose the leaders of old terms.
            for leader in running.iter() {
                self.send_heartbeats(script, leader, running, room)?;
            }
            // The client asks each new leader once. Asking again would hide a Raft that finishes a
            // payment only when another one follows.
            let newest = self.newest_leader(script, running);
            if let Some((_, leader)) = newest.filter(|newest| !asked.contains(&Some(*newest))) {
                asked.push(newest);
                self.take(script, Step::Pay { server: leader })?;
                self.send_heartbeats(script, leader, running, room)?;
            }
            self.deliver_others(script, &mut next_message, running)?;
            if self.history.violation.is_some() {
                return Ok(None);
            }

            // Progress is made once a new payment is answered, and every running bank has applied
            // it.
            let payments = (first_payment..self.payments).map(Payment);
            if let Some(payment) = payments.rev().find(|payment| self.history.is_answered(*payment))
            {
                match running.iter().find(|server| !self.server(*server).has_applied(payment)) {
                    Some(server) => stall = Stall::NotApplied { server },
                    None => return Ok(None),
                }
            } else if newest.is_some() {
                stall = Stall::NotAnswered;
            }

            // The servers take turns to time out, unless there is a leader that they would follow.
            let own_term = self.server(timing_out).term(&script.values());
            if self.newest_leader(script, running).is_none_or(|(term, _)| term < own_term) {
                let voters = running.without(timing_out);
                let step = Step::Elect { candidate: timing_out, voters, delivery: Delivery::Full };
                self.take(script, step)?;
            }
            round_ends.push(self.steps.len());
        }
        Ok(self.history.violation.is_none().then_some(Stuck { stall, round_ends }))
    }

    fn send_heartbeats(
        &mut self,
        script: &mut Script,
        leader: u8,
        running: Servers,
        room: u8,
    ) -> Result<(), Mistake> {
        if self.server(leader).is_leader() {
            let followers = running.without(leader);
            let step = Step::Replicate { leader, followers, delivery: Delivery::Full, room };
            self.take(script, step)?;
        }
        Ok(())
    }

    /// Delivers the messages from position `next` on that have not arrived. A changed script may
    /// send them at moments at which the unchanged one sends nothing, so that no step delivers
    /// them.
    fn deliver_others(
        &mut self,
        script: &mut Script,
        next: &mut usize,
        running: Servers,
    ) -> Result<(), Mistake> {
        let mut delivered = 0;
        while delivered < MAX_EXTRA_MESSAGES
            && let Some(&sent) = self.sent.get(*next)
        {
            *next += 1;
            if !sent.has_arrived && running.contains(sent.label.to) {
                self.take(script, Step::Late { message: sent.label, is_answered: true })?;
                delivered += 1;
            }
        }
        Ok(())
    }

    /// Returns the term and the name of the running leader with the highest term.
    pub(crate) fn newest_leader(&self, script: &Script, running: Servers) -> Option<(i32, u8)> {
        let leaders = running.iter().filter(|server| self.server(*server).is_leader());
        leaders.map(|leader| (self.server(leader).term(&script.values()), leader)).max()
    }
}
