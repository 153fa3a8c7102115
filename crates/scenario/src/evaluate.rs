//! Evaluates a [`Condition`] against a world, and describes the actual state for error messages.
//!
//! A balance is read from [the bank's chain](super::chain_end). The membership is read from the
//! server that has applied the most blocks, among those that are up.

use super::Past;
use super::condition::ServerBalance;
use super::condition::{Condition, Fate, ServerState};
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::{Change, ClientId, ServerId};
use raftbank_bank::client::{RequestState, Status};
use raftbank_bank::server::Server;
use raftbank_raft::Role;
use raftbank_sim::sim::World;

impl Condition {
    /// Whether the condition is true of a world now. `past` holds what the world does not keep,
    /// such as the blocks that were dropped.
    pub fn holds(&self, world: &World, past: &Past) -> bool {
        match *self {
            Self::Compare(ref comparison) => {
                comparison.accepts(comparison.subject.measure(world, past))
            }
            Self::Not(ref condition) => !condition.holds(world, past),
            Self::All(ref conditions) => conditions.iter().all(|part| part.holds(world, past)),
            Self::Any(ref conditions) => conditions.iter().any(|part| part.holds(world, past)),
            Self::Leader => latest_term_has_leader(world),
            Self::NoLeader => !latest_term_has_leader(world),
            Self::AllAnswered => world.clients().all(|client| client.unanswered() == 0),
            Self::AllAgree => all_agree(world),
            Self::Quiet => {
                Self::AllAnswered.holds(world, past)
                    && all_agree(world)
                    && (past.former_meanings.quiet_ignores_disks || all_stored(world))
            }
            Self::Members(ref membership) => most_advanced(world).is_some_and(|server| {
                // A membership only counts once the block that introduces it is committed.
                let raft = server.raft();
                raft.membership() == membership && raft.membership_index() <= raft.commit()
            }),
            Self::Total(amount)
            | Self::Balance(_, amount)
            | Self::ServerBalance(ServerBalance { amount, .. }) => {
                self.measure(world, past) == Some(amount)
            }
            Self::Answered(client) => {
                world.client(client).is_some_and(|client| client.unanswered() == 0)
            }
            Self::Retries(client) => {
                requests(world, client).iter().any(|request| Fate::Retries.holds(request))
            }
            Self::Request(id, fate) => requests(world, id.client)
                .iter()
                .any(|request| request.request.id == id && fate.holds(request)),
            Self::Broken(property) => past.broken.contains(&property),
            Self::Server(server, server_state) => server_state.holds(server, world, past),
        }
    }

