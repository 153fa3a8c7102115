//! Tests which links count as one student's, and which are noted as two students' in one browser.

use super::archives::zipped;
use super::*;

fn link(name: &str, lesson: &str, unix_seconds: u64) -> String {
    homework_link(name, vec![with_answer(of_course(lesson), 0, unix_seconds)])
}

/// Returns the number of students who have answered *Terms*, after two links with one answer to it.
fn students(wrap: fn([String; 2]) -> Class, names: [&str; 2]) -> usize {
    wrap([link(names[0], "terms", 10), link(names[1], "terms", 10)]).questions()[0].students()
}

fn in_list(links: [String; 2]) -> Class {
    graded(&links.join("\n"))
}

fn from_one_sender(links: [String; 2]) -> Class {
    let mut class = Class::default();
    for link in links {
        class.add("f", &format!("Email,Link\ns@example.org,{link}\n"));
    }
    finish(&mut class, u64::MAX);
    class
}

fn in_one_account([first, second]: [String; 2]) -> Class {
    let folder = "HW 1_104_attempt_2027-01-03-12-00-00";
    let [a, b] = ["a", "b"].map(|file| format!("{folder}_{file}"));
    graded_file(&zipped(&[(&a, first.as_bytes()), (&b, second.as_bytes())]))
}

#[test]
fn the_more_ties_two_links_together_the_more_their_names_may_differ() {
    for (names, expected) in [
        (["Dev O'Hara", "dev o’hara"], [1, 1, 1]),
        (["Dev O´Hara", "Ｄｅｖ OʼHara."], [1, 1, 1]),
        (["Chloé Nguyễn", "Chloe\u{301} Nguye\u{302}\u{303}n"], [1, 1, 1]),
        (["Anne-Marie", "Anne – Marie"], [1, 1, 1]),
        (["Chloé Nguyễn", "Nguyen, Chloe"], [2, 1, 1]),
        (["Dev", "Devendra O'Hara"], [2, 2, 2]),
        (["Dev O'Hara", "Ada O'Hara"], [2, 2, 2]),
        (["Amy", "May"], [2, 2, 2]),
        (["🙂", "🙃"], [2, 2, 2]),
    ] {
        let found = [in_list, from_one_sender, in_one_account].map(|wrap| students(wrap, names));
        assert_eq!(found, expected, "{names:?}");
    }
}

#[test]
fn answers_with_another_students_times_are_noted() {
    let both = |name, first_time, second_time| {
        let lessons = [("terms", first_time), ("paid_twice", second_time)];
        homework_link(
            name,
            lessons.map(|(lesson, time)| with_answer(of_course(lesson), 0, time)).into(),
        )
    };
    // Cy has one second in common with them, by chance, and Ada hands in twice.
    let links = [both("Ada", 10, 20), both("Ben", 10, 20), both("Cy", 10, 30), both("ada", 50, 60)];
    let notes: Vec<_> =
        graded(&links.join("\n")).rows().iter().map(|row| row.notes.concat()).collect();
    assert!(notes[0].starts_with("2 answers with the same times as Ben (f:2)"), "{notes:?}");
    assert_eq!(
        notes[1],
        "2 answers with the same times as Ada (f:1): they may have shared a browser"
    );
    assert!(notes[2].is_empty() && !notes[3].contains("same times"), "{notes:?}");
}

#[test]
fn a_row_names_the_attachment_that_could_not_be_read() {
    let document = zipped(&[("[Content_Types].xml", b"")]);
    let document = base64::Engine::encode(&base64::engine::general_purpose::STANDARD, document);
    let mail = |body: &str| {
        graded(&format!(
            "From: Fay <fay@example.org>\nMIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n\
             --b\nContent-Type: text/plain\n\n{body}\n--b\nContent-Transfer-Encoding: base64\n\
             Content-Disposition: attachment; filename=fay.docx\n\n{document}\n--b--\n"
        ))
    };
    for body in ["Attached.", &format!("> Do {BASE}#lesson=terms")] {
        let summary = summaries(&mail(body)).remove(0);
        assert!(summary.contains("its attachment fay.docx could not be searched"), "{summary}");
    }
    let notes = mail(&link("Fay", "terms", 1)).rows().remove(0).notes;
    assert_eq!(notes, ["attached, and not read: fay.docx"]);
}
