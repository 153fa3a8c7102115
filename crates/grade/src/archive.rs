//! Unpacks a ZIP file, as a course platform or a form hands it out. Nothing is written to a disk,
//! so a path is only a name.

use crate::row::one_line;
use crate::{DecodeError, decode, encoding_note};
use raftbank_input::{InputError, MAX_BYTES};
use std::io::{Cursor, Read};
use zip::ZipArchive;

/// The most bytes that are unpacked from one ZIP file, or that the page reads from one folder.
pub const UNPACKED_BYTES_MAX: usize = 32 << 20;

/// The most files in such a ZIP file or folder.
pub const FILES_MAX: usize = 10_000;

/// The most ZIP files around a file. A student's own may be inside that of the class.
const DEPTH_MAX: usize = 3;

/// The entries by which a ZIP file is a document of Microsoft Office or OpenDocument.
const DOCUMENT_ENTRIES: [&str; 2] = ["[Content_Types].xml", "mimetype"];

/// A file whose text is ready for [`Class::add`](crate::Class::add).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TextFile {
    /// Its name, after those of the ZIP files and folders around it.
    pub path: String,
    pub text: Result<String, DecodeError>,
    /// The result of [`encoding_note`].
    pub note: Option<&'static str>,
}

/// Decodes the files in a ZIP file, in the order of their paths, or else the file itself. A ZIP
/// file beyond the limits is refused as a whole, so that a part cannot pass for the class.
pub fn unpack(path: &str, bytes: &[u8]) -> Vec<TextFile> {
    let mut unpacker = Unpacker::default();
    if unpacker.add(path, bytes, 0).is_err() {
        unpacker.files.clear();
        unpacker.add_unreadable(path, DecodeError::TooLarge);
    }
    unpacker.files.sort_by(|left, right| left.path.cmp(&right.path));
    unpacker.files
}

/// Whether a path within a folder names a file that an operating system has added.
pub fn is_hidden(path: &str) -> bool {
    path.split(['/', '\\']).any(|name| match name {
        "." | ".." => false,
        "__MACOSX" | "Thumbs.db" | "desktop.ini" => true,
        _ => name.starts_with('.'),
    })
}

#[derive(Default)]
struct Unpacker {
    files: Vec<TextFile>,
    unpacked_bytes: usize,
}

struct LimitExceeded;

impl Unpacker {
    fn add(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), LimitExceeded> {
        let is_zip = matches!(bytes, [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..]);
        if !is_zip || depth == DEPTH_MAX {
            let text = decode(bytes);
            let note = encoding_note(bytes).filter(|_| text.is_ok());
            self.files.push(TextFile { path: path.to_owned(), text, note });
            return Ok(());
        }
        match open(bytes) {
            Ok(archive) => self.add_entries(path, archive, depth)?,
            Err(why) => self.add_unreadable(path, why),
        }
        Ok(())
    }

    fn add_entries(
        &mut self,
        path: &str,
        mut archive: ZipArchive<Cursor<&[u8]>>,
        depth: usize,
    ) -> Result<(), LimitExceeded> {
        for index in 0..archive.len() {
            let name = entry_name(&mut archive, index);
            if !is_submitted(&name) {
                continue;
            }

            // The sizes that a ZIP file states can be false, so the limit is on what is read.
            let room = (UNPACKED_BYTES_MAX - self.unpacked_bytes) as u64;
            let mut bytes = Vec::new();
            let entry = archive.by_index(index).map_err(std::io::Error::from);
            let result = entry.and_then(|entry| entry.take(room + 1).read_to_end(&mut bytes));
            self.unpacked_bytes += bytes.len();
            if self.unpacked_bytes > UNPACKED_BYTES_MAX || self.files.len() >= FILES_MAX {
                return Err(LimitExceeded);
            }

            let path = one_line(&format!("{path}/{name}"));
            match result {
                Ok(_) => self.add(&path, &bytes, depth + 1)?,
                Err(error) => self.add_unreadable(&path, DecodeError::Archive(error.to_string())),
            }
        }
        Ok(())
    }

    fn add_unreadable(&mut self, path: &str, why: DecodeError) {
        self.files.push(TextFile { path: path.to_owned(), text: Err(why), note: None });
    }
}

fn open(bytes: &[u8]) -> Result<ZipArchive<Cursor<&[u8]>>, DecodeError> {
    // The caller has stopped reading a longer file, which would then seem damaged.
    if bytes.len() > MAX_BYTES {
        return Err(InputError::TooLong.into());
    }
    let damaged =
        |_| DecodeError::Archive("it is incomplete or damaged. Download it again".to_owned());
    let archive = ZipArchive::new(Cursor::new(bytes)).map_err(damaged)?;
    if archive.file_names().any(|name| DOCUMENT_ENTRIES.contains(&name)) {
        return Err(DecodeError::Zip);
    }
    if !archive.file_names().any(is_submitted) {
        return Err(InputError::Empty.into());
    }
    Ok(archive)
}

fn is_submitted(name: &str) -> bool {
    !name.ends_with(['/', '\\']) && !is_hidden(name)
}

/// Returns an entry's path. Many programs write it in UTF-8 without saying so.
fn entry_name(archive: &mut ZipArchive<Cursor<&[u8]>>, index: usize) -> String {
    let raw = archive.by_index_raw(index).ok().map(|entry| entry.name_raw().to_vec());
    let as_utf8 = raw.and_then(|raw| String::from_utf8(raw).ok());
    as_utf8.unwrap_or_else(|| archive.name_for_index(index).unwrap_or_default().to_owned())
}
