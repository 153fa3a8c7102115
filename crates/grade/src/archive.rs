//! Unpacks a ZIP file, as a course platform or a form hands it out. Nothing is written to a disk,
//! so a path is only a name.

use crate::decode::CONTAINER_BYTES_MAX;
use crate::file::{self, Extract, Kind};
use crate::folders::SEPARATORS;
use crate::row::one_line;
use crate::{DecodeError, zip_directory};
use raftbank_input::InputError;
use std::collections::BTreeSet;
use std::io::{Cursor, Read};
use zip::ZipArchive;
use zip::read::read_zipfile_from_stream_with_compressed_size;
use zip::result::{ZipError, ZipResult};

/// The most bytes of text in one ZIP file, or in a folder that the page reads.
pub const UNPACKED_BYTES_MAX: usize = 32 << 20;

/// The most files in such a ZIP file or folder.
pub const FILES_MAX: usize = 10_000;

/// The most ZIP files around a file. A student's own may be inside that of the class.
const DEPTH_MAX: usize = 3;

/// The entries by which a ZIP file is a document of Microsoft Office or OpenDocument.
const DOCUMENT_ENTRIES: [&str; 2] = ["[Content_Types].xml", "mimetype"];

/// The files and folders that operating systems, Git and the exports of mail add.
const SYSTEM_NAMES: [&str; 11] = [
    ".DS_Store",
    ".git",
    ".gitattributes",
    ".gitignore",
    ".gitkeep",
    ".localized",
    "__MACOSX",
    "Thumbs.db",
    "desktop.ini",
    "table_of_contents",
    "archive_browser.html",
];

/// A file whose text is ready for [`Class::add`](crate::Class::add).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TextFile {
    /// Its name, after those of the ZIP files and folders around it.
    pub path: String,
    pub text: Result<String, DecodeError>,
    /// A sentence for the user, such as that of [`encoding_note`](crate::encoding_note).
    pub note: Option<&'static str>,
}

/// Decodes the files in a ZIP file, in the order of their paths, or else the file itself. A ZIP
/// file beyond the limits is refused as a whole, so that a part cannot pass for the class.
pub fn unpack(path: &str, bytes: &[u8]) -> Vec<TextFile> {
    unpack_within(path, bytes, CONTAINER_BYTES_MAX)
}

/// Like [`unpack`], with a limit on the bytes that are inflated, whether or not they are text.
pub(crate) fn unpack_within(path: &str, bytes: &[u8], room: usize) -> Vec<TextFile> {
    let mut unpacker = Unpacker { files: Vec::new(), room, text_bytes: 0 };
    if unpacker.add(path, bytes, 0).is_err() {
        unpacker.files.clear();
        unpacker.add_unreadable(path, DecodeError::TooLarge);
    }
    unpacker.files.sort_by(|left, right| left.path.cmp(&right.path));
    unpacker.files
}

/// Whether a path within a folder names a file that an operating system has added. A full
/// stop is no sign of that: it stands for the first name of a student who has only one name.
pub fn is_hidden(path: &str) -> bool {
    let mut names = path.rsplit(SEPARATORS).peekable();
    // macOS keeps a file's attributes in a second file beside it.
    let has_attributes = names.peek().is_some_and(|file| file.starts_with("._"));
    has_attributes || names.any(|name| SYSTEM_NAMES.contains(&name))
}

struct Unpacker {
    files: Vec<TextFile>,
    /// The bytes that may still be inflated.
    room: usize,
    text_bytes: usize,
}

struct LimitExceeded;

impl Unpacker {
    fn add(&mut self, path: &str, bytes: &[u8], depth: usize) -> Result<(), LimitExceeded> {
        if Kind::of(bytes) != Kind::Zip || depth == DEPTH_MAX {
            match file::extract(bytes) {
                Ok(Extract { text, note }) => {
                    self.text_bytes += text.len();
                    self.files.push(TextFile { path: path.to_owned(), text: Ok(text), note });
                }
                Err(DecodeError::TooMuchText) => {
                    self.text_bytes += raftbank_input::MAX_BYTES + 1;
                    self.add_unreadable(path, DecodeError::TooMuchText);
                }
                Err(why) => self.add_unreadable(path, why),
            }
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
        let mut listed = BTreeSet::new();
        for index in 0..archive.len() {
            listed.extend(archive.by_index_raw(index).map(|entry| entry.central_header_start()));
            let name = entry_name(&mut archive, index);
            self.add_entry(path, &name, archive.by_index(index), depth)?;
        }

        // Of the entries that have one name, the library lists only the last.
        let first_record = archive.central_directory_start();
        let archive_start = archive.offset();
        let listed_count = archive.len();
        let mut file = archive.into_inner();
        let records = zip_directory::records(file.get_ref(), first_record);
        let unlisted_count = records.len().saturating_sub(listed_count);
        for record in
            records.iter().filter(|record| !listed.contains(&record.position)).take(unlisted_count)
        {
            file.set_position(archive_start + record.entry_position);
            let entry =
                read_zipfile_from_stream_with_compressed_size(&mut file, record.compressed_bytes);
            let entry = entry.and_then(|entry| entry.ok_or(ZipError::FileNotFound));
            self.add_entry(path, &record.name, entry, depth)?;
        }
        Ok(())
    }

    fn add_entry(
        &mut self,
        archive: &str,
        name: &str,
        entry: ZipResult<impl Read>,
        depth: usize,
    ) -> Result<(), LimitExceeded> {
        if !is_submitted(name) {
            return Ok(());
        }
        // The sizes that a ZIP file states can be false, so the limit is on what is read.
        let bytes = entry.map_err(std::io::Error::from).and_then(|entry| {
            let mut entry = entry.take(self.room as u64);
            let bytes = file::read_needed(&mut entry);
            self.room = entry.limit() as usize;
            bytes
        });
        if self.room == 0 {
            return Err(LimitExceeded);
        }
        let path = one_line(&format!("{archive}/{name}"));
        match bytes {
            Ok(bytes) => self.add(&path, &bytes, depth + 1)?,
            Err(error) => self.add_unreadable(&path, DecodeError::Archive(error.to_string())),
        }
        if self.text_bytes > UNPACKED_BYTES_MAX || self.files.len() > FILES_MAX {
            return Err(LimitExceeded);
        }
        Ok(())
    }

    fn add_unreadable(&mut self, path: &str, why: DecodeError) {
        self.files.push(TextFile { path: path.to_owned(), text: Err(why), note: None });
    }
}

fn open(bytes: &[u8]) -> Result<ZipArchive<Cursor<&[u8]>>, DecodeError> {
    // The caller has stopped reading a longer file, which would then seem damaged.
    if bytes.len() > CONTAINER_BYTES_MAX {
        return Err(DecodeError::TooLong);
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
    !name.ends_with(SEPARATORS) && !is_hidden(name)
}

/// Returns an entry's path. Many programs write it in UTF-8 without saying so.
fn entry_name(archive: &mut ZipArchive<Cursor<&[u8]>>, index: usize) -> String {
    let raw = archive.by_index_raw(index).ok().map(|entry| entry.name_raw().to_vec());
    let as_utf8 = raw.and_then(|raw| String::from_utf8(raw).ok());
    as_utf8.unwrap_or_else(|| archive.name_for_index(index).unwrap_or_default().to_owned())
}
