//! What is on the screen: a run with its branches, and what it takes to go on with it.
//!
//! One scene is shown at a time. While that is a guest's, the visitor's own bank waits as a scene of
//! its own. What somebody left, began again or replaced is kept as a scene, too, so that one press
//! brings it back.

use super::Inner;
use super::script::Script;
use super::storage::Storage;
use super::travel::Seeking;
use crate::base::Time;
use crate::chain::forge::Forgery;
use crate::sim::history::{Branch, BranchError, BranchId, Branches, History, NAME_MAX};
use crate::sim::{Config, Mirror, Simulation};
use crate::ui::clock::interest::Pace;
use crate::ui::clock::lag::LagMeter;
use crate::ui::command::Travel;
use crate::ui::journal;
use crate::ui::story::banner::Banner;
use crate::ui::story::guest::Guest;

/// See the module.
pub(super) struct Scene {
    pub(super) branches: Branches,
    /// Writes what the live branch makes durable: to the browser's storage if this is the visitor's
    /// own bank, else to memory.
    pub(super) mirror: Mirror<Storage>,
    /// The settings for the next reset.
    pub(super) config: Config,
    /// What this is, unless it is the visitor's own bank.
    pub(super) guest: Option<Guest>,
    pub(super) script: Script,
    /// Blocks that somebody mines again to put them on a disk.
    pub(super) forgery: Option<Forgery>,
    /// On the way to a moment of the past.
    pub(super) seeking: Option<Seeking>,
    pub(super) playing: bool,
    pub(super) speed: usize,
    /// The turn from which time passes until something worth a look has happened.
    pub(super) beat_from: Option<u64>,
    /// Where time stops by itself: the end of a search's result.
    pub(super) pauses_at: Option<Time>,
    /// How much quicker than that time passes, if it follows interest.
    pub(super) slows: Option<Pace>,
    /// Virtual time that passed in parts of a microsecond.
    pub(super) remainder: f64,
    pub(super) lag: LagMeter,
    /// What the storage said when it was opened.
    pub(super) lasting: Vec<Banner>,
}

impl Scene {
    /// A scene that begins with this run, at this speed.
    pub(super) fn new(history: History, mirror: Mirror<Storage>, speed: usize) -> Self {
        Self {
            config: history.tip().world().config().clone(),
            branches: Branches::new(history),
            mirror,
            guest: None,
            script: Script::default(),
            forgery: None,
            seeking: None,
            playing: false,
            speed,
            beat_from: None,
            pauses_at: None,
            slows: None,
            remainder: 0.0,
            lag: LagMeter::default(),
            lasting: Vec::new(),
        }
    }

    /// Lives in memory from now on.
    pub(super) fn move_to_memory(&mut self) {
        self.mirror = Mirror::new(Storage::memory());
        // Memory takes everything.
        let _ = self.branches.drive_live(|tip| self.mirror.copy_all(tip));
    }

    /// Gives the mirror away. What is done to this scene from now on stays in memory.
    fn give_mirror(&mut self) -> Mirror<Storage> {
        std::mem::replace(&mut self.mirror, Mirror::new(Storage::memory()))
    }
}

/// Something that can be undone, with what it takes.
pub(super) enum Undo {
    /// Another run began in the place of this one.
    Replaced(Box<Scene>),
    /// A guest was left.
    Left(Box<Scene>),
    /// A guest became the visitor's own bank, in the place of this one.
    Adopted(Box<Scene>, Guest),
    /// Another branch became the one that the browser keeps.
    MadeLive(BranchId),
    /// A branch was dropped.
    Dropped(Box<Branch>),
    /// A repair was asked for in this branch, just after this moment.
    Repaired(BranchId, Box<Simulation>),
}

impl Undo {
    /// What was done, and what became of what was there before.
    pub(super) fn says(&self) -> &'static str {
        match self {
            Self::Replaced(_) => "The bank has started again. Your old run is kept.",
            Self::Left(_) => "You are back at your own bank.",
            Self::Adopted(..) => "This is your bank now. Your old one is kept.",
            Self::MadeLive(_) => "The browser keeps this branch from now on.",
            Self::Dropped(_) => "The branch is dropped.",
            Self::Repaired(..) => "You have asked for a repair.",
        }
    }
}

impl Inner {
    /// The visitor's own bank, whether it is shown or waits.
    pub(super) fn own_scene(&mut self) -> &mut Scene {
        self.own.as_deref_mut().unwrap_or(&mut self.scene)
    }

