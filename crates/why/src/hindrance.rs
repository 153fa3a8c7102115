//! Finds what keeps slowing or stopping a bank although Raft works as specified, and its cure.
//!
//! None of these ends by waiting, and the servers' roles do not show it. So the answers about the
//! leader, the server and a waiting request all name it, as does the page's headline.

use crate::context::ExplainContext;
use crate::facts::ServerFact;
use crate::words::took;
use crate::{Answer, Claim, Question, Remedy, Stage};
use raftbank_bank::base::{Change, Index, Rule, Rules, ServerId, Span};
use raftbank_bank::chain::DEFAULT_DIFFICULTY;
use raftbank_sim::sim::{Config, World};
use raftbank_view::ClusterView;

/// A lasting cause of delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hindrance {
    /// A majority hears the leader, too few answers reach it, and check-quorum is off.
    UnansweredLeader { leader: ServerId },
    /// The leader is mining, and an average block takes longer than a client waits for a reply.
    SlowMining { leader: ServerId, height: Index, difficulty: u8, average: Span },
    /// A server that is no member has an election timer.
    Outsider { server: ServerId, rules: Rules },
}

impl Hindrance {
    /// Lists a world's hindrances, the worst first. `view` must be a view of `world`.
    pub fn all(world: &World, view: &ClusterView) -> Vec<Self> {
        let rules = world.config().rules;
        let unanswered = view.unanswered_leader().filter(|_| !rules.is_on(Rule::CheckQuorum));
        let campaigns = |id: &ServerId| {
            let timer = world.server(*id).and_then(|server| server.raft().election_timer());
            timer.is_some() && view.is_running(*id) && !view.is_member(*id)
        };
        let outsiders = world.nodes().map(|(id, _)| id).filter(campaigns);
        (unanswered.map(|leader| Self::UnansweredLeader { leader }).into_iter())
            .chain(slow_mining(world, view))
            .chain(outsiders.map(|server| Self::Outsider { server, rules }))
            .collect()
    }

    /// Returns the server that it is about.
    pub fn server(self) -> ServerId {
        match self {
            Self::UnansweredLeader { leader } | Self::SlowMining { leader, .. } => leader,
            Self::Outsider { server, .. } => server,
        }
    }

    /// Words it in sentences that make sense on their own.
    pub fn text(self) -> String {
        match self {
            Self::UnansweredLeader { leader } => format!(
                "{leader} gets too few answers to commit, but the servers that hear it start no \
                 election. Check-quorum would make it step down, but that rule is off."
            ),
            Self::SlowMining { leader, height, difficulty, average } => format!(
                "{leader} is still mining block {height}. At difficulty {difficulty}, a block takes \
                 {} on average.",
                took(average)
            ),
            Self::Outsider { server, rules } => {
                let is_ignored =
                    rules.is_on(Rule::CheckQuorum) || rules.has(Change::IgnoreNonVoters);
                let effect = match (is_ignored, rules.is_on(Rule::PreVote)) {
                    (true, _) => " A working leader ignores it.",
                    (false, true) => "",
                    (false, false) => " On this run’s old engine, that can depose a leader.",
                };
                format!(
                    "{server} does not know that it is no longer a member, so it keeps asking for \
                     votes.{effect}"
                )
            }
        }
    }

    /// Suggests the cures that work now, best first. `view` must be a view of `world`.
    pub fn remedies(self, world: &World, view: &ClusterView) -> Vec<Remedy> {
        match self {
            Self::UnansweredLeader { .. } => {
                // A leader's resignation only helps if another server can be elected.
                let has_successor = !view.connected_voters().is_empty();
                let check_quorum = has_successor.then(|| Remedy::switch_on(Rule::CheckQuorum));
                [Remedy::heal()].into_iter().chain(check_quorum).collect()
            }
            Self::SlowMining { .. } => {
                let is_quick = |bits: &u8| !is_slow(world.config(), *bits);
                let quick = (0..=DEFAULT_DIFFICULTY).rev().find(is_quick);
                quick.map(Remedy::lower_difficulty).into_iter().collect()
            }
            Self::Outsider { server, .. } => {
                // Only a leader can add it, so that offer comes and goes. It must not move the other.
                [Remedy::crash(server)]
                    .into_iter()
                    .chain(Remedy::add_again(world, server))
                    .collect()
            }
        }
    }

    fn concerns(self, question: &Question, claim: &Claim) -> bool {
        match (question, self, claim) {
            (Question::NoLeader, ..) => true,
            (Question::Server(id), ..) => *id == self.server(),
            (_, Self::UnansweredLeader { leader }, Claim::Waits { stuck_at, .. }) => {
                *stuck_at == Some(leader)
            }
            (
                _,
                Self::SlowMining { leader, .. },
                Claim::Mining { server, .. }
                | Claim::Waits { stage: Stage::Mining(server, _) | Stage::InLine(server), .. },
            ) => *server == leader,
            _ => false,
        }
    }
}

/// Adds the hindrances that concern an answer as its first reasons, with their remedies.
pub(crate) fn amend(context: &ExplainContext<'_>, question: &Question, answer: Answer) -> Answer {
    let mut found = Hindrance::all(context.world, context.view);
    found.retain(|hindrance| hindrance.concerns(question, &answer.claim));
    let reasons = found.iter().map(|found| context.describe(ServerFact::Hindered(*found)));
    let remedies = found.iter().flat_map(|found| found.remedies(context.world, context.view));
    Answer {
        reasons: reasons.chain(answer.reasons).collect(),
        remedies: answer.remedies.into_iter().chain(remedies).collect(),
        ..answer
    }
}

fn slow_mining(world: &World, view: &ClusterView) -> Option<Hindrance> {
    let leader = view.leader().map(|leader| leader.id).filter(|id| view.can_commit(*id))?;
    let height = world.server(leader)?.mining()?.height();
    let config = world.config();
    let (difficulty, average) = (config.difficulty, mining_time(config, config.difficulty));
    is_slow(config, difficulty).then_some(Hindrance::SlowMining {
        leader,
        height,
        difficulty,
        average,
    })
}

fn is_slow(config: &Config, difficulty: u8) -> bool {
    mining_time(config, difficulty) > config.client_timeout
}

/// Returns the average time that a block takes. Each bit of difficulty doubles it.
fn mining_time(config: &Config, difficulty: u8) -> Span {
    Span(Span::secs(1 << difficulty).0 / config.attempts_per_second)
}
