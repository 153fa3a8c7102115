//! Renders the lab in presentation mode: the question and one explanation above the logs, and the keys
//! below them.

use super::sidebar::{choices, verdict};
use super::{LabPage, Message, givens};
use crate::lab::{Change, Direction, Lab, Question};
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::platform::browser;
use raftbank_ui::platform::listener::listen;
use raftbank_ui::text::typeset::typeset;
use raftbank_ui::widgets::key_button;
use raftbank_ui::widgets::press::{press, value_of};
use wasm_bindgen::JsCast;
use yew::prelude::*;

pub(super) fn view(lab: &Lab, editor: Html, context: &Context<LabPage>) -> Html {
    let (link, send) = (context.link(), &context.props().send);
    let turn = link.callback(Message::Turn);
    let key = |cap, words, direction| {
        html! { if lab.change_for(direction).is_some() { { key_button(cap, words, press(&turn, direction)) } } }
    };
    let ask = link.batch_callback(|event: Event| {
        Some(Message::Change(Change::Ask(Question::from_key(&value_of(&event))?)))
    });
    // After user input an option ignores its `selected` attribute, so the key forces a new element.
    let option = |question: Question| {
        html! {
            <option key={format!("{}/{}", question.key(), lab.question.key())} value={question.key()} selected={question == lab.question}>{ question.text() }</option>
        }
    };
    html! {
        <main class="projector lab">
            <aside aria-label="Sidebar" data-mode="slide">
                <h1 id="lab-question" class="headline" tabindex="-1">{ lab.question.text() }</h1>
                <p id="lab-verdict" class="because" role="status" tabindex="-1">{ explanation(lab) }</p>
                if let Ok(quiz) = &lab.quiz {
                    <div class="slide-extras">{ choices(lab, quiz, lab.ticked.is_empty(), link) }{ givens::view(lab.question, quiz, link) }</div>
                }
            </aside>
            { editor }
            <footer class="slide-keys">
                <select aria-label="Question" onchange={ask}>{ for Question::ALL.map(option) }</select>
                if let Some(start) = lab.playable() { { key_button("", "Play it", press(send, ToolRequest::PlayLogs(start))) } }
                { key("←", "back", Direction::Back) }
                { key("→", if lab.explained.is_some() { "next" } else { "answer" }, Direction::Forward) }
                { key_button("", "Learn", press(send, ToolRequest::Learn)) }
                { key_button("Esc", "leave", press(send, ToolRequest::StopPresenting)) }
            </footer>
            <Keys {turn} {send} />
        </main>
    }
}

/// Renders the step that is shown, or else the answer with its reasons, or else the question in full.
fn explanation(lab: &Lab) -> Html {
    let Ok(quiz) = &lab.quiz else { return "Correct the logs first.".into() };
    match (lab.shown_step(), lab.explanation()) {
        (Some(step), _) => {
            html! { <><b class="not">{ format!("{}. ", step.title) }</b>{ typeset(&step.text) }</> }
        }
        (None, Some(explanation)) => html! {
            <>{ verdict(lab, quiz, lab.ticked.is_empty()) }{ " " }{ typeset(&explanation.reasons.join(" ")) }</>
        },
        (None, None) => {
            typeset(&format!("{} {}", quiz.prompt, lab.assumptions().unwrap_or_default())).into()
        }
    }
}

#[derive(Properties, PartialEq)]
struct KeysProps {
    turn: Callback<Direction>,
    send: Callback<ToolRequest>,
}

/// Listens for the keys of a presentation, wherever the focus is. A text field keeps its arrows.
#[component]
fn Keys(KeysProps { turn, send }: &KeysProps) -> Html {
    use_effect_with((), {
        let (turn, send) = (turn.clone(), send.clone());
        move |()| {
            let listener = listen("keydown", move |event| {
                let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
                let is_modified = key.alt_key() || key.ctrl_key() || key.meta_key();
                if event.default_prevented() || is_modified || key.repeat() {
                    return;
                }
                let is_typing =
                    browser::closest(&event, "input:not([type=checkbox]), textarea").is_some();
                match (key.key().as_str(), is_typing) {
                    ("PageDown", _) | ("ArrowRight", false) => turn.emit(Direction::Forward),
                    ("PageUp", _) | ("ArrowLeft", false) => turn.emit(Direction::Back),
                    ("Escape", _) => send.emit(ToolRequest::StopPresenting),
                    _ => return,
                }
                event.prevent_default();
            });
            move || drop(listener)
        }
    });
    Html::default()
}
