//! Collects all claims that are true of the cluster now, the most important first.
//!
//! News comes first, then the user's pending payment, then a missing majority or a missing leader.
//! Otherwise the claims follow the leader's work step by step, or give the throughput if playback
//! is too fast to follow.

use super::claim::{Claim, DownReason, NoLeaderReason};
use super::cluster_summary::ClusterSummary;
use super::{leader_work, news, payments, repair};
use crate::base::{Endpoint, ServerId, Span, Term, Time};
use crate::raft::{Flow, Role};
use crate::server::{PacketKind, Server};
use crate::sim::{Simulation, World};
use crate::view::Tally;
use crate::why::server_state::{Activity, Impairment, MemberKind, Outage, ServerStatus};

/// The playback speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlaybackSpeed {
    /// Virtual microseconds per real millisecond; 0 while paused.
    pub us_per_ms: u64,
}

/// Real time, in milliseconds, that a message must take for single steps to be followed.
const STEP_MS: u64 = 600;

/// The same under load, when the steps of many payments overlap.
const STEP_UNDER_LOAD_MS: u64 = 1_500;

/// Real time, in milliseconds, for which an event counts as recent.
const RECENT_MS: u64 = 3_000;

/// Virtual time for which an event counts as recent while paused.
const RECENT_WHILE_PAUSED: Span = Span::ms(20);

impl PlaybackSpeed {
    pub const STILL: Self = Self { us_per_ms: 0 };

    /// Whether an average message is in flight for at least this many real milliseconds.
    fn shows_messages_for(self, ms: u64, world: &World) -> bool {
        let network = world.channel().settings();
        let delay = (network.delay_min.0 + network.delay_max.0) / 2;
        self.us_per_ms * ms <= delay
    }

    /// Returns the virtual time for which an event counts as recent.
    pub fn news(self) -> Span {
        if self == Self::STILL { RECENT_WHILE_PAUSED } else { Span::us(self.us_per_ms * RECENT_MS) }
    }
}

/// Returns all true claims, the most important first. There is always at least one.
pub fn claims(simulation: &Simulation, speed: PlaybackSpeed) -> Vec<Claim> {
    claims_since(simulation, speed, simulation.world().now())
}

/// Like [`claims`], but also counts every event since `seen` as recent.
pub fn claims_since(simulation: &Simulation, speed: PlaybackSpeed, seen: Time) -> Vec<Claim> {
    let world = simulation.world();
    let cluster = ClusterSummary::of(world);
    let since = seen.min(Time(world.now().0.saturating_sub(speed.news().0)));
    let state = match cluster.leader.filter(|leader| cluster.can_commit(leader)) {
        Some(leader) => with_majority_leader(simulation, &cluster, leader, speed, since),
        None => without_majority_leader(&cluster, speed.shows_messages_for(STEP_MS, world)),
    };
    let requests = payments::watched(world);
    let mut claims = news::since(simulation, &requests, since);
    claims.extend(payments::pending(simulation, &cluster, &requests, &state));
    claims.extend(state);
    claims
}

