//! What the judges make of edited disks, where servers can notice that they lost blocks.
//!
//! Such a server is not blamed for the edit. It counts as down until it votes or campaigns, and is
//! held to every promise from then on.

use super::Judges;
use crate::action::Action;
use crate::base::{ServerId, Set};
use crate::disk::layout::ServerKey;
use crate::disk::order::Step;
use crate::server::Fact;
use crate::trace::{Kept, What};

impl Judges {
    /// Call this before the first event. `damaged` are the servers that begin with a loss.
    pub(crate) fn allow_damage(&mut self, damaged: impl Iterator<Item = ServerId>) {
        self.allows_damage = true;
        damaged.for_each(|server| self.disks.damaged(server));
        if let Some(trial) = &mut self.trial {
            trial.edits = Some(Edits::default());
        }
    }

    pub(super) fn observe_edit(&mut self, action: &Action) {
        let (Action::Edit { server, .. }, true) = (action, self.allows_damage) else { return };
        // A request changes no block, and may come while its server still writes.
        if action.repaired().is_some() {
            return;
        }
        self.disks.damaged(*server);
        if is_reset(action) {
            self.disks.forget(*server);
            self.replica(*server).vote_told = None;
        }
    }
}

/// True if a server that was removed from the members is told to begin anew.
fn is_reset(action: &Action) -> bool {
    action.order().is_some_and(|(_, order)| matches!(order.step, Step::Reset(..)))
}

/// Finds the servers that an edit has made forget something without noticing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Edits {
    /// Those that have written their state in this run, so that it names their log's end.
    recording: Set<ServerId>,
    /// Those whose state was edited, or whose log's end may not be recorded.
    suspects: Set<ServerId>,
}

impl Edits {
    /// A server that starts from such a disk with this event.
    pub fn observe(&mut self, what: &What) -> Option<ServerId> {
        match what {
            What::Persisted(server, writes) => {
                let has_state = writes.iter().any(|write| matches!(write, Kept::State { .. }));
                self.recording.extend(has_state.then_some(*server));
            }
            What::Acted(action) => {
                let Action::Edit { server, key, .. } = &**action else { return None };
                let is_unnoticed = key.parse() == Ok(ServerKey::State)
                    || (!self.recording.contains(server) && action.order().is_none());
                if is_reset(action) {
                    self.suspects.remove(server);
                } else if is_unnoticed {
                    self.suspects.insert(*server);
                }
            }
            What::Server(server, Fact::Recovered { .. }) => {
                return self.suspects.remove(server).then_some(*server);
            }
            _ => {}
        }
        None
    }
}
