//! Renders a client's statement and the lines of its open card as HTML.

use super::{Line, Row, Statement};
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::widgets::Glyph;
use crate::widgets::entry::term_tint;
use crate::widgets::press::press;
use raftbank_bank::bank::{Operation, Request, RequestId};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub statement: Rc<Statement>,
    pub send: Callback<Command>,
}

#[component]
pub(crate) fn StatementTable(Props { statement, send }: &Props) -> Html {
    let (opening, note) = statement.opening.words();
    html! {
        <div class="statement">
            <table aria-label={format!("{}’s statement", statement.client)}>
                <thead>
                    <tr>{ for ["Block", "Payment", "Balance"].map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
                </thead>
                <tbody>
                    <tr class="is-opening">
                        <td />
                        <td>{ opening }if let Some(note) = note { <small>{ note }</small> }</td>
                        <td>{ statement.opening_balance }</td>
                    </tr>
                    <>{ for statement.rows.iter().map(|row| committed(statement, row, send)) }</>
                    <>{ for statement.pending.iter().map(|request| pending(request, send)) }</>
                </tbody>
            </table>
        </div>
    }
}

fn committed(statement: &Statement, row: &Row, send: &Callback<Command>) -> Html {
    let Row { payment, balance, has_link } = *row;
    let (index, amount) = (payment.index, payment.amount);
    let is_own = payment.id.client == statement.client;
    let label = match (is_own, payment.refusal) {
        (true, Some(_)) => format!("{amount} to {}", payment.to),
        (true, None) => format!("−{amount} to {}", payment.to),
        (false, _) => format!("+{amount} from {}", payment.id.client),
    };
    let label = if has_link { request_button(label, payment.id, send) } else { Html::from(label) };
    let select = Command::Select(Some(Selection::Block(statement.server, index)));
    html! {
        <tr>
            <td>
                <button type="button" class={classes!("block-number", term_tint(payment.term))}
                    aria-label={format!("{index}, select the block")} onclick={press(send, select)}>{ index.0 }</button>
            </td>
            <td class={classes!((!is_own).then_some("is-received"))}>
                { label }
                if let Some(reason) = payment.refusal {
                    <small class="is-refused">{ format!("refused: {reason}") }</small>
                }
            </td>
            <td>{ balance }</td>
        </tr>
    }
}

fn pending(request: &Request, send: &Callback<Command>) -> Html {
    let label = match request.operation {
        Operation::Transfer { to, amount } => format!("−{amount} to {to}"),
        Operation::Balance => "balance check".to_owned(),
    };
    html! {
        <tr class="is-pending">
            <td>{ Glyph::Pending.view() }</td>
            <td>{ request_button(label, request.id, send) }</td>
            <td>{ "pending" }</td>
        </tr>
    }
}

/// Renders a button that opens a request in the inspector.
fn request_button(label: String, id: RequestId, send: &Callback<Command>) -> Html {
    let onclick = press(send, Command::Select(Some(Selection::Request(id))));
    html! { <button type="button" class="request-link" {onclick}>{ label }</button> }
}

/// Renders one line of the open card.
pub(crate) fn line(line: &Line) -> Html {
    html! { <p class={line.class()}>{ line.glyph().view() }<span>{ line.to_string() }</span></p> }
}
