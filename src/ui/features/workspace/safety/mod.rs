//! The Safety view: each invariant, and whether it holds, is violated or is still untested.

#[cfg(target_arch = "wasm32")]
pub mod component;

use crate::check::Property;
use crate::sim::Simulation;
use crate::ui::model::selection::Selection;

/// The invariants, grouped by topic.
const GROUPS: [(&str, &[Property]); 3] = [
    (
        "Elections and logs",
        &[
            Property::ElectionSafety,
            Property::OneVote,
            Property::LeaderCompleteness,
            Property::LeaderAppendOnly,
            Property::LogMatching,
            Property::StateMachineSafety,
        ],
    ),
    (
        "Money and chain",
        &[
            Property::Conservation,
            Property::NoOverdraft,
            Property::ExactlyOnce,
            Property::ValidChain,
            Property::ReplicaAgreement,
            Property::TrueSnapshot,
        ],
    ),
    (
        "Clients and disks",
        &[
            Property::Linearizability,
            Property::AcknowledgedStays,
            Property::NoPhantoms,
            Property::Durability,
            Property::SoundDisk,
            Property::NothingGoesBack,
            Property::OrderedHeights,
        ],
    ),
];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Safety {
    pub groups: Vec<(&'static str, Vec<Promise>)>,
    pub events: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Promise {
    pub property: Property,
    pub checked: u64,
    /// CSS class of the result: `holds`, `untested` or `broken` (violated).
    pub state: &'static str,
    pub is_selected: bool,
}

impl Safety {
    pub fn of(simulation: &Simulation, selection: Option<Selection>) -> Self {
        let rulings: Vec<_> = simulation.checkers().verdicts().collect();
        let promise = |property: &Property| {
            let ruling = rulings.iter().find(|ruling| ruling.property == *property)?;
            let state = match (ruling.violation, ruling.checked) {
                (Some(_), _) => "broken",
                (None, 0) => "untested",
                (None, _) => "holds",
            };
            Some(Promise {
                property: *property,
                checked: ruling.checked,
                state,
                is_selected: selection == Some(Selection::Promise(*property)),
            })
        };
        Self {
            groups: GROUPS
                .map(|(name, all)| (name, all.iter().filter_map(promise).collect()))
                .to_vec(),
            events: simulation.trace().last_id().0,
        }
    }

    pub fn count(&self, state: &str) -> usize {
        self.groups.iter().flat_map(|(_, all)| all).filter(|it| it.state == state).count()
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::base::{Rule, Rules, Span, Time};
    use crate::sim::{Config, Disks};

    #[test]
    fn every_promise_has_its_place_and_counts_only_once_it_was_tested() {
        let config = Config { rules: Rules::ALL_ON.without(Rule::PreVote), ..Config::default() };
        let mut simulation = Simulation::new(config, 42, Disks::default()).expect("it is valid");
        let all = Property::ALL.len();
        assert_eq!(Safety::of(&simulation, None).count("broken"), 0);
        simulation.run_until(Time::ZERO + Span::secs(1));
        let selected = Selection::Promise(Property::TrueSnapshot);
        let safety = Safety::of(&simulation, Some(selected));
        let (holds, untested) = (safety.count("holds"), safety.count("untested"));
        assert_eq!(holds + untested, all);
        let promises = || safety.groups.iter().flat_map(|(_, all)| all);
        let snapshot = promises().find(|it| it.is_selected).expect("one is selected");
        assert_eq!((snapshot.property, snapshot.state), (Property::TrueSnapshot, "untested"));
        assert!(promises().all(|it| (it.checked == 0) == (it.state == "untested")));
    }
}
