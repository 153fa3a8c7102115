//! Legends of the views with a time axis. The legend of message kinds doubles as a filter.

use crate::features::workspace::WorkspaceCommand;
use crate::features::workspace::axis::component::sign;
use crate::features::workspace::charts::Charts;
use crate::features::workspace::faults::{FaultKind, Faults, LeaderSpan};
use crate::features::workspace::history::Verdict;
use crate::model::command::Command;
use crate::model::selection::Selection;
use crate::model::workspace::MessageKind as Kind;
use crate::widgets::Glyph;
use crate::widgets::entry::term_tint;
use crate::widgets::press::press_all;
use yew::prelude::*;

/// Renders a toggle button for each kind of message, which hides or shows that kind.
pub fn kinds(
    kinds: &[(Kind, &'static str)],
    hidden: &[bool; Kind::ALL.len()],
    toggle: &Callback<Kind>,
) -> Html {
    let button = |(kind, name): &(Kind, &'static str)| {
        let (kind, is_shown) = (*kind, !hidden[*kind as usize]);
        let (class, d) = match kind {
            Kind::Payment => ("money", "M7 1l6 6-6 6-6-6z"),
            Kind::Block => {
                ("block", "M2 3.5q0-1.5 1.5-1.5h7q1.5 0 1.5 1.5v7q0 1.5-1.5 1.5h-7q-1.5 0-1.5-1.5z")
            }
            Kind::Vote => ("open", "M7 1l6.5 11h-13z"),
            Kind::Heartbeat => ("mark", "M4.5 7a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0z"),
        };
        let onclick = toggle.reform(move |_: MouseEvent| kind);
        html! { <button key={*name} aria-pressed={is_shown.to_string()} {onclick}>{ sign(class, d, *name) }</button> }
    };
    kinds.iter().map(button).collect()
}

/// Renders the History view's legend, which starts with the linearizability verdict.
pub(crate) fn verdict(verdict: &Verdict, send: &Callback<Command>) -> Html {
    html! {
        <>
            { verdict_summary(verdict, send) }
            <em>{ sign("money", "M7 1l6 6-6 6-6-6z", "took effect") }</em>
            <em>{ sign("money hollow", "M7 2l5 5-5 5-5-5z", "was read") }</em>
            <em>{ Glyph::Refused.view() }{ "refused" }</em>
            <em>{ sign("open hollow dashed", "M1 2h12v10h-12z", "pending") }</em>
        </>
    }
}

fn verdict_summary(verdict: &Verdict, send: &Callback<Command>) -> Html {
    let holds = |text: String| html! { <strong class="holds">{ text }</strong> };
    match verdict {
        Verdict::Untested => html! { <strong>{ "No verdict yet" }</strong> },
        Verdict::Linearizable(1) => holds("Linearizable so far".to_owned()),
        Verdict::Linearizable(all) => {
            holds(format!("Linearizable: all {all} responses fit one order"))
        }
        Verdict::Broken { what: description, event, request } => {
            let jump = Command::Workspace(WorkspaceCommand::Jump(*event));
            let show = press_all(send, &[jump, Command::Select(request.map(Selection::Request))]);
            html! {
                <button class="broken" title={description.clone()} onclick={show}>{ "Not linearizable: see the first wrong response" }</button>
            }
        }
    }
}

/// Number of most recent leaders listed in the legend.
const LEADERS_MAX: usize = 4;

/// Renders the Charts view's legend, with the number of refusals in the visible range.
pub(crate) fn charts(charts: &Charts) -> Html {
    html! {
        <>
            { faults(&charts.faults) }
            if let refused @ 1.. = charts.refused() {
                <em>{ Glyph::Refused.view() }{ format!("{refused} refused") }</em>
            }
        </>
    }
}

/// Renders the kinds of fault and the leaders in the visible range.
pub(crate) fn faults(faults: &Faults) -> Html {
    let fault_names: Vec<&str> = faults.kinds().map(FaultKind::name).collect();
    let older = faults.leader_spans.len().saturating_sub(LEADERS_MAX);
    let leader_entry = |LeaderSpan { leader, span }: &LeaderSpan| {
        let class = classes!("leader-span", term_tint(span.term));
        let label = format!("{leader} leads term {}", span.term);
        html! { <em key={label.clone()}>{ sign(class, "M0 5h14v4h-14z", label) }</em> }
    };
    html! {
        <>
            if !fault_names.is_empty() {
                <em>{ sign("shade", "M0 0h14v14h-14z", fault_names.join(", ")) }</em>
            }
            <>{ for faults.leader_spans[older..].iter().map(leader_entry) }</>
        </>
    }
}
