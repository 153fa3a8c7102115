//! Renders the region *Your attacks*. It is not an ARIA live region, because the page's
//! screen-reader announcements already include its results.

use super::{Ending, Extent, Guide, Outcome, Panel, Row, SEQUENCE};
use crate::model::command::{Command, CompareCommand};
use crate::model::selection;
use crate::widgets::press::press;
use yew::prelude::*;

pub(crate) fn region(panel: &Panel, send: &Callback<Command>) -> Html {
    let Panel { title, score, guide, extent } = panel;
    let (class, rows) = match extent {
        Extent::List => ("attacks is-list", &score.rows[..]),
        Extent::NewestRow => {
            ("attacks is-brief", &score.rows[score.rows.len().saturating_sub(1)..])
        }
        Extent::CountOnly => ("attacks is-brief", &[][..]),
    };
    let tone = style(score.outcome()).0;
    html! {
        <section {class} aria-label={*title}>
            <h2>{ *title }{ " " }<em class={classes!((!score.rows.is_empty()).then_some(tone))}>{ score.summary() }</em></h2>
            if !rows.is_empty() {
                <ol>{ for rows.iter().map(row) }</ol>
            }
            { guide.as_ref().map(|guide| buttons("next-attack", what_to_watch(guide), next_button(guide, send), Html::default())).unwrap_or_default() }
        </section>
    }
}

/// Renders the ending, which takes the region's place.
pub(crate) fn ending(ending: &Ending, send: &Callback<Command>) -> Html {
    let Ending { headline: [survived, lost], rows, note } = ending;
    let onclick = press(send, Command::Compare(CompareCommand::Steps));
    let compare = html! { <button type="button" class="button go" {onclick}>{ "Compare with Bitcoin" }</button> };
    let others = html! {
        <>
            <button type="button" class="button" onclick={press(send, Command::Select(None))}>{ "Keep playing" }</button>
            <button type="button" class="why" onclick={press(send, Command::Show(Some(selection::Panel::Share)))}>{ "Share your bank" }</button>
        </>
    };
    html! {
        <section class="attacks is-ending" aria-label="Your attacks">
            <h1 class="headline">{ survived }{ " " }<span>{ lost }</span></h1>
            <ol>{ for rows.iter().map(row) }</ol>
            if let Some(note) = note { <p>{ note }</p> }
            { buttons("ways-on", Html::default(), compare, others) }
        </section>
    }
}

/// Renders the last row of both. *Next* and its successor are one element, which keeps the focus.
fn buttons(class: &'static str, before: Html, main: Html, others: Html) -> Html {
    html! { <div {class}><>{ before }</>{ main }<>{ others }</></div> }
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
        Outcome::Survived if row.is_sequel => ("is-sequel", "not counted"),
        outcome => style(outcome),
    };
    html! {
        <li {class}>
            <i role="img" aria-label={spoken}></i><b>{ &row.description }</b>{ " " }<span>{ &row.result }</span>
            if row.is_elsewhere {
                { " " }<small>{ "(in another, unsaved bank)" }</small>
            }
        </li>
    }
}

/// Returns an outcome's CSS class, and its name for screen readers.
fn style(outcome: Outcome) -> (&'static str, &'static str) {
    match outcome {
        Outcome::Open => ("is-open", "undecided"),
        Outcome::Survived => ("is-survived", "survived"),
        Outcome::Lost => ("is-lost", "money lost"),
    }
}

fn what_to_watch(guide: &Guide) -> Html {
    let bar = |step: usize| {
        let class =
            classes!((step < guide.done).then_some("done"), (step == guide.done).then_some("here"));
        html! { <i {class}></i> }
    };
    html! {
        <>
            <p class="guide-count"><b>{ guide.count() }</b><span aria-hidden="true">{ for (0..SEQUENCE.len()).map(bar) }</span></p>
            <p class="guide-watch" id="guide-watch">{ &guide.watch }</p>
        </>
    }
}

fn next_button(guide: &Guide, send: &Callback<Command>) -> Html {
    let onclick = guide.offer.as_ref().map(|(_, command)| press(send, command.clone()));
    html! {
        <button type="button" aria-describedby="guide-watch" aria-disabled={onclick.is_none().then_some("true")} {onclick}>
            { "Next" }
            if let Some((label, _)) = &guide.offer {
                { ": " }<b>{ label }</b>
            }
        </button>
    }
}
