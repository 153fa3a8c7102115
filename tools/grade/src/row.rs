//! The result for one submission, and its wording.

use crate::questions::Quiz;
use crate::read::SENDER;
use raftbank_bank::base::{Hash, Revision, Time};
use raftbank_scenario::library::{LIBRARY, core_path};
use raftbank_scenario::{FirstAnswer, Mark};
use raftbank_text::{count, time};
use std::sync::Arc;

/// The most characters that are kept of any text.
const TEXT_MAX: usize = 500;

/// One submission, with or without a usable link. Each of its texts is a single line without
/// control characters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Its file and line, or its position among the arguments.
    pub source: String,
    /// The name in the link. A row without a readable link has that of its student's folder, or none.
    pub name: String,
    /// The other cells of its row in a form, or a mail's sender, each as a heading and a value.
    pub cells: Vec<(String, String)>,
    /// Remarks that compare this row with others, such as "same link as links.txt:3".
    pub notes: Vec<String>,
    pub state: State,
    /// The source without the number of its line.
    pub(crate) file: String,
    /// The notes in a few words each, without paths.
    pub(crate) short_notes: Vec<String>,
    /// The name of the student's folder that it came from.
    pub(crate) folder: Option<String>,
    /// The student's account on the course platform that it came from, if that is certain.
    pub(crate) account: Option<String>,
    /// The totals of all the student's rows, if other rows have further links of theirs.
    pub(crate) together: Option<Totals>,
}

/// The progress or the result of grading a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    Waiting,
    /// Nothing can be graded, for this reason.
    Unreadable(String),
    /// The link's lessons, in the course's order.
    Graded(Vec<GradedLesson>),
}

/// A student's graded work on one lesson or challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GradedLesson {
    /// The name of a lesson of the course. Any other lesson has a digest of its text in brackets,
    /// and then its title, so that it cannot pass for one of the course.
    pub name: String,
    pub title: String,
    /// A mark for each question.
    pub marks: Vec<Mark>,
    pub verdict: Verdict,
    pub(crate) origin: LessonOrigin,
    /// The engine revision on which the challenge was solved, unless that is today's.
    pub(crate) older_engine: Option<Revision>,
    /// The digest that the wordings of a teacher's lesson share.
    pub(crate) outline: Option<Hash>,
    pub(crate) quiz: Arc<Quiz>,
    /// The answer behind each mark.
    pub(crate) answers: Vec<Option<FirstAnswer>>,
}

/// Where a lesson's text comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LessonOrigin {
    Course,
    /// A teacher or a student wrote it.
    Outside,
    /// The lesson could not be identified.
    Unknown,
}

/// The identity under which a lesson counts once.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum LessonId {
    Name(String),
    Outline(Hash),
}

/// The outcome of one lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The lesson has no challenge.
    Answered,
    /// The solution reaches the challenge's goal at this time.
    Solved(Time),
    NotSolved(String),
    /// The work counts for nothing, for this reason.
    Unreadable(String),
}

/// The sums over a link's lessons, without the unreadable ones.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Totals {
    pub right: usize,
    pub questions: usize,
    pub solved: usize,
    pub challenges: usize,
}

impl Row {
    pub(crate) fn new(file: &str, line: Option<usize>, state: State) -> Self {
        let line = line.map_or_default(|line| format!(":{line}"));
        Self {
            source: one_line(&format!("{file}{line}")),
            file: one_line(file),
            name: String::new(),
            cells: Vec::new(),
            notes: Vec::new(),
            state,
            short_notes: Vec::new(),
            folder: None,
            account: None,
            together: None,
        }
    }

    pub(crate) fn sender(&self) -> Option<&str> {
        self.cells.iter().find(|(heading, _)| heading == SENDER).map(|(_, sender)| &**sender)
    }

    pub(crate) fn add_note(&mut self, short: &str, note: String) {
        self.short_notes.push(short.to_owned());
        self.notes.push(note);
    }

    /// Describes the result in one line.
    pub fn summary(&self) -> String {
        let lessons = match &self.state {
            State::Waiting => return "waiting".to_owned(),
            State::Unreadable(why) => return format!("cannot be read: {why}"),
            State::Graded(lessons) => lessons,
        };
        if let [only] = lessons.as_slice() {
            return only.summary();
        }
        let Totals { right, questions, solved, challenges } = Totals::of(lessons);
        let mut parts = Vec::new();
        parts.extend((questions > 0).then(|| format!("{right} of {questions} right")));
        let of_challenges = || format!("{solved} of {} solved", count(challenges, "challenge"));
        parts.extend((challenges > 0).then(of_challenges));

        // The first unreadable lesson is explained. The CSV has the others.
        let mut unread = lessons.iter().filter(|lesson| !lesson.is_read());
        parts.extend(unread.next().map(|lesson| format!("{} {}", lesson.name, lesson.summary())));
        let more = unread.count();
        parts.extend((more > 0).then(|| format!("{more} more cannot be read")));
        if parts.is_empty() { "they have no questions".to_owned() } else { parts.join("; ") }
    }

    /// Whether neither the link nor any lesson in it has turned out to be unreadable.
    pub fn is_fully_read(&self) -> bool {
        !matches!(self.state, State::Unreadable(_))
            && self.lessons().iter().all(GradedLesson::is_read)
    }

