//! Collects all claims that are true of the cluster now, the most important first.
//!
//! A missing majority or a missing leader comes first. Otherwise the claims follow the leader's
//! work step by step, or give the throughput if playback is too fast to follow.

use super::claim::{Claim, Gone, Why};
use super::cluster_summary::ClusterSummary;
use super::repair;
use super::work;
use crate::base::{Endpoint, ServerId, Span, Term};
use crate::raft::{Flow, Role};
use crate::server::{PacketKind, Server};
use crate::sim::{Simulation, World};
use crate::view::Tally;
use crate::why::server_state::{Activity, Impairment, MemberKind, Outage, ServerStatus};

/// The playback speed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tempo {
    /// Virtual microseconds per real millisecond; 0 while paused.
    pub us_per_ms: u64,
}

/// Real time, in milliseconds, that a message must take for single steps to be followed.
const STEP_MS: u64 = 600;

/// Real time, in milliseconds, for which an event counts as recent.
const NEW_MS: u64 = 3_000;

/// Virtual time for which an event counts as recent while paused.
const NEW: Span = Span::ms(20);

impl Tempo {
    pub const STILL: Self = Self { us_per_ms: 0 };

    /// Whether messages are in flight long enough to be seen.
    fn shows_steps(self, world: &World) -> bool {
        let network = world.channel().settings();
        let delay = (network.delay_min.0 + network.delay_max.0) / 2;
        self.us_per_ms * STEP_MS <= delay
    }

    /// Returns the virtual time for which an event counts as recent.
    pub fn news(self) -> Span {
        if self == Self::STILL { NEW } else { Span::us(self.us_per_ms * NEW_MS) }
    }
}

/// Returns all true claims, the most important first. There is always at least one.
pub fn claims(simulation: &Simulation, tempo: Tempo) -> Vec<Claim> {
    let sight = ClusterSummary::of(simulation.world());
    match sight.leader.filter(|leader| sight.decides(leader)) {
        Some(leader) => led(simulation, &sight, leader, tempo),
        None => not_led(&sight, tempo.shows_steps(sight.world)),
    }
}

/// Returns the claims for a cluster in which no leader has a majority.
fn not_led(sight: &ClusterSummary, steps: bool) -> Vec<Claim> {
    let (needed, of) = (sight.needed(), sight.voters());
    // A majority is one number only if no change of members is in progress or unknown to a server.
    let mut servers = sight.world.nodes().filter_map(|(_, node)| node.server());
    let has_one_majority =
        !sight.members.is_joint() && servers.all(|it| *it.raft().membership() == sight.members);
    if let Some(claim) = repair::no_election(sight) {
        return vec![claim];
    }
    if sight.world.nodes().all(|(_, node)| node.server().is_none()) {
        return vec![Claim::AllDown { servers: of, needed }];
    }
    let all_up = sight.world.nodes().filter(|(_, node)| node.server().is_some()).count();
    if sight.up.len() < needed
        && has_one_majority
        && !sight.up.is_empty()
        && sight.up.len() == all_up
    {
        let up = sight.up.iter().map(|server| server.id()).collect();
        return vec![Claim::FewUp { up, needed, of }];
    }
    let mut claims = Vec::new();
    if steps {
        claims.extend(election(sight));
    }
    if let Some(status) = sight.leader.and_then(|leader| sight.status(leader.id())) {
        let leader = status.id;
        claims.extend(match &status.activity {
            Activity::IsolatedLeader { reach } => stranded(sight, leader, reach),
            Activity::PausedLeader { .. } => Some(Claim::Paused { server: leader, leads: true }),
            _ => None,
        });
        claims.push(match status.activity {
            Activity::OutdatedLeader => Claim::Outdated { leader },
            _ => Claim::Unanswered { leader },
        });
    } else if !sight.view.connected_voters().is_empty() {
        if steps {
            claims.extend(timers(sight));
        }
        claims.push(Claim::Leaderless);
    } else {
        let is_paused = sight.world.nodes().any(|(_, node)| node.is_paused());
        let plain = has_one_majority && !is_paused && !sight.up.is_empty();
        claims.push(if plain { Claim::NoGroup { needed, of } } else { Claim::Stuck });
    }
    claims
}

/// Reports a leader that reaches no majority, if cut links are part of the reason.
fn stranded(sight: &ClusterSummary, leader: ServerId, reach: &Tally) -> Option<Claim> {
    let company = reach.others(leader);
    let is_cut_off = sight.up.iter().any(|it| !sight.talk(leader, it.id()));
    let of = sight.voters();
    (is_cut_off && !sight.members.is_joint() && sight.members.is_voter(leader))
        .then_some(Claim::Stranded { leader, company, of })
}

