//! Reads from the bank which moment of a step has come. The bank decides that, not a clock, so a
//! moment that does not happen is never told.

use crate::features::attacks::plan::Stage;
use crate::features::attacks::result::{has_caught_up, liar};
use crate::features::attacks::{Kind, Plan};
use crate::model::standing::{self, Needs, leader, running};
use crate::model::tamper::Tampering;
use raftbank_bank::bank::{Operation, RequestId};
use raftbank_bank::base::{AccountId, ClientId, Index, ServerId, Term, Time};
use raftbank_bank::chain::Block;
use raftbank_bank::client::Status;
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Action, Simulation, World};

/// Everything that the guide reads.
pub(crate) struct Scene<'a> {
    pub simulation: &'a Simulation,
    pub plan: Option<&'a Plan>,
    pub tampering: Option<&'a Tampering>,
    /// The time of the last action that a sandbox has yet to play by itself.
    pub scripted_until: Option<Time>,
}

/// A stretch of a step that has one explanation, with the facts that this names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Moment {
    // Before the first press.
    FirstElection,
    FirstLeader(ServerId),

    // Before an attack.
    Restart(ServerId),
    Settling,

    // The payment.
    Request(Payment),
    Mining { leader: ServerId, index: Index },
    Copying { leader: ServerId, index: Index, term: Term },

    // The crash.
    Silence { crashed: ServerId, payer: ClientId },
    Election,
    Successor { leader: ServerId, payer: ClientId },

    // The partition, and the heal.
    CutOff { leader: ServerId, payer: ClientId },
    Stranded { leader: ServerId, index: Index, term: Term },
    Rival { leader: ServerId, index: Index, payer: ClientId },
    TwoVersions { index: Index, term: Term },
    Rejoining,

    // The power cut.
    Dark,
    Recovery,

    // The forgery.
    RealBlock { server: ServerId, index: Index },
    ForgedBlock { index: Index, before: u64, after: u64 },

    // The lie.
    Lie(ServerId),
    Exposure(ServerId),

    // The lost reply, with the rule off or on.
    FreshBank { payer: ClientId, remembers: bool },
    ReplyLost(Payment),
    Retry { payer: ClientId, remembers: bool },
}

/// The payment that a step has put at stake.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Payment {
    pub id: RequestId,
    pub to: AccountId,
    pub amount: u64,
}

/// That payment, and how far it has come.
pub(super) struct Stake {
    pub payment: Payment,
    /// The leader that an attack has sent it to.
    pub via: Option<ServerId>,
    pub attempts: u32,
    pub status: Status,
}

impl Moment {
    /// Returns the moment of a step that `world` shows, or `None` if only its result is left to tell.
    /// That world is the scene's, or a copy that has been run ahead.
    pub(super) fn of(
        step: Option<Kind>,
        actions_before: usize,
        scene: &Scene,
        world: &World,
    ) -> Option<Self> {
        let Some(kind) = step else {
            return Some(
                leader(world, Needs::Role)
                    .map_or(Self::FirstElection, |leader| Self::FirstLeader(leader.id())),
            );
        };
        let stake = || Stake::of(world, actions_before);
        match (&scene.plan?.stage, kind) {
            (Stage::Preparing, _) => Some(preparation(world, actions_before)),
            (Stage::Dark(_), _) => Some(Self::Dark),
            (Stage::RealBlock(_) | Stage::ForgedBlock, _) => scene.tampering.map(forgery),
            (Stage::Lying(liar), _) => Some(Self::Lie(*liar)),
            (Stage::Watching, Kind::Payment) => payment(world, &stake()?),
            (Stage::Watching, Kind::Crash) => crash(world, &stake()?),
            (Stage::Watching, Kind::Partition) => partition(world, &stake()?),
            (Stage::Watching, Kind::Heal) => heal(world, actions_before),
            (Stage::Watching, Kind::PowerCut) => (!has_caught_up(world)).then_some(Self::Recovery),
            (Stage::Watching, Kind::Forgery) => None,
            (Stage::Watching, Kind::Lie) => liar(world).map(Self::Exposure),
            (Stage::Watching, Kind::RuleOff | Kind::RuleOn) => {
                lost_reply(world, kind == Kind::RuleOn)
            }
        }
    }
}

impl Stake {
    /// Finds the last payment among the actions since the press.
    pub(super) fn of(world: &World, actions_before: usize) -> Option<Self> {
        world.actions()[actions_before..].iter().rev().find_map(|stamped| {
            let Action::Submit { client, operation, via } = stamped.action else {
                return None;
            };
            let Operation::Transfer { to, amount } = operation else { return None };
            let requests = world.client(client)?.requests().into_iter();
            let sent = requests.filter(|state| state.submitted_at == stamped.at);
            let state = sent.max_by_key(|state| state.request.id)?;
            let payment = Payment { id: state.request.id, to, amount };
            Some(Self { payment, via, attempts: state.attempts, status: state.status })
        })
    }

