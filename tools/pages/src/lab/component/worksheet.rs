//! The lab's printable worksheet: the logs and all questions, with answers or space for them.

use super::table;
use crate::lab::{Explanation, Question, Quiz};
use raftbank_lab::{Givens, Logs, words};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub logs: Option<Logs>,
    pub givens: Givens,
    pub with_answers: bool,
}

/// Renders the worksheet. As a component, it solves the questions again only when its props change.
#[component]
pub(crate) fn Worksheet(&Props { ref logs, ref givens, with_answers }: &Props) -> Html {
    let Some(logs) = logs else {
        return html! { <article class="printout"><h1>{ "Correct the logs first. Then you can print them." }</h1></article> };
    };
    let ask = |question: Question| {
        let quiz = Quiz::new(logs.clone(), question, givens);
        // The prompt of an unanswerable question would give away another question's answer.
        let prompt = (with_answers || !quiz.choices.is_empty()).then(|| quiz.prompt.clone());
        html! {
            <li>
                <h2>{ question.text() }</h2>
                <p>{ prompt }</p>
                if with_answers { { answer(question, &quiz) } } else { <div class="lab-room"></div> }
            </li>
        }
    };
    html! {
        <article class="printout lab-printout">
            <p>{ "Raftbank" }<span>{ if with_answers { "Log lab, with answers" } else { "Log lab" } }</span></p>
            <h1>{ words::assumption(logs) }</h1>
            <div>{ words::cluster(logs) }</div>
            { table::read_only(logs, None, &[]) }
            <ol>{ for Question::ALL.into_iter().map(ask) }</ol>
        </article>
    }
}

fn answer(question: Question, quiz: &Quiz) -> Html {
    // A question with one correct choice has the same explanation for all of them.
    let explained = if question.is_multi_select() { quiz.choices.len() } else { 1 };
    let reason = |explanation: Explanation| {
        html! {
            <>
                { for explanation.reasons.iter().map(|reason| html! { <p>{ reason }</p> }) }
                <>{ for explanation.steps.iter().filter(|step| step.leader.is_some()).map(|step| html! { <p class="lab-step">{ &step.text }</p> }) }</>
            </>
        }
    };
    html! {
        <>
            <p><b>{ &quiz.answer }</b></p>
            <>{ for (0..explained).filter_map(|choice| quiz.explain(choice)).map(reason) }</>
        </>
    }
}
