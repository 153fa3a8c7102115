//! Renders the inspector's sections. A section without content renders nothing.

use crate::features::inspector::saved_state::SavedState;
use crate::features::inspector::{
    ActionButton, Cell, CellState, File, Inspector, Moment, Subject, json,
};
use crate::model::command::{Command, Download};
use crate::model::selection::Selection;
use crate::platform::browser;
use crate::text::decimal::hundredths;
use crate::text::time::with_unit;
use crate::widgets::Icon;
use crate::widgets::entry::{EntryState, entry, term_tint};
use crate::widgets::press::{press, press_all};
use raftbank_bank::base::{Index, ServerId, Span};
use raftbank_sim::sim::Action;
use raftbank_why::{Leg, LegKind, took};
use yew::prelude::*;

/// The DOM id of a server's disk.
const SAVED_STATE: &str = "saved-state";

/// Renders a time as a button that jumps to its event.
fn moment(at: &Moment, send: &Callback<Command>) -> Html {
    let onclick = press(send, Command::Jump(at.event));
    html! { <button type="button" class="at" aria-label={format!("Go to {}", with_unit(&at.when))} {onclick}>{ &at.when }</button> }
}

pub(crate) fn facts(inspector: &Inspector, send: &Callback<Command>) -> Html {
    if inspector.facts.is_empty() {
        return Html::default();
    }
    html! {
        <dl class="facts">
            { for inspector.facts.iter().map(|fact| html! {
                <div>
                    <dt>{ fact.label }</dt>
                    <dd class={fact.is_hash.then_some("mono")}>
                        if let Some(at) = &fact.at {
                            { moment(at, send) }{ " " }
                        }
                        { &fact.value }
                    </dd>
                </div>
            }) }
        </dl>
    }
}

/// Renders the links to the logs and, for a server, to its saved state further down.
pub(crate) fn logs(inspector: &Inspector, send: &Callback<Command>) -> Html {
    let link = |log: &ActionButton| {
        html! { <button type="button" class="why" onclick={press_all(send, &log.commands)}>{ &log.label }</button> }
    };
    html! {
        if !inspector.logs.is_empty() {
            <p class="log-links">
                if inspector.saved.is_some() {
                    <button type="button" class="why to-saved" onclick={|_| show_saved_state()}>{ "Saved state" }</button>
                }
                <>{ for inspector.logs.iter().map(link) }</>
            </p>
        }
    }
}

/// Scrolls to a server's disk, and gives it the focus.
pub(crate) fn show_saved_state() {
    browser::scroll_into_view(SAVED_STATE);
    browser::focus(SAVED_STATE);
}

/// Renders a server's block beside the leader's conflicting one.
pub(crate) fn contrast(inspector: &Inspector) -> Html {
    let Some(contrast) = &inspector.contrast else { return Html::default() };
    html! {
        <table class="differ">
            <thead><tr><th></th><>{ for contrast.names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</></tr></thead>
            <tbody>
                { for contrast.rows.iter().map(|(what, both)| html! {
                    <tr><th scope="row">{ *what }</th><>{ for both.iter().map(|value| html! { <td>{ value }</td> }) }</></tr>
                }) }
            </tbody>
        </table>
    }
}

/// Renders which voters have a block, and how many it needs.
pub(crate) fn copies(inspector: &Inspector) -> Html {
    let Some(copies) = &inspector.copies else { return Html::default() };
    let has = |id: &ServerId, has: bool| {
        let name = if has { format!("{id} has it") } else { format!("{id} does not have it") };
        html! { <i class={has.then_some("has")} role="img" aria-label={name}>{ id.to_string() }</i> }
    };
    html! {
        <dl class={classes!("copies", term_tint(copies.term))}>
            <dt>{ format!("Copies of block {}", copies.height) }</dt>
            <dd>
                { for copies.servers.iter().map(|(id, has_block)| has(id, *has_block)) }
                <span class={copies.is_enough.then_some("enough")}>{ &copies.count }</span>
            </dd>
        </dl>
    }
}

pub(crate) fn causes(inspector: &Inspector, send: &Callback<Command>) -> Html {
    if inspector.causes.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h2>{ "What led to it" }</h2>
            <ol class="causes">
                { for inspector.causes.iter().map(|cause| html! {
                    <li>
                        if let Some(at) = &cause.at {
                            { moment(at, send) }
                        } else {
                            <i></i>
                        }
                        <span>{ &cause.text }</span>
                    </li>
                }) }
            </ol>
        </>
    }
}

