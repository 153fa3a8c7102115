//! The bank's text for people, in traces and on the page. No seal hashes it, so it may be reworded.

mod events;
mod packets;
