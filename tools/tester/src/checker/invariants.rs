//! Checks Raft's invariants twice: by the lines inferred from messages, and by those that the nodes
//! print. The two kinds are never mixed, since they may number entries differently. Each kind is a
//! *source* of evidence.

use super::{Coverage, Finding, Property, Record};
use crate::trace::Source;
use raftbank_logs as logs;
use std::collections::BTreeSet;

/// The result of checking the lines of one source.
#[derive(Default)]
pub(super) struct Examined {
    pub finding: Option<Finding>,
    /// The properties for which the lines had something to compare.
    pub checked: BTreeSet<Property>,
}

impl Record {
    pub(super) fn examine_printed(&self) -> Examined {
        if self.trace.has_printed { self.examine(Source::Printed) } else { Examined::default() }
    }

    pub(super) fn examine_inferred(&self) -> Examined {
        if !self.plan.infer || !self.inference.has_recognised {
            return Examined::default();
        }
        let Examined { finding, mut checked } = self.examine(Source::Inferred);
        // Inferred terms and commit indexes rise by construction.
        checked.remove(&Property::Raft(logs::Property::MonotonicTermsAndIndexes));
        checked.extend(&self.inference.checked);
        let findings = finding.into_iter().chain(self.inference.finding.clone());
        Examined { finding: findings.min_by_key(|finding| finding.proof.last().copied()), checked }
    }

    /// Chooses the source that shows a violation, or else the one that shows more.
    pub(super) fn coverage(&self, printed: &Examined, inferred: &Examined) -> Coverage {
        // Only properties that both sources can show are counted. Printed lines win a tie, provided
        // that they show anything.
        let rank = |examined: &Examined| {
            let shared =
                examined.checked.iter().filter(|property| matches!(property, Property::Raft(_)));
            if examined.finding.is_some() { usize::MAX } else { shared.count() }
        };
        if rank(printed) >= rank(inferred).max(1) {
            return Coverage::Printed;
        }
        Coverage::AnswersOnly(match &self.inference.log_doubt {
            Some(reason) if rank(inferred) == 0 => reason.clone(),
            _ if !self.inference.has_recognised => "no Raft message was recognised".to_owned(),
            _ if !self.plan.infer => "inference is switched off".to_owned(),
            _ => return Coverage::Inferred,
        })
    }

    /// Writes the lines of one source as a log, and has the log reader's checkers examine it.
    fn examine(&self, source: Source) -> Examined {
        let log =
            self.trace.render(&self.plan.name, &[Source::Tester, Source::Start, source], u64::MAX);
        let Ok(report) = logs::examine(log.text.as_bytes()) else { return Examined::default() };
        let verdicts =
            report.verdicts.iter().filter(|verdict| verdict.checks > 0 && verdict.is_checked());
        let checked = verdicts.map(|verdict| Property::Raft(verdict.promise)).collect();
        let first = report.findings.into_iter().min_by_key(|finding| finding.proof.last().copied());
        let finding = first.map(|first| Finding {
            property: Property::Raft(first.promise),
            proof: first.proof.iter().filter_map(|number| log.id(*number)).collect(),
            text: first.text,
        });
        Examined { finding, checked }
    }
}
