//! The branches of a run: alternative continuations that are created by acting in its past.
//!
//! One branch is *viewed* (shown on the page), one is *live* (its disks are saved in the browser's
//! storage), and one may be *compared* (shown beside the viewed one).
//!
//! A branch's *tip* is the simulation at its end, and a *seek* replays it up to an earlier moment.
//! The *mirror* copies the live branch's disks to the storage.

use super::{History, Moment, Seek, seek::repeat};
use crate::sim::run::TurnResult;
use crate::sim::{ActError, Action, Mirror, Simulation};
use crate::trace::EventId;
use raftbank_bank::base::Time;
use raftbank_bank::disk::{Disk, DiskError};
use std::fmt;

/// The maximum number of branches.
pub const BRANCHES_MAX: usize = 6;

/// The name of the first branch.
pub const MAIN: &str = "Your bank";

/// The maximum length of a branch name, in characters.
pub const NAME_MAX: usize = 40;

/// The id of a branch, stable for as long as it exists.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct BranchId(u32);

/// The point at which a branch leaves its parent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fork {
    pub parent: BranchId,
    /// The last turn that both share.
    pub turn: u64,
    pub at: Time,
    /// The last event that both share.
    pub event: EventId,
}

/// A run that shares a prefix with the other branches.
#[derive(Clone, Debug)]
pub struct Branch {
    id: BranchId,
    name: String,
    fork: Option<Fork>,
    history: History,
    /// The past moment being viewed, or `None` while the end is viewed.
    past: Option<Box<Simulation>>,
}

/// All branches of a run, and which of them are live, viewed and compared.
#[derive(Clone, Debug)]
pub struct Branches {
    /// Never empty, in the order of their creation.
    all: Vec<Branch>,
    live: BranchId,
    viewed: BranchId,
    compared: Option<BranchId>,
    /// The number of branches ever created.
    made: u32,
}

/// The error of an operation on a branch. Nothing has changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BranchError {
    /// The action itself is not possible.
    #[error(transparent)]
    Act(ActError),
    /// There is no room for another branch.
    #[error(
        "acting in the past creates a branch, and there are {BRANCHES_MAX} already; delete one \
         that is not needed, or go back to now"
    )]
    TooMany,
    /// The branch no longer exists.
    #[error("this branch no longer exists")]
    Unknown,
    /// The name is empty, too long, or has a control character.
    #[error("write a name of 1 to {NAME_MAX} characters")]
    Name,
    /// Another branch has this name.
    #[error("another branch is named '{0}'")]
    NameTaken(String),
    /// A branch cannot be compared with itself.
    #[error("a branch cannot be compared with itself; choose another")]
    Itself,
}

/// The reason why a branch cannot be removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RemoveError {
    /// The branch no longer exists.
    Unknown,
    /// The branch is the live one.
    Live,
}

impl fmt::Display for RemoveError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Unknown => "this branch no longer exists",
            Self::Live => "the browser saves the live branch; make another one live first",
        })
    }
}

impl std::error::Error for RemoveError {}

