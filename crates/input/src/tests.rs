//! Tests of decoding, link recovery, kind detection and the reading of versions.

use super::*;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

fn encodings(text: &str) -> [Vec<u8>; 4] {
    let marked = format!("\u{feff}{text}");
    let utf16 = |unit: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(unit).collect();
    [utf16(u16::to_le_bytes), utf16(u16::to_be_bytes), marked.clone().into(), text.into()]
}

fn in_pieces(bytes: &[u8], size: usize) -> String {
    let mut decoder = Decoder::default();
    let text: String = bytes.chunks(size).map(|piece| decoder.decode(piece, false)).collect();
    text + &decoder.decode(&[], true)
}

#[test]
fn a_long_file_is_decoded_alike_in_pieces_of_any_size() {
    let text = "é“💛 took 5µs\n".repeat(2000);
    for bytes in encodings(&text.replace('\n', "\r\n")) {
        for size in [1, 7, 16 << 10, 1 << 20] {
            assert!(in_pieces(&bytes, size) == text, "pieces of {size}");
        }
    }
}

#[test]
fn the_code_pages_of_spreadsheets_are_decoded() {
    use encoding_rs::{GBK, SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1254};
    for (encoding, text) in [
        (WINDOWS_1252, "From,To,Amount\nJosé,Zoë,10\n"),
        (WINDOWS_1252, "Empfänger;Absender;Betrag\nBob;Alice;10,00 €\n"),
        (WINDOWS_1252, "from;to;amount\nHélène;Héloïse;10\n"),
        (WINDOWS_1250, "from;to;amount\nŁukasz;Michał;10\nMichał;Małgorzata;5\nŻaneta;Łukasz;3\n"),
        (WINDOWS_1250, "from;to;amount\nAnna;Piotr;10,00 zł\n"),
        (WINDOWS_1250, "from;to;amount\nJiří;Zdeněk;10 Kč\n"),
        (WINDOWS_1254, "from;to;amount\nAyşe;Çağrı;10 TL\nIşıl;Oğuz;5 TL\n"),
        (WINDOWS_1251, "from;to;amount\nИван Петров;Мария;10\n"),
        (SHIFT_JIS, "from,to,amount\n田中さくら,鈴木一郎,10円\n"),
        (GBK, "付款人,收款人,金额\n张三,李四,10元\n"),
    ] {
        let bytes = encoding.encode(text).0;
        assert_eq!(decode(&bytes).as_deref(), Ok(text));
        assert_eq!(code_page(&bytes).map(CodePage::name), Some(encoding.name()), "{text}");
        assert_eq!(encodings(text).map(|bytes| code_page(&bytes)), [None; 4], "{text}");
    }
}

#[test]
fn a_last_letter_that_is_cut_does_not_count_against_utf_8() {
    let whole = "节点2成为领导者".as_bytes();
    let cut = &whole[..whole.len() - 1];
    assert_eq!(text(cut), "节点2成为领导\u{fffd}");
    assert_eq!(in_pieces(cut, 3), text(cut));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn every_encoding_and_line_ending_decodes_to_the_same_text(text in "# [a-z é“💛\n]{0,40}", size in 1..9_usize) {
        for ending in ["\n", "\r\n", "\r", "\r\r\n"] {
            for bytes in encodings(&text.replace('\n', ending)) {
                prop_assert_eq!(&decode(&bytes).unwrap(), &text);
                prop_assert_eq!(&in_pieces(&bytes, size), &text);
            }
        }
    }

    #[test]
    fn a_link_survives_mail(code in "2\\.[A-Za-z0-9_-]{1,200}", width in 21..80_usize) {
        let link = format!("https://example.org/#run={code}&view=lecture");
        let lines: Vec<_> = link.as_bytes().chunks(width).map(String::from_utf8_lossy).collect();
        for ending in ["\n", "\r\n", "\n> > ", " ", "%20", "%0D%0A", "%20%3E%20"] {
            let wrapped = lines.join(ending);
            for frame in ["@", "@.", "(see @).", "<@>", "Hi,\n@\n\nBye", "Try @. It fails."] {
                let text = frame.replace('@', &wrapped);
                prop_assert_eq!(Kind::of(&text), Kind::Link(Link::Run(code.clone())), "{}", text);
            }
        }
    }

    #[test]
    fn a_step_and_a_solution_survive_mail(code in "2\\.[A-Za-z0-9_-]{1,200}", width in 21..80_usize) {
        let step = LinkOptions { step: Some("2".into()), ..LinkOptions::default() };
        let solution = LinkOptions { solution: Some(code.clone()), ..LinkOptions::default() };
        for (pair, options) in [("step=2".to_owned(), step), (format!("solution={code}"), solution)] {
            let link = format!("https://example.org/#lesson=two_cables&{pair}");
            let lines: Vec<_> = link.as_bytes().chunks(width).map(String::from_utf8_lossy).collect();
            let wrapped = ["\r\n", "\n> > ", " ", "%0D%0A"].map(|ending| lines.join(ending));
            for link in wrapped.into_iter().chain([link.replace('&', "&amp;")]) {
                for frame in ["@", "(see @).", "<@>", "Hi,\n@\n\nBye", "Try @. It fails."] {
                    let text = frame.replace('@', &link);
                    prop_assert_eq!(Link::find(&text), Some(Link::Lesson("two_cables".into())));
                    prop_assert_eq!(&LinkOptions::find(&text), &options, "{}", text);
                }
            }
        }
    }
}