/// Renders the action buttons: a few in a row, many in two columns. Given the callback `show_all`,
/// a server shows only its first two and its primary one, and a button for the rest.
pub(crate) fn buttons(
    inspector: &Inspector,
    show_all: Option<Callback<MouseEvent>>,
    send: &Callback<Command>,
) -> Html {
    if inspector.actions.is_empty() {
        return Html::default();
    }
    // Only a server's inspector has a disk, and only a link's has directions.
    let show_all = if inspector.disk.is_some() { show_all } else { None };
    let is_shown = |(position, button): &(usize, &ActionButton)| {
        show_all.is_none() || *position < 2 || button.is_best
    };
    let shown: Vec<_> = inspector.actions.iter().enumerate().filter(is_shown).collect();
    let class = if !inspector.directions.is_empty() {
        "actions footer"
    } else if shown.len() > 3 {
        "acts"
    } else {
        "actions"
    };
    html! {
        <ul {class}>
            <>{ for shown.iter().map(|(_, button)| html! { <li>{ action_button(button, send) }</li> }) }</>
            if let Some(onclick) = show_all {
                <li><button type="button" class="button" aria-label="More actions" {onclick}>{ "More" }</button></li>
            }
        </ul>
    }
}

fn action_button(button: &ActionButton, send: &Callback<Command>) -> Html {
    let class = classes!("button", button.is_best.then_some("go"));
    let name = (button.name != button.label).then(|| button.name.clone());
    html! {
        <button type="button" {class} aria-label={name} onclick={press_all(send, &button.commands)}>
            { icon(button.commands.first()) }
            <b>{ &button.label }</b>
            if let Some(key) = button.key {
                <kbd aria-hidden="true">{ key }</kbd>
            }
        </button>
    }
}

/// Returns the icon for an action. On a phone, the first actions are shown as cards with icons.
fn icon(command: Option<&Command>) -> Html {
    let Some(Command::Act(action)) = command else { return Html::default() };
    let icon = match *action {
        Action::Crash { .. } => Icon::Crash,
        Action::Restart { .. } | Action::Resume { .. } => Icon::Restart,
        Action::Isolate { .. } => Icon::Cut,
        Action::Mend { .. } | Action::Unite | Action::Heal => Icon::Heal,
        Action::TransferLeadership { .. } | Action::Nudge { .. } => Icon::Lead,
        _ => return Html::default(),
    };
    icon.view()
}

/// Renders a request's latency, broken down by stage.
pub(crate) fn latency(inspector: &Inspector) -> Html {
    let legs = || inspector.latency.iter().filter(|leg| leg.kind != LegKind::Held);
    if legs().next().is_none() {
        return Html::default();
    }
    let whole: u64 = legs().map(|leg| leg.took.0).sum();
    let percent = |span: u64| hundredths(span as f64 * 100.0 / whole.max(1) as f64);

    // The bars form a waterfall: each begins where the one before it ends.
    let mut begins = 0;
    let view = |leg: &Leg| {
        let (part, colour) = label_and_colour(leg);
        let bar =
            format!("--a:{}%;--n:{}%;--c:var(--{colour})", percent(begins), percent(leg.took.0));
        begins += leg.took.0;
        html! {
            <>
                <dt>{ part }</dt>
                <dd title={leg.text.clone()}><i class={leg.under_way.then_some("so-far")} ~style={bar}></i></dd>
                <dd>{ took(leg.took) }</dd>
            </>
        }
    };
    html! {
        <>
            <h2>{ format!("Where the {} went", took(Span(whole))) }</h2>
            <dl class="request-path">{ for legs().map(view) }</dl>
        </>
    }
}

