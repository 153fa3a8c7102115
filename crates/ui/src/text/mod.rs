//! Formatting and parsing of the numbers, times and names that the page shows.

pub mod decimal;
pub(crate) mod input;
pub(crate) mod link;
pub mod markup;
pub mod prose;
pub mod time;
pub mod typeset;
pub mod word_search;
