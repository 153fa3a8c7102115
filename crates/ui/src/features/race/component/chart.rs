//! Renders the chance of success against the confirmations: the formula, and the counted attacks.

use crate::features::race::count::Counts;
use crate::features::race::{CONFIRMATIONS, RaceOptions, percent};
use crate::text::decimal::tenths;
use raftbank_text::count;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub options: RaceOptions,
    pub counts: Counts,
}

#[component]
pub(super) fn Chart(Props { options, counts }: &Props) -> Html {
    let formula = |confirmations| RaceOptions { confirmations, ..*options }.settings().formula();
    // The axis ends at the next full tenth that leaves room for an error bar.
    let tenths_shown = ((formula(1) * 10.0 + 0.6).ceil() as u32).min(10);
    let x = |confirmations: u32| format!("{}%", confirmations * 10 - 5);
    let y = |chance: f64| format!("{}%", tenths(100.0 - chance * 1000.0 / f64::from(tenths_shown)));
    let chosen = options.confirmations;

    let grid = (0..=tenths_shown).step_by(if tenths_shown > 7 { 2 } else { 1 }).map(|tenth| {
        let y = y(f64::from(tenth) / 10.0);
        html! { <><line class="grid" x2="100%" y1={y.clone()} y2={y.clone()} /><text class="rate" x="-10" {y}>{ format!("{}%", tenth * 10) }</text></> }
    });
    let points = CONFIRMATIONS.map(|z| {
        let tally = counts.get(z).map(|tally| {
            let (low, high) = tally.interval().into_inner();
            html! { <g class="counted"><line x1={x(z)} x2={x(z)} y1={y(low)} y2={y(high)} /><circle cx={x(z)} cy={y(tally.rate())} r="4" /></g> }
        });
        html! {
            <>
                if z > 1 { <line class="formula" x1={x(z - 1)} x2={x(z)} y1={y(formula(z - 1))} y2={y(formula(z))} /> }
                <>{ for tally }</>
                <text class={classes!("depth", (z == chosen).then_some("is-chosen"))} x={x(z)} y="100%" dy="20">{ z }</text>
            </>
        }
    });
    let label =
        format!("{} at {}", percent(formula(chosen)), count(chosen as usize, "confirmation"));
    let (anchor, dx) = if chosen > 5 { ("end", "14") } else { ("start", "-14") };
    let dy = if formula(chosen) * 10.0 > f64::from(tenths_shown) * 0.8 { "44" } else { "-30" };
    let rows = CONFIRMATIONS.map(|z| {
        let counted =
            counts.get(z).map_or(String::new(), |it| format!(", simulated {}", percent(it.rate())));
        format!("{z}: formula {}{counted}", percent(formula(z)))
    });
    html! {
        <section class="chance" aria-label="Chance that the attack succeeds">
            <h2>{ "Chance that the attack succeeds" }</h2>
            <p class="chance-key"><span>{ "formula" }</span><span>{ "simulated attacks, with 95% error bars" }</span></p>
            <div class="chance-plot">
                <svg role="img" aria-label={format!("By confirmations. {}", rows.collect::<Vec<_>>().join("; "))}>
                    <rect x={format!("{}%", chosen * 10 - 8)} width="6%" height="100%" rx="6" />
                    <g>{ for grid }</g>
                    <g>{ for points }</g>
                    <text class="value" x={x(chosen)} y={y(formula(chosen))} {dx} {dy} text-anchor={anchor}>{ label }</text>
                </svg>
            </div>
            <p class="chance-axis">{ "Confirmations that Bob waits for" }</p>
        </section>
    }
}
