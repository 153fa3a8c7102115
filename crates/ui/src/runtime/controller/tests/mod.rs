//! Tests of the controller, through the commands that the page sends, on a fake browser.

mod attacks;
mod browser;
mod catalogue;
mod challenges;
mod compare;
mod decisions;
mod demonstration;
mod guide;
mod homework;
mod interruption;
mod kept;
mod layers;
mod lessons;
mod logs;
mod playback;
mod pointing;
mod released;
mod revisions;
mod settings;
mod sidebar_style;
mod sight;
mod slides;
mod tab;
mod time_travel;
mod tour;
mod view;
