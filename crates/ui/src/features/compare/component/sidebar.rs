//! Renders the sidebar of Compare: the sentence, the actions, the totals and the settings.

use super::pay::PayForm;
use crate::base::{ClientId, Span};
use crate::features::compare::{CompareView, Compared, Content};
use crate::features::sidebar::Slot;
use crate::model::command::{Command, CompareCommand};
use crate::nakamoto::{Example, Protocol, Settings};
use crate::widgets::press::{on, press, value_of};
use crate::widgets::{Glyph, choices};
use std::rc::Rc;
use yew::prelude::*;

const INTERVALS: [(Span, &str); 4] = [
    (Span::ms(250), "0.25 s"),
    (Span::ms(500), "0.5 s"),
    (Span::secs(1), "1 s"),
    (Span::secs(2), "2 s"),
];
const CONFIRMATIONS: [(u32, &str); 4] = [(1, "1"), (2, "2"), (3, "3"), (6, "6")];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub view: Rc<CompareView>,
    /// The client whose form is open.
    pub paying: Option<ClientId>,
    pub send: Callback<Command>,
}

#[component]
pub fn CompareSidebar(Props { view, paying, send }: &Props) -> Html {
    let explains = use_state(|| false);
    let compared =
        if let Content::Ready(compared) = &view.content { Some(&**compared) } else { None };
    let settings = view.options.settings;
    let subject = if settings.protocol() == Protocol::LongestChain {
        "Raft and Bitcoin’s rule"
    } else {
        "Raft and no consensus"
    };
    let toggle = on(explains.clone(), |explains, _: MouseEvent| explains.set(!**explains));
    let form = paying.zip(compared).map(|(client, it)| {
        let (clients, servers) =
            (it.sides[0].clients.len() as u8, it.sides[0].ring.servers().count() as u8);
        html! { <PayForm key={client.number()} {client} {clients} {servers} {send} /> }
    });
    html! {
        <div class="compare-sidebar">
            <p class="overline"><b>{ "Compare" }</b>{ subject }<button class="out" onclick={press(send, Command::Return)}>{ "Leave" }</button></p>
            <h1 class="headline steady">
                { compared.map_or("The same actions, under two rules.", Compared::headline) }{ " " }
                if compared.is_some() {
                    <button class="why" aria-expanded={explains.to_string()} onclick={toggle}>{ "Why?" }</button>
                }
            </h1>
            if let Some(compared) = compared.filter(|_| *explains) {
                <div class="reasons">for text in &compared.story.why { <p>{ text }</p> }</div>
            }
            if let Some(violation) = compared.and_then(|it| it.violation.as_ref()) {
                <p class="notice" role="alert">{ violation }</p>
            }
            if let Some(form) = form {
                { form }
            } else {
                <div class="compare-actions">{ for view.slots.iter().map(|slot| action(slot, send)) }</div>
            }
            <>{ for compared.map(totals) }</>
            { run_choice(view, send) }
            { settings_choices(settings, send) }
            <div class="next-tool">
                <p>{ "Can an attacker reverse a payment on purpose?" }</p>
                <button class="button" onclick={press(send, Command::Race(None))}>{ "The race" }</button>
            </div>
        </div>
    }
}

fn action(slot: &Slot, send: &Callback<Command>) -> Html {
    let onclick = slot.command.clone().map(|command| press(send, command));
    html! {
        <button class="button" aria-label={slot.name.clone()} title={slot.about.clone()} disabled={onclick.is_none()} {onclick}>
            { slot.split_name().0 }
        </button>
    }
}

fn totals(compared: &Compared) -> Html {
    let cell = |(text, is_loss): &(String, bool)| {
        html! { <td class={classes!(is_loss.then_some("is-wrong"))}>{ for is_loss.then(|| Glyph::Alert.view()) }{ text }</td> }
    };
    html! {
        <>
            <table class="differ" aria-label="Totals">
                <thead><tr><td />for side in &compared.sides { <th scope="col">{ side.title }</th> }</tr></thead>
                <tbody>
                    for row in &compared.totals { <tr><th scope="row">{ row.label }</th><>{ for row.values.iter().map(cell) }</></tr> }
                </tbody>
            </table>
            if let Some(skipped) = &compared.skipped {
                <p class="same">{ skipped }</p>
            }
        </>
    }
}

fn run_choice(view: &CompareView, send: &Callback<Command>) -> Html {
    let onchange = send.reform(|event: Event| {
        Command::Compare(CompareCommand::Run(Example::find(&value_of(&event))))
    });
    let listed = Example::ALL.iter().position(|it| Some(*it) == view.options.example);
    let chosen =
        view.other_run.as_ref().map(|_| Example::ALL.len()).or(listed).map_or(0, |it| it + 1);
    html! {
        <label class="setting-row"><b>{ "Run" }</b>
            <select class="field" ~selectedIndex={chosen as u32} {onchange}>
                <option value="" selected={chosen == 0}>{ "Your own" }</option>
                for it in Example::ALL { <option value={it.name} selected={Some(*it) == view.options.example}>{ it.title }</option> }
                if let Some(name) = &view.other_run { <option disabled=true selected=true>{ name }</option> }
            </select>
        </label>
    }
}

fn settings_choices(settings: Settings, send: &Callback<Command>) -> Html {
    let (protocol, interval, confirmations) =
        (settings.protocol(), settings.interval(), settings.confirmations());
    let set = |protocol, interval, confirmations| {
        let settings =
            Settings::new(protocol, interval, confirmations).expect("the choices are in range");
        Command::Compare(CompareCommand::Settings(settings))
    };
    let row = |name: &'static str, choices: Html| html! { <div class="setting-row"><b>{ name }</b>{ choices }</div> };
    let protocols = [Protocol::LongestChain, Protocol::NoConsensus].map(|it| (it, it.title()));
    html! {
        <>
            { row("Against", choices("Compare Raft with", &protocols, protocol, &send.reform(move |it| set(it, interval, confirmations)))) }
            if protocol == Protocol::LongestChain {
                { row("Block interval", choices("Block interval", &INTERVALS, interval, &send.reform(move |it| set(protocol, it, confirmations)))) }
                { row("Confirmations", choices("Confirmations", &CONFIRMATIONS, confirmations, &send.reform(move |it| set(protocol, interval, it)))) }
            }
        </>
    }
}
