//! Tests of the session, on a storage that fills up and can be seen after every write.

mod browser;
mod navigation;
mod random;
mod saving;
