//! Helpers that drop files on the page and capture its downloads.

use crate::{Locator, Page};

/// A file that the page offered for download.
pub struct Download {
    pub name: String,
    /// The content, decoded as UTF-8.
    pub text: String,
}

impl Page {
    /// Clicks a button and captures the download that it starts.
    pub async fn download(&self, button: &Locator<'_>) -> Download {
        self.run(CAPTURE_DOWNLOAD, vec![]).await;
        button.click().await;
        let file = self.run("return window.downloaded", vec![]).await;
        let (name, text) = serde_json::from_value(file).expect("a file has a name and a text");
        Download { name, text }
    }

    /// Drops a file with this content on the page.
    pub async fn drop_file(&self, content: impl AsRef<[u8]>) {
        self.run(DROP_FILE, vec![content.as_ref().into()]).await;
    }
}

const CAPTURE_DOWNLOAD: &str = "
    const blobs = new Map(), create = URL.createObjectURL;
    URL.createObjectURL = (blob) => {
      const address = create(blob);
      blobs.set(address, blob);
      return address;
    };
    window.downloaded = new Promise((resolve) => {
      HTMLAnchorElement.prototype.click = async function () {
        resolve([this.download, await blobs.get(this.href).text()]);
      };
    });";

const DROP_FILE: &str = "
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([new Uint8Array(arguments[0])], 'dropped.json'));
    document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));";
