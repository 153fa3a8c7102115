//! Renders one double-spend attack, above a bar chart of its chance of success for each number of
//! confirmations.

use crate::features::compare::component::grid;
use crate::features::race::branches::RaceView;
use crate::features::race::percent;
use crate::text::decimal::{tenths, whole};
use raftbank_scenario::Target;
use yew::prelude::*;

/// Renders the picture. `control` goes beside the sentence about Bob.
pub(crate) fn view(race: &RaceView, control: Html, pointed: Option<Target>) -> Html {
    html! {
        <>
            <section class="race-attack" aria-label="One attack">
                { grid::view(&race.grid, pointed) }
                <p class="race-status"><span>{ &race.waiting }</span>{ control }</p>
            </section>
            if !race.chances.is_empty() {
                { chances(race, pointed == Some(Target::Chances)) }
            }
        </>
    }
}

fn chances(race: &RaceView, is_pointed: bool) -> Html {
    let highest = race.chances.iter().map(|(_, chance)| *chance).fold(f64::MIN_POSITIVE, f64::max);
    let bars = race.chances.iter().map(|&(confirmations, chance)| {
        let is_chosen = confirmations == race.options.confirmations;
        let part = 100.0 * chance / highest;
        // The chosen bar gets a decimal if that does not round to zero. The others get whole
        // percents.
        let text = match chance * 100.0 {
            value if is_chosen && value >= 0.05 => percent(chance),
            ..0.5 => "<1%".to_owned(),
            value => format!("{}%", whole(value)),
        };
        html! {
            <li class={classes!(is_chosen.then_some("is-chosen"))} ~style={format!("--part:{};--rest:{}", tenths(part), tenths(100.0 - part))} aria-label={format!("{confirmations}: {}", percent(chance))}>
                <span>{ text }</span>
                <i />
                <span>{ confirmations }</span>
            </li>
        }
    });
    html! {
        <section class="chance" aria-label="Chance of success">
            <header><h2>{ "Chance of success" }</h2><p>{ format!("with {}% of the hash rate and a one-block head start", race.options.percent) }</p></header>
            <ol class={is_pointed.then_some("is-pointed")}>{ for bars }</ol>
            <p>{ "Confirmations that Bob waits for" }</p>
        </section>
    }
}
