//! Checks every claim of the sidebar against an independent oracle, at over a thousand random
//! moments. Predictions are checked by running a copy of the simulation forward.

use super::super::claim::{Cargo, Claim, Gone, Then, Why};
use super::super::now::{Tempo, claims};
use crate::bank::{Outcome, RequestId};
use crate::base::{Endpoint, Index, ServerId, Set, Span, Term};
use crate::chain::Block;
use crate::disk::Disk;
use crate::raft::{Raft, Role};
use crate::server::{Fact, PacketKind, Server};
use crate::sim::{Down, Simulation, World};
use crate::trace::{EventKind, StopReason};
use crate::ui::testing::{at, fresh, watch};

/// The playback speeds tested: paused, 1/50, 1/5 and 10 times real time.
const TEMPOS: [u64; 4] = [0, 20, 200, 10_000];

#[test]
fn what_it_says_is_true_at_random_moments() {
    let (mut moments, mut checked) = (0, 0);
    let mut kinds = std::collections::BTreeSet::new();
    for seed in 0..24 {
        watch(seed, 37, |simulation| {
            moments += 1;
            let tempo = Tempo { us_per_ms: TEMPOS[moments % TEMPOS.len()] };
            for claim in claims(simulation, tempo) {
                let truth = Truth { simulation, world: simulation.world() };
                if let Err(why) = truth.check(&claim) {
                    let now = simulation.world().now();
                    panic!("seed {seed} at {now}: {:?} is false: {why}", claim.now());
                }
                checked += 1;
                kinds.insert(format!("{claim:?}").split([' ', '{']).next().map(str::to_owned));
            }
        });
    }
    assert!(moments > 1_000 && checked > 1_000, "{checked} claims of {moments} moments");
    assert!(kinds.len() > 12, "random runs reach too few kinds of claim: {kinds:?}");
}

/// Checks claims directly against the world, without the sidebar's helpers.
struct Truth<'a> {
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

fn so(condition: bool, otherwise: &str) -> Checked {
    if condition { Ok(()) } else { Err(otherwise.into()) }
}