/// Returns the claims for a cluster in which no leader has a majority.
fn without_majority_leader(cluster: &ClusterSummary, steps: bool) -> Vec<Claim> {
    let (needed, of) = (cluster.needed(), cluster.voters());
    // A majority is one number only if no change of members is in progress or unknown to a server.
    let mut servers = cluster.world.nodes().filter_map(|(_, node)| node.server());
    let has_one_majority =
        !cluster.members.is_joint() && servers.all(|it| *it.raft().membership() == cluster.members);
    if let Some(claim) = repair::no_election(cluster) {
        return vec![claim];
    }
    if cluster.world.nodes().all(|(_, node)| node.server().is_none()) {
        return vec![Claim::AllDown { servers: of, needed }];
    }
    let all_up = cluster.world.nodes().filter(|(_, node)| node.server().is_some()).count();
    if cluster.up.len() < needed
        && has_one_majority
        && !cluster.up.is_empty()
        && cluster.up.len() == all_up
    {
        let up = cluster.up.iter().map(|server| server.id()).collect();
        return vec![Claim::FewUp { up, needed, of }];
    }
    let mut claims = Vec::new();
    if steps {
        claims.extend(election(cluster));
    }
    if let Some(status) = cluster.leader.and_then(|leader| cluster.status(leader.id())) {
        let leader = status.id;
        claims.extend(match &status.activity {
            Activity::IsolatedLeader { reach } => stranded(cluster, leader, reach),
            Activity::PausedLeader { .. } => Some(Claim::Paused { server: leader, leads: true }),
            _ => None,
        });
        claims.push(match status.activity {
            Activity::OutdatedLeader => Claim::Outdated { leader },
            _ => Claim::Unanswered { leader },
        });
    } else if !cluster.view.connected_voters().is_empty() {
        if steps {
            claims.extend(timers(cluster));
        }
        claims.push(Claim::Leaderless);
    } else {
        let is_paused = cluster.world.nodes().any(|(_, node)| node.is_paused());
        let plain = has_one_majority && !is_paused && !cluster.up.is_empty();
        claims.push(if plain { Claim::NoGroup { needed, of } } else { Claim::Stuck });
    }
    claims
}

/// Reports a leader that reaches no majority, if cut links are part of the reason.
fn stranded(cluster: &ClusterSummary, leader: ServerId, reach: &Tally) -> Option<Claim> {
    let company = reach.others(leader);
    let is_cut_off = cluster.up.iter().any(|it| !cluster.are_connected(leader, it.id()));
    let of = cluster.voters();
    (is_cut_off && !cluster.members.is_joint() && cluster.members.is_voter(leader))
        .then_some(Claim::Stranded { leader, company, of })
}

fn election(cluster: &ClusterSummary) -> Option<Claim> {
    let nobody_leads = cluster.leader.is_none();
    let running = || cluster.up.iter().copied().filter(|server| cluster.is_running(server.id()));
    let of_role = |role| running().filter(move |server| server.raft().role() == role);
    let Some(term) = of_role(Role::Candidate).map(|server| server.raft().term()).max() else {
        let asks = of_role(Role::PreCandidate).next()?;
        return Some(Claim::Asks { server: asks.id() });
    };
    let candidates: Vec<&Server> =
        of_role(Role::Candidate).filter(|server| server.raft().term() == term).collect();
    if let [only] = candidates.as_slice() {
        let share = match cluster.view.votes(only.id())?.shares()[..] {
            [share] if share.voters > 1 => Some((share.needed, share.voters)),
            _ => None,
        };
        return Some(Claim::Candidate { server: only.id(), share, nobody_leads });
    }
    let ids = candidates.iter().map(|server| server.id()).collect();
    if !candidates.iter().any(|candidate| may_win(cluster, candidate)) {
        return Some(Claim::SplitVote { candidates: ids });
    }
    let open = running()
        .filter(|server| has_vote_left(server, term))
        .find(|voter| candidates.iter().all(|candidate| would_vote_for(cluster, voter, candidate)));
    Some(Claim::Rivals { candidates: ids, open: open.map(Server::id), nobody_leads })
}

/// Whether the votes that a candidate has or can still get make a quorum.
fn may_win(cluster: &ClusterSummary, candidate: &Server) -> bool {
    let (id, raft) = (candidate.id(), candidate.raft());
    let answers = |voter: ServerId| {
        let way = (Endpoint::Server(voter), Endpoint::Server(id));
        cluster.world.in_flight().any(|(_, flight)| (flight.from, flight.to) == way)
    };
    let may_vote = |server: &Server| {
        server.raft().vote() == Some(id)
            || (has_vote_left(server, raft.term())
                && cluster.are_connected(server.id(), id)
                && accepts_log(server, candidate))
    };
    Tally::of(raft.membership(), |voter| {
        raft.votes().get(&voter) == Some(&true)
            || answers(voter)
            || cluster.world.server(voter).is_some_and(may_vote)
    })
    .is_quorum()
}

/// Whether a server can still vote in a term.
fn has_vote_left(server: &Server, term: Term) -> bool {
    let raft = server.raft();
    let may_vote = !raft.is_abstaining() || raft.vote_threshold().is_some();
    may_vote && (raft.term() < term || (raft.term() == term && raft.vote().is_none()))
}

