//! Renders the lab's table of logs, aligned by index, with each server's vote beside its log.

use super::{LabPage, Message};
use crate::base::{Index, ServerId, Term};
use crate::raft::Position;
use crate::ui::features::lab::{Cell, Cells, Change, Edit, InputKind, Key, Lab, Question};
use crate::ui::model::queries::term_tint;
use crate::ui::platform::browser;
use crate::ui::widgets::Icon;
use crate::ui::widgets::press::value_of;
use raftbank_lab::{Ballot, Comparison, Logs, MAX_ENTRIES, MAX_LOGS, parse_term, words};
use raftbank_text::sentence;
use std::cmp::Ordering;
use yew::html::Scope;
use yew::prelude::*;

/// Number of indexes that fit beside the votes on a phone.
const NARROW_COLUMNS: usize = 7;

/// Returns the CSS selector of a cell's field, or of the row's add button if the row is empty.
pub fn selector(cells: &Cells, (row, column): Cell) -> String {
    match cells.rows().get(row).map(Vec::len) {
        Some(0) | None => format!("#lab-add-{row}"),
        Some(length) => format!("#lab-{row}-{}", column.min(length - 1)),
    }
}

pub fn view(lab: &Lab, link: &Scope<LabPage>) -> Html {
    if let Some(step) = lab.shown_step() {
        let back = link.callback(|_| Message::Change(Change::Step(None)));
        return html! {
            <>
                <h2>{ format!("After {}", step.title.to_lowercase()) }<button class="why" onclick={back}>{ "Back to your logs" }</button></h2>
                <div class="lab-scroll" tabindex="0" role="group" aria-label="The logs after this step">
                    { read_only(&step.after, Some(step.leader), &step.marked) }
                </div>
            </>
        };
    }
    let rows = lab.cells.rows();
    let columns = rows.iter().map(Vec::len).max().unwrap_or_default() + 1;
    let candidate = lab.explanation().and_then(|it| it.candidate).zip(lab.logs());
    let ballots: Vec<_> =
        candidate.iter().flat_map(|(server, logs)| logs.ballots(*server)).collect();
    let edit = |edit: Edit| link.callback(move |_| Message::Edit(edit.clone()));
    let votes = candidate.map(|(server, _)| html! {
        <th scope="col" class="lab-vote">
            <p class="lab-wide"><span>{ "Last entry’s term" }</span><span>{ "If equal, log length" }</span><span>{ "Vote" }</span></p>
            <p class="lab-narrow">{ format!("Votes for {server}?") }</p>
        </th>
    });
    html! {
        <>
            <h2 class="lab-wide">
                { "Your logs" }
                if let Some((server, _)) = candidate { <span>{ format!("If {server} asks for votes") }</span> }
            </h2>
            <div class="lab-scroll">
                <table class={classes!("lab-logs", candidate.map(|_| "voting"))} ~style={size(rows.len(), columns)}>
                    { ruler(columns, votes) }
                    <tbody>{ for (0..rows.len()).map(|at| row(lab, at, columns, ballots.get(at), link)) }</tbody>
                </table>
            </div>
            if let Err(error) = &lab.quiz {
                <p id="lab-error" class="lab-error" role="alert">{ sentence(&error.to_string()) }</p>
            }
            <div class="lab-key">
                <div>
                    if lab.question == Question::Safety && lab.explained.is_some() {
                        <p><i class="lab-entry t1 safe"></i>{ "safe" }<i class="lab-entry t0 unsafe"></i>{ "can be overwritten" }</p>
                    }
                    if columns > NARROW_COLUMNS {
                        <p class="lab-narrow">{ format!("The logs go up to index {}. Scroll sideways for the rest.", columns - 1) }</p>
                    }
                    if lab.logs() == Some(&Logs::figure_7()) {
                        <p>{ "S1 is the figure’s top server, and S2 to S7 are its (a) to (f)." }</p>
                    }
                    <p>{ "Each box is an entry, and t2 means term 2. Press one to change it." }</p>
                    <p class="lab-wide">{ "Space goes to the next entry. Backspace removes an empty one." }</p>
                    <p>
                        <button class="why" disabled={rows.len() >= MAX_LOGS} onclick={edit(Edit::AddServer)}>{ "Add a server" }</button>
                        <button class="why" disabled={rows.len() == 1} onclick={edit(Edit::RemoveServer)}>{ format!("Remove S{}", rows.len()) }</button>
                    </p>
                </div>
                if let Some((server, logs)) = candidate {
                    <b class={classes!("lab-wide", logs.can_win(server).then_some("wins"))}>{ words::tally(logs, server) }</b>
                }
            </div>
        </>
    }
}

/// Renders read-only logs.
pub fn read_only(logs: &Logs, leader: Option<ServerId>, marked: &[(ServerId, Index)]) -> Html {
    let columns = logs.longest() + 1;
    let row = |(server, log): (ServerId, &[Term])| {
        let entry = |entry: Position| {
            let is_marked = marked.contains(&(server, entry.index)).then_some("marked");
            let class = classes!("lab-entry", term_tint(entry.term.0), is_marked);
            html! { <td><span {class}>{ "t" }<b>{ entry.term.0 }</b></span></td> }
        };
        let leads = leader == Some(server);
        html! {
            <tr>
                <th scope="row"><span class={classes!("lab-server", leads.then_some("leads"))}>{ server.to_string() }</span>
                    if leads { <span class="sr">{ ", the leader" }</span> }
                </th>
                { for raftbank_lab::entries(log).map(entry) }
                <td colspan={(columns + 1 - log.len()).to_string()}></td>
            </tr>
        }
    };
    html! {
        <table class="lab-logs" ~style={size(logs.size(), columns)}>
            { ruler(columns, None) }
            <tbody>{ for logs.iter().map(row) }</tbody>
        </table>
    }
}

