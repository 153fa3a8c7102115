//! Tests that check the sidebar against the simulated world that it describes.

mod agreement;
mod debounce;
mod lessons;
mod lies;
mod suggestions;
mod truth;
mod violations;
mod wording;
