//! Reads the name and the bytes of one entry of a ZIP file.

use oem_cp::code_table::DECODING_TABLE_CP850;
use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipFileHeaderRecord, ZipSliceArchive};
use std::io::{self, Read};

/// The bytes of the version and the checksum, which precede the path in Info-ZIP's Unicode field.
const UNICODE_PATH_START: usize = 5;

const GUESSED_NAME: &str = "Its name is not in Unicode, and was read as code page 850, which is a \
    guess. If it looks wrong, unpack the ZIP file, and add the folder.";

/// An entry's path, and a sentence for the user if its encoding was guessed.
pub(crate) struct Name {
    pub path: String,
    pub note: Option<&'static str>,
}

/// Returns an entry's path. Many programs write it in UTF-8 without saying so. Windows writes it
/// in the system's code page, and does not say in which.
pub(crate) fn name(record: &ZipFileHeaderRecord) -> Name {
    let path = record.file_path();
    let mut fields = record.extra_fields();
    let in_field = fields.find(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH);
    let in_field = in_field.and_then(|(_, field)| field.get(UNICODE_PATH_START..));
    let mut candidates =
        in_field.filter(|path| !path.is_empty()).into_iter().chain([path.as_bytes()]);
    match candidates.find_map(|bytes| str::from_utf8(bytes).ok()) {
        Some(path) => Name { path: path.to_owned(), note: None },
        None => Name { path: guess(path.as_bytes()), note: Some(GUESSED_NAME) },
    }
}

/// Decodes a path as Western Europe's code page. In any other, it still differs from other paths.
fn guess(path: &[u8]) -> String {
    let mut follows_high_byte = false;
    let letters = path.iter().map(|&byte| {
        let may_be_second_byte = std::mem::replace(&mut follows_high_byte, !byte.is_ascii());
        match byte {
            // In Shift JIS and Big5 a letter may end in this byte, so it must not split the path.
            b'\\' if may_be_second_byte => '＼',
            0..0x80 => char::from(byte),
            _ => DECODING_TABLE_CP850[usize::from(byte - 0x80)],
        }
    });
    letters.collect()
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
