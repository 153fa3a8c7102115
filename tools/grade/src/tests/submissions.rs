//! Tests that each submission gets one row, with its sender, whatever else it holds.

use super::mail::base64;
use super::*;

const ADA: &str = "Ada <ada@example.org>";
const RIGHT: &str = "1 of 1 right";
const NO_LINK: &str = "cannot be read: it has no link";

fn link(name: &str) -> String {
    homework_link(name, vec![of_course("terms")])
}

/// Returns a saved message. `rest` has any further headers, a blank line and the body.
pub(super) fn saved(sender: &str, rest: &str) -> String {
    format!("From: {sender}\nMIME-Version: 1.0\n{rest}\n")
}

pub(super) fn multipart(parts: &[String]) -> String {
    // An attached message needs another boundary than the one around it.
    let boundary = format!("------------{}Zq8RtW2xYvB7nKcLp0MdHsAe", parts.len());
    let parts = parts.join(&format!("\n--{boundary}\n"));
    format!(
        "Content-Type: multipart/mixed;\n boundary=\"{boundary}\"\n\n--{boundary}\n{parts}\n--{boundary}--"
    )
}

pub(super) fn attachment(name: &str, content: &(impl AsRef<[u8]> + ?Sized)) -> String {
    format!(
        "Content-Disposition: attachment; filename={name}\nContent-Transfer-Encoding: base64\n\n{}",
        base64(content.as_ref())
    )
}

/// Compares each row's sender, or first cell, and its result.
#[track_caller]
fn assert_rows(text: &str, expected: &[(&str, &str)]) {
    let rows = graded(text).rows();
    let summaries: Vec<String> = rows.iter().map(Row::summary).collect();
    let senders = rows.iter().map(|row| row.cells.first().map_or("", |(_, sender)| sender));
    assert_eq!(
        Vec::from_iter(senders.zip(summaries.iter().map(String::as_str))),
        expected,
        "{text}"
    );
}

#[test]
fn a_message_has_one_row_wherever_and_however_often_its_link_occurs() {
    let link = link("Ada");
    let quote = format!("From: Teacher <t@example.org>\nSent: Monday\n\nDo {BASE}#lesson=terms");
    for rest in [
        format!("\n{link}\n\n{quote}"),
        format!("\n{link}\n> {link}\n> {}...", &link[..90]),
        format!("Subject: =?utf-8?b?{}?=\n\nSee above.", base64(link.as_bytes()).replace('\n', "")),
        format!("Content-Type: multipart/mixed; boundary=lost\n\n{link}"),
        multipart(&[
            format!("\n{link}\n{quote}"),
            format!("Content-Type: text/html\n\n<a href=\"{link}\">work</a>"),
        ]),
        multipart(&["\nIt is attached.".to_owned(), attachment("homework.txt", &link)]),
    ] {
        assert_rows(&saved(ADA, &rest), &[(ADA, RIGHT)]);
    }
}

#[test]
fn each_message_has_its_sender_however_they_were_collected() {
    let mails = [
        saved(ADA, &multipart(&[format!("\n{}", link("Ada"))])),
        saved("=?utf-8?q?Zo=C3=AB?= ", "\nI forgot."),
    ];
    let each = |wrap: &dyn Fn(&String) -> String| mails.each_ref().map(wrap);
    for text in [
        mails.concat(),
        each(&|mail| format!("From - Mon Oct  5 10:00:00 2026\n{mail}\n")).concat(),
        saved("Tutor", &multipart(&each(&|mail| attachment("mail.eml", mail)))),
        saved(
            "Tutor",
            &multipart(&each(&|mail| format!("Content-Type: message/rfc822\n\n{mail}"))),
        ),
        saved(
            "Tutor",
            &multipart(&[attachment(
                "form.csv",
                &format!("Who,Link\n{ADA},{}\nZoë,", link("Ada")),
            )]),
        ),
        format!(
            "From: {ADA}\nTo: Teacher\n\n{}\n\nFrom: Teacher <t@example.org>\nTo: Class\n\nDo it.\n\nFrom: Zoë\nTo: Teacher\n\nI forgot.",
            link("Ada")
        ),
    ] {
        assert_rows(&text, &[(ADA, RIGHT), ("Zoë", NO_LINK)]);
    }
}

#[test]
fn a_file_without_headers_has_one_row_for_one_student() {
    let link = link("Ada");
    for text in [
        format!("{link}\n> {BASE}#lesson=terms"),
        format!("Here: {link}\nAgain: {link}"),
        format!("<html><meta content=\"0; url={link}\">\n<a href=\"{link}\">Open</a></html>"),
    ] {
        assert_rows(&text, &[("", RIGHT)]);
    }
}

#[test]
fn the_links_of_a_message_are_joined_only_under_one_name() {
    let rest =
        |name| format!("\n{}\n{}", link("Ada"), homework_link(name, vec![of_course("paid_twice")]));
    assert_rows(&saved(ADA, &rest("ada")), &[(ADA, "2 of 2 right")]);
    assert_rows(&saved(ADA, &rest("Bob")), &[(ADA, RIGHT); 2]);
    assert_eq!(graded(&saved(ADA, &rest("Bob"))).rows()[1].short_notes, ["several names"]);

    // A link that was cut has no name, and may be anybody's.
    let whole = rest("Ada");
    let rows = graded(&saved(ADA, &whole[..whole.len() - 9])).rows();
    assert_eq!(Vec::from_iter(rows.iter().map(Row::is_fully_read)), [true, false]);
}

#[test]
fn a_link_that_a_mail_only_quotes_is_noted() {
    let link = link("Ada");
    let notes = |body: String| graded(&saved("Bob", &body)).rows().remove(0).notes;
    assert_eq!(notes(format!("\nLike this?\n> {link}")), ["the mail only quotes this link"]);
    assert!(notes(format!("\n{link}\n> {link}")).is_empty());
}

#[test]
fn a_mail_without_a_row_has_a_remark() {
    let attached = |sender, body: &str| attachment("a.eml", &saved(sender, &format!("\n{body}")));
    for (rest, remark) in [
        (multipart(&[attached("Teacher", "Do it.")]), "what Bob attached from Teacher has no work"),
        (multipart(&[attached(ADA, &link("Ada"))]), "the mail from Bob has no row"),
        ("\nFrom: Cy\nTo: Teacher\n\nI forgot.".to_owned(), "the headers at line 4"),
    ] {
        let class = graded(&saved("Bob", &rest));
        assert_eq!(class.rows().len(), 1);
        assert!(class.remarks().concat().contains(remark), "{:?}", class.remarks());
    }
}
