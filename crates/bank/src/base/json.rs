//! Parses JSON that users may have edited.

use serde::de::{DeserializeOwned, Error as _};
use serde_json::{Deserializer, Error};

/// Like [`serde_json::from_str`], but an error names the path of its field: `config.servers`.
pub fn parse<T: DeserializeOwned>(text: &str) -> Result<T, Error> {
    let mut deserializer = Deserializer::from_str(text);
    let value = serde_path_to_error::deserialize(&mut deserializer).map_err(Error::custom)?;
    deserializer.end().map(|()| value)
}
