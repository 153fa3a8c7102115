//! Renders the attack that is watched: its two branches, and its timeline.

use super::Message;
use crate::base::Time;
use crate::features::compare::component::card;
use crate::features::race::branches::{Branches, Column};
use crate::features::race::watch::Watch;
use crate::features::timeline::Speed;
use crate::features::timeline::component::speed_choice;
use crate::text::decimal::tenths;
use crate::text::time::format_time_and_unit;
use crate::widgets::press::{press, value_of};
use crate::widgets::{Glyph, Icon, icon_button};
use yew::prelude::*;

pub(super) fn branches(watch: &Watch, branches: &Branches, tell: &Callback<Message>) -> Html {
    let (percent, attacker) = (watch.options.percent, watch.attack.attacker());
    html! {
        <section class="attack" aria-label="One attack">
            <h2>{ "One attack, as it runs" }<button class="button" onclick={press(tell, Message::AnotherAttack)}>{ "Another attack" }</button></h2>
            <div class="attack-scroller" role="group" aria-label="Branches" tabindex="0">
                <div class="attack-grid">
                    <p><b>{ "Secret branch" }</b>{ format!("{attacker}: {percent}% of the hash rate") }<em>{ &branches.lead }</em></p>
                    <p><b>{ "Public branch" }</b>{ format!("S1 to S4: {}%", 100 - percent) }</p>
                    <p />
                    <>{ for branches.columns.iter().enumerate().map(column) }</>
                </div>
            </div>
        </section>
    }
}

fn column((position, column): (usize, &Column)) -> Html {
    let is_wide = column.cards.iter().flatten().any(|card| card.payment.is_some());
    let cell = |row: usize| {
        let link = match (row, position) {
            (_, 0) => "",
            (0, 1) => "is-fork",
            (0, _) => "is-side",
            _ => "is-main",
        };
        html! { <div class={classes!("attack-cell", link, is_wide.then_some("is-wide"))}>{ for column.cards[row].iter().map(card::view) }</div> }
    };
    html! {
        <key={column.height}>
            { cell(0) }{ cell(1) }
            <p class="attack-note">
                if column.confirms { { Glyph::Committed.view() }<b>{ &column.note }{ ": Bob is told" }</b> } else { { &column.note } }
                if position == 1 && !column.note.is_empty() && !column.confirms { { " confirmation" } }
            </p>
        </>
    }
}

pub(super) fn timeline(
    watch: &Watch,
    is_playing: bool,
    speed: Speed,
    tell: &Callback<Message>,
) -> Html {
    let (start, length) = (watch.start, watch.end.since(watch.start).0.max(1));
    let elapsed = watch.attack.now().since(start).0;
    let (time, unit) = format_time_and_unit(Time(elapsed));
    let (icon, name) = if is_playing { (Icon::Pause, "Pause") } else { (Icon::Play, "Play") };
    let blocks =
        watch.attack.record().blocks(watch.attack.now()).iter().filter(|it| it.at >= start);
    let ticks = blocks.map(|block| {
        let class = if block.miner == Some(watch.attack.attacker()) { "is-secret" } else { "" };
        html! { <i {class} ~style={format!("left:{}%", tenths(block.at.since(start).0 as f64 * 100.0 / length as f64))} /> }
    });
    let oninput = tell.reform(move |event: InputEvent| {
        Message::Seek(Time(
            start.0 + length * value_of(&event).parse::<u64>().unwrap_or_default() / 1000,
        ))
    });
    html! {
        <section class="time" aria-label="Timeline">
            { icon_button("play", icon, name, press(tell, Message::Play(!is_playing))) }
            <span class="clock">{ time.clone() }{ " " }<small>{ unit }</small></span>
            <p class="race-rows" aria-hidden="true"><span>{ "secret" }</span><span>{ "public" }</span></p>
            <div class="track race-track">
                <div>{ for ticks }</div>
                <input type="range" aria-label="Moment" aria-valuetext={format!("{time} {unit}")} max="1000" value={(elapsed * 1000 / length).to_string()} {oninput} />
            </div>
            { speed_choice(speed, &tell.reform(Message::Speed)) }
        </section>
    }
}