/// Whether a server that has not voted would grant this candidate's request.
fn would_vote_for(cluster: &ClusterSummary, voter: &Server, candidate: &Server) -> bool {
    let (raft, config) = (voter.raft(), voter.raft().config());
    let waited = raft.election_timer().is_some_and(|timer| {
        timer.armed + config.election_timeout_min <= cluster.world.local_time(voter.id())
    });
    let hears_leader = raft.role() == Role::Leader || (raft.leader().is_some() && !waited);
    !hears_leader
        && accepts_log(voter, candidate)
        && cluster.are_connected(voter.id(), candidate.id())
}

/// Whether a candidate's log is as up to date as the voter's, including any entries that the voter
/// lost.
fn accepts_log(voter: &Server, candidate: &Server) -> bool {
    let last = candidate.raft().log().last();
    last >= voter.raft().log().last() && !voter.raft().withholds_vote_from(last)
}

/// Predicts which server times out first, while there is no leader and no candidate.
fn timers(cluster: &ClusterSummary) -> Option<Claim> {
    let world = cluster.world;
    // Any server that considers itself a member may start an election, whatever the others think.
    let up = || world.nodes().filter_map(|(_, node)| node.server());
    let running = || up().filter(|server| cluster.is_running(server.id()));
    if running().any(|server| server.raft().role() != Role::Follower) {
        return None;
    }
    let ends = running().filter_map(|server| {
        let clock = world.node(server.id())?.clock();
        Some((clock.world(server.raft().election_timer()?.deadline), server.id()))
    });
    let (_, first) = ends.min()?;
    let latest = running().max_by_key(|server| server.raft().term())?;
    let last = latest.raft().leader().filter(|leader| world.server(*leader).is_none());
    // Messages from the last leader, and vote requests, reset election timeouts and void the
    // prediction.
    use PacketKind::{Append, Heartbeat, Snapshot, TimeoutNow, VoteRequest};
    let moves = [Append, Heartbeat, Snapshot, VoteRequest, TimeoutNow];
    if world.in_flight().any(|(_, flight)| moves.contains(&flight.packet.kind())) {
        return last.map(|leader| Claim::LeaderLost { leader });
    }
    let gone = match last {
        Some(leader) => NoLeaderReason::Crashed(leader),
        None if latest.raft().term() == Term::default() => NoLeaderReason::NotYet,
        None => NoLeaderReason::Otherwise,
    };
    Some(Claim::Timers { first, gone })
}

/// Returns the claims for a cluster whose leader has a majority.
fn with_majority_leader(
    simulation: &Simulation,
    cluster: &ClusterSummary,
    leader: &Server,
    speed: PlaybackSpeed,
    since: Time,
) -> Vec<Claim> {
    let (id, is_busy) = (leader.id(), cluster.world.load().is_on());
    let step_ms = if is_busy { STEP_UNDER_LOAD_MS } else { STEP_MS };
    let mut claims = Vec::new();
    if let Some(to) = leader.raft().transferee() {
        claims.push(Claim::HandsOver { from: id, to });
    }
    claims.extend(repair::progress(cluster, id));
    claims.extend(leader_work::elected(simulation, cluster, leader, since));
    if cluster.members.is_joint() {
        claims.push(Claim::MembersChange);
    }
    if speed.shows_messages_for(step_ms, cluster.world) {
        claims.extend(snapshot(cluster, leader));
        claims.extend(leader_work::copying(simulation, cluster, leader));
        claims.extend(leader_work::mining(cluster, leader));
        claims.extend(leader_work::asked(cluster, |_, _| true));
    } else if is_busy {
        claims.extend(leader_work::rate(simulation, cluster, leader, speed));
    }
    claims.extend(old_leader(cluster, leader));
    claims.extend(behind(cluster, leader));
    claims.extend(lasting(cluster, leader));
    claims
}

