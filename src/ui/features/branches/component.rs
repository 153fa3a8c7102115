//! Renders a comparison of two branches: both diagrams, and the table of differences in the
//! sidebar.

use super::{Contrast, short};
use crate::ui::features::diagram::component::other_picture;
use crate::ui::model::command::{Command, Travel};
use crate::ui::widgets::close_button;
use crate::ui::widgets::press::press;
use yew::prelude::*;

/// Renders both diagrams. Only the viewed branch's diagram is interactive.
pub fn pictures(picture: Html, contrast: &Contrast, send: &Callback<Command>) -> Html {
    let other = html! { <div class="stage other" inert=true>{ other_picture() }</div> };
    let mut pictures = [picture, other];
    if contrast.viewed == 1 {
        pictures.reverse();
    }
    let sections = contrast.branches.iter().zip(pictures).map(|((branch, name), picture)| {
        let go_on = press(send, Command::Travel(Travel::GoOn(*branch)));
        html! {
            <section key={format!("{branch:?}")} aria-label={name.clone()}>
                <h2>{ name }<button class="button" onclick={go_on}>{ "Go on with this one" }</button></h2>
                { picture }
            </section>
        }
    });
    html! { <div class="pair">{ for sections }</div> }
}

pub fn differences(contrast: &Contrast, send: &Callback<Command>) -> Html {
    let close = close_button(press(send, Command::Travel(Travel::Compare(None))));
    html! {
        <>
            <p class="who"><b>{ "Side by side" }</b>{ close }</p>
            <h1 class="say">{ &contrast.says }</h1>
            if !contrast.rows.is_empty() {
                <table class="differ">
                    <thead><tr><th scope="col">{ "What differs" }</th>{ for contrast.branches.iter().map(|(_, name)| html! { <th scope="col">{ short(name).to_owned() }</th> }) }</tr></thead>
                    <tbody>
                        { for contrast.rows.iter().map(|row| html! {
                            <tr key={row.what.clone()}><th scope="row">{ &row.what }</th>{ for row.values.iter().map(|value| html! { <td>{ value }</td> }) }</tr>
                        }) }
                    </tbody>
                </table>
                <p class="same">{ "The rest is the same." }</p>
            }
        </>
    }
}
