//! Renders the sidebar of Compare, which shows one run under Raft and under another rule. It has
//! the guided steps of a prepared double spend, or else the state of the run.

use crate::features::compare::steps::STEPS;
use crate::features::compare::{CompareView, Compared, Content};
use crate::features::diagram::component::PayCard;
use crate::model::command::{Command, CompareCommand};
use crate::widgets::press::{on, press};
use raftbank_bank::base::ClientId;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub view: Rc<CompareView>,
    pub send: Callback<Command>,
}

/// The sidebar of Compare. During the guided double spend, it has only the steps.
#[component]
pub(crate) fn CompareSidebar(Props { view, send }: &Props) -> Html {
    let explains = use_state(|| false);
    if let Some(step) = view.options.step {
        return steps(step, send);
    }
    let Content::Ready(compared) = &view.content else {
        return html! { <h1 class="headline steady">{ "The same actions, under two rules." }</h1> };
    };
    let toggle = on(explains.clone(), |explains, _: MouseEvent| explains.set(!**explains));
    let key = view.form.as_ref().map_or(0, |form| ClientId::number(form.client.id));
    html! {
        <div class="compare-sidebar">
            <h1 class="headline steady">
                { compared.headline() }{ " " }
                <button class="why" aria-expanded={explains.to_string()} onclick={toggle}>{ "Why?" }</button>
            </h1>
            if *explains {
                <div class="reasons">for text in &compared.explanation.why { <p>{ text }</p> }</div>
            }
            if let Some(violation) = &compared.violation {
                <p class="notice" role="alert">{ violation }</p>
            }
            if let Some(form) = &view.form {
                <PayCard {key} form={form.clone()} statement={None} {send} />
            }
            { cluster(compared, send) }
            <div>for caveat in &compared.caveats { <p class="same">{ caveat }</p> }</div>
        </div>
    }
}

fn cluster(compared: &Compared, send: &Callback<Command>) -> Html {
    html! {
        <div class="compare-cluster">
            <p><b>{ "Under Raft: " }</b>{ &compared.cluster }</p>
            for remedy in &compared.remedies {
                <button type="button" class="button" title={remedy.about.clone()} onclick={press(send, Command::Act(remedy.action.clone()))}>
                    { format!("{} {}", remedy.verb, remedy.server) }
                </button>
            }
        </div>
    }
}

/// Renders the steps of the double spend, with buttons to go back and on.
fn steps(current: usize, send: &Callback<Command>) -> Html {
    let go = |command| press(send, Command::Compare(command));
    let items = STEPS.iter().enumerate().map(|(position, step)| {
        html! {
            <li class={classes!((position > current).then_some("is-later"))} aria-current={(position == current).then_some("step")}>
                <i aria-hidden="true">{ position + 1 }</i>
                if position == current {
                    <h1 class="headline">{ step.text }</h1>
                } else {
                    <p>{ if position < current { step.text } else { step.title } }</p>
                }
            </li>
        }
    });
    let (name, onward) = match current + 1 {
        next if next < STEPS.len() => ("Next", CompareCommand::Step(next)),
        _ => ("Next: your own run", CompareCommand::Run(None)),
    };
    html! {
        <>
            <ol class="told-steps" aria-live="polite">{ for items }</ol>
            <div class="footer step-buttons">
                <button type="button" class="button" disabled={current == 0} onclick={go(CompareCommand::Step(current.saturating_sub(1)))}>{ "Back" }</button>
                <span>{ format!("Step {} of {}", current + 1, STEPS.len()) }</span>
                <button type="button" class="button go" onclick={go(onward)}>{ name }</button>
            </div>
        </>
    }
}