fn snapshot(cluster: &ClusterSummary, leader: &Server) -> Option<Claim> {
    let is_sent = |to: &ServerId| {
        let flow = leader.raft().progress(*to).map(|progress| progress.flow());
        let has = cluster.world.server(*to).map(|server| server.raft().last_index());
        matches!(flow, Some(Flow::Snapshot { .. })) && has < Some(leader.base())
    };
    let from = leader.id();
    let reached = |to: &ServerId| cluster.is_running(*to) && cluster.are_connected(from, *to);
    cluster.members.all().filter(reached).find(is_sent).map(|to| Claim::Snapshot { from, to })
}

fn old_leader(cluster: &ClusterSummary, leader: &Server) -> Option<Claim> {
    let (new, term) = (leader.id(), leader.raft().term());
    let old = cluster.world.leaders().find(|other| other.raft().term() < term)?.id();
    Some(Claim::TwoLeaders { new, old, apart: !cluster.are_connected(new, old) })
}

/// Number of committed blocks that a server must lack to count as behind.
const MISSED: u64 = 2;

fn behind(cluster: &ClusterSummary, leader: &Server) -> Option<Claim> {
    let (id, commit) = (leader.id(), leader.raft().commit());
    let lacks = |server: &Server| commit.0.saturating_sub(server.raft().last_index().0);
    let others = cluster.members.all().filter_map(|id| cluster.world.server(id));
    let reached =
        others.filter(|it| cluster.is_running(it.id()) && cluster.are_connected(id, it.id()));
    let most = reached.max_by_key(|server| lacks(server))?;
    let blocks = lacks(most);
    (blocks >= MISSED).then(|| Claim::Behind { server: most.id(), leader: id, blocks })
}

/// Returns the claims about lasting conditions, ending with a general one.
fn lasting(cluster: &ClusterSummary, leader: &Server) -> Vec<Claim> {
    let (id, world) = (leader.id(), cluster.world);
    let mut claims = Vec::new();
    let cut_off = cluster.cut_off_from(id);
    if !cut_off.is_empty() {
        claims.push(Claim::CutOff { leader: id, servers: cut_off });
    }
    let members: Vec<ServerStatus> =
        cluster.members.all().filter_map(|it| cluster.status(it)).collect();
    claims.extend(without(cluster, leader, &members));
    let paused = members.iter().find(|it| it.impairment == Some(Impairment::Paused));
    claims.extend(paused.map(|it| Claim::Paused { server: it.id, leads: false }));
    let learner =
        members.iter().find(|it| it.member == MemberKind::Learner && cluster.is_running(it.id));
    claims.extend(learner.map(|it| Claim::Learner { server: it.id }));
    let percent = world.channel().settings().loss / 10_000;
    if percent > 0 {
        claims.push(Claim::Lossy { leader: id, percent });
    }
    let ignores =
        |other: &ServerId| world.server(*other).is_some_and(|it| it.raft().leader() != Some(id));
    claims.push(match cluster.members.all().find(ignores) {
        Some(by) => Claim::Unheard { leader: id, by },
        None if cluster.members.all().all(|member| member == id) => Claim::Alone { server: id },
        None => Claim::Calm { leader: id },
    });
    claims
}

/// Reports the servers that are down for the same reason as the first of them.
fn without(cluster: &ClusterSummary, leader: &Server, members: &[ServerStatus]) -> Option<Claim> {
    let first = members.iter().find_map(down_reason)?;
    let alike = members.iter().filter(|status| down_reason(status) == Some(first));
    let servers: Vec<ServerId> = alike.map(|status| status.id).collect();
    let others = cluster.reachable_voters(leader.id()).len() + 1;
    let is_rest = others + servers.len() == cluster.members.all().count();
    let left = is_rest.then_some(others);
    Some(Claim::Without { leader: leader.id(), servers, why: first, left })
}

/// Returns why a server is down, or `None` if it is up.
pub fn down_reason(status: &ServerStatus) -> Option<DownReason> {
    let Activity::Down(outage) = &status.activity else { return None };
    Some(match outage {
        Outage::DiskFull { .. } => DownReason::DiskFull,
        Outage::Unreadable { .. } => DownReason::Unreadable,
        Outage::ShutDown => DownReason::Stopped,
        _ => DownReason::Crashed,
    })
}
