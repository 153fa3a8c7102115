//! Checks that a server's term, commit index and applied index never decrease while it runs.
//!
//! A violation's `Basis` is what it assumes. With `WholeLog` it is proven unless lines are missing,
//! and with `RESTARTED` it is only a suspicion.

use super::agreement::Source;
use super::replica::{Logged, Role};
use super::{Basis, Bug, Checkers, finding};
use crate::context::{Context, Format};
use crate::event::{Event, Position, Server};
use crate::property::Property;
use crate::read::time::SECOND_US;

/// For this long after a restart, by the server's own clock, its killed predecessor may still
/// print.
const KILLED_INSTANCE_US: u64 = SECOND_US;

/// A new cluster elects its first leader within this many terms.
const FIRST_TERMS: u32 = 2;

/// The benign explanation for a term or index that decreases.
pub(super) const RESTARTED: Basis = Basis::Doubtful("the server may have restarted in between");

impl Checkers {
    /// Records a start or restart, and resets the server's volatile state.
    pub(super) fn started(&mut self, event: &Event, term: u32, last: Option<Position>) {
        self.resolve_regression(event.server);
        let replica = self.replica(event.server);
        let has_run = replica.start_count > 0 || replica.role != Role::Unknown;
        replica.restarted = has_run.then_some((event.at_us, replica.term.value));
        replica.start_count += 1;
        replica.began_empty = term == 0 && last.is_some_and(|last| last.index == 0);
        replica.role = Role::Follower;
        replica.term = Logged { value: term, line: event.line };
        replica.commit = Logged::default();
        replica.applied = Logged::default();
        replica.applied_indexes.clear();
        replica.restore(last, event.line);
    }

    /// Records a change of role or term, and checks that the term does not decrease (Raft paper,
    /// §5.1).
    pub(super) fn became(&mut self, event: &Event, context: &Context, role: Role, term: u32) {
        let replica = self.replica(event.server);
        let before = replica.term;
        replica.role = role;
        if term == 0 {
            return;
        }

        // A test harness does not wait for a process that it kills. A line just after a restart, or
        // in the term from before it, may still come from that process.
        let is_killed_instance = replica.is_newly_restarted(event, KILLED_INSTANCE_US)
            || replica.restarted.is_some_and(|(_, former_term)| term == former_term);
        let has_start = replica.start_count > 0;
        if term >= before.value || context.format.is_production() {
            replica.term = Logged { value: term, line: event.line };
        }
        self.check(Property::MonotonicTermsAndIndexes);
        if term >= before.value || is_killed_instance {
            return;
        }

        // The term went back. That is proof only if the format would have shown a restart.
        let basis = match context.format {
            // HashiCorp's candidates print a term that they only propose.
            Format::HashiCorp => return,
            Format::Prose | Format::EtcdTrace => RESTARTED,
            format if format.is_production() && (!has_start || term <= FIRST_TERMS) => RESTARTED,
            _ => Basis::WholeLog,
        };
        let name = self.name(event.server);
        let text = format!("{name}'s term went back from {} to {term}.", before.value);
        let finding = finding(event, Property::MonotonicTermsAndIndexes, text, &[before.line]);
        self.report(finding.caused_by(Bug::LoweredTerm), basis);
    }

    /// Records a commit index or an applied index, and checks that it does not decrease.
    pub(super) fn advanced(
        &mut self,
        event: &Event,
        context: &Context,
        index: u64,
        source: Source,
    ) {
        let replica = self.replica(event.server);
        let is_apply = source == Source::Apply;
        let logged = if is_apply { &mut replica.applied } else { &mut replica.commit };
        let before = std::mem::replace(logged, Logged { value: index, line: event.line });
        let is_repeated = is_apply && !replica.applied_indexes.insert(index);
        let is_below_first = is_apply && replica.applied_indexes.first() == Some(&index);
        // Skip the check if the server may have restarted unnoticed, because the log shows no
        // starts, or if the line may be its killed predecessor's.
        if replica.start_count == 0 || replica.is_newly_restarted(event, KILLED_INSTANCE_US) {
            return;
        }
        // A server applies from the beginning again after a restart.
        let looks_restarted = index < before.value && (is_repeated || is_below_first);
        if looks_restarted && let Some((_, basis)) = &mut replica.regression {
            *basis = RESTARTED;
        }
        if is_apply {
            self.resolve_regression(event.server);
        }
        self.check(Property::MonotonicTermsAndIndexes);
        if index >= before.value {
            return;
        }

        // The index went back. Hold the finding, because the next apply may show that the server
        // restarted.
        let name = self.name(event.server);
        let from = self.printed(before.value);
        let to = self.printed(index);
        let text = if is_apply {
            format!("{name} applied entry {to} after entry {from}.")
        } else {
            format!("{name}'s commit index went back from {from} to {to}.")
        };
        let finding = finding(event, Property::MonotonicTermsAndIndexes, text, &[before.line])
            .caused_by(is_apply.then_some(Bug::AppliedOutOfOrder));
        let is_inexact = matches!(context.format, Format::Prose | Format::EtcdTrace)
            || context.format.is_production()
            || self.run.prescan.with_missing_applies.contains(event.server);
        let basis = if looks_restarted || is_inexact { RESTARTED } else { Basis::WholeLog };
        self.resolve_regression(event.server);
        self.replica(event.server).regression = Some((finding, basis));
    }

    /// Reports a pending index regression, once it is clear what the server applied next.
    pub(super) fn resolve_regression(&mut self, server: Server) {
        if let Some((finding, basis)) = self.replica(server).regression.take() {
            self.report(finding, basis);
        }
    }
}
