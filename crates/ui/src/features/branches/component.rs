//! Renders a differences of two branches: both diagrams, and the table of differences in the
//! sidebar.

use super::Differences;
use crate::features::diagram::component::other_diagram;
use crate::features::workspace::component::request::summary;
use crate::model::command::{Command, Travel};
use crate::model::workspace::requests::RequestSummary;
use crate::widgets::close_button;
use crate::widgets::press::press;
use yew::prelude::*;

/// Renders both diagrams. Only the viewed branch's diagram is interactive.
pub(crate) fn diagrams(diagram: Html, differences: &Differences, send: &Callback<Command>) -> Html {
    let other = html! { <div class="diagram-pane other" inert=true>{ other_diagram() }</div> };
    let mut pair = [diagram, other];
    // The branches keep their order, so the interactive diagram goes to the viewed one's side.
    if differences.viewed == 1 {
        pair.reverse();
    }
    let sections = differences.branches.iter().zip(pair).map(|((branch, name), diagram)| {
        let continue_here = press(send, Command::Travel(Travel::MakeLive(*branch)));
        html! {
            <section key={format!("{branch:?}")} aria-label={name.clone()}>
                <h2>{ name }<button class="button" onclick={continue_here}>{ "Continue this branch" }</button></h2>
                { diagram }
            </section>
        }
    });
    html! { <div class="pair">{ for sections }</div> }
}

/// Renders a value of the table. One that describes a request gets that request's summary.
fn cell((value, request): (&String, &Option<RequestSummary>)) -> Html {
    html! { <td>{ request.as_ref().map_or_else(|| html! { { value } }, summary) }</td> }
}

pub(crate) fn differences(differences: &Differences, send: &Callback<Command>) -> Html {
    let close = close_button(press(send, Command::Travel(Travel::Compare(None))));
    html! {
        <>
            <p class="overline"><b>{ "Side by side" }</b>{ close }</p>
            <h1 class="headline">{ &differences.text }</h1>
            if !differences.rows.is_empty() {
                <table class="differ">
                    <thead><tr><th scope="col">{ "What differs" }</th><>{ for differences.short_names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</></tr></thead>
                    <tbody>
                        { for differences.rows.iter().map(|row| html! {
                            <tr key={row.label.clone()}><th scope="row">{ &row.label }</th><>{ for row.values.iter().zip(&row.requests).map(cell) }</></tr>
                        }) }
                    </tbody>
                </table>
                <p class="same">{ "The rest is the same." }</p>
            }
        </>
    }
}
