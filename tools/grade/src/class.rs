//! The links of a class, which are graded in turns so that a costly one holds up no other.

use crate::lessons::{Lessons, Pending};
use crate::link_row::LinkRow;
use crate::marking::Marking;
use crate::merge::{self, MergedRow};
use crate::read::{self, Found};
use crate::row::one_line;
use crate::work::Link;
use crate::{
    Entry, GradeError, GradedLesson, QuestionTally, Row, State, Table, Verdict, cost, names,
    platform, questions, repeats, sheet,
};
use raftbank_input::CodePage;
use std::collections::VecDeque;

/// The work that a link gets before the next one has its turn.
const TURN_STEPS: u64 = 10_000;

/// The most links that take turns. Each may hold a simulation, so the others wait for a place.
const OPEN_MAX: usize = 32;

/// The links of a class, and their grades so far.
#[derive(Default)]
pub struct Class {
    /// A row for each link. [`Self::rows`] joins those of one submission.
    links: Vec<LinkRow>,
    /// The rows whose links have not been unpacked.
    unopened: VecDeque<usize>,
    /// The rows that take turns. The first has the turn.
    open: VecDeque<(usize, Marking)>,
    /// The work done in the present turn.
    turn_steps: u64,
    lessons: Lessons,
    remarks: Vec<String>,
}

impl Class {
    /// Finds the submissions in a list, in mail or in a form's export, and adds a row for each. One
    /// without a link gets a row that says so. `source` names the text, and nothing is graded yet.
    /// If it is a path, the files of one student's folder become one submission.
    pub fn add(&mut self, source: &str, text: &str) {
        let reading = read::read(text);
        if source.ends_with(platform::METADATA_FILE) && !reading.has_work() {
            return self.remarks.push(one_line(&format!("{source} is Gradescope's own file.")));
        }
        if reading.found.is_empty() {
            self.add_unreadable(source, "it is empty");
        }
        let first = self.links.len();
        for (submission, found) in reading.found {
            let Found { line, link, cells, is_quoted, unread_attachments, .. } = found;
            let added = self.push(source, Some(line), link.map_err(|why| why.to_string()));
            // Without a sender, there is nobody whom a quoted link could be mistaken for.
            added.is_quoted = is_quoted && !cells.is_empty();
            added.row.cells = cells;
            added.submission = first + submission;
            added.unread_attachments = unread_attachments;
        }
        let remarks = reading.remarks.iter().map(|remark| one_line(&format!("{source}: {remark}")));
        self.remarks.extend(remarks);
    }

    /// Like [`Self::add`], for a file's text. If that was not in Unicode, the reason why a row has no
    /// link names the encoding that was taken.
    pub fn add_file(&mut self, source: &str, text: &str, code_page: Option<CodePage>) {
        let first = self.links.len();
        self.add(source, text);
        let Some(code_page) = code_page else { return };
        for link in &mut self.links[first..] {
            if let State::Unreadable(why) = &mut link.row.state {
                *why = format!("{why}. {code_page}");
            }
        }
    }

    /// Adds exactly one row, for the first link in a text.
    pub fn add_link(&mut self, source: &str, link: &str) {
        self.push(source, None, read::first_link(link).map_err(|why| why.to_string()));
    }

    /// Adds a row for a source that could not be read, so that no work goes missing.
    pub fn add_unreadable(&mut self, source: &str, why: &str) {
        self.push(source, None, Err(why.to_owned()));
    }

