//! Renders the region *Your attacks*. It is not an ARIA live region, because the page's
//! screen-reader announcements already include its results.

use super::{Ending, Extent, Offer, Outcome, Panel, Row};
use crate::model::command::{Command, CompareCommand};
use crate::model::selection;
use crate::widgets::press::press;
use yew::prelude::*;

/// Renders the list, or the `ending` in its place. Both have their main button in the same element,
/// so that it keeps the focus.
pub(crate) fn region(panel: &Panel, ending: Option<&Ending>, send: &Callback<Command>) -> Html {
    let Panel { title, score, next, extent } = panel;
    let (class, rows) = match (ending, extent) {
        (Some(ending), _) => ("attacks is-ending", &ending.rows[..]),
        (None, Extent::List) => ("attacks is-list", &score.rows[..]),
        (None, Extent::NewestRow) => {
            ("attacks is-brief", &score.rows[score.rows.len().saturating_sub(1)..])
        }
        (None, Extent::CountOnly) => ("attacks is-brief", &[][..]),
    };
    let tone = if score.has_lost { "is-lost" } else { "is-survived" };
    let share = Command::Show(Some(selection::Panel::Share));
    let main_button = match ending {
        Some(_) => Some(compare_button(send)),
        None => next.as_ref().map(|offer| next_button(offer, send)),
    };
    html! {
        <section {class} aria-label={*title}>
            if let Some(Ending { headline: [survived, lost], .. }) = ending {
                <h1 class="headline">{ survived }{ " " }<span>{ lost }</span></h1>
            } else {
                <h2>{ *title }{ " " }<em class={classes!((!score.rows.is_empty()).then_some(tone))}>{ score.summary() }</em></h2>
            }
            if !rows.is_empty() {
                <ol>{ for rows.iter().map(row) }</ol>
            }
            if let Some(note) = ending.and_then(|ending| ending.note.as_ref()) {
                <p>{ note }</p>
            }
            if let Some(button) = main_button {
                <div class={if ending.is_some() { "ways-on" } else { "next-attack" }}>
                    { button }
                    if ending.is_some() {
                        <button type="button" class="button" onclick={press(send, Command::Select(None))}>{ "Keep playing" }</button>
                        <button type="button" class="why" onclick={press(send, share)}>{ "Share your bank" }</button>
                    }
                </div>
            }
        </section>
    }
}

/// Renders the line that names a sandbox, with the way out of it.
pub(crate) fn sandbox(title: &str, send: &Callback<Command>) -> Html {
    html! {
        <p class="sandbox">
            <b>{ title.to_owned() }</b>{ " " }
            <button type="button" class="why" onclick={press(send, Command::Return)}>{ "Back to your bank" }</button>
        </p>
    }
}

fn row(row: &Row) -> Html {
    let (class, spoken) = match row.outcome {
        Outcome::Open => ("is-open", "no result yet"),
        Outcome::Survived => ("is-survived", "survived"),
        Outcome::Lost => ("is-lost", "money lost"),
    };
    html! {
        <li {class}><i role="img" aria-label={spoken}></i><b>{ &row.description }</b>{ " " }<span>{ &row.result }</span></li>
    }
}

fn next_button(offer: &Offer, send: &Callback<Command>) -> Html {
    let onclick = offer.command.clone().map(|command| press(send, command));
    html! {
        <button type="button" aria-disabled={onclick.is_none().then_some("true")} {onclick}>
            <span>{ "Next" }</span>{ " " }<b>{ &offer.label }</b>
        </button>
    }
}

fn compare_button(send: &Callback<Command>) -> Html {
    let compare = press(send, Command::Compare(CompareCommand::Steps));
    html! { <button type="button" class="button go" onclick={compare}>{ "Compare with Bitcoin" }</button> }
}
