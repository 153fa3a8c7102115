//! Renders the logs in rows, their key, and the switch that leads to them. The grid is a single tab
//! stop, and the arrow keys select blocks.

use super::{Cell, CellState, ClientLine, Heading, LogRows, Majorities, Place, Row, RowPart};
use crate::features::clients;
use crate::model::command::{Command, ServerMenuCommand};
use crate::model::queries::Condition;
use crate::model::selection::Selection;
use crate::model::strip::StripCommand;
use crate::model::workspace::heights::{Position, block_at, block_id};
use crate::platform::browser;
use crate::widgets::entry::term_tint;
use crate::widgets::press::{on, press};
use crate::widgets::{Glyph, Icon};
use raftbank_bank::base::Index;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub logs: Rc<LogRows>,
    /// Without it, nothing can be pressed.
    #[prop_or_default]
    pub(crate) send: Option<Callback<Command>>,
}

#[component]
pub fn LogRowsView(Props { logs, send }: &Props) -> Html {
    let onclick = send.as_ref().map(|send| {
        on((logs.clone(), send.clone()), |(logs, send), event: MouseEvent| {
            let cell = browser::closest_id(&event, "[role=gridcell]").and_then(|id| block_at(&id));
            if let Some((row, index)) = cell
                && let Some(row) = logs.rows.get(row)
            {
                send.emit(Command::Select(Some(Selection::Block(row.server, Index(index)))));
            }
        })
    });
    let onkeydown = send.as_ref().map(|send| {
        on((logs.clone(), send.clone()), |(logs, send), event: KeyboardEvent| {
            let key = event.key();
            if let Some(block) = logs.after_key(&key).filter(|_| !browser::is_presenters_key(&key))
            {
                event.prevent_default();
                send.emit(Command::Select(Some(block)));
            }
        })
    });
    let shape = logs.shape;
    let style = format!(
        "--columns:{};--name:{};--column:{};--note:{};--row:{};--font:{}",
        shape.columns,
        shape.name_width,
        shape.column_width,
        shape.note_width,
        shape.row_height,
        shape.text
    );
    let active = logs.selected.and_then(|(row, _)| {
        let cell = logs.rows[row].cells.iter().find(|cell| cell.is_selected)?;
        Some(cell_id(logs, row, cell))
    });
    // The workspace has its own buttons for that.
    let [earlier, later] =
        logs.indexes.neighbours().map(|to| to.filter(|_| logs.place != Place::Workspace));
    let turn = |to: Option<Position>, class: &'static str, name: &'static str, icon: Icon| {
        let onclick = send
            .as_ref()
            .zip(to)
            .map(|(send, to)| press(send, Command::Strip(StripCommand::Show(to))));
        html! { if onclick.is_some() { <button type="button" {class} data-repeats="" aria-label={name} title={name} {onclick}>{ icon.view() }</button> } }
    };
    html! {
        <div class={classes!("log-rows", shape.is_tall().then_some("is-tall"))} ~style={style}>
            <div class="log-headings">
                { turn(earlier, "log-earlier", "Earlier blocks", Icon::Back) }
                <>{ for logs.headings.iter().map(|shown| heading(logs, shown)) }</>
                { turn(later, "log-later", "Later blocks", Icon::Onward) }
            </div>
            <div role="grid" tabindex="0" aria-label="All logs, aligned by index" aria-readonly="true"
                aria-activedescendant={active} {onclick} {onkeydown}>
                { for (0..logs.rows.len()).map(|position| row(logs, position, send.as_ref())) }
            </div>
        </div>
    }
}

/// Returns the style that puts an element into `span` columns of the grid, from that of an index on.
fn columns(logs: &LogRows, index: u64, span: u64) -> String {
    // CSS numbers the columns from 1, and the first has the names.
    format!("grid-column:{}/span {span}", index - logs.indexes.first + 2)
}

