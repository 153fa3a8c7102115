//! Renders the Events view: a search field, a download menu and the list of events.

use super::{Before, Events, Line};
use crate::features::workspace::WorkspaceCommand;
use crate::model::command::{Command, Download};
use crate::model::workspace::QueryEdit;
use crate::platform::browser;
use crate::text::time::with_unit;
use crate::widgets::press::{on, press, value_of};
use crate::widgets::{Glyph, Icon};
use raftbank_bank::base::ServerId;
use web_sys::Element;
use yew::prelude::*;

/// Renders the view around its `lines`, which the caller memoises.
pub(crate) fn events_view(log: &Events, lines: Html, send: &Callback<Command>) -> Html {
    let query = &log.query;
    let command_for = |edit| Command::Workspace(WorkspaceCommand::Query(edit));
    let oninput =
        send.reform(move |event: InputEvent| command_for(QueryEdit::Text(value_of(&event))));
    let (everything, older) =
        (command_for(QueryEdit::ToggleEverything), command_for(QueryEdit::AddPage));
    // Use one listener for the whole list, because lines are added and removed constantly.
    let onclick = on(send.clone(), move |send, event: MouseEvent| {
        let event = browser::closest_value(&event, "button");
        if let Some(event) = event.and_then(|event| event.parse().ok()) {
            send.emit(Command::Workspace(WorkspaceCommand::Jump(event)));
        }
    });
    html! {
        <>
            <div class="view-filter" role="toolbar" aria-label="Events">
                <label class="find">
                    { Icon::Search.view() }
                    <input type="search" value={query.text.clone()} {oninput} aria-label="Find an event" autocomplete="off" spellcheck="false"
                        placeholder="Find an event: S2 leader, block 8 …" />
                </label>
                <button type="button" aria-pressed={query.everything.to_string()} onclick={press(send, everything)}
                    title="Show heartbeats and timers, too">{ "Every event" }</button>
                { downloads(&log.servers, send) }
            </div>
            <div class="scroll">
                <ol aria-label="Events" {onclick} onkeydown={Callback::from(move_focus)}>
                    { before(log, press(send, older)) }
                    { lines }
                </ol>
            </div>
        </>
    }
}

/// Renders the entry above the first line: a button for older lines, or the reason why there are
/// none.
fn before(log: &Events, older: Callback<MouseEvent>) -> Html {
    let content = match log.before {
        Before::Older => {
            html! { <button type="button" data-repeats="" onclick={older}>{ "Older lines" }</button> }
        }
        Before::Forgotten => html! { "Earlier events are no longer in memory." },
        Before::Nothing if log.lines.is_empty() => html! { "No results." },
        Before::Nothing => return Html::default(),
    };
    html! { <li class="before">{ content }</li> }
}

/// Renders the lines. Only the newest is a tab stop, and the arrow keys reach the others.
pub(crate) fn lines(log: &Events) -> Html {
    let newest = log.lines.last().map(|line| line.event);
    let line = |line: &Line| {
        let class = classes!(
            line.is_open.then_some("open"),
            line.is_decision.then_some("decided"),
            line.is_refusal.then_some("refusal"),
            line.is_selected.then_some("mine"),
            line.is_here.then_some("here")
        );
        html! {
            <li key={line.event} {class}>
                <button type="button" value={line.event.to_string()} aria-label={format!("Go to {}", with_unit(&line.time))}
                    tabindex={if newest == Some(line.event) { "0" } else { "-1" }}>{ &line.time }</button>
                <b>{ &line.source }</b><span title={line.text.clone()}>{ description(line) }</span>
            </li>
        }
    };
    log.lines.iter().map(line).collect()
}

fn description(line: &Line) -> Html {
    let text = &line.text;
    match line.struck.clone() {
        Some(struck) => {
            html! { <>{ &text[..struck.start] }<s>{ &text[struck.clone()] }</s>{ &text[struck.end..] }</> }
        }
        None => html! { <>{ for line.is_refusal.then(|| Glyph::Refused.view()) }{ text }</> },
    }
}

/// Moves the focus to the line above or below on an arrow key.
fn move_focus(event: KeyboardEvent) {
    let target = event.target_dyn_into::<Element>();
    let line = target.and_then(|element| element.closest("li").ok()?);
    let next = line.and_then(|line| match event.key().as_str() {
        "ArrowUp" => line.previous_element_sibling(),
        "ArrowDown" => line.next_element_sibling(),
        _ => None,
    });
    if let Some(button) = next.and_then(|line| line.first_element_child()) {
        event.prevent_default();
        browser::focus_on(&button);
    }
}

/// Renders the download menu: the channel's log, and each server's log and persisted state.
fn downloads(servers: &[ServerId], send: &Callback<Command>) -> Html {
    let save = |download: Download, label: &'static str, name: String| {
        let onclick = press(send, Command::Download(download));
        html! { <button type="button" aria-label={format!("Download {name}")} {onclick}>{ label }</button> }
    };
    html! {
        <details class="downloads popup">
            <summary>{ "Download" }</summary>
            <ul>
                <li><b>{ "Channel" }</b>{ save(Download::ChannelLog, "log", "the channel’s log".to_owned()) }</li>
                <>{ for servers.iter().map(|id| html! {
                    <li>
                        <b>{ id.to_string() }</b>
                        { save(Download::ServerLog(*id), "log", format!("{id}’s log")) }
                        { save(Download::Persisted(*id), "state", format!("{id}’s state")) }
                    </li>
                }) }</>
            </ul>
        </details>
    }
}
