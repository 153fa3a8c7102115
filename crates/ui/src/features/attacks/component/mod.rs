//! Renders the region *Your attacks*. It is not an ARIA live region, because the page's
//! screen-reader announcements already include its results.

mod list;

use super::{Ending, Extent, Guide, Panel, SEQUENCE};
use crate::model::command::{Command, CompareCommand};
use crate::model::selection;
use crate::widgets::press::press;
use list::{AttackList, row};
use yew::prelude::*;

pub(crate) fn region(panel: &Panel, send: &Callback<Command>) -> Html {
    let Panel { title, score, guide, extent } = panel;
    let class = if *extent == Extent::List { "attacks is-list" } else { "attacks is-brief" };
    html! {
        <section {class} aria-label={*title}>
            <AttackList title={*title} score={score.clone()} extent={*extent} />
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
