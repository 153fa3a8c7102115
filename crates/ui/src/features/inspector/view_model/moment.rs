//! Builds the inspector for a moment on the timeline: the leader, the chart values, and the
//! preceding events.

use super::fact;
use crate::features::inspector::{ActionButton, Cause, Inspector, Moment, Subject};
use crate::features::workspace::charts::{Charts, Metric, charts};
use crate::features::workspace::faults::{FaultKind, Faults};
use crate::model::command::{Command, Travel};
use crate::model::ui_state::UiState;
use crate::model::workspace::axis::Window;
use crate::text::time::{format_exact, format_seconds};
use raftbank_bank::base::Time;
use raftbank_sim::sim::history::{Branches, MarkKind};
use raftbank_text::{count, list_or_nobody, sentence};

const CAUSES_MAX: usize = 4;

impl Inspector {
    /// Builds the inspector for a time in the viewed branch of the run.
    pub(crate) fn of_moment(branches: &Branches, time: Time) -> Self {
        let charts = charts(branches, &UiState::default());
        let faults = Faults::of(branches, &Window { from: time, to: time });
        let go = vec![Command::Travel(Travel::To(time))];
        // The history's marks are bookmarks on notable events. The last few, other than commits,
        // are listed as what led here.
        let marks = branches.viewed().history().marks().iter();
        let mut causes: Vec<Cause> = marks
            .take_while(|mark| mark.at <= time)
            .filter(|mark| !matches!(mark.kind, MarkKind::Committed(_)))
            .map(|mark| Cause {
                at: Some(Moment { event: mark.event.0, when: format_seconds(mark.at) }),
                text: sentence(&mark.words),
            })
            .collect();
        causes.drain(..causes.len().saturating_sub(CAUSES_MAX));
        let go = ActionButton::show(format!("Go to {}", format_exact(time)), go).best();
        let explanation = explain(&charts, &faults, time);
        let refused = Some(charts.refused_near(time) as usize).filter(|refused| *refused > 0);
        let refused =
            refused.map(|refused| fact("Refused", count(refused, "payment") + " around then"));
        let values =
            charts.charts.iter().map(|chart| fact(chart.metric.title(), chart.fact_at(time)));
        let inspector = Self {
            facts: values.chain(refused).collect(),
            causes,
            actions: vec![go],
            ..Self::only(Subject::Moment, format_exact(time), explanation)
        };
        inspector.typeset()
    }
}

/// Says who led at `time`, and what the charts of committed and waiting requests show there.
fn explain(charts: &Charts, faults: &Faults, time: Time) -> String {
    let leaders: Vec<&str> = faults.leader_spans.iter().map(|span| &*span.leader).collect();
    if leaders.is_empty() {
        return "Nothing could be committed, because there was no leader.".to_owned();
    }
    let value = |metric| charts.charts.iter().find(|chart| chart.metric == metric)?.at(time);
    let leaders = list_or_nobody(&leaders);
    let is_cut = faults.of_kind(FaultKind::Cut).next().is_some();
    match (value(Metric::Committed), value(Metric::Waiting)) {
        (Some(committed), _) if committed > 0.0 => {
            format!("{leaders} led, and payments were committed.")
        }
        _ if charts.refused_near(time) > 0 => {
            format!("{leaders} led, and around then the bank only refused payments.")
        }
        (_, Some(waiting)) if waiting > 0.0 && is_cut => {
            format!("{leaders} led, but the network was partitioned and nothing was committed.")
        }
        (_, Some(waiting)) if waiting > 0.0 => {
            format!("{leaders} led, but nothing was committed yet.")
        }
        _ => format!("{leaders} led, and nobody waited for an answer."),
    }
}
