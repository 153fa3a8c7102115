//! Renders the Safety view: a summary line, and the invariants in three columns.

use super::{CheckResult, InvariantRow, Safety};
use crate::model::command::Command;
use crate::model::queries::invariants::sentence;
use crate::model::selection::Selection;
use crate::widgets::Icon;
use crate::widgets::press::press;
use raftbank_text::{plural, thousands};
use yew::prelude::*;

pub(crate) fn safety_view(safety: &Safety, send: &Callback<Command>) -> Html {
    let (holds, violated) = (safety.count(CheckResult::Holds), safety.count(CheckResult::Violated));
    let untested = match safety.count(CheckResult::Untested) {
        0 => None,
        1 => Some("1 invariant has not been tested in this run".to_owned()),
        more => Some(format!("{more} invariants have not been tested in this run")),
    };
    let invariants = |number: usize| plural(number, "invariant", "invariants");
    html! {
        <>
            <div class="view-filter">
                if violated > 0 {
                    <strong class="broken">{ Icon::Warning.view() }{ format!("{violated} {} violated", invariants(violated)) }</strong>
                }
                <strong class="holds"><i>{ Icon::Tick.view() }</i>{ format!("{holds} {}", plural(holds, "invariant holds", "invariants hold")) }</strong>
                <em>{ untested }</em>
                <em class="last">{ format!("checked after each of {} events", thousands(safety.events)) }</em>
            </div>
            <div class="invariants">
                { for safety.groups.iter().map(|(name, all)| html! {
                    <section key={*name}>
                        <header><h2>{ *name }</h2><p>{ "Times checked" }</p></header>
                        <ul>{ for all.iter().map(|row| view(row, send)) }</ul>
                    </section>
                }) }
            </div>
        </>
    }
}

fn view(row: &InvariantRow, send: &Callback<Command>) -> Html {
    let property = row.property;
    let (icon, tested) = match row.result {
        CheckResult::Holds => (Icon::Tick.view(), thousands(row.checked)),
        CheckResult::Violated => (Icon::Warning.view(), "violated".to_owned()),
        CheckResult::Untested => (Html::default(), "untested".to_owned()),
    };
    html! {
        <li key={property.title()} class={row.result.class()}>
            <button type="button" aria-pressed={row.is_selected.to_string()} onclick={press(send, Command::Select(Some(Selection::Invariant(property))))}>
                <i>{ icon }</i><b>{ property.title() }</b><em>{ tested }</em><span>{ sentence(property) }</span>
            </button>
        </li>
    }
}
