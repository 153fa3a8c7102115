//! Renders Compare, which shows one run under Raft and under another rule. These two sides take the
//! place of the diagram, and have a sidebar of their own.

pub(crate) mod grid;
mod sidebar;
pub(crate) mod toolbar;

pub(crate) use sidebar::CompareSidebar;

use super::clients::Account;
use super::{CompareView, Content, Side, Totals};
use crate::model::command::{Command, CompareCommand};
use crate::platform::browser;
use crate::text::decimal::whole;
use crate::widgets::press::press;
use crate::widgets::size::use_size;
use raftbank_scenario::Target;
use raftbank_text::thousands;
use std::rc::Rc;
use toolbar::Tab;
use yew::prelude::*;

/// The number of accounts that fit into one line at their full size.
const FULL_ACCOUNTS_MAX: usize = 3;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub view: Rc<CompareView>,
    #[prop_or_default]
    pub pointed: Option<Target>,
    pub send: Callback<Command>,
}

#[component]
pub(crate) fn CompareSides(Props { view, pointed, send }: &Props) -> Html {
    let has_steps = view.options.step.is_some();
    let content = match &view.content {
        Content::Working(done) => html! {
            <div class="working">
                <p>{ "Playing the same actions under the other rule…" }</p>
                <progress aria-label="Comparing" value={whole(done * 100.0).to_string()} max="100" />
            </div>
        },
        Content::Refused(why) => html! { <p class="working" role="alert">{ why }</p> },
        Content::Ready(compared) => {
            // During the guided steps or a lesson, the accounts cannot be pressed, and their one
            // or two payments need no totals.
            let send = (!has_steps && !view.is_in_lesson).then_some(send);
            html! { for compared_side in &compared.sides { { side(compared_side, *pointed, send) } } }
        }
    };
    let tab = match (view.options.example, &view.other_run) {
        _ if has_steps => Tab::DoubleSpend,
        (None, None) => Tab::Own,
        _ => Tab::Other,
    };
    html! {
        <Pane name="Comparison" {send}>
            if !view.is_in_lesson {
                <div class="compare-bar">
                    { toolbar::tabs(tab, send) }
                    { toolbar::settings(view, send) }
                </div>
            }
            { content }
        </Pane>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PaneProps {
    pub name: &'static str,
    pub send: Callback<Command>,
    pub children: Html,
}

/// The pane of Compare or of the race, the page that plays a double-spend attack. It reports the
/// width of its content.
#[component]
pub(crate) fn Pane(props: &PaneProps) -> Html {
    let send = props.send.clone();
    let content = use_size(move |width, _| {
        let width = width / browser::text_zoom();
        send.emit(Command::Compare(CompareCommand::Resize(width as u32)));
    });
    html! {
        <section id="cluster" class="compare" aria-label={props.name} tabindex="0">
            <div ref={content}>{ props.children.clone() }</div>
        </section>
    }
}

/// Renders one side. With `send` it has totals, and pressing an account opens its payment form.
fn side(side: &Side, pointed: Option<Target>, send: Option<&Callback<Command>>) -> Html {
    let are_many = side.accounts.len() > FULL_ACCOUNTS_MAX;
    html! {
        <section class="side" aria-label={side.title}>
            <header>
                <h2>{ side.title }</h2><p class="in-full">{ &side.rule.0 }</p><p class="in-short">{ &side.rule.1 }</p>
                <>{ for send.map(|_| totals(side.totals)) }</>
            </header>
            { grid::view(&side.grid, pointed) }
            <div class={classes!("accounts", are_many.then_some("are-many"))}>{ for side.accounts.iter().map(|side_account| account(side_account, pointed, send)) }</div>
        </section>
    }
}

fn totals(Totals { word, confirmed, reversed }: Totals) -> Html {
    let total = |number: usize, word: &str, class: Option<&'static str>| {
        html! { <span {class}><b>{ thousands(number as u64) }</b>{ format!(" {word} ") }</span> }
    };
    html! {
        <p class="side-totals" title="Payments so far">
            { total(confirmed, word, None) }
            { total(reversed, "reversed", (reversed > 0).then_some("is-wrong")) }
        </p>
    }
}

fn account(account: &Account, pointed: Option<Target>, send: Option<&Callback<Command>>) -> Html {
    let is_pointed = pointed.is_some_and(|target| target.is_balance_of(account.client));
    let class = classes!(
        "account",
        account.has_lost.then_some("has-lost"),
        is_pointed.then_some("is-pointed")
    );
    let content = html! {
        <>
            <b>{ account.client.to_string() }{ " " }if let Some(was) = &account.was { <s>{ was }</s>{ " " } }{ &account.balance }</b>
            { " " }<span>{ &account.line }</span>
        </>
    };
    match send {
        Some(send) => html! {
            <button type="button" {class} title="Pay, or check the balance" data-client={account.client.to_string()}
                onclick={press(send, Command::ShowPaymentForm(Some(account.client)))}>{ content }</button>
        },
        None => html! { <p {class}>{ content }</p> },
    }
}
