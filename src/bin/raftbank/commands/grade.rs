//! `raftbank grade`: one row for each submission, and the questions that somebody missed.
//!
//! This reads the files and prints the rows. `raftbank-grade` does the rest, as it does for the page.

use crate::support::interrupt::{Interrupt, PARTIAL};
use crate::support::terminal::{self, Progress, errln, outln};
use crate::support::{columns, files, source};
use clap::Args;
use raftbank::input::Link;
use raftbank_grade::{CAVEAT, Class, QuestionTally, Table, TextFile};
use std::error::Error;
use std::path::Path;
use std::process::ExitCode;

/// The work between two looks at the clock, in simulation steps.
const STEPS_PER_UPDATE: u64 = 10_000;

/// The widest cell that widens its column. A longer one only shifts the rest of its own line.
const COLUMN_WIDTH_MAX: usize = 60;

/// The width of the bar of an option that every student chose.
const BAR_WIDTH: usize = 10;

#[derive(Args)]
pub(super) struct Arguments {
    /// The links that students handed in, or files that have them: a list, saved mail, or a form's
    /// export as CSV. A folder or a ZIP file stands for the files in it, and '-' reads standard
    /// input. Quote each link, because the shell takes an '&' for a command.
    #[arg(value_name = "LINK or FILE", required = true)]
    sources: Vec<String>,
    /// Prints the rows as CSV, in UTF-8. A new file gets a byte order mark if it has a letter such
    /// as é, since Excel needs that. A pipe gets none.
    #[arg(long)]
    csv: bool,
}

/// Grades all links. The exit code is 1 if a submission has no link, or one that cannot be read.
pub(super) fn main(arguments: &Arguments) -> ExitCode {
    // Every argument gets at least one row, even if it is unreadable, so that no work goes missing.
    let mut class = Class::default();
    for (number, argument) in (1..).zip(&arguments.sources) {
        add_argument(&mut class, &format!("link {number}"), argument);
    }

    let interrupt = Interrupt::catch();
    let mut progress = Progress::start("grading");
    while !class.advance(STEPS_PER_UPDATE) && !interrupt.has_come() {
        class.supply_built_in();
        let (done, all) = class.progress();
        progress.update(done as f64 / all as f64);
    }

    let rows = class.rows();

    // With CSV, the caveat goes to standard error, to keep it out of the spreadsheet.
    if arguments.csv {
        let csv = class.csv();
        if !csv.is_ascii() && terminal::begins_file() {
            terminal::print("\u{feff}");
        }
        terminal::print(&csv);
        errln!("{CAVEAT}");
    } else {
        print(class.table(), rows.iter().any(|row| !row.notes.is_empty()));
        class.questions().iter().filter(|tally| tally.missed() > 0).for_each(print_question);
        outln!("\n{CAVEAT}");
    }
    class.remarks().iter().for_each(|remark| errln!("{remark}"));
    let unread = rows.iter().filter(|row| !row.is_fully_read()).count();
    if unread > 0 {
        errln!("{unread} of {} could not be read.", rows.len());
    }
    let (done, all) = class.progress();
    if done < all {
        errln!("{PARTIAL} It covers {done} of {all} rows. The others say 'waiting'.");
    }
    interrupt.finish();
    ExitCode::from(u8::from(unread > 0))
}

/// Adds the rows of a link, a file or a folder. `position` names a row that comes from no file.
fn add_argument(class: &mut Class, position: &str, argument: &str) {
    // A link may contain `?` or `*`, so it must be recognised before a file pattern is.
    if raftbank_grade::count_links(argument) > 1 {
        return class.add(position, argument);
    }
    if Link::find(argument).is_some() {
        return class.add_link(position, argument);
    }
    let paths = match files::find_except(Path::new(argument), None, raftbank_grade::is_hidden) {
        Ok(paths) => paths,
        Err(why) => return class.add_unreadable(&source::name(argument), &why.to_string()),
    };
    for path in paths {
        let Err(why) = add_file(class, &path) else { continue };
        let name = source::name(&path);
        // Only an argument that names no file may have been meant as a link.
        if path.exists() || source::is_stdin(&path) {
            class.add_unreadable(&name, &why.to_string());
        } else {
            let why =
                format!("'{name}' is not a link to a lesson, and cannot be read as a file: {why}");
            class.add_unreadable(position, &why);
        }
    }
}

fn add_file(class: &mut Class, path: &Path) -> Result<(), Box<dyn Error>> {
    let bytes = raftbank_grade::read_needed(source::open(path)?)?;
    let files = raftbank_grade::unpack(&path.to_string_lossy(), &bytes);
    for TextFile { path, text, code_page, note } in files {
        let name = if source::is_stdin(&path) { source::name(&path) } else { path.clone() };
        match text {
            Ok(text) => class.add_file(&path, &text, code_page),
            Err(why) => class.add_unreadable(&name, &why.to_string()),
        }
        if let Some(note) = note {
            errln!("{name}: {note}");
        }
    }
    Ok(())
}

fn print(mut table: Table, has_notes: bool) {
    // The name leads, and the path moves to the end, where only the notes follow it.
    let path_column = table.heading.len() - 1 - usize::from(has_notes);
    for line in std::iter::once(&mut table.heading).chain(&mut table.cells) {
        line[..=path_column].rotate_left(1);
    }

    // A row without a name would otherwise look like the rest of the one above.
    for line in table.cells.iter_mut().filter(|line| line[0].is_empty()) {
        "(no name)".clone_into(&mut line[0]);
    }
    let lines = || std::iter::once(&table.heading).chain(&table.cells);
    let width = |column: usize| {
        let widths = lines().map(|line| line[column].chars().count());
        // The path may be long, but is much the same on every line.
        widths
            .filter(|width| column == path_column || *width <= COLUMN_WIDTH_MAX)
            .max()
            .unwrap_or_default()
    };
    let widths: Vec<usize> = (0..table.heading.len()).map(width).collect();
    for line in lines() {
        outln!("{}", columns::line(line, &widths));
    }
}

fn print_question(tally: &QuestionTally) {
    let print_bar = |students: usize, sign: &str, text: &str| {
        let bar = "#".repeat((students * BAR_WIDTH).div_ceil(tally.students()));
        outln!("  {students:>4} {bar:BAR_WIDTH$} {sign:5} {text}");
    };
    outln!("\n{}\n  {} {}", tally.summary(), tally.situation, tally.text);
    for (position, (text, students)) in tally.options.iter().enumerate() {
        print_bar(*students, if position == tally.right { "right" } else { "" }, text);
    }
    if tally.skipped > 0 {
        print_bar(tally.skipped, "", "(skipped)");
    }
    outln!("  {}", tally.link());
}
