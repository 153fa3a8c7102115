//! The links of a class.

use crate::{Entry, Row, State, Table};

/// The links of a class, and their grades so far.
#[derive(Default)]
pub struct Class {
    rows: Vec<Row>,
}

impl Class {
    pub fn add(&mut self, source: &str, text: &str) {
        text.lines().for_each(|line| self.add_link(source, line));
    }

    pub fn add_link(&mut self, source: &str, _link: &str) {
        self.add_unreadable(source, "grading is not available");
    }

    pub fn add_unreadable(&mut self, source: &str, why: &str) {
        let (source, state) = (source.to_owned(), State::Unreadable(why.to_owned()));
        self.rows.push(Row { source, name: String::new(), cells: vec![], notes: vec![], state });
    }

    pub fn wanted(&self) -> Vec<&'static Entry> {
        Vec::new()
    }

    pub fn supply(&mut self, _entry: &Entry, _text: Result<&str, &str>) {}

    pub fn advance(&mut self, _steps: u64) -> bool {
        true
    }

    pub fn progress(&self) -> (usize, usize) {
        (self.rows.len(), self.rows.len())
    }

    pub fn rows(&self) -> Vec<Row> {
        self.rows.clone()
    }

    pub fn table(&self) -> Table {
        let cells = self.rows.iter().map(|row| vec![row.source.clone(), row.summary()]).collect();
        Table { heading: vec!["link".to_owned(), "result".to_owned()], cells }
    }

    pub fn csv(&self) -> String {
        String::new()
    }

    pub fn remarks(&self) -> Vec<String> {
        Vec::new()
    }
}
