//! Tests that check the sidebar against the simulated world that it describes.

mod actions;
mod agreement;
mod headline;
mod lies;
mod recovery;
mod violations;
