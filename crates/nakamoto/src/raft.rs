//! The Raft side of a comparison: a replay of the run, recorded in the same form as the other side.
//!
//! The replay also yields the other side's input. The *other side* runs the same requests and
//! faults under the longest-chain rule. Generated payments (*load*) and random faults (*chaos*) are
//! not among a run's actions, and depend on the state of the Raft cluster, so only the replay's
//! events tell what they did.

use crate::record::{BlockNumber, HashCount, Power, Record, ServerState, Status};
use raftbank_bank::bank::{Ledger, Operation, Outcome, RequestId, Seen, Verdict};
use raftbank_bank::base::{Index, ServerId, Time};
use raftbank_bank::client;
use raftbank_bank::server::Fact;
use raftbank_sim::action::Action;
use raftbank_sim::sim::{Disks, Simulation, World};
use raftbank_sim::trace::{Event, EventKind, StopReason};
use std::sync::Arc;

/// The base of the sequence numbers for the requests that only the other side gets, because Raft's
/// clients had no room for them. No Raft client counts that far.
const SKIPPED_SEQ_BASE: u64 = 1 << 40;

/// Something that the Raft cluster was made to do, by the user, load, chaos or a repair.
#[derive(Clone, Debug)]
pub(crate) enum Input {
    Request {
        id: RequestId,
        operation: Operation,
        via: Option<ServerId>,
    },
    /// Any other action. It is the user's unless load, chaos or a repair generated it.
    Action {
        action: Arc<Action>,
        is_users: bool,
    },
}

#[derive(Debug)]
pub(crate) struct RaftSide {
    world: World,
    disks: Disks,
    pub opening: Ledger,
    pub record: Record,
    pub inputs: Vec<(Time, Input)>,
    /// The times of the load's payments that Raft's clients had no room for.
    pub held_back: Vec<Time>,
    /// The number of all such requests, balance checks included.
    skipped_load: u64,
    /// The groups of servers that can reach each other, with one entry for each change.
    pub groups: Vec<(Time, Vec<Vec<ServerId>>)>,
    /// The server that the user chose for the request that is being submitted.
    via: Option<ServerId>,
    /// Confirmed payments that the committed chain does not have yet, with their heights.
    unsettled: Vec<(RequestId, Index)>,
}

impl RaftSide {
    pub(crate) fn new(run: &Simulation) -> Self {
        let (config, disks) = (run.world().config().clone(), run.initial_disks().clone());
        let world = World::new(config, run.world().seed(), disks.clone());
        let world = world.expect("the run has started from the same settings and disks");
        // A recovered commit index may be behind, and clients retry whatever is uncommitted. So the
        // whole of the most up-to-date log counts as the past.
        let servers = world.nodes().filter_map(|(_, node)| node.server());
        let newest = servers.max_by_key(|server| (server.tip().term(), server.tip().height()));
        let opening =
            newest.map_or(world.setup().opening.clone(), |server| server.pending_ledger());
        let groups = vec![(Time::ZERO, world.view().groups())];
        let mut side = Self {
            world,
            disks,
            opening,
            record: Record::default(),
            inputs: Vec::new(),
            held_back: Vec::new(),
            skipped_load: 0,
            groups,
            via: None,
            unsettled: Vec::new(),
        };
        side.record.add_block(&side.world.setup().genesis, None, Time::ZERO);
        side.add_restored_requests();
        side.observe();
        side
    }

    pub(crate) fn world(&self) -> &World {
        &self.world
    }

    /// Returns whether the replay so far and `run` are the same run, as far as both go.
    pub(crate) fn agrees_with(&self, run: &Simulation) -> bool {
        let (ours, theirs) = (&self.world, run.world());
        let shared = ours.actions().len().min(theirs.actions().len());
        // The one with fewer actions must not have passed the moment of the other's next action.
        let precedes = |one: &World, other: &World| {
            let next = other.actions().get(shared);
            next.is_none_or(|next| one.steps() <= next.after_steps && one.now() <= next.at)
        };
        (ours.seed(), ours.config(), &self.disks)
            == (theirs.seed(), theirs.config(), run.initial_disks())
            && ours.actions()[..shared] == theirs.actions()[..shared]
            && precedes(ours, theirs)
            && precedes(theirs, ours)
    }

