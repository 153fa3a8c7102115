//! Renders the settings forms, with each error beside its field.

use super::head;
use crate::features::settings::draft::FieldView;
use crate::model::command::{Command, Field, SettingsCommand};
use crate::model::selection::Panel;
use crate::widgets::press::{press, value_of};
use yew::prelude::*;

type Edit = Callback<SettingsCommand>;

/// Renders one of the three forms. The network's applies at once, and the others start a new bank.
pub(crate) fn view(panel: Panel, fields: &[FieldView], send: &Callback<Command>) -> Html {
    let applies_at_once = panel == Panel::Network;
    let (name, headline) = match panel {
        Panel::Network => ("Network", "Every message takes this long, and some are lost."),
        Panel::Members => {
            let headline = "More servers survive more crashes, and need more votes.";
            ("Servers and clients", headline)
        }
        _ => {
            let headline = "A timeout must leave time for a heartbeat to arrive.";
            ("Mining and timers", headline)
        }
    };
    let edit = send.reform(Command::Settings);
    let onsubmit = edit.reform(|event: SubmitEvent| {
        event.prevent_default();
        SettingsCommand::Apply
    });
    let use_defaults = press(&edit, SettingsCommand::UseDefaults);
    let (texts, numbers): (Vec<_>, Vec<_>) =
        fields.iter().partition(|view| view.field == Field::History);
    html! {
        <>
            { head(name, send) }
            <h1 class="headline">{ headline }</h1>
            <form class="settings" {onsubmit} novalidate=true>
                <dl>{ for numbers.iter().map(|view| line(view, &edit)) }</dl>
                <>{ for texts.iter().map(|view| history(view, &edit)) }</>
                <div class="actions">
                    <button type="submit" class="button go">{ if applies_at_once { "Apply" } else { "Start again with these" } }</button>
                    <button type="button" class="button" onclick={use_defaults}>{ "Use the default" }</button>
                </div>
            </form>
        </>
    }
}

fn line(FieldView { field, text, error }: &FieldView, edit: &Edit) -> Html {
    let (id, error_id) = (field.id(), format!("{}-says", field.id()));
    html! {
        <div key={id.clone()}>
            <dt><label for={id.clone()}>{ field.label() }</label></dt>
            <dd>
                <input {id} class="field" inputmode="decimal" autocomplete="off" value={text.clone()} oninput={typed(*field, edit)}
                    aria-invalid={error.is_some().to_string()} aria-describedby={error_id.clone()} />
            </dd>
            <>{ for error.iter().map(|error| html! { <dd id={error_id.clone()} class="wrong" role="alert">{ error }</dd> }) }</>
        </div>
    }
}

fn history(FieldView { text, error, .. }: &FieldView, edit: &Edit) -> Html {
    html! {
        <label class="set">
            { Field::History.label() }
            <textarea class="field wide" rows="2" placeholder="Alice Bob 10" value={text.clone()}
                oninput={typed(Field::History, edit)} aria-invalid={error.is_some().to_string()} />
            <>{ for error.iter().map(|error| html! { <span class="wrong" role="alert">{ error }</span> }) }</>
        </label>
    }
}

fn typed(field: Field, edit: &Edit) -> Callback<InputEvent> {
    edit.reform(move |event: InputEvent| SettingsCommand::Edit(field, value_of(&event)))
}
