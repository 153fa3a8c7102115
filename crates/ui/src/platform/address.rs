//! Parses and writes the URL fragment: the part of the page's address after `#`.
//!
//! The fragment is a list of `key=value` pairs in any order, separated by `&`. Unknown keys are
//! ignored. So are words without a value, such as section anchors, except `learn`, `lab`, `change`,
//! `grade`, `compare`, `race`, `own-raft` (the log viewer) and `guest` (an imported run or a lesson
//! that has no link).
//!
//! | key | value |
//! |---|---|
//! | `run` | a run to open: see [`raftbank_sim::sim::run::link`] |
//! | `lesson` | the name of a lesson to open |
//! | `lab` | the logs of an exercise, with `ask` and the facts that it gives: see `Lab` in `raftbank-tools` |
//! | `change` | a script for Change Raft: see `link_code` in `raftbank-change` |
//! | `handler` | with `change`, the function of the script to show |
//! | `homework` | one student's finished lessons: see [`raftbank_scenario::Homework`] |
//! | `compare` | the protocol to compare with, with `interval`, `confirmations` and `example`: see [`crate::features::compare::CompareOptions`] |
//! | `race` | the attacker's percentage of the hash rate, with `confirmations` |
//! | `view` | `lecture` for a projector, `embed` for an iframe; otherwise the full page |
//! | `with` | parts of an embed besides the diagram: `nothing`, `clock` (timeline) or `story` (timeline and sidebar) |
//! | `theme` | `light` or `dark`; otherwise the user's choice. `www/js/theme.js` reads it |

use raftbank_bank::base::Revision;
use raftbank_input::Fragment;
use raftbank_sim::sim::run::link;
use raftbank_sim::sim::run::link::parameter;
use std::rc::Rc;

/// The display mode of the page.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Display {
    /// The full page.
    #[default]
    Page,
    /// Large text and few controls, for a projector.
    Lecture,
    /// A compact layout for an iframe. Nothing is saved.
    Embed,
}

/// The parts that an embed shows besides the diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum EmbedParts {
    Nothing,
    Timeline,
    /// The timeline and the sidebar.
    #[default]
    Sidebar,
}

impl EmbedParts {
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Nothing => "nothing",
            Self::Timeline => "clock",
            Self::Sidebar => "story",
        }
    }

    pub(crate) fn of(address: &str) -> Self {
        let value = parameter(address, "with");
        let all = [Self::Nothing, Self::Timeline];
        all.into_iter().find(|one| value == Some(one.word())).unwrap_or_default()
    }
}

const VIEW: &str = "view";

impl Display {
    /// Returns the value of `view` in an address, or `None` for the full page.
    pub(crate) fn word(self) -> Option<&'static str> {
        match self {
            Self::Page => None,
            Self::Lecture => Some("lecture"),
            Self::Embed => Some("embed"),
        }
    }

    pub(crate) fn of(address: &str) -> Self {
        let value = parameter(address, VIEW);
        let all = [Self::Lecture, Self::Embed];
        all.into_iter().find(|one| value == one.word()).unwrap_or_default()
    }
}

const LESSON: &str = "lesson";

/// The run (as a link code) or lesson (by name) that an address links to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkTarget<'a> {
    Run(&'a str),
    /// The code of a lesson's text, and its engine revision.
    Text(&'a str, Revision),
    Lesson(&'a str),
}

impl<'a> LinkTarget<'a> {
    pub(crate) fn of(address: &'a str) -> Option<Self> {
        let revision = parameter(address, link::REVISION).and_then(|number| number.parse().ok());
        let run = parameter(address, link::KEY).map(|code| match revision {
            Some(revision) => Self::Text(code, Revision(revision)),
            None => Self::Run(code),
        });
        run.or_else(|| parameter(address, LESSON).map(Self::Lesson))
    }

    pub(crate) fn pair(self) -> String {
        match self {
            Self::Run(code) => format!("{}={code}", link::KEY),
            Self::Text(code, revision) => link::lesson_fragment(code, revision),
            Self::Lesson(name) => format!("{LESSON}={name}"),
        }
    }
}

pub const LAB: &str = "lab";
pub const CHANGE: &str = "change";
/// The key of the function at which Change Raft opens its script.
pub const HANDLER: &str = "handler";
pub const GRADE: &str = "grade";
pub(crate) const HOMEWORK: &str = "homework";
pub(crate) const COMPARE: &str = "compare";
pub(crate) const RACE: &str = "race";
const LEARN: &str = "learn";
const LOG_VIEWER: &str = "own-raft";
const IMPORTED: &str = "guest";

/// A full-page tool that is shown instead of the bank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Tool {
    /// The Log lab, with the fragment that describes its exercise.
    Lab(Rc<str>),
    LogViewer,
    /// The race, with the fragment that holds its options.
    Race(Rc<str>),
    /// Change Raft, with the fragment that holds its script.
    Change(Rc<str>),
    /// *Grade homework*, with the fragment that holds one student's work or asks for the class.
    Grade(Rc<str>),
}

impl Tool {
    /// Whether *Share* gives a link to what the tool shows. A class and logs are other people's data.
    pub(crate) fn has_link(&self) -> bool {
        match self {
            Self::Lab(_) | Self::Change(_) | Self::Race(_) => true,
            Self::Grade(_) | Self::LogViewer => false,
        }
    }
}

/// The part of the page that an address leads to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Destination {
    Bank,
    Learn,
    /// A lesson or an imported run.
    Imported,
    /// Compare, with a prepared run or a copy of the bank, and the fragment that holds its options.
    Compare(Rc<str>),
    Tool(Tool),
}

