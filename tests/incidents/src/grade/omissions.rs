//! Finds the facts of an incident that the log reader's report must state, and does not.

use super::claims::Claims;
use super::{SECOND_US, overlap_us, show};
use crate::incident::Incident;
use crate::node::NAMES;
use crate::truth::Truth;
use raftbank_logs::{CauseKind, Health};

/// The length above which a report must prove at least half of an outage.
const LONG_OUTAGE_US: u64 = 11 * SECOND_US;

/// Describes each missing fact.
pub(super) fn find(claims: &Claims, incident: Incident, truth: &Truth) -> Vec<String> {
    let mut missing = Vec::new();
    let mut require = |is_there: bool, fact: String| missing.extend((!is_there).then_some(fact));

    // Servers must have their real names, and each affected one must be mentioned.
    for (name, real) in &claims.servers {
        require(real.is_none_or(|server| NAMES[server] == name), format!("the name of {name}"));
    }
    for name in truth.subjects.iter().map(|server| NAMES[*server]) {
        let is_named = claims.sentences.iter().any(|sentence| sentence.contains(name));
        require(is_named, format!("what happened to {name}"));
    }

    // Each real outage must be reported, and a long one with at least half of its length.
    if incident.is_of_network() {
        require(!claims.headline.contains("cannot tell"), "the length of the outage".to_owned());
    }
    for outage in truth.outages.iter().filter(|outage| !outage.is_empty()) {
        let length_us = outage.end - outage.start;
        let least_us = if length_us > LONG_OUTAGE_US { length_us / 2 } else { 0 };
        let mut reported =
            claims.outages.iter().filter(|claim| overlap_us(&claim.window, outage) > 0);
        require(
            reported.any(|claim| claim.least_us >= least_us),
            format!("the outage {}", show(outage)),
        );
    }

    // Each observed leader must be reported, with its term if the product tells it.
    for real in &truth.leaders {
        let is_reported = claims.leaders.iter().any(|(server, term, _)| {
            *server == real.server && real.term.is_none_or(|known| known == *term)
        });
        require(is_reported, format!("that {} led", NAMES[real.server]));
    }

    // The report must name a fitting cause, and say whether the cluster recovered.
    let causes = right_causes(incident);
    let has_cause = causes.is_empty() || causes.iter().any(|cause| claims.causes.contains(cause));
    require(has_cause, format!("one of the causes {causes:?}"));
    let ends_right = match incident {
        Incident::NoRecovery => claims.health == [Health::Stuck],
        // Without pre-votes, a bad link changes the leader again and again.
        _ if claims.leaders.len() > 3 && claims.health == [Health::Unstable] => true,
        _ => matches!(claims.health[..], [Health::Steady | Health::Recovered]),
    };
    require(ends_right, format!("the state at the end, which it calls {:?}", claims.health));
    missing.dedup();
    missing
}

/// Returns the causes of which a right report names one.
fn right_causes(incident: Incident) -> &'static [CauseKind] {
    use CauseKind::*;
    match incident {
        Incident::Calm => &[],
        Incident::KillLeader => &[LeaderStopped, ServerDown],
        Incident::KillFollower => &[ServerDown],
        // No log can tell a suspended process from one that is slow or cut off.
        Incident::Pause => &[SlowServer, Unreachable],
        Incident::TwoDown | Incident::FollowersDown | Incident::NoRecovery => {
            &[MajorityLost, ServerDown]
        }
        Incident::Wipe => &[EmptyDisk],
        Incident::RollingRestart => &[PlannedTransfer, LeaderStopped],
        Incident::Membership => &[MembershipChange],
        Incident::Handover => &[PlannedTransfer],
        Incident::CutFollower
        | Incident::CutLeader
        | Incident::CloseLeader
        | Incident::CutForGood
        | Incident::DeafLeader
        | Incident::DeafFollower
        | Incident::Flapping => &[CutOff],
        // A leader that hears of its successor is never without a leader.
        Incident::CutLink | Incident::MuteLeader => &[CutOff, Unreachable],
        Incident::CutAll | Incident::SlowLinks => &[MajorityLost, Unanswered],
    }
}
