//! Collects the history of one client request from the trace: sent, mined, replicated, committed,
//! answered.

use super::{cause, moment};
use crate::bank::RequestId;
use crate::base::{Hash, ServerId, Set, shared_sort};
use crate::chain::Block;
use crate::features::inspector::Cause;
use crate::model::queries::{can_talk, members};
use crate::server::Fact;
use crate::sim::Simulation;
use crate::text::prose::{number, quorum_size};
use crate::trace::{DiskRecord, Event, EventKind};
use crate::{client, why};
use raftbank_text::list_or_nobody;

/// Maximum number of events shown: the first one and the newest ones.
const CAUSES_MAX: usize = 8;

pub struct RequestHistory {
    id: RequestId,
    needed: String,
    events: Vec<Cause>,
    /// The block that holds the request, once it is mined.
    pub block: Option<Block>,
    stored_by: Set<ServerId>,
    is_committed: bool,
}

impl RequestHistory {
    pub fn of(simulation: &Simulation, id: RequestId) -> Self {
        let mut history = Self {
            id,
            needed: quorum_size(&members(simulation.world())),
            events: Vec::new(),
            block: None,
            stored_by: Set::new(),
            is_committed: false,
        };
        for event in simulation.trace().iter() {
            let text = match &event.what {
                EventKind::Client(_, report) => history.client(report),
                EventKind::Server(who, fact) => history.server(*who, fact),
                EventKind::Persisted(who, kept) => history.stored(*who, kept),
                _ => None,
            };
            history.events.extend(text.map(|text| cause(event, text)));
        }
        history
    }

    /// Returns the events, plus an optional extra cause, earliest first.
    pub fn causes(&self, also: Option<Cause>) -> Vec<Cause> {
        let mut causes: Vec<Cause> = self.events.iter().cloned().chain(also).collect();
        shared_sort::sort_by_key(&mut causes, |cause| cause.at.as_ref().map(|at| at.event));
        if causes.len() > CAUSES_MAX {
            causes.drain(1..=causes.len() - CAUSES_MAX);
        }
        causes
    }

    fn client(&self, event: &client::Event) -> Option<String> {
        use client::Event::{Answered, Busy, Resent, Submitted};
        let client = self.id.client;
        match event {
            Submitted { request, to } if request.id == self.id => {
                Some(format!("{client} asked {to}."))
            }
            Resent { id, to, .. } if *id == self.id => {
                Some(format!("{client} had no answer, and asked {to}."))
            }
            Busy { id, from, .. } if *id == self.id => Some(format!("{from} was too busy.")),
            Answered { id, from, .. } if *id == self.id => {
                Some(format!("{client} got the answer from {from}."))
            }
            _ => None,
        }
    }

    fn server(&mut self, who: ServerId, fact: &Fact) -> Option<String> {
        let id = self.id;
        let holds = |block: &Block| block.body().transactions.iter().any(|one| one.id == id);
        match fact {
            Fact::Mined { block, .. } if holds(block) => {
                self.block = Some(block.clone());
                self.stored_by = Set::from([who]);
                Some(format!("{who} mined block {} with it.", block.height()))
            }
            Fact::Applied { block, .. } if !self.is_committed && holds(block) => {
                self.is_committed = true;
                Some(format!("{who} learned that a majority has block {}.", block.height()))
            }
            _ => None,
        }
    }

    /// Describes another server storing the block on its disk.
    fn stored(&mut self, who: ServerId, kept: &[DiskRecord]) -> Option<String> {
        let block: Hash = self.block.as_ref()?.hash();
        let is_match =
            |kept: &DiskRecord| matches!(kept, DiskRecord::Block { hash, .. } if *hash == block);
        if self.is_committed || !kept.iter().any(is_match) || !self.stored_by.insert(who) {
            return None;
        }
        let (copies, needed) = (number(self.stored_by.len()), &self.needed);
        Some(format!("{who} stored it. That makes {copies} copies; a block needs {needed}."))
    }
}

/// Returns the event that separates a server from a majority now, if there is one.
pub fn cut_off(simulation: &Simulation, server: ServerId) -> Option<Cause> {
    let (world, trace) = (simulation.world(), simulation.trace());
    let at = moment(trace, why::cut_off(world, trace, server)?)?;
    let others = world.nodes().map(|(id, _)| id).filter(|id| *id != server);
    let kept: Vec<ServerId> = others.filter(|id| can_talk(world, server, *id)).collect();
    let text = match kept.as_slice() {
        [] => format!("{server} was cut off from all others."),
        kept => format!(
            "The network was partitioned. {server} could reach only {}.",
            list_or_nobody(kept)
        ),
    };
    Some(Cause { at: Some(at), text })
}

pub fn mined<'a>(events: impl Iterator<Item = &'a Event>, hash: Hash) -> Option<&'a Event> {
    events.into_iter().find(
        |event| matches!(&event.what, EventKind::Server(_, Fact::Mined { block, .. }) if block.hash() == hash),
    )
}
