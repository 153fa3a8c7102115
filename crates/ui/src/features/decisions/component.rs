//! Renders the latest decisions: the one that has the headline, and the list of the others.

use super::{Current, Line};
use crate::features::sidebar::component::{explained, further_reading};
use crate::model::command::Command;
use crate::model::shortcuts::Stride;
use crate::widgets::press::press;
use yew::prelude::*;

pub(crate) fn current(current: &Current, send: &Callback<Command>) -> Html {
    let one_event = html! {
        <button type="button" class="why" data-repeats="" onclick={press(send, Command::Step(Stride::Event))}>{ "One event" }</button>
    };
    html! { <>{ explained(&current.explanation) }{ further_reading(&current.reading, one_event, send) }</> }
}

/// Renders the list. It is no live region, because a playing bank would never let a reader finish.
pub(crate) fn list(lines: &[Line], send: &Callback<Command>) -> Html {
    let row = |line: &Line| {
        html! {
            <li key={line.event}>
                <button type="button" title="Go back to this moment" onclick={press(send, Command::Jump(line.event))}>
                    <time>{ &line.time }</time>{ " " }<span>{ &line.text }</span>
                </button>
            </li>
        }
    };
    html! { <ol class="decisions" aria-label="Latest decisions">{ for lines.iter().map(row) }</ol> }
}
