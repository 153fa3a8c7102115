//! The items of `ui::story` in release 0.1.1: the sidebar's narration and the lesson player. They
//! keep their old names here, so that code written for that release still compiles.

mod claim;
#[cfg(target_arch = "wasm32")]
pub mod component;
pub mod guest;
mod teller;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod voice;

use crate::features::lesson::player::LessonPlayer;
use crate::features::narrator::Narration;
use raftbank_sim::sim::Simulation;

pub use crate::features::sidebar::{
    AnswerOption as Bet, AnswerState as BetState, ButtonStyle as WayLook, Check, Footer as Foot,
    FooterButton as Way, Signed, Suggestion as Deed, Tone,
};
pub use claim::Claim;
pub use teller::{Scene, Teller, Tempo};
pub use voice::Voice;

/// Returns the headline's claim about the cluster's leadership, which is the same at every speed.
pub fn claims(simulation: &Simulation, _speed: Tempo) -> Vec<Claim> {
    vec![Claim::of(simulation.world())]
}

pub mod announce {
    pub use crate::features::sidebar::announce::since;
}

pub mod banner {
    use super::{Narration, Voice};
    use crate::features::sidebar::banner;
    pub use crate::features::sidebar::banner::{Banner, footer as news};

    pub fn urgent(banners: &[Banner]) -> Option<Voice> {
        banner::urgent(banners).map(Narration::Notice).map(Voice::of)
    }

    pub fn refused(banners: &[Banner]) -> Option<Voice> {
        banner::refused(banners).map(Narration::Notice).map(Voice::of)
    }
}

pub mod deeds {
    use super::Claim;
    use crate::features::sidebar::{Actions, Suggestion};
    use crate::model::queries::actions::can_afford;
    use raftbank_sim::sim::World;
    use raftbank_sim::trace::Trace;

    pub const DEEDS_MAX: usize = 3;

    /// Returns those of the sidebar's three actions that are possible now.
    pub fn of(world: &World, _claim: &Claim, _looks_back: bool) -> Vec<Suggestion> {
        let actions = Actions::in_world(world, &Trace::new(1), &|client| can_afford(world, client));
        actions.slots.into_iter().filter(|slot| slot.command.is_some()).collect()
    }
}

pub mod promise {
    use super::{Narration, Simulation, Voice};
    use crate::features::sidebar::violation::alarm;
    pub use crate::features::sidebar::violation::{describe as says, first};

    pub fn voice(simulation: &Simulation, found: &raftbank_sim::check::Violation) -> Voice {
        Voice::of(Narration::Alarm(alarm(simulation, found, &Default::default())))
    }
}

pub mod reader {
    pub use crate::features::lesson::player::{
        LessonPlayer as Reader, Phase, PlaybackRequest as Course,
    };
}

pub mod receipt {
    use super::{Narration, Voice};
    use crate::features::sidebar::receipt::report;

    pub fn voice(world: &raftbank_sim::sim::World, text: &str) -> Voice {
        Voice::of(Narration::Receipt(report(world, text)))
    }
}

pub mod trial {
    pub use crate::features::lesson::challenge_progress::ChallengeProgress as Trial;
}

pub mod words {
    pub use crate::text::prose::{
        NBSP, block, count_in_words as count, more_copies, number, out_of as share,
        short_time as moment,
    };
    pub use raftbank_text::plural as by;
}

// Methods that have been renamed since.

impl LessonPlayer {
    #[deprecated(note = "renamed to `progress`")]
    pub fn trial(&self) -> Option<&trial::Trial> {
        self.progress()
    }

    #[deprecated(note = "renamed to `step_index`")]
    pub fn place(&self) -> usize {
        self.step_index()
    }

    #[deprecated(note = "renamed to `proceed`")]
    pub fn go_on(&mut self) -> reader::Course {
        self.proceed()
    }

    #[deprecated(note = "renamed to `on_stop_reached`")]
    pub fn arrive(&mut self) -> reader::Course {
        self.on_stop_reached()
    }

    #[deprecated(note = "renamed to `observe`")]
    pub fn look(&mut self, simulation: &Simulation) -> bool {
        self.observe(simulation)
    }
}
