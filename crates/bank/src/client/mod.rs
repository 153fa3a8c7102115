//! A bank client, which retries each request under the same sequence number until it is answered.
//!
//! Messages get lost and servers crash, so a client without a reply cannot know whether its
//! transfer was executed. It therefore resends the *same* request, and the bank executes each
//! sequence number once (Raft dissertation §6.3). This module is the client's half of that
//! protocol:
//!
//! - **A sequence number is never reused**, even across reloads. [`Saved`] holds the next number
//!   and the unanswered requests, and is written before a new request is sent.
//! - **A request completes once**, with the first reply other than `Busy`. Late and duplicate
//!   replies are ignored.
//! - **Up to [`MAX_UNANSWERED`] requests may be outstanding**, and may be reordered. Each carries
//!   the lowest unanswered number, which tells the bank what it may forget. All numbers in use stay
//!   within [`MAX_OUTSTANDING`] of that one, which bounds the bank's memory.
//!
//! Like a server, a client is sans-IO: it takes requests, replies and wake-ups with their time, and
//! [`Client::take_output`] returns what to save and send.
//!
//! # Choosing a server
//!
//! Any server relays a request to the leader, so a wrong guess costs time but not correctness. A
//! client first tries the server that last sent it a transfer's outcome, or else the one that
//! answered its last balance check. After a timeout or `Busy`, it no longer counts on that server,
//! and tries the other of the two. If it knows neither, it picks a random server that it has not
//! yet tried for this request, and starts over once it has tried all. This finds the one working
//! server even if all others were removed from the cluster. Retries use exponential backoff with
//! jitter, within the bounds of [`Config`].
//!
//! # Caveats
//!
//! - A retry repeats the original request, including its `lowest_unanswered`. That value may be out
//!   of date, which only makes the bank keep outcomes longer.
//! - The bank replies `Stale` to a reused number if the client has acknowledged that number, or if
//!   the two transfers differ. In any other case it takes the request for a retry, and replies with
//!   the earlier request's outcome. So whoever starts a client whose saved state may be lost or
//!   outdated must raise [`Saved::next_seq`] above every number in use, and must not trust an
//!   outcome for a saved request whose number another transfer may have. The simulator reads both
//!   from the servers' disks, and looks such a request up in their committed blocks.

mod retry;
mod saved;
mod state;
#[cfg(test)]
mod tests;

pub use retry::{Config, TIMEOUT_LONGEST, TIMEOUT_SHORTEST};
pub use saved::{MAX_SEQ, Saved};
pub use state::{Event, Ignored, Output, RequestState, Status, SubmitError};

use crate::bank::{MAX_OUTSTANDING, Operation, Reply, Request, RequestId, Verdict};
use crate::base::random::{Rng, span_between};
use crate::base::{Change, ClientId, Map, Rules, ServerId, Set, Span, Time};
use rand::RngExt;
use std::collections::VecDeque;

/// Maximum number of unanswered requests. It is below [`MAX_OUTSTANDING`], so that one slow request
/// does not soon block later ones.
pub const MAX_UNANSWERED: usize = 32;

/// Number of finished requests kept for display.
pub const MAX_FINISHED: usize = 64;

const _: () = assert!((MAX_UNANSWERED as u64) < MAX_OUTSTANDING);

/// One client's session with the bank.
#[derive(Clone, Debug)]
pub struct Client {
    id: ClientId,
    /// The servers that it can send to. Never empty.
    servers: Vec<ServerId>,
    config: Config,
    /// The run's rules. A client uses only their engine revision: the version of the behaviour that
    /// the run was made with, so that a saved run replays exactly. Each `rules.has(Change::…)` is
    /// true in a new run.
    pub rules: Rules,
    /// Randomness for server choice and jitter.
    rng: Rng,
    /// The sequence number of the next new request.
    next_seq: u64,
    /// The unanswered requests by sequence number, at most [`MAX_UNANSWERED`].
    pending: Map<u64, Pending>,
    /// The latest finished requests, oldest first, at most [`MAX_FINISHED`].
    finished: VecDeque<RequestState>,
    /// The server that sent the latest outcome, unless it has since timed out or been busy.
    leader_guess: Option<ServerId>,
    /// The server that answered the latest balance check, unless it has since timed out or been
    /// busy.
    read_server: Option<ServerId>,
    /// Whether [`Saved`] has changed since it was last output.
    unsaved: bool,
    sends: Vec<(ServerId, Request)>,
    events: Vec<Event>,
}

