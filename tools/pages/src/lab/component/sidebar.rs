//! Renders the lab's sidebar: the question, the student's answer, the explanation and the Share
//! panel.

use super::{LabPage, Message, givens};
use crate::lab::{Change, Choice, Lab, Question, Quiz, Step};
use raftbank_ui::model::tool::ToolRequest;
use raftbank_ui::text::typeset::typeset;
use raftbank_ui::widgets::Icon;
use raftbank_ui::widgets::press::press;
use yew::html::Scope;
use yew::prelude::*;

pub(crate) fn view(page: &LabPage, context: &Context<LabPage>) -> Html {
    let lab = &page.lab;
    let link = context.link();
    let send = &context.props().send;
    if context.props().is_sharing {
        return share(page, link, send);
    }
    let can_check = lab.quiz.as_ref().is_ok_and(|quiz| !quiz.choices.is_empty());
    let other = |question: Question| {
        html! {
            <li><button onclick={change(link, move || Change::Ask(question))}>{ question.text() }{ Icon::Onward.view() }</button></li>
        }
    };
    let play = lab.playable().map(ToolRequest::PlayLogs);
    html! {
        <>
            <p class="overline"><b>{ "Log lab" }</b><button class="out" onclick={press(send, ToolRequest::Learn)}>{ "Leave" }</button></p>
            <h1 id="lab-question" class="headline" tabindex="-1">{ lab.question.text() }</h1>
            if let Ok(quiz) = &lab.quiz {
                { question(lab, quiz, link) }
            } else {
                <p class="because">{ "Correct the logs first." }</p>
            }
            <h2>{ "Other questions" }</h2>
            <ul class="lab-others">{ for Question::ALL.into_iter().filter(|question| *question != lab.question).map(other) }</ul>
            <div class="footer">
                if lab.explained.is_some() {
                    <button class="button" onclick={change(link, || Change::TryAgain)}>{ "Try again" }</button>
                } else if can_check && lab.question.is_multi_select() {
                    <button class="button go" onclick={change(link, || Change::Check)}>{ "Check my answer" }</button>
                }
                if let Some(play) = play {
                    <button key="play" class={classes!("button", "lab-play", lab.explained.as_ref().map(|_| "go"))}
                        title="Start the real cluster from these logs" onclick={press(send, play)}>{ Icon::Play.view() }{ "Play it" }</button>
                }
            </div>
        </>
    }
}

fn change(link: &Scope<LabPage>, change: impl Fn() -> Change + 'static) -> Callback<MouseEvent> {
    link.callback(move |_| Message::Change(change()))
}

fn question(lab: &Lab, quiz: &Quiz, link: &Scope<LabPage>) -> Html {
    let is_checked = lab.explained.is_some();
    html! {
        <>
            { givens::view(lab.question, quiz, link) }
            if !is_checked || !lab.question.is_multi_select() {
                <p class="lab-prompt">{ typeset(&quiz.prompt) }</p>
            }
            { choices(lab, quiz, false, link) }
            <p id="lab-verdict" class="because" role="status" tabindex="-1">
                if let Some(explanation) = lab.explanation() {
                    { verdict(lab, quiz, false) }
                    <>{ for explanation.reasons.iter().map(|reason| html! { <>{ " " }<span>{ typeset(reason) }</span></> }) }</>
                }
            </p>
            if let Some(steps) = lab.explanation().map(|explanation| &explanation.steps).filter(|steps| !steps.is_empty()) {
                <ol class="lab-steps">{ for steps.iter().enumerate().map(|(at, shown)| step(lab, at, shown, link)) }</ol>
            }
            <p class="barred">{ typeset(&lab.assumptions().unwrap_or_default()) }</p>
        </>
    }
}

/// Renders the choices. If they are `unjudged`, nobody has chosen, and the answer is only shown.
pub(super) fn choices(lab: &Lab, quiz: &Quiz, unjudged: bool, link: &Scope<LabPage>) -> Html {
    let is_short = matches!(lab.question, Question::Safety | Question::Commit | Question::Repair);
    let all = quiz
        .choices
        .iter()
        .enumerate()
        .map(|(at, offered)| choice(lab, (at, offered), unjudged, link));
    html! { <div class={classes!("lab-choices", is_short.then_some("short"))} role="group" aria-labelledby="lab-question">{ for all }</div> }
}