    /// Returns the lessons of the course for whose texts grading is waiting.
    pub fn wanted(&self) -> Vec<&'static Entry> {
        self.lessons.wanted().to_vec()
    }

    /// Supplies the text of a lesson of the course, or the reason why it is not available.
    pub fn supply(&mut self, entry: &Entry, text: Result<&str, &str>) {
        self.lessons.supply(entry, text);
    }

    /// Supplies the wanted texts from the built-in library.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn supply_built_in(&mut self) {
        for entry in self.wanted() {
            self.supply(entry, Ok(entry.text()));
        }
    }

    /// Does about as much work as this many simulation steps, and returns whether every row is
    /// graded. It returns early if nothing can be done without a [wanted](Self::wanted) text.
    pub fn advance(&mut self, mut steps: u64) -> bool {
        // The number of turns in a row that have waited for a text.
        let mut blocked = 0;
        while steps > 0 {
            if self.open.len() < OPEN_MAX
                && let Some(row) = self.unopened.pop_front()
            {
                steps = steps.saturating_sub(self.unpack(row));
            } else if blocked >= self.open.len() {
                break;
            } else if self.take_turn(&mut steps) == Err(Pending::Text) {
                blocked += 1;
            } else {
                blocked = 0;
            }
        }
        self.unopened.is_empty() && self.open.is_empty()
    }

    /// Returns the number of links that are graded, and of all links. A missing link counts too.
    pub fn progress(&self) -> (usize, usize) {
        (self.links.len() - self.unopened.len() - self.open.len(), self.links.len())
    }

    /// Returns the rows in the order in which they were added, as far as they are graded.
    pub fn rows(&self) -> Vec<Row> {
        repeats::noted(&self.merged())
    }

    /// Returns the class's answers to each question, most often missed first. Each student counts
    /// once.
    pub fn questions(&self) -> Vec<QuestionTally> {
        questions::tally(&self.merged())
    }

    /// Returns the rows as a table, with their sources first.
    pub fn table(&self) -> Table {
        sheet::table(&self.rows())
    }

    /// Returns the rows as CSV. A homework link adds columns for the totals and for each lesson.
    pub fn csv(&self) -> String {
        let rows = self.rows();
        let has_homework =
            self.links.iter().flat_map(|row| &row.link).any(|link| link.homework.is_some());
        sheet::csv(&rows, has_homework || rows.iter().any(|row| row.lessons().len() > 1))
    }

    /// Returns sentences about the lines, mails and files that got no row, and about reworded
    /// lessons.
    pub fn remarks(&self) -> Vec<String> {
        let mut remarks = self.remarks.clone();
        for merged in self.merged() {
            let owner = merged.row.folder.unwrap_or_default();
            for Row { source, state, .. } in merged.other_files {
                remarks.push(if let State::Unreadable(why) = state {
                    // The advice that may follow is for a student whose work is missing.
                    let why = why.split(". ").next().unwrap_or_default();
                    format!("{source} adds nothing to the row of {owner}: {why}.")
                } else {
                    format!("{source} is merged into the row of {owner}.")
                });
            }
        }
        remarks.extend(repeats::wordings(self.links.iter().map(|link| &link.row)));
        remarks
    }

    /// Lowers the limit on a job's cost, so that a test reaches it quickly.
    #[cfg(test)]
    pub(crate) fn limit_cost(&mut self, cost_max: u64) {
        self.lessons.cost_max = cost_max;
    }

    pub(crate) fn merged(&self) -> Vec<MergedRow<'_>> {
        merge::by_submission(&self.links)
    }

    /// Adds a link as a submission of its own.
    fn push(
        &mut self,
        source: &str,
        line: Option<usize>,
        link: Result<Link, String>,
    ) -> &mut LinkRow {
        let position = self.links.len();
        let state = match &link {
            Ok(_) => {
                self.unopened.push_back(position);
                State::Waiting
            }
            Err(why) => State::Unreadable(one_line(why)),
        };
        let row = Row::new(source, line, state);
        self.links.push(LinkRow {
            row,
            link: link.ok(),
            submission: position,
            is_quoted: false,
            unread_attachments: Vec::new(),
        });
        &mut self.links[position]
    }

    /// Unpacks a row's link, and returns the cost of that.
    fn unpack(&mut self, row: usize) -> u64 {
        let link = self.links[row].link.as_ref().expect("a row that waits has a link");
        match link.open() {
            Ok(contents) => {
                let cost = 1 + contents.bytes as u64 / cost::BYTES_PER_STEP;
                self.links[row].row.name = one_line(&names::composed(&contents.name));
                self.open.push_back((row, Marking::new(contents, &mut self.lessons)));
                cost
            }
            Err(why) => {
                self.links[row].row.state = State::Unreadable(one_line(&why.to_string()));
                // It may have been inflated up to the limit before it failed.
                TURN_STEPS
            }
        }
    }

    /// Continues the turn of the first open row.
    fn take_turn(&mut self, steps: &mut u64) -> Result<(), Pending> {
        let Some((row, mut marking)) = self.open.pop_front() else { return Ok(()) };
        let granted = (TURN_STEPS - self.turn_steps).min(*steps);
        let mut left = granted;
        let result = marking.advance(&mut self.lessons, &mut left);
        *steps -= granted - left;
        let turn_steps = std::mem::take(&mut self.turn_steps) + granted - left;
        match result {
            Ok(lessons) => {
                self.finish(row, lessons);
                return Ok(());
            }
            Err(Pending::Steps) if turn_steps < TURN_STEPS => {
                self.turn_steps = turn_steps;
                self.open.push_front((row, marking));
            }
            Err(_) => self.open.push_back((row, marking)),
        }
        result.map(drop)
    }

    fn finish(&mut self, row: usize, lessons: Vec<GradedLesson>) {
        self.links[row].row.state = match lessons.as_slice() {
            [] => State::Unreadable(GradeError::Empty.to_string()),
            [GradedLesson { verdict: Verdict::Unreadable(why), .. }] => {
                State::Unreadable(why.clone())
            }
            _ => State::Graded(lessons),
        };
    }
}
