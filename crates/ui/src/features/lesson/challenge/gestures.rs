//! The changes to the network that a challenge allows. The sidebar lists them, and the diagram
//! offers the same ones.

use crate::features::lesson::challenge_progress::ChallengeProgress;
use crate::features::lesson::player::LessonPlayer;
use raftbank_bank::base::Endpoint;
use raftbank_bank::channel::Groups;
use raftbank_sim::sim::{Action, World};

/// The gestures that change the network, and whether a challenge allows each at present.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Gestures {
    /// Pressing a link to cut it.
    pub cuts: bool,
    /// Pressing a link to restore it.
    pub restores: bool,
    /// Dragging a server into another group.
    pub drags: bool,
}

impl Gestures {
    /// Returns the gestures of a lesson's challenge, once that is reached. The rounds of *Try to
    /// make the bank lose money* are played like an ordinary bank.
    pub(crate) fn of(player: &LessonPlayer, world: &World) -> Option<Self> {
        let progress = player.progress().filter(|_| !player.has_rounds())?;
        Some(Self::allowed(progress, world))
    }

    /// A gesture is allowed if the challenge allows at least one action of its kind.
    pub(super) fn allowed(progress: &ChallengeProgress, world: &World) -> Self {
        let servers = || world.nodes().map(|(id, _)| Endpoint::Server(id));
        let others = |one: Endpoint| servers().filter(move |other| *other != one);
        let can_link = |action: fn(Endpoint, Endpoint) -> Action| {
            servers().any(|one| others(one).any(|other| progress.allows(&action(one, other))))
        };
        let can_drag = |one: Endpoint| {
            let groups = Groups::new(vec![vec![one], others(one).collect()]);
            groups.is_ok_and(|groups| progress.allows(&Action::Partition { groups }))
        };
        Self {
            cuts: can_link(|from, to| Action::Cut { from, to }),
            restores: can_link(|from, to| Action::Mend { from, to }),
            drags: servers().any(can_drag),
        }
    }
}
