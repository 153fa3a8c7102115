//! `index.html` as it is published: with its styles in it, and with the engine's files named.

use super::policy::{integrity, with_policy};
use sha2::{Digest, Sha256};

/// How `index.html` marks what is to be put in its place. Trunk reads the same marks.
const MARK: &str = "<link data-trunk ";

/// Where the styles go, until all are known.
const STYLES: &str = "<style data-all></style>";

/// A file of the page whose name changes with its content, so that any copy of it will do.
pub struct File {
    pub name: String,
    pub content: Vec<u8>,
}

impl File {
    pub fn named_by_digest(stem: &str, ending: &str, content: Vec<u8>) -> Self {
        let digest: String =
            Sha256::digest(&content)[..8].iter().map(|byte| format!("{byte:02x}")).collect();
        Self { name: format!("{stem}-{digest}{ending}"), content }
    }
}

/// The engine, compiled.
pub struct Code {
    pub script: File,
    pub wasm: File,
}

impl Code {
    /// What loads and starts it. The event is the one that trunk's pages know, too.
    fn tags(&self) -> String {
        let Self { script, wasm } = self;
        format!(
            "<link rel=\"modulepreload\" href=\"./{}\" crossorigin=\"anonymous\" integrity=\"{}\">\n\
             <link rel=\"preload\" href=\"./{}\" crossorigin=\"anonymous\" integrity=\"{}\" as=\"fetch\" type=\"application/wasm\">\n\
             <script type=\"module\">\n\
             import init from \"./{}\";\n\
             const wasm = await init({{ module_or_path: \"./{}\" }});\n\
             dispatchEvent(new CustomEvent(\"TrunkApplicationStarted\", {{ detail: {{ wasm }} }}));\n\
             </script>",
            script.name,
            integrity(&script.content),
            wasm.name,
            integrity(&wasm.content),
            script.name,
            wasm.name,
        )
    }
}

/// The page, and the files that stand beside it as they are.
#[derive(Debug)]
pub struct Page {
    pub html: String,
    pub copies: Vec<String>,
}

/// Does what the marks in `index.html` say. `read` gives the text of a file of the clone.
pub fn assemble(
    source: &str,
    code: &Code,
    read: impl Fn(&str) -> Result<String, String>,
) -> Result<Page, String> {
    let (mut html, mut styles, mut copies) = (String::new(), String::new(), Vec::new());
    let mut parts = source.split(MARK);
    html.push_str(parts.next().unwrap_or_default());
    for part in parts {
        let (tag, after) = part.split_once('>').ok_or("index.html ends within a tag")?;
        let href = || attribute(tag, "href").ok_or(format!("index.html: no href in <{tag}>"));
        match (attribute(tag, "rel"), attribute(tag, "type")) {
            (Some("copy-file"), _) => copies.push(href()?.to_owned()),
            (Some("inline"), Some("css")) => {
                if styles.is_empty() {
                    html.push_str(STYLES);
                }
                styles += &read(href()?)?;
            }
            (Some("inline"), Some("js")) => html += &format!("<script>{}</script>", read(href()?)?),
            (Some("inline"), Some("svg")) => html.push_str(read(href()?)?.trim_end()),
            (Some("rust"), _) => html.push_str(&code.tags()),
            _ => return Err(format!("xtask/src/page does not know what this asks for: {tag}")),
        }
        html.push_str(after);
    }
    // In one piece they compress better.
    let html = html.replace(STYLES, &format!("<style>{styles}</style>"));
    // Browsers normalise line endings before they hash a script.
    Ok(Page { html: with_policy(&html.replace("\r\n", "\n")), copies })
}

fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
    tag.split_once(&format!("{name}=\""))?.1.split('"').next()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assembled(source: &str) -> Result<Page, String> {
        let file = |ending| File::named_by_digest("page", ending, vec![1]);
        let code = Code { script: file(".js"), wasm: file("_bg.wasm") };
        assemble(source, &code, |name| Ok(format!(".{name} {{ }}")))
    }

    #[test]
    fn each_mark_becomes_what_it_asks_for() {
        let source = r#"<head>
            <link data-trunk rel="copy-file" href="www/icons/icon.svg">
            <link data-trunk rel="inline" type="css" href="a">
            <link data-trunk rel="inline" type="css" href="b">
            <link data-trunk rel="rust" data-bin="page">
            </head><body><link data-trunk rel="inline" type="svg" href="c"></body>"#;
        let page = assembled(source).expect("it is well formed");
        assert_eq!(page.copies, ["www/icons/icon.svg"]);
        assert!(page.html.contains("<style>.a { }.b { }</style>"), "{}", page.html);
        assert!(
            page.html.contains("import init from \"./page-4bf5122f344554c5.js\""),
            "{}",
            page.html
        );
        assert!(page.html.contains("<body>.c { }</body>"), "{}", page.html);
        assert!(!page.html.contains("data-"), "{}", page.html);
    }

    #[test]
    fn what_is_not_known_is_refused() {
        assert!(assembled("<link data-trunk rel=\"sass\" href=\"a\">").is_err());
        assert!(assembled("<link data-trunk rel=\"copy-file\">").is_err());
    }
}
