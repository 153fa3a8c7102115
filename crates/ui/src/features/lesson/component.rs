//! Renders what a lesson's page has between its headline and its footer.

use super::page::{ChallengePage, LessonPage, Means, MoveList};
use crate::features::sidebar::component::{
    explanation, footer_button, led_in, rule_switch, suggestions,
};
use crate::model::command::{Command, LessonCommand};
use crate::model::sidebar::{AnswerOption, AnswerState, AnswerVerdict, FooterButton, Marking};
use crate::widgets::Icon;
use crate::widgets::press::press;
use yew::prelude::*;

pub(crate) fn body(page: &LessonPage, marking: Option<&Marking>, send: &Callback<Command>) -> Html {
    let marking = marking.map(|marking| marking_line(marking, send)).unwrap_or_default();
    match page {
        LessonPage::Step(page) => html! {
            <>
                // The page's announcements include this, so it is no live region.
                if let Some(text) = &page.tour.feedback {
                    <p class="feedback"><span>{ text }</span></p>
                }
                { prompt(page.tour.prompt.as_ref(), send) }
                <>{ for page.question.iter().map(|asked| question(asked, send)) }</>
                if let Some((verdict, text)) = &page.verdict {
                    { led_in(verdict.map_or("", AnswerVerdict::as_str), *verdict == Some(AnswerVerdict::Right), text) }
                }
                { marking }
            </>
        },
        LessonPage::Challenge(page) => html! {
            <>
                { feedback(page, send) }
                { prompt(page.prompt.as_ref(), send) }
                { explanation(page.explanation.as_deref()) }
                { marking }
                if !page.counters.is_empty() {
                    <ul class={classes!("counters", page.explanation.is_some().then_some("is-lost"))} aria-label="Score">
                        { for page.counters.iter().map(|(number, label)| html! { <li><b>{ number }</b>{ " " }{ *label }</li> }) }
                    </ul>
                }
                // A challenge's limits matter more than the end of its list of actions.
                if page.means == Means::Diagram { { note(&page.note) } }
                { suggestions(&page.suggestions, send) }
                { moves(page.moves.as_ref()) }
                if page.means != Means::Diagram { { note(&page.note) } }
                if !page.tries.is_empty() {
                    <p class="ask" id="tries">{ "Earlier attempts" }</p>
                    <ol class="tries" aria-labelledby="tries">
                        { for page.tries.iter().enumerate().map(|(position, text)| html! { <li><span>{ position + 1 }</span><span>{ text }</span></li> }) }
                    </ol>
                }
            </>
        },
        LessonPage::Summary(page) => html! {
            <>
                { rule_switch(page.rule.as_ref(), send) }
                { explanation(page.explanation.as_deref()) }
                { marking }
                if let Some(offer) = &page.offer {
                    <div class="offer">
                        <p>{ offer.text }</p>
                        <>{ for offer.buttons.iter().map(|button| footer_button(button, send)) }</>
                    </div>
                }
                { suggestions(&page.suggestions, send) }
                { moves(page.moves.as_ref()) }
                { note(&page.note) }
            </>
        },
    }
}

/// Renders a question, and its options as buttons.
pub(crate) fn question(
    (text, options): &(String, Vec<AnswerOption>),
    send: &Callback<Command>,
) -> Html {
    html! {
        <>
            <p class="ask" id="question">{ text }</p>
            <ul class="answer-options" aria-labelledby="question">
                { for options.iter().enumerate().map(|(position, option)| answer_button(position, option, send)) }
            </ul>
        </>
    }
}

/// Renders the state of an attempt at a challenge, with a button if the clock is paused.
pub(crate) fn feedback(page: &ChallengePage, send: &Callback<Command>) -> Html {
    let Some(text) = &page.feedback else { return Html::default() };
    html! {
        <p class="feedback">
            <span role="status">{ text }if page.asks_for_play { { " The clock is paused." } }</span>
            if page.asks_for_play {
                <button type="button" class="button go" onclick={press(send, Command::Play(true))}>{ Icon::Play.view() }{ "Continue" }</button>
            }
        </p>
    }
}

fn prompt(button: Option<&FooterButton>, send: &Callback<Command>) -> Html {
    html! { if let Some(button) = button { <p class="prompt">{ footer_button(button, send) }</p> } }
}

fn note(text: &str) -> Html {
    html! { if !text.is_empty() { <p class="barred">{ text }</p> } }
}

fn moves(list: Option<&MoveList>) -> Html {
    html! {
        if let Some((heading, moves)) = list {
            <p class="ask" id="moves">{ *heading }</p>
            <ol class="moves" aria-labelledby="moves">
                { for moves.iter().map(|(when, what)| html! { <li><span>{ when }</span><span>{ what }</span></li> }) }
            </ol>
        }
    }
}

pub(crate) fn marking_line(marking: &Marking, send: &Callback<Command>) -> Html {
    html! {
        <p class="marking">
            <span aria-live="polite" class={classes!(marking.is_reminder.then_some("is-warning"))}>{ &marking.standing }</span>
            if let Some(skip) = &marking.skip { { " " }{ footer_button(skip, send) } }
            if let Some(warning) = marking.warning {
                { " " }<span class="is-warning">{ warning }</span>{ " " }
                if let Some(remedy) = &marking.remedy { { footer_button(remedy, send) } }
            }
        </p>
    }
}

fn answer_button(position: usize, option: &AnswerOption, send: &Callback<Command>) -> Html {
    let state = match option.state {
        AnswerState::Open => None,
        AnswerState::Right => Some("right"),
        AnswerState::Past => Some("past"),
    };
    let chosen = option.is_chosen.then_some("chosen");
    html! {
        <li key={option.words.clone()}>
            <button type="button" class={classes!("answer-option", state, chosen)} aria-pressed={option.is_chosen.to_string()}
                aria-disabled={(option.state != AnswerState::Open).to_string()} onclick={press(send, Command::Lesson(LessonCommand::Answer(position)))}>
                <i>{ if option.state == AnswerState::Right { Icon::Tick.view() } else { Html::default() } }</i>{ &option.words }
            </button>
        </li>
    }
}
