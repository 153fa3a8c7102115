//! The class that releases 0.5.0 to 0.8.0 kept in `sessionStorage`. A tab carries it across the
//! reload into a newer release, where it opens once.

use super::Gradebook;
use super::source::{Content, Source};
use serde::Deserialize;

pub(super) const CLASS_KEY: &str = "raftbank-class";

#[derive(Deserialize)]
struct StoredSource {
    name: String,
    content: StoredContent,
    note: Option<String>,
}

/// Release 0.5.0 stored a `Result`.
#[derive(Deserialize)]
enum StoredContent {
    Ok(String),
    Err(String),
    Files(Vec<StoredSource>),
}

/// Reads the value of [`CLASS_KEY`].
pub(super) fn class(json: &str) -> Gradebook {
    let sources = match serde_json::from_str::<Vec<StoredSource>>(json) {
        Ok(stored) => stored.into_iter().map(source).collect(),
        Err(_) => {
            vec![Source::unreadable("the stored class", "it is damaged. Add its files again")]
        }
    };
    let mut gradebook = Gradebook::default();
    sources.into_iter().for_each(|source| gradebook.add(source));
    gradebook
}

fn source(StoredSource { name, content, note }: StoredSource) -> Source {
    let content = match content {
        StoredContent::Ok(text) => Content::Text(text, None),
        StoredContent::Err(why) => Content::Unreadable(why),
        StoredContent::Files(files) => Content::Files(files.into_iter().map(source).collect()),
    };
    Source { name, content, note }
}
