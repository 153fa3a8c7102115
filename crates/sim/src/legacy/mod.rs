//! The code that only the runs of earlier releases need: their formats and their behaviour.

pub(crate) mod action;
pub(crate) mod action_v2;
mod administer;
pub(crate) mod frozen_text;
mod unsafe_repair;
