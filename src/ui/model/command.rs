//! What components ask for. They decide nothing: one owner, the runtime, carries all of it out.

mod lesson;

pub use lesson::LessonCommand;

use super::selection::{Pane, Panel, Selection};
use super::shortcuts::Shortcut;
use crate::bank::RequestId;
use crate::base::{ClientId, Rules, ServerId, Time};
use crate::sim::history::BranchId;
use crate::sim::{Action, Config};
use crate::trace::EventId;
use crate::ui::model::share_options::ShareEdit;
use crate::ui::model::tamper::TamperCommand;
use crate::ui::model::workspace::{self, Query};
use crate::ui::platform::address::Display;
use crate::ui::widgets::geometry::Point;
use crate::why::Question;
use raftbank_lab::Logs;
use std::rc::Rc;

/// The label of [`Command::RestorePrevious`].
pub const RESTORE: &str = "Restore the previous bank";

#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Something in the world, the same as scripts can do.
    Act(Action),
    /// What a key does, with the server that the key names.
    Press(Shortcut, Option<ServerId>),
    Play(bool),
    /// Lets the next thing happen, and pauses.
    Step,
    /// Lets time pass until something worth a look has happened. Asked for again, it is there at
    /// once.
    Beat,
    Travel(Travel),
    /// Sets the speed, by its place among the speeds on offer.
    Speed(usize),
    /// Lets time pass quicker while nothing but heartbeats is under way, or not.
    SlowDown(bool),
    Reset {
        seed: u64,
    },
    /// Runs this run again with these rules.
    Rules(Rules),
    Search(SearchCommand),
    /// Brings back what the last deed that can be undone took away.
    Undo,
    /// The promise that this event broke has been read of, or the lie that it proved.
    HearPromise(EventId),
    /// Checks the signatures that prove a lie, at this step; `None` ends that.
    CheckLie(Option<usize>),
    /// Changes the settings: the network's at once, the cluster's with the next reset.
    Configure(Box<Config>),
    /// Mends all links of a server to the others.
    Rejoin(ServerId),
    /// Selects something everywhere on the page, or nothing.
    Select(Option<Selection>),
    /// Shows something in the column instead of the story, or the story again.
    Show(Option<Panel>),
    /// Opens the form of a client who pays, or closes it.
    Pay(Option<ClientId>),
    /// Shows what the log has of this, in the workspace.
    SearchLog(Query),
    ChooseFile,
    /// Shows somebody's own Raft in the bank's place, until something else is asked for.
    OwnRaft,
    /// Shows the Log lab there: with the exercise of this fragment, or as it was left.
    Lab(Option<Rc<str>>),
    /// Starts a cluster from these logs, in which this server's timer runs out first.
    PlayLogs(Box<Logs>, Option<ServerId>),
    Work(bool),
    Pane(Pane),
    /// Shows blocks up to this height in the inspector; `None` follows the tip.
    Blocks(Option<u64>),
    Tamper(TamperCommand),
    Dock(workspace::Ask),
    /// Does something in the picture: presses a place, or takes a server somewhere else.
    Stage(StageCommand),
    /// Goes to the moment of an event, and shows it in the log.
    Jump(u64),
    /// Asks why something is so, or asks no longer.
    Why(Option<Question>),
    Download(Download),
    EditShare(ShareEdit),
    /// Copies what Share offers: the link, the code of a frame, the picture.
    CopyShared,
    SendLink,
    /// Stops waiting for a run that is on its way.
    Abandon,
    Display(Display),
    /// Opens a run from its text, or checks a receipt.
    Import(String),
    /// Speaks of the receipt no longer.
    CloseReceipt,
    Learn,
    /// Begins a lesson of the course, by its name, or goes on with it where it was left.
    Lesson(&'static str),
    Scenario(Rc<str>),
    /// Reads on in the lesson, or back, or answers it.
    Story(LessonCommand),
    /// Shows the run so far as the text of a lesson.
    ShowText,
    /// Deletes a saved bank that cannot be read, and starts a new one.
    StartAnew,
    /// Tries to save a bank that lives in memory.
    KeepAgain,
    /// Deletes the saved bank, and saves the one in memory in its place.
    SaveOverCurrent,
    /// Exchanges the saved bank and the previous one.
    RestorePrevious,
    /// Deletes the previous bank, to make room.
    DeletePrevious,
    /// Shows why the bank is not saved.
    ExplainUnsaved,
    /// Loads the page again, with the bank as it is saved.
    Reload,
    /// Says that the server has a newer version of the page.
    OfferNewVersion,
    /// The tab is closed or loaded again.
    Leave,
    LoadNewVersion,
    /// Closes a banner, by its place.
    Dismiss(usize),
    /// Goes back from a guest to the visitor's own bank.
    Return,
    /// Makes the guest the visitor's own bank; the one before it becomes the previous bank.
    Adopt,
    AddressChanged,
    /// The page is about to be printed, or has been.
    Print(bool),
    /// The window has more or less room than before.
    Resized,
}

/// *Find a failure*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchCommand {
    Start,
    /// Cancels the search, or drops its result.
    Close,
    Open(SearchTab),
    /// Plays the result that is shown from its beginning.
    Watch,
}

/// The runs that can be shown once a failure was found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchTab {
    Own,
    Failure,
    /// The same actions with all rules on.
    Retry,
}

/// Looking at the past, and at the branches that came of acting there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Travel {
    To(Time),
    /// Looks at the moment before the last event.
    StepBack,
    /// Looks at the mark before this moment.
    PreviousMark,
    /// Looks at the mark after this moment, or at the end where there is none.
    NextMark,
    /// Looks at the end of the branch.
    Now,
    View(BranchId),
    /// Shows another branch beside this one, or none.
    Compare(Option<BranchId>),
    /// Goes on with this branch alone, which the browser keeps from now on.
    GoOn(BranchId),
    Delete(BranchId),
}

/// What somebody asks of the picture itself.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum StageCommand {
    /// Presses a place where no server and no client stands. `reach` is how exact the pointer is.
    Press { at: Point, reach: f64 },
    /// Takes a server along with the pointer.
    Drag { server: ServerId, at: Point },
    /// Lets it go where it is.
    Drop,
    /// Leaves it where it was.
    Keep,
    /// Takes a server to the next group, or to the one before.
    Move { server: ServerId, forward: bool },
    /// Lets a server stand alone.
    Part { server: ServerId },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seek {
    To(Time),
    End,
    StepBack,
    Step,
    PreviousMark,
    NextMark,
}

impl From<Seek> for Command {
    fn from(seek: Seek) -> Self {
        Self::Travel(match seek {
            Seek::To(time) => Travel::To(time),
            Seek::End => Travel::Now,
            Seek::StepBack => Travel::StepBack,
            Seek::Step => return Self::Step,
            Seek::PreviousMark => Travel::PreviousMark,
            Seek::NextMark => Travel::NextMark,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Download {
    /// The run, to be imported again.
    Run,
    ServerLog(ServerId),
    /// What passed through the channel.
    ChannelLog,
    /// What a server's disk holds.
    Persisted(ServerId),
    /// What proves to others what became of a payment.
    Receipt(RequestId),
    /// The picture that was chosen in Share, as a drawing (SVG).
    Drawing,
    /// The same as a photograph (PNG).
    Photograph,
    /// What a key holds that cannot be read.
    Key(String),
    /// The space-time diagram, as it is looked at.
    Diagram,
}
