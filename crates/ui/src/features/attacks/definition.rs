//! The parts of the sequence. To add one, put it into [`Kind`], and give it its [`Definition`].

use super::attack::Attack;
use super::plan::{Stage, Step};
use super::result::{has_caught_up, has_payments};
use crate::model::queries::actions::{can_afford, default_payment, minority_partition, pay};
use crate::model::standing::{self, Needs, running};
use crate::model::tamper::{TamperCommand, Tampering};
use raftbank_bank::base::{Index, Rule, Rules, ServerId};
use raftbank_bank::server::Server;
use raftbank_sim::sim::{Action, Simulation, Trick, World};
use serde::{Deserialize, Serialize};

/// Declares the kinds together with their list, so that none can be left out of it. Each has the
/// name under which it is stored across a reload.
macro_rules! kinds {
    ($($kind:ident = $stored:literal),+) => {
        /// A part of the sequence.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub(crate) enum Kind { $(#[serde(rename = $stored)] $kind),+ }

        /// The order in which *Next* offers the parts.
        pub(crate) const SEQUENCE: &[Kind] = &[$(Kind::$kind),+];
    };
}

kinds!(
    Payment = "Payment",
    Crash = "Crash",
    Partition = "Partition",
    Heal = "Heal",
    PowerCut = "PowerCut",
    Forgery = "Forgery",
    Lie = "Lie",
    RuleOff = "RuleOff",
    RuleOn = "RuleOn"
);

/// Everything that tells one part from the others.
pub(super) struct Definition {
    /// Returns the words with which *Next* offers it in a bank.
    pub offer: fn(&World) -> String,
    pub role: Role,
    pub bank: Bank,
    /// Returns its first step, or `None` while it waits for the bank. A part has none if its
    /// sandbox plays by itself.
    pub first_step: Option<fn(&Simulation) -> Option<FirstStep>>,
    /// Says whether it has ended, given whether its row has its result.
    pub is_over: fn(&World, bool) -> bool,
    /// Says whether a fault counts as this part, even if the visitor has made it by hand.
    pub is_shown_by: fn(&Attack) -> bool,
}

/// A step, and the stage that it leads to.
type FirstStep = (Stage, Step);

/// The place of a part among the results.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// The first payment, which has no result. A bank that has payments skips it.
    Opening,
    /// A counted attack, with a row in the ending. The caveat is added if the bank survives.
    Attack { caveat: Option<&'static str> },
    /// An uncounted step, whose result is added to the row of the given attack.
    Sequel(Kind),
}

/// The bank in which a part takes place.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Bank {
    Own,
    /// The bank that the part before has left on screen.
    Shown,
    /// The visitor's bank, or an example if that one cannot take the attack.
    OwnIfSound,
    /// A copy of the visitor's bank, or such an example.
    Copy {
        needs_signatures: bool,
    },
    /// An example with these rules, in which the reply to a payment is dropped.
    LosingReply(Rules),
}

impl Kind {
    pub(super) fn definition(self) -> Definition {
        const ATTACK: Role = Role::Attack { caveat: None };
        match self {
            Self::Payment => Definition {
                offer: |world| default_payment(world).map(|(words, _)| words).unwrap_or_default(),
                role: Role::Opening,
                bank: Bank::Own,
                first_step: Some(|bank| {
                    Some((Stage::Watching, Step::Act(vec![pay(bank.world())?.1])))
                }),
                is_over: |world, _| has_caught_up(world),
                is_shown_by: |_| false,
            },
            Self::Crash => Definition {
                offer: |_| "crash the leader".into(),
                role: ATTACK,
                bank: Bank::OwnIfSound,
                first_step: Some(crash),
                is_over: |world, has_result| has_result && has_caught_up(world),
                is_shown_by: |fault| {
                    matches!(fault.action, Action::Crash { .. }) && !fault.is_power_cut
                },
            },
            Self::Partition => Definition {
                offer: |_| "partition the network".into(),
                role: ATTACK,
                bank: Bank::OwnIfSound,
                first_step: Some(partition),
                is_over: |_, has_result| has_result,
                is_shown_by: |fault| {
                    matches!(fault.action, Action::Partition { .. } | Action::Isolate { .. })
                },
            },
            Self::Heal => Definition {
                offer: |_| "heal the network".into(),
                role: Role::Sequel(Self::Partition),
                bank: Bank::Shown,
                first_step: Some(|_| Some((Stage::Watching, Step::Act(vec![Action::Heal])))),
                // Without a fork there is no result, and without a majority there is nothing to wait for.
                is_over: |world, _| {
                    standing::leader(world, Needs::SETTLED).is_some()
                        || world.view().connected_voters().is_empty()
                        || world.load().is_on()
                },
                is_shown_by: |_| false,
            },
            Self::PowerCut => Definition {
                offer: |_| "cut the power".into(),
                role: ATTACK,
                bank: Bank::OwnIfSound,
                first_step: Some(cut_power),
                is_over: |world, has_result| has_result && has_caught_up(world),
                is_shown_by: |fault| fault.is_power_cut,
            },
            Self::Forgery => Definition {
                offer: |_| "forge a block".into(),
                role: ATTACK,
                bank: Bank::Copy { needs_signatures: false },
                first_step: Some(forge),
                // The server has reacted at once, and the Tamper panel holds the clock.
                is_over: |_, _| true,
                is_shown_by: |fault| matches!(fault.action, Action::Edit { .. }),
            },
            Self::Lie => Definition {
                offer: |_| "let a server lie".into(),
                role: Role::Attack {
                    caveat: Some("Raft does not prevent lies, and a lie can lose money."),
                },
                bank: Bank::Copy { needs_signatures: true },
                first_step: Some(lie),
                is_over: |_, has_result| has_result,
                is_shown_by: |fault| matches!(fault.action, Action::Lie { .. }),
            },
            Self::RuleOff => Definition {
                offer: |_| "switch off a rule".into(),
                role: ATTACK,
                bank: Bank::LosingReply(Rules::ALL_ON.without(Rule::ExactlyOnce)),
                first_step: None,
                is_over: |_, has_result| has_result,
                is_shown_by: |_| false,
            },
            Self::RuleOn => Definition {
                offer: |_| "repeat that with the rule on".into(),
                role: Role::Sequel(Self::RuleOff),
                bank: Bank::LosingReply(Rules::ALL_ON),
                ..Self::RuleOff.definition()
            },
        }
    }