    /// Returns the number in the world that the condition is about, if there is one.
    fn measure(&self, world: &World, past: &Past) -> Option<u64> {
        match *self {
            Self::Total(_) => Some(past.tested_chain(world)?.total()),
            Self::Balance(account, _) => past.tested_chain(world)?.balance(account),
            Self::ServerBalance(ServerBalance { server, account, .. }) => {
                world.server(server)?.committed_ledger().balance(account)
            }
            Self::Request(id, _) => {
                let requests = requests(world, id.client);
                match requests.iter().find(|request| request.request.id == id)?.status {
                    Status::Done { verdict: Verdict::Balance { committed, .. }, .. } => {
                        Some(committed)
                    }
                    _ => None,
                }
            }
            Self::Server(id, state) => {
                let raft = world.server(id)?.raft();
                match state {
                    ServerState::Term(_) => Some(raft.term().0),
                    ServerState::Commits(_) => Some(raft.commit().0),
                    ServerState::Has(_) | ServerState::Log(_) => Some(raft.last_index().0),
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// Describes the actual state, as a suffix for an error message: `; S1 is down`. May be empty.
    ///
    /// The world alone does not know a block that only stopped servers saw committed, so these are
    /// the balances of a server that is up.
    pub fn instead(&self, world: &World) -> String {
        self.actual(world, &Past::default())
    }

    /// Like [`Self::instead`], with the balances that [`Self::holds`] tests.
    pub(super) fn actual(&self, world: &World, past: &Past) -> String {
        match *self {
            Self::Compare(ref comparison) => comparison.subject.actual(world, past),
            Self::Not(ref condition) => condition.actual(world, past),
            Self::All(ref conditions) | Self::Any(ref conditions) => {
                // Several parts often describe the same state, which is said only once.
                let mut all: Vec<String> = Vec::new();
                for instead in conditions.iter().map(|condition| condition.actual(world, past)) {
                    if !all.contains(&instead) {
                        all.push(instead);
                    }
                }
                all.concat()
            }
            Self::ServerBalance(balance) => format!("; {}", balance.actual(world)),
            Self::Members(_) => match most_advanced(world) {
                Some(server) => format!("; the members are {}", server.raft().membership()),
                None => "; no server is up".to_owned(),
            },
            Self::Total(_) | Self::Balance(..) => match past.tested_chain(world) {
                Some(chain) => format!("; {chain}"),
                None => "; no server is up".to_owned(),
            },
            Self::Request(id, _) => {
                let requests = requests(world, id.client);
                match requests.iter().find(|request| request.request.id == id) {
                    Some(RequestState { status: Status::Done { verdict, .. }, .. }) => {
                        format!("; its answer was: {verdict}")
                    }
                    Some(request) if request.attempts == 1 => "; it was sent once".to_owned(),
                    Some(request) => format!("; it was sent {} times", request.attempts),
                    None => "; there is no such request".to_owned(),
                }
            }
            _ => {
                let servers: Vec<String> =
                    world.nodes().map(|(id, node)| describe(id, node.server())).collect();
                format!("; {}", servers.join("; "))
            }
        }
    }

    /// Returns the name of a server or client that the condition mentions but the world lacks.
    pub(crate) fn unknown_name(&self, world: &World) -> Option<String> {
        let no_server = |id: ServerId| world.node(id).is_none().then(|| id.to_string());
        let no_client = |id: ClientId| world.client(id).is_none().then(|| id.to_string());
        match *self {
            Self::Compare(ref comparison) => comparison.subject.unknown_name(world),
            Self::Not(ref condition) => condition.unknown_name(world),
            Self::All(ref conditions) | Self::Any(ref conditions) => {
                conditions.iter().find_map(|condition| condition.unknown_name(world))
            }
            Self::Server(id, ServerState::Follows(other) | ServerState::Voted(other)) => {
                no_server(id).or(no_server(other))
            }
            Self::Server(id, _) => no_server(id),
            Self::ServerBalance(ServerBalance { server, account, amount }) => {
                no_server(server).or_else(|| Self::Balance(account, amount).unknown_name(world))
            }
            Self::Answered(id) | Self::Retries(id) => no_client(id),
            Self::Request(id, _) => no_client(id.client),
            Self::Balance(account, _) => {
                let owner = world.clients().find(|client| client.id().account() == account);
                owner.is_none().then(|| account.to_string())
            }
            Self::Leader
            | Self::NoLeader
            | Self::AllAnswered
            | Self::AllAgree
            | Self::Quiet
            | Self::Members(_)
            | Self::Broken(_)
            | Self::Total(_) => None,
        }
    }
}

impl ServerBalance {
    /// Describes the balance that the server has now.
    pub(super) fn actual(self, world: &World) -> String {
        let Self { server: id, account, .. } = self;
        let Some(server) = world.server(id) else {
            return format!("{id} is down, so it has no balances");
        };
        match server.committed_ledger().balance(account) {
            Some(amount) => {
                format!("{account} has {amount} on {id}, after block {}", server.applied())
            }
            None => format!("{account} has no account"),
        }
    }
}

impl Fate {
    fn holds(self, request: &RequestState) -> bool {
        let verdict = match request.status {
            Status::Pending => None,
            Status::Done { verdict, .. } => Some(verdict),
        };
        match self {
            Self::Pending => verdict.is_none(),
            Self::Retries => verdict.is_none() && request.attempts > 1,
            Self::Answered => verdict.is_some(),
            Self::Committed => matches!(verdict, Some(Verdict::Committed { .. })),
            Self::Refused => {
                matches!(verdict, Some(Verdict::Refused { .. } | Verdict::Invalid { .. }))
            }
            Self::Balance(balance) => {
                matches!(verdict, Some(Verdict::Balance { committed, .. }) if committed == balance)
            }
        }
    }
}

impl ServerState {
    fn holds(self, id: ServerId, world: &World, past: &Past) -> bool {
        // The past is known even of a server that is down.
        match self {
            Self::Mined(height) => return past.mined.contains(&(id, height)),
            Self::Dropped(height) => return past.dropped.contains(&(id, height)),
            Self::Convicted => return past.convicted.contains(&id),
            _ => {}
        }

        let Some(server) = world.server(id) else { return self == Self::Down };
        let raft = server.raft();
        match self {
            Self::Up => true,
            Self::Down | Self::Mined(_) | Self::Dropped(_) | Self::Convicted => false,
            Self::Leads => raft.role() == Role::Leader,
            Self::Campaigns => matches!(raft.role(), Role::PreCandidate | Role::Candidate),
            Self::Follows(leader) => raft.role() == Role::Follower && raft.leader() == Some(leader),
            Self::Term(term) => raft.term() == term,
            Self::Voted(candidate) => raft.vote() == Some(candidate),
            Self::Commits(height) => raft.commit() >= height,
            Self::Has(height) => raft.last_index() >= height,
            Self::Log(height) => raft.last_index() == height,
            Self::Mining => server.mining().is_some(),
        }
    }
}

fn latest_term_has_leader(world: &World) -> bool {
    let view = world.view();
    let latest_term = if world.config().rules.predates(Change::IgnoreNonVoters) {
        view.up().filter_map(|server| server.term).max()
    } else {
        view.latest_term()
    };
    view.leader().is_some_and(|leader| leader.term >= latest_term)
}

fn all_agree(world: &World) -> bool {
    let Some(first) = most_advanced(world) else { return false };
    // Non-members need not agree.
    let members = world.nodes().filter(|(id, _)| first.raft().membership().contains(*id));
    let committed = |server: &Server| server.raft().commit() == server.raft().last_index();
    // Logs with equal last blocks are equal, since each block holds its parent's hash.
    let same = |server: &Server| committed(server) && server.tip().hash() == first.tip().hash();
    members.filter_map(|(_, node)| node.server()).all(same)
}

/// Returns the server that has applied the most blocks.
pub(super) fn most_advanced(world: &World) -> Option<&Server> {
    world.nodes().filter_map(|(_, node)| node.server()).max_by_key(|server| server.applied())
}

/// Whether each running member has stored and applied all its blocks. It may learn of a block and of
/// its commit in one message, before it has done either.
fn all_stored(world: &World) -> bool {
    let running = world.nodes().filter(|(_, node)| !node.is_paused());
    let mut members = running
        .filter_map(|(_, node)| node.server())
        .filter(|server| server.raft().membership().contains(server.id()));
    let is_done = |server: &Server| {
        let last = server.raft().last_index();
        server.raft().durable() >= last && server.applied() >= last
    };
    members.all(is_done)
}

fn describe(id: ServerId, server: Option<&Server>) -> String {
    let Some(server) = server else { return format!("{id} is down") };
    let raft = server.raft();
    let role = match raft.role() {
        Role::Leader => "leads".to_owned(),
        Role::PreCandidate => "requests pre-votes".to_owned(),
        Role::Candidate => "campaigns".to_owned(),
        Role::Follower => match raft.leader() {
            Some(leader) => format!("follows {leader}"),
            None => "follows nobody".to_owned(),
        },
    };
    let (term, log, commit) = (raft.term(), raft.last_index(), raft.commit());
    format!("{id} {role} in term {term}, log {log}, commit {commit}")
}

fn requests(world: &World, client: ClientId) -> Vec<&RequestState> {
    world.client(client).map_or_default(|client| client.requests())
}
