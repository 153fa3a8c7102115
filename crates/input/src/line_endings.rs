//! Converts `\r\n` and `\r` to `\n`, in a text that may arrive in pieces.

use std::iter;

#[derive(Debug, Default)]
pub(crate) struct LineEndings {
    /// The number of trailing carriage returns so far. If a line feed follows, they are part of
    /// that line ending.
    returns: usize,
}

impl LineEndings {
    pub(crate) fn convert(&mut self, text: String, is_last: bool) -> String {
        if self.returns == 0 && !text.contains('\r') {
            return text;
        }
        let mut converted = String::with_capacity(text.len());
        for (position, part) in text.split('\r').enumerate() {
            self.returns += usize::from(position > 0);
            if part.is_empty() {
                continue;
            }
            // Returns before a line feed belong to it. Elsewhere, each one ends a line by itself.
            let returns = std::mem::take(&mut self.returns);
            if !part.starts_with('\n') {
                converted.extend(iter::repeat_n('\n', returns));
            }
            converted.push_str(part);
        }
        if is_last {
            converted.extend(iter::repeat_n('\n', self.returns));
        }
        converted
    }
}
