//! Renders the lab's table of logs, aligned by index, with each server's vote beside its log.
//!
//! A `Layout` holds the server names and the first index that the student uses. Internally, the
//! servers are S1, S2, … and indexes start at 1.

use super::{LabPage, Message, saved_edit, votes};
use crate::lab::{Cell, Cells, Change, Edit, InputKind, Key, Lab, Question};
use raftbank_bank::base::{Index, ServerId, Term};
use raftbank_lab::{Layout, Logs, MAX_ENTRIES, MAX_LOGS, parse_term, words};
use raftbank_raft::Position;
use raftbank_text::sentence;
use raftbank_ui::platform::browser;
use raftbank_ui::widgets::entry::term_tint;
use raftbank_ui::widgets::press::value_of;
use yew::html::Scope;
use yew::prelude::*;

/// Number of indexes that fit beside the votes on a phone.
const NARROW_COLUMNS: usize = 7;

/// Number of characters of a name that fit into a server's circle.
const BADGE_LETTERS: usize = 3;

/// Returns the CSS selector of a cell's field, or of the row's add button if the row is empty.
pub(crate) fn selector(cells: &Cells, (row, column): Cell) -> String {
    match cells.rows().get(row).map(Vec::len) {
        Some(0) | None => format!("#lab-add-{row}"),
        Some(length) => format!("#lab-{row}-{}", column.min(length - 1)),
    }
}

pub(crate) fn view(lab: &Lab, link: &Scope<LabPage>) -> Html {
    // While a step of the explanation is chosen, its logs replace the editable ones.
    if let Some(step) = lab.shown_step() {
        let back = link.callback(|_| Message::Change(Change::Step(None)));
        return html! {
            <>
                <h2>{ format!("After {}", step.title.to_lowercase()) }<button class="why" onclick={back}>{ "Back to your logs" }</button></h2>
                <div class="lab-scroll" tabindex="0" role="group" aria-label="The logs after this step">
                    { read_only(&step.after, step.leader, &step.marked) }
                </div>
            </>
        };
    }
    let rows = lab.cells.rows();
    let columns = rows.iter().map(Vec::len).max().unwrap_or_default() + 1;
    let (layout, servers) = (&lab.layout, lab.servers());

    // If the explanation is about a candidate, each row ends with that server's vote.
    let candidate =
        lab.explanation().and_then(|explanation| explanation.candidate).zip(lab.quiz.as_ref().ok());
    let vote = |voter| {
        candidate.map(|(server, quiz)| votes::cell(layout, &quiz.election(), server, voter))
    };
    let any_row = |(at, server): (usize, &ServerId)| match rows.get(at) {
        Some(_) => row(lab, *server, columns, vote(*server), link),
        None => unknown_row(layout, *server, columns, vote(*server)),
    };
    let edit = |edit: Edit| on_edit(link, move |_| Some(edit.clone()));
    let last_name = servers.get(rows.len() - 1).map(|server| layout.name(*server));
    html! {
        <>
            <h2 class="lab-wide">
                { "Your logs" }
                if let Some((server, _)) = candidate { <span>{ format!("If {} asks for votes", layout.name(server)) }</span> }
            </h2>
            if let Some(reading) = &lab.reading {
                <p class="lab-reading" role="status">{ reading }</p>
            }
            <div class="lab-scroll">
                <table class={classes!("lab-logs", candidate.map(|_| "voting"))} ~style={size(layout, &servers, columns)}>
                    { ruler(layout, columns, candidate.map(|(server, _)| votes::heading(layout, server))) }
                    <tbody>{ for servers.iter().enumerate().map(any_row) }</tbody>
                </table>
            </div>
            if let Err(error) = &lab.quiz {
                <p id="lab-error" class="lab-error" role="alert">{ sentence(&error.to_string()) }</p>
            }
            <div class="lab-key">
                <div class="lab-help">
                    if lab.question == Question::Safety && lab.explained.is_some() {
                        <p><i class="lab-entry t1 safe"></i>{ "safe" }<i class="lab-entry t0 unsafe"></i>{ "can be overwritten" }</p>
                    }
                    if columns > NARROW_COLUMNS {
                        <p class="lab-narrow">{ format!("The logs go up to index {}. Scroll sideways for the rest.", layout.index(Index(columns as u64 - 1))) }</p>
                    }
                    <p>{ "Each box is an entry, and t2 means term 2. Press one to change it." }</p>
                    <p class="lab-wide">{ "Space goes to the next entry. Backspace removes an empty one." }</p>
                    <p>
                        <button class="why" data-repeats="" disabled={rows.len() >= MAX_LOGS} onclick={edit(Edit::AddServer)}>{ "Add a server" }</button>
                        <button class="why" disabled={rows.len() == 1} onclick={edit(Edit::RemoveServer)}>{ "Remove " }{ last_name.unwrap_or_default() }</button>
                    </p>
                    { settings(lab, link) }
                </div>
                if let Some((server, quiz)) = candidate {
                    <b class={classes!("lab-wide", (quiz.election().can_win(server) == Some(true)).then_some("wins"))}>{ words::tally(&quiz.election(), server) }</b>
                }
            </div>
        </>
    }
}