    /// Shows another scene, and gives back the one before. What was done there cannot be undone here.
    pub(super) fn enter(&mut self, scene: Scene) -> Scene {
        journal::begin(scene.branches.viewed().history().tip());
        self.stories.on_its_way = None;
        self.undo = None;
        self.cancel_search();
        self.screen.look_anew();
        let mut before = std::mem::replace(&mut self.scene, scene);
        (before.seeking, before.forgery) = (None, None);
        before
    }

    /// Begins another run in the place of this one: as the visitor's own bank, if this is.
    pub(super) fn begin_anew(&mut self, history: History) {
        let mirror = self.scene.give_mirror();
        let lasting = self.scene.lasting.iter();
        let lasting = lasting.filter(|banner| banner.is_of_the_browser()).cloned().collect();
        let guest = self.scene.guest.clone();
        let scene = Scene { guest, lasting, ..Scene::new(history, mirror, self.scene.speed) };
        let before = self.enter(scene);
        self.undo = Some(Undo::Replaced(Box::new(before)));
        self.move_in();
    }

    /// Shows a run in the place of the visitor's own bank, which waits as it is.
    pub(super) fn invite(&mut self, history: History, guest: Guest) {
        let mirror = Mirror::new(Storage::memory());
        // What concerns the own bank is told when it is back.
        let lasting = self.scene.lasting.iter();
        let lasting = lasting.filter(|banner| **banner == Banner::NewVersion).cloned().collect();
        let scene = Scene::new(history, mirror, self.scene.speed);
        let mut scene = Scene { lasting, ..scene };
        let name: String =
            guest.name.as_deref().unwrap_or("This run").chars().take(NAME_MAX).collect();
        let main = scene.branches.live().id();
        let _ = scene.branches.rename(main, &name);
        let before = self.enter(Scene { guest: Some(guest), ..scene });
        // A guest of a guest: what waits is still the own bank.
        self.own.get_or_insert_with(|| Box::new(before));
        self.settle_in();
    }

    /// Sends the guest away, and goes on with the visitor's own bank.
    pub(super) fn go_home(&mut self) {
        let Some(own) = self.own.take() else { return };
        // What the storage holds is what this world wrote there: nothing is to be written anew.
        let left = self.enter(*own);
        self.undo = Some(Undo::Left(Box::new(left)));
        self.play(self.scene.playing);
    }

    /// Makes the guest the visitor's own bank, in the place of the one that waits.
    pub(super) fn adopt(&mut self) {
        let (Some(mut own), Some(guest)) = (self.own.take(), self.scene.guest.take()) else {
            return;
        };
        self.scene.mirror = own.give_mirror();
        self.move_in();
        journal::note(self.tip());
        self.undo = Some(Undo::Adopted(own, guest));
    }

    /// Brings back what the last deed that can be undone took away.
    pub(super) fn take_back(&mut self) {
        match self.undo.take() {
            None => {}
            Some(Undo::Replaced(mut scene)) => {
                scene.mirror = self.scene.give_mirror();
                self.enter(*scene);
                self.move_in();
            }
            Some(Undo::Left(scene)) => {
                let own = self.enter(*scene);
                self.own = Some(Box::new(own));
            }
            Some(Undo::Adopted(mut own, guest)) => {
                own.mirror = self.scene.give_mirror();
                let guests = self.enter(*own);
                self.move_in();
                let own = self.enter(Scene { guest: Some(guest), ..guests });
                self.own = Some(Box::new(own));
            }
            Some(Undo::MadeLive(branch)) => {
                let made = self.scene.branches.make_live(branch, &mut self.scene.mirror);
                self.settle(made);
            }
            Some(Undo::Dropped(branch)) => self.scene.branches.restore(*branch),
            Some(Undo::Repaired(branch, before)) => {
                let undone = self.undo_repair(branch, *before);
                self.settle(undone);
            }
        }
        self.play(self.scene.playing);
    }

    /// Goes on from the moment before a repair. What happened since stays in its branch.
    fn undo_repair(&mut self, repaired: BranchId, before: Simulation) -> Result<(), BranchError> {
        self.scene.branches.view(repaired)?;
        let branch = self.scene.branches.branch_from(before)?;
        self.begin_branch(branch, "Without the repair");
        if self.scene.branches.live().id() == repaired {
            self.travel(Travel::GoOn(branch));
            self.undo = None;
        }
        Ok(())
    }
}