impl Truth<'_> {
    fn check(&self, claim: &Claim) -> Checked {
        match claim {
            Claim::AllDown { servers, needed } => {
                so(self.up().is_empty(), "some server is up")?;
                so(*needed == servers / 2 + 1, "that is no majority")
            }
            Claim::FewUp { up, needed, of } => {
                so(*needed == of / 2 + 1 && up.len() < *needed, "there are enough")?;
                so(up.iter().all(|id| self.server(*id).is_some()), "one of them is down")?;
                let members = self.raft(up[0])?.membership();
                let voters = self.up().iter().filter(|it| members.is_voter(it.id())).count();
                so(voters == up.len(), "others are up, too")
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
                    so(voters < *needed, "somebody reaches a majority")?;
                }
                Ok(())
            }
            Claim::Stuck | Claim::Leaderless => self.nobody_leads(),
            Claim::TooDamaged { servers } => {
                let is_damaged = |id: &ServerId| match self.world.node(*id).unwrap().down() {
                    Some(down) => matches!(down, Down::Stopped(StopReason::Unreadable(_))),
                    None => self.raft(*id).is_ok_and(|raft| raft.is_abstaining()),
                };
                so(!servers.is_empty() && servers.iter().all(is_damaged), "one of them is sound")?;
                self.nobody_leads()
            }
            Claim::Abstain { servers } => {
                self.nobody_leads()?;
                servers.iter().try_for_each(|id| so(self.raft(*id)?.is_abstaining(), "it votes"))
            }
            Claim::Refill { server, leader } => {
                self.leads(*leader)?;
                so(self.raft(*server)?.is_abstaining() && self.talk(*leader, *server), "no refill")
            }
            Claim::Repair { server, stage } => {
                so(self.world.repair_stage(*server) == Some(*stage), "it is at another stage")
            }
            Claim::Rivals { candidates, open, nobody_leads } => {
                let term = self.stand(candidates)?;
                so(*nobody_leads == self.leaders().is_empty(), "whether somebody leads")?;
                open.map_or(Ok(()), |voter| self.first_come_first_served(voter, candidates, term))
            }
            Claim::SplitVote { candidates } => {
                let term = self.stand(candidates)?;
                let won = |what: &EventKind| matches!(what, EventKind::Server(_, Fact::BecameLeader(of)) if *of == term);
                let winner = self.next(Span::secs(2), |what| won(what) || is_action(what));
                so(!winner.is_some_and(|what| won(&what)), "one of them wins")
            }
            Claim::Candidate { server, share, nobody_leads } => {
                self.stand(&[*server])?;
                let voters = self.raft(*server)?.membership().voters().len();
                so(
                    share.is_none_or(|share| share == (voters / 2 + 1, voters)),
                    "the majority is wrong",
                )?;
                so(*nobody_leads == self.leaders().is_empty(), "whether somebody leads")
            }
            Claim::Asks { server } => {
                so(self.raft(*server)?.role() == Role::PreCandidate, "it is not a pre-candidate")
            }
            Claim::Stranded { leader, company, of } => {
                self.leads(*leader)?;
                so(2 * (company.len() + 1) <= *of, "it has a majority")?;
                let voters = self.raft(*leader)?.membership().clone();
                let mut reach = self.reach(*leader);
                reach.retain(|id| {
                    voters.is_voter(*id)
                        && id != leader
                        && !self.world.node(*id).unwrap().is_paused()
                });
                so(reach.iter().eq(company), "it talks with others")?;
                let is_cut = self.up().iter().any(|other| !self.talk(*leader, other.id()));
                so(is_cut, "nothing is cut")
            }
            Claim::Paused { server, leads } => {
                let node = self.world.node(*server).expect("there is such a server");
                so(node.is_paused(), "it runs")?;
                if *leads { self.leads(*server) } else { Ok(()) }
            }
            Claim::LeaderLost { leader } => {
                self.nobody_leads()?;
                so(self.server(*leader).is_none(), "it is up")
            }
            Claim::Timers { first, gone } => self.first_timer(*first, *gone),
            Claim::Unanswered { leader } | Claim::Outdated { leader } => self.leads(*leader),
            Claim::HandsOver { from, to } => {
                self.leads(*from)?;
                so(self.raft(*from)?.transferee() == Some(*to), "to somebody else")
            }
            Claim::Elected { leader, votes, of } => {
                self.leads(*leader)?;
                let term = self.raft(*leader)?.term();
                let chose = |server: &&&Server| {
                    (server.raft().term(), server.raft().vote()) == (term, Some(*leader))
                };
                so(self.up().iter().filter(chose).count() >= *votes, "fewer chose it")?;
                so(2 * votes > *of, "that is no majority")
            }
            Claim::Paid { payment, height } => {
                let receipt = self.receipt(payment.id, *height)?;
                so(receipt.is_none_or(|paid| paid), "it was refused")
            }
            Claim::Refused { payment, balance } => {
                so(*balance < payment.amount, "there is enough money")
            }
            Claim::Told { request, .. } => {
                so(self.world.client(request.client).is_some(), "there is no such client")
            }
            Claim::Snapshot { from, to } => {
                self.leads(*from)?;
                let missing = self.raft(*to)?.last_index();
                let kept = self.raft(*from)?.log().base().index;
                so(missing < kept && self.talk(*from, *to), "it needs none")
            }
            Claim::MembersChange => {
                let leader = self.leaders().last().copied().ok_or("nobody leads")?;
                so(leader.raft().membership().is_joint(), "the membership is not joint")
            }
            Claim::Copying { leader, height, cargo, missing } => {
                self.copying(*leader, *height, *cargo, *missing)
            }
            Claim::Mining { leader, height, .. } => {
                let mining = self.server(*leader).and_then(Server::mining);
                so(mining.is_some_and(|it| it.height() == *height), "it is not mining that block")
            }
            Claim::Request { payment, to, then } => {
                self.flies(PacketKind::Request, Endpoint::Client(payment.id.client), *to)?;
                let knows = self.server(*to).map(|server| server.raft().leader());
                let does = match then {
                    Then::Nothing => knows.is_none(),
                    Then::Keeps => knows == Some(None),
                    Then::Writes => knows == Some(Some(*to)),
                    Then::PassesOn(leader) => knows == Some(Some(*leader)) && leader != to,
                };
                so(does, "it does something else")
            }
            Claim::Relay { from, to, .. } => {
                self.flies(PacketKind::Relay, Endpoint::Server(*from), *to)
            }
            Claim::TwoLeaders { new, old, apart } => {
                self.leads(*new)?;
                let (newer, older) = (self.raft(*new)?, self.raft(*old)?);
                so(older.role() == Role::Leader && older.term() < newer.term(), "it follows")?;
                so(*apart != self.talk(*new, *old), "whether they can talk")
            }
            Claim::Behind { server, leader, blocks } => {
                self.leads(*leader)?;
                let (has, is_final) =
                    (self.raft(*server)?.last_index(), self.raft(*leader)?.commit());
                so(has.0 + blocks == is_final.0 && self.talk(*server, *leader), "it has them")
            }
            Claim::Busy { leader, cut_off, .. } => {
                so(self.world.load().is_on(), "nobody asks")?;
                self.cut_off(*leader, cut_off)
            }
            Claim::CutOff { leader, servers } => self.cut_off(*leader, servers),
            Claim::Without { leader, servers, why, left } => {
                self.without(*leader, servers, *why, *left)
            }
            Claim::Lossy { percent, .. } => {
                let loss = self.world.channel().settings().loss;
                so(loss / 10_000 == *percent, "it loses another share")
            }
            Claim::Learner { server } => {
                let leader = self.leaders().last().copied().ok_or("nobody leads")?;
                so(leader.raft().membership().learners().contains(server), "it votes")
            }
            Claim::Unheard { leader, by } => {
                self.leads(*leader)?;
                so(self.raft(*by)?.leader() != Some(*leader), "it knows the leader")
            }
            Claim::Alone { server } => {
                self.leads(*server)?;
                so(self.raft(*server)?.membership().all().count() == 1, "there are others")
            }
            Claim::Calm { leader } => {
                self.leads(*leader)?;
                let members = self.raft(*leader)?.membership();
                let mut up = self.up().into_iter().filter(|one| members.contains(one.id()));
                so(up.all(|one| one.raft().leader() == Some(*leader)), "somebody does not follow")
            }
        }
    }

    fn flies(&self, kind: PacketKind, from: Endpoint, to: ServerId) -> Checked {
        let flies = self.world.in_flight().any(|(_, flight)| {
            (flight.packet.kind(), flight.from, flight.to) == (kind, from, Endpoint::Server(to))
        });
        so(flies, "nothing is on its way")
    }

    fn cut_off(&self, leader: ServerId, servers: &[ServerId]) -> Checked {
        self.leads(leader)?;
        so(servers.iter().all(|other| !self.talk(leader, *other)), "they are not cut off")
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
        so(self.leaders().is_empty(), "somebody leads")
    }

    fn leads(&self, id: ServerId) -> Checked {
        so(self.leaders().last().is_some_and(|leader| leader.id() == id), "it does not lead")
    }

    fn talk(&self, one: ServerId, other: ServerId) -> bool {
        let (one, other) = (Endpoint::Server(one), Endpoint::Server(other));
        let channel = self.world.channel();
        one == other || (channel.passes(one, other).is_ok() && channel.passes(other, one).is_ok())
    }

    /// Returns the servers that are up and connected to this one, including itself.
    fn reach(&self, id: ServerId) -> Vec<ServerId> {
        self.up().iter().map(|server| server.id()).filter(|other| self.talk(id, *other)).collect()
    }

    /// Checks that all are candidates in the same term, and returns that term.
    fn stand(&self, candidates: &[ServerId]) -> Checked<Term> {
        let mut terms = Set::new();
        for id in candidates {
            let raft = self.raft(*id)?;
            so(raft.role() == Role::Candidate, "it does not ask for votes")?;
            terms.insert(raft.term());
        }
        so(terms.len() == 1, "they ask in several terms")?;
        Ok(*terms.first().expect("it exists"))
    }

    /// Runs a copy of the simulation without further actions, and returns the next matching event.
    fn next(&self, within: Span, mut is_it: impl FnMut(&EventKind) -> bool) -> Option<EventKind> {
        let mut copy = self.simulation.clone();
        let (end, mut seen) = (self.world.now() + within, copy.trace().last_id());
        while copy.step_by(end) {
            if let Some(event) = copy.trace().after(seen).find(|event| is_it(&event.what)) {
                return Some(event.what.clone());
            }
            seen = copy.trace().last_id();
        }
        None
    }

    /// Checks that the voter votes for whichever candidate asks it first.
    fn first_come_first_served(&self, voter: ServerId, of: &[ServerId], term: Term) -> Checked {
        let is_asked = |what: &EventKind| match what {
            EventKind::Arrived(passage) if passage.packet.kind() == PacketKind::VoteRequest => {
                let Endpoint::Server(from) = passage.from else { return None };
                (passage.to == Endpoint::Server(voter) && of.contains(&from)).then_some(from)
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
                so(candidate == first, "it votes for another one")
            }
            _ => Ok(()),
        }
    }

    /// Checks that no server starts an election before `first`.
    fn first_timer(&self, first: ServerId, gone: Gone) -> Checked {
        self.nobody_leads()?;
        let wants = |what: &EventKind| match what {
            EventKind::Server(id, Fact::BecamePreCandidate(_) | Fact::BecameCandidate(_)) => {
                Some(*id)
            }
            _ => None,
        };
        let next = self.next(Span::secs(5), |what| wants(what).is_some() || is_action(what));
        if let Some(id) = next.as_ref().and_then(wants) {
            so(id == first, &format!("{id} is first"))?;
        }
        match gone {
            Gone::NotYet => {
                so(self.up().iter().all(|it| it.raft().term() == Term(0)), "there was an election")
            }
            Gone::Crashed(leader) => so(self.server(leader).is_none(), "it is up"),
            Gone::Otherwise => Ok(()),
        }
    }

    /// Returns whether a request was applied in the committed block at an index, if the checkers
    /// know that block.
    fn receipt(&self, id: RequestId, height: Index) -> Checked<Option<bool>> {
        let Some(block) = self.simulation.checkers().committed().block(height) else {
            return Ok(None);
        };
        let mut receipts = block.receipts();
        let receipt = receipts.find(|(transaction, _)| transaction.id == id);
        let (_, outcome) = receipt.ok_or("the block does not hold it")?;
        Ok(Some(outcome == Outcome::Applied))
    }

    fn copying(
        &self,
        leader: ServerId,
        height: Index,
        cargo: Cargo,
        missing: Option<usize>,
    ) -> Checked {
        self.leads(leader)?;
        let raft = self.raft(leader)?;
        let block = raft.log().get(height).ok_or("it has no such block")?;
        so(
            height > raft.commit() && block.term() == raft.term(),
            "it is committed, or of another term",
        )?;
        let payments = match cargo {
            Cargo::Nothing | Cargo::Members => 0,
            Cargo::Payment(_) | Cargo::Refusal(_) => 1,
            Cargo::Payments(number) => number,
        };
        so(block.body().transactions.len() == payments, "it holds something else")?;
        let Some(missing) = missing else {
            return so(raft.membership().is_joint(), "the number of missing copies is omitted");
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
        so(missing == (voters.len() / 2 + 1).saturating_sub(copies), "another number is missing")
    }

    fn without(
        &self,
        leader: ServerId,
        servers: &[ServerId],
        why: Why,
        left: Option<usize>,
    ) -> Checked {
        self.leads(leader)?;
        for server in servers {
            let down = self.world.node(*server).and_then(|node| node.down());
            let is_so = match why {
                Why::Crashed => down == Some(&Down::Crashed),
                Why::DiskFull => matches!(down, Some(Down::Stopped(StopReason::DiskFull { .. }))),
                Why::Unreadable => matches!(down, Some(Down::Stopped(StopReason::Unreadable(_)))),
                Why::Stopped => down == Some(&Down::Stopped(StopReason::Planned)),
            };
            so(is_so, "it is up, or down for another reason")?;
        }
        let Some(left) = left else { return Ok(()) };
        let members = self.raft(leader)?.membership();
        let others = members.all().filter(|id| !servers.contains(id)).count();
        so(others == left && 2 * left > members.voters().len(), "the others are not enough")
    }
}

/// Whether an event is an action, by the visitor or by generated load or faults.
fn is_action(what: &EventKind) -> bool {
    matches!(what, EventKind::Acted(_))
}

#[test]
fn an_oracle_that_agrees_with_everything_would_prove_nothing() {
    let mut simulation = fresh(5);
    simulation.run_until(at(2_000));
    let truth = Truth { simulation: &simulation, world: simulation.world() };
    let [first, second] = [1, 2].map(|number| ServerId::new(number).expect("a server"));
    let leader = truth.leaders()[0].id();
    let other = if leader == first { second } else { first };
    for wrong in [
        Claim::Leaderless,
        Claim::Calm { leader: other },
        Claim::Candidate { server: other, share: None, nobody_leads: true },
        Claim::FewUp { up: vec![first, second], needed: 3, of: 5 },
        Claim::CutOff { leader, servers: vec![other] },
        Claim::Without { leader, servers: vec![other], why: Why::Crashed, left: Some(4) },
        Claim::Stranded { leader, company: vec![other], of: 5 },
    ] {
        assert!(truth.check(&wrong).is_err(), "{wrong:?}");
    }
    assert_eq!(truth.check(&Claim::Calm { leader }), Ok(()));
}