fn election(sight: &ClusterSummary) -> Option<Claim> {
    let nobody_leads = sight.leader.is_none();
    let running = || sight.up.iter().copied().filter(|server| sight.runs(server.id()));
    let of_role = |role| running().filter(move |server| server.raft().role() == role);
    let Some(term) = of_role(Role::Candidate).map(|server| server.raft().term()).max() else {
        let asks = of_role(Role::PreCandidate).next()?;
        return Some(Claim::Asks { server: asks.id() });
    };
    let candidates: Vec<&Server> =
        of_role(Role::Candidate).filter(|server| server.raft().term() == term).collect();
    if let [only] = candidates.as_slice() {
        let share = match sight.view.votes(only.id())?.shares()[..] {
            [share] if share.voters > 1 => Some((share.needed, share.voters)),
            _ => None,
        };
        return Some(Claim::Candidate { server: only.id(), share, nobody_leads });
    }
    let ids = candidates.iter().map(|server| server.id()).collect();
    if !candidates.iter().any(|candidate| may_win(sight, candidate)) {
        return Some(Claim::SplitVote { candidates: ids });
    }
    let open = running()
        .filter(|server| is_free(server, term))
        .find(|voter| candidates.iter().all(|candidate| would_choose(sight, voter, candidate)));
    Some(Claim::Rivals { candidates: ids, open: open.map(Server::id), nobody_leads })
}

/// Whether the votes that a candidate has or can still get make a quorum.
fn may_win(sight: &ClusterSummary, candidate: &Server) -> bool {
    let (id, raft) = (candidate.id(), candidate.raft());
    let answers = |voter: ServerId| {
        let way = (Endpoint::Server(voter), Endpoint::Server(id));
        sight.world.in_flight().any(|(_, flight)| (flight.from, flight.to) == way)
    };
    let may_vote = |server: &Server| {
        server.raft().vote() == Some(id)
            || (is_free(server, raft.term())
                && sight.talk(server.id(), id)
                && accepts_log(server, candidate))
    };
    Tally::of(raft.membership(), |voter| {
        raft.votes().get(&voter) == Some(&true)
            || answers(voter)
            || sight.world.server(voter).is_some_and(may_vote)
    })
    .is_quorum()
}

/// Whether a server can still vote in a term.
fn is_free(server: &Server, term: Term) -> bool {
    let raft = server.raft();
    let may_vote = !raft.is_abstaining() || raft.vote_threshold().is_some();
    may_vote && (raft.term() < term || (raft.term() == term && raft.vote().is_none()))
}

/// Whether a server that has not voted would grant this candidate's request.
fn would_choose(sight: &ClusterSummary, voter: &Server, candidate: &Server) -> bool {
    let (raft, config) = (voter.raft(), voter.raft().config());
    let waited = raft.election_timer().is_some_and(|timer| {
        timer.armed + config.election_timeout_min <= sight.world.local_time(voter.id())
    });
    let is_loyal = raft.role() == Role::Leader || (raft.leader().is_some() && !waited);
    !is_loyal && accepts_log(voter, candidate) && sight.talk(voter.id(), candidate.id())
}

/// Whether a candidate's log is as up to date as the voter's, including any entries that the voter
/// lost.
fn accepts_log(voter: &Server, candidate: &Server) -> bool {
    let last = candidate.raft().log().last();
    last >= voter.raft().log().last() && !voter.raft().withholds_vote_from(last)
}

/// Predicts which server times out first, while there is no leader and no candidate.
fn timers(sight: &ClusterSummary) -> Option<Claim> {
    let world = sight.world;
    // Any server that considers itself a member may start an election, whatever the others think.
    let up = || world.nodes().filter_map(|(_, node)| node.server());
    let running = || up().filter(|server| sight.runs(server.id()));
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
        Some(leader) => Gone::Crashed(leader),
        None if latest.raft().term() == Term::default() => Gone::NotYet,
        None => Gone::Otherwise,
    };
    Some(Claim::Timers { first, gone })
}

/// Returns the claims for a cluster whose leader has a majority.
fn led(
    simulation: &Simulation,
    sight: &ClusterSummary,
    leader: &Server,
    tempo: Tempo,
) -> Vec<Claim> {
    let (id, steps) = (leader.id(), tempo.shows_steps(sight.world));
    let mut claims = Vec::new();
    if let Some(to) = leader.raft().transferee() {
        claims.push(Claim::HandsOver { from: id, to });
    }
    claims.extend(repair::progress(sight, id));
    claims.extend(work::elected(simulation, sight, leader, tempo));
    let is_busy = sight.world.load().is_on();
    if steps || !is_busy {
        claims.extend(work::answered(sight, Span::ZERO));
    }
    if sight.members.is_joint() {
        claims.push(Claim::MembersChange);
    }
    if steps {
        claims.extend(snapshot(sight, leader));
        claims.extend(work::copying(simulation, sight, leader));
        claims.extend(work::mining(leader));
        claims.extend(work::asked(sight));
    }
    if steps || !is_busy {
        claims.extend(work::answered(sight, tempo.news()));
    } else {
        claims.extend(work::rate(simulation, sight, leader, tempo));
    }
    claims.extend(old_leader(sight, leader));
    claims.extend(behind(sight, leader));
    claims.extend(lasting(sight, leader));
    claims
}