impl Destination {
    pub(crate) fn of(address: &str) -> Self {
        let has = |key| Fragment::of(address).has(key);
        let fragment = || pairs(address).collect::<Vec<_>>().join("&").into();
        if LinkTarget::of(address).is_some() || has(IMPORTED) {
            Self::Imported
        } else if has(LAB) {
            Self::Tool(Tool::Lab(fragment()))
        } else if has(CHANGE) {
            Self::Tool(Tool::Change(fragment()))
        } else if has(GRADE) || pairs(address).any(is_homework) {
            Self::Tool(Tool::Grade(fragment()))
        } else if has(RACE) {
            Self::Tool(Tool::Race(fragment()))
        } else if has(COMPARE) || has("example") {
            Self::Compare(fragment())
        } else if has(LOG_VIEWER) {
            Self::Tool(Tool::LogViewer)
        } else if has(LEARN) {
            Self::Learn
        } else {
            Self::Bank
        }
    }

    pub(crate) fn write(&self, address: &str, display: Display) -> String {
        let fragment = match self {
            Self::Bank => None,
            Self::Learn => Some(LEARN),
            Self::Imported => Some(IMPORTED),
            Self::Compare(pairs)
            | Self::Tool(
                Tool::Lab(pairs) | Tool::Race(pairs) | Tool::Change(pairs) | Tool::Grade(pairs),
            ) => Some(&**pairs),
            Self::Tool(Tool::LogViewer) => Some(LOG_VIEWER),
        };
        join(address, fragment.into_iter(), display)
    }
}

/// Whether a fragment's pair is a student's work, even if mail has cut it short or encoded its `=`.
pub fn is_homework(pair: &str) -> bool {
    pair.split(['=', '%']).next() == Some(HOMEWORK)
}

/// Whether a text is for *Grade homework*: it has a student's link, or several links that each hand
/// in one lesson. The bank's page would open only the first of those.
pub(crate) fn needs_grading(text: &str) -> bool {
    let count = |key| text.matches(key).count();
    // JSON is a run or a bank, whatever its notes say.
    !text.trim_start().starts_with('{')
        && (count("#homework=") + count("%23homework") > 0
            || count("work=2.").max(count("solution=2.")) > 1)
}

/// Returns the pairs of the fragment, except the display mode.
fn pairs(address: &str) -> impl Iterator<Item = &str> {
    Fragment::of(address).pairs().filter(|pair| pair.key != VIEW).map(|pair| pair.text)
}

/// Returns the same address with another display mode.
pub(crate) fn with_display(address: &str, display: Display) -> String {
    join(address, pairs(address), display)
}

/// Returns the address without its fragment.
pub fn base(address: &str) -> &str {
    Fragment::split(address).0
}

/// Builds the address for a run or lesson, if any, in a display mode.
pub(crate) fn write(address: &str, wanted: Option<LinkTarget>, display: Display) -> String {
    join(address, wanted.map(LinkTarget::pair).as_deref().into_iter(), display)
}