    /// Finds the block with this payment in a server's log.
    pub(super) fn block_on<'a>(&self, server: &'a Server) -> Option<&'a Block> {
        let newest_first = (server.base().0 + 1..=server.raft().last_index().0).rev();
        let mut blocks = newest_first.filter_map(|index| server.block_at(Index(index)));
        blocks.find(|block| block.body().transactions.iter().any(|paid| paid.id == self.payment.id))
    }

    pub(super) fn payer(&self) -> ClientId {
        self.payment.id.client
    }
}

fn preparation(world: &World, actions_before: usize) -> Moment {
    match &world.actions()[actions_before..] {
        [only] if let Action::Restart { server } = only.action => Moment::Restart(server),
        _ => Moment::Settling,
    }
}

fn payment(world: &World, stake: &Stake) -> Option<Moment> {
    if has_caught_up(world) {
        return None;
    }
    let Some(leader) = leader(world, Needs::Role) else {
        return Some(Moment::Request(stake.payment));
    };
    let mining = leader.mining().filter(|mining| {
        mining.candidate().body().transactions.iter().any(|paid| paid.id == stake.payment.id)
    });
    Some(match (stake.block_on(leader), mining) {
        (Some(block), _) => {
            Moment::Copying { leader: leader.id(), index: block.height(), term: block.term() }
        }
        (None, Some(mining)) => Moment::Mining { leader: leader.id(), index: mining.height() },
        (None, None) => Moment::Request(stake.payment),
    })
}

fn crash(world: &World, stake: &Stake) -> Option<Moment> {
    // Before the attack, every server was in the term of its last block.
    let is_in_new_term = |server: &Server| server.raft().term() > server.tip().term();
    Some(match leader(world, Needs::Role) {
        Some(_) if has_caught_up(world) => return None,
        Some(leader) => Moment::Successor { leader: leader.id(), payer: stake.payer() },
        None if running(world).any(is_in_new_term) => Moment::Election,
        None => Moment::Silence { crashed: stake.via?, payer: stake.payer() },
    })
}

fn partition(world: &World, stake: &Stake) -> Option<Moment> {
    if stake.status != Status::Pending {
        return None;
    }
    let (old, payer) = (world.server(stake.via?)?, stake.payer());
    if let Some(new) = standing::leader(world, Needs::CanCommit) {
        let is_own = |index: &u64| {
            new.block_at(Index(*index)).is_some_and(|block| block.term() == new.raft().term())
        };
        let last = new.raft().last_index().0;
        let first_own = (1..=last).rev().take_while(is_own).last().unwrap_or(last + 1);
        return Some(Moment::Rival { leader: new.id(), index: Index(first_own), payer });
    }
    Some(match stake.block_on(old) {
        Some(block) => {
            Moment::Stranded { leader: old.id(), index: block.height(), term: block.term() }
        }
        None => Moment::CutOff { leader: old.id(), payer },
    })
}

fn heal(world: &World, actions_before: usize) -> Option<Moment> {
    match conflict(world) {
        Some(block) => Some(Moment::TwoVersions { index: block.height(), term: block.term() }),
        // Without a fork, the step has this one moment. After a fork, it has none left.
        None => {
            (world.actions().get(actions_before)?.at == world.now()).then_some(Moment::Rejoining)
        }
    }
}

/// Finds the first uncommitted block of any server in whose place the leader has committed another.
fn conflict(world: &World) -> Option<&Block> {
    let leader = leader(world, Needs::Role)?;
    let conflicts = running(world).filter_map(|server| {
        let last = server.raft().last_index().min(leader.raft().commit());
        let open = server.raft().commit().0 + 1..=last.0;
        let mut blocks = open.filter_map(|index| server.block_at(Index(index)));
        blocks.find(|block| leader.block_at(block.height()).is_some_and(|other| other != *block))
    });
    conflicts.min_by_key(|block| block.height())
}

fn forgery(edit: &Tampering) -> Moment {
    let index = edit.height();
    let changed = edit.payments().find_map(|(payment, typed)| {
        let after = typed.ok().filter(|after| *after != payment.amount)?;
        Some(Moment::ForgedBlock { index, before: payment.amount, after })
    });
    changed.unwrap_or(Moment::RealBlock { server: edit.server, index })
}

fn lost_reply(world: &World, remembers: bool) -> Option<Moment> {
    let payer = world.clients().next()?.id();
    let is_dropped =
        matches!(world.actions().last().map(|last| &last.action), Some(Action::Drop { .. }));
    match Stake::of(world, 0).filter(|_| is_dropped) {
        None => Some(Moment::FreshBank { payer, remembers }),
        Some(stake) if stake.status != Status::Pending => None,
        Some(stake) if stake.attempts > 1 => Some(Moment::Retry { payer, remembers }),
        Some(stake) => Some(Moment::ReplyLost(stake.payment)),
    }
}