/// Renders the controls for the cluster's size and the first index.
fn settings(lab: &Lab, link: &Scope<LabPage>) -> Html {
    let (logs, size) = (lab.cells.rows().len(), lab.servers().len());
    let resize = |event: Event| Message::Change(Change::ClusterSize(value_of(&event).parse().ok()));
    let renumber = |event: InputEvent| Message::Change(Change::FirstIndex(value_of(&event)));
    // After user input an option ignores its `selected` attribute, so the key forces a new element.
    let option = |servers: usize| html! { <option key={format!("{servers}/{size}")} selected={servers == size}>{ servers }</option> };
    html! {
        <p class="lab-settings">
            <label>{ "Cluster size" }<select onchange={link.callback(resize)}>{ for (logs..=MAX_LOGS).map(option) }</select></label>
            <label>{ "First index" }<input inputmode="numeric" autocomplete="off" placeholder="1" value={lab.first_index.clone()} oninput={link.callback(renumber)} /></label>
        </p>
    }
}

/// Renders read-only logs.
pub(crate) fn read_only(
    logs: &Logs,
    leader: Option<ServerId>,
    marked: &[(ServerId, Index)],
) -> Html {
    let (layout, columns) = (logs.layout(), logs.longest() + 1);
    let servers: Vec<_> = logs.servers().chain(logs.unknown_servers()).collect();
    let row = |(server, log): (ServerId, &[Term])| {
        let entry = |entry: Position| {
            let is_marked = marked.contains(&(server, entry.index)).then_some("marked");
            let class = classes!("lab-entry", term_tint(entry.term.0), is_marked);
            html! { <td><span {class}>{ "t" }<b>{ entry.term.0 }</b></span></td> }
        };
        let leads = leader == Some(server);
        html! {
            <tr>
                <th scope="row"><span class={badge(layout, server, leads.then_some("leads"))}>{ logs.name(server) }</span>
                    if leads { <span class="sr">{ ", the leader" }</span> }
                </th>
                <>{ for raftbank_lab::entries(log).map(entry) }</>
                <td colspan={(columns + 1 - log.len()).to_string()}></td>
            </tr>
        }
    };
    html! {
        <table class="lab-logs" ~style={size(layout, &servers, columns)}>
            { ruler(layout, columns, None) }
            <tbody>
                { for logs.iter().map(row) }
                <>{ for logs.unknown_servers().into_iter().map(|server| unknown_row(layout, server, columns, None)) }</>
            </tbody>
        </table>
    }
}

/// Returns the CSS variables from which the stylesheet sizes the table.
fn size(layout: &Layout, servers: &[ServerId], columns: usize) -> String {
    let longest = servers.iter().map(|server| layout.name(*server).chars().count()).max();
    let too_long = longest.filter(|letters| *letters > BADGE_LETTERS);
    let width = too_long.map(|letters| format!(";--letters:{letters}"));
    format!("--rows:{};--columns:{columns}{}", servers.len(), width.unwrap_or_default())
}

/// Returns the classes of the shape around a server's name.
fn badge(layout: &Layout, server: ServerId, state: Option<&'static str>) -> Classes {
    let is_long = layout.name(server).chars().count() > BADGE_LETTERS;
    classes!("lab-server", is_long.then_some("long"), state)
}

/// Renders the header row: the indexes, and the heading of the votes if they are shown.
fn ruler(layout: &Layout, columns: usize, votes: Option<Html>) -> Html {
    html! {
        <thead><tr>
            <th scope="col">{ "index" }</th>
            <>{ for (1..=columns as u64).map(|index| html! { <th scope="col">{ layout.index(Index(index)) }</th> }) }</>
            <td class="lab-gap"></td>
            { votes.unwrap_or_default() }
        </tr></thead>
    }
}

fn unknown_row(layout: &Layout, server: ServerId, columns: usize, vote: Option<Html>) -> Html {
    html! {
        <tr class="unknown">
            <th scope="row"><span class={badge(layout, server, None)}>{ layout.name(server) }</span></th>
            <td colspan={(columns + 1).to_string()}>{ "log unknown" }</td>
            { vote.unwrap_or_default() }
        </tr>
    }
}