fn cell_id(logs: &LogRows, row: usize, cell: &Cell) -> String {
    block_id(if logs.place == Place::Workspace { "log" } else { "row" }, row, cell.index)
}

fn heading(logs: &LogRows, heading: &Heading) -> Html {
    html! {
        <span key={heading.index} class={heading.is_selected.then_some("is-selected")} aria-hidden="true" ~style={columns(logs, heading.index, 1)}>
            if heading.is_committed && logs.shape.has_glyphs() { { Glyph::Committed.view() } }
            { &heading.text }
        </span>
    }
}

fn row(logs: &LogRows, position: usize, send: Option<&Callback<Command>>) -> Html {
    let row = &logs.rows[position];
    let pointed = |part| (row.pointed == Some(part)).then_some("is-pointed");
    let class = classes!(
        "log-row",
        (!row.condition.is_up()).then_some("is-down"),
        row.is_dimmed.then_some("is-dimmed")
    );
    let span = row.cells.last().map_or(1, |cell| cell.index + cell.span - logs.indexes.first);
    html! {
        <div role="row" {class}>
            <span role="rowheader" aria-label={row.description.clone()}>
                { name(row, pointed(RowPart::Name), send.filter(|_| logs.place == Place::Main)) }
                if let Some(label) = &row.label { <b>{ label }</b> }
            </span>
            <>{ for row.cells.iter().map(|shown| cell(logs, position, shown)) }</>
            if row.pointed == Some(RowPart::Log) {
                <i class="log-ring is-pointed" ~style={columns(logs, logs.indexes.first, span)}></i>
            }
            if let Some(index) = row.next_index {
                <i class={classes!("next-index", pointed(RowPart::NextIndex))} ~style={columns(logs, index, 1)}></i>
            }
            <p class={classes!("log-note", pointed(RowPart::Note))} aria-hidden="true">
                { for row.note.iter().enumerate().map(|(at, phrase)| html! {
                    <><span>{ phrase }if at + 1 < row.note.len() { { "," } }</span>{ " " }</>
                }) }
            </p>
        </div>
    }
}

/// Renders a server's name. With `send`, it opens the server's menu, as its shape in the diagram would.
fn name(row: &Row, pointed: Option<&'static str>, send: Option<&Callback<Command>>) -> Html {
    let role = match row.condition {
        Condition::Leader => Some("is-leader"),
        Condition::Candidate => Some("is-candidate"),
        _ => None,
    };
    let class = classes!("log-name", role, pointed);
    html! {
        if let Some(send) = send {
            <button type="button" {class} data-server={row.server.to_string()} aria-haspopup="menu" aria-label={row.description.clone()}
                onclick={press(send, Command::ServerMenu(ServerMenuCommand::Open(row.server)))}>{ &row.name }</button>
        } else {
            <span {class}>{ &row.name }</span>
        }
    }
}

fn cell(logs: &LogRows, row: usize, cell: &Cell) -> Html {
    let state = match cell.state {
        CellState::Committed | CellState::Undisclosed => None,
        CellState::Uncommitted => Some("is-uncommitted"),
        CellState::Snapshot => Some("is-snapshot"),
        CellState::Damaged => Some("is-damaged"),
        CellState::Unknown => Some("is-unknown"),
    };
    let class = classes!(
        "log-cell",
        term_tint(cell.term.as_ref().map_or(0, |(term, _)| *term)),
        state,
        cell.is_known_committed.then_some("is-known"),
        cell.is_selected.then_some("is-selected"),
        cell.is_pointed.then_some("is-pointed")
    );
    let glyphs = [(cell.conflicts, Glyph::Unequal), (cell.has_refusal, Glyph::Refused)];
    let glyphs = glyphs.into_iter().filter(|(applies, _)| *applies && logs.shape.has_glyphs());
    html! {
        <div key={cell.index} id={cell_id(logs, row, cell)} role="gridcell" {class} ~style={columns(logs, cell.index, cell.span)}
            aria-label={cell.description.clone()} title={cell.description.clone()} aria-selected={cell.is_selected.to_string()}>
            if let Some((_, term)) = &cell.term { <b>{ term }</b> }
            <span><>{ for glyphs.map(|(_, glyph)| glyph.view()) }</>{ &cell.contents }</span>
        </div>
    }
}

