//! Released names of `audit`.

use crate::audit::Excerpt;

impl Excerpt {
    #[doc(hidden)]
    #[deprecated(since = "0.3.0", note = "renamed to `describe`")]
    pub fn say(&self) -> Result<String, String> {
        self.describe()
    }
}