impl Branch {
    pub fn id(&self) -> BranchId {
        self.id
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the fork point, or `None` for the first branch.
    pub fn fork(&self) -> Option<Fork> {
        self.fork
    }

    pub fn history(&self) -> &History {
        &self.history
    }

    /// Returns the simulation at the moment being viewed.
    pub fn shown(&self) -> &Simulation {
        self.past.as_deref().unwrap_or(self.history.tip())
    }

    /// Whether a past moment is being viewed.
    pub fn looks_back(&self) -> bool {
        self.past.is_some()
    }

    /// Starts a seek to a moment of this branch.
    pub fn seek(&self, to: Moment) -> Seek {
        self.history.seek(to, self.past.as_deref())
    }

    /// Shows a moment that a seek has reached.
    fn look_at(&mut self, moment: Simulation) {
        let (tip, world) = (self.history.tip().world(), moment.world());
        let is_end = world.turn() == tip.turn() && world.now() >= tip.now();
        self.past = (!is_end).then(|| Box::new(moment));
    }

    /// Makes the next turn if it is due at or before `limit`. In the past, it replays the recorded
    /// turn. `mirror` is given for the live branch.
    fn step_by(&mut self, limit: Time, mirror: Option<&mut Mirror<impl Disk>>) -> bool {
        if let Some(past) = &mut self.past {
            let tip = self.history.tip();
            match repeat(past, tip, limit) {
                TurnResult::Made => return true,
                TurnResult::Later => return false,
                TurnResult::End if limit < tip.world().now() => return false,
                // The next turn would be a new one.
                TurnResult::End => {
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
    /// Creates a single branch, which is live and viewed.
    pub fn new(history: History) -> Self {
        let id = BranchId(1);
        let main = Branch { id, name: MAIN.to_owned(), fork: None, history, past: None };
        Self { all: vec![main], live: id, viewed: id, compared: None, made: 1 }
    }

    /// Returns all branches, in the order of their creation.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Branch> {
        self.all.iter()
    }

    pub fn get(&self, id: BranchId) -> Option<&Branch> {
        self.all.iter().find(|branch| branch.id == id)
    }

    /// Returns the live branch, whose disks the browser's storage holds.
    pub fn live(&self) -> &Branch {
        self.get(self.live).expect("the live branch is never removed")
    }

    /// Returns the branch that is on screen.
    pub fn viewed(&self) -> &Branch {
        self.get(self.viewed).expect("another is viewed when this one is removed")
    }

    /// Returns the branch shown beside the viewed one, if any.
    pub fn compared(&self) -> Option<&Branch> {
        self.get(self.compared?)
    }

    /// Returns the viewed branch's simulation at the moment on screen, which may be in its past.
    pub fn shown(&self) -> &Simulation {
        self.viewed().shown()
    }

    /// Whether the live branch is being viewed, at any of its moments.
    pub fn is_viewing_live(&self) -> bool {
        self.viewed == self.live
    }

    /// Whether the end of the live branch is being viewed, so that actions are saved.
    pub fn is_live_now(&self) -> bool {
        self.is_viewing_live() && !self.viewed().looks_back()
    }

    /// Executes an action at the moment being viewed. In the past, that creates and views a new
    /// branch, whose id is returned. Only the live branch is saved.
    pub fn act(
        &mut self,
        action: Action,
        mirror: &mut Mirror<impl Disk>,
    ) -> Result<Option<BranchId>, BranchError> {
        // At the end of a branch, the action extends it. The live one also writes to the storage.
        if self.is_live_now() {
            let live = self.viewed_mut();
            let done = live.history.drive(|tip| mirror.act(tip, action));
            return done.map(|()| None).map_err(BranchError::Act);
        }
        if !self.viewed().looks_back() {
            return self.viewed_mut().history.act(action).map(|()| None).map_err(BranchError::Act);
        }

        // The past never changes, so the action goes to a copy of it.
        if self.all.len() >= BRANCHES_MAX {
            return Err(BranchError::TooMany);
        }
        let mut history = self.viewed().history.fork(self.shown().clone());
        history.act(action).map_err(BranchError::Act)?;
        Ok(Some(self.begin(history)))
    }

    /// Creates and views a branch at an earlier moment of the viewed one, without an action.
    pub fn branch_from(&mut self, moment: Simulation) -> Result<BranchId, BranchError> {
        if self.all.len() >= BRANCHES_MAX {
            return Err(BranchError::TooMany);
        }
        let history = self.viewed().history.fork(moment.clone());
        self.viewed_mut().past = Some(Box::new(moment));
        Ok(self.begin(history))
    }

    /// Adds and views a new branch that forks at the moment being viewed.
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
        free.next().expect("some number is unused")
    }

    /// Makes the next turn of the viewed branch if it is due at or before `limit`: a recorded turn
    /// in its past, a new one at its end.
    pub fn step_by(&mut self, limit: Time, mirror: &mut Mirror<impl Disk>) -> bool {
        self.step_branch(self.viewed, limit, mirror)
    }

    /// Advances the clock of the viewed world to a time before which nothing is due.
    pub fn set_clock(&mut self, time: Time) {
        self.viewed_mut().set_clock(time);
    }

    /// Advances the compared branch by one turn towards the viewed branch's time. Returns false
    /// once it has caught up.
    ///
    /// The compared branch also runs past its own end, and is saved if it is live.
    pub fn follow(&mut self, mirror: &mut Mirror<impl Disk>) -> bool {
        let Some(id) = self.compared else { return false };
        let now = self.shown().world().now();
        if self.step_branch(id, now, mirror) {
            return true;
        }
        let branch = self.get_mut(id).expect("the compared branch exists");
        if branch.shown().world().now() < now {
            branch.set_clock(now);
        }
        false
    }

    /// Shows the moment that a seek has reached. Does nothing unless the branch is viewed or
    /// compared.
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

    /// Shows a branch beside the viewed one, or none. It stays at its end until a seek brings it to
    /// the viewed branch's time.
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

    /// Removes and returns a branch. Its children become children of its parent.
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
                // The child shares with its new parent everything before the earlier of the two
                // forks.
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

    /// Restores and views the branch that was removed last. This may exceed [`BRANCHES_MAX`] if a
    /// branch was created since.
    pub fn restore(&mut self, branch: Branch) {
        self.viewed_mut().past = None;
        self.viewed = branch.id;
        self.all.push(branch);
    }

    /// Makes a branch live: from now on the storage holds the disks at its end. If the storage
    /// rejects them, the previous live branch stays live.
    pub fn make_live(
        &mut self,
        id: BranchId,
        mirror: &mut Mirror<impl Disk>,
    ) -> Result<(), MakeLiveError> {
        let branch = self.get_mut(id).ok_or(MakeLiveError::Unknown)?;
        // Discard any earlier error of the storage, which `copy_all` would report as its own.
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

/// The reason why a branch could not be made live.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MakeLiveError {
    /// The branch no longer exists.
    #[error("this branch no longer exists")]
    Unknown,
    /// The storage rejected a write.
    #[error("the saved bank is unchanged: {0}")]
    Storage(DiskError),
}
