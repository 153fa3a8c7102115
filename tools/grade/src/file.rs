//! Extracts the text of one file. Pictures are left out, so that the limits apply only to text.

use crate::decode::CONTAINER_BYTES_MAX;
use crate::{DecodeError, decode, mime};
use raftbank_input::{self as input, CodePage, InputError, MAX_BYTES};
use std::io::{self, Read};

/// The length of a file's beginning that shows its kind.
pub const HEAD_BYTES: usize = 16 << 10;

/// The letters of an attached picture that are kept, so that it is still recognised as one.
const PICTURE_LETTERS: usize = 24;

const ONLY_LINKS: &str = "It is not text, and only the links that stand plainly in it were read.";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    Zip,
    /// A picture, a video or a sound.
    Picture,
    SavedMail,
    Other,
}

/// The text of a file, and a sentence for the user if it may be incomplete.
pub(crate) struct Extract {
    pub text: String,
    pub code_page: Option<CodePage>,
    pub note: Option<&'static str>,
}

impl Kind {
    pub(crate) fn of(bytes: &[u8]) -> Self {
        let head = &bytes[..bytes.len().min(HEAD_BYTES)];
        let is_header =
            |line| mime::HIDDEN_FIELDS.iter().any(|name| mime::field(line, name).is_some());
        match head {
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Self::Zip,
            // PNG, JPEG, GIF, BMP, TIFF, WebP, and HEIC or MP4.
            [0x89, b'P', b'N', b'G', ..]
            | [0xff, 0xd8, 0xff, ..]
            | [b'G', b'I', b'F', b'8', ..]
            | [b'B', b'M', _, _, _, _, 0, 0, ..]
            | [b'I', b'I', b'*', 0, ..]
            | [b'M', b'M', 0, b'*', ..]
            | [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..]
            | [0, _, _, _, b'f', b't', b'y', b'p', ..] => Self::Picture,
            // Outlook's own format has a mail's headers too.
            [0xd0, 0xcf, ..] => Self::Other,
            _ if head.split(|byte| *byte == b'\n').any(is_header) => Self::SavedMail,
            _ => Self::Other,
        }
    }
}

/// Returns how much to read of a file that begins with these [`HEAD_BYTES`]. One byte past a limit
/// shows that the file is too long.
pub fn bytes_needed(head: &[u8]) -> usize {
    match Kind::of(head) {
        Kind::Picture => head.len(),
        Kind::Zip | Kind::SavedMail => CONTAINER_BYTES_MAX + 1,
        Kind::Other => MAX_BYTES + 1,
    }
}

/// Reads as much of a file as [`unpack`](crate::unpack) needs.
pub fn read_needed(mut file: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    file.by_ref().take(HEAD_BYTES as u64).read_to_end(&mut bytes)?;
    if bytes.len() == HEAD_BYTES {
        file.take((bytes_needed(&bytes) - HEAD_BYTES) as u64).read_to_end(&mut bytes)?;
    }
    Ok(bytes)
}

pub(crate) fn extract(bytes: &[u8]) -> Result<Extract, DecodeError> {
    match Kind::of(bytes) {
        Kind::Picture => Err(DecodeError::Picture),
        Kind::SavedMail => of_mail(bytes),
        Kind::Zip | Kind::Other => match decode(bytes) {
            Ok(text) => Ok(Extract { text, code_page: input::code_page(bytes), note: None }),
            Err(DecodeError::Input(InputError::Binary)) => of_binary(bytes),
            Err(DecodeError::Input(InputError::TooLong)) => match decode(&bytes[..HEAD_BYTES]) {
                Err(DecodeError::Input(InputError::Binary)) => Err(DecodeError::NotText),
                _ => Err(DecodeError::TooMuchText),
            },
            Err(why) => Err(why),
        },
    }
}

/// Decodes saved mail without its pictures. Their lines become blank, so that the others keep their
/// numbers.
fn of_mail(bytes: &[u8]) -> Result<Extract, DecodeError> {
    if bytes.len() > CONTAINER_BYTES_MAX {
        return Err(DecodeError::TooLong);
    }
    let mut kept = Vec::new();
    let mut follows_blank = false;
    let mut is_in_picture = false;
    let mut is_image_part = false;
    for mut line in bytes.split(|byte| *byte == b'\n') {
        if let Some(media_type) = mime::field(line, "Content-Type") {
            is_image_part = media_type.starts_with(b"image/");
        }
        let is_blank = line.trim_ascii().is_empty();
        is_in_picture = is_in_picture && mime::is_base64(line);
        if is_in_picture {
            line = b"";
        } else if follows_blank && let Some(start) = start_of_picture(line, is_image_part) {
            is_in_picture = true;
            is_image_part = false;
            line = start;
        }
        follows_blank = is_blank;

        if kept.len() + line.len() >= MAX_BYTES {
            return Err(DecodeError::TooMuchText);
        }
        // An attachment may be binary.
        kept.extend(line.iter().filter(|byte| **byte != 0));
        kept.push(b'\n');
    }
    kept.pop();
    Ok(Extract { text: input::decode(&kept)?, code_page: input::code_page(&kept), note: None })
}

fn start_of_picture(line: &[u8], is_image_part: bool) -> Option<&[u8]> {
    let start = line.get(..PICTURE_LETTERS)?;
    let head = mime::decode_base64(start);
    let is_picture = match Kind::of(&head) {
        Kind::Picture => true,
        Kind::Other => is_image_part && !head.is_ascii(),
        Kind::Zip | Kind::SavedMail => false,
    };
    (is_picture && mime::is_base64(line)).then_some(start)
}

/// Looks for links in a file that is not text, such as a PDF or a browser's shortcut.
fn of_binary(bytes: &[u8]) -> Result<Extract, DecodeError> {
    let bytes: Vec<u8> = bytes.iter().copied().filter(|byte| *byte != 0).collect();
    let words = bytes.split(|byte| !byte.is_ascii_graphic()).flat_map(str::from_utf8);
    let links: Vec<&str> =
        words.filter(|word| word.contains("work=2.") || word.contains("solution=2.")).collect();
    if links.is_empty() {
        return Err(DecodeError::NotText);
    }
    Ok(Extract { text: links.join(" "), code_page: None, note: Some(ONLY_LINKS) })
}
