//! The moments at which a round of *Try to make the bank lose money* pauses, so that its move needs
//! no reflexes.
//!
//! Such a moment is a *cue*. Each round switches off one rule, and its *move* exploits that:
//! dropping a reply, tampering with a block in flight, or letting a server that has missed a
//! payment return while the leader crashes.

use crate::model::command::Command;
use crate::model::sidebar::{ButtonStyle, FooterButton};
use crate::model::standing::{Needs, leader_id};
use raftbank_bank::bank::Verdict;
use raftbank_bank::base::{Endpoint, Rule, ServerId};
use raftbank_bank::client;
use raftbank_bank::server::{Fact, Packet};
use raftbank_raft::Message;
use raftbank_sim::sim::{Action, World};
use raftbank_sim::trace::{Event, EventKind};

/// Whether an event opens the window for the move that a missing rule allows.
pub(crate) fn is_cue(event: &Event, world: &World) -> bool {
    let is_off = |rule| !world.config().rules.is_on(rule);
    match &event.kind {
        EventKind::Server(_, Fact::Replied(reply)) => {
            is_off(Rule::ExactlyOnce) && matches!(reply.verdict, Verdict::Committed { .. })
        }
        EventKind::Sent(envelope) => {
            is_off(Rule::Verification) && carries_payment(&envelope.packet)
        }
        EventKind::Client(
            _,
            client::Event::Answered { verdict: Verdict::Committed { .. }, .. },
        ) => is_off(Rule::ElectionRestriction) && first_down(world).is_some(),
        _ => false,
    }
}

/// Returns the button for that move, if it is possible now.
pub(crate) fn offer(world: &World) -> Option<FooterButton> {
    let is_off = |rule| !world.config().rules.is_on(rule);
    let (name, actions): (String, Vec<Action>) = if is_off(Rule::ExactlyOnce) {
        let replies =
            world.in_flight().filter(|(_, flight)| matches!(&*flight.packet, Packet::Reply(..)));
        let drops = replies.map(|(message, _)| Action::Drop { message });
        ("Drop the reply".to_owned(), drops.collect())
    } else if is_off(Rule::Verification) {
        let blocks = world.in_flight().filter(|(_, flight)| carries_payment(&flight.packet));
        let tamper = blocks.filter_map(|(_, flight)| match (flight.from, flight.to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => Some(Action::Tamper { from, to }),
            _ => None,
        });
        ("Tamper with the blocks in flight".to_owned(), tamper.collect())
    } else if is_off(Rule::ElectionRestriction) {
        let (leader, follower) = (leader_id(world, Needs::Role)?, first_down(world)?);
        let actions = vec![Action::Crash { server: leader }, Action::Restart { server: follower }];
        (format!("Crash {leader} and restart {follower}"), actions)
    } else {
        return None;
    };

    // The round has paused for this move, so the button also lets time go on.
    let commands = actions.iter().cloned().map(Command::Act).chain([Command::Play(true)]);
    (!actions.is_empty())
        .then(|| FooterButton::new(name, ButtonStyle::Main, Command::All(commands.collect())))
}

fn carries_payment(packet: &Packet) -> bool {
    let Packet::Raft(Message::AppendEntries(append), _) = packet else { return false };
    append.entries.iter().any(|block| !block.body().transactions.is_empty())
}

fn first_down(world: &World) -> Option<ServerId> {
    world.nodes().find(|(_, node)| node.server().is_none()).map(|(id, _)| id)
}
