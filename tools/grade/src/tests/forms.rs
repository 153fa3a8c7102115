//! Tests the exports of forms, as spreadsheets save them.

use super::*;
use crate::{DecodeError, decode};
use expect_test::expect;
use std::assert_matches;

/// Returns an export with `|` between its cells.
fn export() -> String {
    let ada = single_link("Ada", "terms");
    let bob = single_link("Bob", "wake_the_bank").replace('&', "&amp;");
    format!(
        "Time|name|Link|Comment\n\
         09:10|Zoë|{ada}|\"Hard; very, \"\"very\"\"\nhard.\"\n\
         09:11|=1+1|\"Here: {}\n{}\"|\n|||\n\
         09:12|Carol|{}|a\u{202e}b\u{1b}\n\
         09:13|Dave||sorry\n\
         09:14|Erin|forgot it|\n",
        &bob[..60],
        &bob[60..],
        &ada[..ada.len() - 9],
    )
}

#[test]
fn a_forms_other_columns_are_carried_along_with_any_separator() {
    let csv = graded(&export().replace('|', ",")).csv();
    expect![[r#"
        "link","name","lesson","result","right","questions","answers","detail","Time","name (2)","Comment"
        "f:2","Ada","terms","answered",1,1,"right","","09:10","Zoë","Hard; very, ""very"" …"
        "f:4","Bob","wake_the_bank","solved",0,0,"","at 1481.669ms","09:11","'=1+1",""
        "f:7","","","unreadable","","","","a part of it is missing or altered. Some programs cut long addresses. Ask for the whole link again","09:12","Carol","ab "
        "f:8","","","unreadable","","","","it has no link","09:13","Dave","sorry"
        "f:9","","","unreadable","","","","'forgot it' is not a link","09:14","Erin",""
    "#]].assert_eq(&csv);

    // A spreadsheet quotes a cell that has the separator.
    let export = export().replace('\n', "\r\n");
    for separator in [";", "\t"] {
        assert_eq!(graded(&export.replace('|', separator)).csv(), csv, "{separator:?}");
    }
    let without_sources = |class: Class| -> Vec<Row> {
        class.rows().into_iter().map(|row| Row { source: String::new(), ..row }).collect()
    };
    let expected = without_sources(graded(&export.replace('|', ",")));
    for start in ["sep=|\n", "Week 1\n\n", "Week 1|||\n", "\u{feff}"] {
        let text = format!("{start}{export}");
        let text = if start.starts_with("sep") { text } else { text.replace('|', ";") };
        assert_eq!(without_sources(graded(&text)), expected, "{start}");
    }
}

#[test]
fn without_a_header_the_first_student_keeps_a_row() {
    let link = single_link("Ada", "terms");
    for first in ["1001,", "1001,forgot it", "Bob,"] {
        let rows = graded(&format!("{first}\n1002,{link}")).rows();
        let cells: Vec<_> = rows.iter().map(|row| row.cells[0].clone()).collect();
        let number = first.split(',').next().unwrap();
        assert_eq!(cells, [number, "1002"].map(|cell| ("column 1".to_owned(), cell.to_owned())));
    }
}

#[test]
fn mail_with_commas_is_no_table() {
    let link = single_link("Ada", "wake_the_bank");
    let (start, end) = link.split_at(100);
    for text in [
        format!("Hi, here: {start}\n{end}, thanks"),
        format!("Hi, Sam\nhere it is, {link}\nThanks, Ada"),
        format!("Dear Sam,\n{link},\nThanks,\nAda"),
        link.replace('&', "&amp;"),
    ] {
        let rows = graded(&text).rows();
        assert_matches!(&rows[..], [row] if row.cells.is_empty() && row.is_fully_read(), "{text}");
    }
}

#[test]
fn excels_encodings_are_decoded_and_a_workbook_is_refused() {
    let utf16: Vec<u8> = "\u{feff}Zoë €\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in ["\u{feff}Zoë €\r\n".as_bytes(), &utf16, b"Zo\xeb \x80\r\n"] {
        assert_eq!(decode(bytes).as_deref(), Ok("Zoë €\n"));
    }
    assert_eq!(decode(b"PK\x03\x04\x14\0"), Err(DecodeError::Zip));
}

#[test]
fn a_header_may_have_the_assignment_a_score_or_colons() {
    let link = single_link("Ada", "terms");
    let assignment = format!("{BASE}#lesson=terms");
    for header in [&format!("Id,Do {assignment} and paste,Score"), "Id,Link,1.0", "From:,Date:,To:"]
    {
        let rows =
            graded(&format!("{header}\n1001,{assignment},0.0\n1002,{link} {link},0.0\n1003,,0.0"))
                .rows();
        assert_eq!(
            rows.iter().map(Row::is_fully_read).collect::<Vec<_>>(),
            [false, true, false],
            "{header}"
        );
        assert!(header.starts_with(&rows[1].cells[0].0), "{rows:?}");
    }
}

#[test]
fn a_number_that_a_spreadsheet_would_change_is_quoted() {
    let csv =
        graded(&format!("0012,12E45,1234567890123456,0,0.5,{}", single_link("Ada", "terms"))).csv();
    assert!(csv.ends_with(",\"0012\",\"12E45\",\"1234567890123456\",0,0.5\n"), "{csv}");
}
