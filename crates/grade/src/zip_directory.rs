//! Lists every record of a ZIP file's central directory. The `zip` crate keeps one for each name,
//! but a script that flattens the students' folders gives many files the same name.

const SIGNATURE: &[u8] = b"PK\x01\x02";

// The offsets of a record's fields.
const COMPRESSED_BYTES: usize = 20;
const NAME_LENGTH: usize = 28;
const EXTRA_LENGTH: usize = 30;
const COMMENT_LENGTH: usize = 32;
const ENTRY_POSITION: usize = 42;
const NAME: usize = 46;

pub(crate) struct Record {
    pub name: String,
    pub position: u64,
    /// The position of the entry that it describes.
    pub entry_position: u64,
    pub compressed_bytes: u64,
    length: u64,
}

/// Returns the records from this position on.
pub(crate) fn records(file: &[u8], first: u64) -> Vec<Record> {
    let next = |record: &Record| record_at(file, record.position + record.length);
    std::iter::successors(record_at(file, first), next).collect()
}

fn record_at(file: &[u8], position: u64) -> Option<Record> {
    let bytes = file.get(position as usize..).filter(|bytes| bytes.starts_with(SIGNATURE))?;
    let short =
        |offset: usize| Some(usize::from(u16::from_le_bytes(*bytes.get(offset..)?.first_chunk()?)));
    let long =
        |offset: usize| Some(u64::from(u32::from_le_bytes(*bytes.get(offset..)?.first_chunk()?)));
    let name_end = NAME + short(NAME_LENGTH)?;
    Some(Record {
        name: String::from_utf8_lossy(bytes.get(NAME..name_end)?).into_owned(),
        position,
        entry_position: long(ENTRY_POSITION)?,
        compressed_bytes: long(COMPRESSED_BYTES)?,
        length: (name_end + short(EXTRA_LENGTH)? + short(COMMENT_LENGTH)?) as u64,
    })
}
