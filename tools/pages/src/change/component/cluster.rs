//! Renders every server's log and variables after one step of a run that Change Raft has found.
//! The variables that this step changed are highlighted.

use raftbank_change::{Entry, Moment, Server, Variable};
use raftbank_ui::widgets::Glyph;
use yew::prelude::*;

/// The number of tints that terms take in turn. See `tokens.css`.
const TINTS: i32 = 5;

pub(crate) fn view(moment: &Moment, before: Option<&Moment>) -> Html {
    let row = |(position, now)| server(now, before.map(|before| &before.servers[position]));
    html! { <ul class="scripted" aria-label="Servers">{ for moment.servers.iter().enumerate().map(row) }</ul> }
}

fn server(server: &Server, before: Option<&Server>) -> Html {
    let role = if server.is_down { "down" } else { &server.role };
    let variable = |variable: &Variable| {
        let is_new = before.is_some_and(|before| !before.variables.contains(variable));
        html! { <span class={classes!(is_new.then_some("is-new"))}>{ &variable.name }{ " " }<code>{ &variable.value }</code>{ " " }</span> }
    };
    html! {
        <li>
            <b class={classes!("badge", format!("is-{role}"), tint(server.term))}>{ &server.name }</b>
            <p>{ role }{ ", " }<span>{ format!("term {}", server.term) }</span></p>
            <div>
                if server.log.is_empty() {
                    <p class="aside">{ "empty log" }</p>
                } else {
                    <ol>{ for (1..).zip(&server.log).map(entry) }</ol>
                }
                <p class="variables">{ for server.variables.iter().map(variable) }</p>
            </div>
        </li>
    }
}

fn entry((index, entry): (usize, &Entry)) -> Html {
    html! {
        <li class={classes!(tint(entry.term), entry.is_lost_payment.then_some("is-lost"))}>
            <span>{ format!("index {index}, term {}", entry.term) }</span>
            if entry.is_committed {
                <span>{ Glyph::Committed.view() }{ "committed" }</span>
            }
            <p>{ if entry.command == "None" { "empty entry" } else { &entry.command } }</p>
        </li>
    }
}

/// Returns the CSS class of a term's colour: `t1` to `t5` in turn, and `t0` before the first term.
fn tint(term: i32) -> String {
    format!("t{}", if term > 0 { (term - 1) % TINTS + 1 } else { 0 })
}
