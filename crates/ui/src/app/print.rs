//! Renders the printout of a lesson or a moment. It is hidden on screen.

use crate::features::share::print::{PrintContext, Printout, Quiz};
use raftbank_scenario::prose;
use yew::prelude::*;

pub(crate) fn view(paper: &Printout) -> Html {
    html! {
        <article class="printout">
            <p>{ "Raftbank" }<span>{ &paper.about }</span></p>
            <h1>{ &paper.text }</h1>
            <>{ for paper.scenes.iter().map(section) }</>
            if !paper.led_here.is_empty() {
                <h2>{ "What led to it" }</h2>
                <dl>{ for paper.led_here.iter().map(|(time, event)| html! { <div><dt>{ time }</dt><dd>{ event }</dd></div> }) }</dl>
            }
        </article>
    }
}

/// Renders one picture of the cluster, with the sentence and the questions of its lesson step, if
/// any.
fn section(context: &PrintContext) -> Html {
    let picture = Html::from_html_unchecked(context.picture.to_string().into());
    html! {
        <section>
            <div class="figure print">{ picture }</div>
            if !context.text.is_empty() {
                <div>
                    <p class="step">{ &context.step }</p>
                    <h2>{ prose::plain(&context.text) }</h2>
                    <>{ for context.asks.iter().map(quiz) }</>
                </div>
            }
        </section>
    }
}

fn quiz(quiz: &Quiz) -> Html {
    let right = quiz.solution.as_ref().map(|(right, _)| *right);
    let answer = |(index, text): (usize, &String)| {
        if right == Some(index) {
            html! { <li><i>{ "✓" }</i><b>{ text }</b></li> }
        } else {
            html! { <li><i></i>{ text }</li> }
        }
    };
    html! {
        <>
            <p>{ &quiz.question }</p>
            <ul>{ for quiz.answers.iter().enumerate().map(answer) }</ul>
            if let Some((_, because)) = &quiz.solution {
                <p>{ prose::plain(because) }</p>
            }
        </>
    }
}
