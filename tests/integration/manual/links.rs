//! Checks that the links between the pages resolve, and that the index lists every page.

use super::{ROOT, pages};
use std::fs;
use std::path::Path;

#[test]
fn every_link_between_pages_leads_to_a_file_and_a_heading() {
    let root = Path::new(ROOT);
    let docs = fs::read_dir(root.join("docs")).unwrap().map(|entry| entry.unwrap().path());
    let crates = ["crates", "tools"].map(|folder| fs::read_dir(root.join(folder)).unwrap());
    let crates = crates.into_iter().flatten();
    let readmes = crates.map(|entry| entry.unwrap().path().join("README.md"));
    let others =
        ["README.md", "ARCHITECTURE.md", "CHANGELOG.md", "crates/README.md", "tools/README.md"];
    let docs = docs.filter(|path| path.extension().is_some_and(|ending| ending == "md"));
    let pages = docs.chain(readmes.filter(|path| path.is_file()));
    let pages = pages.chain(others.map(|name| root.join(name)));
    let (mut count, mut broken) = (0, Vec::new());
    for page in pages {
        let text = fs::read_to_string(&page).unwrap();
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            if !target.exists() || !anchor.is_empty() && !has_heading(&target, anchor) {
                broken.push(format!("{}: {link}", page.display()));
            }
            count += 1;
        }
    }
    assert!(count > 50 && broken.is_empty(), "{broken:#?}");
}

#[test]
fn the_index_lists_every_page() {
    let index = include_str!("../../../docs/README.md");
    for page in pages().iter().filter(|page| !page.name.ends_with("README.md")) {
        assert!(index.contains(&format!("]({})", page.name)), "the index lacks {}", page.name);
    }
}

fn has_heading(page: &Path, anchor: &str) -> bool {
    fs::read_to_string(page).unwrap().lines().filter(|line| line.starts_with('#')).any(|line| {
        let title = line.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        title.replace(|letter: char| !letter.is_alphanumeric() && letter != '-', "") == anchor
    })
}
