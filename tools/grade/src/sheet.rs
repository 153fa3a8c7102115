//! Lays the rows out as a table, and as CSV.
//!
//! Students chose the names, the titles and a form's cells. None of those may run as a
//! spreadsheet's formula. Our own cells are plain numbers or words, since Excel takes "3/4" for a
//! date.

use crate::folders::SEPARATORS;
use crate::read::SENDER;
use crate::row::{Totals, course_order, shortened};
use crate::{GradedLesson, Mark, Row, State, Verdict};
use std::collections::{BTreeMap, BTreeSet};

/// The columns that every CSV begins with. Teachers' spreadsheets rely on their order.
const FIRST_COLUMNS: [&str; 8] =
    ["link", "name", "lesson", "result", "right", "questions", "answers", "detail"];

/// The characters with which a spreadsheet's formula begins, in their narrow and wide forms.
const FORMULA_STARTS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// The most characters that the table shows of a form's cell or heading.
const FORM_CELL_MAX: usize = 40;

/// The rows as text in columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    pub heading: Vec<String>,
    /// A line of cells for each row, as long as the heading.
    pub cells: Vec<Vec<String>>,
}

/// A heading, and a cell for each row.
struct Column {
    heading: String,
    cells: Vec<String>,
}

pub(crate) fn table(rows: &[Row]) -> Table {
    let mut columns = vec![
        Column::new("link", rows, |row| row.source.clone()),
        Column::new("name", rows, |row| row.name.clone()),
        Column::new("lesson", rows, Row::lesson_cell),
        Column::new("result", rows, Row::summary),
    ];
    columns.extend(form_columns(rows).into_iter().map(|column| Column {
        heading: shortened(&column.heading, FORM_CELL_MAX),
        cells: column.cells.iter().map(|cell| shortened(cell, FORM_CELL_MAX)).collect(),
    }));
    columns.push(Column::new("core path", rows, Row::core_path_summary));
    columns.extend(notes_column(rows));
    Table::of(&columns)
}

/// Lays the rows out for the page: the name and the result come first, and no cell has a path.
pub fn overview(rows: &[Row]) -> Table {
    let mut columns = vec![
        Column::new("name", rows, |row| row.name.clone()),
        Column::new("result", rows, Row::summary),
    ];
    columns.extend(Column::new("notes", rows, |row| row.short_notes.join(", ")).unless_empty());
    columns.push(Column::new("from", rows, origin));
    columns.push(Column::new("lesson", rows, Row::lesson_cell));
    columns.push(Column::new("core path", rows, Row::core_path_summary));
    let of_forms = form_columns(rows).into_iter().filter(|column| column.heading != SENDER);
    columns.extend(
        of_forms
            .map(|column| Column { heading: shortened(&column.heading, FORM_CELL_MAX), ..column }),
    );
    Table::of(&columns)
}

/// Returns a row's folder, or else its sender, or else its file.
fn origin(row: &Row) -> String {
    let file = row.source.rsplit(SEPARATORS).next();
    row.folder.as_deref().or(row.sender()).or(file).unwrap_or_default().to_owned()
}

/// Writes the CSV. `by_lesson` adds the solved challenges, and the columns of each lesson.
pub(crate) fn csv(rows: &[Row], by_lesson: bool) -> String {
    let records: Vec<_> = rows.iter().map(first_cells).collect();
    let first = FIRST_COLUMNS.iter().enumerate().map(|(position, heading)| Column {
        heading: (*heading).to_owned(),
        cells: records.iter().map(|record| record[position].clone()).collect(),
    });
    let mut columns: Vec<Column> = first.collect();
    if by_lesson && rows.iter().flat_map(Row::lessons).any(GradedLesson::is_challenge) {
        columns.push(Column::new("solved", rows, |row| total(row, |totals| totals.solved)));
        columns.push(Column::new("challenges", rows, |row| total(row, |totals| totals.challenges)));
    }
    columns.extend(notes_column(rows));
    columns.extend(form_columns(rows));
    if by_lesson {
        columns.extend(lesson_columns(rows));
    }
    if rows.iter().any(|row| row.together.is_some()) {
        columns.extend(counted_columns(rows));
    }
    // These come last, so that the columns of earlier releases keep their places.
    let account = |row: &Row| row.account.clone().unwrap_or_default();
    columns.extend(Column::new("account", rows, account).unless_empty());
    columns.extend(Column::new("older engine", rows, older_engines).unless_empty());

    let mut text = csv_line(headings(&columns).iter());
    for row in 0..rows.len() {
        text += &csv_line(columns.iter().map(|column| &column.cells[row]));
    }
    text
}

