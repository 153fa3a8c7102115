//! Renders the log viewer's sidebar. It is re-rendered only when the run or the violation changes.

use super::Message;
use crate::log_viewer::LoadedLog;
use crate::log_viewer::sidebar::{Check, Evidence, Section, Sidebar, Tester};
use raftbank_logs::Outcome;
use raftbank_ui::text::typeset::typeset;
use raftbank_ui::widgets::press::value_of;
use raftbank_ui::widgets::{Icon, icon_button};
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

const FETCHED: &str = "These logs are not stored. A reload works only while the program runs.";
const OPENED: &str = "These logs are not stored. A reload closes them.";

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub sidebar: Rc<Sidebar>,
    /// Whether the logs came from `--open`.
    pub is_fetched: bool,
    pub send: Callback<Message>,
}

#[component]
pub(crate) fn Report(Props { sidebar, is_fetched, send }: &Props) -> Html {
    // After user input a `<select>` ignores the `selected` attribute, so set its value directly.
    let list = use_node_ref();
    use_effect_with((list.clone(), sidebar.run), |(list, run)| {
        if let Some((list, run)) = list.cast::<HtmlSelectElement>().zip(*run) {
            list.set_value(&run.to_string());
        }
    });
    let next = send.reform(|_| Message::Log(Box::new(LoadedLog::next_finding)));
    let (title, details) = sidebar.title_and_details();
    html! {
        <>
            <p class="overline">
                <b>{ "Log viewer" }</b><span>{ &sidebar.about }</span>
                { icon_button("out", Icon::Close, format!("Close {}", sidebar.about), send.reform(|_| Message::Close)) }
            </p>
            <>{ for sidebar.tester.iter().map(tester) }</>
            { runs(sidebar, list, send) }
            if let Some((outcome, label)) = &sidebar.outcome {
                <p class={classes!("outcome", (*outcome == Outcome::Broken).then_some("bad"))}>{ label }</p>
            }
            <h1 class="headline" aria-live="polite">{ typeset(title) }</h1>
            if !details.is_empty() {
                <p class="prose">{ typeset(details) }</p>
            }
            if let Some(doubt) = &sidebar.doubt {
                <p class="prose">{ doubt }</p>
            }
            if sidebar.has_other_finding {
                <div class="actions"><button class="button" data-repeats="" onclick={next}>{ "Next violation" }</button></div>
            }
            <>{ for sidebar.sections.iter().map(|shown| section(shown, send)) }</>
            if !sidebar.notices.is_empty() {
                <h2>{ "Parsing notes" }</h2>
                <>{ for sidebar.notices.iter().map(|notice| html! { <p class="prose">{ notice }</p> }) }</>
            }
            <div class="coverage">
                { checks("The log reader checked", &sidebar.checked, true) }
                { checks("The log reader could not check", &sidebar.unchecked, false) }
                if sidebar.unchecked.iter().any(|check| !check.needs.is_empty()) {
                    <details>
                        <summary class="why">{ "What to print" }</summary>
                        <>{ for sidebar.unchecked.iter().filter(|check| !check.needs.is_empty()).map(|check| html! {
                            <p class="prose"><b>{ check.name }</b>{ " " }{ check.needs.join(" ") }</p>
                        }) }</>
                    </details>
                }
                <p class="prose">{ &sidebar.coverage }</p>
            </div>
            <p class="footer">
                <span>{ if *is_fetched { FETCHED } else { OPENED } }</span>
                <button class="button" onclick={send.reform(|_| Message::Pick { adds: true })}>{ "Add a file" }</button>
            </p>
        </>
    }
}

fn tester(tester: &Tester) -> Html {
    html! {
        <div class={classes!("tester", tester.has_failed.then_some("failed"))} role="group" aria-label="The tester’s verdict">
            <b>{ &tester.verdict }</b>
            <>{ for tester.lines.iter().map(|line| html! { <code>{ line }</code> }) }</>
        </div>
    }
}

fn runs(sidebar: &Sidebar, list: NodeRef, send: &Callback<Message>) -> Html {
    let choose = send.reform(|event: Event| {
        let run = value_of(&event).parse().unwrap_or(usize::MAX);
        Message::Log(Box::new(move |log| log.show_run(run)))
    });
    html! {
        if !sidebar.runs.is_empty() {
            <select ref={list} class="runs" aria-label="Run" onchange={choose}>
                { for sidebar.runs.iter().map(|(run, name)| html! {
                    <option value={run.to_string()} selected={sidebar.run == Some(*run)}>{ name }</option>
                }) }
            </select>
        }
    }
}

fn section(section: &Section, send: &Callback<Message>) -> Html {
    html! {
        <>
            <h2>{ section.title }</h2>
            if let Some(text) = &section.text {
                <p class="prose">{ typeset(text) }</p>
            }
            if !section.evidence.is_empty() {
                <ol class="evidence" aria-label={section.title}>{ for section.evidence.iter().map(|cited| evidence(cited, send)) }</ol>
            }
        </>
    }
}

fn evidence(evidence: &Evidence, send: &Callback<Message>) -> Html {
    let text = html! { <p class={evidence.is_quote.then_some("quote")}>{ &evidence.text }</p> };
    let Some(source) = &evidence.source else { return html! { <li>{ text }</li> } };
    let event = source.event;
    let onclick = send.reform(move |_| Message::Log(Box::new(move |log| log.go_to(event))));
    html! {
        <li>
            <button class="at" aria-label={format!("{}, {}", source.time, source.location)} {onclick}>{ &source.time }</button>
            { text }
            <small><code>{ &source.location }</code>{ " read as: " }{ &source.reading }</small>
        </li>
    }
}

fn checks(title: &'static str, checks: &[Check], is_checked: bool) -> Html {
    let check = |check: &Check| {
        let (class, sign) = match (is_checked, check.is_broken) {
            (_, true) => ("broken", html! { "!" }),
            (true, _) => ("kept", Icon::Tick.view()),
            (false, _) => ("open", html! { "?" }),
        };
        html! {
            <li {class} title={check.meaning}>
                <i aria-hidden="true">{ sign }</i>
                <b>{ check.name }</b>
                if is_checked {
                    <span>{ if check.is_broken { "Violated: " } else { "Held: " } }{ check.meaning }</span>
                }
            </li>
        }
    };
    html! {
        if !checks.is_empty() {
            <h2>{ title }</h2>
            <ul aria-label={title}>{ for checks.iter().map(check) }</ul>
        }
    }
}
