//! The projector layout: one sentence, a lesson's question, the diagram and the timeline. It is
//! controlled with the keyboard or a presentation remote.

use super::main_picture;
use crate::features::lesson::page::LessonPage;
use crate::features::narrator::Narration;
use crate::features::sidebar::{AnswerOption, AnswerState};
use crate::features::timeline::component::TrackView;
use crate::model::command::Command;
use crate::runtime::controller::PageModel;
use crate::widgets::Icon;
use raftbank_scenario::prose;
use yew::prelude::*;

pub(crate) fn view(page: &PageModel, send: &Callback<Command>) -> Html {
    let (headline, step) = (page.narration.headline(), page.narration.step());
    let quiz = step.and_then(|step| step.question.as_ref());
    let is_right = |answer: &AnswerOption| answer.state == AnswerState::Right;
    // A question is open until its right answer is revealed.
    let is_open = quiz.is_some_and(|(_, answers)| !answers.iter().any(is_right));
    let choices = quiz.into_iter().flat_map(|(_, answers)| answers);
    let open_options = choices.filter(|answer| answer.state == AnswerState::Open).count();
    html! {
        <main class={classes!("projector", quiz.map(|_| "asks"), page.race.as_ref().map(|_| "racing"))}>
            <aside aria-label="Sidebar" aria-live="polite" data-mode="slide">
                <h1 class="headline">{ prose::plain(headline) }</h1>
                if let Some(result) = step.and_then(|step| step.tour.feedback.as_ref()) {
                    <p class="slide-result">{ result }</p>
                }
                if let Some((question, answers)) = quiz {
                    // A caption may already end with the question.
                    <p class={if headline.ends_with(question) { "sr" } else { "question" }} id="question">{ question }</p>
                    <ol class="options" aria-labelledby="question">{ for answers.iter().zip(1..).map(|answer| option(answer, is_open)) }</ol>
                }
            </aside>
            { main_picture(page, send) }
            <footer>
                <section aria-label="Timeline" inert=true><TrackView track={page.timeline.track.clone()} send={send.reform(Command::from)} /></section>
                <p class="hint">
                    if open_options > 0 {
                        <span><kbd>{ format!("1–{open_options}") }</kbd>{ "choose" }</span>
                    }
                    if !matches!(*page.narration, Narration::Lesson(LessonPage::Summary(_))) {
                        <span><kbd>{ "→" }</kbd>{ if is_open { "answer" } else { "next" } }</span>
                    }
                    <span><kbd>{ "←" }</kbd>{ "back" }</span>
                    <span><kbd>{ "Esc" }</kbd>{ "leave" }</span>
                    <span role="status" aria-label="Saving">{ page.status.word() }</span>
                </p>
            </footer>
        </main>
    }
}

/// Renders an answer, with the number for a show of hands that also chooses it.
fn option((answer, number): (&AnswerOption, usize), is_open: bool) -> Html {
    let is_right = answer.state == AnswerState::Right;
    html! {
        <li class={classes!(answer.is_chosen.then_some("chosen"), is_right.then_some("right"), (!is_right && !is_open).then_some("ruled-out"))}>
            <b>{ number }</b>
            if answer.is_chosen { <span class="sr">{ "chosen" }</span> }
            <span>{ &answer.words }</span>
            if is_right {
                <i role="img" aria-label="right">{ Icon::Tick.view() }</i>
            }
        </li>
    }
}
