//! The Safety view: each invariant, and whether it holds, is violated or is still untested.

#[cfg(target_arch = "wasm32")]
pub(crate) mod component;

use crate::model::selection::Selection;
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
            Property::DurableReplies,
            Property::NoPhantoms,
            Property::Durability,
            Property::SoundDisk,
            Property::MonotonicTermsAndIndexes,
            Property::OrderedHeights,
        ],
    ),
];

/// View model of the Safety view.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Safety {
    pub groups: Vec<(&'static str, Vec<InvariantRow>)>,
    pub events: u64,
}

/// An invariant with its checker's result.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct InvariantRow {
    pub property: Property,
    /// Number of times the checker had something to compare.
    pub checked: u64,
    pub result: CheckResult,
    pub is_selected: bool,
}

/// The result of an invariant's checker.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CheckResult {
    Holds,
    Untested,
    Violated,
}

impl CheckResult {
    /// Returns the CSS class.
    pub(crate) fn class(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Untested => "untested",
            Self::Violated => "broken",
        }
    }
}

impl Safety {
    pub(crate) fn of(simulation: &Simulation, selection: Option<Selection>) -> Self {
        let verdicts: Vec<_> = simulation.checkers().verdicts().collect();
        let row = |property: &Property| {
            let verdict = verdicts.iter().find(|verdict| verdict.property == *property)?;
            let result = match (verdict.violation, verdict.checked) {
                (Some(_), _) => CheckResult::Violated,
                (None, 0) => CheckResult::Untested,
                // A checker that cannot tell has not shown that its invariant holds.
                (None, _) if simulation.checkers().is_undecided(*property) => CheckResult::Untested,
                (None, _) => CheckResult::Holds,
            };
            Some(InvariantRow {
                property: *property,
                checked: verdict.checked,
                result,
                is_selected: selection == Some(Selection::Invariant(*property)),
            })
        };
        Self {
            groups: GROUPS.map(|(name, all)| (name, all.iter().filter_map(row).collect())).to_vec(),
            events: simulation.trace().last_id().0,
        }
    }

    pub(crate) fn count(&self, result: CheckResult) -> usize {
        self.groups.iter().flat_map(|(_, all)| all).filter(|row| row.result == result).count()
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
        assert_eq!(Safety::of(&simulation, None).count(CheckResult::Violated), 0);
        simulation.run_until(Time::ZERO + Span::secs(1));
        let selected = Selection::Invariant(Property::TrueSnapshot);
        let safety = Safety::of(&simulation, Some(selected));
        let (holds, untested) =
            (safety.count(CheckResult::Holds), safety.count(CheckResult::Untested));
        assert_eq!(holds + untested, all);
        let rows = || safety.groups.iter().flat_map(|(_, all)| all);
        let snapshot = rows().find(|row| row.is_selected).expect("one is selected");
        assert_eq!(
            (snapshot.property, snapshot.result),
            (Property::TrueSnapshot, CheckResult::Untested)
        );
        assert!(rows().all(|row| (row.checked == 0) == (row.result == CheckResult::Untested)));
    }
}
