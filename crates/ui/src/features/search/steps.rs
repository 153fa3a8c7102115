//! Describes a failing run as a list of steps: each action, and the election or commit that
//! followed.
//!
//! A step is a line in the sidebar here, not a step of the simulation.

use crate::model::queries::action_text::describe;
use crate::model::queries::messages;
use crate::model::rerun::Skipped;
use crate::text::prose::block;
use raftbank_bank::base::{MessageId, Time};
use raftbank_sim::sim::history::{History, MarkKind};
use raftbank_sim::sim::{Action, Stamped};
use raftbank_text::capitalize;

/// An item in the list of steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Step {
    pub at: Time,
    pub title: String,
    /// Sentences on the action's details and consequences.
    pub about: String,
    pub is_skipped: bool,
}

/// Describes each action. `results` holds their outcomes; actions beyond its end were not reached.
pub(crate) fn steps(
    history: &History,
    actions: &[Stamped],
    results: &[Result<(), Skipped>],
) -> Vec<Step> {
    let step = |(index, stamped): (usize, &Stamped)| {
        let about = match results.get(index) {
            Some(Ok(())) => {
                let until = actions.get(index + 1).map_or(Time(u64::MAX), |next| next.at);
                let parts = [details(history, stamped), consequences(history, stamped.at, until)];
                parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
            }
            Some(Err(error)) => {
                // Drop the advice after the semicolon, which is meant for interactive use.
                let error = error.to_string();
                format!("Not possible now: {}.", error.split(';').next().unwrap_or_default())
            }
            None => "The replay took too long, and ended before this.".to_owned(),
        };
        let is_skipped = results.get(index) != Some(&Ok(()));
        Step { at: stamped.at, title: describe(&stamped.action), about, is_skipped }
    };
    actions.iter().enumerate().map(step).collect()
}

/// Describes the details of an action that only the run's history knows.
fn details(history: &History, Stamped { at, action, .. }: &Stamped) -> Option<String> {
    match *action {
        Action::Crash { server }
        | Action::Isolate { server }
        | Action::Pause { server }
        | Action::Stop { server }
        | Action::FillDisk { server } => {
            let mut leaders =
                history.leader_spans().iter().filter(|period| period.leader == server);
            let leads = leaders.any(|period| {
                period.span.from <= *at && period.span.until.is_none_or(|end| end >= *at)
            });
            leads.then(|| "It was leading.".to_owned())
        }
        Action::Drop { message }
        | Action::Duplicate { message }
        | Action::Delay { message, .. } => Some(format!("{}.", name(history, message)?)),
        _ => None,
    }
}

/// Describes a message, such as `A heartbeat from S1 to S2`.
fn name(history: &History, message: MessageId) -> Option<String> {
    let mut envelopes = history.tip().trace().iter().filter_map(|event| event.kind.envelope());
    let envelope = envelopes.find(|envelope| envelope.message == message)?;
    let what = messages::name_with_article(&envelope.packet);
    Some(format!("{} from {} to {}", capitalize(&what), envelope.from, envelope.to))
}

/// Describes the last election and the last commit between two actions, in chronological order.
fn consequences(history: &History, from: Time, until: Time) -> Option<String> {
    // Marks are the history's bookmarks on notable events. Their turns order them, even if they
    // share a time.
    let (mut elected, mut committed) = (None, None);
    for mark in history.marks().iter().filter(|mark| from < mark.at && mark.at <= until) {
        match mark.kind {
            MarkKind::Elected(server, _) => {
                elected = Some((mark.turn, format!("{server} is elected")));
            }
            MarkKind::Committed(index) => {
                committed = Some((mark.turn, format!("{} is committed", block(index))));
            }
            _ => {}
        }
    }
    match (elected, committed) {
        (Some(one), Some(other)) => {
            let (first, second) = if one.0 <= other.0 { (one, other) } else { (other, one) };
            Some(format!("Then {}, and {}.", first.1, second.1))
        }
        (one, other) => one.or(other).map(|(_, text)| format!("Then {text}.")),
    }
}
