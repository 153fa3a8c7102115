//! The links of a class, which are graded in turns so that a costly one holds up no other.

use crate::lessons::{Lessons, Pending};
use crate::marking::Marking;
use crate::read::{self, Found};
use crate::row::one_line;
use crate::work::Link;
use crate::{Entry, GradeError, GradedLesson, Row, State, Table, Verdict, cost, repeats, sheet};
use std::collections::VecDeque;

/// The work that a link gets before the next one has its turn.
const TURN_STEPS: u64 = 10_000;

/// The most links that take turns. Each may hold a simulation, so the others wait for a place.
const OPEN_MAX: usize = 32;

/// The links of a class, and their grades so far.
#[derive(Default)]
pub struct Class {
    /// The rows, without the notes that compare them.
    rows: Vec<Row>,
    /// The link of each row.
    links: Vec<Option<Link>>,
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
    /// Finds the links in a list, in mail or in a form's export, and adds a row for each. A text
    /// without any gets a row that says so. `source` names the text, and nothing is graded yet.
    pub fn add(&mut self, source: &str, text: &str) {
        let reading = read::read(text);
        if reading.found.is_empty() {
            self.add_unreadable(source, "it is empty");
        }
        for Found { line, link, cells } in reading.found {
            self.push(&format!("{source}:{line}"), link.map_err(|why| why.to_string()), cells);
        }
        let remarks = reading.remarks.iter().map(|remark| one_line(&format!("{source}: {remark}")));
        self.remarks.extend(remarks);
    }

    /// Adds exactly one row, for the first link in a text.
    pub fn add_link(&mut self, source: &str, link: &str) {
        self.push(source, read::first_link(link).map_err(|why| why.to_string()), Vec::new());
    }

    /// Adds a row for a source that could not be read, so that no work goes missing.
    pub fn add_unreadable(&mut self, source: &str, why: &str) {
        self.push(source, Err(why.to_owned()), Vec::new());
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

    /// Returns the number of rows that are graded, and of all rows.
    pub fn progress(&self) -> (usize, usize) {
        (self.rows.len() - self.unopened.len() - self.open.len(), self.rows.len())
    }

    /// Returns the rows in the order in which they were added, as far as they are graded.
    pub fn rows(&self) -> Vec<Row> {
        let notes = repeats::notes(&self.rows, &self.links);
        self.rows.iter().zip(notes).map(|(row, notes)| Row { notes, ..row.clone() }).collect()
    }

    /// Returns the rows as the terminal prints them.
    pub fn table(&self) -> Table {
        sheet::table(&self.rows())
    }

    /// Returns the rows as CSV. A homework link adds columns for the totals and for each lesson.
    pub fn csv(&self) -> String {
        let has_homework = self.links.iter().flatten().any(|link| link.homework.is_some());
        sheet::csv(&self.rows(), has_homework)
    }

    /// Returns sentences about the lines that got no row.
    pub fn remarks(&self) -> Vec<String> {
        self.remarks.clone()
    }

    /// Lowers the limit on a job's cost, so that a test reaches it quickly.
    #[cfg(test)]
    pub(crate) fn limit_cost(&mut self, cost_max: u64) {
        self.lessons.cost_max = cost_max;
    }

    fn push(&mut self, source: &str, link: Result<Link, String>, cells: Vec<(String, String)>) {
        let state = match &link {
            Ok(_) => {
                self.unopened.push_back(self.rows.len());
                State::Waiting
            }
            Err(why) => State::Unreadable(one_line(why)),
        };
        let source = one_line(source);
        self.rows.push(Row { source, name: String::new(), cells, notes: Vec::new(), state });
        self.links.push(link.ok());
    }

    /// Unpacks a row's link, and returns the cost of that.
    fn unpack(&mut self, row: usize) -> u64 {
        let link = self.links[row].as_ref().expect("a row that waits has a link");
        match link.open() {
            Ok(contents) => {
                let cost = 1 + contents.bytes as u64 / cost::BYTES_PER_STEP;
                self.rows[row].name = one_line(&contents.name);
                self.open.push_back((row, Marking::new(contents, &mut self.lessons)));
                cost
            }
            Err(why) => {
                self.rows[row].state = State::Unreadable(one_line(&why.to_string()));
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
        self.rows[row].state = match lessons.as_slice() {
            [] => State::Unreadable(GradeError::Empty.to_string()),
            [GradedLesson { verdict: Verdict::Unreadable(why), .. }] => {
                State::Unreadable(why.clone())
            }
            _ => State::Graded(lessons),
        };
    }
}
