//! The description of an imported run, as it was released.

pub use crate::features::sidebar::imported_run::warning;
use crate::features::sidebar::imported_run::{self, ImportedRun};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guest {
    pub origin: Origin,
    pub name: Option<Rc<str>>,
    pub caption: Option<Rc<str>>,
    pub warning: Option<Rc<str>>,
    pub cover_until: Option<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    Link,
    File,
    Lesson,
    Lab,
    Bug,
    Search,
    Compare,
    Memory,
}

impl Guest {
    /// Returns the title that names the run's origin.
    pub fn what(&self) -> &'static str {
        self.to_imported().title()
    }

    pub(super) fn to_imported(&self) -> ImportedRun {
        let Self { origin, name, caption, warning, cover_until } = self.clone();
        let origin = match origin {
            Origin::Link => imported_run::Origin::Link,
            Origin::File => imported_run::Origin::File,
            Origin::Lesson => imported_run::Origin::Lesson,
            Origin::Lab => imported_run::Origin::Lab,
            Origin::Bug => imported_run::Origin::Bug,
            Origin::Search => imported_run::Origin::Search,
            Origin::Compare => imported_run::Origin::Compare { from_lesson: None },
            Origin::Memory => imported_run::Origin::Memory,
        };
        ImportedRun { origin, name, caption, warning, cover_until }
    }
}
