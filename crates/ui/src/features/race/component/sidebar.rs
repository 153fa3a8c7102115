//! Renders the sidebar of the race, the page that shows a double-spend attack: a headline, two
//! sliders, and the buttons that run more attacks. Also renders how many of those succeeded.

use super::{Message, RacePage};
use crate::features::race::count::TRIALS;
use crate::features::race::{CONFIRMATIONS, PERCENTS, RaceOptions, percent};
use crate::model::command::Command;
use crate::widgets::press::{press, value_of};
use raftbank_nakamoto::{Attack, Tally};
use raftbank_text::thousands;
use std::ops::RangeInclusive;
use yew::prelude::*;

const WHY: [&str; 3] = [
    "Alice waits until she has mined one block in advance, in which she pays Carol, and keeps it secret. Then she pays \
     Bob the same money. Once Bob has his confirmations and her branch is longer, she publishes it, and all servers \
     switch to it.",
    "She gives up if she falls 30 blocks behind. The formula is exact for an attacker who never gives up, so when her \
     share is close to 50%, fewer simulated attacks succeed than the formula predicts. Section 11 of the Bitcoin paper \
     approximates the same chance, and gets a little less.",
    "Every counted attack runs real nodes that mine real hashes. To be quick, it uses a low difficulty, and one honest \
     server with the hash rate of all the others.",
];

const _: () = assert!(Attack::GIVES_UP_BEHIND == 30, "the explanation names this number");

/// The attacker's share in percent from which her giving up makes visibly fewer attacks succeed
/// than the formula predicts.
const NEAR_HALF: u32 = 47;

/// Renders the sidebar. `tell` reaches the race's page. The sliders use `send`, because the options
/// are part of the URL.
pub(super) fn view(
    page: &RacePage,
    headline: &str,
    tell: &Callback<Message>,
    send: &Callback<Command>,
) -> Html {
    let options = page.watch.options;
    let choose = |options: RaceOptions| Command::Race(Some(options.fragment().into()));
    let set_percent = send.reform(move |percent| choose(RaceOptions { percent, ..options }));
    let set_confirmations =
        send.reform(move |confirmations| choose(RaceOptions { confirmations, ..options }));
    let is_counting = page.worker.is_some();
    html! {
        <div class="compare-sidebar">
            <h1 class="headline steady">
                <span aria-live="polite">{ headline }</span>{ " " }
                <button class="why" aria-expanded={page.explains.to_string()} onclick={press(tell, Message::Explain)}>{ "Why?" }</button>
            </h1>
            if page.explains {
                <div class="reasons">for text in WHY { <p>{ text }</p> }</div>
            }
            { slider("Alice’s share of the hash rate", options.percent, PERCENTS, "%", set_percent) }
            { slider("Confirmations", options.confirmations, CONFIRMATIONS, "", set_confirmations) }
            <div class="counting">
                <button class="button" onclick={press(tell, if is_counting { Message::Cancel } else { Message::Count })}>
                    if is_counting { { "Cancel" } } else { { format!("Run {} attacks", thousands(TRIALS)) } }
                </button>
                <button class="button go" data-repeats="" onclick={press(tell, Message::AnotherAttack)}>{ "Watch another" }</button>
            </div>
            if let Some(error) = &page.error {
                <p class="notice" role="alert">{ error }</p>
            }
        </div>
    }
}

/// Renders the count of simulated attacks.
pub(super) fn result(tally: Tally, options: RaceOptions) -> Html {
    let (low, high) = tally.interval().into_inner();
    html! {
        <section class="counted" aria-label="Results">
            <p class="account">
                <b>{ format!("{} of {}", thousands(tally.successes()), thousands(tally.trials())) }</b>
                { " " }<span>{ "simulated attacks succeeded" }</span>
            </p>
            <p>
                { format!("95% confidence interval: {} to {}.", percent(low), percent(high)) }
                if options.percent >= NEAR_HALF {
                    { " The simulated attacker gives up if she falls 30 blocks behind. The formula’s never does." }
                }
            </p>
        </section>
    }
}

fn slider(
    name: &'static str,
    value: u32,
    range: RangeInclusive<u32>,
    unit: &str,
    set: Callback<u32>,
) -> Html {
    let (min, max) = range.into_inner();
    let oninput = set.reform(move |event: InputEvent| value_of(&event).parse().unwrap_or(value));
    html! {
        <label class="slider">
            <span>{ name }</span>
            <input type="range" min={min.to_string()} max={max.to_string()} value={value.to_string()} {oninput} />
            <strong aria-hidden="true">{ format!("{value}{unit}") }</strong>
        </label>
    }
}
