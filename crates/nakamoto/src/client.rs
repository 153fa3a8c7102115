//! A client of the longest-chain protocol, without I/O.
//!
//! The Raft bank's client tries another server whenever it times out. This one stays with the
//! server that accepted its payment, and moves on only if that server stops answering. Otherwise
//! both payments of a double spend would reach both sides of a partition.

use crate::message::Message;
use raftbank_bank::bank::{Operation, Reply, Request, RequestId};
use raftbank_bank::base::{Endpoint, Map, ServerId, Span, Time};
use std::collections::VecDeque;

/// The most requests that a client asks about at a time. Further ones wait for their turn.
const OPEN_MAX: usize = 256;

/// The number of unanswered attempts after which a client leaves a server that had accepted its
/// payment. A single lost message must not be enough.
const PATIENCE: u8 = 3;

#[derive(Debug)]
pub(crate) struct Client {
    /// The number of servers.
    servers: u8,
    retry: Span,
    /// The server that answered last. New requests go there.
    server: ServerId,
    open: Map<RequestId, OpenRequest>,
    queued: VecDeque<OpenRequest>,
}

#[derive(Debug)]
struct OpenRequest {
    request: Request,
    server: ServerId,
    /// The number of further attempts that `server` gets without an answer.
    attempts_left: u8,
    is_accepted: bool,
    due: Time,
}

impl Client {
    pub(crate) fn new(server: ServerId, servers: u8, retry: Span) -> Self {
        Self { servers, retry, server, open: Map::new(), queued: VecDeque::new() }
    }

    /// Queues a request, which [`Client::wake`] sends. `via` is the server that the user chose for
    /// it, if any.
    pub(crate) fn submit(
        &mut self,
        id: RequestId,
        operation: Operation,
        via: Option<ServerId>,
        now: Time,
    ) {
        // The Raft bank uses `lowest_unanswered` to forget a client's old answers. These servers
        // keep no such sessions, so the field is only filled in.
        let request = Request { id, lowest_unanswered: id.seq, operation, signature: None };
        let server = via.unwrap_or(self.server);
        let open = OpenRequest { request, server, attempts_left: 1, is_accepted: false, due: now };
        self.queued.push_back(open);
        self.open_queued(now);
    }

    /// Handles a server's message. Returns the reply if it answers an open request.
    pub(crate) fn receive(
        &mut self,
        from: ServerId,
        message: &Message,
        now: Time,
    ) -> Option<Reply> {
        match *message {
            Message::Accepted(id) => {
                // The first server that accepts a payment keeps it. Each of its answers renews the
                // client's patience.
                let open = self.open.get_mut(&id)?;
                if open.is_accepted && open.server != from {
                    return None;
                }
                open.server = from;
                open.attempts_left = PATIENCE;
                open.is_accepted = true;
                self.server = from;
                None
            }
            Message::Reply(reply) => {
                self.open.remove(&reply.id)?;
                self.server = from;
                self.open_queued(now);
                Some(reply)
            }
            _ => None,
        }
    }

    pub(crate) fn next_wake(&self) -> Option<Time> {
        self.open.values().map(|open| open.due).min()
    }

    /// Sends the requests that are due.
    pub(crate) fn wake(&mut self, now: Time, sends: &mut Vec<(Endpoint, Message)>) {
        for open in self.open.values_mut().filter(|open| open.due <= now) {
            if open.attempts_left == 0 {
                // The server has stayed silent, so the next one is tried.
                let next = ServerId::new(open.server.number() % self.servers + 1);
                open.server = next.expect("the number is that of a server");
                open.attempts_left = 1;
                open.is_accepted = false;
            }
            open.attempts_left -= 1;
            open.due = now + self.retry;
            sends.push((Endpoint::Server(open.server), Message::Request(open.request)));
        }
    }

    fn open_queued(&mut self, now: Time) {
        while self.open.len() < OPEN_MAX
            && let Some(open) = self.queued.pop_front()
        {
            self.open.insert(open.request.id, OpenRequest { due: now, ..open });
        }
    }
}