/// Returns the label and the colour of a stage.
fn label_and_colour(leg: &Leg) -> (&'static str, &'static str) {
    match leg.kind {
        LegKind::Client => ("waiting", "mark"),
        LegKind::Channel => ("network", "money"),
        LegKind::Mempool => ("queued", "mark"),
        LegKind::Mining => ("mining", "ink-2"),
        LegKind::Replication => ("replication", "open"),
        LegKind::Confirmation => ("read check", "open"),
        LegKind::Reply => ("reply", "money"),
        LegKind::Held | LegKind::Election | LegKind::Commit | LegKind::Disk | LegKind::Apply => {
            (leg.kind.name(), "mark")
        }
    }
}

/// Renders a few blocks of a server's chain, with buttons that page through the rest.
pub(crate) fn chain(inspector: &Inspector, send: &Callback<Command>) -> Html {
    let Some(chain) = &inspector.chain else { return Html::default() };
    let page = |to: Option<u64>, words: &'static str| {
        let onclick = press(send, Command::Blocks(to));
        html! { <button type="button" class="why" data-repeats="" {onclick}>{ words }</button> }
    };
    let cell = |cell: &Cell| {
        let block = Selection::Block(chain.server, Index(cell.height));
        let (style, state) = match cell.state {
            CellState::Committed => (EntryState::Committed, "committed"),
            CellState::Pending => (EntryState::Uncommitted, "not committed"),
            CellState::Missing => (EntryState::Missing, "missing"),
        };
        let term = if cell.term > 0 { format!("term {}, ", cell.term) } else { String::new() };
        html! {
            <li key={cell.height}>
                <button type="button" aria-label={format!("Block {}, {term}{state}", cell.height)} aria-pressed={cell.is_selected.to_string()}
                    onclick={press(send, Command::Select(Some(block)))}>{ entry(cell.height, cell.term, style) }</button>
            </li>
        }
    };
    html! {
        <>
            <h2>
                { if inspector.subject == Subject::Server { "Its chain".to_owned() } else { format!("The chain of {}", chain.server) } }
                <span>
                    if chain.earlier.is_some() {
                        { page(chain.earlier, "Earlier") }
                    }
                    if !chain.is_newest {
                        { page(None, "Newest") }
                    }
                </span>
            </h2>
            <ol class="row" aria-label="Blocks">{ for chain.blocks.iter().map(cell) }</ol>
        </>
    }
}

pub(crate) fn requests(inspector: &Inspector, send: &Callback<Command>) -> Html {
    if inspector.requests.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h2>{ "Requests" }</h2>
            <ol class="asked" aria-label="Requests">
                { for inspector.requests.iter().map(|request| html! {
                    <li>
                        <button type="button" class={request.state} onclick={press(send, Command::Select(Some(Selection::Request(request.id))))}>
                            <b>{ &request.text }</b><span>{ &request.status }</span>
                        </button>
                    </li>
                }) }
            </ol>
        </>
    }
}

/// Renders a server's disk: the summary of its saved state, and then each record.
pub(crate) fn disk(
    server: ServerId,
    saved: Option<&SavedState>,
    files: &[File],
    send: &Callback<Command>,
) -> Html {
    let raw = |text: &str| Html::from_html_unchecked(json::html(text).into());
    let download = press(send, Command::Download(Download::Persisted(server)));
    html! {
        <div class="disk" id={SAVED_STATE} tabindex="-1" role="group" aria-label="Saved state">
            <h2>
                { "On its disk" }
                <span>
                    <button type="button" class="why" aria-label={format!("Download what is on the disk of {server}")} onclick={download}>{ "Download" }</button>
                </span>
            </h2>
            if let Some(saved) = saved {
                <p class="note">
                    { if saved.has_more { "A summary, with only the newest transactions." } else { "A summary." } }
                    { " The files below it hold the blocks, with their hashes and nonces." }
                </p>
                <pre>{ raw(&saved.json) }</pre>
            }
            <ul class="files">
                { for files.iter().enumerate().map(|(position, file)| html! {
                    <li key={position}>
                        <details>
                            <summary>{ &file.name }<span>{ &file.size }</span></summary>
                            <>{ for file.texts.iter().map(|text| html! { <pre>{ raw(text) }</pre> }) }</>
                        </details>
                    </li>
                }) }
            </ul>
        </div>
    }
}
