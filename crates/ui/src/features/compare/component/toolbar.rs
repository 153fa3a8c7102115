//! Renders the toolbar of Compare, which shows one run under Raft and under another rule. Its tabs
//! also lead to the race, the page that plays a double-spend attack, and appear there too.

use crate::features::compare::CompareView;
use crate::model::command::{Command, CompareCommand};
use crate::widgets::choices;
use crate::widgets::press::{on, value_of};
use raftbank_bank::base::Span;
use raftbank_nakamoto::{Example, Protocol, Settings};
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tab {
    DoubleSpend,
    Own,
    Race,
    /// A prepared or an imported run, which has no tab.
    Other,
}

const TABS: [(Tab, &str); 3] =
    [(Tab::DoubleSpend, "A double spend"), (Tab::Own, "Your own run"), (Tab::Race, "The race")];

const PROTOCOLS: [(Protocol, &str); 2] =
    [(Protocol::LongestChain, "Bitcoin’s rule"), (Protocol::NoConsensus, "No consensus")];

const INTERVALS: [(Span, &str); 4] = [
    (Span::ms(250), "0.25 s"),
    (Span::ms(500), "0.5 s"),
    (Span::secs(1), "1 s"),
    (Span::secs(2), "2 s"),
];

const CONFIRMATIONS: [(u32, &str); 4] = [(1, "1"), (2, "2"), (3, "3"), (6, "6")];

pub(crate) fn tabs(shown: Tab, send: &Callback<Command>) -> Html {
    let choose = on(send.clone(), move |send, tab| match tab {
        _ if tab == shown => {}
        Tab::DoubleSpend => send.emit(Command::Compare(CompareCommand::Steps)),
        Tab::Own => send.emit(Command::Compare(CompareCommand::Run(None))),
        Tab::Race => send.emit(Command::Race(None)),
        Tab::Other => {}
    });
    choices("Comparison", &TABS, shown, &choose)
}

pub(super) fn settings(view: &CompareView, send: &Callback<Command>) -> Html {
    let settings = view.options.settings;
    let protocol = settings.protocol();
    let interval = settings.interval();
    let confirmations = settings.confirmations();
    let set = |protocol, interval, confirmations| {
        let settings =
            Settings::new(protocol, interval, confirmations).expect("the choices are in range");
        Command::Compare(CompareCommand::Settings(settings))
    };
    let row = |name: &'static str, choices: Html| html! { <div class="setting-row"><b>{ name }</b>{ choices }</div> };
    html! {
        <details class="compare-settings popup">
            <summary class="button">{ "Settings" }</summary>
            <div>
                { run_choice(view, send) }
                { row("Against", choices("Compare Raft with", &PROTOCOLS, protocol, &send.reform(move |protocol| set(protocol, interval, confirmations)))) }
                if protocol == Protocol::LongestChain {
                    { row("Block interval", choices("Block interval", &INTERVALS, interval, &send.reform(move |interval| set(protocol, interval, confirmations)))) }
                    { row("Confirmations", choices("Confirmations", &CONFIRMATIONS, confirmations, &send.reform(move |confirmations| set(protocol, interval, confirmations)))) }
                }
            </div>
        </details>
    }
}

fn run_choice(view: &CompareView, send: &Callback<Command>) -> Html {
    let onchange = send.reform(|event: Event| {
        Command::Compare(CompareCommand::Run(Example::find(&value_of(&event))))
    });
    // The options are the user's own run, the prepared runs, and then any other run that is open.
    let listed = Example::ALL.iter().position(|example| Some(*example) == view.options.example);
    let position = if view.other_run.is_some() { Some(Example::ALL.len()) } else { listed };
    let chosen = position.map_or(0, |position| position + 1);
    html! {
        <label class="setting-row"><b>{ "Run" }</b>
            <select class="field" ~selectedIndex={chosen as u32} {onchange}>
                <option value="" selected={chosen == 0}>{ "Your own" }</option>
                for example in Example::ALL { <option value={example.name} selected={Some(*example) == view.options.example}>{ example.title }</option> }
                if let Some(name) = &view.other_run { <option disabled=true selected=true>{ name }</option> }
            </select>
        </label>
    }
}
