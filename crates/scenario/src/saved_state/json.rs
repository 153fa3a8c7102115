//! Indents stored JSON.
//!
//! Keys, strings and numbers keep their exact text, because a user may have edited them into
//! something that parsing would round or merge.

use serde_json::value::RawValue;

/// The depth of nesting from which a value is left as it is, so that recursion cannot overflow the
/// stack. Real records are half as deep.
const DEPTH_MAX: usize = 16;

/// The fields of a block that are listed first.
const BLOCK_FIELDS: [&str; 4] = ["height", "term", "transactions", "outcomes"];

/// A JSON value whose fields keep their order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Json {
    /// The source text of a string, a number, a boolean or null.
    Text(String),
    Array(Vec<Json>),
    /// The fields, each with its quoted key.
    Object(Vec<(String, Json)>),
}

impl Json {
    /// Parses a text. Returns `None` if it is not JSON.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let valid: &RawValue = serde_json::from_str(text).ok()?;
        Some(Self::of_valid(valid.get(), 0))
    }

    /// Builds the tree of a text that is known to be valid JSON, at a nesting `depth`.
    fn of_valid(text: &str, depth: usize) -> Self {
        let inside = |open, close| text.strip_circumfix(open, close);
        let child = |text| Self::of_valid(text, depth + 1);
        match (inside('[', ']'), inside('{', '}')) {
            (Some(items), _) if depth < DEPTH_MAX => {
                Self::Array(split(items).into_iter().map(child).collect())
            }
            (_, Some(fields)) if depth < DEPTH_MAX => {
                let parts = split(fields);
                let fields = parts
                    .as_chunks::<2>()
                    .0
                    .iter()
                    .map(|pair| (pair[0].to_owned(), child(pair[1])));
                Self::Object(fields.collect())
            }
            _ => Self::Text(text.to_owned()),
        }
    }

    pub(super) fn string(text: &str) -> Self {
        Self::Text(serde_json::Value::from(text).to_string())
    }

    pub(super) fn null() -> Self {
        Self::Text("null".to_owned())
    }

    pub(super) fn field(key: &str, value: Self) -> (String, Self) {
        (serde_json::Value::from(key).to_string(), value)
    }

    /// Returns the value of an object's field.
    pub(super) fn get(&self, key: &str) -> Option<&Self> {
        let Self::Object(fields) = self else { return None };
        fields.iter().find(|(its, _)| unquoted(its) == key).map(|(_, value)| value)
    }

    /// Returns the items of an array.
    pub(super) fn items(&self) -> Option<&[Self]> {
        let Self::Array(items) = self else { return None };
        Some(items)
    }

    /// Reorders a stored record for reading: a block's transactions go before its hashes, and a
    /// value before its checksum. The value keeps its own order, which the checksum covers.
    pub(super) fn content_first(self) -> Self {
        let first: &[&str] = match (self.get("checksum"), self.get("height")) {
            (Some(_), _) => &["value"],
            (None, Some(_)) => &BLOCK_FIELDS,
            (None, None) => &[],
        };
        let Self::Object(mut fields) = self else { return self };
        let mut ordered = Vec::new();
        for key in first {
            ordered.extend(fields.extract_if(.., |(its, _)| unquoted(its) == *key));
        }
        ordered.append(&mut fields);
        Self::Object(ordered)
    }

    /// Formats the value as text. An object or array stays on one line if that fits in `width`.
    pub(super) fn indented(&self, width: usize) -> String {
        Layout { width, key: str::to_owned, text: str::to_owned }.value(self, 0, 0)
    }
}

pub(super) fn unquoted(text: &str) -> &str {
    text.strip_circumfix('"', '"').unwrap_or(text)
}

/// Splits the inside of a valid array or object at its own commas and colons.
fn split(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut depth = 0_usize;
    let (mut is_in_string, mut is_escaped) = (false, false);
    for (position, byte) in text.bytes().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => is_in_string = !is_in_string,
            _ if is_in_string => {}
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth -= 1,
            b',' | b':' if depth == 0 => {
                parts.push(text[start..position].trim());
                start = position + 1;
            }
            _ => {}
        }
    }
    parts.extend(Some(text[start..].trim()).filter(|last| !last.is_empty()));
    parts
}

/// The line width, and the markup of the output.
#[derive(Clone, Copy)]
pub(super) struct Layout {
    pub width: usize,
    /// Formats a quoted key.
    pub key: fn(&str) -> String,
    /// Formats a string, a number, a boolean or null.
    pub text: fn(&str) -> String,
}

impl Layout {
    /// Formats a value at a nesting `depth`, after `used` characters of its key.
    pub(super) fn value(self, json: &Json, depth: usize, used: usize) -> String {
        let (open, close, children): (_, _, Vec<(&str, &Json)>) = match json {
            Json::Text(text) => return (self.text)(text),
            Json::Array(items) => ('[', ']', items.iter().map(|element| ("", element)).collect()),
            Json::Object(fields) => {
                ('{', '}', fields.iter().map(|(key, value)| (key.as_str(), value)).collect())
            }
        };

        // The elements of an array are treated as fields with an empty key.
        let child = |(key, value): &(&str, &Json)| {
            let value = self.value(value, depth + 1, key.len() + 2);
            if key.is_empty() { value } else { format!("{}: {value}", (self.key)(key)) }
        };
        let lines: Vec<String> = children.iter().map(child).collect();

        // Only a nested value without arrays or objects of its own may stay on one line. Each child
        // takes 4 more characters for `: ` and `, `. The line adds 2 for each level of indentation,
        // and 2 for the brackets.
        let flat_width = children.iter().map(|(key, value)| match value {
            Json::Text(text) => Some(key.len() + text.len() + 4),
            _ => None,
        });
        let flat_width: Option<usize> = flat_width.sum();
        let fits = flat_width.is_some_and(|width| 2 * depth + used + width + 2 <= self.width);
        if lines.is_empty() || fits && depth > 0 {
            return format!("{open}{}{close}", lines.join(", "));
        }
        let indent = "  ".repeat(depth);
        format!("{open}\n{indent}  {}\n{indent}{close}", lines.join(&format!(",\n{indent}  ")))
    }
}
