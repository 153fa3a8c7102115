//! Tests the two proofs that links are one student's.

use super::folders::class_of;
use super::*;

const LESSONS: [&str; 3] = ["terms", "paid_twice", "snapshots"];

/// Returns a link with an answer to each of the [`LESSONS`] whose time is not 0.
fn link(name: &str, times: [u64; 3]) -> String {
    let answered = LESSONS.into_iter().zip(times).filter(|(_, time)| *time > 0);
    let works = answered.map(|(lesson, time)| with_answer(of_course(lesson), 0, time));
    homework_link(name, works.collect())
}

/// Returns the links of Wei Zhang from two browsers, or of two namesakes.
fn two_workbooks() -> [String; 2] {
    [link("Wei Zhang", [10, 0, 0]), link("Wei Zhang", [0, 15, 0])]
}

/// Returns, for each row, the number of questions in the mark that counts.
fn counted(class: &Class) -> Vec<usize> {
    let questions = |row: &Row| row.together.map_or(row.lessons().len(), |all| all.questions);
    class.rows().iter().map(questions).collect()
}

fn mail(sender: &str, body: &str) -> String {
    format!("From: {sender}\nTo: Teacher\n\n{body}\n\n")
}

#[test]
fn a_name_alone_joins_nothing() {
    let rows = graded(&two_workbooks().join("\n")).rows();
    let note = "same name as f:2 (each counts alone, since they may be two students)";
    assert_eq!(rows[0].notes, [note]);
    assert!(rows.iter().all(|row| row.together.is_none()));
}

#[test]
fn an_answer_with_its_time_joins_links_unless_another_differs() {
    let cases: [(&[[u64; 3]], &[usize]); 4] = [
        (&[[10, 0, 0], [10, 20, 0]], &[2, 2]),
        (&[[10, 0, 0], [0, 20, 30], [10, 20, 0]], &[3, 3, 3]),
        (&[[10, 20, 0], [10, 21, 30]], &[2, 3]),
        // The first link fits both of the others, which do not fit each other.
        (&[[10, 0, 0], [10, 20, 0], [10, 21, 30]], &[1, 2, 3]),
    ];
    for (times, expected) in cases {
        let links = Vec::from_iter(times.iter().map(|times| link("Wei Zhang", *times)));
        assert_eq!(counted(&graded(&links.join("\n"))), expected, "{times:?}");
    }
}

#[test]
fn equal_answers_without_times_prove_nothing() {
    let both = homework_link("Wei", vec![of_course("terms"), of_course("paid_twice")]);
    let first = homework_link("Wei", vec![of_course("terms")]);
    assert_eq!(counted(&graded(&format!("{first}\n{both}"))), [1, 2]);
}

#[test]
fn no_shared_answer_bridges_two_identifiers() {
    let [first, second, third] =
        [[10, 0, 0], [10, 20, 0], [10, 20, 30]].map(|times| link("Wei Zhang", times));
    let form = format!("Student number,Link\n1001,{first}\n,{second}\n1002,{third}");
    assert_eq!(counted(&graded(&form)), [1, 2, 3]);
    let files = [("1001/a", &*first), ("late/a", &second), ("more/1002.txt", &third)];
    assert_eq!(counted(&class_of(&files)), [1, 2, 3]);
    assert_eq!(counted(&class_of(&[("week 1/a", &first), ("week 2/a", &second)])), [2, 2]);
}

#[test]
fn an_address_joins_two_workbooks_only_if_it_bears_the_students_name() {
    for (sender, expected) in [
        ("Wei Zhang <s1@example.org>", [2, 2]),
        ("\"Zhang, Wei\" <s1@example.org>", [2, 2]),
        ("wei.zhang3@example.org", [2, 2]),
        ("Wei Chen <tutor@example.org>", [1, 1]),
        ("<s1@example.org>", [1, 1]),
    ] {
        let mails = two_workbooks().map(|link| mail(sender, &link));
        assert_eq!(counted(&graded(&mails.concat())), expected, "{sender}");
    }
}

#[test]
fn a_cell_joins_two_workbooks_only_if_its_heading_says_that_it_is_the_students() {
    let [first, second] = two_workbooks();
    for (heading, cell, expected) in [
        ("Student number", "1001", [2, 2]),
        ("Your student ID:", "s1001", [2, 2]),
        ("Matrikel-Nr.", "1001", [2, 2]),
        ("E-mail address", "s1@example.org", [2, 2]),
        ("Course number", "2400", [1, 1]),
        ("Tutor's email", "tutor@example.org", [1, 1]),
        ("Student number", "1001 and 1002", [1, 1]),
        ("Student number", "0", [1, 1]),
    ] {
        let form = format!("{heading},Link\n{cell},{first}\n{cell},{second}");
        assert_eq!(counted(&graded(&form)), expected, "{heading} {cell}");
    }
}

#[test]
fn an_account_joins_two_workbooks_only_if_it_bears_the_students_name() {
    let [first, second] = two_workbooks();
    let cases: [(&str, &[usize]); 4] = [
        ("Wei Zhang_101_assignsubmission_file/", &[2]),
        ("Team A_101_assignsubmission_file/", &[1, 1]),
        ("HW 1_TeamA_attempt_2027-01-03-12-00-00_", &[1, 1]),
        ("submission_10100001/", &[1, 1]),
    ];
    for (account, expected) in cases {
        let class =
            class_of(&[(&format!("{account}a"), &first), (&format!("{account}b"), &second)]);
        assert_eq!(counted(&class), expected, "{account}");
    }
}

#[test]
fn a_sender_proves_nothing_about_a_link_that_may_be_forwarded() {
    const WEI: &str = "Wei Zhang <s1@example.org>";
    let [own, other] = two_workbooks();
    let both = mail(WEI, &format!("{own}\n{other}"));
    assert_eq!(counted(&graded(&both)), [2]);

    let namesakes_later = mail("Wei Zhang <s2@example.org>", &link("Wei Zhang", [0, 15, 30]));
    assert_eq!(counted(&graded(&(both.clone() + &namesakes_later))), [1, 1, 2]);
    let forwards_ada = mail(WEI, &link("Ada", [40, 0, 0]));
    assert_eq!(counted(&graded(&(both + &forwards_ada))), [1, 1, 1]);
    assert_eq!(counted(&graded(&mail(WEI, &format!("{own}\n> {other}")))), [1, 1]);
    let other_spelling = link("Zhang Wei", [0, 15, 0]);
    assert_eq!(counted(&graded(&mail(WEI, &format!("{own}\n{other_spelling}")))), [1, 1]);
}
