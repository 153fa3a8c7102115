//! Paused servers.
//!
//! A paused process (by SIGSTOP, a long garbage collection, or a virtual machine that is migrated)
//! loses nothing and notices nothing: its timers, its messages and its disk's answers wait, and all
//! come at once when it resumes. To the others it is as silent as a crashed one, but it still
//! believes what it believed before.
//!
//! Whatever is due at a paused server is set aside, and put back on
//! [`Action::Resume`](super::Action::Resume). Its buffer for messages is bounded; messages that do
//! not fit are dropped.
//!
//! Asking what comes next sets nothing aside: how often somebody looks must not change what
//! happens.

use super::World;
use super::schedule::{Due, Entry};
use crate::base::{Endpoint, ServerId};
use crate::trace::EventId;

/// How many things can wait for a paused server; further messages are dropped.
pub(super) const MAX_WAITING: usize = 512;

impl World {
    /// Pauses a server's process.
    pub(super) fn pause(&mut self, id: ServerId) {
        let node = self.nodes.get_mut(&id).expect("the server was checked");
        assert!(node.waiting.is_none(), "it does not stand still yet");
        node.waiting = Some(Vec::new());
    }

    /// Resumes it with everything that waited, in its order.
    pub(super) fn resume(&mut self, id: ServerId, cause: EventId) {
        self.release_waiting(id);
        self.after_server(id, Some(cause));
    }

    /// Puts what waited for a server back into the queue, to happen now. If the server has gone
    /// down instead, its timers and syncs are void, and messages find it down.
    pub(super) fn release_waiting(&mut self, id: ServerId) {
        let node = self.nodes.get_mut(&id).expect("only servers of the cluster stand still");
        // The schedule no longer knows a timer that ran out in the meantime.
        node.wake = None;
        for Entry { at, due, .. } in node.waiting.take().unwrap_or_default() {
            self.schedule.push(at.max(self.schedule.now), due);
        }
    }

    /// What happens next, and what is due before it but must wait for a paused server. Void entries
    /// are dropped from the schedule for good.
    pub(super) fn next_entry(&mut self) -> (Vec<(ServerId, Entry)>, Option<Entry>) {
        let mut waits = Vec::new();
        let next = loop {
            let Some(entry) = self.schedule.peek() else { break None };
            if self.is_live(entry) {
                match self.waits_at(entry, &waits) {
                    Some(server) => waits.push((server, entry)),
                    None => break Some(entry),
                }
            }
            self.schedule.pop();
        };
        self.schedule.put_back(waits.iter().map(|(_, entry)| *entry));
        (waits, next)
    }

    /// Takes what happens next out of the schedule, and sets aside what must wait.
    pub(super) fn take_next(&mut self, waits: Vec<(ServerId, Entry)>) -> Entry {
        for (server, entry) in waits {
            self.schedule.pop();
            let node = self.nodes.get_mut(&server).expect("a server that waits has a machine");
            node.waiting.as_mut().expect("it stands still").push(entry);
        }
        self.schedule.pop().expect("what happens next was just seen")
    }

    /// The paused server that this must wait for, if there is one with room beside what waits
    /// `already`.
    fn waits_at(&self, entry: Entry, already: &[(ServerId, Entry)]) -> Option<ServerId> {
        let server = match entry.due {
            Due::Arrival(message) => match self.network.in_flight[&message].to {
                Endpoint::Server(server) => server,
                Endpoint::Client(_) => return None,
            },
            Due::Wake(Endpoint::Server(server)) | Due::Sync(server, _) => server,
            Due::Wake(Endpoint::Client(_)) | Due::Load | Due::Chaos => return None,
        };
        let waiting = self.nodes[&server].waiting.as_ref()?.len();
        let waiting = waiting + already.iter().filter(|(other, _)| *other == server).count();
        let has_room = waiting < MAX_WAITING || !matches!(entry.due, Due::Arrival(_));
        has_room.then_some(server)
    }
}
