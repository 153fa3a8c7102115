//! Tests that links are read as mail programs deliver them.

use super::*;
use crate::read;
use crate::work::Link;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use raftbank_bank::base::base64url;
use std::sync::LazyLock;
use test_effort::effort;

static LINKS: LazyLock<[String; 2]> = LazyLock::new(|| {
    let lessons = vec![of_course("terms"), of_course("wake_the_bank")];
    [homework_link("Ada", lessons), single_link("Bob", "wake_the_bank")]
});

/// Returns the link of each row, or `None` for a row without one. Equal links get equal grades.
fn found(text: &str) -> Vec<Option<Link>> {
    read::read(text).found.into_iter().map(|(_, found)| found.link.ok()).collect()
}

/// Breaks each line after `width` bytes, with this text in between.
fn wrapped(text: &str, width: usize, line_break: &str) -> String {
    let lines = text.lines().map(|line| {
        let pieces = line.as_bytes().chunks(width).map(String::from_utf8_lossy);
        pieces.collect::<Vec<_>>().join(line_break)
    });
    lines.collect::<Vec<_>>().join("\n")
}

pub(super) fn base64(bytes: &[u8]) -> String {
    let letters = base64url::encode(bytes).replace('-', "+").replace('_', "/");
    let padding = "=".repeat(letters.len().next_multiple_of(4) - letters.len());
    wrapped(&(letters + &padding), 76, "\n")
}

fn percent_encoded(link: &str) -> String {
    let encode = |byte: u8| match byte {
        b'%' | b'#' | b'&' | b'=' | b'/' | b':' | b'?' => format!("%{byte:02X}"),
        _ => char::from(byte).to_string(),
    };
    link.bytes().map(encode).collect()
}

fn through_outlook(link: &str) -> String {
    format!(
        "https://eur01.safelinks.protection.outlook.com/?url={}&data=05%7C02%7Cada%40example.org\
         %7CTWFpbGZsb3d8eyJWIjoiMC4wLjAwMDAiLCJQIjoiV2luMzIiLCJBTiI6Ik1haWwifQ%3D%3D%7C0\
         &sdata=20bXkQzLmNoPqRsTuVwXyZaBcDeFgHiJkLmNoPqRsTu%3D&reserved=0",
        percent_encoded(link)
    )
}

fn through_proofpoint_v2(link: &str) -> String {
    let encoded = percent_encoded(link).replace('-', "%2D").replace('_', "%5F");
    let address = encoded.replace("%2F", "_").replace('%', "-").replace('~', "-7E");
    format!("https://urldefense.proofpoint.com/v2/url?u={address}&d=DwMFaQ&e=")
}

fn through_proofpoint_v3(link: &str) -> String {
    format!("https://urldefense.com/v3/__{}__;Iw!!Ab!cd$", link.replace(['#', '%'], "*"))
}

/// Returns the forms in which a link stands in a mail's text.
fn presentations(link: &str) -> [String; 12] {
    let html = link.replace('&', "&amp;");
    let outlook = through_outlook(link);
    [
        link.to_owned(),
        format!("Here it is: {link}."),
        format!("<{link}>"),
        format!("{link}<{outlook}>"),
        format!("[{}]({link})", link.replace('_', "\\_")),
        through_outlook(&outlook),
        through_proofpoint_v3(link),
        through_proofpoint_v3(&outlook),
        through_proofpoint_v2(link),
        format!("<p><a href=\"{html}\">{html}</a></p>"),
        format!("<a href=\"{}\">{}...</a>", outlook.replace('&', "&amp;"), &html[..70]),
        format!("<div>{}</div>", wrapped(link, 23, "<wbr>").replace('&', "&amp;")),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: effort(32, 1500), ..Default::default() })]

    #[test]
    fn any_width_and_any_quoting_give_the_same_links(
        forms in [0..12_usize, 0..12_usize],
        width in 1..200_usize,
        transport in 0..4_usize,
        quote in "(> ?){0,3}",
        line_end in "\r?\n",
        greeting in "Thanks|-- \nAda|Bye_2\n\nAda|",
    ) {
        let [first, second] = [0, 1].map(|link| presentations(&LINKS[link])[forms[link]].clone());
        let body = format!("Hello,\n\n{first}\nand from Bob\n{second}\n{greeting}");
        let printable = body.replace('=', "=3D");
        let sent = match transport {
            0 => wrapped(&body, width, "\n"),
            1 => wrapped(&body, width, " \n"),
            2 => wrapped(&printable, width, "=\n"),
            _ => wrapped(&wrapped(&body, 72, "\n").replace('=', "=3D"), width, "=\n"),
        };
        let mail: String = sent.lines().map(|line| format!("{quote}{line}{line_end}")).collect();
        prop_assert_eq!(found(&mail), found(&LINKS.join("\n")), "{}", mail);
    }

    #[test]
    fn any_text_is_read_and_gets_a_row_unless_it_is_blank(
        pieces in prop::collection::vec(
            "#|&|=|3D|2\\.|homework|lesson|work|solution|http|<wbr|<a href|%2|&#|;|,|\"|\t| |\n|>|é|q1Yq|From:|From |@|Content-Type: multipart/mixed; boundary=b|--b|\\*|/v2/url\\?|sep=",
            0..40,
        ),
    ) {
        let text = pieces.concat();
        prop_assert!(!graded(&text).rows().is_empty());
    }
}

