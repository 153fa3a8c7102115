//! Renders the Log lab's controls for the *givens*, the facts that a question takes besides the
//! logs: who is down, who leads, and the fields of an AppendEntries.

use super::{LabPage, Message};
use crate::lab::{Change, Question, Quiz};
use raftbank_bank::base::ServerId;
use raftbank_lab::{AppendEntries, Backup, parse_term};
use raftbank_ui::widgets::press::value_of;
use yew::html::Scope;
use yew::prelude::*;

pub(crate) fn view(question: Question, quiz: &Quiz, link: &Scope<LabPage>) -> Html {
    let (logs, givens) = (&quiz.logs, &quiz.givens);
    let pick = |name, servers: Vec<ServerId>, chosen, change| {
        html! { { select(name, servers.into_iter().map(|server| (server, logs.name(server))), chosen, change, link) } }
    };
    let all = || logs.servers().collect();
    let controls = match (question, givens.leader, givens.follower) {
        (Question::Election, ..) => return down(quiz, link),
        (Question::Commit, Some(leader), _) => html! {
            <>{ pick("Leader", all(), leader, Change::Leader) }{ term("Its term", quiz, leader, link) }</>
        },
        (Question::Append, _, Some(follower)) => html! {
            <>
                { pick("Follower", all(), follower, Change::Follower) }
                { term("Its term", quiz, follower, link) }
                <>{ for givens.message.iter().flatten().enumerate().map(|(at, text)| field(at, text, link)) }</>
            </>
        },
        (Question::Repair, Some(leader), Some(follower)) => {
            // With fast backup, a leader lowers nextIndex by a whole term after a rejection.
            let is_fast = givens.backup == Backup::Fast;
            let other = if is_fast { Backup::OneEntry } else { Backup::Fast };
            html! {
                <>
                    { pick("Leader", quiz.election().possible_winners(), leader, Change::Leader) }
                    { pick("Follower", logs.servers().filter(|server| *server != leader).collect(), follower, Change::Follower) }
                    <label class="lab-check">
                        <input type="checkbox" checked={is_fast} onchange={link.callback(move |_| Message::Change(Change::Backup(other)))} />
                        { "Fast backup" }
                    </label>
                </>
            }
        }
        _ => return Html::default(),
    };
    html! { <p class="lab-givens">{ controls }</p> }
}

fn down(quiz: &Quiz, link: &Scope<LabPage>) -> Html {
    let toggle = |server: ServerId| {
        let (name, is_down) = (quiz.logs.name(server), quiz.givens.down.contains(&server));
        html! {
            <button aria-label={format!("{name} is down")} aria-pressed={is_down.to_string()}
                onclick={link.callback(move |_| Message::Change(Change::ToggleDown(server)))}>{ name.clone() }</button>
        }
    };
    html! {
        <p class="lab-down" role="group" aria-label="Servers that are down">
            <span>{ "Down" }</span>
            <>{ for ServerId::first(quiz.logs.cluster_size() as u8).map(toggle) }</>
        </p>
    }
}

/// Renders the field for a server's current term. It ignores keys that would make it invalid.
fn term(name: &'static str, quiz: &Quiz, server: ServerId, link: &Scope<LabPage>) -> Html {
    let given = quiz.givens.current_terms.get(&server).copied();
    let oninput = link.callback(move |event: InputEvent| {
        let text = value_of(&event);
        let term = if text.trim().is_empty() { None } else { parse_term(&text).ok().or(given) };
        Message::Change(Change::CurrentTerm(server, term))
    });
    let value = given.map(|term| term.to_string()).unwrap_or_default();
    html! { <label>{ name }<input inputmode="numeric" autocomplete="off" placeholder="auto" {value} {oninput} /></label> }
}

fn field(at: usize, text: &str, link: &Scope<LabPage>) -> Html {
    let oninput = link
        .callback(move |event: InputEvent| Message::Change(Change::Field(at, value_of(&event))));
    html! { <label>{ AppendEntries::FIELDS[at] }<input autocomplete="off" value={text.to_owned()} {oninput} /></label> }
}

fn select(
    name: &'static str,
    servers: impl Iterator<Item = (ServerId, String)>,
    chosen: ServerId,
    change: fn(ServerId) -> Change,
    link: &Scope<LabPage>,
) -> Html {
    let onchange = link.batch_callback(move |event: Event| {
        Some(Message::Change(change(ServerId::of_bank(&value_of(&event)).ok()?)))
    });
    // After user input an option ignores its `selected` attribute, so the key forces a new element.
    let option = |(server, name): (ServerId, String)| {
        html! {
            <option key={format!("{server}{chosen}")} value={server.to_string()} selected={server == chosen}>{ name }</option>
        }
    };
    html! { <label>{ name }<select {onchange}>{ for servers.map(option) }</select></label> }
}
