//! The site's public address in the link preview's tags.
//!
//! Open Graph requires absolute addresses, and most sites that draw previews ignore a relative
//! image. Only the publisher knows the address, so `index.html` names the image relatively.

use crate::error::{Result, TaskError};
use crate::files::{read_text, write};
use std::path::Path;
use std::str::FromStr;

/// The image's attribute in `index.html`.
const IMAGE: &str = "content=\"preview.png\"";

/// The start of the tag that holds the site's address.
const URL_TAG: &str = "<meta property=\"og:url\"";

/// The start of the tag before which `og:url` is inserted.
const TYPE_TAG: &str = "<meta property=\"og:type\"";

/// The address of the folder in which the page is published. It ends with a slash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SiteUrl(String);

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("write the address of the site's folder, such as https://example.org/raftbank/")]
pub(crate) struct InvalidSiteUrl;

impl FromStr for SiteUrl {
    type Err = InvalidSiteUrl;

    fn from_str(text: &str) -> Result<Self, InvalidSiteUrl> {
        let (scheme, rest) = text.split_once("://").ok_or(InvalidSiteUrl)?;
        let rest = rest.strip_suffix("/index.html").unwrap_or(rest).trim_end_matches('/');
        // None of these needs escaping in an attribute, or starts a query or a fragment.
        let is_allowed = |letter: char| letter.is_alphanumeric() || "-._~/:%+@[]".contains(letter);
        let has_host = !rest.is_empty() && !rest.starts_with('/');
        let is_valid =
            ["http", "https"].contains(&scheme) && has_host && rest.chars().all(is_allowed);
        is_valid.then(|| Self(format!("{scheme}://{rest}/"))).ok_or(InvalidSiteUrl)
    }
}

impl SiteUrl {
    /// Writes the address into the page that was built in `dist`.
    pub(crate) fn write_into(&self, dist: &Path) -> Result<()> {
        let index = dist.join("index.html");
        write(&index, self.insert(&read_text(&index)?)?.as_bytes())
    }

    fn insert(&self, html: &str) -> Result<String> {
        if html.contains(URL_TAG) {
            return Err(TaskError::HasSiteUrl);
        }
        let Self(url) = self;
        let html = html.replace(IMAGE, &format!("content=\"{url}preview.png\""));
        Ok(html.replace(TYPE_TAG, &format!("{URL_TAG} content=\"{url}\">{TYPE_TAG}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    #[test]
    fn the_pages_tags_get_the_absolute_address() {
        for text in ["", "/", "/index.html"].map(|end| format!("https://example.org/bank{end}")) {
            let url: SiteUrl = text.parse().expect("it is an address");
            let html = url.insert(include_str!("../../../index.html")).unwrap();
            assert_matches!(url.insert(&html), Err(TaskError::HasSiteUrl));
            for tag in [
                r#"property="og:url" content="https://example.org/bank/">"#,
                r#"property="og:image" content="https://example.org/bank/preview.png">"#,
                r#"name="twitter:image" content="https://example.org/bank/preview.png">"#,
            ] {
                assert!(html.contains(tag), "{text}: {tag}");
            }
        }
    }

    #[test]
    fn anything_but_a_folders_web_address_is_refused() {
        for text in [
            "example.org",
            "https://",
            "https:///bank",
            "file://bank",
            "https://example.org/#lesson=terms",
            "https://example.org/?a",
            "https://example.org/\"><b",
        ] {
            assert_eq!(text.parse::<SiteUrl>(), Err(InvalidSiteUrl), "{text}");
        }
    }
}