#[test]
fn a_link_that_is_broken_at_any_one_column_is_read() {
    let link = &LINKS[1];
    let mails = (1..link.len()).map(|at| format!("{}\n{}\nThanks\n", &link[..at], &link[at..]));
    assert_eq!(found(&mails.collect::<String>()), vec![found(link).remove(0); link.len() - 1]);
}

#[test]
fn a_link_that_is_cut_anywhere_gets_one_unreadable_row() {
    let next = &LINKS[0];
    for link in &*LINKS {
        // Without `&solution=`, the link is that of a student who did not solve the challenge.
        let ends = (BASE.len()..link.len()).filter(|end| !link[*end..].starts_with("&solution"));
        for end in ends {
            let mut class = Class::default();
            class.add(
                "f",
                &format!(
                    "From: a@example.org\n\n{}\n\nSee you.\nFrom: b@example.org\n\n{next}",
                    &link[..end]
                ),
            );
            class.add("list", &format!("{}\n{next}", &link[..end]));
            class.advance(u64::MAX);
            let rows = class.rows();
            let is_read: Vec<bool> = rows.iter().map(Row::is_fully_read).collect();
            assert_eq!(is_read, [false, true, false, true], "{}: {rows:?}", &link[..end]);
        }
    }
}

#[test]
fn a_link_without_its_beginning_gets_a_row() {
    for link in &*LINKS {
        for start in [link.find('#').unwrap() + 3, link.len() - 60] {
            let rows = graded(&format!("Hello,\n{}\n\n{}", &link[start..], LINKS[0])).rows();
            let is_read: Vec<bool> = rows.iter().map(Row::is_fully_read).collect();
            assert_eq!(is_read, [false, true], "{}", &link[start..]);
        }
    }
}

#[test]
fn a_saved_mail_has_one_row_for_a_link_that_is_in_its_text_and_in_its_html() {
    let link = &LINKS[1];
    let mail = format!(
        "Received: by mx.example.org\nDKIM-Signature: v=1;\n bXkQzLmNoPqRsTuVwXyZaBcDeFgHiJkLmNoPqRsTu\n\
         From: Bob <bob@example.org>\nContent-Type: multipart/alternative; boundary=b\n\n\
         --b\nContent-Type: text/plain\nContent-Transfer-Encoding: base64\n\n{}\n\
         --b\nContent-Type: text/html\nContent-Transfer-Encoding: quoted-printable\n\n{}\n\
         --b\nContent-Type: image/png\nContent-Transfer-Encoding: base64\n\n{}\n--b--\n",
        base64(format!("Grüße,\r\n{link}\r\n").as_bytes()),
        wrapped(&presentations(link)[6].replace('=', "=3D"), 75, "=\n"),
        base64(&[0; 200]),
    );
    let class = graded(&mail);
    assert_eq!(found(&mail), found(link));
    assert_eq!(class.rows()[0].source, "f:1");
    assert!(
        class.remarks()[0].contains("the attachment image/png from Bob"),
        "{:?}",
        class.remarks()
    );
    assert_eq!(found(&mail.repeat(2)).len(), 2, "the same link in another mail is another row");
}

#[test]
fn a_copy_after_the_end_of_an_anchor_is_another_link() {
    let link = &LINKS[0];
    let html = format!("<td><a href=\"{link}\">my work</a></td><td>{link}</td>");
    assert_eq!(found(&html), found(&format!("{link}\n{link}")));
}

#[test]
fn prose_gets_no_row_but_is_listed() {
    let class =
        graded(&format!("Dear teacher,\n\nhere it is, at last:\n{}\nThanks,\nAda", LINKS[0]));
    assert_eq!(class.rows().len(), 1);
    let remark = "f: lines 1, 3 and 5–6 have no link with work, and were taken for prose.";
    assert_eq!(class.remarks(), [remark]);
    assert_eq!(summaries(&graded("Dear teacher,\nI forgot.")), ["cannot be read: it has no link"]);
}