    /// Says how much of the core path the row lacks. It is empty unless the row is graded.
    pub(crate) fn core_path_summary(&self) -> String {
        let State::Graded(lessons) = &self.state else { return String::new() };
        let answered = || lessons.iter().filter(|lesson| !lesson.marks.is_empty());
        let begun: Vec<_> = core_path()
            .filter_map(|entry| answered().find(|lesson| lesson.name == entry.name))
            .collect();
        let unfinished =
            begun.iter().filter(|lesson| lesson.marks.contains(&Mark::Unanswered)).count();
        let all = core_path().count();
        match (all - begun.len(), unfinished) {
            (0, 0) => "complete".to_owned(),
            (0, _) => format!("{unfinished} of {all} lessons unfinished"),
            (missing, 0) => format!("{missing} of {all} lessons missing"),
            (missing, _) => format!("{missing} of {all} lessons missing, {unfinished} unfinished"),
        }
    }

    pub(crate) fn lessons(&self) -> &[GradedLesson] {
        if let State::Graded(lessons) = &self.state { lessons } else { &[] }
    }

    /// Names the row's only lesson, or counts its lessons. Those from outside the course are pointed
    /// out, because a student can write a lesson that adds to the totals.
    pub(crate) fn lesson_cell(&self) -> String {
        let read = self.lessons().iter().filter(|lesson| lesson.is_read());
        let all = count(read.clone().count(), "lesson");
        let outside = read.filter(|lesson| lesson.origin == LessonOrigin::Outside).count();
        match (self.lessons(), outside) {
            ([], _) => String::new(),
            ([only], _) => only.name.clone(),
            (_, 0) => all,
            _ => format!("{all}, {outside} from outside the course"),
        }
    }
}

impl GradedLesson {
    /// The name of an unreadable lesson that could not be identified.
    pub(crate) const UNKNOWN: &str = "a lesson";

    /// Returns the title of a lesson of the course, and the [name](Self::name) of any other.
    pub fn label(&self) -> &str {
        if self.origin == LessonOrigin::Outside { &self.name } else { &self.title }
    }

    /// Describes the marks and the verdict in one line.
    pub fn summary(&self) -> String {
        let verdict = match &self.verdict {
            Verdict::Answered => None,
            Verdict::Solved(at) => Some(solved(*at, self.older_engine)),
            Verdict::NotSolved(why) => Some(format!("not solved: {why}")),
            Verdict::Unreadable(why) => Some(format!("cannot be read: {why}")),
        };
        let marks: Vec<String> = self.marks.iter().map(Mark::to_string).collect();
        let answers = match marks.len() {
            0 => None,
            1 if matches!(self.marks[0], Mark::Right | Mark::Wrong) => {
                Some(format!("{} of 1 right", self.right()))
            }
            all => Some(format!("{} of {all} right: {}", self.right(), marks.join(", "))),
        };
        let parts: Vec<String> = answers.into_iter().chain(verdict).collect();
        if parts.is_empty() { "it has no questions".to_owned() } else { parts.join("; ") }
    }

    pub(crate) fn id(&self) -> LessonId {
        self.outline.map_or_else(|| LessonId::Name(self.name.clone()), LessonId::Outline)
    }

    /// Returns the key by which a row's lessons are sorted.
    pub(crate) fn place(&self) -> (usize, bool) {
        (course_order(&self.name), !self.is_read())
    }

    pub(crate) fn right(&self) -> usize {
        self.marks.iter().filter(|mark| **mark == Mark::Right).count()
    }

    pub(crate) fn is_read(&self) -> bool {
        !matches!(self.verdict, Verdict::Unreadable(_))
    }

    pub(crate) fn is_challenge(&self) -> bool {
        matches!(self.verdict, Verdict::Solved(_) | Verdict::NotSolved(_))
    }
}

impl Totals {
    pub(crate) fn of(lessons: &[GradedLesson]) -> Self {
        let mut totals = Self::default();
        for lesson in lessons {
            totals.right += lesson.right();
            totals.questions += lesson.marks.len();
            totals.solved += usize::from(matches!(lesson.verdict, Verdict::Solved(_)));
            totals.challenges += usize::from(lesson.is_challenge());
        }
        totals
    }
}

/// Says when a challenge was solved, and on which engine revision if that is an older one.
pub(crate) fn solved(at: Time, older_engine: Option<Revision>) -> String {
    let engine = older_engine.map(|revision| format!(" on the older engine revision {revision}"));
    format!("solved at {}{}", time::seconds(at.0, 3), engine.unwrap_or_default())
}

/// Returns a lesson's position in the course. All other lessons come after it.
pub(crate) fn course_order(name: &str) -> usize {
    LIBRARY.iter().position(|entry| entry.name == name).unwrap_or(LIBRARY.len())
}

/// Keeps a text from forging further rows, from reordering its line, and from flooding the table.
pub(crate) fn one_line(text: &str) -> String {
    let breaks = |letter: char| letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}');
    let reorders = |letter: &char| {
        matches!(letter, '\u{61c}' | '\u{200e}' | '\u{200f}')
            || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let letters = text.chars().filter(|letter| !reorders(letter));
    let line: String = letters.map(|letter| if breaks(letter) { ' ' } else { letter }).collect();
    shortened(&line, TEXT_MAX)
}

/// Cuts a text after this many characters, and marks the cut.
pub(crate) fn shortened(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