impl Table {
    fn of(columns: &[Column]) -> Self {
        let line = |row: usize| columns.iter().map(|column| column.cells[row].clone()).collect();
        Self { heading: headings(columns), cells: (0..columns[0].cells.len()).map(line).collect() }
    }
}

impl Column {
    fn new(heading: &str, rows: &[Row], cell: impl Fn(&Row) -> String) -> Self {
        Self { heading: heading.to_owned(), cells: rows.iter().map(cell).collect() }
    }

    fn unless_empty(self) -> Option<Self> {
        self.cells.iter().any(|cell| !cell.is_empty()).then_some(self)
    }
}

/// Returns the headings. One that is taken gets a number, so that no column can pass for another.
fn headings(columns: &[Column]) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let unique = columns.iter().map(|column| {
        let numbered = (2..).map(|number| format!("{} ({number})", column.heading));
        let mut candidates = std::iter::once(column.heading.clone()).chain(numbered);
        candidates.find(|heading| taken.insert(heading.clone())).unwrap_or_default()
    });
    unique.collect()
}

fn first_cells(row: &Row) -> [String; FIRST_COLUMNS.len()] {
    let (result, detail) = match (&row.state, row.lessons()) {
        (State::Waiting, _) => ("waiting", String::new()),
        (State::Unreadable(why), _) => ("unreadable", why.clone()),
        (_, [only]) => (verdict_word(&only.verdict), verdict_detail(&only.verdict)),
        (_, lessons) if row.is_fully_read() => ("graded", failures(lessons)),
        (_, lessons) => ("partly unreadable", failures(lessons)),
    };
    let marks = row.lessons().iter().flat_map(|lesson| &lesson.marks);
    [
        row.source.clone(),
        row.name.clone(),
        row.lesson_cell(),
        result.to_owned(),
        total(row, |totals| totals.right),
        total(row, |totals| totals.questions),
        marks.map(Mark::to_string).collect::<Vec<_>>().join(" "),
        detail,
    ]
}

fn total(row: &Row, part: fn(&Totals) -> usize) -> String {
    match row.lessons() {
        [] => String::new(),
        lessons => part(&Totals::of(lessons)).to_string(),
    }
}

/// Returns the totals that count for each row's student, over all their rows.
fn counted_columns(rows: &[Row]) -> Vec<Column> {
    let column = |heading, part: fn(&Totals) -> usize| {
        Column::new(heading, rows, |row| {
            row.together.map_or_else(|| total(row, part), |together| part(&together).to_string())
        })
    };
    let mut columns = vec![
        column("right together", |totals| totals.right),
        column("questions together", |totals| totals.questions),
    ];
    if rows.iter().flat_map(Row::lessons).any(GradedLesson::is_challenge) {
        columns.push(column("solved together", |totals| totals.solved));
    }
    columns
}

fn verdict_word(verdict: &Verdict) -> &'static str {
    match verdict {
        Verdict::Answered => "answered",
        Verdict::Solved(_) => "solved",
        Verdict::NotSolved(_) => "not solved",
        Verdict::Unreadable(_) => "unreadable",
    }
}

fn verdict_detail(verdict: &Verdict) -> String {
    match verdict {
        Verdict::Answered => String::new(),
        Verdict::Solved(at) => format!("at {at}"),
        Verdict::NotSolved(why) | Verdict::Unreadable(why) => why.clone(),
    }
}

/// Explains each lesson that is unreadable or not solved.
fn failures(lessons: &[GradedLesson]) -> String {
    let failures = lessons.iter().filter_map(|lesson| match &lesson.verdict {
        Verdict::NotSolved(why) | Verdict::Unreadable(why) => {
            Some(format!("{}: {why}", lesson.name))
        }
        Verdict::Answered | Verdict::Solved(_) => None,
    });
    failures.collect::<Vec<_>>().join(" | ")
}

