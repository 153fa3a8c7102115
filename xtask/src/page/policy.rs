//! The Content-Security-Policy of the published page.
//!
//! The policy is a `<meta>` tag, so it applies on any static host. It allows inline scripts and
//! styles by their hashes, which stops injected ones from running.

use base64::prelude::{BASE64_STANDARD, Engine};
use sha2::{Digest, Sha256};

/// Allows the page's own files, and the images that it generates for download.
const SOURCES: &str = "default-src 'none'; base-uri 'none'; form-action 'none'; \
    connect-src 'self'; img-src 'self' blob: data:; manifest-src 'self'; worker-src 'self'";

/// Inserts the policy before the first element that it applies to.
pub(super) fn with_policy(html: &str) -> String {
    let scripts = hashes_of(html, "script");
    let styles = hashes_of(html, "style");
    let policy = format!(
        "<meta http-equiv=\"Content-Security-Policy\" content=\"{SOURCES}; \
         script-src 'self' 'wasm-unsafe-eval'{scripts}; style-src{styles}\">\n"
    );
    let governed = ["<script", "<style", "<link"].iter().filter_map(|tag| html.find(tag)).min();
    let (before, after) = html.split_at(governed.unwrap_or(html.len()));
    format!("{before}{policy}{after}")
}

/// ` 'sha256-…'` for the content of each element of this name.
fn hashes_of(html: &str, element: &str) -> String {
    let (start, end) = (format!("<{element}"), format!("</{element}>"));
    let elements = html.split(&start).skip(1).filter_map(|rest| rest.split_once(&end));
    let contents = elements.filter_map(|(element, _)| element.split_once('>'));
    contents.map(|(_, content)| format!(" '{}'", integrity(content.as_bytes()))).collect()
}

/// A digest in the form that browsers compare: `sha256-…`.
pub(super) fn integrity(content: &[u8]) -> String {
    format!("sha256-{}", BASE64_STANDARD.encode(Sha256::digest(content)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn inline_scripts_and_styles_are_allowed_by_hash() {
        let page = with_policy("<head><title>A</title><style>a{}</style></head><script>1</script>");
        let (before, policy) = page.split_once("<meta http-equiv").expect("there is a policy");
        assert_eq!(before, "<head><title>A</title>");
        // The hash is from `printf 1 | openssl dgst -sha256 -binary | base64`.
        let script = "'wasm-unsafe-eval' 'sha256-a4ayc/80/OGda4BO/1o/V0etpOqiLx1JwB5S3beHW0s=';";
        assert!(policy.contains(script), "{policy}");
        assert!(policy.contains("style-src 'sha256-"), "{policy}");
    }
}
