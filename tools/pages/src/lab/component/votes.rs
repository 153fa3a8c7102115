//! Renders the column of votes beside the lab's logs.

use raftbank_bank::base::ServerId;
use raftbank_lab::{Ballot, Comparison, Election, Layout};
use raftbank_ui::widgets::Icon;
use std::cmp::Ordering;
use yew::prelude::*;

pub(crate) fn heading(layout: &Layout, candidate: ServerId) -> Html {
    html! {
        <th scope="col" class="lab-vote">
            <p class="lab-wide"><span>{ "Last entry’s term" }</span><span>{ "If equal, log length" }</span><span>{ "Vote" }</span></p>
            <p class="lab-narrow">{ format!("Votes for {}?", layout.name(candidate)) }</p>
        </th>
    }
}

/// Renders one server's vote, or why it has none.
pub(crate) fn cell(
    layout: &Layout,
    election: &Election,
    candidate: ServerId,
    voter: ServerId,
) -> Html {
    if let Some(ballot) = election.ballots(candidate).iter().find(|ballot| ballot.voter == voter) {
        return vote(layout, ballot);
    }
    let absent = if election.is_down(voter) {
        "Down"
    } else if election.is_down(candidate) {
        "Not asked"
    } else {
        "Cannot tell"
    };
    html! { <td class="lab-vote">{ absent }</td> }
}

/// Renders a vote with the comparison that decides it: in full, and in short for a narrow screen.
fn vote(layout: &Layout, ballot: &Ballot) -> Html {
    let Ballot { candidate, candidate_last: own, voter_last: other, .. } = *ballot;
    let sign = |order| match order {
        Ordering::Less => '<',
        Ordering::Equal => '=',
        Ordering::Greater => '>',
    };
    let terms = format!("t{} {} t{}", own.term, sign(own.term.cmp(&other.term)), other.term);
    let [own_end, other_end] = [own, other].map(|last| layout.index(last.index));
    let lengths = format!("{own_end} {} {other_end}", sign(own_end.cmp(&other_end)));
    let candidate = layout.name(candidate);

    // The full reason has a column for the last terms and one for the lengths, and stresses the one
    // that decides.
    let decides = |word: &str, numbers: &str| html! { <span><b>{ format!("{candidate}’s is {word}") }</b>{ numbers }</span> };
    let by_term = |word| html! { <>{ decides(word, &terms) }<span>{ "doesn’t matter" }</span></> };
    let by_length = |word| html! { <><span><em>{ "The same" }</em>{ &terms }</span>{ decides(word, &lengths) }</> };
    let (reason, short) = match ballot.comparison() {
        Comparison::Itself => (
            html! { <><span>{ "It votes for itself." }</span><span></span></> },
            "itself".to_owned(),
        ),
        Comparison::OlderTerm => (by_term("older"), terms.clone()),
        Comparison::NewerTerm => (by_term("newer"), terms.clone()),
        Comparison::Length(Ordering::Less) => (by_length("shorter"), "shorter".to_owned()),
        Comparison::Length(Ordering::Equal) => (by_length("as long"), "the same".to_owned()),
        Comparison::Length(Ordering::Greater) => (by_length("longer"), "longer".to_owned()),
    };
    let answer = if ballot.is_granted() {
        html! { <strong><i>{ Icon::Tick.view() }</i>{ "Yes" }</strong> }
    } else {
        html! { <strong class="no"><i>{ Icon::Close.view() }</i>{ "No" }</strong> }
    };
    html! {
        <td class="lab-vote">
            <p class="lab-wide">{ reason }{ answer.clone() }</p>
            <p class="lab-narrow">{ answer }{ short }</p>
        </td>
    }
}