fn size(rows: usize, columns: usize) -> String {
    format!("--rows:{rows};--columns:{columns}")
}

fn ruler(columns: usize, votes: Option<Html>) -> Html {
    html! {
        <thead><tr>
            <th scope="col">{ "index" }</th>
            { for (1..=columns).map(|index| html! { <th scope="col">{ index }</th> }) }
            <td class="lab-gap"></td>
            { votes }
        </tr></thead>
    }
}

fn row(
    lab: &Lab,
    at: usize,
    columns: usize,
    ballot: Option<&Ballot>,
    link: &Scope<LabPage>,
) -> Html {
    let (name, length) = (format!("S{}", at + 1), lab.cells.rows()[at].len());
    let is_candidate = ballot.is_some_and(|ballot| ballot.comparison() == Comparison::Itself);
    let class = classes!("lab-server", is_candidate.then_some("asks"));
    let append = link.callback(move |_| Message::Edit(Edit::Append(at)));
    html! {
        <tr class={classes!(is_candidate.then_some("chosen"))}>
            <th scope="row">
                if lab.question == Question::Election && ballot.is_some() {
                    <button {class} aria-label={format!("{name}: who would vote for it?")}
                        onclick={link.callback(move |_| Message::Change(Change::Choose(at)))}>{ &name }</button>
                } else {
                    <span {class}>{ &name }</span>
                }
            </th>
            { for (0..length).map(|column| html! { <td>{ field(lab, (at, column), link) }</td> }) }
            <td colspan={(columns + 1 - length).to_string()}>
                if length < MAX_ENTRIES {
                    <button id={format!("lab-add-{at}")} class="lab-add" aria-label={format!("Add an entry to {name}")} onclick={append}>{ "+" }</button>
                }
            </td>
            { ballot.map(vote) }
        </tr>
    }
}

fn field(lab: &Lab, cell @ (row, column): Cell, link: &Scope<LabPage>) -> Html {
    let (texts, index) = (&lab.cells.rows()[row], Index(column as u64 + 1));
    let term = parse_term(&texts[column]).unwrap_or_default();
    let explanation = lab.explanation();
    let is_here =
        |(server, at): &(ServerId, Index)| usize::from(server.number()) == row + 1 && *at == index;
    let is_safe =
        explanation.and(lab.quiz.as_ref().ok()).and_then(|it| it.is_safe(Position { term, index }));
    let decides =
        lab.question == Question::Election && explanation.is_some() && column + 1 == texts.len();
    let is_bad = lab.cells.is_bad(cell);
    let class = classes!(
        "lab-entry",
        term_tint(term.0),
        is_safe.map(|is_safe| if is_safe { "safe" } else { "unsafe" }),
        explanation.filter(|it| it.marked.iter().any(is_here)).map(|_| "marked"),
        decides.then_some("last"),
        is_bad.then_some("bad")
    );
    html! {
        <label {class}>
            <span aria-hidden="true">{ "t" }</span>
            <input id={format!("lab-{row}-{column}")} value={texts[column].clone()} inputmode="numeric" autocomplete="off"
                aria-label={format!("S{}, index {index}", row + 1)} aria-invalid={is_bad.then_some("true")}
                aria-describedby={is_bad.then_some("lab-error")} tabindex={(column > 0 && !is_bad).then_some("-1")}
                ~style={format!("width:{}ch", texts[column].chars().count().max(1))}
                onclick={link.callback(move |_| {
                    browser::select_field(&format!("#lab-{row}-{column}"));
                    Message::Edit(Edit::Refocus)
                })}
                oninput={link.callback(move |event| Message::Edit(input_edit(cell, &event)))}
                onkeydown={link.batch_callback(move |event| key_edit(cell, &event).map(Message::Edit))}
                onpaste={link.batch_callback(paste_logs)} />
        </label>
    }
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

fn vote(ballot: &Ballot) -> Html {
    let Ballot { candidate, candidate_last: own, voter_last: other, .. } = *ballot;
    let sign = |order| match order {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    };
    let terms = format!("t{} {} t{}", own.term, sign(own.term.cmp(&other.term)), other.term);
    let lengths = format!("{} {} {}", own.index, sign(own.index.cmp(&other.index)), other.index);
    let decides = |word: &str, numbers: &str| html! { <span><b>{ format!("{candidate}’s is {word}") }</b>{ numbers }</span> };
    let by_term = |word| html! { <>{ decides(word, &terms) }<span>{ "doesn’t matter" }</span></> };
    let by_length = |word| html! { <><span><em>{ "The same" }</em>{ &terms }</span>{ decides(word, &lengths) }</> };
    let (reason, short) = match ballot.comparison() {
        Comparison::Itself => (
            html! { <><span>{ "It votes for itself." }</span><span></span></> },
            "itself".to_owned(),
        ),
        Comparison::OlderTerm => (by_term("older"), terms.clone()),
        Comparison::NewerTerm => (by_term("newer"), terms.clone()),
        Comparison::Length(Ordering::Less) => (by_length("shorter"), "shorter".to_owned()),
        Comparison::Length(Ordering::Equal) => (by_length("as long"), "the same".to_owned()),
        Comparison::Length(Ordering::Greater) => (by_length("longer"), "longer".to_owned()),
    };
    let answer = match ballot.is_granted() {
        true => html! { <strong><i>{ Icon::Tick.view() }</i>{ "Yes" }</strong> },
        false => html! { <strong class="no"><i>{ Icon::Close.view() }</i>{ "No" }</strong> },
    };
    html! {
        <td class="lab-vote">
            <p class="lab-wide">{ reason }{ answer.clone() }</p>
            <p class="lab-narrow">{ answer }{ short }</p>
        </td>
    }
}
