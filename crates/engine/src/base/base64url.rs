//! Bytes as text that links and JSON can hold: base64url (RFC 4648, section 5).

use base64::DecodeError;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};

/// Why a text is not base64url.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Base64Error {
    /// It has a letter that base64url does not know.
    Letter(char),
    /// It does not end with a whole byte.
    Cut,
}

/// Writes bytes, without padding.
pub fn encode(bytes: &[u8]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(bytes)
}

/// Reads bytes, with or without padding.
pub fn decode(text: &str) -> Result<Vec<u8>, Base64Error> {
    let text = text.trim_end_matches('=');
    BASE64_URL_SAFE_NO_PAD.decode(text).map_err(|error| match error {
        DecodeError::InvalidByte(offset, _) => {
            let letter = text[text.floor_char_boundary(offset)..].chars().next();
            letter.map_or(Base64Error::Cut, Base64Error::Letter)
        }
        _ => Base64Error::Cut,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bytes_come_back() {
        for (bytes, text) in [(&b""[..], ""), (b"f", "Zg"), (b"fo", "Zm8"), (b"foo", "Zm9v")] {
            assert_eq!(encode(bytes), text);
            assert_eq!(decode(text), Ok(bytes.to_vec()));
        }
        assert_eq!(encode(&[0xfb, 0xff]), "-_8");
        assert_eq!(decode("Zg=="), Ok(b"f".to_vec()));
    }

    #[test]
    fn other_texts_are_refused() {
        assert_eq!(decode("Zm+v"), Err(Base64Error::Letter('+')));
        assert_eq!(decode("Zm…"), Err(Base64Error::Letter('…')));
        assert_eq!(decode("Zm9vZ"), Err(Base64Error::Cut));
        assert_eq!(decode("Zh"), Err(Base64Error::Cut));
    }
}
