//! Renders the Chain view: search field, chains, balances and dropped blocks. Each chain is a
//! single tab stop, and the arrow keys select its blocks.

use super::balances::Balances;
use super::dropped::Branch;
use super::{Chain, Row};
use crate::features::chain_strip::component::card;
use crate::features::workspace::component::heights;
use crate::features::workspace::heights::{block_at, block_id};
use crate::features::workspace::{Tab, WorkspaceCommand};
use crate::model::command::Command;
use crate::platform::browser;
use crate::widgets::Icon;
use crate::widgets::press::{on, press, value_of};
use std::rc::Rc;
use yew::prelude::*;

/// Renders the view. One listener serves all cards, and finds the block by its element's id.
pub(crate) fn chain_view(chain: &Rc<Chain>, pane: NodeRef, send: &Callback<Command>) -> Html {
    let onclick = on((chain.clone(), send.clone()), move |(chain, send), event: MouseEvent| {
        let hit = browser::closest_id(&event, "[role=option]").and_then(|id| block_at(&id));
        let block = hit.and_then(|(row, index)| {
            chain.rows.get(row)?.blocks.iter().find(|block| block.height == index)
        });
        if let Some(block) = block {
            send.emit(block.select());
        }
    });
    html! {
        <>
            <div class="view-filter">
                { search(chain, send) }
                { heights(Tab::Chain, &chain.heights, send) }
            </div>
            <div ref={pane} class={classes!("chains", (chain.rows.len() > 1).then_some("several"))} {onclick}>
                { for chain.rows.iter().enumerate().map(|(row_index, row)| view_row(chain, row_index, row, send)) }
                <div class="after">
                    { balances(&chain.balances) }
                    { dropped(&chain.dropped, send) }
                </div>
            </div>
        </>
    }
}

fn search(chain: &Chain, send: &Callback<Command>) -> Html {
    let onkeydown = on(send.clone(), |send, event: KeyboardEvent| {
        if event.key() == "Enter" {
            send.emit(Command::Workspace(WorkspaceCommand::Find(value_of(&event))));
        }
    });
    html! {
        <>
            <label class="find">
                { Icon::Search.view() }
                <input type="search" aria-label="Find in the chain" placeholder="Find a payment, a block or a hash" {onkeydown} />
            </label>
            <output>{ &chain.answer }</output>
        </>
    }
}

fn view_row(chain: &Rc<Chain>, row_index: usize, row: &Row, send: &Callback<Command>) -> Html {
    let onkeydown =
        on((chain.clone(), send.clone()), move |(chain, send), event: KeyboardEvent| {
            let row = chain.rows.get(row_index);
            if let Some(command) = row.and_then(|row| row.after_key(&event.key(), &chain.heights)) {
                event.prevent_default();
                send.emit(command);
            }
        });
    let selected = row.blocks.iter().find(|block| block.is_selected);
    html! {
        <>
            <h3>{ &row.name }{ " " }<span>{ row.note }</span></h3>
            <div class="chain-row" role="listbox" aria-orientation="horizontal" tabindex="0" aria-label={row.name.clone()}
                ~style={format!("grid-template-columns:repeat({},minmax(0,1fr))", chain.columns)}
                aria-activedescendant={selected.map(|block| block_id("chain", row_index, block.height))} {onkeydown}>
                { for row.blocks.iter().enumerate().map(|(position, block)| html! {
                    // Blocks with the same index line up across rows.
                    <div key={block.height} id={block_id("chain", row_index, block.height)} role="option"
                        class={classes!(card::class(&block.card), (position > 0).then_some("is-linked"))}
                        ~style={format!("grid-column:{}", block.height + 1 - chain.heights.first)}
                        aria-selected={block.is_selected.to_string()} aria-label={block.card.name()}>
                        { card::content(&block.card, send) }
                    </div>
                }) }
            </div>
        </>
    }
}

fn balances(balances: &Balances) -> Html {
    let cell = |(amount, differs): &(u64, bool)| html! { <td class={differs.then_some("bad")}>{ amount }</td> };
    html! {
        <section>
            <h3>{ format!("Balances after block {}", balances.height) }</h3>
            if balances.rows.is_empty() {
                <p>{ "Not available from any running server." }</p>
            } else {
                <table>
                    <thead><tr>
                        <td></td>
                        <>{ for balances.accounts.iter().map(|account| html! { <th scope="col">{ account.to_string() }</th> }) }</>
                        <th scope="col">{ "Total" }</th>
                    </tr></thead>
                    <tbody>
                        { for balances.rows.iter().map(|row| html! {
                            <tr>
                                <th scope="row">{ &row.name }</th>
                                <>{ for row.balances.iter().map(cell) }</>
                                if row.balances.is_empty() {
                                    <td colspan={balances.accounts.len().to_string()}>{ "an account is overdrawn" }</td>
                                }
                                <td>{ row.total }</td>
                            </tr>
                        }) }
                    </tbody>
                </table>
            }
        </section>
    }
}

fn dropped(branches: &[Branch], send: &Callback<Command>) -> Html {
    if branches.is_empty() {
        return Html::default();
    }
    html! {
        <section>
            <h3>{ "Forked blocks" }</h3>
            <>{ for branches.iter().map(|branch| html! {
                <>
                    <div class="chain-fork">
                        { for branch.blocks.iter().enumerate().map(|(position, block)| html! {
                            <button type="button" class={classes!(card::class(&block.card), (position > 0).then_some("is-linked"))}
                                aria-label={block.card.name()} aria-pressed={block.is_selected.to_string()} onclick={press(send, block.select())}>
                                { card::content(&block.card, send) }
                            </button>
                        }) }
                    </div>
                    <p>{ &branch.note }</p>
                </>
            }) }</>
        </section>
    }
}
