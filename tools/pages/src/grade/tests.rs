//! Tests of the list of sources and of the headlines. `raftbank-grade` tests the grading itself.

use super::*;
use raftbank_grade::{Row, State};

/// Alice's two right answers to the lesson `who_may_lead`.
const ALICE: &str = "https://example.org/#lesson=who_may_lead&work=2.q1YqSy0qzszPU7Iy1FHKS8xNVbJScszJTE5V0lEqLE0tLgHKFQPFjFItzFItEs2Bwol5xeVATUpW0QY6RrG1AA";
/// Bob's answers, of which one is right.
const BOB: &str = "https://example.org/#lesson=who_may_lead&work=2.q1YqSy0qzszPU7Iy1FHKS8xNVbJScspPUtJRKixNLS4ByhQDRYxSLcxSLRLNgcKJecXlQC1KVtEGOgaxtQA";

fn graded(gradebook: &mut Gradebook) -> Vec<Row> {
    let class = &mut gradebook.class;
    while !class.advance(1_000) {
        class.wanted().into_iter().for_each(|entry| class.supply(entry, Ok(entry.text())));
    }
    class.rows()
}

fn names(gradebook: &mut Gradebook) -> Vec<String> {
    graded(gradebook).into_iter().map(|row| row.name).collect()
}

#[test]
fn pastes_and_files_add_up() {
    let mut gradebook = Gradebook::default();
    gradebook.add_paste(ALICE, "");
    gradebook.add_paste(" \n", "<br>");
    gradebook.add_file(Source::of_file("bob.txt", Some(BOB.as_bytes()))).unwrap();
    gradebook.add_file(Source::of_file("folder", None)).unwrap();
    assert_eq!(
        gradebook.add_file(Source::of_file("bob.txt", Some(BOB.as_bytes()))),
        Err(AlreadyAdded)
    );
    assert_eq!(status::of_class(&gradebook.class.rows()), "Grading 3 links…");
    let rows = graded(&mut gradebook);
    assert_eq!(status::of_class(&rows), "2 submissions are graded. 1 cannot be read.");
    assert_eq!(gradebook.csv().strip_prefix('\u{feff}'), Some(&*gradebook.class.csv()));
}

#[test]
fn a_link_that_is_pasted_twice_is_marked() {
    let mut gradebook = Gradebook::default();
    gradebook.add_paste(ALICE, "");
    gradebook.add_paste(ALICE, "");
    let rows = graded(&mut gradebook);
    assert_eq!(status::of_notes(&rows), "2 rows have a note. Press a name to read it.");
    let notes = rows[1].notes.join("; ");
    assert!(notes.contains("paste 1"), "{notes}");
}

#[test]
fn a_link_is_found_behind_any_text() {
    let href = ALICE.replace('&', "&amp;");
    let shortened = format!("{}…", &ALICE[..70]);
    for shown in ["my homework", &shortened, ALICE] {
        let mut gradebook = Gradebook::default();
        gradebook.add_paste(shown, &format!("<p><a href=\"{href}\">{shown}</a></p>"));
        let rows = graded(&mut gradebook);
        let graded = rows.iter().filter(|row| matches!(row.state, State::Graded(_)));
        assert_eq!(graded.map(|row| &*row.name).collect::<Vec<_>>(), ["Alice"], "{shown}");
    }
}

#[test]
fn a_link_behind_a_redirect_is_found_beside_a_plain_one() {
    let mut gradebook = Gradebook::default();
    let redirect = format!("https://urldefense.com/v3/__{}__;Iw!!Ab$", BOB.replace('#', "*"));
    gradebook.add_paste(
        &format!("{ALICE} work"),
        &format!("<p>{ALICE}</p><a href=\"{redirect}\">work</a>"),
    );
    assert_eq!(names(&mut gradebook), ["Alice", "Bob"]);
}

#[test]
fn a_class_of_release_0_5_0_opens_and_takes_a_folder_with_a_copy() {
    let mut gradebook =
        legacy::class(&format!(r#"[{{"name":"a","content":{{"Ok":"{BOB}"}},"note":null}}]"#));
    let files = ["week/Alice/text", "week/Cy/text"]
        .map(|path| Source::of_file(path, Some(ALICE.as_bytes())));
    gradebook.add_file(Source::of_files("week", files.into())).unwrap();
    let rows = graded(&mut gradebook);
    assert_eq!(rows[0].name, "Bob");
    assert_eq!(rows[2].notes, ["same link as week/Alice/text:1"]);
}

#[test]
fn copied_cells_keep_their_columns() {
    let mut gradebook = Gradebook::default();
    let html = format!("<table><tr><td>1001<td><a href='{ALICE}'>{ALICE}</a></table>");
    gradebook.add_paste(&format!("Number\tLink\n1001\t{ALICE}\n"), &html);
    assert_eq!(graded(&mut gradebook)[0].cells, [("Number".to_owned(), "1001".to_owned())]);
}

#[test]
fn a_stored_class_keeps_its_folders_and_its_unreadable_files_or_says_that_it_is_damaged() {
    let json = format!(
        r#"[{{"name":"week","note":null,"content":{{"Files":[
            {{"name":"week/a","content":{{"Ok":"{ALICE}"}},"note":"guessed"}},
            {{"name":"week/b","content":{{"Err":"it is empty"}},"note":null}}]}}}}]"#
    );
    let mut gradebook = legacy::class(&json);
    assert_eq!(gradebook.sources[0].first_note().unwrap(), "week/a: guessed");
    let rows = graded(&mut gradebook);
    assert_eq!(status::of_class(&rows), "1 submission is graded. 1 cannot be read.");

    let rows = graded(&mut legacy::class(&json[..40]));
    assert!(rows[0].summary().contains("damaged"), "{rows:?}");
}

#[test]
fn undo_keeps_what_was_added_meanwhile() {
    let mut gradebook = Gradebook::default();
    gradebook.add_paste(ALICE, "");
    gradebook.add_paste(BOB, "");
    gradebook.remove(0);
    assert_eq!(names(&mut gradebook), ["Bob"]);
    gradebook.undo();
    gradebook.clear();
    gradebook.add_paste(ALICE, "");
    assert_eq!(names(&mut gradebook), ["Alice"]);
    gradebook.undo();
    assert_eq!(names(&mut gradebook), ["Alice", "Bob", "Alice"]);
}

#[test]
fn a_cut_link_gets_its_reason() {
    let rows = graded(&mut Gradebook::of_link("https://example.org/#homework=2.q1YqSy0q"));
    let (headline, why) = status::of_student(&rows[0]);
    assert_eq!(headline, "This link cannot be read.");
    assert!(why.contains("cut"), "{why}");
}
