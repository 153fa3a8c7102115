//! Describes a run that is shown instead of the visitor's own bank: one from a link, a file, a
//! lesson or a search.
//!
//! An imported run lives only in its tab. The visitor's own bank stays unchanged, both in the
//! browser's storage and on the page.

use raftbank_sim::sim::run::Finding;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ImportedRun {
    pub origin: Origin,
    pub name: Option<Rc<str>>,
    /// The caption that came with the run.
    pub caption: Option<Rc<str>>,
    /// A warning, if the replay differs from the original run.
    pub warning: Option<Rc<str>>,
    /// If the run opens with a cover (a title card with a Watch button): the turn at which it
    /// opened. A turn counts steps and actions, so the cover stays until anything happens.
    pub cover_until: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Origin {
    Link,
    File,
    /// A file of payments. It has no faults, so those in its run are the visitor's.
    Payments,
    /// A lesson's run, repeated under other rules or left to the visitor.
    Lesson,
    /// Logs set up in the Log lab, the tool for exam questions.
    Lab,
    /// The run as it was just before a bug.
    Bug,
    /// A search for a failure.
    Search,
    /// The copy of the visitor's own bank that Compare has made.
    OwnCopy,
    /// Any other run that Compare has opened, and the lesson whose last page has asked for that.
    Compare {
        #[serde(skip)]
        from_lesson: Option<&'static str>,
    },
    /// A bank that the browser's storage has refused.
    Memory,
    /// The visitor's own bank with its unsaved moves, as it was before a reload or a change of bank.
    Earlier,
}

impl ImportedRun {
    /// Describes a run without a caption, a warning or a cover.
    pub(crate) fn new(origin: Origin, name: Option<&str>) -> Self {
        Self { origin, name: name.map(Into::into), caption: None, warning: None, cover_until: None }
    }

    /// Returns the title that names the run's origin.
    pub(crate) fn title(&self) -> &'static str {
        match self.origin {
            Origin::Link => "A shared run",
            Origin::File => "A run from a file",
            Origin::Payments => "A file of payments",
            Origin::Lesson => "A lesson",
            Origin::Lab => "Log lab",
            Origin::Bug => "The run before the bug",
            Origin::OwnCopy | Origin::Compare { .. } => "From Compare",
            Origin::Memory => "A bank in memory",
            Origin::Earlier => "Your earlier run",
            Origin::Search => "From the search",
        }
    }
}

/// Returns a warning if a replay differs from the run's recorded checksum.
pub(crate) fn warning(finding: &Finding) -> Option<String> {
    let Finding::Differs { said: recorded, seen: replayed, skipped } = finding else { return None };
    let recorded = recorded.map_or_else(
        || "carries no replay checksum".to_owned(),
        |recorded| format!("had {recorded}"),
    );
    let skipped = match skipped {
        0 => String::new(),
        1 => " 1 of its actions was not possible here.".to_owned(),
        more => format!(" {more} of its actions were not possible here."),
    };
    Some(format!(
        "Another version of Raftbank made it, or it was altered: it {recorded}; here it has \
         {replayed}.{skipped}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use raftbank_bank::base::Hash;
    use raftbank_sim::sim::run::ReplayChecksum;

    #[test]
    fn a_differing_replay_warns_with_both_checksums() {
        let seal = |events, text: &[u8]| ReplayChecksum { events, hash: Hash::of(text) };
        let (recorded, replayed) = (seal(812, b"one"), seal(811, b"other"));
        let text = warning(&Finding::Differs { said: Some(recorded), seen: replayed, skipped: 1 })
            .unwrap();
        assert!(text.contains("Another version of Raftbank"), "{text}");
        assert!(text.contains(&format!("had {recorded}; here it has {replayed}.")), "{text}");
        assert!(text.ends_with("1 of its actions was not possible here."), "{text}");
        assert_eq!(warning(&Finding::Same(recorded)), None);
        assert_eq!(warning(&Finding::Unsealed), None);
    }
}
