//! Reads what earlier releases left in the browser.

pub(crate) mod attacks;