/// An unanswered request and its retry state.
#[derive(Clone, Debug)]
struct Pending {
    state: RequestState,
    /// The time of the next retry.
    resend_at: Time,
    /// The servers tried in the current round.
    tried: Set<ServerId>,
    /// Whether the next retry keeps trusting the last server. It is set only in runs of revision 0,
    /// where a client that got `Busy` asked the same leader again.
    keeps_target: bool,
    origin: Origin,
}

/// The source of an unanswered request, which decides how far a reply can be trusted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Origin {
    Submitted,
    /// The saved state, which may be an old copy.
    Saved,
    /// The saved state, and an outcome for its number may be that of another transfer.
    SavedInDoubt,
}

impl Pending {
    fn new(state: RequestState, resend_at: Time, origin: Origin) -> Self {
        Self { state, resend_at, tried: Set::new(), keeps_target: false, origin }
    }
}

impl Client {
    /// Creates a client with a fresh session.
    ///
    /// # Panics
    /// If there are no servers, or the configuration is invalid.
    pub fn new(
        id: ClientId,
        servers: impl IntoIterator<Item = ServerId>,
        config: Config,
        rng: Rng,
    ) -> Self {
        Self::recover(id, servers, config, rng, Saved::default(), Time::ZERO)
            .expect("a fresh session is consistent")
    }

    /// Restores a client from its saved state. Unanswered requests are resent at random times
    /// within the first timeout.
    ///
    /// Fails if the saved state is inconsistent.
    ///
    /// # Panics
    /// If there are no servers, or the configuration is invalid.
    pub fn recover(
        id: ClientId,
        servers: impl IntoIterator<Item = ServerId>,
        config: Config,
        mut rng: Rng,
        saved: Saved,
        now: Time,
    ) -> Result<Self, String> {
        saved.check(id)?;
        let servers: Set<ServerId> = servers.into_iter().collect();
        assert!(!servers.is_empty(), "a client needs at least one server");
        assert_eq!(config.validate(), Ok(()), "settings are validated where they enter");

        // The bank may or may not have executed an unanswered request, so each is sent again under
        // its old number.
        let mut recover = |request: &Request| {
            let resend_at = now + span_between(&mut rng, Span::ZERO, config.first_timeout);
            Pending::new(RequestState::new(*request, None, now), resend_at, Origin::Saved)
        };
        let pending = saved.unanswered.iter().map(|request| (request.id.seq, recover(request)));
        let pending = pending.collect();
        Ok(Self {
            id,
            servers: servers.into_iter().collect(),
            config,
            rules: Rules::ALL_ON,
            rng,
            next_seq: saved.next_seq,
            pending,
            finished: VecDeque::new(),
            leader_guess: None,
            read_server: None,
            unsaved: false,
            sends: Vec::new(),
            events: Vec::new(),
        })
    }

    /// Marks the unanswered requests whose numbers another transfer may have. They are still sent,
    /// but a reply names only the number, so its outcome is not believed.
    pub fn doubt_requests(&mut self, may_be_taken: impl Fn(&Request) -> bool) {
        for pending in self.pending.values_mut() {
            if may_be_taken(&pending.state.request) {
                pending.origin = Origin::SavedInDoubt;
            }
        }
    }

    /// Sends a new request to `via` if given, or else to the presumed leader.
    pub fn submit(
        &mut self,
        operation: Operation,
        via: Option<ServerId>,
        now: Time,
    ) -> Result<RequestId, SubmitError> {
        self.may_submit(via)?;

        // The request gets a number of its own, which every retry repeats (dissertation §6.3).
        let seq = self.next_seq;
        let id = RequestId { client: self.id, seq };
        let request =
            Request { id, lowest_unanswered: self.lowest_unanswered(), operation, signature: None };
        let pending = Pending::new(RequestState::new(request, via, now), now, Origin::Submitted);

        // The caller saves the new state before it sends, so a reload cannot reuse the number.
        self.next_seq += 1;
        self.pending.insert(seq, pending);
        self.unsaved = true;
        let (to, _) = self.attempt(seq, now);
        self.events.push(Event::Submitted { request, to });
        Ok(id)
    }

    /// Handles a reply.
    pub fn receive(&mut self, from: ServerId, reply: Reply, now: Time) {
        self.receive_or_look_up(from, reply, now, |_| None);
    }

