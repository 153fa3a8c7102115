//! A disk that fails, for tests.

use super::{Disk, DiskError};
use std::sync::Arc;

/// A disk with the key `state`, to which access is denied.
pub(crate) struct Blocked {
    pub lists_keys: bool,
}

fn denied<T>() -> Result<T, DiskError> {
    Err(DiskError::Blocked { why: "no access".to_owned() })
}

impl Disk for Blocked {
    fn keys(&self) -> Result<Vec<Arc<str>>, DiskError> {
        if self.lists_keys { Ok(vec!["state".into()]) } else { denied() }
    }

    fn read(&self, _: &str) -> Result<Option<Arc<str>>, DiskError> {
        denied()
    }

    fn write(&mut self, _: &str, _: &str) -> Result<(), DiskError> {
        denied()
    }

    fn remove(&mut self, _: &str) -> Result<(), DiskError> {
        denied()
    }
}