/// Names each challenge that was solved on an older engine, with the revision.
fn older_engines(row: &Row) -> String {
    let older = row
        .lessons()
        .iter()
        .filter_map(|lesson| Some(format!("{}: revision {}", lesson.name, lesson.older_engine?)));
    older.collect::<Vec<_>>().join(" | ")
}

fn notes_column(rows: &[Row]) -> Option<Column> {
    Column::new("notes", rows, |row| row.notes.join(", and ")).unless_empty()
}

/// Returns the other columns of all forms, in the order in which they first occur.
fn form_columns(rows: &[Row]) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    let mut positions = BTreeMap::new();
    for (row, Row { cells, .. }) in rows.iter().enumerate() {
        for (heading, value) in cells {
            let position = *positions.entry(heading).or_insert_with(|| {
                columns.push(Column::new(heading, rows, |_| String::new()));
                columns.len() - 1
            });
            columns[position].cells[row].clone_from(value);
        }
    }
    columns.into_iter().filter_map(Column::unless_empty).collect()
}

/// Returns a column for each lesson that occurs, with its number of right answers or its verdict.
/// A lesson with both questions and a challenge has two.
fn lesson_columns(rows: &[Row]) -> Vec<Column> {
    let all = || rows.iter().flat_map(Row::lessons);
    // The first wording of a lesson gives the column its heading.
    let mut first_names = BTreeMap::new();
    let mut heading_of: BTreeMap<&str, &str> = BTreeMap::new();
    for lesson in all().filter(|lesson| lesson.outline.is_some()) {
        heading_of
            .insert(&lesson.name, *first_names.entry(lesson.outline).or_insert(&*lesson.name));
    }
    for lesson in all() {
        heading_of.entry(&lesson.name).or_insert(&lesson.name);
    }
    let names: BTreeSet<&str> = heading_of.values().copied().collect();
    let mut names: Vec<_> =
        names.into_iter().filter(|name| *name != GradedLesson::UNKNOWN).collect();
    names.sort_by_cached_key(|name| course_order(name));

    let mut columns = Vec::new();
    for name in names {
        let column = |heading: &str, cell: fn(&GradedLesson) -> String| {
            Column::new(heading, rows, |row| {
                row.lessons()
                    .iter()
                    .find(|lesson| heading_of[&*lesson.name] == name)
                    .map_or_default(cell)
            })
        };
        columns.push(column(name, |lesson| match (&lesson.verdict, lesson.marks.is_empty()) {
            (Verdict::Answered, true) => "finished".to_owned(),
            (verdict, true) => verdict_word(verdict).to_owned(),
            (_, false) => lesson.right().to_string(),
        }));
        let has_both = |lesson: &GradedLesson| lesson.is_challenge() && !lesson.marks.is_empty();
        if all().any(|lesson| heading_of[&*lesson.name] == name && has_both(lesson)) {
            let heading = format!("{name} (challenge)");
            columns.push(column(&heading, |lesson| verdict_word(&lesson.verdict).to_owned()));
        }
    }
    columns
}

/// Writes a line of CSV, in which everything but a number is quoted. `csv::Writer` has one style of
/// quoting for all cells, which would leave `0012345` bare or quote the marks.
fn csv_line<'a>(cells: impl Iterator<Item = &'a String>) -> String {
    let fields = cells.map(|cell| {
        let cell = without_formula(cell);
        if is_text(&cell) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell }
    });
    fields.collect::<Vec<_>>().join(",") + "\n"
}

/// Whether a cell is no number, or one that a spreadsheet would change, such as the student numbers
/// `0012345` and `12E45`.
fn is_text(cell: &str) -> bool {
    const EXACT_DIGITS_MAX: usize = 15;
    csv_core::is_non_numeric(cell.as_bytes())
        || matches!(cell.as_bytes(), [b'0', b'0'..=b'9', ..])
        || cell.contains(char::is_alphabetic)
        || cell.len() > EXACT_DIGITS_MAX
}

/// Puts an apostrophe before whatever a spreadsheet would take for a formula. In some languages, a
/// spreadsheet also begins a cell after a semicolon.
fn without_formula(cell: &str) -> String {
    let parts = cell.split(';').map(|part| {
        let start = part.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '"');
        if start.starts_with(FORMULA_STARTS) { format!("'{part}") } else { part.to_owned() }
    });
    parts.collect::<Vec<_>>().join(";")
}