    /// Replays the next step or action of a run that it agrees with. At the run's end, sets the
    /// clock and returns false.
    pub(crate) fn turn(&mut self, run: &World) -> bool {
        let next = run.actions().get(self.world.actions().len());
        let end = (run.now(), run.steps());
        let (at, steps) = next.map_or(end, |next| (next.at, next.after_steps));

        // Once the steps before the next action are made, the action itself is due.
        if self.world.steps() >= steps || !self.world.step_by(at) {
            if at > self.world.now() {
                self.world.set_clock(at);
            }
            let Some(next) = next else { return false };
            self.world.act(next.action.clone()).expect("the run has done the same");
        }
        self.observe();
        true
    }

    /// Adds the requests that clients recovered from their disks, unless they were executed before.
    fn add_restored_requests(&mut self) {
        let states = self.world.clients().flat_map(|client| client.requests());
        let pending = states.filter(|state| state.status == client::Status::Pending);
        let fresh = pending.filter(|state| self.opening.seen(state.request.id) == Seen::Fresh);
        for request in fresh.map(|state| state.request).collect::<Vec<_>>() {
            self.add_request(request.id, request.operation);
        }
    }

    fn add_request(&mut self, id: RequestId, operation: Operation) {
        let (via, now) = (self.via.take(), self.world.now());
        self.record.add_request(id, operation, via, now);
        self.inputs.push((now, Input::Request { id, operation, via }));
    }

    /// Gives the other side a request of the load that Raft's client had no room for. Otherwise an
    /// outage of Raft would stop the load on both sides.
    fn pass_on_skipped_load(&mut self) {
        let skipped = self.world.skipped_load().filter(|(count, ..)| *count > self.skipped_load);
        let Some((count, client, operation)) = skipped else { return };
        let (id, now) = (RequestId { client, seq: SKIPPED_SEQ_BASE + count }, self.world.now());
        self.skipped_load = count;
        self.held_back.extend((operation != Operation::Balance).then_some(now));
        self.inputs.push((now, Input::Request { id, operation, via: None }));
    }

    /// Brings the record and the other side's input up to date with the replay's new events.
    fn observe(&mut self) {
        self.pass_on_skipped_load();
        let mut has_changed = self.record.latest_best().is_none();
        for event in self.world.drain_events() {
            has_changed |= self.observe_event(event);
        }
        if has_changed {
            self.world.config().server_ids().for_each(|id| self.record_server(id, 0));
            self.find_reversals();
        }
    }

    /// Returns whether the event may have changed the state of a server or a payment.
    fn observe_event(&mut self, Event { at, cause, kind, .. }: Event) -> bool {
        match kind {
            EventKind::Acted(action) => match *action {
                // Requests are passed on from their client's event, which has their number.
                Action::Submit { via, .. } => self.via = via,
                Action::Load { .. } | Action::Chaos { .. } => {}
                // A scenario's `leader=` forces (*nudges*) a server's election until the first
                // block after genesis exists. That is set-up, and no input.
                Action::Nudge { .. } if self.record.blocks(at).len() == 1 => {}
                _ => {
                    self.inputs.push((at, Input::Action { action, is_users: cause.is_none() }));
                    self.record_groups(at);
                }
            },
            EventKind::Client(_, client::Event::Submitted { request, .. }) => {
                self.add_request(request.id, request.operation);
            }
            EventKind::Client(_, client::Event::Answered { id, verdict, .. }) => {
                self.record.set_status(id, Status::Answered(verdict), at);
                if let Verdict::Committed { height } = verdict {
                    self.unsettled.push((id, height));
                }
            }
            EventKind::Server(id, Fact::Mined { block, attempts }) => {
                self.record.add_block(&block, Some(id), at);
                self.record_server(id, attempts);
            }
            EventKind::Server(id, Fact::MiningDropped { attempts, .. }) => {
                self.record_server(id, attempts)
            }
            EventKind::Server(_, Fact::Appended(block)) => {
                _ = self.record.add_block(&block, None, at)
            }
            EventKind::Server(_, Fact::Recovered { snapshot, blocks, .. }) => {
                for block in snapshot.iter().map(|snapshot| &snapshot.block).chain(blocks.iter()) {
                    self.record.add_block(block, None, at);
                }
            }
            // A quota stops a server without any action.
            EventKind::Stopped(server, StopReason::DiskFull { .. })
                if self.world.config().disk_quota.is_some() =>
            {
                let action = Arc::new(Action::FillDisk { server });
                self.inputs.push((at, Input::Action { action, is_users: false }));
            }
            EventKind::Server(..) | EventKind::Crashed { .. } | EventKind::Stopped(..) => {}
            _ => return false,
        }
        true
    }

