//! Tests which files count as one student's, and the mark that counts for several rows.

use super::archives::zipped;
use super::*;

fn link(name: &str, option: usize, unix_seconds: u64) -> String {
    homework_link(name, vec![with_answer(of_course("terms"), option, unix_seconds)])
}

fn class_of(files: &[(&str, &str)]) -> Class {
    graded_file(&zipped(&Vec::from_iter(files.iter().map(|(path, text)| (*path, text.as_bytes())))))
}

#[test]
fn a_students_files_are_one_row_with_the_earlier_answer() {
    for [first, second, essay, other] in [
        [
            "Dev_4_assignsubmission_file_/a",
            "Dev_4_assignsubmission_onlinetext_/b",
            "Dev_4_assignsubmission_file_/c",
            "Eli_5_assignsubmission_file_/a",
        ],
        [
            "Dev_4_assignsubmission_file_a",
            "Dev_4_assignsubmission_file_b",
            "Dev_4_assignsubmission_file_c",
            "Eli_5_assignsubmission_file_a",
        ],
        [
            "submissions/Dev_4_70_a",
            "submissions/Dev_LATE_4_text.html",
            "submissions/Dev_4_71_c",
            "submissions/Eli_5_72_a",
        ],
        ["1004/a", "1004/more/b", "1004/c", "Eli/a"],
    ] {
        let class = class_of(&[
            (first, &link("Dev", 0, 20)),
            (second, &link("dev", 1, 10)),
            (essay, "An\nessay"),
            (other, "I\nforgot"),
        ]);
        assert_eq!(
            summaries(&class),
            ["0 of 1 right", "cannot be read: it has no link"],
            "{first}"
        );
        assert_eq!(class.rows()[1].name, "Eli");
        assert!(
            matches!(&class.remarks()[..], [extra, merged] if extra.contains(essay) && merged.contains(second))
        );
    }
}

#[test]
fn anonymous_grading_in_canvas_gives_each_student_one_row() {
    let class = class_of(&[
        ("submissions/LATE_anon_k3F9x_70_link.txt", &link("Dev", 0, 20)),
        ("submissions/LATE_anon_k3F9x_71_essay.txt", "An\nessay"),
        ("submissions/anon_Qr7tb_text.html", "I\nforgot"),
    ]);
    assert_eq!(summaries(&class), ["1 of 1 right", "cannot be read: it has no link"]);
}

#[test]
fn a_folder_of_a_group_hides_no_student_without_a_link() {
    let [ada, cy, dev] = ["Ada", "Cy", "Dev"].map(|name| link(name, 0, 1));
    let files =
        [("late/ada", &*ada), ("late/bob", "Sorry"), ("on time/cy", &cy), ("on time/dev", &dev)];
    assert_eq!(class_of(&files[..2]).rows().len(), 2);
    assert_eq!(class_of(&files).rows().len(), 4);
}

#[test]
fn rows_with_one_name_have_their_joint_mark_as_a_number() {
    let csv =
        graded(&[link("Dev", 0, 20), link("Dev", 1, 10), link("Eli", 0, 30)].join("\n")).csv();
    let marks = csv.lines().map(|line| line.rsplit(',').nth(1).unwrap());
    assert_eq!(Vec::from_iter(marks), ["\"right together\"", "0", "0", "1"]);
}

#[test]
fn two_accounts_with_one_name_keep_their_own_marks() {
    let class = class_of(&[
        ("Wei_1_assignsubmission_file/a", &link("Wei", 0, 20)),
        ("Wei_2_assignsubmission_file/a", &link("Wei", 1, 10)),
    ]);
    assert_eq!(summaries(&class), ["1 of 1 right", "0 of 1 right"]);
    assert!(!class.csv().contains("together") && class.csv().contains("same name"));
    assert_eq!(class.questions()[0].students(), 2);
}
