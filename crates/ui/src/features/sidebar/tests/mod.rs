//! Tests that check the sidebar against the simulated world that it describes.

mod actions;
mod agreement;
mod debounce;
mod lies;
mod numbers;
mod payments;
mod recovery;
mod truth;
mod violations;
mod wording;