    pub(super) fn is_counted(self) -> bool {
        matches!(self.definition().role, Role::Attack { .. })
    }

    pub(crate) fn stays_in_bank(self) -> bool {
        self.definition().bank == Bank::Shown
    }

    pub(super) fn loses_reply(self) -> bool {
        matches!(self.definition().bank, Bank::LosingReply(_))
    }
}

/// The servers and the payment that an attack uses.
struct Targets {
    leader: ServerId,
    follower: ServerId,
    payment: Action,
}

impl Targets {
    /// Returns `None` until the bank has settled, with every member up and connected.
    fn of(world: &World) -> Option<Self> {
        let leader = standing::leader(world, Needs::AllMembers { except: None })?;
        let voters = leader.raft().membership().voters();
        let follower = voters.iter().copied().find(|id| *id != leader.id())?;
        Some(Self { leader: leader.id(), follower, payment: pay(world)?.1 })
    }

    /// Makes a fault, and puts a payment at stake by sending it to the leader.
    fn with_payment(&self, fault: Action) -> Step {
        let mut payment = self.payment.clone();
        if let Action::Submit { via, .. } = &mut payment {
            *via = Some(self.leader);
        }
        Step::Act(vec![fault, payment])
    }

    fn pay_first(self) -> FirstStep {
        (Stage::Preparing, Step::Act(vec![self.payment]))
    }
}

fn crash(bank: &Simulation) -> Option<FirstStep> {
    let targets = Targets::of(bank.world())?;
    Some((Stage::Watching, targets.with_payment(Action::Crash { server: targets.leader })))
}

fn partition(bank: &Simulation) -> Option<FirstStep> {
    let groups = minority_partition(bank.world())?;
    Some((Stage::Watching, Targets::of(bank.world())?.with_payment(Action::Partition { groups })))
}

fn cut_power(bank: &Simulation) -> Option<FirstStep> {
    let targets = Targets::of(bank.world())?;
    if !has_payments(bank) && can_pay(bank.world(), &targets.payment) {
        return Some(targets.pay_first());
    }
    let servers: Vec<ServerId> = running(bank.world()).map(Server::id).collect();
    let crashes = servers.iter().map(|server| Action::Crash { server: *server }).collect();
    Some((Stage::Dark(servers), Step::Act(crashes)))
}

fn forge(bank: &Simulation) -> Option<FirstStep> {
    let targets = Targets::of(bank.world())?;
    let Some(edit) = block_to_forge(bank.world(), targets.follower) else {
        return Some(targets.pay_first());
    };
    // Any amount will do, as long as it differs from the original.
    let amount = if edit.amounts[0] == "50" { "5" } else { "50" };
    let open = TamperCommand::Begin(targets.follower, edit.height());
    Some((Stage::RealBlock(amount), Step::Tamper(vec![open])))
}

/// Starts a lie together with a payment, because it needs a new block to lie about.
fn lie(bank: &Simulation) -> Option<FirstStep> {
    let targets = Targets::of(bank.world())?;
    let lie = Action::Lie { server: targets.follower, trick: Some(Trick::ForgetBlocks) };
    Some((Stage::Lying(targets.follower), targets.with_payment(lie)))
}

pub(super) fn can_pay(world: &World, payment: &Action) -> bool {
    matches!(payment, Action::Submit { client, .. } if can_afford(world, *client))
}

/// Finds the newest payment that has a block after it, so that a forgery breaks a link.
fn block_to_forge(world: &World, server: ServerId) -> Option<Tampering> {
    let victim = world.server(server)?;
    let mut newest_first = (victim.base().0 + 1..victim.raft().last_index().0).rev();
    newest_first.find_map(|index| Tampering::begin(world, server, Index(index)))
}
