//! Checks every claim of the sidebar against an independent oracle, at over a thousand random
//! moments. Predictions are checked by running a copy of the simulation forward.

mod bank;

use super::super::claim::{BlockContents, Claim, DownReason, Handling, NoLeaderReason};
use super::super::commentary::{PlaybackSpeed, claims};
use super::numbers;
use crate::base::{Endpoint, Index, ServerId, Set, Span, Term};
use crate::chain::Block;
use crate::disk::Disk;
use crate::raft::{Raft, Role};
use crate::server::{Fact, PacketKind, Server};
use crate::sim::{Down, Simulation, World};
use crate::testing::{at, fresh, sample_random_run};
use crate::trace::{EventKind, StopReason};

/// The playback speeds tested: paused, 1/50, 1/5 and 10 times real time.
const SPEEDS_US_PER_MS: [u64; 4] = [0, 20, 200, 10_000];

#[test]
fn claims_are_true_at_random_moments() {
    let (mut moments, mut checked) = (0, 0);
    let mut kinds = std::collections::BTreeSet::new();
    for seed in 0..24 {
        sample_random_run(seed, 37, |simulation| {
            moments += 1;
            let speed =
                PlaybackSpeed { us_per_ms: SPEEDS_US_PER_MS[moments % SPEEDS_US_PER_MS.len()] };
            for claim in claims(simulation, speed) {
                let oracle = Oracle { simulation, world: simulation.world() };
                if let Err(why) = oracle.check_all(&claim) {
                    let now = simulation.world().now();
                    panic!("seed {seed} at {now}: {:?} is false: {why}", claim.now());
                }
                checked += 1;
                kinds.insert(format!("{claim:?}").split([' ', '{']).next().map(str::to_owned));
            }
        });
    }
    assert!(moments > 1_000 && checked > 1_000, "{checked} claims of {moments} moments");
    assert!(kinds.len() > 30, "random runs reach too few kinds of claim: {kinds:?}");
}

/// Asserts that a claim, and every number in its wordings, is true.
pub fn assert_true(simulation: &Simulation, claim: &Claim) {
    let oracle = Oracle { simulation, world: simulation.world() };
    assert_eq!(oracle.check_all(claim), Ok(()), "{claim:?}");
}

/// Checks claims directly against the world, without the sidebar's helpers.
struct Oracle<'a> {
    simulation: &'a Simulation,
    world: &'a World,
}

/// The way in which a claim is false.
#[derive(Debug, PartialEq, thiserror::Error)]
#[error("{0}")]
struct FalseClaim(String);

impl From<&str> for FalseClaim {
    fn from(reason: &str) -> Self {
        Self(reason.to_owned())
    }
}

type Checked<T = ()> = Result<T, FalseClaim>;

fn ensure(condition: bool, otherwise: &str) -> Checked {
    if condition { Ok(()) } else { Err(otherwise.into()) }
}

