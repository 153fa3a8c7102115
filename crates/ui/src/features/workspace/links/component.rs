//! Renders the Links view: the matrix of links and the list of messages in flight.

use super::{Cell, InFlightMessage, Links, Matrix};
use crate::features::diagram::component::legend::drawing;
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::platform::browser;
use crate::widgets::Glyph;
use crate::widgets::entry::term_tint;
use crate::widgets::press::on;
use raftbank_bank::base::MessageId;
use raftbank_bank::channel::DropReason;
use raftbank_sim::sim::Action;
use std::rc::Rc;
use yew::prelude::*;

pub(crate) fn links_view(links: &Links, matrix: Html, send: &Callback<Command>) -> Html {
    html! { <div class="links">{ matrix }{ messages(links, send) }</div> }
}

/// Renders the matrix. A click selects a link, and a second click cuts or restores it.
pub(crate) fn matrix(links: &Rc<Matrix>, send: &Callback<Command>) -> Html {
    let onclick = on((links.clone(), send.clone()), move |(links, send), event: MouseEvent| {
        let Some((row, column)) = clicked_cell(&event) else { return };
        let Some(cell) = links.cell(row, column) else { return };
        let (from, to) = (links.ends[row], links.ends[column]);
        send.emit(match cell.cut {
            None if cell.is_selected => Command::Act(Action::Cut { from, to }),
            // `Mend` restores one cut link, and cannot undo a partition.
            Some(reason) if cell.is_selected && reason != DropReason::Partition => {
                Command::Act(Action::Mend { from, to })
            }
            _ => Command::Select(Some(Selection::Link(from, to))),
        });
    });
    let onkeydown = on(links.clone(), move |links, event: KeyboardEvent| {
        let next = clicked_cell(&event).and_then(|at| links.next(at, &event.key()));
        if let Some((row, column)) = next {
            event.prevent_default();
            browser::focus(&format!("link-{row}-{column}"));
        }
    });
    // Only one cell is a tab stop. The arrow keys reach the others.
    let cells = links.rows.iter().flatten();
    let selected =
        cells.enumerate().find(|(_, cell)| cell.as_ref().is_some_and(|cell| cell.is_selected));
    // Without a selection it is cell 1, because cell 0 would link a server to itself.
    let stop = selected.map_or(1, |(position, _)| position);
    let cell = |row: usize, column: usize| {
        let is_stop = stop == row * links.ends.len() + column;
        links.cell(row, column).map(|cell| view_cell(links, (row, column), cell, is_stop))
    };
    html! {
        <table class="matrix" role="grid" aria-label="Links, from the rows to the columns" {onclick} {onkeydown}>
            <thead>
                <tr><th>{ "from, to" }</th><>{ for links.ends.iter().map(|end| html! { <th scope="col">{ end.to_string() }</th> }) }</></tr>
            </thead>
            <tbody>
                { for links.ends.iter().enumerate().map(|(row, end)| html! {
                    <tr>
                        <th scope="row">{ end.to_string() }</th>
                        <>{ for (0..links.ends.len()).map(|column| html! { <td>{ for cell(row, column) }</td> }) }</>
                    </tr>
                }) }
            </tbody>
        </table>
    }
}

fn view_cell(links: &Matrix, (row, column): (usize, usize), cell: &Cell, is_stop: bool) -> Html {
    let name = format!("{} to {}: {}", links.ends[row], links.ends[column], cell.description());
    let class = if cell.cut.is_some() { Some("cut") } else { cell.is_own.then_some("own") };
    html! {
        <button type="button" id={format!("link-{row}-{column}")} {class} value={format!("{row} {column}")} aria-label={name}
            aria-pressed={cell.is_selected.to_string()} tabindex={if is_stop { "0" } else { "-1" }}>
            if cell.cut.is_some() {
                { "✕" }
            } else {
                { &cell.delay }
                <>{ for cell.loss.iter().map(|loss| html! { <small>{ format!("{loss}% lost") }</small> }) }</>
            }
        </button>
    }
}

fn clicked_cell(event: &Event) -> Option<(usize, usize)> {
    let value = browser::closest_value(event, "button")?;
    let (row, column) = value.split_once(' ')?;
    Some((row.parse().ok()?, column.parse().ok()?))
}

fn messages(links: &Links, send: &Callback<Command>) -> Html {
    let by = links.hold_back;
    let onclick = send.reform(move |event: MouseEvent| {
        let value = browser::closest_value(&event, "button").unwrap_or_default();
        let (action, message) = value.split_once(' ').unwrap_or_default();
        let message = MessageId(message.parse().unwrap_or_default());
        match action {
            "drop" => Command::Act(Action::Drop { message }),
            "delay" => Command::Act(Action::Delay { message, by }),
            "duplicate" => Command::Act(Action::Duplicate { message }),
            _ => Command::Select(Some(Selection::Message(message))),
        }
    });
    let more = match links.more {
        0 if links.messages.is_empty() => "No messages. ".to_owned(),
        0 => String::new(),
        more => format!("And {more} more. "),
    };
    html! {
        <div class="in-flight">
            <h2>{ "Messages in flight" }</h2>
            <ul class={term_tint(links.term)} {onclick}>{ for links.messages.iter().map(message) }</ul>
            <p class="same">{ more }{ "Delays are in milliseconds. Press a cell to select its link, and again to cut it." }</p>
        </div>
    }
}

/// Renders a message in flight, with the buttons that drop, delay and duplicate it.
fn message(message: &InFlightMessage) -> Html {
    let InFlightMessage { id, direction, name, .. } = message;
    let action = |verb: &str, label: &'static str| {
        html! { <button type="button" value={format!("{verb} {}", id.0)} aria-label={format!("{label}: {name}, {direction}")}>{ label }</button> }
    };
    html! {
        <li key={id.0} class={message.is_selected.then_some("mine")}>
            <button type="button" value={format!("select {}", id.0)}>
                { if message.is_refusal { Glyph::Refused.view() } else { drawing(message.sign) } }
                <b>{ direction }</b><span>{ name }</span><span>{ &message.arrives }</span>
            </button>
            { action("drop", "Drop") }{ action("delay", "Delay") }{ action("duplicate", "Duplicate") }
        </li>
    }
}
