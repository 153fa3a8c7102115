//! Renders the panel in which a student hands in their work.

use super::START_AFRESH;
use crate::model::command::Command;
use crate::model::hand_in::{Delivery, HandInCommand, HandInForm, OfferedLink};
use crate::platform::browser;
use crate::widgets::close_button;
use crate::widgets::press::{press, value_of};
use raftbank_engine::scenario::HandIn;
use yew::prelude::*;

const HEADLINE_ID: &str = "hand-in-headline";

pub(crate) fn panel(form: &HandInForm, is_narrow: bool, send: &Callback<Command>) -> Html {
    let close = if form.is_from_learn { Command::Learn } else { Command::Show(None) };
    let row =
        |(title, status): &(String, String)| html! { <li>{ title }<span>{ status }</span></li> };
    let (headline, body, list) = match &form.offered {
        Some(offered) => {
            ("Is the work in this browser yours?", offer(offered, form, send), "In this browser")
        }
        None if form.is_confirming && form.can_delete => {
            ("Start afresh in this browser?", deletion(form, send), "In this browser")
        }
        None => (
            "Hand in all your work with one link.",
            handing_in(form, is_narrow, send),
            "In the link",
        ),
    };
    html! {
        <div class="hand-in">
            <p class="overline"><b>{ "Homework" }</b>{ close_button(press(send, close)) }</p>
            <Headline text={headline} is_confirming={form.is_confirming} />
            { body }
            if form.offered.is_some() || form.is_confirming {
                <p class="same" aria-hidden="true"><b>{ list }</b></p>
            }
            <ul aria-label={list}>{ for form.rows.iter().map(row) }</ul>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct HeadlineProps {
    text: &'static str,
    is_confirming: bool,
}

#[component]
fn Headline(HeadlineProps { text, is_confirming }: &HeadlineProps) -> Html {
    // A lesson's button can open the question, which then replaces the lesson and that button.
    use_effect_with(*is_confirming, |&is_confirming| {
        if is_confirming {
            browser::focus_without_scrolling(HEADLINE_ID);
        }
    });
    html! { <h1 id={HEADLINE_ID} class="headline" tabindex="-1">{ *text }</h1> }
}

/// Renders the choice between merging a link, and putting it in the place of the work here.
fn offer(offered: &OfferedLink, form: &HandInForm, send: &Callback<Command>) -> Html {
    let button = |label, class, command| choice(label, class, command, send);
    html! {
        <>
            <div role="alert">{ for offered.forecast.iter().map(|text| html! { <p class="same">{ text }</p> }) }</div>
            if form.is_confirming {
                <div class="bank-question same" role="group" aria-label="Use only the link">
                    <p role="alert">{ "This deletes the work in this browser, which its owner may not have handed in. To leave it alone, open your link in a private window instead." }</p>
                    { button("Cancel", "button", HandInCommand::Confirm(false)) }
                    { button("Delete it, and use the link", "button danger", HandInCommand::Delete) }
                </div>
            } else {
                <div class="bank-question same" role="group" aria-label="Add the link">
                    { button("Yes, merge them", "button", HandInCommand::Accept(true)) }
                    if form.can_delete {
                        { button("No, use only the link", "button", HandInCommand::Confirm(true)) }
                    }
                    { button("Cancel", "button", HandInCommand::Accept(false)) }
                </div>
            }
        </>
    }
}

fn handing_in(form: &HandInForm, is_narrow: bool, send: &Callback<Command>) -> Html {
    html! {
        <>
            <p class="same" role="status">
                if let Some(restored) = &form.restored { { restored }{ " " } }
                { &form.summary }
            </p>
            <>{ for form.warnings.iter().map(|warning| html! { <p class="notice">{ warning }</p> }) }</>
            if !form.rows.is_empty() {
                { name_and_link(form, is_narrow, send) }
            }
            if form.can_delete {
                { deletion(form, send) }
            }
        </>
    }
}

/// Renders the name, the link and the buttons that pass it on. They wait for the link.
fn name_and_link(form: &HandInForm, is_narrow: bool, send: &Callback<Command>) -> Html {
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
            <div role="status">
                if let Some(notice) = form.replaced_name_notice() {
                    <p class="notice">
                        { notice }{ " " }
                        if form.can_delete { { choice(START_AFRESH, "why", HandInCommand::Confirm(true), send) } }
                    </p>
                }
            </div>
            <div class="delivery">
                <input class="field wide" readonly=true aria-label="Link" {placeholder} value={form.link.clone().unwrap_or_default()} />
                if is_narrow {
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
                <p role="alert">{ form.deletion_question() }</p>
                { button("Cancel", "button", HandInCommand::Confirm(false)) }
                { button("Delete them", "button danger", HandInCommand::Delete) }
            </div>
        } else {
            <p class="same">{ "Not your work? " }{ button(if form.rows.is_empty() { "Delete the progress" } else { "Delete these answers" }, "why", HandInCommand::Confirm(true)) }</p>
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
