//! Tests ZIP files: their paths, their limits and their damage.

use super::PICTURE;
use crate::{DecodeError, UNPACKED_BYTES_MAX, read_needed, unpack};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use raftbank_input::{InputError, MAX_BYTES};
use std::io::{Cursor, Write};
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

pub(super) fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in files {
        writer.start_file(path, SimpleFileOptions::default()).unwrap();
        writer.write_all(bytes).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

fn unpacked(bytes: &[u8]) -> Vec<(String, Result<String, DecodeError>)> {
    unpack("z", bytes).into_iter().map(|file| (file.path, file.text)).collect()
}

#[test]
fn each_students_file_keeps_its_path() {
    let class = zipped(&[
        ("Zoë/text.html", b"same"),
        ("Ada/", b""),
        ("Ada/text.html", b"same"),
        ("Bob/own.zip", &zipped(&[("a\u{1b}b", b"inner")])),
        ("Cy/essay.docx", &zipped(&[("[Content_Types].xml", b"")])),
        ("__MACOSX/Ada/text.html", b"\0"),
        ("Ada/.DS_Store", b"\0"),
    ]);
    let expected = [
        ("z/Ada/text.html", Ok("same")),
        ("z/Bob/own.zip/a b", Ok("inner")),
        ("z/Cy/essay.docx", Err(DecodeError::Zip)),
        ("z/Zoë/text.html", Ok("same")),
    ];
    assert_eq!(
        unpacked(&class),
        expected.map(|(path, text)| (path.to_owned(), text.map(str::to_owned)))
    );
    assert_eq!(unpacked(&zipped(&[])), [("z".to_owned(), Err(InputError::Empty.into()))]);
}

#[test]
fn nested_files_share_the_limit_and_nothing_is_read_beyond_it() {
    let half = zipped(&[("large", &vec![b' '; UNPACKED_BYTES_MAX / 2 + 1])]);
    let class = zipped(&[("first", b"text"), ("a.zip", &half), ("b.zip", &half)]);
    assert_eq!(unpacked(&class), [("z".to_owned(), Err(DecodeError::TooLarge))]);
}

#[test]
fn pictures_do_not_count_towards_the_limits() {
    let picture = [PICTURE, &vec![0; UNPACKED_BYTES_MAX]].concat();
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in [("a", &*picture), ("b", b"text")] {
        writer
            .start_file(
                name,
                SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored),
            )
            .unwrap();
        writer.write_all(bytes).unwrap();
    }
    let zip = read_needed(&*writer.finish().unwrap().into_inner()).unwrap();
    let texts = unpacked(&zip).into_iter().map(|(_, text)| text);
    assert_eq!(Vec::from_iter(texts), [Err(DecodeError::Picture), Ok("text".to_owned())]);

    let lines = format!("{}\n", "A".repeat(1024)).repeat(MAX_BYTES / 1024);
    let mail = |start: &str| {
        unpacked(format!("MIME-Version: 1.0\n\n{start}{lines}The end.").as_bytes()).remove(0).1
    };
    assert!(mail("iVBORw0K").unwrap().ends_with("\nThe end."));
    assert_eq!(mail("No picture "), Err(DecodeError::TooMuchText));
}

/// Replaces a name in a ZIP file by other bytes of the same length.
pub(super) fn rename(zip: &mut [u8], from: &[u8], to: &[u8]) {
    while let Some(start) = zip.windows(from.len()).position(|name| name == from) {
        zip[start..start + to.len()].copy_from_slice(to);
    }
}

#[test]
fn files_with_one_name_are_all_read_however_their_sizes_are_stored() {
    for is_zip64 in [false, true] {
        // A stream has each size only after the entry's data.
        let mut writer = ZipWriter::new_stream(Vec::new());
        for (name, text) in [("link1", "first"), ("link2", "second")] {
            writer.start_file(name, SimpleFileOptions::default().large_file(is_zip64)).unwrap();
            writer.write_all(text.as_bytes()).unwrap();
        }
        let mut zip = writer.finish().unwrap().into_inner();
        rename(&mut zip, b"link2", b"link1");
        let texts = unpacked(&zip).into_iter().map(|(_, text)| text.unwrap());
        assert_eq!(Vec::from_iter(texts), ["first", "second"]);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    #[test]
    fn a_damaged_file_gives_its_text_or_an_error(at: prop::sample::Index, byte: u8, is_cut: bool) {
        let mut bytes = zipped(&[("a", b"some text")]);
        let at = 4 + at.index(bytes.len() - 4);
        if is_cut { bytes.truncate(at) } else { bytes[at] = byte }
        let files = unpacked(&bytes);
        prop_assert_eq!(files.len(), 1);
        prop_assert!(files[0].1.iter().all(|text| text == "some text"), "{:?}", files);
    }
}
