//! Renders the panel in which a student hands in their work.

use crate::model::command::Command;
use crate::model::hand_in::{Delivery, HandInCommand, HandInForm};
use crate::platform::browser;
use crate::widgets::close_button;
use crate::widgets::press::{press, value_of};
use raftbank_engine::scenario::HandIn;
use yew::prelude::*;

const HEADLINE_ID: &str = "hand-in-headline";

pub(crate) fn panel(form: &HandInForm, is_phone: bool, send: &Callback<Command>) -> Html {
    let close = if form.is_from_learn { Command::Learn } else { Command::Show(None) };
    let row =
        |(title, status): &(String, String)| html! { <li>{ title }<span>{ status }</span></li> };
    html! {
        <div class="hand-in">
            <p class="overline"><b>{ "Homework" }</b>{ close_button(press(send, close)) }</p>
            <h1 id={HEADLINE_ID} class="headline" tabindex="-1">{ "Hand in all your work with one link." }</h1>
            if let Some(offered) = &form.offered {
                <div class="bank-question same" role="group" aria-label="Add the link">
                    <p role="alert">{ format!("The link gives the name “{}”, but the work in this browser is by “{}”. Once merged, they can’t be separated.", offered.name, form.name) }</p>
                    { choice("Cancel", "button", HandInCommand::Accept(false), send) }
                    { choice("Both are mine", "button", HandInCommand::Accept(true), send) }
                </div>
            }
            <p class="same" role="status">
                if let Some(restored) = &form.restored { { restored }{ " " } }
                { &form.summary }
            </p>
            <>{ for form.warnings.iter().map(|warning| html! { <p class="notice">{ warning }</p> }) }</>
            if !form.rows.is_empty() {
                { name_and_link(form, is_phone, send) }
            }
            if form.can_delete {
                { deletion(form, send) }
            }
            <ul aria-label="In the link">{ for form.rows.iter().map(row) }</ul>
        </div>
    }
}

/// Renders the name, the link and the buttons that pass it on. They wait for the link.
fn name_and_link(form: &HandInForm, is_phone: bool, send: &Callback<Command>) -> Html {
    let oninput =
        send.reform(|event: InputEvent| Command::HandIn(HandInCommand::Name(value_of(&event))));
    let button = |label: &'static str, class: &'static str, delivery| {
        html! { <button {class} disabled={form.link.is_none()} onclick={press(send, Command::Deliver(delivery))}>{ label }</button> }
    };
    let placeholder = if form.has_name() { "" } else { "Type your name first" };
    html! {
        <>
            <label class="set">
                <h3>{ "Your name" }</h3>
                <input class="field wide" autocomplete="name" maxlength={HandIn::NAME_MAX.to_string()} value={form.name.clone()} {oninput} />
            </label>
            <div class="delivery">
                <input class="field wide" readonly=true aria-label="Link" {placeholder} value={form.link.clone().unwrap_or_default()} />
                if is_phone {
                    { button("Send", "button", Delivery::Send) }
                }
                { button(if form.is_copied { "Copied" } else { "Copy" }, "button go", Delivery::Copy) }
            </div>
            if form.is_in_frame {
                <p class="same">{ "To keep this work, add it outside the frame. " }{ button("Open the link in a new tab", "why", Delivery::OwnTab) }</p>
            } else {
                <p class="same">{ "Keep a copy: Safari deletes answers after a week without a visit. Opening the link brings them back, on any device." }</p>
            }
            if let Some(warning) = form.length_warning() {
                <p class="same">{ warning }{ " " }{ button("Save the file", "why", Delivery::File) }</p>
            }
        </>
    }
}

/// Renders the button that clears the browser for the next student, or its question.
fn deletion(form: &HandInForm, send: &Callback<Command>) -> Html {
    let button = |label, class, command| choice(label, class, command, send);
    html! {
        if form.is_confirming {
            <div class="bank-question same" role="group" aria-label="Delete these answers">
                <p role="alert">{ "Delete the name, the answers, the solutions and the progress in Learn from this browser? Links that were handed in still work." }</p>
                { button("Cancel", "button", HandInCommand::Confirm(false)) }
                { button("Delete them", "button danger", HandInCommand::Delete) }
            </div>
        } else {
            <p class="same">{ "Not your work? " }{ button("Delete these answers", "why", HandInCommand::Confirm(true)) }</p>
        }
    }
}

/// Renders a button that is gone once it is pressed, and so gives the focus to the headline.
fn choice(
    label: &'static str,
    class: &'static str,
    command: HandInCommand,
    send: &Callback<Command>,
) -> Html {
    let onclick = send.reform(move |_: MouseEvent| {
        browser::focus_without_scrolling(HEADLINE_ID);
        Command::HandIn(command.clone())
    });
    html! { <button {class} {onclick}>{ label }</button> }
}
