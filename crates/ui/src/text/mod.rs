//! Formatting and parsing of the numbers, times and names that the page shows.

pub mod decimal;
pub mod input;
pub mod link;
pub mod markup;
pub mod prose;
pub mod time;
pub mod typeset;
pub mod word_search;
