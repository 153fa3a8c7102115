//! The right half of Change Raft: the request for a prediction, the search's progress, and what it
//! found.
//!
//! The *deciding step* of a failing run is the first at which the edited script and unchanged Raft
//! differ. The *failing step* is the one that violates a property.

use super::menu::suggestions;
use super::{ChangePage, HEADLINE, Message, cluster};
use crate::change::{Experiment, Phase, Prediction};
use raftbank_change::{Failure, LIMITS, Mistake, Moment, Progress, Report};
use raftbank_text::{count, thousands};
use raftbank_ui::widgets::Glyph;
use yew::prelude::*;

type Link = html::Scope<ChangePage>;

pub(crate) fn view(experiment: &Experiment, link: &Link) -> Html {
    let search = |name: &'static str| html! { <p><button class="button" onclick={link.callback(|_| Message::Search)}>{ name }</button></p> };

    // Each phase has a headline and a body. Only the verdict on a failing run also has a glyph.
    let (glyph, headline, body) = match &experiment.phase {
        Phase::Unchanged { bad_link } => {
            let body = html! {
                <>
                    if let Some(reason) = bad_link {
                        <p class="notice" role="alert">{ reason }</p>
                    }
                    <p>{ "The script is the Raft paper’s Figure 2 in the language Rhai, and it runs. Edit any line, or start from one of these changes." }</p>
                    <ul class="starts">{ suggestions(link) }</ul>
                    { search("Search unchanged Raft") }
                </>
            };
            (None, "Which rules does Raft need?".to_owned(), body)
        }
        Phase::Asking => (None, "Is this change safe?".to_owned(), question(experiment, link)),
        Phase::Typing => (None, "The search starts when you pause.".to_owned(), Html::default()),
        Phase::Searching(progress) => {
            (None, "Searching for a run that goes wrong…".to_owned(), searching(*progress, link))
        }
        Phase::Cancelled => (None, "The search was cancelled.".to_owned(), search("Search again")),
        Phase::WorkerFailed => {
            let reason = "The browser didn’t start its worker, or ended it. Check the connection, and load this page again.";
            let body = html! { <><p>{ reason }</p>{ search("Search again") }</> };
            (None, "The search couldn’t run.".to_owned(), body)
        }
        Phase::Mistaken(mistake) => {
            (None, "The script has a mistake.".to_owned(), mistaken(mistake, link))
        }
        Phase::Searched(report) => match &report.failure {
            None => (None, report.headline(), no_failure(experiment, report)),
            Some(failure) if experiment.shows_unchanged => {
                let steps = failure.steps.len();
                let steps = if steps == 1 { "step".to_owned() } else { count(steps, "step") };
                let headline = format!("Unchanged Raft survives the same {steps}.");
                (Some(Glyph::Committed), headline, run(experiment, report, failure, link))
            }
            Some(failure) => {
                (Some(Glyph::Alert), report.headline(), run(experiment, report, failure, link))
            }
        },
    };
    let can_share =
        !matches!(experiment.phase, Phase::Unchanged { .. } | Phase::Typing | Phase::Mistaken(_));
    html! {
        <>
            <header>
                { for glyph.map(Glyph::view) }
                <h1 id={HEADLINE} class="headline" tabindex="-1" aria-live="polite">{ headline }</h1>
                if can_share {
                    <button class="button" onclick={link.callback(|_| Message::Copy)}>{ "Share link" }</button>
                }
            </header>
            { body }
        </>
    }
}

fn question(experiment: &Experiment, link: &Link) -> Html {
    let answer = |name: &'static str, class: &'static str, prediction| {
        html! { <button {class} onclick={link.callback(move |_| Message::Predict(prediction))}>{ name }</button> }
    };
    let title = experiment.suggestion().map(|suggestion| suggestion.title);
    let change = title.unwrap_or("This link changes the lines that are marked in the script");
    html! {
        <>
            <p class="lead">{ change }{ "." }</p>
            <p>{ "Predict first. It is safe if no run can lose a payment, violate an invariant or get stuck." }</p>
            <div class="predictions">
                { answer("Yes, it is safe", "button", Some(Prediction::Works)) }
                { answer("No, some run goes wrong", "button", Some(Prediction::Fails)) }
                { answer("Skip", "button bare", None) }
            </div>
        </>
    }
}

fn searching(progress: Option<Progress>, link: &Link) -> Html {
    let (done, text) = match progress {
        None => (0.0, "Starting.".to_owned()),
        Some(progress) if progress.has_failure => {
            (1.0, "A run has failed. Shortening it.".to_owned())
        }
        Some(Progress { done, runs, servers, .. }) => {
            (done, format!("{} runs so far, now on {servers} servers.", thousands(runs)))
        }
    };
    html! {
        <>
            <progress aria-label="Search" max="100" value={((100.0 * done) as u32).to_string()} />
            <p>{ text }</p>
            <p><button class="button" onclick={link.callback(|_| Message::Cancel)}>{ "Cancel" }</button></p>
        </>
    }
}

