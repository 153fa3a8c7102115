//! Lists the steps that a world, a state of the model cluster, can take next. These are the
//! branches that the breadth-first searches follow, and the replacements that shrinking tries.

use crate::Set;
use crate::model::{Delivery, Servers, Step, UNLIMITED_ROOM, World};
use crate::script::Script;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Choices {
    /// Every step that can make a difference.
    All,
    /// Leaves out steps that seldom matter, and payments that would make a log longer than two.
    Likely,
}

const SHORT_LOG: usize = 2;

impl Choices {
    /// Returns the steps other than healing, those that are simplest to tell first.
    pub(super) fn of(self, world: &World, script: &Script) -> Vec<Step> {
        use Delivery::{Full, Once, RepliesDelayed, RequestsDelayed};
        let values = script.values();
        let everyone = Servers::all(world.size());
        let is_all = self == Self::All;
        let acting =
            || everyone.iter().filter(|server| is_all || world.server(*server).is_leader());
        let mut steps = Vec::new();

        // An election is likely to matter if it is complete, and reaches at least half the servers.
        let deliveries: &[_] = if is_all { &[Full, Once, RepliesDelayed] } else { &[Full] };
        for &delivery in deliveries {
            for candidate in everyone.iter() {
                let subsets = everyone.without(candidate).subsets();
                let subsets =
                    subsets.filter(|voters| is_all || 2 * (voters.len() + 1) >= world.size());
                steps.extend(subsets.map(|voters| Step::Elect { candidate, voters, delivery }));
            }
        }
        let has_room = |server: &u8| is_all || world.server(*server).log(&values).len() < SHORT_LOG;
        steps.extend(acting().filter(has_room).map(|server| Step::Pay { server }));

        // A leader replicates to any followers, with any room, which is the most entries that a
        // message may carry. A full exchange has unlimited room.
        let unlikely = is_all.then_some(RequestsDelayed);
        for delivery in [Full, Once, RepliesDelayed].into_iter().chain(unlikely) {
            for leader in acting() {
                // Room for the whole log is the same as unlimited room.
                let length = world.server(leader).log(&values).len() as u8;
                let limited = if delivery == Full { 0..0 } else { 0..length };
                for room in [UNLIMITED_ROOM].into_iter().chain(limited) {
                    for followers in everyone.without(leader).subsets().skip(1) {
                        steps.push(Step::Replicate { leader, followers, delivery, room });
                    }
                }
            }
        }

        // Restarts of leaders are listed last, because a failing run in which the leaders stay up
        // can more often be continued until money is lost.
        let (leaders, others): (Vec<_>, Vec<_>) =
            everyone.iter().partition(|server| world.server(*server).is_leader());
        steps.extend(others.into_iter().chain(leaders).map(|server| Step::Restart { server }));

        // Heartbeats repeat, and one message with a given content is enough.
        let mut contents = Set::default();
        for sent in &world.sent {
            let message = sent.label;
            if contents.insert((message.from, message.to, message.rpc, sent.arguments, sent.reply))
            {
                steps.push(Step::Late { message, is_answered: true });
                if is_all && !message.is_reply {
                    steps.push(Step::Late { message, is_answered: false });
                }
            }
        }
        steps
    }
}

/// Returns the steps that bear on counting votes: whole elections, restarts, and votes that arrive
/// again. Servers that no step has touched are alike, so only the first of them take part.
pub(super) fn election_steps(world: &World) -> Vec<Step> {
    let everyone = Servers::all(world.size());
    let arrived = world.sent.iter().filter(|sent| sent.has_arrived).map(|sent| sent.label.to);
    let touched: Servers = arrived.chain(world.sent.iter().map(|sent| sent.label.from)).collect();
    let untouched = Servers(everyone.0 & !touched.0);
    let mut steps = Vec::new();

    for candidate in touched.iter().chain(untouched.iter().take(1)) {
        let spare = untouched.without(candidate);
        let takes_first =
            |voters: &Servers| spare.iter().map(|server| !voters.contains(server)).is_sorted();
        let subsets = everyone.without(candidate).subsets().filter(takes_first);
        steps.extend(subsets.map(|voters| Step::Elect {
            candidate,
            voters,
            delivery: Delivery::Full,
        }));
    }
    steps.extend(touched.iter().map(|server| Step::Restart { server }));
    let replies = world.sent.iter().map(|sent| sent.label).filter(|label| label.is_reply);
    steps.extend(replies.map(|message| Step::Late { message, is_answered: true }));
    steps
}

/// Returns the ways to heal, that is, to end a run with a working network and a check of progress:
/// any minority may stay down, and a message may hold just one entry.
pub(super) fn healings(size: u8) -> impl Iterator<Item = Step> {
    let minorities = move || Servers::all(size).subsets().filter(move |down| 2 * down.len() < size);
    [UNLIMITED_ROOM, 1]
        .into_iter()
        .flat_map(move |room| minorities().map(move |down| Step::Heal { down, room }))
}