fn row(
    lab: &Lab,
    server: ServerId,
    columns: usize,
    vote: Option<Html>,
    link: &Scope<LabPage>,
) -> Html {
    let at = usize::from(server.number()) - 1;
    let (name, length) = (lab.layout.name(server), lab.cells.rows()[at].len());
    let is_candidate =
        lab.explanation().is_some_and(|explanation| explanation.candidate == Some(server));
    let is_down = lab.quiz.as_ref().is_ok_and(|quiz| quiz.givens.down.contains(&server));
    let class = badge(&lab.layout, server, is_candidate.then_some("asks"));
    let append = on_edit(link, move |_| Some(Edit::Append(at)));
    html! {
        <tr class={classes!(is_candidate.then_some("chosen"), is_down.then_some("down"))}>
            <th scope="row">
                if lab.question == Question::Election && vote.is_some() {
                    <button {class} aria-label={format!("{name}: who would vote for it?")}
                        onclick={link.callback(move |_| Message::Change(Change::Choose(at)))}>{ &name }</button>
                } else {
                    <span {class}>{ &name }</span>
                }
            </th>
            <>{ for (0..length).map(|column| html! { <td>{ field(lab, &name, (at, column), link) }</td> }) }</>
            <td colspan={(columns + 1 - length).to_string()}>
                if length < MAX_ENTRIES {
                    <button id={format!("lab-add-{at}")} class="lab-add" data-repeats="" aria-label={format!("Add an entry to {name}")} onclick={append}>{ "+" }</button>
                }
            </td>
            { vote.unwrap_or_default() }
        </tr>
    }
}

/// Renders one entry as a text field, marked as the explanation requires.
fn field(lab: &Lab, name: &str, cell @ (row, column): Cell, link: &Scope<LabPage>) -> Html {
    let (texts, index) = (&lab.cells.rows()[row], Index(column as u64 + 1));
    let term = parse_term(&texts[column]).unwrap_or_default();
    let explanation = lab.explanation();
    let is_here =
        |(server, at): &(ServerId, Index)| usize::from(server.number()) == row + 1 && *at == index;

    // Entries are marked only once the answer is checked: as safe or unsafe, or as the last entry,
    // which decides a vote.
    let checked_quiz = explanation.and(lab.quiz.as_ref().ok());
    let is_safe = checked_quiz.and_then(|quiz| quiz.is_safe(Position { term, index }));
    let decides =
        lab.question == Question::Election && explanation.is_some() && column + 1 == texts.len();
    let is_bad = lab.cells.is_bad(cell);
    let class = classes!(
        "lab-entry",
        term_tint(term.0),
        is_safe.map(|is_safe| if is_safe { "safe" } else { "unsafe" }),
        explanation.filter(|explanation| explanation.marked.iter().any(is_here)).map(|_| "marked"),
        decides.then_some("last"),
        is_bad.then_some("bad")
    );
    html! {
        <label {class}>
            <span aria-hidden="true">{ "t" }</span>
            <input id={format!("lab-{row}-{column}")} value={texts[column].clone()} inputmode="numeric" autocomplete="off"
                aria-label={format!("{name}, index {}", lab.layout.index(index))} aria-invalid={is_bad.then_some("true")}
                aria-describedby={is_bad.then_some("lab-error")} tabindex={(column > 0 && !is_bad).then_some("-1")}
                ~style={format!("width:{}ch", texts[column].chars().count().max(1))}
                onclick={on_edit(link, move |_| {
                    browser::select_field(&format!("#lab-{row}-{column}"));
                    Some(Edit::Refocus)
                })}
                oninput={on_edit(link, move |event| Some(input_edit(cell, &event)))}
                onkeydown={on_edit(link, move |event| key_edit(cell, &event))}
                onpaste={link.batch_callback(paste_logs)} />
        </label>
    }
}

/// Returns a listener for the events that may edit the logs.
fn on_edit<E>(link: &Scope<LabPage>, edit: impl Fn(E) -> Option<Edit> + 'static) -> Callback<E> {
    let scope = link.clone();
    link.batch_callback(move |event| edit(event).map(|edit| saved_edit(&scope, edit)))
}

fn input_edit(cell: Cell, event: &InputEvent) -> Edit {
    let kind = match (event.input_type().as_str(), event.data()) {
        ("insertCompositionText", Some(text)) => InputKind::Composed(text),
        ("insertText" | "insertFromPaste", Some(letters)) => InputKind::Inserted(letters),
        (kind, _) if kind.starts_with("delete") => InputKind::Deleted,
        _ => InputKind::Other,
    };
    Edit::Input { cell, value: value_of(event), kind }
}

/// Returns the edit for a key, or `None` if the key only changes the field's text.
fn key_edit(cell: Cell, event: &KeyboardEvent) -> Option<Edit> {
    let key = match event.key().as_str() {
        _ if event.alt_key() || event.ctrl_key() || event.meta_key() => return None,
        "Tab" => return Some(Edit::Refocus),
        " " | "," => Key::NextEntry,
        "Enter" => Key::NextLog,
        "ArrowLeft" => Key::Left,
        "ArrowRight" => Key::Right,
        "ArrowUp" => Key::Up,
        "ArrowDown" => Key::Down,
        "Backspace" | "Delete" if value_of(event).is_empty() => Key::Erase,
        _ => return None,
    };
    event.prevent_default();
    Some(Edit::Key(cell, key))
}

/// Handles a paste of several logs into one cell by replacing all logs.
fn paste_logs(event: Event) -> Option<Message> {
    let text = browser::pasted_text(&event)
        .filter(|text| !Logs::split(text).is_ok_and(|logs| logs.len() <= 1))?;
    event.prevent_default();
    Some(Message::Paste(text))
}
