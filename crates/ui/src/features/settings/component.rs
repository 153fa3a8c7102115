//! Renders the Settings panels in the sidebar: the overview and the rule switches.

mod fields;

use super::preset::Preset;
use super::{SettingsSummary, SettingsView};
use crate::features::sidebar::rules::missing;
use crate::model::command::{Command, SearchCommand, SettingsCommand};
use crate::model::queries::rules::{demo_lesson, label, risk};
use crate::model::selection::Panel;
use crate::platform::browser;
use crate::text::input;
use crate::widgets::press::{press, value_of};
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

/// The DOM id of a sub-panel's header.
const HEAD_ID: &str = "settings-head";

/// Renders the open Settings panel.
pub(crate) fn panel(view: &SettingsView, send: &Callback<Command>) -> Html {
    match view {
        SettingsView::Overview { run, presets, seed } => overview(run, presets, seed, send),
        SettingsView::Rules(rules) => rules_view(*rules, send),
        SettingsView::Form { panel, fields } => fields::view(*panel, fields, send),
    }
}

/// Scrolls to a panel's header. The sidebar would stay scrolled down to the link that led there.
#[component]
fn ScrollToHead() -> Html {
    use_effect_with((), |()| browser::scroll_into_view(HEAD_ID));
    Html::default()
}

/// Renders a sub-panel's header: a back button, its name and a close button.
fn head(name: &'static str, send: &Callback<Command>) -> Html {
    let show = |panel: Option<Panel>| press(send, Command::Show(panel));
    html! {
        <p class="overline" id={HEAD_ID}>
            <button class="up" onclick={show(Some(Panel::ThisRun))}>{ Icon::Back.view() }{ "Settings" }</button>
            <b>{ name }</b><ScrollToHead key={name} />
            { close_button(show(None)) }
        </p>
    }
}

/// Renders the first Settings panel.
fn overview(
    run: &SettingsSummary,
    presets: &[Preset],
    text: &str,
    send: &Callback<Command>,
) -> Html {
    let seed = input::seed(text);
    let show = |panel: Option<Panel>| press(send, Command::Show(panel));
    let edit = send.reform(Command::Settings);
    let oninput = edit.reform(|event: InputEvent| SettingsCommand::EditSeed(value_of(&event)));
    let start = edit.reform(|()| SettingsCommand::Apply);
    let onsubmit = start.reform(|event: SubmitEvent| event.prevent_default());
    let rate = RATES.iter().find(|(rate, _)| LoadRate::per_second(*rate) == run.load);
    let set_rate =
        send.reform(|rate| Command::Act(Action::Load { rate: LoadRate::per_second(rate) }));
    let set_faults = send.reform(|strength| Command::Act(Action::Chaos { strength }));
    let line = |panel: Panel, name: &'static str, value: String| {
        html! {
            <li><button onclick={show(Some(panel))}>{ name }<span>{ value }</span>{ Icon::Onward.view() }</button></li>
        }
    };
    html! {
        <>
            <p class="overline"><b>{ "Settings" }</b>{ close_button(show(None)) }</p>
            <h1 class="headline">{ run.undo.as_deref().unwrap_or("Settings") }</h1>
            <div class="actions">
                <button class="button" onclick={start.reform(|_: MouseEvent| ())}>{ "Start again" }</button>
                <button class="button" onclick={show(Some(Panel::Banks))}>{ "Your banks" }</button>
                if run.undo.is_some() {
                    <button class="button go" onclick={press(send, Command::Undo)}>{ "Undo" }</button>
                }
            </div>
            <div class="presets">{ for presets.iter().cloned().enumerate().map(|numbered| preset(numbered, send)) }</div>
            <form class="set" {onsubmit}>
                <h3>{ "Seed" }</h3>
                <div>
                    <input class="field" aria-label="Seed" inputmode="numeric" autocomplete="off" value={text.to_owned()}
                        aria-invalid={seed.is_err().to_string()} aria-describedby="seed-says" {oninput} />
                    <span id="seed-says" role={seed.is_err().then_some("alert")}>
                        { seed.err().unwrap_or_else(|| "The seed sets the timers. Each bank gets its own keys.".to_owned()) }
                    </span>
                </div>
            </form>
            <div class="set"><h3>{ "Payments per second" }</h3>{ choices("Payments per second", &RATES, rate.map_or(u32::MAX, |(rate, _)| *rate), &set_rate) }</div>
            <div class="set"><h3>{ "Random faults" }</h3>{ choices("Random faults", &FAULTS, run.chaos, &set_faults) }</div>
            <ul class="entries">
                { line(Panel::Members, "Servers and clients", run.members.clone()) }
                { line(Panel::Network, "Network", run.network.clone()) }
                { line(Panel::Timing, "Mining and timers", run.timing.to_owned()) }
                { line(Panel::Rules, "Rules", run.rules_summary()) }
            </ul>
        </>
    }
}

/// Renders a preset. It has no key, so the focus stays on its button when another takes its place.
fn preset((position, preset): (usize, Preset), send: &Callback<Command>) -> Html {
    let id = format!("preset-{position}-says");
    html! {
        <div>
            <button class="button" aria-describedby={id.clone()} onclick={press(send, preset.command)}>{ preset.name }</button>
            <p {id}>{ preset.about }</p>
        </div>
    }
}

fn rules_view(rules: Rules, send: &Callback<Command>) -> Html {
    let off: Vec<Rule> = missing(rules).collect();
    let headline = match off.as_slice() {
        [] if rules.are_as_in_paper() => "This is Raft as in the paper.".to_owned(),
        [] => "Switch a rule off, and see what it is for.".to_owned(),
        [one] => format!("One rule is off. {}", risk(*one)),
        several => format!("{} rules are off. Any invariant may be violated now.", several.len()),
    };

    // The extensions come first, because a reader of the paper looks for them.
    let others = Rule::ALL.into_iter().filter(|rule| !Rule::EXTENSIONS.contains(rule));
    let switches = Rule::EXTENSIONS.into_iter().chain(others);
    html! {
        <>
            { head("Rules", send) }
            <h1 class="headline">{ headline }</h1>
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
                <button class="why" onclick={press(send, Command::Lesson(lesson.name))}>
                    { if is_warning { "See it break" } else { "See what it is for" } }
                </button>
            }
            if is_warning && rule.is_on_by_default() {
                <button class="why" onclick={press(send, Command::Search(SearchCommand::Start))}>{ "Find a failure" }</button>
            }
        </li>
    }
}
