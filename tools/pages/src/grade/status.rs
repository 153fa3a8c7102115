//! The headline above a class's table, or above one student's work.

use raftbank_grade::{Row, State};
use raftbank_text::{count, plural, sentence};

/// Says how many of a class's submissions are graded.
pub(super) fn of_class(rows: &[Row]) -> String {
    let count_if = |holds: fn(&Row) -> bool| rows.iter().filter(|row| holds(row)).count();
    let waiting = count_if(|row| row.state == State::Waiting);
    let graded = count_if(|row| matches!(row.state, State::Graded(_)));
    let incomplete = count_if(|row| !row.is_fully_read());
    let unreadable = rows.len() - waiting - graded;
    if rows.is_empty() {
        return "No link was found.".to_owned();
    }
    if waiting > 0 {
        return format!("Grading {}…", count(rows.len(), "link"));
    }

    let mut sentences = vec![match graded {
        0 => "No submission is graded.".to_owned(),
        _ => format!("{} {} graded.", count(graded, "submission"), plural(graded, "is", "are")),
    }];
    if unreadable > 0 {
        sentences.push(format!("{unreadable} cannot be read."));
    }
    let partial = incomplete - unreadable;
    if partial > 0 {
        let have = plural(partial, "has", "have");
        sentences.push(format!("{partial} {have} a lesson that cannot be read."));
    }
    sentences.join(" ")
}

/// Points to the rows that have notes, which may be far down the table. It is empty if there are none.
pub(super) fn of_notes(rows: &[Row]) -> String {
    match rows.iter().filter(|row| !row.notes.is_empty()).count() {
        0 => String::new(),
        marked => format!(
            "{} {} a note. Press a name to read it.",
            count(marked, "row"),
            plural(marked, "has", "have")
        ),
    }
}

/// Returns the headline for one student's link, and the sentence below it.
pub(super) fn of_student(row: &Row) -> (String, String) {
    match &row.state {
        State::Waiting => ("Grading this link…".to_owned(), String::new()),
        State::Unreadable(why) => ("This link cannot be read.".to_owned(), sentence(why)),
        State::Graded(_) if row.name.is_empty() => {
            ("This link gives no name.".to_owned(), sentence(&row.summary()))
        }
        State::Graded(_) => {
            (format!("This link gives the name “{}”.", row.name), sentence(&row.summary()))
        }
    }
}