fn mistaken(mistake: &Mistake, link: &Link) -> Html {
    html! {
        <>
            <p class="lead">{ for mistake.line.map(|line| html! { <>{ line_button(line, link) }{ ": " }</> }) }{ &mistake.problem }</p>
            <p class="lead">{ &mistake.hint }</p>
            <p>{ "This says nothing about Raft. The search starts again when you correct it." }</p>
        </>
    }
}

fn line_button(line: usize, link: &Link) -> Html {
    html! { <button class="why" onclick={link.callback(move |_| Message::Reveal(line))}>{ format!("Line {line}") }</button> }
}

fn no_failure(experiment: &Experiment, report: &Report) -> Html {
    html! {
        <>
            { for experiment.prediction_verdict(report).map(|verdict| html! { <p class="lead">{ verdict }</p> }) }
            <p>{ report.searched.description() }</p>
            <p>{ LIMITS }</p>
        </>
    }
}

/// Renders a failing run: its steps, and the logs after the chosen one. It can show the same steps
/// under unchanged Raft instead.
fn run(experiment: &Experiment, report: &Report, failure: &Failure, link: &Link) -> Html {
    let Experiment { step: shown, shows_unchanged, .. } = *experiment;
    let moments = if shows_unchanged { &failure.unchanged } else { &failure.steps };
    let step = |(number, moment): (usize, &Moment)| {
        // Under unchanged Raft nothing fails, so only the deciding step keeps its mark.
        let is_shown = |mark: &&str| !shows_unchanged || *mark == Failure::DECIDING;
        let marks = failure.marks(number).into_iter().filter(is_shown);
        let mark = |mark: &'static str| html! { <em class={classes!((mark == Failure::DECIDING).then_some("deciding"))}>{ mark }</em> };
        html! {
            <li>
                <button aria-current={(number == shown).then_some("step")} onclick={link.callback(move |_| Message::ShowStep(number))}>
                    <i>{ number }</i><span>{ &moment.sentence }</span><small>{ for marks.map(mark) }</small>
                </button>
            </li>
        }
    };
    let switch = if shows_unchanged {
        "Back to your Raft".to_owned()
    } else {
        format!("See what unchanged Raft does at step {}", failure.deciding_step)
    };
    html! {
        <>
            if shows_unchanged {
                <p>{ format!("Step {} is the first at which it does something else.", failure.deciding_step) }</p>
            } else {
                <p><b class="verdict">{ failure.property.verdict() }{ ":" }</b>{ " " }{ failure.property.rule() }{ "." }</p>
                <p class="aside">
                    { for experiment.prediction_verdict(report).map(|verdict| html! { <b>{ verdict }{ " " }</b> }) }
                    { failure.introduction() }
                </p>
            }
            <ol class="run" aria-label="Steps">{ for (1..).zip(moments).map(step) }</ol>
            <header>
                <h2>{ format!("The logs after step {shown}") }</h2>
                <button class="button soft" onclick={link.callback(move |_| Message::ShowUnchanged(!shows_unchanged))}>{ switch }</button>
            </header>
            <div class="remarks" aria-live="polite">{ remarks(failure, shown, shows_unchanged, link) }</div>
            { cluster::view(&moments[shown - 1], shown.checked_sub(2).map(|before| &moments[before])) }
            <p class="aside">{ LIMITS }</p>
        </>
    }
}

/// Says what the logs of a step prove.
fn remarks(failure: &Failure, step: usize, shows_unchanged: bool, link: &Link) -> Html {
    if shows_unchanged {
        let differences = failure.differences.iter().filter(|_| step == failure.deciding_step);
        return html! { for difference in differences { <p>{ difference }</p> } };
    }
    // The evidence is shown at the failing step, unless that step's own sentence already contains
    // it.
    let evidence = Some(&failure.evidence).filter(|evidence| {
        step == failure.failing_step && !failure.steps[step - 1].sentence.contains(*evidence)
    });
    html! {
        <>
            if let Some(evidence) = evidence {
                <p class="bad">{ evidence }<>{ for failure.line.map(|line| html! { <>{ " " }{ line_button(line, link) }</> }) }</></p>
            }
            if let Some(loss) = failure.loss.as_ref().filter(|_| step == failure.steps.len()) {
                <p class="bad">{ loss }</p>
            }
        </>
    }
}
