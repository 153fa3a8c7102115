//! Tests of the session, on a fake browser whose storage can fill up, fail, or answer late.

mod banks;
mod broken;
pub(crate) mod browser;
mod cleared;
mod evidence;
mod files;
mod loading;
mod naming;
mod navigation;
mod previous;
mod random;
mod saving;
mod speed;
