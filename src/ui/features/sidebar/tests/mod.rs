//! Tests that check the sidebar against the simulated world that it describes.

mod agreement;
mod deeds;
mod lies;
mod promises;
mod reader;
mod steadiness;
mod truth;
mod wording;
