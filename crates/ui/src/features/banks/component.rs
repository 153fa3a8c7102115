//! Renders the status in the top bar, and the list of banks in the sidebar.

use super::{BankList, Row, SaveStatus, checked_name};
use crate::model::command::{BanksCommand, Command};
use crate::model::selection::Panel;
use crate::platform::browser;
use crate::widgets::close_button;
use crate::widgets::press::{on, press, value_of};
use raftbank_text::sentence;
use yew::prelude::*;

/// Renders the status, as a button that opens or closes the list.
pub(crate) fn status_button(
    status: &SaveStatus,
    is_list_open: bool,
    send: &Callback<Command>,
) -> Html {
    let tone = (*status == SaveStatus::Saved).then_some("saved");
    let toggle = Command::Show((!is_list_open).then_some(Panel::Banks));
    html! {
        <div class={classes!("save-status", tone)} role="status" aria-label="Saving">
            <button title="Your banks" aria-expanded={is_list_open.to_string()} onclick={press(send, toggle)}>
                <b>{ status.word() }</b>
                if let Some(advice) = status.advice() {
                    { " " }<span>{ advice }</span>
                }
            </button>
        </div>
    }
}

/// The parts of the page that the panel shows besides the list.
pub(crate) struct Context<'a> {
    pub status: &'a SaveStatus,
    /// The response to the last command.
    pub notice: Option<&'a str>,
    /// The seed of a new bank.
    pub seed: u64,
}

/// Renders *Your banks*: the status, the actions for the whole list, and a row for each bank.
pub(crate) fn panel(list: &BankList, context: &Context, send: &Callback<Command>) -> Html {
    let Context { status, notice, seed } = context;
    let headline = match status.advice() {
        Some(advice) => format!("{}. {advice}", status.word()),
        None => "Raftbank keeps a bank that you have used until you delete it.".to_owned(),
    };
    let shows_own = list.rows.iter().any(|row| row.is_shown);
    html! {
        <>
            <p class="overline"><b>{ "Your banks" }</b>{ close_button(press(send, Command::Show(None))) }</p>
            <h1 id="banks-headline" class="headline" tabindex="-1">{ headline }</h1>
            if let Some(explanation) = status.explanation() {
                <p class="note">{ explanation }</p>
            }
            <div class="actions">
                if let Some((name, command)) = status.remedy() {
                    <button class="button go" onclick={press(send, command)}>{ name }</button>
                }
                if shows_own {
                    <button class="button" onclick={press(send, Command::Reset { seed: *seed })}>{ "Start again" }</button>
                }
                <button class="button" onclick={press(send, Command::ChooseFile)}>{ "Open a file" }</button>
            </div>
            if let Some(problem) = &list.problem {
                <p class="notice">{ problem }</p>
            }
            if let Some(notice) = notice {
                <p class="notice banks-notice" role="alert">{ *notice }</p>
            }
            <ul class="banks" aria-label="Your banks">
                { for list.rows.iter().map(|row| html! { <BankRow key={row.id.0.clone()} row={row.clone()} can_change={list.can_change} {send} /> }) }
            </ul>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    row: Row,
    can_change: bool,
    send: Callback<Command>,
}

/// The controls that a row shows.
#[derive(Clone, Copy, PartialEq)]
enum Mode {
    Buttons,
    Renaming,
    Deleting,
}

/// One bank in the list. Its buttons give way to a form for renaming, or a question for deleting.
#[component]
fn BankRow(props: &RowProps) -> Html {
    let RowProps { row, can_change, send } = props;

    // The mode is `None` until a button is used, so that opening the list does not move the focus.
    let mode = use_state_eq(|| None::<Mode>);
    let typed = use_state(String::new);
    let node = use_node_ref();
    // The control that had the focus is gone when the mode changes.
    use_effect_with(*mode, {
        let node = node.clone();
        move |mode| {
            if mode.is_some()
                && let Some(element) = node.cast::<web_sys::Element>()
                && let Ok(Some(first)) = element.query_selector("input, button")
            {
                browser::focus_on(&first);
                browser::select_field(".banks input:focus");
            }
        }
    });
    let change_to = |next: Mode| on(mode.setter(), move |mode, _: MouseEvent| mode.set(Some(next)));
    // These commands remove the button that sends them.
    let send_and_refocus = |sent: BanksCommand| {
        send.reform(move |_: MouseEvent| {
            browser::focus_without_scrolling("banks-headline");
            Command::Banks(sent.clone())
        })
    };
    let button = |label: &'static str, onclick: Callback<MouseEvent>| {
        html! { <button class="why" aria-label={format!("{label} {}", row.name)} {onclick}>{ label }</button> }
    };
    let controls = match mode.unwrap_or(Mode::Buttons) {
        Mode::Buttons => {
            let rename = on((typed.setter(), row.name.clone()), {
                let begin = change_to(Mode::Renaming);
                move |(typed, name), event| {
                    typed.set(name.clone());
                    begin.emit(event);
                }
            });
            html! {
                <p key="buttons" class="bank-actions">
                    if row.is_shown {
                        <span>{ "Shown" }</span>
                    } else {
                        { button("Open", send_and_refocus(BanksCommand::Open(row.id.clone()))) }
                    }
                    if *can_change { { button("Rename", rename) } }
                    { button("Download", press(send, Command::Banks(BanksCommand::Download(row.id.clone())))) }
                    if *can_change { { button("Delete", change_to(Mode::Deleting)) } }
                </p>
            }
        }
        Mode::Renaming => rename_form(row, &typed, &mode, send),
        // The question takes the place of Delete, so a double click cannot confirm it.
        Mode::Deleting => html! {
            <div key="question" class="bank-question" role="group" aria-label="Delete this bank">
                <p role="alert">{ &row.question }</p>
                <button class="button" onclick={change_to(Mode::Buttons)}>{ "Cancel" }</button>
                <button class="button danger" onclick={send_and_refocus(BanksCommand::Delete(row.id.clone()))}>{ "Delete it" }</button>
            </div>
        },
    };
    html! {
        <li ref={node} aria-current={row.is_shown.then_some("true")}>
            <b>{ &row.name }</b>
            <p>{ &row.balances }</p>
            <p class="bank-details">{ &row.details }</p>
            { controls }
        </li>
    }
}

