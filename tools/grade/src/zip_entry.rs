//! Reads the names and the bytes of the entries of a ZIP file.

use raftbank_input::{self as input, CodePage};
use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipFileHeaderRecord, ZipSliceArchive};
use std::io::{self, Read};

/// An entry's path, and the code page that was taken for it if it is not in Unicode.
pub(crate) struct Name {
    pub path: String,
    pub code_page: Option<CodePage>,
}

/// Returns the entries' paths. Many programs write them in UTF-8 without saying so. Windows writes
/// them in the system's code page, and does not say in which.
pub(crate) fn names(records: &[ZipFileHeaderRecord]) -> Vec<Name> {
    let in_unicode: Vec<Option<String>> = records.iter().map(unicode_path).collect();

    // One name says little about its code page, so they are decoded together, one on each line.
    let mut lines = vec![b'\n'];
    for (record, _) in records.iter().zip(&in_unicode).filter(|(_, path)| path.is_none()) {
        lines.extend(record.file_path().as_bytes().iter().filter(|byte| !byte.is_ascii_control()));
        lines.push(b'\n');
    }
    let (decoded, code_page) = (input::text(&lines), input::code_page(&lines));
    let mut decoded = decoded.lines().skip(1);

    let names = in_unicode.into_iter().map(|path| match path {
        Some(path) => Name { path, code_page: None },
        None => Name { path: decoded.next().unwrap_or_default().to_owned(), code_page },
    });
    names.collect()
}

/// Returns the path in Info-ZIP's Unicode field, or else that in the header, if it is in UTF-8.
fn unicode_path(record: &ZipFileHeaderRecord) -> Option<String> {
    let path = record.file_path();
    let mut fields = record.extra_fields();
    let field = fields.find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH);
    // The field begins with its version and the checksum of the header's path. A program that does
    // not know it leaves it stale when it renames the entry.
    let in_field = field.and_then(|(_, field)| {
        field.strip_prefix(&[1])?.strip_prefix(&rawzip::crc32(path.as_bytes()).to_le_bytes())
    });
    let mut candidates =
        in_field.filter(|path| !path.is_empty()).into_iter().chain([path.as_bytes()]);
    candidates.find_map(|bytes| str::from_utf8(bytes).ok()).map(str::to_owned)
}

/// Opens an entry. Reading it to its end verifies its checksum.
pub(crate) fn open<'a>(
    archive: &'a ZipSliceArchive<&'a [u8]>,
    record: &ZipFileHeaderRecord,
) -> io::Result<impl Read + use<'a>> {
    if record.flags().is_encrypted() {
        return Err(io::Error::other("it needs a password"));
    }
    let entry = archive.get_entry(record.wayfinder()).map_err(io::Error::other)?;
    let bytes: Box<dyn Read> = match record.compression_method() {
        CompressionMethod::STORE => Box::new(entry.data()),
        CompressionMethod::DEFLATE => Box::new(flate2::bufread::DeflateDecoder::new(entry.data())),
        method => return Err(io::Error::other(format!("its compression is {method}"))),
    };
    Ok(entry.verifying_reader(bytes))
}
