//! What has happened since a run began, as far as conditions need it.

use crate::base::{Index, Map, ServerId, Set};
use crate::check::{Accountability, Property};
use crate::server::Fact;
use crate::sim::Simulation;
use crate::trace::{Event, EventId, EventKind};

/// Facts about the past for conditions: the world does not remember them.
#[derive(Clone, Debug, Default)]
pub struct Past {
    /// Which servers have mined at which heights.
    pub mined: Set<(ServerId, Index)>,
    /// Which servers have dropped blocks at which heights.
    pub dropped: Set<(ServerId, Index)>,
    /// Promises that were broken.
    pub broken: Set<Property>,
    /// Servers whose signatures prove that they lied.
    pub convicted: Set<ServerId>,
    /// Where each server's log ends.
    ends: Map<ServerId, Index>,
    /// The last event that was taken in.
    last_event: EventId,
}

impl Past {
    /// Takes in the events since the last call. Call this before the trace forgets them.
    pub fn look(&mut self, simulation: &Simulation) {
        simulation.trace().after(self.last_event).for_each(|event| self.observe(event));
        self.last_event = simulation.trace().last_id();
        self.broken.extend(simulation.checkers().violations().map(|violation| violation.property));
        let trial = simulation.checkers().trial();
        self.convicted
            .extend(trial.into_iter().flat_map(Accountability::lies).map(|(_, lie)| lie.liar));
    }

    fn observe(&mut self, event: &Event) {
        let EventKind::Server(server, fact) = &event.what else { return };
        match fact {
            Fact::Recovered { snapshot, blocks, .. } => {
                let base = snapshot.as_ref().map_or(0, |checkpoint| checkpoint.height().0);
                self.ends.insert(*server, Index(base + blocks.len() as u64));
            }
            Fact::Mined { block, .. } => {
                self.mined.insert((*server, block.height()));
            }
            Fact::Appended(block) => {
                self.ends.insert(*server, block.height());
            }
            Fact::Truncated(from) => {
                let end = self.ends.get(server).copied().unwrap_or(*from);
                self.dropped.extend((from.0..=end.0).map(|height| (*server, Index(height))));
                self.ends.insert(*server, from.previous().unwrap_or_default());
            }
            Fact::SnapshotInstalled { checkpoint, .. } => {
                let end = self.ends.entry(*server).or_default();
                *end = checkpoint.height().max(*end);
            }
            _ => {}
        }
    }
}
