//! Assembles the published `index.html`: inlines styles and scripts, and links the WebAssembly
//! module.

use super::policy::{integrity, with_policy};
use crate::error::{Result, TaskError};
use crate::files::digest;

/// The start of a Trunk directive in `index.html`.
const DIRECTIVE: &str = "<link data-trunk ";

/// Placeholder for the stylesheets, which are inserted once all have been read.
const STYLES: &str = "<style data-all></style>";

/// A file whose name contains a digest of its content, so that it can be cached forever.
pub(super) struct File {
    pub name: String,
    pub content: Vec<u8>,
}

impl File {
    pub(super) fn named_by_digest(stem: &str, ending: &str, content: Vec<u8>) -> Self {
        let digest = &digest(&content)[..16];
        Self { name: format!("{stem}-{digest}{ending}"), content }
    }
}

/// The compiled page: its WebAssembly module and the JavaScript glue.
pub(super) struct Code {
    pub script: File,
    pub wasm: File,
}

impl Code {
    /// Returns the tags that load and start the module. They fire the same event as Trunk's loader.
    ///
    /// Chromium ignores `integrity` on a preloaded fetch, so the script fetches the module itself,
    /// before it imports the glue. The digest is on a link, where `worker.js` looks for it too.
    fn tags(&self) -> String {
        let Self { script, wasm } = self;
        format!(
            "<link rel=\"modulepreload\" href=\"./{glue}\" crossorigin=\"anonymous\" integrity=\"{}\">\n\
             <link rel=\"enclosure\" href=\"./{}\" integrity=\"{}\" type=\"application/wasm\">\n\
             <script type=\"module\">\n\
             const {{ href, integrity }} = document.querySelector(\"link[rel=enclosure]\");\n\
             const [response, glue] = await Promise.all([fetch(href, {{ integrity }}), import(\"./{glue}\")]);\n\
             const wasm = await glue.default({{ module_or_path: response }});\n\
             dispatchEvent(new CustomEvent(\"TrunkApplicationStarted\", {{ detail: {{ wasm }} }}));\n\
             </script>",
            integrity(&script.content),
            wasm.name,
            integrity(&wasm.content),
            glue = script.name,
        )
    }
}

/// The assembled page, and the files to copy next to it unchanged.
#[derive(Debug)]
pub(super) struct Page {
    pub html: String,
    pub copies: Vec<String>,
}

/// Executes the Trunk directives in `index.html`. `read` returns the text of a file in the clone.
pub(super) fn assemble(
    source: &str,
    code: &Code,
    read: impl Fn(&str) -> Result<String>,
) -> Result<Page> {
    let mut html = String::new();
    let mut styles = String::new();
    let mut copies = Vec::new();

    // Each part after the first is the rest of a directive, and then the HTML up to the next one.
    let mut parts = source.split(DIRECTIVE);
    html.push_str(parts.next().unwrap_or_default());
    for part in parts {
        let (tag, after) =
            part.split_once('>').ok_or_else(|| TaskError::Directive(part.to_owned()))?;
        let href = || attribute(tag, "href").ok_or_else(|| TaskError::Directive(tag.to_owned()));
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
            _ => return Err(TaskError::Directive(tag.to_owned())),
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

    fn assembled(source: &str) -> Result<Page> {
        let file = |ending| File::named_by_digest("page", ending, vec![1]);
        let code = Code { script: file(".js"), wasm: file("_bg.wasm") };
        assemble(source, &code, |name| Ok(format!(".{name} {{ }}")))
    }

    #[test]
    fn directives_are_replaced_by_their_files() {
        let source = r#"<head>
            <link data-trunk rel="copy-file" href="www/icons/icon.svg">
            <link data-trunk rel="inline" type="css" href="a">
            <link data-trunk rel="inline" type="css" href="b">
            <link data-trunk rel="rust" data-bin="page">
            </head><body><link data-trunk rel="inline" type="svg" href="c"></body>"#;
        let page = assembled(source).expect("it is well formed");
        assert_eq!(page.copies, ["www/icons/icon.svg"]);
        assert!(page.html.contains("<style>.a { }.b { }</style>"), "{}", page.html);
        assert!(page.html.contains("import(\"./page-4bf5122f344554c5.js\")"), "{}", page.html);
        assert!(page.html.contains("<body>.c { }</body>"), "{}", page.html);
        assert!(!page.html.contains("data-"), "{}", page.html);
    }

    #[test]
    fn an_unknown_or_incomplete_directive_is_an_error() {
        assert!(assembled("<link data-trunk rel=\"sass\" href=\"a\">").is_err());
        assert!(assembled("<link data-trunk rel=\"copy-file\">").is_err());
    }
}