impl Oracle<'_> {
    fn check_all(&self, claim: &Claim) -> Checked {
        self.check(claim)?;
        let unfounded = |text: &String| numbers::unfounded(self.world, claim, text);
        claim.wordings().iter().find_map(unfounded).map_or(Ok(()), |why| Err(FalseClaim(why)))
    }

    fn check(&self, claim: &Claim) -> Checked {
        match claim {
            Claim::AllDown { servers, needed } => {
                ensure(self.up().is_empty(), "some server is up")?;
                ensure(*needed == servers / 2 + 1, "that is no majority")
            }
            Claim::FewUp { up, needed, of } => {
                ensure(*needed == of / 2 + 1 && up.len() < *needed, "there are enough")?;
                ensure(up.iter().all(|id| self.server(*id).is_some()), "one of them is down")?;
                let members = self.raft(up[0])?.membership();
                let voters = self.up().iter().filter(|it| members.is_voter(it.id())).count();
                ensure(voters == up.len(), "others are up, too")
            }
            Claim::NoGroup { needed, .. } => {
                self.nobody_leads()?;
                let may_lead = |it: &&Server| {
                    !it.raft().is_abstaining() && it.raft().membership().is_voter(it.id())
                };
                for one in self.up().into_iter().filter(may_lead) {
                    let members = one.raft().membership();
                    let reach = self.reach(one.id());
                    let voters = reach.into_iter().filter(|other| members.is_voter(*other)).count();
                    ensure(voters < *needed, "somebody reaches a majority")?;
                }
                Ok(())
            }
            Claim::Stuck | Claim::Leaderless => self.nobody_leads(),
            Claim::TooDamaged { servers } => {
                let is_damaged = |id: &ServerId| match self.world.node(*id).unwrap().down() {
                    Some(down) => matches!(down, Down::Stopped(StopReason::Unreadable(_))),
                    None => self.raft(*id).is_ok_and(|raft| raft.is_abstaining()),
                };
                ensure(
                    !servers.is_empty() && servers.iter().all(is_damaged),
                    "one of them is sound",
                )?;
                self.nobody_leads()
            }
            Claim::Abstain { servers } => {
                self.nobody_leads()?;
                servers
                    .iter()
                    .try_for_each(|id| ensure(self.raft(*id)?.is_abstaining(), "it votes"))
            }
            Claim::Refill { server, leader } => {
                self.leads(*leader)?;
                ensure(
                    self.raft(*server)?.is_abstaining() && self.are_connected(*leader, *server),
                    "no refill",
                )
            }
            Claim::Repair { server, stage } => {
                ensure(self.world.repair_stage(*server) == Some(*stage), "it is at another stage")
            }
            Claim::Rivals { candidates, open, nobody_leads } => {
                let term = self.are_candidates(candidates)?;
                ensure(*nobody_leads == self.leaders().is_empty(), "whether somebody leads")?;
                open.map_or(Ok(()), |voter| self.first_come_first_served(voter, candidates, term))
            }
            Claim::SplitVote { candidates } => {
                let term = self.are_candidates(candidates)?;
                let won = |what: &EventKind| matches!(what, EventKind::Server(_, Fact::BecameLeader(of)) if *of == term);
                let winner = self.next(Span::secs(2), |what| won(what) || is_action(what));
                ensure(!winner.is_some_and(|what| won(&what)), "one of them wins")
            }
            Claim::Candidate { server, share, nobody_leads } => {
                self.are_candidates(&[*server])?;
                let voters = self.raft(*server)?.membership().voters().len();
                ensure(
                    share.is_none_or(|share| share == (voters / 2 + 1, voters)),
                    "the majority is wrong",
                )?;
                ensure(*nobody_leads == self.leaders().is_empty(), "whether somebody leads")
            }
            Claim::Asks { server } => ensure(
                self.raft(*server)?.role() == Role::PreCandidate,
                "it is not a pre-candidate",
            ),
            Claim::Stranded { leader, company, of } => {
                self.leads(*leader)?;
                ensure(2 * (company.len() + 1) <= *of, "it has a majority")?;
                let voters = self.raft(*leader)?.membership().clone();
                let mut reach = self.reach(*leader);
                reach.retain(|id| {
                    voters.is_voter(*id)
                        && id != leader
                        && !self.world.node(*id).unwrap().is_paused()
                });
                ensure(reach.iter().eq(company), "it talks with others")?;
                let is_cut = self.up().iter().any(|other| !self.are_connected(*leader, other.id()));
                ensure(is_cut, "nothing is cut")
            }
            Claim::Paused { server, leads } => {
                let node = self.world.node(*server).expect("there is such a server");
                ensure(node.is_paused(), "it runs")?;
                if *leads { self.leads(*server) } else { Ok(()) }
            }
            Claim::LeaderLost { leader } => {
                self.nobody_leads()?;
                ensure(self.server(*leader).is_none(), "it is up")
            }
            Claim::Timers { first, gone } => self.first_timer(*first, *gone),
            Claim::Unanswered { leader } | Claim::Outdated { leader } => self.leads(*leader),
            Claim::HandsOver { from, to } => {
                self.leads(*from)?;
                ensure(self.raft(*from)?.transferee() == Some(*to), "to somebody else")
            }
            Claim::Elected { leader, votes, .. } => self.elected(*leader, *votes),
            Claim::Paid { .. }
            | Claim::Refused { .. }
            | Claim::Rejected { .. }
            | Claim::Told { .. }
            | Claim::Pending { .. }
            | Claim::InMinority { .. }
            | Claim::Overwritten { .. }
            | Claim::Restarted(_)
            | Claim::Recovered(_) => self.check_bank(claim),
            Claim::Snapshot { from, to } => {
                self.leads(*from)?;
                let missing = self.raft(*to)?.last_index();
                let kept = self.raft(*from)?.log().base().index;
                ensure(missing < kept && self.are_connected(*from, *to), "it needs none")
            }
            Claim::MembersChange => {
                let leader = self.leaders().last().copied().ok_or("nobody leads")?;
                ensure(leader.raft().membership().is_joint(), "the membership is not joint")
            }
            Claim::Copying { leader, height, cargo, missing, .. } => {
                self.copying(*leader, *height, *cargo, *missing)
            }
            Claim::Mining { leader, height, cargo, .. } => {
                let mining = self.server(*leader).and_then(Server::mining).ok_or("it is idle")?;
                ensure(mining.height() == *height, "it is mining another block")?;
                bank::holds(mining.candidate().body(), *cargo)
            }
            Claim::Request { payment, to, then } => {
                self.is_in_flight(PacketKind::Request, Endpoint::Client(payment.id.client), *to)?;
                let knows = self.server(*to).map(|server| server.raft().leader());
                let does = match then {
                    Handling::Nothing => knows.is_none(),
                    Handling::Keeps => knows == Some(None),
                    Handling::Writes => knows == Some(Some(*to)),
                    Handling::PassesOn(leader) => knows == Some(Some(*leader)) && leader != to,
                };
                ensure(does, "it does something else")
            }
            Claim::Relay { from, to, .. } => {
                self.is_in_flight(PacketKind::Relay, Endpoint::Server(*from), *to)
            }
            Claim::TwoLeaders { new, old, apart } => {
                self.leads(*new)?;
                let (newer, older) = (self.raft(*new)?, self.raft(*old)?);
                ensure(older.role() == Role::Leader && older.term() < newer.term(), "it follows")?;
                ensure(*apart != self.are_connected(*new, *old), "whether they can talk")
            }
            Claim::Behind { server, leader, blocks } => {
                self.leads(*leader)?;
                let (has, is_final) =
                    (self.raft(*server)?.last_index(), self.raft(*leader)?.commit());
                ensure(
                    has.0 + blocks == is_final.0 && self.are_connected(*server, *leader),
                    "it has them",
                )
            }
            Claim::Busy { leader, rate, cut_off } => {
                ensure(self.world.load().is_on(), "nobody asks")?;
                self.throughput(*rate)?;
                self.cut_off(*leader, cut_off)
            }
            Claim::CutOff { leader, servers } => self.cut_off(*leader, servers),
            Claim::Without { leader, servers, why, left } => {
                self.without(*leader, servers, *why, *left)
            }
            Claim::Lossy { percent, .. } => {
                let loss = self.world.channel().settings().loss;
                ensure(loss / 10_000 == *percent, "it loses another share")
            }
            Claim::Learner { server } => {
                let leader = self.leaders().last().copied().ok_or("nobody leads")?;
                ensure(leader.raft().membership().learners().contains(server), "it votes")
            }
            Claim::Unheard { leader, by } => {
                self.leads(*leader)?;
                ensure(self.raft(*by)?.leader() != Some(*leader), "it knows the leader")
            }
            Claim::Alone { server } => {
                self.leads(*server)?;
                ensure(self.raft(*server)?.membership().all().count() == 1, "there are others")
            }
            Claim::Calm { leader } => {
                self.leads(*leader)?;
                let members = self.raft(*leader)?.membership();
                let mut up = self.up().into_iter().filter(|one| members.contains(one.id()));
                ensure(
                    up.all(|one| one.raft().leader() == Some(*leader)),
                    "somebody does not follow",
                )
            }
        }
    }

    fn is_in_flight(&self, kind: PacketKind, from: Endpoint, to: ServerId) -> Checked {
        let is_in_flight = self.world.in_flight().any(|(_, flight)| {
            (flight.packet.kind(), flight.from, flight.to) == (kind, from, Endpoint::Server(to))
        });
        ensure(is_in_flight, "nothing is on its way")
    }

    fn cut_off(&self, leader: ServerId, servers: &[ServerId]) -> Checked {
        self.leads(leader)?;
        ensure(
            servers.iter().all(|other| !self.are_connected(leader, *other)),
            "they are not cut off",
        )
    }

    fn up(&self) -> Vec<&Server> {
        self.world.nodes().filter_map(|(_, node)| node.server()).collect()
    }

    fn server(&self, id: ServerId) -> Option<&Server> {
        self.up().into_iter().find(|server| server.id() == id)
    }

    fn raft(&self, id: ServerId) -> Checked<&Raft<Block>> {
        self.server(id).map(Server::raft).ok_or_else(|| FalseClaim(format!("{id} is down")))
    }

    /// Returns the servers in the leader's role, by ascending term.
    fn leaders(&self) -> Vec<&Server> {
        let mut leaders = self.up();
        leaders.retain(|server| server.raft().role() == Role::Leader);
        leaders.sort_by_key(|server| server.raft().term());
        leaders
    }

    fn nobody_leads(&self) -> Checked {
        ensure(self.leaders().is_empty(), "somebody leads")
    }

    fn leads(&self, id: ServerId) -> Checked {
        ensure(self.leaders().last().is_some_and(|leader| leader.id() == id), "it does not lead")
    }

    fn are_connected(&self, one: ServerId, other: ServerId) -> bool {
        let (one, other) = (Endpoint::Server(one), Endpoint::Server(other));
        let channel = self.world.channel();
        one == other || (channel.passes(one, other).is_ok() && channel.passes(other, one).is_ok())
    }

    /// Returns the servers that are up and connected to this one, including itself.
    fn reach(&self, id: ServerId) -> Vec<ServerId> {
        self.up()
            .iter()
            .map(|server| server.id())
            .filter(|other| self.are_connected(id, *other))
            .collect()
    }

    /// Checks that all are candidates in the same term, and returns that term.
    fn are_candidates(&self, candidates: &[ServerId]) -> Checked<Term> {
        let mut terms = Set::new();
        for id in candidates {
            let raft = self.raft(*id)?;
            ensure(raft.role() == Role::Candidate, "it does not ask for votes")?;
            terms.insert(raft.term());
        }
        ensure(terms.len() == 1, "they ask in several terms")?;
        Ok(*terms.first().expect("it exists"))
    }

    /// Runs a copy of the simulation without further actions, and returns the next matching event.
    fn next(
        &self,
        within: Span,
        mut is_match: impl FnMut(&EventKind) -> bool,
    ) -> Option<EventKind> {
        let mut copy = self.simulation.clone();
        let (end, mut seen) = (self.world.now() + within, copy.trace().last_id());
        while copy.step_by(end) {
            if let Some(event) = copy.trace().after(seen).find(|event| is_match(&event.what)) {
                return Some(event.what.clone());
            }
            seen = copy.trace().last_id();
        }
        None
    }

    /// Checks that the voter votes for whichever candidate asks it first.
    fn first_come_first_served(&self, voter: ServerId, of: &[ServerId], term: Term) -> Checked {
        let is_asked = |what: &EventKind| match what {
            EventKind::Arrived(envelope) if envelope.packet.kind() == PacketKind::VoteRequest => {
                let Endpoint::Server(from) = envelope.from else { return None };
                (envelope.to == Endpoint::Server(voter) && of.contains(&from)).then_some(from)
            }
            _ => None,
        };
        let mut first = None;
        let vote = self.next(Span::secs(1), |what| {
            first = first.or(is_asked(what));
            // A new term, a timeout, a crash or an action voids the prediction.
            is_action(what)
                || matches!(what, EventKind::Timer(_) | EventKind::Crashed { .. } | EventKind::Stopped(..))
                || matches!(what, EventKind::Server(id, Fact::EnteredTerm(to)) if *id == voter && *to > term)
                || matches!(what, EventKind::Server(id, Fact::Voted(..)) if *id == voter)
        });
        match (vote, first) {
            (Some(EventKind::Server(_, Fact::Voted(in_term, candidate))), Some(first))
                if in_term == term =>
            {
                ensure(candidate == first, "it votes for another one")
            }
            _ => Ok(()),
        }
    }

    /// Checks that no server starts an election before `first`.
    fn first_timer(&self, first: ServerId, gone: NoLeaderReason) -> Checked {
        self.nobody_leads()?;
        let wants = |what: &EventKind| match what {
            EventKind::Server(id, Fact::BecamePreCandidate(_) | Fact::BecameCandidate(_)) => {
                Some(*id)
            }
            _ => None,
        };
        let next = self.next(Span::secs(5), |what| wants(what).is_some() || is_action(what));
        if let Some(id) = next.as_ref().and_then(wants) {
            ensure(id == first, &format!("{id} is first"))?;
        }
        match gone {
            NoLeaderReason::NotYet => ensure(
                self.up().iter().all(|it| it.raft().term() == Term(0)),
                "there was an election",
            ),
            NoLeaderReason::Crashed(leader) => ensure(self.server(leader).is_none(), "it is up"),
            NoLeaderReason::Otherwise => Ok(()),
        }
    }

    /// Checks that this many servers had voted for the leader when it won.
    fn elected(&self, leader: ServerId, votes: usize) -> Checked {
        self.leads(leader)?;
        let term = self.raft(leader)?.term();
        let facts = self.simulation.trace().iter().filter_map(|event| match &event.what {
            EventKind::Server(id, fact) => Some((*id, fact)),
            _ => None,
        });
        let before =
            facts.take_while(|(_, it)| !matches!(it, Fact::BecameLeader(of) if *of == term));
        let voted = before
            .filter(|(_, it)| matches!(it, Fact::Voted(of, to) if (*of, *to) == (term, leader)));
        let voters: Set<ServerId> = voted.map(|(id, _)| id).chain([leader]).collect();
        ensure(voters.len() >= votes, "fewer chose it")?;
        let majority = self.raft(leader)?.membership().voters().len() / 2 + 1;
        ensure(votes == majority, "it did not wait for that many")
    }

    /// Checks that the rate is the average of some recent period.
    fn throughput(&self, rate: u64) -> Checked {
        let metrics = self.simulation.metrics();
        let counts: Vec<f64> = metrics.buckets().map(|it| f64::from(it.committed)).collect();
        let (complete, seconds) = (&counts[..counts.len() - 1], metrics.width().0 as f64 / 1e6);
        let mut averages = (0..complete.len()).map(|from| {
            complete[from..].iter().sum::<f64>() / ((complete.len() - from) as f64 * seconds)
        });
        ensure(averages.any(|it| (it - rate as f64).abs() <= 1.0), "no period has that rate")
    }

    fn copying(
        &self,
        leader: ServerId,
        height: Index,
        cargo: BlockContents,
        missing: Option<usize>,
    ) -> Checked {
        self.leads(leader)?;
        let raft = self.raft(leader)?;
        let block = raft.log().get(height).ok_or("it has no such block")?;
        ensure(
            height > raft.commit() && block.term() == raft.term(),
            "it is committed, or of another term",
        )?;
        bank::holds(block.body(), cargo)?;
        let Some(missing) = missing else {
            return ensure(raft.membership().is_joint(), "the number of missing copies is omitted");
        };
        let voters = raft.membership().voters();
        let key = format!("block/{height}");
        let has = |id: &&ServerId| {
            let node = self.world.node(**id).expect("there is such a server");
            let holds = match node.server() {
                Some(server) => server.raft().log().get(height) == Some(block),
                None => node.disk().read(&key).is_ok_and(|kept| kept == Some(block.text())),
            };
            holds || raft.progress(**id).is_some_and(|progress| progress.match_index() >= height)
        };
        let copies = voters.iter().filter(has).count();
        ensure(
            missing == (voters.len() / 2 + 1).saturating_sub(copies),
            "another number is missing",
        )
    }

    fn without(
        &self,
        leader: ServerId,
        servers: &[ServerId],
        why: DownReason,
        left: Option<usize>,
    ) -> Checked {
        self.leads(leader)?;
        for server in servers {
            let down = self.world.node(*server).and_then(|node| node.down());
            let holds_true = match why {
                DownReason::Crashed => down == Some(&Down::Crashed),
                DownReason::DiskFull => {
                    matches!(down, Some(Down::Stopped(StopReason::DiskFull { .. })))
                }
                DownReason::Unreadable => {
                    matches!(down, Some(Down::Stopped(StopReason::Unreadable(_))))
                }
                DownReason::Stopped => down == Some(&Down::Stopped(StopReason::Planned)),
            };
            ensure(holds_true, "it is up, or down for another reason")?;
        }
        let Some(left) = left else { return Ok(()) };
        let members = self.raft(leader)?.membership();
        let others = members.all().filter(|id| !servers.contains(id)).count();
        ensure(others == left && 2 * left > members.voters().len(), "the others are not enough")
    }
}

