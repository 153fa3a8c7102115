//! Parses JSON that users may have edited, with errors that name their field.

use serde::de::{DeserializeOwned, Error as _};
use serde_json::{Deserializer, Error};

/// Like [`serde_json::from_str`], but an error names the path of its field: `config.servers`.
pub fn parse<T: DeserializeOwned>(text: &str) -> Result<T, Error> {
    let mut deserializer = Deserializer::from_str(text);
    let value = serde_path_to_error::deserialize(&mut deserializer).map_err(Error::custom)?;
    deserializer.end().map(|()| value)
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use serde::{Deserialize, Deserializer};
    use serde_json::value::RawValue;

    #[derive(Debug, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Tree {
        #[serde(rename = "name")]
        _name: String,
        #[serde(default, rename = "size")]
        _size: Option<Even>,
        #[serde(default, rename = "sizes")]
        _sizes: Vec<Even>,
        #[serde(default, rename = "trees")]
        _trees: Vec<Tree>,
        #[serde(default, rename = "nested", deserialize_with = "parse_again")]
        _nested: Vec<u8>,
    }

    fn parse_again<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
        let raw = <&RawValue>::deserialize(deserializer)?;
        serde_json::from_str(raw.get()).map_err(D::Error::custom)
    }

    /// A value that is refused only after it has been read.
    #[derive(Debug, Deserialize)]
    #[serde(try_from = "u8")]
    struct Even;

    impl TryFrom<u8> for Even {
        type Error = &'static str;

        fn try_from(number: u8) -> Result<Self, Self::Error> {
            number.is_multiple_of(2).then_some(Self).ok_or("odd")
        }
    }

    #[test]
    fn an_error_names_its_field() {
        for (text, start) in [
            (r#"{"name": 1}"#, "name: invalid type"),
            (r#"{"name": {"a": 1}}"#, "name: invalid type"),
            (r#"{"name": "é", "size": 300}"#, "size: invalid value"),
            (r#"{"name": "", "size": 1, "sizes": []}"#, "size: odd"),
            ("{\"name\": \"\",\r\n \"size\": 1\n}", "size: odd"),
            (r#"{"name": "", "sizes": [2, 3, 4]}"#, "sizes[1]: odd"),
            (r#"{"name": "", "sizes": [2, 3 ]}"#, "sizes[1]: odd"),
            (r#"{"name": "", "sizes": [2, [4]]}"#, "sizes[1]: invalid type"),
            (r#"{"name": "\"],{\\", "trees": [{"name": ""}, {"size": 2}]}"#, "trees[1]: missing"),
            (r#"{"name": "", "trees": [{"name": "", "size": 1}]}"#, "trees[0].size: odd"),
            (r#"{"name": "", "trees": [{"colour": 1}]}"#, "trees[0].colour: unknown field"),
            (r#"{"name": "", "trees": [{"name": "cut"#, "trees[0].name: EOF"),
            (r#"{"name": "", "nested": [1, 2, -3], "size": 2}"#, "nested: invalid value"),
            (r#"{"name": "", "trees": [[]]}"#, "trees[0]: invalid length"),
            (r#"{"size": 2}"#, "missing field `name` at line 1 column 11"),
            (r#"{"name": ""} {"#, "trailing characters"),
        ] {
            let error = parse::<Tree>(text).unwrap_err().to_string();
            assert!(error.starts_with(start), "{text}: {error}");
        }
    }

    proptest! {
        #[test]
        fn a_path_is_only_added_to_the_error(text in r#"(\{"trees":\[|"name":|[\]\[{}",:\\é1\n]){0,30}"#) {
            let plain = serde_json::from_str::<Tree>(&text).map(drop).map_err(|error| error.to_string());
            match (parse::<Tree>(&text), plain) {
                (Err(error), Err(plain)) => prop_assert!(error.to_string().ends_with(&plain)),
                (parsed, plain) => prop_assert_eq!(parsed.is_ok(), plain.is_ok()),
            }
        }
    }
}
