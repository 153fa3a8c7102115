//! Makes the manual's pages with mdBook.
//!
//! The lists in `docs/README.md` are the table of contents. Every other file that those pages
//! link to is published with them, at its path in the clone.

use crate::build_env::BuildEnv;
use crate::child::run;
use crate::error::Result;
use crate::files::{copy, empty, read_text, write};
use std::path::Path;

/// The manual's folder in the site.
const FOLDER: &str = "manual";

const FIRST_PAGE: &str = "README.md";

const INDEX: &str = "docs/README.md";

/// The address at which the pages' sources link to the bank: that of `raftbank serve`.
const LOCAL_BANK: &str = "http://127.0.0.1:8080/";

/// The kinds of file that a browser shows, whatever the host. It would download any other.
const SHOWN: [&str; 5] = [".md", ".txt", ".png", ".gif", ".svg"];

/// mdBook's settings. Its default preprocessors would rename each README and break the links to it,
/// and its button that runs an example would send requests to another server.
const SETTINGS: &str = r#"
[book]
title = "Raftbank"
language = "en"

[build]
create-missing = false
use-default-preprocessors = false

[output.html]
no-section-label = true
default-theme = "light"
preferred-dark-theme = "coal"
input-404 = ""
print.enable = false
playground.runnable = false
"#;

/// Writes the manual into a site.
pub(super) fn build(build_env: &BuildEnv, site: &Path) -> Result<()> {
    let book = build_env.work(FOLDER);
    empty(&book)?;
    let (summary, files) = contents(|name| read_text(&build_env.root.join(name)))?;
    for name in files {
        let file = book.join("src").join(&name);
        copy(&build_env.root.join(&name), &file)?;
        if name.ends_with(".md") {
            write(&file, published_page(&name, &read_text(&file)?).as_bytes())?;
        } else if published_name(&name) != name {
            // The first copy stays, at the address that earlier releases gave it.
            copy(&file, &book.join("src").join(published_name(&name)))?;
        }
    }
    write(&book.join("src").join("SUMMARY.md"), summary.as_bytes())?;
    write(&book.join("book.toml"), SETTINGS.as_bytes())?;
    let mut mdbook = build_env.command("mdbook");
    run(mdbook.arg("build").arg(&book).arg("--dest-dir").arg(site.join(FOLDER)))
}

/// Adds the tag by which Help knows that the site has a manual.
pub(super) fn link_from(index: &str) -> String {
    let link = format!("<link rel=\"help\" href=\"{FOLDER}/index.html\"></head>");
    index.replacen("</head>", &link, 1)
}

/// Returns a file's name in the manual, where source code and logs are plain text.
fn published_name(name: &str) -> String {
    let is_shown = SHOWN.iter().any(|ending| name.ends_with(ending));
    if is_shown { name.to_owned() } else { format!("{name}.txt") }
}

/// Returns a page's text with links to the published files, and to the bank beside the manual.
fn published_page(name: &str, text: &str) -> String {
    let bank = "../".repeat(name.split('/').count());
    let mut page = text.replace(&format!("]({LOCAL_BANK}"), &format!("]({bank}"));
    for target in targets(text) {
        page = page.replace(&format!("]({target})"), &format!("]({})", published_name(target)));
    }
    if name == FIRST_PAGE {
        page = page.replacen("\n\n", &format!("\n\n[Open the bank]({bank})\n\n"), 1);
    }
    page
}