/// Whether an event is an action, by the visitor or by generated load or faults.
fn is_action(what: &EventKind) -> bool {
    matches!(what, EventKind::Acted(_))
}

#[test]
fn the_oracle_rejects_false_claims() {
    let mut simulation = fresh(5);
    simulation.run_until(at(2_000));
    let oracle = Oracle { simulation: &simulation, world: simulation.world() };
    let [first, second] = [1, 2].map(|number| ServerId::new(number).expect("a server"));
    let leader = oracle.leaders()[0].id();
    let other = if leader == first { second } else { first };
    for wrong in [
        Claim::Leaderless,
        Claim::Calm { leader: other },
        Claim::Candidate { server: other, share: None, nobody_leads: true },
        Claim::FewUp { up: vec![first, second], needed: 3, of: 5 },
        Claim::CutOff { leader, servers: vec![other] },
        Claim::Without { leader, servers: vec![other], why: DownReason::Crashed, left: Some(4) },
        Claim::Stranded { leader, company: vec![other], of: 5 },
        Claim::Elected { leader, votes: 5, of: 5 },
        Claim::Elected { leader, votes: 3, of: 4 },
        Claim::Overwritten { server: other, height: Index(1), paid: None },
    ] {
        assert!(oracle.check_all(&wrong).is_err(), "{wrong:?}");
    }
    assert_eq!(oracle.check(&Claim::Calm { leader }), Ok(()));
}
