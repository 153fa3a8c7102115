//! Tests text, and names in a ZIP file, that are not in Unicode.

use super::archives::{rename, zipped};
use super::submissions::saved;
use super::*;
use crate::unpack;
use std::io::{Cursor, Write};
use zip::write::{FullFileOptions, ZipWriter};

fn link(name: &str) -> Vec<u8> {
    homework_link(name, vec![of_course("terms")]).into_bytes()
}

#[test]
fn a_polish_form_keeps_its_names() {
    let form = [
        &b"Imi\xea i nazwisko;Link\r\n\xa3ukasz Wi\x9cniewski;"[..],
        &link("Łukasz"),
        b"\r\nMicha\xb3 D\xb9browski;",
        &link("Michał"),
        b"\r\nMa\xb3gorzata Kami\xf1ska;",
        &link("Małgorzata"),
    ];
    let cells = graded_file(&form.concat()).rows().into_iter().flat_map(|row| row.cells);
    let expected = ["Łukasz Wiśniewski", "Michał Dąbrowski", "Małgorzata Kamińska"];
    assert_eq!(
        Vec::from_iter(cells),
        expected.map(|name| ("Imię i nazwisko".to_owned(), name.to_owned()))
    );
}

#[test]
fn an_error_names_the_code_page_that_was_taken() {
    let form = [&b"Name,Link\nAda,"[..], &link("Ada"), b"\nRen\xe9,oubli\xe9\n"].concat();
    let mail = [saved("Ada", "").as_bytes(), b"Viele Gr\xfc\xdfe"].concat();
    for (file, why) in [(form, "'oublié' is not a link"), (mail, "it has no link")] {
        let code_page = raftbank_input::code_page(&file).unwrap();
        assert_eq!(code_page.name(), "windows-1252");
        let last_row = |file: &[u8]| summaries(&graded_file(file)).pop().unwrap();
        assert_eq!(last_row(&file), format!("cannot be read: {why}. {code_page}"));
        let in_unicode = raftbank_input::text(&file);
        assert_eq!(last_row(in_unicode.as_bytes()), format!("cannot be read: {why}"));
    }
}

#[test]
fn the_names_in_a_zip_file_are_decoded_together() {
    let mut zip = zipped(&[
        ("abcd_101_assignsubmission_file/link.txt", &link("张伟")),
        ("wxyz_102_assignsubmission_file/link.txt", b"I\nforgot"),
        ("Zoë_103_assignsubmission_file/link.txt", &link("Zoë")),
    ]);
    rename(&mut zip, b"abcd", b"\xd5\xc5\xce\xb0");
    rename(&mut zip, b"wxyz", b"\xc0\xee\xc4\xc8");
    let rows = graded_file(&zip).rows();
    let names = Vec::from_iter(rows.iter().map(|row| (&*row.name, row.account.as_deref())));
    assert_eq!(names, [("Zoë", Some("103")), ("张伟", Some("101")), ("李娜", None)]);
    let names_guess = |note: String| note.contains("read as GBK, which is a guess");
    let notes = unpack("z", &zip).into_iter().map(|file| file.note.map(names_guess));
    assert_eq!(Vec::from_iter(notes), [None, Some(true), Some(true)]);
}

#[test]
fn a_letter_that_ends_in_the_byte_of_a_backslash_splits_no_path() {
    let mut zip = zipped(&[("abcdefghij/link", b"text")]);
    rename(&mut zip, b"abcdefghij", b"\x94\x5c\x90\xa8\x82\xb3\x82\xad\x82\xe7");
    assert_eq!(unpack("z", &zip)[0].path, "z/能勢さくら/link");
}

#[test]
fn a_unicode_path_counts_only_until_its_entry_is_renamed() {
    // The writer checks the field that it knows, so this one gets its id afterwards.
    let field = [&[1][..], &rawzip::crc32(b"Zoe_999").to_le_bytes(), "Zoë_999".as_bytes()].concat();
    let mut options = FullFileOptions::default();
    options.add_extra_field(0xbeef, field, false).unwrap();
    let mut writer = ZipWriter::new(Cursor::new(Vec::new()));
    writer.start_file("Zoe_999", options).unwrap();
    writer.write_all(b"text").unwrap();
    let mut zip = writer.finish().unwrap().into_inner();
    rename(&mut zip, b"\xef\xbe", b"\x75\x70");
    assert_eq!(unpack("z", &zip)[0].path, "z/Zoë_999");
    rename(&mut zip, b"Zoe_999", b"Zoe_102");
    assert_eq!(unpack("z", &zip)[0].path, "z/Zoe_102");
}