/// Returns mdBook's table of contents, and all files of the manual. `read` returns a page's text.
fn contents(read: impl Fn(&str) -> Result<String>) -> Result<(String, Vec<String>)> {
    let mut summary = format!("[Raftbank]({FIRST_PAGE})\n[The manual]({INDEX})\n");
    let mut files = vec![FIRST_PAGE.to_owned(), INDEX.to_owned()];

    // Each heading of the index begins a part, and each list item begins with a page's link.
    for line in read(INDEX)?.lines() {
        if let Some(part) = line.strip_prefix("## ") {
            summary += &format!("\n# {part}\n\n");
        } else if let Some((title, _)) =
            line.strip_prefix("- [").and_then(|rest| rest.split_once("]("))
            && let Some(page) = links(INDEX, line).next()
        {
            summary += &format!("- [{title}]({page})\n");
            files.push(page);
        }
    }

    // Follow the links of each page. mdBook publishes a page only if the contents list it.
    summary += "\n# Further pages\n\n";
    let listed = files.len();
    let mut next = 0;
    while let Some(name) = files.get(next).cloned() {
        if name.ends_with(".md") {
            let text = read(&name)?;
            if next >= listed {
                let title = text.lines().find_map(|line| line.strip_prefix("# ")).unwrap_or(&name);
                summary += &format!("- [{title}]({name})\n");
            }
            for target in links(&name, &text) {
                if !files.contains(&target) {
                    files.push(target);
                }
            }
        }
        next += 1;
    }
    Ok((summary, files))
}

/// Returns the files that a page's text links to, as paths from the clone's top folder.
fn links<'a>(page: &'a str, text: &'a str) -> impl Iterator<Item = String> + 'a {
    targets(text).map(move |target| {
        let mut path: Vec<_> = page.split('/').collect();
        path.pop();
        for part in target.split('/') {
            if part == ".." {
                path.pop();
            } else {
                path.push(part);
            }
        }
        path.join("/")
    })
}

/// Returns the files that a text links to, as it writes them.
fn targets(text: &str) -> impl Iterator<Item = &str> {
    let targets = text.split("](").skip(1).filter_map(|rest| rest.split([')', '#']).next());
    targets.filter(|target| !target.is_empty() && !target.contains("://"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_contents_follow_the_index_and_then_the_links() {
        let index = "# Manual\n## For students\n- [One](one.md): a topic.\n- [Two](two.md)\n";
        let (summary, files) = contents(|name| {
            Ok(match name {
                "README.md" => "![](a.png)",
                "docs/README.md" => index,
                "docs/one.md" => "[a](two.md#top) [b](#top) [c](https://example.org/x.md)",
                "docs/two.md" => "[d](../crates/README.md)",
                "crates/README.md" => "# The crates\n[e](../README.md) [f](x.rs)",
                _ => panic!("{name} is no page"),
            }
            .to_owned())
        })
        .unwrap();
        let expected = "[Raftbank](README.md)\n[The manual](docs/README.md)\n\n\
                        # For students\n\n- [One](docs/one.md)\n\
                        - [Two](docs/two.md)\n\n# Further pages\n\n- [The crates](crates/README.md)\n";
        assert_eq!(summary, expected);
        assert_eq!(files[4..], ["a.png", "crates/README.md", "crates/x.rs"]);
    }

    #[test]
    fn published_links_lead_to_the_bank_beside_the_manual_and_to_plain_text() {
        let unchanged =
            "[a](b.md#c) ![](d.png) [e](https://example.org/f.rs) http://127.0.0.1:8080/";
        for (name, text, expected) in [
            ("docs/a.md", "[a](http://127.0.0.1:8080/#lesson=tour)", "[a](../../#lesson=tour)"),
            ("docs/a.md", "[a](b.rs) [a](b.rs)", "[a](b.rs.txt) [a](b.rs.txt)"),
            ("docs/a.md", unchanged, unchanged),
            ("README.md", "# A\n\n[b](LICENSE)", "# A\n\n[Open the bank](../)\n\n[b](LICENSE.txt)"),
        ] {
            assert_eq!(published_page(name, text), expected);
        }
    }

    #[test]
    fn every_page_in_docs_is_published_and_every_link_leads_to_a_file() {
        let root = BuildEnv::open().unwrap().root;
        let (_, files) = contents(|name| read_text(&root.join(name))).unwrap();
        let files: Vec<_> = files.iter().map(|name| root.join(name)).collect();
        for file in &files {
            assert!(file.is_file(), "{}", file.display());
        }
        for file in crate::files::files_in(&root.join("docs")).unwrap() {
            let is_page = file.extension().is_some_and(|ending| ending == "md");
            assert!(!is_page || files.contains(&file), "{}", file.display());
        }
    }
}