fn snapshot(sight: &ClusterSummary, leader: &Server) -> Option<Claim> {
    let is_sent = |to: &ServerId| {
        let flow = leader.raft().progress(*to).map(|progress| progress.flow());
        let has = sight.world.server(*to).map(|server| server.raft().last_index());
        matches!(flow, Some(Flow::Snapshot { .. })) && has < Some(leader.base())
    };
    let from = leader.id();
    let reached = |to: &ServerId| sight.runs(*to) && sight.talk(from, *to);
    sight.members.all().filter(reached).find(is_sent).map(|to| Claim::Snapshot { from, to })
}

fn old_leader(sight: &ClusterSummary, leader: &Server) -> Option<Claim> {
    let (new, term) = (leader.id(), leader.raft().term());
    let old = sight.world.leaders().find(|other| other.raft().term() < term)?.id();
    Some(Claim::TwoLeaders { new, old, apart: !sight.talk(new, old) })
}

/// Number of committed blocks that a server must lack to count as behind.
const MISSED: u64 = 2;

fn behind(sight: &ClusterSummary, leader: &Server) -> Option<Claim> {
    let (id, commit) = (leader.id(), leader.raft().commit());
    let lacks = |server: &Server| commit.0.saturating_sub(server.raft().last_index().0);
    let others = sight.members.all().filter_map(|id| sight.world.server(id));
    let reached = others.filter(|it| sight.runs(it.id()) && sight.talk(id, it.id()));
    let most = reached.max_by_key(|server| lacks(server))?;
    let blocks = lacks(most);
    (blocks >= MISSED).then(|| Claim::Behind { server: most.id(), leader: id, blocks })
}

/// Returns the claims about lasting conditions, ending with a general one.
fn lasting(sight: &ClusterSummary, leader: &Server) -> Vec<Claim> {
    let (id, world) = (leader.id(), sight.world);
    let mut claims = Vec::new();
    let cut_off = sight.cut_off_from(id);
    if !cut_off.is_empty() {
        claims.push(Claim::CutOff { leader: id, servers: cut_off });
    }
    let members: Vec<ServerStatus> =
        sight.members.all().filter_map(|it| sight.status(it)).collect();
    claims.extend(without(sight, leader, &members));
    let paused = members.iter().find(|it| it.impairment == Some(Impairment::Paused));
    claims.extend(paused.map(|it| Claim::Paused { server: it.id, leads: false }));
    let learner = members.iter().find(|it| it.member == MemberKind::Learner && sight.runs(it.id));
    claims.extend(learner.map(|it| Claim::Learner { server: it.id }));
    let percent = world.channel().settings().loss / 10_000;
    if percent > 0 {
        claims.push(Claim::Lossy { leader: id, percent });
    }
    let ignores =
        |other: &ServerId| world.server(*other).is_some_and(|it| it.raft().leader() != Some(id));
    claims.push(match sight.members.all().find(ignores) {
        Some(by) => Claim::Unheard { leader: id, by },
        None if sight.members.all().all(|member| member == id) => Claim::Alone { server: id },
        None => Claim::Calm { leader: id },
    });
    claims
}

/// Reports the servers that are down for the same reason as the first of them.
fn without(sight: &ClusterSummary, leader: &Server, members: &[ServerStatus]) -> Option<Claim> {
    let first = members.iter().find_map(down_reason)?;
    let alike = members.iter().filter(|status| down_reason(status) == Some(first));
    let servers: Vec<ServerId> = alike.map(|status| status.id).collect();
    let others = sight.company(leader.id()).len() + 1;
    let is_rest = others + servers.len() == sight.members.all().count();
    let left = is_rest.then_some(others);
    Some(Claim::Without { leader: leader.id(), servers, why: first, left })
}

/// Returns why a server is down, or `None` if it is up.
pub fn down_reason(status: &ServerStatus) -> Option<Why> {
    let Activity::Down(outage) = &status.activity else { return None };
    Some(match outage {
        Outage::DiskFull { .. } => Why::DiskFull,
        Outage::Unreadable { .. } => Why::Unreadable,
        Outage::ShutDown => Why::Stopped,
        _ => Why::Crashed,
    })
}
