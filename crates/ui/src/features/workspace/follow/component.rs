//! Renders the Follow view: the list of requests, and the waterfall chart of the followed one.

use super::{Activity, Bar, Follow, FollowState, RequestItem, Row, Waterfall};
use crate::features::workspace::WorkspaceCommand;
use crate::features::workspace::component::request::summary;
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::text::decimal::{Decimal, hundredths};
use crate::widgets::entry::{EntryState, entry, term_tint};
use crate::widgets::press::press;
use raftbank_bank::bank::Operation;
use yew::prelude::*;

/// The label of each kind of bar in the legend.
const LEGEND: [(Activity, &str); 5] = [
    (Activity::Sent, "block in flight"),
    (Activity::Disk, "on disk"),
    (Activity::Stored, "acknowledgement"),
    (Activity::Waiting, "waiting"),
    (Activity::Mining, "mining"),
];

/// Renders the view: a toolbar with the legend, the list of requests, and the chart.
pub(crate) fn follow_view(model: &Follow, send: &Callback<Command>) -> Html {
    // `way` is the chart of the followed request.
    let Some(chart) = &model.waterfall else {
        return html! { <p class="nothing">{ "No requests yet." }</p> };
    };
    let state = model.state;
    let state_of_block =
        if chart.committed.is_some() { EntryState::Committed } else { EntryState::Unknown };
    let toggle = |label: &'static str, is_on: bool, next: FollowState| {
        let onclick = press(send, Command::Workspace(WorkspaceCommand::Follow(next)));
        html! { <button type="button" aria-pressed={is_on.to_string()} {onclick}>{ label }</button> }
    };
    let listed = |listed: &RequestItem| {
        html! { <ListedRequest key={listed.id.to_string()} listed={listed.clone()} {send} /> }
    };
    html! {
        <div class={classes!("follow", term_tint(chart.term), format!("of-{}", chart.summary.status.word()))}>
            <div class="view-filter" role="toolbar" aria-label="Follow">
                { summary(&chart.summary) }
                if chart.is_refused_at_once {
                    <em>{ "refused at once, without a block" }</em>
                }
                if let Some(index) = chart.index {
                    <em>{ entry(index, chart.term, state_of_block) }{ "its block" }</em>
                }
                <>{ for LEGEND.iter().filter(|_| !chart.is_refused_at_once).map(|(kind, label)| html! { <em><i class={classes!("bar", kind.class())}></i>{ *label }</em> }) }</>
                <span></span>
                { toggle("Zoom to replication", state.is_zoomed, FollowState { is_zoomed: !state.is_zoomed, ..state }) }
                { toggle("Follow the longest wait", state.request.is_none(), FollowState { request: None, ..state }) }
            </div>
            <ul class="requests" aria-label="Requests">{ for model.requests.iter().map(listed) }</ul>
            { waterfall(chart, send) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct RequestProps {
    listed: RequestItem,
    send: Callback<Command>,
}

/// An entry of the list, as a button that selects its request. It is rendered only when it changes.
#[component]
fn ListedRequest(RequestProps { listed, send }: &RequestProps) -> Html {
    let onclick = press(send, Command::Select(Some(Selection::Request(listed.id))));
    let name = format!("{} {} {}", listed.id.client, listed.operation, listed.took);
    let status = listed.summary.status;
    html! {
        <li>
            <button type="button" class={listed.waits.then_some("waits")} aria-pressed={listed.is_followed.to_string()}
                aria-label={name} {onclick}>
                { status.glyph().view() }<b>{ listed.id.client.to_string() }</b>
                <span>
                    if let (true, Operation::Transfer { to, amount }) = (status.is_refused(), listed.summary.operation) {
                        <s>{ amount }</s>{ format!(" to {to}") }
                    } else {
                        { &listed.operation }
                    }
                </span>
                <em>{ &listed.took }</em>
                if status.is_refused() {
                    <small>{ status.label() }</small>
                }
            </button>
        </li>
    }
}

fn waterfall(chart: &Waterfall, send: &Callback<Command>) -> Html {
    let left = |at: f64| format!("left:{}%", percent(at));
    html! {
        <div class="waterfall">
            <div class="axis" aria-hidden="true">
                { for chart.ticks.iter().map(|(at, label)| html! { <span ~style={left(*at)}>{ label }</span> }) }
                if let Some((at, by)) = &chart.committed {
                    <strong class={classes!((*at > 0.7).then_some("end"), chart.is_refused_in_block.then_some("refusal"))} ~style={left(*at)}>{ by }</strong>
                }
                if let Some(at) = chart.now {
                    <i ~style={left(at)}></i>
                }
            </div>
            <ol aria-label={chart.title.clone()}>{ for chart.rows.iter().map(|phase| row(phase, send)) }</ol>
        </div>
    }
}

/// Renders one phase: its name, its duration, its bars and its note.
fn row(row: &Row, send: &Callback<Command>) -> Html {
    let ends = row.bars.iter().map(|bar| bar.to).fold(0.0, f64::max);
    let waits = row.bars.iter().any(|bar| bar.activity == Activity::Waiting);
    html! {
        <li>
            if let Some(event) = row.event {
                <button type="button" title="Go to the moment it begins" onclick={press(send, Command::Workspace(WorkspaceCommand::Jump(event)))}>{ &row.name }</button>
            } else {
                <span>{ &row.name }</span>
            }
            <b class={waits.then_some("waits")}>{ row.took.as_deref().unwrap_or_default() }</b>
            <div>
                { for row.bars.iter().map(bar) }
                if let Some(note) = row.note.as_ref().filter(|_| !waits) {
                    <em class={row.is_lost.then_some("lost")} ~style={format!("left:{}%", percent(ends))}>{ note }</em>
                }
            </div>
            // The reason for a wait is a sentence, which does not fit beside its bar.
            if let Some(reason) = row.note.as_ref().filter(|_| waits) {
                <p>{ reason }</p>
            }
        </li>
    }
}

fn bar(Bar { activity, from, to }: &Bar) -> Html {
    let style = format!("left:{}%;width:{}%", percent(*from), percent(to - from));
    html! { <i class={classes!("bar", activity.class())} ~style={style}></i> }
}

fn percent(part: f64) -> Decimal {
    hundredths(part * 100.0)
}
