//! Base64url (RFC 4648, section 5), for binary data in links and JSON.

use base64::DecodeError;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};

/// An error in base64url text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Base64Error {
    /// The text has a character outside the base64url alphabet.
    Letter(char),
    /// The text does not end on a byte boundary.
    Cut,
}

/// Encodes bytes, without padding.
pub fn encode(bytes: &[u8]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(bytes)
}

/// Decodes text, with or without padding.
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
    fn bytes_round_trip() {
        for (bytes, text) in [(&b""[..], ""), (b"f", "Zg"), (b"fo", "Zm8"), (b"foo", "Zm9v")] {
            assert_eq!(encode(bytes), text);
            assert_eq!(decode(text), Ok(bytes.to_vec()));
        }
        assert_eq!(encode(&[0xfb, 0xff]), "-_8");
        assert_eq!(decode("Zg=="), Ok(b"f".to_vec()));
    }

    #[test]
    fn invalid_text_is_rejected() {
        assert_eq!(decode("Zm+v"), Err(Base64Error::Letter('+')));
        assert_eq!(decode("Zm…"), Err(Base64Error::Letter('…')));
        assert_eq!(decode("Zm9vZ"), Err(Base64Error::Cut));
        assert_eq!(decode("Zh"), Err(Base64Error::Cut));
    }
}
