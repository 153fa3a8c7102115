//! Renders the Safety view: a summary line, and the invariants in three columns.

use super::{Promise, Safety};
use crate::ui::model::command::Command;
use crate::ui::model::queries::invariants::sentence;
use crate::ui::model::selection::Selection;
use crate::ui::text::words::thousands;
use crate::ui::widgets::Icon;
use crate::ui::widgets::press::press;
use yew::prelude::*;

pub fn safety_view(safety: &Safety, send: &Callback<Command>) -> Html {
    let (holds, broken) = (safety.count("holds"), safety.count("broken"));
    let untested = match safety.count("untested") {
        0 => None,
        1 => Some("1 has not been put to the test".to_owned()),
        more => Some(format!("{more} have not been put to the test")),
    };
    let promises = |number: usize| if number == 1 { "promise" } else { "promises" };
    html! {
        <>
            <div class="sift">
                if broken > 0 {
                    <strong class="broken">{ Icon::Warning.view() }{ format!("{broken} {} broken", promises(broken)) }</strong>
                }
                <strong class="holds"><i>{ Icon::Tick.view() }</i>{ format!("{holds} {} hold", promises(holds)) }</strong>
                <em>{ untested }</em>
                <em class="last">{ format!("checked after each of {} events", thousands(safety.events)) }</em>
            </div>
            <div class="promises">
                { for safety.groups.iter().map(|(name, all)| html! {
                    <section key={*name}>
                        <h2>{ *name }</h2>
                        <ul>{ for all.iter().map(|promise| view(promise, send)) }</ul>
                    </section>
                }) }
            </div>
        </>
    }
}

fn view(promise: &Promise, send: &Callback<Command>) -> Html {
    let property = promise.property;
    let (sign, tested) = match promise.state {
        "holds" => (Icon::Tick.view(), thousands(promise.checked)),
        "broken" => (Icon::Warning.view(), "broken".to_owned()),
        state => (Html::default(), state.to_owned()),
    };
    html! {
        <li key={property.name()} class={promise.state}>
            <button type="button" aria-pressed={promise.is_selected.to_string()} onclick={press(send, Command::Select(Some(Selection::Promise(property))))}>
                <i>{ sign }</i><b>{ property.name() }</b><em>{ tested }</em><span>{ sentence(property) }</span>
            </button>
        </li>
    }
}
