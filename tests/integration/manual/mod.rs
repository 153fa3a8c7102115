//! Checks the manual against the product.

#[cfg(unix)]
mod commands;
mod links;
mod scenarios;

use std::fs;
use std::path::Path;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

struct Page {
    /// The path from the folder `docs`.
    name: String,
    text: String,
}

/// A fenced block of a page.
struct CodeBlock<'a> {
    language: &'a str,
    text: &'a str,
}

impl Page {
    fn blocks(&self) -> impl Iterator<Item = CodeBlock<'_>> {
        self.text.split("```").skip(1).step_by(2).map(|block| {
            let (language, text) = block.split_once('\n').unwrap();
            CodeBlock { language, text }
        })
    }
}

/// Returns the README and the pages in `docs`.
fn pages() -> Vec<Page> {
    let docs = Path::new(ROOT).join("docs");
    let names =
        fs::read_dir(&docs).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap());
    names
        .filter(|name| name.ends_with(".md"))
        .chain(["../README.md".to_owned()])
        .map(|name| Page { text: fs::read_to_string(docs.join(&name)).unwrap(), name })
        .collect()
}
