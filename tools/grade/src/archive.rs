//! Unpacks a ZIP file, as a course platform or a form hands it out. Nothing is written to a disk,
//! so a path is only a name.

use crate::decode::CONTAINER_BYTES_MAX;
use crate::file::{self, Extract, Kind};
use crate::folders::SEPARATORS;
use crate::row::one_line;
use crate::zip_entry::Name;
use crate::{DecodeError, zip_entry};
use raftbank_input::{CodePage, InputError};
use rawzip::{ZipArchive, ZipSliceArchive};
use std::io::{self, Read};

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

/// A file whose text is ready for [`Class::add_file`](crate::Class::add_file).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextFile {
    /// Its name, after those of the ZIP files and folders around it.
    pub path: String,
    pub text: Result<String, DecodeError>,
    /// The encoding that was taken for its text, unless that is Unicode.
    pub code_page: Option<CodePage>,
    /// A sentence for the user, if its name may be garbled or its text incomplete.
    pub note: Option<String>,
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
                Ok(Extract { text, code_page, note }) => {
                    self.text_bytes += text.len();
                    let (path, note) = (path.to_owned(), note.map(str::to_owned));
                    self.files.push(TextFile { path, text: Ok(text), code_page, note });
                }
                Err(DecodeError::TooMuchText) => {
                    self.text_bytes += raftbank_input::MAX_BYTES + 1;
                    self.add_unreadable(path, DecodeError::TooMuchText);
                }
                Err(why) => self.add_unreadable(path, why),
            }
            return Ok(());
        }
        let archive = open(bytes);
        match archive.as_ref().map_err(Clone::clone).and_then(submitted) {
            Ok(entries) => {
                for (name, entry) in entries {
                    self.add_entry(path, &name, entry, depth)?;
                }
            }
            Err(why) => self.add_unreadable(path, why),
        }
        Ok(())
    }

    fn add_entry(
        &mut self,
        archive: &str,
        name: &Name,
        entry: io::Result<impl Read>,
        depth: usize,
    ) -> Result<(), LimitExceeded> {
        // The sizes that a ZIP file states can be false, so the limit is on what is read.
        let bytes = entry.and_then(|entry| {
            let mut entry = entry.take(self.room as u64);
            let bytes = file::read_needed(&mut entry);
            self.room = entry.limit() as usize;
            bytes
        });
        if self.room == 0 {
            return Err(LimitExceeded);
        }
        let path = one_line(&format!("{archive}/{}", name.path));
        let first = self.files.len();
        match bytes {
            Ok(bytes) => self.add(&path, &bytes, depth + 1)?,
            Err(error) => self.add_unreadable(&path, DecodeError::Archive(error.to_string())),
        }
        for file in self.files[first..].iter_mut().filter(|file| file.note.is_none()) {
            file.note = name.code_page.map(|code_page| {
                format!(
                    "Its name is not in Unicode, and was read as {}, which is a guess. If it looks \
                     wrong, unpack the ZIP file, and add the folder.",
                    code_page.name()
                )
            });
        }
        if self.text_bytes > UNPACKED_BYTES_MAX || self.files.len() > FILES_MAX {
            return Err(LimitExceeded);
        }
        Ok(())
    }

    fn add_unreadable(&mut self, path: &str, why: DecodeError) {
        self.files.push(TextFile {
            path: path.to_owned(),
            text: Err(why),
            code_page: None,
            note: None,
        });
    }
}

fn open(bytes: &[u8]) -> Result<ZipSliceArchive<&[u8]>, DecodeError> {
    // The caller has stopped reading a longer file, which would then seem damaged.
    if bytes.len() > CONTAINER_BYTES_MAX {
        return Err(DecodeError::TooLong);
    }
    ZipArchive::from_slice(bytes).map_err(|_| damaged())
}

/// Returns the entries that somebody has submitted: not folders, and not the system's own files.
/// Each is opened only when its turn comes.
fn submitted<'a>(
    archive: &'a ZipSliceArchive<&'a [u8]>,
) -> Result<impl Iterator<Item = (Name, io::Result<impl Read + 'a>)> + 'a, DecodeError> {
    let records: Vec<_> = archive.entries().collect::<Result<_, _>>().map_err(|_| damaged())?;
    if (records.len() as u64) < archive.entries_hint() {
        return Err(damaged());
    }
    let mut entries: Vec<_> = zip_entry::names(&records).into_iter().zip(records).collect();
    if entries.iter().any(|(name, _)| DOCUMENT_ENTRIES.contains(&&*name.path)) {
        return Err(DecodeError::Zip);
    }
    entries.retain(|(name, _)| !name.path.ends_with(SEPARATORS) && !is_hidden(&name.path));
    if entries.is_empty() {
        return Err(InputError::Empty.into());
    }
    Ok(entries.into_iter().map(|(name, record)| (name, zip_entry::open(archive, &record))))
}

fn damaged() -> DecodeError {
    DecodeError::Archive("it is incomplete or damaged. Download it again".to_owned())
}
