//! The branches of a run: which one is viewed, which one is live, and what can be done to them.

use super::{History, Moment, Seek, seek::repeat};
use crate::base::Time;
use crate::disk::{Disk, DiskError};
use crate::sim::run::Turned;
use crate::sim::{ActError, Action, Mirror, Simulation};
use crate::trace::EventId;
use std::fmt;

pub const BRANCHES_MAX: usize = 6;

/// The name of the first branch.
pub const MAIN: &str = "Your bank";

/// The longest name of a branch, in letters.
pub const NAME_MAX: usize = 40;

/// Names a branch for as long as it exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(u32);

/// Where a branch begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork {
    pub parent: BranchId,
    /// The last turn that both share.
    pub turn: u64,
    pub at: Time,
    /// The last event that both share.
    pub event: EventId,
}

/// A run that shares its beginning with others.
#[derive(Clone, Debug)]
pub struct Branch {
    id: BranchId,
    name: String,
    fork: Option<Fork>,
    history: History,
    /// The moment of its past that is viewed; `None` while its end is.
    past: Option<Box<Simulation>>,
}

#[derive(Clone, Debug)]
pub struct Branches {
    /// Never empty, in the order of their creation.
    all: Vec<Branch>,
    live: BranchId,
    viewed: BranchId,
    compared: Option<BranchId>,
    /// How many were ever created.
    made: u32,
}

/// Why something cannot be done to a branch. Nothing has changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BranchError {
    /// The action itself is not possible.
    #[error(transparent)]
    Act(ActError),
    /// There is no room for another branch.
    #[error(
        "acting in the past begins a branch, and there are {BRANCHES_MAX} already; delete one \
         that is not needed, or go back to now"
    )]
    TooMany,
    /// There is no such branch any more.
    #[error("this branch is gone")]
    Unknown,
    /// A name must have at least one letter, and not too many.
    #[error("write a name of 1 to {NAME_MAX} letters")]
    Name,
    /// Another branch has this name.
    #[error("another branch is named '{0}'")]
    NameTaken(String),
    /// A branch cannot be compared with itself.
    #[error("a branch cannot be compared with itself; choose another")]
    Itself,
}

/// Why a branch cannot be removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemoveError {
    /// There is no such branch any more.
    Unknown,
    /// It is the live one.
    Live,
}

impl fmt::Display for RemoveError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Unknown => "this branch is gone",
            Self::Live => "the live branch is what the browser keeps; make another live first",
        })
    }
}

impl std::error::Error for RemoveError {}

impl Branch {
    /// Which it is.
    pub fn id(&self) -> BranchId {
        self.id
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// Where it begins; `None` for the first branch.
    pub fn fork(&self) -> Option<Fork> {
        self.fork
    }

    pub fn history(&self) -> &History {
        &self.history
    }

    /// The moment that is viewed.
    pub fn shown(&self) -> &Simulation {
        self.past.as_deref().unwrap_or(self.history.tip())
    }

    /// True while its past is viewed.
    pub fn looks_back(&self) -> bool {
        self.past.is_some()
    }

    /// Begins to seek a moment of it.
    pub fn seek(&self, to: Moment) -> Seek {
        self.history.seek(to, self.past.as_deref())
    }

    /// Shows a moment that a seek has reached.
    fn look_at(&mut self, moment: Simulation) {
        let (tip, world) = (self.history.tip().world(), moment.world());
        let is_end = world.turn() == tip.turn() && world.now() >= tip.now();
        self.past = (!is_end).then(|| Box::new(moment));
    }

    /// Makes the next turn if it is due at or before `limit`. In its past, that is the turn that
    /// was made then. `mirror` is given for the live branch.
    fn step_by(&mut self, limit: Time, mirror: Option<&mut Mirror<impl Disk>>) -> bool {
        if let Some(past) = &mut self.past {
            let tip = self.history.tip();
            match repeat(past, tip, limit) {
                Turned::Made => return true,
                Turned::Later => return false,
                Turned::End if limit < tip.world().now() => return false,
                // The next turn would be a new one.
                Turned::End => {
                    self.past = None;
                    return true;
                }
            }
        }
        match mirror {
            Some(mirror) => self.history.drive(|tip| mirror.step_by(tip, limit)),
            None => self.history.step_by(limit),
        }
    }

    fn set_clock(&mut self, time: Time) {
        match &mut self.past {
            Some(past) => past.set_clock(time),
            None => self.history.set_clock(time),
        }
    }
}

impl Branches {
    /// One branch, which is live and viewed.
    pub fn new(history: History) -> Self {
        let id = BranchId(1);
        let main = Branch { id, name: MAIN.to_owned(), fork: None, history, past: None };
        Self { all: vec![main], live: id, viewed: id, compared: None, made: 1 }
    }

