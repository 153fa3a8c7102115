//! Chooses among the parts of the page that share the sidebar while no panel is open.
//!
//! A narration that `comes_first`, as a lesson or a violation does, keeps the sidebar, and the
//! inspector becomes a card over the diagram.

use crate::features::inspector::Inspector;
use crate::features::sidebar::{Narration, Tone};
use crate::features::tamper::TamperPanel;
use std::rc::Rc;

/// The part that the sidebar shows.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Content<'a> {
    Tamper(&'a TamperPanel),
    Inspector(&'a Rc<Inspector>),
    /// A selected network message, whose details do not fit into the card.
    InspectorInLesson(&'a Rc<Inspector>),
    Narration,
}

impl<'a> Content<'a> {
    pub(crate) fn of(
        narration: &Narration,
        inspector: Option<&'a Rc<Inspector>>,
        tamper: Option<&'a TamperPanel>,
    ) -> Self {
        match (inspector, tamper) {
            (None, Some(panel)) if narration.tone != Tone::Alarm => Self::Tamper(panel),
            (Some(inspector), _) if !narration.comes_first => Self::Inspector(inspector),
            (Some(inspector), _) if inspector.needs_sidebar() => Self::InspectorInLesson(inspector),
            _ => Self::Narration,
        }
    }
}
