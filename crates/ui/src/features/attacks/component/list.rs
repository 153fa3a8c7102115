//! Renders the heading of *Your attacks*, with its newest row or on request all.

use crate::features::attacks::{Extent, Outcome, Row, Score};
use raftbank_text::count;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub title: &'static str,
    pub score: Score,
    pub extent: Extent,
    pub is_loss_past: bool,
}

#[component]
pub(super) fn AttackList(Props { title, score, extent, is_loss_past }: &Props) -> Html {
    let wants_all = use_state_eq(|| false);
    // A new attack needs the room again.
    use_effect_with((*extent, score.rows.len()), {
        let wants_all = wants_all.setter();
        move |_| wants_all.set(false)
    });
    if score.rows.is_empty() {
        return Html::default();
    }
    let is_whole = *wants_all && *extent == Extent::CountOnly;
    let rows = match extent {
        Extent::NewestRow => &score.rows[score.rows.len() - 1..],
        Extent::CountOnly if is_whole => &score.rows[..],
        Extent::CountOnly => &[],
    };
    let onclick = move |_| wants_all.set(!is_whole);
    html! {
        <>
            <h2>
                if *extent == Extent::CountOnly {
                    <button type="button" class="why" aria-expanded={is_whole.to_string()} {onclick}>{ *title }</button>
                } else {
                    { *title }
                }
                { " " }
                if *is_loss_past {
                    <em>{ score.summary() }{ " earlier" }</em>
                } else {
                    <em class={style(score.outcome()).0}>{ score.summary() }</em>
                }
            </h2>
            if is_whole && score.unlisted > 0 {
                <p>{ format!("The list leaves out the oldest {}.", count(score.unlisted, "row")) }</p>
            }
            if !rows.is_empty() {
                <ol class={classes!(is_whole.then_some("is-whole"))}>{ for rows.iter().map(row) }</ol>
            }
        </>
    }
}

pub(super) fn row(row: &Row) -> Html {
    let (class, spoken) = match row.outcome() {
        Outcome::Survived if row.is_sequel => ("is-sequel", "not counted"),
        outcome => style(outcome),
    };
    html! {
        <li {class}>
            <i role="img" aria-label={spoken}></i><b>{ &row.description }</b>{ " " }<span>{ row.result.to_string() }</span>
            if row.is_elsewhere {
                { " " }<small>{ "(in another, unsaved bank)" }</small>
            }
        </li>
    }
}

/// Returns an outcome's CSS class, and its name for screen readers.
fn style(outcome: Outcome) -> (&'static str, &'static str) {
    match outcome {
        Outcome::Open => ("is-open", "undecided"),
        Outcome::Survived => ("is-survived", "survived"),
        Outcome::Lost => ("is-lost", "money lost"),
    }
}