    /// All branches, in the order of their creation.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Branch> {
        self.all.iter()
    }

    /// One of them.
    pub fn get(&self, id: BranchId) -> Option<&Branch> {
        self.all.iter().find(|branch| branch.id == id)
    }

    /// The live branch: the browser's storage holds its disks.
    pub fn live(&self) -> &Branch {
        self.get(self.live).expect("the live branch is never removed")
    }

    /// The branch that is viewed.
    pub fn viewed(&self) -> &Branch {
        self.get(self.viewed).expect("another is viewed when this one is removed")
    }

    /// The branch that is shown beside it.
    pub fn compared(&self) -> Option<&Branch> {
        self.get(self.compared?)
    }

    /// The world that is viewed.
    pub fn shown(&self) -> &Simulation {
        self.viewed().shown()
    }

    /// True while the end of the live branch is viewed: what is done there is saved.
    pub fn is_live_now(&self) -> bool {
        self.viewed == self.live && !self.viewed().looks_back()
    }

    /// Takes an action at the moment that is viewed. In the past, that begins a new branch, which
    /// is viewed from then on; its number is returned. Only the live branch is saved.
    pub fn act(
        &mut self,
        action: Action,
        mirror: &mut Mirror<impl Disk>,
    ) -> Result<Option<BranchId>, BranchError> {
        if self.is_live_now() {
            let live = self.viewed_mut();
            let done = live.history.drive(|tip| mirror.act(tip, action));
            return done.map(|()| None).map_err(BranchError::Act);
        }
        if !self.viewed().looks_back() {
            return self.viewed_mut().history.act(action).map(|()| None).map_err(BranchError::Act);
        }
        if self.all.len() >= BRANCHES_MAX {
            return Err(BranchError::TooMany);
        }
        let mut history = self.viewed().history.fork(self.shown().clone());
        history.act(action).map_err(BranchError::Act)?;
        Ok(Some(self.begin(history)))
    }

    /// Begins a branch at an earlier moment of the viewed one, without an action, and views it.
    pub fn branch_from(&mut self, moment: Simulation) -> Result<BranchId, BranchError> {
        if self.all.len() >= BRANCHES_MAX {
            return Err(BranchError::TooMany);
        }
        let history = self.viewed().history.fork(moment.clone());
        self.viewed_mut().past = Some(Box::new(moment));
        Ok(self.begin(history))
    }

    /// A new branch from the world that is viewed, in which somebody has just acted.
    fn begin(&mut self, history: History) -> BranchId {
        let shown = self.shown();
        let (turn, at) = (shown.world().turn(), shown.world().now());
        let event = shown.trace().last_id();
        // A moment that two branches share belongs to the older.
        let mut parent = self.viewed();
        while let Some(fork) = parent.fork.filter(|fork| turn <= fork.turn) {
            parent = self.get(fork.parent).expect("parents of branches exist");
        }
        let fork = Some(Fork { parent: parent.id, turn, at, event });
        self.made += 1;
        let id = BranchId(self.made);
        let name = self.free_name();
        self.viewed_mut().past = None;
        self.all.push(Branch { id, name, fork, history, past: None });
        self.viewed = id;
        id
    }

    fn free_name(&self) -> String {
        let names = (self.made..).map(|number| format!("Branch {number}"));
        let mut free = names.filter(|name| self.all.iter().all(|branch| branch.name != *name));
        free.next().expect("there are few branches")
    }

    /// Makes the next turn of the viewed branch if it is due at or before `limit`: in its past the
    /// turn that it made then, at its end a new one.
    pub fn step_by(&mut self, limit: Time, mirror: &mut Mirror<impl Disk>) -> bool {
        self.step_branch(self.viewed, limit, mirror)
    }

    /// Advances the clock of the viewed world to a time before which nothing is due.
    pub fn set_clock(&mut self, time: Time) {
        self.viewed_mut().set_clock(time);
    }

    /// Makes a turn of the branch that is shown beside the other; false once both stand at the same
    /// time.
    ///
    /// Both have one clock: beyond its end, that branch goes on too, and if it is live, it is
    /// saved.
    pub fn follow(&mut self, mirror: &mut Mirror<impl Disk>) -> bool {
        let (Some(id), now) = (self.compared, self.shown().world().now()) else { return false };
        if self.step_branch(id, now, mirror) {
            return true;
        }
        let branch = self.get_mut(id).expect("what is compared exists");
        if branch.shown().world().now() < now {
            branch.set_clock(now);
        }
        false
    }

    /// Shows a moment of a branch that a seek has reached. The branch must be shown.
    pub fn look_at(&mut self, id: BranchId, moment: Simulation) {
        if (id == self.viewed || Some(id) == self.compared)
            && let Some(branch) = self.get_mut(id)
        {
            branch.look_at(moment);
        }
    }

