//! Renders a form of Settings: its choices and fields, each with its refusal, and its buttons.

use crate::features::settings::edits::Refusal;
use crate::features::settings::view::{FieldView, FormView, Pending, Row, SeedView};
use crate::model::command::settings::Field;
use crate::model::command::{Command, SettingsCommand};
use crate::widgets::choices;
use crate::widgets::press::{press, value_of};
use yew::prelude::*;

type Edit = Callback<SettingsCommand>;

pub(super) fn view(form: &FormView, send: &Callback<Command>) -> Html {
    let edit = send.reform(Command::Settings);
    let onsubmit = edit.reform(|event: SubmitEvent| {
        event.prevent_default();
        SettingsCommand::Apply
    });
    let is_edited = form.pending != Pending::Nothing;
    html! {
        <form class="settings" {onsubmit} novalidate=true>
            <>{ for form.rows.iter().map(|view| row(view, &edit)) }</>
            <>{ for form.fields.iter().map(|view| field(view, &edit)) }</>
            <>{ for form.seed.iter().map(|view| seed(view, &edit)) }</>
            <p class={classes!("effect", form.is_refused.then_some("wrong"))} role="status">{ &form.note }</p>
            // Each button has a place of its own, so that a double press never hits another.
            <div class="actions">
                <button type="submit" class={classes!("button", is_edited.then_some("go"))}>
                    { if form.pending == Pending::NewBank { "Start a new bank" } else { "Apply" } }
                </button>
                if is_edited {
                    <button type="button" class="button" onclick={press(&edit, SettingsCommand::Cancel)}>{ "Cancel" }</button>
                }
                if form.offers_undo {
                    <button type="button" class="button undo" onclick={press(send, Command::Undo)}>{ "Undo" }</button>
                }
            </div>
        </form>
    }
}

fn row(row: &Row, edit: &Edit) -> Html {
    html! {
        <div class="choice-row">
            <p><b>{ row.name }</b><span>{ &row.remark }</span></p>
            { choices(row.name, &row.choices, row.chosen, &edit.reform(SettingsCommand::Choose)) }
            <>{ for row.fields.iter().map(|view| field(view, edit)) }</>
        </div>
    }
}

fn field(view: &FieldView, edit: &Edit) -> Html {
    let field = view.field;
    let error_id = format!("{}-says", field.id());
    let is_invalid = view.refusal.is_some().to_string();
    let oninput =
        edit.reform(move |event: InputEvent| SettingsCommand::Edit(field, value_of(&event)));
    html! {
        <div key={field.id()} class="setting">
            <label for={field.id()}>{ field.label() }</label>
            if field == Field::History {
                <textarea id={field.id()} class="field wide" rows="2" placeholder="Alice Bob 10" value={view.text.clone()} {oninput}
                    aria-invalid={is_invalid} aria-describedby={error_id.clone()} />
            } else {
                <input id={field.id()} class="field" inputmode="decimal" autocomplete="off" value={view.text.clone()} {oninput}
                    aria-invalid={is_invalid} aria-describedby={error_id.clone()} />
            }
            if let Some(note) = &view.note {
                <p role="status">{ note }</p>
            }
            if let Some(Refusal { why, cure, .. }) = &view.refusal {
                <p id={error_id.clone()} class="wrong" role="alert">{ why }<super::ScrollTo id={error_id} /></p>
                if let Some(cure) = cure {
                    <button type="button" class="button" onclick={press(edit, SettingsCommand::FitTimeouts)}>{ cure }</button>
                }
            }
        </div>
    }
}

fn seed(SeedView { text, error }: &SeedView, edit: &Edit) -> Html {
    let oninput = edit.reform(|event: InputEvent| SettingsCommand::EditSeed(value_of(&event)));
    html! {
        <div class="setting">
            <label for="seed">{ "Seed" }</label>
            <input id="seed" class="field" inputmode="numeric" autocomplete="off" value={text.clone()} {oninput}
                aria-invalid={error.is_some().to_string()} aria-describedby="seed-says" />
            <p id="seed-says" class={error.as_ref().map(|_| "wrong")} role={error.as_ref().map(|_| "alert")}>
                { error.as_deref().unwrap_or("The seed sets the timers. Each bank gets its own keys.") }
            </p>
        </div>
    }
}
