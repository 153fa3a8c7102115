//! Evaluates the conditions of a lesson step that opens one of two views of the page: Compare or
//! the race.
//!
//! Both views show the bank under Bitcoin's longest-chain rule, which is *the other side* beside
//! Raft. Compare plays the lesson's actions again under that rule, and the race is one double-spend
//! attack. The conditions of such a step are about that side, so *committed* stands for confirmed.
//! A condition that needs Raft, such as `S1 leads`, is an error there.

use super::condition::ServerBalance;
use super::condition::{Condition, Fate, ServerState};
use super::error::PlayError;
use super::view::View;
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::{Index, ServerId, Span, Time};
use raftbank_nakamoto::{Attack, BlockNumber, Comparison, Power, Record, Settings, Status};
use raftbank_sim::sim::Simulation;

/// The time after which a lesson's attack is taken as it stands.
pub const ATTACK_SPAN_MAX: Span = Span::secs(600);

/// The cost of one block of an attack, counted in simulation steps.
const STEPS_PER_BLOCK: u64 = 200;

/// The state under Bitcoin's rule.
pub(super) enum OtherSide {
    Compared(Box<Comparison>),
    Attacked(Box<Attack>),
}

impl OtherSide {
    /// Computes the side that a view shows, if any, and takes its cost from `steps_left`.
    pub(super) fn of(
        view: Option<View>,
        run: &Simulation,
        steps_left: &mut u64,
    ) -> Result<Option<Self>, PlayError> {
        let (side, cost) = match view {
            Some(View::Compare) => {
                let mut comparison = Comparison::new(run, Settings::default());
                let mut cost = 0;
                let result = comparison.advance_while(run, |steps| {
                    cost = steps;
                    steps <= *steps_left
                });
                result.map_err(|error| PlayError::Refused(error.to_string()))?;
                (Self::Compared(Box::new(comparison)), cost)
            }
            Some(View::Race(settings)) => {
                let mut attack = Attack::new(settings, run.world().seed());
                attack.run_until(Time::ZERO + ATTACK_SPAN_MAX);
                let cost = attack.record().blocks(attack.now()).len() as u64 * STEPS_PER_BLOCK;
                (Self::Attacked(Box::new(attack)), cost)
            }
            _ => return Ok(None),
        };
        *steps_left = steps_left.checked_sub(cost).ok_or(PlayError::StepLimit)?;
        Ok(Some(side))
    }

    /// Returns the history of this side, and the time up to which it is computed.
    fn moment(&self) -> (&Record, Time) {
        match self {
            Self::Compared(comparison) => (comparison.other(), comparison.now()),
            Self::Attacked(attack) => (attack.record(), attack.now()),
        }
    }

    /// Evaluates a condition under Bitcoin's rule. Every part of an `and` or `or` is evaluated, so
    /// that one without a meaning here is always reported.
    pub(super) fn holds(&self, condition: &Condition) -> Result<bool, PlayError> {
        let (record, now) = self.moment();
        let count_true = |conditions: &[Condition]| {
            conditions.iter().try_fold(0, |count, part| Ok(count + usize::from(self.holds(part)?)))
        };
        let only_raft = || PlayError::OnlyRaft(condition.clone());
        Ok(match *condition {
            Condition::Compare(ref comparison) => comparison.accepts(match *comparison.subject {
                Condition::ServerBalance(balance) => self.balance_on_server(balance),
                _ => Some(self.measure(&comparison.subject).ok_or_else(only_raft)?),
            }),
            Condition::ServerBalance(balance) => {
                self.balance_on_server(balance) == Some(balance.amount)
            }
            Condition::Not(ref condition) => !self.holds(condition)?,
            Condition::All(ref conditions) => count_true(conditions)? == conditions.len(),
            Condition::Any(ref conditions) => count_true(conditions)? > 0,
            Condition::AllAgree => {
                let mut running = record.servers(now).filter(|(_, state)| state.power == Power::Up);
                running.all(|(_, state)| state.tip == record.best(now).tip)
            }
            Condition::Balance(account, balance) => {
                record.best(now).balances.get(&account) == Some(&balance)
            }
            Condition::Request(id, fate) => {
                let status = record.request(id).map(|request| request.status(now));
                match fate {
                    Fate::Committed => status.is_some_and(Status::is_confirmed),
                    Fate::Refused => matches!(
                        status,
                        Some(Status::Answered(Verdict::Refused { .. } | Verdict::Invalid { .. }))
                    ),
                    Fate::Pending => matches!(status, Some(Status::Pending | Status::Reversed)),
                    _ => return Err(only_raft()),
                }
            }
            Condition::Server(id, state) => self.server_holds(id, state).ok_or_else(only_raft)?,
            _ => return Err(only_raft()),
        })
    }

    /// Returns the number that a condition is about, or `None` for one that only Raft has.
    fn measure(&self, subject: &Condition) -> Option<u64> {
        let (record, now) = self.moment();
        match subject {
            Condition::Balance(account, _) => record.best(now).balances.get(account).copied(),
            Condition::Server(id, ServerState::Has(_) | ServerState::Log(_)) => {
                let (_, state) = record.servers(now).find(|(server, _)| server == id)?;
                Some(record.block(state.tip).block.height().0)
            }
            _ => None,
        }
    }

    /// Returns a balance after the server's confirmed blocks, or `None` while the server is down.
    fn balance_on_server(&self, balance: ServerBalance) -> Option<u64> {
        let (record, now) = self.moment();
        let (_, state) = record.servers(now).find(|(server, _)| *server == balance.server)?;
        state.balances.get(&balance.account).copied().filter(|_| state.power != Power::Down)
    }

    /// Returns `None` for a state that only Raft has.
    fn server_holds(&self, id: ServerId, wanted: ServerState) -> Option<bool> {
        let (record, now) = self.moment();
        let (_, state) = record.servers(now).find(|(server, _)| *server == id)?;
        let height = |number: BlockNumber| record.block(number).block.height();
        let count = record.blocks(now).len();
        let at = |index: Index| (0..count).filter(move |block| height(*block) == index);
        // A server that caught up may have passed through a block without ever ending there, so a
        // tip at any of the block's descendants counts too.
        let has_held = |block: BlockNumber| {
            let branch: Vec<_> =
                (block..count).filter(|tip| record.is_ancestor(block, *tip)).collect();
            record.servers_ever_on(&branch, now).any(|server| server == id)
        };
        Some(match wanted {
            ServerState::Up => state.power != Power::Down,
            ServerState::Down => state.power == Power::Down,
            ServerState::Has(index) => height(state.tip) >= index,
            ServerState::Log(index) => height(state.tip) == index,
            ServerState::Mined(index) => {
                at(index).any(|block| record.block(block).miner == Some(id))
            }
            ServerState::Dropped(index) => {
                at(index).any(|block| !record.is_ancestor(block, state.tip) && has_held(block))
            }
            _ => return None,
        })
    }

    /// Describes the actual state, as a suffix for an error message.
    pub(super) fn instead(&self) -> String {
        let (record, now) = self.moment();
        let servers = record
            .servers(now)
            .map(|(id, state)| format!("{id} log {}", record.block(state.tip).block.height()));
        // The last four requests keep the message short.
        let requests = record.requests(now).iter().rev().take(4).rev().map(|request| {
            let state = match request.status(now) {
                status if status.is_confirmed() => "committed",
                Status::Answered(_) => "refused",
                _ => "pending",
            };
            format!("{} {state}", request.id)
        });
        let facts: Vec<_> = servers.chain(requests).collect();
        format!("; under Bitcoin's rule: {}", facts.join(", "))
    }
}