    /// Handles a reply. If it leaves the outcome of a saved request unknown, asks `look_up` for the
    /// outcome of exactly that transfer in a committed block.
    pub fn receive_or_look_up(
        &mut self,
        from: ServerId,
        reply: Reply,
        now: Time,
        look_up: impl FnOnce(&Request) -> Option<Verdict>,
    ) {
        let Reply { id, verdict } = reply;
        if let Err(reason) = self.expects(id) {
            self.events.push(Event::Ignored { id, from, reason });
            return;
        }
        self.remember_server(from, &verdict);
        if verdict.is_final() {
            let verdict = self.own_verdict(id, verdict, look_up);
            self.finish(id, from, verdict, now);
        } else {
            self.back_off(id, from, now);
        }
    }

    /// Resends the requests that are due.
    pub fn wake(&mut self, now: Time) {
        let due = self.pending.iter().filter(|(_, pending)| pending.resend_at <= now);
        let due: Vec<u64> = due.map(|(seq, _)| *seq).collect();
        for seq in due {
            let (to, attempt) = self.attempt(seq, now);
            let id = RequestId { client: self.id, seq };
            self.events.push(Event::Resent { id, attempt, to });
        }
    }

    /// Returns the time of the next retry, or `None` if all requests are answered.
    pub fn next_wake(&self) -> Option<Time> {
        self.pending.values().map(|pending| pending.resend_at).min()
    }

    /// Takes the state to save, the requests to send and the events since the last call.
    pub fn take_output(&mut self) -> Output {
        let save = std::mem::take(&mut self.unsaved).then(|| self.saved());
        Output {
            save,
            sends: std::mem::take(&mut self.sends),
            events: std::mem::take(&mut self.events),
        }
    }

    /// Returns the state that [`Client::recover`] needs.
    pub fn saved(&self) -> Saved {
        let unanswered = self.pending.values().map(|pending| pending.state.request).collect();
        Saved { client: Some(self.id), next_seq: self.next_seq, unanswered }
    }

    pub fn id(&self) -> ClientId {
        self.id
    }

    /// Returns the unanswered and the latest finished requests, ordered by sequence number.
    pub fn requests(&self) -> Vec<&RequestState> {
        let pending = self.pending.values().map(|pending| &pending.state);
        let all = self.finished.iter().chain(pending);
        let by_number: Map<u64, _> = all.map(|state| (state.request.id.seq, state)).collect();
        by_number.into_values().collect()
    }

    /// Returns the time of an unanswered request's next retry.
    pub fn resend_at(&self, seq: u64) -> Option<Time> {
        self.pending.get(&seq).map(|pending| pending.resend_at)
    }

    /// Returns the number of unanswered requests.
    pub fn unanswered(&self) -> usize {
        self.pending.len()
    }

    /// Returns the presumed leader: the server that sent the latest outcome.
    pub fn leader_guess(&self) -> Option<ServerId> {
        self.leader_guess
    }

    /// Checks whether [`Client::submit`] would accept a new request now.
    pub fn may_submit(&self, via: Option<ServerId>) -> Result<(), SubmitError> {
        if let Some(server) = via.filter(|server| !self.servers.contains(server)) {
            return Err(SubmitError::NoSuchServer { server });
        }
        if self.pending.len() >= MAX_UNANSWERED {
            return Err(SubmitError::TooManyUnanswered);
        }
        let oldest = self.lowest_unanswered();
        if self.next_seq - oldest >= MAX_OUTSTANDING {
            return Err(SubmitError::OldestUnanswered { seq: oldest });
        }
        if self.next_seq > MAX_SEQ {
            return Err(SubmitError::OutOfNumbers);
        }
        Ok(())
    }

    /// Returns the lowest unanswered sequence number, or the next one if all are answered.
    fn lowest_unanswered(&self) -> u64 {
        self.pending.keys().next().copied().unwrap_or(self.next_seq)
    }

    /// Checks that a reply with this id is for an unanswered request of this client.
    fn expects(&self, id: RequestId) -> Result<(), Ignored> {
        if id.client != self.id {
            Err(Ignored::NotOurs)
        } else if id.seq == 0 || id.seq >= self.next_seq {
            Err(Ignored::NeverAsked)
        } else if !self.pending.contains_key(&id.seq) {
            Err(Ignored::AlreadyAnswered)
        } else {
            Ok(())
        }
    }

