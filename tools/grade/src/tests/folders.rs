//! Tests which files count as one student's, and the mark that counts for several rows.

use super::archives::zipped;
use super::*;
use std::assert_matches;

fn link(name: &str, option: usize, unix_seconds: u64) -> String {
    homework_link(name, vec![with_answer(of_course("terms"), option, unix_seconds)])
}

pub(super) fn class_of(files: &[(&str, &str)]) -> Class {
    graded_file(&zipped(&Vec::from_iter(files.iter().map(|(path, text)| (*path, text.as_bytes())))))
}

#[test]
fn the_files_of_a_students_account_are_one_row_with_the_earlier_answer() {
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
        assert_matches!(&class.remarks()[..], [extra, merged] if extra.contains(essay) && merged.contains(second));
    }
}

#[test]
fn a_folder_takes_in_the_files_without_work_but_joins_no_links() {
    for folder in ["1004", "Dev"] {
        let class = class_of(&[
            (&format!("{folder}/a"), &link("Dev", 0, 20)),
            (&format!("{folder}/b"), &link("Dev", 1, 10)),
            (&format!("{folder}/c"), "An\nessay"),
            ("Eli/a", "I\nforgot"),
        ]);
        let expected = ["1 of 1 right", "0 of 1 right", "cannot be read: it has no link"];
        assert_eq!(summaries(&class), expected);
        assert_eq!(class.rows()[0].short_notes, ["same name"]);
        assert_matches!(&class.remarks()[..], [extra] if extra.contains("/c:"));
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
fn rows_from_one_address_have_their_joint_mark_as_a_number() {
    let [again, first, other] = [link("Dev", 0, 20), link("Dev", 1, 10), link("Eli", 0, 30)];
    let csv =
        graded(&format!("Email,Link\nd@a.org,{again}\nD@a.org,{first}\ne@a.org,{other}")).csv();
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

/// Returns the last cell of each line of the CSV.
fn last_column(class: &Class) -> Vec<String> {
    class.csv().lines().map(|line| line.rsplit(',').next().unwrap().replace('"', "")).collect()
}

#[test]
fn a_download_is_known_by_its_files_and_the_csv_has_their_accounts() {
    for [first, picture, second] in [
        ["liwei_101_5001_a.txt", "liwei_101_5002_b.png", "liwei_LATE_102_5003_a.txt"],
        ["liwei_101_5001_hw1_question_2_3_a", "liwei_101_5002_b", "liwei_102_5003_a_question_1"],
        [
            "li_wei101_question_77_5001_a",
            "li_wei101_question_78_5002_b",
            "li_wei102_question_77_5003_a",
        ],
        [
            "HW 1_101_attempt_2027-01-03-12-00-00_a.txt",
            "HW 1_101_attempt_2027-01-03-12-00-00.txt",
            "HW 1_102_attempt_2027-01-03-12-30-00.txt",
        ],
    ] {
        let class = class_of(&[
            (first, &link("Wei Li", 0, 20)),
            (picture, "No\nlink"),
            (second, &link("Wei Li", 1, 10)),
        ]);
        let mut accounts =
            Vec::from_iter(last_column(&class).into_iter().skip(1).zip(summaries(&class)));
        accounts.sort();
        let expected = [("101", "1 of 1 right"), ("102", "0 of 1 right")];
        assert_eq!(
            accounts,
            expected.map(|(account, mark)| (account.into(), mark.into())),
            "{first}"
        );
        assert!(!class.csv().contains("together"), "{first}");
    }
}

#[test]
fn moodles_worksheet_and_gradescopes_folders_tell_namesakes_apart() {
    let [right, wrong] = [link("Wei Li", 0, 20), link("Wei Li", 1, 10)];
    let worksheet = format!(
        "Identifier,Full name,Online text\nParticipant 10101,Wei Li,{right}\nParticipant 10102,Wei Li,{wrong}\n"
    );
    let gradescope = class_of(&[
        ("submission_10101/a", &right),
        ("submission_10102/a", &wrong),
        ("submission_metadata.yml", "submission_10101:\n  name: Wei Li"),
    ]);
    assert!(gradescope.remarks()[0].contains("submission_metadata.yml"));
    assert_eq!(accounts(&gradescope), ["", ""], "it numbers submissions");
    assert_eq!(accounts(&graded(&worksheet)), ["10101", "10102"]);
    for class in [graded(&worksheet), gradescope] {
        assert!(class.csv().contains("two accounts") && !class.csv().contains("together"));
    }
}

fn accounts(class: &Class) -> Vec<String> {
    class.rows().into_iter().map(|row| row.account.unwrap_or_default()).collect()
}

/// Returns the accounts of the rows of these files, each of which has a link under a name.
fn accounts_of(files: &[(&str, &str)]) -> Vec<String> {
    let links = Vec::from_iter((1..).zip(files).map(|(time, (_, name))| link(name, 0, time)));
    let files = Vec::from_iter(files.iter().zip(&links).map(|((path, _), link)| (*path, &**link)));
    accounts(&class_of(&files))
}

#[test]
fn an_account_is_filled_only_for_its_owners_whole_name() {
    for (owner, name, account) in [
        ("Ada Mary King", "king, ada mary", "1"),
        ("Chloé Nguyễn", "Chloe Nguyen", "1"),
        ("Ada King", "Bo King", ""),
        ("Ada King and Bo Lund", "Ada King", ""),
        ("Team Ada", "Ada", ""),
    ] {
        let path = format!("{owner}_1_assignsubmission_file/a");
        assert_eq!(accounts_of(&[(&path, name)]), [account], "{owner}");
    }
    let canvas = [("kingadamary_1_70_a", "Ada Mary King"), ("lab_group_2_102_71_a", "Bo")];
    assert_eq!(accounts_of(&canvas), ["1", ""]);
}

#[test]
fn a_link_without_a_name_gets_no_account_that_may_be_a_groups() {
    let nameless = ("B_2_assignsubmission_file/a", "");
    assert_eq!(accounts_of(&[("Ada_1_assignsubmission_file/a", "Ada"), nameless]), ["1", ""]);
}

#[test]
fn with_anonymous_grading_an_account_is_filled_if_it_has_one_students_work() {
    let [ada, bo, cy] =
        ["1_assignsubmission_file/a", "2_assignsubmission_file/a", "2_assignsubmission_file/b"]
            .map(|rest| format!("Teilnehmer_{rest}"));
    assert_eq!(accounts_of(&[(&ada, "Ada"), (&bo, "Bo"), (&cy, "Cy")]), ["1", "", ""]);
}

#[test]
fn a_user_name_of_blackboard_is_whole_or_missing() {
    for (stems, expected) in [
        (["HW 1_a_king", "HW 1_b_king"], ["a_king", "b_king"]),
        (["HW 1_ada_king", "HW 1_ada_lund"], ["ada_king", "ada_lund"]),
        (["2nd_attempt_ada_king", "2nd_attempt_bo"], ["ada_king", "bo"]),
        (["HW_1_aking", "HW_1_blund"], ["", ""]),
        (["HW 1_Team A", "HW 1_Team B"], ["", ""]),
    ] {
        let [ada, bo] = stems.map(|stem| format!("{stem}_attempt_2027-01-03-12-00-00_a.txt"));
        assert_eq!(accounts_of(&[(&ada, "Ada King"), (&bo, "Bo")]), expected, "{stems:?}");
    }
}

#[test]
fn a_cut_link_keeps_its_row_in_a_groups_account() {
    let [ada, bo] = [link("Ada", 0, 1), link("Bo", 0, 2)];
    let class = class_of(&[
        ("Team A_1_assignsubmission_file/a", &ada),
        ("Team A_1_assignsubmission_file/b", &bo[..bo.len() - 9]),
    ]);
    assert_eq!(Vec::from_iter(class.rows().iter().map(Row::is_fully_read)), [true, false]);
    assert_eq!(class.rows()[0].notes, ["it came from the account of Team A"]);
}

#[test]
fn numbers_in_a_teachers_own_names_are_no_accounts() {
    for [ada, bob] in
        [["hw_1_1_ada", "hw_1_2_bob"], ["ada_2027_01_a", "bob_2027_02_a"], ["hw_1_7_a", "hw_2_8_b"]]
    {
        let class = class_of(&[(ada, &link("Ada", 0, 1)), (bob, "I\nforgot")]);
        assert!(class.rows().len() == 2 && !class.csv().contains("account"), "{ada}");
    }
}

#[test]
fn a_sender_does_not_get_the_marks_of_a_link_that_a_namesake_has_sent() {
    let own = link("Wei", 1, 20);
    let other = homework_link("Wei", vec![with_answer(of_course("paid_twice"), 1, 10)]);
    let mail = |sender: u8, links: &str| {
        format!("From: Wei <wei{sender}@example.org>\nTo: T\n\n{links}\n\n")
    };
    let [first, second, namesakes] =
        ["1_assignsubmission_file/a", "1_assignsubmission_file/b", "2_assignsubmission_file/a"]
            .map(|path| format!("Wei_{path}"));
    for (class, expected) in [
        (graded(&(mail(1, &format!("{own}\n{other}")) + &mail(2, &other))), ["", "", ""]),
        (class_of(&[(&first, &own), (&second, &other), (&namesakes, &other)]), ["", "", "2"]),
        (
            class_of(&[
                ("submission_91001/a", &own),
                ("submission_91001/b", &other),
                ("submission_91002/a", &other),
            ]),
            ["", "", ""],
        ),
    ] {
        assert_eq!(accounts(&class), expected, "{}", class.csv());
        assert_eq!(class.rows()[0].summary(), "0 of 1 right");
        assert!(class.rows().iter().all(|row| row.together.is_none()), "{}", class.csv());
    }
}