#[test]
fn non_text_input_is_refused_with_the_cause() {
    assert_eq!(decode(b" \r\n"), Err(InputError::Empty));
    assert_eq!(decode(b"A\0 \0B\0"), Err(InputError::Binary));
    assert_eq!(decode(b"\x1f\x8b\x08\0"), Err(InputError::Binary));
    assert_eq!(decode(&vec![b' '; MAX_BYTES + 1]), Err(InputError::TooLong));
}

#[test]
fn a_version_is_read_whatever_the_other_fields_are() {
    let text = r#"{"unknown": [{"version": 1}], "version": 7}"#;
    assert_eq!(format_version::<u32>(text).unwrap(), 7);
    assert_eq!(format_version::<Option<u32>>(text).unwrap(), Some(7));
}

#[test]
fn only_an_optional_version_may_be_missing() {
    for (text, expected) in [
        ("{}", "missing field `version` at line 1 column 2"),
        (r#"{"version":null}"#, "invalid type: null, expected u32 at line 1 column 15"),
    ] {
        assert_eq!(format_version::<u32>(text).unwrap_err().to_string(), expected);
        assert_eq!(format_version::<Option<u32>>(text).unwrap(), None);
    }
}

#[test]
fn a_malformed_version_is_refused_with_its_position() {
    for (text, expected) in [
        ("{\n\"version\":\"1\"}", "invalid type: string \"1\", expected u32 at line 2 column 13"),
        (r#"{"version":1,"#, "EOF while parsing a value at line 1 column 13"),
        ("true", "invalid type: boolean `true`, expected struct Versioned at line 1 column 4"),
    ] {
        assert_eq!(format_version::<u32>(text).unwrap_err().to_string(), expected);
        assert_eq!(format_version::<Option<u32>>(text).unwrap_err().to_string(), expected);
    }
}

#[test]
fn kind_is_detected_from_the_content() {
    for (text, kind) in [
        ("\n\n  # See #lesson=terms", Kind::Scenario),
        ("#lesson=terms).", Kind::Link(Link::Lesson("terms".into()))),
        ("{\n \"blocks\": [], \"bank\": {}}", Kind::Excerpt),
        ("{“bank”: {}}", Kind::Excerpt),
        (r#"{"raftbank/cluster": {}}"#, Kind::Disk),
        (r#"{"name": "bank"}"#, Kind::Run),
        ("\n cluster\ncheck", Kind::Scenario),
        ("cluster original # See #lesson=terms", Kind::Scenario),
        ("title \"See #lesson=terms\"", Kind::Scenario),
        ("cluster trouble in #lesson=terms", Kind::Link(Link::Lesson("terms".into()))),
        ("title,author", Kind::Unknown),
        ("", Kind::Unknown),
        ("LEAD S1 term=1", Kind::Unknown),
    ] {
        assert_eq!(Kind::of(text), kind, "{text}");
    }
    assert_eq!(json(r#"{"name":"“A”"}"#), r#"{"name":"“A”"}"#);
}