/// Renders the key to the marks that are in view, or else the two majorities of joint consensus.
pub fn key(logs: &LogRows) -> Html {
    if let Some(counted) = &logs.majorities {
        return majorities(counted);
    }
    let sample = |class: &'static str| html! { <i {class}></i> };
    let has = |state| logs.cells().any(|cell| cell.state == state);
    let has_commit = logs.headings.iter().any(|heading| heading.is_committed);
    let entries = [
        (has_commit && logs.shape.has_glyphs(), Glyph::Committed.view(), "committed"),
        (
            logs.cells().any(|cell| cell.is_known_committed),
            sample("is-known"),
            "up to its commitIndex",
        ),
        (has(CellState::Uncommitted), sample("is-uncommitted"), "not known to be committed"),
        (
            has(CellState::Undisclosed),
            Html::default(),
            "What is committed is hidden until the answer.",
        ),
        (has(CellState::Unknown), sample("is-unknown"), "the logs don’t say"),
        (logs.cells().any(|cell| cell.conflicts), Glyph::Unequal.view(), "not the leader’s"),
        (logs.cells().any(|cell| cell.has_refusal), Glyph::Refused.view(), "refused"),
        (logs.rows.iter().any(|row| row.next_index.is_some()), sample("next-index"), "nextIndex"),
    ];
    let shown = entries.into_iter().filter(|(applies, ..)| *applies);
    html! { <p class="log-key" aria-hidden="true">{ for shown.map(|(_, mark, words)| html! { <span>{ mark }{ words }</span> }) }</p> }
}

fn majorities(majorities: &Majorities) -> Html {
    let [old, new] = majorities.counts().map(|(count, is_majority)| {
        let (class, verdict) = if is_majority { ("is-met", "a majority") } else { ("", "too few") };
        html! { <b {class}>{ format!("{count}: {verdict}") }</b> }
    });
    html! { <p class="log-key majorities"><span>{ format!("Members with block {}", majorities.index) }</span>{ old }{ new }</p> }
}

/// Renders the logs as the main picture, with their key and the clients' lines below them.
pub(crate) fn main_picture(logs: &Rc<LogRows>, send: &Callback<Command>) -> Html {
    let client = |shown: &ClientLine| {
        let balance = shown.balance.map_or("–".to_owned(), |balance| balance.to_string());
        html! {
            <li key={shown.client.number()}>
                <b class={shown.is_pointed.then_some("is-pointed")}>{ format!("{} {balance}", shown.client) }</b>
                <>{ for shown.line.iter().map(clients::component::line) }</>
            </li>
        }
    };
    html! {
        <div class="main-logs">
            <LogRowsView {logs} send={send.clone()} />
            { key(logs) }
            <ul class="log-clients" aria-label="Clients">{ for logs.clients.iter().map(client) }</ul>
        </div>
    }
}

/// Renders the switch between the logs and the `other` picture. Unless it `is_free`, that one must stay.
pub(crate) fn switch(
    other: &'static str,
    shows_logs: bool,
    is_free: bool,
    send: &Callback<Command>,
) -> Html {
    let button = |name: &'static str, logs: bool| {
        let onclick = is_free.then(|| press(send, Command::Strip(StripCommand::ShowLogs(logs))));
        html! {
            <button type="button" aria-pressed={(shows_logs == logs).to_string()} aria-disabled={(logs && !is_free).then_some("true")} {onclick}>{ name }</button>
        }
    };
    html! { <div class="picture-switch" role="group" aria-label="Picture">{ button(other, false) }{ button("Logs", true) }</div> }
}
