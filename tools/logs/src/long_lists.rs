//! Names the lists of an analysis that grow with the log, so that they can be sent in parts.

use crate::{Analysis, Diagram};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// An operation on lists of any type.
pub trait ListVisitor {
    fn visit<T: Serialize + DeserializeOwned + 'static>(&mut self, list: &mut Vec<T>);

    fn visit_text(&mut self, text: &mut Vec<u8>);
}

impl Analysis {
    /// Visits each list that grows with the log. The order is the same if they have been emptied.
    pub fn visit_long_lists(&mut self, visitor: &mut impl ListVisitor) {
        let log = &mut self.report.log;
        visitor.visit_text(&mut log.text);
        visitor.visit(&mut log.lines);
        visitor.visit(&mut log.events);
        visitor.visit(&mut log.contexts);

        let Diagram { lanes, messages, commits } = &mut self.report.diagram;
        lanes.iter_mut().for_each(|lane| visitor.visit(lane));
        visitor.visit(messages);
        visitor.visit(commits);

        for diagnosis in &mut self.diagnoses {
            visitor.visit(&mut diagnosis.periods);
            visitor.visit(&mut diagnosis.cluster);
            visitor.visit(&mut diagnosis.outages);
            diagnosis.servers.iter_mut().for_each(|server| visitor.visit(&mut server.intervals));
        }
    }
}