    /// Remembers a server that works. Only the leader sends outcomes, and only a server that reaches
    /// the leader sends a balance. Any server may send other replies.
    fn remember_server(&mut self, from: ServerId, verdict: &Verdict) {
        match verdict {
            Verdict::Committed { .. } | Verdict::Refused { .. } => {
                self.leader_guess = Some(from);
            }
            // Runs of earlier revisions learned nothing from a balance.
            Verdict::Balance { .. } if self.rules.has(Change::RememberReadServer) => {
                self.read_server = Some(from);
            }
            Verdict::Balance { .. }
            | Verdict::Invalid { .. }
            | Verdict::Stale { .. }
            | Verdict::Busy => {}
        }
    }

    /// Turns the bank's final verdict on a number into the verdict on this client's request.
    fn own_verdict(
        &self,
        id: RequestId,
        verdict: Verdict,
        look_up: impl FnOnce(&Request) -> Option<Verdict>,
    ) -> Verdict {
        let Pending { state, origin, .. } = &self.pending[&id.seq];
        let unknown = match (verdict, origin) {
            (Verdict::Committed { .. } | Verdict::Refused { .. }, Origin::SavedInDoubt) => {
                Verdict::Stale { lowest_accepted: self.next_seq }
            }
            (Verdict::Stale { .. }, Origin::Saved | Origin::SavedInDoubt) => verdict,
            _ => return verdict,
        };
        if self.rules.predates(Change::LookUpOutcomes) {
            return unknown;
        }
        look_up(&state.request).unwrap_or(unknown)
    }

    /// Completes a request with its final verdict.
    fn finish(&mut self, id: RequestId, from: ServerId, verdict: Verdict, now: Time) {
        let pending = self.pending.remove(&id.seq).expect("only expected replies finish requests");
        let mut state = pending.state;
        assert_eq!(state.status, Status::Pending, "a request ends once");
        state.status = Status::Done { verdict, at: now };
        self.events.push(Event::Answered { id, from, verdict, attempts: state.attempts });
        self.finished.push_back(state);
        if self.finished.len() > MAX_FINISHED {
            self.finished.pop_front();
        }
        // The saved state was out of date, so skip the numbers that the bank has seen.
        if let Verdict::Stale { lowest_accepted } = verdict {
            self.next_seq = self.next_seq.max(lowest_accepted.min(MAX_SEQ + 1));
        }
        self.unsaved = true;
    }

    /// Handles a `Busy` reply by restarting the request's backoff timer.
    fn back_off(&mut self, id: RequestId, from: ServerId, now: Time) {
        let pending = self.pending.get_mut(&id.seq).expect("only expected replies are waited on");
        let wait = self.config.wait(pending.state.attempts, &mut self.rng);
        pending.resend_at = now + wait;
        pending.keeps_target = self.rules.predates(Change::RetryElsewhereWhenBusy);
        self.events.push(Event::Busy { id, from, resend_at: pending.resend_at });
    }

    /// Sends or resends an unanswered request. Returns the target and the number of attempts so
    /// far.
    fn attempt(&mut self, seq: u64, now: Time) -> (ServerId, u32) {
        let to = self.choose_target(seq);
        let server_count = self.servers.len();
        let pending = self.pending.get_mut(&seq).expect("only unanswered requests are sent");
        pending.keeps_target = false;
        pending.tried.insert(to);
        if pending.tried.len() == server_count {
            pending.tried.clear();
        }
        let state = &mut pending.state;
        state.attempts = state.attempts.saturating_add(1);
        state.last_target = Some(to);
        pending.resend_at = now + self.config.wait(state.attempts, &mut self.rng);
        self.sends.push((to, state.request));
        (to, state.attempts)
    }

    /// Picks a target: a server that is known to work, unless it just timed out or was busy.
    /// Otherwise tries every server once before repeating any.
    fn choose_target(&mut self, seq: u64) -> ServerId {
        let Pending { state, tried, keeps_target, .. } = &self.pending[&seq];
        if state.attempts == 0
            && let Some(pinned) = state.via
        {
            return pinned;
        }

        // A retry means that the last server was silent or busy, so it is not known to work.
        let last = state.last_target;
        if !keeps_target {
            self.leader_guess.take_if(|leader| Some(*leader) == last);
            self.read_server.take_if(|server| Some(*server) == last);
        }
        if let Some(server) = self.leader_guess.or(self.read_server) {
            return server;
        }

        // No server is known to work: pick one that this round has not tried.
        let is_next = |server: &ServerId| Some(*server) != last && !tried.contains(server);
        let others: Vec<ServerId> = self.servers.iter().copied().filter(is_next).collect();
        let candidates = if others.is_empty() { &self.servers } else { &others };
        candidates[self.rng.random_range(0..candidates.len() as u32) as usize]
    }
}
