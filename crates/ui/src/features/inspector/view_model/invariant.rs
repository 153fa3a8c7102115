//! Builds the inspector for an invariant: whether it holds, how often it was checked, and which
//! rules protect it.

use super::{cause, fact};
use crate::features::inspector::Cause;
use crate::features::inspector::{ActionButton, Inspector, Subject};
use crate::features::sidebar::violation::describe;
use crate::model::command::Command;
use crate::model::queries::invariants::sentence;
use crate::model::queries::rules::{demo_lesson, label};
use raftbank_bank::base::Rule;
use raftbank_sim::check::{Property, RuleEffect};
use raftbank_sim::sim::Simulation;
use raftbank_sim::trace::{Event, EventKind};
use raftbank_text::sentence as sentence_of;
use raftbank_text::thousands;

const CAUSES_MAX: usize = 5;

pub(crate) fn of(simulation: &Simulation, property: Property) -> Inspector {
    // A ruling is the checkers' record of one invariant: its number of checks and its violation.
    let Some(ruling) = simulation.checkers().verdicts().find(|ruling| ruling.property == property)
    else {
        return Inspector::default();
    };
    let broken = ruling.violation;
    let moment = broken.and_then(|found| simulation.trace().get(found.event));

    // These are the rules whose absence can violate this invariant.
    let keeps = |rule: &Rule| RuleEffect::of(*rule) == RuleEffect::Safety(property);
    let rules: Vec<Rule> = Rule::ALL.into_iter().filter(keeps).collect();
    let tested = match ruling.checked {
        0 => "not yet".to_owned(),
        1 => "once".to_owned(),
        more => format!("{} times", thousands(more)),
    };
    let mut facts = vec![fact("Checked", tested), fact("Stated in", property.source())];
    if broken.is_some() {
        facts.insert(0, fact("Statement", sentence(property)));
    }
    facts.extend(rules.iter().map(|rule| fact("Protected by", label(*rule))));

    // A violated invariant leads to its moment, and one that holds to a lesson that breaks it.
    let go = broken.map(|found| ("Go to the moment", Command::Jump(found.event.0)));
    let see = || {
        let lesson = rules.iter().find_map(|rule| demo_lesson(*rule))?;
        Some(("See it break", Command::OpenLesson(lesson.name)))
    };
    let button =
        go.or_else(see).map(|(words, commands)| ActionButton::show(words, vec![commands]).best());
    let explanation =
        broken.map_or_else(|| sentence(property).into(), |found| describe(simulation, found));
    Inspector {
        facts,
        causes: moment.map(|event| causes(simulation, event)).unwrap_or_default(),
        actions: button.into_iter().collect(),
        ..Inspector::only(Subject::Invariant, property.title(), explanation)
    }
}

/// Lists the events that caused one another up to the violating one, earliest first.
fn causes(simulation: &Simulation, violating: &Event) -> Vec<Cause> {
    let chain =
        std::iter::successors(Some(violating), |event| simulation.trace().get(event.cause?));
    let chain =
        chain.filter(|event| !matches!(event.kind, EventKind::Arrived(_) | EventKind::Sent(_)));
    let worded = chain.map(|event| cause(event, sentence_of(&event.kind.to_string())));
    let mut causes: Vec<Cause> = worded.take(CAUSES_MAX).collect();
    causes.reverse();
    causes
}