/// Renders the correct answer, after "Right" or "Not quite". Those are left out if the answer is
/// `unjudged`, or the lab cannot judge any choice.
pub(super) fn verdict(lab: &Lab, quiz: &Quiz, unjudged: bool) -> Html {
    let answer = typeset(&quiz.answer);
    match (
        quiz.choices.iter().find_map(|choice| choice.is_true).filter(|_| !unjudged),
        lab.first_mistake(),
    ) {
        (None, _) => html! { <b class="not">{ answer }</b> },
        (_, Some(_)) => html! { <><b class="not">{ "Not quite. " }</b>{ answer }</> },
        (_, None) => html! { <><b>{ "Right. " }</b>{ answer }</> },
    }
}

/// Renders one choice, with its result once the answer is checked.
fn choice(
    lab: &Lab,
    (at, choice): (usize, &Choice),
    unjudged: bool,
    link: &Scope<LabPage>,
) -> Html {
    let (is_ticked, is_checked) = (lab.ticked.contains(&at), lab.explained.is_some());
    let several = lab.question.is_multi_select();

    // Where several choices may be true, each gets its own verdict. Where only one is, just the
    // student's choice and the true one get a remark.
    let is_right = if is_checked { lab.is_right(at) } else { None };
    // `is_right` judges the student, so it is also true of a false choice that was left unticked.
    let result = match (is_right, several, is_ticked) {
        (Some(_), true, _) if unjudged => choice.fact.to_owned(),
        (Some(true), true, _) => format!("Right, {}", choice.fact),
        (Some(false), true, true) => format!("No, {}", choice.fact),
        (Some(false), true, false) => format!("Missed: {}", choice.fact),
        (Some(true), false, true) => "Right".to_owned(),
        (Some(false), false, true) => "No".to_owned(),
        (Some(false), false, false) => "The answer".to_owned(),
        (None, true, _) if is_checked => "Cannot tell".to_owned(),
        (Some(true), false, false) | (None, ..) => String::new(),
    };
    let is_mistake = is_right == Some(false) && (several || is_ticked) && !unjudged;
    let class = classes!(
        is_ticked.then_some("ticked"),
        is_mistake.then_some("mistake"),
        (is_checked && choice.is_true == Some(true)).then_some("is-true"),
        (is_checked && is_right.is_none()).then_some("undecided"),
        (!several).then_some("round")
    );
    let is_box = several && !is_checked;
    let explained = lab.explained.as_ref().map(|(explained, _)| (*explained == at).to_string());
    let explained = if several { explained } else { None };
    html! {
        <button {class} role={is_box.then_some("checkbox")} aria-checked={is_box.then(|| is_ticked.to_string())}
            aria-pressed={explained} onclick={change(link, move || Change::Choose(at))}>
            <i>if is_ticked { { Icon::Tick.view() } }</i>
            <span><b>{ typeset(&choice.label) }</b> if is_checked && !choice.detail.is_empty() { { " " }{ &choice.detail } }</span>
            if !result.is_empty() { <em>{ " " }{ result }</em> }
        </button>
    }
}

fn step(lab: &Lab, at: usize, step: &Step, link: &Scope<LabPage>) -> Html {
    html! {
        <li>
            <button aria-pressed={(lab.step == Some(at)).to_string()} onclick={change(link, move || Change::Step(Some(at)))}>
                <b>{ &step.title }</b>{ " " }{ typeset(&step.text) }
            </button>
        </li>
    }
}

fn share(page: &LabPage, link: &Scope<LabPage>, send: &Callback<ToolRequest>) -> Html {
    let print = |name: &'static str, with_answers| {
        html! {
            <button class="button" onclick={link.callback(move |_| Message::Print { with_answers })}>{ name }</button>
        }
    };
    let copied = match page.copied {
        Some(true) => "The link is copied.",
        Some(false) => "The browser did not allow copying. Select the link and copy it yourself.",
        None => "",
    };
    html! {
        <>
            <p class="overline"><b>{ "Share" }</b><button class="out" onclick={press(send, ToolRequest::CloseShare)}>{ "Close" }</button></p>
            if page.lab.logs().is_some() {
                <h1 class="headline">{ "This link opens your logs and the question, without an answer." }</h1>
                <div class="lab-share">
                    <input aria-label="Link" readonly=true value={page.link()} />
                    <button class="button go" onclick={link.callback(|_| Message::Copy)}>{ "Copy link" }</button>
                    { print("Print the questions", false) }
                    { print("Print with answers", true) }
                    <p role="status">{ copied }</p>
                </div>
            } else {
                <h1 class="headline">{ "Correct the logs first. Then you can share them." }</h1>
            }
        </>
    }
}
