//! Renders *Find a failure* in the sidebar: its progress, or the actions that lead to the failure.
//!
//! The search tries random runs until an invariant is violated. A *step* here is one action of the
//! failing run.

use super::{Meter, Step, View};
use crate::features::sidebar::component::footer;
use crate::model::command::{Command, SearchCommand, Travel};
use crate::model::queries::rules::label;
use crate::text::time::{format_exact, format_seconds};
use crate::widgets::press::press;
use crate::widgets::{Icon, close_button};
use raftbank_bank::base::Time;
use yew::prelude::*;

/// Renders the panel. The last step at or before `now` is highlighted.
pub(crate) fn panel(view: &View, now: Time, send: &Callback<Command>) -> Html {
    let close = close_button(press(send, Command::Search(SearchCommand::Close)));
    html! {
        <>
            <p class="overline"><b>{ "Find a failure" }</b>{ close }</p>
            <div class="search">
                <h1 class="headline">{ &view.headline }</h1>
                { rules(view, send) }
                { view.meter.as_ref().map(meter).unwrap_or_default() }
                if !view.text.is_empty() {
                    <p class="because">{ &view.text }</p>
                }
                if !view.heading.is_empty() {
                    <h2 id="recipe">{ &view.heading }</h2>
                    <ol class="recipe" aria-labelledby="recipe">{ lines(view, now, send) }</ol>
                }
                <p class="barred">{ &view.note }</p>
            </div>
            { footer(&view.footer, send) }
        </>
    }
}

/// Renders the rules that are off. A single one gets a switch that turns it on.
fn rules(view: &View, send: &Callback<Command>) -> Html {
    let Some(first) = view.rules_off.first() else { return Html::default() };
    html! {
        <div class="rule">
            if let Some(command) = &view.switch_on {
                <p id="rule-off">{ "This rule is off:" }</p>
                <button type="button" role="switch" aria-checked="false" aria-describedby="rule-off" onclick={press(send, command.clone())}>
                    <b>{ label(*first) }</b><i></i>
                </button>
            } else {
                <p>{ "These rules are off:" }</p>
                { view.rules_off.iter().map(|rule| html! { <div><b>{ label(*rule) }</b></div> }).collect::<Html>() }
            }
        </div>
    }
}

fn meter(meter: &Meter) -> Html {
    html! {
        <>
            <p class="search-count"><b>{ &meter.label }</b>{ &meter.time_left }</p>
            <progress aria-label="Search" max="100" value={meter.percent.to_string()}></progress>
        </>
    }
}

/// Renders the numbered steps, followed by the violation. Each time is a button that goes there.
fn lines(view: &View, now: Time, send: &Callback<Command>) -> Html {
    let all = || view.steps.iter().chain(&view.violation);
    let current = all().filter(|step| step.at <= now).count();
    let line = |(step, number): (&Step, usize)| {
        let is_broken = number > view.steps.len();
        let class = if is_broken {
            "bad"
        } else if step.is_skipped {
            "skipped"
        } else {
            ""
        };
        html! {
            <li {class}>
                { if is_broken { Icon::Warning.view() } else { html! { <i aria-hidden="true">{ number }</i> } } }
                <b>{ &step.title }</b>
                <button type="button" class="at" aria-label={format!("Go to {}", format_exact(step.at))}
                    aria-current={(number == current).then_some("step")}
                    onclick={press(send, Command::Travel(Travel::To(step.at)))}>{ format_seconds(step.at) }</button>
                <span>{ &step.about }</span>
            </li>
        }
    };
    all().zip(1..).map(line).collect()
}
