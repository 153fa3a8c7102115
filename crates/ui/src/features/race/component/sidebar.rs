//! Renders the sidebar of the race: the sentence, the two sliders, and the count.

use super::{Message, RacePage};
use crate::features::race::count::TRIALS;
use crate::features::race::{CONFIRMATIONS, PERCENTS, RaceOptions, percent};
use crate::model::command::{Command, CompareCommand};
use crate::nakamoto::Attack;
use crate::widgets::press::{press, value_of};
use raftbank_text::{count, thousands};
use std::ops::RangeInclusive;
use yew::prelude::*;

const WHY: [&str; 3] = [
    "Alice runs S5. She waits until it has mined one block in advance, in which she pays Carol, and keeps that block secret. \
     Then she pays Bob the same money. Once Bob has his confirmations and her branch is longer, she publishes it, and all \
     servers switch to it.",
    "She gives up 30 blocks behind. The formula, by Grunspan and Pérez-Marco, is exact for an attacker who never gives up, \
     so near 50% the count falls below it. Section 11 of the Bitcoin paper approximates the same chance.",
    "Every counted attack runs real nodes that mine real hashes. To be quick, it uses a low difficulty, and one honest \
     server with the hash rate of all four.",
];

const _: () = assert!(Attack::GIVES_UP_BEHIND == 30, "the explanation names this number");

/// From this share on, giving up visibly lowers the count.
const NEAR_HALF: u32 = 47;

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
    let ((done, all), is_counting) = (page.counts.progress(), page.worker.is_some());
    html! {
        <div class="compare-sidebar">
            <p class="overline"><b>{ "The race" }</b>{ "under the longest-chain rule" }<button class="out" onclick={press(send, Command::Return)}>{ "Leave" }</button></p>
            <h1 class="headline steady">
                <span aria-live="polite">{ headline }</span>{ " " }
                <button class="why" aria-expanded={page.explains.to_string()} onclick={press(tell, Message::Explain)}>{ "Why?" }</button>
            </h1>
            if page.explains {
                <div class="reasons">for text in WHY { <p>{ text }</p> }</div>
            }
            { slider("Attacker’s share of the hash rate", options.percent, PERCENTS, "%", set_percent) }
            { slider("Confirmations", options.confirmations, CONFIRMATIONS, "", set_confirmations) }
            <div class="counting">
                <button class={classes!("button", (!is_counting).then_some("go"))} onclick={press(tell, if is_counting { Message::Cancel } else { Message::Count })}>
                    if is_counting { { "Cancel" } } else { { format!("Run {} attacks", thousands(TRIALS)) } }
                </button>
                if is_counting {
                    <progress aria-label="Attacks" value={done.to_string()} max={all.to_string()} />
                }
            </div>
            if let Some(error) = &page.error {
                <p class="notice" role="alert">{ error }</p>
            }
            { results(page) }
            if options.percent >= NEAR_HALF {
                <p class="same">{ "The simulated attacker gives up 30 blocks behind. The formula’s never does." }</p>
            }
            <div class="next-tool">
                <p>{ "Under Raft, hash rate cannot undo a committed block." }</p>
                <button class="button" onclick={press(send, Command::Compare(CompareCommand::Open))}>{ "Compare" }</button>
            </div>
        </div>
    }
}

fn results(page: &RacePage) -> Html {
    let options = page.watch.options;
    html! {
        <table class="differ" aria-label="Results">
            <thead><tr><th scope="col">{ format!("At {}", count(options.confirmations as usize, "confirmation")) }</th><th scope="col">{ "Succeeds" }</th></tr></thead>
            <tbody>
                <tr><th scope="row">{ "Formula" }</th><td>{ percent(options.settings().formula()) }</td></tr>
                if let Some(tally) = page.counts.get(options.confirmations) {
                    <tr>
                        <th scope="row">{ format!("Simulated: {} of {}", thousands(tally.successes()), thousands(tally.trials())) }</th>
                        <td>{ percent(tally.rate()) }</td>
                    </tr>
                    <tr>
                        <th scope="row">{ "Its 95% interval" }</th>
                        <td>{ format!("{} to {}", percent(*tally.interval().start()), percent(*tally.interval().end())) }</td>
                    </tr>
                }
            </tbody>
        </table>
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
            <b>{ name }</b><strong aria-hidden="true">{ format!("{value}{unit}") }</strong>
            <input type="range" min={min.to_string()} max={max.to_string()} value={value.to_string()} {oninput} />
            <small aria-hidden="true">{ format!("{min}{unit}") }</small><small aria-hidden="true">{ format!("{max}{unit}") }</small>
        </label>
    }
}
