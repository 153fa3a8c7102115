//! The column is held against the world that it speaks of.

mod agreement;
mod deeds;
mod lies;
mod promises;
mod reader;
mod steadiness;
mod truth;
mod wording;
