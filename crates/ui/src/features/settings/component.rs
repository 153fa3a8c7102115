//! Renders the Settings panels in the sidebar: the overview, its sections and the rule switches.

mod form;

use super::preset::Preset;
use super::view::{Automatic, FormView, Link, SettingsView};
use crate::model::command::{Command, SearchCommand, SettingsCommand};
use crate::model::queries::rules::missing;
use crate::model::queries::rules::{demo_lesson, label, risk};
use crate::model::selection::Panel;
use crate::platform::browser;
use crate::widgets::press::press;
use crate::widgets::{Icon, choices, close_button};
use raftbank_bank::base::{Rule, Rules};
use raftbank_sim::sim::{Action, Chaos, LoadRate};
use yew::prelude::*;

/// The choices of load, in automatic payments per second.
const RATES: [(u32, &str); 6] =
    [(0, "Off"), (1, "1"), (5, "5"), (20, "20"), (60, "60"), (200, "200")];

const FAULTS: [(Chaos, &str); 4] = [
    (Chaos::Off, "Off"),
    (Chaos::Calm, "Calm"),
    (Chaos::Lossy, "Lossy"),
    (Chaos::Hostile, "Hostile"),
];

/// The DOM id of a panel's header.
const HEAD_ID: &str = "settings-head";

/// Renders the open Settings panel.
pub(crate) fn panel(view: &SettingsView, send: &Callback<Command>) -> Html {
    let (name, body) = match view {
        SettingsView::Overview { form, links } => ("Settings", overview(form, links, send)),
        SettingsView::Section { name, automatic, form } => {
            (*name, section(name, *automatic, form, send))
        }
        SettingsView::Rules { rules, other_raft } => {
            ("Rules", rules_view(*rules, other_raft, send))
        }
    };
    // The sidebar would stay scrolled down to the link that led here.
    html! { <div key={name} class="settings-panel">{ body }<ScrollTo id={HEAD_ID} /></div> }
}

#[derive(Properties, PartialEq)]
struct ScrollProps {
    id: AttrValue,
}

/// Scrolls an element into view once, when it appears.
#[component]
fn ScrollTo(props: &ScrollProps) -> Html {
    use_effect_with(props.id.clone(), |id| browser::scroll_into_view(id));
    Html::default()
}

fn overview(form: &FormView, links: &[Link], send: &Callback<Command>) -> Html {
    let show = |panel: Option<Panel>| press(send, Command::Show(panel));
    let link = |Link { section, remark }: &Link| {
        html! {
            <li><button onclick={show(Some(section.panel))}>{ section.name }<span>{ remark }</span>{ Icon::Onward.view() }</button></li>
        }
    };
    html! {
        <>
            <div class="overline" id={HEAD_ID}><h1 class="headline">{ "Settings" }</h1>{ close_button(show(None)) }</div>
            { form::view(form, send) }
            <ul class="entries">{ for links.iter().map(link) }</ul>
            <button class="why" onclick={press(send, Command::Settings(SettingsCommand::StartAgain))}>{ "Start again" }</button>
        </>
    }
}

/// Renders a section's header: a back button, a close button and the headline.
fn head(headline: &str, send: &Callback<Command>) -> Html {
    let show = |panel: Option<Panel>| press(send, Command::Show(panel));
    html! {
        <>
            <p class="overline" id={HEAD_ID}>
                <button class="up" onclick={show(Some(Panel::Settings))}>{ Icon::Back.view() }{ "Settings" }</button>
                { close_button(show(None)) }
            </p>
            <h1 class="headline">{ headline }</h1>
        </>
    }
}

fn section(
    name: &str,
    automatic: Option<Automatic>,
    form: &FormView,
    send: &Callback<Command>,
) -> Html {
    html! {
        <>
            { head(name, send) }
            <>{ for automatic.map(|automatic| automatic_view(automatic, send)) }</>
            { form::view(form, send) }
            <button class="why" onclick={press(send, Command::Settings(SettingsCommand::UseDefaults))}>{ "Fill in the defaults" }</button>
        </>
    }
}

fn automatic_view(Automatic { load, chaos }: Automatic, send: &Callback<Command>) -> Html {
    let rates = RATES.map(|(rate, label)| (LoadRate::per_second(rate), label));
    let set_rate = send.reform(|rate| Command::Act(Action::Load { rate }));
    let set_faults = send.reform(|strength| Command::Act(Action::Chaos { strength }));
    html! {
        <>
            <div class="choice-row"><p><b>{ "Payments per second" }</b></p>{ choices("Payments per second", &rates, load, &set_rate) }</div>
            <div class="choice-row"><p><b>{ "Random faults" }</b></p>{ choices("Random faults", &FAULTS, chaos, &set_faults) }</div>
        </>
    }
}

fn rules_view(rules: Rules, other_raft: &Preset, send: &Callback<Command>) -> Html {
    let off: Vec<Rule> = missing(rules).collect();
    let headline = match off.as_slice() {
        [] if rules.are_as_in_paper() => {
            "This is Raft as in the paper. Switch a rule off, and see what it is for.".to_owned()
        }
        [] => "Switch a rule off, and see what it is for.".to_owned(),
        [one] => format!("One rule is off. {}", risk(*one)),
        several => format!("{} rules are off. Any invariant may be violated now.", several.len()),
    };

    // The extensions come first, because a reader of the paper looks for them.
    let others = Rule::ALL.into_iter().filter(|rule| !Rule::EXTENSIONS.contains(rule));
    let switches = Rule::EXTENSIONS.into_iter().chain(others);
    html! {
        <>
            { head(&headline, send) }
            <div class="preset">
                <button class="button" aria-describedby="preset-says" onclick={press(send, other_raft.command.clone())}>{ other_raft.name }</button>
                <p id="preset-says">{ format!("Starts {}.", other_raft.summary) }</p>
            </div>
            <ul class="switches all">{ for switches.map(|rule| switch(rule, rules, send)) }</ul>
        </>
    }
}

fn switch(rule: Rule, rules: Rules, send: &Callback<Command>) -> Html {
    let is_on = rules.is_on(rule);
    let switched = if is_on { rules.without(rule) } else { rules.with(rule) };
    // Raft is safe without its extensions, so their absence gets no warning.
    let is_warning = !is_on && !Rule::EXTENSIONS.contains(&rule);
    let lesson = if is_on { None } else { demo_lesson(rule) };
    html! {
        <li key={rule.name()} class={is_warning.then_some("is-off")}>
            <button role="switch" aria-checked={is_on.to_string()} title={rule.source()}
                onclick={press(send, Command::Rules(switched))}>
                <span><b>{ rule.name() }</b>{ " " }{ label(rule) }</span><i></i>
            </button>
            if let Some(lesson) = lesson {
                <button class="why" onclick={press(send, Command::OpenLesson(lesson.name))}>
                    { if is_warning { "See it break" } else { "See what it is for" } }
                </button>
            }
            if is_warning && rule.is_on_by_default() {
                <button class="why" onclick={press(send, Command::Search(SearchCommand::Start))}>{ "Find a failure" }</button>
            }
        </li>
    }
}
