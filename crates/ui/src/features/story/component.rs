//! Renders the stories. None of it is a live region, because the page's announcements have each large
//! sentence.

use super::column::{Card, Column};
use crate::features::sidebar::component::{explained, further_reading};
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::model::story_line::{Line, Outcome, Tone};
use crate::platform::browser;
use crate::widgets::close_button;
use crate::widgets::press::press;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub column: Rc<Column>,
    pub send: Callback<Command>,
}

#[component]
pub(crate) fn ColumnView(Props { column, send }: &Props) -> Html {
    let Column { card, others, listed } = &**column;
    let wants_all = use_state_eq(|| false);
    // Another story needs the room again, and is read from the top.
    use_effect_with((card.title.clone(), others.len()), {
        let wants_all = wants_all.setter();
        move |_| {
            wants_all.set(false);
            browser::scroll_to_start("aside.sidebar");
        }
    });
    let is_whole = *wants_all;
    let onclick = move |_| wants_all.set(!is_whole);
    let shown = if is_whole { others.len() } else { *listed };
    html! {
        <>
            { story(card, send) }
            if !others.is_empty() {
                <section class="stories" aria-label="Other stories">
                    <ol>{ for others[..shown].iter().map(|other| html! { <li>{ line(other, send) }</li> }) }</ol>
                    if *listed < others.len() {
                        <button type="button" class="why" aria-expanded={is_whole.to_string()} {onclick}>
                            if is_whole { { "Show fewer" } } else { { format!("{} more", others.len() - listed) } }
                        </button>
                    }
                </section>
            }
        </>
    }
}

fn story(card: &Card, send: &Callback<Command>) -> Html {
    let Card { title, request, lines, explanation, notes, ending, offer, reading, is_earlier } =
        card;
    let title = match request {
        Some((id, state)) => html! {
            <>
                <button type="button" title="Show each step" onclick={press(send, Command::Select(Some(Selection::Request(*id))))}>{ title }</button>
                { " " }{ outcome(state) }
            </>
        },
        None => html! { <b>{ title }</b> },
    };
    html! {
        <section class="story" aria-label="Story">
            <p class="story-title">
                { title }
                if *is_earlier { { close_button(press(send, Command::ShowStory(None))) } }
            </p>
            if !lines.is_empty() { <ol>{ for lines.iter().map(|line| html! { <li>{ line }</li> }) }</ol> }
            { explained(explanation) }
            for note in notes { <p class="story-note">{ note }</p> }
            if ending.is_some() || offer.is_some() {
                <p class="story-ending">
                    <span>{ ending.clone() }</span>
                    if let Some((label, command)) = offer {
                        <button type="button" class="button" onclick={press(send, command.clone())}>{ label }</button>
                    }
                </p>
            }
            { further_reading(reading, send) }
        </section>
    }
}

/// Renders a story as one line, which opens it.
pub(crate) fn line(line: &Line, send: &Callback<Command>) -> Html {
    let words = html! { <><span>{ &line.title }</span>{ " " }{ outcome(&line.outcome) }</> };
    match line.story {
        Some(story) => {
            html! { <button type="button" class="story-line" onclick={press(send, Command::ShowStory(Some(story)))}>{ words }</button> }
        }
        None => html! { <p class="story-line">{ words }</p> },
    }
}

fn outcome(Outcome { words, tone }: &Outcome) -> Html {
    let class = match tone {
        Tone::Plain => None,
        Tone::Good => Some("is-good"),
        Tone::Open => Some("is-open"),
        Tone::Bad => Some("is-bad"),
    };
    html! { <em class={classes!("outcome", class)}>{ words }</em> }
}
