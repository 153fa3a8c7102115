//! The oracle for claims about payments, overwritten blocks and recovery.

use super::{Checked, Oracle, ensure};
use crate::bank::{Operation, Outcome, Refusal, RequestId, Verdict};
use crate::base::{Index, ServerId};
use crate::chain::Body;
use crate::client::{RequestState, Status};
use crate::features::sidebar::claim::{BlockContents, Claim, Payment};
use crate::features::sidebar::recovery::Restart;
use crate::server::{Fact, Packet};
use crate::trace::EventKind;

impl Oracle<'_> {
    pub(super) fn check_bank(&self, claim: &Claim) -> Checked {
        match claim {
            Claim::Paid { payment, height } => self.paid(payment, *height),
            Claim::Refused { payment, balance } => {
                self.is_payment(payment)?;
                let Verdict::Refused { refusal, .. } = self.verdict(payment.id)? else {
                    return Err("it was not refused".into());
                };
                ensure(*balance < payment.amount, "there is enough money")?;
                ensure(refusal == Refusal::InsufficientFunds { balance: *balance }, "the balance")
            }
            Claim::Rejected { payment, reason } => {
                self.is_payment(payment)?;
                let verdict = self.verdict(payment.id)?;
                ensure(verdict == Verdict::Invalid { reason: *reason }, "it has another answer")?;
                let mut blocks = self.facts().filter_map(|(_, fact)| match fact {
                    Fact::Mined { block, .. } => Some(&block.body().transactions),
                    _ => None,
                });
                ensure(
                    !blocks.any(|all| all.iter().any(|it| it.id == payment.id)),
                    "a block has it",
                )
            }
            Claim::Told { request, balance } => ensure(
                matches!(self.verdict(*request)?, Verdict::Balance { committed, .. } if committed == *balance),
                "it has another answer",
            ),
            Claim::Pending { payment, during } => {
                self.is_pending(payment)?;
                during.as_ref().map_or(Ok(()), |during| self.check(during))
            }
            Claim::InMinority { payment, server, leader } => {
                self.is_pending(payment)?;
                self.leads(*leader)?;
                ensure(!self.are_connected(*server, *leader), "it reaches the leader")?;
                let members = self.raft(*server)?.membership();
                let reach = self.reach(*server);
                let runs = |id| reach.contains(&id) && !self.world.node(id).unwrap().is_paused();
                ensure(!crate::base::reached_by_quorum(members, runs), "it has a majority")
            }
            Claim::Overwritten { server, height, paid } => {
                self.overwritten(*server, *height)?;
                paid.map_or(Ok(()), |(payment, height)| self.paid(&payment, height))
            }
            Claim::Restarted(restart) => self.restarted(restart),
            _ => Err("only the page reports that, and `tests::recovery` checks it".into()),
        }
    }

    fn facts(&self) -> impl DoubleEndedIterator<Item = (ServerId, &Fact)> {
        self.simulation.trace().iter().filter_map(|event| match &event.what {
            EventKind::Server(id, fact) => Some((*id, fact)),
            _ => None,
        })
    }

    fn request(&self, id: RequestId) -> Checked<&RequestState> {
        let requests = self.world.client(id.client).ok_or("there is no such client")?.requests();
        Ok(requests.into_iter().find(|it| it.request.id == id).ok_or("nobody asked for it")?)
    }

    fn is_payment(&self, Payment { id, to, amount }: &Payment) -> Checked {
        let asked = self.request(*id)?.request.operation;
        ensure(asked == Operation::Transfer { to: *to, amount: *amount }, "it is another payment")
    }

    fn is_pending(&self, payment: &Payment) -> Checked {
        self.is_payment(payment)?;
        ensure(self.request(payment.id)?.status == Status::Pending, "it is answered")
    }

    /// Returns the answer that the client has, or that is on its way.
    fn verdict(&self, id: RequestId) -> Checked<Verdict> {
        if let Status::Done { verdict, .. } = self.request(id)?.status {
            return Ok(verdict);
        }
        let sent = self.world.in_flight().find_map(|(_, flight)| match &*flight.packet {
            Packet::Reply(reply, _) if reply.id == id && reply.verdict != Verdict::Busy => {
                Some(reply.verdict)
            }
            _ => None,
        });
        Ok(sent.ok_or("it has no answer")?)
    }

    fn paid(&self, payment: &Payment, height: Index) -> Checked {
        self.is_payment(payment)?;
        ensure(self.verdict(payment.id)? == Verdict::Committed { height }, "another answer")?;
        // The checkers forget compacted blocks.
        let Some(block) = self.simulation.checkers().committed().block(height) else {
            return Ok(());
        };
        let receipt = block.receipts().find(|(transaction, _)| transaction.id == payment.id);
        ensure(receipt.ok_or("the block does not hold it")?.1 == Outcome::Applied, "it was refused")
    }

    /// Checks that the server has held different blocks at an index, of which the earlier one is not
    /// committed.
    fn overwritten(&self, server: ServerId, height: Index) -> Checked {
        let held = self.facts().filter(|(id, _)| *id == server).flat_map(|(_, fact)| match fact {
            Fact::Appended(block) => std::slice::from_ref(block),
            Fact::Recovered { blocks, .. } => &blocks[..],
            _ => &[],
        });
        let mut hashes: Vec<_> =
            held.filter(|it| it.height() == height).map(|it| it.hash()).collect();
        hashes.dedup();
        let [.., lost, _] = hashes[..] else { return Err("it has had no other block".into()) };
        let committed = self.simulation.checkers().committed().block(height);
        ensure(committed.is_none_or(|block| block.hash() != lost), "that block is committed")
    }

    fn restarted(&self, restart: &Restart) -> Checked {
        let mut facts = self.facts().rev().filter(|(id, _)| *id == restart.server);
        let is_start = |fact: &Fact| {
            matches!(fact, Fact::Recovered { term, vote, snapshot, blocks }
                if (*term, *vote, blocks.len()) == (restart.term, restart.vote, restart.blocks)
                    && snapshot.as_ref().map(|it| it.height()) == restart.snapshot)
        };
        ensure(facts.any(|(_, fact)| is_start(fact)), "it recovered something else")
    }
}

/// Checks a summary of a block's contents.
pub fn holds(body: &Body, contents: BlockContents) -> Checked {
    let is_right = match (contents, body.transactions.as_slice()) {
        (BlockContents::Nothing, []) => body.membership.is_none(),
        (BlockContents::Members, []) => body.membership.is_some(),
        (BlockContents::Payment(it) | BlockContents::Refusal(it), [only]) => it.id == only.id,
        (BlockContents::Payments(count), all) => count == all.len(),
        _ => false,
    };
    ensure(is_right, "it holds something else")
}
