//! Tests of the list of sources and of the headlines. `raftbank-grade` tests the grading itself.

use super::*;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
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

/// Returns the list after a reload, in a storage with room for `room` bytes.
fn reloaded(gradebook: &Gradebook, room: usize) -> (Gradebook, bool) {
    let mut stored = String::new();
    let is_whole = gradebook.store(|json| {
        let fits = json.len() <= room;
        if fits {
            json.clone_into(&mut stored);
        }
        fits
    });
    (Gradebook::from_json(&stored), is_whole)
}

#[test]
fn pastes_and_files_add_up_and_survive_a_reload() {
    let mut gradebook = Gradebook::default();
    gradebook.add_paste(ALICE, "");
    gradebook.add_paste(" \n", "<br>");
    gradebook.add_file(Source::of_file("bob.txt", Some(BOB.as_bytes()))).unwrap();
    gradebook.add_file(Source::of_file("folder", None)).unwrap();
    assert_eq!(
        gradebook.add_file(Source::of_file("bob.txt", Some(BOB.as_bytes()))),
        Err(AlreadyAdded)
    );
    let rows = graded(&mut gradebook);
    assert_eq!(status::of_class(&rows), "2 submissions are graded. 1 cannot be read.");
    assert_eq!(gradebook.csv().strip_prefix('\u{feff}'), Some(&*gradebook.class.csv()));

    let (mut after, is_whole) = reloaded(&gradebook, usize::MAX);
    assert!(is_whole);
    assert_eq!(status::of_class(&after.class.rows()), "Grading 3 links…");
    assert_eq!(graded(&mut after), rows);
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
    let mut gradebook = Gradebook::from_json(&format!(
        r#"[{{"name":"a","content":{{"Ok":"{BOB}"}},"note":null}}]"#
    ));
    let files = ["week/Alice/text", "week/Cy/text"]
        .map(|path| Source::of_file(path, Some(ALICE.as_bytes())));
    gradebook.add_file(Source::of_files("week", files.into())).unwrap();
    let rows = graded(&mut reloaded(&gradebook, usize::MAX).0);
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
fn a_full_storage_leaves_a_row_for_what_it_lost() {
    let mut gradebook = Gradebook::default();
    let long = format!("{BOB}{}", "\n".repeat(2_000));
    gradebook.add_file(Source::of_file("long.txt", Some(long.as_bytes()))).unwrap();
    gradebook.add_paste(ALICE, "");

    let (mut after, is_whole) = reloaded(&gradebook, 1_000);
    assert!(!is_whole);
    let rows = graded(&mut after);
    assert!(rows[0].summary().contains("Add it again"), "{rows:?}");
    assert_eq!(rows[1].name, "Alice");
    after.add_file(Source::of_file("long.txt", Some(long.as_bytes()))).unwrap();
    assert_eq!(names(&mut after), ["Bob", "Alice"]);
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

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..Default::default() })]

    #[test]
    fn any_paste_is_stored_as_it_was_read(
        text in "(#homework=|2\\.|[aé \n>]){0,8}",
        html in "(href=|#homework=|&work=|2\\.|[aé\"'<>]){0,12}",
    ) {
        let mut gradebook = Gradebook::default();
        gradebook.add_paste(&text, &html);
        prop_assert_eq!(reloaded(&gradebook, usize::MAX).0.sources, gradebook.sources);
    }
}