fn join<'a>(address: &str, pairs: impl Iterator<Item = &'a str>, display: Display) -> String {
    let view = display.word().map(|word| format!("{VIEW}={word}"));
    let pairs = pairs.map(str::to_owned).chain(view);
    let fragment = pairs.collect::<Vec<_>>().join("&");
    let mark = if fragment.is_empty() { "" } else { "#" };
    format!("{}{mark}{fragment}", base(address))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "https://example.org/bank/?term=7";

    #[test]
    fn written_addresses_parse_back() {
        for display in [Display::Page, Display::Lecture, Display::Embed] {
            for wanted in [
                None,
                Some(LinkTarget::Run("2.abc-_")),
                Some(LinkTarget::Text("2.abc", Revision(7))),
                Some(LinkTarget::Lesson("terms")),
            ] {
                let address = write(&format!("{PAGE}#run=old"), wanted, display);
                assert!(address.starts_with(PAGE), "{address}");
                assert_eq!(Display::of(&address), display, "{address}");
                assert_eq!(LinkTarget::of(&address), wanted, "{address}");
            }
        }
        assert_eq!(write(PAGE, None, Display::Page), PAGE);
        let lecture = write(PAGE, Some(LinkTarget::Run("2.x")), Display::Lecture);
        assert_eq!(lecture, format!("{PAGE}#run=2.x&view=lecture"));
    }

    #[test]
    fn the_links_of_release_0_6_0_keep_their_target_and_their_display() {
        let lecture = include_str!("../../../../tests/released/3a1f8f4d/lecture.link").trim();
        assert_eq!(LinkTarget::of(lecture), Some(LinkTarget::Lesson("terms")));
        assert_eq!(Display::of(lecture), Display::Lecture);

        let embed = include_str!("../../../../tests/released/3a1f8f4d/embed.link").trim();
        let run = include_str!("../../../../tests/released/3a1f8f4d/payments.link").trim();
        assert_eq!(LinkTarget::of(embed), Some(LinkTarget::Run(run.trim_start_matches("#run="))));
        assert_eq!(Display::of(embed), Display::Embed);
        assert_eq!(EmbedParts::of(embed), EmbedParts::Timeline);
    }

    #[test]
    fn the_offline_worker_knows_the_addresses_of_the_side_tools() {
        let worker = include_str!("../../../../www/worker.js");
        let keys = [CHANGE, GRADE, HOMEWORK, LAB, LOG_VIEWER].join("|");
        assert!(worker.contains(&format!("TOOL_LINK = /[#&]({keys})")));
    }

    #[test]
    fn every_destination_has_an_address() {
        let lab = Destination::Tool(Tool::Lab("lab=1.2-1&ask=safe".into()));
        let own = Destination::Tool(Tool::LogViewer);
        let change = Destination::Tool(Tool::Change("change=forget-vote".into()));
        let graded = ["grade", "homework=2.abc", "homework%3D2.abc", "homework"]
            .map(|fragment| Destination::Tool(Tool::Grade(fragment.into())));
        let others =
            [Destination::Bank, Destination::Learn, Destination::Imported, lab, own, change];
        for destination in others.into_iter().chain(graded) {
            let address = destination.write(&format!("{PAGE}#run=old"), Display::Lecture);
            assert_eq!(Destination::of(&address), destination, "{address}");
            assert_eq!(
                with_display(&address, Display::Page),
                destination.write(PAGE, Display::Page)
            );
        }
        assert_eq!(Destination::of("#lesson=terms&step=2"), Destination::Imported);
        assert_eq!(Destination::of("#label=learn"), Destination::Bank);
        assert_eq!(Destination::of("#homework-3"), Destination::Bank);
    }

    #[test]
    fn a_class_is_told_from_what_the_bank_opens() {
        let one_lesson = "https://example.org/#lesson=terms&work=2.a&solution=2.b\n";
        let student = "Dear teacher,\n> https://example.org/#homework=2.a";
        let scanned = "https://example.com/?url=https%3A%2F%2Fexample.org%2F%23homework%3D2.a";
        for class in [one_lesson.repeat(2).as_str(), student, scanned] {
            assert!(needs_grading(class), "{class}");
        }
        for other in [one_lesson, "#homework 1\ncluster", r##"{"note":"#homework=2.a"}"##] {
            assert!(!needs_grading(other), "{other}");
        }
    }

    #[test]
    fn unknown_keys_and_values_are_ignored() {
        for address in [PAGE, "#cluster", "#view=cinema", "#view", "#view=", "#=lecture", "#&&"] {
            assert_eq!(Display::of(address), Display::Page, "{address}");
            assert_eq!(LinkTarget::of(address), None, "{address}");
        }
        assert_eq!(Display::of("#later=1&view=embed"), Display::Embed);
    }
}
