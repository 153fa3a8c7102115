//! Which kinds of lines a log has, to say what could be checked.

use super::super::event::{Content, Event, Message, What};
use super::super::promise::{Need, Promise};

/// What a log has told so far.
#[derive(Clone, Copy, Debug, Default)]
pub struct Told {
    /// A bit for each [`Need`].
    needs: u16,
    /// A bit for each server that has stored something.
    storers: u32,
}

impl Told {
    /// Notes what an event tells.
    pub fn observe(&mut self, event: &Event) {
        let need = match event.what {
            What::Lead { .. } => Need::Lead,
            What::Follow { term } if term > 0 => Need::Term,
            What::Start { .. } => Need::Start,
            What::Commit { value: None, .. } => Need::Commit,
            What::Commit { value: Some(_), .. } => {
                self.add(Need::Commit);
                Need::Committed
            }
            What::Apply { value: Some(_), .. } => Need::Committed,
            What::Store { .. } => {
                self.storers |= 1 << event.server.0;
                return;
            }
            What::Sent(Message { content, .. }) | What::Received(Message { content, .. }) => {
                match content {
                    Content::Grant { .. } => Need::Grant,
                    Content::Vote { last: Some(_), .. } => Need::LastOfCandidate,
                    _ => return,
                }
            }
            _ => return,
        };
        self.add(need);
    }

    fn add(&mut self, need: Need) {
        self.needs |= 1 << need as u16;
    }

    /// What is missing to check a promise; there are this many servers.
    pub fn missing(self, promise: Promise, servers: usize) -> Vec<Need> {
        let stores = self.storers.count_ones() as usize >= servers.min(2);
        let has = |need: Need| self.needs & 1 << need as u16 != 0;
        let is_missing = |need: &Need| match need {
            Need::Store => !stores,
            Need::Committed => !(has(Need::Committed) || stores && has(Need::Commit)),
            need => !has(*need),
        };
        promise.needs().iter().copied().filter(is_missing).collect()
    }
}
