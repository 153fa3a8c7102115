//! Renders the Tamper panel in the sidebar. While the user edits a block on one server's disk, it
//! lists the defences, such as proof of work, and says which of them catch the edit.

use super::TamperPanel;
use super::defences::{Defence, Verdict};
use crate::features::chain_strip::component::with_code;
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::model::tamper::TamperCommand;
use crate::widgets::press::{press, value_of};
use crate::widgets::{Glyph, close_button};
use yew::prelude::*;

/// Renders the panel. The first button that is enabled is highlighted as the next step.
pub(crate) fn panel(panel: &TamperPanel, send: &Callback<Command>) -> Html {
    let TamperPanel { server, index, .. } = *panel;
    let tamper = |command: &TamperCommand| press(send, Command::Tamper(command.clone()));
    let next = panel.buttons.iter().position(|(_, command)| command.is_some());
    let button = |(position, (label, command)): (usize, &(String, Option<TamperCommand>))| {
        html! {
            <button type="button" class={classes!("button", (next == Some(position)).then_some("go"))}
                aria-disabled={command.is_none().to_string()} onclick={command.as_ref().map(tamper)}>{ label }</button>
        }
    };
    let details = press(send, Command::Select(Some(Selection::Block(server, index))));
    html! {
        <section class="inspect tamper" aria-label="Tamper">
            <p class="overline">
                <b>{ "Tamper" }</b>{ format!("block {index} on {server}’s copy") }
                { close_button(press(send, Command::Tamper(TamperCommand::Close))) }
            </p>
            <h1 class="headline" aria-live="polite">{ &panel.headline }</h1>
            if let Some((payments, chosen)) = &panel.payments {
                { payment_choice(payments, *chosen, send) }
            }
            if let Some(problem) = &panel.problem {
                <p class="wrong" role="alert">{ problem }</p>
            }
            if !panel.defences.is_empty() {
                <ol class="defences" aria-label="Defences">{ for panel.defences.iter().zip(1..).map(defence) }</ol>
            }
            <div class="actions">{ for panel.buttons.iter().enumerate().map(button) }</div>
            <p class="forecast">{ panel.notes.join(" ") }</p>
            <p class="tamper-links">
                { for panel.links.iter().map(|(label, command)| html! {
                    <button type="button" class="why" onclick={tamper(command)}>{ label }</button>
                }) }
                if panel.buttons.is_empty() {
                    <button type="button" class="why" onclick={details}>{ format!("Details of block {index}") }</button>
                }
            </p>
        </section>
    }
}

fn payment_choice(payments: &[String], chosen: usize, send: &Callback<Command>) -> Html {
    let onchange = send.reform(|event: Event| {
        Command::Tamper(TamperCommand::Choose(value_of(&event).parse().unwrap_or_default()))
    });
    html! {
        <select class="field" aria-label="Payment to change" {onchange}>
            { for payments.iter().enumerate().map(|(position, payment)| html! {
                <option value={position.to_string()} selected={position == chosen}>{ payment }</option>
            }) }
        </select>
    }
}

fn defence((defence, number): (&Defence, u8)) -> Html {
    let verdict = match defence.verdict {
        Verdict::Untested => html! { <em></em> },
        Verdict::Catches => {
            html! { <em class="caught">{ Glyph::Committed.view() }{ "catches it" }</em> }
        }
        Verdict::Passed => html! { <em class="bypassed">{ "bypassed" }</em> },
        Verdict::Absent => html! { <em>{ "absent" }</em> },
    };
    html! {
        <li><i aria-hidden="true">{ number }</i><b>{ &defence.name }</b>{ verdict }<span>{ with_code(&defence.evidence) }</span></li>
    }
}