    /// Returns to the end of the viewed branch.
    pub fn back_to_now(&mut self) {
        self.viewed_mut().past = None;
    }

    /// Shows the end of another branch.
    pub fn view(&mut self, id: BranchId) -> Result<(), BranchError> {
        self.get(id).ok_or(BranchError::Unknown)?;
        if self.compared == Some(id) {
            self.compared = None;
        }
        self.viewed_mut().past = None;
        self.viewed = id;
        self.viewed_mut().past = None;
        Ok(())
    }

    /// Shows a branch beside the viewed one, or none. It stands at its end until a seek brings it
    /// to the time of the other.
    pub fn compare(&mut self, id: Option<BranchId>) -> Result<(), BranchError> {
        if id == Some(self.viewed) {
            return Err(BranchError::Itself);
        }
        if let Some(id) = id {
            self.get(id).ok_or(BranchError::Unknown)?;
        }
        if let Some(before) = self.compared.and_then(|before| self.get_mut(before)) {
            before.past = None;
        }
        self.compared = id;
        Ok(())
    }

    pub fn rename(&mut self, id: BranchId, name: &str) -> Result<(), BranchError> {
        let name = name.trim();
        let length = name.chars().count();
        if length == 0 || length > NAME_MAX || name.chars().any(char::is_control) {
            return Err(BranchError::Name);
        }
        if self.all.iter().any(|branch| branch.id != id && branch.name == name) {
            return Err(BranchError::NameTaken(name.to_owned()));
        }
        self.get_mut(id).ok_or(BranchError::Unknown)?.name = name.to_owned();
        Ok(())
    }

    /// Removes a branch, and gives it back. Those that left it are said to have left what it left.
    pub fn remove(&mut self, id: BranchId) -> Result<Branch, RemoveError> {
        let place = self.all.iter().position(|branch| branch.id == id);
        let place = place.ok_or(RemoveError::Unknown)?;
        if id == self.live {
            return Err(RemoveError::Live);
        }
        if self.viewed == id {
            self.view(self.live).expect("the live branch exists");
        }
        let removed = self.all.remove(place);
        let gone = removed.fork;
        for branch in &mut self.all {
            if let Some(fork) = branch.fork.filter(|fork| fork.parent == id) {
                // It shares with its new parent what came before the earlier of the two forks.
                branch.fork = gone.map(|gone| {
                    if gone.turn < fork.turn { gone } else { Fork { parent: gone.parent, ..fork } }
                });
            }
        }
        if self.compared == Some(id) {
            self.compared = None;
        }
        Ok(removed)
    }

    /// Takes back the branch that was removed last, and views it. That works even if a new branch
    /// has taken the last place since.
    pub fn restore(&mut self, branch: Branch) {
        self.viewed_mut().past = None;
        self.viewed = branch.id;
        self.all.push(branch);
    }

    /// Makes a branch live: from now on the storage holds the disks at its end. If the storage
    /// refuses them, the branch that was live stays live.
    pub fn make_live(
        &mut self,
        id: BranchId,
        mirror: &mut Mirror<impl Disk>,
    ) -> Result<(), MakeLiveError> {
        let branch = self.get_mut(id).ok_or(MakeLiveError::Unknown)?;
        mirror.take_refusal();
        if let Err(error) = branch.history.drive(|tip| mirror.copy_all(tip)) {
            // The disks of the old branch fitted before, so they fit again.
            let _ = self.drive_live(|tip| mirror.copy_all(tip));
            return Err(MakeLiveError::Storage(error));
        }
        self.live = id;
        Ok(())
    }

    /// Lends the live branch's simulation to the caller, such as a mirror that begins to follow it.
    pub fn drive_live<T>(&mut self, drive: impl FnOnce(&mut Simulation) -> T) -> T {
        let live = self.live;
        self.get_mut(live).expect("the live branch is never removed").history.drive(drive)
    }

    fn step_branch(&mut self, id: BranchId, limit: Time, mirror: &mut Mirror<impl Disk>) -> bool {
        let mirror = (id == self.live).then_some(mirror);
        self.get_mut(id).is_some_and(|branch| branch.step_by(limit, mirror))
    }

    fn get_mut(&mut self, id: BranchId) -> Option<&mut Branch> {
        self.all.iter_mut().find(|branch| branch.id == id)
    }

    fn viewed_mut(&mut self) -> &mut Branch {
        let viewed = self.viewed;
        self.get_mut(viewed).expect("another is viewed when this one is removed")
    }
}

/// Why a branch could not be made live.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MakeLiveError {
    /// There is no such branch any more.
    #[error("this branch is gone")]
    Unknown,
    /// The storage refused some of it.
    #[error("what is kept is as it was: {0}")]
    Storage(DiskError),
}