    fn record_groups(&mut self, at: Time) {
        let groups = self.world.view().groups();
        if self.groups.last().is_none_or(|(_, before)| *before != groups) {
            self.groups.push((at, groups));
        }
    }

    /// Records a server's state if it has changed, or if the server has computed more hashes.
    fn record_server(&mut self, id: ServerId, hashes: u64) {
        let now = self.world.now();
        let before = self.record.latest(id).cloned();
        let earlier = before.as_ref().map_or(0, |state| state.hashes.earlier) + hashes;
        let hashes = HashCount { earlier, running: None };

        // A server that is down keeps its last chain and balances, or else those of genesis.
        let (tip, settled, balances) = match &before {
            Some(state) => (state.tip, state.settled, state.balances.clone()),
            // Block number 0 is genesis.
            None => (0, 0, self.record.balances_of(&self.world.setup().opening)),
        };
        let power = Power::Down;
        let mut state =
            ServerState { since: now, power, tip, settled, balances, leads: false, hashes };
        if let Some(server) = self.world.server(id) {
            let is_paused = self.world.node(id).is_some_and(|node| node.is_paused());
            state.power = if is_paused { Power::Paused } else { Power::Up };
            state.leads = server.raft().leader() == Some(id);
            state.tip = self.record.add_block(server.tip(), None, now);
            let applied = server.block_at(server.applied()).unwrap_or(server.tip());
            let settled = self.record.add_block(applied, None, now);
            if std::mem::replace(&mut state.settled, settled) != settled {
                state.balances = self.record.balances_of(server.committed_ledger());
            }
        }

        // Most events change none of this, and would only fill the record with copies.
        let key = |state: &ServerState| {
            (state.power, state.tip, state.settled, state.leads, state.hashes)
        };
        if before.as_ref().map(key) != Some(key(&state)) {
            self.record_best(&state);
            self.record.set_server(id, state);
        }
    }

    /// Makes a server's committed chain the bank's if it is the newest. While all of Raft's rules
    /// are on, it extends the previous one.
    fn record_best(&mut self, state: &ServerState) {
        let rank = |number: BlockNumber| {
            let block = &self.record.block(number).block;
            (block.term(), block.height())
        };
        if let Some(best) = self.record.latest_best() {
            if rank(state.settled) <= rank(best.tip) {
                return;
            }
            // Payments in blocks that the committed chain loses are checked for a reversal at once,
            // which the height 0 ensures.
            let [dropped, _] = self.record.difference(best.tip, state.settled);
            let blocks = dropped.iter().map(|number| self.record.block(*number));
            let payments = blocks.flat_map(|mined| mined.block.receipts());
            self.unsettled.extend(payments.map(|(payment, _)| (payment.id, Index::ZERO)));
        }
        self.record.set_best(ServerState { tip: state.settled, ..state.clone() });
    }

    /// Marks a confirmed payment as reversed if the committed chain has reached its height and
    /// lacks it. That can only happen with one of Raft's rules switched off, or after tampering.
    fn find_reversals(&mut self) {
        let now = self.world.now();
        let tip = self.record.best(now).tip;
        let committed = self.record.block(tip).block.height();
        for (id, _) in self.unsettled.extract_if(.., |(_, height)| *height <= committed) {
            let Some(request) = self.record.request(id) else { continue };
            // Only a block from after the request's submission can hold it.
            let chain = self.record.chain(tip).map(|number| self.record.block(number));
            let is_made = chain
                .take_while(|mined| mined.at >= request.at)
                .flat_map(|mined| mined.block.receipts())
                .any(|(payment, outcome)| {
                    (payment.id, payment.to_request().operation, outcome)
                        == (id, request.operation, Outcome::Applied)
                });
            if !is_made && request.status(now).is_confirmed() {
                self.record.set_status(id, Status::Reversed, now);
            }
        }
    }
}
