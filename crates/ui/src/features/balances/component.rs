//! Renders the balances on one server, and one client's balance on every server.

use super::{Balance, ClientBalances, ServerBalances, Standing};
use yew::prelude::*;

/// Renders a server's balances. Their title names them by its id: an `aria-label` would take the
/// place of the figures where they describe a menu.
pub(crate) fn on_server(balances: &ServerBalances, title_id: &'static str) -> Html {
    let differs = matches!(balances.standing, Standing::Differs { .. });
    html! {
        <div class="server-balances" role="group" aria-labelledby={title_id}>
            <b id={title_id}>{ balances.title() }</b>
            <small class={differs.then_some("is-different")}>{ balances.note() }</small>
            <>{ for balances.rows.iter().map(|(account, balance)| html! {
                <div>
                    <span>{ account.name() }</span>{ " " }{ amount(*balance) }{ " " }
                    <small>{ balance.difference() }</small>
                </div>
            }) }</>
        </div>
    }
}

pub(crate) fn of_client(balances: &ClientBalances) -> Html {
    html! {
        <ul class="client-balances" aria-label={balances.title()}>
            { for balances.rows.iter().map(|(server, balance)| html! {
                <li title={balance.difference()}>
                    <span>{ server.to_string() }</span>{ " " }
                    if *balance == Balance::Absent { <span>{ "down" }</span> } else { { amount(*balance) } }
                </li>
            }) }
        </ul>
    }
}

fn amount(balance: Balance) -> Html {
    let differs = balance.difference().is_some();
    html! { <b class={differs.then_some("is-different")}>{ balance.text() }</b> }
}