/// Renders the field for a new name. Escape cancels, and only a valid name can be submitted.
fn rename_form(
    row: &Row,
    typed: &UseStateHandle<String>,
    mode: &UseStateHandle<Option<Mode>>,
    send: &Callback<Command>,
) -> Html {
    let error = checked_name(typed).err();
    let close = on(mode.setter(), |mode, ()| mode.set(Some(Mode::Buttons)));
    let oninput = on(typed.setter(), |typed, event: InputEvent| typed.set(value_of(&event)));
    let onkeydown = on(close.clone(), |close, event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            close.emit(());
        }
    });
    let state = (row.id.clone(), typed.clone(), close.clone(), send.clone());
    let onsubmit = on(state, |(id, typed, close, send), event: SubmitEvent| {
        event.prevent_default();
        if let Ok(name) = checked_name(typed) {
            send.emit(Command::Banks(BanksCommand::Rename(id.clone(), name.to_owned())));
            close.emit(());
        }
    });
    html! {
        <form key="name" class="bank-question" {onsubmit}>
            <input class="field wide" aria-label="Name of the bank" autocomplete="off" value={(**typed).clone()}
                aria-invalid={error.is_some().to_string()} {oninput} {onkeydown} />
            if let Some(error) = error {
                <p class="wrong" role="alert">{ sentence(&error.to_string()) }</p>
            }
            <button type="button" class="button" onclick={close.reform(|_: MouseEvent| ())}>{ "Cancel" }</button>
            <button class="button go">{ "Rename" }</button>
        </form>
    }
}
