//! The table of a class, and the lessons and marks of one student.

use super::{GradePage, Message, Results};
use raftbank_grade::{GradedLesson, Mark, Row, State, Verdict};
use raftbank_ui::widgets::Icon;
use raftbank_ui::widgets::press::on;
use std::rc::Rc;
use yew::html::Scope;
use yew::prelude::*;

// The positions of the first columns. That of the notes is there only if a row has one.
const NAME: usize = 0;
const RESULT: usize = 1;
const NOTES: usize = 2;

/// Renders the first `rows_drawn` of the class's first `rows_shown` rows.
pub(super) fn class(
    results: &Results,
    rows_drawn: usize,
    rows_shown: usize,
    link: &Scope<GradePage>,
) -> Html {
    if results.rows.is_empty() || rows_drawn == 0 {
        return Html::default();
    }

    let heading: Rc<[String]> = results.table.heading.as_slice().into();
    let rows = results.rows.iter().zip(&results.table.cells).take(rows_drawn.min(rows_shown)).map(
        |(row, cells)| {
            html! { <ClassRow heading={heading.clone()} row={row.clone()} cells={cells.clone()} /> }
        },
    );
    html! {
        <>
            <table class="grade-table" aria-label="Class">
                <thead><tr>{ for heading.iter().map(|column| html! { <th scope="col">{ column }</th> }) }</tr></thead>
                <tbody>{ for rows }</tbody>
            </table>
            if results.rows.len() > rows_shown {
                <p class="grade-more">
                    { format!("{rows_shown} of {} rows are shown. The CSV has them all.", results.rows.len()) }
                    <button class="button" data-repeats="" onclick={link.callback(|_| Message::ShowMore)}>{ "Show more" }</button>
                </p>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    heading: Rc<[String]>,
    row: Row,
    cells: Vec<String>,
}

/// One submission's row. Its cells are cut to one line until the name is pressed, which also shows
/// its source, its notes and its lessons.
#[component]
fn ClassRow(RowProps { heading, row, cells }: &RowProps) -> Html {
    let is_open = use_state(|| false);
    let toggle = on(is_open.clone(), |is_open, _: MouseEvent| is_open.set(!**is_open));
    let is_waiting = row.state == State::Waiting;
    let cells = heading.iter().zip(cells).enumerate().map(|(position, (column, text))| {
        let is_notes = position == NOTES && !row.notes.is_empty();
        match position {
            NAME if !is_waiting => html! {
                <th scope="row">
                    <button aria-expanded={is_open.to_string()} onclick={&toggle}>
                        { Icon::Onward.view() }
                        if text.is_empty() { <i>{ "no name" }</i> } else { <span>{ text }</span> }
                    </button>
                </th>
            },
            NAME => html! { <th scope="row">{ text }</th> },
            RESULT => {
                let class = classes!("grade-result", (!row.is_fully_read()).then_some("is-unreadable"), is_waiting.then_some("is-waiting"));
                html! { <td {class}><span>{ text }</span></td> }
            }
            // A phone has no room for columns, and puts the heading before each cell.
            _ => html! { <td class={classes!(is_notes.then_some("grade-notes"))} data-heading={column.clone()}>if !text.is_empty() { <span>{ text }</span> }</td> },
        }
    });
    html! {
        <>
            <tr class={classes!(is_open.then_some("is-open"))}>{ for cells }</tr>
            if *is_open {
                <tr class="grade-opened">
                    <td colspan={heading.len().to_string()}>
                        <p>{ &row.source }</p>
                        <>{ for row.notes.iter().map(|note| html! { <p class="grade-notes">{ raftbank_text::sentence(note) }</p> }) }</>
                        { lessons(row) }
                    </td>
                </tr>
            }
        </>
    }
}

/// Renders a student's lessons, with a mark for each question.
pub(super) fn lessons(row: &Row) -> Html {
    let State::Graded(lessons) = &row.state else { return Html::default() };
    html! { <ul class="grade-lessons" aria-label="Lessons">{ for lessons.iter().map(lesson) }</ul> }
}

fn lesson(lesson: &GradedLesson) -> Html {
    let class = match lesson.verdict {
        Verdict::Answered => None,
        Verdict::Solved(_) => Some("is-solved"),
        Verdict::NotSolved(_) | Verdict::Unreadable(_) => Some("is-unreadable"),
    };
    html! {
        <li>
            <b>{ lesson.label() }</b>
            // The summary says the same in words.
            <span class="grade-marks" aria-hidden="true">{ for lesson.marks.iter().map(mark) }</span>
            <span class={classes!(class)}>{ lesson.summary() }</span>
        </li>
    }
}

fn mark(mark: &Mark) -> Html {
    match mark {
        Mark::Right => html! { <i class="is-right">{ Icon::Tick.view() }</i> },
        Mark::Wrong => html! { <i class="is-wrong">{ Icon::Close.view() }</i> },
        _ => html! { <i></i> },
    }
}
