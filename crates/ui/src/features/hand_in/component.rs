//! Renders the panel in which a student hands in their work, and the question whose work it is.

use super::whose::{Choice, WhoseWork};
use crate::features::sidebar::component::title;
use crate::model::command::Command;
use crate::model::hand_in::{Delivery, HandInCommand, HandInForm, WorkbookCommand};
use crate::platform::browser;
use crate::widgets::close_button;
use crate::widgets::press::{on, press, value_of};
use raftbank_scenario::HandIn;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const HEADLINE_ID: &str = "hand-in-headline";

pub(crate) fn panel(form: &HandInForm, is_narrow: bool, send: &Callback<Command>) -> Html {
    let row =
        |(title, status): &(String, String)| html! { <li>{ title }<span>{ status }</span></li> };
    let (headline, body, list) = if form.is_confirming {
        ("Delete this work?", deletion(form, send), "In this browser")
    } else {
        ("Hand in all your work with one link.", handing_in(form, is_narrow, send), "In the link")
    };
    html! {
        <div class="hand-in">
            <p class="overline"><b>{ "Homework" }</b>{ close_button(press(send, form.close())) }</p>
            <Headline text={headline} takes_focus={form.is_confirming} />
            { body }
            if form.is_confirming {
                <p class="same" aria-hidden="true"><b>{ list }</b></p>
            }
            <ul aria-label={list}>{ for form.rows.iter().map(row) }</ul>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct QuestionProps {
    pub question: Rc<WhoseWork>,
    pub send: Callback<Command>,
}

/// The question whose work this is. It takes the place of a lesson or of the panel.
#[component]
pub(crate) fn WhoseWorkView(QuestionProps { question, send }: &QuestionProps) -> Html {
    let field = use_node_ref();
    // A long list may have been scrolled, and what follows it begins at the top.
    use_effect_with((), |()| || browser::scroll_to_start("aside.sidebar"));
    let onsubmit = on((send.clone(), field.clone()), |(send, field), event: SubmitEvent| {
        event.prevent_default();
        let name = field.cast::<HtmlInputElement>().map(|field| field.value());
        send.emit(Command::Workbook(WorkbookCommand::Begin(name.unwrap_or_default())));
    });
    let choice = |Choice { id, label, details }: &Choice| {
        let onclick = press(send, Command::Workbook(WorkbookCommand::Continue(id.clone())));
        html! { <li key={id.as_str()}><button type="button" {onclick}><b>{ label }</b>{ " " }<span>{ details }</span></button></li> }
    };
    html! {
        <>
            { title(&question.title, send) }
            <Headline text={question.headline} takes_focus=true />
            <ul class="workbooks" aria-label="Work in this browser">{ for question.choices.iter().map(choice) }</ul>
            <form class="footer new-workbook" {onsubmit}>
                <p>{ &question.explanation }</p>
                if question.asks_for_name {
                    <input ref={field} class="field wide" aria-label="Your name" placeholder="Name (optional)" autocomplete="off" maxlength={HandIn::NAME_MAX.to_string()} />
                }
                <button class="button">{ question.begin }</button>
            </form>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct HeadlineProps {
    text: &'static str,
    /// Whether it is a question, which has replaced the button that led to it.
    takes_focus: bool,
}

#[component]
fn Headline(HeadlineProps { text, takes_focus }: &HeadlineProps) -> Html {
    use_effect_with(*takes_focus, |&takes_focus| {
        if takes_focus {
            browser::focus_without_scrolling(HEADLINE_ID);
        }
    });
    html! { <h1 id={HEADLINE_ID} class="headline" tabindex="-1">{ *text }</h1> }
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
            <p class="same workbook-links">
                if let Some(label) = form.other_student.as_ref().filter(|_| !form.has_other_name()) {
                    <button class="why" onclick={press(send, Command::Workbook(WorkbookCommand::Ask))}>{ label }</button>
                }
                if form.can_delete {
                    { choice(if form.rows.is_empty() { "Delete the progress" } else { "Delete these answers" }, "why", HandInCommand::Confirm(true), send) }
                }
            </p>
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
    let onchange = send.reform(|_: Event| Command::HandIn(HandInCommand::NameTyped));
    let oncopy = send.reform(|_: Event| Command::HandIn(HandInCommand::Copied));
    let placeholder = match (form.has_other_name(), form.has_name()) {
        (true, _) => "Choose above first",
        (false, false) => "Type your name first",
        (false, true) => "",
    };
    html! {
        <>
            <label class="set">
                <h3>{ "Your name" }</h3>
                <input class="field wide" autocomplete="off" maxlength={HandIn::NAME_MAX.to_string()} value={form.name.clone()} {oninput} {onchange} />
            </label>
            if form.has_other_name() {
                <div class="bank-question same other-name" role="group" aria-label="Another name">
                    <p role="alert">{ format!("These are the answers of “{}”.", form.owner) }</p>
                    <button class="button" onclick={press(send, Command::Workbook(WorkbookCommand::Ask))}>{ format!("I am not {}", form.owner) }</button>
                    if form.has_name() { { choice(&format!("I am {}: correct the name", form.owner), "button", HandInCommand::CorrectName, send) } }
                </div>
            }
            <div class="delivery">
                <input class="field wide" readonly=true aria-label="Link" {placeholder} {oncopy} value={form.link.clone().unwrap_or_default()} />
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

fn deletion(form: &HandInForm, send: &Callback<Command>) -> Html {
    html! {
        <div class="bank-question same" role="group" aria-label="Delete these answers">
            <p role="alert">{ form.deletion_question() }</p>
            { choice("Cancel", "button", HandInCommand::Confirm(false), send) }
            { choice("Delete them", "button danger", HandInCommand::Delete, send) }
        </div>
    }
}

/// Renders a button that is gone once it is pressed, and so gives the focus to the headline.
fn choice(
    label: &str,
    class: &'static str,
    command: HandInCommand,
    send: &Callback<Command>,
) -> Html {
    let onclick = send.reform(move |_: MouseEvent| {
        browser::focus_without_scrolling(HEADLINE_ID);
        Command::HandIn(command.clone())
    });
    html! { <button {class} {onclick}>{ label.to_owned() }</button> }
}
