//! The Safety view: each invariant, and whether it holds, is violated or is still untested.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;

use crate::model::selection::Selection;
use crate::text::string_enum;
use raftbank_sim::check::Property;
use raftbank_sim::sim::Simulation;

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

/// View model of the Safety view.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Safety {
    pub groups: Vec<(&'static str, Vec<InvariantRow>)>,
    pub events: u64,
}

/// An invariant with its checker's result.
#[derive(Clone, Debug, PartialEq)]
pub struct InvariantRow {
    pub property: Property,
    /// Number of times the checker had something to compare.
    pub checked: u64,
    /// CSS class of the result: `holds`, `untested` or `broken` (violated).
    pub state: &'static str,
    pub is_selected: bool,
}

string_enum! {
    /// The result of an invariant's checker.
    enum CheckResult {
        Holds = "holds",
        Untested = "untested",
        Violated = "broken",
    }
}

impl InvariantRow {
    fn result(&self) -> Option<CheckResult> {
        CheckResult::parse(self.state)
    }
}

impl Safety {
    pub fn of(simulation: &Simulation, selection: Option<Selection>) -> Self {
        let verdicts: Vec<_> = simulation.checkers().verdicts().collect();
        let row = |property: &Property| {
            let verdict = verdicts.iter().find(|verdict| verdict.property == *property)?;
            let state = match (verdict.violation, verdict.checked) {
                (Some(_), _) => CheckResult::Violated,
                (None, 0) => CheckResult::Untested,
                // A checker that cannot tell has not shown that its invariant holds.
                (None, _) if simulation.checkers().is_undecided(*property) => CheckResult::Untested,
                (None, _) => CheckResult::Holds,
            };
            Some(InvariantRow {
                property: *property,
                checked: verdict.checked,
                state: state.as_str(),
                is_selected: selection == Some(Selection::Promise(*property)),
            })
        };
        Self {
            groups: GROUPS.map(|(name, all)| (name, all.iter().filter_map(row).collect())).to_vec(),
            events: simulation.trace().last_id().0,
        }
    }

    pub fn count(&self, state: &str) -> usize {
        self.groups.iter().flat_map(|(_, all)| all).filter(|row| row.state == state).count()
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use raftbank_bank::base::{Rule, Rules, Span, Time};
    use raftbank_sim::sim::{Config, Disks};

    #[test]
    fn every_invariant_is_listed_and_holds_only_once_tested() {
        let config = Config { rules: Rules::ALL_ON.without(Rule::PreVote), ..Config::default() };
        let mut simulation = Simulation::new(config, 42, Disks::default()).expect("it is valid");
        let all = Property::ALL.len();
        assert_eq!(Safety::of(&simulation, None).count("broken"), 0);
        simulation.run_until(Time::ZERO + Span::secs(1));
        let selected = Selection::Promise(Property::TrueSnapshot);
        let safety = Safety::of(&simulation, Some(selected));
        let (holds, untested) = (safety.count("holds"), safety.count("untested"));
        assert_eq!(holds + untested, all);
        let rows = || safety.groups.iter().flat_map(|(_, all)| all);
        let snapshot = rows().find(|row| row.is_selected).expect("one is selected");
        assert_eq!((snapshot.property, snapshot.state), (Property::TrueSnapshot, "untested"));
        assert!(rows().all(|row| (row.checked == 0) == (row.state == "untested")));
    }
}
